#include "cli/dev/dev_topology.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/format/json_writer.h"

enum {
    NODES_DEFAULT = 3,
    NODES_OF_USUAL_RANGE = 256, // 10.244.0.0/16 in parts of /24
    NODES_PER_THREAD = 500,
    NODE_THREADS_MAX = 4,
    HOSTS_PER_SUBNET = 250,
};

static err_t complete_machines(dev_shape_t *shape, why_t *why) {
    if (shape->nodes == DEV_UNSET)
        shape->nodes = shape->masters > NODES_DEFAULT ? shape->masters : NODES_DEFAULT;
    if (!shape->has_controllers)
        return why_set(why, ERR_USAGE, "--containers needs the controllers");
    if (shape->nodes > SITE_MACHINES_MAX || shape->masters < 1 || shape->masters > shape->nodes)
        return why_set(why, ERR_USAGE,
                       "with --containers there are 1 to %d nodes, and at least one of them is a "
                       "master",
                       SITE_MACHINES_MAX);
    return ERR_OK;
}

err_t dev_shape_complete(dev_shape_t *shape, why_t *why) {
    if (shape->has_containers && complete_machines(shape, why)) return ERR_USAGE;
    if (shape->nodes == DEV_UNSET) shape->nodes = shape->has_controllers ? NODES_DEFAULT : 0;
    if (shape->masters < 1 || shape->masters > DEV_MASTERS_MAX)
        return why_set(why, ERR_USAGE, "--masters must be 1 to %d", DEV_MASTERS_MAX);
    if (shape->nodes > DEV_NODES_MAX)
        return why_set(why, ERR_USAGE, "--nodes must be at most %d", DEV_NODES_MAX);
    if (shape->nodes && !shape->has_controllers)
        return why_set(why, ERR_USAGE,
                       "nodes need the controllers, which give them their pod ranges");
    return ERR_OK;
}

// Without controllers no namespace gets the default account that this plugin asks for.
const char *dev_shape_apiserver_lines(const dev_shape_t *shape) {
    return shape->has_controllers ? NULL : "disabledAdmissionPlugins: [ServiceAccount]\n";
}

// Adds a link to each master.
static void print_links(text_t *out, int masters) {
    for (int m = 1; m <= masters; m++)
        text_addf(out, "  - {peer: master-%d, endpoint: \"ipc://${run}/parts/master-%d.sock\"}\n",
                  m, m);
}

// The log's files are small, because they may lie in memory.
static void print_store(text_t *out, const char *name, int number, int masters) {
    text_addf(out,
              "  - name: disk\n    actors:\n"
              "    - {role: disk, name: %s, set: {dataDir: \"${data}/%s/store\", member: %s,\n"
              "       cluster: " DEV_CLUSTER_WORD ", segmentSize: 1Mi, reserve: 1Mi}}\n",
              name, name, name);
    text_addf(out,
              "  - name: store\n    actors:\n"
              "    - {role: store, name: %s, set: {dataDir: \"${data}/%s/store\", member: %s,\n"
              "       startsFirstElection: %s, members: [master-1",
              name, name, name, number == 1 && masters > 1 ? "true" : "false");
    for (int m = 2; m <= masters; m++) text_addf(out, ", master-%d", m);
    text_add(out, "]}}\n");
}

static void print_control(text_t *out, const char *name, const dev_shape_t *shape) {
    text_addf(out,
              "  - name: control\n    actors:\n"
              "    - {role: informers, name: %s}\n"
              "    - {role: controllers, name: %s, set: {pkiDir: \"${data}/pki\", apiOnly: %s%s}}\n"
              "    - {role: chaos, name: %s}\n",
              name, name, shape->has_controllers ? "false" : "true",
              shape->nodes > NODES_OF_USUAL_RANGE ? ", podRange: 10.128.0.0/11" : "", name);
    if (shape->has_controllers) text_addf(out, "    - {role: scheduler, name: %s}\n", name);
}

static void print_master(text_t *out, int number, const dev_shape_t *shape, int listener_fd) {
    char name[32];
    snprintf(name, sizeof name, "master-%d", number);
    text_addf(out, "- name: %s\n  host: %s\n  dispatchers:\n", name, name);
    print_store(out, name, number, (int)shape->masters);
    text_addf(out,
              "  - name: api\n    actors:\n"
              "    - {role: apiserver, name: %s, set: {pkiDir: \"${data}/pki\",\n"
              "       undeletePeriod: 0s, restartsWhenCutOff: %s}}\n",
              name, shape->masters > 1 ? "true" : "false");
    print_control(out, name, shape);
    text_addf(out,
              "  - name: gateway\n    actors:\n"
              "    - {role: gateway, name: %s, set: {pkiDir: \"${data}/pki\", listenerFD: %d}}\n",
              name, listener_fd);
    // Commands that are given troupe.sock also use troupe-*.sock.
    text_addf(out,
              "  listen:\n"
              "  - {endpoint: \"ipc://${run}/parts/%s.sock\", principal: part}\n"
              "  - {endpoint: \"ipc://${run}/troupe%s%s.sock\", principal: admin}\n",
              name, number > 1 ? "-" : "", number > 1 ? name : "");
    if (shape->masters == 1) return;
    text_add(out, "  mesh:\n");
    print_links(out, (int)shape->masters);
}

// The addresses are of 198.18.0.0/15, which is reserved for tests (RFC 2544).
static void print_node(text_t *out, int index, const dev_node_t *real) {
    text_add(out, "    - {role: kubelet, name: ");
    if (real)
        json_addf(out, "'%s'", real->name);
    else
        text_addf(out, "node-%d", index + 1);
    text_addf(out, ", set: {nodeIP: 198.18.%d.%d, simulated: true, simulatedTask: 200ms",
              index / HOSTS_PER_SUBNET, 1 + index % HOSTS_PER_SUBNET);
    if (real && real->cpu_milli > 0) text_addf(out, ", cpuMilli: %lld", (long long)real->cpu_milli);
    if (real && real->memory_bytes > 0)
        text_addf(out, ", memory: %lld", (long long)real->memory_bytes);
    if (real && real->pods > 0) text_addf(out, ", maxPods: %lld", (long long)real->pods);
    text_add(out, "}}\n");
}

static void print_nodes(text_t *out, int nodes, const dev_node_t *real, int masters) {
    int threads = 1 + (nodes - 1) / NODES_PER_THREAD;
    if (threads > NODE_THREADS_MAX) threads = NODE_THREADS_MAX;
    text_add(out, "- name: nodes\n  host: nodes\n  dispatchers:\n");
    for (int thread = 0; thread < threads; thread++) {
        text_addf(out, "  - name: nodes-%d\n    actors:\n", thread + 1);
        for (int i = thread; i < nodes; i += threads) print_node(out, i, real ? &real[i] : NULL);
    }
    text_add(out, "  connect:\n");
    print_links(out, masters);
}

void dev_topology_print(text_t *out, const dev_shape_t *shape, int listener_fd) {
    text_add(out, "kind: Topology\nprocesses:\n");
    for (int m = 1; m <= shape->masters; m++) print_master(out, m, shape, listener_fd);
    if (shape->nodes) print_nodes(out, (int)shape->nodes, shape->real_nodes, (int)shape->masters);
}
