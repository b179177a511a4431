// endpoints_abandoned - removes the addresses of former pods from an abandoned Service. Pure.
//
// As in Kubernetes, a Service keeps its endpoints when it loses its selector, or while it is being
// deleted. But pods of other namespaces may get the addresses of those that have gone.
#pragma once
#include "actors/controllers/network/endpoints_plan.h"

bool service_is_abandoned(const Core__Service *service);
// Returns false for Endpoints that a user or another controller has written.
bool endpoints_are_managed(const ProtobufCMessage *endpoints);
// Only removes what the controller has written. `plan` needs room for an action on each, and
// one more.
void endpoints_plan_abandoned(const endpoints_view_t *view, arena_t *arena, endpoints_plan_t *plan);
