#include "actors/machine/topology/last_start.h"
#include "actors/machine/settings/settings.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/role.h"
#include "actors/store/store_actor.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"
#include "runtime/format/shell_word.h"
#include "runtime/io/files.h"
#include "runtime/linux/own_address.h"

#define DETECTED "# nodeIP was detected, and follows the machine.\n"
#define GIVEN    "# nodeIP was given by --node-ip.\n"
#define OF_FILE  "# The flag stands for nodeIP in config.yaml.\n"
// Release 0.4.0 distrusts the record of a folder whose last start lacks this line.
#define RECORDED "# The file in-use records which cluster this folder belongs to.\n"
#define HOME     "# nodeIP returns to: "
#define CHECKSUM "# checksum of the values: "

static const config_field_t fields[] = {
    {"topology", CONFIG_STRING, offsetof(last_start_t, topology), 0, 0, "file, or @name"},
    {"node", CONFIG_STRING, offsetof(last_start_t, vars.node), 0, 0, "--node"},
    {"nodeIP", CONFIG_STRING, offsetof(last_start_t, vars.node_ip), 0, 0, "--node-ip"},
    {"runDir", CONFIG_STRING, offsetof(last_start_t, vars.run), 0, 0, "--run-dir"},
    {"configDir", CONFIG_STRING, offsetof(last_start_t, vars.config), 0, 0, "--config-dir"},
    {NULL},
};

const char *last_start_file(arena_t *arena, const char *data) {
    return arena_printf(arena, "%s/last-start.yaml", data);
}

static bool was_detected(arena_t *arena, const char *text, const char *ip) {
    if (is_empty(ip) || strstr(text, GIVEN)) return false;
    return strstr(text, DETECTED) || !own_address_is_local(ip) || streq(own_address(arena), ip);
}

static const char *value_of(const last_start_t *start, const config_field_t *f) {
    return or_empty(*(const char *const *)((const char *)start + f->offset));
}

static const char *home_of(const last_start_t *start) {
    return start->vars.node_ip_is_detected ? or_empty(start->vars.node_home) : "";
}

static const char *checksum_line(arena_t *arena, const last_start_t *start) {
    uint32_t crc = 0;
    for (const config_field_t *f = fields; f->key; f++)
        crc = hash_crc32c(crc, value_of(start, f), strlen(value_of(start, f)) + 1);
    return arena_printf(arena, CHECKSUM "%08x\n", crc);
}

err_t last_start_load(arena_t *arena, const char *data, last_start_t *ret, why_t *why) {
    const char *file = last_start_file(arena, data);
    CLEANUP(free_charp) char *text = NULL;
    size_t len;
    *ret = (last_start_t){.vars.data = data};
    err_t e = config_load_file(file, &text, &len, why);
    if (e) return e == ERR_NOT_FOUND ? ERR_OK : e;
    e = config_read(arena, file, text, len, "LastStart", fields, ret, why);
    if (!e && strstr(text, CHECKSUM) && !strstr(text, checksum_line(arena, ret)))
        e = why_set(why, ERR_INVALID, "%s: the values do not match their checksum", file);
    if (e)
        why_wrap(why, e,
                 "the record of the last start is damaged. Type `sudo troupe accept loss %s`, then "
                 "`sudo troupe up -d` with the options of the first start",
                 shell_word(arena, file));
    ret->vars.node_ip_is_detected = !e && was_detected(arena, text, ret->vars.node_ip);
    ret->vars.node_ip_is_of_file = strstr(text, OF_FILE);
    const char *home = strstr(text, HOME);
    if (home) home += strlen(HOME);
    if (home) ret->vars.node_home = arena_strndup(arena, home, strcspn(home, "\n"));
    ret->lacks_origin = !strstr(text, GIVEN) && !strstr(text, DETECTED);
    return e;
}

err_t last_start_check(const char *data, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    last_start_t last;
    topology_t topology;
    err_t err = last_start_load(&arena, data, &last, why);
    if (err || *or_empty(last.topology) != '/') return err == ERR_PERMISSION ? ERR_OK : err;
    if (fs_is_missing(last.topology))
        return why_set(why, ERR_NOT_FOUND,
                       "%s is missing. Put it back. If `troupe init` or `troupe join` wrote it, "
                       "type that again",
                       last.topology);
    why_t cause;
    err = topology_load(&arena, last.topology, &last.vars, &topology, &cause);
    if (!err || err == ERR_PERMISSION) return ERR_OK;
    return why_set(why, err,
                   "%s. If `troupe init` or `troupe join` wrote this file, type `sudo troupe "
                   "accept loss` with it, and type that again",
                   cause.text);
}

// In YAML's single quotes only a quote needs an escape: a second one.
static void add_quoted(text_t *out, const char *value) {
    text_addc(out, '\'');
    for (const char *at = value; *at; at++) {
        if (*at == '\'') text_addc(out, '\'');
        text_addc(out, *at);
    }
    text_add(out, "'\n");
}

err_t last_start_save(const last_start_t *start, why_t *why) {
    arena_t arena = {0};
    text_t text = TEXT_HEAP;
    text_add(&text, "# Written by troupe: what was last started on this data folder.\n"
                    "kind: LastStart\n");
    for (const config_field_t *f = fields; f->key; f++) {
        text_addf(&text, "%s: ", f->key);
        add_quoted(&text, value_of(start, f));
    }
    text_add(&text, start->vars.node_ip_is_detected ? DETECTED : GIVEN);
    if (start->vars.node_ip_is_of_file) text_add(&text, OF_FILE);
    if (*home_of(start)) text_addf(&text, HOME "%s\n", home_of(start));
    text_add(&text, RECORDED);
    text_add(&text, checksum_line(&arena, start));
    const char *file = last_start_file(&arena, start->vars.data);
    err_t e = settings_save_flags(vars_settings(&start->vars), why);
    if (!e) e = fs_replace(file, text.at, text.len, 0600, why);
    text_done(&text);
    arena_done(&arena);
    return e;
}

bool last_start_eq(const last_start_t *a, const last_start_t *b) {
    for (const config_field_t *f = fields; f->key; f++)
        if (!streq(value_of(a, f), value_of(b, f))) return false;
    return a->vars.node_ip_is_detected == b->vars.node_ip_is_detected &&
           streq(home_of(a), home_of(b)) &&
           a->vars.node_ip_is_of_file == b->vars.node_ip_is_of_file &&
           !settings_has_new_flags(vars_settings(&a->vars)) &&
           !settings_has_new_flags(vars_settings(&b->vars)) && a->lacks_origin == b->lacks_origin;
}

void last_start_keep_node_ip(const last_start_t *last, topology_vars_t *vars) {
    if (vars->node_ip) return;
    vars->node_ip = last->vars.node_ip;
    vars->node_home = last->vars.node_home;
    vars->node_ip_is_detected = last->vars.node_ip_is_detected;
    vars->node_ip_is_of_file = last->vars.node_ip_is_of_file;
}

// These start anew with what the command line says; all others belong to a larger cluster.
static bool is_one_machine(const char *topology) { return has_prefix(topology, "@all-in-one"); }

bool last_start_apply(const last_start_t *last, const char *builtin, const char **ret_topology,
                      topology_vars_t *vars) {
    *ret_topology = builtin;
    if (streq(or_empty(last->topology), BUILTIN_CLOSED_MASTER)) last_start_keep_node_ip(last, vars);
    if (!last->topology || is_one_machine(last->topology)) return false;
    *ret_topology = last->topology;
    if (!vars->node) vars->node = last->vars.node;
    last_start_keep_node_ip(last, vars);
    if (!vars->run) vars->run = last->vars.run;
    if (!vars->config) vars->config = last->vars.config;
    return true;
}

static bool is_store_of(const topology_t *t, const topology_actor_t *actor, const char *store_dir,
                        arena_t *arena, size_t *ret_voters) {
    const void *args_at;
    if (!streq(actor->role, "store") ||
        role_args(role_find("store"), t, actor, arena, &args_at, NULL))
        return false;
    const store_args_t *args = args_at;
    if (!streq(or_empty(args->data_dir), store_dir)) return false;
    *ret_voters = args->join ? 0 : args->members.len ? args->members.len : 1;
    return true;
}

size_t last_start_voters(arena_t *arena, const last_start_t *last, const char *store_dir) {
    topology_t t;
    size_t voters = 0;
    if (!last->topology || topology_load(arena, last->topology, &last->vars, &t, NULL)) return 0;
    for (size_t p = 0; p < t.processes_len; p++)
        for (size_t d = 0; d < t.processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t.processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (is_store_of(&t, &at->actors[a], store_dir, arena, &voters)) return voters;
        }
    return voters;
}
