// custom - what all custom kinds have in common, and how a definition becomes a row.
#include "runtime/api/custom.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/meta_warnings.h"
#include "runtime/api/print/table.h"
#include "runtime/api/schema/openapi_shared.h"

// ---- defaults and preparation -------------------------------------------------------------------
// Whatever form the client sent the content in, one form is stored.
static void custom_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    custom_set_content(arena, obj, custom_content(arena, obj));
}

static void set_status(arena_t *arena, ProtobufCMessage *obj, node_t *tree, const node_t *status) {
    node_remove(tree, "status");
    if (status) node_put(arena, tree, "status", node_dup(arena, status));
    custom_set_content(arena, obj, tree);
}

// A stored or defaulted content has its keys in just this form.
static bool may_have_status(const ProtobufCMessage *obj) {
    return strstr(or_empty(((const Custom__Object *)obj)->content), "\"status\":");
}

static void create_with_status(arena_t *arena, ProtobufCMessage *obj) {
    counted_prepare_create(arena, obj);
    if (may_have_status(obj)) set_status(arena, obj, custom_outline(arena, obj), NULL);
}

// The generation counts changes of everything but metadata (and the status, where it has a
// subresource of its own).
static void update_plain(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    bool same = streq(or_empty(((Custom__Object *)obj)->content),
                      or_empty(((const Custom__Object *)old)->content));
    if (!same) raise_generation(obj, old);
}

static void update_with_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    if (may_have_status(obj) || may_have_status(old))
        set_status(arena, obj, custom_outline(arena, obj),
                   node_get(custom_outline(arena, old), "status"));
    update_plain(arena, obj, old);
}

// An update of the status changes nothing else, metadata included.
static void update_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    set_status(arena, obj, custom_outline(arena, old),
               node_get(custom_outline(arena, obj), "status"));
    ((Custom__Object *)obj)->metadata =
        arena_dup(arena, object_meta_read(old), sizeof(Meta__ObjectMeta));
}

// ---- validation ---------------------------------------------------------------------------------
static void validate_namespaced(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    check_meta(e, obj, old, true, rule_dns_subdomain);
}

static void validate_cluster_scoped(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                    field_errors_t *e) {
    check_meta(e, obj, old, false, rule_dns_subdomain);
}

// ---- the row ------------------------------------------------------------------------------------
static const char *words_of(arena_t *arena, const char *const *at, size_t len) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? " " : "", or_empty(at[i]));
    return len ? text_str(&out) : NULL;
}

// Keys of the store and URLs are made of these.
static err_t check_names(arena_t *arena, const Api__Kind *d, why_t *why) {
    const char *group = or_empty(d->group), *plural = or_empty(d->plural);
    if (!strchr(group, '.') || !rule_holds(rule_dns_subdomain, group))
        return why_set(why, ERR_INVALID, "\"%s\" is no group of a custom kind", group);
    if (!rule_holds(rule_dns1035_label, plural))
        return why_set(why, ERR_INVALID, "\"%s\" is no plural name of a kind", plural);
    if (!rule_holds(rule_dns1035_label, or_empty(d->version)))
        return why_set(why, ERR_INVALID, "\"%s\" is no version of a kind", or_empty(d->version));
    if (!rule_holds(rule_dns1035_label, lower_text(arena, or_empty(d->kind))))
        return why_set(why, ERR_INVALID, "\"%s\" is no name of a kind", or_empty(d->kind));
    return ERR_OK;
}

// ---- versions -----------------------------------------------------------------------------------
// Objects do not hold their version, so there is nothing to convert.
static ProtobufCMessage *same_object(arena_t *arena, const ProtobufCMessage *obj) {
    return (ProtobufCMessage *)obj;
}

void custom_store_as(custom_kind_t *kind, const kind_t *stored) {
    kind->row.stored_as = stored;
    kind->row.to_stored = kind->row.from_stored = same_object;
}

// ---- columns ------------------------------------------------------------------------------------
static column_t column_of(const Api__KindColumn *from) {
    static const struct {
        const char *name;
        column_type_t type;
    } types[] = {{"integer", COLUMN_INTEGER},
                 {"number", COLUMN_NUMBER},
                 {"boolean", COLUMN_BOOLEAN},
                 {"date", COLUMN_DATE}};
    column_t column = {.name = from->name,
                       .description = from->description,
                       .priority = from->priority,
                       .path = from->path,
                       .format = from->format};
    for (size_t i = 0; i < LENGTH_OF(types); i++)
        if (streq(types[i].name, or_empty(from->type))) column.type = types[i].type;
    return column;
}

// Behind the name, what the definition wants to be shown, or the age.
static const column_t *columns_of(arena_t *arena, const Api__Kind *d) {
    size_t len = d->n_columns < TABLE_COLUMNS_MAX / 2 ? d->n_columns : TABLE_COLUMNS_MAX / 2;
    column_t *columns = ARENA_ARRAY(arena, column_t, len + 3);
    columns[0] = (column_t)COLUMN_NAME;
    for (size_t i = 0; i < len; i++) columns[i + 1] = column_of(d->columns[i]);
    if (!len)
        columns[1] = (column_t){.name = "Age",
                                .description = "Time since the object was created.",
                                .type = COLUMN_DATE,
                                .path = ".metadata.creationTimestamp"};
    return columns;
}

// ---- the row, from a definition -----------------------------------------------------------------
// Custom kinds have two subresources at most.
static const subresource_t *subresources_of(const Api__Kind *d, bool *ret_has_status,
                                            bool *ret_has_scale) {
    static const subresource_t both[] = {
        {.name = "status", .verbs = STATUS_VERBS},
        {.name = "scale", .verbs = STATUS_VERBS, .body = &scale_kind},
        {0},
    };
    static const subresource_t scale[] = {
        {.name = "scale", .verbs = STATUS_VERBS, .body = &scale_kind}, {0}};
    *ret_has_status = false;
    for (size_t i = 0; i < d->n_subresources; i++)
        *ret_has_status |= streq(or_empty(d->subresources[i]->name), "status");
    *ret_has_scale = !is_empty(d->spec_replicas_path);
    if (*ret_has_scale) return *ret_has_status ? both : scale;
    return *ret_has_status ? with_status : NULL;
}

const openapi_t *custom_schema(const kind_t *k) {
    openapi_shared_t *shared = kind_is_custom(k) ? ((const custom_kind_t *)k)->schema : NULL;
    return shared ? openapi_shared_schema(shared) : NULL;
}

static err_t open_schema(const Api__Kind *d, custom_kind_t *kind, why_t *why) {
    kind->schema = NULL;
    if (!is_empty(d->schema) && openapi_shared_open(d->schema, &kind->schema, why))
        return why_wrap(why, ERR_INVALID, "the schema of %s", d->kind);
    kind->schema_json = kind->schema ? openapi_shared_json(kind->schema) : "";
    return ERR_OK;
}

void custom_kind_done(custom_kind_t *kind) { openapi_shared_close(&kind->schema); }

err_t custom_kind(arena_t *arena, const Api__Kind *definition, custom_kind_t *ret_kind,
                  why_t *why) {
    Api__Kind without_schema = *definition;
    without_schema.schema = "";
    const Api__Kind *d = msg_dup(arena, &without_schema.base);
    err_t err = check_names(arena, d, why);
    if (err || (err = open_schema(definition, ret_kind, why))) return err;
    ret_kind->stored_version = or_empty(d->stored_version);
    ret_kind->conversion = d->conversion;
    ret_kind->list_name =
        is_empty(d->list_kind) ? arena_printf(arena, "%sList", d->kind) : d->list_kind;
    bool has_status, has_scale;
    const subresource_t *subresources = subresources_of(d, &has_status, &has_scale);
    scale_paths_t *scale = has_scale ? ARENA_NEW(arena, scale_paths_t) : NULL;
    if (scale)
        *scale = (scale_paths_t){d->spec_replicas_path, d->status_replicas_path,
                                 is_empty(d->label_selector_path) ? NULL : d->label_selector_path};
    ret_kind->row = (kind_t){
        .group = d->group,
        .version = d->version,
        .name = d->kind,
        .plural = d->plural,
        .singular = is_empty(d->singular) ? lower_text(arena, d->kind) : d->singular,
        .short_names = words_of(arena, d->short_names, d->n_short_names),
        .categories = words_of(arena, d->categories, d->n_categories),
        .verbs = d->n_verbs ? words_of(arena, d->verbs, d->n_verbs) : ALL_VERBS,
        .namespaced = d->namespaced,
        .strategy = STRATEGY_HAS_GENERATION | (has_status ? STRATEGY_HAS_STATUS : 0) |
                    (d->unserved ? STRATEGY_UNSERVED : 0) | (d->ending ? STRATEGY_ENDING : 0),
        .deprecated = is_empty(d->deprecated) ? NULL : d->deprecated,
        .columns = columns_of(arena, d),
        .type = &custom__object__descriptor,
        .list_type = &custom__object_list__descriptor,
        .storage_prefix = arena_printf(arena, "%s/%s", d->group, d->plural),
        .subresources = subresources,
        .scale = scale,
        .selectable_fields = words_of(arena, d->selectable_fields, d->n_selectable_fields),
        .defaults = custom_defaults,
        .prepare_create = has_status ? create_with_status : counted_prepare_create,
        .prepare_update = has_status ? update_with_status : update_plain,
        .prepare_status = has_status ? update_status : NULL,
        .validate = d->namespaced ? validate_namespaced : validate_cluster_scoped,
        .validate_status = d->namespaced ? validate_namespaced : validate_cluster_scoped,
        .warn = warn_of_finalizers,
    };
    return ERR_OK;
}
