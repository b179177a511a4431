// ingress_follow - builds the input of the ingress plan from informers.
#pragma once
#include "actors/shared/routing/ingress_plan.h"
#include "actors/shared/routing/load_balancer.h"

// Both results are valid until the actor's next handler.
ingress_classes_t ingress_follow_classes(arena_t *arena, informer_t *classes);
// The caller sets the view's functions.
ingress_view_t ingress_follow_view(arena_t *arena, informer_t *ingresses, informer_t *classes);
bool ingress_follow_has_served(arena_t *arena, informer_t *ingresses, informer_t *classes);
// Returns the Service that has port 80 or 443 of the nodes, or NULL. `balancers` are those of
// load_balancer_index.
const record_t *ingress_follow_port_owner(records_t balancers);
bool ingress_follow_is_port_owner(const record_t *service); // `service` may be NULL
