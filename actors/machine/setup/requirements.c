#include "actors/machine/setup/requirements.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/linux/own_address.h"
#include "runtime/linux/program.h"
#include <unistd.h>

enum {
    NODES = NEEDED_BY_MASTER | NEEDED_BY_WORKER,
    ALL = NODES | NEEDED_BY_WITNESS,
    PEERS = NEEDED_BY_MASTER | NEEDED_BY_WITNESS,
};

const host_requirement_t requirements[] = {
    {"root access", NULL, REQUIREMENT_ROOT, ALL},
    {"containerd", "containerd", REQUIREMENT_PROGRAM, NODES},
    {"runc", "runc", REQUIREMENT_PROGRAM, NODES},
    {"iptables", "iptables", REQUIREMENT_PROGRAM, NODES},
    {"/usr/lib/cni/bridge /opt/cni/bin/bridge", "containernetworking-plugins", REQUIREMENT_FILE,
     NODES},
    {"6440", NULL, REQUIREMENT_PORT, NEEDED_BY_MASTER}, // workers and troupectl
    {"6441", NULL, REQUIREMENT_PORT, PEERS},            // masters among each other
    {REQUIREMENTS_API_PORT, NULL, REQUIREMENT_PORT, NEEDED_BY_MASTER},
    {0},
};

static void say_missing(text_t *out, const host_requirement_t *r, text_t *packages) {
    switch (r->type) {
    case REQUIREMENT_ROOT:
        text_add(out, "root access is missing: type sudo before the command\n");
        break;
    case REQUIREMENT_PORT:
        text_addf(out, "TCP port %s is in use: `ss -ltnp 'sport = :%s'` shows the program\n",
                  r->name, r->name);
        break;
    case REQUIREMENT_PROGRAM:
    case REQUIREMENT_FILE: text_addf(packages, " %s", r->package); break;
    }
}

void requirements_missing(text_t *out, unsigned role, requirement_has_fn *has, void *arg) {
    text_t packages = TEXT_HEAP;
    for (const host_requirement_t *r = requirements; r->name; r++) {
        if (r->type == REQUIREMENT_FILE && role & REQUIREMENTS_OWN_CNI) continue;
        if (streq(r->name, REQUIREMENTS_API_PORT) && role & REQUIREMENTS_OTHER_API_PORT) continue;
        if ((r->roles & role) && !has(arg, r->type, r->name)) say_missing(out, r, &packages);
    }
    if (packages.len) text_addf(out, "packages are missing: apt install%s\n", text_str(&packages));
    text_done(&packages);
}

// ---- this machine -------------------------------------------------------------------------------
static bool is_in_path(const char *program) {
    CLEANUP(free_charp) char *path = program_find(program);
    return path;
}

static bool is_any_file(const char *files) {
    CLEANUP(free_charp) char *copy = str_dup(files);
    for (char *rest = copy, *file; (file = strsep(&rest, " "));)
        if (access(file, F_OK) == 0) return true;
    return false;
}

static bool has_here(void *arg, requirement_type_t type, const char *name) {
    switch (type) {
    case REQUIREMENT_ROOT: return geteuid() == 0;
    case REQUIREMENT_PROGRAM: return bundle_folder() || is_in_path(name);
    case REQUIREMENT_FILE: return bundle_folder() || is_any_file(name);
    case REQUIREMENT_PORT: return own_address_has_free_port((uint16_t)strtoul(name, NULL, 10));
    }
    return true;
}

void requirements_missing_here(text_t *out, unsigned role) {
    requirements_missing(out, role, has_here, NULL);
}

void requirements_packages_here(text_t *out, unsigned role) {
    for (const host_requirement_t *r = requirements; r->name; r++)
        if (r->package && r->roles & role && !has_here(NULL, r->type, r->name))
            text_addf(out, " %s", r->package);
}

void requirements_port_here(text_t *out, const char *port) {
    if (!has_here(NULL, REQUIREMENT_PORT, port))
        say_missing(out, &(host_requirement_t){port, NULL, REQUIREMENT_PORT}, NULL);
}
