#include "actors/steps/upgrade/installed_release.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/release.h"
#include "runtime/base/version.h"
#include "runtime/linux/program.h"

// The file of the running program may have been replaced, but the kernel still has it.
const char *installed_release(arena_t *arena, const topology_vars_t *vars) {
    pid_t pid;
    const bool is_running = !lock_holder(vars_pid_file(arena, vars), &pid, nullptr);
    const char *program = is_running ? arena_printf(arena, "/proc/%d/exe", pid) : "troupe";
    text_t answer = {.arena = arena};
    (void)program_run((const char *const[]){program, "version", nullptr}, nullptr, &answer,
                      nullptr);
    if (!has_prefix(text_str(&answer), "troupe ")) return "";
    const char *version = answer.at + strlen("troupe ");
    return arena_strndup(arena, version, strcspn(version, "\n"));
}

err_t installed_release_check(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    return release_check_step("this machine", installed_release(arena, vars), TROUPE_VERSION, why);
}
