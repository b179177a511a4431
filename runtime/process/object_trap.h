// object_trap - the fault `troupectl chaos crash --object`: this thread crashes or spins at its
// next mark of one object (runtime/api/suspect.h).
#pragma once
#include "runtime/base/check.h"

enum { OBJECT_TRAP_MS = 10 * 1000 }; // the owner clears it then

typedef struct {
    char *object; // "KIND/NAMESPACE/NAME" or "KIND/NAME", in any case; NULL: it is not set
    bool spins;
} object_trap_t;

void object_trap_set(object_trap_t *trap, const char *object, bool spins);
void object_trap_clear(object_trap_t *trap);
