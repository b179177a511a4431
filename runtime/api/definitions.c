#include "runtime/api/definitions.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/admission/webhook.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include <ctype.h>

typedef Apiextensions__CustomResourceDefinitionNames names_of_kind_t;
typedef Apiextensions__CustomResourceDefinitionVersion version_order_t;
typedef Apiextensions__CustomResourceDefinitionCondition definition_condition_t;

enum { HTTPS_PORT = 443 }; // of a webhook's service, if none is named

// ---- versions -----------------------------------------------------------------------------------
typedef struct {
    int rank; // 3: v1; 2: v1beta1; 1: v1alpha1; 0: another name
    long major, minor;
} parsed_version_t;

static parsed_version_t parse_version(const char *name) {
    static const char *const stages[] = {"alpha", "beta"};
    parsed_version_t v = {0};
    char *end;
    if (name[0] != 'v' || !isdigit((unsigned char)name[1])) return v;
    v.major = strtol(name + 1, &end, 10);
    if (!*end) v.rank = 3;
    for (int i = 0; i < 2; i++) {
        if (!has_prefix(end, stages[i])) continue;
        const char *number = end + strlen(stages[i]);
        char *rest;
        v.minor = strtol(number, &rest, 10);
        if (isdigit((unsigned char)*number) && !*rest) v.rank = i + 1;
        break;
    }
    return v;
}

int version_order(const char *a, const char *b) {
    parsed_version_t x = parse_version(a), y = parse_version(b);
    if (x.rank != y.rank) return y.rank - x.rank;
    if (!x.rank) return strcmp(a, b);
    if (x.major != y.major) return x.major < y.major ? 1 : -1;
    return (x.minor < y.minor) - (x.minor > y.minor);
}

// ---- conditions ---------------------------------------------------------------------------------
const definition_condition_t *definition_condition(const definition_t *definition,
                                                   const char *type) {
    const Apiextensions__CustomResourceDefinitionStatus *status = definition->status;
    return CONDITION_OF(status, type);
}

bool definition_is(const definition_t *definition, const char *type) {
    const definition_condition_t *condition = definition_condition(definition, type);
    return condition && streq(or_empty(condition->status), "True");
}

static Apiextensions__CustomResourceDefinitionStatus *status_of(arena_t *arena,
                                                                definition_t *definition) {
    if (!definition->status)
        definition->status = MSG_NEW(arena, Apiextensions__CustomResourceDefinitionStatus,
                                     apiextensions__custom_resource_definition_status__descriptor);
    return definition->status;
}

void definition_set_condition(arena_t *arena, definition_t *definition, const char *type,
                              const char *value, const char *reason, const char *message,
                              int64_t now_wall_ms) {
    Apiextensions__CustomResourceDefinitionStatus *status = status_of(arena, definition);
    const definition_condition_t *old = definition_condition(definition, type);
    definition_condition_t **all =
        ARENA_ARRAY(arena, definition_condition_t *, status->n_conditions + 1);
    definition_condition_t *now =
        MSG_NEW(arena, definition_condition_t,
                apiextensions__custom_resource_definition_condition__descriptor);
    size_t at = status->n_conditions;
    for (size_t i = 0; i < status->n_conditions; i++) {
        all[i] = status->conditions[i];
        if (all[i] == old) at = i;
    }
    now->type = type;
    now->status = value;
    now->reason = reason;
    now->message = message;
    bool is_same = old && streq(or_empty(old->status), value);
    now->lasttransitiontime =
        is_same ? old->lasttransitiontime : time_new(arena, now_wall_ms / 1000 * 1000);
    all[at] = now;
    status->n_conditions += at == status->n_conditions;
    status->conditions = all;
}

// ---- names --------------------------------------------------------------------------------------
typedef enum { NAMES_RESOURCE, NAMES_KIND } name_space_t;

static bool uses_name(const names_of_kind_t *names, const char *name, name_space_t space) {
    if (!names) return false;
    if (space == NAMES_KIND)
        return streq(or_empty(names->kind), name) || streq(or_empty(names->listkind), name);
    if (streq(or_empty(names->plural), name) || streq(or_empty(names->singular), name)) return true;
    return REPEATED_HAS(names, shortnames, name);
}

typedef struct {
    arena_t *arena;
    const definition_t *definition;
    const definition_t *const *others;
    size_t len;
    const char *reason, *message; // of the last conflict; NULL: none
} naming_t;

static bool is_taken(const naming_t *n, const char *name, name_space_t space) {
    const char *group = or_empty(n->definition->spec->group);
    const char *self = or_empty(object_meta_read(&n->definition->base)->name);
    for (size_t i = 0; i < n->len; i++) {
        const definition_t *other = n->others[i];
        bool is_self = streq(or_empty(object_meta_read(&other->base)->name), self);
        if (is_self || !other->spec || !streq(or_empty(other->spec->group), group)) continue;
        if (other->status && uses_name(other->status->acceptednames, name, space)) return true;
    }
    return false;
}

// The wanted name where it is free, else the one that was accepted before.
static const char *choose(naming_t *n, const char *wanted, const char *accepted, name_space_t space,
                          const char *reason) {
    if (streq(or_empty(wanted), or_empty(accepted)) || is_empty(wanted) ||
        !is_taken(n, wanted, space))
        return wanted;
    n->reason = reason;
    n->message = arena_printf(n->arena, "\"%s\" is already in use", wanted);
    return accepted;
}

static void choose_short_names(naming_t *n, const names_of_kind_t *wanted, names_of_kind_t *names) {
    for (size_t i = 0; i < wanted->n_shortnames; i++) {
        if (!is_taken(n, wanted->shortnames[i], NAMES_RESOURCE)) continue;
        n->reason = "ShortNamesConflict";
        n->message = arena_printf(n->arena, "\"%s\" is already in use", wanted->shortnames[i]);
        return;
    }
    names->shortnames = wanted->shortnames;
    names->n_shortnames = wanted->n_shortnames;
}

static names_of_kind_t *accept_names(naming_t *n) {
    const names_of_kind_t *wanted = n->definition->spec->names;
    names_of_kind_t *names = MSG_NEW(n->arena, names_of_kind_t,
                                     apiextensions__custom_resource_definition_names__descriptor);
    if (n->definition->status && n->definition->status->acceptednames)
        *names = *n->definition->status->acceptednames;
    names->plural = choose(n, wanted->plural, names->plural, NAMES_RESOURCE, "PluralConflict");
    names->singular =
        choose(n, wanted->singular, names->singular, NAMES_RESOURCE, "SingularConflict");
    choose_short_names(n, wanted, names);
    names->kind = choose(n, wanted->kind, names->kind, NAMES_KIND, "KindConflict");
    names->listkind = choose(n, wanted->listkind, names->listkind, NAMES_KIND, "ListKindConflict");
    names->categories = wanted->categories;
    names->n_categories = wanted->n_categories;
    return names;
}

static bool has_condition(const definition_t *definition, const char *type, const char *status,
                          const char *reason, const char *message) {
    const definition_condition_t *c = definition_condition(definition, type);
    return c && streq(or_empty(c->status), status) && streq(or_empty(c->reason), reason) &&
           streq(or_empty(c->message), message);
}

definition_t *definition_settle(arena_t *arena, const definition_t *definition,
                                const definition_t *const *others, size_t len,
                                int64_t now_wall_ms) {
    if (!definition->spec || !definition->spec->names) return NULL;
    naming_t n = {arena, definition, others, len, NULL, NULL};
    names_of_kind_t *names = accept_names(&n);
    const char *accepted = n.reason ? "False" : "True",
               *reason = n.reason ? n.reason : "NoConflicts",
               *message = n.reason ? n.message : "no conflicts found";
    bool is_served = definition_is(definition, "Established");
    bool has_names = definition->status && definition->status->acceptednames &&
                     msg_equal(&names->base, &definition->status->acceptednames->base);
    if (has_names && has_condition(definition, "NamesAccepted", accepted, reason, message) &&
        (is_served || definition_condition(definition, "Established")) && (is_served || n.reason))
        return NULL;
    definition_t *settled = msg_dup(arena, &definition->base);
    status_of(arena, settled)->acceptednames = names;
    definition_set_condition(arena, settled, "NamesAccepted", accepted, reason, message,
                             now_wall_ms);
    if (is_served) return settled; // once served, a kind stays served
    definition_set_condition(arena, settled, "Established", accepted,
                             n.reason ? "NotAccepted" : "InitialNamesAccepted",
                             n.reason ? "not all names are accepted"
                                      : "the initial names have been accepted",
                             now_wall_ms);
    return settled;
}

// ---- kinds --------------------------------------------------------------------------------------
// "example.com/v1beta1 Box is deprecated; use example.com/v1 Box"
static const char *deprecation_of(arena_t *arena, const definition_t *definition,
                                  const version_order_t *v) {
    const char *group = definition->spec->group, *kind = definition->spec->names->kind,
               *newest = NULL;
    if (!v->deprecated) return "";
    if (!is_empty(v->deprecationwarning)) return v->deprecationwarning;
    for (size_t i = 0; i < definition->spec->n_versions; i++) {
        const version_order_t *other = definition->spec->versions[i];
        if (!other->served || other->deprecated || version_order(other->name, v->name) >= 0)
            continue;
        if (!newest || version_order(other->name, newest) < 0) newest = other->name;
    }
    const char *text = arena_printf(arena, "%s/%s %s is deprecated", group, v->name, kind);
    return newest ? arena_printf(arena, "%s; use %s/%s %s", text, group, newest, kind) : text;
}

static void add_subresources(arena_t *arena, const version_order_t *v, Api__Kind *kind) {
    if (!v->subresources) return;
    const Apiextensions__CustomResourceSubresourceScale *scale = v->subresources->scale;
    if (v->subresources->status) {
        kind->subresources = ARENA_ARRAY(arena, Api__KindSubresource *, 1);
        kind->subresources[kind->n_subresources++] =
            MSG_NEW(arena, Api__KindSubresource, api__kind_subresource__descriptor);
        kind->subresources[0]->name = "status";
    }
    if (!scale) return;
    kind->spec_replicas_path = or_empty(scale->specreplicaspath);
    kind->status_replicas_path = or_empty(scale->statusreplicaspath);
    kind->label_selector_path = or_empty(scale->labelselectorpath);
}

static void add_columns(arena_t *arena, const version_order_t *v, Api__Kind *kind) {
    size_t len = v->n_additionalprintercolumns;
    kind->columns = ARENA_ARRAY(arena, Api__KindColumn *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const Apiextensions__CustomResourceColumnDefinition *from = v->additionalprintercolumns[i];
        Api__KindColumn *column = MSG_NEW(arena, Api__KindColumn, api__kind_column__descriptor);
        column->name = or_empty(from->name);
        column->type = or_empty(from->type);
        column->format = or_empty(from->format);
        column->description = or_empty(from->description);
        column->priority = from->priority;
        column->path = or_empty(from->jsonpath);
        kind->columns[kind->n_columns++] = column;
    }
}

static const char *schema_json(arena_t *arena, const version_order_t *v) {
    if (!v->schema || !v->schema->openapiv3schema) return "";
    text_t json = {.arena = arena};
    json_write_msg(&v->schema->openapiv3schema->base, &json);
    return text_str(&json);
}

static Api__KindConversion *conversion_of(arena_t *arena, const definition_t *definition) {
    const Apiextensions__CustomResourceConversion *from = definition->spec->conversion;
    if (!from || !streq(or_empty(from->strategy), "Webhook") || !from->webhook ||
        !from->webhook->clientconfig)
        return NULL;
    const Apiextensions__WebhookClientConfig *client = from->webhook->clientconfig;
    Api__KindConversion *to = MSG_NEW(arena, Api__KindConversion, api__kind_conversion__descriptor);
    to->url = or_empty(client->url);
    to->authorities = client->cabundle;
    to->is_beta = webhook_wants_beta(from->webhook->conversionreviewversions,
                                     from->webhook->n_conversionreviewversions);
    if (!client->service) return to;
    to->namespace_ = or_empty(client->service->namespace_);
    to->service = or_empty(client->service->name);
    to->path = or_empty(client->service->path);
    to->port = client->service->has_port ? client->service->port : HTTPS_PORT;
    return to;
}

// In the order in which Kubernetes lists them.
static const char *const verbs[] = {"delete", "deletecollection", "get",    "list",
                                    "patch",  "create",           "update", "watch"};

static Api__Kind *kind_of_version(arena_t *arena, const definition_t *definition,
                                  const version_order_t *v, const char *stored) {
    const names_of_kind_t *names = definition->status->acceptednames;
    Api__Kind *kind = MSG_NEW(arena, Api__Kind, api__kind__descriptor);
    kind->group = definition->spec->group;
    kind->version = or_empty(v->name);
    kind->kind = or_empty(names->kind);
    kind->plural = or_empty(names->plural);
    kind->singular = or_empty(names->singular);
    kind->list_kind = or_empty(names->listkind);
    kind->short_names = names->shortnames;
    kind->n_short_names = names->n_shortnames;
    kind->categories = names->categories;
    kind->n_categories = names->n_categories;
    kind->verbs = (const char **)verbs;
    kind->n_verbs = LENGTH_OF(verbs);
    kind->namespaced = streq(or_empty(definition->spec->scope), "Namespaced");
    kind->custom = true;
    kind->schema = schema_json(arena, v);
    kind->stored_version = streq(or_empty(v->name), stored) ? "" : stored;
    kind->unserved = !v->served;
    kind->ending = object_meta_read(&definition->base)->deletiontimestamp != NULL;
    kind->deprecated = deprecation_of(arena, definition, v);
    kind->selectable_fields = ARENA_ARRAY(arena, const char *, v->n_selectablefields + 1);
    for (size_t i = 0; i < v->n_selectablefields; i++) {
        const char *path = or_empty(v->selectablefields[i]->jsonpath);
        kind->selectable_fields[kind->n_selectable_fields++] = path + (*path == '.');
    }
    kind->conversion = conversion_of(arena, definition);
    add_subresources(arena, v, kind);
    add_columns(arena, v, kind);
    return kind;
}

Api__Kind **definition_kinds(arena_t *arena, const definition_t *definition, size_t *ret_len) {
    const Apiextensions__CustomResourceDefinitionSpec *spec = definition->spec;
    *ret_len = 0;
    if (!spec || !definition_is(definition, "Established") || !definition->status->acceptednames)
        return NULL;
    const char *stored = "";
    for (size_t i = 0; i < spec->n_versions; i++)
        if (spec->versions[i]->storage) stored = or_empty(spec->versions[i]->name);
    Api__Kind **kinds = ARENA_ARRAY(arena, Api__Kind *, spec->n_versions + 1);
    for (size_t i = 0; i < spec->n_versions; i++)
        kinds[(*ret_len)++] = kind_of_version(arena, definition, spec->versions[i], stored);
    return kinds;
}
