#include "actors/proxy/ingress/haproxy_servers.h"
#include "runtime/api/kinds.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/format/ip.h"
#include "runtime/format/number.h"

enum { HTTPS_PORT = 443 };
enum { SERVER_ID_MAX = (1 << 20) - 1 }; // HAProxy multiplies an id by 4096

// HAProxy needs 4 KiB for a server.
const share_limit_t haproxy_servers_limit = {.what = "endpoints of the backends of Ingresses",
                                             .max = 50000};

// ---- from endpoints -----------------------------------------------------------------------------

typedef struct {
    const char *suffix, *arguments;
} haproxy_protocol_t;

// Few servers take a WebSocket over HTTP/2, so it must not reuse such a connection.
static haproxy_protocol_t protocol_of(const ingress_upstream_t *backend, int pod_port) {
    if (backend->authority && backend->protocol == INGRESS_PROTOCOL_TCP)
        return (haproxy_protocol_t){"-tls", " ssl"};
    if (backend->authority) return (haproxy_protocol_t){"-tls", " ssl alpn h2,http/1.1 ws h1"};
    if (backend->protocol == INGRESS_PROTOCOL_H2C) return (haproxy_protocol_t){"-h2c", " proto h2"};
    if (backend->protocol == INGRESS_PROTOCOL_TLS ||
        (backend->protocol == INGRESS_PROTOCOL_BY_PORT && pod_port % 1000 == HTTPS_PORT))
        return (haproxy_protocol_t){"-tls", " ssl verify none alpn h2,http/1.1 ws h1"};
    return (haproxy_protocol_t){"", ""};
}

// HAProxy makes a TLS context for each server with TLS, and adds all authorities to it. Returns
// the time and memory for that, in servers without TLS.
static size_t tls_cost_of(const ingress_upstream_t *backend, int pod_port) {
    enum { CONTEXT_COST = 4, AUTHORITIES_PER_COST = 8 };
    if (!streq(protocol_of(backend, pod_port).suffix, "-tls")) return 0;
    return CONTEXT_COST + backend->authority_len / AUTHORITIES_PER_COST;
}

// A service with a selector has each pod in the slices of both families.
static bool is_used(const ingress_upstream_t *backend, const Discovery__EndpointSlice *slice) {
    const Core__ServiceSpec *spec = backend->service->spec;
    return slice->n_endpoints && (!spec->n_selector || !spec->n_ipfamilies ||
                                  streq(spec->ipfamilies[0], or_empty(slice->addresstype)));
}

// Returns 0 if the slice has nothing for this backend.
static int target_port(const ingress_upstream_t *backend, const Discovery__EndpointSlice *slice) {
    if (!is_used(backend, slice)) return 0;
    for (size_t i = 0; i < slice->n_ports; i++)
        if (streq(or_empty(slice->ports[i]->name), or_empty(backend->port->name)) &&
            slice->ports[i]->port > 0 && slice->ports[i]->port <= UINT16_MAX)
            return slice->ports[i]->port;
    return 0;
}

static bool gets_traffic(const Discovery__EndpointConditions *c, bool wants_terminating) {
    if (wants_terminating) return c && c->serving && c->terminating;
    return !c || !c->has_ready || c->ready;
}

static void add_slice(arena_t *arena, haproxy_servers_t *servers, const ingress_upstream_t *backend,
                      const Discovery__EndpointSlice *slice, bool wants_terminating) {
    int port = target_port(backend, slice);
    haproxy_protocol_t protocol = protocol_of(backend, port);
    if (backend->authority)
        protocol.arguments =
            arena_printf(arena, "%s verify required ca-file %s sni str(%s) verifyhost %s",
                         protocol.arguments, backend->authority_path, backend->server_name,
                         backend->server_name);
    for (size_t i = 0; port && i < slice->n_endpoints; i++) {
        const Discovery__Endpoint *endpoint = slice->endpoints[i];
        ip_t ip = ip_parse(endpoint->n_addresses ? endpoint->addresses[0] : NULL);
        if (!ip.family || !gets_traffic(endpoint->conditions, wants_terminating)) continue;
        const char *address = arena_printf(arena, "%s:%d", ip_print(arena, ip), port);
        // Servers that are added at run time keep no idle connections unless they are told to.
        vec_push(servers, ((haproxy_server_t){
                              backend->name, arena_printf(arena, "%s%s", address, protocol.suffix),
                              arena_printf(arena, "%s%s pool-max-conn -1 pool-purge-delay 5s",
                                           address, protocol.arguments),
                              tls_cost_of(backend, port)}));
    }
}

static int server_order(const void *a, const void *b) {
    return strcmp(((const haproxy_server_t *)a)->name, ((const haproxy_server_t *)b)->name);
}

bool haproxy_servers_have_affinity(const ingress_upstream_t *backend) {
    return backend->port && streq(or_empty(backend->service->spec->sessionaffinity), "ClientIP");
}

// HAProxy hashes a client to a server's id. Ids that follow from the names are the same on all
// nodes and after a reload. If two names give one id, HAProxy chooses the second.
static void add_ids(arena_t *arena, haproxy_server_t *servers, size_t len) {
    imap_t taken = {0};
    for (haproxy_server_t *server = servers; server < servers + len; server++) {
        uint32_t id = hash_fnv32a(server->name, strlen(server->name)) % SERVER_ID_MAX + 1;
        if (!imap_put(&taken, id, server))
            server->arguments = arena_printf(arena, "%s id %u", server->arguments, id);
    }
    imap_done(&taken);
}

void haproxy_servers_add(arena_t *arena, haproxy_servers_t *servers,
                         const ingress_upstream_t *backend,
                         const Discovery__EndpointSlice *const *slices, size_t slices_len) {
    size_t first = servers->len;
    for (int pass = 0; backend->port && pass < 2 && servers->len == first; pass++)
        for (size_t i = 0; i < slices_len; i++) add_slice(arena, servers, backend, slices[i], pass);
    if (servers->len == first) return;
    // Slices overlap while an endpoint moves from one to another.
    qsort(servers->at + first, servers->len - first, sizeof *servers->at, server_order);
    size_t len = first + 1;
    for (size_t i = len; i < servers->len; i++)
        if (server_order(&servers->at[i], &servers->at[len - 1]))
            servers->at[len++] = servers->at[i];
    servers->len = len;
    if (haproxy_servers_have_affinity(backend)) add_ids(arena, servers->at + first, len - first);
}

// Endpoints that are not ready count, too.
static share_item_t costs_of(const ingress_upstream_t *backend, haproxy_slices_t slices) {
    size_t each = 1 + tls_cost_of(backend, HTTPS_PORT);
    share_item_t item = shares_item_of_service(object_meta_read(&backend->service->base));
    for (size_t i = 0; i < slices.len; i++)
        if (is_used(backend, slices.at[i])) item.costs[0] += each * slices.at[i]->n_endpoints;
    return item;
}

haproxy_servers_t haproxy_servers_of(arena_t *arena, const ingress_plan_t *plan,
                                     haproxy_slices_fn *find_slices, void *arg, map_t *losers) {
    size_t len = plan->backends.len;
    share_item_t *items = ARENA_ARRAY(arena, share_item_t, len + 1);
    haproxy_slices_t *slices = ARENA_ARRAY(arena, haproxy_slices_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        const ingress_upstream_t *backend = &plan->backends.at[i];
        if (backend->port) slices[i] = find_slices(arg, backend->service_key);
        items[i] = backend->port ? costs_of(backend, slices[i]) : (share_item_t){.is_exempt = true};
    }
    shares_divide(items, len, &haproxy_servers_limit, 1);
    haproxy_servers_t servers = {0};
    for (size_t i = 0; i < len; i++) {
        const ingress_upstream_t *backend = &plan->backends.at[i];
        if (!items[i].exceeded)
            haproxy_servers_add(arena, &servers, backend, slices[i].at, slices[i].len);
        else if (losers)
            map_put(losers, backend->service_key, (void *)backend->service);
    }
    return servers;
}

// ---- the running process ------------------------------------------------------------------------

// The columns of "show servers state".
enum { COLUMN_BACKEND = 1, COLUMN_SERVER = 3, COLUMN_ADMIN = 6, COLUMN_AGE = 9, COLUMNS };
enum { ADMIN_MAINTENANCE = 1 };

typedef struct {
    const char *backend, *key; // key: "BACKEND/SERVER"
    bool is_disabled, is_wanted;
    int64_t age_s; // of its state
} running_server_t;

typedef struct {
    haproxy_difference_t difference;
    map_t backends, by_key;
    VEC(running_server_t *) servers;
} running_t;

static void read_server(arena_t *arena, running_t *running, char *line) {
    const char *columns[COLUMNS];
    int64_t admin, age_s;
    for (size_t i = 0; i < COLUMNS; i++) columns[i] = or_empty(strsep(&line, " "));
    if (!number_parse(columns[COLUMN_ADMIN], 0, INT32_MAX, &admin) ||
        !number_parse(columns[COLUMN_AGE], INT64_MIN, INT64_MAX, &age_s))
        return;
    running_server_t *server = ARENA_NEW(arena, running_server_t);
    *server = (running_server_t){columns[COLUMN_BACKEND],
                                 arena_printf(arena, "%s/%s", columns[COLUMN_BACKEND],
                                              columns[COLUMN_SERVER]),
                                 .is_disabled = admin & ADMIN_MAINTENANCE, .age_s = age_s};
    map_put(&running->by_key, server->key, server);
    vec_push(&running->servers, server);
}

static void read_answer(arena_t *arena, running_t *running, const char *answer) {
    enum { IN_INFO, IN_BACKENDS, IN_SERVERS } section = IN_INFO;
    int64_t pid = 0;
    for (char *rest = arena_strdup(arena, answer), *line; (line = strsep(&rest, "\n"));) {
        if (streq(line, "# name"))
            section = IN_BACKENDS;
        else if (has_prefix(line, "# be_id "))
            section = IN_SERVERS;
        else if (section == IN_SERVERS)
            read_server(arena, running, line);
        else if (section == IN_BACKENDS)
            map_put(&running->backends, line, line);
        else if (has_prefix(line, "Pid: "))
            number_parse(line + strlen("Pid: "), 1, INT32_MAX, &pid);
        else if (has_prefix(line, "description: "))
            running->difference.version = line + strlen("description: ");
    }
    if (section == IN_SERVERS && has_suffix(answer, "\n\n")) running->difference.pid = (int)pid;
}

static void enable_wanted(arena_t *arena, running_t *running, const haproxy_servers_t *servers,
                          text_t *commands) {
    for (size_t i = 0; i < servers->len; i++) {
        const haproxy_server_t *wanted = &servers->at[i];
        const char *key = arena_printf(arena, "%s/%s", wanted->backend, wanted->name);
        running_server_t *server = map_get(&running->by_key, key);
        if (server) server->is_wanted = true;
        if (!map_get(&running->backends, wanted->backend)) continue;
        running->difference.changes_len += !server || server->is_disabled;
        if (commands->len >= HAPROXY_COMMANDS_MAX_BYTES) continue;
        if (!server) text_addf(commands, "add server %s %s;", key, wanted->arguments);
        if (!server || server->is_disabled) text_addf(commands, "enable server %s;", key);
    }
}

haproxy_difference_t haproxy_servers_compare(arena_t *arena, const char *answer,
                                             const ingress_plan_t *plan,
                                             const haproxy_servers_t *servers) {
    running_t running = {.difference.version = ""};
    map_t planned = {0};
    text_t commands = {.arena = arena}, deletions = {.arena = arena};
    for (size_t i = 0; i < plan->backends.len; i++)
        map_put(&planned, plan->backends.at[i].name, &plan->backends.at[i]);
    read_answer(arena, &running, answer);
    // New servers come first, so that a backend is never empty in between.
    enable_wanted(arena, &running, servers, &commands);
    for (size_t i = 0; i < running.servers.len; i++) {
        const running_server_t *server = running.servers.at[i];
        if (server->is_wanted || !map_get(&planned, server->backend)) continue;
        running.difference.changes_len += !server->is_disabled;
        if (commands.len + deletions.len >= HAPROXY_COMMANDS_MAX_BYTES) continue;
        if (!server->is_disabled)
            text_addf(&commands, "disable server %s;", server->key);
        else if (server->age_s >= HAPROXY_DELETE_AFTER_S &&
                 deletions.len < HAPROXY_COMMANDS_MAX_BYTES / 2)
            text_addf(&deletions, "del server %s;", server->key);
    }
    running.difference.commands = text_str(&commands);
    running.difference.deletions = text_str(&deletions);
    map_done(&planned);
    map_done(&running.backends);
    map_done(&running.by_key);
    vec_done(&running.servers);
    return running.difference;
}
