#include "cli/troupe/view/copies_status.h"
#include "cli/troupe/view/cluster_status.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/replicas/verdict_text.h"

enum { NAMED_MAX = 10 };

static const char *name_of(arena_t *arena, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    return claim ? arena_printf(arena, "%s/%s", or_empty(claim->namespace_), or_empty(claim->name))
                 : volume->metadata->name;
}

static void add_bound_pod(text_t *out, const verdict_scene_t *s, const char *pod) {
    text_addf(out,
              "Claim %1$s has no failover: pod %2$s cannot run on %3$s. Check the cordon, taints "
              "and labels of that node, and the pod's other claims.",
              s->claim, pod, s->verdict->second.node);
    if (s->primary_is_ready)
        text_addf(
            out,
            " If those have their second copies on another node: sudo troupe volume move %s %s\n",
            s->claim, s->verdict->second.node);
    else
        text_addf(out,
                  " If other pods of the claim can run there, delete this one. If its claims have "
                  "their second copies on different nodes, delete it with --force, wait for their "
                  "takeover, and type: sudo troupe volume move %s %s\n",
                  s->claim, s->verdict->second.node);
}

// The kernel goes on copying without DRBD's programs, but each failure needs them.
static const char *explain_label(arena_t *arena, const Core__Node *node) {
    const char *offer = node ? object_label(&node->base, LABEL_DRBD) : NULL;
    if (!offer || streq(offer, "true")) return NULL;
    return arena_printf(
        arena, "It may stop at the next failure, because node %s cannot use DRBD: %s. Mend that.",
        node->metadata->name, offer);
}

static const char *explain_handover(arena_t *arena, const verdict_t *v) {
    if (!v->handover) return NULL;
    return arena_printf(arena, "It moves to %s when no pod or program on %s has it mounted.",
                        v->second.node, v->primary.node);
}

copies_status_t copies_status(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                              const ProtobufCMessage *const *nodes, size_t nodes_len) {
    copies_status_t status = {0};
    text_t problems = {.arena = arena};
    size_t all = 0, whole = 0, unsound = 0, bound = 0;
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
        const char *problem = verdict_problem(arena, &scene);
        if (!problem) problem = explain_label(arena, primary);
        if (!problem) problem = explain_label(arena, second);
        if (!problem) problem = explain_handover(arena, &verdict);
        if (problem && unsound++ < NAMED_MAX)
            text_addf(&problems, "Claim %s: %s\n", scene.claim, problem);
        all++;
        whole += verdict_has_two_copies(&scene);
        const char *pod = object_annotation(&volume->base, ANNOTATION_BOUND_POD);
        if (pod && verdict.is_whole && bound++ < NAMED_MAX) add_bound_pod(&problems, &scene, pod);
        if (!verdict_is_catching_up(&scene)) continue;
        status.has_progress |= verdict.percent >= 0;
        status.syncing =
            arena_printf(arena, "the second copy of claim %s is not current yet", scene.claim);
    }
    if (unsound > NAMED_MAX) text_addf(&problems, "… and %zu more claims.\n", unsound - NAMED_MAX);
    status.problems = problems.at;
    if (all)
        status.summary = arena_printf(arena, "%zu of %zu replicated volumes are whole", whole, all);
    return status;
}
