// claim_keys - finds the keys of the ResourceClaims that a pod names.
#pragma once
#include "actors/controllers/controller.h"

// Touches "NS/NAME" of each of them.
void touch_claims_of(controller_t *c, const record_t *pod);
