#include "runtime/io/path_probe.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/io/side_call.h"
#include <dirent.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <unistd.h>

static pthread_mutex_t late_lock = PTHREAD_MUTEX_INITIALIZER;
static VEC(side_call_t *) late_calls; // the data of each is its path

static void read_start(side_call_t *call) {
    char start[2];
    (void)fs_read_start(call->data, start, sizeof start);
}

// Releases the calls that have ended, and returns whether one for the path is left.
static bool sweep_late_calls(const char *path) {
    bool is_late = false;
    pthread_mutex_lock(&late_lock);
    for (size_t i = late_calls.len; i-- > 0;) {
        if (!late_calls.at[i]->has_ended) {
            is_late |= streq(late_calls.at[i]->data, path);
            continue;
        }
        side_call_release(&late_calls.at[i]);
        vec_swap_remove(&late_calls, i);
    }
    if (!late_calls.len) vec_done(&late_calls);
    pthread_mutex_unlock(&late_lock);
    return is_late;
}

// Returns false if the read is late. Without a thread the path is not probed.
static bool await_read(const char *path, int timeout_ms) {
    side_call_t *call = side_call_new(read_start);
    call->data = arena_strdup(&call->arena, path);
    bool has_thread = !side_call_start(call);
    struct pollfd end = {.fd = call->fd, .events = POLLIN};
    while (has_thread && poll(&end, 1, timeout_ms) < 0 && errno == EINTR) {}
    if (!has_thread || call->has_ended) {
        side_call_release(&call);
        return true;
    }
    pthread_mutex_lock(&late_lock);
    vec_push(&late_calls, call);
    pthread_mutex_unlock(&late_lock);
    return false;
}

static err_t probe_within(const char *path, int timeout_ms, why_t *why) {
    if (!sweep_late_calls(path) && await_read(path, timeout_ms)) return ERR_OK;
    return why_set(why, ERR_TIMEOUT, "reading %s hangs; check its disk or server", path);
}

err_t path_probe(const char *path, why_t *why) { return probe_within(path, PATH_PROBE_MS, why); }

err_t path_probe_folder(const char *path, int timeout_ms, why_t *why) {
    err_t err = probe_within(path, timeout_ms, why);
    DIR *dir = err ? NULL : opendir(path);
    for (const struct dirent *e; dir && !err && (e = readdir(dir));) {
        CLEANUP(free_charp) char *entry = str_printf("%s/%s", path, e->d_name);
        if (e->d_type != DT_REG && !streq(e->d_name, ".") && !streq(e->d_name, ".."))
            err = probe_within(entry, timeout_ms, why);
    }
    if (dir) closedir(dir);
    return err;
}

err_t path_probe_link(const char *path) {
    char start;
    return readlink(path, &start, 1) > 0 ? path_probe(path, NULL) : ERR_OK;
}
