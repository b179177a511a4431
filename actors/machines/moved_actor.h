// moved_actor - sends this machine's new address to every `machines` actor that its process is
// linked to, again and again until it is stopped.
//
//     moved/NODE ──NewAddress──► machines/OTHER ──► CONFIG/machines/NODE.cert, Machine NODE
#pragma once
#include "runtime/actor/kit.h"

extern const actor_def_t moved_actor; // args: the address, a const char *
