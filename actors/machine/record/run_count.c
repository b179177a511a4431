#include "actors/machine/record/run_count.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/path_probe.h"
#include "store/folder_link.h"
#include <sys/stat.h>

#define COUNT_FILE "last-run"
#define NOT_MADE   "none" // the identity of a folder that was missing at the start
enum { DECIMAL = 10 };

typedef struct {
    const char *name, *below_data;
    const char *file; // NULL: it counts only as a link, and has the file beside its target
} counted_folder_t;

static const counted_folder_t folders[RUN_COUNT_FOLDERS] = {
    {.name = "data", .below_data = "", .file = COUNT_FILE},
    {.name = "volumes", .below_data = "/" VOLUMES_FOLDER, .file = VOLUME_RECORDS "/." COUNT_FILE},
    {.name = "store", .below_data = "/store"},
};

static const char *parent_of(arena_t *arena, const char *path) {
    return arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path));
}

// Returns NULL for a folder that is not counted.
static const char *file_of(arena_t *arena, const char *data, const counted_folder_t *f) {
    const char *folder = arena_printf(arena, "%s%s", data, f->below_data);
    if (f->file) return arena_printf(arena, "%s/%s", folder, f->file);
    const char *target = folder_link_follow(arena, folder);
    if (streq(target, folder)) return NULL;
    return arena_printf(arena, "%s/.%s." COUNT_FILE, parent_of(arena, target),
                        strrchr(target, '/') + 1);
}

static run_count_t read_folder(arena_t *arena, const char *data, const counted_folder_t *f) {
    const char *file = file_of(arena, data, f);
    if (!file) return (run_count_t){.identity = ""};
    const char *folder =
        f->file ? arena_printf(arena, "%s%s", data, f->below_data) : parent_of(arena, file);
    if (*f->below_data && path_probe(folder, NULL)) return (run_count_t){.identity = ""};
    return (run_count_t){.count = fs_number_after(file, ""),
                         .identity = needed_disks_identity(arena, folder)};
}

bool run_counts_parse_line(arena_t *arena, const char *line, run_counts_t *counts) {
    for (size_t i = 0; i < RUN_COUNT_FOLDERS; i++) {
        const char *start = arena_printf(arena, RUN_COUNT_WORD "%s ", folders[i].name);
        char *rest;
        if (!has_prefix(line, start) || counts->of[i].identity) continue;
        counts->of[i].count = strtoll(line + strlen(start), &rest, DECIMAL);
        counts->of[i].identity = arena_strdup(arena, rest + strspn(rest, " "));
    }
    return has_prefix(line, RUN_COUNT_WORD);
}

void run_counts_print(const run_counts_t *counts, text_t *out) {
    for (size_t i = 0; i < RUN_COUNT_FOLDERS; i++)
        if (!is_empty(counts->of[i].identity))
            text_addf(out, RUN_COUNT_WORD "%s %lld %s\n", folders[i].name,
                      (long long)counts->of[i].count, counts->of[i].identity);
}

static bool is_replaced(run_count_t was, run_count_t is) {
    return !is_empty(was.identity) && !streq(was.identity, is.identity);
}

int64_t run_count_read(const char *data) {
    CLEANUP(arena_done) arena_t arena = {0};
    return read_folder(&arena, data, &folders[0]).count;
}

bool run_counts_lack_volumes(const char *data, const run_counts_t *recorded) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *identity = recorded->of[1].identity;
    return !is_empty(identity) && !streq(identity, NOT_MADE) &&
           !read_folder(&arena, data, &folders[1]).count;
}

run_counts_t run_counts_raise(arena_t *arena, const char *data, const run_counts_t *recorded,
                              run_count_event_t event) {
    const int64_t now_ms = clock_wall_ms();
    run_counts_t next;
    for (size_t i = 0; i < RUN_COUNT_FOLDERS; i++) {
        run_count_t was = recorded->of[i], is = read_folder(arena, data, &folders[i]);
        is.count += is.count < INT64_MAX;
        if (is.count < now_ms) is.count = now_ms;
        if (!was.identity || streq(was.identity, NOT_MADE)) was.identity = "";
        const char *file = file_of(arena, data, &folders[i]);
        if (file && event == RUN_COUNT_START && !*was.identity && !*is.identity)
            was = (run_count_t){.count = is.count, .identity = NOT_MADE};
        const char *text = arena_printf(arena, "%lld\n", (long long)is.count);
        bool is_due = file && *is.identity && (event == RUN_COUNT_START || !is_replaced(was, is));
        if (is_due) (void)mkdir(parent_of(arena, file), 0700);
        next.of[i] = is_due && !fs_replace(file, text, strlen(text), 0644, NULL) ? is : was;
    }
    return next;
}

err_t run_counts_check(const char *data, const run_counts_t *recorded, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const counted_folder_t *f = folders; f < folders + LENGTH_OF(folders); f++) {
        const run_count_t was = recorded->of[f - folders], is = read_folder(&arena, data, f);
        if (is.count && is.count < was.count && is_replaced(was, is))
            return why_set(
                why, ERR_NOT_FOUND,
                "%s%s is an outdated copy: Troupe has run on other data since. Put "
                "those back, or unmount the disk that hides it. To use the copy, without "
                "the later changes: sudo troupe accept data",
                data, f->below_data);
    }
    return ERR_OK;
}
