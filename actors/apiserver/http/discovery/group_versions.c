#include "actors/apiserver/http/discovery/group_versions.h"
#include "runtime/api/definitions.h"

enum { CUSTOM_GROUP_PRIORITY = 1000, CUSTOM_VERSION_PRIORITY = 100 };

typedef struct {
    group_versions_t list;
    const registered_version_t *registered;
    size_t registered_len;
} group_order_t;

size_t group_versions_find(const group_versions_t *list, const char *group) {
    size_t at = 0;
    while (at < list->len && !streq(list->at[at].group, group)) at++;
    return at;
}

bool group_versions_is_first(const group_versions_t *list, size_t at) {
    return !at || !streq(list->at[at - 1].group, list->at[at].group);
}

// ---- priorities ---------------------------------------------------------------------------------
static const registered_version_t *registration(const group_order_t *o, const char *group,
                                                const char *version) {
    for (size_t i = 0; i < o->registered_len; i++) {
        const registered_version_t *r = &o->registered[i];
        if (streq(r->group, group) && streq(r->version, version)) return r;
    }
    return NULL;
}

// A group has the highest priority that one of its versions gives it. Compiled groups that are not
// registered stand in front, as apiregistration.k8s.io does.
static int32_t group_priority(const group_order_t *o, const char *group) {
    int32_t highest = 0;
    if (streq(group, SCHEME_LAST_GROUP)) return 1;
    for (size_t i = 0; i < o->registered_len; i++)
        if (streq(o->registered[i].group, group) && o->registered[i].group_priority > highest)
            highest = o->registered[i].group_priority;
    if (highest) return highest;
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        if (streq(k->group, group)) return INT32_MAX;
    return CUSTOM_GROUP_PRIORITY;
}

// ---- the list -----------------------------------------------------------------------------------
static size_t end_of_group(const group_versions_t *list, size_t at) {
    const char *group = list->at[at].group;
    while (at < list->len && streq(list->at[at].group, group)) at++;
    return at;
}

// Groups that are not registered keep the order of their kinds.
static size_t place_of_group(const group_versions_t *list, const group_version_t *one) {
    size_t at = 0;
    while (at < list->len) {
        const group_version_t *other = &list->at[at];
        bool is_equal = other->group_priority == one->group_priority;
        if (other->group_priority < one->group_priority) break;
        if (is_equal && one->group_priority != INT32_MAX && strcmp(other->group, one->group) > 0)
            break;
        at = end_of_group(list, at);
    }
    return at;
}

static size_t place_in_group(const group_versions_t *list, const group_version_t *one, size_t at) {
    for (size_t end = end_of_group(list, at); at < end; at++) {
        const group_version_t *other = &list->at[at];
        if (other->version_priority < one->version_priority) break;
        if (other->version_priority == one->version_priority &&
            version_order(other->version, one->version) > 0)
            break;
    }
    return at;
}

static void add(group_order_t *o, const char *group, const char *version,
                const registered_version_t *r) {
    group_versions_t *list = &o->list;
    group_version_t one = {.group = group, .version = version};
    one.version_priority = r ? r->version_priority : CUSTOM_VERSION_PRIORITY;
    one.external = r && r->is_external ? r : NULL;
    size_t at = group_versions_find(list, group);
    bool is_new = at == list->len;
    one.group_priority = is_new ? group_priority(o, group) : list->at[at].group_priority;
    at = is_new ? place_of_group(list, &one) : place_in_group(list, &one, at);
    memmove(&list->at[at + 1], &list->at[at], (list->len - at) * sizeof one);
    list->at[at] = one;
    list->len++;
}

static void add_kind(group_order_t *o, const kind_t *k) {
    const group_versions_t *list = &o->list;
    const registered_version_t *r = registration(o, k->group, k->version);
    if (r && r->is_external) return;
    size_t at = group_versions_find(list, k->group);
    for (; at < list->len && streq(list->at[at].group, k->group); at++)
        if (streq(list->at[at].version, k->version)) return;
    add(o, k->group, k->version, r);
}

group_versions_t group_versions_list(arena_t *arena, const scheme_t *s,
                                     const registered_version_t *registered, size_t len) {
    group_order_t o = {.registered = registered, .registered_len = len};
    size_t kinds = 0;
    const kind_t *k, *last = NULL;
    while (scheme_at(s, kinds)) kinds++;
    o.list.at = ARENA_ARRAY(arena, group_version_t, kinds + len + 1);
    for (size_t i = 0; (k = scheme_at(s, i)); last = k, i++)
        if (!last || !streq(last->group, k->group) || !streq(last->version, k->version))
            add_kind(&o, k);
    for (size_t i = 0; i < len; i++)
        if (registered[i].is_external)
            add(&o, registered[i].group, registered[i].version, &registered[i]);
    return o.list;
}

static bool is_removed(const group_version_t *one) {
    bool has_kind = false;
    const kind_t *k;
    for (size_t i = 0; !one->external && (k = kind_at(i)); i++) {
        if (!streq(k->group, one->group) || !streq(k->version, one->version)) continue;
        if (!kind_is_removed(k)) return false;
        has_kind = true;
    }
    return has_kind;
}

void group_versions_drop_removed(group_versions_t *list) {
    size_t kept = 0;
    for (size_t i = 0; i < list->len; i++)
        if (!is_removed(&list->at[i])) list->at[kept++] = list->at[i];
    list->len = kept;
}
