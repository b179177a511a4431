// host_firewall - the part of host_check.h that judges the rules of a firewall. Pure.
//
// Troupe's iptables rules come before those of ufw or Docker, and accept what pods need. Four
// things are left to the administrator: the ports for other machines, what the node itself sends, a
// rule that is inserted before Troupe's, and tables of nftables, whose verdict no rule in another
// table can overrule.
#pragma once
#include "actors/shared/host/host_check.h"

void host_firewall_check(const host_needs_t *needs, const host_facts_t *facts, arena_t *arena,
                         host_findings_t *findings);
