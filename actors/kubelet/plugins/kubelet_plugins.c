// kubelet_plugins - registers node plugins (plugin_registry.h), and runs their gRPC clients.
//
// A new type of plugin is a plugin_type_t and a row of `types`.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/plugins/plugin_registry.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"

extern const plugin_type_t kubelet_device_plugin_type, kubelet_dra_plugin_type;
static const plugin_type_t *const types[] = {
    &kubelet_device_plugin_type,
    &kubelet_dra_plugin_type,
    &csi_plugin_type,
    NULL,
};

enum { TIMER_REGISTRY }; // the other timers are the numbers of clients

typedef struct {
    plugin_clients_t clients;
    plugin_registry_t *registry; // NULL: a simulated node, or the folder cannot be followed
} kubelet_plugins_t;

plugin_clients_t *kubelet_plugin_clients(actor_t *me) {
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    k->clients.me = me;
    k->clients.first_tag = module_tag(MODULE_PLUGINS, 0);
    return &k->clients;
}

const char *kubelet_root_path(actor_t *me, const char *name) {
    const kubelet_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/%s", self->args.root_dir, name);
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    if (self->args.simulated) return;
    why_t why;
    // The charts of drivers mount these two as hostPath volumes of the type Directory.
    if (!fs_make_dirs(kubelet_root_path(me, "plugins"), 0750, &why) &&
        !fs_make_dirs(kubelet_root_path(me, "pods"), 0750, &why))
        k->registry = plugin_registry_new(kubelet_plugin_clients(me),
                                          kubelet_root_path(me, PLUGINS_REGISTRY_FOLDER), types,
                                          module_tag(MODULE_PLUGINS, TIMER_REGISTRY), &why);
    if (!k->registry)
        log_warn(actor_address(me), "%s; drivers cannot register. Check the option rootDir",
                 why.text);
}

static void settle(actor_t *me) {
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    plugin_clients_settle(&k->clients);
    if (k->registry) plugin_registry_settle(k->registry);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    if (id == TIMER_REGISTRY)
        plugin_registry_on_timer(k->registry);
    else
        plugin_clients_on_timer(&k->clients, id);
}

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    if (k->registry) plugin_registry_on_fd(k->registry, fd);
    plugin_clients_on_fd(&k->clients, fd, epoll_events);
}

static void stop(actor_t *me) {
    kubelet_plugins_t *k = module_state(me, MODULE_PLUGINS);
    plugin_clients_done(&k->clients);
    plugin_registry_destroy(&k->registry);
}

const module_t kubelet_plugins_module = {.state_size = sizeof(kubelet_plugins_t),
                                         .start = start,
                                         .stop = stop,
                                         .settle = settle,
                                         .on_timer = on_timer,
                                         .on_fd = on_fd};
