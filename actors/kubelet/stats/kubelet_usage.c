// What containers use, for the API servers. Nothing is measured until one asks: processor time is
// counted from the last look, or, when that is too old, from one half a second ago.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/stats/usage.h"

enum {
    FRESH_MS = 5 * 1000, // so long an answer is given again
    WINDOW_MIN_MS = 400,
    WINDOW_MAX_MS = 60 * 1000,
    WINDOW_MS = 500, // when there is no look to count from
};

typedef struct {
    VEC(caller_t *) callers;
    blob_t *look; // the last ListContainerStatsResponse; NULL: none
    machine_use_t machine;
    blob_t *answer; // NULL: none
    int64_t answered_ms;
    bool is_looking;
} kubelet_usage_t;

static void look(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_usage_t *u = module_state(me, MODULE_USAGE);
    u->is_looking = true;
    Cri__ListContainerStatsRequest request = {.base.descriptor =
                                                  &cri__list_container_stats_request__descriptor};
    actor_ask(me, self->runtime_address, &request.base, KUBELET_LOOK_TIMEOUT_MS,
              module_tag(MODULE_USAGE, 0));
}

void kubelet_on_measure(actor_t *me, const message_t *msg, const void *body) {
    kubelet_usage_t *u = module_state(me, MODULE_USAGE);
    if (u->answer && actor_now_ms(me) - u->answered_ms < FRESH_MS) {
        caller_t *caller = actor_keep_caller(me, msg);
        caller_reply_blob(me, &caller, &usage__node_usage__descriptor, u->answer);
        return;
    }
    vec_push(&u->callers, actor_keep_caller(me, msg));
    if (!u->is_looking) look(me);
}

static void answer_all(actor_t *me, kubelet_usage_t *u) {
    for (size_t i = 0; i < u->callers.len; i++)
        caller_reply_blob(me, &u->callers.at[i], &usage__node_usage__descriptor, u->answer);
    vec_reset(&u->callers);
}

static void on_stats(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_usage_t *u = module_state(me, MODULE_USAGE);
    arena_t *arena = actor_arena(me);
    int64_t wall_ms = actor_wall_ms(me);
    usage_look_t now = {body, self->args.simulated ? (machine_use_t){.wall_ms = wall_ms}
                                                   : machine_use(wall_ms)};
    int64_t window_ms = u->look ? wall_ms - u->machine.wall_ms : 0;
    if (window_ms >= WINDOW_MIN_MS && window_ms <= WINDOW_MAX_MS) {
        usage_look_t before = {msg_unpack_own(arena,
                                              &cri__list_container_stats_response__descriptor,
                                              blob_bytes(u->look)),
                               u->machine};
        blob_unref(&u->answer);
        u->answer = msg_blob(&usage_between(arena, actor_name(me), &before, &now)->base);
        u->answered_ms = actor_now_ms(me);
        u->is_looking = false;
        answer_all(me, u);
    } else {
        actor_timer(me, module_tag(MODULE_USAGE, 0), WINDOW_MS);
    }
    blob_unref(&u->look);
    u->look = blob_ref(msg->body);
    u->machine = now.machine;
}

static void on_timer(actor_t *me, uint64_t id) { look(me); }

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_usage_t *u = module_state(me, MODULE_USAGE);
    const char *why = api_failure(actor_arena(me), failure->body).why;
    u->is_looking = false;
    for (size_t i = 0; i < u->callers.len; i++)
        caller_fail(me, &u->callers.at[i], failure->err, why);
    vec_reset(&u->callers);
}

static void stop(actor_t *me) {
    kubelet_usage_t *u = module_state(me, MODULE_USAGE);
    for (size_t i = 0; i < u->callers.len; i++) caller_drop(&u->callers.at[i]);
    vec_done(&u->callers);
    blob_unref(&u->look);
    blob_unref(&u->answer);
}

const module_t kubelet_usage_module = {.state_size = sizeof(kubelet_usage_t),
                                       .stop = stop,
                                       .on_timer = on_timer,
                                       .replies = {{&cri__list_container_stats_response__descriptor,
                                                    on_stats}},
                                       .on_failure = on_failure};
