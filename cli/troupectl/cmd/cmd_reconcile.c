// auth reconcile: gives roles the rights, and bindings the subjects, that manifests name. Others
// that they have stay, so a role that was extended by hand is not cut back.
#include "cli/troupectl/ctl.h"
#include "runtime/api/helpers/policy_rules.h"

typedef struct {
    Rbac__PolicyRule ***rules;
    size_t *len;
} reconcile_rules_t;
typedef struct {
    Rbac__Subject ***subjects;
    size_t *len;
    const Rbac__RoleRef *role;
} reconcile_binding_t;

static bool role_of(ProtobufCMessage *obj, const kind_t *k, reconcile_rules_t *ret) {
    *ret = (reconcile_rules_t){0};
    if (k == &role_kind) {
        Rbac__Role *role = (Rbac__Role *)obj;
        *ret = (reconcile_rules_t){&role->rules, &role->n_rules};
    } else if (k == &clusterrole_kind) {
        Rbac__ClusterRole *role = (Rbac__ClusterRole *)obj;
        *ret = (reconcile_rules_t){&role->rules, &role->n_rules};
    }
    return ret->rules != NULL;
}

static bool binding_of(ProtobufCMessage *obj, const kind_t *k, reconcile_binding_t *ret) {
    *ret = (reconcile_binding_t){0};
    if (k == &rolebinding_kind) {
        Rbac__RoleBinding *binding = (Rbac__RoleBinding *)obj;
        *ret = (reconcile_binding_t){&binding->subjects, &binding->n_subjects, binding->roleref};
    } else if (k == &clusterrolebinding_kind) {
        Rbac__ClusterRoleBinding *binding = (Rbac__ClusterRoleBinding *)obj;
        *ret = (reconcile_binding_t){&binding->subjects, &binding->n_subjects, binding->roleref};
    }
    return ret->subjects != NULL;
}

// ---- rights -------------------------------------------------------------------------------------
static bool word_covers(const char *have, const char *wanted) {
    return streq(or_empty(have), "*") || streq(or_empty(have), or_empty(wanted));
}

static bool covers(const policy_right_t *have, const policy_right_t *wanted) {
    if (!word_covers(have->verb, wanted->verb)) return false;
    if (have->url && wanted->url) {
        size_t len = strlen(have->url);
        bool is_open = len && have->url[len - 1] == '*';
        return streq(have->url, wanted->url) ||
               (is_open && strncmp(have->url, wanted->url, len - 1) == 0);
    }
    if (have->url || wanted->url) return false;
    return word_covers(have->group, wanted->group) &&
           word_covers(have->resource, wanted->resource) &&
           (is_empty(have->name) || streq(have->name, or_empty(wanted->name)));
}

static bool is_covered(const policy_right_t *have, size_t len, const policy_right_t *wanted) {
    for (size_t i = 0; i < len; i++)
        if (covers(&have[i], wanted)) return true;
    return false;
}

// True: `have` was changed.
static bool add_rules(ctl_t *ctl, reconcile_rules_t have, reconcile_rules_t wanted) {
    arena_t *arena = &ctl->arena;
    size_t have_len = policy_rights_count(*have.rules, *have.len),
           wanted_len = policy_rights_count(*wanted.rules, *wanted.len), missing = 0;
    policy_right_t *old = policy_rights(arena, *have.rules, *have.len),
                   *new = policy_rights(arena, *wanted.rules, *wanted.len);
    for (size_t i = 0; i < wanted_len; i++)
        if (!is_covered(old, have_len, &new[i])) new[missing++] = new[i];
    size_t extra = 0;
    for (size_t i = 0; ctl->o.remove_extra_permissions && i < have_len; i++)
        extra += !is_covered(policy_rights(arena, *wanted.rules, *wanted.len), wanted_len, &old[i]);
    if (extra) {
        *have.rules = *wanted.rules;
        *have.len = *wanted.len;
        return true;
    }
    if (!missing) return false;
    size_t added;
    Rbac__PolicyRule **more = policy_rules_of(arena, new, missing, &added);
    Rbac__PolicyRule **all = ARENA_ARRAY(arena, Rbac__PolicyRule *, *have.len + added);
    if (*have.len) memcpy(all, *have.rules, *have.len * sizeof *all);
    memcpy(all + *have.len, more, added * sizeof *all);
    *have.rules = all;
    *have.len += added;
    return true;
}

// ---- subjects -----------------------------------------------------------------------------------
static bool has_subject(reconcile_binding_t binding, const Rbac__Subject *wanted) {
    for (size_t i = 0; i < *binding.len; i++) {
        const Rbac__Subject *s = (*binding.subjects)[i];
        if (streq(or_empty(s->kind), or_empty(wanted->kind)) &&
            streq(or_empty(s->name), or_empty(wanted->name)) &&
            streq(or_empty(s->namespace_), or_empty(wanted->namespace_)))
            return true;
    }
    return false;
}

static bool add_subjects(ctl_t *ctl, reconcile_binding_t have, reconcile_binding_t wanted) {
    Rbac__Subject **all = ARENA_ARRAY(&ctl->arena, Rbac__Subject *, *have.len + *wanted.len + 1);
    size_t len = 0;
    bool changes = false;
    for (size_t i = 0; i < *have.len; i++) {
        bool stays = !ctl->o.remove_extra_subjects || has_subject(wanted, (*have.subjects)[i]);
        if (stays) all[len++] = (*have.subjects)[i];
        changes |= !stays;
    }
    for (size_t i = 0; i < *wanted.len; i++) {
        if (has_subject(have, (*wanted.subjects)[i])) continue;
        all[len++] = (*wanted.subjects)[i];
        changes = true;
    }
    *have.subjects = all;
    *have.len = len;
    return changes;
}

static bool same_role(const Rbac__RoleRef *a, const Rbac__RoleRef *b) {
    return a && b && streq(or_empty(a->kind), or_empty(b->kind)) &&
           streq(or_empty(a->name), or_empty(b->name));
}

// ---- all of it ----------------------------------------------------------------------------------
static int reconcile(ctl_t *ctl, const wanted_t *w) {
    ProtobufCMessage *live, *done = NULL;
    failure_t failure;
    reconcile_rules_t rules, wanted_rules;
    reconcile_binding_t binding, wanted_binding;
    ctl->writes_back = true;
    err_t err = ctl_get(ctl, w->kind, w->ns, object_meta_read(w->obj)->name, &live, &failure);
    if (err == ERR_NOT_FOUND) {
        err = ctl_create(ctl, w->kind, w->ns, w->obj, &done, &failure);
    } else if (!err) {
        bool changes = false;
        if (role_of(live, w->kind, &rules) && role_of(w->obj, w->kind, &wanted_rules))
            changes = add_rules(ctl, rules, wanted_rules);
        if (binding_of(live, w->kind, &binding) && binding_of(w->obj, w->kind, &wanted_binding)) {
            if (!same_role(binding.role, wanted_binding.role))
                return refuse("%s is bound to another role, which cannot be changed: delete it "
                              "first",
                              object_ref(ctl, w->kind, object_meta_read(live)->name));
            changes = add_subjects(ctl, binding, wanted_binding);
        }
        done = live;
        if (changes) err = ctl_update(ctl, w->kind, w->ns, live, NULL, &done, &failure);
    }
    return err ? refuse_file_failure(w->file, &failure)
               : print_done(ctl, w->kind, done, "reconciled");
}

int auth_reconcile(ctl_t *ctl) {
    wanteds_t wanteds = {0};
    int worst = manifests_load(ctl, &wanteds) ? 0 : EXIT_FAILED;
    for (size_t i = 0; i < wanteds.len; i++) {
        const wanted_t *w = &wanteds.at[i];
        reconcile_rules_t rules;
        reconcile_binding_t binding;
        int code = role_of(w->obj, w->kind, &rules) || binding_of(w->obj, w->kind, &binding)
                       ? reconcile(ctl, w)
                       : refuse("%s is no role and no binding",
                                object_ref(ctl, w->kind, object_meta_read(w->obj)->name));
        if (code) worst = code;
    }
    vec_done(&wanteds);
    return worst;
}
