#include "actors/machine/check/host_system.h"
#include <criterion/criterion.h>

static host_findings_t findings_of(const char *kernel, bool enforces_selinux) {
    CLEANUP(arena_done) arena_t arena = {0};
    host_findings_t findings = {0};
    host_system_check(&(host_system_t){.kernel = kernel, .enforces_selinux = enforces_selinux},
                      &arena, &findings);
    return findings;
}

Test(host_system, kernels_are_compared_by_number)
{
    cr_assert_eq(findings_of("6.1.0-37-amd64", false).len, 0);
    cr_assert_eq(findings_of("6.12.38+deb13-arm64", false).len, 0);
    host_findings_t untested = findings_of("5.15.0-91-generic", false);
    cr_assert(untested.len == 1 && !host_findings_have_error(&untested));
    host_findings_t too_old = findings_of("5.4.0", false);
    cr_assert(host_findings_have_error(&too_old));
}

Test(host_system, selinux_in_enforcing_mode_is_a_warning)
{
    host_findings_t found = findings_of("7.0.0", true);
    cr_assert(found.len == 1 && !host_findings_have_error(&found));
    cr_assert_str_eq(found.at[0].name, "SELinuxEnforcing");
}
