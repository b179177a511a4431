#include "actors/shared/operations/backup_groups.h"
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/local_volume.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/map.h"

enum { HOUR_MS = 60 * 60 * 1000, BACKUP_MS = 24 * HOUR_MS };

typedef struct grouped_volume {
    const Core__PersistentVolume *volume;
    const Core__Node *node;
    struct grouped_volume *joined; // another one of its group; NULL: it stands for the group
    int32_t tried_in;              // the number of its group in the status, or 0
    bool is_due;                   // set in the volume that stands for the group
} grouped_volume_t;

typedef struct {
    const operation_view_t *view;
    backup_scope_t scope;
    grouped_volume_t *at;
    size_t len;
    grouped_volume_t **folders; // the joined folders among them
    size_t folders_len;
    map_t by_name, by_claim;
} grouping_t;

static void index_claims(const operation_view_t *view, map_t *by_uid) {
    for (size_t i = 0; i < view->cluster.claims.len; i++)
        map_put(by_uid, object_meta_read(view->cluster.claims.at[i])->uid,
                (void *)view->cluster.claims.at[i]);
}

static const Core__PersistentVolumeClaim *claim_of(const map_t *by_uid,
                                                   const Core__PersistentVolume *volume) {
    return volume->spec->claimref ? map_get(by_uid, or_empty(volume->spec->claimref->uid)) : NULL;
}

const Core__PersistentVolume *backup_groups_next_choice(const operation_view_t *view, size_t *at) {
    CLEANUP(map_done) map_t claims = {0};
    index_claims(view, &claims);
    while (*at < view->cluster.volumes.len) {
        const Core__PersistentVolume *volume = (const void *)view->cluster.volumes.at[(*at)++];
        const Core__PersistentVolumeClaim *claim = claim_of(&claims, volume);
        if (claim && volume_local_folder(volume) && local_volume_has_data(volume) &&
            !local_volume_is_excluded(volume) &&
            local_volume_opts_out(&volume->base) != local_volume_opts_out(&claim->base))
            return volume;
    }
    return NULL;
}

static const Core__Node *node_of(const operation_view_t *view,
                                 const Core__PersistentVolume *volume) {
    const cluster_objects_t *cluster = &view->cluster;
    if (!local_volume_is_mounted_by_driver(volume))
        return local_volume_node(volume, cluster->nodes.at, cluster->nodes.len);
    const Core__Pod *pod =
        volume_writers_find_running(view->arena, cluster, local_volume_claim(view->arena, volume));
    return pod ? cluster_ready_node(cluster, pod->spec->nodename) : nullptr;
}

static void add_volumes(grouping_t *g) {
    const cluster_objects_t *cluster = &g->view->cluster;
    CLEANUP(map_done) map_t claims = {0};
    index_claims(g->view, &claims);
    g->at = ARENA_ARRAY(g->view->arena, grouped_volume_t, cluster->volumes.len + 1);
    g->folders = ARENA_ARRAY(g->view->arena, grouped_volume_t *, cluster->volumes.len + 1);
    for (size_t i = 0; i < cluster->volumes.len; i++) {
        const Core__PersistentVolume *volume = (const void *)cluster->volumes.at[i];
        const Core__PersistentVolumeClaim *claim = claim_of(&claims, volume);
        if (!local_volume_repository(volume) || !local_volume_wants_backup(volume, claim) ||
            time_wall_ms(volume->metadata->creationtimestamp) > g->scope.file_wall_ms)
            continue;
        grouped_volume_t *v = &g->at[g->len++];
        *v = (grouped_volume_t){.volume = volume, .node = node_of(g->view, volume)};
        if (joined_folder_of(volume)) g->folders[g->folders_len++] = v;
        map_put(&g->by_name, volume->metadata->name, v);
        if (claim) map_put(&g->by_claim, local_volume_claim(g->view->arena, volume), v);
    }
}

static grouped_volume_t *group_of(grouped_volume_t *v) {
    while (v && v->joined) v = v->joined;
    return v;
}

// An earlier pod may have had claims that are on two nodes now.
static void join(grouped_volume_t *first, grouped_volume_t *other) {
    first = group_of(first);
    other = group_of(other);
    if (first && other && first != other && first->node == other->node) other->joined = first;
}

// Each pair is joined, since a driver's claim among them may be copied on another node.
static void join_claims(grouping_t *g, const Core__Pod *pod) {
    arena_t *arena = g->view->arena;
    grouped_volume_t **all =
        ARENA_ARRAY(arena, grouped_volume_t *, pod->spec->n_volumes + g->folders_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *claim = pod_claim_name(arena, pod, pod->spec->volumes[i]);
        if (claim)
            all[len++] = map_get(&g->by_claim,
                                 arena_printf(arena, "%s/%s", pod->metadata->namespace_, claim));
    }
    for (size_t i = 0; i < g->folders_len; i++)
        if (volume_writers_has(arena, &g->view->cluster, joined_folder_of(g->folders[i]->volume),
                               pod))
            all[len++] = g->folders[i];
    for (size_t i = 0; i < len; i++)
        for (size_t k = i + 1; k < len; k++) join(all[i], all[k]);
}

// A short pod may run between two copies, so CronJobs count, and pods that have ended since the
// start.
static void join_by_pods(grouping_t *g, int64_t start_wall_ms) {
    const cluster_objects_t *cluster = &g->view->cluster;
    for (size_t i = 0; i < cluster->cronjobs.len; i++) {
        const Batch__CronJob *job = (const Batch__CronJob *)cluster->cronjobs.at[i];
        join_claims(g, &(Core__Pod){.base.descriptor = &core__pod__descriptor,
                                    .metadata = job->metadata,
                                    .spec = job->spec->jobtemplate->spec->template_->spec});
    }
    for (size_t i = 0; i < cluster->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)cluster->pods.at[i];
        const bool is_recent = time_wall_ms(pod->metadata->creationtimestamp) >= start_wall_ms;
        if (!is_empty(pod->spec->nodename) && (is_recent || !pod_has_ended(pod)))
            join_claims(g, pod);
    }
}

static void join_by_status(grouping_t *g, const Operations__OperationStatus *status) {
    CLEANUP(imap_done) imap_t by_number = {0};
    for (size_t i = 0; i < status->n_volumes; i++) {
        grouped_volume_t *v = map_get(&g->by_name, or_empty(status->volumes[i]->name));
        if (!v) continue;
        v->tried_in = status->volumes[i]->group;
        join(imap_put(&by_number, (uint64_t)v->tried_in, v), v);
    }
}

// A time in the future is from a wrong clock.
static bool is_fresh(const grouping_t *g, const Core__PersistentVolume *volume) {
    const int64_t copied_ms = local_volume_copy_time_ms(volume);
    return g->scope.fresh_wall_ms && copied_ms > g->scope.fresh_wall_ms &&
           copied_ms <= g->view->now_wall_ms &&
           streq(or_empty(object_annotation(&volume->base, BACKUP_PLACE_KEY)), g->scope.repository);
}

static const char *namespace_of(const grouped_volume_t *v) {
    const Core__ObjectReference *claim = v->volume->spec->claimref;
    return or_empty(claim ? claim->namespace_ : nullptr);
}

// The lowest rank goes first. The fields are compared in this order.
typedef struct {
    bool is_away;      // its node is not Ready, and may return meanwhile
    bool has_failed;   // its last copy, which may have used all its time
    size_t turns;      // the volumes of its namespace that this backup has tried
    int64_t copied_ms; // 0: never
} copy_rank_t;

static bool is_lower(copy_rank_t a, copy_rank_t b) {
    if (a.is_away != b.is_away) return b.is_away;
    if (a.has_failed != b.has_failed) return b.has_failed;
    return a.turns != b.turns ? a.turns < b.turns : a.copied_ms < b.copied_ms;
}

static copy_rank_t rank_of(const grouped_volume_t *v, size_t turns) {
    return (copy_rank_t){.is_away = !v->node || !node_is_ready(v->node->status),
                         .has_failed = object_annotation(&v->volume->base, BACKUP_FAILURE_KEY),
                         .turns = turns,
                         .copied_ms = local_volume_copy_time_ms(v->volume)};
}

// Returns the counter of the volume's namespace.
static size_t *turns_of(const grouping_t *g, map_t *by_namespace, const grouped_volume_t *v) {
    size_t *turns = map_get(by_namespace, namespace_of(v));
    if (!turns)
        map_put(by_namespace, namespace_of(v), turns = ARENA_ARRAY(g->view->arena, size_t, 1));
    return turns;
}

static grouped_volume_t *choose(grouping_t *g) {
    CLEANUP(map_done) map_t turns = {0};
    grouped_volume_t *chosen = NULL;
    copy_rank_t lowest = {0};
    for (grouped_volume_t *v = g->at; v < g->at + g->len; v++) {
        grouped_volume_t *group = group_of(v);
        group->is_due |=
            v->tried_in != group->tried_in || (!v->tried_in && !is_fresh(g, v->volume));
        *turns_of(g, &turns, v) += v->tried_in != 0;
    }
    for (grouped_volume_t *v = g->at; v < g->at + g->len; v++) {
        if (!v->is_due) continue;
        const copy_rank_t rank = rank_of(v, *turns_of(g, &turns, v));
        if (chosen && !is_lower(rank, lowest)) continue;
        chosen = v;
        lowest = rank;
    }
    return chosen;
}

backup_group_t backup_groups_next(const operation_view_t *view,
                                  const Operations__OperationStatus *status, backup_scope_t scope) {
    grouping_t g = {.view = view, .scope = scope};
    add_volumes(&g);
    join_by_status(&g, status);
    join_by_pods(&g, time_wall_ms(status->starttime));
    const grouped_volume_t *chosen = choose(&g);
    backup_group_t group = {.at =
                                ARENA_ARRAY(view->arena, const Core__PersistentVolume *, g.len + 1),
                            .node = chosen ? chosen->node : NULL};
    for (grouped_volume_t *v = g.at; v < g.at + g.len; v++)
        if (group_of(v) == chosen) group.at[group.len++] = v->volume;
    map_done(&g.by_name);
    map_done(&g.by_claim);
    return group;
}

backup_group_t backup_groups_fresh(const operation_view_t *view,
                                   const Operations__OperationStatus *status,
                                   backup_scope_t scope) {
    grouping_t g = {.view = view, .scope = scope};
    add_volumes(&g);
    join_by_status(&g, status);
    backup_group_t fresh = {
        .at = ARENA_ARRAY(view->arena, const Core__PersistentVolume *, g.len + 1)};
    for (grouped_volume_t *v = g.at; v < g.at + g.len; v++)
        if (!v->tried_in && is_fresh(&g, v->volume)) fresh.at[fresh.len++] = v->volume;
    map_done(&g.by_name);
    map_done(&g.by_claim);
    return fresh;
}

static size_t count_waiting_namespaces(const operation_view_t *view,
                                       const Operations__OperationStatus *status,
                                       backup_scope_t scope, const char *except) {
    CLEANUP(map_done) map_t seen = {0};
    grouping_t g = {.view = view, .scope = scope};
    size_t count = 0;
    add_volumes(&g);
    join_by_status(&g, status);
    for (grouped_volume_t *v = g.at; v < g.at + g.len; v++)
        if (!v->tried_in && !streq(namespace_of(v), except) && !is_fresh(&g, v->volume))
            count += !map_put(&seen, namespace_of(v), v);
    map_done(&g.by_name);
    map_done(&g.by_claim);
    return count;
}

// The day may be over through no fault of this namespace, as after a wait or a jump of the clock.
int64_t backup_groups_share_ms(const operation_view_t *view,
                               const Operations__OperationStatus *status, backup_scope_t scope,
                               const char *claim) {
    const size_t ns_len = strcspn(claim, "/");
    const int64_t used_ms = view->now_wall_ms - time_wall_ms(status->starttime);
    const size_t others =
        count_waiting_namespaces(view, status, scope, arena_strndup(view->arena, claim, ns_len));
    const int64_t share_ms = (BACKUP_MS - (used_ms > 0 ? used_ms : 0)) / (int64_t)(others + 1);
    int64_t failed = 0;
    for (size_t i = 0; i < status->n_volumes; i++)
        failed += streq(or_empty(status->volumes[i]->state), OPERATION_FAILED) &&
                  !strncmp(or_empty(status->volumes[i]->claim), claim, ns_len + 1);
    const int64_t least_ms = HOUR_MS / (failed + 1);
    return share_ms > least_ms ? share_ms : least_ms;
}
