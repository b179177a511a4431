#include "actors/shared/restic/restic_locks.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include <limits.h>
#include <unistd.h>

enum {
    EXPIRY_S = 30 * 60, // restic's own rule; it renews a lock every five minutes
    COMMAND_LINE_MAX_BYTES = 4 << 20,
};

typedef struct {
    const char *host;
    long long pid;
    int64_t wall_s;
} restic_lock_t;

static bool read_lock(const restic_t *r, const char *id, restic_lock_t *ret) {
    restic_result_t result;
    node_t *json;
    int32_t nanos;
    why_t why;
    if (restic_run(r, RESTIC_WORDS("cat", "lock", id, "--no-lock"), &result, &why) ||
        node_parse_json(r->arena, result.output, strlen(result.output), SIZE_MAX, &json, &why))
        return false;
    const char *time = or_empty(node_get_str(json, "time"));
    const node_t *pid = node_get(json, "pid");
    ret->host = or_empty(node_get_str(json, "hostname"));
    ret->pid = pid && pid->type == NODE_NUMBER ? strtoll(pid->text, NULL, 10) : 0;
    return !rfc3339_parse(time, strlen(time), &ret->wall_s, &nanos);
}

// The program may be a later word, after a loader. A process that has exited has no words.
static bool may_be_restic(arena_t *arena, long long pid) {
    const char *path = arena_printf(arena, "/proc/%lld/cmdline", pid);
    text_t words = {.arena = arena};
    if (fs_read(path, COMMAND_LINE_MAX_BYTES, &words, NULL)) return !fs_is_missing(path);
    for (size_t at = 0; at < words.len; at += strlen(words.at + at) + 1)
        if (has_prefix(basename(words.at + at), "restic")) return true;
    return false;
}

static bool may_be_in_use(arena_t *arena, const restic_lock_t *lock) {
    char host[HOST_NAME_MAX + 1];
    if (clock_wall_ms() / 1000 > lock->wall_s + EXPIRY_S) return false;
    return gethostname(host, sizeof host) || !streq(host, lock->host) ||
           may_be_restic(arena, lock->pid);
}

static err_t refuse(const restic_t *r, const char *cause, why_t *why) {
    return why_set(
        why, ERR_CONFLICT,
        "%s. If no restic uses the repository, also not on a machine that is paused, type %s",
        cause, restic_command(r, "unlock --remove-all"));
}

// restic can remove only all locks at once. If none is known to be stale, it decides itself about
// those that cannot be read: they may be empty, or gone by now.
err_t restic_locks_clear(const restic_t *r, why_t *why) {
    restic_result_t listed;
    bool has_stale = false, has_unread = false;
    const err_t err = restic_run(r, RESTIC_WORDS("list", "locks", "--no-lock"), &listed, why);
    if (err) return err;
    char *rest = arena_strdup(r->arena, listed.output);
    for (const char *id; !is_empty(id = strsep(&rest, "\n"));) {
        restic_lock_t lock;
        if (!read_lock(r, id, &lock))
            has_unread = true;
        else if (!may_be_in_use(r->arena, &lock))
            has_stale = true;
        else
            return refuse(r,
                          arena_printf(r->arena,
                                       "process %lld on %.64s has a lock, which expires 30 minutes "
                                       "after its end",
                                       lock.pid, lock.host),
                          why);
    }
    if (!has_stale) return ERR_OK;
    if (has_unread) return refuse(r, "one lock is stale, and another cannot be read", why);
    return restic_run(r, RESTIC_WORDS("unlock", "--remove-all"), NULL, why);
}
