// own_alias - addresses that an actor gives to this machine for a while. A confined process changes
// them through its keeper, which limits the damage that such an address can do.
#pragma once
#include "runtime/confine/keeper.h"
#include "runtime/linux/netlink.h"
#include <net/if.h>
#include <netinet/in.h>

// Makes `ip` the only address with this label on the loopback device; "" leaves none.
err_t own_alias_set_local(const char *label, const char *ip, why_t *why) MUST_USE;
keeper_op_fn own_alias_op_local; // the subject is the label

// An address in the subnet of the node's own one. It expires unless it is renewed.
typedef struct {
    uint32_t lifetime_s;
    netlink_t *netlink; // NULL until an address is first held
    int arp_fd, probe_fd;
    char device[IFNAMSIZ], ip[INET6_ADDRSTRLEN]; // "": none is held
} own_alias_t;
#define OWN_ALIAS_INIT(seconds) \
    ((own_alias_t){.lifetime_s = (seconds), .arp_fd = -1, .probe_fd = -1})

typedef enum {
    OWN_ALIAS_RELEASE,
    OWN_ALIAS_HOLD,
    OWN_ALIAS_ANNOUNCE, // it holds the address, too
    OWN_ALIAS_PROBE,    // as neighbours_watch
} own_alias_step_t;
// Returns the device's name in `why` after a success.
err_t own_alias_change(own_alias_t *alias, own_alias_step_t step, const char *node_ip,
                       const char *ip, why_t *why) MUST_USE;
void own_alias_done(own_alias_t *alias);
keeper_op_fn own_alias_op_held; // the subject is the node's address, and `arg` an own_alias_t
