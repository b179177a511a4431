// restore_named - `troupe restore --only` for a folder of a node, and for the claim of a driver.
//
// Only a pod makes a driver mount a volume. So the command runs one that does nothing else.
#include "actors/machine/admin/node_images.h"
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/volumes/joined_folder.h"
#include "cli/troupe/operations/restore_verb.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/format/json_writer.h"

constexpr int64_t POD_MS = INT64_C(2) * 60 * 1000;
constexpr int64_t POLL_MS = 500;

typedef struct {
    restore_verb_t *verb;
    arena_t *arena;
    client_t *client;
    Operations__RestoreFolder *spec;
    const char *ns, *claim; // of the target; nullptr for a folder
    bool is_on_some_nodes;  // its volume has a node affinity, and those nodes may have taints
} named_restore_t;

static err_t list(const named_restore_t *r, arena_t *arena, const kind_t *kind, object_list_t *ret,
                  why_t *why) {
    admin_list_t all = {};
    const err_t err =
        admin_list(r->client, arena, kind, kind->namespaced ? r->ns : nullptr, "", &all, why);
    *ret = (object_list_t){.at = (const ProtobufCMessage *const *)all.at, .len = all.len};
    return err;
}

// Returns ERR_UNAVAILABLE if only pods use the target that are about to end.
static err_t check_unused(const named_restore_t *r, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    cluster_objects_t cluster = {};
    err_t err = list(r, &arena, &pod_kind, &cluster.pods, why);
    if (!err) err = list(r, &arena, &persistentvolumeclaim_kind, &cluster.claims, why);
    if (!err) err = list(r, &arena, &persistentvolume_kind, &cluster.volumes, why);
    for (size_t i = 0; (!err || err == ERR_UNAVAILABLE) && i < cluster.pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)cluster.pods.at[i];
        const Meta__ObjectMeta *meta = pod->metadata;
        if (volume_writers_is_active(pod) && !streq(meta->name, or_empty(r->spec->pod)) &&
            volume_writers_has(&arena, &cluster, r->spec->target, pod))
            err = why_set(why, meta->deletiontimestamp ? ERR_UNAVAILABLE : ERR_CONFLICT,
                          "pod %s/%s uses %s. Scale its workload to 0, or restore beside it with "
                          "--as NODE:/PATH",
                          meta->namespace_, meta->name, r->spec->target);
    }
    return err;
}

static err_t await_unused(const named_restore_t *r, why_t *why) {
    const int64_t end_ms = clock_monotonic_ms() + POD_MS;
    err_t err = check_unused(r, why);
    while (err == ERR_UNAVAILABLE && wait_until(end_ms, POLL_MS)) err = check_unused(r, why);
    return err;
}

// ---- the pod ------------------------------------------------------------------------------------
static err_t check_claim(named_restore_t *r, why_t *why) {
    void *claim, *volume = nullptr;
    err_t err =
        admin_get(r->client, r->arena, &persistentvolumeclaim_kind, r->ns, r->claim, &claim, why);
    if (err == ERR_NOT_FOUND)
        return why_set(why, err,
                       "there is no claim %s. Create it first, or restore into a folder with --as "
                       "NODE:/PATH",
                       r->spec->target);
    const char *name = err ? nullptr : ((Core__PersistentVolumeClaim *)claim)->spec->volumename;
    if (!is_empty(name))
        err = admin_get(r->client, r->arena, &persistentvolume_kind, "", name, &volume, why);
    r->is_on_some_nodes = !err && volume && volume_nodes(volume);
    if (err || !volume || volume_has_driver(volume)) return err;
    return why_set(
        why, ERR_CONFLICT,
        "claim %s has no volume of a driver. Restore into a folder with --as NODE:/PATH, "
        "and copy the files",
        r->spec->target);
}

// It meets the Pod Security level `restricted`, and a quota that needs limits.
static const char *pod_manifest(const named_restore_t *r) {
    return json_printf(
        r->arena,
        "{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'%s','name':'%s'},'spec':{"
        "'automountServiceAccountToken':false,'terminationGracePeriodSeconds':1,"
        "'tolerations':[%s],"
        "'volumes':[{'name':'data','persistentVolumeClaim':{'claimName':'%s'}}],"
        "'containers':[{'name':'wait','image':'%s',"
        "'volumeMounts':[{'name':'data','mountPath':'/data'}],"
        "'resources':{'limits':{'cpu':'100m','memory':'32Mi'}},"
        "'securityContext':{'runAsNonRoot':true,'runAsUser':65535,'allowPrivilegeEscalation':false,"
        "'capabilities':{'drop':['ALL']},'seccompProfile':{'type':'RuntimeDefault'}}}]}}",
        r->ns, r->spec->pod,
        r->is_on_some_nodes ? "{\"operator\":\"Exists\",\"effect\":\"NoSchedule\"}" : "", r->claim,
        node_images_settings(r->arena, &r->verb->ops->vars).sandbox_image);
}

static err_t start_pod(const named_restore_t *r, why_t *why) {
    const int64_t end_ms = clock_monotonic_ms() + POD_MS;
    err_t err = admin_apply(r->client, r->arena, pod_manifest(r), why);
    for (void *pod; !err;) {
        err = admin_get(r->client, r->arena, &pod_kind, r->ns, r->spec->pod, &pod, why);
        if (err || volume_writers_is_active(pod)) break;
        if (!wait_until(end_ms, POLL_MS))
            err = why_set(why, ERR_UNAVAILABLE,
                          "the pod that mounts the claim does not start; see `troupectl events -n "
                          "%s --for pod/%s`",
                          r->ns, r->spec->pod);
    }
    return err;
}

// ---- the command --------------------------------------------------------------------------------
static err_t read_target(named_restore_t *r, const restore_order_t *order, why_t *why) {
    const char *source = r->spec->source;
    const char *target = order->as ? joined_folder_trim(r->arena, order->as) : source;
    const char *const names[] = {source, target};
    if (order->node) return why_set(why, ERR_USAGE, "name another place with --as NODE:/PATH");
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (joined_folder_is_meant(names[i]) && joined_folder_mistake(names[i]))
            return why_set(why, ERR_USAGE, "%s: %s", names[i], joined_folder_mistake(names[i]));
    r->spec->target = target;
    if (joined_folder_is_meant(target)) return ERR_OK;
    if (*target == '/' || (!strchr(target, '/') && joined_folder_is_meant(source)))
        return why_set(why, ERR_USAGE, "--as: want NODE:/PATH or NAMESPACE/CLAIM");
    if (!strchr(target, '/'))
        r->spec->target =
            arena_printf(r->arena, "%.*s/%s", (int)strcspn(source, "/"), source, target);
    char *claim = arena_strdup(r->arena, r->spec->target);
    r->ns = strsep(&claim, "/");
    r->claim = claim;
    r->spec->pod = arena_printf(r->arena, "troupe-restore-%.8s", csi_hash(r->arena, claim));
    return check_claim(r, why);
}

err_t restore_named(restore_verb_t *v, const location_t *l, const restore_order_t *order,
                    const char *volume, why_t *why) {
    named_restore_t r = {.verb = v,
                         .arena = l->arena,
                         .client = v->follower.client,
                         .spec = msg_new(l->arena, &operations__restore_folder__descriptor)};
    const int64_t shown_ms = clock_wall_ms();
    r.spec->source = joined_folder_trim(l->arena, order->part);
    r.spec->volume = volume;
    v->spec->only = nullptr;
    v->spec->folder = r.spec;
    err_t err = read_target(&r, order, why);
    if (!err) err = await_unused(&r, why);
    if (!err)
        err = store_confirm(v->ops,
                            arena_printf(l->arena,
                                         "%s gets the copy of %s. Its present content is REPLACED, "
                                         "and goes to the trash of the node.",
                                         r.spec->target, r.spec->source),
                            why);
    if (err) return err;
    // A backup may have copied the damage while the question was open.
    if (!v->ops->yes) v->spec->shownat = time_new(l->arena, shown_ms);
    if (r.claim) err = start_pod(&r, why);
    if (!err) err = restore_verb_run_from(v, l, order, nullptr, why);
    why_t cause;
    const err_t left =
        r.claim ? admin_delete(v->follower.client, r.arena, &pod_kind, r.ns, r.spec->pod, &cause)
                : ERR_OK;
    if (left && left != ERR_NOT_FOUND)
        printf("Delete the pod %s/%s: %s\n", r.ns, r.spec->pod, cause.text);
    return err;
}
