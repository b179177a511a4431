#include "actors/machine/topology/vars.h"
#include "actors/machine/settings/settings.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/node_address.h"
#include "runtime/base/clock.h"
#include "runtime/format/ip.h"
#include <ctype.h>
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

const char *vars_absolute(arena_t *arena, const char *path) {
    if (path[0] == '/') return path;
    CLEANUP(free_charp) char *here = get_current_dir_name();
    return arena_printf(arena, "%s/%s", or_empty(here), path);
}

// A DNS subdomain, as Kubernetes wants node names (RFC 1123).
static bool is_node_name(const char *s) {
    size_t len = strlen(s);
    if (len == 0 || len > 253) return false;
    for (size_t i = 0; i < len; i++) {
        bool inner = i > 0 && i + 1 < len && s[i - 1] != '.' && s[i + 1] != '.';
        if (!islower((unsigned char)s[i]) && !isdigit((unsigned char)s[i]) &&
            !(inner && (s[i] == '-' || s[i] == '.')))
            return false;
    }
    return true;
}

static err_t complete_node(arena_t *arena, topology_vars_t *vars, why_t *why) {
    char host[256] = "";
    if (!vars->node) {
        if (gethostname(host, sizeof host - 1) < 0) return why_errno(why, errno, "gethostname");
        for (char *c = host; *c; c++) *c = (char)tolower((unsigned char)*c);
        vars->node = arena_strdup(arena, host);
    }
    if (!is_node_name(vars->node))
        return why_set(why, ERR_INVALID,
                       "node name \"%s\": must be lower-case letters, digits, '-' and '.'; give "
                       "one with --node",
                       vars->node);
    return ERR_OK;
}

// A node keeps its family: at boot the addresses of the other one may come first.
static ip_family_t choose_family(arena_t *arena, const char *data) {
    last_start_t last;
    bool has_last = !last_start_load(arena, data, &last, NULL) && last.vars.node_ip;
    return ip_is_v6(has_last ? last.vars.node_ip : own_address(arena)) ? IP_V6 : IP_V4;
}

// Begins with the address and the home of the last start, if vars has them.
static void detect_node_ip(arena_t *arena, topology_vars_t *vars) {
    const own_addresses_t machine = own_addresses(arena, vars->family);
    node_address_t address;
    char home[NODE_HOME_SIZE];
    node_address_init(&address, vars->node_ip ? vars->node_home : NULL, vars->node_ip);
    (void)node_address_step(&address, &machine, clock_monotonic_ms());
    node_home_print(&address.home, home);
    vars->node_home = arena_strdup(arena, home);
    vars->node_ip = address.is_lost ? NODE_ADDRESS_NONE : arena_strdup(arena, address.current);
}

static err_t complete_node_ip(arena_t *arena, topology_vars_t *vars, why_t *why) {
    if (!vars->node_ip) vars->node_ip_is_detected = true;
    if (vars->node_ip_is_detected) {
        if (!vars->family) vars->family = choose_family(arena, vars->data);
        detect_node_ip(arena, vars);
    }
    if (!*vars->node_ip) vars->node_ip = NODE_ADDRESS_NONE;
    ip_t ip = ip_parse(vars->node_ip);
    if (!ip.family)
        return why_set(why, ERR_INVALID, "%s \"%s\": not an IP address",
                       vars->node_ip_is_of_file ? SETTINGS_FILE ": nodeIP" : "--node-ip",
                       vars->node_ip);
    if (ip.family == IP_V6) vars->node_ip = ip_print(arena, ip);
    return ERR_OK;
}

// A file that cannot be read changes nothing here: it stops a start, but must not stop `down`.
static void apply_settings_file(arena_t *arena, topology_vars_t *vars) {
    settings_t settings;
    if (vars->node_ip && streq(vars->node_ip, "auto")) vars->node_ip = NULL;
    if (settings_load(arena, vars_settings(vars), &settings, NULL)) return;
    const node_t *name = node_get(settings.in_file, "node");
    if (!vars->node && name) (void)!config_as_string(name, settings.file, &vars->node, NULL);
    if (vars->node_ip && !vars->node_ip_is_detected && !vars->node_ip_is_of_file) return;
    const char *ip = node_get_str(settings.in_file, "nodeIP");
    vars->node_ip_is_of_file = !is_empty(ip) && !streq(ip, "auto");
    vars->node_ip_is_detected = !vars->node_ip_is_of_file;
    if (vars->node_ip_is_of_file) vars->node_ip = ip;
}

const char *vars_socket(arena_t *arena, const char *socket, const char *run) {
    if (!socket && !run) socket = getenv("TROUPE_SOCKET");
    if (!is_empty(socket)) return socket;
    return arena_printf(arena, "%s/troupe.sock", vars_absolute(arena, run ? run : "/run/troupe"));
}

const char *vars_socket_folder(arena_t *arena) {
    const char *socket = getenv("TROUPE_SOCKET");
    if (is_empty(socket)) return NULL;
    socket = vars_absolute(arena, socket);
    return arena_strndup(arena, socket, (size_t)(strrchr(socket, '/') - socket));
}

void vars_follow_socket(arena_t *arena, topology_vars_t *vars) {
    if (!vars->run && !vars->data) vars->run = vars_socket_folder(arena);
}

const char *vars_data(arena_t *arena, const topology_vars_t *vars) {
    return vars_absolute(arena, vars->data ? vars->data : "/var/lib/troupe");
}

const char *vars_config(arena_t *arena, const topology_vars_t *vars) {
    return vars_absolute(arena, vars->config ? vars->config : "/etc/troupe");
}

const char *vars_run(arena_t *arena, const topology_vars_t *vars) {
    return vars_absolute(arena, vars->run ? vars->run : "/run/troupe");
}

err_t vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) {
    vars->data = vars_data(arena, vars);
    vars->run = vars_run(arena, vars);
    vars->config = vars_config(arena, vars);
    last_start_t last;
    if ((!vars->node || !vars->node_ip) && !last_start_load(arena, vars->data, &last, NULL)) {
        if (!vars->node) vars->node = last.vars.node;
        if (last.vars.node_ip_is_detected) last_start_keep_node_ip(&last, vars);
    }
    apply_settings_file(arena, vars);
    err_t e = complete_node(arena, vars, why);
    return e ? e : complete_node_ip(arena, vars, why);
}

const char *vars_pid_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/troupe.pid", vars->run);
}

const char *vars_lock_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/troupe.lock", vars->data);
}

err_t folder_make_private(const char *path, why_t *why) {
    struct stat st;
    if (stat(path, &st) < 0) return why_errno(why, errno, "%s", path);
    if (!(st.st_mode & (S_IRWXG | S_IRWXO))) return ERR_OK;
    if (st.st_mode & S_ISVTX)
        return why_set(why, ERR_PERMISSION, "%s is a folder for all users", path);
    return chmod(path, S_IRWXU) < 0 ? why_errno(why, errno, "chmod 0700 %s", path) : ERR_OK;
}
