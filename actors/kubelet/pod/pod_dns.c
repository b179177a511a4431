// pod_dns - gives a pod the cluster's DNS server while Service kube-dns cannot be read.
//
// A pod keeps its resolv.conf for life. So the node records the last address in a file, for static
// pods without an API server, and for the minute after a deletion of that Service.
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/pod_state.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/ip.h"

static const char *record_path(actor_t *me) {
    const pod_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/" KUBELET_DNS_FILE, self->args->kubelet->data_dir);
}

static void read_record(actor_t *me) {
    pod_t *self = actor_state(me);
    if (!fs_read_start(record_path(me), self->last_dns_ip, sizeof self->last_dns_ip) ||
        ip_parse(self->last_dns_ip).family == IP_NONE)
        *self->last_dns_ip = 0;
}

void pod_dns_record(actor_t *me) {
    pod_t *self = actor_state(me);
    const pod_scene_t scene = pod_scene_of(self, me);
    const Core__Service *service = scene.find(scene.find_arg, OBJECT_DNS, DNS_SERVICE);
    const char *ip = service && service->spec ? or_empty(service->spec->clusterip) : "";
    why_t why;
    read_record(me);
    if (streq(ip, self->last_dns_ip) || ip_parse(ip).family == IP_NONE) return;
    const kubelet_args_t *node = self->args->kubelet;
    if (needed_disks_check_data(or_empty(node->run_dir), node->data_dir, &why) ||
        fs_replace(record_path(me), ip, strlen(ip), 0644, &why))
        log_warn(actor_address(me), "%s", why.text);
}

// The DNS server of a new cluster creates its Service soon. The wait has an end, because a webhook
// in this very pod may have to admit that Service.
bool pod_dns_waits(actor_t *me) {
    pod_t *self = actor_state(me);
    read_record(me);
    if (*self->last_dns_ip) return false;
    if (pod_is_static(self->pod) || ++self->dns_tries >= POD_DNS_TRIES) {
        pod_event(me, NULL, "Warning", "MissingClusterDNS",
                  "the Service kube-system/" DNS_SERVICE " is not known, so a pod that starts now "
                  "finds no Service by its name. Start it anew when that Service is back");
        return false;
    }
    if (self->dns_tries == POD_DNS_QUICK_TRIES)
        pod_event(me, NULL, "Warning", "MissingClusterDNS",
                  "waits for the Service kube-system/" DNS_SERVICE);
    return true;
}
