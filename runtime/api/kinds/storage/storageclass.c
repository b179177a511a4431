// storageclass - StorageClass.
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"

typedef Storage__StorageClass storage_class_object_t;
enum { PARAMETERS_MAX = 512, PARAMETERS_MAX_BYTES = 256 << 10 };

// ---- defaults -----------------------------------------------------------------------------------
static void class_defaults(arena_t *arena, ProtobufCMessage *obj) {
    storage_class_object_t *class = (storage_class_object_t *)obj;
    object_meta(arena, obj);
    FILL_STR_PTR(class->reclaimpolicy, "Delete");
    FILL_STR_PTR(class->volumebindingmode, "Immediate");
}

// ---- validation ---------------------------------------------------------------------------------
void check_provisioner(field_errors_t *e, const path_t *path, const char *name) {
    if (is_empty(name))
        tell_required(e, path, NULL);
    else
        check_rule(e, path, lower_text(e->arena, name), rule_qualified_name);
}

void check_class_parameters(field_errors_t *e, const void *entries, size_t len) {
    const path_t *path = PATH(ROOT, "parameters");
    const str_entry_t *const *at = entries;
    size_t bytes = 0;
    if (len > PARAMETERS_MAX) {
        tell_too_long(e, path, PARAMETERS_MAX);
        return;
    }
    for (size_t i = 0; i < len; i++) {
        const char *key = or_empty(at[i]->key);
        if (!*key) tell_invalid(e, path, key, "field can not be empty.");
        bytes += strlen(key) + strlen(or_empty(at[i]->value));
    }
    if (bytes > PARAMETERS_MAX_BYTES) tell_too_long(e, path, PARAMETERS_MAX_BYTES);
}

bool same_entries(const void *a, size_t a_len, const void *b, size_t b_len) {
    const str_entry_t *const *old = b;
    bool same = a_len == b_len;
    for (size_t i = 0; same && i < b_len; i++) {
        const char *value = str_entry_find(a, a_len, or_empty(old[i]->key));
        same = value && streq(value, or_empty(old[i]->value));
    }
    return same;
}

static void check_topology(field_errors_t *e, const path_t *path,
                           const Core__TopologySelectorTerm *term) {
    size_t len = term->n_matchlabelexpressions;
    const path_t *at = PATH(path, "matchLabelExpressions");
    names_t keys = NAMES(e->arena, term->matchlabelexpressions, len,
                         Core__TopologySelectorLabelRequirement, key);
    for (size_t i = 0; i < len; i++) {
        const Core__TopologySelectorLabelRequirement *r = term->matchlabelexpressions[i];
        const path_t *one = PATH_AT(at, i), *values = PATH(one, "values");
        names_t known = names_of(e->arena, r->values, r->n_values, NAMES_ARE_ITEMS);
        if (!r->n_values) tell_required(e, values, NULL);
        for (size_t v = 0; v < r->n_values; v++)
            if (names_repeat(&known, v)) tell_duplicate(e, PATH_AT(values, v), r->values[v]);
        check_rule(e, PATH(one, "key"), r->key, rule_qualified_name);
        if (names_repeat(&keys, i)) tell_duplicate(e, PATH(one, "key"), r->key);
    }
}

static void check_topologies(field_errors_t *e, const storage_class_object_t *class) {
    const path_t *path = PATH(ROOT, "allowedTopologies");
    size_t len = class->n_allowedtopologies;
    const char **texts = ARENA_ARRAY(e->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const Core__TopologySelectorTerm *term = class->allowedtopologies[i];
        text_t text = {.arena = e->arena};
        for (size_t k = 0; k < term->n_matchlabelexpressions; k++) {
            const Core__TopologySelectorLabelRequirement *r = term->matchlabelexpressions[k];
            text_addf(&text, "%s=", or_empty(r->key));
            for (size_t v = 0; v < r->n_values; v++) text_addf(&text, "%s,", r->values[v]);
        }
        texts[i] = text_str(&text);
        check_topology(e, PATH_AT(path, i), term);
    }
    names_t names = names_of(e->arena, texts, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++)
        if (names_repeat(&names, i) || !*texts[i]) // Kubernetes calls an empty term a duplicate
            tell_duplicate(names_repeat(&names, i) ? e : strict(e),
                           PATH(PATH_AT(path, i), "matchLabelExpressions"), "");
}

static void check_class_update(field_errors_t *e, const storage_class_object_t *class,
                               const storage_class_object_t *old) {
    if (!same_entries(class->parameters, class->n_parameters, old->parameters, old->n_parameters))
        tell_forbidden(e, PATH(ROOT, "parameters"), "updates to parameters are forbidden.");
    if (!streq(or_empty(class->provisioner), or_empty(old->provisioner)))
        tell_forbidden(e, PATH(ROOT, "provisioner"), "updates to provisioner are forbidden.");
    if (!streq(or_empty(class->reclaimpolicy), or_empty(old->reclaimpolicy)))
        tell_forbidden(e, PATH(ROOT, "reclaimPolicy"), "updates to reclaimPolicy are forbidden.");
    if (!streq(or_empty(class->volumebindingmode), or_empty(old->volumebindingmode)))
        tell_invalid(e, PATH(ROOT, "volumeBindingMode"), class->volumebindingmode, TEXT_IMMUTABLE);
}

static void class_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    static const char *const policies[] = {"Delete", "Retain", NULL};
    static const char *const modes[] = {"Immediate", "WaitForFirstConsumer", NULL};
    const storage_class_object_t *class = (const storage_class_object_t *)obj;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (old) {
        check_class_update(e, class, (const storage_class_object_t *)old);
        check_topologies(strict(e), class);
        return;
    }
    check_provisioner(e, PATH(ROOT, "provisioner"), class->provisioner);
    check_class_parameters(e, class->parameters, class->n_parameters);
    if (!is_empty(class->reclaimpolicy) && !is_one_of(class->reclaimpolicy, policies))
        tell_not_supported(e, PATH(ROOT, "reclaimPolicy"), class->reclaimpolicy, policies);
    check_enum(e, PATH(ROOT, "volumeBindingMode"), class->volumebindingmode, modes);
    check_topologies(e, class);
}

// ---- texts --------------------------------------------------------------------------------------
bool is_default_class(const ProtobufCMessage *obj) {
    static const char *const keys[] = {"storageclass.kubernetes.io/is-default-class",
                                       "storageclass.beta.kubernetes.io/is-default-class"};
    for (size_t i = 0; i < LENGTH_OF(keys); i++)
        if (streq(or_empty(object_annotation(obj, keys[i])), "true")) return true;
    return false;
}

CELL(class_name, storage_class_object_t) {
    const char *name = or_empty(object_meta_read(&o->base)->name);
    return is_default_class(&o->base) ? arena_printf(a, "%s (default)", name) : name;
}
CELL(class_provisioner, storage_class_object_t) { return o->provisioner; }
CELL(class_policy, storage_class_object_t) {
    return is_empty(o->reclaimpolicy) ? "Delete" : o->reclaimpolicy;
}
CELL(class_mode, storage_class_object_t) {
    return is_empty(o->volumebindingmode) ? "Immediate" : o->volumebindingmode;
}
CELL(class_expansion, storage_class_object_t) { return o->allowvolumeexpansion ? "true" : "false"; }

static const column_t class_columns[] = {
    {"Name", "Name must be unique within a namespace.", 0, class_name},
    {"Provisioner", "What makes the volumes of the class.", 0, class_provisioner},
    {"ReclaimPolicy", "What happens to a volume after its claim is deleted.", 0, class_policy},
    {"VolumeBindingMode", "When a claim gets its volume.", 0, class_mode},
    // Kubernetes declares it as a text, and its cells are booleans.
    {"AllowVolumeExpansion", "Whether volumes can grow.", 0, class_expansion, COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

static void add_topologies(page_t *page, const storage_class_object_t *class) {
    if (!class->n_allowedtopologies) return;
    page_add(page, 0, "AllowedTopologies:\t\n");
    for (size_t t = 0; t < class->n_allowedtopologies; t++) {
        const Core__TopologySelectorTerm *term = class->allowedtopologies[t];
        page_add(page, 1, "Term %zu:\t%s", t, term->n_matchlabelexpressions ? "" : "<none>\n");
        for (size_t i = 0; i < term->n_matchlabelexpressions; i++) {
            const Core__TopologySelectorLabelRequirement *r = term->matchlabelexpressions[i];
            if (i) page_add(page, 1, "\t");
            page_add(page, 0, "%s in", or_empty(r->key));
            if (r->n_values)
                page_add(page, 0, " [%s]", page_joined(page, r->values, r->n_values, ", "));
            page_add(page, 0, "\n");
        }
    }
}

static void describe_class(page_t *page, const ProtobufCMessage *obj) {
    const storage_class_object_t *class = (const storage_class_object_t *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_add(page, 0, "IsDefaultClass:\t%s\n", is_default_class(obj) ? "Yes" : "No");
    page_add(page, 0, "Annotations:\t%s\n",
             cell_entries(page->arena, meta->annotations, meta->n_annotations));
    page_add(page, 0, "Provisioner:\t%s\n", or_empty(class->provisioner));
    page_add(page, 0, "Parameters:\t%s\n",
             cell_entries(page->arena, class->parameters, class->n_parameters));
    page_add(page, 0, "AllowVolumeExpansion:\t%s\n",
             !class->has_allowvolumeexpansion ? "<unset>"
             : class->allowvolumeexpansion    ? "True"
                                              : "False");
    page_add(page, 0, "MountOptions:%s\n", class->n_mountoptions ? "" : "\t<none>");
    for (size_t i = 0; i < class->n_mountoptions; i++)
        page_add(page, 1, "%s\n", class->mountoptions[i]);
    if (class->reclaimpolicy) page_add(page, 0, "ReclaimPolicy:\t%s\n", class->reclaimpolicy);
    if (class->volumebindingmode)
        page_add(page, 0, "VolumeBindingMode:\t%s\n", class->volumebindingmode);
    add_topologies(page, class);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t storageclass_kind = {
    .group = "storage.k8s.io",
    .version = "v1",
    .name = "StorageClass",
    .plural = "storageclasses",
    .singular = "storageclass",
    .short_names = "sc",
    .verbs = ALL_VERBS,
    .strategy = PLAIN | STRATEGY_RETURNS_DELETED,
    .type = &storage__storage_class__descriptor,
    .list_type = &storage__storage_class_list__descriptor,
    .storage_prefix = "storageclasses",
    .defaults = class_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = class_validate,
    .columns = class_columns,
    .describe = describe_class,
};
