#include "actors/apiserver/auth/node_uses.h"
#include "actors/shared/devices/pod_claims.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/text.h"

#define SECRETS    "secrets"
#define CONFIGMAPS "configmaps"
#define CLAIMS     "persistentvolumeclaims"
#define ACCOUNTS   "serviceaccounts"

// ---- what a pod uses ----------------------------------------------------------------------------
typedef struct {
    arena_t arena;
    const char *ns;
    map_t names; // "PLURAL/NAMESPACE/NAME" -> itself
} uses_t;

static void use(uses_t *u, const char *plural, const char *name) {
    if (is_empty(name)) return;
    char *key = arena_printf(&u->arena, "%s/%s/%s", plural, u->ns, name);
    map_put(&u->names, key, key);
}

static const char *name_of(const Core__LocalObjectReference *ref) { return ref ? ref->name : NULL; }

static void use_environment(uses_t *u, Core__EnvFromSource *const *from, size_t from_len,
                            Core__EnvVar *const *env, size_t env_len) {
    for (size_t i = 0; i < from_len; i++) {
        if (from[i]->configmapref)
            use(u, CONFIGMAPS, name_of(from[i]->configmapref->localobjectreference));
        if (from[i]->secretref) use(u, SECRETS, name_of(from[i]->secretref->localobjectreference));
    }
    for (size_t i = 0; i < env_len; i++) {
        const Core__EnvVarSource *source = env[i]->valuefrom;
        if (source && source->configmapkeyref)
            use(u, CONFIGMAPS, name_of(source->configmapkeyref->localobjectreference));
        if (source && source->secretkeyref)
            use(u, SECRETS, name_of(source->secretkeyref->localobjectreference));
    }
}

static void use_containers(uses_t *u, Core__Container *const *at, size_t len) {
    for (size_t i = 0; i < len; i++)
        use_environment(u, at[i]->envfrom, at[i]->n_envfrom, at[i]->env, at[i]->n_env);
}

static void use_projected(uses_t *u, const Core__ProjectedVolumeSource *projected) {
    for (size_t i = 0; i < projected->n_sources; i++) {
        const Core__VolumeProjection *one = projected->sources[i];
        if (one->configmap) use(u, CONFIGMAPS, name_of(one->configmap->localobjectreference));
        if (one->secret) use(u, SECRETS, name_of(one->secret->localobjectreference));
    }
}

static void use_volume(uses_t *u, const Core__Pod *pod, const Core__Volume *volume) {
    const Core__VolumeSource *source = volume->volumesource;
    use(u, CLAIMS, pod_claim_name(&u->arena, pod, volume));
    if (!source) return;
    if (source->configmap) use(u, CONFIGMAPS, name_of(source->configmap->localobjectreference));
    if (source->secret) use(u, SECRETS, source->secret->secretname);
    if (source->csi) use(u, SECRETS, name_of(source->csi->nodepublishsecretref));
    if (source->projected) use_projected(u, source->projected);
}

static void use_all(uses_t *u, const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    use(u, ACCOUNTS, spec->serviceaccountname);
    use_containers(u, spec->initcontainers, spec->n_initcontainers);
    use_containers(u, spec->containers, spec->n_containers);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++) {
        const Core__EphemeralContainerCommon *c =
            spec->ephemeralcontainers[i]->ephemeralcontainercommon;
        if (c) use_environment(u, c->envfrom, c->n_envfrom, c->env, c->n_env);
    }
    for (size_t i = 0; i < spec->n_volumes; i++) use_volume(u, pod, spec->volumes[i]);
    for (size_t i = 0; i < spec->n_imagepullsecrets; i++)
        use(u, SECRETS, name_of(spec->imagepullsecrets[i]));
    for (size_t i = 0; i < spec->n_resourceclaims; i++)
        use(u, "resourceclaims", pod_device_claim_name(pod, spec->resourceclaims[i]));
    use(u, "resourceclaims", pod_extended_claim_name(pod));
}

static void uses_done(uses_t *u) {
    map_done(&u->names);
    arena_done(&u->arena);
}

bool node_uses_pod_names(const Core__Pod *pod, const char *plural) {
    uses_t u CLEANUP(uses_done) = {.ns = ""};
    if (pod->spec) use_all(&u, pod);
    size_t at = 0;
    const char *key;
    while (map_next(&u.names, &at, &key, NULL))
        if (has_prefix(key, plural) && key[strlen(plural)] == '/') return true;
    return false;
}

// ---- pods ---------------------------------------------------------------------------------------
static void count(map_t *names, const char *key, int by) {
    int *pods = map_get(names, key);
    if (!pods) map_put(names, key, pods = NEW(int));
    *pods += by;
    assert(*pods >= 0);
    if (!*pods) free(map_remove(names, key));
}

static void count_uses(node_uses_t *x, const char *node, const map_t *uses, int by) {
    map_t *names = map_get(&x->nodes, node);
    if (!names) map_put(&x->nodes, node, names = NEW(map_t));
    size_t at = 0;
    const char *key;
    while (map_next(uses, &at, &key, NULL)) count(names, key, by);
    if (map_len(names)) return;
    map_remove(&x->nodes, node);
    map_done(names);
    free(names);
}

static void count_pod(node_uses_t *x, const cached_t *cached, int by) {
    if (!cached || is_empty(cached->indexed)) return; // on no node yet
    uses_t u = {0};
    const Core__Pod *pod = cached_object(&u.arena, cached);
    u.ns = or_empty(object_meta_read(&pod->base)->namespace_);
    use(&u, "pods", cached->name);
    if (pod->spec && !pod_is_mirror(&pod->base)) use_all(&u, pod);
    if (map_len(&u.names)) count_uses(x, cached->indexed, &u.names, by);
    uses_done(&u);
}

// The spec names what a pod uses. Only the names of generated ResourceClaims are in the status.
static bool has_same_uses(const cached_t *was, const cached_t *now) {
    enum { SPEC = 2, STATUS = 3, SPEC_CLAIMS = 39, STATUS_EXTENDED_CLAIM = 18 };
    if (!was || !now) return false;
    bytes_t a = blob_bytes(was->blob), b = blob_bytes(now->blob), spec = packed_at(a, SPEC);
    return bytes_eq(spec, packed_at(b, SPEC)) && !packed_at(spec, SPEC_CLAIMS).len &&
           bytes_eq(packed_at(packed_at(a, STATUS), STATUS_EXTENDED_CLAIM),
                    packed_at(packed_at(b, STATUS), STATUS_EXTENDED_CLAIM));
}

// ---- volumes ------------------------------------------------------------------------------------
// The Secrets of a driver's controller are not for nodes.
static void count_secrets(node_uses_t *x, const cached_t *cached, int by) {
    if (!cached) return;
    arena_t arena CLEANUP(arena_done) = {0};
    const Core__CSIPersistentVolumeSource *csi = volume_csi(cached_object(&arena, cached));
    if (!csi) return;
    const Core__SecretReference *const refs[] = {csi->nodestagesecretref, csi->nodepublishsecretref,
                                                 csi->nodeexpandsecretref};
    for (size_t i = 0; i < LENGTH_OF(refs); i++) {
        if (!refs[i]) continue;
        const char *key =
            arena_printf(&arena, "%s/%s", or_empty(refs[i]->namespace_), or_empty(refs[i]->name));
        map_t *volumes = map_get(&x->secrets, key);
        if (!volumes) map_put(&x->secrets, key, volumes = NEW(map_t));
        count(volumes, cached->name, by);
        if (map_len(volumes)) continue;
        map_done(volumes);
        free(map_remove(&x->secrets, key));
    }
}

// The two nodes of a replicated volume authenticate each other by a Secret.
static void count_copies(node_uses_t *x, const cached_t *cached, int by) {
    if (!cached) return;
    uses_t u CLEANUP(uses_done) = {.ns = VERDICT_SECRET_NAMESPACE};
    verdict_t verdict;
    if (!verdict_of(&u.arena, cached_object(&u.arena, cached), &verdict)) return;
    use(&u, SECRETS, arena_printf(&u.arena, VERDICT_SECRET_PREFIX "%s", cached->name));
    count_uses(x, verdict.primary.node, &u.names, by);
    if (*verdict.second.node) count_uses(x, verdict.second.node, &u.names, by);
}

static void set_volume(node_uses_t *x, const cached_t *was, const cached_t *now) {
    count_copies(x, now, 1);
    count_copies(x, was, -1);
    count_secrets(x, now, 1);
    count_secrets(x, was, -1);
    arena_t arena = {0};
    char *claim = NULL;
    if (now) {
        const Core__PersistentVolume *volume = cached_object(&arena, now);
        const Core__ObjectReference *ref = volume->spec ? volume->spec->claimref : NULL;
        if (ref) claim = str_printf("%s/%s", or_empty(ref->namespace_), or_empty(ref->name));
    }
    const char *name = (now ? now : was)->name;
    free(claim ? map_put(&x->volumes, name, claim) : map_remove(&x->volumes, name));
    arena_done(&arena);
}

// ---- objects that name their node ---------------------------------------------------------------
static void count_owned(node_uses_t *x, const cached_t *cached, int by) {
    if (!cached) return;
    uses_t u = {.ns = ""};
    const void *spec = field_message(cached_object(&u.arena, cached), "spec");
    const char *node = spec ? field_str(spec, "nodeName") : "";
    use(&u, cached->kind->plural, cached->name);
    if (*node) count_uses(x, node, &u.names, by);
    uses_done(&u);
}

// ---- the index ----------------------------------------------------------------------------------
void node_uses_change(node_uses_t *x, const cached_t *was, const cached_t *now) {
    const kind_t *k = (now ? now : was)->kind;
    if (k == &persistentvolume_kind) set_volume(x, was, now);
    if (k == &volumeattachment_kind || k == &resourceslice_kind) {
        count_owned(x, now, 1);
        count_owned(x, was, -1);
    }
    if (k != &pod_kind || has_same_uses(was, now)) return;
    count_pod(x, now, 1);
    count_pod(x, was, -1);
}

static void free_all(map_t *values) {
    size_t at = 0;
    void *value;
    while (map_next(values, &at, NULL, &value)) free(value);
    map_done(values);
}

void node_uses_done(node_uses_t *x) {
    size_t at = 0;
    void *names;
    while (map_next(&x->nodes, &at, NULL, &names)) free_all(names);
    free_all(&x->nodes);
    for (at = 0; map_next(&x->secrets, &at, NULL, &names);) free_all(names);
    free_all(&x->secrets);
    free_all(&x->volumes);
    *x = (node_uses_t){0};
}

// ---- questions ----------------------------------------------------------------------------------
bool node_uses_object(const node_uses_t *x, const char *node, const char *plural, const char *ns,
                      const char *name) {
    const map_t *names = map_get(&x->nodes, node);
    if (!names) return false;
    text_t key = TEXT_HEAP;
    text_addf(&key, "%s/%s/%s", plural, ns, name);
    bool is_used = map_get(names, text_str(&key)) != NULL;
    text_done(&key);
    return is_used;
}

bool node_uses_volume(const node_uses_t *x, const char *node, const char *volume) {
    const char *claim = map_get(&x->volumes, volume);
    const map_t *names = claim ? map_get(&x->nodes, node) : NULL;
    if (!names) return false;
    text_t key = TEXT_HEAP;
    text_addf(&key, CLAIMS "/%s", claim);
    bool is_used = map_get(names, text_str(&key)) != NULL;
    text_done(&key);
    return is_used;
}

bool node_uses_volume_secret(const node_uses_t *x, const char *node, const char *ns,
                             const char *name) {
    CLEANUP(free_charp) char *key = str_printf("%s/%s", ns, name);
    const map_t *volumes = map_get(&x->secrets, key);
    size_t at = 0;
    for (const char *volume; volumes && map_next(volumes, &at, &volume, NULL);)
        if (node_uses_volume(x, node, volume)) return true;
    return false;
}
