// ingress - the masters' part of the built-in ingress: the IngressClass, the list of usable
// certificates, warnings, and the status of each Ingress. The nodes serve the traffic.
//
// The key ALL stands for what concerns all Ingresses. Each status has the key of its Ingress, so
// that a refused write delays no other.
#include "actors/controllers/network/ingress_status.h"
#include "actors/controllers/rows.h"
#include "actors/shared/routing/ingress_follow.h"
#include "actors/shared/routing/ingress_plan.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/budget.h"
#include "runtime/base/hash.h"
#include "runtime/client/records.h"
#include "runtime/crypto/server_pair.h"
#include "runtime/format/json_writer.h"

#define ALL "all"
enum {
    WARN_AGAIN_MS = 30 * 60 * 1000, // events expire after an hour
    CHECKS_MAX = 100,               // Secrets of one namespace that one pass parses
    CHECK_STEPS = 100 * 1000,       // budget.h; the library's work is not counted otherwise
};

enum { INGRESSES, CLASSES, SERVICES, SECRETS, CONFIGMAPS, NODES };
static const follow_t follows[] = {
    [INGRESSES] = {"networking.k8s.io", "v1", "Ingress", {index_by_namespace}},
    [CLASSES] = {"networking.k8s.io", "v1", "IngressClass"},
    [SERVICES] = {"", "v1", "Service", {load_balancer_index}},
    [SECRETS] = {"", "v1", "Secret"},
    [CONFIGMAPS] = {"", "v1", "ConfigMap"},
    [NODES] = {"", "v1", "Node"},
    {0},
};

typedef struct {
    int64_t revision;
    uint64_t pass; // the last one in which an Ingress named the Secret
    char id[SERVER_PAIR_ID_BYTES];
    char *problem; // owned; NULL: usable
} checked_secret_t;

typedef struct {
    map_t secrets; // key -> checked_secret_t *, owned
    uint64_t pass;
    map_t checks;  // namespace -> size_t, in the arena; of the present pass
    map_t listed;  // key -> id in the stored list, borrowed; filled by a pass that needs it
    imap_t warned; // hashes of the warnings of the last pass
    int64_t warned_ms;
    bool are_statuses_stale;
} ingress_controller_t;

// ---- changes ------------------------------------------------------------------------------------

static void touch_all(controller_t *c) {
    ((ingress_controller_t *)controller_state(c))->are_statuses_stale = true;
    controller_touch(c, ALL);
}

static void on_ingress(void *arg, const record_t *was, const record_t *is) {
    controller_touch_record(arg, is ? is : was);
    controller_touch(arg, ALL);
}

static void on_class(void *arg, const record_t *was, const record_t *is) { touch_all(arg); }

static void on_named(void *arg, const record_t *was, const record_t *is) {
    if (controller_by(arg, INGRESSES, index_by_namespace, (is ? is : was)->namespace_).len)
        controller_touch(arg, ALL);
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    on_named(arg, was, is);
    if (streq((is ? is : was)->key, LOAD_BALANCER_OF_INGRESS)) touch_all(arg);
    if (ingress_follow_is_port_owner(was) != ingress_follow_is_port_owner(is)) touch_all(arg);
}

static void on_configmap(void *arg, const record_t *was, const record_t *is) {
    const char *key = (is ? is : was)->key;
    if (streq(key, NETWORK_SETTINGS_NAMESPACE "/" NETWORK_SETTINGS_NAME)) touch_all(arg);
    if (streq(key, INGRESS_CERTIFICATES_NAMESPACE "/" INGRESS_CERTIFICATES_NAME))
        controller_touch(arg, ALL);
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    if (!informer_len(controller_cache(arg, INGRESSES))) return;
    if (!was || !is ||
        !ingress_status_is_same_node(RECORD_AS(Core__Node, was), RECORD_AS(Core__Node, is)))
        touch_all(arg);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, INGRESSES), on_ingress, c);
    informer_subscribe(controller_cache(c, CLASSES), on_class, c);
    informer_subscribe(controller_cache(c, SERVICES), on_service, c);
    informer_subscribe(controller_cache(c, SECRETS), on_named, c);
    informer_subscribe(controller_cache(c, CONFIGMAPS), on_configmap, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
}

// ---- the view -----------------------------------------------------------------------------------

static network_settings_t settings_of(controller_t *c) {
    const record_t *r = informer_get(controller_cache(c, CONFIGMAPS), NETWORK_SETTINGS_NAMESPACE,
                                     NETWORK_SETTINGS_NAME);
    return network_settings_of(r ? RECORD_AS(Core__ConfigMap, r) : NULL);
}

static bool is_on(controller_t *c) { return settings_of(c).has_ingress; }

static const Core__Service *find_service(void *arg, const char *key) {
    const record_t *r = informer_get_key(controller_cache(arg, SERVICES), key);
    return r ? RECORD_AS(Core__Service, r) : NULL;
}

static size_t secret_bytes(void *arg, const char *key) {
    const record_t *r = informer_get_key(controller_cache(arg, SECRETS), key);
    const Core__Secret *secret = r ? RECORD_AS(Core__Secret, r) : NULL;
    size_t bytes = secret != NULL;
    for (size_t i = 0; secret && i < secret->n_data; i++)
        if (has_prefix(or_empty(secret->data[i]->key), "tls.")) bytes += secret->data[i]->value.len;
    return bytes < SERVER_PAIR_MAX_BYTES ? bytes : SERVER_PAIR_MAX_BYTES;
}

static bool take_check(controller_t *c, const char *ns) {
    ingress_controller_t *self = controller_state(c);
    size_t *count = map_get(&self->checks, ns);
    if (!count) map_put(&self->checks, ns, count = ARENA_NEW(controller_arena(c), size_t));
    return ++*count <= CHECKS_MAX;
}

// Until a later pass checks the Secret, the list stays as it is for it.
static const char *postpone_check(controller_t *c, const char *key, checked_secret_t *checked) {
    ingress_controller_t *self = controller_state(c);
    const record_t *r = informer_get(controller_cache(c, CONFIGMAPS),
                                     INGRESS_CERTIFICATES_NAMESPACE, INGRESS_CERTIFICATES_NAME);
    const Core__ConfigMap *list =
        r && !map_len(&self->listed) ? RECORD_AS(Core__ConfigMap, r) : NULL;
    for (size_t i = 0; list && i < list->n_data; i++)
        map_put(&self->listed, or_empty(list->data[i]->value),
                (void *)or_empty(list->data[i]->key));
    const char *id = map_get(&self->listed, key);
    controller_touch(c, ALL);
    if (id) snprintf(checked->id, sizeof checked->id, "%s", id);
    return id ? NULL : "";
}

static const char *secret_problem(void *arg, const char *key) {
    ingress_controller_t *self = controller_state(arg);
    const record_t *r = informer_get_key(controller_cache(arg, SECRETS), key);
    if (!r) return "it does not exist";
    checked_secret_t *checked = map_get(&self->secrets, key);
    if (!checked) map_put(&self->secrets, key, checked = NEW(checked_secret_t));
    checked->pass = self->pass;
    if (checked->revision == r->revision) return checked->problem;
    if (!take_check(arg, r->namespace_)) return postpone_check(arg, key, checked);
    budget_spend(CHECK_STEPS);
    text_t pem CLEANUP(text_done) = TEXT_HEAP;
    why_t why;
    checked->revision = r->revision;
    server_pair_id(RECORD_AS(Core__Secret, r), checked->id);
    free(checked->problem);
    checked->problem =
        server_pair_from_secret(RECORD_AS(Core__Secret, r), &pem, &why) ? str_dup(why.text) : NULL;
    return checked->problem;
}

static void forget_unnamed_secrets(ingress_controller_t *self) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->secrets, &at, &key, &value);) {
        checked_secret_t *checked = value;
        if (checked->pass == self->pass) continue;
        map_remove(&self->secrets, key);
        free(checked->problem);
        free(checked);
    }
}

static const record_t *port_owner(controller_t *c) {
    return ingress_follow_port_owner(
        controller_by(c, SERVICES, load_balancer_index, LOAD_BALANCER_INDEX_KEY));
}

static Networking__IngressStatus *wanted_status(controller_t *c) {
    arena_t *arena = controller_arena(c);
    if (port_owner(c)) return ingress_status_of(arena, NULL, 0);
    const Core__Service *holder = find_service(c, LOAD_BALANCER_OF_INGRESS);
    if (holder && *load_balancer_announcer(holder))
        return ingress_status_at(arena, or_empty(holder->spec->loadbalancerip));
    records_t all = informer_all(controller_cache(c, NODES));
    return ingress_status_of(arena, records_objects(arena, all), all.len);
}

// ---- the class, the address and the list of certificates ----------------------------------------

static void sync_class(controller_t *c) {
    arena_t *arena = controller_arena(c);
    const record_t *now = informer_get(controller_cache(c, CLASSES), "", INGRESS_CLASS);
    if (now && !is_on(c) && ingress_class_is_own(RECORD_AS(Networking__IngressClass, now)) &&
        !object_meta_read(now->object)->deletiontimestamp)
        controller_delete(c, &ingressclass_kind, "", INGRESS_CLASS, NULL);
    if (now || !is_on(c)) return;
    Networking__IngressClass *class =
        MSG_NEW(arena, Networking__IngressClass, networking__ingress_class__descriptor);
    object_meta(arena, &class->base)->name = INGRESS_CLASS;
    class->spec =
        MSG_NEW(arena, Networking__IngressClassSpec, networking__ingress_class_spec__descriptor);
    class->spec->controller = INGRESS_CONTROLLER;
    controller_create(c, &ingressclass_kind, &class->base);
}

// The load balancer moves the address between the nodes. The label keeps the proxies from writing
// rules for the Service, so the packets reach HAProxy.
static void sync_address(controller_t *c) {
    arena_t *arena = controller_arena(c);
    const ip_t ip = settings_of(c).ingress.address;
    const char *address = is_on(c) ? ip_print(arena, ip) : "";
    const Core__Service *now = find_service(c, LOAD_BALANCER_OF_INGRESS);
    if (now && !streq(or_empty(now->spec->loadbalancerip), address) &&
        streq(or_empty(now->spec->loadbalancerclass), LOAD_BALANCER_CLASS))
        controller_delete(c, &service_kind, now->metadata->namespace_, now->metadata->name, NULL);
    if (now || !*address) return;
    const char *json =
        json_printf(arena,
                    "{'metadata':{'namespace':'kube-system','name':'" LOAD_BALANCER_OF_INGRESS_NAME
                    "',"
                    "'labels':{'service.kubernetes.io/service-proxy-name':'troupe-ingress'}},"
                    "'spec':{'type':'LoadBalancer','loadBalancerClass':'" LOAD_BALANCER_CLASS "',"
                    "'loadBalancerIP':'%s','allocateLoadBalancerNodePorts':false,"
                    "'ports':[{'name':'http','port':80},{'name':'https','port':443}]}}",
                    address);
    void *service;
    why_t why;
    err_t err = json_read_msg(arena, service_kind.type, json, strlen(json), true, &service, &why);
    assert(!err);
    controller_create(c, &service_kind, service);
}

static Core__ConfigMap *wanted_list(controller_t *c, const ingress_plan_t *plan) {
    const ingress_controller_t *self = controller_state(c);
    arena_t *arena = controller_arena(c);
    Core__ConfigMap *list = MSG_NEW(arena, Core__ConfigMap, core__config_map__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &list->base);
    meta->namespace_ = INGRESS_CERTIFICATES_NAMESPACE;
    meta->name = INGRESS_CERTIFICATES_NAME;
    map_t keys CLEANUP(map_done) = {0}; // by id
    for (size_t i = 0; i < plan->certificates.len; i++) {
        const char *key = plan->certificates.at[i].secret_key;
        const checked_secret_t *checked = map_get(&self->secrets, key);
        map_put(&keys, checked->id, arena_strdup(arena, key));
    }
    const char **ids = map_sorted_keys(&keys);
    list->data = ARENA_ARRAY(arena, Core__ConfigMap__DataEntry *, map_len(&keys));
    for (size_t i = 0; i < map_len(&keys); i++) {
        Core__ConfigMap__DataEntry *entry =
            MSG_NEW(arena, Core__ConfigMap__DataEntry, core__config_map__data_entry__descriptor);
        entry->key = arena_strdup(arena, ids[i]);
        entry->value = map_get(&keys, ids[i]);
        list->data[list->n_data++] = entry;
    }
    free(ids);
    return list;
}

static void sync_list(controller_t *c, const ingress_plan_t *plan) {
    Core__ConfigMap *wanted = wanted_list(c, plan);
    const record_t *now = informer_get(controller_cache(c, CONFIGMAPS),
                                       INGRESS_CERTIFICATES_NAMESPACE, INGRESS_CERTIFICATES_NAME);
    if (!now && wanted->n_data) controller_create(c, &configmap_kind, &wanted->base);
    if (!now) return;
    if (!wanted->n_data)
        controller_delete(c, &configmap_kind, now->namespace_, now->name, NULL);
    else if (!REPEATED_EQUAL(RECORD_AS(Core__ConfigMap, now), wanted, data))
        controller_update(c, &configmap_kind, NULL, &wanted->base);
}

// ---- warnings -----------------------------------------------------------------------------------

static void add_port_warnings(controller_t *c, ingress_plan_t *plan) {
    const record_t *owner = port_owner(c);
    if (!owner) return;
    const char *message =
        arena_printf(controller_arena(c),
                     "no Ingress is served while service %s has port 80 or 443 of the nodes; "
                     "change its port, or give "
                     "each service an address with `troupe config set loadBalancer=RANGE`",
                     owner->key);
    for (size_t i = 0; i < plan->served.len; i++)
        vec_push(&plan->warnings, ((ingress_warning_t){plan->served.at[i], "PortTaken", message}));
}

// A controller may serve a class without an IngressClass. It then writes the status.
static void add_class_warnings(const ingress_view_t *view, arena_t *arena, ingress_plan_t *plan) {
    for (size_t i = 0; i < view->ingresses_len; i++) {
        const Networking__Ingress *ingress = view->ingresses[i];
        if (!ingress_class_is_missing(view->classes, ingress) ||
            ingress_status_hash(ingress->status) != ingress_status_hash(NULL))
            continue;
        const char *message = arena_printf(arena,
                                           "no IngressClass is called %.100s; install its "
                                           "controller, or set ingressClassName: " INGRESS_CLASS,
                                           ingress_class_name(ingress));
        vec_push(&plan->warnings, ((ingress_warning_t){ingress, "NotServed", message}));
    }
}

static void report_warnings(controller_t *c, const ingress_plan_t *plan) {
    ingress_controller_t *self = controller_state(c);
    int64_t now_ms = actor_now_ms(controller_actor(c));
    if (now_ms - self->warned_ms >= WARN_AGAIN_MS) imap_done(&self->warned);
    if (!imap_len(&self->warned)) self->warned_ms = now_ms;
    imap_t warned = {0};
    for (size_t i = 0; i < plan->warnings.len; i++) {
        const ingress_warning_t *w = &plan->warnings.at[i];
        const char *uid = or_empty(object_meta_read(&w->ingress->base)->uid);
        uint64_t hash =
            hash_fnv64a_more(hash_fnv64a(uid, strlen(uid)), w->message, strlen(w->message));
        imap_put(&warned, hash, self);
        if (!imap_get(&self->warned, hash))
            controller_event(c, &ingress_kind, &w->ingress->base, EVENT_WARNING, w->reason, "%s",
                             w->message);
    }
    imap_done(&self->warned);
    self->warned = warned;
    if (plan->warnings.len)
        controller_touch_after(c, ALL, self->warned_ms + WARN_AGAIN_MS - now_ms);
}

static void sync_all(controller_t *c) {
    ingress_controller_t *self = controller_state(c);
    ingress_view_t view = ingress_follow_view(controller_arena(c), controller_cache(c, INGRESSES),
                                              controller_cache(c, CLASSES));
    view.find_service = find_service;
    view.secret_problem = secret_problem;
    view.secret_bytes = secret_bytes;
    view.arg = c;
    if (!is_on(c)) view.ingresses_len = 0;
    self->pass++;
    ingress_plan_t plan CLEANUP(ingress_plan_done) = ingress_plan(controller_arena(c), &view);
    map_done(&self->checks);
    map_done(&self->listed);
    forget_unnamed_secrets(self);
    sync_class(c);
    sync_address(c);
    sync_list(c, &plan);
    add_port_warnings(c, &plan);
    add_class_warnings(&view, controller_arena(c), &plan);
    report_warnings(c, &plan);
    records_t all = informer_all(controller_cache(c, INGRESSES));
    for (size_t i = 0; self->are_statuses_stale && i < all.len; i++)
        controller_touch_record(c, all.at[i]);
    self->are_statuses_stale = false;
}

// ---- the status ---------------------------------------------------------------------------------

// Another controller may write the same addresses. So a status is removed only from an Ingress that
// this controller has served, and only while it is unchanged.
typedef struct {
    uint64_t status_hash; // 0: not served
} ingress_memory_t;

static void sync_status(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const record_t *r = informer_get_key(controller_cache(c, INGRESSES), key);
    if (!r) return controller_forget(c, key);
    const Networking__Ingress *ingress = RECORD_AS(Networking__Ingress, r);
    ingress_memory_t *memory = controller_memory(c, key);
    uint64_t now = ingress_status_hash(ingress->status);
    if (is_on(c) && ingress_class_serves(
                        ingress_follow_classes(arena, controller_cache(c, CLASSES)), ingress)) {
        const Networking__IngressStatus *wanted = wanted_status(c);
        memory->status_hash = ingress_status_hash(wanted);
        if (now != memory->status_hash)
            controller_write_status(c, INGRESSES, r->object, &wanted->base);
    } else if (now == memory->status_hash && now != ingress_status_hash(NULL)) {
        controller_write_status(c, INGRESSES, r->object, &ingress_status_of(arena, NULL, 0)->base);
        if (is_on(c))
            controller_event(c, &ingress_kind, r->object, EVENT_WARNING, "NotServed",
                             "Troupe leaves this Ingress to another controller; to undo that, set "
                             "ingressClassName: " INGRESS_CLASS);
    } else {
        controller_forget(c, key);
    }
}

static void sync(controller_t *c, const char *key) {
    streq(key, ALL) ? sync_all(c) : sync_status(c, key);
}

static void stop(controller_t *c) {
    ingress_controller_t *self = controller_state(c);
    self->pass++;
    forget_unnamed_secrets(self);
    map_done(&self->secrets);
    imap_done(&self->warned);
}

const controller_def_t ingress_controller = {
    .name = "ingress-controller",
    .rest_ms = CONTROLLER_REST_MS,
    .state_size = sizeof(ingress_controller_t),
    .memory_size = sizeof(ingress_memory_t),
    .follows = follows,
    .start = start,
    .sync = sync,
    .stop = stop,
};
