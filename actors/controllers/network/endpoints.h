// endpoints - performs plans about Endpoints and EndpointSlices.
#pragma once
#include "actors/controllers/controller.h"
#include "actors/controllers/network/endpoints_plan.h"

void endpoints_perform(controller_t *c, const endpoints_plan_t *plan); // inside sync
// Deletes an object whose update is too large or invalid. It would keep the addresses of old pods.
void endpoints_on_outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                          const api_failure_t *failure);
