#include "actors/steps/upgrade/upgrade_health.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/kubelet/pod/plan/pressure.h"
#include "actors/machine/install/handover.h"
#include "actors/machine/install/versions.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/format/ip.h"
#include "runtime/net/https_client.h"
#include <errno.h>
#include <sys/statvfs.h>

enum {
    ROOM_BYTES =
        320 << 20, // a version's folder, and more than 100 MiB for what pods write meanwhile
    API_TIMEOUT_MS = 3000,
};

// Returns the arguments of the role's actor; NULL: this machine has none.
static const void *args_of(arena_t *arena, const topology_vars_t *vars, const char *role) {
    topology_t *topology = ARENA_NEW(arena, topology_t);
    last_start_t last;
    if (last_start_load(arena, vars->data, &last, NULL) || !last.topology ||
        topology_load(arena, last.topology, vars, topology, NULL))
        return NULL;
    return role_first_args(role, topology, arena);
}

err_t upgrade_health_check_room(arena_t *arena, const topology_vars_t *vars, int64_t file_bytes,
                                why_t *why) {
    const kubelet_args_t *node = args_of(arena, vars, "kubelet");
    struct statvfs disk;
    if (statvfs(bundle_base(), &disk)) return why_errno(why, errno, "%s", bundle_base());
    int64_t capacity = (int64_t)(disk.f_blocks * disk.f_frsize);
    int64_t wanted = file_bytes + ROOM_BYTES +
                     pressure_disk_threshold(node ? node : &(kubelet_args_t){0}, capacity);
    if ((int64_t)(disk.f_bavail * disk.f_frsize) >= wanted) return ERR_OK;
    return why_set(why, ERR_DISK_FULL,
                   "the disk of %s needs %lld MiB of free space, so that no pod is evicted",
                   bundle_base(), (long long)(wanted >> 20));
}

static const char *why_no_api(arena_t *arena, const topology_vars_t *vars) {
    const gateway_args_t *gateway = args_of(arena, vars, "gateway");
    if (!gateway || !gateway->port || gateway->listener_fd) return "";
    const char *host = gateway_listens_on_all(gateway) ? vars->node_ip : gateway->address;
    const https_client_t client = {.address = ip_with_port(arena, host, (int)gateway->port),
                                   .timeout_ms = API_TIMEOUT_MS};
    https_answer_t answer;
    why_t why;
    if (https_call(&client, "/version", NULL, &answer, &why))
        return arena_printf(arena, "it does not serve the HTTPS API: %s", why.text);
    https_answer_done(&answer);
    return "";
}

const char *upgrade_health_missing(arena_t *arena, const topology_vars_t *vars) {
    if (!handover_is_requested(vars->run, versions_own())) return "";
    if (!handover_read_notes(arena, vars->run).serves)
        return "not all of its processes have started";
    if (versions_tool_is_outdated(bundle_base(), "haproxy"))
        return "HAProxy of the new version has not started";
    return why_no_api(arena, vars);
}
