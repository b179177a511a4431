// csi_drivers - the module of kubelet/NODE that keeps the registered CSI drivers.
//
//     offer ─► NodeGetCapabilities ─► NodeGetInfo ─► Node and CSINode are written ─► accepted
#pragma once
#include "actors/kubelet/drivers/csi_requests.h"
#include "actors/kubelet/kubelet_state.h"

enum { CSI_CALL_TIMEOUT_MS = 120 * 1000 };
#define CSI_NODE_SERVICE "/csi.v1.Node/"

// Valid until the next handler.
typedef struct {
    plugin_client_t *client; // NULL: no such driver is registered
    uint32_t capabilities;
    bool has_objects;                   // the CSIDriver objects have been listed
    const Storage__CSIDriverSpec *spec; // NULL: it has none
} csi_driver_t;

// The first call begins to follow the CSIDriver objects.
csi_driver_t csi_driver(actor_t *me, const char *name);
void csi_driver_refresh(actor_t *me, const char *name); // asks for its limit of volumes again
void csi_on_node_changed(actor_t *me, const record_t *was, const record_t *is);
