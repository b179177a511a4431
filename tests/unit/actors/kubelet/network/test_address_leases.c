#include "actors/kubelet/network/address_leases.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"
#include <criterion/criterion.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

static char dir[] = "/tmp/troupe-leases-XXXXXX";
static const address_places_t places = {
    .run_dir = dir, .tasks = "tasks", .cni_cache = dir, .bridge = "cni0"};
static arena_t arena;
static address_leases_t leases;

static const char *path_of(const char *name) { return arena_printf(&arena, "%s/%s", dir, name); }

static void put(const char *name, const char *text) {
    cr_assert_not(fs_replace_unsynced(path_of(name), text, strlen(text), 0644, nullptr));
}

static bool has_lease(const char *address) {
    return !fs_is_missing(path_of(arena_printf(&arena, "ipam/troupe/%s", address)));
}

static void begin() {
    cr_assert_not_null(mkdtemp(dir));
    cr_assert_not(fs_make_dirs(path_of("tasks"), 0755, nullptr));
    cr_assert_not(fs_make_dirs(path_of("ipam/troupe"), 0755, nullptr));
}

static void end() {
    why_t why;
    cr_assert_not(tree_remove(dir, TREE_MOUNTS_STAY, &why));
    address_leases_done(&leases);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static void report_ready(const char *id, const char *address) {
    Cri__PodSandboxNetworkStatus network = {.ip = address};
    address_leases_add(&leases,
                       &(Cri__PodSandboxStatus){.id = id,
                                                .network = &network,
                                                .state = CRI__POD_SANDBOX_STATE__SANDBOX_READY});
}

Test(address_leases, the_lease_of_a_stopped_sandbox_is_not_written_again_while_its_task_exists)
{
    begin();
    put("tasks/runs", "");
    put("tasks/stops", "");
    report_ready("runs", "10.0.0.2");
    report_ready("stops", "10.0.0.3");
    address_leases_on_stop(&leases, "stops");
    address_leases_repair(&leases, &places);
    report_ready("stops", "10.0.0.3"); // an answer from before the stop
    address_leases_repair(&leases, &places);
    cr_expect(has_lease("10.0.0.2"));
    cr_expect_not(has_lease("10.0.0.3"));
    unlink(path_of("tasks/stops"));
    address_leases_repair(&leases, &places);
    cr_expect_eq(map_len(&leases.stopped), 0);
    end();
}

#define RESULT(port) "{\"result\":{\"interfaces\":[{\"name\":\"cni0\"},{\"name\":\"" port "\"}]}}"

Test(address_leases, the_second_sweep_deletes_a_lease_without_a_task_and_a_device)
{
    begin();
    put("ipam/troupe/10.0.0.2", "runs\r\neth0");
    put("tasks/runs", "");
    put("ipam/troupe/10.0.0.3", "connected\r\neth0");
    put("troupe-connected-eth0", RESULT("lo"));
    put("ipam/troupe/10.0.0.4", "gone\r\neth0");
    put("troupe-gone-eth0", RESULT("veth-absent"));
    put("ipam/troupe/fd00::4", "");
    put("ipam/troupe/10.0.0.5", "former\r\neth0");
    put("ipam/troupe/last_reserved_ip.0", "10.0.0.5");
    address_leases_sweep(&leases, &places);
    cr_expect(has_lease("10.0.0.4"));

    const int lock = open(path_of("ipam/troupe/lock"), O_RDONLY | O_CLOEXEC);
    cr_assert_not(flock(lock, LOCK_EX));
    address_leases_sweep(&leases, &places);
    cr_expect(has_lease("10.0.0.4"), "a plugin is at work");
    put("ipam/troupe/10.0.0.5", "starts\r\neth0");
    close(lock);

    address_leases_sweep(&leases, &places);
    cr_expect_not(has_lease("10.0.0.4") || has_lease("fd00::4"));
    cr_expect(has_lease("10.0.0.2") && has_lease("10.0.0.3") && has_lease("10.0.0.5"));
    cr_expect(has_lease("last_reserved_ip.0"));
    end();
}
