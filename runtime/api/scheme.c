#include "runtime/api/scheme.h"
#include "runtime/api/custom.h"
#include "runtime/api/definitions.h"
#include "runtime/base/budget.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"
#include <stdatomic.h>
#include <strings.h>

// A custom kind, with all that its row points at.
typedef struct {
    _Atomic uint32_t refs;
    uint32_t group; // the hash of its group
    uint64_t hash;  // the hash of its definition
    custom_kind_t kind;
    arena_t arena;
} scheme_made_t;

struct scheme {
    _Atomic uint32_t refs;      // of the compiled one: not counted
    const kind_t *const *kinds; // in discovery order
    size_t len;
    scheme_made_t **made; // the custom ones among them: one reference each
    size_t made_len;
    uint32_t *groups;  // the hash of each one's group: a search reads only the rows of its group
    uint64_t hash;     // the hash of all their definitions
    size_t served_len; // the number of custom kinds that are served
};

// The order of the list is that of discovery: a bare name means the first row that has it.
#define KIND(name) &name##_kind,
#define BODY(name)
static const kind_t *const rows[] = {
#include "runtime/api/kinds/list.h"
};
#undef KIND
#undef BODY
#define KIND(name)
#define BODY(name) &name##_kind,
static const kind_t *const bodies[] = {
#include "runtime/api/kinds/list.h"
};
#undef KIND
#undef BODY

const scheme_t scheme_compiled = {.kinds = rows, .len = LENGTH_OF(rows), .hash = 1};

// ---- questions ----------------------------------------------------------------------------------
const kind_t *scheme_at(const scheme_t *s, size_t i) { return i < s->len ? s->kinds[i] : NULL; }

// The resources, then the bodies.
static const kind_t *any_at(const scheme_t *s, size_t i) {
    if (i < s->len) return s->kinds[i];
    return i - s->len < LENGTH_OF(bodies) ? bodies[i - s->len] : NULL;
}

static bool is_served(const kind_t *k) { return !(k->strategy & STRATEGY_UNSERVED); }

scheme_group_t scheme_group(const scheme_t *s, const char *group, size_t len) {
    return (scheme_group_t){s, hash_fnv32a(group, len)};
}

const kind_t *scheme_group_next(scheme_group_t *g) {
    const scheme_t *s = g->scheme;
    size_t i = g->at;
    while (i < s->made_len && s->groups[i] != g->hash) i++;
    g->at = i + 1;
    return i < s->made_len ? &s->made[i]->kind.row : NULL;
}

// The kinds of one group and version; an empty version stands for all.
typedef struct {
    const char *group, *version;
    size_t group_len;
    size_t field; // offset in kind_t of the name that is searched
    const char *name;
} kind_search_t;

static inline bool is_wanted(const kind_t *k, const kind_search_t *q) {
    const char *name = *(const char *const *)((const char *)k + q->field);
    return *name == *q->name && streq(name, q->name) &&
           strncmp(k->group, q->group, q->group_len) == 0 && !k->group[q->group_len] &&
           (!*q->version || streq(k->version, q->version)) && is_served(k);
}

static const kind_t *search(const scheme_t *s, const kind_search_t *q) {
    budget_spend((LENGTH_OF(rows) + s->made_len) / 4);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (is_wanted(rows[i], q)) return rows[i];
    scheme_group_t group = scheme_group(s, q->group, q->group_len);
    for (const kind_t *k; (k = scheme_group_next(&group));)
        if (is_wanted(k, q)) return k;
    return NULL;
}

static const kind_t *search_name(const scheme_t *s, const char *group, size_t group_len,
                                 const char *version, const char *name) {
    const kind_search_t q = {group, version, group_len, offsetof(kind_t, name), name};
    if (!*version) return NULL;
    const kind_t *k = search(s, &q);
    for (size_t i = 0; !k && i < LENGTH_OF(bodies); i++)
        if (is_wanted(bodies[i], &q)) k = bodies[i];
    return k;
}

const kind_t *scheme_find(const scheme_t *s, const char *group, const char *version,
                          const char *name) {
    group = or_empty(group);
    return search_name(s, group, strlen(group), or_empty(version), or_empty(name));
}

const kind_t *scheme_by_type(const scheme_t *s, const ProtobufCMessageDescriptor *type) {
    const kind_t *k;
    for (size_t i = 0; (k = any_at(s, i)); i++)
        if (k->type == type) return k;
    return NULL;
}

const kind_t *scheme_by_plural(const scheme_t *s, const char *group, const char *version,
                               const char *plural) {
    group = or_empty(group);
    return search(s, &(kind_search_t){group, or_empty(version), strlen(group),
                                      offsetof(kind_t, plural), or_empty(plural)});
}

const kind_t *scheme_by_api_version(const scheme_t *s, const char *api_version, const char *name) {
    if (!api_version || !name) return NULL;
    const char *slash = strchr(api_version, '/');
    if (!slash) return scheme_find(s, "", api_version, name);
    return search_name(s, api_version, (size_t)(slash - api_version), slash + 1, name);
}

const kind_t *scheme_by_reference(const scheme_t *s, const char *api_version, const char *name) {
    const kind_t *k = scheme_by_api_version(s, api_version, name);
    size_t group_len = strchr(api_version, '/') ? strcspn(api_version, "/") : 0;
    kind_search_t q = {api_version, "", group_len, offsetof(kind_t, name), name};
    if (!k) k = search(s, &q);
    q.field = offsetof(kind_t, singular); // Kubernetes also finds a kind in lower case
    return k ? k : search(s, &q);
}

static bool eq_n(const char *s, const char *word, size_t len) {
    return strlen(s) == len && strncasecmp(s, word, len) == 0;
}

// The resource part as a person types it: case does not matter.
static bool is_called(const kind_t *k, const char *word, size_t len) {
    if (eq_n(k->plural, word, len) || eq_n(k->singular, word, len)) return true;
    if (kind_has_word_n(k->short_names, word, len)) return true;
    return strlen(k->name) == len && strncasecmp(k->name, word, len) == 0;
}

const kind_t *scheme_by_typed_name(const scheme_t *s, const char *typed) {
    size_t len = strcspn(or_empty(typed), ".");
    if (!len) return NULL;
    const char *rest = typed[len] == '.' ? typed + len + 1 : "";
    const kind_t *k, *last = NULL;
    for (size_t i = 0; (k = scheme_at(s, i)); i++) {
        if (!is_called(k, typed, len) || !is_served(k)) continue;
        if (!*rest && streq(k->group, SCHEME_LAST_GROUP)) {
            last = k;
            continue;
        }
        if (!*rest || streq(rest, k->group)) return k;
        size_t version_len = strlen(k->version);
        bool has_version = strncmp(rest, k->version, version_len) == 0 && rest[version_len] == '.';
        if (has_version && streq(rest + version_len + 1, k->group)) return k;
    }
    return last;
}

// ---- snapshots ----------------------------------------------------------------------------------
const scheme_t *scheme_ref(const scheme_t *s) {
    scheme_t *mine = (scheme_t *)s; // the count is the one thing about a scheme that changes
    if (s != &scheme_compiled) atomic_fetch_add_explicit(&mine->refs, 1, memory_order_relaxed);
    return s;
}

void scheme_unref(const scheme_t **s_p) {
    scheme_t *s = (scheme_t *)*s_p;
    *s_p = NULL;
    if (!s || s == &scheme_compiled ||
        atomic_fetch_sub_explicit(&s->refs, 1, memory_order_acq_rel) > 1)
        return;
    for (size_t i = 0; i < s->made_len; i++) {
        scheme_made_t *made = s->made[i];
        if (atomic_fetch_sub_explicit(&made->refs, 1, memory_order_acq_rel) > 1) continue;
        custom_kind_done(&made->kind);
        arena_done(&made->arena);
        free(made);
    }
    free((void *)s->kinds);
    free(s->made);
    free(s->groups);
    free(s);
}

static void add_made(scheme_t *s, scheme_made_t *made) {
    s->groups[s->made_len] = made->group;
    s->made[s->made_len++] = made;
    ((const kind_t **)s->kinds)[s->len++] = &made->kind.row;
    s->hash = s->hash * 1099511628211u + made->hash;
    s->served_len += is_served(&made->kind.row);
}

static void clear_made(scheme_t *s) {
    s->len = scheme_compiled.len;
    s->hash = scheme_compiled.hash;
    s->made_len = s->served_len = 0;
}

static bool is_kind(const kind_t *k, const char *group, const char *plural) {
    return streq(k->group, or_empty(group)) && streq(k->plural, or_empty(plural));
}

// A copy with room for `more` kinds, without the versions of this one (`group` NULL: with all).
static scheme_t *scheme_dup(const scheme_t *base, size_t more, const char *group,
                            const char *plural) {
    scheme_t *s = NEW(scheme_t);
    atomic_init(&s->refs, 1);
    s->kinds = mem_new((base->len + more) * sizeof *s->kinds);
    s->made = mem_new((base->made_len + more) * sizeof *s->made);
    s->groups = mem_new((base->made_len + more) * sizeof *s->groups);
    memcpy((const kind_t **)s->kinds, rows, sizeof rows);
    clear_made(s);
    for (size_t i = 0; i < base->made_len; i++) {
        scheme_made_t *made = base->made[i];
        if (group && is_kind(&made->kind.row, group, plural)) continue;
        atomic_fetch_add_explicit(&made->refs, 1, memory_order_relaxed);
        add_made(s, made);
    }
    return s;
}

static bool has_kind(const scheme_t *s, const Api__Kind *d) {
    return !is_empty(d->version) && scheme_by_plural(s, d->group, d->version, d->plural);
}

static uint64_t hash_of(const Api__Kind *definition) {
    blob_t *packed = msg_blob(&definition->base);
    uint64_t hash = hash_fnv64a(packed->at, packed->len);
    blob_unref(&packed);
    return hash;
}

static err_t add_kind(scheme_t *s, const Api__Kind *definition, why_t *why) {
    if (has_kind(s, definition)) return ERR_OK;
    if (s->made_len == SCHEME_CUSTOM_MAX)
        return why_set(why, ERR_TOO_LARGE, "more than %d custom kinds", SCHEME_CUSTOM_MAX);
    scheme_made_t *made = NEW(scheme_made_t);
    atomic_init(&made->refs, 1);
    err_t err = custom_kind(&made->arena, definition, &made->kind, why);
    if (err) {
        arena_done(&made->arena);
        free(made);
        return err;
    }
    made->group = hash_fnv32a(made->kind.row.group, strlen(made->kind.row.group));
    made->hash = made->kind.id = hash_of(definition);
    add_made(s, made);
    return ERR_OK;
}

// Versions of a kind are stored as one of them. A client may not know that one: then each stands
// for itself.
static void link_versions(scheme_t *s, size_t first) {
    for (size_t i = first; i < s->made_len; i++) {
        custom_kind_t *kind = &s->made[i]->kind;
        for (size_t k = 0; k < s->made_len && !is_empty(kind->stored_version); k++) {
            const kind_t *other = &s->made[k]->kind.row;
            if (is_kind(other, kind->row.group, kind->row.plural) &&
                streq(other->version, kind->stored_version))
                custom_store_as(kind, other);
        }
    }
}

static err_t add_kinds(scheme_t *s, Api__Kind *const *definitions, size_t len, why_t *why) {
    size_t first = s->made_len;
    err_t err = ERR_OK;
    for (size_t i = 0; i < len && !err; i++) err = add_kind(s, definitions[i], why);
    link_versions(s, first);
    return err;
}

err_t scheme_with(const scheme_t *base, Api__Kind *const *definitions, size_t len,
                  const scheme_t **ret_scheme, why_t *why) {
    bool has_all = true;
    for (size_t i = 0; has_all && i < len; i++) has_all = has_kind(base, definitions[i]);
    if (has_all) {
        *ret_scheme = scheme_ref(base);
        return ERR_OK;
    }
    const scheme_t *s = scheme_dup(base, len, NULL, NULL);
    err_t err = add_kinds((scheme_t *)s, definitions, len, why);
    if (err)
        scheme_unref(&s);
    else
        *ret_scheme = s;
    return err;
}

// ---- definitions that change --------------------------------------------------------------------
static bool has_same(const scheme_t *s, const char *group, const char *plural,
                     Api__Kind *const *definitions, size_t len) {
    size_t found = 0;
    for (size_t i = 0; i < s->made_len; i++) {
        const scheme_made_t *made = s->made[i];
        if (!is_kind(&made->kind.row, group, plural)) continue;
        if (found == len || made->hash != hash_of(definitions[found])) return false;
        found++;
    }
    return found == len;
}

// The first version of a group is the preferred one.
static int made_order(const void *a, const void *b) {
    const kind_t *x = &(*(scheme_made_t *const *)a)->kind.row,
                 *y = &(*(scheme_made_t *const *)b)->kind.row;
    int order = strcmp(x->group, y->group);
    if (!order) order = version_order(x->version, y->version);
    return order ? order : strcmp(x->plural, y->plural);
}

err_t scheme_set(const scheme_t *base, const char *group, const char *plural,
                 Api__Kind *const *definitions, size_t len, const scheme_t **ret_scheme,
                 why_t *why) {
    Api__Kind **sorted = mem_new((len + 1) * sizeof *sorted);
    for (size_t i = 0; i < len; i++) { // newest first, as they stand in the scheme
        size_t at = i;
        for (; at && version_order(definitions[i]->version, sorted[at - 1]->version) < 0; at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = definitions[i];
    }
    err_t err = ERR_OK;
    if (has_same(base, group, plural, sorted, len)) {
        *ret_scheme = scheme_ref(base);
    } else {
        scheme_t *s = scheme_dup(base, len, group, plural);
        err = add_kinds(s, sorted, len, why);
        if (s->made_len) qsort(s->made, s->made_len, sizeof *s->made, made_order);
        size_t made_len = s->made_len;
        clear_made(s);
        for (size_t i = 0; i < made_len; i++) add_made(s, s->made[i]);
        *ret_scheme = s;
        if (err) scheme_unref(ret_scheme);
    }
    free(sorted);
    return err;
}

// ---- as clients are told them -------------------------------------------------------------------
static const char **list_of(arena_t *arena, const char *words, size_t *ret_len) {
    const char **at = ARENA_ARRAY(arena, const char *, strlen(or_empty(words)) / 2 + 1);
    *ret_len = 0;
    for (const char *word = or_empty(words); *word;) {
        size_t len = strcspn(word, " ");
        at[(*ret_len)++] = arena_strndup(arena, word, len);
        word += len;
        word += strspn(word, " ");
    }
    return at;
}

static void tell_subresources(arena_t *arena, const kind_t *k, Api__Kind *d) {
    size_t len = 0;
    while (k->subresources && k->subresources[len].name) len++;
    d->subresources = ARENA_ARRAY(arena, Api__KindSubresource *, len + 1);
    for (size_t i = 0; i < len; i++) {
        const subresource_t *from = &k->subresources[i];
        Api__KindSubresource *sub =
            MSG_NEW(arena, Api__KindSubresource, api__kind_subresource__descriptor);
        sub->name = from->name;
        sub->verbs = list_of(arena, from->verbs, &sub->n_verbs);
        if (from->body) sub->group = from->body->group;
        if (from->body) sub->version = from->body->version;
        if (from->body) sub->kind = from->body->name;
        d->subresources[d->n_subresources++] = sub;
    }
}

static void tell_columns(arena_t *arena, const kind_t *k, Api__Kind *d) {
    size_t len = 0;
    while (k->columns && k->columns[len].name) len++;
    d->columns = ARENA_ARRAY(arena, Api__KindColumn *, len + 1);
    for (const column_t *from = k->columns; from && from->name; from++) {
        if (!from->path) continue; // Name, which every kind has
        Api__KindColumn *column = MSG_NEW(arena, Api__KindColumn, api__kind_column__descriptor);
        column->name = from->name;
        column->type = column_type_name(from->type);
        column->format = or_empty(from->format);
        column->description = or_empty(from->description);
        column->priority = from->priority;
        column->path = from->path;
        d->columns[d->n_columns++] = column;
    }
}

static Api__Kind *tell_kind(arena_t *arena, const kind_t *k) {
    Api__Kind *d = MSG_NEW(arena, Api__Kind, api__kind__descriptor);
    d->group = k->group;
    d->version = k->version;
    d->kind = k->name;
    d->plural = k->plural;
    d->singular = k->singular;
    d->short_names = list_of(arena, k->short_names, &d->n_short_names);
    d->categories = list_of(arena, k->categories, &d->n_categories);
    d->verbs = list_of(arena, k->verbs, &d->n_verbs);
    d->selectable_fields = list_of(arena, k->selectable_fields, &d->n_selectable_fields);
    d->namespaced = k->namespaced;
    d->custom = kind_is_custom(k);
    d->ending = (k->strategy & STRATEGY_ENDING) != 0;
    d->deprecated = or_empty(k->deprecated);
    if (k->stored_as) d->stored_version = k->stored_as->version;
    if (d->custom) d->schema = ((const custom_kind_t *)k)->schema_json;
    if (d->custom) d->list_kind = ((const custom_kind_t *)k)->list_name;
    if (d->custom) tell_columns(arena, k, d);
    if (k->scale) d->spec_replicas_path = k->scale->spec_replicas;
    if (k->scale) d->status_replicas_path = k->scale->status_replicas;
    if (k->scale) d->label_selector_path = or_empty(k->scale->label_selector);
    tell_subresources(arena, k, d);
    return d;
}

static const char *state_text(arena_t *arena, const scheme_t *s, size_t told, size_t len) {
    return arena_printf(arena, "%016llx:%zu/%zu", (unsigned long long)s->hash, told, len);
}

scheme_state_t scheme_state_parse(const char *text) {
    unsigned long long hash;
    scheme_state_t state = {0};
    if (sscanf(or_empty(text), "%llx:%zu/%zu", &hash, &state.told, &state.len) != 3)
        return (scheme_state_t){0};
    state.hash = hash;
    return state;
}

static bool is_told(const kind_t *k, bool custom_only) {
    return is_served(k) && (!custom_only || kind_is_custom(k));
}

Api__Kinds *scheme_message(arena_t *arena, const scheme_t *s, bool custom_only) {
    Api__Kinds *kinds = MSG_NEW(arena, Api__Kinds, api__kinds__descriptor);
    kinds->kinds = ARENA_ARRAY(arena, Api__Kind *, s->len);
    for (size_t i = 0; i < s->len; i++)
        if (is_told(s->kinds[i], custom_only))
            kinds->kinds[kinds->n_kinds++] = tell_kind(arena, s->kinds[i]);
    kinds->state = state_text(arena, s, kinds->n_kinds, kinds->n_kinds);
    return kinds;
}

// A gateway asks before requests for custom objects, so this case describes no kind.
static Api__Kinds *answer_if_unchanged(arena_t *arena, const scheme_t *s,
                                       const Api__ListKinds *ask) {
    size_t len = s->served_len;
    for (size_t i = 0; !ask->custom_only && i < LENGTH_OF(rows); i++) len += is_served(rows[i]);
    const char *state = state_text(arena, s, len, len);
    if (!streq(or_empty(ask->known), state)) return NULL;
    Api__Kinds *answer = MSG_NEW(arena, Api__Kinds, api__kinds__descriptor);
    answer->unchanged = true;
    answer->state = state;
    return answer;
}

Api__Kinds *scheme_answer(arena_t *arena, const scheme_t *s, const Api__ListKinds *ask) {
    enum { ANSWER_MAX_BYTES = 2 << 20, KIND_BYTES = 512 };
    Api__Kinds *answer = answer_if_unchanged(arena, s, ask);
    if (answer) return answer;
    answer = scheme_message(arena, s, ask->custom_only);
    scheme_state_t known = scheme_state_parse(ask->known), now = scheme_state_parse(answer->state);
    size_t first = known.hash == now.hash && known.told <= now.len ? known.told : 0, len = 0;
    Api__Kind **kinds = answer->kinds + first;
    for (size_t bytes = 0; first + len < now.len && bytes < ANSWER_MAX_BYTES; len++) {
        if (ask->without_schemas) kinds[len]->schema = "";
        bytes += KIND_BYTES + strlen(or_empty(kinds[len]->schema));
    }
    answer->kinds = kinds;
    answer->n_kinds = len;
    answer->unchanged = known.hash == now.hash && !len;
    answer->state = state_text(arena, s, first + len, now.len);
    return answer;
}
