// proxy_roles - the roles of the children of proxy/NODE. They have the proxy's identity and rights.
#pragma once
#include "runtime/base/text.h"

// Returns true for the address of such a child, such as "policy/node-1".
static inline bool proxy_roles_is_part(const char *address) {
    return has_prefix(address, "ingress/") || has_prefix(address, "policy/");
}
