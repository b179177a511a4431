// page_counts - measures cgroups and volumes for a page.
//
//     ListPodSandbox ─► ListContainers ─► HostCount ─► stats/node_pages.h
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/server/pages.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/repeated.h"

// ---- cgroups ------------------------------------------------------------------------------------
static const Core__Pod *pod_of(const kubelet_t *self, const char *uid) {
    const entry_t *e = map_get(&self->by_uid, uid);
    const record_t *record = e ? page_record_of(e) : NULL;
    return record ? RECORD_AS(Core__Pod, record) : NULL;
}

// The runtime names images by their digest.
static const char *image_of(const Core__PodSpec *spec, const char *container) {
    for (size_t i = 0; i < spec->n_containers; i++)
        if (streq(or_empty(spec->containers[i]->name), container))
            return or_empty(spec->containers[i]->image);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (streq(or_empty(spec->initcontainers[i]->name), container))
            return or_empty(spec->initcontainers[i]->image);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++) {
        const Core__Container *c = ephemeral_as_container(spec->ephemeralcontainers[i]);
        if (streq(or_empty(c->name), container)) return or_empty(c->image);
    }
    return "";
}

// Adds the pod's own cgroup, that of its sandbox, and those of its containers.
static void add_pod_parts(const kubelet_t *self, kubelet_page_t *p, const Cri__PodSandbox *sandbox,
                          const Cri__ListContainersResponse *containers) {
    const Cri__PodSandboxMetadata *of = sandbox->metadata;
    const Core__Pod *pod = of ? pod_of(self, of->uid) : NULL;
    if (!pod || !pod->spec || sandbox->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY) return;
    const pod_scene_t scene = {.args = &self->args, .pod = pod};
    enum { NS_PER_MS = 1000 * 1000 };
    node_part_t part = {.kind = PART_POD,
                        .cgroup = pod_cgroup(&scene, &p->arena),
                        .id = "",
                        .image = "",
                        .container = "",
                        .ns = arena_strdup(&p->arena, of->namespace_),
                        .pod = arena_strdup(&p->arena, of->name),
                        .uid = arena_strdup(&p->arena, of->uid),
                        .started_ms = sandbox->created_at / NS_PER_MS};
    const char *parent = part.cgroup;
    vec_push(&p->parts, part);
    part.kind = PART_SANDBOX;
    part.id = arena_strdup(&p->arena, sandbox->id);
    part.image = or_empty(self->args.sandbox_image);
    part.cgroup = arena_printf(&p->arena, "%s/%s", parent, part.id);
    vec_push(&p->parts, part);
    for (size_t i = 0; i < containers->n_containers; i++) {
        const Cri__Container *c = containers->containers[i];
        if (!streq(c->pod_sandbox_id, sandbox->id) || !c->metadata ||
            c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING)
            continue;
        part.kind = PART_CONTAINER;
        part.id = arena_strdup(&p->arena, c->id);
        part.image = arena_strdup(&p->arena, image_of(pod->spec, c->metadata->name));
        part.container = arena_strdup(&p->arena, c->metadata->name);
        part.cgroup = arena_printf(&p->arena, "%s/%s", parent, part.id);
        part.started_ms = c->created_at / NS_PER_MS;
        vec_push(&p->parts, part);
    }
}

// ---- claims -------------------------------------------------------------------------------------
// Returns a folder on the volume's file system, or NULL if host/NODE does not measure the volume.
static const char *measured_folder(actor_t *me, const Core__PersistentVolume *volume) {
    const kubelet_t *self = actor_state(me);
    const char *folder = local_volume_folder(&self->args, volume, actor_arena(me));
    if (!folder || !volume_is_sized(volume)) return folder;
    return arena_printf(actor_arena(me), "%s/" SIZED_VOLUME_MOUNT "/data", folder);
}

// Fills `by_claim` with "NAMESPACE/NAME" -> PersistentVolume.
static void find_bound_volumes(actor_t *me, map_t *by_claim) {
    records_t all = kubelet_volumes(me) ? informer_all(kubelet_volumes(me)) : (records_t){0};
    for (size_t i = 0; i < all.len; i++) {
        const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, all.at[i]);
        const Core__ObjectReference *claim = volume->spec ? volume->spec->claimref : NULL;
        if (claim && volume->status && streq(or_empty(volume->status->phase), "Bound"))
            map_put(by_claim,
                    arena_printf(actor_arena(me), "%s/%s", or_empty(claim->namespace_),
                                 or_empty(claim->name)),
                    (void *)volume);
    }
}

// Returns the figures that the volume's driver gave last, or NULL.
static const Node__VolumeCounts *driver_counts(actor_t *me, arena_t *arena, const char *uid,
                                               const char *volume) {
    kubelet_mount_usage_t usage;
    if (!kubelet_mount_usage(me, uid, volume, &usage)) return NULL;
    Node__VolumeCounts *counts =
        MSG_NEW(arena, Node__VolumeCounts, node__volume_counts__descriptor);
    counts->bytes = usage.bytes.total;
    counts->used = usage.bytes.used;
    counts->available = usage.bytes.available;
    counts->inodes = usage.inodes.total;
    counts->inodes_free = usage.inodes.available;
    return counts;
}

static void add_claims(actor_t *me, kubelet_page_t *p, Node__HostCount *request) {
    arena_t *arena = actor_arena(me);
    map_t by_claim = {0};
    find_bound_volumes(me, &by_claim);
    size_t at = 0;
    for (entry_t *e; map_len(&by_claim) && (e = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = kubelet_running_pod(e);
        for (size_t i = 0; pod && i < pod->spec->n_volumes; i++) {
            const char *ns = or_empty(pod->metadata->namespace_);
            const char *name = pod_claim_name(arena, pod, pod->spec->volumes[i]);
            const Core__PersistentVolume *volume =
                name ? map_get(&by_claim, arena_printf(arena, "%s/%s", ns, name)) : NULL;
            if (!volume) continue;
            const char *folder = measured_folder(me, volume);
            REPEATED_ADD(arena, request, volumes, or_empty(folder));
            node_claim_t claim = {arena_strdup(&p->arena, ns), arena_strdup(&p->arena, name),
                                  arena_strdup(&p->arena, e->uid),
                                  arena_strdup(&p->arena, or_empty(pod->spec->volumes[i]->name))};
            if (!folder) claim.use = driver_counts(me, &p->arena, e->uid, volume->metadata->name);
            vec_push(&p->claims, claim);
        }
    }
    map_done(&by_claim);
}

// ---- rates --------------------------------------------------------------------------------------
enum { RATE_WINDOW_MIN_MS = 1000 };
typedef struct {
    int64_t at_ms, cpu_ns, nano_cores; // nano_cores -1: there was only one count
} cgroup_rate_t;

void page_rates_done(map_t *rates) {
    size_t at = 0;
    for (void *rate; map_next(rates, &at, NULL, &rate);) free(rate);
    map_done(rates);
    *rates = (map_t){0};
}

// Keeps only the cgroups of this page.
static void add_rates(kubelet_page_t *p, int64_t now_ms, map_t *rates) {
    map_t kept = {0};
    for (size_t i = 0; i < p->parts.len; i++) {
        node_part_t *part = &p->parts.at[i];
        if (!part->use) continue;
        cgroup_rate_t *rate = map_remove(rates, part->cgroup);
        int64_t cpu_ns = part->use->cpu_ns;
        if (!rate) *(rate = NEW(cgroup_rate_t)) = (cgroup_rate_t){now_ms, cpu_ns, -1};
        int64_t window_ms = now_ms - rate->at_ms;
        if (window_ms >= RATE_WINDOW_MIN_MS)
            *rate = (cgroup_rate_t){now_ms, cpu_ns, (cpu_ns - rate->cpu_ns) / window_ms * 1000};
        part->has_rate = rate->nano_cores >= 0;
        part->nano_cores = rate->nano_cores;
        free(map_put(&kept, part->cgroup, rate));
    }
    page_rates_done(rates);
    *rates = kept;
}

// ---- the steps ----------------------------------------------------------------------------------
void page_count_all(actor_t *me, kubelet_page_t *p) { kubelet_list_ready_sandboxes(me, p->tag); }

void page_on_sandboxes(actor_t *me, kubelet_page_t *p, const Cri__ListPodSandboxResponse *list) {
    p->sandboxes = msg_dup(&p->arena, &list->base);
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
                        p->tag);
}

void page_on_containers(actor_t *me, kubelet_page_t *p, const Cri__ListContainersResponse *list) {
    vec_push(&p->parts, ((node_part_t){PART_MACHINE, "/", "", "", "", "", "", ""}));
    if (p->def->count == page_summary) {
        const kubelet_t *self = actor_state(me);
        vec_push(&p->parts, ((node_part_t){.kind = PART_ALL_PODS,
                                           .cgroup = all_pods_cgroup(&self->args, &p->arena)}));
        vec_push(&p->parts, ((node_part_t){.kind = PART_TROUPE, .cgroup = CGROUP_OF_TROUPE}));
    }
    for (size_t i = 0; i < p->sandboxes->n_items; i++)
        add_pod_parts(actor_state(me), p, p->sandboxes->items[i], list);
    page_count_claims(me, p);
}

void page_count_claims(actor_t *me, kubelet_page_t *p) {
    const kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                               .n_cgroups = p->parts.len,
                               .cgroups = ARENA_ARRAY(arena, Node__CgroupRef *, p->parts.len + 1)};
    for (size_t i = 0; i < p->parts.len; i++) {
        node_part_kind_t kind = p->parts.at[i].kind;
        request.cgroups[i] = MSG_NEW(arena, Node__CgroupRef, node__cgroup_ref__descriptor);
        request.cgroups[i]->path = p->parts.at[i].cgroup;
        request.cgroups[i]->has_network = kind == PART_MACHINE || kind == PART_SANDBOX;
    }
    add_claims(me, p, &request);
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, p->tag);
}

void page_on_counts(actor_t *me, kubelet_page_t *p, const Node__HostCountReply *reply, map_t *rates,
                    const node_disks_t *disks) {
    const kubelet_t *self = actor_state(me);
    for (size_t i = 0; i < p->parts.len && i < reply->n_cgroups; i++)
        if (reply->cgroups[i]->is_found) p->parts.at[i].use = reply->cgroups[i];
    for (size_t i = 0; i < p->claims.len && i < reply->n_volumes; i++)
        if (reply->volumes[i]->bytes) p->claims.at[i].use = reply->volumes[i];
    if (p->def->count == page_summary) add_rates(p, actor_now_ms(me), rates);
    const node_counts_t counts = {.node = actor_name(me),
                                  .facts = &self->facts,
                                  .now_ms = actor_wall_ms(me),
                                  .disk_used = reply->disk_used,
                                  .disk_available = reply->disk_available,
                                  .disk_bytes = reply->disk_bytes,
                                  .inodes_free = reply->inodes_free,
                                  .inodes = reply->inodes,
                                  .parts = p->parts.at,
                                  .parts_len = p->parts.len,
                                  .claims = p->claims.at,
                                  .claims_len = p->claims.len,
                                  .disks = *disks,
                                  .pids_max = reply->pids_max,
                                  .pids_used = reply->pids_used,
                                  .runs_containerd = is_empty(self->args.socket)};
    text_t body = TEXT_HEAP;
    if (p->def->write) p->def->write(me, &body);
    p->def->count(&counts, &body);
    page_answer(me, p, 200, p->def->content_type, &body);
    text_done(&body);
}
