#include "cli/dev/containers/site_access.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "runtime/format/number.h"
#include "runtime/linux/dev_machine.h"
#include <sys/stat.h>

enum { HTTP_PORT = 80, HTTPS_PORT = 443 };

static bool is_within(const char *path, const char *folder) {
    return has_prefix(path, folder) && strchr("/", path[strlen(folder)]);
}

// A machine needs its own folder there, or below.
static bool is_of_machine(const char *path) {
    static const char *const trees[] = {"/dev",     "/proc",    "/run",     "/sys",
                                        "/var/lib", "/var/log", "/var/run", "/opt/cni"};
    static const char *const roots[] = {"", "/", "/tmp", "/var", "/var/tmp", "/etc"};
    for (size_t i = 0; i < LENGTH_OF(trees); i++)
        if (is_within(path, trees[i])) return true;
    for (size_t i = 0; i < LENGTH_OF(roots); i++)
        if (streq(path, roots[i])) return true;
    return false;
}

// Returns the path without ".", ".." and repeated slashes. Links stay, as in a hostPath.
static const char *normal_path(arena_t *arena, const char *path) {
    text_t out = {.arena = arena};
    for (char *rest = arena_strdup(arena, path), *part; (part = strsep(&rest, "/"));) {
        if (streq(part, "..") && out.len) {
            out.len = (size_t)(strrchr(out.at, '/') - out.at);
            out.at[out.len] = 0;
        } else if (*part && !streq(part, ".") && !streq(part, "..")) {
            text_addf(&out, "/%s", part);
        }
    }
    return text_str(&out);
}

err_t site_access_add_folder(site_access_t *self, arena_t *arena, const char *path, why_t *why) {
    const char *folder = normal_path(arena, vars_absolute(arena, path));
    struct stat st;
    if (!*path || is_of_machine(folder))
        return why_set(why, ERR_USAGE, "--mount \"%s\": each node needs that folder for itself",
                       path);
    if (stat(folder, &st) || !S_ISDIR(st.st_mode))
        return why_set(why, ERR_USAGE, "--mount %s: that is no folder", folder);
    for (size_t i = 0; i < self->folders_len; i++)
        if (streq(self->folders[i], folder)) return ERR_OK;
    if (self->folders_len == SITE_ACCESS_MAX)
        return why_set(why, ERR_USAGE, "at most %d folders can be mounted", SITE_ACCESS_MAX);
    self->folders[self->folders_len++] = folder;
    return ERR_OK;
}

bool site_access_has_port(const site_access_t *self, int port) {
    for (size_t i = 0; i < self->ports_len; i++)
        if (self->ports[i] == port) return true;
    return false;
}

err_t site_access_add_port(site_access_t *self, const char *port, why_t *why) {
    int64_t number;
    if (!number_parse(port, 1, UINT16_MAX, &number))
        return why_set(why, ERR_USAGE, "--local-port \"%s\": want a number from 1 to 65535", port);
    if (gateway_api_is_reserved_port(number) || number == HTTP_PORT || number == HTTPS_PORT)
        return why_set(why, ERR_USAGE, "--local-port %s: the nodes need that port themselves",
                       port);
    if (site_access_has_port(self, (int)number)) return ERR_OK;
    if (self->ports_len == SITE_ACCESS_MAX)
        return why_set(why, ERR_USAGE, "at most %d local ports can be given", SITE_ACCESS_MAX);
    self->ports[self->ports_len++] = (int)number;
    return ERR_OK;
}

bool site_access_hides(const site_access_t *self, const char *shared, const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    path = normal_path(&arena, path);
    CLEANUP(free_charp) char *real = realpath(path, NULL);
    bool leads_outside = false; // by a link in a mounted folder
    for (size_t i = 0; i < self->folders_len; i++) {
        if (!is_within(path, self->folders[i])) continue;
        CLEANUP(free_charp) char *folder = realpath(self->folders[i], NULL);
        if (!real || !folder || is_within(real, folder)) return false;
        leads_outside = true;
    }
    if (leads_outside) return site_access_hides(self, shared, real);
    for (char *rest = arena_strdup(&arena, shared), *folder; (folder = strsep(&rest, ":"));)
        if (*folder == '/' && folder[1] && is_within(path, folder)) return false;
    return !is_of_machine(path) && !dev_machine_shows(path);
}
