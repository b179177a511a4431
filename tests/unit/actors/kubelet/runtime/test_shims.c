#include "actors/kubelet/runtime/shims.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

// Spaces stand for the NULs behind the arguments.
static void expect_id(const char *arguments, const char *wanted) {
    CLEANUP(free_charp)
    char *cmdline = str_printf("/usr/bin/containerd-shim-runc-v2 %s", arguments);
    size_t len = strlen(cmdline);
    for (size_t i = 0; i < len; i++)
        if (cmdline[i] == ' ') cmdline[i] = 0;
    cr_expect_str_eq(or_empty(shim_sandbox_id(cmdline, len, "/run/ours")), wanted, "%s", arguments);
}

Test(shims, only_running_shims_of_our_pods_have_a_sandbox_id)
{
    expect_id("-namespace k8s.io -id abc -address /run/ours ", "abc");
    expect_id("-namespace k8s.io -id abc -address /run/ours -debug ", "abc");
    expect_id("-namespace k8s.io -id abc -address /run/ours2 ", "");
    expect_id("-namespace moby -id abc -address /run/ours ", "");
    expect_id("-namespace k8s.io -address /run/ours -id abc start ", "");
    expect_id("-namespace k8s.io -address /run/ours -id abc -bundle /b delete ", "");
    expect_id("-namespace k8s.io -address /run/ours -id ", "");
    expect_id("-namespace k8s.io -address /run/ours -id cut-off", "");
    cr_expect_null(shim_sandbox_id(NULL, 0, "/run/ours"), "a process that has exited");
    ASSERT_NO_LEAKS();
}
