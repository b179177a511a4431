#include "actors/controllers/storage/copies_plan.h"
#include "runtime/base/canary.h"

// Without a write, a verdict in a busy store would come to look like a restored one.
enum { REFRESH_REVISIONS = VERDICT_STALE_REVISIONS / 4 };

// The record with the latest term names the last primary that these nodes know. Only that node's
// last peer can have followed it, so this one must have answered with a record. NULL: not known.
static const volume_copy_t *find_current(const verdict_t *v) {
    const volume_copy_t *a = &v->primary, *b = &v->second;
    if (!a->is_heard || (*b->node && !b->is_heard)) return NULL;
    if (CANARY(DOUBT_TRUSTS_STORE)) return a;
    const volume_copy_t *leader = verdict_copy_on(v, a->term >= b->term ? a->leader : b->leader);
    if (!leader || !leader->term) return NULL;
    const volume_copy_t *other = leader == a ? b : a;
    return !*leader->peer || (streq(leader->peer, other->node) && other->term) ? leader : NULL;
}

static volume_copy_t after_doubt(volume_copy_t copy) {
    if (copy.term && copy.state != COPY_FAILED) copy.state = COPY_STOPPED;
    copy.is_heard = false;
    copy.leader = copy.peer = "";
    return copy;
}

static void end_doubt(const verdict_t *old, verdict_t *next) {
    const volume_copy_t *current = find_current(old);
    if (!current) return;
    next->primary = after_doubt(*current);
    next->second = after_doubt(current == &old->primary ? old->second : old->primary);
    if (next->epoch <= next->primary.term) next->epoch = next->primary.term + 1;
    if (next->epoch <= next->second.term) next->epoch = next->second.term + 1;
    next->is_doubted = false;
    verdict_begin_term(next);
}

// An outdated copy is better than none, so it stays while the primary does not serve.
static bool needs_other_second(const copies_view_t *view) {
    const verdict_t *v = view->verdict;
    if (!*v->second.node) return true;
    if (!view->primary_is_ready || v->primary.state != COPY_SERVING) return false;
    if (v->different_bytes) return view->second_is_gone; // it may be the sound copy
    const bool is_broken = !view->second_is_ready || v->second.state == COPY_FAILED ||
                           *v->second.problem || v->primary.reason == COPY_REASON_SYNC_BREAKS;
    return view->second_is_gone || (is_broken && view->unwhole_ms >= COPIES_REPLACE_MS);
}

static handover_t choose_handover(const copies_view_t *view) {
    const verdict_t *v = view->verdict;
    if (!v->is_whole || v->second.state != COPY_READY || !view->second_is_ready)
        return HANDOVER_NONE;
    const bool cannot_start = v->primary.state == COPY_STOPPED && *v->primary.problem;
    if (view->is_failover_due || v->primary.state == COPY_FAILED || cannot_start)
        return HANDOVER_URGENT;
    return view->is_second_wanted || v->is_moving ? HANDOVER_GENTLE : HANDOVER_NONE;
}

static void change(const copies_view_t *view, verdict_t *next) {
    const verdict_t *old = view->verdict;
    if (verdict_is_stale(old, view->revision)) return verdict_begin_doubt(next);
    if (!old->port) next->port = view->port;
    if (view->is_ending && (old->is_doubted || !view->second_is_ready) && *old->second.node)
        return verdict_set_second(next, "");
    if (old->is_doubted) return end_doubt(old, next);
    if (!view->is_ending && view->spare && needs_other_second(view))
        return verdict_set_second(next, view->spare);
    next->handover = view->is_ending ? HANDOVER_NONE : choose_handover(view);
    next->is_moving &= next->handover != HANDOVER_NONE;
    if (CANARY(REPLICA_OUTDATED_LEADS) && view->is_failover_due && *old->second.node)
        next->is_whole = true;
}

// These hold for any verdict.
static void assert_change(const copies_view_t *view, const verdict_t *next) {
    const verdict_t *old = view->verdict;
    assert(old->is_whole || !next->is_whole || CANARY(REPLICA_OUTDATED_LEADS));
    assert(old->is_doubted || streq(next->primary.node, old->primary.node));
    assert(next->handover <= old->handover || (old->is_whole && old->second.state == COPY_READY));
    if (!old->is_doubted && *old->second.node && !streq(next->second.node, old->second.node))
        assert(!next->is_whole && (view->is_ending || old->primary.state == COPY_SERVING));
}

bool copies_plan(const copies_view_t *view, verdict_t *ret_next) {
    *ret_next = verdict_next(view->verdict, view->revision);
    change(view, ret_next);
    assert_change(view, ret_next);
    // Also while it is whole: the second copy may clear that, and be made anew at once.
    ret_next->is_primary_away = !view->primary_is_ready;
    ret_next->is_second_away =
        ret_next->is_whole && (!view->second_is_ready || view->second_is_stopped);
    return !verdict_is_same(view->verdict, ret_next) ||
           view->revision - view->verdict->epoch >= REFRESH_REVISIONS;
}
