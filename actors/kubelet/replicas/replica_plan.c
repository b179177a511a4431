#include "actors/kubelet/replicas/replica_plan.h"
#include "runtime/base/canary.h"

#define STEP       REPLICA_STEP
#define CONNECTION REPLICA_CONNECTION
#define DISK       REPLICA_DISK

enum {
    REFUSED_CONNECTS = 4,
    TOLERATED_BREAKS = 2,
    PAUSE_POLLS_PER_BREAK = 3,
    PAUSE_POLLS_MAX = 10,
    STAMP_POLLS = 120, // an hour
    COMPARE_POLLS_MAX = 24 * STAMP_POLLS,
    COMPARE_EVERY_S = 30 * 24 * 60 * 60,
    PERCENT_STEP = 5,
    MIB = 1 << 20,
    DEVICE_SLACK_BYTES = 2 * MIB, // a device is less than so much larger than its volume
};
static const int64_t READ_WRAP_BYTES = INT64_C(1) << 41; // DRBD counts sectors in 32 bits

typedef struct {
    const replica_view_t *view;
    const verdict_t *verdict;
    const Replicas__Facts *facts;
    const Replicas__Device *device; // NULL: there is none
    const Replicas__Record *record; // NULL: the folder does not have the verdict's copy
    const volume_copy_t *own;       // NULL: the verdict does not name this node
    bool is_primary;                // by the verdict
    verdict_t next;                 // the next write
} replica_work_t;

// A step, a change of `next`, or the reason for neither.
typedef struct {
    replica_step_t step;
    bool needs_grant; // the step must follow a write
    bool writes;      // at once
    const char *waits_for;
} replica_wish_t;

// DONE: nothing is left to do, or a step or DRBD is doing it.
static const replica_wish_t DONE = {0}, WRITE = {.writes = true};
static replica_wish_t waits_for(const char *what) { return (replica_wish_t){.waits_for = what}; }
static replica_wish_t just(replica_step_t step) { return (replica_wish_t){.step = step}; }
static replica_wish_t after_write(replica_step_t step) {
    return (replica_wish_t){.step = step, .needs_grant = true};
}

// ---- questions ----------------------------------------------------------------------------------
bool replica_step_touches_files(replica_step_t step) {
    return step >= STEP(MOUNT) && step <= STEP(GROW_FILES);
}

bool replica_disk_is_lost(Replicas__Device__Disk disk) {
    return disk == DISK(DETACHED) || disk == DISK(FAILING);
}

bool replica_device_has_failed(const Replicas__Device *device) {
    return replica_disk_is_lost(device->disk) ||
           (device->has_failed_flush && !CANARY(REPLICA_FORGETS_FLUSH));
}

// Release 0.3 connects a copy, and leaves `is_flushed` as it was.
bool replica_has_lost_power(const Replicas__Facts *facts) {
    if (CANARY(REPLICA_FORGETS_POWER)) return false;
    return !facts->device && facts->record && *facts->record->peer &&
           (!facts->record->is_flushed || facts->was_connected);
}

// An earlier release may have connected the copy, and left these fields as they were.
bool replica_record_note_connection(Replicas__Record *record, const Replicas__Device *d) {
    if (!record || !d || !d->connection) return false;
    const bool has_synced = d->connection == CONNECTION(CONNECTED) && !d->behind_bytes;
    const bool changes = record->is_flushed || (has_synced && record->different_bytes);
    record->is_flushed = false;
    if (has_synced) record->different_bytes = 0;
    return changes;
}

bool replica_record_is_spare(const Replicas__Record *record, const char *node) {
    return record && !streq(record->leader, node) && !record->different_bytes;
}

static bool is_connected(const Replicas__Device *d) {
    return d && d->connection >= CONNECTION(SYNCING);
}

static bool has_grant(const replica_work_t *w) {
    return w->view->memory->granted_epoch == w->verdict->epoch;
}

// Returns true if the device is complete, and is that of the verdict's copy.
static bool is_up(const replica_work_t *w) {
    const Replicas__Setup *setup = w->facts->setup;
    return w->device && w->own && setup->is_attached && !setup->is_evicted &&
           setup->id == w->own->id;
}

static bool is_in_sync(const replica_work_t *w) {
    const Replicas__Device *d = w->device;
    const Replicas__Link *link = w->facts->setup->link;
    if (CANARY(REPLICA_WHOLE_TOO_EARLY) && d->connection && !d->is_suspended) return true;
    return d->connection == CONNECTION(CONNECTED) && d->peer_disk == DISK(GOOD) && link &&
           link->term == w->verdict->term && (!d->behind_bytes || replica_disk_is_lost(d->disk));
}

// Returns true if the node has reported a later record. Release 0.3 writes no stamp.
static bool has_gone_back(const Replicas__Record *record, const volume_copy_t *own) {
    if (!record || CANARY(REPLICA_TRUSTS_IMAGE)) return false;
    return record->term < own->term || (record->stamp && record->stamp < own->stamp);
}

static bool has_lost_writes(const replica_work_t *w) {
    if (CANARY(REPLICA_FORGETS_FAILURE)) return false;
    if (has_gone_back(w->record, w->own) || (w->record && w->record->is_damaged)) return true;
    if (!is_up(w)) return false;
    if (w->is_primary)
        return w->device->disk != DISK(GOOD) || (w->facts->is_replaced && w->verdict->is_whole);
    return replica_device_has_failed(w->device) || w->facts->is_replaced;
}

static bool has_lost_disk(const replica_work_t *w) {
    return w->device && w->facts->setup->is_attached && !w->facts->setup->is_evicted &&
           replica_device_has_failed(w->device);
}

// Only the device may show the failure, so the store gets it before the device goes. A
// node that shuts down tries that only until a write fails.
static bool must_report_disk(const replica_work_t *w) {
    return w->own && w->own->state != COPY_FAILED && has_lost_disk(w) &&
           !(w->view->is_leaving && w->view->memory->write_has_failed);
}

// Only a second copy that was made anew leaves this state.
static bool has_failed(const replica_work_t *w) {
    const bool is_fresh = !w->is_primary && w->record && !*w->record->peer;
    return has_lost_writes(w) || (w->own->state == COPY_FAILED && !is_fresh);
}

static int64_t wanted_bytes(const replica_work_t *w) {
    const int64_t present = w->verdict->primary.bytes;
    return w->view->bytes > present ? w->view->bytes : present;
}

// A second copy grows later, with the primary: the nodes may lack the room for the claim's size.
static int64_t first_bytes(const replica_work_t *w) {
    const int64_t present = w->verdict->primary.bytes;
    return w->is_primary || !present ? wanted_bytes(w) : present;
}

// A restore may bring back a smaller claim, but a file never shrinks.
static int64_t grown_bytes(const replica_work_t *w) {
    const int64_t wanted = wanted_bytes(w);
    return w->record && w->record->bytes > wanted ? w->record->bytes : wanted;
}

static const volume_copy_t *other_copy(const replica_work_t *w) {
    return w->is_primary ? &w->verdict->second : &w->verdict->primary;
}

// DRBD's activity log covers the power cut of a primary. Its other blocks may be the sound ones, so
// they are compared, and not overwritten.
static bool has_lost_power_as_primary(const replica_work_t *w) {
    return replica_has_lost_power(w->facts) &&
           streq(or_empty(w->facts->record->leader), w->view->node);
}

// ---- stopping -----------------------------------------------------------------------------------
// An unmount would wait for ever while writes are held.
static replica_wish_t stop(const replica_work_t *w, bool at_once) {
    const Replicas__Device *d = w->device;
    if (!w->facts->setup) return DONE;
    const bool must_evict = at_once || w->facts->setup->is_evicted;
    if (d && d->is_primary && (d->is_suspended || (must_evict && d->disk != DISK(DETACHED))))
        return just(STEP(EVICT));
    if (w->view->memory->files_step) return DONE;
    return just(w->facts->is_mounted ? STEP(UNMOUNT) : STEP(DOWN));
}

// The primary goes first, so that its last writes are not held.
static replica_wish_t stop_in_turn(const replica_work_t *w) {
    const bool waits = is_connected(w->device) && !w->device->is_primary && !w->view->is_leaving;
    return waits ? waits_for("the primary to stop first") : stop(w, false);
}

// ---- both roles ---------------------------------------------------------------------------------
static bool has_wanted_link(const replica_work_t *w) {
    const Replicas__Link *link = w->facts->setup->link;
    const char *address = *w->view->address ? w->view->address : w->own->address;
    return link && link->term == w->verdict->term && link->port == w->verdict->port &&
           streq(link->address, address) && streq(link->peer_address, other_copy(w)->address);
}

// Each break holds up writes until DRBD's timeout, and DRBD connects again by itself.
static bool keeps_breaking(const replica_work_t *w) {
    return w->is_primary && !w->verdict->is_whole && is_up(w) && has_wanted_link(w) &&
           w->view->memory->breaks > TOLERATED_BREAKS;
}

static replica_wish_t keep_link(const replica_work_t *w) {
    const replica_view_t *v = w->view;
    const volume_copy_t *other = other_copy(w);
    // The sync of a new connection would overwrite the blocks that differ.
    if ((w->verdict->different_bytes && !CANARY(REPLICA_HIDES_DIFFERENCE)) || w->verdict->is_alone)
        return w->device->connection ? just(STEP(DISCONNECT)) : DONE;
    if (v->memory->pause_polls && keeps_breaking(w) && !is_connected(w->device))
        return w->device->connection ? just(STEP(DISCONNECT)) : waits_for("the end of a back-off");
    if (w->device->connection) return has_wanted_link(w) ? DONE : just(STEP(DISCONNECT));
    if (!*other->node || !w->verdict->port) return waits_for("a second node and a port");
    if (!*v->address) return waits_for("its own address");
    if (!*other->address) return waits_for("the first report of the other node");
    if (other->is_tunnelled != v->is_tunnelled)
        return waits_for("both nodes to have the same podNetwork");
    if (!v->has_secret) return waits_for("the volume's Secret in " VERDICT_SECRET_NAMESPACE);
    return after_write(STEP(CONNECT));
}

// An image of a running machine has the present term, and for DRBD the present data. Only its stamp
// is older. A new stamp follows a write, which shows that the verdict has no later one.
static bool is_stamp_due(const replica_work_t *w) {
    if (!w->record || has_failed(w)) return false;
    return !w->view->memory->stamp_polls ||
           (!w->is_primary && w->verdict->different_bytes && !w->record->different_bytes &&
            w->view->memory->failed_step != STEP(STAMP));
}

// ---- the primary --------------------------------------------------------------------------------
static replica_wish_t fence(replica_work_t *w) {
    if (CANARY(REPLICA_RESUMES_UNASKED) && !w->verdict->is_whole) return just(STEP(RESUME));
    if (has_grant(w) && !w->verdict->is_whole) return just(STEP(RESUME));
    w->next.is_whole = false;
    return WRITE;
}

static replica_wish_t grow_primary(const replica_work_t *w) {
    const int64_t bytes = w->record ? w->record->bytes : 0;
    const bool is_small = bytes < wanted_bytes(w) || w->facts->device_bytes < bytes;
    if (!w->record || w->facts->has_errors) return DONE;
    const char *obstacle = !w->verdict->is_whole     ? "a current second copy, to grow"
                           : w->device->is_comparing ? "the end of the comparison, to grow"
                           : w->verdict->second.bytes < grown_bytes(w) ? "the second copy to grow"
                                                                       : NULL;
    if (is_small && !obstacle) return just(STEP(GROW));
    const bool has_room = w->view->memory->files_bytes < bytes && w->facts->device_bytes >= bytes;
    return has_room ? just(STEP(GROW_FILES)) : is_small ? waits_for(obstacle) : DONE;
}

static bool is_comparison_due(const replica_work_t *w) {
    const verdict_t *v = w->verdict;
    return v->is_whole && is_in_sync(w) &&
           (!v->compared_wall_s ||
            llabs(w->view->now_wall_s - v->compared_wall_s) >= COMPARE_EVERY_S);
}

// Each break begins it anew. A comparison that a person has asked for has no back-off.
static replica_wish_t compare(replica_work_t *w) {
    const int64_t running = w->verdict->comparison;
    if (w->device->is_comparing) return waits_for("the end of a comparison of the copies");
    if (running && running == w->view->memory->comparison && is_in_sync(w)) {
        w->next.comparison = 0;
        w->next.compared_wall_s = w->view->now_wall_s;
        return WRITE;
    }
    if (!is_comparison_due(w)) return DONE;
    if (!verdict_can_compare(w->verdict))
        return waits_for("the upgrade of the other node, to compare the copies");
    if (w->view->memory->compare_polls && (!running || running == w->view->memory->last_comparison))
        return waits_for("the end of a back-off, since comparisons keep breaking off");
    if (w->view->is_busy) return waits_for("the comparison of another volume, to begin this one's");
    if (!running) w->next.comparison = w->next.epoch;
    return (replica_wish_t){.step = STEP(COMPARE), .needs_grant = true, .writes = !running};
}

// A write marks blocks only if it has not reached the peer's disk, and is confirmed all the same.
static bool has_marks_of_comparison(const replica_work_t *w) {
    const Replicas__Device *d = w->device;
    return w->verdict->is_whole && (w->verdict->comparison || d->is_comparing) && d->behind_bytes &&
           d->connection != CONNECTION(SYNCING) && !replica_disk_is_lost(d->peer_disk) &&
           d->behind_bytes != w->facts->stale_bytes;
}

// The end of the connection holds the writes, and lets the host see which blocks are marked.
static replica_wish_t report_difference(replica_work_t *w) {
    if (w->device->connection) return after_write(STEP(DISCONNECT));
    w->next.is_whole = false;
    w->next.different_bytes = w->device->behind_bytes;
    return WRITE;
}

// The first mount comes before the connection, so a failed check leaves the other copy as it is.
static replica_wish_t serve(replica_work_t *w) {
    const Replicas__Device *d = w->device;
    if (!w->facts->is_served) return just(STEP(MOUNT));
    const replica_wish_t link = keep_link(w);
    if (link.step) return link;
    if (d->connection == CONNECTION(CONNECTED) && d->peer_disk == DISK(GOOD) && d->behind_bytes)
        return just(STEP(DISCONNECT)); // DRBD syncs only at a new connection
    if (w->facts->has_errors) return just(STEP(UNMOUNT));
    if (is_stamp_due(w)) return after_write(STEP(STAMP));
    const replica_wish_t growth = grow_primary(w);
    if (growth.step && growth.step != w->view->memory->failed_step) return growth;
    const replica_wish_t comparison = compare(w);
    if (comparison.step || comparison.writes) return comparison;
    if (growth.step || growth.waits_for) return growth;
    return link.waits_for ? link : comparison;
}

static replica_wish_t wait_for_other_copy(const replica_work_t *w) {
    return waits_for(w->verdict->is_whole ? "the second copy to take over"
                                          : "your choice of a copy");
}

static replica_wish_t run_primary(replica_work_t *w, bool stops) {
    const Replicas__Device *d = w->device;
    const bool in_sync = is_in_sync(w);
    // DRBD may still show a peer that has failed and was made anew since.
    const copy_state_t second = w->verdict->second.state;
    if (in_sync && !d->is_suspended && second != COPY_FAILED && second != COPY_SYNCING &&
        !w->verdict->different_bytes)
        w->next.is_whole = true;
    // Without a disk it writes only to the second copy, which must stay current.
    if (d->disk != DISK(GOOD))
        return stops && !must_report_disk(w) ? stop(w, false) : wait_for_other_copy(w);
    const bool must_end =
        w->view->is_ending || (w->view->is_leaving && w->view->memory->write_has_failed);
    if (has_marks_of_comparison(w) && !must_end) return report_difference(w);
    if (stops && (!w->facts->is_mounted ||
                  (d->is_suspended && w->view->is_leaving && w->view->memory->write_has_failed)))
        return stop(w, false);
    // A node that shuts down would win the race with the takeover, and leave no current copy.
    if (d->is_suspended && w->verdict->is_whole && w->verdict->handover == HANDOVER_URGENT)
        return stop(w, true);
    if (d->is_suspended) return fence(w);
    if (w->verdict->is_whole && !in_sync) return just(STEP(SUSPEND));
    return stops ? stop(w, false) : serve(w);
}

static replica_wish_t promote(replica_work_t *w) {
    if (w->device->connection) return just(STEP(DISCONNECT));
    verdict_begin_term(&w->next);
    const bool has_begun = w->verdict->term == w->verdict->epoch;
    return (replica_wish_t){.step = STEP(PROMOTE), .needs_grant = true, .writes = !has_begun};
}

static replica_wish_t plan_primary(replica_work_t *w) {
    const replica_view_t *v = w->view;
    const copy_state_t state = w->own->state;
    const bool is_unmade = !w->record && (state == COPY_NEW || state == COPY_CHOSEN);
    if (w->facts->is_restored && !is_unmade) {
        verdict_choose(&w->next, v->node);
        return WRITE;
    }
    const bool stops =
        v->is_leaving || v->is_ending || (w->verdict->handover && w->verdict->is_whole);
    // An image with the machine's memory also brings the device back. It must not meet the other
    // copy.
    if (w->facts->setup && (!is_up(w) || has_gone_back(w->record, w->own))) return stop(w, true);
    if (w->device && w->device->is_primary) return run_primary(w, stops);
    if (stops) return stop(w, false);
    if (is_unmade) return after_write(state == COPY_NEW ? STEP(CREATE) : STEP(ADOPT));
    if (!w->record || has_failed(w)) return wait_for_other_copy(w);
    if (w->facts->is_replaced) return stop(w, false);
    if (replica_has_lost_power(w->facts) && w->verdict->compared_wall_s) {
        verdict_request_comparison(&w->next);
        return WRITE;
    }
    return w->device ? promote(w) : just(STEP(UP));
}

// ---- the second copy ----------------------------------------------------------------------------
// Without a connection the old primary can complete no write. After the takeover it gives its own
// data up, so a power cut must take nothing from this copy any more. A comparison marks blocks on
// both nodes, and the old primary may have been unable to store that.
static replica_wish_t take_over(replica_work_t *w) {
    if (w->device->connection || !w->record->is_flushed) return just(STEP(DISCONNECT));
    if (has_marks_of_comparison(w) && w->verdict->primary.state != COPY_FAILED)
        w->next.different_bytes = w->device->behind_bytes;
    w->next.primary = w->verdict->second;
    w->next.second = w->verdict->primary;
    w->next.primary.state = COPY_STOPPED;
    w->next.is_primary_away = false;
    if (w->next.second.state != COPY_FAILED) w->next.second.state = COPY_STOPPED;
    verdict_begin_term(&w->next);
    return WRITE;
}

static bool is_asked_to_lead(const replica_work_t *w) {
    const verdict_t *verdict = w->verdict;
    const bool has_stopped = verdict->primary.state != COPY_SERVING;
    return verdict->is_whole && w->device->disk == DISK(GOOD) &&
           (verdict->handover == HANDOVER_URGENT || (verdict->handover && has_stopped));
}

static replica_wish_t leave_ended_volume(replica_work_t *w) {
    if (w->facts->setup) return stop_in_turn(w);
    if (w->facts->record && !w->view->keeps_data) return after_write(STEP(TRASH));
    verdict_set_second(&w->next, "");
    return WRITE;
}

// Its data are given up only while the primary serves. A lost node keeps its last state.
static replica_wish_t rebuild(const replica_work_t *w) {
    if (w->facts->setup) return stop(w, false);
    const verdict_t *v = w->verdict;
    if (v->different_bytes) return waits_for("your choice of a copy");
    if (v->is_alone) return waits_for("the repair of the primary's disk");
    const bool may_go = !v->is_whole && v->primary.state == COPY_SERVING && !v->is_primary_away &&
                        !v->has_second_lost_power;
    return may_go ? after_write(STEP(REBUILD))
                  : waits_for("the primary to serve alone, before it makes its copy anew");
}

// DRBD answers a write before the disk has flushed it. So after a power cut this copy must not take
// over, and must not meet a primary that still holds writes, which would take it back as it is. A
// new term prevents both: it clears `is_whole`, and it changes the secret. The primary connects
// again only after RESUME or a restart, so a sync follows. UP makes that compare all blocks.
static replica_wish_t report_power_cut(replica_work_t *w) {
    verdict_begin_term(&w->next);
    w->next.has_second_lost_power = w->verdict->is_whole || w->verdict->has_second_lost_power;
    return WRITE;
}

static replica_wish_t plan_second(replica_work_t *w) {
    const replica_view_t *v = w->view;
    if (w->facts->setup && (!is_up(w) || w->device->is_primary)) return stop(w, true);
    // After a restart a failed disk may work again, and only the store then knows of its gaps.
    if (has_lost_writes(w) && w->own->state != COPY_FAILED) {
        w->next.has_second_lost_power |= w->verdict->is_whole && replica_has_lost_power(w->facts);
        return WRITE;
    }
    if (is_connected(w->device) && replica_disk_is_lost(w->device->peer_disk) &&
        w->verdict->primary.state != COPY_FAILED && has_wanted_link(w) &&
        !CANARY(REPLICA_FORGETS_FAILURE)) {
        w->next.primary.state = COPY_FAILED;
        return WRITE;
    }
    if (v->is_leaving) return stop(w, false);
    if (w->record && w->record->term == w->verdict->term && replica_has_lost_power(w->facts))
        return report_power_cut(w);
    if (v->is_ending) return leave_ended_volume(w);
    if (w->record && w->record->different_bytes && !w->verdict->different_bytes) {
        w->next.different_bytes = w->record->different_bytes;
        w->next.is_whole = false;
        return WRITE;
    }
    if (!w->record || has_failed(w)) return rebuild(w);
    // A current copy has all data, also if the primary's file is larger.
    if (!w->verdict->is_whole && w->record->bytes < w->verdict->primary.bytes) return rebuild(w);
    if (has_lost_power_as_primary(w) && w->verdict->compared_wall_s) {
        verdict_request_comparison(&w->next);
        return WRITE;
    }
    if (!w->device)
        return v->memory->failed_step == STEP(UP) && *w->record->peer && rebuild(w).step
                   ? rebuild(w)
                   : just(STEP(UP));
    if (is_asked_to_lead(w)) return take_over(w);
    const replica_wish_t link = keep_link(w);
    const bool grows = w->record->bytes < wanted_bytes(w) &&
                       w->device->connection == CONNECTION(CONNECTED) && !w->device->is_comparing;
    if (link.step) return link;
    return is_stamp_due(w) ? after_write(STEP(STAMP)) : grows ? just(STEP(GROW)) : link;
}

// ---- other cases --------------------------------------------------------------------------------
static bool is_doubted(const replica_work_t *w) {
    const Replicas__Record *any = w->facts->record;
    return w->verdict->is_doubted || (any && any->term > w->verdict->term);
}

// The device stays as it is: a primary that writes goes on, and held writes stay held.
static replica_wish_t plan_doubt(replica_work_t *w) {
    const bool stops = w->view->is_leaving || (w->view->is_ending && w->facts->setup);
    if (stops && !must_report_disk(w)) return stop(w, false);
    if (!w->own) return DONE;
    if (!w->verdict->is_doubted) {
        verdict_begin_doubt(&w->next);
        return WRITE;
    }
    const Replicas__Record *any = w->facts->record;
    volume_copy_t *own = w->is_primary ? &w->next.primary : &w->next.second;
    if (has_lost_disk(w) || has_gone_back(any, own) || (any && any->is_damaged))
        own->state = COPY_FAILED;
    if (own->state == COPY_SERVING && w->view->is_ending) own->state = COPY_STOPPED;
    own->is_heard = true;
    if (any && any->id != own->id) own->stamp = w->next.different_bytes = 0;
    own->id = any ? any->id : own->id;
    own->term = any ? any->term : 0;
    own->leader = any ? any->leader : "";
    own->peer = any ? any->peer : "";
    return DONE; // verdict_problem says what the doubt waits for
}

static replica_wish_t plan_unnamed(const replica_work_t *w) {
    if (w->facts->setup) return stop(w, true);
    return w->facts->record && w->verdict->is_whole ? just(STEP(TRASH)) : DONE;
}

static replica_wish_t decide(replica_work_t *w) {
    const Replicas__Device *d = w->device;
    // DRBD holds writes when it loses its peer, but not when the peer loses its disk.
    if (is_connected(d) && d->is_primary && !d->is_suspended && replica_disk_is_lost(d->peer_disk))
        return just(STEP(SUSPEND));
    if (!w->verdict) return w->view->is_gone || w->view->is_leaving ? stop_in_turn(w) : DONE;
    if (is_doubted(w)) return plan_doubt(w);
    if (!w->own) return plan_unnamed(w);
    return w->is_primary ? plan_primary(w) : plan_second(w);
}

// ---- the report ---------------------------------------------------------------------------------
static copy_state_t state_of(const replica_work_t *w) {
    const copy_state_t was = w->own->state;
    if (has_failed(w)) return COPY_FAILED;
    // A stopped primary with a problem is asked to hand over. Its disk has lost nothing.
    if (w->is_primary && is_up(w) && w->device->is_primary && w->facts->is_served)
        return w->view->is_stalled ? COPY_STOPPED : COPY_SERVING;
    if (!w->record) return was == COPY_NEW || was == COPY_CHOSEN ? was : COPY_STOPPED;
    if (w->is_primary) return COPY_STOPPED;
    if (is_up(w) && !w->device->is_primary)
        return w->device->disk == DISK(GOOD) ? COPY_READY : COPY_SYNCING;
    return was == COPY_SYNCING || !*w->record->peer ? COPY_SYNCING : COPY_STOPPED;
}

static void set_problem(volume_copy_t *own, const char *problem) {
    own->reason = COPY_REASON_NONE;
    own->problem = problem;
}

static void report_problem(const replica_work_t *w, replica_wish_t wish, volume_copy_t *own) {
    const replica_memory_t *m = w->view->memory;
    if (w->view->is_stalled) return volume_copy_set_reason(own, COPY_REASON_DISK_HANGS);
    if (has_gone_back(w->record, w->own) && w->is_primary)
        return volume_copy_set_reason(own, COPY_REASON_GONE_BACK);
    if (m->failed_step && m->failed_step == wish.step) return set_problem(own, m->problem);
    if (m->connects >= REFUSED_CONNECTS && wish.step == STEP(CONNECT))
        return set_problem(
            own, "DRBD refuses the connection, and `dmesg` says why. If the copies have diverged, "
                 "choose one with `troupe volume promote`");
    if (keeps_breaking(w)) return volume_copy_set_reason(own, COPY_REASON_SYNC_BREAKS);
    const bool is_made = w->own->state != COPY_NEW && w->own->state != COPY_CHOSEN;
    // An outdated second copy is made anew, unless that must wait.
    if ((w->is_primary || w->verdict->is_whole || wish.waits_for) && is_made &&
        (!w->record || w->facts->is_replaced))
        return volume_copy_set_reason(own, COPY_REASON_FILES_MISSING);
    // The controller would act on the problem of a copy that is stopped or outdated.
    if (w->verdict->is_whole && is_up(w) && w->facts->setup->is_buffered &&
        state_of(w) != COPY_STOPPED)
        return set_problem(
            own,
            "its file system for volumes has no direct I/O, so a failed write is noticed late. "
            "Use ext4, XFS or btrfs there");
    // A step that is tried again keeps its problem until it has worked.
    if (wish.step == STEP(CONNECT) || w->verdict->is_whole || m->connects < REFUSED_CONNECTS)
        return set_problem(own, "");
    own->reason = w->own->reason;
    own->problem = w->own->problem;
}

static int64_t percent_of(const replica_work_t *w) {
    if (!is_up(w) || w->device->connection != CONNECTION(SYNCING) || !w->facts->device_bytes)
        return -1;
    const int64_t all = w->facts->device_bytes, behind = w->device->behind_bytes;
    return behind < all ? (all - behind) / (all / 100 + 1) / PERCENT_STEP * PERCENT_STEP : 0;
}

// The claim shows the primary's size, so that waits for the file system. Its file may be larger
// than the device, if it has grown as the second copy. The other copy need not match that.
static int64_t bytes_of(const replica_work_t *w, copy_state_t state) {
    const int64_t said = w->own->bytes, other = other_copy(w)->bytes;
    if (!w->record) return said;
    const bool keeps_size =
        w->is_primary && w->verdict->is_whole && said && said < w->record->bytes;
    if (state != COPY_SERVING) return keeps_size ? said : w->record->bytes;
    const int64_t device = w->facts->device_bytes;
    // DRBD refuses a second copy that is smaller than the device.
    const bool files_stay = w->view->memory->failed_step == STEP(GROW_FILES);
    const int64_t known = files_stay ? said : w->record->bytes;
    if (!w->verdict->is_whole && device > known + DEVICE_SLACK_BYTES) return device / MIB * MIB;
    if (device < w->record->bytes && device > said + DEVICE_SLACK_BYTES) return device / MIB * MIB;
    if (device < w->record->bytes) return other && other < said ? other : said;
    return w->view->memory->files_bytes >= w->record->bytes ? w->record->bytes : said;
}

static void add_report(replica_work_t *w, replica_wish_t wish) {
    volume_copy_t *own = w->is_primary ? &w->next.primary : &w->next.second;
    // The write changes the copies, so the report would be about a former one.
    if (w->next.is_doubted || own->id != w->own->id || !streq(own->node, w->own->node)) return;
    own->state = state_of(w);
    report_problem(w, wish, own);
    own->can_compare = true;
    own->waits_for = wish.waits_for;
    if (*w->view->address) {
        own->address = w->view->address;
        own->is_tunnelled = w->view->is_tunnelled;
    }
    if (w->record && w->record->term > own->term) own->term = w->record->term;
    if (w->record && w->record->stamp > own->stamp) own->stamp = w->record->stamp;
    own->bytes = bytes_of(w, own->state);
    if (w->is_primary) w->next.percent = percent_of(w);
    if (w->is_primary) w->next.has_second_lost_power = false;
    if (!w->is_primary && own->state == COPY_FAILED) w->next.is_whole = false;
}

// ---- the plan -----------------------------------------------------------------------------------
// The epoch also grows over a restore. A copy that is made anew replaces one that has gone back.
static int64_t next_stamp(const replica_work_t *w) {
    const int64_t own = w->record ? w->record->stamp : 0;
    const int64_t last = own > w->own->stamp ? own : w->own->stamp;
    return last < w->verdict->epoch ? w->verdict->epoch : last + 1;
}

static replica_plan_t order(const replica_work_t *w, replica_step_t step) {
    replica_plan_t plan = {.step = step,
                           .record = REPLICAS__RECORD__INIT,
                           .link = REPLICAS__LINK__INIT};
    if (!w->own) return plan;
    const bool is_new = step == STEP(CREATE) || step == STEP(ADOPT) || step == STEP(REBUILD);
    if (w->record && !is_new) plan.record = *w->record;
    plan.record.is_flushed = false; // only the flush itself sets it
    plan.record.volume_uid = w->view->volume_uid;
    plan.record.id = w->own->id;
    plan.record.term = w->verdict->term;
    plan.record.leader = w->verdict->primary.node;
    if (is_new) plan.record.bytes = first_bytes(w);
    if (step == STEP(GROW)) plan.record.bytes = grown_bytes(w);
    if (step == STEP(CONNECT)) plan.record.peer = other_copy(w)->node;
    if (is_new || step == STEP(CONNECT) || step == STEP(STAMP)) plan.record.stamp = next_stamp(w);
    if ((step == STEP(STAMP) || step == STEP(TRASH)) && !w->is_primary)
        plan.record.different_bytes = w->verdict->different_bytes;
    plan.comparison = w->verdict->comparison;
    plan.is_current = w->verdict->is_whole && w->record && !has_failed(w);
    plan.may_lack_writes =
        w->record && replica_has_lost_power(w->facts) && !has_lost_power_as_primary(w);
    plan.link.term = w->verdict->term;
    plan.link.address = w->view->address;
    plan.link.peer_address = other_copy(w)->address;
    plan.link.can_compare = other_copy(w)->can_compare;
    plan.link.port = (uint32_t)w->verdict->port;
    return plan;
}

static bool can_begin(const replica_memory_t *m, replica_step_t step) {
    if (!step || m->resting & 1U << step) return false;
    if (replica_step_touches_files(step)) return !m->files_step;
    return !m->is_writing || step == STEP(SUSPEND);
}

static bool can_write(const replica_work_t *w) {
    const replica_memory_t *m = w->view->memory;
    return w->own && !m->is_writing && !(m->resting & 1U << STEP(NONE));
}

// A step may wait for the disk that hangs. The facts are older than that step, so they are not
// used.
static replica_plan_t report_stall(replica_work_t *w) {
    if (!w->view->is_stalled || !can_write(w) || is_doubted(w)) return (replica_plan_t){0};
    volume_copy_t *own = w->is_primary ? &w->next.primary : &w->next.second;
    volume_copy_set_reason(own, COPY_REASON_DISK_HANGS);
    if (own->state == COPY_SERVING) own->state = COPY_STOPPED;
    return (replica_plan_t){.writes = !verdict_is_same(w->verdict, &w->next), .next = w->next};
}

// These hold for any verdict and any facts. A planted bug must reach the simulator's own checks.
static void assert_step(const replica_work_t *w, replica_step_t step) {
    const verdict_t *v = w->verdict;
    const bool replaces = step == STEP(CREATE) || step == STEP(ADOPT) || step == STEP(REBUILD);
    if (replaces || step == STEP(PROMOTE) || step == STEP(CONNECT) || step == STEP(STAMP))
        assert(w->own && has_grant(w) && !is_doubted(w));
    if (step == STEP(RESUME))
        assert(w->is_primary && !v->is_whole && (has_grant(w) || CANARY(REPLICA_RESUMES_UNASKED)));
    if (step == STEP(PROMOTE)) assert(w->is_primary && v->term == v->epoch && !has_failed(w));
    if (step == STEP(REBUILD)) assert(!w->is_primary && !v->is_whole && !v->different_bytes);
    if (step == STEP(CONNECT)) assert(!v->different_bytes || CANARY(REPLICA_HIDES_DIFFERENCE));
    if (w->is_primary && (step == STEP(RESUME) || step == STEP(CONNECT)))
        assert(!has_gone_back(w->record, w->own));
    if (step == STEP(COMPARE)) assert(w->is_primary && v->is_whole && v->comparison);
}

static void assert_write(const replica_work_t *w) {
    const verdict_t *old = w->verdict, *next = &w->next;
    assert(next->epoch > old->epoch);
    if (next->is_whole && !old->is_whole)
        assert(w->is_primary && is_in_sync(w) && !next->different_bytes);
    if (!streq(next->primary.node, old->primary.node))
        assert(old->is_whole && old->handover && !next->is_whole && w->record &&
               w->record->is_flushed && w->device && !w->device->connection && !has_failed(w));
}

replica_plan_t replica_plan(const replica_view_t *view) {
    const replica_memory_t *m = view->memory;
    replica_work_t w = {.view = view,
                        .verdict = view->verdict,
                        .facts = view->facts,
                        .device = view->facts->device};
    assert(!w.device || w.facts->setup);
    if (w.verdict) {
        w.own = verdict_copy_on(w.verdict, view->node);
        w.is_primary = w.own == &w.verdict->primary;
        w.next = verdict_next(w.verdict, view->revision);
        if (w.own && w.facts->record && w.facts->record->id == w.own->id)
            w.record = w.facts->record;
    }
    if (m->device_step) return report_stall(&w);
    const replica_wish_t wish = decide(&w);
    const bool begins = can_begin(m, wish.step);
    if (begins && !wish.writes && (!wish.needs_grant || has_grant(&w))) {
        assert_step(&w, wish.step);
        return order(&w, wish.step);
    }
    if (!can_write(&w)) return (replica_plan_t){0};
    if (wish.step == STEP(PROMOTE) && !begins) w.next = verdict_next(w.verdict, view->revision);
    add_report(&w, wish);
    assert_write(&w);
    const bool is_needed = wish.step ? begins : wish.writes;
    return (replica_plan_t){.writes = is_needed || !verdict_is_same(w.verdict, &w.next),
                            .next = w.next};
}

// ---- the memory ---------------------------------------------------------------------------------
void replica_memory_begin(replica_memory_t *m, const replica_plan_t *plan) {
    m->granted_epoch = 0;
    m->is_writing |= plan->writes;
    if (plan->step == STEP(COMPARE)) {
        m->comparison = m->last_comparison = plan->comparison;
        m->compared_bytes = 0;
        m->was_comparing = true;
    }
    if (plan->step)
        *(replica_step_touches_files(plan->step) ? &m->files_step : &m->device_step) = plan->step;
}

// The bit of STEP(NONE) stands for writes.
void replica_memory_end_write(replica_memory_t *m, int64_t epoch) {
    m->is_writing = false;
    m->write_has_failed = !epoch;
    m->granted_epoch = epoch;
    if (!epoch) m->resting |= 1U << STEP(NONE);
}

void replica_memory_end_step(replica_memory_t *m, replica_step_t step, const char *problem,
                             int64_t bytes) {
    *(replica_step_touches_files(step) ? &m->files_step : &m->device_step) = STEP(NONE);
    // DRBD may refuse a connection later, and a device may stay small. So these two always rest.
    if (problem || step == STEP(CONNECT) || step == STEP(GROW)) m->resting |= 1U << step;
    m->connects += step == STEP(CONNECT);
    if (step == STEP(STAMP) || step == STEP(CONNECT)) m->stamp_polls = STAMP_POLLS;
    if (!problem && step == STEP(GROW_FILES)) m->files_bytes = bytes;
    if (problem && step == STEP(COMPARE)) {
        m->comparison = 0;
        m->was_comparing = false;
    }
    if (step == STEP(DOWN)) m->files_bytes = 0;
    if (!problem && (step == m->failed_step || step == STEP(REBUILD))) m->failed_step = STEP(NONE);
    if (is_empty(problem)) return;
    m->failed_step = step;
    size_t len = 0;
    for (; problem[len] && len + 1 < sizeof m->problem; len++) // other bytes may not survive JSON
        m->problem[len] = problem[len] >= ' ' && problem[len] <= '~' ? problem[len] : '?';
    m->problem[len] = 0;
}

static void count_breaks(replica_memory_t *m, const Replicas__Device *d) {
    if (m->was_connected && !is_connected(d) && ++m->breaks > TOLERATED_BREAKS) {
        const unsigned polls = (m->breaks - TOLERATED_BREAKS) * PAUSE_POLLS_PER_BREAK;
        m->pause_polls = polls < PAUSE_POLLS_MAX ? polls : PAUSE_POLLS_MAX;
    }
    m->was_connected = is_connected(d);
    if (d && d->connection == CONNECTION(CONNECTED) && d->peer_disk == DISK(GOOD)) m->breaks = 0;
}

// DRBD does not say whether a comparison has reached the end, and may connect again between two
// readings. So the device must have read as much as its size.
// Each comparison begins at the first block, and its load may be what breaks the connection.
static void follow_comparison(replica_memory_t *m, const Replicas__Facts *facts) {
    const Replicas__Device *d = facts->device;
    const int64_t read_bytes = d ? d->read_bytes : 0;
    m->compared_bytes += (read_bytes - m->read_bytes + READ_WRAP_BYTES) % READ_WRAP_BYTES;
    m->read_bytes = read_bytes;
    const bool is_comparing = is_connected(d) && d->is_comparing;
    const bool has_ended = m->was_comparing && !is_comparing;
    m->was_comparing = is_comparing;
    if (!has_ended) return;
    if (is_connected(d) && m->compared_bytes >= facts->device_bytes) {
        m->broken_comparisons = m->compare_polls = 0;
        return;
    }
    m->comparison = 0;
    if (++m->broken_comparisons <= TOLERATED_BREAKS) return;
    const unsigned polls = (m->broken_comparisons - TOLERATED_BREAKS) * STAMP_POLLS;
    m->compare_polls = polls < COMPARE_POLLS_MAX ? polls : COMPARE_POLLS_MAX;
}

void replica_memory_read(replica_memory_t *m, const Replicas__Facts *facts) {
    const Replicas__Link *link = facts->setup ? facts->setup->link : NULL;
    if (link && link->term != m->connects_term && m->connects > 1) m->connects = 1;
    if (link && link->term != m->connects_term) m->breaks = 0;
    if (link) m->connects_term = link->term;
    count_breaks(m, facts->device);
    follow_comparison(m, facts);
    if (!is_connected(facts->device)) m->comparison = 0;
    if (!is_connected(facts->device)) return;
    m->connects = 0;
    m->resting &= ~(1U << STEP(CONNECT));
}

void replica_memory_end_rest(replica_memory_t *m) { m->resting = 0; }

void replica_memory_poll(replica_memory_t *m) {
    m->pause_polls -= m->pause_polls > 0;
    m->compare_polls -= m->compare_polls > 0;
    m->stamp_polls -= m->stamp_polls > 0;
}
