// port_records: files of the CNI plugins go in, host ports come out.
#include "actors/proxy/port_records.h"
#include "runtime/base/fs.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"

Test(port_records, only_the_ports_of_a_record_stay_in_memory)
{
    enum { ANNOTATION_BYTES = 200 * 1000 };
    CLEANUP(arena_done) arena_t arena = {0}, result = {0};
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    const char *id = arena_printf(&arena, "%064d", 1);
    const char *record = arena_printf(
        &arena,
        "{\"result\": {\"ips\": [{\"address\": \"10.244.0.2/24\"}]}, \"capabilityArgs\": {"
        "\"io.kubernetes.cri.pod-annotations\": {\"a\": \"%*s\"}, \"portMappings\": [{"
        "\"HostPort\": 80, \"ContainerPort\": 81, \"Protocol\": \"udp\", "
        "\"HostIP\": \"192.0.2.1\"}]}}",
        ANNOTATION_BYTES, "");
    const char *leases = arena_printf(&arena, "%s/ipam/troupe", dir);
    cr_assert_not(fs_make_dirs(leases, 0700, NULL));
    cr_assert_not(fs_write(arena_printf(&arena, "%s/10.244.0.2", leases), id, strlen(id), NULL));
    cr_assert_not(
        fs_write(arena_printf(&arena, "%s/troupe-%s-eth0", dir, id), record, strlen(record), NULL));
    port_sandboxes_t found;
    cr_assert(port_records_read(&result, dir, dir, false, &found));
    scratch_remove(dir);
    cr_assert(found.len == 1 && found.at[0].ports_len == 1);
    cr_expect_str_eq(found.at[0].range, "10.244.0.2/24");
    cr_expect_str_eq(found.at[0].ports[0].protocol, "udp");
    cr_expect_str_eq(found.at[0].ports[0].host_ip, "192.0.2.1");
    cr_expect_lt(result.used, ANNOTATION_BYTES / 10);
}
