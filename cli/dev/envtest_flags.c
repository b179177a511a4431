#include "cli/dev/envtest_flags.h"
#include "runtime/api/kinds.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/number.h"
#include "runtime/format/url.h"

typedef enum {
    FLAG_TEXT,      // a string at `offset`
    FLAG_SWITCH,    // a bool at `offset`
    FLAG_PORT,      // an int64_t at `offset`
    FLAG_URL,       // an envtest_endpoint_t at `offset`
    FLAG_APISERVER, // the option `key` of that role's file
    FLAG_GATEWAY,
    FLAG_PLUGINS,  // admission plugins to disable
    FLAG_VERSIONS, // GROUP/VERSION=true, between commas
    FLAG_ONE_OF,   // its value is one of the words in `key`
    FLAG_SOME_OF,  // each of its values, between commas, is one of them
    FLAG_IGNORED,
} envtest_flag_type_t;

typedef struct {
    const char *name;
    envtest_flag_type_t type;
    unsigned offset;
    const char *key;
    const char *reason; // why other values are refused
    bool is_boolean;    // the next word is not its value
} envtest_flag_t;

#define OWNER_PLUGIN "OwnerReferencesPermissionEnforcement" // the only one that is off by default
#define API(member)  offsetof(envtest_apiserver_flags_t, member)
#define ALWAYS(name, words, reason)       {name, FLAG_ONE_OF, 0, " " words " ", reason}
#define ALWAYS_SWITCH(name, word, reason) {name, FLAG_ONE_OF, 0, " " word " ", reason, true}
#define IGNORED_SWITCH(name)              {name, FLAG_IGNORED, .is_boolean = true}

// clang-format off
static const envtest_flag_t apiserver_flags[] = {
    {"etcd-servers", FLAG_URL, API(etcd)},
    {"bind-address", FLAG_TEXT, API(cluster.address)},
    {"secure-port", FLAG_PORT, API(cluster.port)},
    {"cert-dir", FLAG_TEXT, API(cert_dir)},
    {"tls-cert-file", FLAG_TEXT, API(cert_file)},
    {"tls-private-key-file", FLAG_TEXT, API(key_file)},
    {"client-ca-file", FLAG_TEXT, API(client_ca_file)},
    {"service-account-signing-key-file", FLAG_TEXT, API(cluster.signing_key)},
    {"service-account-key-file", FLAG_TEXT, API(verifying_key)},
    {"service-account-issuer", FLAG_APISERVER, .key = "serviceAccountIssuer"},
    {"service-cluster-ip-range", FLAG_APISERVER, .key = "serviceRange"},
    {"service-node-port-range", FLAG_APISERVER, .key = "nodePortRange"},
    {"event-ttl", FLAG_APISERVER, .key = "eventTTL"},
    {"advertise-address", FLAG_GATEWAY, .key = "nodeIP"},
    {"service-account-jwks-uri", FLAG_GATEWAY, .key = "serviceAccountJwksURI"},
    {"token-auth-file", FLAG_GATEWAY, .key = "tokenFile"},
    {"authentication-config", FLAG_GATEWAY, .key = "authenticationConfig"},
    {"audit-policy-file", FLAG_GATEWAY, .key = "auditPolicy"},
    {"audit-log-path", FLAG_GATEWAY, .key = "auditLog"},
    {"disable-admission-plugins", FLAG_PLUGINS},
    {"enable-admission-plugins", FLAG_SOME_OF, 0,
     " NamespaceLifecycle LimitRanger ServiceAccount NodeRestriction TaintNodesByCondition "
     "PodSecurity Priority DefaultTolerationSeconds DefaultStorageClass DefaultIngressClass "
     "StorageObjectInUseProtection PersistentVolumeClaimResize RuntimeClass CertificateApproval "
     "CertificateSigning CertificateSubjectRestriction PodTopologyLabels MutatingAdmissionPolicy "
     "MutatingAdmissionWebhook ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota "
     "NodeDeclaredFeatureValidator PodResizeValidator " OWNER_PLUGIN " ",
     "Troupe has no such plugin"},
    {"feature-gates", FLAG_SOME_OF, 0,
     " AggregatedDiscoveryEndpoint=true AnyVolumeDataSource=true AuthorizeWithSelectors=true "
     "ConsistentListFromCache=true ConstrainedImpersonation=true ContainerRestartRules=true "
     "CRDValidationRatcheting=true CustomResourceFieldSelectors=true "
     "CustomResourceValidationExpressions=true DeploymentReplicaSetTerminatingReplicas=true "
     "DRAAdminAccess=true DRAConsumableCapacity=true DRADeviceBindingConditions=true "
     "DRADeviceTaints=true DRAExtendedResource=true DRAPartitionableDevices=true "
     "DRAPrioritizedList=true DRAResourceClaimDeviceStatus=true DynamicResourceAllocation=true "
     "EnvFiles=true HostnameOverride=true HPAConfigurableTolerance=true ImageVolume=true "
     "InPlacePodLevelResourcesVerticalScaling=true InPlacePodVerticalScaling=true "
     "InPlacePodVerticalScalingInitContainers=true JobBackoffLimitPerIndex=true "
     "JobManagedBy=true JobPodReplacementPolicy=true JobSuccessPolicy=true "
     "MatchLabelKeysInPodAffinity=true MatchLabelKeysInPodTopologySpread=true "
     "MultiCIDRServiceAllocator=true MutablePodResourcesForSuspendedJobs=true "
     "MutableSchedulingDirectivesForSuspendedJobs=true MutatingAdmissionPolicy=true "
     "NodeDeclaredFeatures=true PodLevelResources=true PodLifecycleSleepAction=true "
     "PodObservedGenerationTracking=true PodSchedulingReadiness=true "
     "PodTopologyLabelsAdmission=true PreferSameTrafficDistribution=true ProcMountType=true "
     "RecursiveReadOnlyMounts=true RestartAllContainersOnContainerExits=true "
     "SidecarContainers=true SupplementalGroupsPolicy=true UserNamespacesSupport=true "
     "ValidatingAdmissionPolicy=true VolumeAttributesClass=true WatchList=true ",
     "Troupe has no feature gates, and accepts only some that name what it always does"},
    {"runtime-config", FLAG_VERSIONS},
    ALWAYS("authorization-mode", "RBAC Node,RBAC RBAC,Node", "Troupe always uses RBAC"),
    ALWAYS("insecure-port", "0", "Troupe serves only HTTPS"),
    ALWAYS_SWITCH("allow-privileged", "true", "use Pod Security labels to forbid such pods"),
    ALWAYS_SWITCH("anonymous-auth", "true", "Troupe always serves anonymous users by RBAC"),
    ALWAYS_SWITCH("profiling", "false", "Troupe has no Go profiles"),
    {"v", FLAG_IGNORED},
    {"vmodule", FLAG_IGNORED},
    IGNORED_SWITCH("logtostderr"),
    {"help", FLAG_SWITCH, API(help), .is_boolean = true},
    {NULL},
};

#define ETCD(member) offsetof(envtest_etcd_flags_t, member)
static const envtest_flag_t etcd_flags[] = {
    {"listen-client-urls", FLAG_URL, ETCD(listen)},
    {"data-dir", FLAG_TEXT, ETCD(data_dir)},
    {"unsafe-no-fsync", FLAG_SWITCH, ETCD(is_unsynced), .is_boolean = true},
    {"advertise-client-urls", FLAG_IGNORED}, // these three concern only further members
    {"listen-peer-urls", FLAG_IGNORED},
    {"name", FLAG_IGNORED},
    {"log-level", FLAG_IGNORED},
    {"help", FLAG_SWITCH, ETCD(help), .is_boolean = true},
    {NULL},
};
// clang-format on

typedef struct {
    arena_t *arena;
    char *into;
    text_t apiserver, gateway, plugins, warnings;
    bool checks_owners;
    uint64_t seen; // a bit for each row
} envtest_reader_t;

// ---- values -------------------------------------------------------------------------------------
static bool is_word_of(arena_t *arena, const char *words, const char *word) {
    return !strchr(word, ' ') && strstr(words, arena_printf(arena, " %s ", word));
}

static bool read_url(arena_t *arena, const char *text, envtest_endpoint_t *ret) {
    url_t url;
    if (!url_parse(arena, text, &url) || !streq(url.scheme, "http") || url.user ||
        !streq(url.target, "/") || !number_parse(url.port, 1, UINT16_MAX, &ret->port))
        return false;
    ret->host = streq(url.host, "localhost") ? "127.0.0.1" : url.host;
    return ip_parse(ret->host).family != IP_NONE;
}

static bool is_served(arena_t *arena, const char *api_version) {
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        if (streq(kind_api_version(arena, k), api_version)) return true;
    return false;
}

// Suites turn on versions that only some of their tests need, so that gives a warning.
static const char *read_version(envtest_reader_t *r, char *entry) {
    const char *version = strsep(&entry, "=");
    bool is_on = !entry || streq(entry, "true"), is_there = is_served(r->arena, version);
    if (!is_on && (is_there || has_prefix(version, "api/") || !streq(entry, "false")))
        return arena_printf(r->arena, "%s: Troupe cannot turn off a version", version);
    if (is_on && !is_there)
        text_addf(&r->warnings, "warning: --runtime-config: %s adds no version to Troupe's API\n",
                  version);
    return NULL;
}

static const char *read_list(envtest_reader_t *r, const envtest_flag_t *flag, const char *value) {
    char *rest = arena_strdup(r->arena, value);
    const char *wrong = NULL;
    for (char *one; !wrong && (one = strsep(&rest, ","));) {
        if (!*one) continue;
        if (flag->type == FLAG_PLUGINS)
            json_addf(&r->plugins, ",'%s'", one);
        else if (flag->type == FLAG_VERSIONS)
            wrong = read_version(r, one);
        else if (!is_word_of(r->arena, flag->key, one))
            wrong = arena_printf(r->arena, "%s: %s", one, flag->reason);
        else
            r->checks_owners |= streq(one, OWNER_PLUGIN);
    }
    return wrong;
}

// Returns NULL, or why the value is refused.
static const char *read_value(envtest_reader_t *r, const envtest_flag_t *flag, const char *value) {
    void *at = r->into + flag->offset;
    switch (flag->type) {
    case FLAG_TEXT: *(const char **)at = *value ? value : NULL; return NULL;
    case FLAG_SWITCH:
        *(bool *)at = streq(value, "true");
        return *(bool *)at || streq(value, "false") ? NULL : "must be true or false";
    case FLAG_PORT: return number_parse(value, 1, UINT16_MAX, at) ? NULL : "must be 1 to 65535";
    case FLAG_URL: return read_url(r->arena, value, at) ? NULL : "must be one URL http://IP:PORT";
    case FLAG_APISERVER: json_addf(&r->apiserver, "%s: '%s'\n", flag->key, value); return NULL;
    case FLAG_GATEWAY: json_addf(&r->gateway, "%s: '%s'\n", flag->key, value); return NULL;
    case FLAG_PLUGINS:
    case FLAG_VERSIONS:
    case FLAG_SOME_OF: return read_list(r, flag, value);
    case FLAG_ONE_OF: return is_word_of(r->arena, flag->key, value) ? NULL : flag->reason;
    case FLAG_IGNORED: return NULL;
    }
    return NULL;
}

// ---- the command line ---------------------------------------------------------------------------
static err_t read_flag(envtest_reader_t *r, const envtest_flag_t *table, const char *name,
                       const char *value, const char *next, int *at, why_t *why) {
    const envtest_flag_t *flag = table;
    while (flag->name && !streq(flag->name, name)) flag++;
    if (!flag->name)
        return why_set(why, ERR_USAGE, "--%s: Troupe has no such setting; --help lists its flags",
                       name);
    if (!value && !flag->is_boolean && !next)
        return why_set(why, ERR_USAGE, "--%s needs a value", name);
    if (!value && !flag->is_boolean) ++*at;
    if (!value) value = flag->is_boolean ? "true" : next;
    uint64_t bit = UINT64_C(1) << (flag - table);
    bool may_repeat = flag->type >= FLAG_PLUGINS;
    const char *wrong =
        (r->seen & bit) && !may_repeat ? "Troupe takes only one value" : read_value(r, flag, value);
    r->seen |= bit;
    return wrong ? why_set(why, ERR_USAGE, "--%s=%s: %s", name, value, wrong) : ERR_OK;
}

static err_t read_flags(envtest_reader_t *r, const envtest_flag_t *table, int argc,
                        const char *const *argv, why_t *why) {
    err_t err = ERR_OK;
    for (int i = 0; i < argc && !err; i++) {
        if (!*argv[i]) continue; // envtest's older templates leave empty words
        if (*argv[i] != '-') return why_set(why, ERR_USAGE, "\"%s\" is not a flag", argv[i]);
        char *value = arena_strdup(r->arena, argv[i] + strspn(argv[i], "-"));
        const char *name = strsep(&value, "=");
        err = read_flag(r, table, name, value, i + 1 < argc ? argv[i + 1] : NULL, &i, why);
    }
    return err;
}

static err_t check_apiserver_flags(const envtest_apiserver_flags_t *f, why_t *why) {
    if (!f->etcd.host) return why_set(why, ERR_USAGE, "--etcd-servers is missing");
    if (f->cluster.address && !ip_parse(f->cluster.address).family)
        return why_set(why, ERR_USAGE, "--bind-address=%s: not an IP address", f->cluster.address);
    if (!f->cert_file != !f->key_file)
        return why_set(why, ERR_USAGE, "--tls-cert-file and --tls-private-key-file go together");
    return ERR_OK;
}

err_t envtest_apiserver_flags(arena_t *arena, int argc, const char *const *argv,
                              envtest_apiserver_flags_t *ret, why_t *why) {
    enum { USUAL_PORT = 6443 };
    *ret = (envtest_apiserver_flags_t){.cluster.port = USUAL_PORT};
    envtest_reader_t r = {
        arena, (char *)ret, {.arena = arena}, {.arena = arena}, {.arena = arena}, {.arena = arena}};
    text_add(&r.plugins, "[");
    err_t err = read_flags(&r, apiserver_flags, argc, argv, why);
    if (err || ret->help) return err;
    text_addf(&r.apiserver, "disabledAdmissionPlugins: %s]\n", text_str(&r.plugins));
    if (r.checks_owners) text_add(&r.apiserver, "enabledAdmissionPlugins: [" OWNER_PLUGIN "]\n");
    ret->warnings = text_str(&r.warnings);
    ret->cluster.apiserver_lines = text_str(&r.apiserver);
    ret->cluster.gateway_lines = text_str(&r.gateway);
    return check_apiserver_flags(ret, why);
}

err_t envtest_etcd_flags(arena_t *arena, int argc, const char *const *argv,
                         envtest_etcd_flags_t *ret, why_t *why) {
    *ret = (envtest_etcd_flags_t){0};
    err_t err = read_flags(&(envtest_reader_t){arena, (char *)ret}, etcd_flags, argc, argv, why);
    if (!err && !ret->help && (!ret->listen.host || !ret->data_dir))
        err = why_set(why, ERR_USAGE, "--listen-client-urls and --data-dir are needed");
    return err;
}

static void print_help(text_t *out, const envtest_flag_t *table) {
    for (const envtest_flag_t *flag = table; flag->name; flag++) {
        // envtest would open a port without TLS if it found this flag.
        if (streq(flag->name, "insecure-port")) continue;
        text_addf(out, "  --%s%s%s\n", flag->name, flag->reason ? "  only:" : "",
                  flag->reason                 ? flag->key
                  : flag->type == FLAG_IGNORED ? "  ignored"
                                               : "");
    }
}

void envtest_apiserver_help(text_t *out) { print_help(out, apiserver_flags); }
void envtest_etcd_help(text_t *out) { print_help(out, etcd_flags); }
