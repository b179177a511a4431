#include "runtime/client/record.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/client/api_client.h"
#include <pthread.h>

// ---- the records of the process -----------------------------------------------------------------
// By a hash of the packed bytes; their uid and revision say that it is no accident.
static pthread_mutex_t table_lock = PTHREAD_MUTEX_INITIALIZER;
static imap_t table; // hash -> record_t, not counted; under table_lock
static imap_t kins;  // kin_of -> the newest whole record of these, not counted; under table_lock

static uint64_t place_of(const ProtobufCMessageDescriptor *type, record_form_fn form,
                         bytes_t packed) {
    const uint64_t parts[] = {(uintptr_t)type, (uintptr_t)form, hash_words(packed.at, packed.len)};
    uint64_t place = hash_words(parts, sizeof parts);
    return place ? place : 1;
}

// Those that are probably much the same: an owner's objects of one kind.
static uint64_t kin_of(record_form_fn form, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    const char *owner = meta->n_ownerreferences ? or_empty(meta->ownerreferences[0]->uid) : "";
    return place_of(object->descriptor, form, bytes_of_str(owner));
}

static bool is_of(const record_t *r, bytes_t packed) {
    enum { OBJECT_METADATA = 1, METADATA_UID = 5, METADATA_REVISION = 6 };
    bytes_t meta = packed_at(packed, OBJECT_METADATA);
    const char *revision = or_empty(object_meta_read(r->object)->resourceversion);
    return *r->uid && bytes_eq(packed_at(meta, METADATA_UID), bytes_of_str(r->uid)) &&
           bytes_eq(packed_at(meta, METADATA_REVISION), bytes_of_str(revision));
}

// One more reference, unless the last one has just gone.
static bool revive(record_t *r) {
    uint32_t refs = atomic_load_explicit(&r->refs, memory_order_relaxed);
    while (refs && !atomic_compare_exchange_weak_explicit(
                       &r->refs, &refs, refs + 1, memory_order_acquire, memory_order_relaxed))
        continue;
    return refs > 0;
}

static record_t *find_in_table(uint64_t place, bytes_t packed) {
    pthread_mutex_lock(&table_lock);
    record_t *r = imap_get(&table, place);
    if (r && !revive(r)) r = NULL;
    pthread_mutex_unlock(&table_lock);
    if (r && !is_of(r, packed)) record_unref(&r);
    return r;
}

// A whole one that others may borrow from. Few do: then the next one is whole, as fresh as those
// that follow it, and what outlives its own time holds up little.
static record_t *find_kin(const ProtobufCMessageDescriptor *type, uint64_t kin) {
    enum { BORROWERS_MAX = 32 };
    pthread_mutex_lock(&table_lock);
    record_t *r = imap_get(&kins, kin);
    // Of another type by accident: the key is a hash.
    if (r && (r->object->descriptor != type || r->borrowers == BORROWERS_MAX || !revive(r)))
        r = NULL;
    if (r) r->borrowers++;
    pthread_mutex_unlock(&table_lock);
    return r;
}

// Whoever stood there is on its way out, was read at the same time, or is another by accident.
static void enter_table(record_t *r, uint64_t place, uint64_t kin) {
    r->shared = place;
    r->kin = r->like ? 0 : kin;
    pthread_mutex_lock(&table_lock);
    (void)imap_put(&table, place, r);
    if (r->kin) (void)imap_put(&kins, kin, r);
    pthread_mutex_unlock(&table_lock);
}

static void leave_table(const record_t *r) {
    if (!r->shared) return;
    pthread_mutex_lock(&table_lock);
    if (imap_get(&table, r->shared) == r) imap_remove(&table, r->shared);
    if (r->kin && imap_get(&kins, r->kin) == r) imap_remove(&kins, r->kin);
    pthread_mutex_unlock(&table_lock);
}

// ---- life ---------------------------------------------------------------------------------------
record_t *record_ref(const record_t *r) {
    if (!r) return NULL;
    record_t *mine = (record_t *)r; // the count is the one thing about a record that changes
    atomic_fetch_add_explicit(&mine->refs, 1, memory_order_relaxed);
    return mine;
}

void record_unref(record_t **r_p) {
    record_t *r = x_steal(r_p);
    if (!r) return;
    uint32_t refs = atomic_fetch_sub_explicit(&r->refs, 1, memory_order_acq_rel);
    assert(refs > 0);
    if (refs > 1) return;
    leave_table(r);
    record_t *like = r->like;
    arena_t arena = r->arena; // the record lies in it
    arena_done(&arena);
    record_unref(&like); // a whole one: no chain
}

record_changes_t *record_changes_new(size_t len) {
    record_changes_t *changes = mem_new(sizeof *changes + len * sizeof *changes->at);
    changes->len = len;
    return changes;
}

void record_changes_drop(void *arg) {
    record_changes_t *changes = arg;
    for (size_t i = 0; i < changes->len; i++) record_unref(&changes->at[i].record);
    free(changes);
}

// What a copy of it takes in an arena, beside what it has the same as `like` (or NULL).
static size_t size_of(arena_t *scratch, const ProtobufCMessage *object, const record_t *like) {
    size_t before = scratch->used;
    (void)!msg_dup_shared(scratch, object, like ? like->object : NULL);
    return scratch->used - before;
}

// `size_hint`: about what the copy needs, so that a record is one allocation of its own size.
// `like`: *taken*, or NULL.
static record_t *record_make(const ProtobufCMessage *object, size_t size_hint, record_t *like) {
    assert(object && !(like && like->like));
    arena_t arena = {0};
    arena_reserve(&arena, size_hint + sizeof(record_t) + 128);
    record_t *r = ARENA_NEW(&arena, record_t);
    atomic_init(&r->refs, 1);
    r->like = like;
    r->object = msg_dup_shared(&arena, object, like ? like->object : NULL);
    r->revision = object_revision(object);
    const Meta__ObjectMeta *meta = object_meta_read(r->object);
    r->namespace_ = or_empty(meta->namespace_);
    r->name = or_empty(meta->name);
    r->uid = or_empty(meta->uid);
    r->key = *r->namespace_ ? arena_printf(&arena, "%s/%s", r->namespace_, r->name) : r->name;
    r->arena = arena;
    return r;
}

record_t *record_new(const ProtobufCMessage *object) {
    assert(object);
    arena_t scratch = {0};
    record_t *r = record_make(object, size_of(&scratch, object, NULL), NULL);
    arena_done(&scratch);
    return r;
}

err_t record_read(const ProtobufCMessageDescriptor *type, record_form_fn form, bytes_t packed,
                  arena_t *scratch, record_t **ret_record, why_t *why) {
    uint64_t place = place_of(type, form, packed);
    record_t *r = find_in_table(place, packed);
    if (!r) {
        void *obj;
        err_t err = msg_unpack_whole(scratch, type, packed, &obj, why);
        if (err) return err;
        const ProtobufCMessage *kept = form ? form(scratch, obj) : obj;
        uint64_t kin = kin_of(form, kept);
        record_t *like = find_kin(type, kin);
        r = record_make(kept, size_of(scratch, kept, like), like);
        enter_table(r, place, kin);
    }
    *ret_record = r;
    return ERR_OK;
}
