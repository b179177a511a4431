// helm_writes - refuses or marks what a user without all rights writes for a Job of Helm.
//
// That Job has all rights. The role `edit`, or a Role with "*" in one namespace, must not lead to
// them. actors/shared/helm/helm_inputs.h describes the mark.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/helm/helm_inputs.h"
#include "runtime/api/check.h"
#include "runtime/api/helpers/network_settings.h"
#include "troupe/custom.pb-c.h"

enum { MARK_MAX_BYTES = 1024 }; // a longer list of keys becomes HELM_WHOLE_OBJECT

static bool is_helm_on(const deciding_t *d) {
    return network_settings_of(
               decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME))
        .has_helm;
}

static bool is_data_write(const deciding_t *d) {
    return (d->r->stored == &secret_kind || d->r->stored == &configmap_kind) &&
           (d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE);
}

static const char *mark_of(const ProtobufCMessage *object) {
    return object ? object_annotation(object, HELM_UNAPPROVED_KEY) : NULL;
}

// ---- charts -------------------------------------------------------------------------------------
// `ns` "": all.
static found_t list_helm_kind(const deciding_t *d, const char *plural, const char *ns) {
    const kind_t *kind =
        d->world->scheme ? scheme_by_plural(d->world->scheme, HELM_GROUP, "v1", plural) : NULL;
    return kind ? decide_list(d, kind_stored(kind), ns) : (found_t){0};
}

// A chart may have 1 MB, so only one that contains the name is parsed.
static bool is_named_by(const deciding_t *d, const char *plural) {
    const found_t all = list_helm_kind(d, plural, d->r->ns);
    for (size_t i = 0; i < all.len; i++)
        if (strstr(or_empty(((const Custom__Object *)all.at[i])->content), d->r->name) &&
            helm_inputs_has_name(helm_inputs_spec(d->arena, all.at[i]),
                                 d->r->stored == &secret_kind, d->r->name))
            return true;
    return false;
}

// Returns the metadata of a chart that manages this release of the request's namespace, or NULL.
static const Meta__ObjectMeta *find_chart_of(const deciding_t *d, const char *release) {
    const found_t all = list_helm_kind(d, "helmcharts", "");
    for (size_t i = 0; i < all.len; i++) {
        const Meta__ObjectMeta *meta = object_meta_read(all.at[i]);
        if (streq(meta->name, release) && !helm_inputs_is_unmanaged(all.at[i]) &&
            !helm_inputs_is_unapproved(all.at[i], "") &&
            streq(helm_inputs_target(helm_inputs_spec(d->arena, all.at[i]), meta->namespace_),
                  d->r->ns))
            return meta;
    }
    return NULL;
}

// The empty mark distinguishes an administrator's chart from one that an earlier release of Troupe
// has stored unchecked. Only the removal of a mark approves: an exported chart that is applied
// again has the empty mark, and leaves the fields that another user has added.
static void mark_chart(deciding_t *d) {
    if (!plugin_has_all_rights(d) || (mark_of(d->obj) && !is_empty(mark_of(d->old))))
        object_set_annotation(d->arena, d->obj, HELM_UNAPPROVED_KEY, HELM_WHOLE_OBJECT);
    else if (!mark_of(d->obj) && !identity_is_role(&d->r->who, "controllers"))
        object_set_annotation(d->arena, d->obj, HELM_UNAPPROVED_KEY, "");
}

// ---- keys of Secrets and ConfigMaps -------------------------------------------------------------
typedef struct {
    const Core__Secret *secret; // one of the two; both are NULL for a missing object
    const Core__ConfigMap *map;
    names_t keys;
} helm_data_t;

static helm_data_t data_of(const deciding_t *d, const ProtobufCMessage *object) {
    helm_data_t data = {0};
    if (object && d->r->stored == &secret_kind) {
        data.secret = (const Core__Secret *)object;
        data.keys =
            NAMES(d->arena, data.secret->data, data.secret->n_data, Core__Secret__DataEntry, key);
    } else if (object) {
        data.map = (const Core__ConfigMap *)object;
        data.keys =
            NAMES(d->arena, data.map->data, data.map->n_data, Core__ConfigMap__DataEntry, key);
    }
    return data;
}

static const char *key_at(const helm_data_t *data, size_t at) {
    assert(data->secret || data->map);
    return or_empty(data->secret ? data->secret->data[at]->key : data->map->data[at]->key);
}

static const ProtobufCMessage *entry_of(const helm_data_t *data, const char *key) {
    const size_t at = names_find(&data->keys, key);
    if (at == SIZE_MAX) return NULL;
    assert(data->secret || data->map);
    return data->secret ? &data->secret->data[at]->base : &data->map->data[at]->base;
}

static bool is_changed(const helm_data_t *old, const helm_data_t *now, const char *key) {
    const ProtobufCMessage *a = entry_of(old, key), *b = entry_of(now, key);
    return a && b ? !msg_equal(a, b) : a != b;
}

// Returns the stored mark with the keys that this write adds, changes or removes.
static const char *with_changed_keys(const deciding_t *d) {
    const helm_data_t both[] = {data_of(d, d->old), data_of(d, d->obj)};
    text_t mark = {.arena = d->arena};
    text_add(&mark, or_empty(mark_of(d->old)));
    if (streq(text_str(&mark), HELM_WHOLE_OBJECT)) return HELM_WHOLE_OBJECT;
    for (const helm_data_t *data = both; data < both + LENGTH_OF(both); data++)
        for (size_t i = 0; i < data->keys.len; i++) {
            const char *key = key_at(data, i);
            if (is_changed(&both[0], &both[1], key) && !helm_inputs_mark_has(text_str(&mark), key))
                text_addf(&mark, "%s%s", mark.len ? " " : "", key);
            if (mark.len > MARK_MAX_BYTES) return HELM_WHOLE_OBJECT;
        }
    return text_str(&mark);
}

// Returns the request's mark without the keys that this write changes. A new object keeps its
// mark, since it may be the copy of a deleted one.
static const char *without_changed_keys(const deciding_t *d) {
    const helm_data_t old = data_of(d, d->old), now = data_of(d, d->obj);
    text_t mark = {.arena = d->arena};
    for (char *rest = arena_strdup(d->arena, mark_of(d->obj)), *key; (key = strsep(&rest, " "));)
        if (!d->old || !is_changed(&old, &now, key))
            text_addf(&mark, "%s%s", mark.len ? " " : "", key);
    return text_str(&mark);
}

// A revision of a release is marked even without a chart: its hooks would run when a later chart
// is deleted. Other objects are left alone until a chart names them.
static void mark_data(deciding_t *d) {
    const char *mark = NULL;
    if (plugin_has_all_rights(d))
        mark = mark_of(d->obj) ? without_changed_keys(d) : NULL;
    else if (helm_inputs_release(d->obj))
        mark = HELM_WHOLE_OBJECT;
    else if (mark_of(d->old) || is_named_by(d, "helmcharts") || is_named_by(d, "helmchartconfigs"))
        mark = with_changed_keys(d);
    if (mark) object_set_annotation(d->arena, d->obj, HELM_UNAPPROVED_KEY, *mark ? mark : NULL);
}

// ---- the plugin ---------------------------------------------------------------------------------
bool helm_writes_mutate(deciding_t *d) {
    if (is_data_write(d)) mark_data(d);
    if (streq(d->r->stored->group, HELM_GROUP) &&
        (d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE))
        mark_chart(d);
    return true;
}

// Helm reads its release by itself, after the controller has checked the marks. So a mark is not
// enough for the release of a chart.
bool helm_writes_validate(deciding_t *d) {
    const bool is_chart = streq(d->r->stored->group, HELM_GROUP);
    const char *release = is_data_write(d) ? helm_inputs_release(d->obj) : NULL;
    if ((!is_chart && !release) || plugin_has_all_rights(d) || !is_helm_on(d)) return true;
    if (is_chart)
        return plugin_forbid(d, "only a user with the role cluster-admin may write it, because "
                                "Helm runs with that role");
    const Meta__ObjectMeta *chart = find_chart_of(d, release);
    return !chart ||
           plugin_forbid(d, arena_printf(d->arena,
                                         "only a user with the role cluster-admin may write the "
                                         "release of HelmChart %s/%s, because Helm runs its hooks "
                                         "with that role",
                                         chart->namespace_, chart->name));
}
