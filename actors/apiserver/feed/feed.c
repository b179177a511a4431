// feed - one watch of the whole store keeps the cache.
//
//     STARTS ──► read where the store is (R) ──► DEFINES, LOADS pages as of R - history ──► WATCHES
//        ▲                                          │ compacted: as of R              from there
//        └── what was seen is compacted, or the store is another one ◄──────────────────────┘
//                                              (a lost stream alone: watch again where it stopped)
//
// Loading begins a little in the past, so that the window holds the last changes when requests run:
// watchers of an API server that was killed resume instead of listing everything again.
// CustomResourceDefinitions are read first: without them, custom objects are unknown keys.
//
// While the store is not reachable, the other masters may go on. So after FEED_STALE_MS this server
// is degraded and serves no watches: its clients then use another API server.
#include "actors/apiserver/cluster/cluster.h"
#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/feed/definitions.h"
#include "actors/apiserver/startup/startup.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/base/backoff.h"

enum { FEED_KEY_RETRY_MS = 5 * 1000 };
enum { FEED_STALE_MS = 3 * 1000 }; // longer than an election
enum { FEED_WINDOW = 16 };         // while the watch catches up, each message has 512 KiB
#define FEED_FIRST      KEYS_REGISTRY
#define FEED_END        "/troupe0" // addresses held and epochs lie behind the registry
#define DEFINITIONS     KEYS_REGISTRY "apiextensions.k8s.io/customresourcedefinitions/"
#define DEFINITIONS_END KEYS_REGISTRY "apiextensions.k8s.io/customresourcedefinitions0"

enum { ASK_PAGE, ASK_WATCH };
enum { TIMER_RETRY, TIMER_STALE };
static const backoff_t retry_backoff = {.first_ms = 20, .max_ms = FEED_RETRY_MAX_MS};

typedef struct {
    enum { FEED_STARTS, FEED_DEFINES, FEED_LOADS, FEED_WATCHES } phase;
    int64_t target; // loading is over when the cache is here
    int64_t load_revision;
    char *load_from; // next key to read
    int64_t backoff_ms;
    bool is_reachable; // the store has answered since the start, and since the last failure
} feed_state_t;

static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

static void retry_later(actor_t *me) {
    feed_state_t *feed = module_state(me, MODULE_FEED);
    feed->backoff_ms = backoff_next_ms(retry_backoff, feed->backoff_ms);
    actor_timer(me, module_tag(MODULE_FEED, TIMER_RETRY), feed->backoff_ms);
}

static void on_answer(actor_t *me) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    feed->backoff_ms = 0;
    if (feed->is_reachable) return;
    if (s->feed.is_stale) log_info("apiserver", "the store is reachable again");
    feed->is_reachable = true;
    s->feed.is_stale = false;
    actor_timer_cancel(me, module_tag(MODULE_FEED, TIMER_STALE));
    actor_set_degraded(me, false);
}

// ---- loading ------------------------------------------------------------------------------------
static void ask_page(actor_t *me) {
    feed_state_t *feed = module_state(me, MODULE_FEED);
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    if (feed->phase == FEED_STARTS) {
        range.key = binary(KEYS_NOTHING);
        range.keys_only = true;
    } else {
        range.key = binary(feed->load_from);
        range.range_end = binary(feed->phase == FEED_DEFINES ? DEFINITIONS_END : FEED_END);
        range.limit = FEED_PAGE;
        range.revision = feed->load_revision;
    }
    actor_ask(me, "store", &range.base, STORE_TIMEOUT_MS, module_tag(MODULE_FEED, ASK_PAGE));
}

static void feed_start(actor_t *me) {
    feed_state_t *feed = module_state(me, MODULE_FEED);
    feed->phase = FEED_STARTS;
    ask_page(me);
}

static void load_from(actor_t *me, int64_t revision) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    feed->phase = FEED_DEFINES;
    feed->load_revision = revision;
    free(feed->load_from);
    feed->load_from = str_dup(DEFINITIONS);
    definitions_reset(me);
    leases_reset(me);
    cache_reset(&s->cache, revision);
    allocs_reset(&s->allocs);
    imap_done(&s->conforming);
    encryption_forget(&s->encryption);
    rbac_index_done(&s->rbac);
    node_uses_done(&s->nodes);
    s->rights.is_loading = true;
    ask_page(me);
}

static bool key_is_alloc(bytes_t key) {
    static const char prefix[] = "/troupe/alloc/";
    return key.len > sizeof prefix - 1 && memcmp(key.at, prefix, sizeof prefix - 1) == 0;
}

// `value` of length 0: the object is gone.
static void update_rights(actor_t *me, const kind_t *k, bytes_t path, bytes_t value) {
    server_t *s = actor_state(me);
    if (!rbac_index_has(k)) return;
    const char *text = arena_strndup(actor_arena(me), (const char *)path.at, path.len);
    bytes_t packed = object_stored_packed(value);
    if (packed.at)
        rbac_index_put(&s->rbac, k, text, packed);
    else
        rbac_index_remove(&s->rbac, k, text);
}

static void take_key(actor_t *me, const Store__KeyValue *kv) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    bytes_t key = {kv->key.data, kv->key.len}, value = encryption_decrypt(me, kv), path;
    const kind_t *k = keys_kind(s->scheme, key, &path);
    if (feed->phase == FEED_DEFINES) {
        if (k == &customresourcedefinition_kind) definitions_learn(me, path, value);
        return;
    }
    encryption_note(me, kv);
    if (k) update_rights(me, k, path, value);
    if (k && cache_load(&s->cache, k, path, value, kv->mod_revision))
        node_uses_change(&s->nodes, NULL, cache_at(&s->cache, k, path));
    else if (k)
        log_error("apiserver", "unreadable object at %.*s", (int)key.len, (const char *)key.at);
    else if (key_is_alloc(key))
        allocs_set(&s->allocs, key, value);
    else
        leaders_on_key(me, key, value);
    if (k == &lease_kind) leases_on_change(me, path);
}

static void open_watch(actor_t *me) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    Store__WatchRequest watch = STORE__WATCH_REQUEST__INIT;
    watch.key = binary(FEED_FIRST);
    watch.range_end = binary(FEED_END);
    watch.from_revision = s->cache.revision + 1;
    feed->phase = FEED_WATCHES;
    s->feed.progress_asked = false;
    s->feed.stream =
        actor_open(me, "store", &watch.base, FEED_WINDOW, module_tag(MODULE_FEED, ASK_WATCH));
}

static void become_ready_if_caught_up(actor_t *me) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    if (s->feed.is_ready || s->cache.revision < feed->target) return;
    s->feed.is_ready = true;
    s->rights.is_loading = false;
    jobs_on_ready(me);
}

static void leave(actor_t *me) {
    server_t *s = actor_state(me);
    if (s->feed.stream) actor_cancel(me, s->feed.stream);
    s->feed.stream = 0;
    s->feed.is_ready = false;
    watches_end_all(me, ERR_EXPIRED, "The resourceVersion for the provided watch is too old.");
}

// Without the key of some Secrets this server would deny that they exist: it serves nothing until
// it has the key. Of the past it can do without: then no watch resumes.
static bool lacks_key(actor_t *me, const Store__KeyValue *kv) {
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    const char *problem = encryption_problem(me, kv);
    if (!problem) return false;
    if (!s->feed.is_ready && feed->load_revision < feed->target) {
        leave(me);
        load_from(me, feed->target);
        return true;
    }
    log_error("apiserver", "%s", problem);
    shared_keys_note_missing(me, problem);
    leave(me);
    encryption_read_again(&s->encryption, &s->args);
    feed->phase = FEED_STARTS;
    actor_timer(me, module_tag(MODULE_FEED, TIMER_RETRY), FEED_KEY_RETRY_MS);
    return true;
}

static void on_page(actor_t *me, const message_t *msg, const void *body) {
    if (tag_id(msg->tag) != ASK_PAGE) return;
    const Store__RangeReply *page = body;
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    refusal_over(me);
    on_answer(me);
    if (feed->phase == FEED_STARTS) {
        feed->target = page->revision;
        int64_t back = page->revision - s->args.history_revisions;
        if (back < 1) back = 1; // the first revision of a young store
        load_from(me, back < page->revision ? back : page->revision);
        return;
    }
    for (size_t i = 0; i < page->n_kvs; i++)
        if (lacks_key(me, page->kvs[i])) return;
    for (size_t i = 0; i < page->n_kvs; i++) take_key(me, page->kvs[i]);
    if ((!page->more || page->n_kvs == 0) && feed->phase == FEED_DEFINES) {
        feed->phase = FEED_LOADS;
        free(feed->load_from);
        feed->load_from = str_dup(FEED_FIRST);
        ask_page(me);
        return;
    }
    if (!page->more || page->n_kvs == 0) {
        open_watch(me);
        become_ready_if_caught_up(me);
        return;
    }
    // The next key in byte order: the last one with a zero byte behind it, which a key of ours
    // never has; '\1' is the first that can follow in text.
    const Store__KeyValue *last = page->kvs[page->n_kvs - 1];
    free(feed->load_from);
    feed->load_from = str_printf("%.*s\1", (int)last->key.len, (const char *)last->key.data);
    ask_page(me);
}

// ---- changes ------------------------------------------------------------------------------------
static void take_event(actor_t *me, const Store__Event *event) {
    server_t *s = actor_state(me);
    const Store__KeyValue *kv = event->kv;
    if (!kv || kv->mod_revision <= s->cache.revision) return;
    bytes_t key = {kv->key.data, kv->key.len}, value = encryption_decrypt(me, kv), path;
    const kind_t *k = keys_kind(s->scheme, key, &path);
    encryption_note(me, kv);
    if (!k && key_is_alloc(key)) {
        if (event->deleted)
            allocs_remove(&s->allocs, key);
        else
            allocs_set(&s->allocs, key, value);
    }
    if (!k) {
        if (!event->deleted) leaders_on_key(me, key, value);
        return;
    }
    // A Secret whose key is lost counts as deleted: its earlier version must not stay in the cache.
    bool is_gone = event->deleted || (k == &secret_kind && !value.at);
    change_t *ch = is_gone ? cache_remove(&s->cache, k, path, kv->mod_revision)
                           : cache_put(&s->cache, k, path, value, kv->mod_revision);
    uintptr_t conforms_to =
        kind_is_custom(k) ? (uintptr_t)imap_remove(&s->conforming, (uint64_t)kv->mod_revision) : 0;
    if (ch && ch->now && conforms_to) cached_set_conforming(ch->now, conforms_to);
    update_rights(me, k, path, event->deleted ? (bytes_t){0} : value);
    // The `kubernetes` service and the first namespaces come back when somebody deletes them.
    if (event->deleted) s->first_objects_done = false;
    if (event->deleted && k == &apiservice_kind) s->local_services_done = false;
    if (event->deleted && k == &node_kind) lives_forget(me, path);
    if (k == &lease_kind) leases_on_change(me, path);
    if (ch) node_uses_change(&s->nodes, ch->was, ch->now);
    if (ch) watchers_offer(&s->watchers, k, ch);
    if (k == &customresourcedefinition_kind)
        definitions_learn(me, path, event->deleted ? (bytes_t){0} : value);
    if (ch && event->deleted) definitions_on_removed(me, k);
    if (!ch && !event->deleted)
        log_error("apiserver", "unreadable object at %.*s", (int)key.len, (const char *)key.at);
}

// The store counts from less than we have seen: it was restored from a snapshot without telling.
static bool is_another_store(const server_t *s, const Store__WatchEvents *events) {
    return events->created && events->revision > 0 && events->revision < s->cache.revision - 1;
}

static void start_over(actor_t *me, const char *why) {
    log_warn("apiserver", "reads the store anew: %s", why);
    leave(me);
    feed_start(me);
}

static void on_events(actor_t *me, const message_t *msg, const void *body) {
    if (tag_id(msg->tag) != ASK_WATCH) return;
    const Store__WatchEvents *events = body;
    server_t *s = actor_state(me);
    on_answer(me);
    if (is_another_store(s, events)) {
        start_over(me, "its revisions went back");
        return;
    }
    for (size_t i = 0; i < events->n_events; i++)
        if (lacks_key(me, events->events[i]->kv)) return;
    for (size_t i = 0; i < events->n_events; i++) take_event(me, events->events[i]);
    if (events->created) {
        if (!s->feed.is_ready) jobs_ask_progress(me);
        return;
    }
    s->feed.progress_asked = false;
    if (events->fragment || events->revision <= s->cache.revision) return;
    cache_advance(&s->cache, events->revision);
    revision_ages_note(&s->ages, actor_now_ms(me), events->revision);
    become_ready_if_caught_up(me);
    jobs_on_cache(me);
}

// ---- trouble ------------------------------------------------------------------------------------
// A page failed, or the stream ended.
static void on_lost(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    err_t err = failure->err;
    server_t *s = actor_state(me);
    feed_state_t *feed = module_state(me, MODULE_FEED);
    s->feed.stream = 0;
    if (feed->is_reachable) {
        feed->is_reachable = false;
        actor_timer(me, module_tag(MODULE_FEED, TIMER_STALE), FEED_STALE_MS);
    }
    bool is_too_old = err == ERR_COMPACTED || err == ERR_EXPIRED || err == ERR_FUTURE_REVISION;
    bool is_loading = feed->phase == FEED_LOADS || feed->phase == FEED_DEFINES;
    bool reads_past = is_loading && feed->load_revision < feed->target;
    if (is_too_old && feed->phase == FEED_WATCHES) {
        start_over(me, failure->why);
    } else if (reads_past && !err_is_retryable(err)) {
        load_from(me, feed->target); // the past is compacted: no history then
    } else {
        if (is_too_old) feed->phase = FEED_STARTS;
        retry_later(me);
    }
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    refusal_learn(me, failure, tag_id(msg->tag) == ASK_PAGE);
    on_lost(me, msg, failure);
}

static void become_stale(actor_t *me) {
    server_t *s = actor_state(me);
    s->feed.is_stale = true;
    log_warn("apiserver",
             "the store is not reachable: watches end, and other API servers take the requests");
    actor_set_degraded(me, true);
    watches_end_all(me, ERR_OVERLOADED, watches_stale_text(me));
}

static void on_timer(actor_t *me, uint64_t id) {
    feed_state_t *feed = module_state(me, MODULE_FEED);
    if (id == TIMER_STALE)
        become_stale(me);
    else if (feed->phase == FEED_WATCHES)
        open_watch(me);
    else
        ask_page(me);
}

static void stop(actor_t *me) {
    feed_state_t *feed = module_state(me, MODULE_FEED);
    free(feed->load_from);
}

const module_t feed_module = {.state_size = sizeof(feed_state_t),
                              .start = feed_start,
                              .stop = stop,
                              .on_timer = on_timer,
                              .on_failure = on_failure,
                              .on_stream_end = on_lost,
                              .replies = {{&store__watch_events__descriptor, on_events},
                                          {&store__range_reply__descriptor, on_page}}};
