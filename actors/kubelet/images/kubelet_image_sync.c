// kubelet_image_sync - keeps the images folder of a master equal to those of the other masters
// (image_sync_plan.h decides).
//
//     kubelet/A ── Inventory ──► kubelet/B                   after a change, and when B appears
//     kubelet/B ── ReadImage ──► kubelet/A ─► runtime/A      each blob that B needs, part by part
//
// A master accepts inventories only from masters, and checks each blob against them. On a worker
// and on a single master the module never begins.
#include "actors/kubelet/images/image_jobs.h"
#include "actors/kubelet/images/image_sync_plan.h"
#include "actors/kubelet/images/master_images.h"
#include "actors/kubelet/kubelet_state.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include <sys/epoll.h>

constexpr int64_t ASK_TIMEOUT_MS = 60'000;
constexpr int64_t READ_DELAY_MS = 200; // the events of one import cause one read
constexpr backoff_t BACKOFF = {.first_ms = 1000, .max_ms = 300'000};
constexpr int FAILURES_UNREPORTED = 2;
constexpr int64_t LONG_LEASES = 30; // five minutes by default
constexpr int64_t FULL_PERCENT_MAX = 95;

enum { TAG_CHANGED, TAG_READ, TAG_RETRY, TAG_PART, TAG_PEER }; // TAG_PEER + its index

typedef struct {
    char *name, *address; // of its kubelet
    arena_t arena;
    const Images__Inventory *inventory; // nullptr: it is not connected, or has sent none
    bool is_due, is_sending;            // our inventory
    int64_t backoff_ms;
} sync_peer_t;

typedef struct {
    int count;
    int64_t retry_ms;
    bool is_reported;
    why_t why;
} copy_failure_t;

typedef enum {
    COPY_NONE,
    COPY_WRITES, // a job begins it, or writes a part
    COPY_NEEDS_PART,
    COPY_AWAITS_PART,
    COPY_HAS_PART,
    COPY_IS_GIVEN_UP,
} copy_phase_t;

typedef struct {
    image_jobs_t *jobs; // nullptr: the module has not begun
    side_call_t *call;  // the job that runs
    int64_t call_began_ms;
    VEC(sync_peer_t) peers;

    blob_t *own; // the packed inventory; nullptr: the folder has not been read
    bool takes_part, is_read_due;
    int64_t read_backoff_ms;
    char *folder_error;

    arena_t plan_arena;
    image_sync_plan_t plan;
    int64_t lone_since_ms; // 0: the plan has no lone image
    map_t failures;        // copy_failure_t by the key of a copy in the plan

    copy_phase_t phase;
    char *copy_key;
    uint64_t part_ask;
    bool is_source_fresh; // the source has read its folder again for this copy
} kubelet_image_sync_t;

static kubelet_image_sync_t *state_of(actor_t *me) { return module_state(me, MODULE_SYNC); }
static uint64_t tag_of(uint64_t id) { return module_tag(MODULE_SYNC, id); }

static const char *names_of(arena_t *arena, const Images__Image *first, size_t len) {
    return len == 1 ? arena_printf(arena, "%.200s", first->name)
                    : arena_printf(arena, "%.200s and %zu more", first->name, len - 1);
}

static const char *names_in(arena_t *arena, const image_sync_copy_t *copy) {
    return names_of(arena, copy->images.images[0], copy->images.n_images);
}

// ---- the plan -----------------------------------------------------------------------------------
static const image_sync_copy_t *planned_copy(const kubelet_image_sync_t *k, const char *key) {
    for (size_t i = 0; i < k->plan.copies_len; i++)
        if (streq(k->plan.copies[i].key, key)) return &k->plan.copies[i];
    return nullptr;
}

// Keeps only the failures of planned copies.
static void prune_failures(kubelet_image_sync_t *k) {
    map_t kept = {};
    const char *key;
    void *failure;
    for (size_t at = 0; map_next(&k->failures, &at, &key, &failure);) {
        if (planned_copy(k, key))
            map_put(&kept, key, failure);
        else
            free(failure);
    }
    map_done(&k->failures);
    k->failures = kept;
}

static void report_outdated(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    Images__Outdated outdated = IMAGES__OUTDATED__INIT;
    outdated.marks =
        image_marks_list(&state_of(me)->plan.outdated, actor_arena(me), &outdated.n_marks);
    actor_tell(me, self->runtime_address, &outdated.base);
}

// Call it after each change of an inventory: the plan borrows from them.
static void plan_again(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    image_sync_plan_done(&k->plan);
    arena_done(&k->plan_arena);
    k->plan_arena = (arena_t){};
    if (k->takes_part) {
        image_sync_peer_t *peers = ARENA_ARRAY(&k->plan_arena, image_sync_peer_t, k->peers.len + 1);
        size_t len = 0;
        for (const sync_peer_t *p = k->peers.at; p < k->peers.at + k->peers.len; p++)
            if (p->inventory)
                peers[len++] = (image_sync_peer_t){.name = p->name, .inventory = p->inventory};
        const Images__Inventory *own =
            msg_unpack_own(&k->plan_arena, &images__inventory__descriptor, blob_bytes(k->own));
        k->plan = image_sync_plan(&k->plan_arena, own, peers, len);
    }
    if (!k->plan.lone) k->lone_since_ms = 0;
    if (k->plan.lone && !k->lone_since_ms) k->lone_since_ms = actor_now_ms(me);
    // After an error, the timer repeats the removals.
    if (map_len(&k->plan.removals.by_name) && !k->folder_error) k->is_read_due = true;
    prune_failures(k);
    report_outdated(me);
}

// ---- the results of jobs ------------------------------------------------------------------------
static void postpone_copy(actor_t *me, err_t err, const char *why) {
    kubelet_image_sync_t *k = state_of(me);
    copy_failure_t *failure = map_get(&k->failures, k->copy_key);
    if (!failure) map_put(&k->failures, k->copy_key, failure = NEW(copy_failure_t));
    failure->count++;
    failure->retry_ms = actor_now_ms(me) + backoff_after_ms(BACKOFF, failure->count);
    failure->is_reported = err == ERR_DISK_FULL || failure->count > FAILURES_UNREPORTED;
    (void)why_set(&failure->why, err, "%s", why);
}

static void on_copy_job_done(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    const image_jobs_t *j = k->jobs;
    k->phase = j->copy ? COPY_NEEDS_PART : COPY_NONE;
    if (j->copy || j->job == IMAGE_JOB_ABORT) return;
    if (j->err) return postpone_copy(me, j->err, j->why.text);
    const image_sync_copy_t *copy = planned_copy(k, k->copy_key);
    if (copy)
        log_info(actor_address(me), "copied the image %s from %s", names_in(actor_arena(me), copy),
                 copy->master);
    // The next read takes it out of the plan. If not, this keeps it from being copied without end.
    postpone_copy(me, ERR_CORRUPT, "its copy cannot be read");
    k->is_read_due = true;
}

static void on_folder_read(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    image_jobs_t *j = k->jobs;
    for (char *rest = j->done.at, *line; (line = strsep(&rest, "\n")) && *line;)
        log_info(actor_address(me), "another master has removed an image: %s", line);
    free(k->folder_error);
    k->folder_error = j->err ? str_dup(j->why.text) : nullptr;
    k->takes_part = j->takes_part;
    blob_t *own = blob_from(text_str(&j->inventory), j->inventory.len);
    if (!k->own || !bytes_eq(blob_bytes(k->own), blob_bytes(own))) {
        for (size_t i = 0; i < k->peers.len; i++) k->peers.at[i].is_due = true;
        if (k->own) kubelet_images_changed(me);
    }
    blob_unref(&k->own);
    k->own = own;
    k->read_backoff_ms = backoff_next_ms(BACKOFF, k->read_backoff_ms);
    if (j->err || j->may_miss_change) actor_timer(me, tag_of(TAG_READ), k->read_backoff_ms);
    plan_again(me);
}

// ---- the next job -------------------------------------------------------------------------------
static void start_job(actor_t *me, image_job_t job) {
    kubelet_image_sync_t *k = state_of(me);
    k->call = image_jobs_start(k->jobs, job);
    if (!k->call) {
        // The state has not changed, so the job is chosen again.
        log_warn(actor_address(me), "cannot work on the images folder: %s", k->jobs->why.text);
        return actor_timer(me, tag_of(TAG_RETRY), BACKOFF.max_ms);
    }
    k->call_began_ms = actor_now_ms(me);
    actor_watch_fd(me, k->call->fd, EPOLLIN);
    if (job == IMAGE_JOB_READ)
        k->is_read_due = false;
    else
        k->phase = COPY_WRITES;
}

static void set_input(image_jobs_t *jobs, bytes_t input) {
    text_reset(&jobs->input);
    if (input.len) text_addn(&jobs->input, input.at, input.len);
}

static void read_folder(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    size_t len;
    Images__Mark **removals = image_marks_list(&k->plan.removals, actor_arena(me), &len);
    image_marks_add_all(&k->jobs->removals, removals, len);
    start_job(me, IMAGE_JOB_READ);
}

static void begin_next_copy(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    int64_t retry_ms = INT64_MAX;
    for (size_t i = 0; i < k->plan.copies_len; i++) {
        const image_sync_copy_t *copy = &k->plan.copies[i];
        const copy_failure_t *failure = map_get(&k->failures, copy->key);
        if (failure && failure->retry_ms > actor_now_ms(me)) {
            if (failure->retry_ms < retry_ms) retry_ms = failure->retry_ms;
            continue;
        }
        free(k->copy_key);
        k->copy_key = str_dup(copy->key);
        k->is_source_fresh = false;
        set_input(k->jobs, msg_pack(actor_arena(me), &copy->images.base));
        return start_job(me, IMAGE_JOB_BEGIN);
    }
    if (retry_ms != INT64_MAX) actor_timer(me, tag_of(TAG_RETRY), retry_ms - actor_now_ms(me));
}

// A request without a length makes the source's registry read its folder again.
static void ask_for_part(actor_t *me, const image_sync_copy_t *copy) {
    kubelet_image_sync_t *k = state_of(me);
    const image_copy_need_t need = image_copy_need(k->jobs->copy);
    const Node__ReadImage request = {.base.descriptor = &node__read_image__descriptor,
                                     .name = need.digest,
                                     .offset = need.offset,
                                     .length = k->is_source_fresh ? REGISTRY_PART_MAX_BYTES : 0};
    k->phase = COPY_AWAITS_PART;
    k->part_ask = actor_ask(me, arena_printf(actor_arena(me), "kubelet/%s", copy->master),
                            &request.base, ASK_TIMEOUT_MS, tag_of(TAG_PART));
}

static void work_on_folder(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    if (k->call) return;
    if (k->is_read_due) return read_folder(me);
    if (k->phase == COPY_NONE) return begin_next_copy(me);
    const image_sync_copy_t *copy = planned_copy(k, k->copy_key);
    if (!copy || k->phase == COPY_IS_GIVEN_UP) {
        if (k->phase == COPY_AWAITS_PART) actor_forget(me, k->part_ask);
        k->phase = COPY_IS_GIVEN_UP;
        return start_job(me, IMAGE_JOB_ABORT);
    }
    if (k->phase == COPY_NEEDS_PART) return ask_for_part(me, copy);
    if (k->phase == COPY_HAS_PART) start_job(me, IMAGE_JOB_WRITE);
}

static void send_inventory(actor_t *me, size_t index) {
    kubelet_image_sync_t *k = state_of(me);
    sync_peer_t *peer = &k->peers.at[index];
    Images__Inventory *own =
        msg_unpack_own(actor_arena(me), &images__inventory__descriptor, blob_bytes(k->own));
    own->lacks_yours = !peer->inventory;
    peer->is_due = false;
    peer->is_sending = true;
    actor_ask(me, peer->address, &own->base, ASK_TIMEOUT_MS, tag_of(TAG_PEER + index));
}

// Every handler ends with it.
static void advance(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    for (size_t i = 0; k->own && i < k->peers.len; i++) {
        const sync_peer_t *peer = &k->peers.at[i];
        if (peer->is_due && !peer->is_sending && master_images_is_other_master(me, peer->address))
            send_inventory(me, i);
    }
    work_on_folder(me);
}

// ---- the other masters --------------------------------------------------------------------------
static sync_peer_t *find_peer(const kubelet_image_sync_t *k, const char *address) {
    for (size_t i = 0; i < k->peers.len; i++)
        if (streq(k->peers.at[i].address, address)) return &k->peers.at[i];
    return nullptr;
}

static bool can_have_peers(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return !self->args.simulated && is_empty(self->args.socket) &&
           actor_is_known(me, arena_printf(actor_arena(me), API_SERVER "/%s", actor_name(me)));
}

static void begin(actor_t *me) {
    const kubelet_args_t *args = &((const kubelet_t *)actor_state(me))->args;
    kubelet_image_sync_t *k = state_of(me);
    const int64_t percent = args->image_gc_high_percent < FULL_PERCENT_MAX
                                ? args->image_gc_high_percent
                                : FULL_PERCENT_MAX;
    k->jobs = image_jobs_new(args->images_dir, args->data_dir, (int)percent);
    k->is_read_due = true;
    if (k->jobs->watch_fd >= 0) actor_watch_fd(me, k->jobs->watch_fd, EPOLLIN);
}

static void find_masters(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    for (const char *address = ""; (address = master_images_next_master(me, address));) {
        if (find_peer(k, address)) continue;
        if (!k->jobs) begin(me);
        const sync_peer_t peer = {.name = str_dup(strchr(address, '/') + 1),
                                  .address = str_dup(address),
                                  .is_due = true};
        vec_push(&k->peers, peer);
        actor_monitor(me, address);
    }
}

static void on_up(actor_t *me, const Actor__Up *up) {
    const kubelet_t *self = actor_state(me);
    kubelet_image_sync_t *k = state_of(me);
    sync_peer_t *peer = find_peer(k, up->address);
    if (peer) {
        peer->is_due = true;
        peer->backoff_ms = 0;
    }
    if (has_prefix(up->address, API_SERVER "/") && can_have_peers(me)) find_masters(me);
    if (!k->jobs) return;
    if (streq(up->address, self->runtime_address)) report_outdated(me);
    advance(me);
}

static void set_inventory(actor_t *me, sync_peer_t *peer, const blob_t *packed) {
    arena_done(&peer->arena);
    peer->arena = (arena_t){};
    peer->inventory =
        packed ? msg_unpack_own(&peer->arena, &images__inventory__descriptor, blob_bytes(packed))
               : nullptr;
    plan_again(me);
    advance(me);
}

static void on_down(actor_t *me, const char *address) {
    sync_peer_t *peer = find_peer(state_of(me), address);
    if (peer) set_inventory(me, peer, nullptr);
}

void kubelet_on_image_inventory(actor_t *me, const message_t *msg, const void *body) {
    const Images__Inventory *inventory = body;
    if (!master_images_is_other_master(me, msg->from))
        return actor_fail(me, msg, ERR_FORBIDDEN, "only a master's images are copied");
    sync_peer_t *peer = find_peer(state_of(me), msg->from);
    if (!peer) return actor_fail(me, msg, ERR_UNAVAILABLE, "this node copies no images now");
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
    peer->is_due |= inventory->lacks_yours;
    set_inventory(me, peer, msg->body);
}

// ---- replies, timers and descriptors ------------------------------------------------------------
static void on_heard(actor_t *me, const message_t *msg, const void *body) {
    if (tag_id(msg->tag) < TAG_PEER) return;
    sync_peer_t *peer = &state_of(me)->peers.at[tag_id(msg->tag) - TAG_PEER];
    peer->is_sending = false;
    peer->backoff_ms = 0;
    advance(me);
}

// A job that runs now reads the folder, and does not use the input.
static void on_part(actor_t *me, const message_t *msg, const void *body) {
    kubelet_image_sync_t *k = state_of(me);
    const Node__ImagePart *part = body;
    if (tag_id(msg->tag) != TAG_PART || k->phase != COPY_AWAITS_PART) return;
    set_input(k->jobs, (bytes_t){.at = part->data.data, .len = part->data.len});
    k->phase = k->is_source_fresh ? COPY_HAS_PART : COPY_NEEDS_PART;
    k->is_source_fresh = true;
    advance(me);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_image_sync_t *k = state_of(me);
    if (tag_id(msg->tag) >= TAG_PEER) {
        sync_peer_t *peer = &k->peers.at[tag_id(msg->tag) - TAG_PEER];
        peer->is_sending = false;
        peer->backoff_ms = backoff_next_ms(BACKOFF, peer->backoff_ms);
        // A master of 0.4.0 does not take the message. Its upgrade restarts its kubelet.
        if (failure->err != ERR_UNHANDLED) actor_timer(me, msg->tag, peer->backoff_ms);
    } else if (k->phase == COPY_AWAITS_PART) {
        postpone_copy(me, failure->err, failure->why);
        k->phase = COPY_IS_GIVEN_UP;
    }
    advance(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_image_sync_t *k = state_of(me);
    if (id == TAG_CHANGED || id == TAG_READ) k->is_read_due = true;
    if (id >= TAG_PEER) k->peers.at[id - TAG_PEER].is_due = true;
    advance(me);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    kubelet_image_sync_t *k = state_of(me);
    if (k->jobs && fd == k->jobs->watch_fd && image_jobs_take_events(k->jobs)) {
        k->read_backoff_ms = 0;
        actor_timer(me, tag_of(TAG_CHANGED), READ_DELAY_MS);
    }
    if (!k->call || fd != k->call->fd || !k->call->has_ended) return;
    actor_unwatch_fd(me, fd);
    side_call_release(&k->call);
    (k->jobs->job == IMAGE_JOB_READ ? on_folder_read : on_copy_job_done)(me);
    advance(me);
}

// ---- findings -----------------------------------------------------------------------------------
static bool has_lasted_long(actor_t *me, int64_t since_ms) {
    const kubelet_t *self = actor_state(me);
    return actor_now_ms(me) - since_ms >= LONG_LEASES * self->args.lease_interval_ms;
}

// Returns why images of other masters do not get here, or nullptr.
static const char *find_obstacle(actor_t *me) {
    const kubelet_image_sync_t *k = state_of(me);
    arena_t *arena = actor_arena(me);
    if (k->call && has_lasted_long(me, k->call_began_ms))
        return "its images folder hangs, so it shares no images with the other masters";
    if (k->folder_error)
        return arena_printf(arena, "its images folder does not follow the other masters: %s",
                            k->folder_error);
    for (size_t i = 0; i < k->plan.copies_len; i++) {
        const image_sync_copy_t *copy = &k->plan.copies[i];
        const copy_failure_t *failure = map_get(&k->failures, copy->key);
        if (failure && failure->is_reported)
            return arena_printf(arena, "it cannot copy the image %s from %s: %s",
                                names_in(arena, copy), copy->master, failure->why.text);
    }
    return nullptr;
}

Node__HostFinding *kubelet_image_copy_finding(actor_t *me) {
    const char *obstacle = find_obstacle(me);
    if (!obstacle) return nullptr;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = "ImagesNotCopied";
    finding->text = arena_printf(actor_arena(me),
                                 "%s. It tries again by itself. `sudo troupe image remove "
                                 "--imported NAME` removes an image from all masters",
                                 obstacle);
    return finding;
}

Node__HostFinding *kubelet_lone_image_finding(actor_t *me) {
    const kubelet_image_sync_t *k = state_of(me);
    if (!k->plan.lone || !has_lasted_long(me, k->lone_since_ms)) return nullptr;
    if (!master_images_next_master(me, "")) return nullptr;
    arena_t *arena = actor_arena(me);
    Node__HostFinding *finding = msg_new(arena, &node__host_finding__descriptor);
    finding->name = "ImageOnOneMaster";
    finding->text =
        arena_printf(arena,
                     "no other master has the image %s, so it would be lost with this machine. %s",
                     names_of(arena, k->plan.lone, k->plan.lone_len),
                     k->plan.lone->n_blobs ? "They need this release, room on their disks, and no "
                                             ".nobackup in their images folders"
                                           : "Its archive lacks a part; import it again");
    return finding;
}

static void stop(actor_t *me) {
    kubelet_image_sync_t *k = state_of(me);
    if (k->call) actor_unwatch_fd(me, k->call->fd);
    if (k->jobs && k->jobs->watch_fd >= 0) actor_unwatch_fd(me, k->jobs->watch_fd);
    side_call_release(&k->call);
    image_jobs_release(&k->jobs);
    image_sync_plan_done(&k->plan);
    prune_failures(k);
    arena_done(&k->plan_arena);
    for (size_t i = 0; i < k->peers.len; i++) {
        free(k->peers.at[i].name);
        free(k->peers.at[i].address);
        arena_done(&k->peers.at[i].arena);
    }
    vec_done(&k->peers);
    blob_unref(&k->own);
    free(k->folder_error);
    free(k->copy_key);
}

const module_t kubelet_image_sync_module = {.state_size = sizeof(kubelet_image_sync_t),
                                            .stop = stop,
                                            .on_timer = on_timer,
                                            .replies = {{&node__heard__descriptor, on_heard},
                                                        {&node__image_part__descriptor, on_part}},
                                            .on_failure = on_failure,
                                            .on_up = on_up,
                                            .on_down = on_down,
                                            .on_fd = on_fd};
