#include "actors/kubelet/pod/object_copies.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include <pthread.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static imap_t copies; // blob_t by its hash; the table has no reference of its own

blob_t *object_copies_share(blob_t **packed) {
    blob_t *copy = x_steal(packed);
    if (!copy) return NULL;
    assert(copy->refs == 1);
    uint64_t hash = hash_object(copy->at, copy->len);
    pthread_mutex_lock(&lock);
    blob_t *known = imap_get(&copies, hash);
    if (!known) {
        imap_put(&copies, hash, copy);
    } else if (bytes_eq(blob_bytes(known), blob_bytes(copy))) {
        blob_unref(&copy);
        copy = blob_ref(known);
    }
    pthread_mutex_unlock(&lock);
    return copy;
}

void object_copies_release(blob_t **copy) {
    if (!*copy) return;
    pthread_mutex_lock(&lock);
    if ((*copy)->refs == 1) {
        uint64_t hash = hash_object((*copy)->at, (*copy)->len);
        if (imap_get(&copies, hash) == *copy) imap_remove(&copies, hash);
        if (!imap_len(&copies)) imap_done(&copies);
    }
    blob_unref(copy);
    pthread_mutex_unlock(&lock);
}
