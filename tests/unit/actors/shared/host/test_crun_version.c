// Which OCI runtime a node chooses.
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/crun_launcher.h"
#include "actors/shared/host/crun_version.h"
#include "support/leaks.h"

#define CONTAINERD "containerd github.com/containerd/containerd"

Test(crun_version, an_old_crun_fits_only_containerd_1_6)
{
    static const struct {
        const char *crun, *containerd;
        bool fits;
    } rows[] = {
        {"crun version 1.8.1\nspec: 1.0.0\n", CONTAINERD " 1.6.20~ds1 1.6.20~ds1-1+deb12u3", true},
        {"crun version 1.8.1\n", CONTAINERD "/v2 2.1.9+unknown \n", false},
        {"crun version 1.8.1\n", "containerd containerd.io v2.2.0 1c4457e", false},
        {"crun version 1.14.1\n", CONTAINERD " 1.7.28 \n", false},
        {"crun version 1.14\n", CONTAINERD " 1.7.28", false},
        {"crun version 1.14.3\n", CONTAINERD " 1.7.28", true},
        {"crun version 1.21\n", "", true},
        {"crun version 1.8.1\n", "", false},
        {"", CONTAINERD " 1.6.20", false},
        {"crun version v", CONTAINERD " ", false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(crun_version_fits(rows[i].crun, rows[i].containerd), rows[i].fits, "row %zu",
                     i);
}

Test(crun_version, a_crun_that_does_not_fit_is_used_only_if_it_is_named_or_alone)
{
    containerd_probe_t machine = {.has_runc = true, .has_crun = true, .crun_fits = true};
    const kubelet_args_t automatic = {.oci_runtime = "auto"}, named = {.oci_runtime = "crun"};
    cr_expect_str_eq(containerd_oci_runtime(&automatic, &machine), "crun");
    containerd_probe_t hybrid = machine;
    hybrid.cgroup_hybrid = true;
    cr_expect_str_eq(containerd_oci_runtime(&automatic, &hybrid), "crun");
    hybrid.cgroups_read_only = true;
    cr_expect_str_eq(containerd_oci_runtime(&automatic, &hybrid), "runc");
    machine.crun_fits = false;
    cr_expect_str_eq(containerd_oci_runtime(&automatic, &machine), "runc");
    cr_expect_str_eq(containerd_oci_runtime(&named, &machine), "crun");
    machine.has_runc = false;
    cr_expect_str_eq(containerd_oci_runtime(&automatic, &machine), "crun");
}

Test(crun_version, only_an_empty_apparmor_profile_needs_the_launcher)
{
    cr_expect(crun_launcher_is_needed("crun (unconfined)\n"));
    cr_expect(crun_launcher_is_needed("runc (unconfined)\ncrun (unconfined)\nman (enforce)\n"));
    cr_expect_not(crun_launcher_is_needed("runc (unconfined)\ncrun (enforce)\n"));
    cr_expect_not(crun_launcher_is_needed("my-crun (unconfined)\n"));
    cr_expect_not(crun_launcher_is_needed(""));
}
