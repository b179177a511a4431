// make_rbac - roles and bindings that short commands build. Pure: words in, object out.
#pragma once
#include "cli/troupectl/flags.h"
#include "runtime/api/kinds.h"

// create role, create clusterrole: --verb, --resource, --resource-name, --non-resource-url. NULL:
// it said why.
ProtobufCMessage *make_role(arena_t *arena, const scheme_t *scheme, const kind_t *kind,
                            const char *name, const flags_t *o, why_t *why);
// create rolebinding, create clusterrolebinding: --role or --clusterrole, --user, --group,
// --serviceaccount.
ProtobufCMessage *make_binding(arena_t *arena, const kind_t *kind, const char *name,
                               const flags_t *o, why_t *why);
// "deployments.apps/scale" -> the kind and the subresource ("": none). NULL: no such resource.
const kind_t *make_resource(arena_t *arena, const scheme_t *scheme, const char *typed,
                            const char **ret_sub);
