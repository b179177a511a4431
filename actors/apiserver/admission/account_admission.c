#include "actors/apiserver/admission/account_admission.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/auth/node_uses.h"
#include "runtime/api/check.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds/podspec/podspec.h"

#define TOKEN_FOLDER  "/var/run/secrets/kubernetes.io/serviceaccount"
#define VOLUME_PREFIX "kube-api-access-"
#define SECRET_TYPE   "kubernetes.io/service-account-token"
#define ACCOUNT_NAME  "kubernetes.io/service-account.name"
#define ACCOUNT_UID   "kubernetes.io/service-account.uid"

enum { FILE_MODE = 0644 };

// ---- the volume ---------------------------------------------------------------------------------
static Core__VolumeProjection *source(arena_t *arena) {
    return MSG_NEW(arena, Core__VolumeProjection, core__volume_projection__descriptor);
}

static Core__VolumeProjection *token_source(arena_t *arena) {
    Core__VolumeProjection *one = source(arena);
    Core__ServiceAccountTokenProjection *token =
        MSG_NEW(arena, Core__ServiceAccountTokenProjection,
                core__service_account_token_projection__descriptor);
    token->has_expirationseconds = true;
    token->expirationseconds = TOKEN_POD_SECONDS;
    token->path = "token";
    one->serviceaccounttoken = token;
    return one;
}

static Core__VolumeProjection *certificate_source(arena_t *arena) {
    Core__VolumeProjection *one = source(arena);
    Core__ConfigMapProjection *map =
        MSG_NEW(arena, Core__ConfigMapProjection, core__config_map_projection__descriptor);
    Core__KeyToPath *item = MSG_NEW(arena, Core__KeyToPath, core__key_to_path__descriptor);
    item->key = item->path = "ca.crt";
    map->localobjectreference =
        MSG_NEW(arena, Core__LocalObjectReference, core__local_object_reference__descriptor);
    map->localobjectreference->name = "kube-root-ca.crt";
    map->items = arena_dup(arena, &item, sizeof(void *));
    map->n_items = 1;
    one->configmap = map;
    return one;
}

static Core__VolumeProjection *namespace_source(arena_t *arena) {
    Core__VolumeProjection *one = source(arena);
    Core__DownwardAPIProjection *fields =
        MSG_NEW(arena, Core__DownwardAPIProjection, core__downward_apiprojection__descriptor);
    Core__DownwardAPIVolumeFile *item =
        MSG_NEW(arena, Core__DownwardAPIVolumeFile, core__downward_apivolume_file__descriptor);
    item->path = "namespace";
    item->fieldref =
        MSG_NEW(arena, Core__ObjectFieldSelector, core__object_field_selector__descriptor);
    item->fieldref->apiversion = "v1";
    item->fieldref->fieldpath = "metadata.namespace";
    fields->items = arena_dup(arena, &item, sizeof(void *));
    fields->n_items = 1;
    one->downwardapi = fields;
    return one;
}

static Core__Volume *make_volume(arena_t *arena, const char *name) {
    Core__Volume *volume = MSG_NEW(arena, Core__Volume, core__volume__descriptor);
    Core__ProjectedVolumeSource *projected =
        MSG_NEW(arena, Core__ProjectedVolumeSource, core__projected_volume_source__descriptor);
    Core__VolumeProjection *const sources[] = {token_source(arena), certificate_source(arena),
                                               namespace_source(arena)};
    projected->sources = arena_dup(arena, sources, sizeof sources);
    projected->n_sources = LENGTH_OF(sources);
    projected->has_defaultmode = true;
    projected->defaultmode = FILE_MODE;
    volume->name = name;
    volume->volumesource = MSG_NEW(arena, Core__VolumeSource, core__volume_source__descriptor);
    volume->volumesource->projected = projected;
    return volume;
}

// ---- its mounts ---------------------------------------------------------------------------------
// False: the container has a mount there already.
static bool add_mount(arena_t *arena, Core__Container *c, const char *volume) {
    for (size_t i = 0; i < c->n_volumemounts; i++)
        if (streq(or_empty(c->volumemounts[i]->mountpath), TOKEN_FOLDER)) return false;
    Core__VolumeMount *mount = MSG_NEW(arena, Core__VolumeMount, core__volume_mount__descriptor);
    mount->name = volume;
    mount->mountpath = TOKEN_FOLDER;
    mount->has_readonly = mount->readonly = true;
    Core__VolumeMount **all = ARENA_ARRAY(arena, Core__VolumeMount *, c->n_volumemounts + 1);
    if (c->n_volumemounts) memcpy(all, c->volumemounts, c->n_volumemounts * sizeof *all);
    all[c->n_volumemounts++] = mount;
    c->volumemounts = all;
    return true;
}

static const char *find_token_volume(const Core__PodSpec *spec) {
    for (size_t i = 0; i < spec->n_volumes; i++)
        if (has_prefix(or_empty(spec->volumes[i]->name), VOLUME_PREFIX))
            return spec->volumes[i]->name;
    return NULL;
}

static void add_token(deciding_t *d, Core__PodSpec *spec) {
    const char *found = find_token_volume(spec);
    const char *name = found ? found : decide_name(d->arena, VOLUME_PREFIX, rng_next(&d->rng));
    bool is_used = false;
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        is_used |= add_mount(d->arena, spec->initcontainers[i], name);
    for (size_t i = 0; i < spec->n_containers; i++)
        is_used |= add_mount(d->arena, spec->containers[i], name);
    if (!is_used || found) return;
    Core__Volume **all = ARENA_ARRAY(d->arena, Core__Volume *, spec->n_volumes + 1);
    if (spec->n_volumes) memcpy(all, spec->volumes, spec->n_volumes * sizeof *all);
    all[spec->n_volumes++] = make_volume(d->arena, name);
    spec->volumes = all;
}

// ---- pods ---------------------------------------------------------------------------------------
static bool wants_token(const Core__PodSpec *spec, const Core__ServiceAccount *account) {
    if (spec->has_automountserviceaccounttoken) return spec->automountserviceaccounttoken;
    return !account || !account->has_automountserviceaccounttoken ||
           account->automountserviceaccounttoken;
}

// Troupe's kubelets send the mirror of a static pod with the account "default". A refusal would
// hide the pod, so the account is removed. What a mirror pod names gives its node no rights.
static bool is_own_kubelet(const deciding_t *d) { return d->r->who.node && !d->r->who.is_client; }

bool account_admit_pod(deciding_t *d) {
    const world_t *world = d->world;
    if (d->change != CHANGE_CREATE || d->r->stored != &pod_kind) return true;
    Core__PodSpec *spec = ((Core__Pod *)d->obj)->spec;
    if (!spec) return true;
    if (pod_is_mirror(d->obj)) {
        if (is_own_kubelet(d)) spec->serviceaccountname = spec->serviceaccount = NULL;
        return true;
    }
    const char *name = !is_empty(spec->serviceaccountname) ? spec->serviceaccountname
                       : !is_empty(spec->serviceaccount)   ? spec->serviceaccount
                                                           : "default";
    spec->serviceaccountname = spec->serviceaccount = name;
    if (!world->find) return true;
    const Core__ServiceAccount *account = decide_find(d, &serviceaccount_kind, d->r->ns, name);
    bool has_tokens = world->tokens != NULL;
    // The default account of a new namespace comes within a moment, and its pods wait for it.
    if (!account && has_tokens && !streq(name, "default"))
        return decide_fail(d,
                           status_forbidden(d->arena, "", "pods", d->r->name,
                                            arena_printf(d->arena,
                                                         "error looking up service account %s/%s: "
                                                         "serviceaccount \"%s\" not found",
                                                         d->r->ns, name, name)));
    if (account && !spec->n_imagepullsecrets && account->n_imagepullsecrets) {
        const Core__ServiceAccount *copy = msg_dup(d->arena, &account->base);
        spec->n_imagepullsecrets = copy->n_imagepullsecrets;
        spec->imagepullsecrets = copy->imagepullsecrets;
    }
    if (has_tokens && wants_token(spec, account)) add_token(d, spec);
    return true;
}

static bool has_token_volume(const Core__PodSpec *spec) {
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        for (size_t k = 0; source && source->projected && k < source->projected->n_sources; k++)
            if (source->projected->sources[k]->serviceaccounttoken) return true;
    }
    return false;
}

static bool check_mirror(deciding_t *d) {
    const Core__PodSpec *spec = plugin_new_pod(d);
    if (!spec || !pod_is_mirror(d->obj) || is_own_kubelet(d)) return true;
    if (!is_empty(spec->serviceaccountname))
        return plugin_forbid(d, "a mirror pod may not reference service accounts");
    if (node_uses_pod_names((const Core__Pod *)d->obj, "secrets"))
        return plugin_forbid(d, "a mirror pod may not reference secrets");
    return !has_token_volume(spec) ||
           plugin_forbid(d, "a mirror pod may not use ServiceAccountToken volume projections");
}

// ---- mountable Secrets --------------------------------------------------------------------------
typedef struct {
    names_t listed;
    const char *unlisted; // a Secret that the pod names and its account does not; NULL: none
} mountable_check_t;

static void check_listed(mountable_check_t *c, const char *name) {
    if (!names_has(&c->listed, or_empty(name))) c->unlisted = or_empty(name);
}

static void check_reference(mountable_check_t *c, const Core__LocalObjectReference *ref) {
    if (ref) check_listed(c, ref->name);
}

static void check_variables(mountable_check_t *c, const Core__Container *container) {
    if (!container) return;
    for (size_t i = 0; i < container->n_env; i++) {
        const Core__EnvVarSource *from = container->env[i]->valuefrom;
        if (from && from->secretkeyref)
            check_reference(c, from->secretkeyref->localobjectreference);
    }
    for (size_t i = 0; i < container->n_envfrom; i++)
        if (container->envfrom[i]->secretref)
            check_reference(c, container->envfrom[i]->secretref->localobjectreference);
}

// Checks the same fields as Kubernetes, which leaves out projected volumes.
static const char *find_unlisted(const deciding_t *d, const Core__PodSpec *spec,
                                 const Core__ServiceAccount *account) {
    mountable_check_t c = {.listed = NAMES(d->arena, account->secrets, account->n_secrets,
                                           Core__ObjectReference, name)};
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        check_variables(&c, ephemeral_as_container(spec->ephemeralcontainers[i]));
    if (d->change != CHANGE_CREATE) return c.unlisted;
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        check_variables(&c, spec->initcontainers[i]);
    for (size_t i = 0; i < spec->n_containers; i++) check_variables(&c, spec->containers[i]);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        if (source && source->secret) check_listed(&c, source->secret->secretname);
    }
    c.listed = NAMES(d->arena, account->imagepullsecrets, account->n_imagepullsecrets,
                     Core__LocalObjectReference, name);
    for (size_t i = 0; i < spec->n_imagepullsecrets; i++)
        check_reference(&c, spec->imagepullsecrets[i]);
    return c.unlisted;
}

static bool limits_secrets(const Core__ServiceAccount *account) {
    const char *value =
        object_annotation(&account->base, "kubernetes.io/enforce-mountable-secrets");
    return !is_empty(value) && kind_has_word("1 t T true True TRUE", value);
}

static bool check_mountable(deciding_t *d) {
    bool adds_containers = d->change == CHANGE_CREATE || streq(d->r->sub, "ephemeralcontainers");
    if (d->r->stored != &pod_kind || !adds_containers || !d->world->find) return true;
    const Core__PodSpec *spec = ((const Core__Pod *)d->obj)->spec;
    if (!spec || is_empty(spec->serviceaccountname)) return true;
    const Core__ServiceAccount *account =
        decide_find(d, &serviceaccount_kind, d->r->ns, spec->serviceaccountname);
    const char *name = account && limits_secrets(account) ? find_unlisted(d, spec, account) : NULL;
    if (!name) return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "secret \"%s\" is not allowed because service account %s "
                                         "does not reference that secret",
                                         name, spec->serviceaccountname));
}

bool account_check_pod(deciding_t *d) { return check_mirror(d) && check_mountable(d); }

// ---- Secrets ------------------------------------------------------------------------------------
static void set_data(arena_t *arena, Core__Secret *secret, const char *key, const char *value) {
    Core__Secret__DataEntry *entry =
        MSG_NEW(arena, Core__Secret__DataEntry, core__secret__data_entry__descriptor);
    entry->key = key;
    entry->has_value = true;
    entry->value = (ProtobufCBinaryData){strlen(value), (uint8_t *)value};
    Core__Secret__DataEntry **all =
        ARENA_ARRAY(arena, Core__Secret__DataEntry *, secret->n_data + 1);
    size_t len = 0, at = 0;
    for (; at < secret->n_data && strcmp(or_empty(secret->data[at]->key), key) < 0; at++)
        all[len++] = secret->data[at];
    all[len++] = entry;
    for (; at < secret->n_data; at++)
        if (!streq(or_empty(secret->data[at]->key), key)) all[len++] = secret->data[at];
    secret->data = all;
    secret->n_data = len;
}

static bool has_data(const Core__Secret *secret, const char *key) {
    for (size_t i = 0; i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), key)) return secret->data[i]->value.len > 0;
    return false;
}

// The controller of tokens names the account's uid: from then on the Secret has a token. A
// create gets none, since its user may lack the right to read Secrets.
bool account_admit_secret(deciding_t *d) {
    const tokens_t *tokens = d->world->tokens;
    if (d->change != CHANGE_UPDATE || d->r->stored != &secret_kind || !tokens) return true;
    Core__Secret *secret = (Core__Secret *)d->obj;
    const char *name = object_annotation(d->obj, ACCOUNT_NAME);
    const char *uid = object_annotation(d->obj, ACCOUNT_UID);
    if (!streq(or_empty(secret->type), SECRET_TYPE) || !name || !uid || has_data(secret, "token"))
        return true;
    const ProtobufCMessage *account =
        tokens->find(tokens->arg, &serviceaccount_kind, d->r->ns, name);
    if (!account || !streq(or_empty(object_meta_read(account)->uid), uid)) return true;
    // The id makes it differ from the token of an earlier Secret with this name.
    const token_claims_t claims = {
        .ns = d->r->ns, .account = {name, uid}, .secret = {d->r->name, NULL}, .id = decide_uuid(d)};
    const char *token = tokens_for_secret(d->arena, tokens, &claims);
    if (!token) return true;
    set_data(d->arena, secret, "token", token);
    set_data(d->arena, secret, "namespace", d->r->ns);
    if (tokens->ca) set_data(d->arena, secret, "ca.crt", tokens->ca);
    return true;
}
