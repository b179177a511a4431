#include "actors/machine/settings/setting_table.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/settings/backup_options.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/scheduler/scheduler_actor.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/io/config_tree.h"

// clang-format off
const setting_t setting_table[] = {
    {"node", "node", .k3s = "node-name"},
    {"nodeIP", "node-ip", NULL, SETTING_ADDRESS, .k3s = "node-ip"},

    {"nodeIPv6", "node-ipv6", "kubelet"},
    {"nodeExternalIP", "node-external-ip", "kubelet", .k3s = "node-external-ip"},
    {"nodeLabels", "node-labels", "kubelet", SETTING_COMMON | SETTING_ADDS, .k3s = "node-label"},
    {"registerWithTaints", "register-with-taints", "kubelet", SETTING_COMMON | SETTING_ADDS, .k3s = "node-taint"},
    {"hostname", "hostname", "kubelet"},
    {"maxPods", "max-pods", "kubelet", SETTING_COMMON},
    {"cpuMilli", "cpu-milli", "kubelet"},
    {"memory", "memory", "kubelet"},
    {"reservedMemory", "reserved-memory", "kubelet"},
    {"podsPerShim", "pods-per-shim", "kubelet"},
    {"podPidsLimit", "pod-pids-limit", "kubelet"},
    {"singleProcessOOMKill", "single-process-oom-kill", "kubelet"},
    {"clusterDomain", "cluster-domain", "kubelet", .k3s = "cluster-domain"},
    {"clusterDNS", "cluster-dns", "kubelet"},
    {"resolvConf", "resolv-conf", "kubelet", .k3s = "resolv-conf"},
    {"podCIDR", "pod-cidr", "kubelet"},
    {"bridge", "bridge", "kubelet"},
    {"cniBinDir", "cni-bin-dir", "kubelet"},
    {"kubeletPortNumber", "kubelet-port-number", "kubelet", .option = "port"},
    {"kubeletBindAddress", "kubelet-bind-address", "kubelet", SETTING_PROTECTS | SETTING_ADDRESS, "address"},
    {"containerdSocket", "containerd-socket", "kubelet", SETTING_PROTECTS, .k3s = "container-runtime-endpoint"},
    {"ociRuntime", "oci-runtime", "kubelet"},
    {"runtimeHandlers", "runtime-handlers", "kubelet"},
    {"allowedUnsafeSysctls", "allowed-unsafe-sysctls", "kubelet"},
    {"seccompProfileRoot", "seccomp-profile-root", "kubelet", SETTING_PATH},
    {"sandboxImage", "sandbox-image", "kubelet", .k3s = "pause-image"},
    {"imagesDir", "images-dir", "kubelet", SETTING_PATH},
    {"standInImages", "stand-in-images", "kubelet"},
    {"registriesFile", "registries-file", "kubelet", SETTING_PATH, .k3s = "private-registry"},
    {"staticPodPath", "static-pod-path", "kubelet", SETTING_PROTECTS | SETTING_PATH},
    {"rootDir", "root-dir", "kubelet"},
    {"cgroupRoot", "cgroup-root", "kubelet"},
    {"podLogDir", "pod-log-dir", "kubelet"},
    {"containerLogDir", "container-log-dir", "kubelet"},
    {"nodeLogDir", "node-log-dir", "kubelet", SETTING_PROTECTS},
    {"containerLogMaxSize", "container-log-max-size", "kubelet"},
    {"containerLogMaxFiles", "container-log-max-files", "kubelet"},
    {"evictionHard", "eviction-hard", "kubelet", SETTING_MAP},
    {"evictionSoft", "eviction-soft", "kubelet", SETTING_MAP},
    {"evictionSoftGracePeriod", "eviction-soft-grace-period", "kubelet", SETTING_MAP},
    {"evictionMaxPodGracePeriod", "eviction-max-pod-grace-period", "kubelet"},
    {"evictionMinimumReclaim", "eviction-minimum-reclaim", "kubelet", SETTING_MAP},
    {"evictionPressureTransitionPeriod", "eviction-pressure-transition-period", "kubelet"},
    {"shutdownGracePeriod", "shutdown-grace-period", "kubelet"},
    {"shutdownGracePeriodCriticalPods", "shutdown-grace-period-critical-pods", "kubelet"},
    {"imageGCHighThresholdPercent", "image-gc-high-threshold-percent", "kubelet"},
    {"imageGCLowThresholdPercent", "image-gc-low-threshold-percent", "kubelet"},
    {"imageMinimumGCAge", "image-minimum-gc-age", "kubelet"},
    {"volumeTrashPeriod", "volume-trash-period", "kubelet", SETTING_PROTECTS},
    {"aliveInterval", "alive-interval", "kubelet"},
    {"leaseInterval", "lease-interval", "kubelet"},
    {"nodeStatusReportFrequency", "node-status-report-frequency", "kubelet"},

    {"proxyBackend", "proxy-backend", "proxy", .option = "backend"},
    {"proxyCheckInterval", "proxy-check-interval", "proxy", .option = "checkInterval"},
    {"noRoutes", "no-routes", "proxy"},

    {"serviceRange", "service-range", "apiserver", SETTING_COMMON, .k3s = "service-cidr"},
    {"nodePortRange", "node-port-range", "apiserver", SETTING_SHARED, .k3s = "service-node-port-range"},
    {"encryptionKeys", "encryption-keys", "apiserver", SETTING_PROTECTS | SETTING_PATH | SETTING_SHARED, .k3s = "secrets-encryption"},
    {"enabledAdmissionPlugins", "enabled-admission-plugins", "apiserver", SETTING_PROTECTS | SETTING_SHARED},
    {"serviceAccountIssuer", "service-account-issuer", "apiserver", SETTING_SHARED},
    {"apiAudiences", "api-audiences", "apiserver", SETTING_SHARED},
    {"defaultTolerationSeconds", "default-toleration-seconds", "apiserver"},
    {"eventTTL", "event-ttl", "apiserver"},
    {"undeletePeriod", "undelete-period", "apiserver", SETTING_PROTECTS | SETTING_SHARED},
    {"bookmarkInterval", "bookmark-interval", "apiserver"},
    {"historyRevisions", "history-revisions", "apiserver"},
    {"apiserverRequestsMax", "apiserver-requests-max", "apiserver", .option = "requestsMax"},
    {"apiserverWatchersMax", "apiserver-watchers-max", "apiserver", .option = "watchersMax"},
    {"apiserverThreads", "apiserver-threads", "apiserver", .option = "threads"},

    {"podRange", "pod-range", "controllers", SETTING_COMMON, .k3s = "cluster-cidr"},
    {"nodeRangeBits", "node-range-bits", "controllers"},
    {"allocateNodeRanges", "allocate-node-ranges", "controllers"},
    {"localPathClass", "local-path-class", "controllers"},
    {"nodeSilentAfter", "node-silent-after", "controllers"},
    {"nodeUnheardAfter", "node-unheard-after", "controllers"},
    {"nodeRestartWait", "node-restart-wait", "controllers"},
    {"evictionsPerThousandSeconds", "evictions-per-thousand-seconds", "controllers"},
    {"evictionsPerThousandSecondsDisrupted", "evictions-per-thousand-seconds-disrupted", "controllers"},
    {"evictionBurst", "eviction-burst", "controllers"},
    {"largeZone", "large-zone", "controllers"},
    {"unhealthyZonePercent", "unhealthy-zone-percent", "controllers"},
    {"finishedPodsMax", "finished-pods-max", "controllers"},
    {"concurrentWrites", "concurrent-writes", "controllers"},

    {"apiBindAddress", "api-bind-address", "gateway", SETTING_PROTECTS | SETTING_ADDRESS, "address", "bind-address"},
    {"apiPort", "api-port", "gateway", SETTING_SHARED, .option = "port", .k3s = "https-listen-port"},
    {"certSANs", "cert-sans", "gateway", SETTING_COMMON | SETTING_SHARED, .k3s = "tls-san"},
    {"certFile", "cert-file", "gateway", SETTING_PATH},
    {"keyFile", "key-file", "gateway", SETTING_PATH},
    {"clientCAFile", "client-ca-file", "gateway", SETTING_PATH | SETTING_SHARED},
    {"tokenFile", "token-file", "gateway", SETTING_PATH | SETTING_SHARED},
    {"authenticationConfig", "authentication-config", "gateway", SETTING_PROTECTS | SETTING_PATH | SETTING_SHARED},
    {"serviceAccountJwksURI", "service-account-jwks-uri", "gateway", SETTING_SHARED},
    {"auditPolicy", "audit-policy", "gateway", SETTING_PROTECTS | SETTING_PATH | SETTING_SHARED},
    {"auditLog", "audit-log", "gateway", SETTING_PATH},
    {"auditLogSize", "audit-log-size", "gateway", SETTING_SHARED},
    {"auditLogFiles", "audit-log-files", "gateway", SETTING_SHARED},
    {"gatewayRequestsMax", "gateway-requests-max", "gateway", .option = "requestsMax"},
    {"gatewayWatchesMax", "gateway-watches-max", "gateway", .option = "watchesMax"},
    {"gatewayThreads", "gateway-threads", "gateway", .option = "threads"},

    {"schedulerName", "scheduler-name", "scheduler"},
    {"concurrentBinds", "concurrent-binds", "scheduler"},

    {"electionTimeout", "election-timeout", "store"},
    {"storeHeartbeat", "store-heartbeat", "store", .option = "heartbeat"},
    {"leaseReads", "lease-reads", "store"},
    {"witnessEntries", "witness-entries", "store"},
    {"historyKeep", "history-keep", "store"},
    {"historyKeepRevisions", "history-keep-revisions", "store"},
    {"historyMaxRevisions", "history-max-revisions", "store"},
    {"historyMaxSize", "history-max-size", "store"},
    {"storeLogCut", "store-log-cut", "store", .option = "logCut"},
    {"storeLogForPeers", "store-log-for-peers", "store", .option = "logForPeers"},

    {"storeSegmentSize", "store-segment-size", "disk", .option = "segmentSize"},
    {"storeReserve", "store-reserve", "disk", .option = "reserve"},

    {"backupInterval", "backup-interval", "backup", .option = "interval", .k3s = "etcd-snapshot-schedule-cron"},
    {"backupHour", "backup-hour", "backup", .option = "hour"},
    {"backupKeep", "backup-keep", "backup", .option = "keep", .k3s = "etcd-snapshot-retention"},
    {"backupKeepDaily", "backup-keep-daily", "backup", .option = "keepDaily"},
    {"backupKeepWeekly", "backup-keep-weekly", "backup", .option = "keepWeekly"},
    {"backupKeepMonthly", "backup-keep-monthly", "backup", .option = "keepMonthly"},
    {"backupKeepDeleted", "backup-keep-deleted", "backup", .option = "keepDeleted"},
    {"backupVerifySize", "backup-verify-size", "backup", .option = "verifySize"},
    {"backupDir", "backup-dir", "backup", SETTING_PATH, .option = "dir", .k3s = "etcd-snapshot-dir"},
    {"backupRecipients", "backup-recipients", "backup", .option = "recipients"},
    {"backupHook", "backup-hook", "backup", .option = "hook"},
    {"backupLocation", "backup-location", "backup", .option = "location"},
    {"backupFreezeTime", "backup-freeze-time", "backup", .option = "freezeTime"},
    {"backupLocalCopy", "backup-local-copy", "backup", .option = "localCopy"},
    {NULL},
};
// clang-format on

static const config_field_t variables[] = {
    {.key = "node",
     .type = CONFIG_STRING,
     .help = "name of this node, read at its first start; default: the host name"},
    {.key = "nodeIP",
     .type = CONFIG_STRING,
     .help = "address of this node; default: detected, and followed when it changes"},
    {NULL},
};

const setting_t *setting_find(const char *key) {
    for (const setting_t *s = setting_table; s->key; s++)
        if (streq(s->key, key)) return s;
    return NULL;
}

const setting_t *setting_of_option(const char *role, const char *option) {
    for (const setting_t *s = setting_table; s->key; s++)
        if (s->role && streq(s->role, role) && streq(setting_option(s), option)) return s;
    return NULL;
}

const char *setting_option(const setting_t *setting) {
    return setting->option ? setting->option : setting->key;
}

static const config_field_t *fields_of(const char *role) {
    static const struct {
        const char *role;
        const config_field_t *fields;
    } tables[] = {{"apiserver", apiserver_config},
                  {"backup", backup_options},
                  {"controllers", controllers_config},
                  {"disk", disk_config},
                  {"gateway", gateway_config},
                  {"kubelet", kubelet_config},
                  {"proxy", proxy_config},
                  {"scheduler", scheduler_config},
                  {"store", store_config}};
    for (size_t i = 0; role && i < LENGTH_OF(tables); i++)
        if (streq(tables[i].role, role)) return tables[i].fields;
    return variables;
}

const config_field_t *setting_field(const setting_t *setting) {
    const config_field_t *f = fields_of(setting->role);
    while (f->key && !streq(f->key, setting_option(setting))) f++;
    assert(f->key);
    return f;
}

const char *setting_nearest(const char *wrong) {
    const char *keys[LENGTH_OF(setting_table) - 1];
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        keys[i] = setting_table[i].key;
        if (streq(setting_table[i].flag, wrong)) return keys[i];
    }
    return config_nearest(wrong, keys, LENGTH_OF(keys));
}

bool setting_flag_at(size_t index, option_t *ret_option) {
    static const char *const values[] = {
        [CONFIG_STRING] = "TEXT",          [CONFIG_INT] = "N",      [CONFIG_BOOL] = "false",
        [CONFIG_DURATION_MS] = "DURATION", [CONFIG_BYTES] = "SIZE", [CONFIG_STRINGS] = "LIST"};
    index += LENGTH_OF(variables) - 1; // their flags are in vars.h
    if (index >= LENGTH_OF(setting_table) - 1) return false;
    const setting_t *s = &setting_table[index];
    const config_field_t *f = setting_field(s);
    *ret_option = (option_t){.name = s->flag,
                             .value = values[f->type],
                             .help = s->traits & SETTING_COMMON ? f->help : NULL,
                             .default_ = f->type == CONFIG_BOOL ? "true" : NULL,
                             .elsewhere = s->k3s};
    return true;
}
