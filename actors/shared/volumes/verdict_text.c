#include "actors/shared/volumes/verdict_text.h"
#include "runtime/base/text.h"

#define PROMOTE "sudo troupe volume promote"

enum { KIB = 1024 };

static const char *explain_doubt(arena_t *arena, const verdict_scene_t *s) {
    const volume_copy_t *primary = &s->verdict->primary, *second = &s->verdict->second;
    const char *silent = !primary->is_heard                   ? primary->node
                         : *second->node && !second->is_heard ? second->node
                                                              : NULL;
    const char *third = verdict_find_third(s->verdict);
    const char *cause =
        "A copy is missing, or a third node may have newer data. `sudo troupe volume "
        "list` on the nodes names the last primary. If none has a copy, delete the "
        "claim. Otherwise";
    if (silent) cause = arena_printf(arena, "It waits for node %s. If that is lost,", silent);
    if (third)
        cause = arena_printf(arena,
                             "Node %s has got a copy since the backup, and may have the newest "
                             "data. `sudo troupe volume list` there names the last primary. Then",
                             third);
    return arena_printf(arena,
                        "After a restore it is not known which copy is current. %s choose a "
                        "node: " PROMOTE " %s NODE",
                        cause, s->claim);
}

// Returns how to go on with the node of the primary, or "".
static const char *advise_on_primary(arena_t *arena, const verdict_scene_t *s) {
    const volume_copy_t *primary = &s->verdict->primary;
    const char *how = NULL;
    if (primary->reason == COPY_REASON_GONE_BACK)
        how = "To go on with that image, check that no copy is newer";
    else if (verdict_has_failed_in_sync(s->verdict))
        how = "To go on with that copy alone, check its disk";
    else if (primary->state == COPY_FAILED)
        how = "To go on with that copy, repair its disk";
    else if (primary->reason == COPY_REASON_FILES_MISSING)
        how = "To go on with a backup, fetch it by `sudo troupe restore --volumes`";
    return how && s->primary_is_ready ? arena_printf(arena, " %s, and type: " PROMOTE " %s %s", how,
                                                     s->claim, primary->node)
                                      : "";
}

static const char *explain_primary(arena_t *arena, const verdict_scene_t *s) {
    const verdict_t *v = s->verdict;
    const char *node = v->primary.node;
    const bool has_failed =
        v->primary.state == COPY_FAILED && v->primary.reason != COPY_REASON_GONE_BACK;
    const char *cause = !s->primary_is_ready  ? "is not Ready"
                        : has_failed          ? "has a copy that has lost writes"
                        : *v->primary.problem ? arena_printf(arena, "says: %s", v->primary.problem)
                                              : NULL;
    if (!cause) return arena_printf(arena, "It starts on node %s.", node);
    const char *start = arena_printf(arena, "Its node %s %s.", node, cause);
    if (v->is_whole && *v->second.problem)
        return arena_printf(
            arena,
            "%s The copy on %s cannot take over, since that node says: %s. If both "
            "copies are lost for good: `sudo troupe restore --volumes`, then " PROMOTE " %s %s",
            start, v->second.node, v->second.problem, s->claim, node);
    if (v->is_whole)
        return arena_printf(arena,
                            "%s The copy on %s is current. It takes over if that node is Ready "
                            "and has not lost power, and if the pods can run there and do not "
                            "tolerate the loss.",
                            start, v->second.node);
    // The primary may have been the last to report, or the second copy may be gone.
    const bool is_usable = verdict_has_usable_second(v) && v->percent < 0 &&
                           v->second.reason != COPY_REASON_FILES_MISSING;
    const char *older = is_usable ? v->second.node : v->former;
    const char *own = advise_on_primary(arena, s);
    // A node gives its earlier copy up only while the primary serves.
    if (!v->former && *v->second.node && v->second.state == COPY_NEW)
        return arena_printf(arena,
                            "%s Node %s may still have an earlier copy; see `sudo troupe volume "
                            "list` there. To go on with it: " PROMOTE " %s %s%s%s",
                            start, v->second.node, s->claim, v->second.node, *own ? "\n" : "", own);
    if (!older)
        return arena_printf(
            arena,
            "%s There is no other complete copy, unless a node has an older one in its trash.%s",
            start, own);
    if (is_usable && !s->second_is_ready)
        return arena_printf(arena,
                            "%s Node %s has an outdated copy, which can be chosen only when that "
                            "node is Ready.%s",
                            start, older, own);
    if (v->has_second_lost_power && is_usable)
        return arena_printf(arena,
                            "%s The copy on %s has lost power, and may lack the last confirmed "
                            "writes, so it does not take over by itself. To go on with it, and "
                            "LOSE those writes: " PROMOTE " %s %s%s%s",
                            start, older, s->claim, older, *own ? "\n" : "", own);
    return arena_printf(arena,
                        "%s The copy on %s is outdated. To go on with it, and LOSE the newer "
                        "writes: " PROMOTE " %s %s%s%s",
                        start, older, s->claim, older, *own ? "\n" : "", own);
}

const char *verdict_explain_difference(arena_t *arena, const verdict_t *v, const char *claim) {
    return arena_printf(arena,
                        "Its copies differ in at least %lld KiB, and either one may be damaged. "
                        "Only %s gets new writes, and %s keeps its data. Check the program's data "
                        "and both disks. Then choose a copy: " PROMOTE " %s NODE",
                        (long long)v->different_bytes / KIB, v->primary.node, v->second.node,
                        claim);
}

static const char *explain_alone(arena_t *arena, const verdict_t *v, const char *claim) {
    return arena_printf(arena,
                        "Only %1$s has its data, and its disk has failed during a sync. Back the "
                        "volume up now. For a new second copy, repair that disk, and type: " PROMOTE
                        " %2$s %1$s",
                        v->primary.node, claim);
}

static const char *explain_second(arena_t *arena, const verdict_scene_t *s) {
    const verdict_t *v = s->verdict;
    const char *node = v->second.node;
    if (!*node)
        return "a copy needs another node that is Ready, not cordoned, allowed by the class, and "
               "labelled " LABEL_DRBD "=true";
    if (!v->port)
        return arena_printf(arena, "the cluster already has %d volumes with two copies",
                            VERDICT_PORTS);
    if (!s->second_is_ready)
        return arena_printf(arena,
                            "%s is not Ready, or was deleted. A third node, if there is one, takes "
                            "its place after 10 minutes, or at once for a deleted node",
                            node);
    if (*v->second.problem) return arena_printf(arena, "%s says: %s", node, v->second.problem);
    if (v->second.state == COPY_FAILED)
        return arena_printf(arena, "the disk of %s has failed", node);
    if (v->percent >= 0)
        return arena_printf(arena, "%s is catching up (%lld %%)", node, (long long)v->percent);
    if (v->has_second_lost_power)
        return arena_printf(arena, "%s has lost power, and waits for Troupe on %s", node,
                            v->primary.node);
    if (v->second.state == COPY_NEW) return arena_printf(arena, "%s is making its copy", node);
    return arena_printf(arena,
                        "%s is not connected. If that lasts, open TCP port %lld between them", node,
                        (long long)v->port);
}

static const char *find_problem(arena_t *arena, const verdict_scene_t *s) {
    const verdict_t *v = s->verdict;
    if (v->is_doubted) return explain_doubt(arena, s);
    if (!s->primary_is_ready || v->primary.state != COPY_SERVING) return explain_primary(arena, s);
    if (v->different_bytes) return verdict_explain_difference(arena, v, s->claim);
    if (v->is_alone) return explain_alone(arena, v, s->claim);
    const char *only = v->is_whole ? ""
                                   : arena_printf(arena, "Only %s has its data: %s.",
                                                  v->primary.node, explain_second(arena, s));
    if (*v->primary.problem)
        return arena_printf(arena, "Its node %s says: %s.%s%s", v->primary.node, v->primary.problem,
                            *only ? " " : "", only);
    if (*only) return only;
    if (!s->second_is_ready)
        return arena_printf(arena, "Node %s has its second copy, and is not Ready.",
                            v->second.node);
    if (v->second.state == COPY_SYNCING && !*v->second.problem)
        return arena_printf(arena, "Its copy on %s cannot take over until a sync has ended.",
                            v->second.node);
    return *v->second.problem
               ? arena_printf(arena, "Node %s says: %s.", v->second.node, v->second.problem)
               : NULL;
}

// The report of a node that is not Ready may be old.
const char *verdict_waits(arena_t *arena, const verdict_scene_t *s) {
    const volume_copy_t *const copies[] = {s->primary_is_ready ? &s->verdict->primary : NULL,
                                           s->second_is_ready ? &s->verdict->second : NULL};
    text_t out = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(copies); i++)
        if (copies[i] && copies[i]->waits_for)
            text_addf(&out, "%sNode %s waits for %s.", out.len ? " " : "", copies[i]->node,
                      copies[i]->waits_for);
    return out.len ? text_str(&out) : NULL;
}

// A command must end the text, so the reasons come before a problem with one.
const char *verdict_problem(arena_t *arena, const verdict_scene_t *s) {
    const char *problem = find_problem(arena, s), *waits = verdict_waits(arena, s);
    if (!problem || !waits) return problem;
    return has_suffix(problem, ".") ? arena_printf(arena, "%s %s", problem, waits)
                                    : arena_printf(arena, "%s %s", waits, problem);
}

const char *verdict_need_of_node(const verdict_t *v, const char *node) {
    if (!verdict_copy_on(v, node)) return NULL;
    if (v->handover == HANDOVER_URGENT && streq(v->second.node, node))
        return "its second copy is taking over";
    return v->percent >= 0 && !v->is_primary_away && !*v->primary.problem
               ? "its second copy is catching up"
               : NULL;
}

bool verdict_expects_comparison(const verdict_t *v) {
    const bool is_connected = v->is_whole ? !v->handover : v->percent >= 0;
    return is_connected && !v->is_primary_away && verdict_can_compare(v) &&
           (v->comparison || !*v->primary.problem);
}

bool verdict_has_two_copies(const verdict_scene_t *s) {
    const verdict_t *v = s->verdict;
    return v->is_whole && !v->is_doubted && v->primary.state == COPY_SERVING &&
           v->second.state != COPY_SYNCING && s->primary_is_ready && s->second_is_ready;
}

bool verdict_is_catching_up(const verdict_scene_t *s) {
    const verdict_t *v = s->verdict;
    return !v->is_whole && !v->is_doubted && !v->different_bytes && !v->is_alone &&
           s->primary_is_ready && s->second_is_ready && !*v->primary.problem &&
           !*v->second.problem && v->primary.state != COPY_FAILED && v->second.state != COPY_FAILED;
}
