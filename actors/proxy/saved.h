// saved - what iptables-save says is there, as far as the proxy is concerned: which of our chains
// and jumps exist. Reading is forgiving: lines it does not know are somebody else's.
#pragma once
#include "actors/proxy/rules.h"

typedef struct {
    chains_t chains;        // KUBE- chains that exist, sorted; rules are ""
    size_t *rules_len;      // number of rules in each of these chains
    uint32_t missing_jumps; // bits of proxy_jumps that are not there
} saved_t;

void saved_read(arena_t *arena, const char *text, saved_t *ret_saved);
// Of what exists, the service chains that `wanted` does not have; the fixed chains are never stale.
void saved_stale(const saved_t *saved, const chains_t *wanted, arena_t *arena, chains_t *ret_stale);
// Do all chains of `applied` still exist, each with as many rules, and every jump?
bool saved_is_intact(const saved_t *saved, const chains_t *applied);
// Returns true if the proxy's rules belong into iptables-legacy, given the texts of both variants.
// A packet must pass both, so they go where a firewall drops by default; else where other programs
// have rules; else where they are already; else to the variant that `iptables` stands for.
bool saved_prefers_legacy(const char *nft, const char *legacy, bool is_default_legacy);
// Input for iptables-restore --noflush that takes every KUBE- chain and the jumps to them away;
// empty when there is nothing of ours.
void saved_cleanup(arena_t *arena, const char *text, text_t *out);
// Returns true if the proxy has written the chains. Those of kube-proxy have the same names.
bool saved_has_own_rules(const char *text);
// The same as saved_cleanup for the chains whose names begin with one of `prefixes`, which end
// with NULL.
void saved_remove_chains(arena_t *arena, const char *text, const char *const *prefixes,
                         text_t *out);
