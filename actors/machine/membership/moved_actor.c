#include "actors/machine/membership/moved_actor.h"
#include "runtime/base/vec.h"
#include "runtime/link/twin.h"
#include "troupe/moved.pb-c.h"

enum { TAG_SEND = 1, SEND_MS = 100 };

typedef struct {
    const moved_args_t *args;
    twin_refusals_t refusals;
    VEC(const char *) receivers; // valid for one round; the texts are in the arena
} moved_actor_t;

static void add_receiver(void *arg, const char *address, const char *process) {
    moved_actor_t *self = actor_state(arg);
    vec_push(&self->receivers, arena_strdup(actor_arena(arg), address));
}

static void on_timer(actor_t *me, uint64_t tag) {
    moved_actor_t *self = actor_state(me);
    const Moved__NewAddress news = {.base.descriptor = &moved__new_address__descriptor,
                                    .address = self->args->address,
                                    .incarnation = self->args->incarnation};
    actor_each_known(me, "machines", add_receiver, me);
    for (size_t i = 0; i < self->receivers.len; i++)
        actor_tell(me, self->receivers.at[i], &news.base);
    vec_done(&self->receivers);
    actor_timer(me, TAG_SEND, SEND_MS);
}

static void on_still_linked(actor_t *me, const message_t *msg, const void *body) {
    moved_actor_t *self = actor_state(me);
    if (!twin_note_refusal(&self->refusals, actor_now_ms(me))) return;
    const char *cause =
        arena_printf(actor_arena(me), "%s is linked already, from %.100s: " LINK_TWIN_TEXT,
                     actor_name(me), ((const Moved__StillLinked *)body)->address);
    self->args->report_twin(cause);
    actor_exit_process(me, cause);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    moved_actor_t *self = actor_state(me);
    self->args = args;
    actor_timer(me, TAG_SEND, SEND_MS);
    return ERR_OK;
}

static const handler_t handlers[] = {
    {&moved__still_linked__descriptor, on_still_linked, "machines"},
    {NULL},
};

const actor_def_t moved_actor = {
    .role = "moved",
    .state_size = sizeof(moved_actor_t),
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
};
