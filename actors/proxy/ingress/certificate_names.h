// certificate_names - finds a certificate for hosts that no `tls` entry names. Pure.
//
// Traefik uses each certificate for all names that it contains. Troupe does that only within a
// namespace, so a tenant cannot choose the certificate of another one's host.
#pragma once
#include "actors/shared/routing/ingress_plan.h"

// Returns the DNS names in a Secret's certificate, each followed by a space.
typedef const char *certificate_names_fn(void *arg, const char *secret_key);

// Adds to the plan's certificates, and sets its `default_names`. A host belongs to the namespace of
// its oldest Ingress.
void certificate_names_apply(arena_t *arena, ingress_plan_t *plan, certificate_names_fn *names_of,
                             void *arg);
