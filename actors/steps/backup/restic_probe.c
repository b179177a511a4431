#include "actors/steps/backup/restic_probe.h"
#include "actors/shared/restic/restic.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/path_probe.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <unistd.h>

enum { PROBE_MS = 60 * 1000 };

static err_t check_folder(arena_t *arena, const char *folder, const char *mark, why_t *why) {
    const err_t err = path_probe(folder, why);
    if (err) return err;
    if (fs_is_missing(folder))
        return why_set(why, ERR_NOT_FOUND, "the folder %s is missing; mount it", folder);
    if (access(folder, W_OK)) return why_errno(why, errno, "write to %s", folder);
    if (!fs_is_missing(arena_printf(arena, "%s/%s", folder, mark))) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s is not the folder that the master has written to; mount the same share on "
                   "all nodes",
                   folder);
}

err_t restic_probe_run(const node_step_t *step, why_t *why) {
    const Steps__Probe *probe = step->request->probe;
    const Steps__Access *to = probe->access;
    if (!to || !*to->location) return why_set(why, ERR_MALFORMED, "the step lacks a field");
    CLEANUP(free_charp) char *age = program_find("age");
    if (probe->needs_age && !age)
        return why_set(why, ERR_NOT_FOUND, "age is not installed: apt install age");
    err_t err =
        *to->location == '/' ? check_folder(step->arena, to->location, probe->mark, why) : ERR_OK;
    if (err) return err;
    const restic_t restic = {.arena = step->arena,
                             .repository = arena_printf(step->arena, "%s/cluster", to->location),
                             .name = "cluster",
                             .password = "a node only tries the location",
                             .variables = to->variables,
                             .variables_len = to->n_variables,
                             .data_dir = step->node.data,
                             .deadline_ms = clock_monotonic_ms() + PROBE_MS,
                             .has_no_terminal = true};
    restic_result_t result;
    err = restic_run(&restic, RESTIC_WORDS("cat", "config", "--no-lock"), &result, why);
    return strstr(result.warnings, "wrong password or no key found") ? ERR_OK : err;
}
