#include "tests/support/drbd/drbd_model.h"

#define CONNECTION(name) REPLICAS__DEVICE__CONNECTION__##name
#define DISK(name)       REPLICAS__DEVICE__DISK__##name

static const model_writes_t NONE;

void model_writes_add(model_writes_t *set, size_t write) {
    assert(write < MODEL_WRITES_MAX);
    set->words[write / MODEL_WORD_BITS] |= UINT64_C(1) << write % MODEL_WORD_BITS;
}

bool model_writes_has_all(const model_writes_t *set, const model_writes_t *part) {
    for (size_t i = 0; i < LENGTH_OF(set->words); i++)
        if (part->words[i] & ~set->words[i]) return false;
    return true;
}

static void add_all(model_writes_t *set, const model_writes_t *more) {
    for (size_t i = 0; i < LENGTH_OF(set->words); i++) set->words[i] |= more->words[i];
}

static void release_held(drbd_model_t *d, model_writes_t *to) {
    add_all(to, &d->held);
    d->held = (model_writes_t){0};
}

// DRBD does this by tl_clear when it goes on without its peer, and by its activity log after a
// crash.
static void mark_logged(drbd_model_t *d) {
    if (d->is_attached) add_all(&d->disk.marked, &d->logged);
    d->logged = (model_writes_t){0};
}

static void mark_all(model_disk_t *disk) { memset(&disk->marked, UINT8_MAX, sizeof disk->marked); }

static int64_t new_generation(void) {
    static int64_t last;
    return ++last;
}

// The peer's generation stays known until the next sync has ended.
static void begin_generation(drbd_model_t *d) {
    d->needs_generation = false;
    if (!d->is_attached || d->disk.parent) return;
    d->disk.parent = d->disk.generation;
    d->disk.generation = new_generation();
}

static Replicas__Device__Disk disk_of(const drbd_model_t *d) {
    return !d->is_attached ? DISK(DETACHED) : d->disk.is_complete ? DISK(GOOD) : DISK(PARTIAL);
}

bool drbd_model_has_peer(const drbd_model_t *d) { return d->peer && d->peer->peer == d; }

Replicas__Device drbd_model_state(const drbd_model_t *d) {
    Replicas__Device state = REPLICAS__DEVICE__INIT;
    state.is_primary = d->is_primary;
    state.is_suspended = d->is_suspended;
    state.connection = d->connection;
    state.disk = disk_of(d);
    state.is_comparing = d->is_comparing;
    state.has_failed_flush = d->has_failed_flush && !d->is_primary;
    state.behind_bytes = d->is_attached && !model_writes_has_all(&NONE, &d->disk.marked);
    const bool was_partial = d->peer_was_partial || (d->peer && d->peer_was_incomplete);
    state.peer_disk = drbd_model_has_peer(d) ? disk_of(d->peer)
                      : was_partial          ? DISK(PARTIAL)
                      : d->peer              ? DISK(GOOD)
                                             : DISK(UNKNOWN);
    return state;
}

// ---- commands -----------------------------------------------------------------------------------
void drbd_model_format(drbd_model_t *d, bool is_complete) {
    assert(!d->exists);
    const model_writes_t writes = d->disk.writes, rotten = d->disk.rotten;
    d->disk = (model_disk_t){.is_complete = is_complete};
    if (!is_complete) return;
    d->disk.writes = writes;
    d->disk.rotten = rotten;
    d->disk.generation = new_generation();
}

void drbd_model_up(drbd_model_t *d, bool marks_all) {
    *d = (drbd_model_t){.disk = d->disk, .exists = true, .is_attached = true};
    if (marks_all || !d->disk.is_complete) mark_all(&d->disk);
}

bool drbd_model_promote(drbd_model_t *d) {
    if (disk_of(d) != DISK(GOOD) || d->connection) return false;
    d->is_fenced = false;
    d->is_primary = d->disk.was_primary = true;
    begin_generation(d);
    return true;
}

void drbd_model_connect(drbd_model_t *d, int64_t secret, bool has_verify_alg) {
    d->has_verify_alg = has_verify_alg;
    d->is_fenced = true;
    d->connection = CONNECTION(WAITING);
    d->secret = secret;
}

bool drbd_model_compare(drbd_model_t *d) {
    if (!drbd_model_has_peer(d) || disk_of(d) != DISK(GOOD) || disk_of(d->peer) != DISK(GOOD))
        return false;
    d->has_verify_alg = d->peer->has_verify_alg = d->is_comparing = d->peer->is_comparing = true;
    return true;
}

void drbd_model_advance_comparison(drbd_model_t *d, bool ends) {
    if (!d->is_comparing || !drbd_model_has_peer(d)) return;
    model_disk_t *a = &d->disk, *b = &d->peer->disk;
    for (size_t i = 0; i < LENGTH_OF(a->marked.words); i++) {
        const uint64_t different =
            (a->writes.words[i] ^ b->writes.words[i]) | (a->rotten.words[i] ^ b->rotten.words[i]);
        const uint64_t in_flight = d->logged.words[i] | d->peer->logged.words[i];
        a->marked.words[i] |= different & ~in_flight;
        b->marked.words[i] |= different & ~in_flight;
    }
    d->is_comparing = d->peer->is_comparing = !ends;
}

static void leave_peer(drbd_model_t *d) {
    d->is_comparing = false;
    if (drbd_model_has_peer(d)) {
        d->peer_was_partial = disk_of(d->peer) == DISK(PARTIAL);
        d->peer->peer_was_partial = disk_of(d) == DISK(PARTIAL);
        d->peer->peer_was_incomplete = !d->disk.is_complete;
    }
    d->peer = NULL;
}

void drbd_model_time_out(drbd_model_t *d) {
    if (!d->peer) return;
    leave_peer(d);
    drbd_model_flush(d); // with the change of its metadata
    d->connection = CONNECTION(WAITING);
    if (!d->is_primary) return;
    // Without a complete peer it has been alone before.
    d->is_suspended |= !d->is_attached || (d->is_fenced && !d->peer_was_partial);
    d->needs_generation = true;
    if (!d->is_suspended) mark_logged(d);
}

void drbd_model_disconnect(drbd_model_t *d) {
    drbd_model_time_out(d);
    d->connection = CONNECTION(OFF);
}

void drbd_model_suspend(drbd_model_t *d) { d->is_suspended = true; }

void drbd_model_resume(drbd_model_t *d, model_writes_t *confirmed) {
    if (d->needs_generation) begin_generation(d);
    d->is_suspended = false;
    if (!d->peer) mark_logged(d);
    release_held(d, confirmed);
}

void drbd_model_detach(drbd_model_t *d) {
    drbd_model_t *peer = drbd_model_has_peer(d) ? d->peer : NULL;
    if (!d->is_attached) return;
    mark_logged(d);
    d->is_attached = d->is_comparing = false;
    if (peer) peer->is_comparing = false;
    if (peer && disk_of(peer) == DISK(GOOD) && (d->is_primary || peer->is_primary))
        begin_generation(peer);
    if (peer) d->connection = peer->connection = CONNECTION(CONNECTED);
    if (d->is_primary && !(peer && disk_of(peer) == DISK(GOOD))) d->is_suspended = true;
    if (peer && peer->is_primary && !peer->is_attached) peer->is_suspended = true;
}

void drbd_model_flush(drbd_model_t *d) {
    if (!d->has_failed_flush) d->cached = NONE;
}

void drbd_model_fail_flush(drbd_model_t *d) {
    d->has_failed_flush |= d->is_attached && !d->is_primary && drbd_model_has_peer(d);
}

void drbd_model_cut_power(drbd_model_t *d) {
    leave_peer(d);
    mark_logged(d);
    for (size_t i = 0; i < LENGTH_OF(d->cached.words); i++)
        d->disk.writes.words[i] &= ~d->cached.words[i];
    *d = (drbd_model_t){.disk = d->disk};
}

void drbd_model_down(drbd_model_t *d) {
    if (d->is_attached && d->is_primary) d->disk.was_primary = false;
    drbd_model_flush(d);
    drbd_model_cut_power(d);
}

// ---- writes and connections ---------------------------------------------------------------------
void drbd_model_write(drbd_model_t *d, size_t write, bool is_lost, model_writes_t *confirmed) {
    drbd_model_t *peer = drbd_model_has_peer(d) && !is_lost ? d->peer : NULL;
    if (!d->is_primary || d->is_suspended) return;
    if (d->is_attached) model_writes_add(&d->disk.writes, write);
    if (d->is_attached && !(peer && peer->is_attached))
        model_writes_add(d->peer && !peer ? &d->logged : &d->disk.marked, write);
    if (peer && peer->is_attached) {
        model_writes_add(&peer->disk.writes, write);
        model_writes_add(&peer->cached, write);
        if (!d->is_attached) model_writes_add(&peer->disk.marked, write);
    }
    const bool is_stored = d->is_attached || (peer && peer->is_attached);
    const bool waits = d->peer && !peer && !d->peer_was_partial;
    if (is_stored) model_writes_add(waits ? &d->held : confirmed, write);
}

// Returns 1 if `a` is the source of a sync, -1 if `b` is, 0 for none, and 2 for a split brain.
static int compare_disks(const drbd_model_t *a, const drbd_model_t *b) {
    const model_disk_t *x = &a->disk, *y = &b->disk;
    if (x->is_complete != y->is_complete) return x->is_complete ? 1 : -1;
    if (x->generation == y->generation) {
        const bool has_crashed =
            (x->was_primary && !a->is_primary) || (y->was_primary && !b->is_primary);
        return !has_crashed ? 0 : a->is_primary || (!b->is_primary && x->was_primary) ? 1 : -1;
    }
    return x->parent == y->generation ? 1 : y->parent == x->generation ? -1 : 2;
}

void drbd_model_meet(drbd_model_t *a, drbd_model_t *b, model_writes_t *confirmed) {
    if (a->connection != CONNECTION(WAITING) || b->connection != CONNECTION(WAITING)) return;
    const int order = a->is_attached && b->is_attached ? compare_disks(a, b) : 0;
    drbd_model_t *target = order > 0 ? b : a;
    if (a->secret != b->secret || a->has_verify_alg != b->has_verify_alg || order == 2 ||
        (a->is_primary && b->is_primary) || (order && target->is_primary)) {
        a->connection = b->connection = CONNECTION(OFF);
        return;
    }
    a->peer = b;
    b->peer = a;
    a->peer_was_partial = b->peer_was_partial = false;
    a->connection = b->connection = order ? CONNECTION(SYNCING) : CONNECTION(CONNECTED);
    if (order) target->disk.is_complete = false;
    drbd_model_t *primary = a->is_primary ? a : b;
    if (!primary->needs_generation || !primary->is_suspended) return;
    primary->needs_generation = primary->is_suspended = false;
    // It sends only the unanswered writes again (RESEND).
    primary->logged = NONE;
    if (primary->peer->is_attached) {
        add_all(&primary->peer->disk.writes, &primary->held);
        add_all(&primary->peer->cached, &primary->held);
    }
    release_held(primary, confirmed);
}

void drbd_model_end_sync(drbd_model_t *d) {
    if (!drbd_model_has_peer(d) || d->connection != CONNECTION(SYNCING) || !d->disk.is_complete)
        return;
    model_writes_t writes = d->peer->disk.writes, rotten = d->peer->disk.rotten;
    add_all(&d->disk.marked, &d->peer->disk.marked);
    for (size_t i = 0; i < LENGTH_OF(writes.words); i++) {
        const uint64_t marked = d->disk.marked.words[i];
        writes.words[i] = (writes.words[i] & ~marked) | (d->disk.writes.words[i] & marked);
        rotten.words[i] = (rotten.words[i] & ~marked) | (d->disk.rotten.words[i] & marked);
    }
    d->disk.parent = 0;
    d->disk.marked = NONE;
    d->peer->disk = (model_disk_t){
        .writes = writes, .rotten = rotten, .generation = d->disk.generation, .is_complete = true};
    d->peer->cached = NONE;
    d->connection = d->peer->connection = CONNECTION(CONNECTED);
}
