#include "actors/controllers/network/endpoints_plan.h"
#include "actors/controllers/common/metadata_merge.h"
#include "actors/controllers/common/owned.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/network/endpoints_abandoned.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/budget.h"
#include "runtime/base/canary.h"
#include "runtime/base/hash.h"
#include "runtime/base/str_list.h"

#define MANAGED_BY    "endpointslice.kubernetes.io/managed-by"
#define MANAGER       "endpointslice-controller.k8s.io"
#define SERVICE_NAME  "kubernetes.io/service-name"
#define HEADLESS      "service.kubernetes.io/headless"
#define OVER_CAPACITY "endpoints.kubernetes.io/over-capacity"

// The pods in which the service's ports have the same numbers.
typedef struct {
    const int32_t *numbers;       // for each port of the service; 0: these pods lack it
    struct backend *first, *last; // by name
} port_group_t;

// A pod that serves.
typedef struct backend {
    const Core__Pod *pod;
    const char *ip;
    const port_group_t *group;
    struct backend *next;                    // in its group
    bool is_ready, is_leaving, is_published; // published: ready as far as the service cares
    bool is_placed;                          // in a slice of the plan
    const char *served_zone;                 // by zone_hints.h; NULL: none
} backend_t;

typedef struct {
    const endpoints_view_t *view;
    arena_t *arena;
    endpoints_plan_t *plan;
    const char *family; // of the backends: "IPv4" or "IPv6"
    backend_t *backends;
    size_t backends_len;
    VEC(port_group_t *) groups;
    map_t by_uid;   // of the backends
    uint64_t names; // seed of slice names: the same for the same service
} planning_t;

// ---- who serves --------------------------------------------------------------------------------

bool service_selects(const Core__Service *service, const ProtobufCMessage *pod) {
    const Core__ServiceSpec *spec = service->spec;
    if (!spec || !spec->n_selector || streq(or_empty(spec->type), "ExternalName")) return false;
    return pod_matches_service(pod, spec);
}

// Finds the numbers of all named target ports with one pass over a pod's ports.
typedef struct {
    map_t by_name;     // -> one of `found` for each protocol
    int32_t *found;    // in the present pod; 0: none
    int32_t **of_port; // for each port of the service: its number, or a place in `found`
    size_t ports_len;
} target_ports_t;
enum { PROTOCOLS = 3 };

static size_t protocol_index(const char *protocol) {
    return streq(or_empty(protocol), "UDP") + 2 * (size_t)streq(or_empty(protocol), "SCTP");
}

static target_ports_t target_ports_of(arena_t *arena, const Core__ServiceSpec *spec) {
    target_ports_t t = {.by_name.borrows_keys = true,
                        .found = ARENA_ARRAY(arena, int32_t, PROTOCOLS * spec->n_ports + 1),
                        .of_port = ARENA_ARRAY(arena, int32_t *, spec->n_ports + 1),
                        .ports_len = spec->n_ports};
    for (size_t i = 0; i < spec->n_ports; i++) {
        Intstr__IntOrString *target = spec->ports[i]->targetport;
        if (!target || !target->type) {
            t.of_port[i] = target && target->intval ? &target->intval : &spec->ports[i]->port;
            continue;
        }
        int32_t *found = map_get(&t.by_name, or_empty(target->strval));
        if (!found) {
            found = t.found + PROTOCOLS * map_len(&t.by_name);
            map_put(&t.by_name, or_empty(target->strval), found);
        }
        t.of_port[i] = found + protocol_index(spec->ports[i]->protocol);
    }
    return t;
}

static void find_named_ports(target_ports_t *t, const Core__Container *container) {
    for (size_t i = 0; i < container->n_ports; i++) {
        const Core__ContainerPort *port = container->ports[i];
        int32_t *found = map_get(&t->by_name, or_empty(port->name));
        size_t protocol = protocol_index(port->protocol);
        if (found && !found[protocol]) found[protocol] = port->containerport;
    }
}

// Containers first, then sidecars. Other init containers have ended before the pod is ready.
static void find_named_in_pod(target_ports_t *t, const Core__PodSpec *spec) {
    if (!map_len(&t->by_name)) return;
    budget_spend(map_len(&t->by_name));
    memset(t->found, 0, PROTOCOLS * map_len(&t->by_name) * sizeof *t->found);
    for (size_t i = 0; i < spec->n_containers; i++) find_named_ports(t, spec->containers[i]);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (container_is_sidecar(spec->initcontainers[i]))
            find_named_ports(t, spec->initcontainers[i]);
}

// `by_hash` has the groups so far.
static void join_group(planning_t *p, imap_t *by_hash, backend_t *b, const int32_t *numbers) {
    size_t size = p->view->service->spec->n_ports * sizeof *numbers;
    uint64_t hash = hash_words(numbers, size);
    port_group_t *group;
    while ((group = imap_get(by_hash, hash)) && memcmp(group->numbers, numbers, size) != 0) hash++;
    if (group) {
        group->last->next = b;
    } else {
        group = ARENA_NEW(p->arena, port_group_t);
        *group = (port_group_t){.numbers = arena_dup(p->arena, numbers, size + sizeof *numbers),
                                .first = b};
        imap_put(by_hash, hash, group);
        vec_push(&p->groups, group);
    }
    group->last = b;
    b->group = group;
}

// Returns "" if the pod has no address of the family.
static const char *ip_of(const Core__Pod *pod, const char *family) {
    const Core__PodStatus *status = pod->status;
    bool wants_ipv6 = streq(family, "IPv6");
    for (size_t i = 0; status && i <= status->n_podips; i++) {
        const char *ip = or_empty(i ? status->podips[i - 1]->ip : status->podip);
        if (*ip && (strchr(ip, ':') != NULL) == wants_ipv6) return ip;
    }
    return "";
}

static bool is_backend(const Core__Service *service, const Core__Pod *pod) {
    return pod->spec && !pod_has_ended(pod) && service_selects(service, &pod->base);
}

// Pods in which a named port has different numbers need different slices.
endpoints_size_t endpoints_size_of(const endpoints_view_t *view) {
    endpoints_size_t size = {0};
    if (!view->service || !view->service->spec || !view->pods_len) return size;
    CLEANUP(arena_done) arena_t scratch = {0};
    target_ports_t targets = target_ports_of(&scratch, view->service->spec);
    size_t found_bytes = PROTOCOLS * map_len(&targets.by_name) * sizeof *targets.found;
    imap_t groups = {0}; // by the hash of their port numbers
    for (size_t i = 0; i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (!(*ip_of(pod, "IPv4") || *ip_of(pod, "IPv6")) || !is_backend(view->service, pod))
            continue;
        size.pods++;
        find_named_in_pod(&targets, pod->spec);
        imap_put(&groups, hash_words(targets.found, found_bytes), &groups);
    }
    size.slices = imap_len(&groups) + size.pods / SLICE_ENDPOINTS_MAX;
    imap_done(&groups);
    map_done(&targets.by_name);
    return size;
}

static void find_backends(planning_t *p) {
    const Core__Service *service = p->view->service;
    target_ports_t targets = target_ports_of(p->arena, service->spec);
    int32_t *numbers = ARENA_ARRAY(p->arena, int32_t, targets.ports_len + 1);
    imap_t by_hash = {0};
    vec_reset(&p->groups);
    map_done(&p->by_uid);
    p->by_uid = (map_t){.borrows_keys = true};
    p->backends_len = 0;
    p->backends = ARENA_ARRAY(p->arena, backend_t, p->view->pods_len + 1);
    for (size_t i = 0; i < p->view->pods_len; i++) {
        const Core__Pod *pod = p->view->pods[i];
        const char *ip = ip_of(pod, p->family);
        if (!*ip || !is_backend(service, pod)) continue;
        backend_t *b = &p->backends[p->backends_len++];
        *b = (backend_t){.pod = pod, .ip = ip};
        b->is_ready = pod_is_ready(pod);
        b->is_leaving = object_meta_read(&pod->base)->deletiontimestamp;
        b->is_published = service->spec->publishnotreadyaddresses ||
                          (b->is_ready && !b->is_leaving) ||
                          (CANARY(ENDPOINTS_KEEP_LEAVING) && b->is_leaving);
        find_named_in_pod(&targets, pod->spec);
        for (size_t k = 0; k < targets.ports_len; k++) numbers[k] = *targets.of_port[k];
        budget_spend(targets.ports_len);
        join_group(p, &by_hash, b, numbers);
        map_put(&p->by_uid, or_empty(object_meta_read(&pod->base)->uid), b);
    }
    imap_done(&by_hash);
    map_done(&targets.by_name);
}

bool endpoints_pods_alike(const Core__Pod *a, const Core__Pod *b) {
    const Meta__ObjectMeta *ma = object_meta_read(&a->base), *mb = object_meta_read(&b->base);
    if (!streq(ip_of(a, "IPv4"), ip_of(b, "IPv4")) || !streq(ip_of(a, "IPv6"), ip_of(b, "IPv6")) ||
        pod_is_ready(a) != pod_is_ready(b) || pod_has_ended(a) != pod_has_ended(b))
        return false;
    if (!ma->deletiontimestamp != !mb->deletiontimestamp ||
        !streq(or_empty(ma->uid), or_empty(mb->uid)))
        return false;
    if (!object_labels_equal(ma, mb)) return false;
    return streq(a->spec ? or_empty(a->spec->nodename) : "",
                 b->spec ? or_empty(b->spec->nodename) : "");
}

static Core__ObjectReference *reference_to(arena_t *arena, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    Core__ObjectReference *ref =
        MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
    ref->kind = "Pod";
    ref->namespace_ = meta->namespace_;
    ref->name = meta->name;
    ref->uid = meta->uid;
    return ref;
}

// The name under which the pod wants to be found behind a headless service.
static const char *hostname_of(const planning_t *p, const Core__Pod *pod) {
    bool asks =
        !is_empty(pod->spec->hostname) && streq(or_empty(pod->spec->subdomain), p->view->name);
    return asks ? pod->spec->hostname : NULL;
}

static void add_action(planning_t *p, endpoints_verb_t verb, const void *object) {
    p->plan->actions[p->plan->actions_len++] = (endpoints_action_t){verb, object};
}

// ---- Endpoints ---------------------------------------------------------------------------------

static Core__EndpointAddress *address_of(planning_t *p, const backend_t *b) {
    Core__EndpointAddress *a =
        MSG_NEW(p->arena, Core__EndpointAddress, core__endpoint_address__descriptor);
    a->ip = b->ip;
    a->hostname = hostname_of(p, b->pod);
    if (!is_empty(b->pod->spec->nodename)) a->nodename = b->pod->spec->nodename;
    a->targetref = reference_to(p->arena, b->pod);
    return a;
}

// A port of the service with one of its numbers.
typedef struct shared_port {
    const Core__ServicePort *port; // NULL: the service has none
    int32_t number;
    text_t groups;            // positions of those with this number, each followed by a space
    struct shared_port *next; // with the same groups
    size_t alike_len;         // in the first one of such a list: its length
} shared_port_t;
typedef VEC(shared_port_t *) shared_ports_t;

// Returns false if there are more than an object may hold.
static bool share_ports(planning_t *p, shared_ports_t *all) {
    const Core__ServiceSpec *spec = p->view->service->spec;
    imap_t known = {0}; // by the port's position and its number
    size_t ports_len = spec->n_ports ? spec->n_ports : 1, g = 0;
    for (; g < p->groups.len && all->len < ENDPOINTS_PORTS_MAX; g++)
        for (size_t i = 0; i < ports_len; i++) {
            int32_t number = spec->n_ports ? p->groups.at[g]->numbers[i] : 0;
            if (spec->n_ports && !number) continue;
            uint64_t key = (uint64_t)(i + 1) << 32 | (uint32_t)number;
            shared_port_t *shared = imap_get(&known, key);
            if (!shared) {
                shared = ARENA_NEW(p->arena, shared_port_t);
                *shared = (shared_port_t){.port = spec->n_ports ? spec->ports[i] : NULL,
                                          .number = number,
                                          .groups.arena = p->arena};
                imap_put(&known, key, shared);
                vec_push(all, shared);
            }
            text_addf(&shared->groups, "%zu ", g);
        }
    imap_done(&known);
    return g == p->groups.len;
}

// Links the ports that the same pods have.
static void link_alike(const shared_ports_t *all) {
    map_t later = {.borrows_keys = true};
    for (size_t i = all->len; i-- > 0;) {
        shared_port_t *shared = all->at[i];
        shared->next = map_put(&later, text_str(&shared->groups), shared);
        shared->alike_len = 1 + (shared->next ? shared->next->alike_len : 0);
        if (shared->next) shared->next->alike_len = 0;
    }
    map_done(&later);
}

static void add_port(planning_t *p, Core__EndpointSubset *s, const shared_port_t *shared) {
    if (!shared->port) return;
    Core__EndpointPort *port =
        MSG_NEW(p->arena, Core__EndpointPort, core__endpoint_port__descriptor);
    port->name = shared->port->name;
    port->has_port = true;
    port->port = shared->number;
    port->protocol = is_empty(shared->port->protocol) ? "TCP" : shared->port->protocol;
    port->appprotocol = shared->port->appprotocol;
    s->ports[s->n_ports++] = port;
}

static int by_ip(const void *a, const void *b) {
    const Core__EndpointAddress *x = *(Core__EndpointAddress *const *)a,
                                *y = *(Core__EndpointAddress *const *)b;
    return strcmp(x->ip, y->ip);
}

// Returns false if the object is full.
static bool add_addresses(planning_t *p, Core__EndpointSubset *s, const shared_port_t *like,
                          size_t *addresses) {
    VEC(Core__EndpointAddress *) lists[2] = {0}; // not ready, ready
    bool has_room = true;
    for (char *id = like->groups.at; *id && has_room; id++)
        for (const backend_t *b = p->groups.at[strtoul(id, &id, 10)]->first; b && has_room;
             b = b->next) {
            if (b->is_leaving && !b->is_published) continue;
            has_room = (*addresses)++ < ENDPOINTS_ADDRESSES_MAX;
            if (has_room) vec_push(&lists[b->is_published], address_of(p, b));
        }
    for (size_t i = 0; i < LENGTH_OF(lists); i++) {
        budget_sort(lists[i].at, lists[i].len, sizeof(void *), by_ip);
        *(i ? &s->n_addresses : &s->n_notreadyaddresses) = lists[i].len;
        *(i ? &s->addresses : &s->notreadyaddresses) =
            arena_dup(p->arena, lists[i].at, lists[i].len * sizeof(void *));
        vec_done(&lists[i]);
    }
    return has_room;
}

// Subsets: ports that the same pods have stand together. True: there were more addresses or ports
// than an object may hold.
static bool fill_subsets(planning_t *p, Core__Endpoints *e) {
    shared_ports_t ports = {0};
    bool has_all_ports = share_ports(p, &ports), has_room = true;
    link_alike(&ports);
    e->subsets = ARENA_ARRAY(p->arena, Core__EndpointSubset *, ports.len + 1);
    size_t addresses = 0;
    for (size_t i = 0; i < ports.len && has_room; i++) {
        if (!ports.at[i]->alike_len) continue; // it is in an earlier subset
        Core__EndpointSubset *s =
            MSG_NEW(p->arena, Core__EndpointSubset, core__endpoint_subset__descriptor);
        s->ports = ARENA_ARRAY(p->arena, Core__EndpointPort *, ports.at[i]->alike_len);
        for (const shared_port_t *one = ports.at[i]; one; one = one->next) add_port(p, s, one);
        has_room = add_addresses(p, s, ports.at[i], &addresses);
        if (s->n_addresses || s->n_notreadyaddresses) e->subsets[e->n_subsets++] = s;
    }
    vec_done(&ports);
    return !has_room || !has_all_ports;
}

static bool is_headless(const Core__Service *service) {
    return streq(or_empty(service->spec->clusterip), "None");
}

// Labels of the service go along; those that this controller sets stand above them.
static void label_object(planning_t *p, ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(&p->view->service->base);
    metadata_merge_labels(p->arena, obj, meta->labels, meta->n_labels);
    object_set_label(p->arena, obj, HEADLESS, is_headless(p->view->service) ? "" : NULL);
}

static Core__Endpoints *wanted_endpoints(planning_t *p) {
    const Meta__ObjectMeta *was = p->view->endpoints ? p->view->endpoints->metadata : NULL;
    Core__Endpoints *e = MSG_NEW(p->arena, Core__Endpoints, core__endpoints__descriptor);
    e->metadata = was ? msg_dup(p->arena, &was->base)
                      : MSG_NEW(p->arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    e->metadata->namespace_ = p->view->namespace_;
    e->metadata->name = p->view->name;
    e->metadata->n_labels = 0;
    label_object(p, &e->base);
    object_set_label(p->arena, &e->base, "endpoints.kubernetes.io/managed-by",
                     "endpoint-controller");
    bool cut = fill_subsets(p, e);
    object_set_annotation(p->arena, &e->base, OVER_CAPACITY, cut ? "truncated" : NULL);
    return e;
}

static void plan_endpoints(planning_t *p) {
    const Core__Endpoints *was = p->view->endpoints;
    Core__Endpoints *wanted = wanted_endpoints(p);
    if (!was)
        add_action(p, ENDPOINTS_CREATE, wanted);
    else if (!msg_equal(&was->base, &wanted->base))
        add_action(p, ENDPOINTS_UPDATE, wanted);
}

// ---- EndpointSlices ----------------------------------------------------------------------------

static const char *zone_of(const planning_t *p, const backend_t *b) {
    const char *node = b->pod->spec->nodename;
    return p->view->zone && !is_empty(node) ? p->view->zone(p->view->zone_arg, node) : NULL;
}

static void divide_among_zones(planning_t *p) {
    const char **zones = ARENA_ARRAY(p->arena, const char *, p->backends_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < p->backends_len; i++)
        if (p->backends[i].is_published) zones[len++] = zone_of(p, &p->backends[i]);
    if (!zone_hints_assign(p->arena, p->view->zones, zones, len)) return;
    for (size_t i = 0; i < p->backends_len; i++)
        if (p->backends[i].is_published) p->backends[i].served_zone = *zones++;
}

// Sets the endpoint's zone. Adds hints if the service prefers close endpoints. The annotation
// topology-mode takes precedence over the field trafficDistribution.
static void add_zone(planning_t *p, const backend_t *b, Discovery__Endpoint *e) {
    const Core__Service *service = p->view->service;
    const char *prefers =
        zone_hints_are_wanted(service) ? "" : or_empty(service->spec->trafficdistribution);
    e->zone = zone_of(p, b);
    bool by_node = e->nodename && streq(prefers, "PreferSameNode");
    bool by_zone =
        b->served_zone ||
        (e->zone && (by_node || streq(prefers, "PreferClose") || streq(prefers, "PreferSameZone")));
    if (!by_node && !by_zone) return;
    e->hints = MSG_NEW(p->arena, Discovery__EndpointHints, discovery__endpoint_hints__descriptor);
    if (by_zone) {
        Discovery__ForZone *zone =
            MSG_NEW(p->arena, Discovery__ForZone, discovery__for_zone__descriptor);
        zone->name = b->served_zone ? b->served_zone : e->zone;
        e->hints->forzones = arena_dup(p->arena, &zone, sizeof zone);
        e->hints->n_forzones = 1;
    }
    if (by_node) {
        Discovery__ForNode *node =
            MSG_NEW(p->arena, Discovery__ForNode, discovery__for_node__descriptor);
        node->name = e->nodename;
        e->hints->fornodes = arena_dup(p->arena, &node, sizeof node);
        e->hints->n_fornodes = 1;
    }
}

static Discovery__Endpoint *endpoint_of(planning_t *p, const backend_t *b) {
    Discovery__Endpoint *e =
        MSG_NEW(p->arena, Discovery__Endpoint, discovery__endpoint__descriptor);
    e->addresses = ARENA_NEW(p->arena, const char *);
    e->addresses[0] = b->ip;
    e->n_addresses = 1;
    Discovery__EndpointConditions *c = MSG_NEW(p->arena, Discovery__EndpointConditions,
                                               discovery__endpoint_conditions__descriptor);
    c->has_ready = c->has_serving = c->has_terminating = true;
    c->ready = b->is_published;
    c->serving = b->is_ready;
    c->terminating = b->is_leaving;
    e->conditions = c;
    e->hostname = hostname_of(p, b->pod);
    e->targetref = reference_to(p->arena, b->pod);
    if (!is_empty(b->pod->spec->nodename)) e->nodename = b->pod->spec->nodename;
    add_zone(p, b, e);
    return e;
}

static Discovery__EndpointPort **slice_ports(planning_t *p, const port_group_t *group,
                                             size_t *ret_len) {
    const Core__ServiceSpec *spec = p->view->service->spec;
    Discovery__EndpointPort **ports =
        ARENA_ARRAY(p->arena, Discovery__EndpointPort *, spec->n_ports + 1);
    *ret_len = 0;
    for (size_t i = 0; i < spec->n_ports; i++) {
        if (!group->numbers[i]) continue;
        Discovery__EndpointPort *port = ports[(*ret_len)++] =
            MSG_NEW(p->arena, Discovery__EndpointPort, discovery__endpoint_port__descriptor);
        port->name = or_empty(spec->ports[i]->name);
        port->protocol = is_empty(spec->ports[i]->protocol) ? "TCP" : spec->ports[i]->protocol;
        port->has_port = true;
        port->port = group->numbers[i];
        port->appprotocol = spec->ports[i]->appprotocol;
    }
    return ports;
}

// Numbers are compared first: they differ between groups, and they are cheap.
static bool has_ports(const Discovery__EndpointSlice *slice, Discovery__EndpointPort *const *ports,
                      size_t len) {
    if (slice->n_ports != len) return false;
    for (size_t i = 0; i < len; i++)
        if (slice->ports[i]->port != ports[i]->port) return false;
    for (size_t i = 0; i < len; i++)
        if (!msg_equal(&slice->ports[i]->base, &ports[i]->base)) return false;
    return true;
}

static bool name_is_free(const planning_t *p, const char *name) {
    for (size_t i = 0; i < p->view->slices_len; i++)
        if (streq(p->view->slices[i]->metadata->name, name)) return false;
    return true;
}

// Names come from the service's uid: a retry of a creation whose answer was lost takes the same.
static const char *slice_name(planning_t *p) {
    for (;;) {
        const char *name = generated_name(p->arena, p->view->name, &p->names);
        if (name_is_free(p, name)) return name;
    }
}

static Meta__OwnerReference **service_owner(planning_t *p) {
    Meta__OwnerReference *ref =
        MSG_NEW(p->arena, Meta__OwnerReference, meta__owner_reference__descriptor);
    ref->apiversion = "v1";
    ref->kind = "Service";
    ref->name = p->view->name;
    ref->uid = object_meta_read(&p->view->service->base)->uid;
    ref->has_controller = ref->controller = true;
    ref->has_blockownerdeletion = ref->blockownerdeletion = true;
    Meta__OwnerReference **list = ARENA_NEW(p->arena, Meta__OwnerReference *);
    list[0] = ref;
    return list;
}

// A slice that is to hold endpoints with these ports; `was` NULL: a new one.
static Discovery__EndpointSlice *slice_like(planning_t *p, const Discovery__EndpointSlice *was,
                                            Discovery__EndpointPort **ports, size_t ports_len) {
    Discovery__EndpointSlice *s =
        MSG_NEW(p->arena, Discovery__EndpointSlice, discovery__endpoint_slice__descriptor);
    s->metadata = was ? msg_dup(p->arena, &was->metadata->base)
                      : MSG_NEW(p->arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    s->metadata->namespace_ = p->view->namespace_;
    if (!was) {
        s->metadata->name = slice_name(p);
        s->metadata->generatename = arena_printf(p->arena, "%s-", p->view->name);
    }
    s->metadata->n_labels = 0;
    label_object(p, &s->base);
    object_set_label(p->arena, &s->base, SERVICE_NAME, p->view->name);
    object_set_label(p->arena, &s->base, MANAGED_BY, MANAGER);
    s->metadata->ownerreferences = service_owner(p);
    s->metadata->n_ownerreferences = 1;
    s->addresstype = p->family;
    s->ports = ports;
    s->n_ports = ports_len;
    s->endpoints = ARENA_ARRAY(p->arena, Discovery__Endpoint *, SLICE_ENDPOINTS_MAX);
    return s;
}

static backend_t *backend_in(planning_t *p, const Discovery__Endpoint *e,
                             const port_group_t *group) {
    backend_t *b = map_get(&p->by_uid, e->targetref ? or_empty(e->targetref->uid) : "");
    return b && !b->is_placed && b->group == group ? b : NULL;
}

static void put(planning_t *p, Discovery__EndpointSlice *slice, backend_t *b) {
    assert(slice->n_endpoints < SLICE_ENDPOINTS_MAX && !b->is_placed);
    b->is_placed = true;
    slice->endpoints[slice->n_endpoints++] = endpoint_of(p, b);
}

typedef struct {
    const Discovery__EndpointSlice *was;
    Discovery__EndpointSlice *wanted; // NULL: it goes
    bool is_used;                     // belongs to a group of the plan
} slice_plan_t;

// The empty slice of a service without pods. As in Kubernetes, the first pod fills it.
static bool is_placeholder(const Discovery__EndpointSlice *slice) {
    return !slice->n_ports && !slice->n_endpoints;
}

// All backends whose ports come to the same: those that are in a slice stay there, the others fill
// the room that is left, then new slices.
static void plan_group(planning_t *p, slice_plan_t *slices, size_t *len,
                       const port_group_t *group) {
    size_t ports_len;
    Discovery__EndpointPort **ports = slice_ports(p, group, &ports_len);
    for (size_t i = 0; i < *len; i++) {
        slice_plan_t *sp = &slices[i];
        if (sp->is_used || !(is_placeholder(sp->was) || has_ports(sp->was, ports, ports_len)))
            continue;
        sp->is_used = true;
        sp->wanted = slice_like(p, sp->was, ports, ports_len);
        for (size_t j = 0;
             j < sp->was->n_endpoints && sp->wanted->n_endpoints < SLICE_ENDPOINTS_MAX; j++) {
            backend_t *b = backend_in(p, sp->was->endpoints[j], group);
            if (b) put(p, sp->wanted, b);
        }
    }
    size_t at = 0;
    for (backend_t *b = group->first; b; b = b->next) {
        if (b->is_placed) continue;
        while (at < *len && (!slices[at].wanted || slices[at].wanted->ports != ports ||
                             slices[at].wanted->n_endpoints == SLICE_ENDPOINTS_MAX))
            at++;
        if (at == *len)
            slices[(*len)++] = (slice_plan_t){NULL, slice_like(p, NULL, ports, ports_len), true};
        put(p, slices[at].wanted, b);
    }
}

static void plan_slices(planning_t *p) {
    const endpoints_view_t *v = p->view;
    slice_plan_t *slices = ARENA_ARRAY(p->arena, slice_plan_t, v->slices_len + p->backends_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < v->slices_len; i++)
        if (streq(or_empty(v->slices[i]->addresstype), p->family)) slices[len++].was = v->slices[i];
    for (size_t i = 0; i < p->groups.len; i++) plan_group(p, slices, &len, p->groups.at[i]);
    if (!p->backends_len) { // one empty slice stays, so that a service always has one
        if (len)
            slices[0].wanted = slice_like(p, slices[0].was, NULL, 0);
        else
            slices[len++] = (slice_plan_t){NULL, slice_like(p, NULL, NULL, 0), true};
    }
    for (size_t i = 0; i < len; i++) {
        const slice_plan_t *sp = &slices[i];
        bool is_empty_one = sp->wanted && !sp->wanted->n_endpoints && p->backends_len;
        if (!sp->was)
            add_action(p, ENDPOINTS_CREATE, sp->wanted);
        else if (!sp->wanted || is_empty_one)
            add_action(p, ENDPOINTS_DELETE, sp->was);
        else if (!msg_equal(&sp->was->base, &sp->wanted->base))
            add_action(p, ENDPOINTS_UPDATE, sp->wanted);
    }
}

// ---- the whole ---------------------------------------------------------------------------------

static void remove_all(planning_t *p) {
    if (p->view->endpoints) add_action(p, ENDPOINTS_DELETE, p->view->endpoints);
    for (size_t i = 0; i < p->view->slices_len; i++)
        add_action(p, ENDPOINTS_DELETE, p->view->slices[i]);
}

void endpoints_plan(const endpoints_view_t *view, arena_t *arena, endpoints_plan_t *ret_plan) {
    assert(view->name && view->namespace_);
    *ret_plan = (endpoints_plan_t){0};
    ret_plan->actions =
        ARENA_ARRAY(arena, endpoints_action_t, view->slices_len + 2 * view->pods_len + 3);
    planning_t p = {.view = view, .arena = arena, .plan = ret_plan};
    if (!view->service) {
        remove_all(&p);
        return;
    }
    const Meta__ObjectMeta *meta = object_meta_read(&view->service->base);
    const Core__ServiceSpec *spec = view->service->spec;
    if (service_is_abandoned(view->service)) return endpoints_plan_abandoned(view, arena, ret_plan);
    const char *ipv4 = "IPv4", **families = spec->n_ipfamilies ? spec->ipfamilies : &ipv4;
    size_t families_len = spec->n_ipfamilies > 1 ? 2 : 1;
    for (size_t i = 0; i < families_len; i++) {
        p.family = families[i];
        p.names =
            hash_fnv64a(or_empty(meta->uid), strlen(or_empty(meta->uid))) + streq(p.family, "IPv6");
        find_backends(&p);
        if (i == 0) plan_endpoints(&p); // Endpoints have only the first family
        if (view->zones.len) divide_among_zones(&p);
        plan_slices(&p);
    }
    vec_done(&p.groups);
    map_done(&p.by_uid);
    for (size_t i = 0; i < view->slices_len; i++)
        if (!str_list_has(families, families_len, or_empty(view->slices[i]->addresstype)))
            add_action(&p, ENDPOINTS_DELETE, view->slices[i]);
}

static void print_subsets(const Core__Endpoints *e, text_t *out) {
    for (size_t i = 0; i < e->n_subsets; i++) {
        const Core__EndpointSubset *s = e->subsets[i];
        for (size_t j = 0; j < s->n_addresses; j++) text_addf(out, " %s", s->addresses[j]->ip);
        for (size_t j = 0; j < s->n_notreadyaddresses; j++)
            text_addf(out, " (%s)", s->notreadyaddresses[j]->ip);
        for (size_t j = 0; j < s->n_ports; j++) text_addf(out, " :%d", s->ports[j]->port);
    }
}

static void print_slice(const Discovery__EndpointSlice *s, text_t *out) {
    for (size_t i = 0; i < s->n_endpoints; i++) {
        const Discovery__EndpointConditions *c = s->endpoints[i]->conditions;
        text_addf(out, " %s%s%s%s", s->endpoints[i]->addresses[0], c->ready ? "+ready" : "",
                  c->serving ? "+serving" : "", c->terminating ? "+terminating" : "");
    }
    for (size_t i = 0; i < s->n_ports; i++) text_addf(out, " :%d", s->ports[i]->port);
}

void endpoints_plan_print(const endpoints_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {"create", "update", "delete"};
    if (!plan->actions_len) text_add(out, "nothing to do\n");
    for (size_t i = 0; i < plan->actions_len; i++) {
        const endpoints_action_t *a = &plan->actions[i];
        bool is_slice = a->object->descriptor == &discovery__endpoint_slice__descriptor;
        text_addf(out, "%s %s", verbs[a->verb], is_slice ? "slice" : "endpoints");
        if (a->verb != ENDPOINTS_DELETE && is_slice)
            print_slice((const Discovery__EndpointSlice *)a->object, out);
        else if (a->verb != ENDPOINTS_DELETE)
            print_subsets((const Core__Endpoints *)a->object, out);
        text_add(out, "\n");
    }
}
