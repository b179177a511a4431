// Which peer may send as which actor: by the principals of the topology and the roles of machines.
#include "actors/machine/topology/placement.h"
#include "actors/shared/network/proxy_roles.h"
#include "runtime/link/link.h"

// Returns the proxy's address for one of its children, else `address`.
static const char *as_proxy(const char *address, char buffer[static ADDRESS_MAX]) {
    if (!proxy_roles_is_part(address)) return address;
    snprintf(buffer, ADDRESS_MAX, "proxy%s", strchr(address, '/'));
    return buffer;
}

// ---- machines -----------------------------------------------------------------------------------
enum { RIGHTS_MAX = 14 };

// With a slash: only the actor that has the machine's name. Without: every actor of the role, since
// these may move from master to master.
static const char *const rights[][RIGHTS_MAX + 1] = {
    [MACHINE_MASTER] = {"store/", "disk/", "informers/", "kubelet/", "proxy/", "dns/", "port/",
                        "machines/", "moved/", "gateway", "apiserver", "controllers", "scheduler",
                        "chaos"},
    [MACHINE_WITNESS] = {"store/", "disk/", "machines/", "moved/", "upgrader/"},
    [MACHINE_WORKER] = {"kubelet/", "proxy/", "dns/", "port/", "machines/"},
    [MACHINE_CLIENT] = {"cli"},
};

bool machine_may_speak_as(machine_role_t role, const char *name, const char *address) {
    char proxy[ADDRESS_MAX];
    address = as_proxy(address, proxy);
    for (const char *const *right = rights[role]; *right; right++) {
        size_t len = strlen(*right);
        if (strncmp(address, *right, len) != 0) continue;
        if (has_suffix(*right, "/") ? streq(address + len, name)
                                    : address[len] == '/' || !address[len])
            return true;
    }
    return false;
}

// ---- principals ---------------------------------------------------------------------------------
static bool is_of_role(const char *address, const char *role) {
    size_t len = strlen(role);
    return strncmp(address, role, len) == 0 && (address[len] == '/' || !address[len]);
}

static bool is_at_edge(const char *address) {
    return has_prefix(address, "dns/") || has_prefix(address, "port/");
}

// A node's DNS server and port belong to its kubelet: principals of earlier releases name neither.
static bool covers(const char *role, const char *address) {
    char proxy[ADDRESS_MAX];
    return is_of_role(as_proxy(address, proxy), role) ||
           (has_prefix(role, "kubelet") && is_at_edge(address) &&
            is_of_role(strchr(address, '/'), role + strlen("kubelet")));
}

bool topology_may_speak_as(const topology_t *t, const char *principal, const char *address) {
    home_t home;
    if (streq(principal, "part") || streq(principal, LINK_PRINCIPAL_HUB)) return true;
    if (streq(principal, LINK_PRINCIPAL_EDGE))
        return is_at_edge(address) && placement_home(t, address, &home);
    if (streq(principal, "admin"))
        return is_of_role(address, "cli") || is_of_role(address, "admin");
    for (size_t i = 0; i < t->principals_len; i++) {
        const topology_principal_t *p = &t->principals[i];
        if (!streq(p->name, principal)) continue;
        for (size_t k = 0; k < p->roles.len; k++)
            if (streq(p->roles.at[k], "*") || covers(p->roles.at[k], address)) return true;
    }
    machine_role_t role;
    return t->folder && machine_folder_role(t->folder, principal, &role) &&
           machine_may_speak_as(role, principal, address);
}
