// Three nodes keep a replicated volume by replica_plan and copies_plan, on the model of DRBD.
//
// Each tick, one part does one thing, in a seeded order. Writes to the store are late, lost, or
// lose their answer, and caches lag. The faults are power cuts, pauses, kills and shutdowns; cuts
// between nodes, and from the store; disks that fail a write or a flush, are lost, rot, go back to
// an image, or lack room for a growth; failed steps; restores and recoveries.
//
//     each write that is confirmed is on a copy that has all earlier confirmed ones
//     a second copy that is connected and counts as current has all confirmed writes
//     two primaries never could confirm a write at the same time
//     only copies that differ are reported so, and the second one then gets no sync
//     a comparison counts only if it has reached the end
//     a takeover keeps the difference that a comparison has marked, and a former primary gets no
//         full sync
//     a mounted device is as large as the file system
//     with the store, and the primary or a current copy that has not lost power, a writer comes
//         back
//     with all nodes and room, the volume is whole and has the claimed size, and after a
//         comparison the copies are equal
#include "actors/controllers/storage/copies_plan.h"
#include "actors/kubelet/replicas/replica_plan.h"
#include "runtime/base/canary.h"
#include "runtime/base/rng.h"
#include "tests/support/drbd/drbd_model.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"

#define STEP REPLICA_STEP

enum {
    NODES = 3,
    VERSIONS_MAX = 20000,
    REQUESTS_MAX = 16,
    ROUNDS = 12,
    FAULT_TICKS = 900,
    CALM_TICKS = 30000,
    LOST_TICKS = 150, // until a node counts as lost
    MONTH_S = 31 * 24 * 60 * 60,
    VOLUME_BYTES = 16 << 20,
};
static const char *const names[NODES] = {"a", "b", "c"};

typedef struct {
    model_disk_t disk;
    Replicas__Record record;
    int64_t file_bytes, device_bytes;
    bool was_connected;
} sim_image_t;

typedef struct {
    drbd_model_t drbd;
    Replicas__Record record; // id 0: none
    Replicas__Setup setup;
    Replicas__Link link;
    bool has_setup, is_mounted, has_writer;
    int64_t file_bytes, device_bytes; // both outlast a power cut
    int64_t read_bytes;
    bool was_connected; // by DRBD's metadata
    bool has_compared;  // its last comparison has reached the end
    // The kubelet.
    replica_memory_t memory;
    replica_plan_t device_order, files_order;
    Replicas__Facts facts; // with the next four
    Replicas__Record seen_record;
    Replicas__Setup seen_setup;
    Replicas__Link seen_link;
    Replicas__Device seen_device;
    size_t version, life;
    int answer; // to its write: the new version; -1: a failure; 0: none yet
    bool has_facts, is_leaving;
    bool seems_stalled; // its disk was slow, and works
    // Faults.
    bool is_off, is_paused, is_cut_from_store, is_cut_from_peers, lacks_room;
    bool has_lost_device; // by a power cut, and it has not connected since
    int64_t silent_ticks;
    sim_image_t image;
} sim_node_t;

typedef struct {
    verdict_t next;
    int64_t read_revision;
    sim_node_t *node; // NULL: the controller
    size_t life;
} sim_request_t;

typedef struct {
    arena_t arena;
    rng_t rng;
    sim_node_t nodes[NODES];
    // Each state that the store has had, with the volume's revision and the store's.
    struct {
        verdict_t verdict;
        int64_t revision, store_revision;
        int64_t claimed_bytes;
    } versions[VERSIONS_MAX];
    size_t last, controller_version;
    sim_request_t requests[REQUESTS_MAX];
    size_t requests_len;
    model_writes_t confirmed;
    size_t writes, takeovers, restores, choices, images, rots, differences;
    int64_t unwhole_ticks, file_system_bytes, now_wall_s;
    int64_t kept_id; // of the second copy when a difference was stored
    bool has_cause;  // for a difference: the last comparison has met rot, or a failed disk
    bool is_calm, wants_move, has_confirmed, has_restored, is_traced;
    const char *fault;
} replicas_world_t;

#define EACH_NODE(w, n) for (sim_node_t *n = (w)->nodes; n < (w)->nodes + NODES; n++) // NOLINT

static const verdict_t *stored(const replicas_world_t *w) { return &w->versions[w->last].verdict; }
static const char *name_of(const replicas_world_t *w, const sim_node_t *n) {
    return names[n - w->nodes];
}
static bool happens(replicas_world_t *w, double chance) {
    return !w->is_calm && rng_chance(&w->rng, chance);
}

static sim_node_t *node_named(replicas_world_t *w, const char *name) {
    return *name ? &w->nodes[*name - 'a'] : NULL;
}

static void trace(const replicas_world_t *w, const sim_node_t *n, const char *what, int number) {
    if (w->is_traced) (void)fprintf(stderr, "%s %s %d\n", n ? name_of(w, n) : "-", what, number);
}

// ---- the store ----------------------------------------------------------------------------------
static void store(replicas_world_t *w, const verdict_t *next) {
    const char *text = verdict_print(&w->arena, next);
    const int64_t revision = w->versions[w->last].store_revision + 1;
    cr_assert_lt(++w->last, VERSIONS_MAX, "the verdict keeps changing");
    cr_assert(verdict_parse(&w->arena, text, &w->versions[w->last].verdict), "%s", text);
    w->versions[w->last].revision = w->versions[w->last].store_revision = revision;
    w->versions[w->last].claimed_bytes = w->versions[w->last - 1].claimed_bytes;
    trace(w, NULL, text, 0);
}

static void raise_claim(replicas_world_t *w) {
    const verdict_t same = *stored(w);
    store(w, &same);
    w->versions[w->last].claimed_bytes += VOLUME_BYTES;
}

static void send_write(replicas_world_t *w, sim_node_t *n, const verdict_t *next, size_t version) {
    if (w->requests_len == REQUESTS_MAX) {
        if (n) n->answer = -1;
        return;
    }
    sim_request_t *r = &w->requests[w->requests_len++];
    *r = (sim_request_t){.read_revision = w->versions[version].revision,
                         .node = n,
                         .life = n ? ++n->life : 0};
    cr_assert(verdict_parse(&w->arena, verdict_print(&w->arena, next), &r->next));
}

// A request may arrive after its sender has given it up, or has been killed.
static void run_store(replicas_world_t *w) {
    if (!w->requests_len) return;
    sim_request_t *at = &w->requests[rng_below(&w->rng, w->requests_len)];
    const sim_request_t r = *at;
    const bool is_heard = r.node && r.node->life == r.life && r.node->memory.is_writing;
    if (is_heard && (r.node->is_cut_from_store || happens(w, 0.1))) {
        r.node->answer = -1;
        r.node->life++;
        return;
    }
    if (r.node && !is_heard && happens(w, 0.9)) return;
    *at = w->requests[--w->requests_len];
    const bool is_taken = r.read_revision == w->versions[w->last].revision &&
                          !verdict_refusal(stored(w), &r.next, r.node ? name_of(w, r.node) : NULL,
                                           w->versions[w->last].store_revision);
    const bool takes_over =
        is_taken && r.node && !streq(r.next.primary.node, stored(w)->primary.node);
    w->takeovers += takes_over;
    if (takes_over && stored(w)->comparison && stored(w)->primary.state != COPY_FAILED &&
        drbd_model_state(&r.node->drbd).behind_bytes && !r.next.different_bytes)
        w->fault = "a difference that was marked is lost in a takeover";
    if (is_taken) store(w, &r.next);
    if (is_heard) r.node->answer = is_taken ? (int)w->last : -1;
}

static bool has_gone_back(const replicas_world_t *w, const sim_node_t *n) {
    const volume_copy_t *copy = verdict_copy_on(stored(w), name_of(w, n));
    return copy && copy->id == n->record.id && n->record.stamp && n->record.stamp < copy->stamp;
}

// A restore may erase the only record of a failed disk. As in cut_power, such a disk stays broken.
static void restore(replicas_world_t *w) {
    EACH_NODE(w, n) {
        const volume_copy_t *copy = verdict_copy_on(stored(w), name_of(w, n));
        if (copy && copy->state == COPY_FAILED && copy->id == n->record.id &&
            (!n->has_setup || n->setup.is_evicted || n->drbd.is_attached))
            n->record.is_damaged = true;
        n->record.is_damaged |= has_gone_back(w, n);
    }
    const size_t span = rng_chance(&w->rng, 0.5) && w->last > 3 ? 3 : w->last;
    const size_t from = w->last - rng_below(&w->rng, span + 1);
    const int64_t revision = w->versions[w->last].store_revision + 2L * VERDICT_STALE_REVISIONS;
    w->last++;
    w->versions[w->last] = w->versions[from];
    w->versions[w->last].store_revision = revision;
    w->controller_version = w->last;
    w->has_restored = true;
    w->restores++;
    trace(w, NULL, "restore", (int)from);
}

// ---- the controller -----------------------------------------------------------------------------
static bool is_ready(const sim_node_t *n) { return n && n->silent_ticks < LOST_TICKS / 3; }

static void run_controller(replicas_world_t *w) {
    w->controller_version += rng_below(&w->rng, w->last - w->controller_version + 1);
    const verdict_t *v = &w->versions[w->controller_version].verdict;
    const sim_node_t *primary = node_named(w, v->primary.node);
    copies_view_t view = {.verdict = v,
                          .revision = w->versions[w->controller_version].store_revision,
                          .primary_is_ready = is_ready(primary),
                          .second_is_ready = is_ready(node_named(w, v->second.node)),
                          .second_is_gone = !*v->second.node,
                          .is_failover_due = primary->silent_ticks > LOST_TICKS,
                          .is_second_wanted = w->wants_move,
                          .unwhole_ms = w->unwhole_ticks * (COPIES_REPLACE_MS / FAULT_TICKS),
                          .port = VERDICT_FIRST_PORT};
    EACH_NODE(w, n)
    if (is_ready(n) && !verdict_copy_on(v, name_of(w, n))) view.spare = name_of(w, n);
    verdict_t next;
    if (w->requests_len < REQUESTS_MAX / 2 && copies_plan(&view, &next))
        send_write(w, NULL, &next, w->controller_version);
}

// ---- sizes --------------------------------------------------------------------------------------
static int64_t smaller(int64_t a, int64_t b) { return a < b ? a : b; }

// The model is the first member of its node.
static sim_node_t *peer_of(const sim_node_t *n) {
    return drbd_model_has_peer(&n->drbd) ? (sim_node_t *)n->drbd.peer : NULL;
}

// A device keeps its last size while it is alone. With a peer it gets that of the smaller file.
static void agree_on_size(sim_node_t *n) {
    sim_node_t *peer = peer_of(n);
    if (peer) n->device_bytes = peer->device_bytes = smaller(n->file_bytes, peer->file_bytes);
}

// DRBD refuses a connection that would shrink a complete disk.
static bool is_too_large_for(const sim_node_t *n, const sim_node_t *other) {
    return n->drbd.disk.is_complete && n->device_bytes > other->file_bytes;
}

// Returns the size that the step gives the file; 0: it leaves the file as it is.
static int64_t file_bytes_after(const sim_node_t *n, const replica_plan_t *order) {
    if (order->step == STEP(ADOPT)) return n->file_bytes; // it grows later
    const bool sets_size =
        order->step == STEP(CREATE) || order->step == STEP(REBUILD) || order->step == STEP(GROW);
    return sets_size ? order->record.bytes : 0;
}

// ---- a node's host ------------------------------------------------------------------------------
static void confirm(replicas_world_t *w, const sim_node_t *by, const model_writes_t *writes) {
    static const model_writes_t none;
    const drbd_model_t *d = &by->drbd;
    if (!by->has_writer || model_writes_has_all(&none, writes)) return;
    const model_disk_t *disk = d->is_attached || !d->peer ? &d->disk : &d->peer->disk;
    if (!model_writes_has_all(&disk->writes, &w->confirmed)) w->fault = "a confirmed write is lost";
    for (size_t i = 0; i < LENGTH_OF(writes->words); i++) w->confirmed.words[i] |= writes->words[i];
    w->has_confirmed = true;
}

static void resume(replicas_world_t *w, sim_node_t *n) {
    model_writes_t released = {0};
    drbd_model_disconnect(&n->drbd);
    drbd_model_resume(&n->drbd, &released);
    confirm(w, n, &released);
}

static bool begin_device(replicas_world_t *w, sim_node_t *n, const replica_plan_t *order) {
    if (n->has_setup || !n->record.id) return false;
    if (order->may_lack_writes && streq(n->record.leader, name_of(w, n)))
        w->fault = "a former primary's block that may be the sound one is lost";
    n->was_connected = false;
    n->read_bytes = 0;
    n->has_setup = true;
    n->setup = (Replicas__Setup){.id = order->record.id, .is_attached = true};
    drbd_model_up(&n->drbd, order->may_lack_writes);
    return true;
}

// Returns true if the node could not report its failed disk before it ordered the step.
static bool cannot_report(const replicas_world_t *w, const sim_node_t *n) {
    const bool has_no_store =
        n->memory.write_has_failed || !verdict_copy_on(stored(w), name_of(w, n));
    return !replica_device_has_failed(&n->seen_device) || (n->is_leaving && has_no_store);
}

static bool has_sound_disk(const drbd_model_t *d) {
    const Replicas__Device state = drbd_model_state(d);
    return !replica_device_has_failed(&state);
}

// As replica_record_write does.
static void write_record(sim_node_t *n, const Replicas__Record *record) {
    const int64_t stamp = n->record.id == record->id ? n->record.stamp : 0;
    n->record = *record;
    if (stamp > record->stamp) n->record.stamp = stamp;
}

// It follows actors/kubelet/replicas/replica_steps.c. With `is_cut_short` it ends in the middle.
static bool perform(replicas_world_t *w, sim_node_t *n, const replica_plan_t *order,
                    bool is_cut_short) {
    drbd_model_t *d = &n->drbd;
    const replica_step_t step = order->step;
    const bool makes = step == STEP(CREATE) || step == STEP(ADOPT) || step == STEP(REBUILD);
    if (makes || step == STEP(TRASH) ? n->has_setup : step != STEP(UP) && !n->has_setup)
        return false;
    const int64_t file_bytes = file_bytes_after(n, order);
    if (n->lacks_room && file_bytes > n->file_bytes) return false;
    if (step == STEP(PROMOTE) || (step == STEP(CONNECT) && order->record.bytes))
        write_record(n, &order->record);
    if (step == STEP(EVICT) && !n->setup.is_evicted && !d->is_attached &&
        (w->has_restored || (n->is_leaving && n->memory.write_has_failed)))
        n->record.is_damaged = true; // see `restore` and `cut_power`
    if (step == STEP(EVICT)) n->setup.is_evicted = d->is_suspended = true;
    if (step == STEP(RESUME) || step == STEP(EVICT) || step == STEP(CONNECT) ||
        step == STEP(DISCONNECT))
        drbd_model_disconnect(d);
    if (step == STEP(REBUILD)) n->record.is_damaged = true;
    if (step == STEP(GROW) && file_bytes > n->file_bytes) {
        n->file_bytes = file_bytes;
        agree_on_size(n);
    }
    if (is_cut_short) return false;
    switch (step) {
    case STEP(CREATE):
    case STEP(ADOPT):
    case STEP(REBUILD):
        drbd_model_format(d, step != STEP(REBUILD));
        n->was_connected = false;
        write_record(n, &order->record);
        n->record.bytes = n->file_bytes = n->device_bytes = file_bytes;
        if (step != STEP(REBUILD)) w->file_system_bytes = smaller(w->file_system_bytes, file_bytes);
        return true;
    case STEP(GROW): write_record(n, &order->record); return true;
    case STEP(GROW_FILES):
        if (!n->is_mounted || n->setup.is_evicted || order->record.bytes > n->device_bytes)
            return false;
        if (order->record.bytes > w->file_system_bytes) w->file_system_bytes = order->record.bytes;
        return true;
    case STEP(UP): return begin_device(w, n, order);
    case STEP(PROMOTE): return drbd_model_promote(d);
    case STEP(CONNECT):
        n->has_lost_device = false;
        n->link = order->link;
        n->setup.link = &n->link;
        drbd_model_connect(d, n->link.term, n->link.can_compare);
        return true;
    case STEP(DISCONNECT): n->record.is_flushed |= has_sound_disk(d) && !d->is_primary; return true;
    case STEP(STAMP):
        n->record.stamp = order->record.stamp;
        n->record.different_bytes = order->record.different_bytes;
        return true;
    case STEP(COMPARE): n->has_compared = false; return drbd_model_compare(d);
    case STEP(SUSPEND): drbd_model_suspend(d); return true;
    case STEP(RESUME):
        if (d->is_attached) resume(w, n);
        return d->is_attached;
    case STEP(EVICT):
        drbd_model_detach(d);
        n->has_writer = false;
        resume(w, n);
        return true;
    case STEP(DOWN):
        if (n->is_mounted) return false;
        if (!d->is_attached && !n->setup.is_evicted && cannot_report(w, n))
            n->record.is_damaged = true; // see `cut_power`
        n->record.is_flushed |= has_sound_disk(d) && (n->setup.link || d->is_primary);
        drbd_model_down(d);
        n->has_setup = false;
        return true;
    case STEP(TRASH):
        n->record.id = n->file_bytes = 0;
        d->disk = (model_disk_t){0};
        return true;
    case STEP(MOUNT): return n->is_mounted = d->is_primary && !n->setup.is_evicted;
    case STEP(UNMOUNT): n->is_mounted &= n->has_writer; return !n->is_mounted;
    default: return true;
    }
}

static void read_facts(replicas_world_t *w, sim_node_t *n) {
    const bool has_failed = n->has_setup && !n->setup.is_evicted && !n->drbd.is_attached;
    n->seen_device = drbd_model_state(&n->drbd);
    if ((has_failed || (n->drbd.is_attached && replica_device_has_failed(&n->seen_device))) &&
        n->record.id && !happens(w, 0.8))
        n->record.is_damaged = true;
    n->seen_device.read_bytes = n->read_bytes;
    n->seen_record = n->record;
    n->seen_setup = n->setup;
    n->seen_link = n->link;
    if (n->setup.link) n->seen_setup.link = &n->seen_link;
    n->facts = (Replicas__Facts){.record = n->record.id ? &n->seen_record : NULL,
                                 .setup = n->has_setup ? &n->seen_setup : NULL,
                                 .device = n->has_setup ? &n->seen_device : NULL,
                                 .device_bytes = n->device_bytes,
                                 .was_connected = n->was_connected,
                                 .is_mounted = n->is_mounted,
                                 .is_served = n->is_mounted};
    n->has_facts = true;
    replica_memory_read(&n->memory, &n->facts);
}

static void run_host(replicas_world_t *w, sim_node_t *n, bool touches_files) {
    const replica_step_t step = touches_files ? n->memory.files_step : n->memory.device_step;
    if (!step || (touches_files && n->drbd.is_suspended)) return;
    const replica_plan_t *order = touches_files ? &n->files_order : &n->device_order;
    const bool is_done = perform(w, n, order, happens(w, 0.03));
    trace(w, n, is_done ? "step" : "failed step", (int)step);
    const bool is_passing = step == STEP(UNMOUNT) || rng_chance(&w->rng, 0.5);
    replica_memory_end_step(&n->memory, step,
                            is_done      ? NULL
                            : is_passing ? ""
                                         : "it fails",
                            order->record.bytes);
    n->has_facts = false;
}

// ---- a node's kubelet and pod -------------------------------------------------------------------
static void run_kubelet(replicas_world_t *w, sim_node_t *n) {
    if (n->answer) {
        const size_t version = n->answer > 0 ? (size_t)n->answer : 0;
        if (version > n->version) n->version = version;
        replica_memory_end_write(&n->memory, version ? w->versions[version].verdict.epoch : 0);
        n->answer = 0;
    }
    if (n->memory.device_step && !n->seems_stalled) return;
    if (!n->memory.device_step && (!n->has_facts || rng_chance(&w->rng, 0.3)))
        return read_facts(w, n);
    const replica_view_t view = {.node = name_of(w, n),
                                 .facts = &n->facts,
                                 .memory = &n->memory,
                                 .verdict = &w->versions[n->version].verdict,
                                 .revision = w->versions[n->version].store_revision,
                                 .volume_uid = "uid",
                                 .bytes = w->versions[n->version].claimed_bytes,
                                 .address = name_of(w, n),
                                 .has_secret = true,
                                 .now_wall_s = w->now_wall_s,
                                 .is_leaving = n->is_leaving,
                                 .is_stalled = n->seems_stalled};
    const replica_plan_t plan = replica_plan(&view);
    replica_memory_begin(&n->memory, &plan);
    if (plan.writes && plan.next.compared_wall_s > view.verdict->compared_wall_s &&
        !n->has_compared)
        w->fault = "a comparison that broke off counts";
    if (plan.writes) send_write(w, n, &plan.next, n->version);
    if (plan.step)
        *(replica_step_touches_files(plan.step) ? &n->files_order : &n->device_order) = plan;
}

static void kill_kubelet(replicas_world_t *w, sim_node_t *n) {
    n->memory = (replica_memory_t){0};
    n->has_facts = false;
    n->answer = 0;
    n->life++;
    n->version -= rng_below(&w->rng, n->version < 3 ? 1 : 3); // its new list may be older
}

static bool can_reach(const sim_node_t *a, const sim_node_t *b) {
    return !a->is_paused && !b->is_paused && !a->is_cut_from_peers && !b->is_cut_from_peers;
}

static bool is_cut_off(const sim_node_t *n) { return !peer_of(n) || !can_reach(n, peer_of(n)); }

static void run_pod(replicas_world_t *w, sim_node_t *n) {
    const bool ends = n->is_leaving || w->wants_move;
    n->has_writer = n->is_mounted && !ends && (n->has_writer || !n->setup.is_evicted);
    model_writes_t confirmed = {0};
    if (!n->has_writer || w->writes + 1 == MODEL_WRITES_MAX) return;
    if (!rng_chance(&w->rng, w->is_calm ? !w->has_confirmed * 0.05 : 0.4)) return;
    drbd_model_write(&n->drbd, ++w->writes, is_cut_off(n), &confirmed);
    confirm(w, n, &confirmed);
}

// The connection may break and return between two readings of the kubelet.
static void run_comparison(replicas_world_t *w, sim_node_t *n) {
    sim_node_t *peer = peer_of(n), *primary = n->drbd.is_primary ? n : peer;
    if (happens(w, 0.05)) {
        primary->read_bytes += primary->device_bytes / 2;
        drbd_model_time_out(&n->drbd);
        return drbd_model_time_out(&peer->drbd);
    }
    w->has_cause =
        memcmp(&n->drbd.disk.rotten, &peer->drbd.disk.rotten, sizeof n->drbd.disk.rotten);
    primary->has_compared = rng_chance(&w->rng, 0.3);
    if (primary->has_compared) primary->read_bytes += primary->device_bytes;
    drbd_model_advance_comparison(&n->drbd, primary->has_compared);
}

static void run_drbd(replicas_world_t *w, sim_node_t *n) {
    if (rng_chance(&w->rng, 0.1)) drbd_model_flush(&n->drbd);
    if (n->drbd.peer && is_cut_off(n)) drbd_model_time_out(&n->drbd);
    if (!is_cut_off(n) && rng_chance(&w->rng, 0.3)) drbd_model_end_sync(&n->drbd);
    if (!is_cut_off(n) && n->drbd.is_comparing) run_comparison(w, n);
    if (n->drbd.connection != REPLICA_CONNECTION(WAITING)) return;
    sim_node_t *other = node_named(w, n->link.peer_address);
    model_writes_t confirmed = {0};
    if (!other->drbd.connection || node_named(w, other->link.peer_address) != n ||
        !can_reach(n, other))
        return;
    if (is_too_large_for(n, other) || is_too_large_for(other, n)) {
        drbd_model_disconnect(&n->drbd);
        return drbd_model_disconnect(&other->drbd);
    }
    drbd_model_meet(&n->drbd, &other->drbd, &confirmed);
    agree_on_size(n);
    confirm(w, n->drbd.is_primary ? n : other, &confirmed);
}

// ---- faults -------------------------------------------------------------------------------------
static bool has_all(const replicas_world_t *w, const sim_node_t *n) {
    return n->record.id && n->drbd.disk.is_complete &&
           model_writes_has_all(&n->drbd.disk.writes, &w->confirmed);
}

// A write that only a cache has is lost with the power: docs/replicated-volumes.md names that
// limit. So after the loss of the primary's disk, the other one flushes in time.
static void spare_last_cache(replicas_world_t *w, sim_node_t *n) {
    EACH_NODE(w, other)
    if (other != n && has_all(w, other) && !other->record.is_damaged &&
        !other->drbd.has_failed_flush && !has_gone_back(w, other) &&
        (!other->has_setup || other->setup.is_evicted || other->drbd.is_attached))
        return;
    drbd_model_flush(&n->drbd);
}

// DRBD does not stop for a failed disk. If the failure reaches neither the store nor the disk, and
// the disk works again after a restart, writes are lost: docs/replicated-volumes.md names that
// limit. So here such a disk stays broken.
static void cut_power(replicas_world_t *w, sim_node_t *n) {
    const volume_copy_t *copy = verdict_copy_on(stored(w), name_of(w, n));
    const bool has_failed = n->has_setup && !n->setup.is_evicted && !n->drbd.is_attached;
    if (has_failed && (!copy || copy->state != COPY_FAILED || w->has_restored))
        n->record.is_damaged = true;
    n->has_lost_device |= n->has_setup;
    if (n->drbd.peer && n->drbd.is_attached) {
        n->was_connected = true;
        n->record.is_flushed |= happens(w, 0.3); // as if release 0.3 had connected it
    }
    spare_last_cache(w, n);
    drbd_model_cut_power(&n->drbd);
    kill_kubelet(w, n);
    n->has_setup = n->is_mounted = n->has_writer = n->is_leaving = n->is_paused = false;
    n->is_off = true;
}

// The last sound disk with all writes is spared.
static bool may_lose_disk(replicas_world_t *w, const sim_node_t *n) {
    const verdict_t *v = stored(w);
    const sim_node_t *primary = node_named(w, v->primary.node);
    if (w->has_restored || v->is_doubted) return false;
    EACH_NODE(w, any)
    if (any->drbd.has_failed_flush || has_gone_back(w, any) ||
        (any->has_setup ? !any->drbd.is_attached : any->record.is_damaged))
        return false;
    return n != primary
               ? !v->handover && has_all(w, primary) && v->primary.state == COPY_SERVING
               : v->is_whole && !is_cut_off(n) && !n->drbd.is_suspended && !n->memory.is_writing;
}

static void take_image(sim_node_t *n) {
    drbd_model_t stopped = n->drbd;
    stopped.peer = NULL;
    drbd_model_cut_power(&stopped);
    n->image = (sim_image_t){.disk = stopped.disk,
                             .record = n->record,
                             .was_connected = n->was_connected || n->drbd.peer,
                             .file_bytes = n->file_bytes,
                             .device_bytes = n->device_bytes};
}

// Only an image with an earlier stamp is recognized: docs/replicated-volumes.md names that limit.
// A later one of a running second copy is a power cut that has lost more writes.
static void go_back(replicas_world_t *w, sim_node_t *n) {
    const volume_copy_t *copy = verdict_copy_on(stored(w), name_of(w, n));
    const sim_image_t *image = &n->image;
    if (!copy || !image->record.stamp || image->record.id != copy->id || !may_lose_disk(w, n))
        return;
    const bool is_power_cut = copy == &stored(w)->second && !image->record.is_flushed &&
                              !streq(image->record.leader, name_of(w, n)) &&
                              image->record.term == n->record.term &&
                              image->disk.generation == n->drbd.disk.generation;
    if (image->record.stamp >= copy->stamp && !is_power_cut) return;
    cut_power(w, n);
    n->drbd.disk = image->disk;
    n->record = image->record;
    n->was_connected = image->was_connected;
    n->file_bytes = image->file_bytes;
    n->device_bytes = image->device_bytes;
    n->has_lost_device |= !image->record.is_flushed;
    w->images++;
}

static void add_fault(replicas_world_t *w) {
    sim_node_t *n = &w->nodes[rng_below(&w->rng, NODES)];
    const int fault = (int)rng_below(&w->rng, 24);
    trace(w, n, "fault", fault);
    switch (fault) {
    case 0:
    case 1: return cut_power(w, n);
    case 2: return kill_kubelet(w, n);
    case 3: n->is_paused = !n->is_off; break;
    case 4: n->is_cut_from_store = true; break;
    case 5: n->is_cut_from_peers = true; break;
    case 6: n->is_leaving = !n->is_off; break;
    case 7: w->wants_move = !w->wants_move; break;
    case 8:
        if (n->has_setup && may_lose_disk(w, n)) drbd_model_detach(&n->drbd);
        break;
    case 9:
        if (rng_chance(&w->rng, 0.3)) restore(w);
        break;
    case 10:
        if (!may_lose_disk(w, n) || !rng_chance(&w->rng, 0.3)) break;
        cut_power(w, n);
        n->record.id = n->file_bytes = 0;
        n->drbd.disk = (model_disk_t){0};
        break;
    case 11:
        if (rng_chance(&w->rng, 0.5)) raise_claim(w);
        break;
    case 12: n->lacks_room = !n->lacks_room && n->file_bytes; break;
    case 13: n->seems_stalled = !n->seems_stalled; break;
    case 14:
        if (may_lose_disk(w, n)) drbd_model_fail_flush(&n->drbd);
        break;
    case 15: return take_image(n);
    case 16: return go_back(w, n);
    case 17: w->now_wall_s += MONTH_S; break;
    case 18:
        if (n->record.id && rng_chance(&w->rng, 0.5))
            model_writes_add(&n->drbd.disk.rotten, ++w->rots);
        break;
    default: n->is_off = n->is_paused = n->is_cut_from_store = n->is_cut_from_peers = false;
    }
}

// ---- a run --------------------------------------------------------------------------------------
static bool is_writer(const sim_node_t *n) {
    const drbd_model_t *d = &n->drbd;
    return n->has_writer && !d->is_suspended &&
           (d->peer ? drbd_model_has_peer(d) || d->peer_was_partial : d->is_attached);
}

static bool has_hidden_gap(replicas_world_t *w) {
    const sim_node_t *n = node_named(w, stored(w)->second.node);
    return stored(w)->is_whole && !w->has_restored && peer_of(n) && n->drbd.is_attached &&
           n->drbd.connection == REPLICA_CONNECTION(CONNECTED) && !has_all(w, n);
}

static bool are_rotten_alike(replicas_world_t *w) {
    const sim_node_t *a = node_named(w, stored(w)->primary.node);
    const sim_node_t *b = node_named(w, stored(w)->second.node);
    return !memcmp(&a->drbd.disk.rotten, &b->drbd.disk.rotten, sizeof a->drbd.disk.rotten);
}

// A restore forgets a difference that the second node has not recorded yet.
// The marks of writes that a failed disk has missed look the same: known-issues.md names that.
static void check_difference(replicas_world_t *w) {
    const verdict_t *v = stored(w);
    const sim_node_t *second = node_named(w, v->second.node);
    w->has_cause |= v->comparison && second && second->has_setup && !second->drbd.is_attached;
    if (v->different_bytes && !w->has_restored && w->kept_id != v->second.id) {
        w->kept_id = v->second.id;
        w->differences++;
        if (!w->has_cause) w->fault = "equal copies are called different";
    }
    EACH_NODE(w, n) {
        const bool is_kept = n->record.different_bytes || (v->different_bytes && !w->has_restored &&
                                                           n->record.id == v->second.id);
        if (is_kept && !n->drbd.is_primary && n->drbd.connection == REPLICA_CONNECTION(SYNCING))
            w->fault = "a block that may be the sound one is lost";
    }
}

static void tick(replicas_world_t *w) {
    size_t writers = 0;
    EACH_NODE(w, n) {
        const bool is_silent = n->is_off || n->is_paused || n->is_cut_from_store || n->is_leaving;
        n->silent_ticks = is_silent ? n->silent_ticks + 1 : 0;
        if (n->is_leaving && !n->has_setup && !n->memory.is_writing) cut_power(w, n);
        writers += is_writer(n);
        if (is_writer(n) && n->device_bytes < w->file_system_bytes)
            w->fault = "a device is smaller than its file system";
    }
    check_difference(w);
    if (writers > 1) w->fault = "two writers";
    if (has_hidden_gap(w)) w->fault = "a write is lost on a connected copy that counts as current";
    w->unwhole_ticks = stored(w)->is_whole ? 0 : w->unwhole_ticks + 1;
    const int64_t age = w->versions[w->last].store_revision - stored(w)->epoch;
    w->has_restored &= !stored(w)->is_whole || age >= VERDICT_STALE_REVISIONS;
    if (rng_chance(&w->rng, 0.3)) run_store(w);
    if (rng_chance(&w->rng, 0.1)) run_controller(w);
    sim_node_t *n = &w->nodes[rng_below(&w->rng, NODES)];
    if (n->is_off || n->is_paused) return;
    if (!n->is_cut_from_store && rng_chance(&w->rng, 0.4))
        n->version += rng_below(&w->rng, w->last - n->version + 1);
    if (rng_chance(&w->rng, 0.1)) {
        replica_memory_end_rest(&n->memory);
        replica_memory_poll(&n->memory);
    }
    if (happens(w, 0.01)) n->memory.stamp_polls = 0; // an hour has passed
    if (rng_chance(&w->rng, 0.8)) run_kubelet(w, n);
    if (rng_chance(&w->rng, 0.5)) run_host(w, n, false);
    if (rng_chance(&w->rng, 0.5)) run_host(w, n, true);
    if (rng_chance(&w->rng, 0.3)) run_drbd(w, n);
    run_pod(w, n);
}

static bool is_settled(const replicas_world_t *w) {
    const verdict_t *v = stored(w);
    return v->is_whole && !v->handover && !w->has_restored && w->has_confirmed &&
           v->compared_wall_s == w->now_wall_s &&
           v->primary.bytes >= w->versions[w->last].claimed_bytes;
}

static bool run_until(replicas_world_t *w, bool needs_whole) {
    w->has_confirmed = false;
    for (int i = 0; i < CALM_TICKS && !w->fault; i++) {
        tick(w);
        if (needs_whole ? is_settled(w) : w->has_confirmed) return true;
        if (needs_whole && stored(w)->different_bytes && i > FAULT_TICKS) break;
    }
    return false;
}

static void mend(sim_node_t *n) {
    n->is_off = n->is_paused = n->is_cut_from_store = n->is_cut_from_peers = n->is_leaving = false;
    n->seems_stalled = false;
}

static bool is_sound(const sim_node_t *n, const volume_copy_t *copy) {
    return n->record.id == copy->id && !n->record.is_damaged &&
           (!n->record.stamp || n->record.stamp >= copy->stamp) && copy->state != COPY_FAILED &&
           (!n->has_setup || (n->drbd.is_attached && !n->drbd.has_failed_flush));
}

// All nodes but one with a current copy lose power.
static void check_one_survivor(replicas_world_t *w) {
    w->requests_len = 0;
    EACH_NODE(w, n) kill_kubelet(w, n);
    const verdict_t *v = stored(w);
    const bool takes_second = v->is_whole && rng_chance(&w->rng, 0.7);
    const volume_copy_t *copy = takes_second ? &v->second : &v->primary;
    sim_node_t *survivor = node_named(w, copy->node);
    if (w->has_restored || v->is_doubted || !is_sound(survivor, copy)) return;
    EACH_NODE(w, n) if (n != survivor) cut_power(w, n);
    mend(survivor);
    trace(w, survivor, "survives", 0);
    if (takes_second && survivor->has_lost_device) { // it may wait, and must lose nothing
        for (int i = 0; i < FAULT_TICKS && !w->fault; i++) tick(w);
        return;
    }
    if (!run_until(w, false) && !w->fault) w->fault = "no writer with a current copy";
}

// A person chooses the newest copy if a doubt stays, or if the only current copy has failed.
static void check_all_nodes(replicas_world_t *w) {
    EACH_NODE(w, n) mend(n), n->lacks_room = false;
    w->now_wall_s += MONTH_S;
    EACH_NODE(w, n) kill_kubelet(w, n); // a comparison that has begun may be past the rot
    if (run_until(w, true) && !are_rotten_alike(w)) w->fault = "a difference is not found";
    if (w->fault || is_settled(w)) return;
    const verdict_t *v = stored(w);
    const sim_node_t *primary = node_named(w, v->primary.node), *best = NULL;
    EACH_NODE(w, n) if (has_all(w, n) && (!best || n->has_writer)) best = n;
    if (!v->is_doubted && !v->different_bytes && is_sound(primary, &v->primary))
        w->fault = "it does not become whole";
    if (w->fault) return;
    w->choices += !v->different_bytes;
    if (!best && w->writes) {
        w->fault = "no copy has all confirmed writes";
        return;
    }
    verdict_t next = verdict_next(v, w->versions[w->last].store_revision);
    verdict_choose(&next, name_of(w, best ? best : primary));
    if (!best) next.primary.state = COPY_NEW; // the claim is created again
    EACH_NODE(w, n) n->has_writer = false;
    EACH_NODE(w, n) if (n != best) cut_power(w, n), mend(n);
    store(w, &next);
    if (!run_until(w, true) && !w->fault) w->fault = "it does not become whole after a choice";
}

static void play(replicas_world_t *w, uint64_t seed) {
    *w = (replicas_world_t){.file_system_bytes = VOLUME_BYTES,
                            .now_wall_s = 1,
                            .is_traced = getenv("TROUPE_SIM_TRACE")};
    rng_init(&w->rng, seed);
    w->versions[0].verdict = verdict_new("a", COPY_NEW, 1);
    w->versions[0].revision = w->versions[0].store_revision = 1;
    w->versions[0].claimed_bytes = VOLUME_BYTES;
    for (int round = 0; round < ROUNDS && !w->fault; round++) {
        const double rate = rng_chance(&w->rng, 0.5) ? 0.03 : 0.008;
        w->is_calm = false;
        for (int i = 0; i < FAULT_TICKS && !w->fault; i++) {
            if (happens(w, rate)) add_fault(w);
            tick(w);
        }
        w->is_calm = true;
        w->wants_move = false;
        if (rng_chance(&w->rng, 0.5) && !w->fault) check_one_survivor(w);
        if (rng_chance(&w->rng, 0.7) && !w->fault) check_all_nodes(w);
    }
    arena_done(&w->arena);
}

// ---- tests --------------------------------------------------------------------------------------
static replicas_world_t world;

Test(replicas, no_confirmed_write_is_lost_and_a_writer_comes_back)
{
    size_t takeovers = 0, restores = 0, choices = 0, images = 0, differences = 0;
    const uint64_t seeds = seeds_count(100);
    for (uint64_t seed = seed_first(1), n = seeds; n--; seed++) {
        play(&world, seed);
        cr_assert_null(world.fault, "seed %llu: %s", (unsigned long long)seed, world.fault);
        takeovers += world.takeovers;
        restores += world.restores;
        choices += world.choices;
        images += world.images;
        differences += world.differences;
    }
    cr_log_info(
        "%zu takeovers, %zu restores, %zu choices by a person, %zu older images, %zu differences",
        takeovers, restores, choices, images, differences);
    cr_expect(seeds < 100 || (images > seeds / 2 && differences > seeds / 4));
    cr_expect(seeds < 100 || (takeovers > seeds && restores > seeds && choices < restores / 2));
    ASSERT_NO_LEAKS();
}

static void must_be_found(canary_t canary) {
    if (!canary_plant(canary)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= 300; seed++) {
        play(&world, seed);
        if (world.fault && (strstr(world.fault, "is lost") || strstr(world.fault, "two writers")))
            return;
    }
    cr_assert_fail("%s is not found", canary_name(canary));
}

Test(replicas, a_restored_verdict_that_is_trusted_is_found)
{ must_be_found(CANARY_VERDICT_OUTLASTS_RESTORE); }

Test(replicas, a_primary_that_goes_on_without_the_store_is_found)
{ must_be_found(CANARY_REPLICA_RESUMES_UNASKED); }

Test(replicas, an_outdated_copy_that_takes_over_is_found)
{ must_be_found(CANARY_REPLICA_OUTDATED_LEADS); }

Test(replicas, a_copy_that_counts_as_current_too_early_is_found)
{ must_be_found(CANARY_REPLICA_WHOLE_TOO_EARLY); }

Test(replicas, a_failed_disk_that_is_trusted_is_found)
{ must_be_found(CANARY_REPLICA_FORGETS_FAILURE); }

Test(replicas, a_copy_that_is_trusted_after_a_power_cut_is_found)
{ must_be_found(CANARY_REPLICA_FORGETS_POWER); }

Test(replicas, a_copy_that_is_trusted_after_a_failed_flush_is_found)
{ must_be_found(CANARY_REPLICA_FORGETS_FLUSH); }

Test(replicas, an_older_image_that_is_trusted_is_found)
{ must_be_found(CANARY_REPLICA_TRUSTS_IMAGE); }

Test(replicas, a_sync_of_copies_that_differ_is_found)
{ must_be_found(CANARY_REPLICA_HIDES_DIFFERENCE); }

Test(replicas, a_doubt_that_ends_with_the_restored_primary_is_found)
{ must_be_found(CANARY_DOUBT_TRUSTS_STORE); }
