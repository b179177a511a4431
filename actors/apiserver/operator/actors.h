// actors - the actors of the cluster as API objects (actors.troupe.io/v1): an actor's name is its
// address. They are not stored: a list asks the `system` actor of every process that this one has
// heard of, a deletion has the actor killed there. Who does not answer in time is silent. A
// watch of them is a quiet one: whoever follows every kind may follow this one too.
// Private to the API server.
#pragma once
#include "actors/apiserver/server/server.h"

enum { ACTORS_TIMEOUT_MS = 1000 };

// Who runs in the process of `system`, as far as others know: all in the state ACTOR_SILENT.
Actor__ActorInfos actors_silent(actor_t *me, const char *system);
