// What a machine needs before it joins, and how it gets it.
#include "actors/machine/setup/requirements.h"
#include "tests/support/leaks.h"

static bool has(void *arg, requirement_type_t type, const char *name) {
    return !strstr(arg, name); // of what is missing
}

static const char *missing(text_t *out, unsigned role, const char *what) {
    text_reset(out);
    requirements_missing(out, role, has, (void *)what);
    return text_str(out);
}

Test(requirements, are_named_with_the_next_step)
{
    text_t out = TEXT_HEAP;
    cr_expect_str_eq(missing(&out, NEEDED_BY_MASTER, ""), "");
    cr_expect_str_eq(missing(&out, NEEDED_BY_WORKER, "containerd iptables"),
                     "packages are missing: apt install containerd iptables\n");
    cr_expect_str_eq(missing(&out, NEEDED_BY_MASTER, "root access, 6443"),
                     "root access is missing: type sudo before the command\n"
                     "TCP port 6443 is in use: `ss -ltnp 'sport = :6443'` shows the program\n");
    cr_expect_str_eq(missing(&out, NEEDED_BY_WORKER, "6443"), "");
    cr_expect_str_eq(missing(&out, NEEDED_BY_WITNESS, "containerd"), "");
    cr_expect_str_eq(missing(&out, NEEDED_BY_WORKER | REQUIREMENTS_OWN_CNI,
                             "/usr/lib/cni/bridge /opt/cni/bin/bridge"),
                     "");
    text_done(&out);
    ASSERT_NO_LEAKS();
}
