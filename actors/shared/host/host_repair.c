#include "actors/shared/host/host_repair.h"
#include "actors/shared/host/host_check.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <fcntl.h>
#include <glob.h>
#include <unistd.h>

enum { CONNTRACK_ENTRIES_PER_BUCKET = 4 };
#define CONNTRACK "net.netfilter.nf_conntrack_"

static bool write_number(const char *path, int64_t value) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    return fd >= 0 && dprintf(fd, "%lld\n", (long long)value) >= 0;
}

static bool set_switch(const char *name, int64_t old, int64_t value, text_t *done) {
    CLEANUP(free_charp) char *path = host_switch_path(name);
    if (!write_number(path, value)) return false;
    text_addf(done, "changed %s from %lld to %lld\n", name, (long long)old, (long long)value);
    return true;
}

static bool raise_switch(const char *name, int64_t least, text_t *done) {
    int64_t old = host_switch_read(name);
    return old >= 0 && old < least && set_switch(name, old, least, done);
}

static void spare_other_bridges(text_t *done) {
    const char *const names[] = {host_switches[HOST_SWITCH_BRIDGE].name,
                                 host_switches[HOST_SWITCH_IPV6_BRIDGE].name,
                                 "net.bridge.bridge-nf-call-arptables"};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (host_switch_read(names[i]) == 1) (void)set_switch(names[i], 1, 0, done);
}

void host_repair_modules(bool has_own_bridge, text_t *done) {
    for (host_module_id_t id = 0; id < HOST_MODULE_COUNT; id++) {
        if (host_module_is_loaded(id)) continue;
        const char *const argv[] = {"modprobe", host_modules[id].name, NULL};
        if (program_run(argv, NULL, NULL, NULL) != 0 || !host_module_is_loaded(id)) continue;
        text_addf(done, "loaded kernel module %s\n", host_modules[id].name);
        if (id == HOST_MODULE_BR_NETFILTER && has_own_bridge) spare_other_bridges(done);
    }
}

void host_repair_all_bridges(bool with_ipv6, text_t *done) {
    (void)raise_switch(host_switches[HOST_SWITCH_BRIDGE].name, 1, done);
    if (with_ipv6) (void)raise_switch(host_switches[HOST_SWITCH_IPV6_BRIDGE].name, 1, done);
}

// The kernel copies ip_forward to all devices. It may skip that if two threads write the switch at
// once, as the kubelet and the proxy do.
static void forward_on_all_devices(void) {
    glob_t found;
    (void)write_number("/proc/sys/net/ipv4/conf/default/forwarding", 1);
    if (glob("/proc/sys/net/ipv4/conf/*/forwarding", 0, NULL, &found) != 0) return;
    for (size_t i = 0; i < found.gl_pathc; i++) (void)write_number(found.gl_pathv[i], 1);
    globfree(&found);
}

void host_repair_switches(text_t *done) {
    static const struct {
        const char *name;
        int64_t kernel_default_s, wanted_s;
    } timeouts[] = {{CONNTRACK "tcp_timeout_established", 432000, 86400},
                    {CONNTRACK "tcp_timeout_close_wait", 60, 3600}};
    for (host_switch_id_t id = 0; id < host_switches_end(false); id++) {
        const host_switch_t *wanted = &host_switches[id];
        if (id == HOST_SWITCH_BRIDGE || !raise_switch(wanted->name, wanted->least, done)) continue;
        if (id == HOST_SWITCH_FORWARD) forward_on_all_devices();
        if (id == HOST_SWITCH_CONNTRACK_MAX)
            (void)raise_switch(CONNTRACK "buckets", wanted->least / CONNTRACK_ENTRIES_PER_BUCKET,
                               done);
    }
    for (size_t i = 0; i < LENGTH_OF(timeouts); i++)
        if (host_switch_read(timeouts[i].name) == timeouts[i].kernel_default_s)
            (void)set_switch(timeouts[i].name, timeouts[i].kernel_default_s, timeouts[i].wanted_s,
                             done);
}

void host_repair_localnet(bool is_on, text_t *done) {
    static const char name[] = "net.ipv4.conf.all.route_localnet";
    if (host_switch_read(name) == !is_on) (void)set_switch(name, !is_on, is_on, done);
}

void host_repair_forwarding(const char *device, text_t *done) {
    char value[8];
    CLEANUP(free_charp) char *path = str_printf("/proc/sys/net/ipv4/conf/%s/forwarding", device);
    if (*device && fs_read_start(path, value, sizeof value) && *value == '0' &&
        write_number(path, 1))
        text_addf(done, "changed %s from 0 to 1\n", path);
}

// With forwarding on, the kernel ignores router advertisements unless accept_ra is 2. The machine
// would lose its default route, and later its address.
static void keep_router_advertisements(text_t *done) {
    glob_t found;
    char value[8];
    if (glob("/proc/sys/net/ipv6/conf/*/accept_ra", 0, NULL, &found) != 0) return;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *path = found.gl_pathv[i];
        if (strstr(path, "/all/") || strstr(path, "/default/") || strstr(path, "/lo/")) continue;
        if (fs_read_start(path, value, sizeof value) && *value == '1' && write_number(path, 2))
            text_addf(done, "changed %s from 1 to 2\n", path);
    }
    globfree(&found);
}

void host_repair_ipv6(text_t *done) {
    if (host_switch_read(host_switches[HOST_SWITCH_IPV6_FORWARD].name) == 0)
        keep_router_advertisements(done);
    (void)raise_switch(host_switches[HOST_SWITCH_IPV6_FORWARD].name, 1, done);
}
