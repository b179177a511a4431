#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/membership/key_files.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/membership/timeouts_file.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/node_address.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "runtime/io/typed_file.h"
#include "runtime/link/link.h"
#include "store/offline.h"

enum { FILE_MAX_BYTES = 4096 };

static const char *path_of(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/" CLOSED_MASTER_FOLDER "/%s", vars->data, name);
}

// ---- which machine is one -----------------------------------------------------------------------
static bool can_be_machine(const topology_vars_t *vars) {
    machine_entry_t self = {.name = vars->node, .role = MACHINE_MASTER, .address = vars->node_ip};
    memset(self.public_key, '0', MACHINE_KEY_SIZE - 1);
    return !machine_check(&self, NULL);
}

bool closed_master_is_last(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    last_start_t last;
    return !last_start_load(&arena, vars->data, &last, NULL) &&
           streq(or_empty(last.topology), BUILTIN_CLOSED_MASTER);
}

bool closed_master_is_wanted(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    bool is_new = fs_is_missing(last_start_file(&arena, vars->data)) &&
                  !offline_has_log(arena_printf(&arena, "%s/store", vars->data));
    return can_be_machine(vars) &&
           (is_new || closed_master_is_last(vars) || fs_has_content(path_of(&arena, vars, "")));
}

const char *closed_master_choose_machines(arena_t *arena, const topology_vars_t *vars) {
    return closed_master_is_last(vars) ? path_of(arena, vars, "machines")
                                       : arena_printf(arena, "%s/machines", vars->config);
}

// ---- a start ------------------------------------------------------------------------------------
static const char *secret_file(arena_t *arena, const char *keys, const char *node) {
    return arena_printf(arena, "%s/%s.cert_secret", keys, node);
}

static bool has_key_pair(const char *file) {
    char key[LINK_KEY_TEXT];
    bool has_pair = !link_read_key(file, "secret-key", key, NULL) &&
                    !link_read_key(file, "public-key", key, NULL);
    explicit_bzero(key, sizeof key);
    return has_pair;
}

static err_t open_key(arena_t *arena, const topology_vars_t *vars,
                      char ret_public[static MACHINE_KEY_SIZE], why_t *why) {
    const char *keys = path_of(arena, vars, "keys");
    err_t err = has_key_pair(secret_file(arena, keys, vars->node))
                    ? ERR_OK
                    : key_files_create(keys, vars->node, true, why);
    return err ? err : key_files_open(keys, vars->node, ret_public, why);
}

// A start with another --node leaves a file that would be registered as a second master.
static err_t remove_other_machines(arena_t *arena, const char *dir, const char *node, why_t *why) {
    known_machine_t *files = NULL;
    size_t len = 0;
    err_t err = machine_files_read(arena, dir, &files, &len, why);
    for (size_t i = 0; !err && i < len; i++)
        if (!streq(files[i].name, node)) err = machine_files_remove(dir, files[i].name, why);
    return err;
}

// The store may have been replaced since the last start. So the file is always written as a new one
// that has moved: the Machine is then created, or gets this address (folder_plan.h).
err_t closed_master_prepare(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *dir = path_of(&arena, vars, "machines");
    char key[MACHINE_KEY_SIZE];
    err_t err = open_key(&arena, vars, key, why);
    if (!err) err = remove_other_machines(&arena, dir, vars->node, why);
    if (err) return err;
    known_machine_t was;
    bool has_file = !machine_files_read_one(&arena, dir, vars->node, &was, NULL);
    bool lacks_address = vars->node_ip_is_detected && streq(vars->node_ip, NODE_ADDRESS_NONE);
    const known_machine_t self = {.name = vars->node,
                                  .role = machine_role_text(MACHINE_MASTER),
                                  .address = "",
                                  .public_key = key,
                                  .moved_from = has_file ? was.address : vars->node_ip};
    err = machine_files_move(dir, &self, has_file && lacks_address ? was.address : vars->node_ip,
                             why);
    return has_file ? ERR_OK : err; // a cluster must also start on a full disk
}

err_t closed_master_register(client_t *client, arena_t *arena, const topology_vars_t *vars,
                             why_t *why) {
    if (!closed_master_is_last(vars)) return ERR_OK;
    machine_entry_t self = {.name = vars->node, .address = vars->node_ip};
    err_t err = open_key(arena, vars, self.public_key, why);
    return err ? err : token_register_master(client, arena, &self, NULL, why);
}

// ---- the end ------------------------------------------------------------------------------------
// A file that is missing is no error.
static err_t copy_to_config(const topology_vars_t *vars, const char *name, mode_t mode,
                            why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    char text[FILE_MAX_BYTES];
    if (!fs_read_start(path_of(&arena, vars, name), text, sizeof text)) return ERR_OK;
    const char *to = arena_printf(&arena, "%s/%s", vars->config, name);
    err_t err = fs_make_dirs(arena_strndup(&arena, to, (size_t)(strrchr(to, '/') - to)), 0755, why);
    if (!err) err = fs_replace(to, text, strlen(text), mode, why);
    explicit_bzero(text, sizeof text);
    return err;
}

err_t closed_master_hand_over(const topology_vars_t *vars, char ret_public[static MACHINE_KEY_SIZE],
                              why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *node = vars->node, *keys = arena_printf(&arena, "%s/keys", vars->config);
    err_t err = copy_to_config(vars, "machines/" TIMEOUTS_FILE, 0644, why);
    if (!err && fs_is_missing(secret_file(&arena, keys, node)) &&
        has_key_pair(secret_file(&arena, path_of(&arena, vars, "keys"), node))) {
        err = copy_to_config(vars, arena_printf(&arena, "keys/%s.cert", node), 0644, why);
        if (!err) err = copy_to_config(vars, secret_file(&arena, "keys", node), 0600, why);
    }
    return err ? err : key_files_open(keys, node, ret_public, why);
}

void closed_master_remove(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *folder = str_printf("%s/" CLOSED_MASTER_FOLDER, vars->data);
    (void)!tree_remove(folder, TREE_MOUNTS_STAY, NULL);
}

const char *closed_master_opened_data(arena_t *arena, const topology_vars_t *vars) {
    text_t text;
    if (typed_file_read(arena, arena_printf(arena, "%s/topology.yaml", vars->config), &text, NULL))
        return NULL;
    const char *line = strstr(text_str(&text), "\n" CLOSED_MASTER_OPENED);
    const char *data = line ? line + strlen("\n" CLOSED_MASTER_OPENED) : NULL;
    return data ? arena_strndup(arena, data, strcspn(data, "\n")) : NULL;
}
