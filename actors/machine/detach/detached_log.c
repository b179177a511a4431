#include "actors/machine/detach/detached_log.h"
#include "runtime/base/fs.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LOG_MAX_BYTES = 64 << 20, REPORT_WITHIN_MS = 3600 * 1000 };

static const char *const prefixes[] = {
    [DETACHED_COMMAND] = "# command: ",
    [DETACHED_TIME] = "# time: ",
    [DETACHED_PHASE] = "# phase: ",
    [DETACHED_PROGRESS] = "# progress: ",
    [DETACHED_OUTPUT] = "> ",
    [DETACHED_OUTPUT_PART] = "+ ",
    [DETACHED_EXIT] = "# exit: ",
    [DETACHED_SHOWN] = "# shown",
    [DETACHED_ERROR] = "",
};

void detached_log_add(int fd, detached_line_t kind, const char *text) {
    CLEANUP(free_charp) char *line = str_printf("%s%s\n", prefixes[kind], text);
    (void)!write(fd, line, strlen(line));
}

detached_line_t detached_log_parse(const char *line, const char **ret_text) {
    detached_line_t kind = DETACHED_COMMAND;
    while (!has_prefix(line, prefixes[kind])) kind++;
    *ret_text = line + strlen(prefixes[kind]);
    return kind;
}

detached_state_t detached_log_read(arena_t *arena, const char *run) {
    detached_state_t state = {.command = "", .phase = "", .exit_code = -1};
    const char *path = arena_printf(arena, "%s/" DETACHED_LOG_FILE, run);
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    struct flock lock = {.l_type = F_WRLCK};
    text_t log = {.arena = arena};
    struct stat file;
    if (fd < 0 || fcntl(fd, F_GETLK, &lock) || fstat(fd, &file)) return state;
    if (lock.l_type != F_UNLCK) state.pid = lock.l_pid;
    state.written_wall_ms = file.st_mtime * 1000LL;
    if (fs_read_fd(fd, path, LOG_MAX_BYTES, &log, NULL)) return state;
    for (char *rest = log.at; rest;) {
        const char *text;
        const detached_line_t kind = detached_log_parse(strsep(&rest, "\n"), &text);
        if (kind == DETACHED_COMMAND && !*state.command) state.command = text;
        if (kind == DETACHED_PHASE) state.phase = text;
        if (kind == DETACHED_EXIT) state.exit_code = (int)strtol(text, NULL, 10);
        state.is_shown |= kind == DETACHED_SHOWN;
    }
    return state;
}

detached_step_t detached_log_plan(const detached_state_t *last, const char *command,
                                  int64_t now_wall_ms) {
    const bool is_same = streq(last->command, command);
    if (last->pid) return is_same ? DETACHED_FOLLOW : DETACHED_REFUSE;
    const bool is_recent = llabs(now_wall_ms - last->written_wall_ms) < REPORT_WITHIN_MS;
    return is_same && last->exit_code == 0 && !last->is_shown && is_recent ? DETACHED_REPORT
                                                                           : DETACHED_START;
}
