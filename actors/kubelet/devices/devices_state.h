// devices_state - the kubelet's module DEVICES: its state, and what its files share. Private.
//
//     pod actor ──Wanted──► pod_jobs.c ──► device plugins (device_plugins.c)
//                               │    └───► drivers of claims (claim_drivers.c)
//                               ▼
//                      DATA/devices.state, written by host/NODE (devices_module.c)
#pragma once
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/plugins/plugin_registry.h"
#include "actors/kubelet/plugins/plugin_server.h"
#include "actors/kubelet/pod/plan/pod_devices.h"

enum {
    DEVICES_CALL_TIMEOUT_MS = 45 * 1000,
    DEVICES_RETURN_MS = 30 * 1000, // a plugin that is back within this time loses nothing
    DEVICES_PLUGINS_MAX = 128,     // resources, and drivers
};

// The resource of a device plugin.
typedef struct {
    char *name;
    arena_t arena;                            // holds `list`
    Deviceplugin__ListAndWatchResponse *list; // as last reported; each id once
    plugin_client_t *client;                  // NULL: the plugin is gone
    uint64_t session;                         // the tag of this client's calls
    bool needs_pre_start, has_preferences;
    bool is_listed;   // the present client has sent the list
    bool is_trusted;  // the health in the list counts
    int64_t lost_ms;  // since when it is not listed
    uint64_t born_at; // the change that added it to the state
} device_resource_t;

// The driver of claims. It may have two plugins during an update.
typedef struct {
    char *name;
    VEC(plugin_t *) plugins; // the newest last
    int64_t lost_ms;   // since when none is connected; 0: one is; INT64_MAX: no slices are left
    uint64_t wipe_ask; // the deletion of its ResourceSlices that is in progress; 0: none
    const plugin_t *watched; // the plugin that was asked for a health stream; NULL: none
    uint64_t session;        // the tag of the health stream
    int64_t watch_at_ms;     // the earliest time to open the stream again
    map_t health;            // "pool/device" -> device_health_t
} claim_driver_t;

typedef enum {
    STAGE_IDLE,
    STAGE_FETCH,     // reads the claims
    STAGE_INTEND,    // stores which drivers will be called
    STAGE_PREPARE,   // NodePrepareResources
    STAGE_ALLOCATE,  // GetPreferredAllocation, Allocate
    STAGE_COMMIT,    // stores the results
    STAGE_PRE_START, // PreStartContainer
    STAGE_RELEASE,   // NodeUnprepareResources
} device_stage_t;

// The devices of one pod, and the work on them: one call at a time.
typedef struct {
    uint64_t number;
    arena_t arena; // holds `saved`
    Devices__Pod *saved;
    device_stage_t stage;
    size_t at;               // the place in the stage's list
    bool is_busy;            // a call is in progress
    caller_t *caller;        // the pod actor that waits for a reply to Wanted; NULL: none
    char *container;         // the container that Wanted names; "": the sandbox
    uint64_t waits_for;      // the change that must be on the disk
    const char *calling;     // the uid of the claim, or the resource, that the call is about
    const char *calling_for; // the container
    int64_t retry_ms;        // STAGE_RELEASE: not before
} device_pod_t;

typedef struct {
    VEC(device_pod_t *) pods;
    VEC(device_resource_t *) resources;
    VEC(claim_driver_t *) drivers;
    uint64_t last_number;
    uint64_t changes, storing, stored; // the last change: of the state; being written; on the disk
    int64_t store_at_ms;               // after a failure: not before
    int64_t wake_ms;                   // found by this round's settle
    plugin_server_t *registration, *pod_resources;
} node_devices_t;

static inline node_devices_t *node_devices(actor_t *me) { return module_state(me, MODULE_DEVICES); }
// Ids of the asks of the module. The numbers of pods are above these.
enum { DEVICES_TAG_STORE = 0, DEVICES_TAG_WIPE, DEVICES_TAG_PODS };

// ---- devices_module.c ---------------------------------------------------------------------------
// Marks the state as changed. Returns the number that `stored` reaches when the disk has it.
uint64_t devices_changed(actor_t *me);
bool devices_is_due(actor_t *me, int64_t at_ms); // if not, the module settles at that time
void devices_health_changed(actor_t *me);        // writes the statuses of pods with devices again

// ---- device_plugins.c ---------------------------------------------------------------------------
#define DEVICE_PLUGIN "/v1beta1.DevicePlugin/"
device_resource_t *device_resource(actor_t *me, const char *name); // NULL: none
void device_plugins_restore(actor_t *me, const Devices__Resource *saved);
void device_plugins_start(actor_t *me);
void device_plugins_settle(actor_t *me);
void device_plugins_stop(actor_t *me);
const Deviceplugin__Device *device_plugins_find(const device_resource_t *resource, const char *id);

// ---- claim_drivers.c ----------------------------------------------------------------------------
// Calls the driver's newest plugin. Returns why it cannot, or NULL. `call` gets its path here.
const char *claim_driver_call(actor_t *me, const char *driver, const char *method,
                              plugin_call_t call);
const char *claim_driver_missing(actor_t *me, const char *driver); // the same reason, or NULL
void claim_drivers_restore(actor_t *me, const char *name);
void claim_drivers_settle(actor_t *me);
void claim_drivers_wiped(actor_t *me, uint64_t ask_id, const char *error); // NULL: it worked
void claim_drivers_stop(actor_t *me);
// Fills in `health` and `message`.
void claim_drivers_health(actor_t *me, const char *driver, const Dra__Device *device,
                          Core__ResourceHealth *ret_health);

// ---- pod_jobs.c ---------------------------------------------------------------------------------
device_pod_t *device_pod(actor_t *me, const char *uid); // NULL: it has no devices
device_pod_t *device_pod_add(actor_t *me, const Devices__Pod *saved);
void device_pod_release(actor_t *me, device_pod_t *p);
void device_pod_fail(actor_t *me, device_pod_t *p, const char *why); // answers the caller
device_pod_t *device_pod_called(actor_t *me, uint64_t number);       // its call has ended; or NULL
const Core__Pod *device_pod_object(actor_t *me, const device_pod_t *p); // NULL: it does not run
bool device_pods_ask_for(actor_t *me, const char *resource);            // any pod of the node
void device_pods_settle(actor_t *me);
void device_pods_stop(actor_t *me);

// ---- the stages ---------------------------------------------------------------------------------
// Each makes one call, fails the job, or returns true: the stage is complete.
bool claims_fetch(actor_t *me, device_pod_t *p, const Core__Pod *pod); // pod_claim_steps.c
bool claims_prepare(actor_t *me, device_pod_t *p, const Core__Pod *pod);
bool claims_unprepare(actor_t *me, device_pod_t *p);
void claims_fetched(actor_t *me, uint64_t number, const Api__Reply *reply, const char *error);
bool plugins_allocate(actor_t *me, device_pod_t *p, const Core__Pod *pod); // pod_plugin_steps.c
bool plugins_pre_start(actor_t *me, device_pod_t *p, const Core__Pod *pod);

// ---- device_lister.c ----------------------------------------------------------------------------
extern const plugin_method_t device_lister_methods[];
