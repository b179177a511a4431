#include "cli/troupe/topology/node_address.h"

static void set_address(char to[static OWN_ADDRESS_SIZE], const char *address) {
    bool is_none = !address || streq(address, NODE_ADDRESS_NONE);
    snprintf(to, OWN_ADDRESS_SIZE, "%s", is_none ? "" : address);
}

void node_address_init(node_address_t *a, const char *home, const char *current) {
    *a = (node_address_t){0};
    set_address(a->home, home);
    set_address(a->current, current);
}

// `device` NULL: of any interface.
static const own_address_t *first_usable(const own_addresses_t *machine, const char *device) {
    for (size_t i = 0; i < machine->len; i++)
        if (machine->at[i].is_usable && (!device || streq(machine->at[i].device, device)))
            return &machine->at[i];
    return NULL;
}

int64_t node_address_step(node_address_t *a, const own_addresses_t *machine, int64_t now_ms) {
    const own_address_t *found = own_addresses_find(machine, a->home);
    if (!found) {
        found = own_addresses_find(machine, machine->of_route);
        if (found) set_address(a->home, found->ip);
    }
    if (!found) found = own_addresses_find(machine, a->current);
    if (!found) found = first_usable(machine, a->device);
    if (!a->is_lost) a->lost_ms = now_ms;
    int64_t due_ms = a->lost_ms + NODE_ADDRESS_WAIT_MS;
    if (!found && (!*a->current || now_ms >= due_ms)) found = first_usable(machine, NULL);
    a->is_lost = !found;
    if (!found) return *a->current && now_ms < due_ms ? due_ms : INT64_MAX;
    set_address(a->current, found->ip);
    snprintf(a->device, sizeof a->device, "%s", found->device);
    if (!*a->home) set_address(a->home, found->ip);
    return INT64_MAX;
}
