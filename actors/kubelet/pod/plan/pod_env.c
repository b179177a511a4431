#include "actors/kubelet/pod/plan/pod_env.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/hash.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
#include "troupe/api.pb-c.h"
#include <ctype.h>

enum {
    ENV_MAX = 4096,
    EXPANDED_MAX_BYTES = 128 << 10, // Linux takes no longer variable or argument
    // Linux takes at most 6 MiB of them together. An expanded variable is counted twice.
    SPENT_MAX_BYTES = 12 << 20,
    LOOKUP_BYTES = 256, // counted for each search by name, which limits the time
    QUOTED_MAX_BYTES = 60,
};

size_t pod_env_share_bytes(const Core__PodSpec *spec) {
    enum { POD_MAX_BYTES = 16 << 20 };
    size_t count = spec->n_containers + spec->n_initcontainers + spec->n_ephemeralcontainers;
    return POD_MAX_BYTES / (count ? count : 1);
}

static err_t spend(env_t *env, size_t bytes, why_t *why) {
    env->spent_bytes += bytes;
    if (env->spent_bytes <= SPENT_MAX_BYTES) return ERR_OK;
    return why_set(why, ERR_INVALID, "environment variables and arguments are too large together");
}

// Returns the place of the name in the hash table, or the free place for it.
static Cri__KeyValue **place_of(const env_t *env, const char *name) {
    for (size_t i = hash_fnv32a(name, strlen(name));; i++) {
        Cri__KeyValue **place = &env->by_name[i % (2 * env->cap)];
        if (!*place || streq((*place)->key, name)) return place;
    }
}

static Cri__KeyValue *find_variable(const env_t *env, const char *name) {
    return env->len ? *place_of(env, name) : NULL;
}

static const char *get(const env_t *env, const char *name) {
    const Cri__KeyValue *found = find_variable(env, name);
    return found ? found->value : NULL;
}

static err_t add(env_t *env, const char *name, const char *value, why_t *why) {
    if (env->len >= ENV_MAX)
        return why_set(why, ERR_INVALID,
                       "more than %d environment variables; enableServiceLinks: false leaves those "
                       "of services out",
                       ENV_MAX);
    if (env->len == env->cap) {
        size_t cap = env->cap ? env->cap * 2 : 16;
        Cri__KeyValue **grown = ARENA_ARRAY(env->arena, Cri__KeyValue *, cap);
        if (env->len) memcpy(grown, env->at, env->len * sizeof *grown);
        env->at = grown;
        env->cap = cap;
        env->by_name = ARENA_ARRAY(env->arena, Cri__KeyValue *, 2 * cap);
        for (size_t i = 0; i < env->len; i++) *place_of(env, env->at[i]->key) = env->at[i];
    }
    Cri__KeyValue *kv = MSG_NEW(env->arena, Cri__KeyValue, cri__key_value__descriptor);
    kv->key = name;
    kv->value = value;
    env->at[env->len++] = *place_of(env, name) = kv;
    return ERR_OK;
}

static err_t put(env_t *env, const char *name, const char *value, why_t *why) {
    err_t err = spend(env, LOOKUP_BYTES + strlen(name) + strlen(value), why);
    if (err) return err;
    Cri__KeyValue *found = find_variable(env, name);
    if (!found) return add(env, name, value, why);
    found->value = value;
    return ERR_OK;
}

// ---- $(NAME) ----------------------------------------------------------------------------------
err_t env_expand(env_t *env, const char *text, const char **ret_text, why_t *why) {
    *ret_text = text;
    if (!strchr(text, '$')) return ERR_OK;
    size_t len_max = strlen(text) > EXPANDED_MAX_BYTES ? strlen(text) : EXPANDED_MAX_BYTES;
    const char *last = strrchr(text, ')');
    text_t out = {.arena = env->arena};
    for (const char *from = text; *from;) {
        bool is_reference = from[0] == '$' && from[1] == '(' && last && last > from;
        const char *part = from;
        size_t len = 1;
        if (is_reference) {
            err_t err = spend(env, LOOKUP_BYTES, why);
            if (err) return err;
            len = strcspn(from, ")") + 1;
            const char *value = get(env, arena_strndup(env->arena, from + 2, len - 3));
            from += len;
            if (value) {
                part = value;
                len = strlen(value);
            }
        } else {
            from += from[0] == '$' && from[1] == '$' ? 2 : 1;
        }
        if (out.len + len > len_max)
            return why_set(why, ERR_INVALID, "\"%.*s\" expands to more than %d bytes",
                           (int)utf8_cut(text, QUOTED_MAX_BYTES), text, EXPANDED_MAX_BYTES);
        text_addn(&out, part, len);
    }
    *ret_text = text_str(&out);
    return spend(env, out.len, why);
}

// ---- amounts ----------------------------------------------------------------------------------
static const char *amount_text(const Core__ResourceRequirements *r, bool of_limits,
                               const char *resource) {
    for (size_t i = 0; r && of_limits && i < r->n_limits; i++)
        if (streq(or_empty(r->limits[i]->key), resource) && r->limits[i]->value)
            return r->limits[i]->value->string;
    for (size_t i = 0; r && !of_limits && i < r->n_requests; i++)
        if (streq(or_empty(r->requests[i]->key), resource) && r->requests[i]->value)
            return r->requests[i]->value->string;
    return NULL;
}

int64_t resources_amount(const Core__ResourceRequirements *r, bool of_limits, const char *resource,
                         bool in_milli, int64_t fallback) {
    const char *text = amount_text(r, of_limits, resource);
    quantity_t q;
    if (!text || quantity_parse(text, &q)) return fallback;
    return in_milli ? quantity_milli(q) : quantity_value(q);
}

int64_t container_amount(const Core__Container *c, bool of_limits, const char *resource,
                         bool in_milli, int64_t fallback) {
    return resources_amount(c->resources, of_limits, resource, in_milli, fallback);
}

int64_t container_limit(const Core__Pod *pod, const Core__Container *c, const char *resource,
                        bool in_milli, int64_t fallback) {
    int64_t own = container_amount(c, true, resource, in_milli, 0);
    int64_t of_pod = resources_amount(pod_level_enforced(pod), true, resource, in_milli, 0);
    if (own <= 0 && of_pod > 0) return of_pod;
    return container_amount(c, true, resource, in_milli, fallback);
}

const char *pod_resource(const pod_scene_t *scene, const Core__ResourceFieldSelector *s,
                         const Core__Container *own, arena_t *arena) {
    const Core__PodSpec *spec = scene->pod->spec;
    const Core__Container *c = own;
    for (size_t i = 0; i < spec->n_containers && !is_empty(s->containername); i++)
        if (streq(or_empty(spec->containers[i]->name), s->containername)) c = spec->containers[i];
    for (size_t i = 0; i < spec->n_initcontainers && !is_empty(s->containername); i++)
        if (streq(or_empty(spec->initcontainers[i]->name), s->containername))
            c = spec->initcontainers[i];
    const char *path = or_empty(s->resource);
    const char *dot = strchr(path, '.');
    if (!c || !dot) return NULL;
    bool of_limits = has_prefix(path, "limits.");
    bool is_cpu = streq(dot + 1, "cpu"), is_memory = streq(dot + 1, "memory");
    // A container without a limit may use what the node offers to pods.
    int64_t memory = scene->args->memory_bytes - scene->args->reserved_memory_bytes;
    int64_t whole = !of_limits  ? 0
                    : is_cpu    ? scene->args->cpu_milli
                    : is_memory ? (memory > 0 ? memory : 0)
                                : 0;
    int64_t value = of_limits && (is_cpu || is_memory)
                        ? container_limit(scene->pod, c, dot + 1, is_cpu, whole)
                        : container_amount(c, of_limits, dot + 1, is_cpu, whole);
    quantity_t divisor = {.nano = 0};
    if (s->divisor && !is_empty(s->divisor->string) && quantity_parse(s->divisor->string, &divisor))
        return NULL;
    int64_t by = divisor.nano ? (is_cpu ? quantity_milli(divisor) : quantity_value(divisor))
                 : is_cpu     ? 1000
                              : 1;
    if (by < 1) by = 1;
    return arena_printf(arena, "%lld", (long long)(value / by + (value % by > 0)));
}

// ---- the downward API -------------------------------------------------------------------------
static const char *entries_text(arena_t *arena, Meta__ObjectMeta__LabelsEntry *const *at,
                                size_t len) {
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) {
        text_addf(&out, "%s%s=\"", out.len ? "\n" : "", or_empty(at[i]->key));
        for (const char *v = or_empty(at[i]->value); *v; v++) {
            if (*v >= '\a' && *v <= '\r') // as Go's strconv.Quote
                text_addf(&out, "\\%c", "abtnvfr"[*v - '\a']);
            else if ((unsigned char)*v < ' ' || *v == '\x7f')
                text_addf(&out, "\\x%02x", *v);
            else if (*v == '"' || *v == '\\')
                text_addf(&out, "\\%c", *v);
            else
                text_addc(&out, *v);
        }
        text_addc(&out, '"');
    }
    return text_str(&out);
}

// "metadata.labels['a/b']" -> "a/b"
static const char *subscript(arena_t *arena, const char *path, const char *prefix) {
    size_t len = strlen(prefix), all = strlen(path);
    if (!has_prefix(path, prefix) || all < len + 4 || !has_prefix(path + len, "['") ||
        !has_suffix(path, "']"))
        return NULL;
    return arena_strndup(arena, path + len + 2, all - len - 4);
}

static const char *join_ips(arena_t *arena, const char *first, const char *second) {
    return second ? arena_printf(arena, "%s,%s", or_empty(first), second) : or_empty(first);
}

const char *pod_field(const pod_scene_t *scene, const char *path, arena_t *arena) {
    const Core__Pod *pod = scene->pod;
    const Meta__ObjectMeta *meta = pod->metadata;
    if (streq(path, "metadata.name")) return or_empty(meta->name);
    if (streq(path, "metadata.namespace")) return or_empty(meta->namespace_);
    if (streq(path, "metadata.uid")) return or_empty(meta->uid);
    if (streq(path, "metadata.labels")) return entries_text(arena, meta->labels, meta->n_labels);
    if (streq(path, "metadata.annotations"))
        return entries_text(arena, (Meta__ObjectMeta__LabelsEntry *const *)meta->annotations,
                            meta->n_annotations);
    if (streq(path, "spec.nodeName")) return scene->node;
    if (streq(path, "spec.serviceAccountName")) return or_empty(pod->spec->serviceaccountname);
    if (streq(path, "status.hostIP")) return or_empty(scene->host_ip);
    if (streq(path, "status.podIP")) return or_empty(scene->pod_ip);
    if (streq(path, "status.hostIPs"))
        return join_ips(arena, scene->host_ip, scene->second_host_ip);
    if (streq(path, "status.podIPs")) return join_ips(arena, scene->pod_ip, scene->second_pod_ip);
    const char *label = subscript(arena, path, "metadata.labels"),
               *annotation = subscript(arena, path, "metadata.annotations");
    if (label) return or_empty(object_label(&pod->base, label));
    return annotation ? or_empty(object_annotation(&pod->base, annotation)) : NULL;
}

// ---- references -------------------------------------------------------------------------------
static const char *name_of(const Core__LocalObjectReference *ref) {
    return ref ? or_empty(ref->name) : "";
}

// A value of a secret may hold any bytes; an environment ends at a NUL.
static const char *bytes_text(arena_t *arena, ProtobufCBinaryData data) {
    return arena_strndup(arena, data.data ? (const char *)data.data : "", data.len);
}

static const char *data_text(arena_t *arena, const Core__ConfigMap__DataEntry *entry) {
    const char *value = or_empty(entry->value), *nul = strstr(value, NUL_ENCODED);
    return nul ? arena_strndup(arena, value, (size_t)(nul - value)) : value;
}

static err_t from_config_map(const pod_scene_t *scene, const Core__ConfigMapKeySelector *ref,
                             arena_t *arena, const char **ret_value, why_t *why) {
    const char *name = name_of(ref->localobjectreference);
    const Core__ConfigMap *map = scene->find(scene->find_arg, OBJECT_CONFIG_MAP, name);
    for (size_t i = 0; map && i < map->n_data; i++)
        if (streq(or_empty(map->data[i]->key), or_empty(ref->key))) {
            *ret_value = data_text(arena, map->data[i]);
            return ERR_OK;
        }
    if (ref->has_optional && ref->optional) return ERR_OK;
    const char *ns = or_empty(scene->pod->metadata->namespace_);
    return map ? why_set(why, ERR_INVALID, "couldn't find key %s in ConfigMap %s/%s",
                         or_empty(ref->key), ns, name)
               : why_set(why, ERR_INVALID, "configmap \"%s\" not found", name);
}

static err_t from_secret(const pod_scene_t *scene, const Core__SecretKeySelector *ref,
                         arena_t *arena, const char **ret_value, why_t *why) {
    const char *name = name_of(ref->localobjectreference);
    const Core__Secret *secret = scene->find(scene->find_arg, OBJECT_SECRET, name);
    for (size_t i = 0; secret && i < secret->n_data; i++)
        if (streq(or_empty(secret->data[i]->key), or_empty(ref->key))) {
            *ret_value = bytes_text(arena, secret->data[i]->value);
            return ERR_OK;
        }
    if (ref->has_optional && ref->optional) return ERR_OK;
    const char *ns = or_empty(scene->pod->metadata->namespace_);
    return secret ? why_set(why, ERR_INVALID, "couldn't find key %s in Secret %s/%s",
                            or_empty(ref->key), ns, name)
                  : why_set(why, ERR_INVALID, "secret \"%s\" not found", name);
}

static err_t add_source(const pod_scene_t *scene, const Core__EnvFromSource *from, env_t *env,
                        why_t *why) {
    const char *prefix = or_empty(from->prefix);
    err_t err = ERR_OK;
    if (from->configmapref) {
        const char *name = name_of(from->configmapref->localobjectreference);
        const Core__ConfigMap *map = scene->find(scene->find_arg, OBJECT_CONFIG_MAP, name);
        if (!map && !from->configmapref->optional)
            return why_set(why, ERR_INVALID, "configmap \"%s\" not found", name);
        for (size_t i = 0; map && !err && i < map->n_data; i++)
            err = put(env, arena_printf(env->arena, "%s%s", prefix, or_empty(map->data[i]->key)),
                      data_text(env->arena, map->data[i]), why);
    }
    if (from->secretref && !err) {
        const char *name = name_of(from->secretref->localobjectreference);
        const Core__Secret *secret = scene->find(scene->find_arg, OBJECT_SECRET, name);
        if (!secret && !from->secretref->optional)
            return why_set(why, ERR_INVALID, "secret \"%s\" not found", name);
        for (size_t i = 0; secret && !err && i < secret->n_data; i++)
            err = put(env, arena_printf(env->arena, "%s%s", prefix, or_empty(secret->data[i]->key)),
                      bytes_text(env->arena, secret->data[i]->value), why);
    }
    return err;
}

// An empty value counts as a missing key, as in Kubernetes.
static err_t from_file(const pod_scene_t *scene, const Core__Container *c, size_t index,
                       arena_t *arena, const char **ret_value, why_t *why) {
    const Core__FileKeySelector *ref = c->env[index]->valuefrom->filekeyref;
    const char *value = scene->find(scene->find_arg, OBJECT_FILE_VALUE,
                                    arena_printf(arena, "%s/%zu", c->name, index));
    if (!is_empty(value)) *ret_value = value;
    if (!is_empty(value) || ref->optional) return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "environment variable key \"%s\" not found in file \"%s\" of volume \"%s\"",
                   or_empty(ref->key), or_empty(ref->path), or_empty(ref->volumename));
}

static err_t value_of(const pod_scene_t *scene, const Core__Container *c, size_t index, env_t *env,
                      const char **ret_value, why_t *why) {
    const Core__EnvVar *var = c->env[index];
    const Core__EnvVarSource *from = var->valuefrom;
    *ret_value = NULL;
    if (!from) return env_expand(env, or_empty(var->value), ret_value, why);
    if (from->filekeyref) return from_file(scene, c, index, env->arena, ret_value, why);
    if (from->configmapkeyref)
        return from_config_map(scene, from->configmapkeyref, env->arena, ret_value, why);
    if (from->secretkeyref)
        return from_secret(scene, from->secretkeyref, env->arena, ret_value, why);
    if (from->fieldref)
        *ret_value = pod_field(scene, or_empty(from->fieldref->fieldpath), env->arena);
    if (from->resourcefieldref)
        *ret_value = pod_resource(scene, from->resourcefieldref, c, env->arena);
    return *ret_value
               ? ERR_OK
               : why_set(why, ERR_INVALID, "unsupported fieldPath of environment variable %s",
                         or_empty(var->name));
}

// ---- services ---------------------------------------------------------------------------------
// "my-web" -> "MY_WEB"
static const char *variable_name(arena_t *arena, const char *name) {
    char *out = arena_strdup(arena, name);
    for (char *p = out; *p; p++) *p = *p == '-' ? '_' : (char)toupper((unsigned char)*p);
    return out;
}

// For a port of protocol TCP: WEB_PORT_80_TCP=tcp://IP:80, …_PROTO, …_PORT, …_ADDR; as Docker's
// links were, and the first port's as WEB_PORT, too.
static err_t add_link(env_t *env, const char *prefix, const char *ip, const Core__ServicePort *p,
                      bool is_first, why_t *why) {
    const char *protocol = is_empty(p->protocol) ? "TCP" : p->protocol;
    char *lower = arena_strdup(env->arena, protocol);
    for (char *at = lower; *at; at++) *at = (char)tolower((unsigned char)*at);
    const char *number = arena_printf(env->arena, "%d", p->port);
    const char *url = arena_printf(env->arena, strchr(ip, ':') ? "%s://[%s]:%s" : "%s://%s:%s",
                                   lower, ip, number);
    const char *name = arena_printf(env->arena, "%s_PORT_%s_%s", prefix, number, protocol);
    const struct {
        const char *suffix, *value;
    } rows[] = {{"", url}, {"_PROTO", lower}, {"_PORT", number}, {"_ADDR", ip}};
    err_t err = is_first ? add(env, arena_printf(env->arena, "%s_PORT", prefix), url, why) : ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(rows) && !err; i++)
        err = add(env, arena_printf(env->arena, "%s%s", name, rows[i].suffix), rows[i].value, why);
    return err;
}

static bool has_variables(const Core__ServiceSpec *spec) {
    return spec && !is_empty(spec->clusterip) && !streq(spec->clusterip, "None") && spec->n_ports;
}

static Core__ServiceSpec *reduce_spec(arena_t *arena, const Core__ServiceSpec *whole) {
    Core__ServiceSpec *spec = msg_new(arena, &core__service_spec__descriptor);
    spec->clusterip = whole->clusterip;
    spec->ports = ARENA_ARRAY(arena, Core__ServicePort *, whole->n_ports);
    spec->n_ports = whole->n_ports;
    for (size_t i = 0; i < whole->n_ports; i++) {
        Core__ServicePort *port = spec->ports[i] = msg_new(arena, &core__service_port__descriptor);
        port->name = whole->ports[i]->name;
        port->protocol = whole->ports[i]->protocol;
        port->port = whole->ports[i]->port;
        port->has_port = true;
    }
    return spec;
}

blob_t *pod_env_reduce_services(const Api__ListReply *all) {
    enum { PORTS_MAX = ENV_MAX / 4 }; // each port has four variables, so pod_env fails with more
    arena_t arena CLEANUP(arena_done) = {0};
    Api__ListReply *list = msg_new(&arena, &api__list_reply__descriptor);
    list->items = ARENA_ARRAY(&arena, ProtobufCBinaryData, all->n_items + 1);
    for (size_t i = 0, ports = 0; i < all->n_items && ports <= PORTS_MAX; i++) {
        arena_t scratch CLEANUP(arena_done) = {0};
        const Core__Service *whole = msg_unpack_own(
            &scratch, &core__service__descriptor, (bytes_t){all->items[i].data, all->items[i].len});
        if (!whole || !whole->metadata) continue;
        Core__Service *service = msg_new(&scratch, &core__service__descriptor);
        object_meta(&scratch, &service->base)->name = whole->metadata->name;
        if (has_variables(whole->spec)) {
            service->spec = reduce_spec(&scratch, whole->spec);
            ports += service->spec->n_ports;
        } else if (!streq(or_empty(whole->metadata->name), "kubernetes")) {
            continue;
        }
        bytes_t packed = msg_pack(&arena, &service->base);
        list->items[list->n_items++] = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    }
    return msg_blob(&list->base);
}

static err_t add_service(env_t *env, const Core__Service *service, why_t *why) {
    const Core__ServiceSpec *spec = service->spec;
    if (!has_variables(spec)) return ERR_OK;
    const char *ip = spec->clusterip;
    arena_t *arena = env->arena;
    const char *prefix = variable_name(arena, or_empty(service->metadata->name));
    err_t err = add(env, arena_printf(arena, "%s_SERVICE_HOST", prefix), ip, why);
    if (!err)
        err = add(env, arena_printf(arena, "%s_SERVICE_PORT", prefix),
                  arena_printf(arena, "%d", spec->ports[0]->port), why);
    for (size_t i = 0; i < spec->n_ports && !err; i++)
        if (!is_empty(spec->ports[i]->name))
            err = add(env,
                      arena_printf(arena, "%s_SERVICE_PORT_%s", prefix,
                                   variable_name(arena, spec->ports[i]->name)),
                      arena_printf(arena, "%d", spec->ports[i]->port), why);
    for (size_t i = 0; i < spec->n_ports && !err; i++)
        err = add_link(env, prefix, ip, spec->ports[i], i == 0, why);
    return err;
}

// As the kubelet of Kubernetes: default/kubernetes always, those of the pod's namespace with
// enableServiceLinks; one of the namespace that is called kubernetes takes its place.
static err_t add_services(const pod_scene_t *scene, env_t *env, why_t *why) {
    const Api__ListReply *list =
        scene->find(scene->find_arg, OBJECT_SERVICES, or_empty(scene->pod->metadata->namespace_));
    const Core__Service *master = scene->find(scene->find_arg, OBJECT_MASTER, "kubernetes");
    err_t err = ERR_OK;
    for (size_t i = 0; list && i < list->n_items && !err; i++) {
        const Core__Service *one =
            msg_unpack_own(env->arena, &core__service__descriptor,
                           (bytes_t){list->items[i].data, list->items[i].len});
        if (!one || !one->metadata) continue;
        if (streq(or_empty(one->metadata->name), "kubernetes")) master = NULL;
        err = add_service(env, one, why);
    }
    return err || !master ? err : add_service(env, master, why);
}

err_t pod_env(const pod_scene_t *scene, const Core__Container *c, env_t *env, why_t *why) {
    err_t none = add_services(scene, env, why);
    if (none) return none;
    for (size_t i = 0; i < c->n_envfrom; i++) {
        err_t err = add_source(scene, c->envfrom[i], env, why);
        if (err) return err;
    }
    for (size_t i = 0; i < c->n_env; i++) {
        const char *value;
        err_t err = value_of(scene, c, i, env, &value, why);
        if (!err && value) err = put(env, or_empty(c->env[i]->name), value, why);
        if (err) return err;
    }
    return ERR_OK;
}
