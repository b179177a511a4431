#include "cli/dev/dev_record.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include "runtime/format/json_writer.h"
#include <unistd.h>

#define RECORD_FILE "options.json"
enum { RECORD_MAX_BYTES = 1 << 20, RECORD_MAX_NODES = 1000 };

err_t dev_record_write(const dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t json = {.arena = &arena};
    json_addf(&json, "{'containers':%s,'controllers':%s,'masters':%lld,'nodes':%lld,'port':%d",
              json_bool(o->shape.has_containers), json_bool(o->shape.has_controllers),
              (long long)o->shape.masters, (long long)o->shape.nodes, c->port);
    json_addf(&json, ",'host':%d,'mounts':[", c->host);
    for (size_t i = 0; i < o->access.folders_len; i++)
        json_addf(&json, ",'%s'", o->access.folders[i]);
    json_addf(&json, "],'localPorts':[");
    for (size_t i = 0; i < o->access.ports_len; i++) json_addf(&json, ",'%d'", o->access.ports[i]);
    json_addf(&json, "]}");
    return fs_replace(arena_printf(&arena, "%s/" RECORD_FILE, c->folder), json.at, json.len, 0600,
                      why);
}

bool dev_record_exists(const char *folder) {
    CLEANUP(free_charp) char *path = str_printf("%s/" RECORD_FILE, folder);
    return access(path, F_OK) == 0;
}

static bool read_flag(const node_t *tree, const char *key, bool *ret_value) {
    const node_t *value = node_get(tree, key);
    *ret_value = value && value->is_true;
    return value && value->type == NODE_BOOL;
}

static bool read_count(const node_t *tree, const char *key, int64_t *ret_value) {
    return node_get(tree, key) && node_is_int(node_get(tree, key), ret_value) && *ret_value >= 0;
}

static bool read_words(const node_t *tree, const char *key, words_t *words) {
    const node_t *list = node_get(tree, key);
    if (!list || list->type != NODE_LIST) return false;
    for (const node_t *one = list->first; one; one = one->next) {
        if (one->type != NODE_STRING) return false;
        vec_push(words, one->text);
    }
    return true;
}

err_t dev_record_read(arena_t *arena, const char *folder, dev_record_t *r, why_t *why) {
    const char *path = arena_printf(arena, "%s/" RECORD_FILE, folder);
    text_t json = {.arena = arena};
    node_t *tree;
    *r = (dev_record_t){0};
    const err_t err = fs_read(path, RECORD_MAX_BYTES, &json, why);
    if (err) return err;
    if (node_parse_json(arena, text_str(&json), json.len, RECORD_MAX_NODES, &tree, NULL) ||
        !read_flag(tree, "containers", &r->shape.has_containers) ||
        !read_flag(tree, "controllers", &r->shape.has_controllers) ||
        !read_count(tree, "masters", &r->shape.masters) ||
        !read_count(tree, "nodes", &r->shape.nodes) || !read_count(tree, "port", &r->port) ||
        !read_words(tree, "mounts", &r->mounts) || !read_words(tree, "localPorts", &r->local_ports))
        return why_set(why, ERR_MALFORMED, "%s is damaged", path);
    if (!read_count(tree, "host", &r->host)) r->host = 0;
    return ERR_OK;
}

void dev_record_done(dev_record_t *record) {
    vec_done(&record->mounts);
    vec_done(&record->local_ports);
}

err_t dev_record_check_data(arena_t *arena, const char *folder, const dev_record_t *r, why_t *why) {
    const bool has_machines = r->shape.has_containers;
    for (int64_t i = 0; i < (has_machines ? r->shape.nodes : r->shape.masters); i++) {
        const char *data = has_machines
                               ? site_machine_path(arena, folder, (size_t)i, "lib/troupe")
                               : arena_printf(arena, "%s/master-%lld", folder, (long long)i + 1);
        if (!fs_has_content(data))
            return why_set(why, ERR_NOT_FOUND,
                           "%s is missing or empty; put it back, or delete the cluster", data);
    }
    return ERR_OK;
}
