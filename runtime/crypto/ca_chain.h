// ca_chain - reads a file ca.crt in which the cluster's CA is followed by its issuers.
//
// Clients get the whole file, since OpenSSL accepts only a chain that ends at a root. A server
// sends the way from its CA to that root, for clients that have only the root.
#pragma once
#include "runtime/base/arena.h"

// Returns the first certificate and its issuers, in that order and without a root; "" if the first
// one is a root. It follows a cross-signed root to the earlier root, and skips expired issuers.
const char *ca_chain_to_send(arena_t *arena, const char *pem);
// Returns the certificates with a comment line before each one but the first. The line says that
// this CA is not trusted for clients: a root may have signed CAs for other purposes.
const char *ca_chain_mark_issuers(arena_t *arena, const char *pem);
// Returns the text without the certificates that have this line.
const char *ca_chain_for_clients(arena_t *arena, const char *pem);
// Returns the CAs for clients `pem` behind a comment line that names the first certificate of `ca`.
// A rotation of that CA then ends them, too.
const char *ca_chain_tie(arena_t *arena, const char *pem, const char *ca);
bool ca_chain_is_tied(const char *pem);
// Returns true if `pem` is tied to a CA that is not among `accepted`.
bool ca_chain_has_ended(const char *pem, const char *accepted);
