// history - limits the store's history by age, count and size, and frees its disk space.
//
// The leader proposes a compaction. Each member then deletes the old changes in its own time.
#include "actors/store/store_inner.h"
#include "runtime/api/message/msg.h"

enum {
    PRUNE_CHANGES = 128, // at once, beside as many as were written
    PRUNE_EVERY_MS = 5,  // finding the place costs as much as some ten changes
    RECLAIM_EVERY_MS = 1000,
    READ_PAUSE_MAX_MS = 10 * 1000, // between two pages of a list or a snapshot
    READERS_FACTOR = 4,            // history that is still being read may be so much larger
    MEASURES_PER_MAX = 16,
    BATCHES_PER_KEPT = 100,
};

static int64_t or_usual(int64_t given, int64_t usual) { return given ? given : usual; }

static uint64_t bytes_max(const store_t *s) {
    return (uint64_t)or_usual(s->args->history_max_bytes, STORE_HISTORY_MAX_BYTES);
}

// ---- by age and count ---------------------------------------------------------------------------
// A few revisions can hold much space: a deletion keeps the object that it has deleted.
static int64_t revisions_kept(const store_t *s) {
    bool is_small = kv_disk_bytes(s->kv) < bytes_max(s) / 4;
    return or_usual(s->args->history_keep_revisions, is_small ? STORE_HISTORY_KEEP_REVISIONS : 0);
}

// By age: all up to a mark, once that is old enough, but for the newest revisions. By count: when
// there are too many, whatever their age, a quarter goes.
static revision_t superfluous(const store_t *s, int64_t now_ms) {
    int64_t max = or_usual(s->args->history_max_revisions, STORE_HISTORY_MAX_REVISIONS);
    revision_t now = mvcc_meta(s->mvcc)->revision, upto = s->history.asked;
    if (s->history.due_ms && now_ms >= s->history.due_ms) {
        int64_t keep = revisions_kept(s);
        upto = s->history.mark < now - keep ? s->history.mark : now - keep;
        // A compaction is a write. An idle cluster would make one for every few revisions.
        if (upto - s->history.asked < keep / BATCHES_PER_KEPT) upto = s->history.asked;
    }
    if (now - s->history.asked > max && upto < now - max + max / 4) upto = now - max + max / 4;
    return upto;
}

// ---- by size ------------------------------------------------------------------------------------
static uint64_t bytes_after(actor_t *me, revision_t revision) {
    store_t *s = actor_state(me);
    return kv_range_bytes(s->kv, keys_change(actor_arena(me), revision + 1, 0),
                          keys_change(actor_arena(me), mvcc_meta(s->mvcc)->revision + 1, 0));
}

// Returns the oldest revision, from `low` on, after which the history is no larger than `bytes`.
static revision_t oldest_within(actor_t *me, revision_t low, uint64_t bytes) {
    const store_t *s = actor_state(me);
    for (revision_t high = mvcc_meta(s->mvcc)->revision; low < high;) {
        revision_t middle = low + (high - low) / 2;
        if (bytes_after(me, middle) <= bytes)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

void store_note_past_read(actor_t *me, revision_t revision) {
    history_t *h = &((store_t *)actor_state(me))->history;
    bool needs_older = actor_now_ms(me) < h->read_until_ms && h->read < revision;
    if (revision <= 0 || revision < h->asked || needs_older) return;
    h->read = revision;
    h->read_until_ms = actor_now_ms(me) + READ_PAUSE_MAX_MS;
}

// Returns `upto`, or less if a watcher or a reader of pages still needs that history.
static revision_t not_in_use(const store_t *s, revision_t upto, int64_t now_ms) {
    if (now_ms < s->history.read_until_ms && s->history.read < upto) upto = s->history.read;
    for (size_t i = 0; i < s->watchers.len; i++)
        if (s->watchers.at[i].next <= upto) upto = s->watchers.at[i].next - 1;
    return upto;
}

// When the history is too large, a quarter goes. It is measured only after writes.
static revision_t oversized(actor_t *me) {
    store_t *s = actor_state(me);
    uint64_t max = bytes_max(s);
    revision_t asked = s->history.asked;
    if (s->history.unmeasured_bytes < max / MEASURES_PER_MAX) return asked;
    s->history.unmeasured_bytes = 0;
    uint64_t bytes = bytes_after(me, asked);
    if (bytes <= max) return asked;
    revision_t upto = oldest_within(me, asked, max - max / 4);
    return bytes / READERS_FACTOR > max ? upto : not_in_use(s, upto, actor_now_ms(me));
}

// ---- the leader's part --------------------------------------------------------------------------
void store_compact_history(actor_t *me) {
    store_t *s = actor_state(me);
    const meta_t *meta = mvcc_meta(s->mvcc);
    int64_t now_ms = actor_now_ms(me);
    // The next leader begins anew, but measures as often as this one.
    if (!s->led) s->history = (history_t){.unmeasured_bytes = s->history.unmeasured_bytes};
    if (!store_may_propose(s) || s->args->history_keep_ms < 0) return;
    if (s->history.asked < meta->compacted) s->history.asked = meta->compacted;
    revision_t upto = superfluous(s, now_ms), by_size = oversized(me);
    if (upto < by_size) upto = by_size;
    if (upto > s->history.asked) {
        Store__CompactRequest body = {.base.descriptor = &store__compact_request__descriptor};
        body.revision = s->history.asked = upto;
        store_propose(me, MACHINE_COMPACT, msg_blob(&body.base), NULL);
    }
    if (now_ms >= s->history.due_ms) s->history.due_ms = 0;
    // The timer runs only while there are revisions younger than the mark: an idle store sleeps.
    if (s->history.due_ms || meta->revision <= s->history.mark) return;
    int64_t keep_ms = or_usual(s->args->history_keep_ms, STORE_HISTORY_KEEP_MS);
    s->history.mark = meta->revision;
    s->history.due_ms = now_ms + keep_ms;
    actor_timer(me, TIMER_HISTORY, keep_ms);
}

// ---- each member's part -------------------------------------------------------------------------
static void reclaim(actor_t *me) {
    store_t *s = actor_state(me);
    s->reclaim_due_ms = kv_reclaim(s->kv) ? actor_now_ms(me) + RECLAIM_EVERY_MS : 0;
    if (s->reclaim_due_ms) actor_timer(me, TIMER_RECLAIM, RECLAIM_EVERY_MS);
}

// Deletes a slice of the compacted history. After the last slice its disk space is freed.
void store_prune_history(actor_t *me) {
    store_t *s = actor_state(me);
    if (s->reclaim_due_ms && actor_now_ms(me) >= s->reclaim_due_ms) reclaim(me);
    if (backlog_bytes(s->backlog)) return; // it has no room for more
    if (actor_now_ms(me) < s->prune_due_ms) return;
    why_t why;
    bool more = false, has_work = mvcc_meta(s->mvcc)->pruned < mvcc_meta(s->mvcc)->compacted;
    err_t err = mvcc_prune(s->mvcc, PRUNE_CHANGES, &more, &why);
    if (err != ERR_OK) {
        store_die(me, err, why.text);
    } else if (more) {
        s->prune_due_ms = actor_now_ms(me) + PRUNE_EVERY_MS;
        actor_timer(me, TIMER_PRUNE, PRUNE_EVERY_MS);
    } else if (has_work) {
        reclaim(me);
    }
}
