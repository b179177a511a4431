// object_copies - lets the pod actors of a process share equal copies of packed objects.
//
// A copy is found by its whole content, so a pod gets only bytes that it has fetched itself.
// Any thread may call these functions.
#pragma once
#include "runtime/base/bytes.h"

// Takes `packed`, which may be NULL, and returns a blob with the same bytes. Free it only with
// object_copies_release, and take no further reference.
blob_t *object_copies_share(blob_t **packed) MUST_USE;
void object_copies_release(blob_t **copy);
