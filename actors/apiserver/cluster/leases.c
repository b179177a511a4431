#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/cluster/cluster.h"
#include "actors/shared/liveness/own_lease.h"
#include "actors/shared/network/api_address.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/actor/timeouts.h"

#define NODE_LEASES    "kube-node-lease/"
#define GATEWAY_LEASES "kube-system/" GATEWAY_LEASE_PREFIX
#define YEAR_9999_MS   253370764800000LL

enum {
    READ_WAIT_MAX_MS = 2000,
    WRITES_MAX = 256, // in progress
    LOOK_MS = 1000,   // between two looks at all Leases; a failed write is repeated by the next
    SILENCE_MIN_MS = 1000,
};
enum { TIMER_SILENCE, TIMER_READERS };

// A Lease that has the annotation.
typedef struct {
    char *holder;
    int64_t stored_wall_ms, renewed_wall_ms; // renewTime: in the cache, and the newest known
    int64_t heard_ms;                        // 0: not since the cache was loaded
    int64_t silence_max_ms;
    bool is_wanted;  // it is in the queue, or is being written
    bool is_awaited; // a reader waits for its first renewal
    bool has_ended;  // the next write removes the annotation
} kept_lease_t;

typedef struct {
    uint64_t job;
    int64_t until_ms;
} lease_reader_t;

typedef struct {
    map_t kept;        // path -> kept_lease_t *
    VEC(char *) queue; // paths to write
    imap_t writes;     // id -> path
    uint64_t last_write;
    size_t awaited;
    VEC(lease_reader_t) readers;
    id_list_t watchers;   // streams of clients
    uint64_t feed_stream; // the store's watch at the last settle
    int64_t since_ms;     // renewals may have been missed before
    int64_t look_ms;      // when TIMER_SILENCE is due; 0: it is not set
} leases_t;

static leases_t *state_of(actor_t *me) { return module_state(me, MODULE_LEASES); }

static void want(leases_t *l, const char *path, kept_lease_t *one) {
    if (!one->is_wanted) vec_push(&l->queue, str_dup(path));
    one->is_wanted = true;
}

static void set_awaited(leases_t *l, kept_lease_t *one, bool is_awaited) {
    l->awaited = l->awaited - one->is_awaited + is_awaited;
    one->is_awaited = is_awaited;
}

// ---- holders that have stopped ------------------------------------------------------------------
// Holders renew as soon as they reach a new server, so the first renewal gets less time.
static int64_t silent_at_ms(actor_t *me, const kept_lease_t *one) {
    int64_t since_ms = state_of(me)->since_ms, first_ms = 2 * actor_timeouts(me)->node_unheard_ms;
    if (!one->heard_ms && first_ms < one->silence_max_ms) return since_ms + first_ms;
    return (one->heard_ms > since_ms ? one->heard_ms : since_ms) + one->silence_max_ms;
}

static void look_by(actor_t *me, int64_t due_ms) {
    leases_t *l = state_of(me);
    if (l->look_ms && l->look_ms <= due_ms) return;
    l->look_ms = due_ms;
    actor_timer(me, module_tag(MODULE_LEASES, TIMER_SILENCE), due_ms - actor_now_ms(me));
}

// A server that was paused or cut off has received no renewals. A cut ends its watch of the store.
static void note_absence(actor_t *me) {
    const server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    bool is_present = s->feed.is_ready && s->feed.stream && s->feed.stream == l->feed_stream;
    if (!is_present || actor_late_ms(me) >= LOOK_MS) l->since_ms = actor_now_ms(me);
    l->feed_stream = s->feed.stream;
}

static void end_silent(actor_t *me) {
    leases_t *l = state_of(me);
    int64_t now_ms = actor_now_ms(me), next_ms = INT64_MAX;
    size_t at = 0;
    const char *path;
    void *value;
    note_absence(me);
    while (map_next(&l->kept, &at, &path, &value)) {
        kept_lease_t *one = value;
        int64_t due_ms = silent_at_ms(me, one);
        one->has_ended = due_ms <= now_ms;
        if (one->has_ended) want(l, path, one);
        if (due_ms < next_ms) next_ms = due_ms;
    }
    l->look_ms = 0;
    if (next_ms != INT64_MAX) look_by(me, next_ms > now_ms + LOOK_MS ? next_ms : now_ms + LOOK_MS);
}

// ---- the cache ----------------------------------------------------------------------------------
static void kept_destroy(leases_t *l, kept_lease_t *one) {
    if (!one) return;
    set_awaited(l, one, false);
    free(one->holder);
    free(one);
}

void leases_on_change(actor_t *me, bytes_t changed) {
    const server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    const char *path = arena_strndup(actor_arena(me), (const char *)changed.at, changed.len);
    if (!has_prefix(path, NODE_LEASES) && !has_prefix(path, GATEWAY_LEASES)) return;
    const cached_t *cached = cache_get(&s->cache, &lease_kind, path);
    const Coordination__Lease *lease = cached ? cached_object(actor_arena(me), cached) : NULL;
    if (!lease || !lease->spec || !own_lease_is_on_demand(&lease->base)) {
        kept_destroy(l, map_remove(&l->kept, path));
        return;
    }
    kept_lease_t *one = map_get(&l->kept, path);
    if (!one) map_put(&l->kept, path, one = NEW(kept_lease_t));
    free(one->holder);
    one->holder = str_dup(or_empty(lease->spec->holderidentity));
    int64_t half_ms = lease->spec->leasedurationseconds * 500LL;
    one->silence_max_ms = half_ms > SILENCE_MIN_MS ? half_ms : SILENCE_MIN_MS;
    one->stored_wall_ms = microtime_wall_ms(lease->spec->renewtime);
    if (one->stored_wall_ms > one->renewed_wall_ms) {
        bool is_recent = actor_wall_ms(me) - one->silence_max_ms < one->stored_wall_ms;
        one->renewed_wall_ms = one->stored_wall_ms;
        one->heard_ms = s->feed.is_ready || is_recent ? actor_now_ms(me) : 0;
        one->has_ended = false;
        set_awaited(l, one, false);
    }
    look_by(me, actor_now_ms(me) + LOOK_MS);
}

void leases_reset(actor_t *me) {
    leases_t *l = state_of(me);
    size_t at = 0;
    void *one;
    while (map_next(&l->kept, &at, NULL, &one)) kept_destroy(l, one);
    map_done(&l->kept);
}

// ---- writes -------------------------------------------------------------------------------------
static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){strlen(text), (uint8_t *)text};
}

// The holder's own write has passed admission; this one changes only the time and the annotation.
static void send_write(actor_t *me, const cached_t *cached, const kept_lease_t *one, uint64_t id) {
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease = cached_object(arena, cached);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->resourceversion = NULL;
    lease->spec->renewtime = microtime_new(arena, one->renewed_wall_ms);
    if (one->has_ended) object_set_annotation(arena, &lease->base, LEASE_ON_DEMAND, NULL);
    blob_t *value = object_encode_stored(&lease_kind, &lease->base);
    Store__Compare compare = STORE__COMPARE__INIT, *compares[] = {&compare};
    Store__PutOp put = STORE__PUT_OP__INIT;
    Store__Op op = STORE__OP__INIT, *then[] = {&op};
    compare.key = put.key = binary(keys_object(arena, &lease_kind, meta->namespace_, meta->name));
    compare.target = STORE__COMPARE__TARGET__MOD;
    compare.number = cached->revision;
    put.value = (ProtobufCBinaryData){value->len, value->at};
    op.op_case = STORE__OP__OP_PUT;
    op.put = &put;
    Store__TxnRequest txn = STORE__TXN_REQUEST__INIT;
    txn.n_compares = txn.n_then = 1;
    txn.compares = compares;
    txn.then = then;
    actor_ask(me, "store", &txn.base, STORE_TIMEOUT_MS, module_tag(MODULE_LEASES, id));
    blob_unref(&value);
}

static void write_queued(actor_t *me) {
    const server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    size_t taken = 0;
    while (taken < l->queue.len && imap_len(&l->writes) < WRITES_MAX) {
        char *path = l->queue.at[taken++];
        const kept_lease_t *one = map_get(&l->kept, path);
        if (!one) {
            free(path);
            continue;
        }
        imap_put(&l->writes, ++l->last_write, path);
        send_write(me, cache_get(&s->cache, &lease_kind, path), one, l->last_write);
    }
    if (taken) vec_remove_first(&l->queue, taken);
}

// A write that has failed or lost a race is not repeated: the next reader or renewal does that.
static void end_write(actor_t *me, const message_t *msg) {
    leases_t *l = state_of(me);
    CLEANUP(free_charp) char *path = imap_remove(&l->writes, tag_id(msg->tag));
    kept_lease_t *one = path ? map_get(&l->kept, path) : NULL;
    if (one) one->is_wanted = false;
}

static void on_written(actor_t *me, const message_t *msg, const void *body) { end_write(me, msg); }

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    end_write(me, msg);
}

// ---- renewals -----------------------------------------------------------------------------------
static bool is_watched(actor_t *me, const char *path) {
    const server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    const cached_t *cached = cache_get(&s->cache, &lease_kind, path);
    bool found = false;
    for (size_t i = l->watchers.len; i-- > 0;) {
        const watcher_t *watcher = watchers_get(&s->watchers, l->watchers.at[i]);
        if (!watcher)
            vec_swap_remove(&l->watchers, i);
        else
            found |= selection_may_match(&watcher->selection, cached);
    }
    return found;
}

// The sender's address selects the Lease, so a node can renew only its own.
static const char *path_of_sender(arena_t *arena, const job_t *job) {
    const char *node = rights_identify(arena, job->from, job->principal).node;
    if (node) return arena_printf(arena, NODE_LEASES "%s", node);
    if (!has_prefix(job->from, "gateway/")) return "";
    return arena_printf(arena, GATEWAY_LEASES "%s", job->from + strlen("gateway/"));
}

static void run_renewal(actor_t *me, job_t *job) {
    leases_t *l = state_of(me);
    const Api__LeaseRenewal *renewal = job_body(me, job);
    const char *path = path_of_sender(actor_arena(me), job);
    kept_lease_t *one = map_get(&l->kept, path);
    if (renewal->renew_time_ms <= 0 || renewal->renew_time_ms >= YEAR_9999_MS) {
        job_fail(me, job, ERR_BAD_REQUEST, "the time of the renewal is out of range");
        return;
    }
    if (!one || !streq(one->holder, or_empty(renewal->holder))) {
        job_fail(me, job, ERR_CONFLICT, "the Lease is missing or has changed; write it again");
        return;
    }
    one->renewed_wall_ms = renewal->renew_time_ms;
    one->heard_ms = actor_now_ms(me);
    one->has_ended = false;
    if (is_watched(me, path) || one->is_awaited) want(l, path, one);
    set_awaited(l, one, false);
    actor_count(me,
                has_prefix(path, NODE_LEASES) ? "apiserver_lease_renewals_total{role=\"kubelet\"}"
                                              : "apiserver_lease_renewals_total{role=\"gateway\"}",
                1);
    Api__LeaseRenewalReply reply = API__LEASE_RENEWAL_REPLY__INIT;
    reply.node_timeout_ms = lives_timeout_ms(me);
    reply.lone_timeout_ms = lives_lone_timeout_ms(me);
    reply.wall_ms = actor_wall_ms(me);
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

void leases_on_renewal(actor_t *me, const message_t *msg, const void *body) {
    static const job_type_t renewal_job = {.run = run_renewal};
    job_t *job = job_from_message(me, msg, body, &renewal_job);
    if (job) job_start(me, job);
}

// ---- readers ------------------------------------------------------------------------------------
// Returns true once for each job of a client. A kubelet reads its Lease only to write it.
static bool is_new_reader(job_t *job) {
    bool is_new = !job->has_renewals;
    job->has_renewals = true;
    return is_new && !has_prefix(job->from, "controllers/") &&
           !has_prefix(job->from, "informers/") && !has_prefix(job->from, "kubelet/");
}

// Returns whether a reader must wait for this Lease.
static bool demand(leases_t *l, const char *path, kept_lease_t *one) {
    if (!one->heard_ms) set_awaited(l, one, true);
    if (one->renewed_wall_ms != one->stored_wall_ms) want(l, path, one);
    return one->is_awaited || one->is_wanted;
}

static void delay(actor_t *me, job_t *job) {
    leases_t *l = state_of(me);
    job->state = JOB_WAITS_OTHERS;
    vec_push(&l->readers, ((lease_reader_t){job->id, actor_now_ms(me) + READ_WAIT_MAX_MS}));
    actor_settle_again(me);
}

bool leases_delay_get(actor_t *me, job_t *job, const char *ns, const char *name) {
    leases_t *l = state_of(me);
    const char *path = keys_path(actor_arena(me), &lease_kind, ns, name);
    kept_lease_t *one = map_get(&l->kept, path);
    if (!one || !is_new_reader(job) || !demand(l, path, one)) return false;
    delay(me, job);
    return true;
}

bool leases_delay_read(actor_t *me, job_t *job, const selection_t *selection) {
    const server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    if (selection->stored != &lease_kind || !is_new_reader(job)) return false;
    if (job->stream) vec_push(&l->watchers, job->stream);
    bool must_wait = false;
    size_t at = 0;
    const char *path;
    void *one;
    while (map_next(&l->kept, &at, &path, &one))
        if (selection_may_match(selection, cache_get(&s->cache, &lease_kind, path)))
            must_wait |= demand(l, path, one);
    if (must_wait) delay(me, job);
    return must_wait;
}

// Another server may have won a write, so the readers ask the store how far the cache must be.
static void release_readers(actor_t *me) {
    server_t *s = actor_state(me);
    leases_t *l = state_of(me);
    bool is_stored = !l->queue.len && !imap_len(&l->writes) && !l->awaited;
    int64_t now_ms = actor_now_ms(me);
    size_t done = 0;
    for (; done < l->readers.len && (is_stored || l->readers.at[done].until_ms <= now_ms); done++) {
        job_t *job = job_of(s, l->readers.at[done].job);
        if (!job) continue;
        job->wants_revision = true;
        job_start(me, job);
    }
    if (done) vec_remove_first(&l->readers, done);
    if (l->readers.len)
        actor_timer(me, module_tag(MODULE_LEASES, TIMER_READERS),
                    l->readers.at[0].until_ms - now_ms);
}

// ---- the module ---------------------------------------------------------------------------------
static void settle(actor_t *me) {
    note_absence(me);
    write_queued(me);
    release_readers(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    if (id == TIMER_SILENCE) end_silent(me);
}

static void stop(actor_t *me) {
    leases_t *l = state_of(me);
    size_t at = 0;
    void *path;
    leases_reset(me);
    while (imap_next(&l->writes, &at, NULL, &path)) free(path);
    imap_done(&l->writes);
    for (size_t i = 0; i < l->queue.len; i++) free(l->queue.at[i]);
    vec_done(&l->queue);
    vec_done(&l->readers);
    vec_done(&l->watchers);
}

const module_t leases_module = {.state_size = sizeof(leases_t),
                                .stop = stop,
                                .settle = settle,
                                .on_timer = on_timer,
                                .on_failure = on_failure,
                                .replies = {{&store__txn_reply__descriptor, on_written}}};
