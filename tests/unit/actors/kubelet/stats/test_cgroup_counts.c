// The kernel's counters of a cgroup, read from a made-up hierarchy of either version.
#include "actors/kubelet/stats/cgroup_counts.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <unistd.h>

static char root[SCRATCH_PATH_BYTES];

static void put(const char *name, const char *text) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", root, name);
    char *parent CLEANUP(free_charp) = str_dup(path);
    *strrchr(parent, '/') = 0;
    why_t why;
    cr_assert_eq(fs_make_dirs(parent, 0755, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(fs_replace_unsynced(path, text, strlen(text), 0644, &why), ERR_OK, "%s", why.text);
}

static void set_up(void) { scratch_make(root); }
static void tear_down(void) {
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(cgroup_counts, .init = set_up, .fini = tear_down);

static const char *printed(arena_t *arena, const Node__CgroupCounts *c) {
    text_t out = {.arena = arena};
    text_addf(&out, "cpu %lld ns, quota %lld us, throttled %lld ns", (long long)c->cpu_ns,
              (long long)c->cpu_quota_us, (long long)c->throttled_ns);
    text_addf(&out, "; memory %lld of %lld, rss %lld, inactive %lld", (long long)c->memory_usage,
              (long long)c->memory_limit, (long long)c->memory_rss,
              (long long)c->memory_inactive_file);
    text_addf(&out, "; oom %lld, threads %lld of %lld", (long long)c->oom_kills,
              (long long)c->threads, (long long)c->threads_max);
    for (size_t i = 0; i < c->n_devices; i++)
        text_addf(&out, "; %s read %lld in %lld, written %lld in %lld", c->devices[i]->name,
                  (long long)c->devices[i]->read_bytes, (long long)c->devices[i]->reads,
                  (long long)c->devices[i]->written_bytes, (long long)c->devices[i]->writes);
    return text_str(&out);
}

Test(cgroup_counts, version_1)
{
    put("cpuacct/pod/c/cpuacct.usage", "2000000000\n");
    put("cpu/pod/c/cpu.cfs_quota_us", "-1\n");
    put("cpu/pod/c/cpu.stat", "nr_periods 3\nnr_throttled 2\nthrottled_time 77\n");
    put("memory/pod/c/memory.usage_in_bytes", "5000\n");
    put("memory/pod/c/memory.limit_in_bytes", "9223372036854771712\n");
    put("memory/pod/c/memory.stat", "rss 1\ntotal_rss 300\ntotal_inactive_file 40\n");
    put("memory/pod/c/memory.oom_control", "oom_kill_disable 0\nunder_oom 0\noom_kill 4\n");
    put("pids/pod/c/pids.current", "6\n");
    put("pids/pod/c/pids.max", "max\n");
    put("blkio/pod/c/blkio.throttle.io_service_bytes",
        "999:7 Read 10\n999:7 Write 20\n999:7 Total 30\nTotal 30\n");
    put("blkio/pod/c/blkio.throttle.io_serviced", "999:7 Read 1\n999:7 Write 2\n");
    arena_t arena = {0};
    const Node__CgroupCounts *c = cgroup_counts(&arena, root, "/pod/c", false);
    cr_expect(c->is_found);
    cr_expect_str_eq(printed(&arena, c),
                     "cpu 2000000000 ns, quota 0 us, throttled 77 ns; memory 5000 of 0, rss 300, "
                     "inactive 40; oom 4, threads 6 of 0; 999:7 read 10 in 1, written 20 in 2");
    arena_done(&arena);
}

Test(cgroup_counts, version_2)
{
    put("cgroup.controllers", "cpu memory\n");
    put("pod/c/cpu.stat", "usage_usec 2000\nuser_usec 1\nthrottled_usec 5\n");
    put("pod/c/cpu.max", "50000 100000\n");
    put("pod/c/memory.current", "5000\n");
    put("pod/c/memory.max", "8000\n");
    put("pod/c/memory.stat", "anon 300\nfile 50\ninactive_file 40\n");
    put("pod/c/memory.events", "low 0\nmax 9\noom 1\noom_kill 4\n");
    put("pod/c/pids.current", "6\n");
    put("pod/c/pids.max", "100\n");
    put("pod/c/io.stat", "999:7 rbytes=10 wbytes=20 rios=1 wios=2 dbytes=0 dios=0\n");
    arena_t arena = {0};
    const Node__CgroupCounts *c = cgroup_counts(&arena, root, "/pod/c", false);
    cr_expect_str_eq(printed(&arena, c),
                     "cpu 2000000 ns, quota 50000 us, throttled 5000 ns; memory 5000 of 8000, rss "
                     "300, inactive 40; oom 4, threads 6 of 100; 999:7 read 10 in 1, written 20 in "
                     "2");
    arena_done(&arena);
}

Test(cgroup_counts, a_cgroup_that_is_gone_is_not_found)
{
    put("memory/pod/memory.usage_in_bytes", "5000\n");
    arena_t arena = {0};
    cr_expect_not(cgroup_counts(&arena, root, "/pod/c", true)->is_found);
    arena_done(&arena);
}

Test(cgroup_counts, links_to_pods_are_no_interfaces_of_their_own)
{
    arena_t arena = {0};
    Node__CgroupCounts c = {0};
    interface_counts(
        &arena,
        "Inter-|   Receive                      |  Transmit\n"
        " face |bytes packets errs drop fifo frame compressed multicast|bytes packets\n"
        "    lo: 1 1 0 0 0 0 0 0 1 1 0 0 0 0 0 0\n"
        "  eth0: 10 2 3 4 0 0 0 0 50 6 7 8 0 0 0 0\n"
        "vethab: 1 1 0 0 0 0 0 0 1 1 0 0 0 0 0 0\n",
        &c);
    cr_assert_eq(c.n_interfaces, 1);
    const Node__InterfaceCounts *i = c.interfaces[0];
    cr_expect_str_eq(i->name, "eth0");
    cr_expect(i->received_bytes == 10 && i->received_packets == 2 && i->received_errors == 3 &&
              i->received_dropped == 4);
    cr_expect(i->sent_bytes == 50 && i->sent_packets == 6 && i->sent_errors == 7 &&
              i->sent_dropped == 8);
    arena_done(&arena);
}

Test(cgroup_counts, version_2_has_stalls)
{
    put("cgroup.controllers", "cpu\n");
    put("pod/memory.pressure", "some avg10=0.00 avg60=0.00 avg300=0.00 total=12\n"
                               "full avg10=0.00 avg60=0.00 avg300=0.00 total=5\n");
    arena_t arena = {0};
    const Node__CgroupCounts *c = cgroup_counts(&arena, root, "/pod", false);
    cr_assert_eq(c->n_stalls, 1);
    cr_expect(streq(c->stalls[0]->resource, "memory") && c->stalls[0]->some_ns == 12000 &&
              c->stalls[0]->full_ns == 5000);
    arena_done(&arena);
}
