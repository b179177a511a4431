// device_status - the status of a ResourceClaim: which devices it got, who uses them, and what
// their drivers report.
#include "runtime/api/kinds/conditions.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/kinds/resource/device.h"

typedef Resource__ResourceClaimStatus claim_status_t;
typedef Resource__DeviceRequestAllocationResult allocated_device_t;

enum {
    RESULTS_MAX = 32,
    USERS_MAX = 256,
    CONDITIONS_MAX = 8,
    INTERFACE_NAME_MAX = 256,
    HARDWARE_ADDRESS_MAX = 128,
    ADDRESSES_MAX = 16,
};

// ---- devices of an allocation -------------------------------------------------------------------
static const char *device_id(arena_t *arena, const char *driver, const char *pool,
                             const char *device, const char *share) {
    return arena_printf(arena, "%s/%s/%s%s%s", or_empty(driver), or_empty(pool), or_empty(device),
                        share ? "/" : "", or_empty(share));
}

static names_t allocated_ids(arena_t *arena, const claim_status_t *status) {
    const Resource__DeviceAllocationResult *devices =
        status && status->allocation ? status->allocation->devices : NULL;
    size_t len = devices ? devices->n_results : 0;
    const char **ids = ARENA_ARRAY(arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const allocated_device_t *one = devices->results[i];
        ids[i] = device_id(arena, one->driver, one->pool, one->device, one->shareid);
    }
    return names_of(arena, ids, len, NAMES_ARE_ITEMS);
}

void drop_released_devices(arena_t *arena, claim_status_t *status, const claim_status_t *old) {
    names_t before = allocated_ids(arena, old), now = allocated_ids(arena, status);
    size_t len = 0;
    for (size_t i = 0; i < status->n_devices; i++) {
        Resource__AllocatedDeviceStatus *one = status->devices[i];
        const char *id = device_id(arena, one->driver, one->pool, one->device, one->shareid);
        if (!names_has(&before, id) || names_has(&now, id)) status->devices[len++] = one;
    }
    status->n_devices = len;
}

// ---- what drivers report ------------------------------------------------------------------------
static void check_network(field_errors_t *e, const path_t *path,
                          const Resource__NetworkDeviceData *data) {
    const path_t *ips = PATH(path, "ips");
    names_t names = names_of(e->arena, data->ips, data->n_ips, NAMES_ARE_ITEMS);
    if (strlen(or_empty(data->interfacename)) > INTERFACE_NAME_MAX)
        tell_too_long(e, PATH(path, "interfaceName"), INTERFACE_NAME_MAX);
    if (strlen(or_empty(data->hardwareaddress)) > HARDWARE_ADDRESS_MAX)
        tell_too_long(e, PATH(path, "hardwareAddress"), HARDWARE_ADDRESS_MAX);
    if (!check_list_len(e, ips, data->n_ips, ADDRESSES_MAX)) return;
    for (size_t i = 0; i < data->n_ips; i++)
        if (cidr_family(data->ips[i]) == IP_NONE)
            tell_invalid(e, PATH_AT(ips, i), data->ips[i],
                         "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or "
                         "2001:db8::1/64)");
    tell_repeats(e, ips, &names);
}

static void check_device_status(field_errors_t *e, const path_t *path, const names_t *allocated,
                                const char *id, const Resource__AllocatedDeviceStatus *one) {
    check_driver_name(e, PATH(path, "driver"), one->driver);
    check_pool_name(e, PATH(path, "pool"), one->pool);
    check_rule(e, PATH(path, "device"), one->device, rule_dns_label);
    check_share_id(e, PATH(path, "shareID"), one->shareid);
    if (!names_has(allocated, id))
        tell_invalid(e, path, id, "must be an allocated device in the claim");
    if (check_list_len(e, PATH(path, "conditions"), one->n_conditions, CONDITIONS_MAX))
        check_conditions(e, PATH(path, "conditions"), one->conditions, one->n_conditions);
    if (one->data && one->data->raw.len) check_json_object(e, PATH(path, "data"), one->data);
    if (one->networkdata) check_network(e, PATH(path, "networkData"), one->networkdata);
}

static void check_device_statuses(field_errors_t *e, const path_t *path,
                                  const claim_status_t *status) {
    const char **ids = ARENA_ARRAY(e->arena, const char *, status->n_devices + 1);
    names_t allocated = allocated_ids(e->arena, status);
    for (size_t i = 0; i < status->n_devices; i++) {
        const Resource__AllocatedDeviceStatus *one = status->devices[i];
        ids[i] = device_id(e->arena, one->driver, one->pool, one->device, one->shareid);
        check_device_status(e, PATH_AT(path, i), &allocated, ids[i], one);
    }
    names_t names = names_of(e->arena, ids, status->n_devices, NAMES_ARE_ITEMS);
    tell_repeats(e, path, &names);
}

// ---- users --------------------------------------------------------------------------------------
static void check_users(field_errors_t *e, const path_t *path, const claim_status_t *status) {
    if (!check_list_len(e, path, status->n_reservedfor, USERS_MAX)) return;
    names_t uids = NAMES(e->arena, status->reservedfor, status->n_reservedfor,
                         Resource__ResourceClaimConsumerReference, uid);
    for (size_t i = 0; i < status->n_reservedfor; i++) {
        const Resource__ResourceClaimConsumerReference *user = status->reservedfor[i];
        const path_t *at = PATH_AT(path, i);
        if (is_empty(user->resource)) tell_required(e, PATH(at, "resource"), NULL);
        if (is_empty(user->name)) tell_required(e, PATH(at, "name"), NULL);
        if (is_empty(user->uid)) tell_required(e, PATH(at, "uid"), NULL);
    }
    tell_repeats(e, path, &uids);
}

// Devices that are to be given back get no new users.
static void check_new_users(field_errors_t *e, const path_t *path, const claim_status_t *status,
                            const claim_status_t *old) {
    names_t known = {0};
    if (old)
        known = NAMES(e->arena, old->reservedfor, old->n_reservedfor,
                      Resource__ResourceClaimConsumerReference, uid);
    for (size_t i = 0; i < status->n_reservedfor; i++) {
        if (names_has(&known, status->reservedfor[i]->uid)) continue;
        tell_forbidden(e, path,
                       "new entries may not be added while `deallocationRequested` or "
                       "`deletionTimestamp` are set");
        return;
    }
}

// ---- allocation ---------------------------------------------------------------------------------
static void check_results(field_errors_t *e, const path_t *path,
                          const Resource__DeviceAllocationResult *devices,
                          const Resource__DeviceClaim *claim) {
    if (!check_list_len(e, path, devices->n_results, RESULTS_MAX)) return;
    for (size_t i = 0; i < devices->n_results; i++) {
        const allocated_device_t *one = devices->results[i];
        const path_t *at = PATH_AT(path, i);
        check_request_reference(e, PATH(at, "request"), claim, or_empty(one->request));
        check_driver_name(e, PATH(at, "driver"), one->driver);
        check_pool_name(e, PATH(at, "pool"), one->pool);
        check_rule(e, PATH(at, "device"), one->device, rule_dns_label);
        check_binding_conditions(e, at, one->bindingconditions, one->n_bindingconditions,
                                 one->bindingfailureconditions, one->n_bindingfailureconditions);
        check_share_id(e, PATH(at, "shareID"), one->shareid);
    }
}

static void check_configurations(field_errors_t *e, const path_t *path,
                                 const Resource__DeviceAllocationResult *devices,
                                 const Resource__DeviceClaim *claim) {
    static const char *const sources[] = {"FromClaim", "FromClass", NULL};
    // Those of the class and of the claim.
    if (!check_list_len(e, path, devices->n_config, 2 * DEVICE_CONFIGS_MAX)) return;
    for (size_t i = 0; i < devices->n_config; i++) {
        const Resource__DeviceAllocationConfiguration *one = devices->config[i];
        const path_t *at = PATH_AT(path, i);
        check_enum(e, PATH(at, "source"), one->source, sources);
        check_request_references(e, PATH(at, "requests"), claim, one->requests, one->n_requests);
        check_device_configuration(e, at, one->deviceconfiguration);
    }
}

static void check_allocation(field_errors_t *e, const path_t *path,
                             const Resource__AllocationResult *allocation,
                             const Resource__DeviceClaim *claim) {
    const path_t *devices = PATH(path, "devices");
    if (allocation->devices) {
        check_results(e, PATH(devices, "results"), allocation->devices, claim);
        check_configurations(e, PATH(devices, "config"), allocation->devices, claim);
    }
    if (allocation->nodeselector)
        check_node_selector(e, PATH(path, "nodeSelector"), allocation->nodeselector);
}

void check_claim_status(field_errors_t *e, const Resource__ResourceClaim *claim,
                        const claim_status_t *old) {
    static const Resource__DeviceClaim none = {.base.descriptor =
                                                   &resource__device_claim__descriptor};
    const claim_status_t *status = claim->status;
    const path_t *path = PATH(ROOT, "status"), *users = PATH(path, "reservedFor"),
                 *allocation = PATH(path, "allocation");
    if (!status) return;
    check_users(e, users, status);
    check_device_statuses(e, PATH(path, "devices"), status);
    if (status->n_reservedfor && !status->allocation)
        tell_forbidden(e, users, "may not be specified when `allocated` is not set");
    else if (object_meta_read(&claim->base)->deletiontimestamp)
        check_new_users(e, users, status, old);
    if (!status->allocation) return;
    if (!old || !old->allocation)
        check_allocation(e, allocation, status->allocation,
                         claim->spec && claim->spec->devices ? claim->spec->devices : &none);
    else if (!msg_equal(&status->allocation->base, &old->allocation->base))
        tell_invalid_raw(e, allocation, "{}", TEXT_IMMUTABLE);
}
