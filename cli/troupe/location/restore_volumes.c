// restore_volumes - fetches the volumes that are missing on their nodes, as after the loss of a
// disk.
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/location/location_restore.h"
#include "cli/troupe/restic/volume_steps.h"
#include "cli/troupe/volume/volume_action.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include "runtime/format/rfc3339.h"
#include "runtime/retry/wait.h"

enum { POLL_MS = 1000, CONNECT_MS = 60 * 1000 };

// Returns the answer to VOLUME_LIST, or "" if the node gives none. `known` has those by node.
static const char *folders_on(const location_t *l, map_t *known, const Core__Node *node) {
    const char *name = node->metadata->name, *answer = map_get(known, name);
    if (answer || !node_is_ready(node->status)) return or_empty(answer);
    node_t *request = node_new(l->arena, NODE_MAP);
    why_t why;
    node_put(l->arena, request, "action", node_str(l->arena, VOLUME_LIST));
    if (location_call(l, name, VOLUME_ACTION_STEP, request, &answer, &why)) answer = "";
    map_put(known, name, (void *)answer);
    return answer;
}

// A volume that has moved after the backup has newer data on another node than in its copy.
static err_t check_not_moved(const location_t *l, const covered_volume_t *v, const Core__Node *own,
                             const admin_list_t *nodes, map_t *known, why_t *why) {
    const char *folder = arena_printf(l->arena, "/%s/", volume_local_folder(v->volume));
    char now[TIME_TEXT_MAX];
    if (strstr(folders_on(l, known, own), folder)) return ERR_OK;
    for (size_t i = 0; i < nodes->len; i++) {
        const Core__Node *node = (const Core__Node *)nodes->at[i];
        if (!strstr(folders_on(l, known, node), folder)) continue;
        return why_set(why, ERR_CONFLICT,
                       "%1$s has its folder, which may be newer than its copy. To use it, type "
                       "`sudo troupe volume move %2$s %1$s`. To fetch the copy, add --before %3$s",
                       node->metadata->name, v->claim, rfc3339_of_ms(clock_wall_ms(), now));
    }
    return ERR_OK;
}

// ERR_UNAVAILABLE: its node cannot be reached yet.
static err_t fetch(const location_t *l, const location_order_t *order, const covered_volume_t *v,
                   const Core__Node *node, why_t *why) {
    node_t *request = location_request(l);
    const char *answer;
    if (!node || !node_is_ready(node->status))
        return why_set(why, ERR_UNAVAILABLE, "it is not Ready");
    node_put(l->arena, request, "volume", location_volume(l, v->volume, v->claim));
    location_put_number(l, request, "isEmpty", !v->is_wanted);
    location_put_number(l, request, "beforeMs", order->before_ms);
    err_t err = location_call(l, node->metadata->name, VOLUME_FETCH_STEP, request, &answer, why);
    if (err) return err == ERR_INVALID ? err : ERR_UNAVAILABLE;
    if (streq(answer, VOLUME_PRESENT))
        printf("%s: %s has its folder, which stays\n", v->claim, node->metadata->name);
    else if (!v->is_wanted)
        printf("%s: starts empty, since it has opted out of backups\n", v->claim);
    else
        printf("%s: restored on %s, as of %s\n", v->claim, node->metadata->name, answer);
    return ERR_OK;
}

// Leaves the volumes in `left` whose node must be waited for. `ret_cause` is that of the first.
static size_t fetch_all(const location_t *l, const location_order_t *order,
                        const admin_list_t *nodes, covered_volumes_t *left, why_t *ret_cause) {
    CLEANUP(map_done) map_t folders = {0};
    size_t failed = 0, len = left->len;
    left->len = 0;
    for (const covered_volume_t *v = left->at; v < left->at + len; v++) {
        const Core__Node *node = location_node_of(v->volume, nodes);
        why_t why;
        if (!volume_local_folder(v->volume)) continue;
        bool may_fetch = node && node_is_ready(node->status);
        err_t err = may_fetch && !order->has_time
                        ? check_not_moved(l, v, node, nodes, &folders, &why)
                        : ERR_OK;
        if (!err) err = fetch(l, order, v, node, &why);
        if (err == ERR_UNAVAILABLE && !left->len) *ret_cause = why;
        if (err == ERR_UNAVAILABLE) left->at[left->len++] = *v;
        if (!err || err == ERR_UNAVAILABLE) continue;
        printf("%s: FAILED: %s\n", v->claim, why.text);
        failed++;
    }
    return failed;
}

static void print_wait(const location_order_t *order, const covered_volume_t *v,
                       const admin_list_t *nodes, const char *cause) {
    const Core__Node *node = location_node_of(v->volume, nodes);
    if (node)
        printf("\nWaiting for node %1$s, which has %2$s (%3$s). If that machine is lost, type "
               "`troupectl "
               "delete "
               "machine %1$s`,\nand let an empty one join with --node %1$s.\n",
               node->metadata->name, v->claim, cause);
    else
        printf("\nWaiting for the deleted node of %s; `troupectl describe pv %s` has its name.\n",
               v->claim, v->volume->metadata->name);
    printf("You may end this, and later type: sudo troupe restore --volumes%s\n", order->repeat);
}

err_t location_restore_volumes(const location_t *l, const location_order_t *order, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    covered_volumes_t left = {0};
    size_t failed = 0, told = 0;
    err_t err = admin_connect(l->vars, CONNECT_MS, &client, why);
    if (!err) err = volume_coverage_list(client, l->arena, &left, why);
    if (!err && order->ops->dry_run)
        return store_confirm(order->ops,
                             "Volumes that are missing on their nodes would be fetched.", why);
    while (!err && left.len) {
        CLEANUP(arena_done) arena_t round = {0};
        admin_list_t nodes;
        why_t cause = {0};
        err = admin_list(client, &round, &node_kind, NULL, "", &nodes, why);
        if (!err) failed += fetch_all(l, order, &nodes, &left, &cause);
        if (!err && left.len && left.len != told) print_wait(order, left.at, &nodes, cause.text);
        told = left.len;
        fflush(stdout);
        if (left.len) wait_for(POLL_MS);
    }
    if (err || !failed) return err;
    return why_set(why, ERR_IO,
                   "volumes that are not restored: %zu. Remove the cause, and type: sudo troupe "
                   "restore --volumes%s",
                   failed, order->repeat);
}
