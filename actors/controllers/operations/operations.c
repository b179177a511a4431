// operations - the controller of all kinds of troupe.io. It stores what operation_plan.h decides,
// and performs the steps. It reads other objects only while an operation runs.
#include "actors/controllers/operations/request_call.h"
#include "actors/controllers/operations/step_call.h"
#include "actors/controllers/rows.h"
#include "actors/shared/operations/command_lease.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/base/str_list.h"
#include "runtime/client/records.h"

enum { REQUEST_POLL_MS = 250 };

enum {
    BACKUPS,
    MOVES,
    RESTORES,
    UPGRADES,
    OPERATION_KINDS,
    PODS = OPERATION_KINDS,
    CLAIMS,
    VOLUMES,
    NODES,
    CLASSES,
    BUDGETS,
    DEPLOYMENTS,
    SETS,
    CRONJOBS,
    JOBS,
    LEASES
};
static const follow_t follows[] = {
    [BACKUPS] = {OPERATION_GROUP, "v1", "Backup"},
    [MOVES] = {OPERATION_GROUP, "v1", "VolumeMove"},
    [RESTORES] = {OPERATION_GROUP, "v1", "Restore"},
    [UPGRADES] = {OPERATION_GROUP, "v1", "Upgrade"},
    [PODS] = {"", "v1", "Pod"},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim"},
    [VOLUMES] = {"", "v1", "PersistentVolume"},
    [NODES] = {"", "v1", "Node"},
    [CLASSES] = {"storage.k8s.io", "v1", "StorageClass"},
    [BUDGETS] = {"policy", "v1", "PodDisruptionBudget"},
    [DEPLOYMENTS] = {"apps", "v1", "Deployment"},
    [SETS] = {"apps", "v1", "StatefulSet"},
    [CRONJOBS] = {"batch", "v1", "CronJob"},
    [JOBS] = {"batch", "v1", "Job"},
    [LEASES] = {"coordination.k8s.io", "v1", "Lease"},
    {0},
};

// The key of an operation is its UID.
typedef struct {
    step_caller_t call;
    map_t answers;                // request_call.h
    int64_t revision, changed_ms; // the last change of its object that was seen
} operation_run_t;

typedef struct {
    map_t runs;                // key -> operation_run_t, of those that have not ended
    char *acquirer;            // the key whose write for a lock has no known outcome yet, or NULL
    int64_t acquirer_revision; // the revision of its object before that write
} operations_t;

static const record_t *object_of(controller_t *c, const char *key, const kind_t **ret_kind) {
    for (size_t what = 0; what < OPERATION_KINDS; what++) {
        const records_t all = informer_all(controller_cache(c, what));
        *ret_kind = controller_kind(c, what);
        for (size_t i = 0; i < all.len; i++)
            if (streq(all.at[i]->uid, key)) return all.at[i];
    }
    return NULL;
}

// ---- the view -----------------------------------------------------------------------------------
static object_list_t list_of(controller_t *c, size_t what) {
    const records_t all = informer_all(controller_cache(c, what));
    return (object_list_t){.at = records_objects(controller_arena(c), all), .len = all.len};
}

static int by_creation(const void *a, const void *b) {
    const Meta__ObjectMeta *x = object_meta_read(*(const ProtobufCMessage *const *)a);
    const Meta__ObjectMeta *y = object_meta_read(*(const ProtobufCMessage *const *)b);
    const int64_t later_ms =
        time_wall_ms(x->creationtimestamp) - time_wall_ms(y->creationtimestamp);
    return later_ms ? (later_ms > 0) - (later_ms < 0) : strcmp(x->name, y->name);
}

// The oldest first, so that it is the first to get a lock.
static object_list_t list_operations(controller_t *c) {
    size_t len = 0;
    for (size_t what = 0; what < OPERATION_KINDS; what++)
        len += informer_all(controller_cache(c, what)).len;
    const ProtobufCMessage **at =
        ARENA_ARRAY(controller_arena(c), const ProtobufCMessage *, len + 1);
    len = 0;
    for (size_t what = 0; what < OPERATION_KINDS; what++) {
        const records_t all = informer_all(controller_cache(c, what));
        for (size_t i = 0; i < all.len; i++) at[len++] = all.at[i]->object;
    }
    qsort(at, len, sizeof(const ProtobufCMessage *), by_creation);
    return (object_list_t){.at = at, .len = len};
}

// A node can give itself the label of a master, but it cannot run an API server.
static void add_masters(controller_t *c, operation_view_t *v) {
    const char **names = ARENA_ARRAY(v->arena, const char *, v->cluster.nodes.len + 1);
    for (size_t i = 0; i < v->cluster.nodes.len; i++) {
        const char *name = object_meta_read(v->cluster.nodes.at[i])->name;
        if (actor_is_known(controller_actor(c), arena_printf(v->arena, API_SERVER "/%s", name)))
            names[v->masters_len++] = name;
    }
    v->masters = names;
}

static const char *find_acquirer(controller_t *c, const char *own_key) {
    const operations_t *self = controller_state(c);
    const kind_t *kind;
    const record_t *r = self->acquirer ? object_of(c, self->acquirer, &kind) : NULL;
    if (!r || streq(self->acquirer, own_key) ||
        object_revision(r->object) != self->acquirer_revision)
        return NULL;
    return operation_name(controller_arena(c), (const operation_t *)r->object);
}

static void add_commands(controller_t *c, operation_view_t *v) {
    const records_t all = informer_all(controller_cache(c, LEASES));
    for (size_t i = 0; !v->rotation && i < all.len; i++)
        v->rotation = command_lease_rotating(all.at[i]->object, v->now_wall_ms);
}

static operation_view_t view_of(controller_t *c, const record_t *r, operation_run_t *run) {
    actor_t *me = controller_actor(c);
    const uint64_t store = actor_cluster(me) ? link_cluster_claim(actor_cluster(me)).id : 0;
    if (run->revision != object_revision(r->object)) run->changed_ms = actor_now_ms(me);
    run->revision = object_revision(r->object);
    operation_view_t v = {.arena = controller_arena(c),
                          .op = (const operation_t *)r->object,
                          .operations = list_operations(c),
                          .cluster = {.pods = list_of(c, PODS),
                                      .claims = list_of(c, CLAIMS),
                                      .volumes = list_of(c, VOLUMES),
                                      .nodes = list_of(c, NODES),
                                      .classes = list_of(c, CLASSES),
                                      .budgets = list_of(c, BUDGETS),
                                      .deployments = list_of(c, DEPLOYMENTS),
                                      .sets = list_of(c, SETS),
                                      .cronjobs = list_of(c, CRONJOBS),
                                      .jobs = list_of(c, JOBS)},
                          .store_id = store ? arena_printf(controller_arena(c), "%016llx",
                                                           (unsigned long long)store)
                                            : "",
                          .acquirer = find_acquirer(c, r->uid),
                          .step = step_call_progress(&run->call, c),
                          .now_wall_ms = actor_wall_ms(me),
                          .quiet_ms = actor_now_ms(me) - run->changed_ms};
    v.client = ARENA_NEW(v.arena, restore_client_t);
    *v.client = (restore_client_t){.arena = v.arena,
                                   .scheme = &scheme_compiled,
                                   .answers = &run->answers,
                                   .now_ms = actor_now_ms(me)};
    add_masters(c, &v);
    add_commands(c, &v);
    return v;
}

// ---- acting -------------------------------------------------------------------------------------
static void forget_run(controller_t *c, const char *key) {
    operations_t *self = controller_state(c);
    operation_run_t *run = map_remove(&self->runs, key);
    if (run) step_call_reset(&run->call, c);
    if (run) request_call_reset(&run->answers, c);
    free(run);
}

static void tidy_ended(controller_t *c, const kind_t *kind, const record_t *r) {
    const operation_t *op = (const operation_t *)r->object;
    if (!op->metadata->deletiontimestamp) {
        if (operation_is_outdated(op, list_operations(c)))
            controller_delete(c, kind, "", r->name, &(api_delete_options_t){.uid = r->uid});
        return;
    }
    if (!str_list_has(op->metadata->finalizers, op->metadata->n_finalizers, OPERATION_FINALIZER))
        return;
    operation_t *released = msg_dup(controller_arena(c), r->object);
    Meta__ObjectMeta *meta = released->metadata;
    meta->n_finalizers = 0;
    for (size_t i = 0; i < op->metadata->n_finalizers; i++)
        if (!streq(op->metadata->finalizers[i], OPERATION_FINALIZER))
            meta->finalizers[meta->n_finalizers++] = op->metadata->finalizers[i];
    controller_update(c, kind, NULL, &released->base);
}

static void store_status(controller_t *c, const kind_t *kind, const record_t *r,
                         const operation_decision_t *decision) {
    operations_t *self = controller_state(c);
    size_t what = 0;
    while (controller_kind(c, what) != kind) what++;
    controller_write_status(c, what, r->object, &decision->status->base);
    if (!decision->acquires) return;
    free(self->acquirer);
    self->acquirer = str_dup(r->uid);
    self->acquirer_revision = object_revision(r->object);
}

// A sync writes either the status, or for the step, or what a Restore requests.
static void sync(controller_t *c, const char *key) {
    operations_t *self = controller_state(c);
    const kind_t *kind;
    const record_t *r = object_of(c, key, &kind);
    if (!r || operation_has_ended((const operation_t *)r->object)) {
        forget_run(c, key);
        if (r) tidy_ended(c, kind, r);
        return;
    }
    operation_run_t *run = map_get(&self->runs, key);
    if (!run) map_put(&self->runs, key, run = NEW(operation_run_t));
    const operation_view_t view = view_of(c, r, run);
    const operation_decision_t decision = operation_decide(&view);
    if (decision.status) store_status(c, kind, r, &decision);
    // The call keeps its outcome until the status has it.
    if (!decision.status || (decision.number && !decision.request.kind))
        step_call_perform(&run->call, c, decision.number, &decision.request);
    if (decision.again_ms) controller_touch_after(c, key, decision.again_ms);
    // After a wait, other operations may have changed what was read.
    if (decision.status && !is_empty(decision.status->waitingfor))
        request_call_reset(&run->answers, c);
    scheme_unref(&view.client->scheme);
    if (decision.status || !view.client->wanted_len) return;
    request_call_perform(&run->answers, c, view.client);
    controller_touch_after(c, key, REQUEST_POLL_MS);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    operations_t *self = controller_state(c);
    operation_run_t *run = map_get(&self->runs, w->key);
    if (w->verb == WRITE_ASK) {
        if (run) request_call_on_reply(&run->answers, c, w, obj, failure);
        return controller_touch(c, w->key);
    }
    if (failure && !failure->is_unknown && !err_is_retryable(failure->err) &&
        failure->err != ERR_CONFLICT && streq(or_empty(self->acquirer), w->key))
        self->acquirer_revision = 0;
    if (!run || !run->call.is_writing) return;
    step_call_on_write(&run->call, c, w, failure);
    if (run->call.has_ended) controller_touch(c, w->key);
}

static void on_stream(controller_t *c, uint64_t id, const ProtobufCMessage *body) {
    const operations_t *self = controller_state(c);
    const char *key;
    void *run;
    for (size_t at = 0; map_next(&self->runs, &at, &key, &run);)
        if (step_call_on_stream(&((operation_run_t *)run)->call, c, id, body) ||
            request_call_on_stream(&((operation_run_t *)run)->answers, c, id, body))
            controller_touch(c, key);
}

// ---- life ---------------------------------------------------------------------------------------
static bool is_same_phase(const record_t *was, const record_t *is) {
    if (!was || !is) return false;
    const Operations__OperationStatus *a = operation_status((const operation_t *)was->object);
    const Operations__OperationStatus *b = operation_status((const operation_t *)is->object);
    return streq(or_empty(a->phase), or_empty(b->phase)) &&
           is_empty(a->waitingfor) == is_empty(b->waitingfor);
}

// Another phase may free a lock, or outdate an ended operation.
static void on_operation(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    const object_list_t all =
        !was || is_same_phase(was, is) ? (object_list_t){0} : list_operations(c);
    for (size_t i = 0; i < all.len; i++) controller_touch(c, object_meta_read(all.at[i])->uid);
    if (was) controller_touch(c, was->uid);
    if (is) controller_touch(c, is->uid);
}

static void start(controller_t *c) {
    for (size_t what = 0; what < OPERATION_KINDS; what++)
        informer_subscribe(controller_cache(c, what), on_operation, c);
}

static void stop(controller_t *c) {
    operations_t *self = controller_state(c);
    void *run;
    for (size_t at = 0; map_next(&self->runs, &at, NULL, &run);) {
        step_call_reset(&((operation_run_t *)run)->call, NULL);
        request_call_reset(&((operation_run_t *)run)->answers, NULL);
        free(run);
    }
    map_done(&self->runs);
    free(self->acquirer);
}

const controller_def_t operations_controller = {.name = "operations-controller",
                                                .state_size = sizeof(operations_t),
                                                .follows = follows,
                                                .start = start,
                                                .sync = sync,
                                                .outcome = outcome,
                                                .on_stream = on_stream,
                                                .stop = stop,
                                                .object_of = object_of};
