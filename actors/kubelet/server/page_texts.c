// page_texts - writes the pages /pods and /configz from the kubelet's state.
#include "actors/kubelet/server/pages.h"
#include "runtime/api/codec/codec.h"
#include "runtime/format/json_writer.h"

const record_t *page_record_of(const entry_t *e) {
    return e->record && !e->is_static ? e->record : e->own;
}

void page_write_pods(actor_t *me, text_t *out) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0, written = 0;
    json_addf(out, "{'kind':'PodList','apiVersion':'v1','metadata':{},'items':[");
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const record_t *record = page_record_of(e);
        if (!record) continue;
        if (written++) text_addc(out, ',');
        json_write_msg(record->object, out);
    }
    text_add(out, "]}\n");
}

static void add_setting(text_t *out, const char *name, const char *value) {
    json_addf(out, ",'%s':'%s'", name, value);
}

// Under the names of Kubernetes' KubeletConfiguration.
void page_write_config(actor_t *me, text_t *out) {
    const kubelet_args_t *a = &((kubelet_t *)actor_state(me))->args;
    json_addf(out, "{'kubeletconfig':{'kind':'KubeletConfiguration','apiVersion':"
                   "'kubelet.config.k8s.io/v1beta1'");
    add_setting(out, "clusterDomain", or_empty(a->cluster_domain));
    add_setting(out, "podLogsDir", or_empty(a->pod_log_dir));
    json_addf(out, ",'port':%d", kubelet_port(me) > 0 ? kubelet_port(me) : 0);
    add_setting(out, "staticPodPath", or_empty(a->manifest_dir));
    json_addf(out, ",'maxPods':%lld,'containerLogMaxSize':'%lld','containerLogMaxFiles':%lld",
              (long long)a->pods_max, (long long)a->log_max_bytes, (long long)a->log_files_max);
    json_addf(out, ",'nodeStatusReportFrequency':'%llds','clusterDNS':[",
              (long long)a->status_interval_ms / 1000);
    for (size_t i = 0; i < a->cluster_dns.len; i++) json_addf(out, ",'%s'", a->cluster_dns.at[i]);
    text_add(out, "]}}\n");
}
