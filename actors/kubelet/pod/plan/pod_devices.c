#include "actors/kubelet/pod/plan/pod_devices.h"
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/message/repeated.h"

const Core__Container *pod_device_container(const Core__PodSpec *spec, size_t at) {
    if (at < spec->n_initcontainers) return spec->initcontainers[at];
    at -= spec->n_initcontainers;
    return at < spec->n_containers ? spec->containers[at] : NULL;
}

bool container_may_have_devices(const Core__Container *c) {
    for (size_t i = 0; c->resources && i < c->resources->n_requests; i++)
        if (resource_may_be_devices(or_empty(c->resources->requests[i]->key))) return true;
    return c->resources && c->resources->n_claims;
}

bool pod_may_have_devices(const Core__PodSpec *spec) {
    const Core__Container *c;
    for (size_t i = 0; (c = pod_device_container(spec, i)); i++)
        if (container_may_have_devices(c)) return true;
    return spec->n_resourceclaims;
}

// ---- device plugins -----------------------------------------------------------------------------
Devices__Assignment *pod_assignment(const Devices__Pod *pod, const char *container,
                                    const char *resource) {
    for (size_t i = 0; i < pod->n_assignments; i++)
        if (streq(pod->assignments[i]->container, container) &&
            streq(pod->assignments[i]->resource, resource))
            return pod->assignments[i];
    return NULL;
}

// Containers get their devices in the order in which they start, so all assignments are earlier.
static void find_reusable(const Core__PodSpec *spec, const Devices__Pod *pod, const char *resource,
                          map_t *ret_ids) {
    const Core__Container *c;
    for (size_t i = 0; (c = pod_device_container(spec, i)); i++) {
        Devices__Assignment *has = pod_assignment(pod, c->name, resource);
        bool ends = i < spec->n_initcontainers && !container_is_sidecar(c);
        for (size_t k = 0; has && k < has->n_ids; k++)
            ends ? map_put(ret_ids, has->ids[k], has) : map_remove(ret_ids, has->ids[k]);
    }
}

Deviceplugin__ContainerPreferredAllocationRequest *
device_options(arena_t *arena, const Core__PodSpec *spec, const Devices__Pod *pod,
               const char *resource, int32_t count, const Deviceplugin__ListAndWatchResponse *list,
               const map_t *taken) {
    Deviceplugin__ContainerPreferredAllocationRequest *out =
        msg_new(arena, &deviceplugin__container_preferred_allocation_request__descriptor);
    map_t reusable = {0};
    find_reusable(spec, pod, resource, &reusable);
    out->allocation_size = count;
    out->available_ids = ARENA_ARRAY(arena, const char *, list->n_devices + 1);
    out->must_include_ids = ARENA_ARRAY(arena, const char *, list->n_devices + 1);
    for (size_t i = 0; i < list->n_devices; i++) {
        const char *id = list->devices[i]->id;
        bool is_reused = map_get(&reusable, id) && out->n_must_include_ids < (size_t)count;
        if (!streq(list->devices[i]->health, DEVICE_HEALTHY)) continue;
        if (is_reused) out->must_include_ids[out->n_must_include_ids++] = id;
        if (is_reused || !map_get(taken, id)) out->available_ids[out->n_available_ids++] = id;
    }
    map_done(&reusable);
    return out;
}

const char **device_choose(arena_t *arena,
                           const Deviceplugin__ContainerPreferredAllocationRequest *options,
                           const Deviceplugin__DeviceIds *preferred) {
    size_t count = (size_t)options->allocation_size, len = 0;
    if (options->n_available_ids < count) return NULL;
    const struct {
        const char *const *ids;
        size_t len;
    } turns[] = {{options->must_include_ids, options->n_must_include_ids},
                 {preferred ? preferred->ids : NULL, preferred ? preferred->n_ids : 0},
                 {options->available_ids, options->n_available_ids}};
    const char **chosen = ARENA_ARRAY(arena, const char *, count + 1);
    map_t left = {.borrows_keys = true};
    for (size_t i = 0; i < options->n_available_ids; i++)
        map_put(&left, options->available_ids[i], chosen);
    for (size_t turn = 0; turn < LENGTH_OF(turns); turn++)
        for (size_t i = 0; i < turns[turn].len && len < count; i++)
            if (map_remove(&left, turns[turn].ids[i])) chosen[len++] = turns[turn].ids[i];
    map_done(&left);
    return len == count ? chosen : NULL;
}

// ---- claims -------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const Devices__Pod *saved;
    size_t n_devices;
    claimed_device_t *devices;
} claimed_list_t;

// A device without names of requests is for all of them.
static bool serves(const Dra__Device *device, const char *request) {
    for (size_t i = 0; i < device->n_request_names; i++)
        if (result_is_for(device->request_names[i], request)) return true;
    return !*request || !device->n_request_names;
}

static void add_claimed(claimed_list_t *list, const char *name, const char *claim,
                        const char *request) {
    for (size_t i = 0; claim && i < list->saved->n_claims; i++) {
        const Devices__Prepared *part = list->saved->claims[i];
        for (size_t k = 0; streq(part->claim, claim) && k < part->n_devices; k++)
            if (serves(part->devices[k], request))
                REPEATED_ADD(list->arena, list, devices,
                             ((claimed_device_t){name, part, part->devices[k]}));
    }
}

claimed_device_t *claimed_devices(arena_t *arena, const Core__Pod *pod, const Devices__Pod *saved,
                                  const Core__Container *c, size_t *ret_len) {
    claimed_list_t list = {arena, saved};
    for (size_t i = 0; c->resources && i < c->resources->n_claims; i++) {
        const char *name = or_empty(c->resources->claims[i]->name);
        const char *request = or_empty(c->resources->claims[i]->request);
        const Core__PodResourceClaim *item = REPEATED_NAMED(pod->spec, resourceclaims, name);
        add_claimed(&list, arena_printf(arena, "claim:%s%s%s", name, *request ? "/" : "", request),
                    item ? pod_device_claim_name(pod, item) : NULL, request);
    }
    const Core__PodExtendedResourceClaimStatus *extended =
        pod->status ? pod->status->extendedresourceclaimstatus : NULL;
    for (size_t i = 0; extended && i < extended->n_requestmappings; i++) {
        const Core__ContainerExtendedResourceRequest *one = extended->requestmappings[i];
        if (streq(or_empty(one->containername), c->name))
            add_claimed(&list, or_empty(one->resourcename), extended->resourceclaimname,
                        or_empty(one->requestname));
    }
    *ret_len = list.n_devices;
    return list.devices;
}

// ---- the container ------------------------------------------------------------------------------
Devices__Granted *container_grant(arena_t *arena, const Core__Pod *pod, const Devices__Pod *saved,
                                  const Core__Container *c) {
    Devices__Granted *out = msg_new(arena, &devices__granted__descriptor);
    Deviceplugin__ContainerAllocateResponse *claimed =
        msg_new(arena, &deviceplugin__container_allocate_response__descriptor);
    size_t len;
    const claimed_device_t *devices = claimed_devices(arena, pod, saved, c, &len);
    for (size_t i = 0; i < saved->n_assignments; i++)
        if (streq(saved->assignments[i]->container, c->name) && saved->assignments[i]->edits)
            REPEATED_ADD(arena, out, edits, saved->assignments[i]->edits);
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < devices[i].device->n_cdi_device_ids; k++) {
            Deviceplugin__CdiDevice *one = msg_new(arena, &deviceplugin__cdi_device__descriptor);
            one->name = devices[i].device->cdi_device_ids[k];
            REPEATED_ADD(arena, claimed, cdi_devices, one);
        }
    if (claimed->n_cdi_devices) REPEATED_ADD(arena, out, edits, claimed);
    return out;
}

static const char *first_cdi_device(const Devices__Granted *granted) {
    for (size_t i = 0; i < granted->n_edits; i++) {
        const Deviceplugin__ContainerAllocateResponse *edits = granted->edits[i];
        if (edits->n_cdi_devices) return edits->cdi_devices[0]->name;
        for (size_t k = 0; k < edits->n_annotations; k++)
            if (has_prefix(edits->annotations[k]->key, "cdi.k8s.io/"))
                return edits->annotations[k]->value;
    }
    return NULL;
}

// containerd before 1.7 would start the container without them.
const char *grant_refusal(arena_t *arena, const Devices__Granted *granted, const char *runtime,
                          const char *version) {
    const char *device = first_cdi_device(granted), *number = version + (*version == 'v');
    if (!device || !streq(runtime, "containerd") || strverscmp(number, "1.7") >= 0) return NULL;
    return arena_printf(arena,
                        "CDI device %s needs containerd 1.7 or later, and the node has %s; "
                        "upgrade containerd",
                        device, version);
}

// Is there an item whose string `field` is `text`?
#define HAS_ITEM(msg, list, field, text)                         \
    ({                                                           \
        bool has_ = false;                                       \
        for (size_t i_ = 0; !has_ && i_ < (msg)->n_##list; i_++) \
            has_ = streq((msg)->list[i_]->field, (text));        \
        has_;                                                    \
    })

static void add_texts(arena_t *arena, const Deviceplugin__ContainerAllocateResponse *edits,
                      Cri__ContainerConfig *config) {
    for (size_t i = 0; i < edits->n_envs; i++) {
        if (HAS_ITEM(config, envs, key, edits->envs[i]->key)) continue;
        Cri__KeyValue *one = msg_new(arena, &cri__key_value__descriptor);
        one->key = edits->envs[i]->key;
        one->value = edits->envs[i]->value;
        REPEATED_ADD(arena, config, envs, one);
    }
    for (size_t i = 0; i < edits->n_annotations; i++) {
        if (HAS_ITEM(config, annotations, key, edits->annotations[i]->key)) continue;
        Cri__ContainerConfig__AnnotationsEntry *one =
            msg_new(arena, &cri__container_config__annotations_entry__descriptor);
        one->key = edits->annotations[i]->key;
        one->value = edits->annotations[i]->value;
        REPEATED_ADD(arena, config, annotations, one);
    }
}

static void add_files(arena_t *arena, const Deviceplugin__ContainerAllocateResponse *edits,
                      Cri__ContainerConfig *config) {
    for (size_t i = 0; i < edits->n_mounts; i++) {
        const Deviceplugin__Mount *from = edits->mounts[i];
        if (HAS_ITEM(config, mounts, container_path, from->container_path)) continue;
        Cri__Mount *one = msg_new(arena, &cri__mount__descriptor);
        one->container_path = from->container_path;
        one->host_path = from->host_path;
        one->readonly = from->read_only;
        REPEATED_ADD(arena, config, mounts, one);
    }
    for (size_t i = 0; i < edits->n_devices; i++) {
        const Deviceplugin__DeviceSpec *from = edits->devices[i];
        if (HAS_ITEM(config, devices, container_path, from->container_path)) continue;
        Cri__Device *one = msg_new(arena, &cri__device__descriptor);
        one->container_path = from->container_path;
        one->host_path = from->host_path;
        one->permissions = from->permissions;
        REPEATED_ADD(arena, config, devices, one);
    }
    for (size_t i = 0; i < edits->n_cdi_devices; i++) {
        if (HAS_ITEM(config, cdi_devices, name, edits->cdi_devices[i]->name)) continue;
        Cri__CDIDevice *one = msg_new(arena, &cri__cdidevice__descriptor);
        one->name = edits->cdi_devices[i]->name;
        REPEATED_ADD(arena, config, cdi_devices, one);
    }
}

void grant_apply(arena_t *arena, const Devices__Granted *granted, Cri__ContainerConfig *config) {
    for (size_t i = 0; i < granted->n_edits; i++) {
        add_texts(arena, granted->edits[i], config);
        add_files(arena, granted->edits[i], config);
    }
}
