#include "runtime/base/fs.h"
#include "runtime/linux/own_process.h"
#include "support/leaks.h"
#include <unistd.h>

Test(own_process, a_pid_outside_of_the_cgroup_of_a_container_is_not_its_process)
{
    char own[256];
    cr_assert(fs_read_start("/proc/self/cgroup", own, sizeof own));
    own[strcspn(own, "\n")] = 0;
    CLEANUP(close_fdp) int member = own_process_open_container(getpid(), strchr(own, '/'), "");
    CLEANUP(close_fdp) int network = own_process_namespace(member, "net");
    cr_expect_geq(network, 0);
    cr_expect_eq(own_process_open_container(getpid(), "0123456789abcdef0123456789abcdef", ""), -1);
    cr_expect_eq(own_process_open_container(getpid(), "", ""), -1);
    cr_expect_eq(own_process_namespace(-1, "net"), -1);
    ASSERT_NO_LEAKS();
}
