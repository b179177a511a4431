// node_rights - node authorization: what a kubelet may do.
//
// It reads and writes its own Node, Lease and CSINode, and reads the pods that are bound to it. It
// reads the Secrets, ConfigMaps, claims, volumes and service accounts that these pods use, each by
// its name (node_uses.h), and makes tokens for these accounts. Decisions that need the object are
// made by admission (admission/node_restriction.c).
//
// The rules are the same for a kubelet of this program and for a client of the gateway that is a
// node; the former also follows volumes, to remove the folders of deleted ones.
#pragma once
#include "actors/apiserver/auth/rights.h"

// NULL: allowed. Else the reason, which may be "".
const char *node_refusal(const node_uses_t *nodes, const identity_t *who, const access_t *what);
// A reason with the node's name filled in.
const char *node_why_text(arena_t *arena, const identity_t *who, const access_t *what,
                          const char *why);
