#include "actors/proxy/port_records.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/format/hex.h"
#include "runtime/format/ip.h"
#include <dirent.h>
#include <gnutls/crypto.h>

#define NETWORK "troupe"

enum { RECORD_MAX_BYTES = 8 << 20, ID_LEN = 64, CHAIN_HASH_LEN = 21, SHA512_BYTES = 64 };

// portmap derives the same name, and deletes that chain with the sandbox.
static const char *chain_name(arena_t *arena, const char *id) {
    const char *seed = arena_printf(arena, NETWORK "%s", id);
    uint8_t hash[SHA512_BYTES];
    if (gnutls_hash_fast(GNUTLS_DIG_SHA512, seed, strlen(seed), hash)) return NULL;
    return arena_printf(arena, "CNI-DN-%.*s", CHAIN_HASH_LEN, hex_encode(arena, hash, sizeof hash));
}

static const node_t *first_of(const node_t *list) {
    return list && list->type == NODE_LIST ? list->first : NULL;
}

static bool is_of_family(const char *address, bool is_ipv6) {
    return ip_parse(address).family == (is_ipv6 ? IP_V6 : IP_V4);
}

static uint16_t port_of(const node_t *mapping, const char *key) {
    const node_t *value = node_get(mapping, key);
    int64_t port;
    return value && node_is_int(value, &port) && port > 0 && port <= UINT16_MAX ? (uint16_t)port
                                                                                : 0;
}

static const char *copy_of(arena_t *arena, const node_t *mapping, const char *key) {
    return arena_strdup(arena, or_empty(node_get_str(mapping, key)));
}

static void read_address(arena_t *arena, const node_t *record, bool is_ipv6, port_sandbox_t *s) {
    const node_t *ips = node_get(node_get(record, "result"), "ips");
    for (const node_t *one = first_of(ips); one && !s->ip; one = one->next) {
        const char *range = or_empty(node_get_str(one, "address"));
        const char *ip = arena_strndup(arena, range, strcspn(range, "/"));
        if (!is_of_family(ip, is_ipv6) || range[strspn(range, "0123456789abcdef.:/")]) continue;
        s->ip = ip;
        s->range = arena_strdup(arena, range);
    }
}

static void read_ports(arena_t *arena, const node_t *record, bool is_ipv6, port_sandbox_t *s) {
    const node_t *mappings = node_get(node_get(record, "capabilityArgs"), "portMappings");
    if (!first_of(mappings)) return;
    s->ports = ARENA_ARRAY(arena, mapped_port_t, node_len(mappings));
    for (const node_t *one = first_of(mappings); one; one = one->next) {
        mapped_port_t port = {.protocol = copy_of(arena, one, "Protocol"),
                              .host_ip = copy_of(arena, one, "HostIP"),
                              .host_port = port_of(one, "HostPort"),
                              .pod_port = port_of(one, "ContainerPort")};
        if (*port.host_ip && !is_of_family(port.host_ip, is_ipv6)) continue;
        if (streq(port.host_ip, "0.0.0.0") || streq(port.host_ip, "::")) port.host_ip = "";
        bool has_protocol = streq(port.protocol, "tcp") || streq(port.protocol, "udp") ||
                            streq(port.protocol, "sctp");
        if (has_protocol && port.host_port && port.pod_port) s->ports[s->ports_len++] = port;
    }
}

static bool has_lease(arena_t *arena, const char *run_dir, const char *folder,
                      const port_sandbox_t *s) {
    char owner[ID_LEN + 1];
    const char *path = arena_printf(arena, "%s/%s/%s", run_dir, folder, s->ip);
    return fs_read_start(path, owner, sizeof owner) && streq(owner, s->id);
}

// A record has the pod's annotations and may take megabytes, so only the result is in `arena`.
static void read_record(arena_t *arena, const char *path, const char *run_dir, bool is_ipv6,
                        port_sandbox_t *s) {
    CLEANUP(arena_done) arena_t scratch = {0};
    text_t text = {.arena = &scratch};
    node_t *record;
    if (fs_read(path, RECORD_MAX_BYTES, &text, NULL) || !strstr(text_str(&text), "HostPort") ||
        node_parse_json(&scratch, text.at, text.len, RECORD_MAX_BYTES, &record, NULL))
        return;
    read_address(arena, record, is_ipv6, s);
    s->is_lost = s->ip && has_lease(arena, run_dir, "ipam-lost", s);
    if (!s->ip || !has_lease(arena, run_dir, "ipam/" NETWORK, s)) return;
    s->chain = chain_name(arena, s->id);
    if (s->chain) read_ports(arena, record, is_ipv6, s);
}

bool port_records_read(arena_t *arena, const char *dir, const char *run_dir, bool is_ipv6,
                       port_sandboxes_t *ret_sandboxes) {
    DIR *records = opendir(dir);
    if (!records) return false;
    VEC(port_sandbox_t) found = {0};
    for (const struct dirent *file; (file = readdir(records));) {
        // A file's name is NETWORK-SANDBOX-INTERFACE.
        if (!has_prefix(file->d_name, NETWORK "-")) continue;
        const char *id = file->d_name + strlen(NETWORK "-");
        if (strspn(id, "0123456789abcdef") != ID_LEN) continue;
        port_sandbox_t sandbox = {.id = arena_strndup(arena, id, ID_LEN)};
        read_record(arena, arena_printf(arena, "%s/%s", dir, file->d_name), run_dir, is_ipv6,
                    &sandbox);
        vec_push(&found, sandbox);
    }
    closedir(records);
    *ret_sandboxes =
        (port_sandboxes_t){arena_dup(arena, found.at, found.len * sizeof *found.at), found.len};
    vec_done(&found);
    return true;
}
