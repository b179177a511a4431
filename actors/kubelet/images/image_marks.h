// image_marks - marks versions of images as removed or outdated, by name and time.
//
// The removals of an images folder are in its hidden file IMAGE_REMOVALS_FILE, one in each line:
//
//     1799582076000000000 docker.io/library/app:1
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/map.h"
#include "runtime/base/why.h"
#include "troupe/images.pb-c.h"
#include <time.h>

#define IMAGE_REMOVALS_FILE ".removed"

constexpr int64_t IMAGE_SECOND_NS = 1'000'000'000;
constexpr int64_t IMAGE_TIME_MAX_NS = 9'000'000'000 * IMAGE_SECOND_NS;

typedef struct {
    arena_t arena;
    map_t by_name; // Images__Mark
} image_marks_t;

// Returns a file's time as the version of its images, from 0 to IMAGE_TIME_MAX_NS.
int64_t image_time_from_file(struct timespec modified);

// Keeps the later of two marks for one name. Returns false if nothing has changed, also for a name
// or time that cannot be stored.
bool image_marks_add(image_marks_t *marks, const char *name, int64_t time_ns);
void image_marks_add_all(image_marks_t *marks, Images__Mark *const *all, size_t len);
int64_t image_marks_time_ns(const image_marks_t *marks, const char *name); // -1: it has no mark
static inline bool image_marks_cover(const image_marks_t *marks, const char *name,
                                     int64_t time_ns) {
    return time_ns <= image_marks_time_ns(marks, name);
}
// Returns copies, sorted by name.
Images__Mark **image_marks_list(const image_marks_t *marks, arena_t *arena, size_t *ret_len);
void image_marks_done(image_marks_t *marks);

// Adds the removals of a folder. A missing file has none, and a malformed line is skipped.
[[nodiscard]] err_t image_marks_read(image_marks_t *marks, const char *folder, why_t *why);
[[nodiscard]] err_t image_marks_write(const image_marks_t *marks, const char *folder, why_t *why);
