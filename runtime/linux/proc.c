#include "runtime/linux/proc.h"
#include "runtime/base/fs.h"
#include "runtime/format/number.h"

// ---- the walk -----------------------------------------------------------------------------------
proc_walk_t proc_walk_begin(void) { return (proc_walk_t){.folder = opendir("/proc")}; }

pid_t proc_walk_next(proc_walk_t *walk) {
    if (!walk->folder) return 0;
    int64_t pid;
    for (const struct dirent *entry; (entry = readdir(walk->folder));)
        if (number_parse(entry->d_name, 1, INT32_MAX, &pid)) return (pid_t)pid;
    return 0;
}

void proc_walk_done(proc_walk_t *walk) {
    if (walk->folder) closedir(walk->folder);
    walk->folder = nullptr;
}

// ---- stat ---------------------------------------------------------------------------------------
// The line is "PID (NAME) STATE PARENT …". The name may have any character, also ") ".
// The fields have the numbers of the manual page.
enum {
    FIELD_STATE = 3,
    FIELD_PARENT = 4,
    FIELD_USER_TICKS = 14,
    FIELD_SYSTEM_TICKS = 15,
    FIELD_START_TICKS = 22,
    FIELD_VIRTUAL_BYTES = 23,
    FIELD_RESIDENT_PAGES = 24,
};
constexpr size_t LINE_MAX_BYTES = 1024;

bool proc_stat_parse(const char *line, proc_stat_t *ret) {
    *ret = (proc_stat_t){};
    const char *name = strchr(line, '('), *name_end = strrchr(line, ')'), *at = name_end;
    if (!name || !name_end || name_end < name) return false;
    int64_t fields[FIELD_RESIDENT_PAGES + 1] = {};
    for (size_t i = FIELD_STATE; i < LENGTH_OF(fields); i++) {
        at = strchr(at + 1, ' ');
        if (!at) return false;
        fields[i] = strtoll(at, nullptr, 10);
    }
    *ret = (proc_stat_t){.state = name_end[strlen(") ")],
                         .parent = (pid_t)fields[FIELD_PARENT],
                         .cpu_ticks = fields[FIELD_USER_TICKS] + fields[FIELD_SYSTEM_TICKS],
                         .start_ticks = fields[FIELD_START_TICKS],
                         .virtual_bytes = fields[FIELD_VIRTUAL_BYTES],
                         .resident_pages = fields[FIELD_RESIDENT_PAGES]};
    (void)snprintf(ret->name, sizeof ret->name, "%.*s", (int)(name_end - name - 1), name + 1);
    return true;
}

static bool read_stat(const char *path, proc_stat_t *ret) {
    char line[LINE_MAX_BYTES];
    (void)fs_read_start(path, line, sizeof line); // after a failure the line is empty
    return proc_stat_parse(line, ret);
}

bool proc_stat_read(pid_t pid, proc_stat_t *ret) {
    char path[sizeof "/proc/-2147483648/stat"];
    (void)snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
    return read_stat(path, ret);
}

bool proc_stat_read_own(proc_stat_t *ret) { return read_stat("/proc/self/stat", ret); }
