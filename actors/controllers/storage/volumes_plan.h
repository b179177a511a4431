// volumes_plan - what happens next to a PersistentVolume: which phase it is in, which claim it
// serves, and what becomes of it after its claim. Pure; the texts are Kubernetes'.
#pragma once
#include "runtime/api/helpers/volumes.h"

typedef enum {
    VOLUME_STEP_NONE,
    VOLUME_STEP_SET_STATUS, // phase and message
    VOLUME_STEP_FREE,       // its claim took another one: forget the reservation
    VOLUME_STEP_DELETE,
    VOLUME_STEP_UNPROTECT, // a deleted volume that no claim has may go
} volume_plan_step_t;

typedef struct {
    const Core__PersistentVolume *volume;
    const Core__PersistentVolumeClaim *claim; // of that name; NULL: there is none
} volume_view_t;

typedef struct {
    volume_plan_step_t step;
    const char *phase, *message; // message "": none
    const char *reason;          // of a warning; NULL: nothing to say
} volume_plan_t;

volume_plan_t volumes_plan(arena_t *arena, const volume_view_t *view);
const char *volumes_plan_print(arena_t *arena, const volume_plan_t *plan);
