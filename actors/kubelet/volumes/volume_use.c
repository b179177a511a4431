#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include <dirent.h>

enum { DECIMAL = 10 };

// ---- loop devices -------------------------------------------------------------------------------
static char *first_line(arena_t *arena, const char *device, const char *file) {
    char line[PATH_MAX];
    (void)fs_read_start(arena_printf(arena, "/sys/block/%s/%s", device, file), line, sizeof line);
    line[strcspn(line, "\n")] = 0;
    return arena_printf(arena, "%s", line);
}

static int is_loop(const struct dirent *entry) { return has_prefix(entry->d_name, "loop"); }

volume_loops_t volume_loops(arena_t *arena, const char *root) {
    char *real CLEANUP(free_charp) = realpath(root, NULL);
    struct dirent **entries = NULL;
    int len = real ? scandir("/sys/block", &entries, is_loop, alphasort) : -1;
    if (len < 0) return (volume_loops_t){0};
    volume_loops_t loops = {.at = ARENA_ARRAY(arena, volume_loop_t, (size_t)len + 1)};
    for (int i = 0; i < len; i++) {
        const char *name = entries[i]->d_name;
        char *file = first_line(arena, name, "loop/backing_file");
        if (has_prefix(file, real) && file[strlen(real)] == '/' &&
            has_suffix(file, "/" VOLUME_IMAGE)) {
            file[strlen(file) - strlen("/" VOLUME_IMAGE)] = 0;
            const char *errors = arena_printf(arena, "/sys/fs/ext4/%s/errors_count", name);
            loops.at[loops.len++] = (volume_loop_t){.folder = file,
                                                    .device = first_line(arena, name, "dev"),
                                                    .has_errors = fs_number_after(errors, "") > 0};
        }
        free(entries[i]);
    }
    free(entries);
    return loops;
}

const volume_loop_t *volume_loop_of(arena_t *arena, const char *folder) {
    const char *name = strrchr(folder, '/');
    char *parent CLEANUP(free_charp) = str_dup_n(folder, (size_t)(name - folder));
    char *real CLEANUP(free_charp) = realpath(parent, NULL);
    volume_loops_t loops = volume_loops(arena, parent);
    for (size_t i = 0; real && i < loops.len; i++)
        if (streq(loops.at[i].folder, arena_printf(arena, "%s%s", real, name))) return &loops.at[i];
    return NULL;
}

// ---- mounts -------------------------------------------------------------------------------------
// The source of a mount is a path inside its file system, so only its last parts can be compared.
static bool has_part(const char *source, const char *part) {
    for (const char *at = source; (at = strstr(at, part)); at++)
        if (!at[strlen(part)] || at[strlen(part)] == '/') return true;
    return false;
}

// The node's own mount of a sized volume has the source "/". Pods get folders below it.
static bool has_mount(const char *table, const char *part, const volume_loop_t *loop) {
    FILE *file = fopen(table, "re");
    if (!file) return false;
    char *line CLEANUP(free_charp) = NULL;
    size_t size = 0;
    bool is_found = false;
    while (!is_found && getline(&line, &size, file) > 0) {
        char *rest = line;
        (void)strsep(&rest, " ");
        (void)strsep(&rest, " ");
        const char *device = strsep(&rest, " "), *source = strsep(&rest, " ");
        is_found = source && (has_part(source, part) ||
                              (loop && streq(device, loop->device) && !streq(source, "/")));
    }
    (void)fclose(file);
    return is_found;
}

pid_t volume_user(const char *folder) {
    arena_t arena CLEANUP(arena_done) = {0};
    const volume_loop_t *loop = volume_loop_of(&arena, folder);
    const char *in_trash = strstr(folder, "/.trash/");
    const char *part = in_trash ? in_trash : strrchr(folder, '/');
    DIR *processes = opendir("/proc");
    pid_t user = 0;
    for (const struct dirent *entry; processes && !user && (entry = readdir(processes));) {
        pid_t pid = (pid_t)strtol(entry->d_name, NULL, DECIMAL);
        if (pid && has_mount(arena_printf(&arena, "/proc/%d/mountinfo", pid), part, loop))
            user = pid;
    }
    if (processes) closedir(processes);
    return user;
}
