// successor_actor - reports to the former master of this machine's name that it is replaced, again
// and again while its process has a link to that master.
//
//     moved/NODE ──Replaced──► disk/NODE of the former machine ──► DATA/store/replaced
#pragma once
#include "runtime/actor/kit.h"

extern const actor_def_t successor_actor; // args: the message, a Moved__Replaced
