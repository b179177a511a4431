// lasting - faults that go on although the process that performs them dies: what was on there is
// told again when it is back, with the time that is left. Not the faults of its actors, who are new
// then.
//
// Nothing is stored. An API server remembers what it had ordered, and what each process says of
// itself (at each change, and every second while anything is on): so do those that were started
// since, and those that others were asked instead of. Private to the API server.
#pragma once
#include "runtime/actor/kit.h"
#include "troupe/chaos.pb-c.h"

void lasting_note(actor_t *me, const Chaos__Order *order);
// Also clears the faults of pods that have lost an address or a container (pod_holdings.h).
void lasting_on_report(actor_t *me, const message_t *msg, const Actor__Faults *on);
// They are over: here, and at the other API servers unless one of them says so.
void lasting_on_clear(actor_t *me, const message_t *msg, const Actor__ClearFaults *clear);
// What this process would say if it answered. NULL: what those will be told who are gone.
Actor__Faults lasting_of(actor_t *me, const char *system);
