#include "cli/dev/containers/port_forwards.h"
#include "cli/dev/containers/port_plan.h"
#include "cli/dev/containers/site_layout.h"
#include "cli/dev/containers/slirp.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/format/number.h"

enum { FIRST_CALL_MS = 500, CALL_MS = 5000, COLUMNS = 3, OWNERS_MAX_BYTES = 64 << 20 };

typedef struct {
    int64_t number; // 0: it is closed
    int host_port;  // 0: none. It stays until the forward is unwanted and another one takes it
    bool is_udp, is_wanted;
    char *address; // owned
} open_forward_t;

struct port_forwards {
    const char *folder, *host_address;
    client_t *client;
    host_paths_t paths;
    int64_t revision;
    port_view_t view; // in `arena`; it has the objects of that revision
    arena_t arena;
    char *machines;    // owned; the names of those that were up at the last plan
    map_t open;        // the key of a port_wanted_t -> open_forward_t, owned
    bool has_new_port; // SITE_PORT_OWNERS lacks it
};

// ---- the owners of ports: a line "HOST_PORT PROTOCOL KEY" for each ------------------------------
static open_forward_t *forward_of(port_forwards_t *self, const char *key, bool is_udp) {
    open_forward_t *forward = map_get(&self->open, key);
    if (!forward) map_put(&self->open, key, forward = NEW(open_forward_t));
    forward->is_udp = is_udp;
    return forward;
}

static void read_owners(port_forwards_t *self) {
    CLEANUP(free_charp) char *path = str_printf("%s/" SITE_PORT_OWNERS, self->folder);
    CLEANUP(text_done) text_t lines = TEXT_HEAP;
    if (fs_read(path, OWNERS_MAX_BYTES, &lines, NULL)) return;
    for (char *rest = lines.at, *line; (line = strsep(&rest, "\n"));) {
        const char *number = strsep(&line, " "), *protocol = strsep(&line, " ");
        int64_t port;
        if (line && number_parse(number, 1, UINT16_MAX, &port))
            forward_of(self, line, streq(protocol, "UDP"))->host_port = (int)port;
    }
}

static void write_owners(port_forwards_t *self, arena_t *arena) {
    text_t lines = {.arena = arena};
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->open, &at, &key, &value);) {
        const open_forward_t *forward = value;
        if (forward->host_port)
            text_addf(&lines, "%d %s %s\n", forward->host_port, forward->is_udp ? "UDP" : "TCP",
                      key);
    }
    self->has_new_port = fs_replace(arena_printf(arena, "%s/" SITE_PORT_OWNERS, self->folder),
                                    lines.at, lines.len, 0600, NULL) != ERR_OK;
}

static bool is_reserved(const port_forwards_t *self, int host_port, bool is_udp) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->open, &at, &key, &value);) {
        const open_forward_t *other = value;
        if (other->is_wanted && other->host_port == host_port && other->is_udp == is_udp)
            return true;
    }
    return false;
}

static void take_port(port_forwards_t *self, open_forward_t *forward, int host_port) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->open, &at, &key, &value);) {
        open_forward_t *other = value;
        if (other->host_port == host_port && other->is_udp == forward->is_udp) other->host_port = 0;
    }
    forward->host_port = host_port;
    self->has_new_port = true;
}

// ---- forwards -----------------------------------------------------------------------------------
port_forwards_t *port_forwards_new(const char *folder, const char *host_address,
                                   host_paths_t paths) {
    port_forwards_t *forwards = NEW(port_forwards_t);
    *forwards = (port_forwards_t){.folder = folder, .host_address = host_address, .paths = paths};
    read_owners(forwards);
    return forwards;
}

static void close_forward(const port_forwards_t *self, open_forward_t *forward) {
    if (forward->number) slirp_remove(self->folder, forward->number);
    forward->number = 0;
    free_charp(&forward->address);
}

static void close_unwanted(port_forwards_t *self, const map_t *wanted) {
    const char *key;
    void *value;
    for (size_t at = 0; map_next(&self->open, &at, &key, &value);) {
        open_forward_t *forward = value;
        forward->is_wanted = map_get(wanted, key);
        if (forward->is_wanted) continue;
        close_forward(self, forward);
        if (!forward->host_port) free(map_remove(&self->open, key));
    }
}

// A port of --local-port belongs to the user's program, also while that does not listen.
static int64_t add_forward(const port_forwards_t *self, const port_wanted_t *wanted,
                           int host_port) {
    if (!host_port || (!wanted->is_udp && site_access_has_port(self->paths.access, host_port)))
        return 0;
    return slirp_add(self->folder, &(slirp_forward_t){.is_udp = wanted->is_udp,
                                                      .host_address = self->host_address,
                                                      .host_port = host_port,
                                                      .address = wanted->address,
                                                      .port = wanted->port});
}

static void open_at_former_port(port_forwards_t *self, const port_wanted_t *wanted) {
    open_forward_t *forward = forward_of(self, wanted->key, wanted->is_udp);
    if (forward->number && streq(forward->address, wanted->address)) return;
    close_forward(self, forward);
    forward->is_wanted = true;
    if (!*wanted->address) return;
    forward->address = str_dup(wanted->address);
    forward->number = add_forward(self, wanted, forward->host_port);
}

static const open_forward_t *open_at_any_port(port_forwards_t *self, const port_wanted_t *wanted) {
    open_forward_t *forward = map_get(&self->open, wanted->key);
    for (int attempt = 0; !forward->number; attempt++) {
        const int host_port = port_plan_host_port(wanted->port, attempt);
        if (!host_port) break;
        if (is_reserved(self, host_port, wanted->is_udp)) continue;
        forward->number = add_forward(self, wanted, host_port);
        if (forward->number) take_port(self, forward, host_port);
    }
    return forward;
}

// All forwards get their former ports before any of them searches for a free one.
static void apply(port_forwards_t *self, arena_t *arena, const ports_wanted_t *wanted) {
    CLEANUP(map_done) map_t keys = {0};
    for (size_t i = 0; i < wanted->len; i++) map_put(&keys, wanted->at[i].key, &keys);
    close_unwanted(self, &keys);
    for (size_t i = 0; i < wanted->len; i++) open_at_former_port(self, &wanted->at[i]);
    const char **cells = ARENA_ARRAY(arena, const char *, COLUMNS *(wanted->len + 1));
    const char **row =
        memcpy(cells, (const char *[]){"ADDRESS", "PORT", "OF"}, COLUMNS * sizeof *cells);
    for (const port_wanted_t *port = wanted->at; port < wanted->at + wanted->len; port++) {
        if (!*port->address) continue;
        const open_forward_t *forward = open_at_any_port(self, port);
        row += COLUMNS;
        row[0] = forward->number
                     ? arena_printf(arena, "%s:%d", self->host_address, forward->host_port)
                     : "<in use>";
        row[1] = arena_printf(arena, "%d/%s", port->port, port->is_udp ? "UDP" : "TCP");
        row[2] = port->what;
    }
    if (self->has_new_port) write_owners(self, arena);
    text_t table = {.arena = arena};
    table_print_cells(cells, (size_t)(row - cells) / COLUMNS + 1, COLUMNS, NULL, &table);
    (void)!fs_replace_unsynced(arena_printf(arena, "%s/" SITE_PORTS, self->folder), table.at,
                               table.len, 0600, NULL);
}

static err_t read_view(client_t *client, arena_t *arena, port_view_t *view) {
    err_t err = admin_list(client, arena, &node_kind, "", "", &view->nodes, NULL);
    if (!err) err = admin_list(client, arena, &service_kind, "", "", &view->services, NULL);
    if (!err) err = admin_list(client, arena, &endpointslice_kind, "", "", &view->slices, NULL);
    if (!err) err = admin_list(client, arena, &pod_kind, "", "", &view->pods, NULL);
    return err ? err : admin_list(client, arena, &ingress_kind, "", "", &view->ingresses, NULL);
}

// Returns true if it has read new objects. The first call is short: it also delays a failover.
static bool refresh_view(port_forwards_t *self, arena_t *scratch, const char *socket) {
    const client_options_t to = {.socket = socket, .timeout_ms = FIRST_CALL_MS};
    const Api__CurrentRevision ask = API__CURRENT_REVISION__INIT;
    Api__CurrentRevisionReply *current;
    why_t why;
    if (!self->client && client_new(&to, &self->client, &why)) return false;
    client_set_timeout(self->client, FIRST_CALL_MS);
    if (admin_ask(self->client, scratch, &ask.base, &api__current_revision_reply__descriptor,
                  (void **)&current, &why)) {
        client_destroy(&self->client); // a master may have come that it has no link to
        return false;
    }
    arena_t arena = {0};
    port_view_t view;
    client_set_timeout(self->client, CALL_MS);
    if (current->revision == self->revision || read_view(self->client, &arena, &view)) {
        arena_done(&arena);
        return false;
    }
    arena_done(&self->arena);
    self->arena = arena;
    self->view = view;
    self->revision = current->revision;
    host_paths_warn(&self->paths, self->client, view.pods);
    return true;
}

void port_forwards_update(port_forwards_t *self) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *socket = arena_printf(&arena, "%s/troupe.sock", self->folder);
    const dev_switch_t machines = dev_switch_read(&arena, socket);
    text_t up = {.arena = &arena};
    for (size_t i = 0; i < machines.len; i++)
        if (machines.at[i].is_up) text_addf(&up, "%s ", machines.at[i].name);
    if (streq(text_str(&up), or_empty(self->machines)) &&
        (dev_switch_lacks_masters(&machines) || !refresh_view(self, &arena, socket)))
        return;
    free(self->machines);
    self->machines = str_dup(text_str(&up));
    port_view_t view = self->view;
    view.machines = &machines;
    ports_wanted_t wanted = {0};
    port_plan(&arena, &view, &wanted);
    apply(self, &arena, &wanted);
    vec_done(&wanted);
}
