#include "actors/machine/check/config_values.h"
#include "actors/apiserver/decision/allocs.h"
#include "actors/kubelet/pod/plan/pressure.h"
#include "actors/shared/network/cluster_ranges.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/values/names.h"
#include "runtime/format/ip.h"
#include "runtime/format/url.h"
#include <net/if.h>

// ---- addresses ----------------------------------------------------------------------------------
static const char *want_ipv6(const char *value) {
    return ip_parse(value).family == IP_V6 ? NULL : "an IPv6 address, such as 2001:db8::7";
}

static const char *want_ip(const char *value) {
    return ip_parse(value).family ? NULL : "one IP address, such as 10.96.0.10";
}

static const char *want_range(const char *value) {
    return cidr_parse_family(value) ? NULL : "one range, such as 10.244.0.0/16";
}

// Text that is no range is left to the other rule of its option.
static const char *want_usable_range(const char *value) {
    static const char *const reserved[] = {"0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/4",
                                           "::/8",      "fe80::/10",   "ff00::/8"};
    cidr_t range, other;
    if (!cidr_parse(value, &range)) return NULL;
    for (size_t i = 0; i < LENGTH_OF(reserved); i++)
        if (cidr_parse(reserved[i], &other) && cidr_overlaps(range, other))
            return range.ip.family == IP_V6
                       ? "a global or unique local range, such as " CLUSTER_POD_RANGE_IPV6
                       : "a range without the addresses 0.x, 127.x and 224.x to 239.x";
    return !ip_compare(range.ip, cidr_masked(range).ip)
               ? NULL
               : "a range that begins with its first address, such as 10.244.0.0/16";
}

static const char *want_service_range(const char *value) {
    alloc_ranges_t ranges;
    return alloc_ranges_parse(value, "1-1", &ranges, NULL)
               ? "one IPv4 range of /8 to /29, such as " CLUSTER_SERVICE_RANGE
                 ", or one IPv6 range of /16 to /124"
               : NULL;
}

static const char *want_ports(const char *value) {
    alloc_ranges_t ranges;
    return alloc_ranges_parse(CLUSTER_SERVICE_RANGE, value, &ranges, NULL)
               ? "FIRST-LAST between 1 and 65535, such as 30000-32767"
               : NULL;
}

// ---- names --------------------------------------------------------------------------------------
static const char *want_domain(const char *value) {
    return name_check_subdomain(value) ? "a DNS name in lower case, without a dot at its end"
                                       : NULL;
}

static const char *want_https(const char *value) {
    arena_t arena CLEANUP(arena_done) = {0};
    url_t url;
    return url_parse_https(&arena, value, &url, NULL) ? "a URL that begins with https://" : NULL;
}

static const char *want_issuer(const char *value) {
    return strpbrk(value, "?#") ? "a URL without a query and a fragment" : want_https(value);
}

static const char *want_host(const char *value) {
    return machine_address_is_valid(has_prefix(value, "*.") ? value + 2 : value)
               ? NULL
               : "an IP address or a DNS name in lower case, without a port";
}

static const char *want_label_value(const char *value) {
    return name_check_label_value(value) ? "at most 63 letters, digits, '-', '_' or '.'" : NULL;
}

static bool is_label(const char *text, size_t len) {
    CLEANUP(free_charp) char *key = str_dup_n(text, len);
    char *equals = strchr(key, '=');
    if (equals) *equals = 0;
    return !name_check_qualified(key) && !name_check_label_value(equals ? equals + 1 : "");
}

static const char *want_label(const char *value) {
    return strchr(value, '=') && is_label(value, strlen(value))
               ? NULL
               : "one KEY=VALUE of letters, digits, '-', '_' and '.', such as disk=ssd";
}

static const char *want_taint(const char *value) {
    const char *effect = strrchr(value, ':');
    bool is_right = effect && is_label(value, (size_t)(effect - value)) &&
                    (streq(effect, ":NoSchedule") || streq(effect, ":PreferNoSchedule") ||
                     streq(effect, ":NoExecute"));
    return is_right ? NULL : "KEY[=VALUE]:EFFECT with NoSchedule, PreferNoSchedule or NoExecute";
}

static const char *want_device(const char *value) {
    return strlen(value) < IFNAMSIZ && !strpbrk(value, "/: \t\"\\")
               ? NULL
               : "a device name of at most 15 characters, such as cni0";
}

static const char *want_image(const char *value) {
    return strpbrk(value, " \t\"\\") || strstr(value, "://")
               ? "an image name, such as registry.k8s.io/pause:3.9"
               : NULL;
}

static const char *want_oci_runtime(const char *value) {
    return streq(value, "auto") || streq(value, "runc") || streq(value, "crun")
               ? NULL
               : "auto, runc or crun";
}

static const char *want_runtime_handler(const char *value) {
    size_t len = strspn(value, "abcdefghijklmnopqrstuvwxyz0123456789-");
    bool is_right = len && !strpbrk(value, " \t\r\n\"\\") &&
                    (has_prefix(value + len, "=/") || has_prefix(value + len, "=io.containerd."));
    return is_right ? NULL : "NAME=PATH or NAME=SHIM, such as runsc=io.containerd.runsc.v1";
}

static const char *want_sysctls(const char *value) {
    static const char *const namespaced[] = {"net.", "fs.mqueue.", "kernel.shm", "kernel.msg",
                                             "kernel.sem"};
    const char *star = strchr(value, '*');
    for (size_t i = 0; i < LENGTH_OF(namespaced) && (!star || !star[1]); i++)
        if (has_prefix(value, namespaced[i])) return NULL;
    return "a sysctl of the network or IPC namespace, or a prefix such as net.core.*";
}

static const char *want_threshold(const char *value) {
    return pressure_threshold_is_valid(value)
               ? NULL
               : "memory.available, nodefs.available, nodefs.inodesFree or pid.available, then < "
                 "and an amount, such as memory.available<200Mi or nodefs.available<10%";
}

// Kubernetes reads 500m as half a byte.
static const char *want_whole_amount(const char *value) {
    return has_suffix(value, "m") ? "an amount in bytes, such as 500Mi (m means thousandths)"
                                  : NULL;
}

static const char *want_reclaim(const char *value) {
    return pressure_reclaim_is_valid(value)
               ? NULL
               : "a signal of evictionHard, then = and an amount, such as memory.available=200Mi";
}

static const char *want_backend(const char *value) {
    return streq(value, "auto") || streq(value, "legacy") || streq(value, "nft")
               ? NULL
               : "auto, legacy or nft";
}

// ---- paths --------------------------------------------------------------------------------------
// Other programs get these paths, and they run in other folders.
static const char *want_absolute(const char *value) {
    return *value == '/' ? NULL : "a path that begins with /";
}

static const char *want_absolute_or_none(const char *value) {
    return *value == '/' || streq(value, "none") ? NULL : "none, or a path that begins with /";
}

static const char *want_path(const char *value) {
    return *value == '~' || *value == '$' ? "a path without ~ and variables" : NULL;
}

const config_rule_t config_rules[] = {
    {"apiserver", "serviceRange", want_service_range, .is_required = true, .is_error = true},
    {"apiserver", "serviceRange", want_usable_range},
    {"apiserver", "nodePortRange", want_ports, .is_required = true, .is_error = true},
    {"apiserver", "pkiDir", want_path},
    {"apiserver", "serviceAccountIssuer", want_issuer, .is_error = true},
    {"controllers", "podRange", want_range, .is_required = true, .is_error = true},
    {"controllers", "podRange", want_usable_range},
    {"controllers", "pkiDir", want_path},
    {"disk", "dataDir", want_path},
    {"dns", "clusterDomain", want_domain, .is_required = true},
    {"gateway", "address", want_ip},
    {"gateway", "nodeIP", want_ip},
    {"gateway", "certSANs", want_host, .is_required = true, .is_error = true},
    {"gateway", "clusterDomain", want_domain},
    {"gateway", "pkiDir", want_path},
    {"gateway", "serviceAccountIssuer", want_issuer, .is_error = true},
    {"gateway", "serviceAccountJwksURI", want_https, .is_error = true},
    {"gateway", "auditLog", want_path},
    {"kubelet", "nodeIP", want_ip},
    {"kubelet", "nodeIPv6", want_ipv6},
    {"kubelet", "nodeExternalIP", want_ip, .is_error = true},
    {"kubelet", "hostname", want_label_value},
    {"kubelet", "dataDir", want_absolute},
    {"kubelet", "runDir", want_absolute},
    {"kubelet", "imagesDir", want_path},
    {"kubelet", "rootDir", want_absolute},
    {"kubelet", "containerdSocket", want_absolute},
    {"kubelet", "ociRuntime", want_oci_runtime},
    {"kubelet", "runtimeHandlers", want_runtime_handler, .is_required = true, .is_error = true},
    {"kubelet", "allowedUnsafeSysctls", want_sysctls, .is_required = true, .is_error = true},
    {"kubelet", "evictionHard", want_threshold, .is_required = true, .is_error = true},
    {"kubelet", "evictionSoft", want_threshold, .is_required = true, .is_error = true},
    {"kubelet", "evictionMinimumReclaim", want_reclaim, .is_required = true, .is_error = true},
    {"kubelet", "evictionHard", want_whole_amount},
    {"kubelet", "evictionSoft", want_whole_amount},
    {"kubelet", "evictionMinimumReclaim", want_whole_amount},
    {"kubelet", "sandboxImage", want_image},
    {"kubelet", "cniBinDir", want_absolute},
    {"kubelet", "bridge", want_device},
    {"kubelet", "cgroupRoot", want_absolute},
    {"kubelet", "podLogDir", want_absolute},
    {"kubelet", "containerLogDir", want_absolute, .is_error = true},
    {"kubelet", "nodeLogDir", want_absolute_or_none, .is_error = true},
    {"kubelet", "address", want_ip, .is_error = true},
    {"kubelet", "staticPodPath", want_path},
    {"kubelet", "podCIDR", want_range},
    {"kubelet", "podCIDR", want_usable_range},
    {"kubelet", "clusterDomain", want_domain},
    {"kubelet", "clusterDNS", want_ip, .is_required = true},
    {"kubelet", "resolvConf", want_absolute},
    {"kubelet", "nodeLabels", want_label, .is_required = true},
    {"kubelet", "registerWithTaints", want_taint, .is_required = true},
    {"machines", "folder", want_path},
    {"proxy", "node", want_domain},
    {"proxy", "nodeIP", want_ip},
    {"proxy", "clusterCIDR", want_range},
    {"proxy", "serviceCIDR", want_range},
    {"proxy", "serviceCIDR", want_usable_range},
    {"proxy", "backend", want_backend, .is_required = true, .is_error = true},
    {"scheduler", "schedulerName", want_domain, .is_required = true},
    {"store", "dataDir", want_path},
    {0},
};
