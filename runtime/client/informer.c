#include "runtime/client/informer.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/suspect.h"
#include "runtime/base/backoff.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "runtime/base/str_list.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informers_actor.h"

enum {
    WINDOW = STREAM_WINDOW_DEFAULT,
    DEFINITIONS_WINDOW = 4, // definitions seldom change, and fill each message of the first list
    RETRY_FIRST_MS = 20,    // a killed API server is back within tens of milliseconds
    RETRY_BUSY_MS = 1000,  // as Retry-After says; the API server may only wait for its store
    RETRY_NOBODY_MS = 400, // behind a pulled cable: a look that leaves the process costs nobody
    ROLE_MAX = 32,
    KEY_MAX = 640,         // namespace (63) + name (253, files allow more) + '/'
};
static const backoff_t retry_backoff = {.first_ms = RETRY_FIRST_MS, .max_ms = 5 * 1000};

// ---- lists of entries, and the indexes made of them ----------------------------------------------

// What stands under a key: it stays while its record is replaced.
typedef struct {
    record_t *record; // one reference
    uint64_t seen;    // the listing that last saw it
} entry_t;

// Sorted by key when somebody looks: what was added since the last look waits in `fresh`, so that a
// burst of additions costs one merge and not a move of the list for each; and a record that takes
// another's place, as nearly all do, costs nothing before that.
typedef struct {
    VEC(const entry_t *) sorted, fresh;
    VEC(const record_t *) shown; // the records of `sorted` …
    uint64_t shown_at;           // … as of this change of the informer
} record_list_t;

static void list_done(record_list_t *list) {
    vec_done(&list->sorted);
    vec_done(&list->fresh);
    vec_done(&list->shown);
}

static size_t list_len(const record_list_t *list) { return list->sorted.len + list->fresh.len; }

static int by_key(const void *a, const void *b) {
    return strcmp((*(const entry_t *const *)a)->record->key,
                  (*(const entry_t *const *)b)->record->key);
}

static void list_merge(record_list_t *list) {
    size_t added = list->fresh.len, old = list->sorted.len;
    if (!added) return;
    if (added > 1) qsort(list->fresh.at, added, sizeof *list->fresh.at, by_key);
    vec_reserve(&list->sorted, old + added);
    const entry_t **to = list->sorted.at;
    // From the back: each moves once.
    for (size_t end = old + added; added > 0; end--) {
        bool is_old = old > 0 && by_key(&to[old - 1], &list->fresh.at[added - 1]) > 0;
        to[end - 1] = is_old ? to[--old] : list->fresh.at[--added];
    }
    list->sorted.len += list->fresh.len;
    vec_reset(&list->fresh);
    if (list->fresh.cap > 1024) vec_done(&list->fresh);
}

static void list_add(record_list_t *list, const entry_t *e) { vec_push(&list->fresh, e); }

static void list_drop(record_list_t *list, const entry_t *e) {
    list_merge(list);
    size_t at = vec_place(&list->sorted, it, by_key(it, &e) < 0);
    assert(at < list->sorted.len && list->sorted.at[at] == e);
    vec_remove(&list->sorted, at);
}

static records_t list_look(record_list_t *list, uint64_t now) {
    list_merge(list);
    if (list->shown_at != now) {
        vec_reset(&list->shown);
        vec_reserve(&list->shown, list->sorted.len);
        for (size_t i = 0; i < list->sorted.len; i++)
            vec_push(&list->shown, list->sorted.at[i]->record);
        list->shown_at = now;
    }
    return (records_t){list->shown.at, list->shown.len};
}

static record_list_t *index_list(map_t *index, const char *key) {
    record_list_t *list = map_get(index, key);
    if (list) return list;
    list = NEW(record_list_t);
    map_put(index, key, list);
    return list;
}

static void index_drop(map_t *index, const char *key, const entry_t *e) {
    record_list_t *list = map_get(index, key);
    assert(list);
    list_drop(list, e);
    if (list_len(list)) return;
    map_remove(index, key);
    list_done(list);
    free(list);
}

// ---- the informer ------------------------------------------------------------------------------

typedef enum { GETS_USUAL, GETS_ALL, GETS_SET_ASIDE } subscription_t;

typedef struct {
    informer_changed_fn changed;
    void *arg;
    subscription_t gets;
} subscriber_t;

struct informer {
    informer_spec_t spec;
    size_t indexes_len;
    map_t entries; // key of its record -> entry_t
    record_list_t all;
    map_t indexes[INFORMER_INDEXES_MAX]; // index key -> record_list_t
    map_t buried;     // key -> revision of its deletion by us, until the watch is past it
    map_t older;      // key -> record_t of this listing that is older than what the cache knows
    uint64_t changes; // count, from 1
    VEC(subscriber_t) subscribers;
    char role[ROLE_MAX]; // of its actor
    map_t last_told;     // key of an object that is set aside -> the record_t that subscribers have
    char *feeder;     // the process's informers, once found; NULL: the API server itself
    uint64_t stream;  // ask id of the open watch; 0: none
    int64_t revision; // everything up to here was seen; 0: start with a listing
    int64_t highest;  // of the revisions that this feeder or the API servers have reported
    bool synced, listing;
    bool is_refused;   // the server will not let us watch, and never has
    int64_t gone_at;   // revision of the deletion that is being told
    bool wants_mark;   // was refreshed, and has not yet heard how far the store is
    uint64_t listings; // count: marks what the present one has seen
    unsigned failures; // in a row, for the back-off
};

informer_t *informer_new(const informer_spec_t *spec) {
    assert(spec && spec->kind);
    informer_t *inf = NEW(informer_t);
    inf->spec = *spec;
    inf->entries.borrows_keys = true;
    inf->changes = 1;
    while (inf->indexes_len < INFORMER_INDEXES_MAX && spec->indexes[inf->indexes_len])
        inf->indexes_len++;
    return inf;
}

static void forget_older(informer_t *inf) {
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&inf->older, &at, &key, &value)) record_unref(&(record_t *){value});
    map_done(&inf->older);
}

void informer_destroy(informer_t **inf_p) {
    informer_t *inf = x_steal(inf_p);
    if (!inf) return;
    size_t at = 0;
    const char *key;
    void *value;
    while (map_next(&inf->entries, &at, &key, &value)) {
        record_unref(&((entry_t *)value)->record);
        free(value);
    }
    map_done(&inf->entries);
    for (size_t i = 0; i < inf->indexes_len; i++) {
        at = 0;
        while (map_next(&inf->indexes[i], &at, &key, &value)) {
            list_done(value);
            free(value);
        }
        map_done(&inf->indexes[i]);
    }
    at = 0;
    while (map_next(&inf->buried, &at, &key, &value)) free(value);
    map_done(&inf->buried);
    at = 0;
    while (map_next(&inf->last_told, &at, &key, &value)) record_unref(&(record_t *){value});
    map_done(&inf->last_told);
    forget_older(inf);
    list_done(&inf->all);
    vec_done(&inf->subscribers);
    free(inf->feeder);
    free(inf);
}

void informer_subscribe(informer_t *inf, informer_changed_fn changed, void *arg) {
    assert(changed);
    vec_push(&inf->subscribers, ((subscriber_t){changed, arg}));
}

void informer_subscribe_to_all(informer_t *inf, informer_changed_fn changed, void *arg) {
    informer_subscribe(inf, changed, arg);
    inf->subscribers.at[inf->subscribers.len - 1].gets = GETS_ALL;
}

void informer_subscribe_to_set_aside(informer_t *inf, informer_changed_fn changed, void *arg) {
    informer_subscribe(inf, changed, arg);
    inf->subscribers.at[inf->subscribers.len - 1].gets = GETS_SET_ASIDE;
}

// ---- changes -----------------------------------------------------------------------------------

// Its keys in one index, each once.
static size_t keys_in(const informer_t *inf, size_t index, const record_t *r,
                      const char *ret_keys[INDEX_KEYS_MAX]) {
    const char *keys[INDEX_KEYS_MAX];
    size_t len = r ? inf->spec.indexes[index](r->object, keys) : 0, kept = 0;
    assert(len <= INDEX_KEYS_MAX);
    for (size_t i = 0; i < len; i++) {
        size_t j = 0;
        while (j < kept && !streq(ret_keys[j], keys[i])) j++;
        if (j == kept) ret_keys[kept++] = keys[i];
    }
    return kept;
}

// In its lists, `is` takes the place of `was`; either may be NULL. Most changes leave all keys.
static void replace(informer_t *inf, const entry_t *e, const record_t *was, const record_t *is) {
    inf->changes++;
    if (!was) list_add(&inf->all, e);
    if (!is) list_drop(&inf->all, e);
    for (size_t i = 0; i < inf->indexes_len; i++) {
        const char *old[INDEX_KEYS_MAX], *now[INDEX_KEYS_MAX];
        size_t old_len = keys_in(inf, i, was, old), now_len = keys_in(inf, i, is, now);
        for (size_t j = 0; j < old_len; j++)
            if (!str_list_has(now, now_len, old[j])) index_drop(&inf->indexes[i], old[j], e);
        for (size_t j = 0; j < now_len; j++)
            if (!str_list_has(old, old_len, now[j]))
                list_add(index_list(&inf->indexes[i], now[j]), e);
    }
}

static suspect_t suspect_in(const informer_t *inf, const record_t *r) {
    if (!r) return (suspect_t){0};
    return (suspect_t){inf->role, inf->spec.kind->name, r->namespace_, r->name,
                       r->uid,    r->revision,          r->object};
}

// An object that is set aside stays in the cache. Subscribers keep the state that they had before.
// They always get its deletion, because they may have read it from the cache.
static void tell(informer_t *inf, const record_t *was, const record_t *is) {
    assert(was || is);
    bool was_set_aside = suspect_leave_out(suspect_in(inf, was));
    suspect_note_change(suspect_in(inf, was), suspect_in(inf, is));
    bool is_set_aside = suspect_leave_out(suspect_in(inf, is));
    record_t *kept = was_set_aside ? map_remove(&inf->last_told, was->key) : NULL;
    const record_t *told = was_set_aside && (kept || is) ? kept : was;
    if (is_set_aside && told) map_put(&inf->last_told, is->key, record_ref(told));
    for (size_t i = 0; i < inf->subscribers.len; i++) {
        const subscriber_t subscriber = inf->subscribers.at[i];
        if (subscriber.gets == GETS_ALL || (subscriber.gets == GETS_SET_ASIDE && is_set_aside)) {
            subscriber.changed(subscriber.arg, was, is);
        } else if (subscriber.gets == GETS_USUAL && !is_set_aside) {
            SUSPECT_MARK(suspect_in(inf, is));
            subscriber.changed(subscriber.arg, told, is);
        }
    }
    record_unref(&kept);
}

// After a rollback of the store, one revision may stand for two states.
static bool is_other_state(const informer_t *inf, const record_t *was, const record_t *is) {
    return was->revision != is->revision ||
           (inf->listing && was != is && !msg_equal(was->object, is->object));
}

// Puts `r` into the cache, which takes the reference. `entry` is that of its key, or NULL.
static void put(informer_t *inf, entry_t *entry, record_t *r) {
    record_t *was = entry ? entry->record : NULL;
    if (!entry) entry = NEW(entry_t);
    entry->seen = inf->listings;
    entry->record = r;
    map_put(&inf->entries, r->key, entry);
    replace(inf, entry, was, r);
    if (!was || is_other_state(inf, was, r)) tell(inf, was, r);
    record_unref(&was);
}

// Takes `r` in unless something as new is already there. A record of the process takes the place of
// the actor's own copy of the same state. False: the cache knows a newer state of the object.
static bool take(informer_t *inf, record_t *r, bool is_shared) {
    int64_t *buried = map_get(&inf->buried, r->key);
    entry_t *entry = map_get(&inf->entries, r->key);
    if (entry) entry->seen = inf->listings;
    int64_t known = entry ? entry->record->revision : 0;
    if ((buried && *buried >= r->revision) || known > r->revision) return false;
    bool is_same = entry && (is_shared ? entry->record == r : !is_other_state(inf, entry->record, r));
    if (!is_same) put(inf, entry, record_ref(r));
    return true;
}

// A listed object that is older than the cached one was restored, or the actor has just written it.
// Only the listing's revision says which, so the object waits for finish_listing.
static void take_watched(informer_t *inf, record_t *r, bool is_shared) {
    if (take(inf, r, is_shared) || !inf->listing || inf->spec.keeps_newer) return;
    if (CANARY(INFORMER_KEEPS_NEWER)) return;
    record_unref(&(record_t *){map_remove(&inf->older, r->key)});
    map_put(&inf->older, r->key, record_ref(r));
}

static void drop(informer_t *inf, const char *key, int64_t revision) {
    entry_t *entry = map_remove(&inf->entries, key);
    if (!entry) return;
    record_t *was = entry->record;
    replace(inf, entry, was, NULL);
    free(entry);
    assert(revision > 0);
    inf->gone_at = revision;
    tell(inf, was, NULL);
    record_unref(&was);
}

// In `buf`, where it has to be put together.
static const char *key_of(const char *ns, const char *name, char buf[static KEY_MAX]) {
    if (is_empty(ns)) return or_empty(name);
    snprintf(buf, KEY_MAX, "%s/%s", ns, or_empty(name));
    return buf;
}

// Reads only the name and the namespace, so it also works for an object that cannot be unpacked.
static const char *key_of_packed(arena_t *arena, bytes_t packed) {
    enum { OBJECT_METADATA = 1, METADATA_NAME = 1, METADATA_NAMESPACE = 3 };
    bytes_t meta = packed_at(packed, OBJECT_METADATA);
    bytes_t name = packed_at(meta, METADATA_NAME), ns = packed_at(meta, METADATA_NAMESPACE);
    return arena_printf(arena, "%.*s%s%.*s", (int)ns.len, or_empty((const char *)ns.at),
                        ns.len ? "/" : "", (int)name.len, or_empty((const char *)name.at));
}

static void drop_at(informer_t *inf, const char *key, int64_t revision) {
    const entry_t *entry = map_get(&inf->entries, key);
    // Gone and made anew by the time the older deletion is told: the newer one stays.
    if (entry && entry->record->revision <= revision) drop(inf, key, revision);
}

void informer_learn(informer_t *inf, const ProtobufCMessage *object) {
    assert(object->descriptor == inf->spec.kind->type);
    // The watch has told more by now: a late answer brings no deleted object back.
    if (object_revision(object) <= inf->revision) return;
    arena_t scratch = {0};
    record_t *r = record_new(inf->spec.slim ? inf->spec.slim(&scratch, object) : object);
    take(inf, r, false);
    record_unref(&r);
    arena_done(&scratch);
}

void informer_learn_record(informer_t *inf, const record_t *r) {
    if (inf->spec.slim)
        informer_learn(inf, r->object);
    else if (r->revision > inf->revision)
        take(inf, (record_t *)r, false); // only its count changes
}

void informer_learn_deleted(informer_t *inf, const char *ns, const char *name, int64_t revision) {
    char buf[KEY_MAX];
    const char *key = key_of(ns, name, buf);
    if (revision > inf->revision) {
        int64_t *buried = map_get(&inf->buried, key);
        if (!buried) {
            buried = NEW(int64_t);
            map_put(&inf->buried, key, buried);
        }
        if (*buried < revision) *buried = revision;
    }
    drop_at(inf, key, revision);
}

// ---- the stream --------------------------------------------------------------------------------

static void begin_listing(informer_t *inf) {
    inf->listing = true;
    inf->listings++;
    forget_older(inf);
}

// Found once, they stay its feeder: killed, they are back in a moment.
static void find_feeder(void *arg, const char *address, const char *process) {
    informer_t *inf = arg;
    if (!is_empty(process) || inf->feeder) return;
    inf->feeder = str_dup(address);
    inf->highest = 0; // it may lag behind the API server
}

static const char *whom(const informer_t *inf) { return inf->feeder ? inf->feeder : API_SERVER; }

static void open_watch(informer_t *inf, actor_t *me) {
    assert(!inf->stream);
    Api__Resource resource = api_resource(inf->spec.kind, inf->spec.namespace_, NULL, NULL);
    const link_cluster_uid_t cluster = link_cluster_uid(actor_cluster(me));
    Api__Watch watch = {
        .base.descriptor = &api__watch__descriptor,
        .resource = &resource,
        .label_selector = or_empty(inf->spec.label_selector),
        .field_selector = or_empty(inf->spec.field_selector),
        .from_revision = inf->revision,
        .bookmarks = true,
        .fresh = inf->wants_mark,
        .cluster_uid = cluster.text,
    };
    // The informers of a process know the compiled kinds alone.
    bool may_share = inf->spec.shared && !kind_is_custom(inf->spec.kind);
    if (may_share && !inf->feeder) actor_each_known(me, INFORMERS, find_feeder, inf);
    if (inf->revision == 0) begin_listing(inf);
    bool is_definitions = inf->spec.kind == &customresourcedefinition_kind;
    inf->stream = actor_open(me, whom(inf), &watch.base,
                             is_definitions ? DEFINITIONS_WINDOW : WINDOW, inf->spec.tag);
}

void informer_start(informer_t *inf, actor_t *me) {
    const char *address = actor_address(me);
    snprintf(inf->role, sizeof inf->role, "%.*s", (int)strcspn(address, "/"), address);
    if (!inf->stream) open_watch(inf, me);
}

void informer_stop(informer_t *inf, actor_t *me) {
    actor_timer_cancel(me, inf->spec.tag);
    if (!inf->stream) return;
    actor_cancel(me, inf->stream);
    inf->stream = 0;
}

void informer_refresh(informer_t *inf, actor_t *me) {
    informer_stop(inf, me);
    inf->wants_mark = true;
    if (inf->listing) inf->revision = 0;
    open_watch(inf, me);
}

void informer_change_kind(informer_t *inf, actor_t *me, const kind_t *kind) {
    assert(kind->type == inf->spec.kind->type);
    inf->spec.kind = kind;
    informer_refresh(inf, me);
}

// While no master is reachable, their disks may be set back to a snapshot. The store then gives the
// same revisions to other changes, so a worker cannot resume. A master restarts with its store.
static bool may_miss_rollback(const informer_t *inf, actor_t *me) {
    return !inf->feeder && !actor_is_known(me, API_SERVER) &&
           *link_cluster_uid(actor_cluster(me)).text;
}

static bool is_too_large_revision(arena_t *arena, ProtobufCBinaryData packed) {
    const Meta__Status *status = api_failure(arena, &(Actor__Failure){.status = packed}).status;
    for (size_t i = 0; status && status->details && i < status->details->n_causes; i++)
        if (streq(or_empty(status->details->causes[i]->reason), "ResourceVersionTooLarge"))
            return true;
    return false;
}

static void lost(informer_t *inf, actor_t *me, err_t err, const char *why,
                 ProtobufCBinaryData status) {
    inf->stream = 0;
    // A listing that was cut has no revision to resume at; one that is too old neither.
    // A revision that the server does not reach is of a store that has gone back in time.
    bool is_ahead = err == ERR_TIMEOUT && is_too_large_revision(actor_arena(me), status);
    if (err == ERR_EXPIRED || err == ERR_COMPACTED || is_ahead || inf->listing) inf->revision = 0;
    if (may_miss_rollback(inf, me)) inf->revision = 0;
    int64_t delay_ms = backoff_after_ms(retry_backoff, (int64_t)inf->failures + 1);
    if (actor_is_known(me, whom(inf)))
        inf->failures++;
    else if (delay_ms > RETRY_NOBODY_MS)
        delay_ms = RETRY_NOBODY_MS;
    if (err == ERR_OVERLOADED && delay_ms > RETRY_BUSY_MS) delay_ms = RETRY_BUSY_MS;
    bool is_refused = err == ERR_FORBIDDEN || err == ERR_NOT_FOUND || err == ERR_NOT_ALLOWED ||
                      err == ERR_UNHANDLED || err == ERR_BAD_REQUEST;
    // A custom kind may have been removed: there is nothing to wait for.
    bool is_gone = err == ERR_NOT_FOUND && kind_is_custom(inf->spec.kind);
    // Its conversion webhook may be down until the actor that waits has made a pod for it.
    bool lacks_webhook = err_http(err) == 500 && kind_is_custom(inf->spec.kind);
    is_refused |= lacks_webhook;
    inf->is_refused = is_refused && (is_gone || lacks_webhook || !inf->synced);
    // A server that will never let us watch is somebody's mistake, and whoever waits for this cache
    // waits for ever: said at failure 1, 2, 4, 8 … Everything else passes.
    bool warns = is_refused && !is_gone && !(inf->failures & (inf->failures - 1));
    log_line(warns ? LOG_LEVEL_WARN : LOG_LEVEL_DEBUG, actor_address(me),
             "watch of %s lost at %lld: %s", inf->spec.kind->plural, (long long)inf->revision,
             is_empty(why) ? err_text(err) : why);
    // Half of it is jitter: a thousand watchers of a dead server do not come back in step.
    actor_timer(me, inf->spec.tag, delay_ms / 2 + rng_between(actor_rng(me), 0, delay_ms / 2));
}

static bool is_stale(const entry_t *entry, uint64_t listing, int64_t revision) {
    return entry->seen != listing && entry->record->revision <= revision;
}

// Takes the listed objects in the place of newer states up to revision `covered`. In the order of
// the keys, as a listing has them.
static void take_older(informer_t *inf, int64_t covered) {
    record_list_t list = {0};
    entry_t *listed = mem_new((map_len(&inf->older) + 1) * sizeof *listed);
    size_t at = 0, len = 0;
    const char *key;
    void *value;
    while (map_next(&inf->older, &at, &key, &value)) {
        listed[len].record = value;
        list_add(&list, &listed[len++]);
    }
    list_merge(&list);
    for (size_t i = 0; i < len; i++) {
        record_t *r = list.sorted.at[i]->record;
        entry_t *entry = map_get(&inf->entries, r->key);
        const int64_t *buried = map_get(&inf->buried, r->key);
        if ((!buried || *buried <= covered) && (!entry || entry->record->revision <= covered))
            put(inf, entry, record_ref(r));
    }
    list_done(&list);
    free(listed);
    forget_older(inf);
}

static void forget_buried(informer_t *inf, int64_t covered) {
    size_t at = 0;
    const char *key;
    void *value;
    while (map_len(&inf->buried) && map_next(&inf->buried, &at, &key, &value)) {
        if (*(int64_t *)value > covered) continue;
        map_remove(&inf->buried, key);
        free(value);
    }
}

// The listing is whole, and replaces the cache but for own writes after its revision. A listing is
// never older than what was seen before it, unless the store went back in time: then nothing stays.
static void finish_listing(informer_t *inf, int64_t revision) {
    int64_t covered = revision < inf->highest ? INT64_MAX : revision;
    take_older(inf, covered);
    forget_buried(inf, covered);
    VEC(char *) gone = {0};
    records_t all = list_look(&inf->all, inf->changes);
    for (size_t i = 0; i < all.len; i++) {
        const entry_t *entry = map_get(&inf->entries, all.at[i]->key);
        if (is_stale(entry, inf->listings, covered)) vec_push(&gone, str_dup(all.at[i]->key));
    }
    for (size_t i = 0; i < gone.len; i++) {
        drop(inf, gone.at[i], revision);
        free(gone.at[i]);
    }
    vec_done(&gone);
    if (covered != revision) inf->revision = inf->highest = revision;
    inf->listing = false;
    inf->synced = true;
}

static void reached(informer_t *inf, int64_t revision) {
    if (revision > inf->revision) inf->revision = revision;
    if (revision > inf->highest) inf->highest = revision;
    forget_buried(inf, inf->revision);
}

static void on_event(informer_t *inf, actor_t *me, arena_t *scratch, const Api__WatchEvent *event) {
    if (event->type == API__WATCH_EVENT__TYPE__BOOKMARK) {
        if (inf->listing) finish_listing(inf, event->revision);
        reached(inf, event->revision);
        inf->wants_mark = false;
        return;
    }
    arena_clear(scratch);
    bytes_t packed = {event->object.data, event->object.len};
    if (event->type == API__WATCH_EVENT__TYPE__DELETED) {
        drop_at(inf, key_of_packed(scratch, packed), event->revision);
        return;
    }
    record_t *r = NULL;
    why_t why;
    if (!record_read(inf->spec.kind->type, inf->spec.slim, packed, scratch, &r, &why)) {
        take_watched(inf, r, false);
        record_unref(&r);
        return;
    }
    // The object exists, so its last readable state stays.
    const char *key = key_of_packed(scratch, packed);
    entry_t *entry = map_get(&inf->entries, key);
    if (entry) entry->seen = inf->listings;
    log_error(actor_address(me), "cannot read %s %s: %s", inf->spec.kind->name, key, why.text);
    actor_count(me, "informer_undecodable_total", 1);
}

static void take_shared(informer_t *inf, const record_changes_t *changes) {
    for (size_t i = 0; i < changes->len; i++) {
        record_t *r = changes->at[i].record;
        if (changes->at[i].gone_at)
            drop_at(inf, r->key, changes->at[i].gone_at);
        else
            take_watched(inf, r, true);
    }
}

static void on_events(informer_t *inf, actor_t *me, const Api__WatchEvents *chunk,
                      const record_changes_t *shared) {
    inf->failures = 0;
    inf->is_refused = false;
    if (chunk->whole) begin_listing(inf);
    if (shared) take_shared(inf, shared);
    arena_t scratch = {0}; // one object while it is taken in; a thousand informers keep none
    for (size_t i = 0; i < chunk->n_events; i++) on_event(inf, me, &scratch, chunk->events[i]);
    arena_done(&scratch);
    // While listing, objects come in the order of their keys: a revision means nothing yet.
    if (!inf->listing) reached(inf, chunk->revision);
}

bool informer_handle(informer_t *inf, actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag != inf->spec.tag || !body) return false;
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    if (type == &api__watch_events__descriptor) {
        if (inf->stream) on_events(inf, me, body, blob_attached(msg->body));
    } else if (type == &actor__stream_end__descriptor) {
        const Actor__StreamEnd *end = body;
        lost(inf, me, (err_t)end->err, end->why, end->status);
    } else if (type == &actor__failure__descriptor) {
        const Actor__Failure *failure = body;
        lost(inf, me, (err_t)failure->err, failure->why, failure->status);
    } else {
        return false;
    }
    return true;
}

bool informer_timer(informer_t *inf, actor_t *me, uint64_t tag) {
    if (tag != inf->spec.tag) return false;
    if (!inf->stream) open_watch(inf, me);
    return true;
}

// ---- questions ---------------------------------------------------------------------------------

const kind_t *informer_kind(const informer_t *inf) { return inf->spec.kind; }
bool informer_is_synced(const informer_t *inf) { return inf->synced; }
bool informer_is_refused(const informer_t *inf) { return inf->is_refused; }
int64_t informer_revision(const informer_t *inf) { return inf->revision; }
int64_t informer_gone_at(const informer_t *inf) { return inf->gone_at; }
uint64_t informer_listings(const informer_t *inf) { return inf->listings; }
bool informer_is_listing(const informer_t *inf) { return inf->listing || !inf->revision; }
bool informer_is_fresh(const informer_t *inf) { return inf->synced && !inf->wants_mark; }
size_t informer_len(const informer_t *inf) { return list_len(&inf->all); }

const record_t *informer_get_key(const informer_t *inf, const char *key) {
    const entry_t *entry = map_get(&inf->entries, key);
    return entry ? entry->record : NULL;
}

const record_t *informer_get(const informer_t *inf, const char *ns, const char *name) {
    char buf[KEY_MAX];
    return informer_get_key(inf, key_of(ns, name, buf));
}

records_t informer_all(informer_t *inf) { return list_look(&inf->all, inf->changes); }

records_t informer_by(informer_t *inf, size_t index, const char *key) {
    assert(index < inf->indexes_len);
    record_list_t *list = map_get(&inf->indexes[index], key);
    return list ? list_look(list, inf->changes) : (records_t){0};
}

// ---- the common indexes ------------------------------------------------------------------------

size_t index_by_namespace(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    ret_keys[0] = or_empty(object_meta_read(object)->namespace_);
    return 1;
}

size_t index_by_controller_uid(const ProtobufCMessage *object,
                               const char *ret_keys[INDEX_KEYS_MAX]) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    ret_keys[0] = "";
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        if (meta->ownerreferences[i]->controller)
            ret_keys[0] = or_empty(meta->ownerreferences[i]->uid);
    return 1;
}

size_t index_by_pod_node(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    assert(object->descriptor == &core__pod__descriptor);
    const Core__Pod *pod = (const Core__Pod *)object;
    ret_keys[0] = pod->spec ? or_empty(pod->spec->nodename) : "";
    return 1;
}

// The key joins two strings, so it is kept in a place that outlives the call: this one and the one
// before it, since an index compares what an object was with what it is.
size_t index_by_service_name(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    static thread_local char keys[2][KEY_MAX];
    static thread_local unsigned turn;
    const char *service = object_label(object, "kubernetes.io/service-name");
    if (!service) return 0;
    ret_keys[0] = key_of(object_meta_read(object)->namespace_, service, keys[++turn % 2]);
    return 1;
}

// ---- several -----------------------------------------------------------------------------------

informer_t *informers_add(informers_t *set, const informer_spec_t *spec) {
    for (size_t i = 0; i < set->all.len; i++) assert(set->all.at[i]->spec.tag != spec->tag);
    informer_t *inf = informer_new(spec);
    vec_push(&set->all, inf);
    return inf;
}

void informers_start(informers_t *set, actor_t *me) {
    for (size_t i = 0; i < set->all.len; i++) informer_start(set->all.at[i], me);
}

bool informers_handle(informers_t *set, actor_t *me, const message_t *msg, const void *body) {
    for (size_t i = 0; i < set->all.len; i++)
        if (informer_handle(set->all.at[i], me, msg, body)) return true;
    return false;
}

bool informers_timer(informers_t *set, actor_t *me, uint64_t tag) {
    for (size_t i = 0; i < set->all.len; i++)
        if (informer_timer(set->all.at[i], me, tag)) return true;
    return false;
}

void informers_done(informers_t *set) {
    for (size_t i = 0; i < set->all.len; i++) informer_destroy(&set->all.at[i]);
    vec_done(&set->all);
}
