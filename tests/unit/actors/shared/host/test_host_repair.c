// host_repair in a network namespace of the test.
#include "actors/shared/host/host_check.h"
#include "actors/shared/host/host_repair.h"
#include "runtime/base/fs.h"
#include "tests/support/leaks.h"
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { ROUNDS = 40, THREADS = 2 };

static atomic_int started, ended; // threads

static void *repair(void *arg) {
    text_t done = TEXT_HEAP;
    for (started++; started < THREADS;) continue;
    host_repair_switches(&done);
    text_done(&done);
    ended++;
    return NULL;
}

// This holds the kernel's lock for devices, which a write of the switch needs, too.
static void create_and_delete_device(void) {
    CLEANUP(close_fdp) int fd = open("/dev/net/tun", O_RDWR | O_CLOEXEC);
    cr_assert(fd >= 0 && !ioctl(fd, TUNSETIFF, &(struct ifreq){.ifr_flags = IFF_TUN}),
              "no TUN device");
}

// The kubelet and the proxy both do so when a node starts.
Test(host_repair, devices_forward_after_two_threads_have_set_the_switch_at_once)
{
    if (unshare(CLONE_NEWNET)) cr_skip_test("needs root");
    for (int round = 0; round < ROUNDS; round++) {
        pthread_t threads[THREADS];
        cr_assert_eq(fs_write("/proc/sys/net/ipv4/ip_forward", "0", 1, NULL), ERR_OK);
        started = ended = 0;
        for (size_t i = 0; i < LENGTH_OF(threads); i++)
            cr_assert_eq(pthread_create(&threads[i], NULL, repair, NULL), 0);
        while (ended < THREADS) create_and_delete_device();
        for (size_t i = 0; i < LENGTH_OF(threads); i++) pthread_join(threads[i], NULL);
        cr_assert(host_switch_read("net.ipv4.conf.default.forwarding") == 1 &&
                      host_switch_read("net.ipv4.conf.lo.forwarding") == 1,
                  "round %d", round);
    }
}
