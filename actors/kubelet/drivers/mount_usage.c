// mount_usage - how full the volumes of drivers are, for the kubelet's metrics.
//
// A volume is measured when it is mounted, and again when its figures are read and are old. A page
// never waits for a driver, so it shows the figures of the reading before.
#include "actors/kubelet/drivers/mount_volume.h"

enum { RECENT_MS = 10 * 1000 };

static const mount_t *done_mount(const mount_volume_t *v) {
    for (size_t i = 0; i < v->state.pods.len; i++)
        if (v->state.pods.at[i]->is_done && v->state.pods.at[i]->want == MOUNT_WANTED)
            return v->state.pods.at[i];
    return NULL;
}

static void store(mount_volume_t *v, const Csi__NodeGetVolumeStatsResponse *stats) {
    v->is_measuring = false;
    blob_unref(&v->usage);
    if (stats) v->usage = msg_blob(&stats->base);
}

static void on_stats(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    mount_volume_t *v = mounts_volume(me, tag);
    if (v) store(v, reply->body);
}

void mount_usage_on_reply(actor_t *me, mount_volume_t *v, const Node__HostMountReply *reply) {
    Csi__NodeGetVolumeStatsResponse stats = {.base.descriptor =
                                                 &csi__node_get_volume_stats_response__descriptor,
                                             .n_usage = reply ? reply->n_usage : 0,
                                             .usage = reply ? reply->usage : NULL};
    store(v, reply ? &stats : NULL);
}

void mount_usage_measure(actor_t *me, mount_volume_t *v) {
    const kubelet_t *self = actor_state(me);
    const mount_t *m = done_mount(v);
    bool is_recent = v->measured_ms && actor_now_ms(me) - v->measured_ms < RECENT_MS;
    if (!m || v->is_inline || v->is_measuring || is_recent) return;
    const csi_driver_t driver = *v->driver ? csi_driver(me, v->driver) : (csi_driver_t){0};
    if (*v->driver && !csi_can(driver.capabilities, CSI_CAN_MEASURE)) return;
    v->is_measuring = true;
    v->measured_ms = actor_now_ms(me);
    uint64_t tag = mount_tag(v, MOUNT_TAG_USAGE);
    Csi__VolumeAtPath of_driver = {.base.descriptor = &csi__volume_at_path__descriptor,
                                   .volume_id = m->record->handle,
                                   .path = m->record->path};
    Node__HostMount of_host = {.base.descriptor = &node__host_mount__descriptor,
                               .kind = NODE__HOST_MOUNT__KIND__MEASURE,
                               .record = (Node__MountRecord *)m->record};
    if (driver.client)
        plugin_client_call(driver.client,
                           &(plugin_call_t){CSI_NODE_SERVICE "NodeGetVolumeStats", &of_driver.base,
                                            &csi__node_get_volume_stats_response__descriptor,
                                            CSI_CALL_TIMEOUT_MS, on_stats, .tag = tag});
    else
        actor_ask(me, self->host_address, &of_host.base, CSI_CALL_TIMEOUT_MS, tag);
}

bool kubelet_mount_usage(actor_t *me, const char *uid, const char *volume_name,
                         kubelet_mount_usage_t *ret_usage) {
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));)
        for (size_t i = 0; i < v->state.pods.len; i++) {
            const mount_t *m = v->state.pods.at[i];
            if (!m->is_done || m->record->is_inline || !streq(m->record->pod_uid, uid) ||
                !streq(m->record->name, volume_name))
                continue;
            mount_usage_measure(me, v);
            if (!v->usage) return false;
            const Csi__NodeGetVolumeStatsResponse *stats =
                msg_unpack_own(actor_arena(me), &csi__node_get_volume_stats_response__descriptor,
                               blob_bytes(v->usage));
            *ret_usage = (kubelet_mount_usage_t){0};
            for (size_t k = 0; k < stats->n_usage; k++) {
                const Csi__VolumeUsage *u = stats->usage[k];
                kubelet_amounts_t amounts = {u->total, u->used, u->available};
                if (u->unit == CSI__VOLUME_USAGE__UNIT__BYTES) ret_usage->bytes = amounts;
                if (u->unit == CSI__VOLUME_USAGE__UNIT__INODES) ret_usage->inodes = amounts;
            }
            return stats->n_usage > 0;
        }
    return false;
}
