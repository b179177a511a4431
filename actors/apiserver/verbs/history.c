// history - gives back the memory of old changes: of those that only slow watchers still hold, and
// of those that are older than five minutes.
#include "actors/apiserver/server/server.h"

enum {
    HISTORY_HELD_MAX_BYTES = 8 << 20,
    HISTORY_AGELESS_BYTES = 1 << 20, // a small history stays, and costs no timer
    HISTORY_LOOK_MS = 60 * 1000,
};

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    bool *has_timer = module_state(me, MODULE_HISTORY);
    if (s->cache.held_bytes > HISTORY_HELD_MAX_BYTES) {
        s->cache.held_bytes = 0;
        watchers_give_up_behind(&s->watchers, &s->cache);
    }
    if (*has_timer || s->cache.history_bytes <= HISTORY_AGELESS_BYTES) return;
    actor_timer(me, module_tag(MODULE_HISTORY, 0), HISTORY_LOOK_MS);
    *has_timer = true;
}

static void on_timer(actor_t *me, uint64_t id) {
    server_t *s = actor_state(me);
    bool *has_timer = module_state(me, MODULE_HISTORY);
    *has_timer = false;
    revision_ages_note(&s->ages, actor_now_ms(me), s->cache.revision);
    cache_forget(&s->cache, revision_ages_oldest(&s->ages, actor_now_ms(me)));
}

const module_t history_module = {.state_size = sizeof(bool),
                                 .settle = settle,
                                 .on_timer = on_timer};
