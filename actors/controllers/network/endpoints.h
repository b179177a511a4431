// endpoints - performs plans about Endpoints and EndpointSlices.
#pragma once
#include "actors/controllers/controller.h"
#include "actors/controllers/network/endpoints_plan.h"

void endpoints_perform(controller_t *c, const endpoints_plan_t *plan); // inside sync
