// policy_facts - describes what the table of network policies allows for each isolated pod. Pure.
//
//     ingress to 10.244.0.2    {10.244.1.7} tcp 80 accept; drop
//
// The names of chains and sets depend on the node's history, so their contents take their place.
#pragma once
#include "actors/machine/compare/node_wanted.h"

// `listing` is the output of `nft list table`.
void policy_facts_read(const char *listing, state_facts_t *facts);
void policy_facts_want(const node_wanted_t *w);
