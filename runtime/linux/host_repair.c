#include "runtime/linux/host_repair.h"
#include "runtime/linux/host_check.h"
#include "runtime/linux/program.h"
#include <fcntl.h>
#include <unistd.h>

enum { CONNTRACK_ENTRIES_PER_BUCKET = 4 };
#define CONNTRACK "net.netfilter.nf_conntrack_"

void host_repair_modules(text_t *done) {
    for (host_module_id_t id = 0; id < HOST_MODULE_COUNT; id++) {
        if (host_module_is_loaded(id)) continue;
        const char *const argv[] = {"modprobe", host_modules[id].name, NULL};
        if (program_run(argv, NULL, NULL, NULL) == 0 && host_module_is_loaded(id))
            text_addf(done, "loaded kernel module %s\n", host_modules[id].name);
    }
}

static bool set_switch(const char *name, int64_t old, int64_t value, text_t *done) {
    CLEANUP(free_charp) char *path = host_switch_path(name);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0 || dprintf(fd, "%lld\n", (long long)value) < 0) return false;
    text_addf(done, "changed %s from %lld to %lld\n", name, (long long)old, (long long)value);
    return true;
}

static bool raise_switch(const char *name, int64_t least, text_t *done) {
    int64_t old = host_switch_read(name);
    return old >= 0 && old < least && set_switch(name, old, least, done);
}

void host_repair_switches(text_t *done) {
    static const struct {
        const char *name;
        int64_t kernel_default_s, wanted_s;
    } timeouts[] = {{CONNTRACK "tcp_timeout_established", 432000, 86400},
                    {CONNTRACK "tcp_timeout_close_wait", 60, 3600}};
    for (host_switch_id_t id = 0; id < HOST_SWITCH_COUNT; id++) {
        const host_switch_t *wanted = &host_switches[id];
        if (raise_switch(wanted->name, wanted->least, done) && id == HOST_SWITCH_CONNTRACK_MAX)
            (void)raise_switch(CONNTRACK "buckets", wanted->least / CONNTRACK_ENTRIES_PER_BUCKET,
                               done);
    }
    for (size_t i = 0; i < LENGTH_OF(timeouts); i++)
        if (host_switch_read(timeouts[i].name) == timeouts[i].kernel_default_s)
            (void)set_switch(timeouts[i].name, timeouts[i].kernel_default_s, timeouts[i].wanted_s,
                             done);
}
