#include "actors/kubelet/images/image_jobs.h"
#include "runtime/api/message/msg.h"
#include <errno.h>
#include <libgen.h>
#include <sys/inotify.h>
#include <unistd.h>

constexpr size_t INVENTORY_MAX_BYTES = 6 << 20; // it must fit into one message
constexpr uint32_t NEW_ENTRY = IN_CREATE | IN_MOVED_TO;
constexpr uint32_t ANY_CHANGE = NEW_ENTRY | IN_CLOSE_WRITE | IN_ATTRIB | IN_DELETE | IN_MOVED_FROM |
                                IN_DELETE_SELF | IN_MOVE_SELF;

// ---- changes ------------------------------------------------------------------------------------
// The parent is watched first, so that a folder that is made meanwhile is not missed.
static bool watch_folder(image_jobs_t *j) {
    const bool is_missing = access(j->folder.path, F_OK);
    CLEANUP(free_charp) char *path = str_dup(j->folder.path);
    if (is_missing) j->parent_watch = inotify_add_watch(j->watch_fd, dirname(path), NEW_ENTRY);
    if (inotify_add_watch(j->watch_fd, j->folder.path, ANY_CHANGE) < 0)
        return errno == ENOENT && j->parent_watch >= 0;
    if (j->parent_watch >= 0) (void)inotify_rm_watch(j->watch_fd, j->parent_watch);
    j->parent_watch = -1;
    return true;
}

bool image_jobs_take_events(image_jobs_t *j) {
    alignas(struct inotify_event) char events[4096];
    CLEANUP(free_charp) char *path = str_dup(j->folder.path);
    const char *folder_name = basename(path);
    const ssize_t len = read(j->watch_fd, events, sizeof events);
    for (ssize_t at = 0; at < len;) {
        const struct inotify_event *e = (const void *)(events + at);
        if (e->wd != j->parent_watch || !e->len || streq(e->name, folder_name)) return true;
        at += (ssize_t)(sizeof *e + e->len);
    }
    return false;
}

// ---- the jobs -----------------------------------------------------------------------------------
static err_t read_inventory(image_jobs_t *j, arena_t *arena) {
    const bool is_watched = watch_folder(j);
    image_content_t content;
    const err_t err = image_folder_read(&j->folder, arena, &content, &j->why);
    if (err) return err;
    const bytes_t packed = msg_pack(arena, &content.inventory->base);
    if (packed.len > INVENTORY_MAX_BYTES)
        return why_set(&j->why, ERR_TOO_LARGE, "%s has too many images", j->folder.path);
    if (packed.len) text_addn(&j->inventory, packed.at, packed.len);
    j->takes_part = !content.stays_apart;
    // No event comes for a file in a layout, a link's target, or the end of unpacking.
    j->may_miss_change = !is_watched || content.has_files;
    return ERR_OK;
}

static err_t read_folder(image_jobs_t *j, arena_t *arena) {
    text_reset(&j->inventory);
    text_reset(&j->done);
    j->takes_part = false;
    j->may_miss_change = true;
    err_t removal_err = ERR_OK;
    if (map_len(&j->removals.by_name))
        removal_err = image_folder_take_removals(&j->folder, &j->removals, &j->done, &j->why);
    image_marks_done(&j->removals);
    const err_t err = read_inventory(j, arena);
    return err ? err : removal_err;
}

static err_t work_on_copy(image_jobs_t *j) {
    const bytes_t input = {.at = (const uint8_t *)text_str(&j->input), .len = j->input.len};
    err_t err = ERR_OK;
    if (j->job == IMAGE_JOB_BEGIN)
        err = image_copy_new(&j->folder, input, j->full_percent, &j->copy, &j->why);
    if (j->job == IMAGE_JOB_WRITE) err = image_copy_add(j->copy, input, &j->why);
    if (err || j->job == IMAGE_JOB_ABORT || !image_copy_need(j->copy).digest)
        image_copy_destroy(&j->copy);
    text_done(&j->input);
    j->input = TEXT_HEAP;
    return err;
}

static void run(side_call_t *call) {
    image_jobs_t *j = call->data;
    j->err = j->job == IMAGE_JOB_READ ? read_folder(j, &call->arena) : work_on_copy(j);
    image_jobs_release(&j);
}

side_call_t *image_jobs_start(image_jobs_t *j, image_job_t job) {
    side_call_t *call = side_call_new(run);
    call->data = j;
    j->job = job;
    j->owners++;
    const int code = side_call_start(call);
    if (!code) return call;
    j->owners--;
    j->err = why_errno(&j->why, code, "start a thread");
    side_call_release(&call);
    return nullptr;
}

// ---- life ---------------------------------------------------------------------------------------
image_jobs_t *image_jobs_new(const char *images_dir, const char *data_dir, int full_percent) {
    image_jobs_t *j = NEW(image_jobs_t);
    j->owners = 1;
    j->folder.path = arena_strdup(&j->arena, images_dir);
    j->folder.unpacked = arena_printf(&j->arena, "%s/" IMAGE_FOLDER_UNPACKED, data_dir);
    j->full_percent = full_percent;
    j->watch_fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    j->parent_watch = -1;
    return j;
}

void image_jobs_release(image_jobs_t **jobs) {
    image_jobs_t *j = x_steal(jobs);
    if (!j || --j->owners) return;
    image_copy_destroy(&j->copy);
    image_marks_done(&j->removals);
    close_fdp(&j->watch_fd);
    text_done(&j->input);
    text_done(&j->inventory);
    text_done(&j->done);
    arena_done(&j->arena);
    free(j);
}
