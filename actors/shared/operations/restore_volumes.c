// restore_volumes - fetches the volumes that are missing on their nodes, as after the loss of a
// disk. Pure.
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/restore/newer_data.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/print/table.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum {
    POLL_MS = 1000,
    RECONNECT_MS =
        20 * 1000, // nodes connect after the restart of their master, but not all at once
    RETRY_MS = 10 * 1000,
    EXAMINE_MS = 20 * 1000,
    MESSAGE_BYTES_MAX = 700,
};

static covered_volumes_t covered(const operation_plan_t *p) {
    return volume_coverage_of(p->arena, (ProtobufCMessage *const *)p->cluster->volumes.at,
                              p->cluster->volumes.len,
                              (ProtobufCMessage *const *)p->cluster->claims.at,
                              p->cluster->claims.len);
}

static int by_claim(const void *a, const void *b) {
    return strcmp(((const covered_volume_t *)a)->claim, ((const covered_volume_t *)b)->claim);
}

// A folder comes before those inside it, since their fetch would create it empty.
static covered_volumes_t joined_folders(const operation_plan_t *p) {
    const covered_volumes_t all = covered(p);
    covered_volumes_t folders = {.at = all.at};
    for (size_t i = 0; i < all.len; i++)
        if (all.at[i].is_wanted && joined_folder_of(all.at[i].volume))
            folders.at[folders.len++] = all.at[i];
    qsort(folders.at, folders.len, sizeof *folders.at, by_claim);
    return folders;
}

void restore_volumes_choose(operation_plan_t *p) {
    const covered_volumes_t all = covered(p);
    for (const covered_volume_t *v = all.at; v < all.at + all.len; v++)
        if (volume_local_folder(v->volume))
            (void)plan_add_volume(p, v->volume->metadata->name, v->claim);
    const covered_volumes_t folders = joined_folders(p);
    for (const covered_volume_t *v = folders.at; v < folders.at + folders.len; v++)
        (void)plan_add_volume(p, v->volume->metadata->name, v->claim);
}

// Returns NULL if the volume is gone, or has gone to another claim.
static const covered_volume_t *find_covered(covered_volumes_t all,
                                            const Operations__OperationVolume *v) {
    for (const covered_volume_t *c = all.at; c < all.at + all.len; c++)
        if (streq(c->volume->metadata->name, v->name) && streq(c->claim, v->claim)) return c;
    return NULL;
}

static step_key_t step_of(const Operations__OperationVolume *v) {
    return STEP_KEY(STEP_ID_FETCH_VOLUME, v->claim, v->name);
}

static bool end_volume(operation_plan_t *p, Operations__OperationVolume *v, const char *state,
                       const char *message) {
    v->state = state;
    v->message = problem_escape(p->arena, PLAN_TEXT(p, "%.*s", MESSAGE_BYTES_MAX, message));
    plan_drop(p, plan_find(p, step_of(v)));
    return true;
}

// Returns the node of a replicated volume that has its copy, or does not answer. NULL: there is
// none.
static const char *find_holder(const newer_data_t *newer, const covered_volume_t *v,
                               const verdict_t *verdict) {
    const char *const nodes[] = {verdict->primary.node, verdict->second.node};
    for (size_t i = 0; i < LENGTH_OF(nodes); i++)
        if (newer_data_has_folder(newer, nodes[i], v) || newer_data_is_silent(newer, nodes[i]))
            return nodes[i];
    return NULL;
}

static void choose_if_lacking(operation_plan_t *p, const newer_data_t *newer,
                              const covered_volume_t *v, const char *name) {
    const Core__Node *node =
        local_volume_node(v->volume, p->cluster->nodes.at, p->cluster->nodes.len);
    verdict_t verdict;
    const bool is_replicated = volume_is_replicated(v->volume);
    const bool belongs =
        is_replicated ? verdict_of(p->arena, v->volume, &verdict) && verdict_copy_on(&verdict, name)
                      : node && streq(node->metadata->name, name);
    if (!volume_local_folder(v->volume) || !belongs || newer_data_has_folder(newer, name, v))
        return;
    const char *holder = is_replicated ? find_holder(newer, v, &verdict) : NULL;
    Operations__OperationVolume *added = plan_add_volume(p, v->volume->metadata->name, v->claim);
    if (holder)
        (void)end_volume(p, added, OPERATION_SUCCEEDED,
                         PLAN_TEXT(p, "is not fetched, since its other copy is on %s", holder));
}

// Returns a Restore of all missing volumes that has yet to fetch one of this node, or NULL. It may
// have chosen an older backup.
static const operation_t *find_waiting_restore(const operation_plan_t *p, const char *node) {
    for (size_t i = 0; i < p->view->operations.len; i++) {
        const operation_t *op = (const operation_t *)p->view->operations.at[i];
        if (op->base.descriptor != restore_kind.type || operation_has_ended(op)) continue;
        const Operations__RestoreSpec *spec = ((const Operations__Restore *)op)->spec;
        const Operations__OperationStatus *status = operation_status(op);
        for (size_t k = 0; spec && is_empty(spec->volumesof) && k < status->n_volumes; k++)
            if (streq(status->volumes[k]->state, OPERATION_RUNNING) &&
                streq(or_empty(status->volumes[k]->node), node))
                return op;
    }
    return NULL;
}

// After an error the folder counts as missing, so that its fetch reports the cause.
static covered_volumes_t find_lacking_folders(const operation_plan_t *p, const char *node) {
    const covered_volumes_t all = joined_folders(p);
    covered_volumes_t lacking = {.at = all.at};
    for (size_t i = 0; i < all.len; i++) {
        const Steps__Report *report;
        if (joined_folder_is_on(all.at[i].claim, node) &&
            (restore_ask_node(restore_client_at(p, NULL),
                              local_volume_examine_step(p->arena, all.at[i].claim), EXAMINE_MS,
                              &report, NULL) ||
             !STEP_RESULT(report->result, measure).hasfolder))
            lacking.at[lacking.len++] = all.at[i];
    }
    return lacking;
}

bool restore_volumes_choose_of_node(operation_plan_t *p) {
    const char *name = restore_spec(p)->volumesof;
    CLEANUP(newer_data_done) newer_data_t newer = {0};
    if (p->status->n_volumes) return true;
    if (!object_list_find(p->cluster->nodes, "", name))
        return plan_fail(p, "there is no node %s", name);
    if (!cluster_ready_node(p->cluster, name))
        return plan_wait(p, OPERATION_WAIT_NODE, PLAN_TEXT(p, "node %s", name));
    const operation_t *earlier = find_waiting_restore(p, name);
    if (earlier) return plan_wait(p, OPERATION_WAIT_OPERATION, operation_name(p->arena, earlier));
    newer_data_init(&newer, restore_client_at(p, NULL), p->cluster->nodes.at,
                    p->cluster->nodes.len);
    const covered_volumes_t folders = find_lacking_folders(p, name);
    if (p->view->client->wanted_len) return false;
    if (newer_data_is_silent(&newer, name))
        return plan_fail(p, "node %s does not list its volumes", name);
    const covered_volumes_t all = covered(p);
    for (const covered_volume_t *v = all.at; v < all.at + all.len; v++)
        choose_if_lacking(p, &newer, v, name);
    for (const covered_volume_t *v = folders.at; v < folders.at + folders.len; v++)
        (void)plan_add_volume(p, v->volume->metadata->name, v->claim);
    return true;
}

// Returns false while nodes are asked. A volume that may have newer data elsewhere fails.
static bool check_newer(operation_plan_t *p, Operations__OperationVolume *v,
                        const covered_volume_t *own, covered_volumes_t all) {
    const int64_t now_ms = p->view->now_wall_ms;
    const int64_t age_ms = now_ms - time_wall_ms(p->status->starttime);
    CLEANUP(newer_data_done) newer_data_t newer;
    char now[TIME_TEXT_MAX];
    newer_data_init(&newer, restore_client_at(p, NULL), p->cluster->nodes.at,
                    p->cluster->nodes.len);
    if (p->view->client->wanted_len) return false;
    if (newer.silent.len && age_ms >= 0 && age_ms < RECONNECT_MS) return plan_poll(p, POLL_MS);
    const char *advice = newer_data_advise(&newer, p->arena, own, v->node, all);
    if (advice)
        return end_volume(p, v, OPERATION_FAILED,
                          PLAN_TEXT(p, "%s. To fetch the copy, add --before %s", advice,
                                    rfc3339_of_ms(now_ms, now)));
    v->message =
        !newer.silent.len
            ? NULL
            : PLAN_TEXT(p, "if it has moved since, a node that does not answer has newer data:%s",
                        newer.silent.at);
    return true;
}

static bool end_fetched(operation_plan_t *p, Operations__OperationVolume *v,
                        const covered_volume_t *own, Operations__FetchResult result) {
    text_t text = {.arena = p->arena};
    char time[TIME_TEXT_MAX];
    if (result.keptfolder) {
        v->reason = OPERATION_FOLDER_KEPT;
        return end_volume(p, v, OPERATION_SUCCEEDED,
                          PLAN_TEXT(p, "%s has its folder, which stays", v->node));
    }
    (void)rfc3339_of_ms(result.timemillis, time);
    if (own->is_wanted &&
        restore_patch(restore_client_at(p, NULL), &persistentvolume_kind, "", v->name,
                      json_printf(p->arena,
                                  "{'metadata':{'annotations':{'" RESTORED_TIME_KEY "':'%s'}}}",
                                  time),
                      NULL) == RESTORE_PENDING)
        return false;
    if (own->is_wanted)
        text_addf(&text, "restored on %s, as of %s (%s old)", v->node, time,
                  human_duration(p->arena, p->view->now_wall_ms - result.timemillis));
    else
        text_add(&text, "starts empty, since it has opted out of backups");
    if (volume_is_replicated(own->volume))
        text_addf(&text,
                  "; if `troupe status` still names it, type `sudo troupe volume promote %s %s`",
                  v->claim, v->node);
    if (!is_empty(v->message)) text_addf(&text, "; %s", v->message);
    return end_volume(p, v, OPERATION_SUCCEEDED, text.at);
}

// The fetch of a folder would create the one around it, which then would no longer be missing.
static const Operations__OperationVolume *find_failed_around(const operation_plan_t *p,
                                                             const char *folder) {
    PLAN_EACH_VOLUME(p, v)
    if (streq(v->state, OPERATION_FAILED) && host_data_is_within(folder, v->claim)) return v;
    return NULL;
}

// Returns true when the attempt is over. `group` is 1 for the volumes of a node that was not
// reached.
static bool fetch(operation_plan_t *p, Operations__OperationVolume *v, covered_volumes_t all) {
    const covered_volume_t *own = find_covered(all, v);
    if (!own) return end_volume(p, v, OPERATION_SUCCEEDED, "needs no data: its volume is gone");
    const bool is_joined = joined_folder_of(own->volume);
    const Operations__OperationVolume *around = is_joined ? find_failed_around(p, v->claim) : NULL;
    if (around)
        return end_volume(p, v, OPERATION_FAILED, PLAN_TEXT(p, "it needs %s first", around->claim));
    if (!plan_find(p, step_of(v)) && !restore_spec(p)->before && !is_joined) {
        if (!check_newer(p, v, own, all)) return false;
        if (!streq(v->state, OPERATION_RUNNING)) return true;
    }
    Steps__Step *request = plan_node_step(p, or_empty(v->node),
                                          is_joined ? STEPS__STEP__ACTION__FETCH_FOLDER
                                                    : STEPS__STEP__ACTION__FETCH_VOLUME);
    Steps__Volume *added = local_volume_add_to_step(p->arena, request, own->volume);
    if (is_joined) volume_writers_add_to(p->arena, p->cluster, added);
    request->fetch = restore_fetch(p);
    request->fetch->is_empty = !own->is_wanted && !is_joined;
    const Operations__OperationStep *step =
        restore_try_on_node(p, step_of(v), request,
                            cluster_ready_node(p->cluster, v->node) ? RECONNECT_MS : 1);
    if (!step) return false;
    if (step_has_succeeded(step))
        return end_fetched(p, v, own, STEP_RESULT(step_result(step), fetch));
    if (!step_was_unreachable(step))
        return end_volume(p, v, OPERATION_FAILED, or_empty(step->message));
    PLAN_EACH_VOLUME(p, other)
    if (streq(or_empty(other->node), or_empty(v->node))) other->has_group = other->group = 1;
    plan_drop(p, plan_find(p, step_of(v)));
    return true;
}

// Returns the volume whose step has begun, or else the next one on a Ready node, or NULL.
static Operations__OperationVolume *choose_next(const operation_plan_t *p, covered_volumes_t all,
                                                const Operations__OperationVolume **ret_waiting) {
    Operations__OperationVolume *next = NULL;
    PLAN_EACH_VOLUME(p, v) {
        if (!streq(v->state, OPERATION_RUNNING)) continue;
        const covered_volume_t *own = find_covered(all, v);
        if (!own || plan_find(p, step_of(v))) return v;
        const Core__Node *node =
            local_volume_node(own->volume, p->cluster->nodes.at, p->cluster->nodes.len);
        v->node = node ? node->metadata->name : NULL;
        if (!*ret_waiting) *ret_waiting = v;
        if (node && cluster_ready_node(p->cluster, v->node) && (!next || v->group < next->group))
            next = v;
    }
    return next;
}

bool restore_volumes_fetch(operation_plan_t *p) {
    const covered_volumes_t all = covered(p);
    size_t failed = 0;
    for (;;) {
        const Operations__OperationVolume *waiting = NULL;
        Operations__OperationVolume *v = choose_next(p, all, &waiting);
        // Other operations get the lock between two attempts.
        if (v && v->group && !plan_find(p, step_of(v)) && p->quiet_ms >= RETRY_MS)
            PLAN_EACH_VOLUME(p, other) other->has_group = other->group = 0;
        if (v && (!v->group || !waiting || plan_find(p, step_of(v)))) {
            if (!fetch(p, v, all)) return false;
        } else if (waiting) {
            return plan_wait(p, OPERATION_WAIT_VOLUME_NODE,
                             is_empty(waiting->node)
                                 ? PLAN_TEXT(p, "the deleted node of %s", waiting->claim)
                                 : PLAN_TEXT(p, "node %s, which has %s", waiting->node,
                                             waiting->claim));
        } else {
            break;
        }
    }
    PLAN_EACH_VOLUME(p, v) failed += streq(v->state, OPERATION_FAILED);
    return !failed || plan_fail(p, "volumes that are not restored: %zu", failed);
}
