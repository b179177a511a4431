// ingressclass - IngressClass.
#include "runtime/api/kinds/networking/ingress.h"

typedef Networking__IngressClass ingress_class_object_t;
enum { CONTROLLER_MAX = 250 };

static void class_defaults(arena_t *arena, ProtobufCMessage *obj) {
    ingress_class_object_t *class = (ingress_class_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, class->spec, Networking__IngressClassSpec,
             networking__ingress_class_spec__descriptor);
    if (class->spec->parameters) FILL_STR_PTR(class->spec->parameters->scope, "Cluster");
}

// ---- validation ---------------------------------------------------------------------------------
static void check_parameters(field_errors_t *e, const path_t *path,
                             const Networking__IngressClassParametersReference *p) {
    static const char *const scopes[] = {"Cluster", "Namespace", NULL};
    const path_t *scope = PATH(path, "scope"), *ns = PATH(path, "namespace");
    check_typed_reference(e, path, p->apigroup, p->kind, p->name);
    if (!p->scope) {
        tell_required(e, scope, NULL);
        return;
    }
    if (!is_one_of(p->scope, scopes)) tell_not_supported(e, scope, p->scope, scopes);
    if (streq(p->scope, "Namespace")) {
        if (is_empty(p->namespace_))
            tell_required(e, ns, "`parameters.scope` is set to 'Namespace'");
        else
            check_rule(e, ns, p->namespace_, rule_dns_label);
    }
    if (streq(p->scope, "Cluster") && p->namespace_)
        tell_forbidden(e, ns, "`parameters.scope` is set to 'Cluster'");
}

static void class_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const Networking__IngressClassSpec *spec = ((const ingress_class_object_t *)obj)->spec;
    const Networking__IngressClassSpec *before =
        old ? ((const ingress_class_object_t *)old)->spec : NULL;
    const path_t *path = PATH(ROOT, "spec"), *controller = PATH(path, "controller");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    const char *name = or_empty(spec->controller);
    if (strlen(name) > CONTROLLER_MAX) tell_too_long(e, controller, CONTROLLER_MAX);
    check_domain_path(e, controller, name);
    if (spec->parameters) check_parameters(e, PATH(path, "parameters"), spec->parameters);
    if (before && !streq(name, or_empty(before->controller)))
        tell_invalid(e, controller, name, TEXT_IMMUTABLE);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(class_controller, ingress_class_object_t) { return o->spec ? o->spec->controller : NULL; }
CELL(class_parameters, ingress_class_object_t) {
    const Networking__IngressClassParametersReference *p = o->spec ? o->spec->parameters : NULL;
    if (!p) return "<none>";
    return arena_printf(a, "%s%s%s/%s", or_empty(p->kind), p->apigroup ? "." : "",
                        or_empty(p->apigroup), or_empty(p->name));
}

static const column_t class_columns[] = {
    COLUMN_NAME,
    {"Controller", "The controller that serves the class.", 0, class_controller},
    {"Parameters", "An object with the controller's settings.", 0, class_parameters},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_class(page_t *page, const ProtobufCMessage *obj) {
    const Networking__IngressClassSpec *spec = ((const ingress_class_object_t *)obj)->spec;
    const Networking__IngressClassParametersReference *p = spec ? spec->parameters : NULL;
    page_meta(page, obj);
    page_add(page, 0, "Controller:\t%s\n", spec ? or_empty(spec->controller) : "");
    if (p) {
        page_add(page, 0, "Parameters:\n");
        if (p->apigroup) page_add(page, 1, "APIGroup:\t%s\n", p->apigroup);
        page_add(page, 1, "Kind:\t%s\n", or_empty(p->kind));
        page_add(page, 1, "Name:\t%s\n", or_empty(p->name));
    }
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t ingressclass_kind = {
    .group = "networking.k8s.io",
    .version = "v1",
    .name = "IngressClass",
    .plural = "ingressclasses",
    .singular = "ingressclass",
    .verbs = ALL_VERBS,
    .strategy = PLAIN,
    .type = &networking__ingress_class__descriptor,
    .list_type = &networking__ingress_class_list__descriptor,
    .storage_prefix = "ingressclasses",
    .defaults = class_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = class_validate,
    .columns = class_columns,
    .describe = describe_class,
};
