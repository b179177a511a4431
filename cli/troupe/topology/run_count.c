#include "cli/troupe/topology/run_count.h"
#include "actors/kubelet/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/path_probe.h"
#include <sys/stat.h>

#define COUNT_FILE "last-run"
#define NOT_MADE   "none" // the identity of a folder that was missing at the start
enum { DECIMAL = 10 };

typedef struct {
    const char *name, *below_data, *file;
} counted_folder_t;

static const counted_folder_t folders[] = {
    {.name = "data", .below_data = "", .file = COUNT_FILE},
    {.name = "volumes", .below_data = "/" VOLUMES_FOLDER, .file = VOLUME_RECORDS "/." COUNT_FILE},
};

typedef struct {
    int64_t count;
    const char *identity; // "": unknown
} run_count_t;

static const char *file_of(arena_t *arena, const char *data, const counted_folder_t *f) {
    return arena_printf(arena, "%s%s/%s", data, f->below_data, f->file);
}

static run_count_t read_folder(arena_t *arena, const char *data, const counted_folder_t *f) {
    const char *folder = arena_printf(arena, "%s%s", data, f->below_data);
    if (*f->below_data && path_probe(folder, NULL)) return (run_count_t){.identity = ""};
    return (run_count_t){.count = fs_number_after(file_of(arena, data, f), ""),
                         .identity = needed_disks_identity(arena, folder)};
}

static run_count_t parse_line(arena_t *arena, const char *record, const counted_folder_t *f) {
    const char *start = arena_printf(arena, "\n" RUN_COUNT_WORD "%s ", f->name);
    char *rest = strstr(record, start);
    if (!rest) return (run_count_t){.identity = ""};
    int64_t count = strtoll(rest + strlen(start), &rest, DECIMAL);
    rest += strspn(rest, " ");
    return (run_count_t){.count = count,
                         .identity = arena_strndup(arena, rest, strcspn(rest, "\n"))};
}

static void print_line(const counted_folder_t *f, run_count_t last, text_t *out) {
    if (!*last.identity) return;
    text_addf(out, RUN_COUNT_WORD "%s %lld %s\n", f->name, (long long)last.count, last.identity);
}

static bool is_replaced(run_count_t was, run_count_t is) {
    return *was.identity && !streq(was.identity, is.identity);
}

int64_t run_count_read(const char *data) {
    CLEANUP(arena_done) arena_t arena = {0};
    return read_folder(&arena, data, &folders[0]).count;
}

void run_count_raise(const char *data, const char *record, run_count_event_t event, text_t *out) {
    CLEANUP(arena_done) arena_t arena = {0};
    const int64_t now_ms = clock_wall_ms();
    for (const counted_folder_t *f = folders; f < folders + LENGTH_OF(folders); f++) {
        run_count_t was = parse_line(&arena, record, f), is = read_folder(&arena, data, f);
        is.count += is.count < INT64_MAX;
        if (is.count < now_ms) is.count = now_ms;
        if (streq(was.identity, NOT_MADE)) was.identity = "";
        if (event == RUN_COUNT_START && !*was.identity && !*is.identity)
            was = (run_count_t){.count = is.count, .identity = NOT_MADE};
        const char *text = arena_printf(&arena, "%lld\n", (long long)is.count);
        bool is_due = *is.identity && (event == RUN_COUNT_START || !is_replaced(was, is));
        const char *file = file_of(&arena, data, f);
        if (is_due)
            (void)mkdir(arena_strndup(&arena, file, (size_t)(strrchr(file, '/') - file)), 0700);
        if (is_due && !fs_replace(file, text, strlen(text), 0644, NULL)) was = is;
        print_line(f, was, out);
    }
}

void run_count_print(const char *record, text_t *out) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const counted_folder_t *f = folders; f < folders + LENGTH_OF(folders); f++)
        print_line(f, parse_line(&arena, record, f), out);
}

err_t run_count_check(const char *data, const char *record, const char *record_paths, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (const counted_folder_t *f = folders; f < folders + LENGTH_OF(folders); f++) {
        const run_count_t was = parse_line(&arena, record, f), is = read_folder(&arena, data, f);
        if (is.count && is.count < was.count && is_replaced(was, is))
            return why_set(
                why, ERR_NOT_FOUND,
                "%s%s is an outdated copy: Troupe has run on other data since. Put "
                "those back, or unmount the disk that hides it. To use the copy, without "
                "the later changes: sudo sed -i '/^" NEEDED_DISKS_WORD "/d' %s",
                data, f->below_data, record_paths);
    }
    return ERR_OK;
}
