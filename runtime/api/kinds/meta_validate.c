// meta_validate - metadata of every kind, and label selectors.
#include "runtime/api/custom.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/meta_warnings.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include "runtime/format/rfc3339.h"

enum {
    ANNOTATIONS_MAX_BYTES = 256 * 1024,
    SUBRESOURCE_MAX_BYTES = 256,
};

// ---- labels and annotations ---------------------------------------------------------------------
void check_labels(field_errors_t *e, const path_t *path, const void *entries, size_t len) {
    str_entry_t *const *at = entries;
    for (size_t i = 0; i < len; i++) {
        check_rule(e, path, at[i]->key, rule_qualified_name);
        check_rule(e, path, at[i]->value, rule_label_value);
    }
}

const char *lower_text(arena_t *arena, const char *text) {
    char *copy = arena_strdup(arena, text);
    for (char *p = copy; *p; p++)
        if (*p >= 'A' && *p <= 'Z') *p += 'a' - 'A';
    return copy;
}

void check_annotations(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta) {
    size_t bytes = 0;
    for (size_t i = 0; i < meta->n_annotations; i++) {
        const char *key = or_empty(meta->annotations[i]->key);
        rule_errors_t faults = rule_qualified_name(e->arena, lower_text(e->arena, key));
        for (size_t f = 0; f < faults.len; f++) tell_invalid(e, path, key, faults.at[f]);
        bytes += strlen(key) + strlen(or_empty(meta->annotations[i]->value));
    }
    if (bytes > ANNOTATIONS_MAX_BYTES) tell_too_long(e, path, ANNOTATIONS_MAX_BYTES);
}

// ---- owners, finalizers, managed fields ---------------------------------------------------------
// Kubernetes mostly names the list, not the item, of owners and of finalizers.
static const char *go_json(arena_t *arena, const ProtobufCMessage *msg) {
    text_t out = {.arena = arena};
    json_write_msg(msg, &out);
    return text_str(&out);
}

static void check_owner(field_errors_t *e, const path_t *path, const Meta__OwnerReference *owner) {
    const char *version = or_empty(owner->apiversion), *slash = strchr(version, '/');
    if (!*version || (slash && (!slash[1] || strchr(slash + 1, '/'))))
        tell_invalid(*version ? strict(e) : e, PATH(path, "apiVersion"), version,
                     "version must not be empty");
    if (is_empty(owner->kind)) tell_invalid(e, PATH(path, "kind"), "", "must not be empty");
    if (is_empty(owner->name)) tell_invalid(e, PATH(path, "name"), "", "must not be empty");
    if (is_empty(owner->uid)) tell_invalid(e, PATH(path, "uid"), "", "must not be empty");
    if (streq(or_empty(owner->apiversion), "v1") && streq(or_empty(owner->kind), "Event"))
        tell_invalid_raw(e, path, go_json(e->arena, &owner->base),
                         "/v1, Kind=Event is disallowed from being an owner");
}

static void check_owners(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta) {
    const char *controller = NULL;
    for (size_t i = 0; i < meta->n_ownerreferences; i++) {
        const Meta__OwnerReference *owner = meta->ownerreferences[i];
        check_owner(e, path, owner);
        if (!owner->controller) continue;
        const char *its =
            arena_printf(e->arena, "%s/%s", or_empty(owner->kind), or_empty(owner->name));
        if (!controller) {
            controller = its;
            continue;
        }
        tell_invalid(e, path, or_empty(owner->name),
                     arena_printf(e->arena,
                                  "Only one reference can have Controller set to true. Found "
                                  "\"true\" in references for %s and %s",
                                  controller, its));
    }
}

static bool is_unqualified(const char *finalizer) {
    static const char *const standard[] = {"kubernetes", "orphan", "foregroundDeletion", NULL};
    return !strchr(finalizer, '/') && !is_one_of(finalizer, standard);
}

// Kubernetes demands a "/" only in kinds that use the metadata validation of its core group.
static bool takes_any_finalizer(const ProtobufCMessage *obj) {
    static const char *const groups[] = {"admissionregistration.k8s.io",
                                         "apiextensions.k8s.io",
                                         "apiregistration.k8s.io",
                                         "coordination.k8s.io",
                                         "node.k8s.io",
                                         "policy",
                                         NULL};
    if (obj->descriptor == &custom__object__descriptor) return true;
    const kind_t *k = kind_of(obj);
    return k && is_one_of(k->group, groups);
}

void warn_of_finalizers(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const Meta__ObjectMeta *was = old ? object_meta_read(old) : NULL;
    names_t before = names_of(w->arena, was ? was->finalizers : NULL, was ? was->n_finalizers : 0,
                              NAMES_ARE_ITEMS);
    for (size_t i = 0; i < meta->n_finalizers && w->len < WARNINGS_MAX; i++) {
        const char *name = meta->finalizers[i];
        if (!is_unqualified(name) || names_has(&before, name)) continue;
        warnings_add(w,
                     "metadata.finalizers: \"%s\": prefer a domain-qualified finalizer name %sto "
                     "avoid accidental conflicts with other finalizer writers",
                     name, strchr(name, '.') ? "including a path (/) " : "");
    }
}

static void check_finalizers(field_errors_t *e, const path_t *path, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    for (size_t i = 0; i < meta->n_finalizers; i++) {
        check_rule(e, path, meta->finalizers[i], rule_qualified_name);
        if (is_unqualified(meta->finalizers[i]) && !takes_any_finalizer(obj))
            tell_invalid(e, PATH_AT(path, i), meta->finalizers[i],
                         "name is neither a standard finalizer name nor is it fully qualified");
    }
    if (REPEATED_HAS(meta, finalizers, "orphan") &&
        REPEATED_HAS(meta, finalizers, "foregroundDeletion"))
        tell_invalid_raw(e, path,
                         go_strings(e->arena, (const char *const *)meta->finalizers,
                                    meta->n_finalizers),
                         "finalizer orphan and foregroundDeletion cannot be both set");
}

static void check_managed_fields(field_errors_t *e, const path_t *path,
                                 const Meta__ObjectMeta *meta) {
    static const char *const operations[] = {"Apply", "Update", NULL};
    for (size_t i = 0; i < meta->n_managedfields; i++) {
        const Meta__ManagedFieldsEntry *entry = meta->managedfields[i];
        const path_t *at = PATH_AT(path, i);
        if (!is_one_of(entry->operation, operations))
            tell_invalid(e, PATH(at, "operation"), entry->operation, "must be `Apply` or `Update`");
        if (!is_empty(entry->fieldstype) && !streq(entry->fieldstype, "FieldsV1"))
            tell_invalid(e, PATH(at, "fieldsType"), entry->fieldstype, "must be `FieldsV1`");
        if (strlen(or_empty(entry->subresource)) > SUBRESOURCE_MAX_BYTES)
            tell_too_long(e, PATH(at, "subresource"), SUBRESOURCE_MAX_BYTES);
    }
}

// ---- create -------------------------------------------------------------------------------------
// A prefix must make a right name: a dash at its end is not the name's end.
static const char *mask_trailing_dash(arena_t *arena, const char *prefix) {
    size_t len = strlen(prefix);
    if (len < 2 || prefix[len - 1] != '-') return prefix;
    return arena_printf(arena, "%.*sa", (int)(len - 2), prefix);
}

static void check_names(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta,
                        bool namespaced, rule_fn *name) {
    if (!is_empty(meta->generatename)) {
        rule_errors_t faults = name(e->arena, mask_trailing_dash(e->arena, meta->generatename));
        for (size_t i = 0; i < faults.len; i++)
            tell_invalid(e, PATH(path, "generateName"), meta->generatename, faults.at[i]);
    }
    if (is_empty(meta->name))
        tell_required(e, PATH(path, "name"), "name or generateName is required");
    else
        check_rule(e, PATH(path, "name"), meta->name, name);
    if (namespaced)
        check_required_rule(e, PATH(path, "namespace"), meta->namespace_, rule_dns_label);
    else if (!is_empty(meta->namespace_))
        tell_forbidden(e, PATH(path, "namespace"), "not allowed on this type");
}

static void check_create(field_errors_t *e, const path_t *path, const ProtobufCMessage *obj,
                         bool namespaced, rule_fn *name) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    check_names(e, path, meta, namespaced, name);
    check_not_negative(e, PATH(path, "generation"), meta->generation);
    check_labels(e, PATH(path, "labels"), meta->labels, meta->n_labels);
    check_annotations(e, PATH(path, "annotations"), meta);
    check_owners(e, PATH(path, "ownerReferences"), meta);
    check_finalizers(e, PATH(path, "finalizers"), obj);
    check_managed_fields(e, PATH(path, "managedFields"), meta);
}

// ---- update -------------------------------------------------------------------------------------
static void check_no_new_finalizers(field_errors_t *e, const path_t *path,
                                    const Meta__ObjectMeta *meta, const Meta__ObjectMeta *old) {
    text_t added = {.arena = e->arena};
    names_t before = names_of(e->arena, old->finalizers, old->n_finalizers, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!names_has(&before, meta->finalizers[i]))
            text_addf(&added, "%s%s", added.len ? ", " : "", field_quoted(e, meta->finalizers[i]));
    for (int i = 0; i < 2 && added.len; i++) // found by two checks, and told twice
        tell_forbidden(e, path,
                       arena_printf(e->arena,
                                    "no new finalizers can be added if the object is being "
                                    "deleted, found new finalizers []string{%s}",
                                    text_str(&added)));
}

void check_unchanged(field_errors_t *e, const path_t *path, const char *value, const char *old) {
    if (!streq(or_empty(value), or_empty(old))) tell_invalid(e, path, value, TEXT_IMMUTABLE);
}

static void check_same_time(field_errors_t *e, const path_t *path, const Meta__Time *value,
                            const Meta__Time *old) {
    if (time_wall_ms(value) == time_wall_ms(old)) return;
    char text[TIME_TEXT_MAX];
    tell_invalid(e, path, value ? rfc3339_of_ms(time_wall_ms(value), text) : "null",
                 TEXT_IMMUTABLE);
}

static void check_update(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta,
                         const Meta__ObjectMeta *old) {
    if (old->deletiontimestamp) check_no_new_finalizers(e, PATH(path, "finalizers"), meta, old);
    if (meta->generation < old->generation)
        tell_invalid_int(e, PATH(path, "generation"), meta->generation, "must not be decremented");
    check_unchanged(e, PATH(path, "name"), meta->name, old->name);
    check_unchanged(e, PATH(path, "namespace"), meta->namespace_, old->namespace_);
    check_unchanged(e, PATH(path, "uid"), meta->uid, old->uid);
    check_same_time(e, PATH(path, "creationTimestamp"), meta->creationtimestamp,
                    old->creationtimestamp);
    check_same_time(e, PATH(path, "deletionTimestamp"), meta->deletiontimestamp,
                    old->deletiontimestamp);
    if (meta->has_deletiongraceperiodseconds != old->has_deletiongraceperiodseconds ||
        meta->deletiongraceperiodseconds != old->deletiongraceperiodseconds)
        tell_invalid_int(e, PATH(path, "deletionGracePeriodSeconds"),
                         meta->deletiongraceperiodseconds, TEXT_IMMUTABLE);
    check_labels(e, PATH(path, "labels"), meta->labels, meta->n_labels);
    check_annotations(e, PATH(path, "annotations"), meta);
    check_owners(e, PATH(path, "ownerReferences"), meta);
    check_managed_fields(e, PATH(path, "managedFields"), meta);
}

void check_meta(field_errors_t *e, const ProtobufCMessage *obj, const ProtobufCMessage *old,
                bool namespaced, rule_fn *name) {
    const path_t *path = PATH(ROOT, "metadata");
    if (!old) {
        check_create(e, path, obj, namespaced, name);
        return;
    }
    check_update(e, path, object_meta_read(obj), object_meta_read(old));
    if (obj->descriptor != &core__event__descriptor) // Kubernetes checks little of core events
        check_finalizers(strict(e), PATH(path, "finalizers"), obj);
}

// ---- selectors ----------------------------------------------------------------------------------
static void check_requirement(field_errors_t *e, const path_t *path,
                              const Meta__LabelSelectorRequirement *r) {
    static const char *const with_values[] = {"In", "NotIn", NULL};
    static const char *const without[] = {"Exists", "DoesNotExist", NULL};
    if (is_one_of(r->operator_, with_values)) {
        if (!r->n_values)
            tell_required(e, PATH(path, "values"),
                          "must be specified when `operator` is 'In' or 'NotIn'");
    } else if (is_one_of(r->operator_, without)) {
        if (r->n_values)
            tell_forbidden(e, PATH(path, "values"),
                           "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
    } else {
        tell_invalid(e, PATH(path, "operator"), r->operator_, "not a valid selector operator");
    }
    check_rule(e, PATH(path, "key"), r->key, rule_qualified_name);
    for (size_t i = 0; i < r->n_values; i++)
        check_rule(e, PATH_AT(PATH(path, "values"), i), r->values[i], rule_label_value);
}

void check_label_selector(field_errors_t *e, const path_t *path,
                          const Meta__LabelSelector *selector) {
    if (!selector) return;
    check_labels(e, PATH(path, "matchLabels"), selector->matchlabels, selector->n_matchlabels);
    for (size_t i = 0; i < selector->n_matchexpressions; i++)
        check_requirement(e, PATH_AT(PATH(path, "matchExpressions"), i),
                          selector->matchexpressions[i]);
}

// ---- as Go prints them --------------------------------------------------------------------------
const char *go_map(arena_t *arena, const void *entries, size_t len) {
    str_entry_t *const *at = entries;
    if (!len) return "null";
    field_errors_t quoting = {.arena = arena};
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%c%s:%s", i ? ',' : '{', field_quoted(&quoting, at[i]->key),
                  field_quoted(&quoting, at[i]->value));
    text_addc(&out, '}');
    return text_str(&out);
}

const char *go_strings(arena_t *arena, const char *const *at, size_t len) {
    if (!len) return "null";
    field_errors_t quoting = {.arena = arena};
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%c%s", i ? ',' : '[', field_quoted(&quoting, at[i]));
    text_addc(&out, ']');
    return text_str(&out);
}

const char *go_selector(arena_t *arena, const Meta__LabelSelector *selector) {
    return selector ? go_json(arena, &selector->base) : "null";
}
