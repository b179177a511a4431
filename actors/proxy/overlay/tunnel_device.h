// tunnel_device - makes the machine's tunnel devices equal to a plan.
#pragma once
#include "actors/proxy/overlay/tunnel.h"

// Deletes the devices of other kinds, and creates or corrects that of the plan.
// `has_address`: the node's address is on a device of this machine.
err_t tunnel_device_apply(netlink_t *nl, const tunnel_plan_t *plan, bool has_address,
                          arena_t *arena, why_t *why) MUST_USE;
// Deletes the devices and the table of nftables. It blocks.
err_t tunnel_device_remove_all(netlink_t *nl, why_t *why) MUST_USE;
