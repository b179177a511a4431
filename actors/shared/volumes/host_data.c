#include "actors/shared/volumes/host_data.h"
#include "runtime/base/text.h"

bool host_data_may_be_at(const char *path, const char *type) {
    static const char *const of_system[] = {
        "/dev",         "/proc",           "/sys",
        "/run",         "/var/run",        "/var/log",
        "/lib/modules", "/usr/libexec",    "/etc/localtime",
        "/etc/cni",     "/opt/cni",        "/var/lib/kubelet",
        "/var/lib/cni", "/var/lib/calico", "/var/lib/containerd"};
    if (streq(or_empty(type), "Socket") || has_suffix(or_empty(type), "Device")) return false;
    if (has_prefix(path, "/run/media/")) return true; // desktops mount disks there
    for (size_t i = 0; i < LENGTH_OF(of_system); i++) {
        const size_t len = strlen(of_system[i]);
        if (has_prefix(path, of_system[i]) && (!path[len] || path[len] == '/')) return false;
    }
    return true;
}
