// watches - streams of changes to clients.
#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/server/conversion_calls.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/custom.h"

enum { WATCH_SELECTION_BYTES = 256 }; // most are no longer: thousands of kubelets watch their own

enum { TIMER_MARKS, TIMER_WAKE };

typedef struct {
    bool marks_are_set, wake_is_set;
} watch_timers_t;

// ---- opening ------------------------------------------------------------------------------------
// Limits a proxy's watch of Nodes, Pods and Namespaces. A selector would reveal the fields that are
// left out.
static const Meta__Status *limit_to_routing(arena_t *arena, selection_t *selection) {
    if (selection_has_selectors(selection) || selection->name || selection->indexed ||
        *selection->prefix)
        return status_forbidden(arena, "", selection->asked->plural, "",
                                "a proxy cannot watch with a selector or in one namespace");
    selection->is_routing_only = true;
    selection->key = "routing"; // proxies share chunks only with each other
    return NULL;
}

const char *watches_stale_text(actor_t *me) {
    const char *refusal = refusal_text(me);
    return arena_printf(actor_arena(me), "this API server cannot reach the store%s%s",
                        *refusal ? ": " : "", refusal);
}

static const Meta__Status *read_watch(actor_t *me, const message_t *msg, const Api__Watch *watch,
                                      arena_t *arena, selection_t *ret) {
    server_t *s = actor_state(me);
    arena_t *round = actor_arena(me);
    identity_t who;
    const kind_t *k;
    const Meta__Status *status =
        request_authenticate(round, &s->rights, msg->from, msg->principal, &watch->base, &who);
    if (!status)
        status = request_resource(round, s->scheme, &s->rights, &who, "watch", watch->resource,
                                  watch->field_selector, &k);
    if (status) return status;
    // With 429, client-go watches again from its revision. Other codes make it list first.
    if (s->feed.is_stale) return status_from_err(round, ERR_OVERLOADED, watches_stale_text(me));
    // The last tenth is for administrators, nodes and the cluster's own parts.
    bool has_reserve = !who.is_client || who.node || identity_is_in(&who, GROUP_MASTERS);
    int64_t max = s->args.watchers_max - (has_reserve ? 0 : s->args.watchers_max / 10);
    if ((int64_t)s->watchers.all.len >= max)
        return status_from_err(round, ERR_OVERLOADED, "too many watchers");
    if (watch->from_revision < 0)
        return status_bad_request(round, "invalid resource version: negative");
    why_t why;
    err_t err = selection_parse(arena, k, watch->resource->namespace_, watch->resource->name,
                                watch->label_selector, watch->field_selector, ret, &why);
    if (err) return status_bad_request(round, why.text);
    bool is_reduced = k == &node_kind || k == &pod_kind || k == &namespace_kind;
    return is_reduced && identity_is_role(&who, "proxy") ? limit_to_routing(round, ret) : NULL;
}

void watch_open(actor_t *me, const message_t *msg, const void *body) {
    const Api__Watch *watch = body;
    server_t *s = actor_state(me);
    if (!msg->stream_window) {
        actor_fail(me, msg, ERR_BAD_REQUEST, "a watch is opened as a stream");
        return;
    }
    arena_t arena = {0};
    arena_reserve(&arena, WATCH_SELECTION_BYTES);
    selection_t selection;
    const Meta__Status *status = read_watch(me, msg, watch, &arena, &selection);
    if (status) {
        err_t err = status_err(status);
        commands_note(me, msg, body, status);
        actor_fail_status(me, msg, err, or_empty(status->message),
                          msg_pack(actor_arena(me), &status->base));
        arena_done(&arena);
        return;
    }
    job_t *job = job_from_message(me, msg, &watch->base, &watch_job);
    if (!job) {
        arena_done(&arena);
        return;
    }
    job->stream = actor_stream_accept(me, msg, 0);
    job->wants_revision = watch->from_revision == 0 || watch->fresh;
    job->need_revision = watch->from_revision;
    watcher_t *one = watchers_add(&s->watchers, job->stream, &arena, &selection, watch->bookmarks);
    one->is_client = watch->as && has_prefix(msg->from, "gateway");
    one->seen = INT64_MAX; // nothing is queued before it has started
    // The gateway must know that the watch is allowed before it answers 200.
    const Api__WatchEvents accepted = API__WATCH_EVENTS__INIT;
    if (one->is_client) actor_stream_send(me, one->stream, &accepted.base);
    actor_gauge(me, "apiserver_watchers", (int64_t)s->watchers.all.len);
    job_start(me, job);
}

static bool is_of_other_cluster(const server_t *s, const Api__Watch *watch) {
    if (is_empty(watch->cluster_uid)) return false;
    cached_t *system = cache_get(&s->cache, &namespace_kind, "kube-system");
    return !system ||
           !streq(or_empty(object_meta_read(cached_setting(system))->uid), watch->cluster_uid);
}

static void run(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    watcher_t *one = watchers_get(&s->watchers, job->stream);
    if (!one) { // its client is gone
        job_end(me, job);
        return;
    }
    if (leases_delay_read(me, job, &one->selection)) return;
    const Api__Watch *watch = job_body(me, job);
    if (is_of_other_cluster(s, watch)) {
        if (job->principal)
            link_cluster_note_foreign(actor_cluster(me), job->principal, LINK_FOREIGN_WORKER,
                                      actor_now_ms(me));
        job_fail(me, job, ERR_CONFLICT, "the node belongs to another cluster");
        return;
    }
    one->seen = 0;
    if (watch->from_revision == 0) {
        watcher_start_now(&s->watchers, one, &s->cache);
    } else if (watcher_start_after(&s->watchers, one, &s->cache, watch->from_revision,
                                   watch->fresh)) {
        arena_t *arena = actor_arena(me);
        const kind_cache_t *kc = cache_of(&s->cache, one->selection.stored);
        const char *text =
            arena_printf(arena, "too old resource version: %lld (%lld)",
                         (long long)watch->from_revision, (long long)kc->window_after);
        job_fail_status(me, job, status_new(arena, 410, "Expired", text));
        return;
    }
    job->stream = 0; // the watcher's from here on
    job_end(me, job);
}

// The watcher of a job that was refused or timed out has not begun.
static void destroy(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    if (job->stream) watchers_remove(&s->watchers, job->stream);
}

const job_type_t watch_job = {.run = run, .destroy = destroy};

// ---- sending ------------------------------------------------------------------------------------
static void give_up(actor_t *me, watcher_t *one) {
    server_t *s = actor_state(me);
    uint64_t stream = one->stream;
    actor_count(me, "apiserver_slow_watchers_total", 1);
    watchers_remove(&s->watchers, stream);
    actor_stream_end(me, stream, ERR_GAP, "the watcher is too slow; it may resume");
}

static void on_converted(actor_t *me, uint64_t stream, const char *why) {
    server_t *s = actor_state(me);
    watcher_t *one = watchers_get(&s->watchers, stream);
    if (!one) return;
    one->is_converting = false;
    if (!why) {
        watcher_make_dirty(&s->watchers, one);
        return;
    }
    const Meta__Status *status = status_new(actor_arena(me), 500, "", why);
    watchers_remove(&s->watchers, stream);
    actor_stream_end_status(me, stream, status_err(status), why,
                            msg_pack(actor_arena(me), &status->base));
}

// False: a webhook is asked for objects that are to be sent.
static bool has_versions(actor_t *me, watcher_t *one) {
    const server_t *s = actor_state(me);
    cached_list_t missing = {0};
    if (!custom_conversion(one->selection.asked)) return true;
    watcher_unconverted(one, SLICE_OBJECTS, CONVERSION_MAX_BYTES, &missing);
    if (!missing.len) return true;
    one->is_converting = true;
    conversion_calls_ask(me, s->scheme, one->selection.asked, &missing, on_converted, one->stream);
    return false;
}

// A stream's window counts messages, but the gateway keeps their bytes until its client reads. So a
// chunk uses up one more credit, with an empty message, for each WATCH_CREDIT_BYTES that it has.
static void use_credit(actor_t *me, const watcher_t *one, size_t chunk_bytes) {
    enum { WATCH_CREDIT_BYTES = 32 * 1024 };
    const Api__WatchEvents nothing = API__WATCH_EVENTS__INIT;
    size_t left = chunk_bytes / WATCH_CREDIT_BYTES;
    while (left && actor_stream_send(me, one->stream, &nothing.base)) left--;
}

// How much of the budget it took.
static size_t send_some(actor_t *me, watcher_t *one, size_t budget) {
    server_t *s = actor_state(me);
    size_t spent = 0;
    while (watcher_has_work(one) && spent < budget && actor_stream_credit(me, one->stream) > 0 &&
           has_versions(me, one)) {
        size_t looked_at;
        blob_t *chunk = watcher_fill(&s->watchers, one, budget - spent, &looked_at);
        spent += looked_at;
        if (chunk) {
            bool sent =
                actor_stream_send_blob(me, one->stream, &api__watch_events__descriptor, chunk);
            assert(sent); // there was credit
            actor_count(me, "apiserver_watch_chunks_total", 1);
            if (one->is_client) use_credit(me, one, chunk->len);
        }
        blob_unref(&chunk);
    }
    return spent;
}

static void watches_flush(actor_t *me) {
    server_t *s = actor_state(me);
    watch_timers_t *timers = module_state(me, MODULE_WATCHES);
    size_t budget = SLICE_OBJECTS, served = 0;
    while (served < s->watchers.dirty.len && budget > 0) {
        // Out of the list: nothing left, no credit (its return brings it back), or to the end of
        // the row, since others wait too.
        watcher_t *one = s->watchers.dirty.at[served++];
        one->dirty = false;
        if (one->given_up) {
            give_up(me, one);
            continue;
        }
        size_t spent = send_some(me, one, budget);
        budget -= spent < budget ? spent : budget;
        if (actor_stream_credit(me, one->stream) > 0) watcher_make_dirty(&s->watchers, one);
    }
    vec_remove_first(&s->watchers.dirty, served);
    if (s->watchers.dirty.len > 0) actor_settle_again(me);
    if (s->watchers.all.len > 0 && !timers->marks_are_set && s->args.bookmark_interval_ms > 0) {
        actor_timer(me, module_tag(MODULE_WATCHES, TIMER_MARKS), s->args.bookmark_interval_ms);
        timers->marks_are_set = true;
    }
    if (s->watchers.resting.len > 0 && !timers->wake_is_set) {
        actor_timer(me, module_tag(MODULE_WATCHES, TIMER_WAKE), watchers_rest_ms(&s->watchers));
        timers->wake_is_set = true;
    }
}

static void watches_wake(actor_t *me) {
    server_t *s = actor_state(me);
    watch_timers_t *timers = module_state(me, MODULE_WATCHES);
    timers->wake_is_set = false;
    watchers_wake(&s->watchers);
}

// Idle watchers are told how far they have come, so that they need not list again when this server
// is replaced. Nothing happened: nothing is told.
static void watches_mark(actor_t *me) {
    server_t *s = actor_state(me);
    watch_timers_t *timers = module_state(me, MODULE_WATCHES);
    timers->marks_are_set = false;
    for (size_t i = 0; i < s->watchers.all.len; i++) {
        watcher_t *one = s->watchers.all.at[i];
        bool has_started = one->seen != INT64_MAX && one->sent > 0;
        if (!has_started || watcher_has_work(one) || one->sent >= s->cache.revision) continue;
        if (actor_stream_credit(me, one->stream) == 0) continue;
        blob_t *mark = watcher_mark(one, s->cache.revision);
        actor_stream_send_blob(me, one->stream, &api__watch_events__descriptor, mark);
        blob_unref(&mark);
    }
}

void watches_end_all(actor_t *me, err_t err, const char *why) {
    server_t *s = actor_state(me);
    const Meta__Status *status = status_from_err(actor_arena(me), err, why);
    bytes_t packed = msg_pack(actor_arena(me), &status->base);
    while (s->watchers.all.len > 0) {
        uint64_t stream = s->watchers.all.at[0]->stream;
        watchers_remove(&s->watchers, stream);
        actor_stream_end_status(me, stream, err, why, packed);
    }
}

// A kind that is still served has another row now.
void watches_set_scheme(actor_t *me, const scheme_t *scheme) {
    server_t *s = actor_state(me);
    for (size_t i = s->watchers.all.len; i-- > 0;) {
        watcher_t *one = s->watchers.all.at[i];
        const kind_t *old = one->selection.asked;
        if (!kind_is_custom(old)) continue;
        const kind_t *k = scheme_by_plural(scheme, old->group, old->version, old->plural);
        if (k) {
            watcher_set_kind(&s->watchers, one, k);
            continue;
        }
        uint64_t stream = one->stream;
        watchers_remove(&s->watchers, stream);
        actor_stream_end(me, stream, ERR_EXPIRED, "the kind is not served any more");
    }
}

// ---- the module ---------------------------------------------------------------------------------
static void on_timer(actor_t *me, uint64_t id) {
    if (id == TIMER_MARKS)
        watches_mark(me);
    else
        watches_wake(me);
}

static void on_client_credit(actor_t *me, uint64_t stream) {
    server_t *s = actor_state(me);
    watcher_t *one = watchers_get(&s->watchers, stream);
    if (one) watcher_make_dirty(&s->watchers, one);
}

static void on_client_gone(actor_t *me, uint64_t stream) {
    server_t *s = actor_state(me);
    watchers_remove(&s->watchers, stream);
    actor_gauge(me, "apiserver_watchers", (int64_t)s->watchers.all.len);
}

const module_t watches_module = {.state_size = sizeof(watch_timers_t),
                                 .settle = watches_flush,
                                 .on_timer = on_timer,
                                 .on_client_credit = on_client_credit,
                                 .on_client_gone = on_client_gone};
