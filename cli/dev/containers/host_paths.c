#include "cli/dev/containers/host_paths.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/clock.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"
#include <unistd.h>

static const char *find_hidden(const host_paths_t *self, const Core__Pod *pod) {
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const Core__VolumeSource *source = pod->spec->volumes[i]->volumesource;
        const char *path = source && source->hostpath ? or_empty(source->hostpath->path) : "";
        if (site_access_hides(self->access, self->shared, path) && !access(path, F_OK)) return path;
    }
    return NULL;
}

static err_t write_event(client_t *client, const Meta__ObjectMeta *pod, const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    char now[TIME_TEXT_MAX];
    why_t why;
    rfc3339_print(clock_wall_ms() / 1000, 0, 0, now);
    const char *event = json_printf(
        &arena,
        "{'apiVersion':'v1','kind':'Event','metadata':{'namespace':'%s','name':'host-path.%s'},"
        "'involvedObject':{'apiVersion':'v1','kind':'Pod','namespace':'%s','name':'%s','uid':'%s'},"
        "'type':'Warning','reason':'HostPathNotMounted','source':{'component':'troupe-dev'},"
        "'firstTimestamp':'%s','lastTimestamp':'%s','count':1,'message':'hostPath %s is a path of "
        "the node, not of your computer; start the cluster with --mount for that folder'}",
        pod->namespace_, pod->uid, pod->namespace_, pod->name, pod->uid, now, now, path);
    return admin_apply(client, &arena, event, &why);
}

void host_paths_warn(host_paths_t *self, client_t *client, admin_list_t pods) {
    map_t checked = {0};
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods.at[i];
        const char *uid = pod->metadata->uid;
        const char *path = map_get(&self->checked, uid) ? NULL : find_hidden(self, pod);
        if (!path || !write_event(client, pod->metadata, path)) map_put(&checked, uid, self);
    }
    map_done(&self->checked);
    self->checked = checked;
}
