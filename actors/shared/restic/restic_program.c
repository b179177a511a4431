#include "actors/shared/restic/restic_program.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/base/text.h"
#include "runtime/linux/program.h"
#include <libgen.h>
#include <limits.h>
#include <unistd.h>

#define VERSION_MIN "0.18"
constexpr int VERSION_MS = 60 * 1000; // the machine may be busy with another backup

// It prints "restic 0.18.1 compiled with …".
static bool is_new_enough(const char *path) {
    CLEANUP(text_done) text_t output = TEXT_HEAP;
    return !program_run_within(VERSION_MS, (const char *const[]){path, "version", nullptr}, nullptr,
                               &output, nullptr) &&
           has_prefix(text_str(&output), "restic ") &&
           strverscmp(text_str(&output), "restic " VERSION_MIN) >= 0;
}

static char *find_own(void) {
    char program[PATH_MAX] = {};
    if (readlink("/proc/self/exe", program, sizeof program - 1) <= 0) return nullptr;
    CLEANUP(free_charp)
    char *path = str_printf("%s/libexec/troupe/restic", dirname(dirname(program)));
    return program_find(path);
}

err_t restic_program_find(const char **ret_path, why_t *why) {
    static char found[PATH_MAX];
    *ret_path = found;
    if (*found) return ERR_OK;
    CLEANUP(free_charp) char *in_path = program_find("restic");
    CLEANUP(free_charp) char *own = find_own();
    // The single file has put its own one first in the PATH.
    const char *chosen = in_path && (bundle_folder() || is_new_enough(in_path)) ? in_path : own;
    if (!chosen)
        return why_set(why, ERR_UNAVAILABLE,
                       "backups need restic " VERSION_MIN " or later%s%s. Troupe's package and its "
                       "single file have one, and `sudo scripts/up` gets one",
                       in_path ? ", unlike " : "", or_empty(in_path));
    (void)snprintf(found, sizeof found, "%s", chosen);
    return ERR_OK;
}
