#include "actors/kubelet/images/master_images.h"
#include "runtime/base/text.h"
#include "runtime/base/version.h"
#include <microhttpd.h>

enum {
    FIND_TIMEOUT_MS = 3000, // each pull of another image waits so long for a master that hangs
    PART_TIMEOUT_MS = 60 * 1000,
    OVERLOADED_ASKS_MAX = 100,
    HTTP_BLOCK_BYTES = 64 << 10,
};

typedef struct {
    master_images_t *owner;
    uint64_t tag;
    struct MHD_Connection *connection; // NULL: `caller` or `done` waits
    caller_t *caller;
    void (*done)(void *arg, bool is_found);
    void *done_arg;
    char *name;
    bool is_manifest, is_suspended, has_failed;
    int overloaded_asks;
    char *master;              // the kubelet that was asked last
    char *digest, *media_type; // NULL: not found yet
    int64_t size, offset;      // `offset`: of `part` in the blob
    text_t part;
} image_fetch_t;

static image_fetch_t *fetch_new(master_images_t *m, const char *name, bool is_manifest) {
    image_fetch_t *f = NEW(image_fetch_t);
    *f = (image_fetch_t){.owner = m,
                         .tag = MASTER_IMAGES_TAG + m->count++,
                         .name = str_dup(name),
                         .is_manifest = is_manifest,
                         .part = TEXT_HEAP};
    imap_put(&m->fetches, f->tag, f);
    return f;
}

static void fetch_free(image_fetch_t *f) {
    if (f->caller) caller_drop(&f->caller);
    free(f->name);
    free(f->master);
    free(f->digest);
    free(f->media_type);
    text_done(&f->part);
    free(f);
}

static void fetch_end(void *arg, void *state) {
    image_fetch_t *f = state;
    imap_remove(&f->owner->fetches, f->tag);
    fetch_free(f);
}

// ---- the masters --------------------------------------------------------------------------------
typedef struct {
    actor_t *me;
    const char *after, *next; // addresses of kubelets
} master_search_t;

// Only a master may run an API server, and `troupe init` names it and the kubelet alike.
static void consider(void *arg, const char *address, const char *process) {
    master_search_t *s = arg;
    const char *name = strchr(address, '/');
    if (!name || !streq(name + 1, process) || streq(process, actor_name(s->me))) return;
    const char *kubelet = arena_printf(actor_arena(s->me), "kubelet%s", name);
    if (strcmp(kubelet, s->after) > 0 && (!s->next || strcmp(kubelet, s->next) < 0))
        s->next = kubelet;
}

const char *master_images_next_master(actor_t *me, const char *after) {
    master_search_t search = {me, after};
    actor_each_known(me, "apiserver", consider, &search);
    return search.next;
}

bool master_images_is_other_master(actor_t *me, const char *kubelet) {
    for (const char *master = ""; (master = master_images_next_master(me, master));)
        if (streq(master, kubelet)) return true;
    return false;
}

static void ask(image_fetch_t *f) {
    actor_t *me = f->owner->me;
    Node__ReadImage request = {.base.descriptor = &node__read_image__descriptor,
                               .master = f->master,
                               .name = f->digest ? f->digest : f->name,
                               .is_manifest = f->is_manifest,
                               .architecture = TROUPE_ARCH,
                               .offset = f->offset,
                               .length = f->digest ? REGISTRY_PART_MAX_BYTES : 0};
    actor_ask(me, arena_printf(actor_arena(me), "kubelet/%s", actor_name(me)), &request.base,
              f->digest ? PART_TIMEOUT_MS : FIND_TIMEOUT_MS, f->tag);
}

// Returns false if all masters have been asked.
static bool ask_next_master(image_fetch_t *f) {
    const char *next = master_images_next_master(f->owner->me, or_empty(f->master));
    if (!next) return false;
    free(f->master);
    f->master = str_dup(next);
    ask(f);
    return true;
}

// ---- containerd's requests ----------------------------------------------------------------------
static void suspend(image_fetch_t *f) {
    f->is_suspended = true;
    MHD_suspend_connection(f->connection);
}

static void resume(image_fetch_t *f) {
    if (f->is_suspended) MHD_resume_connection(f->connection);
    f->is_suspended = false;
}

static ssize_t read_body(void *arg, uint64_t position, char *to, size_t room) {
    image_fetch_t *f = arg;
    if (f->has_failed) return MHD_CONTENT_READER_END_WITH_ERROR;
    size_t at = (size_t)(position - (uint64_t)f->offset);
    if (at < f->part.len) {
        size_t len = f->part.len - at < room ? f->part.len - at : room;
        memcpy(to, f->part.at + at, len);
        return (ssize_t)len;
    }
    f->offset = (int64_t)position;
    text_reset(&f->part);
    ask(f);
    suspend(f);
    return 0;
}

static bool answer(void *arg, struct MHD_Connection *c, const char *name, bool is_manifest,
                   void **state) {
    image_fetch_t *f = *state;
    if (!f) {
        *state = f = fetch_new(arg, name, is_manifest);
        f->connection = c;
        if (!ask_next_master(f)) return false;
        suspend(f);
        return true;
    }
    struct MHD_Response *response =
        f->digest ? MHD_create_response_from_callback((uint64_t)f->size, HTTP_BLOCK_BYTES,
                                                      read_body, f, NULL)
                  : NULL;
    if (!response) return false;
    MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, f->media_type);
    MHD_add_response_header(response, "Docker-Content-Digest", f->digest);
    bool is_queued = MHD_queue_response(c, MHD_HTTP_OK, response) == MHD_YES;
    MHD_destroy_response(response);
    return is_queued;
}

// ---- the interface ------------------------------------------------------------------------------
static void answer_caller(image_fetch_t *f) {
    actor_t *me = f->owner->me;
    if (f->done)
        f->done(f->done_arg, f->digest != NULL);
    else if (f->digest)
        caller_reply(me, &f->caller, msg_new(actor_arena(me), &node__heard__descriptor));
    else
        caller_fail(me, &f->caller, ERR_NOT_FOUND, "not in the images folder");
    fetch_end(NULL, f);
}

void master_images_init(master_images_t *m, actor_t *me, registry_t *registry) {
    *m = (master_images_t){.me = me};
    registry_set_source(registry, (registry_source_t){m, answer, fetch_end});
}

static image_fetch_t *look_up_new(master_images_t *m, const char *image) {
    char *whole CLEANUP(free_charp) = image_whole_name(image);
    const char *digest = whole ? strchr(whole, '@') : NULL;
    return fetch_new(m, digest ? digest + 1 : or_empty(whole), true);
}

bool master_images_look_up(master_images_t *m, const char *image,
                           void (*done)(void *arg, bool is_found), void *arg) {
    image_fetch_t *f = look_up_new(m, image);
    f->done = done;
    f->done_arg = arg;
    if (ask_next_master(f)) return true;
    fetch_end(NULL, f);
    return false;
}

void master_images_find(master_images_t *m, const message_t *msg, const char *image) {
    image_fetch_t *f = look_up_new(m, image);
    f->caller = actor_keep_caller(m->me, msg);
    if (!ask_next_master(f)) answer_caller(f);
}

void master_images_on_outcome(master_images_t *m, uint64_t tag, const Node__ImagePart *part,
                              err_t err) {
    image_fetch_t *f = imap_get(&m->fetches, tag);
    if (!f) return;
    f->overloaded_asks = err == ERR_OVERLOADED ? f->overloaded_asks + 1 : 0;
    if (f->overloaded_asks && f->overloaded_asks < OVERLOADED_ASKS_MAX) {
        ask(f);
        return;
    }
    if (f->digest) {
        f->has_failed = !part || !part->data.len;
        if (!f->has_failed) text_addn(&f->part, (const char *)part->data.data, part->data.len);
    } else if (part && part->size >= 0) {
        f->digest = str_dup(or_empty(part->digest));
        f->media_type = str_dup(or_empty(part->media_type));
        f->size = part->size;
    } else if (ask_next_master(f)) {
        return;
    }
    if (f->connection)
        resume(f);
    else
        answer_caller(f);
}

void master_images_done(master_images_t *m, registry_t **registry) {
    uint64_t tag;
    void *f;
    for (size_t at = 0; imap_next(&m->fetches, &at, &tag, &f);) resume(f);
    registry_destroy(registry); // ends the fetches of its connections
    for (size_t at = 0; imap_next(&m->fetches, &at, &tag, &f);) fetch_free(f);
    imap_done(&m->fetches);
}
