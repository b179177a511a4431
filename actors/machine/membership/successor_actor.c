#include "actors/machine/membership/successor_actor.h"
#include "troupe/moved.pb-c.h"

enum { TAG_SEND = 1, SEND_MS = 500 };

static void on_timer(actor_t *me, uint64_t tag) {
    const Moved__Replaced *news = actor_state(me);
    const char *disk = arena_printf(actor_arena(me), "disk/%s", actor_name(me));
    if (actor_is_known(me, disk)) actor_tell(me, disk, &news->base);
    actor_timer(me, TAG_SEND, SEND_MS);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    *(Moved__Replaced *)actor_state(me) = *(const Moved__Replaced *)args;
    actor_timer(me, TAG_SEND, 0);
    return ERR_OK;
}

static const handler_t handlers[] = {{NULL}};

// Masters of all releases let a master's key send in this role.
const actor_def_t successor_actor = {
    .role = "moved",
    .state_size = sizeof(Moved__Replaced),
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
};
