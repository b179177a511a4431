#include "actors/kubelet/images/image_marks.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"

constexpr size_t REMOVALS_MAX_BYTES = 2 << 20;

int64_t image_time_from_file(struct timespec modified) {
    if (modified.tv_sec < 0) return 0;
    if (modified.tv_sec >= IMAGE_TIME_MAX_NS / IMAGE_SECOND_NS) return IMAGE_TIME_MAX_NS;
    return modified.tv_sec * IMAGE_SECOND_NS + modified.tv_nsec;
}

bool image_marks_add(image_marks_t *marks, const char *name, int64_t time_ns) {
    if (is_empty(name) || strpbrk(name, " \t\n") || time_ns > IMAGE_TIME_MAX_NS) return false;
    if (image_marks_cover(marks, name, time_ns)) return false;
    Images__Mark *mark = msg_new(&marks->arena, &images__mark__descriptor);
    mark->name = arena_strdup(&marks->arena, name);
    mark->time_ns = time_ns;
    map_put(&marks->by_name, name, mark);
    return true;
}

void image_marks_add_all(image_marks_t *marks, Images__Mark *const *all, size_t len) {
    for (size_t i = 0; i < len; i++) (void)image_marks_add(marks, all[i]->name, all[i]->time_ns);
}

int64_t image_marks_time_ns(const image_marks_t *marks, const char *name) {
    const Images__Mark *mark = map_get(&marks->by_name, name);
    return mark ? mark->time_ns : -1;
}

static int by_name(const void *a, const void *b) {
    return strcmp((*(Images__Mark *const *)a)->name, (*(Images__Mark *const *)b)->name);
}

Images__Mark **image_marks_list(const image_marks_t *marks, arena_t *arena, size_t *ret_len) {
    Images__Mark **all = ARENA_ARRAY(arena, Images__Mark *, map_len(&marks->by_name) + 1);
    size_t len = 0;
    const char *name;
    void *mark;
    for (size_t at = 0; map_next(&marks->by_name, &at, &name, &mark); len++) {
        all[len] = arena_dup(arena, mark, sizeof **all);
        all[len]->name = arena_strdup(arena, name);
    }
    qsort(all, len, sizeof *all, by_name);
    *ret_len = len;
    return all;
}

void image_marks_done(image_marks_t *marks) {
    map_done(&marks->by_name);
    arena_done(&marks->arena);
    *marks = (image_marks_t){};
}

err_t image_marks_read(image_marks_t *marks, const char *folder, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" IMAGE_REMOVALS_FILE, folder);
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    const err_t err = fs_read(path, REMOVALS_MAX_BYTES, &text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    // A last line without its end may be cut, and would then name another image.
    for (char *line = text.at, *end; line && (end = strchr(line, '\n')); line = end + 1) {
        *end = 0;
        char *rest;
        const int64_t time_ns = strtoll(line, &rest, 10);
        if (rest != line && *rest == ' ') (void)image_marks_add(marks, rest + 1, time_ns);
    }
    return ERR_OK;
}

err_t image_marks_write(const image_marks_t *marks, const char *folder, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    const char *path = arena_printf(&arena, "%s/" IMAGE_REMOVALS_FILE, folder);
    text_t text = {.arena = &arena};
    size_t len;
    Images__Mark **all = image_marks_list(marks, &arena, &len);
    for (size_t i = 0; i < len; i++)
        text_addf(&text, "%lld %s\n", (long long)all[i]->time_ns, all[i]->name);
    if (text.len >= REMOVALS_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "%s has no room for more removed images", path);
    return fs_replace(path, text_str(&text), text.len, 0600, why);
}
