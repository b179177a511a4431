// busy - lets an actor report that it is alive while its thread is in a long round.
#pragma once
#include "runtime/actor/kit.h"

// Call it once in each period. If the next call is late because of a long round, another thread
// sends `body` in the actor's name, twice in a period and for at most 10 s. These messages may
// overtake others of the actor. A dispatcher keeps one such message; the simulator keeps none.
void actor_tell_if_busy(actor_t *me, const char *to, const ProtobufCMessage *body,
                        int64_t period_ms);
