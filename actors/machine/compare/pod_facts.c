#include "actors/machine/compare/pod_facts.h"
#include "actors/machine/compare/mount_table.h"
#include "actors/machine/compare/service_rules.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/clean_path.h"

enum {
    ID_SHOWN = 13,           // as `troupe node ps` shows it
    LATE_END_MS = 60 * 1000, // a pod's grace period begins when its node sees the deletion
};

const char *pod_facts_key(arena_t *arena, const char *pod, const char *container) {
    return container ? arena_printf(arena, "container %s of pod %s", container, pod)
                     : arena_printf(arena, "pod %s", pod);
}

const char *pod_facts_mount_key(arena_t *arena, const char *container_key, const char *path) {
    return arena_printf(arena, "%s in %s", clean_path(arena, path), container_key);
}

const char *pod_facts_device_key(arena_t *arena, const char *pod_key) {
    return arena_printf(arena, "network device of %s", pod_key);
}

const char *pod_facts_folder_key(arena_t *arena, const char *uid) {
    return arena_printf(arena, "folder of the pod with UID %s", uid);
}

const char *pod_facts_sandbox(arena_t *arena, const char *uid) {
    return arena_printf(arena, "a sandbox for UID %s", uid);
}

const char *pod_facts_running(arena_t *arena, const char *container_id) {
    const char *scheme = strstr(container_id, "://");
    return arena_printf(arena, "running as %.*s", ID_SHOWN,
                        scheme ? scheme + strlen("://") : container_id);
}

// ---- mounts -------------------------------------------------------------------------------------
// Other mounts may lose their source: a file of the node or of a ConfigMap is replaced by a new
// one.
static bool holds_data(const Core__Pod *pod, const Core__VolumeMount *mount) {
    const Core__Volume *volume = REPEATED_NAMED(pod->spec, volumes, or_empty(mount->name));
    const Core__VolumeSource *source = volume ? volume->volumesource : NULL;
    return source && (source->persistentvolumeclaim || source->ephemeral || source->nfs ||
                      source->csi || source->emptydir);
}

static void want_mount(const node_wanted_t *w, const Core__Pod *pod, const char *container_key,
                       const Core__VolumeMount *mount) {
    const char *key =
        pod_facts_mount_key(w->wanted->arena, container_key, or_empty(mount->mountpath));
    facts_items_t found = state_facts_items(w->real, FACTS_MOUNTS, key);
    // The type of a volume, too, can make its mounts read-only.
    bool is_read_only =
        mount->readonly || state_facts_has(w->real, FACTS_MOUNTS, key, MOUNT_READ_ONLY);
    state_facts_add(w->wanted, FACTS_MOUNTS, key, is_read_only ? MOUNT_READ_ONLY : MOUNT_WRITABLE);
    for (size_t i = 0; i < found.len && !holds_data(pod, mount); i++)
        if (streq(found.at[i], MOUNT_DELETED) || streq(found.at[i], MOUNT_REPLACED))
            state_facts_add(w->wanted, FACTS_MOUNTS, key, found.at[i]);
}

// Another runtime may have a kernel of its own, whose mounts the node does not see.
static void want_mounts(const node_wanted_t *w, const Core__Pod *pod, const char *name,
                        const char *container_key) {
    const Core__Container *container = REPEATED_NAMED(pod->spec, containers, name);
    if (!container) container = REPEATED_NAMED(pod->spec, initcontainers, name);
    if (!container || !is_empty(pod->spec->runtimeclassname)) return;
    for (size_t i = 0; i < container->n_volumemounts; i++)
        want_mount(w, pod, container_key, container->volumemounts[i]);
}

// The runtime adds mounts of its own to containers. So only those in the node's folders of pods can
// be too many.
static void accept_other_mounts(const node_wanted_t *w) {
    const char *key, *folder = pod_facts_folder_key(w->wanted->arena, "");
    for (size_t at = 0; map_next(&w->real->of[FACTS_MOUNTS], &at, &key, NULL);)
        if (!has_prefix(key, folder) && !map_get(&w->wanted->of[FACTS_MOUNTS], key))
            state_facts_accept(w->wanted, w->real, FACTS_MOUNTS, key);
}

// ---- pods ---------------------------------------------------------------------------------------
// Returns how many of these containers run.
static size_t want_containers(const node_wanted_t *w, const Core__Pod *pod,
                              Core__ContainerStatus *const *statuses, size_t len) {
    arena_t *arena = w->wanted->arena;
    size_t running = 0;
    for (size_t i = 0; i < len; i++) {
        if (!statuses[i]->state || !statuses[i]->state->running) continue;
        const char *name = or_empty(statuses[i]->name);
        const char *key = pod_facts_key(arena, wanted_key_of(arena, &pod->base), name);
        const char *item = pod_facts_running(arena, or_empty(statuses[i]->containerid));
        state_facts_add(w->wanted, FACTS_CONTAINERS, key, item);
        if (state_facts_has(w->real, FACTS_CONTAINERS, key, item)) want_mounts(w, pod, name, key);
        running++;
    }
    return running;
}

static void want_host_ports(const node_wanted_t *w, const Core__Container *container, ip_t ip,
                            const char *owner) {
    arena_t *arena = w->wanted->arena;
    for (size_t i = 0; i < container->n_ports; i++) {
        const Core__ContainerPort *port = container->ports[i];
        ip_family_t only = ip_parse(port->hostip).family;
        if (!port->hostport || (only && only != ip.family)) continue;
        const char *protocol = streq(or_empty(port->protocol), "UDP")    ? "udp"
                               : streq(or_empty(port->protocol), "SCTP") ? "sctp"
                                                                         : "tcp";
        const char *key =
            service_rules_host_key(arena, arena_printf(arena, "%d", port->hostport), protocol);
        state_facts_add(w->wanted, FACTS_SERVICES, key,
                        ip_with_port(arena, ip_print(arena, ip), port->containerport));
        state_facts_set_owner(w->wanted, key, owner);
    }
}

// A CNI plugin of the user connects pods and their host ports in its own way.
static bool has_own_network(const node_wanted_t *w) {
    return w->world->settings.pod_network != POD_NETWORK_NONE &&
           state_facts_given(w->real, GIVEN_OWN_CNI);
}

// Returns false if another pod has the address. `holders` maps addresses to the keys of their pods.
static bool want_alone(const node_wanted_t *w, map_t *holders, const char *ip, const char *key) {
    const char *other = map_put(holders, ip, (void *)key);
    if (other)
        state_facts_add(w->wanted, FACTS_ADDRESSES, key,
                        arena_printf(w->wanted->arena, "an address of its own; %s has %s", other,
                                     ip));
    return !other;
}

// A pod may add addresses of its own.
static void want_addresses(const node_wanted_t *w, const Core__Pod *pod, const char *key,
                           map_t *holders) {
    ip_t ips[2];
    size_t len = pod->spec->hostnetwork ? 0 : policy_pod_addresses(pod, ips), found = 0;
    for (size_t i = 0; i < len; i++) {
        const char *ip = ip_print(w->wanted->arena, ips[i]);
        state_facts_add(w->wanted, FACTS_ADDRESSES, key, ip);
        if (state_facts_has(w->real, FACTS_ADDRESSES, key, ip))
            found += want_alone(w, holders, ip, key);
        for (size_t k = 0; k < pod->spec->n_containers && has_own_network(w); k++)
            want_host_ports(w, pod->spec->containers[k], ips[i], key);
    }
    if (!has_own_network(w))
        state_facts_accept(w->wanted, w->real, FACTS_ADDRESSES,
                           pod_facts_device_key(w->wanted->arena, key));
    if (len && found == len) state_facts_accept(w->wanted, w->real, FACTS_ADDRESSES, key);
}

static void want_pod(const node_wanted_t *w, const Core__Pod *pod, map_t *holders) {
    arena_t *arena = w->wanted->arena;
    const Core__PodStatus *s = pod->status;
    const char *key = pod_facts_key(arena, wanted_key_of(arena, &pod->base), NULL);
    const char *sandbox = pod_facts_sandbox(arena, pod_uid_on_node(&pod->base));
    if (!s || (!s->n_containerstatuses && !s->n_initcontainerstatuses))
        return state_facts_add(w->wanted, FACTS_CONTAINERS, key, "a status from this node");
    if (s->observedgeneration && s->observedgeneration != pod->metadata->generation &&
        !pod_is_mirror(&pod->base) && !pod->metadata->deletiontimestamp)
        state_facts_add(w->wanted, FACTS_CONTAINERS, key, "the last change of its spec");
    size_t running = want_containers(w, pod, s->containerstatuses, s->n_containerstatuses);
    running += want_containers(w, pod, s->initcontainerstatuses, s->n_initcontainerstatuses);
    running +=
        want_containers(w, pod, s->ephemeralcontainerstatuses, s->n_ephemeralcontainerstatuses);
    bool has_sandbox = state_facts_has(w->real, FACTS_CONTAINERS, key, sandbox);
    if (running || has_sandbox) state_facts_add(w->wanted, FACTS_CONTAINERS, key, sandbox);
    if (has_sandbox) want_addresses(w, pod, key, holders);
}

void pod_facts_want(const node_wanted_t *w) {
    CLEANUP(map_done) map_t holders = {0};
    for (size_t i = 0; i < w->world->pods.len; i++) {
        const Core__Pod *pod = (const void *)w->world->pods.at[i];
        if (!pod->spec || !streq(or_empty(pod->spec->nodename), w->node->metadata->name)) continue;
        int64_t end_ms = time_wall_ms(pod->metadata->deletiontimestamp);
        state_facts_accept(w->wanted, w->real, FACTS_MOUNTS,
                           pod_facts_folder_key(w->wanted->arena, pod_uid_on_node(&pod->base)));
        if (!pod_has_ended(pod) && (!end_ms || w->world->wall_ms < end_ms + LATE_END_MS))
            want_pod(w, pod, &holders);
    }
    accept_other_mounts(w);
    const char *key;
    for (size_t at = 0;
         !has_own_network(w) && map_next(&w->real->of[FACTS_SERVICES], &at, &key, NULL);)
        if (has_prefix(key, HOST_PORT_FACT))
            state_facts_accept(w->wanted, w->real, FACTS_SERVICES, key);
}
