// meta_warnings - warns about metadata that is valid but unwise.
#pragma once
#include "runtime/api/kinds/kind.h"

// Adds a warning for each finalizer without "/" that `old` (may be NULL) does not have.
void warn_of_finalizers(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w);
