// iptables_clean - removes rules from both backends of iptables, for IPv4 and IPv6.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Removes the rules of Troupe's Services and host ports.
err_t iptables_clean_own(arena_t *arena, why_t *why) MUST_USE;
// Removes the chains that k3s-killall.sh removes. That script fails to do so on a machine without
// the package iptables, and an old host port would then lead to the next pod with that address.
// Call it only before Troupe has pods on this machine.
err_t iptables_clean_former_cluster(arena_t *arena, why_t *why) MUST_USE;
