// plugin_registry - finds node plugins by their sockets in ROOT/plugins_registry, and registers
// them.
//
//     a socket appears ─► GetInfo ─► on_offer of the plugin's type
//         ─► plugin_accept or plugin_refuse ─► NotifyRegistrationStatus
//     the socket is removed or replaced ─► on_gone
//
// The folder and its subfolders are followed by inotify. Nothing is stored: a new kubelet finds the
// sockets again. A registration that fails is repeated with back-off.
#pragma once
#include "actors/kubelet/plugins/plugin_client.h"
#include "runtime/base/vec.h"

#define PLUGINS_REGISTRY_FOLDER "plugins_registry"

// It is valid from on_offer until on_gone returns.
typedef struct {
    const char *name;     // as the plugin has sent it: the type must check it
    const char *endpoint; // the socket of its service
    const char **versions;
    size_t versions_len;
    plugin_client_t *client; // for the endpoint. The registry closes it.
    void *state;             // for the type's own use
} plugin_t;

typedef struct {
    const char *name; // "CSIPlugin"
    // Must lead to plugin_accept or plugin_refuse, now or later, unless on_gone comes first.
    // Two sockets may offer the same name, as during an update of a driver.
    void (*on_offer)(actor_t *me, plugin_t *plugin);
    // Called once for each offer, also after a refusal, but not when the actor stops.
    void (*on_gone)(actor_t *me, plugin_t *plugin);
} plugin_type_t;

void plugin_accept(plugin_t *plugin);
void plugin_refuse(plugin_t *plugin, const char *reason);

typedef struct plugin_registry plugin_registry_t;

// Makes the folder, and finds the sockets that are there. `types` ends with NULL, and is borrowed
// like the pool. Returns NULL if the folder cannot be followed.
plugin_registry_t *plugin_registry_new(plugin_clients_t *pool, const char *folder,
                                       const plugin_type_t *const *types, uint64_t timer_tag,
                                       why_t *why) MUST_USE;
void plugin_registry_destroy(plugin_registry_t **registry);
void plugin_registry_on_fd(plugin_registry_t *registry, int fd);
void plugin_registry_on_timer(plugin_registry_t *registry);
void plugin_registry_settle(plugin_registry_t *registry); // calls on_offer and on_gone
