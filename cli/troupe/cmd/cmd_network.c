// cmd_network - shows or sets the network features of the cluster.
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/topology/vars.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/fill.h"
#include "runtime/format/json_writer.h"

enum { ASSIGNMENTS_MAX = 16 };

typedef struct {
    topology_vars_t vars;
    bool help;
} network_flags_t;

static const option_t options[] = {
    VARS_OPTIONS(network_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(network_flags_t, help), NULL, "this text"},
    {NULL},
};

static err_t help(arena_t *arena) {
    text_t text = {.arena = arena};
    text_add(&text, "Shows or sets the network features of the cluster. All machines follow "
                    "without a restart.\n");
    for (const network_option_t *option = network_options; option->key; option++)
        text_addf(&text, "\n%-13s %s\n%-13s one of: %s", option->key, option->summary, "",
                  option->values);
    text_add(&text, "\n\nA RANGE has free addresses of the nodes' network: "
                    "192.168.1.240-192.168.1.250 or 192.168.1.64/28. Commas separate several.");
    return cmd_help("troupe network [KEY=VALUE...] [OPTIONS]", text_str(&text), options);
}

// Returns the assignments as a JSON object.
static err_t read_assignments(arena_t *arena, const char *const *args, size_t len,
                              const char **ret_json, why_t *why) {
    network_settings_t checked = {0};
    text_t json = {.arena = arena};
    for (size_t i = 0; i < len; i++) {
        char *value = arena_strdup(arena, args[i]);
        const char *key = strsep(&value, "=");
        if (!value)
            return why_set(why, ERR_USAGE, "\"%.80s\": want KEY=VALUE, such as policies=on", key);
        err_t err = network_settings_set(&checked, key, value, why);
        if (err) return err;
        text_add(&json, i ? "," : "{");
        json_addf(&json, "'%s':'%s'", key, value);
    }
    *ret_json = arena_printf(arena, "%s}", text_str(&json));
    return ERR_OK;
}

static err_t store(client_t *client, arena_t *arena, const char *data, why_t *why) {
    err_t err =
        admin_patch_in(client, arena, &configmap_kind, NETWORK_SETTINGS_NAMESPACE,
                       NETWORK_SETTINGS_NAME, arena_printf(arena, "{\"data\":%s}", data), why);
    if (err != ERR_NOT_FOUND) return err;
    return admin_apply(client, arena,
                       arena_printf(arena,
                                    "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, "
                                    "namespace: %s}, data: %s}",
                                    NETWORK_SETTINGS_NAME, NETWORK_SETTINGS_NAMESPACE, data),
                       why);
}

static err_t show(client_t *client, arena_t *arena, why_t *why) {
    admin_list_t found;
    err_t err = admin_list(client, arena, &configmap_kind, NETWORK_SETTINGS_NAMESPACE,
                           "metadata.name=" NETWORK_SETTINGS_NAME, &found, why);
    if (err) return err;
    const Core__ConfigMap *map = found.len ? (const Core__ConfigMap *)found.at[0] : NULL;
    for (const network_option_t *option = network_options; option->key; option++) {
        const char *value = map ? str_entry_find(map->data, map->n_data, option->key) : NULL;
        if (!value) value = arena_strndup(arena, option->values, strcspn(option->values, " "));
        printf("%s=%s\n", option->key, value);
    }
    return ERR_OK;
}

err_t cmd_network(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    network_flags_t flags = {0};
    const char *args[ASSIGNMENTS_MAX], *data = NULL;
    size_t len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &flags, args, ASSIGNMENTS_MAX, &len, why);
    if (err) return err;
    if (flags.help) return help(&arena);
    client_t *client = NULL;
    if (len) err = read_assignments(&arena, args, len, &data, why);
    if (!err) err = admin_vars_complete(&arena, &flags.vars, why);
    if (!err) err = admin_connect(&flags.vars, 0, &client, why);
    if (!err && data) err = store(client, &arena, data, why);
    if (!err) err = show(client, &arena, why);
    client_destroy(&client);
    return err;
}
