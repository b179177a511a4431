// csidriver - CSIDriver.
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/message/repeated.h"

typedef Storage__CSIDriver driver_object_t;
enum { TOKEN_SECONDS_MIN = 600, UPDATE_SECONDS_MIN = 10 };
#define TOKEN_SECONDS_MAX ((int64_t)1 << 32)

// ---- defaults and preparation -------------------------------------------------------------------
static void driver_defaults(arena_t *arena, ProtobufCMessage *obj) {
    driver_object_t *driver = (driver_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, driver->spec, Storage__CSIDriverSpec, storage__csidriver_spec__descriptor);
    Storage__CSIDriverSpec *spec = driver->spec;
    FILL_PTR(spec, attachrequired, true);
    FILL_PTR(spec, podinfoonmount, false);
    FILL_PTR(spec, storagecapacity, false);
    FILL_PTR(spec, requiresrepublish, false);
    FILL_PTR(spec, selinuxmount, false);
    FILL_STR_PTR(spec->fsgrouppolicy, "ReadWriteOnceWithFSType");
    if (spec->n_volumelifecyclemodes) return;
    spec->volumelifecyclemodes = ARENA_ARRAY(arena, const char *, 1);
    spec->volumelifecyclemodes[spec->n_volumelifecyclemodes++] = "Persistent";
}

// What may change counts in the generation.
static void driver_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                  const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    if (!same_field(obj, old, "spec")) raise_generation(obj, old);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_tokens(field_errors_t *e, const path_t *path, const Storage__CSIDriverSpec *s) {
    names_t names =
        NAMES(e->arena, s->tokenrequests, s->n_tokenrequests, Storage__TokenRequest, audience);
    for (size_t i = 0; i < s->n_tokenrequests; i++) {
        const Storage__TokenRequest *token = s->tokenrequests[i];
        const path_t *at = PATH_AT(path, i), *seconds = PATH(at, "expirationSeconds");
        if (names_repeat(&names, i)) tell_duplicate(e, PATH(at, "audience"), token->audience);
        if (!token->has_expirationseconds) continue;
        if (token->expirationseconds < TOKEN_SECONDS_MIN)
            tell_invalid_int(e, seconds, token->expirationseconds,
                             "may not specify a duration less than 10 minutes");
        if (token->expirationseconds > TOKEN_SECONDS_MAX)
            tell_invalid_int(e, seconds, token->expirationseconds,
                             "may not specify a duration larger than 2^32 seconds");
    }
}

static void check_driver_spec(field_errors_t *e, const path_t *path,
                              const Storage__CSIDriverSpec *spec) {
    static const char *const policies[] = {"File", "None", "ReadWriteOnceWithFSType", NULL};
    static const char *const modes[] = {"Persistent", "Ephemeral", NULL};
    check_tokens(e, PATH(path, "tokenRequests"), spec);
    if (!is_one_of(spec->fsgrouppolicy, policies))
        tell_not_supported(e, PATH(path, "fsGroupPolicy"), spec->fsgrouppolicy, policies);
    for (size_t i = 0; i < spec->n_volumelifecyclemodes; i++)
        if (!is_one_of(spec->volumelifecyclemodes[i], modes))
            tell_not_supported(e, PATH(path, "volumeLifecycleModes"), spec->volumelifecyclemodes[i],
                               modes);
    if (spec->has_nodeallocatableupdateperiodseconds &&
        spec->nodeallocatableupdateperiodseconds < UPDATE_SECONDS_MIN)
        tell_invalid_int(e, PATH(path, "nodeAllocatableUpdatePeriodSeconds"),
                         spec->nodeallocatableupdateperiodseconds,
                         "must be greater than or equal to 10 seconds");
    if (spec->has_serviceaccounttokeninsecrets && !spec->n_tokenrequests)
        tell_invalid_raw(e, PATH(path, "serviceAccountTokenInSecrets"),
                         spec->serviceaccounttokeninsecrets ? "true" : "false",
                         "serviceAccountTokenInSecrets is set but no tokenRequests are specified");
}

static bool same_modes(const Storage__CSIDriverSpec *a, const Storage__CSIDriverSpec *b) {
    bool same = a->n_volumelifecyclemodes == b->n_volumelifecyclemodes;
    for (size_t i = 0; same && i < a->n_volumelifecyclemodes; i++)
        same = streq(a->volumelifecyclemodes[i], b->volumelifecyclemodes[i]);
    return same;
}

static void driver_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    const Storage__CSIDriverSpec *spec = ((const driver_object_t *)obj)->spec;
    const Storage__CSIDriverSpec *before = old ? ((const driver_object_t *)old)->spec : NULL;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!old) check_driver_name(e, PATH(ROOT, "name"), object_meta_read(obj)->name);
    if (!spec) return;
    check_driver_spec(e, path, spec);
    if (!before) return;
    if (spec->attachrequired != before->attachrequired) // Kubernetes' own spelling
        tell_invalid_raw(e, PATH(path, "attachedRequired"), spec->attachrequired ? "true" : "false",
                         TEXT_IMMUTABLE);
    if (!same_modes(spec, before))
        tell_invalid_raw(e, PATH(path, "volumeLifecycleModes"), "[]", TEXT_IMMUTABLE);
}

static void driver_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    const Storage__CSIDriverSpec *spec = ((const driver_object_t *)obj)->spec;
    const Storage__CSIDriverSpec *before = old ? ((const driver_object_t *)old)->spec : NULL;
    if (!spec || !spec->n_tokenrequests || spec->has_serviceaccounttokeninsecrets) return;
    if (!before || !REPEATED_EQUAL(spec, before, tokenrequests))
        warnings_add(w, "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI "
                        "driver, set to true to prevent possible logging of tokens in volume "
                        "attributes");
}

// ---- texts --------------------------------------------------------------------------------------
static const char *bool_text(bool value) { return value ? "true" : "false"; }

CELL(driver_attach, driver_object_t) {
    return bool_text(!o->spec || !o->spec->has_attachrequired || o->spec->attachrequired);
}
CELL(driver_pod_info, driver_object_t) { return bool_text(o->spec && o->spec->podinfoonmount); }
CELL(driver_capacity, driver_object_t) { return bool_text(o->spec && o->spec->storagecapacity); }
CELL(driver_tokens, driver_object_t) {
    text_t out = {.arena = a};
    if (!o->spec || !o->spec->n_tokenrequests) return "<unset>";
    for (size_t i = 0; i < o->spec->n_tokenrequests; i++)
        text_addf(&out, "%s%s", i ? "," : "", or_empty(o->spec->tokenrequests[i]->audience));
    return text_str(&out);
}
CELL(driver_republish, driver_object_t) { return bool_text(o->spec && o->spec->requiresrepublish); }
CELL(driver_modes, driver_object_t) {
    if (!o->spec) return "<none>";
    return or_none(cell_joined(a, o->spec->volumelifecyclemodes, o->spec->n_volumelifecyclemodes));
}

static const column_t driver_columns[] = {
    COLUMN_NAME,
    {"AttachRequired", "Whether volumes are attached to nodes first.", 0, driver_attach,
     COLUMN_BOOLEAN},
    {"PodInfoOnMount", "Whether the driver is told of the pod.", 0, driver_pod_info,
     COLUMN_BOOLEAN},
    {"StorageCapacity", "Whether the driver tells how much room it has.", 0, driver_capacity,
     COLUMN_BOOLEAN},
    {"TokenRequests", "Audiences of the tokens that the driver gets for a pod.", 0, driver_tokens},
    {"RequiresRepublish", "Whether volumes are published again and again.", 0, driver_republish,
     COLUMN_BOOLEAN},
    {"Modes", "For which volumes the driver is.", 0, driver_modes},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t csidriver_kind = {
    .group = "storage.k8s.io",
    .version = "v1",
    .name = "CSIDriver",
    .plural = "csidrivers",
    .singular = "csidriver",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_RETURNS_DELETED,
    .type = &storage__csidriver__descriptor,
    .list_type = &storage__csidriver_list__descriptor,
    .storage_prefix = "csidrivers",
    .defaults = driver_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = driver_prepare_update,
    .validate = driver_validate,
    .warn = driver_warn,
    .columns = driver_columns,
};
