// haproxy_config - renders the plan as the files that HAProxy reads at its start. Pure.
//
// Paths are written in hexadecimal, and only into the map. Hosts and the names of backends are DNS
// names. The table of the Gateways has encoded text. No other text of a user is in these files.
#pragma once
#include "actors/proxy/ingress/certificate_names.h"
#include "actors/proxy/ingress/haproxy_servers.h"
#include "runtime/api/helpers/network_settings.h"

// Files in the ingress' folder.
#define HAPROXY_CONFIG           "haproxy.cfg"
#define HAPROXY_TRIAL            "trial.cfg"
#define HAPROXY_ROUTES           "routes.map"
#define HAPROXY_CERTIFICATE_LIST "certificates.list"
#define HAPROXY_CERTIFICATES     "certificates" // a folder of ID.pem
#define HAPROXY_SELF_SIGNED      "self-signed.pem"
#define HAPROXY_TABLE            "gateways.map"
#define HAPROXY_SCRIPT           "gateways.lua"
#define HAPROXY_HASHED           "hashed" // a folder; each name is a hash of the text
#define HAPROXY_SOCKET           "admin.sock"
#define HAPROXY_ROOT             "root"     // the folder that HAProxy sees as /
#define HAPROXY_LOG_SOCKET       "log.sock" // in HAPROXY_ROOT

enum { HAPROXY_HTTP_PORT = 80, HAPROXY_HTTPS_PORT = 443 };
enum { HAPROXY_OWN_ID = 65523 }; // Debian and systemd give it to no user

typedef struct {
    const char *folder;
    int threads;
    bool has_ipv6;
    const char *(*certificate_id)(void *arg, const char *secret_key);
    void *arg;
    bool lacks_account; // the machine has no user and group "haproxy"
    const char *bundle; // the single file's folder, so that an upgrade reloads; NULL: none
    ingress_settings_t settings;
    imap_t closed_ports;                     // with Gateways: those that HAProxy cannot have
    certificate_names_fn *certificate_names; // with Gateways; it gets `arg`, too
} haproxy_host_t;

typedef struct haproxy_hashed_file {
    const char *name, *text;
    const struct haproxy_hashed_file *next;
} haproxy_hashed_file_t;

typedef struct {
    const char *config, *routes, *certificate_list;
    const char *table, *script; // NULL: there are no Gateways
    // A hash of all but the servers and the table, which HAProxy reports. Only a reload changes
    // it.
    const char *version;
    size_t old_processes_max;            // after a reload; fewer with a large configuration
    const haproxy_hashed_file_t *hashed; // authorities, and the certificate lists of listeners
} haproxy_files_t;

// Sets the paths of the backends' authorities. A backend whose id is in `refused` gets no traffic.
void haproxy_config_place_authorities(arena_t *arena, const char *folder, const map_t *refused,
                                      ingress_plan_t *plan);
// Returns the ports that the plan needs as the keys of a map. *returned*
imap_t haproxy_config_ports(const ingress_plan_t *plan);
haproxy_files_t haproxy_config_render(arena_t *arena, const haproxy_host_t *host,
                                      const ingress_plan_t *plan, const haproxy_servers_t *servers);
