#include "tests/bench/simulated_nodes.h"
#include "actors/kubelet/kubelet.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include <errno.h>
#include <sys/resource.h>

enum { NODE_THREADS = 2 };

double seconds_since(int64_t begun_us) { return (double)(clock_monotonic_us() - begun_us) / 1e6; }

bool node_object_is_ready(const ProtobufCMessage *obj) {
    return node_is_ready(((const Core__Node *)obj)->status);
}

bool pod_object_runs(const ProtobufCMessage *obj) {
    const Core__PodStatus *status = ((const Core__Pod *)obj)->status;
    return status && streq(or_empty(status->phase), "Running");
}

void watch_until(client_stream_t *watch, const ProtobufCMessageDescriptor *type, long count,
                 bool (*good)(const ProtobufCMessage *)) {
    map_t seen = {0};
    while ((long)map_len(&seen) < count) {
        arena_t arena = {0};
        void *chunk;
        failure_t failure;
        if (client_next(watch, &arena, &api__watch_events__descriptor, 6 * CONTROL_PLANE_WAIT_MS,
                        &chunk, &failure))
            bench_die("watch", failure.message);
        const Api__WatchEvents *events = chunk;
        for (size_t i = 0; i < events->n_events; i++) {
            if (events->events[i]->type == API__WATCH_EVENT__TYPE__BOOKMARK) continue;
            bytes_t raw = {events->events[i]->object.data, events->events[i]->object.len};
            const ProtobufCMessage *obj = msg_unpack_own(&arena, type, raw);
            if (obj && good(obj)) map_put(&seen, object_meta_read(obj)->name, &seen);
        }
        arena_done(&arena);
    }
    map_done(&seen);
}

// Starts every NODE_THREADS-th kubelet on its own thread, one in each round: the main thread would
// have to wait for each, and thousands at once would be refused by the API server and come again.
typedef struct {
    long next, end;
    int niceness;
    kubelet_args_t args; // of each, also when it is started again
} nursery_t;

static err_t nursery_start(actor_t *me, const void *args, why_t *why) {
    const nursery_t *a = args;
    *(nursery_t *)actor_state(me) = *a;
    // On Linux this is about the calling thread alone.
    return setpriority(PRIO_PROCESS, 0, a->niceness) < 0 ? why_errno(why, errno, "setpriority")
                                                         : ERR_OK;
}

static void nursery_settle(actor_t *me) {
    nursery_t *self = actor_state(me);
    why_t why;
    if (self->next >= self->end) return;
    const char *name = arena_printf(actor_arena(me), "n%04ld", self->next);
    if (actor_spawn(me, &kubelet_actor, name, &self->args, &why)) bench_die("kubelet", why.text);
    self->next += NODE_THREADS;
    actor_settle_again(me);
}

static const actor_def_t nursery_actor = {.role = "nursery",
                                          .state_size = sizeof(nursery_t),
                                          .start = nursery_start,
                                          .settle = nursery_settle};

void simulated_nodes_start(control_plane_t *c, long nodes, int64_t alive_interval_ms,
                           int niceness) {
    static nursery_t nurseries[NODE_THREADS];
    const kubelet_args_t args = {.simulated = true,
                                 .pods_max = 1000,
                                 .cpu_milli = 64000,
                                 .memory_bytes = INT64_C(256) << 30,
                                 .alive_interval_ms = alive_interval_ms};
    why_t why;
    for (long i = 0; i < NODE_THREADS; i++) {
        const char *on = arena_printf(&c->arena, "nodes-%ld", i);
        nurseries[i] = (nursery_t){i, nodes, niceness, args};
        if (process_add_dispatcher(c->process, on, &why) ||
            process_spawn(c->process, on, &nursery_actor, on, &nurseries[i], NULL, &why))
            bench_die("nodes", why.text);
    }
}
