#include "actors/machine/check/host_system.h"

#define KERNEL_OLDEST "5.6" // it brought openat2
#define KERNEL_TESTED "6.1"

void host_system_check(const host_system_t *system, arena_t *arena, host_findings_t *findings) {
    bool is_too_old = strverscmp(system->kernel, KERNEL_OLDEST) < 0;
    if (strverscmp(system->kernel, KERNEL_TESTED) < 0)
        host_findings_add(findings,
                          (host_finding_t){.name = "KernelOld",
                                           .severity = is_too_old ? HOST_ERROR : HOST_WARNING,
                                           .message = arena_printf(
                                               arena, "the kernel is %s, and %s", system->kernel,
                                               is_too_old ? "Troupe needs " KERNEL_OLDEST
                                                          : "Troupe was not tested on it"),
                                           .cure = "use Linux " KERNEL_TESTED " or later"});
    if (system->enforces_selinux)
        host_findings_add(
            findings,
            (host_finding_t){.name = "SELinuxEnforcing",
                             .severity = HOST_WARNING,
                             .message = "SELinux is enforcing. Troupe has no policy for it, gives "
                                        "containers no labels, and was not tested so",
                             .cure = "if something is denied, `sudo ausearch -m avc` shows what"});
}
