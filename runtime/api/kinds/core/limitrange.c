// limitrange - LimitRange: what one pod, container or volume claim of a namespace may ask for.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/base/clock.h"

// ---- defaults -----------------------------------------------------------------------------------
// All lists of amounts have entries of one shape; they are sorted by name.
typedef struct {
    quantity_entry_t ***at;
    size_t *len;
} amounts_ref_t;
#define AMOUNTS(item, field) \
    ((amounts_ref_t){(quantity_entry_t ***)&(item)->field, &(item)->n_##field})

// Adds to `to` what only `from` has.
static void fill_amounts(arena_t *arena, amounts_ref_t to, amounts_ref_t from,
                         const ProtobufCMessageDescriptor *type) {
    quantity_entry_t **merged = ARENA_ARRAY(arena, quantity_entry_t *, *to.len + *from.len + 1);
    size_t len = 0, next = 0;
    for (size_t i = 0; i < *from.len; i++) {
        const quantity_entry_t *entry = (*from.at)[i];
        while (next < *to.len && strcmp(or_empty((*to.at)[next]->key), or_empty(entry->key)) < 0)
            merged[len++] = (*to.at)[next++];
        if (next < *to.len && streq(or_empty((*to.at)[next]->key), or_empty(entry->key))) continue;
        quantity_entry_t *added = msg_new(arena, type);
        added->key = entry->key;
        added->value = entry->value ? msg_dup(arena, &entry->value->base) : NULL;
        merged[len++] = added;
    }
    while (next < *to.len) merged[len++] = (*to.at)[next++];
    *to.at = merged;
    *to.len = len;
}

static void item_defaults(arena_t *arena, Core__LimitRangeItem *item) {
    const ProtobufCMessageDescriptor *limit = &core__limit_range_item__default_entry__descriptor,
                                     *request =
                                         &core__limit_range_item__default_request_entry__descriptor;
    quantity_list_round(arena, item->max, item->n_max);
    quantity_list_round(arena, item->min, item->n_min);
    quantity_list_round(arena, item->default_, item->n_default_);
    quantity_list_round(arena, item->defaultrequest, item->n_defaultrequest);
    quantity_list_round(arena, item->maxlimitrequestratio, item->n_maxlimitrequestratio);
    if (!streq(or_empty(item->type), "Container")) return;
    fill_amounts(arena, AMOUNTS(item, default_), AMOUNTS(item, max), limit);
    fill_amounts(arena, AMOUNTS(item, defaultrequest), AMOUNTS(item, default_), request);
    fill_amounts(arena, AMOUNTS(item, defaultrequest), AMOUNTS(item, min), request);
}

static void limitrange_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__LimitRange *range = (Core__LimitRange *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, range->spec, Core__LimitRangeSpec, core__limit_range_spec__descriptor);
    for (size_t i = 0; i < range->spec->n_limits; i++) item_defaults(arena, range->spec->limits[i]);
}

// ---- validation ---------------------------------------------------------------------------------
enum { MIN, MAX, DEFAULT, REQUEST, RATIO, AMOUNT_LISTS };
static const char *const list_names[AMOUNT_LISTS] = {"min", "max", "default", "defaultRequest",
                                                     "maxLimitRequestRatio"};
typedef struct {
    const void *at[AMOUNT_LISTS];
    size_t len[AMOUNT_LISTS];
} item_lists_t;

static item_lists_t lists_of(const Core__LimitRangeItem *item) {
    return (item_lists_t){
        .at = {item->min, item->max, item->default_, item->defaultrequest,
               item->maxlimitrequestratio},
        .len = {item->n_min, item->n_max, item->n_default_, item->n_defaultrequest,
                item->n_maxlimitrequestratio},
    };
}

static void check_type(field_errors_t *e, const path_t *path, const char *type) {
    static const char *const types[] = {"Pod", "Container", "PersistentVolumeClaim", NULL};
    size_t before = e->len;
    check_rule(e, path, type, rule_qualified_name);
    if (e->len == before && !strchr(type, '/') && !is_one_of(type, types))
        tell_invalid(e, path, type, "must be a standard limit type or fully qualified");
}

static void check_names(field_errors_t *e, const path_t *path, const item_lists_t *lists, int which,
                        bool of_containers) {
    quantity_entry_t *const *at = lists->at[which];
    for (size_t i = 0; i < lists->len[which]; i++) {
        const char *name = or_empty(at[i]->key);
        const path_t *key = PATH_KEY(PATH(path, list_names[which]), name);
        if (of_containers)
            check_container_resource(e, key, name);
        else
            check_resource_name(e, key, name);
    }
}

// The amounts of one resource in all lists.
typedef struct {
    const char *text[AMOUNT_LISTS]; // NULL: none
    quantity_t q[AMOUNT_LISTS];
} limits_t;

static limits_t limits_on(const item_lists_t *lists, const char *name) {
    limits_t l = {0};
    for (int i = 0; i < AMOUNT_LISTS; i++) {
        const char *text = quantity_entry_find(lists->at[i], lists->len[i], name);
        if (text && !quantity_parse(text, &l.q[i])) l.text[i] = text;
    }
    return l;
}

// `low` may not be above `high`; the error stands at the list `at`.
static void check_order(field_errors_t *e, const path_t *path, const char *name, const limits_t *l,
                        int at, int low, int high) {
    static const char *const words[] = {"min", "max", "default", "default request"};
    if (!l->text[low] || !l->text[high] || quantity_cmp(l->q[low], l->q[high]) <= 0) return;
    const char *above = low == REQUEST && high == DEFAULT ? "default limit" : words[high];
    tell_invalid(e, PATH_KEY(PATH(path, list_names[at]), name), l->text[at],
                 arena_printf(e->arena, "%s value %s is greater than %s value %s", words[low],
                              l->text[low], above, l->text[high]));
}

static void check_ratio(field_errors_t *e, const path_t *path, const char *name,
                        const limits_t *l) {
    static const quantity_t one = {1000 * 1000 * 1000};
    const path_t *at = PATH_KEY(PATH(path, list_names[RATIO]), name);
    if (!l->text[RATIO]) return;
    if (quantity_cmp(l->q[RATIO], one) < 0)
        tell_invalid(e, at, l->text[RATIO],
                     arena_printf(e->arena, "ratio %s is less than 1", l->text[RATIO]));
    if (!l->text[MIN] || !l->text[MAX] || !l->q[MIN].nano) return;
    double most = (double)l->q[MAX].nano / (double)l->q[MIN].nano;
    if ((double)l->q[RATIO].nano / (double)one.nano > most)
        tell_invalid(e, at, l->text[RATIO],
                     arena_printf(e->arena, "ratio %s is greater than max/min = %f", l->text[RATIO],
                                  most));
}

static void check_limits(field_errors_t *e, const path_t *path, const item_lists_t *lists,
                         const char *name) {
    limits_t l = limits_on(lists, name);
    check_order(e, path, name, &l, MIN, MIN, MAX);
    check_order(e, path, name, &l, REQUEST, MIN, REQUEST);
    check_order(e, path, name, &l, REQUEST, REQUEST, MAX);
    check_order(e, path, name, &l, REQUEST, REQUEST, DEFAULT);
    check_order(e, path, name, &l, DEFAULT, MIN, DEFAULT);
    check_order(e, path, name, &l, DEFAULT, DEFAULT, MAX);
    check_ratio(e, path, name, &l);
    if (!resource_may_overcommit(name) && l.text[DEFAULT] && l.text[REQUEST] &&
        quantity_cmp(l.q[DEFAULT], l.q[REQUEST]) != 0)
        tell_invalid(e, PATH_KEY(PATH(path, list_names[REQUEST]), name), l.text[REQUEST],
                     arena_printf(e->arena,
                                  "default value %s must equal to defaultRequest value %s in %s",
                                  l.text[DEFAULT], l.text[REQUEST], name));
}

// Calls check_limits once for each name that any list has: the lists are sorted.
static void check_all_limits(field_errors_t *e, const path_t *path, const item_lists_t *lists) {
    size_t next[AMOUNT_LISTS] = {0};
    for (;;) {
        const char *least = NULL;
        for (int i = 0; i < AMOUNT_LISTS; i++) {
            quantity_entry_t *const *at = lists->at[i];
            if (next[i] == lists->len[i]) continue;
            const char *name = or_empty(at[next[i]]->key);
            if (!least || strcmp(name, least) < 0) least = name;
        }
        if (!least) return;
        for (int i = 0; i < AMOUNT_LISTS; i++) {
            quantity_entry_t *const *at = lists->at[i];
            while (next[i] < lists->len[i] && streq(or_empty(at[next[i]]->key), least)) next[i]++;
        }
        check_limits(e, path, lists, least);
    }
}

static void check_item(field_errors_t *e, const path_t *path, const Core__LimitRangeItem *item) {
    const char *type = or_empty(item->type);
    bool of_pods = streq(type, "Pod"), of_containers = of_pods || streq(type, "Container");
    item_lists_t lists = lists_of(item);
    check_names(e, path, &lists, MAX, of_containers);
    check_names(e, path, &lists, MIN, of_containers);
    for (int i = DEFAULT; i <= REQUEST; i++) {
        if (!of_pods)
            check_names(e, path, &lists, i, of_containers);
        else if (lists.len[i])
            tell_forbidden(e, PATH(path, list_names[i]),
                           "may not be specified when `type` is 'Pod'");
        if (of_pods) lists.len[i] = 0;
    }
    if (streq(type, "PersistentVolumeClaim") &&
        !quantity_entry_find(item->min, item->n_min, "storage") &&
        !quantity_entry_find(item->max, item->n_max, "storage"))
        tell_required(e, PATH(path, "limits"),
                      "either minimum or maximum storage value is required, but neither was "
                      "provided");
    check_names(e, path, &lists, RATIO, of_containers);
    check_all_limits(e, path, &lists);
}

static void limitrange_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const Core__LimitRangeSpec *spec = ((const Core__LimitRange *)obj)->spec;
    const path_t *limits = PATH(PATH(ROOT, "spec"), "limits");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!spec) return;
    names_t types = NAMES(e->arena, spec->limits, spec->n_limits, Core__LimitRangeItem, type);
    for (size_t i = 0; i < spec->n_limits; i++) {
        const path_t *path = PATH_AT(limits, i);
        const char *type = or_empty(spec->limits[i]->type);
        check_type(e, PATH(path, "type"), type);
        if (names_repeat(&types, i)) tell_duplicate(e, PATH(path, "type"), type);
        check_item(e, path, spec->limits[i]);
    }
}

// ---- texts --------------------------------------------------------------------------------------
static void describe_item(page_t *page, const Core__LimitRangeItem *item) {
    static const int shown[] = {MIN, MAX, REQUEST, DEFAULT, RATIO};
    item_lists_t lists = lists_of(item);
    // Every resource of any list, once: it stands in the first list that has it.
    for (int i = 0; i < AMOUNT_LISTS; i++) {
        quantity_entry_t *const *at = lists.at[i];
        for (size_t j = 0; j < lists.len[i]; j++) {
            const char *name = or_empty(at[j]->key);
            bool was_shown = false;
            for (int k = 0; k < i; k++)
                was_shown |= quantity_entry_find(lists.at[k], lists.len[k], name) != NULL;
            if (was_shown) continue;
            page_add(page, 0, "%s\t%s", or_empty(item->type), name);
            for (size_t k = 0; k < LENGTH_OF(shown); k++) {
                const char *text =
                    quantity_entry_find(lists.at[shown[k]], lists.len[shown[k]], name);
                page_add(page, 0, "\t%s", text ? text : "-");
            }
            page_add(page, 0, "\n");
        }
    }
}

static void describe_limitrange(page_t *page, const ProtobufCMessage *obj) {
    const Core__LimitRangeSpec *spec = ((const Core__LimitRange *)obj)->spec;
    page_head(page, obj);
    page_add(page, 0,
             "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n");
    page_add(page, 0,
             "----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n");
    for (size_t i = 0; spec && i < spec->n_limits; i++) describe_item(page, spec->limits[i]);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t limitrange_kind = {
    .group = "",
    .version = "v1",
    .name = "LimitRange",
    .plural = "limitranges",
    .singular = "limitrange",
    .short_names = "limits",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_CREATE_ON_UPDATE,
    .type = &core__limit_range__descriptor,
    .list_type = &core__limit_range_list__descriptor,
    .storage_prefix = "limitranges",
    .defaults = limitrange_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = dated_columns,
    .validate = limitrange_validate,
    .describe = describe_limitrange,
};
