#include "cli/troupe/import/import_finish.h"
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/setup/k3s_volumes.h"
#include "cli/troupe/topology/former_k3s.h"
#include "cli/troupe/upgrade/upgrade_call.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

enum { CONNECT_MS = 10 * 1000 };

static const char *path_of(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    return source->local ? source->local->path : source->hostpath ? source->hostpath->path : NULL;
}

static bool is_on(const ProtobufCMessage *volume, const ProtobufCMessage *node) {
    const char *hostname = object_annotation(volume, ANNOTATION_IMPORTED);
    return hostname && path_of((const Core__PersistentVolume *)volume) &&
           streq(hostname, or_empty(object_label(node, LABEL_HOSTNAME)));
}

static err_t adopt(client_t *client, arena_t *arena, const Core__PersistentVolume *volume,
                   why_t *why) {
    const Meta__ObjectMeta *meta = volume->metadata;
    text_t finalizers = {.arena = arena};
    // The API refuses a new finalizer for a volume that is being deleted. Its folder then stays.
    if (!meta->deletiontimestamp) json_addf(&finalizers, "'" LOCAL_PATH "'");
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!has_prefix(meta->finalizers[i], "external-provisioner."))
            json_addf(&finalizers, ",'%s'", meta->finalizers[i]);
    const char *json = json_printf(
        arena,
        "{'metadata':{'uid':'%s','finalizers':[%s],'annotations':{'" ANNOTATION_IMPORTED "':null,"
        "'" ANNOTATION_PROVISIONER "':'" LOCAL_PATH "','" ANNOTATION_FOLDER_USED "':'true'}},"
        "'spec':{'local':null,'hostPath':null,"
        "'csi':{'driver':'" LOCAL_PATH_DRIVER "','volumeHandle':'%s'}}}",
        meta->uid, text_str(&finalizers), meta->name);
    return admin_patch(client, arena, &persistentvolume_kind, meta->name, json, why);
}

static err_t finish_on(client_t *client, arena_t *arena, const topology_vars_t *vars,
                       const ProtobufCMessage *node, const admin_list_t *volumes, why_t *why) {
    const char *name = object_meta_read(node)->name, *answer;
    text_t lines = {.arena = arena};
    size_t count = 0;
    for (size_t i = 0; i < volumes->len; i++)
        if (is_on(volumes->at[i], node))
            text_addf(&lines, "%s %s\n", object_meta_read(volumes->at[i])->name,
                      path_of((const Core__PersistentVolume *)volumes->at[i]));
    text_addc(&lines, '\n');
    err_t err = upgrade_call(vars, arena, name, (const char *const[]){IMPORT_FINISH_STEP, NULL},
                             bytes_of_str(lines.at), &answer, why);
    for (size_t i = 0; !err && i < volumes->len; i++) {
        if (!is_on(volumes->at[i], node)) continue;
        err = adopt(client, arena, (const Core__PersistentVolume *)volumes->at[i], why);
        count++;
    }
    if (!err) printf("%s: %zu volumes are moved\n", name, count);
    for (char *rest = err ? NULL : arena_strdup(arena, answer); !is_empty(rest);)
        printf("WARNING on %s: %s\n", name, strsep(&rest, "\n"));
    return err ? why_wrap(why, err, "%s", name) : ERR_OK;
}

static err_t check_all_moved(client_t *client, arena_t *arena, why_t *why) {
    admin_list_t volumes;
    err_t err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &volumes, why);
    for (size_t i = 0; !err && i < volumes.len; i++)
        if (object_annotation(volumes.at[i], ANNOTATION_IMPORTED))
            err = why_set(why, ERR_CONFLICT,
                          "volume %s is on %s, which is no node. Let it join, or delete the volume",
                          object_meta_read(volumes.at[i])->name,
                          object_annotation(volumes.at[i], ANNOTATION_IMPORTED));
    return err;
}

err_t import_finish(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    admin_list_t nodes = {0}, volumes = {0};
    void *mark;
    err_t err = admin_connect(vars, CONNECT_MS, &client, why);
    if (!err)
        err = admin_get(client, arena, &configmap_kind, "kube-system", IMPORT_UNFINISHED_NAME,
                        &mark, why);
    if (err == ERR_NOT_FOUND) return why_set(why, err, "this cluster has no unfinished import");
    if (!err) err = admin_list(client, arena, &node_kind, NULL, "", &nodes, why);
    if (!err) err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &volumes, why);
    for (size_t i = 0; !err && i < nodes.len; i++)
        if (!node_is_ready(((const Core__Node *)nodes.at[i])->status))
            return why_set(why, ERR_UNAVAILABLE,
                           "node %s is not Ready, so nothing was moved. Let it join, or delete it",
                           object_meta_read(nodes.at[i])->name);
    for (size_t i = 0; !err && i < nodes.len; i++)
        err = finish_on(client, arena, vars, nodes.at[i], &volumes, why);
    if (!err) err = check_all_moved(client, arena, why);
    return err ? err
               : admin_delete(client, arena, &configmap_kind, "kube-system", IMPORT_UNFINISHED_NAME,
                              why);
}
