#include "cli/dev/dev_containers.h"
#include "actors/machine/admin/admin_api.h"
#include "cli/dev/containers/site.h"
#include "cli/dev/containers/site_needs.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_program.h"
#include "runtime/api/helpers/volumes.h"
#include <sys/socket.h>
#include <sys/un.h>

enum { CALL_MS = 30 * 1000, HOST_MAX = 254 };

static bool claim_host(dev_cluster_t *c, int64_t host) {
    struct sockaddr_un name = {.sun_family = AF_UNIX}; // an abstract one
    if (c->host_fd < 0 || host < 1 || host > HOST_MAX) return false;
    c->host = (int)host;
    (void)snprintf(name.sun_path + 1, sizeof name.sun_path - 1, "troupe-127.0.0.%d", c->host);
    return !bind(c->host_fd, (struct sockaddr *)&name, sizeof name);
}

// Each cluster of a computer has an address of its own, so all of them can have the same ports.
static void choose_host(dev_cluster_t *c, int64_t former) {
    c->host = 1;
    c->host_fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (claim_host(c, former)) return;
    for (int host = 1; host <= HOST_MAX && !claim_host(c, host); host++) continue;
    if (former)
        (void)fprintf(stderr,
                      "warning: another cluster has 127.0.0.%lld, so the ports of this one are now "
                      "on 127.0.0.%d\n",
                      (long long)former, c->host);
}

err_t dev_containers_prepare(dev_cluster_t *c, const dev_options_t *o, why_t *why) {
    const char *own = or_empty(dev_own_program(&c->arena));
    if (has_prefix(own, "/var/lib/") || has_prefix(own, "/run/"))
        return why_set(why, ERR_UNSUPPORTED,
                       "each node has its own /var/lib and /run; put %s into another folder", own);
    const err_t err = site_needs_check(why);
    if (err) return err;
    choose_host(c, o->former_host);
    if (!c->cgroup)
        (void)fputs(
            "warning: no cgroup is delegated, so limits of pods do not hold and their usage "
            "is not measured.\nWith cgroup v2: systemd-run --user --scope -p Delegate=yes "
            "troupe dev --containers\n",
            stderr);
    return ERR_OK;
}

static const char *registries_file(arena_t *arena) {
    const char *config = or_empty(getenv("XDG_CONFIG_HOME"));
    if (*config != '/') config = arena_printf(arena, "%s/.config", or_empty(getenv("HOME")));
    return arena_printf(arena, "%s/troupe/registries.yaml", config);
}

err_t dev_containers_run(dev_cluster_t *c, const dev_options_t *o, int status_fd, why_t *why) {
    const site_options_t site = {.folder = c->folder,
                                 .cache = dev_folder_cache(&c->arena),
                                 .registries = registries_file(&c->arena),
                                 .cgroup = c->cgroup,
                                 .program = dev_own_program(&c->arena),
                                 .access = &o->access,
                                 .machines = (size_t)o->shape.nodes,
                                 .masters = (size_t)o->shape.masters,
                                 .has_run = o->folder,
                                 .is_disposable = dev_folder_is_disposable,
                                 .host_address = arena_printf(&c->arena, "127.0.0.%d", c->host),
                                 .api_port = c->port,
                                 .status_fd = status_fd};
    return site_run(&site, why);
}

err_t dev_containers_complete(dev_cluster_t *c, why_t *why) {
    static const char standard[] =
        "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: "
        "{name: standard}, provisioner: " LOCAL_PATH ", volumeBindingMode: WaitForFirstConsumer}";
    CLEANUP(client_destroy) client_t *client = NULL;
    const err_t err =
        client_new(&(client_options_t){.socket = c->socket, .timeout_ms = CALL_MS}, &client, why);
    return err ? err : admin_apply(client, &c->arena, standard, why);
}
