#include "actors/shared/status/copies_status.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/cluster_status.h"
#include "actors/shared/volumes/verdict_text.h"
#include "runtime/api/helpers/pod.h"

static const char *name_of(arena_t *arena, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    return claim ? arena_printf(arena, "%s/%s", or_empty(claim->namespace_), or_empty(claim->name))
                 : volume->metadata->name;
}

static void add_bound_pod(const verdict_scene_t *s, const char *pod, problems_t *out) {
    problem_values_t values = {.name = s->claim, .object = pod, .node = s->verdict->second.node};
    if (!s->primary_is_ready)
        values.next_step = arena_printf(
            out->arena,
            "Check the cordon, taints and labels of that node, and the pod's other claims. If "
            "other "
            "pods of the claim can run there, delete this one. If its claims have their second "
            "copies on different nodes, delete it with --force, wait for their takeover, and type: "
            "sudo troupe volume move %s %s",
            s->claim, values.node);
    problems_report(out, PROBLEM_FAILOVER_BLOCKED, values);
}

// The kernel goes on copying without DRBD's programs, but each failure needs them.
static bool add_unusable_drbd(const char *claim, const Core__Node *node, problems_t *out) {
    const char *offer = node ? object_label(&node->base, LABEL_DRBD) : NULL;
    if (!offer || streq(offer, "true")) return false;
    PROBLEMS_REPORT(out, PROBLEM_DRBD_UNUSABLE, .name = claim, .node = node->metadata->name,
                    .cause = offer);
    return true;
}

static void add_worst_problem(const verdict_scene_t *s, const Core__Node *primary,
                              const Core__Node *second, problems_t *out) {
    const verdict_t *v = s->verdict;
    const char *report = verdict_problem(out->arena, s);
    const bool serves = !v->is_doubted && primary && v->primary.state == COPY_SERVING;
    if (serves && v->different_bytes)
        PROBLEMS_REPORT(out, PROBLEM_COPIES_DIFFER, .name = s->claim, .report = report);
    else if (report)
        PROBLEMS_REPORT(out, serves ? PROBLEM_REPLICA_DEGRADED : PROBLEM_REPLICA_UNAVAILABLE,
                        .name = s->claim, .report = report);
    else if (!add_unusable_drbd(s->claim, primary, out) &&
             !add_unusable_drbd(s->claim, second, out) && v->handover)
        PROBLEMS_REPORT(out, PROBLEM_HANDOVER_WAITING, .name = s->claim, .node = v->second.node,
                        .value = v->primary.node);
}

copies_status_t copies_status(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                              const ProtobufCMessage *const *nodes, size_t nodes_len) {
    copies_status_t status = {.problems = {.arena = arena}};
    size_t all = 0, whole = 0;
    const char *waits = NULL; // of the first volume without a problem
    for (size_t i = 0; i < len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)volumes[i];
        verdict_t verdict;
        if (!verdict_of(arena, volume, &verdict) || volume_is_ending(volume)) continue;
        const Core__Node *primary = status_ready_node(nodes, nodes_len, verdict.primary.node);
        const Core__Node *second = status_ready_node(nodes, nodes_len, verdict.second.node);
        const verdict_scene_t scene = {.claim = name_of(arena, volume),
                                       .verdict = &verdict,
                                       .primary_is_ready = primary,
                                       .second_is_ready = second};
        add_worst_problem(&scene, primary, second, &status.problems);
        all++;
        const char *reasons = verdict_waits(arena, &scene);
        if (!waits && reasons && !verdict_problem(arena, &scene))
            waits =
                arena_printf(arena, ". Claim %s: %s", scene.claim, problem_escape(arena, reasons));
        whole += verdict_has_two_copies(&scene);
        const char *pod = object_annotation(&volume->base, ANNOTATION_BOUND_POD);
        if (pod && verdict.is_whole) add_bound_pod(&scene, pod, &status.problems);
        if (!verdict_is_catching_up(&scene)) continue;
        status.has_progress |= verdict.percent >= 0;
        status.syncing =
            arena_printf(arena, "the second copy of claim %s is not current yet", scene.claim);
    }
    if (all)
        status.summary = arena_printf(arena, "%zu of %zu replicated volumes are in sync%s", whole,
                                      all, or_empty(waits));
    return status;
}
