#include "actors/kubelet/network/cni_cache.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <unistd.h>

static bool is_damaged(const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    node_t *result = NULL;
    if (fs_read(path, SIZE_MAX, &text, NULL)) return false;
    return node_parse_json(&arena, text_str(&text), text.len, SIZE_MAX, &result, NULL) ||
           result->type != NODE_MAP;
}

size_t cni_cache_repair(const char *dir) {
    DIR *results = opendir(dir);
    if (!results) return 0;
    size_t deleted = 0;
    for (const struct dirent *file; (file = readdir(results));) {
        // A file's name is NETWORK-SANDBOX-INTERFACE.
        if (!has_prefix(file->d_name, "troupe-") && !has_prefix(file->d_name, "cni-loopback-"))
            continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, file->d_name);
        if (is_damaged(path) && unlink(path) == 0) deleted++;
    }
    closedir(results);
    return deleted;
}

static const node_t *first_of(const node_t *map, const char *key) {
    const node_t *list = node_get(map, key);
    return list && list->type == NODE_LIST ? list->first : NULL;
}

// The plugin bridge lists the bridge, the node's end and the pod's end. Later plugins add theirs.
cni_link_t cni_cache_parse_link(arena_t *arena, const char *text, const char *bridge) {
    cni_link_t link = {0};
    node_t *root = NULL;
    if (node_parse_json(arena, text, strlen(text), SIZE_MAX, &root, NULL)) return link;
    const node_t *result = node_get(root, "result"), *first = first_of(result, "interfaces");
    if (!first || !streq(or_empty(node_get_str(first, "name")), bridge)) return link;
    link.port = node_get_str(first->next, "name");
    for (const node_t *n = first_of(result, "ips");
         n && link.gateways_len < LENGTH_OF(link.gateways); n = n->next) {
        const ip_t gateway = ip_parse(or_empty(node_get_str(n, "gateway")));
        cidr_t own;
        if (cidr_parse(node_get_str(n, "address"), &own) && gateway.family == own.ip.family)
            link.gateways[link.gateways_len++] = (cidr_t){gateway, own.bits};
    }
    return link;
}

cni_link_t cni_cache_read_link(arena_t *arena, const char *dir, const char *sandbox,
                               const char *bridge) {
    text_t text = {.arena = arena};
    if (fs_read(arena_printf(arena, "%s/troupe-%s-eth0", dir, sandbox), SIZE_MAX, &text, NULL))
        return (cni_link_t){0};
    return cni_cache_parse_link(arena, text_str(&text), bridge);
}
