// helm_revision - reads and changes a revision that Helm has stored. Pure.
//
// `helm install --replace` refuses a deployed release, and `helm upgrade` a pending one. Helm has
// no command that changes the status and keeps the objects. Helm 3 and 4 store a revision as JSON,
// in gzip, in base64.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"

// Returns the revision with the status "failed". NULL: it is neither deployed nor unfinished, or
// cannot be read.
const char *helm_revision_as_failed(arena_t *arena, bytes_t stored);
// Returns true if Helm 4 has applied it on the server's side.
bool helm_revision_is_server_side(arena_t *arena, bytes_t stored);
