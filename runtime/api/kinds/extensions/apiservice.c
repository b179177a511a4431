// apiservice - APIService: which server answers for a group and version of the API.
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

typedef Apiregistration__APIService service_t;

enum { HTTPS_PORT = 443, GROUP_PRIORITY_MAX = 20000, VERSION_PRIORITY_MAX = 1000 };

static bool is_local(const service_t *s) { return !s->spec || !s->spec->service; }

// ---- defaults and preparation -------------------------------------------------------------------
static void apiservice_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    if (!is_local((service_t *)obj)) FILL_PTR(((service_t *)obj)->spec->service, port, HTTPS_PORT);
}

// What this server answers itself is available at once.
static void apiservice_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    service_t *s = (service_t *)obj;
    plain_prepare_create(arena, obj);
    s->status = MSG_NEW(arena, Apiregistration__APIServiceStatus,
                        apiregistration__apiservice_status__descriptor);
    if (!is_local(s)) return;
    Apiregistration__APIServiceCondition *available =
        MSG_NEW(arena, Apiregistration__APIServiceCondition,
                apiregistration__apiservice_condition__descriptor);
    available->type = "Available";
    available->status = "True";
    available->reason = "Local";
    available->message = "Local APIServices are always available";
    available->lasttransitiontime = object_meta(arena, obj)->creationtimestamp;
    s->status->conditions = ARENA_ARRAY(arena, Apiregistration__APIServiceCondition *, 1);
    s->status->conditions[s->status->n_conditions++] = available;
}

// ---- validation ---------------------------------------------------------------------------------
static void check_server(field_errors_t *e, const path_t *spec,
                         const Apiregistration__APIServiceSpec *s) {
    const path_t *insecure = PATH(spec, "insecureSkipTLSVerify"), *at = PATH(spec, "service");
    const Apiregistration__ServiceReference *service = s->service;
    if (!service && s->cabundle.len)
        tell_invalid(e, PATH(spec, "caBundle"),
                     arena_printf(e->arena, "%zu bytes", s->cabundle.len),
                     "local APIServices may not have a caBundle");
    if (!service && s->insecureskiptlsverify)
        tell_invalid_raw(e, insecure, "true",
                         "local APIServices may not have insecureSkipTLSVerify");
    if (!service) return;
    if (is_empty(service->namespace_)) tell_required(e, PATH(at, "namespace"), NULL);
    if (is_empty(service->name)) tell_required(e, PATH(at, "name"), NULL);
    if (service->port < 1 || service->port > UINT16_MAX)
        tell_invalid_int(e, PATH(at, "port"), service->port, "port is not valid: " TEXT_PORT_RANGE);
    if (s->insecureskiptlsverify && s->cabundle.len)
        tell_invalid_raw(e, insecure, "true", "may not be true if caBundle is present");
}

static void apiservice_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    static const Apiregistration__APIServiceSpec nothing = {
        .base.descriptor = &apiregistration__apiservice_spec__descriptor};
    const Apiregistration__APIServiceSpec *s = ((const service_t *)obj)->spec;
    if (!s) s = &nothing;
    const path_t *spec = PATH(ROOT, "spec");
    const char *group = or_empty(s->group), *version = or_empty(s->version);
    const char *name = or_empty(object_meta_read(obj)->name),
               *wanted = arena_printf(e->arena, "%s.%s", version, group);
    check_meta(e, obj, old, false, rule_path_segment);
    if (!streq(name, wanted))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     arena_printf(e->arena, "must be `spec.version+\".\"+spec.group`: \"%s\"",
                                  wanted));
    if (!*group && !streq(version, "v1"))
        tell_required(e, PATH(spec, "group"),
                      "only v1 may have an empty group and it better be legacy kube");
    if (*group) check_rule(e, PATH(spec, "group"), group, rule_dns_subdomain);
    check_rule(e, PATH(spec, "version"), version, rule_dns1035_label);
    if (s->grouppriorityminimum <= 0 || s->grouppriorityminimum > GROUP_PRIORITY_MAX)
        tell_invalid_int(e, PATH(spec, "groupPriorityMinimum"), s->grouppriorityminimum,
                         "must be positive and less than 20000");
    if (s->versionpriority <= 0 || s->versionpriority > VERSION_PRIORITY_MAX)
        tell_invalid_int(e, PATH(spec, "versionPriority"), s->versionpriority,
                         "must be positive and less than 1000");
    check_server(e, spec, s);
}

static void apiservice_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                       field_errors_t *e) {
    static const char *const known[] = {"True", "False", "Unknown", NULL};
    const Apiregistration__APIServiceStatus *status = ((const service_t *)obj)->status;
    const path_t *conditions = PATH(PATH(ROOT, "status"), "conditions");
    check_meta(e, obj, old, false, rule_path_segment);
    for (size_t i = 0; status && i < status->n_conditions; i++) {
        const char *value = or_empty(status->conditions[i]->status);
        if (!is_one_of(value, known))
            tell_not_supported(e, PATH(PATH_AT(conditions, i), "status"), value, known);
    }
}

// ---- texts --------------------------------------------------------------------------------------
CELL(apiservice_server, service_t) {
    if (is_local(o)) return "Local";
    return arena_printf(a, "%s/%s", or_empty(o->spec->service->namespace_),
                        or_empty(o->spec->service->name));
}

CELL(apiservice_available, service_t) {
    for (size_t i = 0; o->status && i < o->status->n_conditions; i++) {
        const Apiregistration__APIServiceCondition *c = o->status->conditions[i];
        if (!streq(or_empty(c->type), "Available")) continue;
        if (streq(or_empty(c->status), "True")) return "True";
        return arena_printf(a, "%s (%s)", or_empty(c->status), or_empty(c->reason));
    }
    return "Unknown";
}

static const column_t apiservice_columns[] = {
    COLUMN_NAME,
    {"Service", "The service that answers; Local: this server does.", 0, apiservice_server},
    {"Available", "Whether it can be reached.", 0, apiservice_available},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t apiservice_kind = {
    .group = "apiregistration.k8s.io",
    .version = "v1",
    .name = "APIService",
    .plural = "apiservices",
    .singular = "apiservice",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_STATUS,
    .type = &apiregistration__apiservice__descriptor,
    .list_type = &apiregistration__apiservice_list__descriptor,
    .storage_prefix = "apiregistration.k8s.io/apiservices",
    .defaults = apiservice_defaults,
    .prepare_create = apiservice_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .validate = apiservice_validate,
    .validate_status = apiservice_validate_status,
    .columns = apiservice_columns,
    .subresources = with_status,
};
