// keyring_lineage - finds out whether two keyrings belong to the same cluster. Pure.
//
// A lineage is a list of hashes: of the gateway's CAs and of the keys of tokens. A keyring keeps
// retired certificates, and a step replaces only one key. So the lineages of one cluster have a
// hash in common, also for keyrings of earlier releases. A keyring that is made anew lacks the
// retired certificates, so it keeps the recorded lineage as a text. The cluster's CA does not
// count: a user may give the same CA to several clusters. Keys of Secrets do not count: a keyring
// collects them from every file and backup.
#pragma once
#include "runtime/crypto/keyring.h"

const char *keyring_lineage(arena_t *arena, const Keys__Keyring *ring);
bool keyring_lineages_overlap(const char *one, const char *other);
bool keyring_is_of_lineage(const Keys__Keyring *ring, const char *lineage);
// Returns the keyring that a master uses after a peer's offer, or NULL if the offer is from another
// cluster. If `is_stored` is false, `own` was only derived from the other key files.
const Keys__Keyring *keyring_after_offer(arena_t *arena, const Keys__Keyring *own, bool is_stored,
                                         const Keys__Keyring *offered);
