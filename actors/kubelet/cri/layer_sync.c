#include "actors/kubelet/cri/layer_sync.h"
#include "actors/kubelet/cri/containerd.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define SYNCED      "containerd/synced"
#define SNAPSHOTTER "overlayfs"
#define SERVICE     "/containerd.services.snapshots.v1.Snapshots/"

enum {
    DELAY_MS = 1000, // small layers of one image share a sync
    RETRY_MS = 60 * 1000,
    CALL_TIMEOUT_MS = 60 * 1000,
    SYNC_TIMEOUT_MS = 60 * 60 * 1000,
    NS_PER_MS = 1000 * 1000,
};

static const char *data_path(const layer_sync_t *s, const char *name) {
    return arena_printf(actor_arena(s->me), "%s/%s", s->args->data_dir, name);
}

// ---- syncing ------------------------------------------------------------------------------------
void layer_sync_schedule(layer_sync_t *s) {
    if (!s->me || s->is_due) return;
    s->is_due = true;
    actor_timer(s->me, s->timer_tag, DELAY_MS);
}

static void retry(layer_sync_t *s, const char *error) {
    log_warn(actor_address(s->me), "new layers of images are not synced: %s", error);
    s->is_due = true;
    actor_timer(s->me, s->timer_tag, RETRY_MS);
}

void layer_sync_run(layer_sync_t *s) {
    if (!s->is_due || s->is_checking || child_is_running(&s->child)) return;
    const char *folder = data_path(s, "containerd/io.containerd.snapshotter.v1." SNAPSHOTTER);
    const char *const argv[] = {"sync", "-f", folder, NULL};
    why_t why;
    s->is_due = false;
    s->began_ms = actor_wall_ms(s->me);
    if (child_start(&s->child, s->me, argv, (bytes_t){0}, SYNC_TIMEOUT_MS, &why))
        retry(s, why.text);
}

void layer_sync_on_child_done(layer_sync_t *s) {
    const struct timespec at = {s->began_ms / 1000, s->began_ms % 1000 * NS_PER_MS};
    const struct timespec times[] = {at, at};
    if (s->child.exit_code || s->child.timed_out) {
        retry(s, s->child.timed_out ? "sync has timed out" : text_str(&s->child.errors));
        return;
    }
    if (!s->has_damage && !s->is_checking && utimensat(AT_FDCWD, data_path(s, SYNCED), times, 0))
        log_warn(actor_address(s->me), "%s: %s", data_path(s, SYNCED), strerror(errno));
    if (s->is_due) actor_timer(s->me, s->timer_tag, DELAY_MS);
}

// ---- checking -----------------------------------------------------------------------------------
// Without the file nothing is known, and all layers stay.
static int64_t read_synced_ms(const layer_sync_t *s) {
    struct stat file;
    why_t why;
    if (!stat(data_path(s, SYNCED), &file))
        return file.st_mtim.tv_sec * 1000 + file.st_mtim.tv_nsec / NS_PER_MS;
    if (fs_create(data_path(s, SYNCED), "", 0, 0644, &why))
        log_warn(actor_address(s->me), "%s", why.text);
    return INT64_MAX;
}

static void forget_snapshots(layer_sync_t *s) {
    vec_done(&s->all);
    vec_done(&s->damaged);
    arena_done(&s->arena);
    s->arena = (arena_t){0};
    s->removed = 0;
}

static void end_check(layer_sync_t *s, bool has_damage, const char *list_error) {
    forget_snapshots(s);
    s->is_checking = false;
    s->has_damage = has_damage;
    if (s->is_due) actor_timer(s->me, s->timer_tag, DELAY_MS);
    s->on_checked(s->me, list_error);
}

static void remove_next(layer_sync_t *s);

// A failure must not stop the node: on a full disk it has to evict pods.
static void on_removed(void *arg, const grpc_result_t *result) {
    layer_sync_t *s = arg;
    if (result->err && result->err != ERR_NOT_FOUND) {
        log_warn(actor_address(s->me), "layer %s may be damaged, and stays until the next boot: %s",
                 s->damaged.at[s->removed]->name, result->message);
        end_check(s, true, NULL);
        return;
    }
    s->removed++;
    remove_next(s);
}

static void remove_next(layer_sync_t *s) {
    if (s->removed == s->damaged.len) {
        if (s->removed)
            log_warn(actor_address(s->me),
                     "removed %zu snapshots that may be damaged; their images are unpacked again",
                     s->removed);
        (void)unlink(data_path(s, LAYER_SYNC_UNPACK_AGAIN));
        end_check(s, false, NULL);
        return;
    }
    Containerd__RemoveSnapshotRequest request = {
        .base.descriptor = &containerd__remove_snapshot_request__descriptor,
        .snapshotter = SNAPSHOTTER,
        .key = s->damaged.at[s->removed]->name};
    s->call = grpc_call(s->grpc, SERVICE "Remove", &request.base, CALL_TIMEOUT_MS, on_removed, s);
}

static void on_snapshots(void *arg, bytes_t packed) {
    layer_sync_t *s = arg;
    void *unpacked;
    if (msg_unpack(actor_arena(s->me), &containerd__list_snapshots_response__descriptor, packed,
                   &unpacked, NULL))
        return;
    const Containerd__ListSnapshotsResponse *part = msg_dup(&s->arena, unpacked);
    for (size_t i = 0; i < part->n_info; i++) vec_push(&s->all, part->info[i]);
}

// A container that runs shows that the machine has not lost power since the last check.
static void on_listed(void *arg, const grpc_result_t *result) {
    layer_sync_t *s = arg;
    int64_t synced_ms = read_synced_ms(s);
    if (result->err) {
        end_check(s, true, result->err == ERR_UNAVAILABLE ? NULL : result->message);
        return;
    }
    bool is_in_use = containerd_has_containers(s->args);
    if (!is_in_use && access(data_path(s, LAYER_SYNC_UNPACK_AGAIN), F_OK) == 0) synced_ms = 0;
    layer_plan_unsynced(&s->all, synced_ms, &s->damaged);
    if (!is_in_use) {
        remove_next(s);
        return;
    }
    if (s->damaged.len) layer_sync_schedule(s);
    end_check(s, s->has_damage, NULL);
}

void layer_sync_check(layer_sync_t *s) {
    if (!s->me) return;
    if (s->is_checking) grpc_cancel(s->grpc, s->call);
    forget_snapshots(s);
    s->is_checking = true;
    Containerd__ListSnapshotsRequest request = {.base.descriptor =
                                                    &containerd__list_snapshots_request__descriptor,
                                                .snapshotter = SNAPSHOTTER};
    s->call = grpc_open(s->grpc, SERVICE "List", &request.base, CALL_TIMEOUT_MS, on_snapshots,
                        on_listed, s);
}

void layer_sync_done(layer_sync_t *s) {
    if (!s->me) return;
    child_done(&s->child, s->me);
    forget_snapshots(s);
}
