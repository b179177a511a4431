#include "actors/controllers/common/held_events.h"

void held_events_done(held_events_t *held) {
    for (size_t i = 0; i < held->len; i++) {
        free((char *)held->at[i].reason);
        free((char *)held->at[i].message);
    }
    free(held->at);
    *held = (held_events_t){0};
}

void held_events_set(held_events_t *held, const told_event_t *events, size_t len) {
    held_events_done(held);
    if (!len) return;
    held->at = mem_new(len * sizeof *held->at);
    for (; held->len < len; held->len++)
        held->at[held->len] =
            (told_event_t){events[held->len].type, str_dup(events[held->len].reason),
                           str_dup(events[held->len].message)};
}

void held_events_outcome(controller_t *c, size_t what, held_events_t *held, const write_t *w,
                         const api_failure_t *failure) {
    if (w->kind != controller_kind(c, what) || w->verb != WRITE_UPDATE) return;
    const record_t *r = informer_get_key(controller_cache(c, what), w->key);
    for (size_t i = 0; r && !failure && i < held->len; i++)
        controller_event(c, w->kind, r->object, held->at[i].type, held->at[i].reason, "%s",
                         held->at[i].message);
    held_events_done(held);
}
