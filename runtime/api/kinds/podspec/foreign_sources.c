#include "runtime/api/kinds/podspec/foreign_sources.h"
#include "runtime/api/values/pattern.h"

enum { LUN_MAX = 255, PARTITION_MAX = 255, TENANT_MAX = 64, INTERFACE_MAX = 64, REQUIRED_MAX = 3 };

typedef void foreign_check_fn(field_errors_t *e, const path_t *path, const void *source);

static bool is_persistent(const void *source) {
    return strstr(((const ProtobufCMessage *)source)->descriptor->short_name,
                  "PersistentVolumeSource");
}

static void check_secret_name(field_errors_t *e, const path_t *path, const void *source) {
    const void *ref = field_message(source, "secretRef");
    if (ref && !*field_str(ref, "name"))
        tell_required(e, PATH(PATH(path, "secretRef"), "name"), NULL);
}

static void check_secret_ref(field_errors_t *e, const path_t *path, const void *source) {
    const void *ref = field_message(source, "secretRef");
    check_secret_name(e, path, source);
    if (ref && is_persistent(source) && !*field_str(ref, "namespace"))
        tell_required(e, PATH(PATH(path, "secretRef"), "namespace"), NULL);
}

static void check_partition(field_errors_t *e, const path_t *path, const void *source) {
    int64_t partition = field_int(source, "partition");
    if (partition) check_range(e, PATH(path, "partition"), partition, 1, PARTITION_MAX);
}

static void check_git_repo(field_errors_t *e, const path_t *path, const void *source) {
    check_relative_path(e, PATH(path, "directory"), field_str(source, "directory"));
}

// ---- iSCSI and Fibre Channel --------------------------------------------------------------------
static void check_iscsi_name(field_errors_t *e, const path_t *path, const char *name,
                             bool names_forms) {
    static const char *const forms[][2] = {{"iqn",
                                            "iqn\\.\\d{4}-\\d{2}\\.[[:alnum:].-]+:[^,;*&$|\\s]+$"},
                                           {"eui", "^eui.[[:alnum:]]{16}$"},
                                           {"naa", "^naa.[[:alnum:]]{32}$"}};
    for (size_t i = 0; i < LENGTH_OF(forms); i++) {
        if (!has_prefix(name, forms[i][0])) continue;
        if (!pattern_is_in(forms[i][1], name)) tell_invalid(e, path, name, "must be valid format");
        return;
    }
    tell_invalid(e, path, name,
                 names_forms ? "must be valid format starting with iqn, eui, or naa"
                             : "must be valid format");
}

static void check_iscsi(field_errors_t *e, const path_t *path, const void *source) {
    const char *target = field_str(source, "iqn");
    bool in_pod = !is_persistent(source);
    const Core__ISCSIVolumeSource *own = source;
    const Core__ISCSIPersistentVolumeSource *other = source;
    bool has_chap = in_pod ? own->chapauthdiscovery || own->chapauthsession
                           : other->chapauthdiscovery || other->chapauthsession;
    if (*target) check_iscsi_name(e, PATH(path, "iqn"), target, in_pod);
    check_range(e, PATH(path, "lun"), field_int(source, "lun"), 0, LUN_MAX);
    if (has_chap && !field_message(source, "secretRef"))
        tell_required(e, PATH(path, "secretRef"), NULL);
    if (!in_pod) check_secret_name(e, path, source);
    if (field_is_set(source, "initiatorName"))
        check_iscsi_name(e, PATH(path, "initiatorname"), field_str(source, "initiatorName"),
                         in_pod);
}

void check_iscsi_interface(field_errors_t *e, const path_t *path, const char *shown,
                           const char *volume, const void *iscsi) {
    if (iscsi && field_is_set(iscsi, "initiatorName") &&
        strlen(volume) + 1 + strlen(field_str(iscsi, "targetPortal")) > INTERFACE_MAX)
        tell_invalid(e, path, shown,
                     "Total length of <volume name>:<iscsi.targetPortal> must be under 64 "
                     "characters if iscsi.initiatorName is specified.");
}

static void check_fc(field_errors_t *e, const path_t *path, const void *source) {
    const Core__FCVolumeSource *fc = source;
    const path_t *targets = PATH(path, "targetWWNs");
    if (!fc->n_targetwwns && !fc->n_wwids)
        tell_required(e, targets, "must specify either targetWWNs or wwids, but not both");
    if (!fc->n_targetwwns) return;
    if (fc->n_wwids)
        tell_invalid_raw(e, targets, go_strings(e->arena, fc->targetwwns, fc->n_targetwwns),
                         "targetWWNs and wwids can not be specified simultaneously");
    if (fc->has_lun)
        check_range(e, PATH(path, "lun"), fc->lun, 0, LUN_MAX);
    else
        tell_required(e, PATH(path, "lun"), "lun is required if targetWWNs is specified");
}

// ---- the others ---------------------------------------------------------------------------------
static void check_glusterfs(field_errors_t *e, const path_t *path, const void *source) {
    if (!is_persistent(source) || !field_is_set(source, "endpointsNamespace")) return;
    const char *ns = field_str(source, "endpointsNamespace");
    if (*ns)
        check_rule(e, PATH(path, "endpointsNamespace"), ns, rule_dns_label);
    else
        tell_invalid(e, PATH(path, "endpointsNamespace"), ns,
                     "if the endpointnamespace is set, it must be a valid namespace name");
}

static void check_flocker(field_errors_t *e, const path_t *path, const void *source) {
    const char *name = field_str(source, "datasetName"), *uuid = field_str(source, "datasetUUID");
    if (!*name && !*uuid) tell_required(e, path, "one of datasetName and datasetUUID is required");
    if (*name && *uuid)
        tell_invalid(e, path, "resource",
                     "datasetName and datasetUUID can not be specified simultaneously");
    if (strchr(name, '/')) tell_invalid(e, PATH(path, "datasetName"), name, "must not contain '/'");
}

static void check_quobyte(field_errors_t *e, const path_t *path, const void *source) {
#define HOST_AND_PORT "(\\[[^\\[\\],]*\\]|[^\\[\\]:,]*):[^\\[\\]:,]*"
    static const char text[] = "must be a host:port pair or multiple pairs separated by commas";
    const char *registry = field_str(source, "registry");
    if (!*registry)
        tell_required(e, PATH(path, "registry"), text);
    else if (strlen(field_str(source, "tenant")) > TENANT_MAX)
        tell_required(e, PATH(path, "tenant"),
                      "must be a UUID and may not exceed a length of 64 characters");
    else if (!pattern_is_in("^" HOST_AND_PORT "(," HOST_AND_PORT ")*$", registry))
        tell_invalid(e, PATH(path, "registry"), registry, text);
}

static void check_flex_key(field_errors_t *e, const path_t *path, const char *key) {
    const char *domain =
        lower_text(e->arena, arena_printf(e->arena, ".%.*s", (int)strcspn(key, "/"), key));
    if (has_suffix(domain, ".kubernetes.io") || has_suffix(domain, ".k8s.io"))
        tell_invalid(e, PATH_KEY(PATH(path, "options"), key), key,
                     "kubernetes.io and k8s.io namespaces are reserved");
}

static void check_flex(field_errors_t *e, const path_t *path, const void *source) {
    const Core__FlexVolumeSource *own = source;
    const Core__FlexPersistentVolumeSource *other = source;
    bool in_pod = !is_persistent(source);
    for (size_t i = 0; i < (in_pod ? own->n_options : other->n_options); i++)
        check_flex_key(e, path, or_empty(in_pod ? own->options[i]->key : other->options[i]->key));
}

static void check_azure_file(field_errors_t *e, const path_t *path, const void *source) {
    if (is_persistent(source) && field_is_set(source, "secretNamespace") &&
        !*field_str(source, "secretNamespace"))
        tell_required(e, PATH(path, "secretNamespace"), NULL);
}

static void check_azure_disk(field_errors_t *e, const path_t *path, const void *source) {
    static const char *const modes[] = {"None", "ReadOnly", "ReadWrite", NULL};
    static const char *const kinds[] = {"Dedicated", "Managed", "Shared", NULL};
    static const char *const managed[] = {"/subscriptions/{sub-id}/resourcegroups/{group-name}/"
                                          "providers/microsoft.compute/disks/{disk-id}",
                                          NULL};
    static const char *const blob[] = {
        "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd", NULL};
    const Core__AzureDiskVolumeSource *disk = source;
    if (disk->cachingmode && !is_one_of(disk->cachingmode, modes))
        tell_not_supported(e, PATH(path, "cachingMode"), disk->cachingmode, modes);
    if (!disk->kind) return;
    if (!is_one_of(disk->kind, kinds)) tell_not_supported(e, PATH(path, "kind"), disk->kind, kinds);
    bool is_managed = streq(disk->kind, "Managed");
    if (!has_prefix(or_empty(disk->diskuri), is_managed ? "/subscriptions/" : "https://"))
        tell_not_supported(e, PATH(path, "diskURI"), disk->diskuri, is_managed ? managed : blob);
}

static void check_storageos(field_errors_t *e, const path_t *path, const void *source) {
    static const char *const names[] = {"volumeName", "volumeNamespace"};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (*field_str(source, names[i]))
            check_rule(e, PATH(path, names[i]), field_str(source, names[i]), rule_dns_label);
    check_secret_ref(e, path, source);
}

// ---- all of them --------------------------------------------------------------------------------
typedef struct {
    const char *field;
    foreign_check_fn *check_values; // NULL: any are valid
    const char *required[REQUIRED_MAX + 1];
} foreign_source_t;

static const foreign_source_t sources[] = {
    {"awsElasticBlockStore", check_partition, {"volumeID"}},
    {"azureDisk", check_azure_disk, {"diskName", "diskURI"}},
    {"azureFile", check_azure_file, {"secretName", "shareName"}},
    {"cephfs", NULL, {"monitors"}},
    {"cinder", check_secret_ref, {"volumeID"}},
    {"fc", check_fc, {NULL}},
    {"flexVolume", check_flex, {"driver"}},
    {"flocker", check_flocker, {NULL}},
    {"gcePersistentDisk", check_partition, {"pdName"}},
    {"gitRepo", check_git_repo, {"repository"}},
    {"glusterfs", check_glusterfs, {"endpoints", "path"}},
    {"iscsi", check_iscsi, {"targetPortal", "iqn"}},
    {"photonPersistentDisk", NULL, {"pdID"}},
    {"portworxVolume", NULL, {"volumeID"}},
    {"quobyte", check_quobyte, {"volume"}},
    {"rbd", NULL, {"monitors", "image"}},
    {"scaleIO", NULL, {"gateway", "system", "volumeName"}},
    {"storageos", check_storageos, {"volumeName"}},
    {"vsphereVolume", NULL, {"volumePath"}},
};

static const foreign_source_t *find_source(const char *field) {
    static const foreign_source_t none = {0};
    for (size_t i = 0; i < LENGTH_OF(sources); i++)
        if (streq(sources[i].field, field)) return &sources[i];
    return &none;
}

void check_foreign_required(field_errors_t *e, const path_t *path, const char *field,
                            const void *source) {
    for (const char *const *name = find_source(field)->required; *name; name++) {
        bool is_set = streq(*name, "monitors")
                          ? msg_text_at(e->arena, source, "monitors[0]") != NULL
                          : *field_str(source, *name);
        if (!is_set) tell_required(e, PATH(path, *name), NULL);
    }
}

void check_foreign_values(field_errors_t *e, const path_t *path, const char *field,
                          const void *source) {
    foreign_check_fn *check = find_source(field)->check_values;
    if (check) check(e, path, source);
}
