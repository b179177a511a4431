// move_copies - moves replicated volumes. The cluster does the work; this asks for it, and waits.
//
//     the new node gets the second copy ─► it is current ─► the pods are deleted ─► it takes over
#include "cli/troupe/move/move_state.h"
#include "cli/troupe/upgrade/upgrade_call.h"
#include "cli/troupe/volume/volume_action.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/replicas/verdict_text.h"
#include "runtime/base/clock.h"
#include "runtime/client/api_client.h"
#include "runtime/retry/wait.h"

enum { POLL_MS = 250, STALL_MS = 2 * 60 * 1000, SYNC_STALL_MS = 60 * 60 * 1000 };

// Returns true when the goal is reached. Otherwise it may change `next`.
typedef bool move_goal_fn(const char *to, verdict_t *next);

static bool has_copy(const char *to, verdict_t *next) {
    if (!verdict_copy_on(next, to) && next->primary.state == COPY_SERVING && !next->is_doubted)
        verdict_set_second(next, to);
    return next->is_whole || streq(next->primary.node, to);
}

// An earlier move away from that node ends first.
static bool is_served(const char *to, verdict_t *next) {
    next->is_moving |= next->is_whole && streq(next->second.node, to);
    return streq(next->primary.node, to) && next->primary.state == COPY_SERVING && !next->is_moving;
}

static bool is_ready(const volume_mover_t *m, arena_t *arena, const char *name) {
    void *node;
    return *name && !admin_get(m->client, arena, &node_kind, "", name, &node, NULL) &&
           node_is_ready(((const Core__Node *)node)->status);
}

// A node that has just been lost is still Ready, and the second copy is then the only current one.
static err_t check_primary(const volume_mover_t *m, arena_t *arena, const char *node, why_t *why) {
    const char *answer;
    const err_t err =
        upgrade_call_long(&m->ops->vars, arena, node, VOLUME_ACTION_STEP,
                          bytes_of_str("{\"action\":\"" VOLUME_LIST "\"}"), false, &answer, why);
    return err ? why_wrap(why, ERR_IO, "the second copy stays, because node %s does not answer",
                          node)
               : ERR_OK;
}

// `ret_state` describes the volume for a person.
static err_t try_once(const volume_mover_t *m, const moved_volume_t *v, move_goal_fn *goal,
                      text_t *ret_state, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *name = v->item.volume->metadata->name;
    void *volume;
    verdict_t verdict;
    err_t err = admin_get(m->client, &arena, &persistentvolume_kind, "", name, &volume, why);
    if (err) return err;
    if (!verdict_of(&arena, volume, &verdict))
        return why_set(why, ERR_CORRUPT, "volume %s has no readable verdict", name);
    verdict_t next = verdict_next(&verdict, object_revision(volume));
    if (goal(m->to, &next) && verdict_copy_on(&verdict, m->to)) return ERR_OK;
    const verdict_scene_t scene = {.claim = arena_printf(&arena, "%s/%s", m->ns, v->item.claim),
                                   .verdict = &verdict,
                                   .primary_is_ready = is_ready(m, &arena, verdict.primary.node),
                                   .second_is_ready = is_ready(m, &arena, verdict.second.node)};
    const char *problem = verdict_problem(&arena, &scene);
    text_add(ret_state, problem ? problem : "It waits for the end of its pods.");
    if (!streq(verdict.second.node, next.second.node))
        err = check_primary(m, &arena, verdict.primary.node, why);
    if (!err && !verdict_is_same(&verdict, &next))
        err = move_verdict_write(m->client, &arena, volume, &next, why);
    return err && err != ERR_CONFLICT ? err : ERR_UNAVAILABLE;
}

static err_t reach(const volume_mover_t *m, const moved_volume_t *v, move_goal_fn *goal,
                   why_t *why) {
    const char *shown = "";
    int64_t end_ms = 0;
    do {
        CLEANUP(text_done) text_t state = TEXT_HEAP;
        const err_t err = try_once(m, v, goal, &state, why);
        if (err != ERR_UNAVAILABLE || !state.len) return err;
        if (streq(shown, state.at)) continue;
        shown = arena_strdup(m->arena, state.at);
        end_ms = clock_monotonic_ms() + (strchr(shown, '%') ? SYNC_STALL_MS : STALL_MS);
        if (!strchr(shown, '%')) continue;
        printf("%s/%s: %s\n", m->ns, v->item.claim, shown);
        fflush(stdout);
    } while (!*m->is_interrupted && wait_until(end_ms, POLL_MS));
    return why_set(why, *m->is_interrupted ? ERR_CANCELLED : ERR_TIMEOUT,
                   "claim %s is not on %s yet. %s Type the command again to go on", v->item.claim,
                   m->to, shown);
}

err_t move_verdict_write(client_t *client, arena_t *arena, const Core__PersistentVolume *volume,
                         const verdict_t *next, why_t *why) {
    return admin_patch(
        client, arena, &persistentvolume_kind, volume->metadata->name,
        json_printf(arena,
                    "{'metadata':{'resourceVersion':'%s','annotations':{'" ANNOTATION_VERDICT
                    "':'%s'}}}",
                    volume->metadata->resourceversion, verdict_print(arena, next)),
        why);
}

err_t move_copies_check(const volume_mover_t *m, why_t *why) {
    bool needs_drbd = m->replicates;
    for (const moved_volume_t *v = m->at; v < m->at + m->len; v++) {
        const bool is_replicated = volume_is_replicated(v->item.volume);
        needs_drbd |= is_replicated;
        if (m->replicates && !is_replicated && !v->moves)
            return why_set(why, ERR_CONFLICT,
                           "claim %s is on %s already. --replicate copies it, so name another node",
                           v->item.claim, m->to);
        if (m->replicates && strchr(v->item.volume->metadata->name, '.'))
            return why_set(why, ERR_UNSUPPORTED, "the volume of claim %s has a dot in its name",
                           v->item.claim);
    }
    const char *offer = or_empty(object_label(&m->plan.to->base, LABEL_DRBD));
    if (needs_drbd && !streq(offer, "true"))
        return why_set(why, ERR_UNSUPPORTED, "node %s cannot have replicated volumes: %s", m->to,
                       *offer ? offer : "its release is too old");
    void *class;
    if (m->replicates &&
        (admin_get(m->client, m->arena, &storageclass_kind, "", REPLICATED_CLASS, &class, why) ||
         !class_is_replicated(class)))
        return why_set(why, ERR_NOT_FOUND,
                       "the class " REPLICATED_CLASS " is missing, or has another provisioner");
    return ERR_OK;
}

err_t move_copies_place(const volume_mover_t *m, why_t *why) {
    err_t err = ERR_OK;
    for (const moved_volume_t *v = m->at; !err && v < m->at + m->len; v++)
        if (volume_is_replicated(v->item.volume)) err = reach(m, v, has_copy, why);
    return err;
}

static err_t follow_class(const volume_mover_t *m, const moved_volume_t *v, why_t *why) {
    void *claim;
    err_t err = admin_get(m->client, m->arena, &persistentvolumeclaim_kind, m->ns, v->item.claim,
                          &claim, why);
    if (err || !streq(volume_class(v->item.volume), REPLICATED_CLASS) ||
        streq(or_empty(claim_class(claim)), REPLICATED_CLASS))
        return err;
    err = admin_patch_in(m->client, m->arena, &persistentvolumeclaim_kind, m->ns, v->item.claim,
                         "{\"spec\":{\"storageClassName\":\"" REPLICATED_CLASS "\"}}", why);
    if (err)
        return why_wrap(why, err, "claim %s is replicated, and keeps its old class", v->item.claim);
    printf("%s/%s: has the class " REPLICATED_CLASS " now. Change that in its manifest, too\n",
           m->ns, v->item.claim);
    return ERR_OK;
}

// All volumes are asked first, so that the pods stop only once.
err_t move_copies_switch(const volume_mover_t *m, why_t *why) {
    err_t err = ERR_OK;
    for (const moved_volume_t *v = m->at; v < m->at + m->len; v++) {
        CLEANUP(text_done) text_t state = TEXT_HEAP;
        if (volume_is_replicated(v->item.volume)) (void)!try_once(m, v, is_served, &state, why);
    }
    for (const moved_volume_t *v = m->at; !err && v < m->at + m->len; v++) {
        if (!volume_is_replicated(v->item.volume)) continue;
        err = follow_class(m, v, why);
        if (!err) err = reach(m, v, is_served, why);
        if (!err) printf("%s/%s: is served on %s\n", m->ns, v->item.claim, m->to);
    }
    return err;
}
