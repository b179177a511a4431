#include "actors/shared/status/cluster_status.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/member_problems.h"
#include "actors/shared/status/node_problems.h"
#include "actors/shared/status/store_alarms.h"
#include "actors/shared/status/stuck_pods.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"

// ---- members ------------------------------------------------------------------------------------
bool status_member_is_up(const Store__StatusReply *store, const Store__PeerStatus *p) {
    return streq(p->member, or_empty(store->leader)) ||
           (p->last_heard_ms >= 0 && p->last_heard_ms < STATUS_LOST_MS);
}

static const char *other_with_role(const cluster_status_t *status, const char *role,
                                   const char *member) {
    for (size_t i = 0; i < status->links.others_len; i++) {
        const Store__StatusReply *other = status->links.others[i];
        if (streq(or_empty(other->role), role) && (!member || streq(other->member, member)))
            return other->member;
    }
    return NULL;
}

bool status_member_is_damaged(const cluster_status_t *status, const char *member) {
    return other_with_role(status, STORE_ROLE_DAMAGED, member) != NULL;
}

// It does not vote before a leader has added it.
const char *status_empty_member(const cluster_status_t *status) {
    return status->serving_master ? NULL : other_with_role(status, "joining", NULL);
}

size_t status_count_voters(const Store__StatusReply *store, bool only_up) {
    size_t count = 0;
    for (size_t i = 0; i < store->n_peers; i++)
        count += status_member_votes(store->peers[i]) &&
                 (!only_up || status_member_is_up(store, store->peers[i]));
    return count;
}

size_t status_may_fail(const Store__StatusReply *store) {
    size_t majority = status_count_voters(store, false) / 2 + 1;
    size_t up = status_count_voters(store, true);
    for (size_t i = 0; i < store->n_peers; i++) { // new objects need a majority that has room
        const Store__PeerStatus *p = store->peers[i];
        up -= p->is_full && status_member_votes(p) && status_member_is_up(store, p);
    }
    return up > majority ? up - majority : 0;
}

const char *status_idle_api_server(const cluster_status_t *status) {
    for (size_t i = 0; status->actors && i < status->actors->n_actors; i++) {
        const Actor__ActorInfo *a = status->actors->actors[i];
        if (has_prefix(a->address, "apiserver/") && streq(a->state, "running"))
            return strchr(a->address, '/') + 1;
    }
    return NULL;
}

const char *status_why_not_stop(arena_t *arena, const cluster_status_t *status) {
    const Store__StatusReply *store = status->store;
    if (is_empty(store->leader)) return "the store has no leader";
    for (size_t i = 0; i < store->n_peers; i++) {
        const Store__PeerStatus *p = store->peers[i];
        if (!status_member_is_up(store, p))
            return arena_printf(arena, "%s does not answer", p->member);
        if (!status_member_votes(p) || p->lag >= STATUS_BEHIND_ENTRIES)
            return arena_printf(arena, "%s is still catching up", p->member);
    }
    for (size_t i = 0; i <= status->links.others_len; i++) {
        const Store__StatusReply *of = i ? status->links.others[i - 1] : store;
        if (store_alarms_report_damage(of))
            return arena_printf(arena, "the store of %s is damaged; see `troupe status`",
                                of->member);
    }
    const char *idle = status_idle_api_server(status);
    if (idle) return arena_printf(arena, "the API server of %s does not serve", idle);
    if (problems_have(&status->own, PROBLEM_SOURCE_UNREADABLE, STATUS_SOURCE_ACTORS))
        return "the state of the API servers cannot be read";
    return status->links.missing.len ? "links between the masters are missing" : NULL;
}

// ---- nodes --------------------------------------------------------------------------------------
const Core__Node *status_ready_node(const ProtobufCMessage *const *nodes, size_t len,
                                    const char *name) {
    for (size_t i = 0; i < len; i++) {
        const Core__Node *node = (const Core__Node *)nodes[i];
        if (streq(node->metadata->name, name)) return node_is_ready(node->status) ? node : NULL;
    }
    return NULL;
}

static const char *kubelet_version(const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : NULL;
    return or_empty(info ? info->kubeletversion : NULL);
}

// The import has removed the version.
bool status_awaits_node(const cluster_status_t *status, const Core__Node *node) {
    return status->is_importing && !*kubelet_version(node);
}

const Store__StatusReply *status_witness(const cluster_status_t *status) {
    for (size_t i = 0; i < status->links.others_len; i++)
        if (streq(or_empty(status->links.others[i]->role), "witness"))
            return status->links.others[i];
    return NULL;
}

bool status_versions(arena_t *arena, const cluster_status_t *status, text_t *out) {
    const char **cells = ARENA_ARRAY(arena, const char *, 2 * (status->nodes_len + 2));
    size_t rows = status->nodes_len + 1;
    bool differ = false, awaits_node = false;
    cells[0] = "NODE", cells[1] = "VERSION";
    for (size_t i = 0; i < status->nodes_len; i++) {
        const Core__Node *node = (const Core__Node *)status->nodes[i];
        const char *version = strstr(kubelet_version(node), "troupe-");
        cells[2 * i + 2] = node->metadata->name;
        cells[2 * i + 3] = version ? problem_escape(arena, version + strlen("troupe-")) : "unknown";
        differ |= !streq(cells[2 * i + 3], cells[3]);
        awaits_node |= status_awaits_node(status, node);
    }
    const Store__StatusReply *witness = status->nodes_len ? status_witness(status) : NULL;
    if (witness) {
        cells[2 * rows] = problem_escape(arena, witness->member);
        cells[2 * rows + 1] = problem_escape(arena, witness->version);
        differ |= !streq(cells[2 * rows++ + 1], cells[3]);
    }
    table_print_cells(cells, rows, 2, NULL, out);
    return differ && !awaits_node;
}

// ---- problems -----------------------------------------------------------------------------------
static void find_versions(const cluster_status_t *s, problems_t *out) {
    if (!s->store || !status_versions(out->arena, s, &(text_t){.arena = out->arena})) return;
    const char *why_not = status_why_not_stop(out->arena, s);
    PROBLEMS_REPORT(out, PROBLEM_VERSIONS_DIFFER,
                    .next_step =
                        why_not ? arena_printf(out->arena, "Upgrade no master now: %s.", why_not)
                                : NULL);
}

static void find_api_ports(const cluster_status_t *s, problems_t *out) {
    text_t all = {.arena = out->arena};
    const char *first = NULL;
    bool differ = false;
    for (size_t i = 0; s->store && s->api_ports && i < s->store->n_peers; i++) {
        if (!s->api_ports[i]) continue;
        text_addf(&all, "%s%s %s", first ? ", " : "", s->store->peers[i]->member, s->api_ports[i]);
        if (!first) first = s->api_ports[i];
        differ |= !streq(first, s->api_ports[i]);
    }
    if (differ) PROBLEMS_REPORT(out, PROBLEM_API_PORTS_DIFFER, .value = text_str(&all));
}

// A gateway is ready as soon as it listens. Its node may have reported the same.
static void find_idle_servers(const cluster_status_t *s, problems_t *out) {
    const char *idle = status_idle_api_server(s);
    if (idle) PROBLEMS_REPORT(out, PROBLEM_API_SERVER_IDLE, .name = idle);
    for (size_t i = 0; s->actors && i < s->actors->n_actors; i++) {
        const Actor__ActorInfo *a = s->actors->actors[i];
        if (!has_prefix(a->address, "gateway/")) continue;
        const char *name = a->address + strlen("gateway/");
        if (streq(a->state, "running") && s->now_wall_ms - a->started_wall_ms > STATUS_LOST_MS &&
            !problems_have(out, PROBLEM_API_NOT_SERVED, name))
            PROBLEMS_REPORT(out, PROBLEM_API_NOT_SERVED, .name = name);
    }
}

// The VolumeMove of such a volume was removed by force.
static void find_left_moves(const cluster_status_t *s, problems_t *out) {
    for (size_t i = 0; i < s->volumes.len; i++) {
        const covered_volume_t *v = &s->volumes.at[i];
        const char *mark = object_annotation(&v->volume->base, ANNOTATION_MOVING);
        const char *to = mark && v->has_claim ? strchr(mark, ' ') : NULL;
        if (to && !operations_status_moves(s->operations, v->volume->metadata->name))
            PROBLEMS_REPORT(out, PROBLEM_CLAIM_MOVING, .name = v->claim,
                            .node = arena_strndup(out->arena, to + 1, strcspn(to + 1, " ")));
    }
}

// The conditions of this machine's node repeat some of the reader's own problems.
void status_find_problems(const cluster_status_t *s, problems_t *out) {
    problems_t of_volumes = {.arena = out->arena};
    problems_add_all(&of_volumes, &s->copies.problems);
    volume_coverage_find_problems(s->volumes, s->nodes, s->nodes_len, &of_volumes);
    backup_summary_find_problems(&s->repository, s->now_wall_ms, &of_volumes);
    find_left_moves(s, &of_volumes);
    operations_status_find_problems(s->operations, &of_volumes);
    stuck_pods_find(s->pods, s->pods_len, s->nodes, s->nodes_len, s->now_wall_ms, &of_volumes);
    const bool copies_explain =
        s->repository.problems.len || problems_have(&of_volumes, PROBLEM_COPY_FAILED, NULL);
    const bool copies_explain_backup = s->backup_lacks_copies && copies_explain;
    if (s->policy)
        backup_policy_status_find_problems(s->policy, copies_explain, s->now_wall_ms, &of_volumes);
    if (s->store) member_problems_find(s, out);
    for (size_t i = 0; i < s->own.len; i++)
        if (!copies_explain_backup ||
            !streq(s->own.at[i].id, problem_rows[PROBLEM_BACKUP_FAILED].id))
            problems_add(out, s->own.at[i]);
    for (size_t i = 0; i < s->nodes_len; i++)
        node_problems_find(s, (const Core__Node *)s->nodes[i], out);
    if (s->faults && s->faults->n_rules) PROBLEMS_REPORT(out, PROBLEM_FAULTS_INJECTED);
    node_problems_find_in_actors(s, out);
    find_idle_servers(s, out);
    find_versions(s, out);
    find_api_ports(s, out);
    problems_add_all(out, &of_volumes);
    if (s->is_importing) PROBLEMS_REPORT(out, PROBLEM_IMPORT_UNFINISHED);
}
