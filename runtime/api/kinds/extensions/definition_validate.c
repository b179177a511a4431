// Validation of CustomResourceDefinitions. Kubernetes keeps what all versions have in common at one
// place, so errors in it are told there: "spec.validation", not "spec.versions[0].schema".
#include "runtime/api/kinds/admission/webhook.h"
#include "runtime/api/kinds/extensions/definition.h"
#include "runtime/api/message/repeated.h"

#define APPROVAL_ANNOTATION "api-approved.kubernetes.io"

// ---- what all versions share --------------------------------------------------------------------
typedef struct {
    bool schema, subresources, columns, fields;
} shared_t;

// Lists of messages, whatever their type.
static bool same_list(const void *a, size_t a_len, const void *b, size_t b_len) {
    const ProtobufCMessage *const *x = a, *const *y = b;
    for (size_t i = 0; a_len == b_len && i < a_len; i++)
        if (!msg_equal(x[i], y[i])) return false;
    return a_len == b_len;
}

static shared_t shared_by(const definition_spec_t *spec) {
    shared_t all = {true, true, true, true};
    for (size_t i = 1; i < spec->n_versions; i++) {
        const definition_version_t *a = spec->versions[0], *b = spec->versions[i];
        all.schema &= msg_equal(field_message(a, "schema"), field_message(b, "schema"));
        all.subresources &=
            msg_equal(field_message(a, "subresources"), field_message(b, "subresources"));
        all.columns &= same_list(a->additionalprintercolumns, a->n_additionalprintercolumns,
                                 b->additionalprintercolumns, b->n_additionalprintercolumns);
        all.fields &= same_list(a->selectablefields, a->n_selectablefields, b->selectablefields,
                                b->n_selectablefields);
    }
    return all;
}

static const schema_props_t *schema_of_version(const definition_version_t *v) {
    return v->schema ? v->schema->openapiv3schema : NULL;
}

static bool has_status(const definition_version_t *v) {
    return v->subresources && v->subresources->status;
}

// Returns the versions in JSON, with only the fields that the errors are about.
static const char *go_versions(field_errors_t *e, const definition_spec_t *spec) {
    text_t out = {.arena = e->arena};
    for (size_t i = 0; i < spec->n_versions; i++)
        text_addf(&out, "%c{\"Name\":%s,\"Storage\":%s}", i ? ',' : '[',
                  field_quoted(e, spec->versions[i]->name),
                  spec->versions[i]->storage ? "true" : "false");
    text_add(&out, spec->n_versions ? "]" : "null");
    return text_str(&out);
}

// ---- names --------------------------------------------------------------------------------------
// All that is wrong with a name is one error.
static void check_label(field_errors_t *e, const path_t *path, const char *value, const char *shown,
                        const char *before) {
    rule_errors_t faults = rule_dns1035_label(e->arena, value);
    text_t text = {.arena = e->arena};
    text_add(&text, before);
    for (size_t i = 0; i < faults.len; i++) text_addf(&text, "%s%s", i ? "," : "", faults.at[i]);
    if (faults.len) tell_invalid(e, path, shown, text_str(&text));
}

static void check_labels_of(field_errors_t *e, const path_t *path, const char *const *at,
                            size_t len) {
    for (size_t i = 0; i < len; i++) check_label(e, PATH_AT(path, i), at[i], at[i], "");
}

static void check_kind_name(field_errors_t *e, const path_t *path, const char *name) {
    if (is_empty(name)) return;
    check_label(e, path, lower_text(e->arena, name), name,
                "may have mixed case, but should otherwise match: ");
}

static void check_names(field_errors_t *e, const path_t *path,
                        const Apiextensions__CustomResourceDefinitionNames *names) {
    if (!names) return;
    if (!is_empty(names->plural))
        check_label(e, PATH(path, "plural"), names->plural, names->plural, "");
    if (!is_empty(names->singular))
        check_label(e, PATH(path, "singular"), names->singular, names->singular, "");
    check_kind_name(e, PATH(path, "kind"), names->kind);
    check_kind_name(e, PATH(path, "listKind"), names->listkind);
    check_labels_of(e, PATH(path, "shortNames"), names->shortnames, names->n_shortnames);
    if (!is_empty(names->kind) && streq(names->kind, or_empty(names->listkind)))
        tell_invalid(e, PATH(path, "listKind"), names->listkind,
                     "kind and listKind may not be the same");
    check_labels_of(e, PATH(path, "categories"), names->categories, names->n_categories);
}

static void check_group(field_errors_t *e, const path_t *path, const char *group) {
    rule_errors_t faults = rule_dns_subdomain(e->arena, or_empty(group));
    if (is_empty(group))
        tell_required(e, path, NULL);
    else if (faults.len)
        tell_invalid(e, path, group, faults.at[0]);
    else if (!strchr(group, '.'))
        tell_invalid(e, path, group, "should be a domain with at least one dot");
}

// ---- parts of a version -------------------------------------------------------------------------
static void check_column(field_errors_t *e, const path_t *path,
                         const Apiextensions__CustomResourceColumnDefinition *column) {
    static const char *const types[] = {"boolean", "date", "integer", "number", "string", NULL};
    static const char *const formats[] = {"byte",  "date",  "date-time", "double", "float",
                                          "int32", "int64", "password",  NULL};
    static const char wrong_type[] = "must be one of boolean,date,integer,number,string";
    const char *at = or_empty(column->jsonpath);
    if (is_empty(column->name)) tell_required(e, PATH(path, "name"), NULL);
    if (is_empty(column->type))
        tell_required(e, PATH(path, "type"), wrong_type);
    else if (!is_one_of(column->type, types))
        tell_invalid(e, PATH(path, "type"), column->type, wrong_type);
    if (!is_empty(column->format) && !is_one_of(column->format, formats))
        tell_invalid(e, PATH(path, "format"), column->format,
                     "must be one of byte,date,date-time,double,float,int32,int64,password");
    if (!*at)
        tell_required(e, PATH(path, "JSONPath"), NULL);
    else if (*at != '.')
        tell_invalid(e, PATH(path, "JSONPath"), at, "must be a simple json path starting with .");
}

static void check_columns(field_errors_t *e, const path_t *path, const definition_version_t *v) {
    for (size_t i = 0; i < v->n_additionalprintercolumns; i++)
        check_column(e, PATH_AT(PATH(path, "additionalPrinterColumns"), i),
                     v->additionalprintercolumns[i]);
}

static void check_selectable(field_errors_t *e, const path_t *path, const definition_version_t *v) {
    enum { FIELDS_MAX = 8 };
    const path_t *list = PATH(path, "selectableFields");
    names_t names = NAMES(e->arena, v->selectablefields, v->n_selectablefields,
                          Apiextensions__SelectableField, jsonpath);
    for (size_t i = 0; i < v->n_selectablefields; i++) {
        const path_t *at = PATH(PATH_AT(list, i), "jsonPath");
        const char *field = or_empty(v->selectablefields[i]->jsonpath);
        if (!*field)
            tell_required(e, at, NULL);
        else if (has_prefix(field, ".metadata"))
            tell_invalid(e, at, field, "must not point to fields in metadata");
        else if (names_repeat(&names, i))
            tell_duplicate(strict(e), at, field);
        else if (i < FIELDS_MAX && schema_of_version(v))
            check_selectable_path(strict(e), at, schema_of_version(v), field);
    }
    if (v->n_selectablefields > FIELDS_MAX)
        tell_too_many(e, list, v->n_selectablefields, FIELDS_MAX);
}

static void check_scale_path(field_errors_t *e, const path_t *path, const char *at,
                             const char *below, const char *text) {
    if (is_empty(at))
        tell_required(e, path, NULL);
    else if (*at != '.')
        tell_invalid(e, path, at, "must be a simple json path starting with .");
    else if (!has_prefix(at, below))
        tell_invalid(e, path, at, text);
}

static void check_subresources(field_errors_t *e, const path_t *path,
                               const definition_version_t *v) {
    const Apiextensions__CustomResourceSubresourceScale *scale =
        v->subresources ? v->subresources->scale : NULL;
    if (!scale) return;
    const path_t *at = PATH(PATH(path, "subresources"), "scale");
    check_scale_path(e, PATH(at, "specReplicasPath"), scale->specreplicaspath, ".spec.",
                     "should be a json path under .spec");
    check_scale_path(e, PATH(at, "statusReplicasPath"), scale->statusreplicaspath, ".status.",
                     "should be a json path under .status");
    const char *selector = or_empty(scale->labelselectorpath);
    if (*selector && *selector != '.')
        tell_invalid(e, PATH(at, "labelSelectorPath"), selector,
                     "must be a simple json path starting with .");
    else if (*selector && !has_prefix(selector, ".spec.") && !has_prefix(selector, ".status."))
        tell_invalid(e, PATH(at, "labelSelectorPath"), selector,
                     "should be a json path under either .spec or .status");
}

static void check_deprecation(field_errors_t *e, const path_t *path,
                              const definition_version_t *v) {
    const char *text = v->deprecationwarning;
    const path_t *at = PATH(path, "deprecationWarning");
    enum { WARNING_MAX_BYTES = 256 };
    if (!text) return;
    if (!v->deprecated)
        tell_invalid(e, at, text, "can only be set for deprecated versions");
    else if (strlen(text) > WARNING_MAX_BYTES)
        tell_invalid(e, at, text, "must be <= 256 characters long");
    else if (!*text)
        tell_invalid(e, at, text, "must not be an empty string");
}

// What stands in a version, or at the place that all share.
static void check_parts(field_errors_t *e, const path_t *path, const path_t *schema_at,
                        const definition_version_t *v, const shared_t *wanted,
                        definition_patterns_t *patterns) {
    if (wanted->schema && schema_of_version(v))
        check_definition_schema(e, PATH(schema_at, "openAPIV3Schema"), schema_of_version(v),
                                has_status(v), patterns);
    if (wanted->subresources) check_subresources(e, path, v);
    if (wanted->columns) check_columns(e, path, v);
    if (wanted->fields) check_selectable(e, path, v);
}

// ---- versions -----------------------------------------------------------------------------------
static void check_version_list(field_errors_t *e, const path_t *path,
                               const definition_spec_t *spec) {
    size_t stored = 0;
    bool repeats = false;
    names_t names = NAMES(e->arena, spec->versions, spec->n_versions, definition_version_t, name);
    for (size_t i = 0; i < spec->n_versions; i++) {
        stored += spec->versions[i]->storage;
        repeats |= names_repeat(&names, i);
    }
    if (repeats)
        tell_invalid_raw(e, path, go_versions(e, spec), "must contain unique version names");
    if (stored != 1)
        tell_invalid_raw(e, path, go_versions(e, spec),
                         "must have exactly one version marked as storage version");
}

static void check_versions(field_errors_t *e, const path_t *path, const definition_spec_t *spec,
                           const shared_t *shared, definition_patterns_t *patterns) {
    const path_t *versions = PATH(path, "versions");
    const shared_t own = {!shared->schema, !shared->subresources, !shared->columns,
                          !shared->fields};
    for (size_t i = 0; i < spec->n_versions; i++)
        if (!schema_of_version(spec->versions[i]))
            tell_required(e, PATH(PATH(PATH_AT(versions, i), "schema"), "openAPIV3Schema"), NULL);
    bool has_defaults = false;
    for (size_t i = 0; i < spec->n_versions; i++)
        has_defaults |= definition_has_defaults(schema_of_version(spec->versions[i]));
    if (has_defaults && spec->preserveunknownfields)
        tell_invalid_raw(e, PATH(path, "preserveUnknownFields"), "true",
                         "must be false in order to use defaults in the schema");
    for (size_t i = 0; i < spec->n_versions; i++) {
        const definition_version_t *v = spec->versions[i];
        const path_t *at = PATH_AT(versions, i);
        check_label(e, PATH(at, "name"), or_empty(v->name), or_empty(v->name), "");
        check_deprecation(e, at, v);
        check_parts(e, at, PATH(at, "schema"), v, &own, patterns);
    }
    check_version_list(e, versions, spec);
    if (spec->n_versions && !is_empty(spec->versions[0]->name))
        check_label(e, PATH(path, "version"), spec->versions[0]->name, spec->versions[0]->name, "");
}

// ---- conversion ---------------------------------------------------------------------------------
static void check_client(field_errors_t *e, const path_t *path,
                         const Apiextensions__WebhookClientConfig *client) {
    const Apiextensions__ServiceReference *service = client->service;
    if (!client->url == !service) {
        tell_required(e, path, "exactly one of url or service is required");
        return;
    }
    const path_t *at = PATH(path, "service");
    if (service && is_empty(service->name)) tell_required(e, PATH(at, "name"), NULL);
    if (service && is_empty(service->namespace_)) tell_required(e, PATH(at, "namespace"), NULL);
    if (service)
        check_webhook_service(strict(e), at, service->port, service->path);
    else
        check_webhook_url(strict(e), PATH(path, "url"), client->url);
}

static void check_conversion(field_errors_t *e, const path_t *path,
                             const Apiextensions__CustomResourceConversion *conversion) {
    static const char *const strategies[] = {"None", "Webhook", NULL};
    if (!conversion) return;
    const Apiextensions__WebhookConversion *webhook = conversion->webhook;
    const path_t *client = PATH(path, "webhookClientConfig"),
                 *versions = PATH(path, "conversionReviewVersions");
    check_enum(e, PATH(path, "strategy"), conversion->strategy, strategies);
    if (!streq(or_empty(conversion->strategy), "Webhook")) {
        static const char text[] = "should not be set when strategy is not set to Webhook";
        if (webhook && webhook->clientconfig) tell_forbidden(e, client, text);
        if (webhook && webhook->n_conversionreviewversions) tell_forbidden(e, versions, text);
        return;
    }
    if (!webhook || !webhook->clientconfig)
        tell_required(e, client, "required when strategy is set to Webhook");
    else
        check_client(e, client, webhook->clientconfig);
    if (!webhook || !webhook->n_conversionreviewversions)
        tell_required(e, versions, NULL);
    else
        check_review_versions(strict(e), versions, webhook->conversionreviewversions,
                              webhook->n_conversionreviewversions);
}

// ---- all of it ----------------------------------------------------------------------------------
static void check_spec(field_errors_t *e, const path_t *path, const definition_spec_t *spec,
                       definition_patterns_t *patterns) {
    static const char *const scopes[] = {"Cluster", "Namespaced", NULL};
    const Apiextensions__CustomResourceDefinitionNames *names = spec->names;
    shared_t shared = shared_by(spec);
    check_group(e, PATH(path, "group"), spec->group);
    check_enum(e, PATH(path, "scope"), spec->scope, scopes);
    check_versions(e, path, spec, &shared, patterns);
    const path_t *at = PATH(path, "names");
    if (!names || is_empty(names->plural)) tell_required(e, PATH(at, "plural"), NULL);
    if (!names || is_empty(names->singular)) tell_required(e, PATH(at, "singular"), NULL);
    if (!names || is_empty(names->kind)) tell_required(e, PATH(at, "kind"), NULL);
    if (!names || is_empty(names->listkind)) tell_required(e, PATH(at, "listKind"), NULL);
    check_names(e, at, names);
    if (spec->n_versions)
        check_parts(e, path, PATH(path, "validation"), spec->versions[0], &shared, patterns);
    check_conversion(e, PATH(path, "conversion"), spec->conversion);
}

static bool has_version(const definition_spec_t *spec, const char *name) {
    return spec && REPEATED_NAMED(spec, versions, name);
}

static void check_stored(field_errors_t *e, const definition_t *definition) {
    const Apiextensions__CustomResourceDefinitionStatus *status = definition->status;
    const definition_spec_t *spec = definition->spec;
    const path_t *path = PATH(PATH(ROOT, "status"), "storedVersions");
    size_t len = status ? status->n_storedversions : 0;
    const char *all = go_strings(e->arena, len ? status->storedversions : NULL, len);
    if (!len) {
        tell_invalid_raw(e, path, all, "must have at least one stored version");
        return;
    }
    names_t names = {0};
    if (spec) names = NAMES(e->arena, spec->versions, spec->n_versions, definition_version_t, name);
    for (size_t i = 0; spec && i < spec->n_versions; i++) {
        bool is_there = false;
        for (size_t k = 0; k < len; k++)
            is_there |= streq(status->storedversions[k], or_empty(spec->versions[i]->name));
        // Kubernetes takes each name once.
        if (spec->versions[i]->storage && (!is_there || names_repeat(&names, i)))
            tell_invalid_raw(e, path, all,
                             arena_printf(e->arena, "must have the storage version %s",
                                          or_empty(spec->versions[i]->name)));
    }
    for (size_t k = 0; k < len; k++) {
        const char *v = status->storedversions[k];
        if (has_version(spec, v)) continue;
        tell_invalid(
            e, PATH_AT(path, k), v,
            arena_printf(e->arena,
                         "missing from spec.versions; %s was previously a storage version, "
                         "and must remain in spec.versions until a storage migration "
                         "ensures no data remains persisted in %s and removes %s from "
                         "status.storedVersions",
                         v, v, v));
    }
}

static void check_same(field_errors_t *e, const path_t *path, const char *now, const char *was) {
    if (!streq(or_empty(now), or_empty(was))) tell_invalid(e, path, or_empty(now), TEXT_IMMUTABLE);
}

static void check_change(field_errors_t *e, const definition_t *now, const definition_t *was) {
    static const Apiextensions__CustomResourceDefinitionNames none = {0};
    if (!now->spec || !was->spec) return;
    const Apiextensions__CustomResourceDefinitionNames *names = now->spec->names,
                                                       *before = was->spec->names;
    if (!names) names = &none;
    if (!before) before = &none;
    const path_t *spec = PATH(ROOT, "spec"), *at = PATH(spec, "names");
    if (definition_is(was, "Established")) {
        check_same(e, PATH(spec, "scope"), now->spec->scope, was->spec->scope);
        check_same(e, PATH(at, "kind"), names->kind, before->kind);
    }
    check_same(e, PATH(spec, "group"), now->spec->group, was->spec->group);
    check_same(e, PATH(at, "plural"), names->plural, before->plural);
}

// Groups of Kubernetes itself need a link to the approval of their API.
static void check_approval(field_errors_t *e, const definition_t *definition,
                           const definition_t *old) {
    const char *group = definition->spec ? or_empty(definition->spec->group) : "";
    bool is_protected = streq(group, "k8s.io") || streq(group, "kubernetes.io") ||
                        has_suffix(group, ".k8s.io") || has_suffix(group, ".kubernetes.io");
    const char *link = object_annotation(&definition->base, APPROVAL_ANNOTATION);
    bool is_same =
        old && streq(or_empty(object_annotation(&old->base, APPROVAL_ANNOTATION)), or_empty(link));
    if (!is_protected || is_same) return;
    const path_t *path = PATH_KEY(PATH(PATH(ROOT, "metadata"), "annotations"), APPROVAL_ANNOTATION);
    if (is_empty(link))
        tell_required(e, path,
                      "protected groups must have approval annotation \"" APPROVAL_ANNOTATION
                      "\", see https://github.com/kubernetes/enhancements/pull/1111");
    else if (!has_prefix(link, "unapproved") && !strstr(link, "://"))
        tell_invalid(e, path, link,
                     "protected groups must have approval annotation \"" APPROVAL_ANNOTATION
                     "\" with either a URL or a reason starting with \"unapproved\", see "
                     "https://github.com/kubernetes/enhancements/pull/1111");
}

void definition_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    static const definition_spec_t nothing = {
        .base.descriptor = &apiextensions__custom_resource_definition_spec__descriptor};
    const definition_t *definition = (const definition_t *)obj, *was = (const definition_t *)old;
    const definition_spec_t *spec = definition->spec ? definition->spec : &nothing;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    const char *name = or_empty(object_meta_read(obj)->name);
    const char *plural = spec->names ? or_empty(spec->names->plural) : "";
    if (!old && !streq(name, arena_printf(e->arena, "%s.%s", plural, or_empty(spec->group))))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     "must be spec.names.plural+\".\"+spec.group");
    definition_patterns_t patterns CLEANUP(definition_patterns_done) = {0};
    definition_patterns_init(&patterns, e, was);
    check_spec(e, PATH(ROOT, "spec"), spec, &patterns);
    if (was) check_change(e, definition, was);
    if (definition->status)
        check_names(e, PATH(PATH(ROOT, "status"), "acceptedNames"),
                    definition->status->acceptednames);
    check_stored(e, definition);
    check_approval(e, definition, was);
    if (spec->preserveunknownfields && !(was && was->spec && was->spec->preserveunknownfields))
        tell_invalid_raw(e, PATH(PATH(ROOT, "spec"), "preserveUnknownFields"), "true",
                         "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in "
                         "spec.versions[*].schema instead");
}

void definition_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const definition_t *definition = (const definition_t *)obj;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (definition->status)
        check_names(e, PATH(PATH(ROOT, "status"), "acceptedNames"),
                    definition->status->acceptednames);
}
