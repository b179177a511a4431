// restore_volumes - fetches the volumes that are missing on their nodes, as after the loss of a
// disk.
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/location/location_restore.h"
#include "cli/troupe/location/lost_node.h"
#include "cli/troupe/location/newer_data.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/clock.h"
#include "runtime/format/rfc3339.h"
#include "runtime/retry/wait.h"

enum { POLL_MS = 1000, CONNECT_MS = 60 * 1000, RECONNECT_MS = 20 * 1000 };

typedef struct {
    const location_t *location;
    const location_order_t *order;
    covered_volumes_t all;
    newer_data_t newer; // it is empty if the user has chosen a time
    int64_t patience_end_ms;
} volumes_restore_t;

// ERR_UNAVAILABLE: its node cannot be reached yet.
static err_t fetch(const volumes_restore_t *r, const covered_volume_t *v, const Core__Node *node,
                   why_t *why) {
    const location_t *l = r->location;
    const Steps__Report *report;
    char now[TIME_TEXT_MAX];
    if (!node || !node_is_ready(node->status))
        return why_set(why, ERR_UNAVAILABLE, "it is not Ready");
    const char *advice = newer_data_advise(&r->newer, l->arena, v, node->metadata->name, r->all);
    if (advice)
        return why_set(why, ERR_CONFLICT, "%s. To fetch the copy, add --before %s", advice,
                       rfc3339_of_ms(clock_wall_ms(), now));
    Steps__Step *step =
        location_fetch_step(l, node->metadata->name, v->volume, v->claim, r->order->before_ms);
    step->fetch->is_empty = !v->is_wanted;
    err_t err = location_call(l, step, &report, why);
    if (err) return err == ERR_INVALID ? err : ERR_UNAVAILABLE;
    if (report->result->present) {
        printf("%1$s: %2$s has its folder, which stays; `--only %1$s%3$s` replaces it\n", v->claim,
               node->metadata->name, r->order->repeat);
        return ERR_OK;
    }
    if (!v->is_wanted)
        printf("%s: starts empty, since it has opted out of backups\n", v->claim);
    else
        printf("%s: restored on %s, as of %s\n", v->claim, node->metadata->name,
               rfc3339_of_ms(report->result->timemillis, now));
    if (volume_is_replicated(v->volume))
        printf("%1$s: if `troupe status` still names it, type `sudo troupe volume promote %1$s "
               "%2$s`\n",
               v->claim, node->metadata->name);
    if (r->newer.silent.len)
        printf("%s: if it has moved since, a node that does not answer has newer data:%s\n",
               v->claim, r->newer.silent.at);
    return ERR_OK;
}

static bool can_fetch_any(covered_volumes_t left, const admin_list_t *nodes) {
    for (const covered_volume_t *v = left.at; v < left.at + left.len; v++) {
        const Core__Node *node = location_node_of(v->volume, nodes);
        if (volume_local_folder(v->volume) && node && node_is_ready(node->status)) return true;
    }
    return false;
}

// Nodes that run connect within seconds after the restart of their master, but not all at once.
static void ask_nodes(volumes_restore_t *r, client_t *client, arena_t *arena, admin_list_t *nodes) {
    for (;;) {
        newer_data_init(&r->newer, r->location, nodes);
        if (!r->newer.silent.len || !wait_until(r->patience_end_ms, POLL_MS)) return;
        admin_list_t now;
        if (admin_list(client, arena, &node_kind, NULL, "", &now, NULL)) return;
        *nodes = now;
        newer_data_done(&r->newer);
    }
}

// Leaves the volumes in `left` whose node must be waited for. `ret_cause` is that of the first.
static size_t fetch_all(volumes_restore_t *r, const admin_list_t *nodes, covered_volumes_t *left,
                        why_t *ret_cause) {
    size_t failed = 0, len = left->len;
    left->len = 0;
    for (const covered_volume_t *v = left->at; v < left->at + len; v++) {
        const Core__Node *node = location_node_of(v->volume, nodes);
        why_t why;
        if (!volume_local_folder(v->volume)) continue;
        err_t err = fetch(r, v, node, &why);
        if (err == ERR_UNAVAILABLE && !left->len) *ret_cause = why;
        if (err == ERR_UNAVAILABLE) left->at[left->len++] = *v;
        if (!err || err == ERR_UNAVAILABLE) continue;
        printf("%s: FAILED: %s\n", v->claim, why.text);
        failed++;
    }
    newer_data_done(&r->newer);
    return failed;
}

static void print_wait(const volumes_restore_t *r, const covered_volume_t *v,
                       const admin_list_t *nodes, const char *cause) {
    const Core__Node *node = location_node_of(v->volume, nodes);
    if (node && streq(node->metadata->name, or_empty(r->location->vars->node)))
        printf("\nWaiting for this machine's node, which has %s (%s).\n", v->claim, cause);
    else if (node)
        printf("\nWaiting for node %1$s, which has %2$s (%3$s). If that machine is lost, type "
               "`troupectl delete machine %1$s`,\nand let an empty one join with %4$s.\n",
               node->metadata->name, v->claim, cause,
               lost_node_join_flags(r->location->arena, node));
    else
        printf("\nWaiting for the deleted node of %s; `troupectl describe pv %s` has its name.\n",
               v->claim, v->volume->metadata->name);
    printf("You may end this, and later type: sudo troupe restore --volumes%s\n", r->order->repeat);
}

// Right after a restore, lost nodes may still be Ready. So all but this one are named.
static void advise_on_lost_nodes(client_t *client, arena_t *arena, const admin_list_t *nodes,
                                 const char *own) {
    admin_list_t pods = {0};
    text_t advice = {.arena = arena};
    (void)!admin_list(client, arena, &pod_kind, NULL, "", &pods, NULL);
    for (size_t i = 0; i < nodes->len; i++)
        if (!streq(object_meta_read(nodes->at[i])->name, own))
            lost_node_advise(&advice, (const Core__Node *)nodes->at[i], &pods);
    (void)fputs(text_str(&advice), stdout);
}

err_t location_restore_volumes(const location_t *l, const location_order_t *order, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    covered_volumes_t left = {0};
    size_t failed = 0, told = 0;
    err_t err = admin_connect(l->vars, CONNECT_MS, &client, why);
    if (!err) err = volume_coverage_list(client, l->arena, &left, why);
    volumes_restore_t r = {.location = l,
                           .order = order,
                           .all = left,
                           .patience_end_ms = clock_monotonic_ms() + RECONNECT_MS};
    if (left.len) left.at = arena_dup(l->arena, left.at, left.len * sizeof *left.at);
    if (!err && order->ops->dry_run)
        return store_confirm(order->ops,
                             "Volumes that are missing on their nodes would be fetched.", why);
    while (!err && left.len) {
        CLEANUP(arena_done) arena_t round = {0};
        admin_list_t nodes;
        why_t cause = {0};
        err = admin_list(client, &round, &node_kind, NULL, "", &nodes, why);
        if (!err && !order->has_time && can_fetch_any(left, &nodes))
            ask_nodes(&r, client, &round, &nodes);
        if (!err) failed += fetch_all(&r, &nodes, &left, &cause);
        if (!err && left.len && left.len != told) print_wait(&r, left.at, &nodes, cause.text);
        if (!err && left.len && !told)
            advise_on_lost_nodes(client, &round, &nodes, or_empty(l->vars->node));
        told = left.len;
        fflush(stdout);
        if (left.len) wait_for(POLL_MS);
    }
    if (err || !failed) return err;
    return why_set(
        why, ERR_IO,
        "volumes that are not restored: %zu. Remove the cause, and type: sudo troupe "
        "restore --volumes%s\nFor a claim that was undeleted since its last copy: sudo troupe "
        "restore --only NAMESPACE/CLAIM",
        failed, order->repeat);
}
