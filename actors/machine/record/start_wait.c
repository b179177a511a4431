#include "actors/machine/record/start_wait.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum {
    PAUSE_MIN_MS = 2000, // with RestartSec=1s, four starts in ten seconds
    PAUSE_MAX_MS = 30 * 1000,
    ATTEMPT_MAX_MS = 30 * 1000, // from the end of a pause to the next record
    FILE_BYTES_MAX = 4096,
};

int64_t start_wait_pause_ms(int64_t waited_ms) {
    const int64_t pause_ms = waited_ms / 10;
    return pause_ms < PAUSE_MIN_MS   ? PAUSE_MIN_MS
           : pause_ms > PAUSE_MAX_MS ? PAUSE_MAX_MS
                                     : pause_ms;
}

bool start_wait_parse(const char *text, int64_t now_ms, start_wait_t *ret) {
    char *at = NULL;
    ret->since_ms = strtoll(text, &at, 10);
    ret->until_ms = strtoll(at, &at, 10);
    ret->had_record = strtol(at, &at, 10) != 0;
    if (*at != '\n') return false;
    ret->reason = at + 1;
    return ret->since_ms > 0 && ret->since_ms <= now_ms && ret->until_ms > now_ms - ATTEMPT_MAX_MS;
}

static const char *path_of(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/start-waits", vars_run(arena, vars));
}

static bool load(arena_t *arena, const topology_vars_t *vars, start_wait_t *ret) {
    text_t text = {.arena = arena};
    return !fs_read(path_of(arena, vars), FILE_BYTES_MAX, &text, NULL) &&
           start_wait_parse(text_str(&text), clock_monotonic_ms(), ret);
}

const char *start_wait_reason(arena_t *arena, const topology_vars_t *vars) {
    start_wait_t wait;
    return load(arena, vars, &wait) ? wait.reason : NULL;
}

int64_t start_wait_record(const topology_vars_t *vars, const char *reason) {
    CLEANUP(arena_done) arena_t arena = {0};
    const int64_t now_ms = clock_monotonic_ms();
    start_wait_t wait;
    if (!load(&arena, vars, &wait)) wait = (start_wait_t){.since_ms = now_ms};
    const int64_t pause_ms = start_wait_pause_ms(now_ms - wait.since_ms);
    const char *text = arena_printf(&arena, "%lld %lld %d\n%s", (long long)wait.since_ms,
                                    (long long)now_ms + pause_ms,
                                    wait.had_record || data_record_exists(vars), reason);
    if (!fs_make_dirs(vars_run(&arena, vars), 0755, NULL))
        (void)!fs_replace_unsynced(path_of(&arena, vars), text, strlen(text), 0644, NULL);
    return pause_ms;
}

err_t start_wait_check(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    start_wait_t wait;
    if (!load(&arena, vars, &wait) || !wait.had_record || data_record_exists(vars)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the record of the data folder %s was removed while the start was waiting. To "
                   "start without it: sudo troupe up -d",
                   vars->data);
}

void start_wait_forget(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    (void)unlink(path_of(&arena, vars));
}
