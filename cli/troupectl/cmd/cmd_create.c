// create, replace: objects from manifests, or from a few words.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/make/make.h"
#include "cli/troupectl/make/make_data.h"
#include "cli/troupectl/make/make_job.h"
#include "cli/troupectl/make/make_limits.h"
#include "cli/troupectl/make/make_rbac.h"
#include "runtime/api/codec/codec.h"
#include "runtime/crypto/server_pair.h"
#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <sys/stat.h>

// ---- manifests ---------------------------------------------------------------------------------

typedef err_t (*put_fn)(ctl_t *ctl, const wanted_t *w, ProtobufCMessage **ret, failure_t *failure);

static err_t put_new(ctl_t *ctl, const wanted_t *w, ProtobufCMessage **ret, failure_t *failure) {
    object_meta(&ctl->arena, w->obj)->resourceversion = "";
    return ctl_create(ctl, w->kind, w->ns, w->obj, ret, failure);
}

// The file may be this program's print of the object. The update reports a missing one, and needs
// no right to read.
static err_t put_whole(ctl_t *ctl, const wanted_t *w, ProtobufCMessage **ret, failure_t *failure) {
    ctl->writes_back = true;
    const char *name = or_empty(object_meta_read(w->obj)->name);
    if (ctl_get(ctl, w->kind, w->ns, name, ret, failure) == ERR_UNSUPPORTED) return ERR_UNSUPPORTED;
    return ctl_update(ctl, w->kind, w->ns, w->obj, "", ret, failure);
}

// replace --force: what is there is deleted first.
static err_t put_anew(ctl_t *ctl, const wanted_t *w, ProtobufCMessage **ret, failure_t *failure) {
    ctl->o.ignore_not_found = true;
    if (ctl_delete(ctl, w->kind, w->ns, or_empty(object_meta_read(w->obj)->name))) {
        *failure =
            (failure_t){.err = ERR_CONFLICT, .message = "the old object could not be deleted"};
        return ERR_CONFLICT;
    }
    object_meta(&ctl->arena, w->obj)->uid = "";
    return put_new(ctl, w, ret, failure);
}

static int put_all(ctl_t *ctl, put_fn put, const char *done) {
    wanteds_t wanteds = {0};
    int worst = manifests_load(ctl, &wanteds) ? 0 : EXIT_FAILED;
    for (size_t i = 0; i < wanteds.len; i++) {
        const wanted_t *w = &wanteds.at[i];
        ProtobufCMessage *made;
        failure_t failure;
        if (put(ctl, w, &made, &failure))
            worst = refuse_file_failure(w->file, &failure);
        else if (print_done(ctl, w->kind, made, done))
            worst = EXIT_FAILED;
    }
    vec_done(&wanteds);
    return worst;
}

int cmd_replace(ctl_t *ctl) {
    if (!ctl->o.force) return put_all(ctl, put_whole, "replaced");
    if (ctl_is_dry(ctl)) return refuse("--dry-run can not be used when --force is set");
    return put_all(ctl, put_anew, "replaced");
}

// ---- config maps and secrets -------------------------------------------------------------------

static err_t add_file(ctl_t *ctl, datas_t *datas, const char *key, const char *path, why_t *why) {
    bytes_t value;
    err_t err = ctl_read_file(ctl, path, &value, why);
    return err ? err : data_add(datas, key, value, why);
}

// Every file of a folder, under its own name.
static err_t add_folder(ctl_t *ctl, datas_t *datas, const char *path, why_t *why) {
    struct dirent **entries;
    struct stat about;
    int len = scandir(path, &entries, NULL, alphasort);
    if (len < 0) return why_errno(why, errno, "%s", path);
    err_t err = ERR_OK;
    for (int i = 0; i < len; i++) {
        const char *name = arena_strdup(&ctl->arena, entries[i]->d_name),
                   *inside = arena_printf(&ctl->arena, "%s/%s", path, name);
        if (!err && stat(inside, &about) == 0 && S_ISREG(about.st_mode))
            err = add_file(ctl, datas, name, inside, why);
        free(entries[i]);
    }
    free(entries);
    return err;
}

// "PATH" or "KEY=PATH".
static err_t add_source(ctl_t *ctl, datas_t *datas, const char *source, why_t *why) {
    const char *equals = strchr(source, '='), *slash = strrchr(source, '/');
    struct stat about;
    if (equals)
        return add_file(ctl, datas, arena_strndup(&ctl->arena, source, (size_t)(equals - source)),
                        equals + 1, why);
    if (stat(source, &about) == 0 && S_ISDIR(about.st_mode))
        return add_folder(ctl, datas, source, why);
    return add_file(ctl, datas, slash ? slash + 1 : source, source, why);
}

static err_t read_data(ctl_t *ctl, datas_t *datas, why_t *why) {
    const flags_t *o = &ctl->o;
    err_t err = ERR_OK;
    for (size_t i = 0; i < o->from_literals.len && !err; i++)
        err = data_add_literal(&ctl->arena, datas, o->from_literals.at[i], why);
    for (size_t i = 0; i < o->from_files.len && !err; i++)
        err = add_source(ctl, datas, o->from_files.at[i], why);
    for (size_t i = 0; i < o->from_env_files.len && !err; i++) {
        bytes_t text;
        err = ctl_read_file(ctl, o->from_env_files.at[i], &text, why);
        if (!err) err = data_add_env(&ctl->arena, datas, (const char *)text.at, why);
        if (err) why_wrap(why, err, "%s", o->from_env_files.at[i]);
    }
    return err;
}

static ProtobufCMessage *new_config_map(ctl_t *ctl, const char *name, why_t *why) {
    datas_t datas = {0};
    err_t err = read_data(ctl, &datas, why);
    Core__ConfigMap *made = err ? NULL : make_config_map(&ctl->arena, name, &datas);
    vec_done(&datas);
    return (ProtobufCMessage *)made;
}

static ProtobufCMessage *new_tls_secret(ctl_t *ctl, const char *name, why_t *why) {
    const flags_t *o = &ctl->o;
    if (is_empty(o->cert) || is_empty(o->key))
        return why_set(why, ERR_USAGE, "key and cert must be specified"), NULL;
    if (o->from_literals.len || o->from_files.len || o->from_env_files.len || !is_empty(o->type))
        return why_set(why, ERR_USAGE, "a TLS Secret takes only --cert and --key"), NULL;
    datas_t datas = {0};
    err_t err = add_file(ctl, &datas, "tls.crt", o->cert, why);
    if (!err) err = add_file(ctl, &datas, "tls.key", o->key, why);
    Core__Secret *made = err ? NULL : make_secret(&ctl->arena, name, "kubernetes.io/tls", &datas);
    vec_done(&datas);
    if (err || server_pair_from_secret(made, &(text_t){.arena = &ctl->arena}, why)) return NULL;
    return &made->base;
}

static ProtobufCMessage *new_secret(ctl_t *ctl, const char *name, why_t *why) {
    if (streq(ctl->words.at[1], "tls")) return new_tls_secret(ctl, name, why);
    if (!is_empty(ctl->o.cert)) return why_set(why, ERR_USAGE, "--cert is for secret tls"), NULL;
    datas_t datas = {0};
    err_t err = read_data(ctl, &datas, why);
    Core__Secret *made = err ? NULL : make_secret(&ctl->arena, name, ctl->o.type, &datas);
    vec_done(&datas);
    return (ProtobufCMessage *)made;
}

// ---- other short forms -------------------------------------------------------------------------

static ProtobufCMessage *new_namespace(ctl_t *ctl, const char *name, why_t *why) {
    return &make_namespace(&ctl->arena, name)->base;
}

static ProtobufCMessage *new_account(ctl_t *ctl, const char *name, why_t *why) {
    Core__ServiceAccount *account =
        MSG_NEW(&ctl->arena, Core__ServiceAccount, core__service_account__descriptor);
    object_meta(&ctl->arena, &account->base)->name = name;
    return &account->base;
}

static ProtobufCMessage *new_deployment(ctl_t *ctl, const char *name, why_t *why) {
    Apps__Deployment *d = make_deployment(&ctl->arena, name, "app", &ctl->o, &ctl->rest, why);
    return (ProtobufCMessage *)d;
}

static ProtobufCMessage *new_service(ctl_t *ctl, const char *name, why_t *why) {
    static const char *const types[][2] = {{"clusterip", "ClusterIP"},
                                           {"nodeport", "NodePort"},
                                           {"loadbalancer", "LoadBalancer"},
                                           {"externalname", "ExternalName"}};
    const char *type = NULL;
    for (size_t i = 0; i < LENGTH_OF(types); i++)
        if (streq(ctl->words.at[1], types[i][0])) type = types[i][1];
    if (!type)
        return why_set(why, ERR_USAGE,
                       "unknown type of service \"%s\": want clusterip, nodeport, loadbalancer or "
                       "externalname",
                       ctl->words.at[1]),
               NULL;
    return (ProtobufCMessage *)make_typed_service(&ctl->arena, name, type, &ctl->o, why);
}

static ProtobufCMessage *new_role(ctl_t *ctl, const char *name, why_t *why) {
    return make_role(&ctl->arena, ctl_scheme(ctl), &role_kind, name, &ctl->o, why);
}
static ProtobufCMessage *new_clusterrole(ctl_t *ctl, const char *name, why_t *why) {
    return make_role(&ctl->arena, ctl_scheme(ctl), &clusterrole_kind, name, &ctl->o, why);
}
static ProtobufCMessage *new_rolebinding(ctl_t *ctl, const char *name, why_t *why) {
    return make_binding(&ctl->arena, &rolebinding_kind, name, &ctl->o, why);
}
static ProtobufCMessage *new_clusterrolebinding(ctl_t *ctl, const char *name, why_t *why) {
    return make_binding(&ctl->arena, &clusterrolebinding_kind, name, &ctl->o, why);
}

// --from=cronjob/NAME
static ProtobufCMessage *job_of_cronjob(ctl_t *ctl, const char *name, why_t *why) {
    const char *from = ctl->o.from, *slash = strchr(from, '/');
    const kind_t *k =
        slash ? kind_by_typed_name(arena_strndup(&ctl->arena, from, (size_t)(slash - from))) : NULL;
    ProtobufCMessage *found;
    failure_t failure;
    if (!k || kind_stored(k) != &cronjob_kind)
        return why_set(why, ERR_USAGE, "from must be an existing cronjob"), NULL;
    if (ctl_get(ctl, &cronjob_kind, ctl_namespace(ctl), slash + 1, &found, &failure))
        return why_set(why, failure.err, "%s", failure.message), NULL;
    return &make_job_of(&ctl->arena, name, (const Batch__CronJob *)found)->base;
}

static ProtobufCMessage *new_job(ctl_t *ctl, const char *name, why_t *why) {
    bool has_image = !is_empty(ctl->o.image), has_source = !is_empty(ctl->o.from);
    if (has_image == has_source)
        return why_set(why, ERR_USAGE, "either --image or --from must be specified"), NULL;
    if (has_source && ctl->rest.len)
        return why_set(why, ERR_USAGE, "cannot specify --from and command"), NULL;
    return has_source ? job_of_cronjob(ctl, name, why)
                      : &make_job(&ctl->arena, name, ctl->o.image, &ctl->rest)->base;
}

static ProtobufCMessage *new_cronjob(ctl_t *ctl, const char *name, why_t *why) {
    const flags_t *o = &ctl->o;
    const char *missing = is_empty(o->image)
                              ? is_empty(o->schedule) ? "image\", \"schedule" : "image"
                          : is_empty(o->schedule) ? "schedule"
                                                  : NULL;
    if (missing) return why_set(why, ERR_USAGE, "required flag(s) \"%s\" not set", missing), NULL;
    return &make_cronjob(&ctl->arena, name, o->schedule, o->restart, o->image, &ctl->rest)->base;
}

static ProtobufCMessage *new_quota(ctl_t *ctl, const char *name, why_t *why) {
    return (ProtobufCMessage *)make_quota(&ctl->arena, name, &ctl->o, why);
}

static ProtobufCMessage *new_budget(ctl_t *ctl, const char *name, why_t *why) {
    return (ProtobufCMessage *)make_budget(&ctl->arena, name, &ctl->o, why);
}

static ProtobufCMessage *new_priority_class(ctl_t *ctl, const char *name, why_t *why) {
    return (ProtobufCMessage *)make_priority_class(&ctl->arena, name, &ctl->o, why);
}

typedef struct {
    const char *name, *short_name;
    const char *sub_type; // the word between type and name: "a|b", "*" for any, NULL for none
    const char *group, *kind;
    ProtobufCMessage *(*make)(ctl_t *ctl, const char *name, why_t *why); // NULL: it said why
} form_t;

#define RBAC "rbac.authorization.k8s.io"
static const form_t forms[] = {
    {"namespace", "ns", NULL, "", "Namespace", new_namespace},
    {"deployment", "deploy", NULL, "apps", "Deployment", new_deployment},
    {"configmap", "cm", NULL, "", "ConfigMap", new_config_map},
    {"secret", "secret", "generic|tls", "", "Secret", new_secret},
    {"serviceaccount", "sa", NULL, "", "ServiceAccount", new_account},
    {"service", "svc", "*", "", "Service", new_service},
    {"role", "role", NULL, RBAC, "Role", new_role},
    {"clusterrole", "clusterrole", NULL, RBAC, "ClusterRole", new_clusterrole},
    {"rolebinding", "rolebinding", NULL, RBAC, "RoleBinding", new_rolebinding},
    {"clusterrolebinding", "clusterrolebinding", NULL, RBAC, "ClusterRoleBinding",
     new_clusterrolebinding},
    {"job", "job", NULL, "batch", "Job", new_job},
    {"cronjob", "cj", NULL, "batch", "CronJob", new_cronjob},
    {"quota", "resourcequota", NULL, "", "ResourceQuota", new_quota},
    {"poddisruptionbudget", "pdb", NULL, "policy", "PodDisruptionBudget", new_budget},
    {"priorityclass", "pc", NULL, "scheduling.k8s.io", "PriorityClass", new_priority_class},
};

static int create_form(ctl_t *ctl, const form_t *form) {
    size_t name_at = form->sub_type ? 2 : 1;
    const char *pattern = arena_printf(&ctl->arena, "@(%s)", or_empty(form->sub_type));
    if (form->sub_type && (ctl->words.len < 2 || fnmatch(pattern, ctl->words.at[1], FNM_EXTMATCH)))
        return refuse("want: troupectl create %s %s NAME", form->name,
                      streq(form->sub_type, "*") ? "TYPE" : form->sub_type);
    if (ctl->words.len != name_at + 1)
        return refuse("exactly one NAME is required, got %zu", ctl->words.len - name_at);
    why_t why;
    ProtobufCMessage *obj = form->make(ctl, ctl->words.at[name_at], &why), *made;
    if (!obj) return refuse("%s", why.text);
    const kind_t *k = kind_find(form->group, "v1", form->kind);
    failure_t failure;
    if (ctl_create(ctl, k, ctl_namespace_of(ctl, k), obj, &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, k, made, "created");
}

int cmd_create(ctl_t *ctl) {
    if (ctl->words.len == 0) return put_all(ctl, put_new, "created");
    const char *what = ctl->words.at[0];
    if (streq(what, "token")) return create_token(ctl);
    for (size_t i = 0; i < LENGTH_OF(forms); i++)
        if (streq(what, forms[i].name) || streq(what, forms[i].short_name))
            return create_form(ctl, &forms[i]);
    text_t names = {.arena = &ctl->arena};
    for (size_t i = 0; i < LENGTH_OF(forms); i++)
        text_addf(&names, "%s%s", i ? ", " : "", forms[i].name);
    return refuse("unknown short form \"create %s\": want one of %s, or -f FILE", what,
                  text_str(&names));
}
