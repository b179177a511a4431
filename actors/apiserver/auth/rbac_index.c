#include "actors/apiserver/auth/rbac_index.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

typedef struct {
    arena_t arena; // holds it all
    Rbac__PolicyRule **rules;
    size_t len;
} rbac_role_t;

struct rbac_binding {
    arena_t arena;
    const char *path, *ns; // ns "": in the whole cluster
    const char *name;
    const Rbac__RoleRef *role;
    Rbac__Subject **subjects;
    size_t len;
};

typedef VEC(const rbac_binding_t *) binding_list_t; // by path
typedef struct {
    map_t users, groups; // name -> binding_list_t *
} rbac_scope_t;

bool rbac_index_has(const kind_t *stored) {
    return stored == &role_kind || stored == &clusterrole_kind || stored == &rolebinding_kind ||
           stored == &clusterrolebinding_kind;
}

// ---- roles --------------------------------------------------------------------------------------
static void role_destroy(rbac_role_t *role) {
    if (!role) return;
    arena_done(&role->arena);
    free(role);
}

static map_t *roles_of(rbac_index_t *x, const kind_t *stored) {
    return stored == &role_kind          ? &x->roles
           : stored == &clusterrole_kind ? &x->cluster_roles
                                         : NULL;
}

static void put_role(map_t *roles, const kind_t *stored, const char *path, bytes_t packed) {
    rbac_role_t *role = NEW(rbac_role_t);
    const ProtobufCMessage *obj = msg_unpack_own(&role->arena, stored->type, packed);
    if (obj && stored == &role_kind) {
        role->rules = ((const Rbac__Role *)obj)->rules;
        role->len = ((const Rbac__Role *)obj)->n_rules;
    } else if (obj) {
        role->rules = ((const Rbac__ClusterRole *)obj)->rules;
        role->len = ((const Rbac__ClusterRole *)obj)->n_rules;
    }
    role_destroy(map_put(roles, path, role));
}

// ---- bindings -----------------------------------------------------------------------------------
static void lists_done(map_t *lists) {
    size_t at = 0;
    void *list;
    while (map_next(lists, &at, NULL, &list)) {
        vec_done((binding_list_t *)list);
        free(list);
    }
    map_done(lists);
}

static void scope_destroy(rbac_scope_t *scope) {
    lists_done(&scope->users);
    lists_done(&scope->groups);
    free(scope);
}

// The map that a subject stands in, and its key there; NULL: a subject of no kind that is known.
static map_t *place_of(rbac_scope_t *scope, const rbac_binding_t *binding,
                       const Rbac__Subject *subject, text_t *key) {
    const char *kind = or_empty(subject->kind), *name = or_empty(subject->name);
    text_reset(key);
    if (streq(kind, "ServiceAccount")) {
        const char *ns = is_empty(subject->namespace_) ? binding->ns : subject->namespace_;
        text_addf(key, USER_ACCOUNT "%s:%s", ns, name);
        return *ns ? &scope->users : NULL;
    }
    text_add(key, name);
    return streq(kind, "User") ? &scope->users : streq(kind, "Group") ? &scope->groups : NULL;
}

static void list_add(map_t *lists, const char *key, const rbac_binding_t *binding) {
    binding_list_t *list = map_get(lists, key);
    if (!list) map_put(lists, key, list = NEW(binding_list_t));
    size_t at = vec_place(list, it, strcmp((*it)->path, binding->path) < 0);
    if (at < list->len && list->at[at] == binding) return; // named twice
    vec_insert(list, at, binding);
}

static void list_remove(map_t *lists, const char *key, const rbac_binding_t *binding) {
    binding_list_t *list = map_get(lists, key);
    if (!list) return;
    size_t at = vec_place(list, it, strcmp((*it)->path, binding->path) < 0);
    if (at < list->len && list->at[at] == binding) vec_remove(list, at);
    if (list->len) return;
    map_remove(lists, key);
    vec_done(list);
    free(list);
}

static void each_subject(rbac_index_t *x, const rbac_binding_t *binding,
                         void (*change)(map_t *lists, const char *key,
                                        const rbac_binding_t *binding)) {
    rbac_scope_t *scope = map_get(&x->scopes, binding->ns);
    if (!scope) map_put(&x->scopes, binding->ns, scope = NEW(rbac_scope_t));
    text_t key = TEXT_HEAP;
    for (size_t i = 0; i < binding->len; i++) {
        map_t *lists = place_of(scope, binding, binding->subjects[i], &key);
        if (lists) change(lists, text_str(&key), binding);
    }
    text_done(&key);
    if (map_len(&scope->users) || map_len(&scope->groups)) return;
    map_remove(&x->scopes, binding->ns);
    scope_destroy(scope);
}

static void binding_destroy(rbac_binding_t *binding) {
    arena_done(&binding->arena);
    free(binding);
}

static void remove_binding(rbac_index_t *x, const char *path) {
    rbac_binding_t *binding = map_remove(&x->bindings, path);
    if (!binding) return;
    each_subject(x, binding, list_remove);
    binding_destroy(binding);
}

static void put_binding(rbac_index_t *x, const kind_t *stored, const char *path, bytes_t packed) {
    static const Rbac__RoleRef none = {.base = {&rbac__role_ref__descriptor, 0, NULL}};
    remove_binding(x, path);
    rbac_binding_t *b = NEW(rbac_binding_t);
    b->path = arena_strdup(&b->arena, path);
    b->ns = arena_strndup(&b->arena, path, strcspn(path, "/"));
    b->name = b->path + strlen(b->ns) + 1;
    const ProtobufCMessage *obj = msg_unpack_own(&b->arena, stored->type, packed);
    if (obj && stored == &rolebinding_kind) {
        const Rbac__RoleBinding *binding = (const Rbac__RoleBinding *)obj;
        b->role = binding->roleref;
        b->subjects = binding->subjects;
        b->len = binding->n_subjects;
    } else if (obj) {
        const Rbac__ClusterRoleBinding *binding = (const Rbac__ClusterRoleBinding *)obj;
        b->role = binding->roleref;
        b->subjects = binding->subjects;
        b->len = binding->n_subjects;
    }
    if (!b->role) b->role = &none;
    map_put(&x->bindings, path, b);
    each_subject(x, b, list_add);
}

// ---- changes ------------------------------------------------------------------------------------
void rbac_index_put(rbac_index_t *x, const kind_t *stored, const char *path, bytes_t packed) {
    map_t *roles = roles_of(x, stored);
    if (roles) {
        put_role(roles, stored, path, packed);
        return;
    }
    // A ClusterRoleBinding has no namespace: its path here begins with the slash.
    char *full = stored == &rolebinding_kind ? str_dup(path) : str_printf("/%s", path);
    put_binding(x, stored, full, packed);
    free(full);
}

void rbac_index_remove(rbac_index_t *x, const kind_t *stored, const char *path) {
    map_t *roles = roles_of(x, stored);
    if (roles) {
        role_destroy(map_remove(roles, path));
        return;
    }
    char *full = stored == &rolebinding_kind ? str_dup(path) : str_printf("/%s", path);
    remove_binding(x, full);
    free(full);
}

void rbac_index_done(rbac_index_t *x) {
    void *value;
    size_t at = 0;
    while (map_next(&x->scopes, &at, NULL, &value)) scope_destroy(value);
    at = 0;
    while (map_next(&x->bindings, &at, NULL, &value)) binding_destroy(value);
    at = 0;
    while (map_next(&x->roles, &at, NULL, &value)) role_destroy(value);
    at = 0;
    while (map_next(&x->cluster_roles, &at, NULL, &value)) role_destroy(value);
    map_done(&x->scopes);
    map_done(&x->bindings);
    map_done(&x->roles);
    map_done(&x->cluster_roles);
    *x = (rbac_index_t){0};
}

// ---- questions ----------------------------------------------------------------------------------
static const rbac_role_t *role_of(const rbac_index_t *x, const char *ns,
                                  const Rbac__RoleRef *role) {
    const char *kind = or_empty(role->kind), *name = or_empty(role->name);
    if (streq(kind, "ClusterRole")) return map_get(&x->cluster_roles, name);
    if (!streq(kind, "Role")) return NULL;
    text_t path = TEXT_HEAP;
    text_addf(&path, "%s/%s", ns, name);
    const rbac_role_t *found = map_get(&x->roles, text_str(&path));
    text_done(&path);
    return found;
}

Rbac__PolicyRule *const *rbac_index_role(const rbac_index_t *x, const char *ns,
                                         const Rbac__RoleRef *role, size_t *ret_len) {
    static Rbac__PolicyRule *const none[] = {NULL};
    const rbac_role_t *found = role_of(x, ns, role);
    *ret_len = found ? found->len : 0;
    return !found ? NULL : found->rules ? found->rules : none;
}

static bool visit_list(const rbac_index_t *x, const binding_list_t *list, rbac_visit_fn visit,
                       void *arg) {
    for (size_t i = 0; list && i < list->len; i++) {
        const rbac_role_t *role = role_of(x, list->at[i]->ns, list->at[i]->role);
        for (size_t r = 0; role && r < role->len; r++)
            if (!visit(arg, list->at[i], role->rules[r])) return false;
    }
    return true;
}

bool rbac_index_visit(const rbac_index_t *x, const identity_t *who, const char *ns,
                      rbac_visit_fn visit, void *arg) {
    const char *const places[] = {"", or_empty(ns)};
    for (size_t p = 0; p < (is_empty(ns) ? 1 : LENGTH_OF(places)); p++) {
        const rbac_scope_t *scope = map_get(&x->scopes, places[p]);
        if (!scope) continue;
        if (!visit_list(x, map_get(&scope->users, who->user), visit, arg)) return false;
        for (size_t i = 0; i < who->groups_len; i++)
            if (!visit_list(x, map_get(&scope->groups, who->groups[i]), visit, arg)) return false;
    }
    return true;
}

// ---- texts --------------------------------------------------------------------------------------
static bool is_meant(const rbac_binding_t *by, const Rbac__Subject *subject, const char *ns,
                     const identity_t *who) {
    const char *kind = or_empty(subject->kind), *name = or_empty(subject->name);
    if (streq(kind, "Group")) return identity_is_in(who, name);
    if (streq(kind, "User")) return streq(who->user, name);
    size_t len = strlen(ns);
    const char *rest = has_prefix(who->user, USER_ACCOUNT) ? who->user + strlen(USER_ACCOUNT) : "";
    return strncmp(rest, ns, len) == 0 && rest[len] == ':' && streq(rest + len + 1, name);
}

const char *rbac_binding_text(arena_t *arena, const rbac_binding_t *by, const identity_t *who) {
    text_t out = {.arena = arena};
    text_addf(&out, "%sRoleBinding \"%s%s%s\" of %s \"%s\" to ", *by->ns ? "" : "Cluster", by->name,
              *by->ns ? "/" : "", by->ns, or_empty(by->role->kind), or_empty(by->role->name));
    for (size_t i = 0; i < by->len; i++) {
        const Rbac__Subject *subject = by->subjects[i];
        const char *ns = is_empty(subject->namespace_) ? by->ns : subject->namespace_;
        if (!is_meant(by, subject, ns, who)) continue;
        bool is_account = streq(or_empty(subject->kind), "ServiceAccount");
        text_addf(&out, "%s \"%s%s%s\"", subject->kind, subject->name, is_account ? "/" : "",
                  is_account ? ns : "");
        break;
    }
    return text_str(&out);
}
