// Which actors there are. To add one: a row, and a line in the topology files that should run it.
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/chaos/chaos_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/dns/dns_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/steps/upgrader_actor.h"
#include "actors/machine/membership/machines_actor.h"
#include "actors/machine/topology/role.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/scheduler/scheduler_actor.h"
#include "actors/shared/network/cluster_ranges.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "runtime/client/informers_actor.h"

static const proxy_args_t proxy_args_default = PROXY_ARGS_DEFAULT;

// The controller of load balancers keeps the kubelet's default port free, while that is on.
static void find_own_ports(const topology_t *t, const char *name, arena_t *arena, void *args) {
    own_ports_t *own = &((proxy_args_t *)args)->own_ports;
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    const kubelet_args_t *kubelet = role_named_args("kubelet", name, t, arena);
    if (gateway) own->api = (own_port_t){gateway->address, gateway->port};
    if (kubelet) own->kubelet = (own_port_t){kubelet->address, kubelet->port};
    own->data_dir = t->vars.data;
    ((proxy_args_t *)args)->data_dir = kubelet ? kubelet->data_dir : t->vars.data;
}

static const char *settings_file_of(const topology_t *t, arena_t *arena, const char *name) {
    return arena_printf(arena, "%s/" SETTINGS_SHARED_FOLDER "/%s", t->vars.data, name);
}

static void find_settings(const topology_t *t, const char *name, arena_t *arena, void *args) {
    ((gateway_args_t *)args)->settings_file = settings_file_of(t, arena, SETTINGS_IN_USE_FILE);
}

static void find_hashes(const topology_t *t, const char *name, arena_t *arena, void *args) {
    ((apiserver_args_t *)args)->hashes_file = settings_file_of(t, arena, SETTINGS_HASHES_FILE);
    ((apiserver_args_t *)args)->shared_keys = settings_file_of(t, arena, "encryptionKeys");
}

static void find_data_dir(const topology_t *t, const char *name, arena_t *arena, void *args) {
    ((upgrader_args_t *)args)->data_dir = t->vars.data;
}

//  role · actor · args · defaults · component file's kind and fields · needs root ·
//  whom it speaks with · why it stays · whether it goes to other machines, too
const role_t roles[] = {
    {"apiserver", &apiserver_actor, sizeof(apiserver_args_t), &apiserver_args_default, "ApiServer",
     apiserver_config, false, "* cli", NULL, true, .ipv6_option = "serviceRange",
     .ipv6_default = CLUSTER_SERVICE_RANGE_IPV6, .complete = find_hashes},
    {"chaos", &chaos_actor, 0, NULL, NULL, NULL, false, "*", NULL,
     true}, // sees whom it strikes fall
    {"controllers", &controllers_actor, sizeof(controllers_args_t), &controllers_args_default,
     "Controllers", controllers_config, false, "apiserver", NULL, true, .ipv6_option = "podRange",
     .ipv6_default = CLUSTER_POD_RANGE_IPV6},
    {"disk", &disk_actor, sizeof(disk_args_t), NULL, "Disk", disk_config, false, "store",
     "it holds the files of its store member"},
    {"dns", &dns_actor, sizeof(dns_args_t), &dns_args_default, "Dns", dns_config, true, "apiserver",
     "pods of this machine ask it", .beside = {{"proxy", offsetof(dns_args_t, has_proxy)}}},
    {"gateway", &gateway_actor, sizeof(gateway_args_t), &gateway_args_default, "Gateway",
     gateway_config, false, "apiserver", "clients are connected to its port",
     .complete = find_settings},
    {"informers", &informers_actor, 0, NULL, NULL, NULL, false, "apiserver",
     "it serves the actors of its own process"},
    {"kubelet", &kubelet_actor, sizeof(kubelet_args_t), NULL, "Kubelet", kubelet_config, true,
     "apiserver", .companion = &host_actor,
     .beside = {{"dns", offsetof(kubelet_args_t, has_dns)},
                {"port", offsetof(kubelet_args_t, has_port_actor)}},
     .file_option = "registriesFile", .file_name = "registries.yaml"},
    {"machines", &machines_actor, sizeof(machines_args_t), &machines_args_default, "Machines",
     machines_config, false, "apiserver", "it keeps files of its machine"},
    {"port", &port_actor, 0, NULL, NULL, NULL, false, "kubelet", "clients are connected to it"},
    {"proxy", &proxy_actor, sizeof(proxy_args_t), &proxy_args_default, "Proxy", proxy_config, true,
     "apiserver", .beside = {{"port", offsetof(proxy_args_t, has_port_actor)}},
     .complete = find_own_ports},
    {"scheduler", &scheduler_actor, sizeof(scheduler_args_t), &scheduler_args_default, "Scheduler",
     scheduler_config, false, "apiserver", NULL, true},
    {"store", &store_actor, sizeof(store_args_t), NULL, "Store", store_config, false,
     "apiserver disk store"},
    {"upgrader", &upgrader_actor, sizeof(upgrader_args_t), NULL, NULL, NULL, true, "apiserver",
     "it upgrades its machine", .complete = find_data_dir},
    {NULL},
};
