#include "actors/shared/host/crun_version.h"
#include "runtime/linux/program.h"

enum { PARTS = 3, PART_MAX = 1000 };

static long version_number(long major, long minor, long patch) {
    return (major * PART_MAX + minor) * PART_MAX + patch;
}

// Reads the first word that begins like "1.14" or "v2.0.1". Returns -1 if there is none.
static long find_version(const char *text) {
    for (const char *at = text; (at = strchr(at, ' '));) {
        at += at[1] == 'v' ? 2 : 1;
        long parts[PARTS] = {0};
        size_t len = 0;
        for (char *end; len < PARTS && *at >= '0' && *at <= '9'; at = end + (*end == '.'))
            parts[len++] = strtol(at, &end, 10) % PART_MAX;
        if (len > 1) return version_number(parts[0], parts[1], parts[2]);
    }
    return -1;
}

bool crun_version_fits(const char *crun, const char *containerd) {
    long own = find_version(crun), theirs = find_version(containerd);
    return own >= version_number(1, 14, 3) ||
           (own >= 0 && theirs >= 0 && theirs < version_number(1, 7, 0));
}

static const char *version_text(const char *program, text_t *out) {
    const char *const argv[] = {program, "--version", NULL};
    return program_run(argv, NULL, out, NULL) == 0 ? text_str(out) : "";
}

bool crun_version_check(void) {
    CLEANUP(text_done) text_t crun_output = TEXT_HEAP;
    CLEANUP(text_done) text_t containerd_output = TEXT_HEAP;
    const char *crun = version_text("crun", &crun_output);
    return crun_version_fits(crun, "") ||
           crun_version_fits(crun, version_text("containerd", &containerd_output));
}
