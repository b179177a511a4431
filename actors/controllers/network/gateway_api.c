// gateway_api - the masters' part of the Gateway API: the class, a Service for each Gateway, the
// statuses, and the ConfigMap for the nodes. The nodes serve the traffic.
//
// The key ALL makes the plan, and notes what must be written. Each write has a key of its own, so
// that a refused one delays no other. Without the definitions no key is ever touched.
#include "actors/controllers/network/gateway_api_status.h"
#include "actors/controllers/nodes/nodelife_plan.h"
#include "actors/controllers/rows.h"
#include "actors/shared/routing/load_balancer.h"
#include "actors/shared/routing/port_list.h"
#include "runtime/api/custom.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/fill.h"
#include "runtime/client/records.h"
#include "runtime/crypto/server_pair.h"
#include "runtime/format/rfc3339.h"

#define ALL "all"
enum { WAIT_MS = 50, ROUTES_PER_REST_MS = 10 };

enum { SERVICES, SECRETS, CONFIGMAPS, NAMESPACES, NODES };
static const follow_t follows[] = {
    [SERVICES] = {"", "v1", "Service", {load_balancer_index}},
    [SECRETS] = {"", "v1", "Secret"},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    [NAMESPACES] = {"", "v1", "Namespace"},
    [NODES] = {"", "v1", "Node"},
    {0},
};

// An object that the last plan has asked for. It may be missing.
typedef struct {
    uint64_t pass;
    int64_t revision; // that `id` and `text` were read from
    char id[SERVER_PAIR_ID_BYTES];
    char *text; // owned; the problem of a Secret or a Service, or the certificates of a ConfigMap
    bool has_existed; // as the Service of a Gateway
} gateway_api_input_t;

typedef struct {
    map_t inputs; // "KIND KEY" -> gateway_api_input_t *, owned
    map_t taken;  // during a plan: "PORT NODE", and "PORT " for any node -> the node's name
    char *claims; // owned; the next plan gets them if the ConfigMap is missing
    uint64_t pass;
    bool is_defined;
} gateway_api_controller_t;

// The memory of a key. The write is dropped if its object has changed since the plan.
typedef struct {
    const kind_t *kind; // NULL: there is nothing to write
    write_verb_t verb;
    bool is_status;
    char *ns, *name, *json; // owned
    int64_t revision;
} gateway_api_write_t;

static const kind_t *find_kind(controller_t *c, gateway_api_kind_t which) {
    const kind_t *kind = scheme_by_plural(controller_scheme(c), gateway_api_names[which].group, "",
                                          gateway_api_names[which].plural);
    return kind ? kind_stored(kind) : NULL;
}

// ---- changes ------------------------------------------------------------------------------------

static const char *input_key(controller_t *c, const kind_t *kind, const char *key) {
    return arena_printf(controller_arena(c), "%s %s", kind->name, key);
}

static bool is_own_service(const record_t *r) {
    return r && (load_balancer_is_of_gateway(RECORD_AS(Core__Service, r)) ||
                 load_balancer_has_gateway_label(RECORD_AS(Core__Service, r)));
}

// Returns the ports of a ready node's finding, or "".
static const char *taken_ports(const record_t *r) {
    const Core__Node *node = r ? RECORD_AS(Core__Node, r) : NULL;
    if (!node || !nodelife_is_ready(node)) return "";
    return or_empty(port_list_of_finding(node, GATEWAY_API_PORT_TAKEN));
}

static bool is_read(const kind_t *kind, const record_t *r) {
    if (kind != &customresourcedefinition_kind) return gateway_api_reads(kind->group, kind->plural);
    CLEANUP(free_charp) char *name = str_dup(r->name);
    char *group = name;
    const char *plural = strsep(&group, ".");
    return gateway_api_reads(or_empty(group), plural);
}

static void on_any(void *arg, const kind_t *kind, const record_t *was, const record_t *is) {
    gateway_api_controller_t *self = controller_state(arg);
    const record_t *r = is ? is : was;
    if (kind == &customresourcedefinition_kind ? has_suffix(r->name, "." GATEWAY_API_GROUP)
                                               : streq(kind->group, GATEWAY_API_GROUP)) {
        self->is_defined = true;
        return controller_touch(arg, ALL);
    }
    if (self->is_defined && is_read(kind, r)) return controller_touch(arg, ALL);
    if (self->is_defined && kind == &node_kind && !streq(taken_ports(was), taken_ports(is)))
        controller_touch(arg, ALL);
    if (!self->is_defined || (kind != &service_kind && kind != &secret_kind &&
                              kind != &configmap_kind && kind != &namespace_kind))
        return;
    if (map_get(&self->inputs, input_key(arg, kind, r->key)) ||
        (kind == &service_kind && is_own_service(r)))
        controller_touch(arg, ALL);
}

static void on_kinds(controller_t *c) {
    if (((gateway_api_controller_t *)controller_state(c))->is_defined) controller_touch(c, ALL);
}

static void start(controller_t *c) { controller_follow_all(c, on_any, c); }

// ---- the view -----------------------------------------------------------------------------------

// Returns the object, or NULL. Its next change brings a new plan.
static const record_t *use(controller_t *c, size_t what, const char *key,
                           gateway_api_input_t **ret_input) {
    gateway_api_controller_t *self = controller_state(c);
    const char *full = input_key(c, controller_kind(c, what), key);
    gateway_api_input_t *input = map_get(&self->inputs, full);
    if (!input) map_put(&self->inputs, full, input = NEW(gateway_api_input_t));
    input->pass = self->pass;
    if (ret_input) *ret_input = input;
    const record_t *r = informer_get_key(controller_cache(c, what), key);
    input->has_existed |=
        what == SERVICES && r && load_balancer_is_of_gateway(RECORD_AS(Core__Service, r));
    return r;
}

static const void *use_object(controller_t *c, size_t what, const char *key) {
    const record_t *r = use(c, what, key, NULL);
    return r ? r->object : NULL;
}

static void forget_unused(gateway_api_controller_t *self) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->inputs, &at, &key, &value);) {
        gateway_api_input_t *input = value;
        if (input->pass == self->pass) continue;
        map_remove(&self->inputs, key);
        free(input->text);
        free(input);
    }
}

static const Core__Service *find_service(void *arg, const char *key) {
    return use_object(arg, SERVICES, key);
}

// A quota may refuse a Service for a moment after its deletion. Its Gateway must keep its hosts.
static const char *service_problem(void *arg, const char *key) {
    gateway_api_input_t *input;
    use(arg, SERVICES, key, &input);
    return input->has_existed ? NULL : input->text;
}

static const ProtobufCMessage *find_namespace(void *arg, const char *name) {
    return use_object(arg, NAMESPACES, name);
}

static const char *secret_problem(void *arg, const char *key) {
    gateway_api_input_t *input;
    const record_t *r = use(arg, SECRETS, key, &input);
    if (!r) return "it does not exist";
    if (input->revision == r->revision) return input->text;
    CLEANUP(text_done) text_t pem = TEXT_HEAP;
    why_t why;
    input->revision = r->revision;
    server_pair_id(RECORD_AS(Core__Secret, r), input->id);
    free(input->text);
    input->text =
        server_pair_from_secret(RECORD_AS(Core__Secret, r), &pem, &why) ? str_dup(why.text) : NULL;
    return input->text;
}

static const char *find_bundle(void *arg, const char *key) {
    gateway_api_input_t *input;
    const record_t *r = use(arg, CONFIGMAPS, key, &input);
    if (!r || input->revision == r->revision) return r ? input->text : NULL;
    const Core__ConfigMap *map = RECORD_AS(Core__ConfigMap, r);
    input->revision = r->revision;
    free(input->text);
    input->text = server_pair_bundle(or_empty(str_entry_find(map->data, map->n_data, "ca.crt")));
    return input->text;
}

static void read_taken_ports(controller_t *c, map_t *taken) {
    arena_t *arena = controller_arena(c);
    const records_t nodes = informer_all(controller_cache(c, NODES));
    for (size_t i = 0; i < nodes.len; i++)
        for (const char *at = taken_ports(nodes.at[i]); port_list_next(at);
             at = port_list_next(at)) {
            const long port = strtol(at, NULL, 10);
            char *name = (char *)nodes.at[i]->name;
            map_put(taken, arena_printf(arena, "%ld %s", port, name), name);
            const char *any = arena_printf(arena, "%ld ", port), *first = map_get(taken, any);
            if (!first || strcmp(name, first) < 0) map_put(taken, any, name);
        }
}

static const char *find_taken_port(void *arg, const char *node, int port) {
    const gateway_api_controller_t *self = controller_state(arg);
    return map_get(&self->taken, arena_printf(controller_arena(arg), "%d %s", port, node));
}

// A kind whose definition exists is not empty just because its objects have not arrived.
static bool read_lists(controller_t *c, gateway_api_view_t *view) {
    arena_t *arena = controller_arena(c);
    informer_t *definitions = controller_informer_of(c, &customresourcedefinition_kind);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++) {
        const char *name =
            arena_printf(arena, "%s.%s", gateway_api_names[k].plural, gateway_api_names[k].group);
        if (informer_is_synced(definitions) && !informer_get(definitions, "", name)) continue;
        informer_t *cache = find_kind(c, k) ? controller_informer_of(c, find_kind(c, k)) : NULL;
        if (!cache) return false; // on_kinds follows
        if (!informer_is_synced(cache)) {
            controller_touch_after(c, ALL, informer_is_refused(cache) ? 100 * WAIT_MS : WAIT_MS);
            return false;
        }
        records_t all = informer_all(cache);
        view->lists[k] = (gateway_api_list_t){.at = records_objects(arena, all), .len = all.len};
    }
    return true;
}

// ---- noting writes ------------------------------------------------------------------------------

static void forget(void *memory) {
    gateway_api_write_t *w = memory;
    free(w->ns);
    free(w->name);
    free(w->json);
    *w = (gateway_api_write_t){0};
}

// `json` NULL: there is nothing to write, and the result is NULL.
static gateway_api_write_t *note(controller_t *c, const kind_t *kind, write_verb_t verb,
                                 const char *ns, const char *name, const char *json) {
    const char *key = arena_printf(controller_arena(c), "%s:%s/%s", kind->name, ns, name);
    controller_forget(c, key);
    if (!json) return NULL;
    const record_t *r = informer_get(controller_informer_of(c, kind), ns, name);
    controller_touch(c, key);
    gateway_api_write_t *w = controller_memory(c, key);
    *w = (gateway_api_write_t){.kind = kind,
                               .verb = verb,
                               .ns = str_dup(ns),
                               .name = str_dup(name),
                               .json = str_dup(json),
                               .revision = r ? r->revision : 0};
    return w;
}

static void note_status_of(controller_t *c, const kind_t *kind, const char *ns, const char *name,
                           const char *patch) {
    gateway_api_write_t *w = note(c, kind, WRITE_PATCH, ns, name, patch);
    if (w) w->is_status = true;
}

static void note_status(controller_t *c, const gateway_api_object_t *object, const char *patch) {
    note_status_of(c, find_kind(c, object->kind), object->ns, object->name, patch);
}

// The finalizer must not keep an administrator from deleting the definition of classes.
static void note_classes(controller_t *c, const gateway_api_view_t *view,
                         const gateway_api_plan_t *plan, const char *now) {
    arena_t *arena = controller_arena(c);
    const record_t *definition =
        informer_get(controller_informer_of(c, &customresourcedefinition_kind), "",
                     "gatewayclasses." GATEWAY_API_GROUP);
    const bool may_hold =
        view->is_on && definition && !object_meta_read(definition->object)->deletiontimestamp;
    for (size_t i = 0; i < plan->classes.len; i++) {
        const gateway_api_result_t *class = &plan->classes.at[i];
        if (!note(c, find_kind(c, GATEWAY_API_CLASSES), WRITE_PATCH, "", class->object.name,
                  gateway_api_status_finalizer(arena, plan, &class->object, may_hold)))
            note_status(c, &class->object, gateway_api_status_of_class(arena, class, now));
    }
}

static void note_statuses(controller_t *c, const gateway_api_plan_t *plan, const char *now) {
    CLEANUP(arena_done) arena_t scratch = {0};
    for (size_t i = 0; i < plan->parents.len; i++)
        note_status(c, &plan->parents.at[i]->object,
                    gateway_api_status_of_parent(&scratch, plan->parents.at[i], now));
    for (size_t i = 0; i < plan->others.len; i++)
        note_status(c, &plan->others.at[i],
                    gateway_api_status_of_other(&scratch, &plan->others.at[i], now));
    for (size_t i = 0; i < plan->routes.len + plan->policies.len; i++) {
        const gateway_api_result_t *one = i < plan->routes.len
                                              ? &plan->routes.at[i]
                                              : &plan->policies.at[i - plan->routes.len]->result;
        arena_clear(&scratch);
        note_status(c, &one->object, gateway_api_status_of_links(&scratch, one, now));
    }
}

// On the nodes' addresses a refused Gateway has claims against others, so it needs its Service, to
// which quotas apply. With a range it only keeps the Service that it has, and so its address.
// A Service gets its mark only when it is as the Gateway wants it.
static void note_service(controller_t *c, const gateway_api_view_t *view,
                         const gateway_api_plan_t *plan, const gateway_api_parent_t *gateway,
                         const char *now) {
    arena_t *arena = controller_arena(c);
    const char *ns = gateway->object.ns, *name = gateway->service_name;
    const bool waits = !view->is_on || !gateway->ports_len || gateway->is_name_taken ||
                       (gateway->refusal.reason && view->has_pool) ||
                       object_meta_read(gateway->object.message)->deletiontimestamp;
    const char *json = waits ? NULL : gateway_api_status_service(arena, plan, gateway);
    if (waits || json)
        note(c, &service_kind, gateway->service ? WRITE_PATCH : WRITE_CREATE, ns, name, json);
    else
        note_status_of(c, &service_kind, ns, name, gateway_api_status_mark(arena, gateway, now));
}

// The garbage collector deletes the Service of a deleted Gateway.
static void note_services(controller_t *c, const gateway_api_view_t *view,
                          const gateway_api_plan_t *plan, const char *now) {
    CLEANUP(map_done) map_t own = {0};
    for (size_t i = 0; i < plan->parents.len; i++) {
        const gateway_api_parent_t *gateway = plan->parents.at[i];
        const Meta__ObjectMeta *meta = object_meta_read(gateway->object.message);
        if (gateway != gateway->gateway) continue;
        map_put(&own, or_empty(meta->uid), &own);
        note_service(c, view, plan, gateway, now);
    }
    const kind_t *kind = find_kind(c, GATEWAY_API_GATEWAYS);
    records_t all = controller_by(c, SERVICES, load_balancer_index, LOAD_BALANCER_INDEX_KEY);
    for (size_t i = 0; kind && i < all.len; i++) {
        const Meta__OwnerReference *owner = object_controller(all.at[i]->object);
        if (is_own_service(all.at[i]) && owner_is(owner, GATEWAY_API_GROUP, "Gateway") &&
            !map_get(&own, or_empty(owner->uid)) &&
            informer_get(controller_informer_of(c, kind), all.at[i]->namespace_,
                         or_empty(owner->name)))
            note(c, &service_kind, WRITE_DELETE, all.at[i]->namespace_, all.at[i]->name, "");
    }
}

static void note_class(controller_t *c, const gateway_api_view_t *view) {
    const kind_t *kind = find_kind(c, GATEWAY_API_CLASSES);
    if (!view->lists[GATEWAY_API_CLASSES].at) return;
    bool is_missing =
        view->is_on && !informer_get(controller_informer_of(c, kind), "", GATEWAY_API_CLASS);
    note(c, kind, WRITE_CREATE, "", GATEWAY_API_CLASS,
         is_missing ? "{\"spec\":{\"controllerName\":\"" GATEWAY_API_CONTROLLER "\"}}" : NULL);
}

static void publish(controller_t *c, node_t *data, const char *prefix, const char *name,
                    const char *value) {
    arena_t *arena = controller_arena(c);
    node_put(arena, data, arena_printf(arena, "%s%s", prefix, name), node_str(arena, value));
}

static node_t *wanted_data(controller_t *c, const gateway_api_view_t *view,
                           const gateway_api_plan_t *plan) {
    node_t *data = node_new(controller_arena(c), NODE_MAP);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        if (view->lists[k].at)
            publish(c, data, GATEWAY_API_VERSION, gateway_api_names[k].plural,
                    find_kind(c, k)->version);
    for (size_t i = 0; i < plan->parents.len; i++)
        if (plan->parents.at[i]->is_forbidden && plan->parents.at[i]->listeners)
            publish(c, data, GATEWAY_API_FORBIDDEN,
                    object_meta_read(plan->parents.at[i]->object.message)->uid, "true");
    publish(c, data, GATEWAY_API_CLAIMS, "",
            ((gateway_api_controller_t *)controller_state(c))->claims);
    for (size_t i = 0; i < plan->policies.len; i++)
        if (plan->policies.at[i]->pem)
            publish(c, data, GATEWAY_API_AUTHORITY,
                    object_meta_read(plan->policies.at[i]->result.object.message)->uid,
                    plan->policies.at[i]->pem);
    for (size_t i = 0; i < plan->listeners.len; i++)
        for (size_t k = 0; k < plan->listeners.at[i]->secrets_len; k++) {
            gateway_api_input_t *input;
            use(c, SECRETS, plan->listeners.at[i]->secret_keys[k], &input);
            publish(c, data, "", input->id, plan->listeners.at[i]->secret_keys[k]);
        }
    return data;
}

static void note_map(controller_t *c, const gateway_api_view_t *view,
                     const gateway_api_plan_t *plan) {
    arena_t *arena = controller_arena(c);
    const Core__ConfigMap *now = view->published;
    if (!plan->parents.len || !view->is_on) {
        note(c, &configmap_kind, WRITE_DELETE, GATEWAY_API_NAMESPACE, GATEWAY_API_MAP,
             now ? "" : NULL);
        return;
    }
    node_t *data = wanted_data(c, view, plan);
    bool is_same = now && now->n_data == node_len(data);
    for (size_t i = 0; is_same && i < now->n_data; i++)
        is_same = node_get(data, now->data[i]->key) &&
                  streq(node_get_str(data, now->data[i]->key), or_empty(now->data[i]->value));
    text_t json = {.arena = arena};
    node_write_json(data, &json);
    note(c, &configmap_kind, now ? WRITE_UPDATE : WRITE_CREATE, GATEWAY_API_NAMESPACE,
         GATEWAY_API_MAP, is_same ? NULL : json_printf(arena, "{'data':%s}", json.at));
}

static void sync_all(controller_t *c) {
    gateway_api_controller_t *self = controller_state(c);
    CLEANUP(arena_done) arena_t arena = {0};
    gateway_api_view_t view = {.find_service = find_service,
                               .find_namespace = find_namespace,
                               .secret_problem = secret_problem,
                               .find_bundle = find_bundle,
                               .service_problem = service_problem,
                               .find_taken_port = find_taken_port,
                               .arg = c};
    if (!read_lists(c, &view)) return;
    self->pass++;
    const network_settings_t settings = network_settings_of(
        use_object(c, CONFIGMAPS, NETWORK_SETTINGS_NAMESPACE "/" NETWORK_SETTINGS_NAME));
    view.published = use_object(c, CONFIGMAPS, GATEWAY_API_NAMESPACE "/" GATEWAY_API_MAP);
    view.claims = view.published ? NULL : self->claims;
    view.is_on = settings.has_ingress;
    view.has_pool = settings.pool.len;
    read_taken_ports(c, &self->taken);
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = gateway_api_plan(&arena, &view);
    map_done(&self->taken);
    free(self->claims);
    self->claims = str_dup(gateway_api_print_claims(&arena, &plan));
    note_class(c, &view);
    note_map(c, &view, &plan);
    char now[TIME_TEXT_MAX];
    rfc3339_print(actor_wall_ms(controller_actor(c)) / 1000, 0, 0, now);
    note_services(c, &view, &plan, now);
    note_classes(c, &view, &plan, now);
    note_statuses(c, &plan, now);
    forget_unused(self);
    controller_rest(c, CONTROLLER_REST_MS + (int64_t)plan.routes.len / ROUTES_PER_REST_MS);
}

// ---- writing ------------------------------------------------------------------------------------

static void write_object(controller_t *c, const gateway_api_write_t *w) {
    arena_t *arena = controller_arena(c);
    void *object = msg_new(arena, w->kind->type);
    why_t why;
    if (kind_is_custom(w->kind))
        ((Custom__Object *)object)->content = w->json;
    else if (json_read_msg(arena, w->kind->type, w->json, strlen(w->json), true, &object, &why))
        return; // a definition without a schema lets a label be no text
    Meta__ObjectMeta *meta = object_meta(arena, object);
    meta->namespace_ = *w->ns ? w->ns : NULL;
    meta->name = w->name;
    w->verb == WRITE_CREATE ? controller_create(c, w->kind, object)
                            : controller_update(c, w->kind, NULL, object);
}

static void sync(controller_t *c, const char *key) {
    if (streq(key, ALL)) return sync_all(c);
    const gateway_api_write_t *w = controller_memory(c, key);
    const record_t *r =
        w->kind ? informer_get(controller_informer_of(c, w->kind), w->ns, w->name) : NULL;
    if (!w->kind || w->revision != (r ? r->revision : 0)) return controller_forget(c, key);
    if (w->verb == WRITE_PATCH)
        controller_patch(c, w->kind, w->ns, w->name, w->is_status ? "status" : "", w->json,
                         w->revision);
    else if (w->verb == WRITE_DELETE && r)
        controller_delete(c, w->kind, w->ns, w->name, &(api_delete_options_t){.uid = r->uid});
    else
        write_object(c, w);
}

// Only the first refusal brings a new plan, because each plan repeats the write at once.
static void note_refusal(controller_t *c, const write_t *w, const char *why) {
    gateway_api_input_t *input;
    use(c, SERVICES, arena_printf(controller_arena(c), "%s/%s", w->namespace_, w->name), &input);
    if (input->text) return;
    input->text = str_dup(why);
    controller_touch(c, ALL);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    const gateway_api_write_t *noted = controller_memory(c, w->key);
    node_t *tree;
    why_t why;
    if (!failure) return controller_forget(c, w->key);
    if (w->kind != &service_kind || failure->err == ERR_CONFLICT || !noted->json ||
        node_parse_json(controller_arena(c), noted->json, strlen(noted->json), SIZE_MAX, &tree,
                        &why))
        return;
    if (failure->err == ERR_FORBIDDEN || failure->err == ERR_INVALID)
        note_refusal(c, w, failure->why);
    const kind_t *kind = find_kind(c, GATEWAY_API_GATEWAYS);
    const node_t *owner = gateway_api_first(node_get(tree, "metadata"), "ownerReferences");
    const record_t *gateway = informer_get(controller_informer_of(c, kind), w->namespace_,
                                           or_empty(node_get_str(owner, "name")));
    if (gateway)
        controller_event(c, kind, gateway->object, EVENT_WARNING, "AddressNotAssigned",
                         "Service %s cannot be written: %s", w->name, failure->why);
}

static void stop(controller_t *c) {
    gateway_api_controller_t *self = controller_state(c);
    self->pass++;
    forget_unused(self);
    map_done(&self->inputs);
    free(x_steal(&self->claims));
}

const controller_def_t gateway_api_controller = {
    .name = "gateway-api-controller",
    .state_size = sizeof(gateway_api_controller_t),
    .memory_size = sizeof(gateway_api_write_t),
    .forget = forget,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
    .on_kinds = on_kinds,
    .stop = stop,
};
