#include "actors/shared/restore/restore_copy.h"
#include "actors/shared/routing/ingress_annotations.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/text.h"

static void note_change(text_t *changes, const char *change) {
    text_addf(changes, "%s%s", changes->len ? ", " : "", change);
}

// ---- what is left out ---------------------------------------------------------------------------
// Without these, the pods of a copy would be less protected than the original's.
static bool only_restricts(const kind_t *kind) {
    return has_suffix(kind->name, "NetworkPolicy") ||
           kind_has_word("AuthorizationPolicy PeerAuthentication RequestAuthentication",
                         kind->name);
}

// With these annotations, a network plugin can give a pod a fixed address.
static bool may_have_fixed_address(const Meta__ObjectMeta *pod) {
    static const char *const keys[] = {"k8s.v1.cni.cncf.io/networks",
                                       "cni.projectcalico.org/ipAddrs",
                                       "cni.projectcalico.org/ipAddrsNoIpam",
                                       "cni.projectcalico.org/floatingIPs"};
    for (size_t i = 0; pod && i < LENGTH_OF(keys); i++)
        if (str_entry_find(pod->annotations, pod->n_annotations, keys[i])) return true;
    return false;
}

// Any other source, such as a hostPath or an NFS share, has the data of the original.
static bool is_of_namespace(const Core__VolumeSource *source) {
    return !source || source->emptydir || source->persistentvolumeclaim || source->ephemeral ||
           source->configmap || source->secret || source->projected || source->downwardapi ||
           source->image || source->gitrepo;
}

static bool may_write(Core__Container *const *containers, size_t len, const char *volume) {
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < containers[i]->n_volumemounts; k++) {
            const Core__VolumeMount *mount = containers[i]->volumemounts[k];
            if (!mount->readonly && streq(or_empty(mount->name), volume)) return true;
        }
    return false;
}

static bool may_write_outside(const Core__PodSpec *pods) {
    for (size_t i = 0; pods && i < pods->n_volumes; i++) {
        const char *name = or_empty(pods->volumes[i]->name);
        if (!is_of_namespace(pods->volumes[i]->volumesource) &&
            (may_write(pods->containers, pods->n_containers, name) ||
             may_write(pods->initcontainers, pods->n_initcontainers, name)))
            return true;
    }
    return false;
}

// The controller of a custom object may do anything: serve a host, install into the original's
// namespace, or write to the original's bucket.
static const char *find_refusal(const restore_object_t *o, Core__PodTemplateSpec pods) {
    if (kind_is_custom(o->kind))
        return only_restricts(o->kind)
                   ? nullptr
                   : "its controller could take clients or data of the original";
    if (o->kind == &ingress_kind) return "it would take the hosts of the original";
    if (o->kind == &service_kind && object_controller(o->message))
        return "a controller has made it for the original";
    if (o->kind == &secret_kind &&
        has_prefix(object_meta_read(o->message)->name, "sh.helm.release."))
        return "Helm would change the objects of the original";
    if (pods.spec && pods.spec->hostnetwork) return "its pods would take the ports of the original";
    if (may_write_outside(pods.spec)) return "its pods could write to the files of the original";
    if (may_have_fixed_address(pods.metadata))
        return "its pods could take the address of the original";
    return nullptr;
}

// ---- what changes -------------------------------------------------------------------------------
// A copy would wait for the original's port, and take it when that pod is replaced.
static bool free_host_ports(Core__Container *const *containers, size_t len) {
    bool has_freed = false;
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < containers[i]->n_ports; k++) {
            has_freed |= containers[i]->ports[k]->hostport != 0;
            containers[i]->ports[k]->hostport = 0;
            containers[i]->ports[k]->hostip = nullptr;
        }
    return has_freed;
}

static void close_pods(const Core__PodSpec *pods, text_t *changes) {
    bool has_freed = free_host_ports(pods->containers, pods->n_containers);
    has_freed |= free_host_ports(pods->initcontainers, pods->n_initcontainers);
    if (has_freed) note_change(changes, "without its hostPort");
}

// Annotations ask for addresses, names in DNS and tunnels, and each add-on has its own. Only those
// for an ingress stay, since they may restrict access. Returns true if one of the user's is gone.
static bool drop_annotations(Meta__ObjectMeta *meta) {
    const size_t len = meta->n_annotations;
    bool has_dropped = false;
    meta->n_annotations = 0;
    for (size_t i = 0; i < len; i++) {
        const char *key = or_empty(meta->annotations[i]->key);
        if (ingress_annotations_reads_on_service(key))
            meta->annotations[meta->n_annotations++] = meta->annotations[i];
        else
            has_dropped |= !streq(key, "kubectl.kubernetes.io/last-applied-configuration");
    }
    return has_dropped;
}

// A claim of the copy must not bind a free volume, which may be meant for the original.
static void close_template(arena_t *arena, Meta__ObjectMeta **meta) {
    Core__PersistentVolumeClaim holder = CORE__PERSISTENT_VOLUME_CLAIM__INIT;
    holder.metadata = *meta;
    object_set_annotation(arena, &holder.base, ANNOTATION_NEEDS_NEW, "yes");
    *meta = holder.metadata;
}

static void close_templates(arena_t *arena, const restore_object_t *o, const Core__PodSpec *pods) {
    for (size_t i = 0; i < pods->n_volumes; i++) {
        const Core__VolumeSource *source = pods->volumes[i]->volumesource;
        if (source && source->ephemeral && source->ephemeral->volumeclaimtemplate)
            close_template(arena, &source->ephemeral->volumeclaimtemplate->metadata);
    }
    if (o->kind != &statefulset_kind) return;
    const Apps__StatefulSetSpec *set = ((Apps__StatefulSet *)o->message)->spec;
    for (size_t i = 0; i < set->n_volumeclaimtemplates; i++)
        close_template(arena, &set->volumeclaimtemplates[i]->metadata);
}

static void close_service(Core__Service *service, text_t *changes) {
    Core__ServiceSpec *spec = service->spec;
    const char *type = or_empty(spec->type);
    if (streq(type, "LoadBalancer") || streq(type, "NodePort")) {
        note_change(changes, arena_printf(changes->arena, "as ClusterIP instead of %s", type));
        spec->type = "ClusterIP";
    }
    if (spec->n_externalips) note_change(changes, "without its externalIPs");
    if (drop_annotations(service->metadata)) note_change(changes, "without its annotations");
    spec->n_externalips = spec->n_loadbalancersourceranges = 0;
    spec->loadbalancerip = spec->loadbalancerclass = spec->externaltrafficpolicy = nullptr;
    spec->has_allocateloadbalancernodeports = false;
    (void)restore_object_free_cluster_ips(service);
    (void)restore_object_free_node_ports(service);
}

static void suspend(Batch__CronJobSpec *spec, text_t *changes) {
    if (!spec->suspend) note_change(changes, "suspended");
    spec->has_suspend = spec->suspend = true;
}

static Core__PodTemplateSpec pods_of(arena_t *arena, const restore_object_t *o) {
    const Core__Pod *pod = (const Core__Pod *)o->message;
    if (o->kind == &pod_kind)
        return (Core__PodTemplateSpec){.metadata = pod->metadata, .spec = pod->spec};
    if (!o->kind->pod_template) return (Core__PodTemplateSpec){};
    const ProtobufCMessage *at = o->message;
    char *path = arena_strdup(arena, o->kind->pod_template + strlen("."));
    for (const char *name; at && (name = strsep(&path, "."));) {
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field_by_name(at->descriptor, name);
        assert(field);
        at = *(ProtobufCMessage *const *)((const char *)at + field->offset);
    }
    return at ? *(const Core__PodTemplateSpec *)at : (Core__PodTemplateSpec){};
}

restore_copy_t restore_copy_make(arena_t *arena, const restore_object_t *o) {
    const Core__PodTemplateSpec pods = pods_of(arena, o);
    const char *refusal = find_refusal(o, pods);
    text_t changes = {.arena = arena};
    if (refusal) return (restore_copy_t){.refusal = refusal};
    if (o->kind == &cronjob_kind) suspend(((Batch__CronJob *)o->message)->spec, &changes);
    if (o->kind == &service_kind) close_service((Core__Service *)o->message, &changes);
    if (pods.spec) close_pods(pods.spec, &changes);
    if (pods.spec) close_templates(arena, o, pods.spec);
    return (restore_copy_t){.changes = changes.len ? changes.at : nullptr};
}

void restore_copy_detach_claim(arena_t *arena, Core__PersistentVolumeClaim *claim) {
    static const char *const keys[] = {"volume.beta.kubernetes.io/storage-class",
                                       "volume.beta.kubernetes.io/storage-provisioner",
                                       "volume.kubernetes.io/storage-provisioner"};
    for (size_t i = 0; i < LENGTH_OF(keys); i++)
        object_set_annotation(arena, &claim->base, keys[i], nullptr);
    object_set_annotation(arena, &claim->base, ANNOTATION_NEEDS_NEW, "yes");
    claim->spec->storageclassname = RESTORE_COPY_CLASS;
    claim->spec->selector = nullptr;
    claim->spec->datasource = nullptr;
    claim->spec->datasourceref = nullptr;
    claim->spec->volumeattributesclassname = nullptr;
}
