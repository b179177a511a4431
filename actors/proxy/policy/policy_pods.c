#include "actors/proxy/policy/policy_pods.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/hash.h"

enum { ITEMS_PER_STEP = 8, PORT_KEY_BYTES = 160 };

typedef struct address_link {
    const policy_address_t *address;
    const struct address_link *next;
    size_t len; // of the list from here on
} address_link_t;

static uint64_t list_key(const char *key, const char *value) {
    return hash_words_more(hash_words(key, strlen(key)), value, strlen(value));
}

static void add_to_list(policy_pods_t *pods, uint64_t key, const policy_address_t *address) {
    address_link_t *link = ARENA_NEW(pods->scratch, address_link_t);
    link->address = address;
    link->next = imap_put(&pods->lists, key, link);
    link->len = link->next ? link->next->len + 1 : 1;
}

// Of several pods with one address, the one that has it comes first.
static int compare_addresses(const void *left, const void *right) {
    const policy_address_t *a = left, *b = right;
    int order = strcmp(a->text, b->text);
    if (order) return order;
    if (a->is_local != b->is_local) return a->is_local ? -1 : 1;
    return policy_pod_is_newer(b->pod, a->pod) - policy_pod_is_newer(a->pod, b->pod);
}

static void add_addresses(policy_pods_t *pods, const Core__Pod *pod, arena_t *texts) {
    const char *namespace_name = or_empty(object_meta_read(&pod->base)->namespace_);
    ip_t ips[2];
    size_t len = policy_covers_pod(pod) ? policy_pod_addresses(pod, ips) : 0;
    for (size_t i = 0; i < len; i++)
        pods->all[pods->all_len++] =
            (policy_address_t){.text = ip_print(texts, ips[i]),
                               .family = ips[i].family,
                               .pod = pod,
                               .namespace_name = namespace_name,
                               .namespace_ = map_get(&pods->namespaces, namespace_name),
                               .is_local = streq(or_empty(pod->spec->nodename), pods->world->node)};
}

static void print_port_key(const policy_address_t *address, const char *name, const char *protocol,
                           char key[static PORT_KEY_BYTES]) {
    snprintf(key, PORT_KEY_BYTES, "%s %s %s", address->text, is_empty(protocol) ? "TCP" : protocol,
             name);
}

// The first port with a name counts.
static void index_container(policy_pods_t *pods, const policy_address_t *address,
                            const Core__Container *container) {
    for (size_t i = 0; i < container->n_ports; i++) {
        Core__ContainerPort *port = container->ports[i];
        char key[PORT_KEY_BYTES];
        if (is_empty(port->name)) continue;
        print_port_key(address, port->name, port->protocol, key);
        if (!map_get(&pods->named_ports, key)) map_put(&pods->named_ports, key, port);
    }
}

static void index_ports(policy_pods_t *pods, policy_address_t *address) {
    const Core__PodSpec *spec = address->pod->spec;
    size_t items = 0;
    for (size_t i = 0; i < spec->n_containers; i++) items += 1 + spec->containers[i]->n_ports;
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        items += 1 + spec->initcontainers[i]->n_ports;
    address->has_indexed_ports = items > 2 * (size_t)ITEMS_PER_STEP;
    if (!address->has_indexed_ports) return;
    for (size_t i = 0; i < spec->n_containers; i++)
        index_container(pods, address, spec->containers[i]);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (container_is_sidecar(spec->initcontainers[i]))
            index_container(pods, address, spec->initcontainers[i]);
}

int policy_pods_port(const policy_pods_t *pods, const policy_address_t *address, const char *name,
                     const char *protocol) {
    if (!address->has_indexed_ports) return policy_pod_port(address->pod, name, protocol);
    char key[PORT_KEY_BYTES];
    print_port_key(address, name, protocol, key);
    const Core__ContainerPort *port = map_get(&pods->named_ports, key);
    return port ? port->containerport : 0;
}

static void index_address(policy_pods_t *pods, policy_address_t *address) {
    index_ports(pods, address);
    const Meta__ObjectMeta *meta = object_meta_read(&address->pod->base);
    pods->has_family[address->family] = true;
    if (address->is_local) vec_push(&pods->local, address);
    add_to_list(pods, list_key("", address->namespace_name), address);
    for (size_t i = 0; i < meta->n_labels; i++)
        add_to_list(pods,
                    list_key(or_empty(meta->labels[i]->key), or_empty(meta->labels[i]->value)),
                    address);
}

void policy_pods_init(policy_pods_t *pods, const policy_world_t *world, arena_t *texts,
                      arena_t *scratch) {
    *pods = (policy_pods_t){.world = world,
                            .scratch = scratch,
                            .all = ARENA_ARRAY(scratch, policy_address_t, 2 * world->pods_len + 1),
                            .namespaces = {.borrows_keys = true}};
    for (size_t i = 0; i < world->namespaces_len; i++)
        map_put(&pods->namespaces, or_empty(object_meta_read(&world->namespaces[i]->base)->name),
                (void *)&world->namespaces[i]);
    for (size_t i = 0; i < world->pods_len; i++) add_addresses(pods, world->pods[i], texts);
    qsort(pods->all, pods->all_len, sizeof *pods->all, compare_addresses);
    size_t kept = 0;
    for (size_t i = 0; i < pods->all_len; i++) {
        if (kept && streq(pods->all[kept - 1].text, pods->all[i].text)) continue;
        pods->all[kept] = pods->all[i];
        index_address(pods, &pods->all[kept++]);
    }
    pods->all_len = kept;
}

void policy_pods_done(policy_pods_t *pods) {
    vec_done(&pods->local);
    map_done(&pods->namespaces);
    imap_done(&pods->lists);
    map_done(&pods->named_ports);
}

// ---- selecting ----------------------------------------------------------------------------------
typedef struct {
    bool is_narrowed; // false: every address is a candidate
    const address_link_t *list;
} candidates_t;

static void narrow(const policy_pods_t *pods, uint64_t key, candidates_t *candidates) {
    const address_link_t *list = imap_get(&pods->lists, key);
    if (!candidates->is_narrowed || !list ||
        (candidates->list && list->len < candidates->list->len))
        *candidates = (candidates_t){true, list};
}

// Returns for each namespace of the world whether the selector matches it. The caller frees that.
static bool *match_namespaces(const policy_pods_t *pods, const Meta__LabelSelector *message) {
    const selector_t *selector = policy_selector(pods->scratch, message);
    bool *matches = mem_new((pods->world->namespaces_len + 1) * sizeof *matches);
    for (size_t i = 0; i < pods->world->namespaces_len; i++)
        matches[i] = selector_matches(selector, &pods->world->namespaces[i]->base);
    return matches;
}

size_t policy_pods_selector_steps(const Meta__LabelSelector *selector) {
    size_t items = selector ? selector->n_matchlabels + selector->n_matchexpressions : 0;
    for (size_t i = 0; selector && i < selector->n_matchexpressions; i++)
        items += selector->matchexpressions[i]->n_values;
    return 1 + items / ITEMS_PER_STEP;
}

size_t policy_pods_select(const policy_pods_t *pods, const char *namespace_name,
                          const Networking__NetworkPolicyPeer *peer, policy_addresses_t *out) {
    const Meta__LabelSelector *labels = peer->podselector;
    const selector_t *selector = policy_selector(pods->scratch, labels);
    bool *matches =
        peer->namespaceselector ? match_namespaces(pods, peer->namespaceselector) : NULL;
    candidates_t candidates = {0};
    if (!matches) narrow(pods, list_key("", namespace_name), &candidates);
    for (size_t i = 0; labels && i < labels->n_matchlabels; i++)
        narrow(pods,
               list_key(or_empty(labels->matchlabels[i]->key),
                        or_empty(labels->matchlabels[i]->value)),
               &candidates);
    const address_link_t *link = candidates.list;
    size_t pod_steps = policy_pods_selector_steps(labels);
    size_t steps =
        matches ? pods->world->namespaces_len * policy_pods_selector_steps(peer->namespaceselector)
                : 0;
    for (size_t i = 0; candidates.is_narrowed ? link != NULL : i < pods->all_len; i++) {
        const policy_address_t *address = link ? link->address : &pods->all[i];
        bool is_in_namespace =
            matches ? address->namespace_ && matches[address->namespace_ - pods->world->namespaces]
                    : streq(address->namespace_name, namespace_name);
        if (is_in_namespace && selector_matches(selector, &address->pod->base))
            vec_push(out, address);
        if (link) link = link->next;
        steps += is_in_namespace ? pod_steps : 1;
    }
    free(matches);
    return steps;
}
