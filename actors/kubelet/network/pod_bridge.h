// pod_bridge - creates the pods' bridge, and connects running pods to it again.
//
// The CNI plugin gives the bridge its addresses with the first sandbox. It does not attach running
// pods again after another program has deleted the bridge. What fails here is reported by
// bridge_check.h. The functions append a line to `done`, which is in an arena, for each change.
#pragma once
#include "runtime/base/text.h"

// Creates the bridge if it is missing. It is down, and has no address. Its packets pass netfilter
// before the first pod is attached, since services and network policies need that.
void pod_bridge_make(const char *bridge, text_t *done);
// Attaches the sandboxes that have an address in the run folder; devices of other programs are
// left alone. With `lacks_route` the bridge also gets the addresses of their gateways again.
void pod_bridge_connect(const char *bridge, const char *run_dir, bool lacks_route, text_t *done);
