#include "cli/troupe/operations/import_finish.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/import/import_settings.h"
#include "actors/machine/setup/k3s_volumes.h"
#include "actors/steps/call/upgrade_call.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

enum { CONNECT_MS = 10 * 1000 };

static const char *path_of(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    if (!source) return NULL;
    return source->local ? source->local->path : source->hostpath ? source->hostpath->path : NULL;
}

static bool is_on(const ProtobufCMessage *volume, const ProtobufCMessage *node) {
    const char *hostname = object_annotation(volume, ANNOTATION_IMPORTED);
    return hostname && path_of((const Core__PersistentVolume *)volume) &&
           streq(hostname, or_empty(object_label(node, LABEL_HOSTNAME)));
}

// The provisioner would delete the data of such a volume, which may be in use in another way.
static bool has_no_claim(const Core__PersistentVolume *volume) {
    return !volume->status || !streq(or_empty(volume->status->phase), "Bound");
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
        "'" ANNOTATION_PROVISIONER "':'" LOCAL_PATH "','" ANNOTATION_FOLDER_USED "':'true',"
        "'" ANNOTATION_FORMER_KIND "':'%s'}},"
        "'spec':{'persistentVolumeReclaimPolicy':'%s','local':null,'hostPath':null,"
        "'csi':{'driver':'" LOCAL_PATH_DRIVER "','volumeHandle':'%s'}}}",
        meta->uid, text_str(&finalizers),
        volume->spec->persistentvolumesource->local ? "local" : "hostPath",
        has_no_claim(volume) ? "Retain" : or_empty(volume->spec->persistentvolumereclaimpolicy),
        meta->name);
    return admin_patch(client, arena, &persistentvolume_kind, meta->name, json, why);
}

typedef struct {
    client_t *client;
    arena_t *arena;
    const topology_vars_t *vars;
    admin_list_t nodes, volumes;
} import_finisher_t;

static err_t call_node(const import_finisher_t *f, const ProtobufCMessage *node, const char *step,
                       const char **ret_answer, why_t *why) {
    const char *name = object_meta_read(node)->name;
    text_t lines = {.arena = f->arena};
    for (size_t i = 0; i < f->volumes.len; i++)
        if (is_on(f->volumes.at[i], node))
            text_addf(&lines, "%s %s\n", object_meta_read(f->volumes.at[i])->name,
                      path_of((const Core__PersistentVolume *)f->volumes.at[i]));
    text_addc(&lines, '\n');
    const err_t err = upgrade_call(f->vars, f->arena, name, (const char *const[]){step, NULL},
                                   bytes_of_str(lines.at), ret_answer, why);
    return err ? why_wrap(why, err, "%s", name) : ERR_OK;
}

static err_t finish_on(const import_finisher_t *f, const ProtobufCMessage *node, why_t *why) {
    const char *name = object_meta_read(node)->name, *answer;
    size_t count = 0;
    err_t err = call_node(f, node, IMPORT_FINISH_STEP, &answer, why);
    for (size_t i = 0; !err && i < f->volumes.len; i++) {
        if (!is_on(f->volumes.at[i], node)) continue;
        err = adopt(f->client, f->arena, (const Core__PersistentVolume *)f->volumes.at[i], why);
        count++;
    }
    if (!err) printf("%s: %zu volumes are moved\n", name, count);
    for (char *rest = err ? NULL : arena_strdup(f->arena, answer); !is_empty(rest);)
        printf("WARNING on %s: %s\n", name, strsep(&rest, "\n"));
    return err;
}

static err_t check_has_node(const import_finisher_t *f, const ProtobufCMessage *volume,
                            why_t *why) {
    const char *hostname = object_annotation(volume, ANNOTATION_IMPORTED);
    bool has_node = false;
    for (size_t i = 0; i < f->nodes.len; i++) has_node |= is_on(volume, f->nodes.at[i]);
    if (!hostname || has_node) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "volume %s is on %s, which is no node. Let it join, or delete the volume",
                   object_meta_read(volume)->name, hostname);
}

static void warn_of_user(const import_finisher_t *f, const char *path, const char *kind,
                         const ProtobufCMessage *user) {
    for (size_t i = 0; !is_empty(path) && i < f->volumes.len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)f->volumes.at[i];
        if (object_annotation(&volume->base, ANNOTATION_IMPORTED) && path_of(volume) &&
            import_path_is_below(path, path_of(volume)))
            printf("WARNING: %s %s names %s, which ends when you uninstall k3s. Give it the new "
                   "place, volumes/%s in the data folder.\n",
                   kind, object_meta_read(user)->name, path, volume->metadata->name);
    }
}

static void warn(const import_finisher_t *f, const admin_list_t *pods) {
    for (size_t i = 0; i < f->volumes.len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)f->volumes.at[i];
        if (!object_annotation(&volume->base, ANNOTATION_IMPORTED))
            warn_of_user(f, path_of(volume), "volume", &volume->base);
        else if (has_no_claim(volume))
            printf("Volume %s has no claim. It gets the policy Retain, so its data stay.\n",
                   volume->metadata->name);
    }
    for (size_t i = 0; i < pods->len; i++) {
        const Core__PodSpec *spec = ((const Core__Pod *)pods->at[i])->spec;
        for (size_t k = 0; k < spec->n_volumes; k++)
            if (spec->volumes[k]->volumesource && spec->volumes[k]->volumesource->hostpath)
                warn_of_user(f, spec->volumes[k]->volumesource->hostpath->path, "pod", pods->at[i]);
    }
}

// The first volume that moves ends the way back, so all nodes are checked before.
static err_t check_all(const import_finisher_t *f, why_t *why) {
    const char *answer;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < f->volumes.len; i++)
        err = check_has_node(f, f->volumes.at[i], why);
    for (size_t i = 0; !err && i < f->nodes.len; i++)
        err = node_is_ready(((const Core__Node *)f->nodes.at[i])->status)
                  ? call_node(f, f->nodes.at[i], IMPORT_CHECK_STEP, &answer, why)
                  : why_set(why, ERR_UNAVAILABLE, "node %s is not Ready. Let it join, or delete it",
                            object_meta_read(f->nodes.at[i])->name);
    return err ? why_wrap(why, err, "nothing was moved") : ERR_OK;
}

err_t import_finish(arena_t *arena, const store_ops_t *ops, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    void *mark;
    err_t err = admin_connect(&ops->vars, CONNECT_MS, &client, why);
    if (!err)
        err = admin_get(client, arena, &configmap_kind, "kube-system", IMPORT_UNFINISHED_NAME,
                        &mark, why);
    if (err == ERR_NOT_FOUND) return why_set(why, err, "this cluster has no unfinished import");
    import_finisher_t f = {.client = client, .arena = arena, .vars = &ops->vars};
    if (!err) err = admin_list(client, arena, &node_kind, NULL, "", &f.nodes, why);
    if (!err) err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &f.volumes, why);
    admin_list_t pods = {0};
    if (!err) err = admin_list(client, arena, &pod_kind, NULL, "", &pods, why);
    if (!err) err = check_all(&f, why);
    if (!err) warn(&f, &pods);
    if (!err)
        err = store_confirm(
            ops, "The volumes move out of k3s' folder. After that, k3s must not be started again.",
            why);
    if (!err) err = detached_phase("moving the volumes", why);
    for (size_t i = 0; !err && i < f.nodes.len; i++) err = finish_on(&f, f.nodes.at[i], why);
    return err ? err
               : admin_delete(client, arena, &configmap_kind, "kube-system", IMPORT_UNFINISHED_NAME,
                              why);
}
