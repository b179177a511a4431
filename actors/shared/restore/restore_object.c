#include "actors/shared/restore/restore_object.h"
#include "actors/shared/problems/problem.h"
#include "actors/shared/restore/deleted.h"
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"
#include "actors/shared/routing/load_balancer.h"
#include "actors/shared/routing/object_age.h"
#include "actors/shared/store_keys/object_keys.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/custom.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"

const kind_t *restore_object_kind(arena_t *arena, const scheme_t *scheme, const char *place) {
    bytes_t path;
    return keys_kind(scheme, bytes_of_str(arena_printf(arena, KEYS_REGISTRY "%s", place)), &path);
}

restore_object_t restore_object_decode(arena_t *arena, const kind_t *kind, bytes_t value) {
    if (!kind || !value.len) return (restore_object_t){.kind = kind};
    const bytes_t version = object_stored_version(value);
    return (restore_object_t){
        .kind = kind,
        .message = object_decode_stored(arena, kind, value),
        .version = version.at ? arena_strndup(arena, (const char *)version.at, version.len) : NULL};
}

const char *restore_object_name(arena_t *arena, const restore_object_t *o) {
    const Meta__ObjectMeta *meta = object_meta_read(o->message);
    const char *ns = or_empty(meta->namespace_);
    return problem_escape(arena, arena_printf(arena, "%s %s%s%s", o->kind->name, ns, *ns ? "/" : "",
                                              meta->name));
}

static bool is_kind(const restore_object_t *o, const char *names) {
    return !kind_is_custom(o->kind) && kind_has_word(names, o->kind->name);
}

restore_turn_t restore_turn(const restore_object_t *o) {
    if (!deleted_is_kept(o->kind, o->message)) return RESTORE_TURN_NEVER;
    if (kind_is_custom(o->kind)) return RESTORE_TURN_CUSTOM;
    if (!o->kind->namespaced) return RESTORE_TURN_CLUSTER;
    return is_kind(o, "Secret ConfigMap PersistentVolumeClaim NetworkPolicy ServiceAccount Role "
                      "RoleBinding LimitRange ResourceQuota Service")
               ? RESTORE_TURN_NEEDS
               : RESTORE_TURN_WORKLOADS;
}

static void move_subjects(Rbac__RoleBinding *binding, const char *from, const char *to) {
    for (size_t i = 0; i < binding->n_subjects; i++)
        if (streq(or_empty(binding->subjects[i]->namespace_), from))
            binding->subjects[i]->namespace_ = to;
}

// A host path has other data on another node. A claim selects the node by itself.
static bool is_tied_to_node(const Core__PodSpec *spec) {
    bool has_host_path = false;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        if (source && source->persistentvolumeclaim) return false;
        has_host_path |= source && source->hostpath;
    }
    return has_host_path;
}

static void drop_status_managers(Meta__ObjectMeta *meta) {
    size_t len = meta->n_managedfields;
    meta->n_managedfields = 0;
    for (size_t i = 0; i < len; i++)
        if (!streq(or_empty(meta->managedfields[i]->subresource), "status"))
            meta->managedfields[meta->n_managedfields++] = meta->managedfields[i];
}

// The creation drops the status, which has the addresses of a load balancer.
static void keep_balancer_addresses(arena_t *arena, Core__Service *service, bool is_copy) {
    const Core__LoadBalancerStatus *had = !is_copy && load_balancer_condition(service) &&
                                                  !load_balancer_is_on_nodes(service) &&
                                                  !load_balancer_is_shared(service)
                                              ? service->status->loadbalancer
                                              : NULL;
    text_t list = {.arena = arena};
    for (size_t i = 0; had && i < had->n_ingress; i++)
        text_addf(&list, "%s%s", i ? "," : "", or_empty(had->ingress[i]->ip));
    if (is_copy || list.len)
        object_set_annotation(arena, &service->base, LOAD_BALANCER_FORMER_KEY, list.at);
}

bool restore_object_claims_hosts(const kind_t *kind) {
    return kind == &ingress_kind || streq(kind->group, GATEWAY_API_GROUP);
}

// The route's own status says whether a policy closed it, wherever that was and whatever it is now.
static void keep_protection(arena_t *arena, const restore_object_t *o) {
    GATEWAY_API_EACH(parent, node_get(custom_content(arena, o->message), "status"), "parents")
        GATEWAY_API_EACH(condition, parent, "conditions")
            if (streq(or_empty(node_get_str(condition, "reason")), GATEWAY_API_PROTECTED))
                object_set_annotation(arena, o->message, GATEWAY_API_WAS_PROTECTED, "true");
}

static void keep_identity(arena_t *arena, ProtobufCMessage *ns, const char *new_name) {
    const bool is_copy = !streq(or_empty(object_meta_read(ns)->name), new_name);
    const char *id = namespace_owner_id(ns);
    const char *created =
        arena_printf(arena, "%lld", (long long)namespace_owner_first_created_s(ns));
    object_set_annotation(arena, ns, NAMESPACE_FIRST_UID_KEY,
                          is_copy ? arena_printf(arena, "%s/%s", id, new_name) : id);
    object_set_annotation(arena, ns, NAMESPACE_FIRST_CREATED_KEY, is_copy ? NULL : created);
}

void restore_object_prepare(arena_t *arena, const restore_object_t *o, const char *ns) {
    Meta__ObjectMeta *meta = object_meta(arena, o->message);
    if (is_kind(o, "RoleBinding"))
        move_subjects((Rbac__RoleBinding *)o->message, meta->namespace_, ns);
    if (is_kind(o, "Service"))
        keep_balancer_addresses(arena, (Core__Service *)o->message, !streq(meta->namespace_, ns));
    if (restore_object_claims_hosts(o->kind)) object_age_keep(arena, o->message);
    if (streq(o->kind->group, GATEWAY_API_GROUP)) keep_protection(arena, o);
    if (is_kind(o, "Pod")) {
        Core__PodSpec *spec = ((Core__Pod *)o->message)->spec;
        if (!is_tied_to_node(spec)) spec->nodename = NULL;
        spec->n_ephemeralcontainers = 0;
    }
    if (o->kind->namespaced) meta->namespace_ = ns;
    if (o->kind == &namespace_kind) {
        keep_identity(arena, o->message, ns);
        meta->name = ns;
    }
    meta->uid = meta->resourceversion = NULL;
    meta->creationtimestamp = meta->deletiontimestamp = NULL;
    meta->has_deletiongraceperiodseconds = false;
    meta->n_ownerreferences = meta->n_finalizers = 0;
    drop_status_managers(meta);
}

bool restore_object_free_cluster_ips(Core__Service *service) {
    Core__ServiceSpec *spec = service->spec;
    if (is_empty(spec->clusterip) || streq(spec->clusterip, "None")) return false;
    spec->clusterip = NULL;
    spec->n_clusterips = 0;
    return true;
}

static bool has_node_port(const Core__Service *service, int32_t port) {
    for (size_t i = 0; i < service->spec->n_ports; i++)
        if (service->spec->ports[i]->nodeport == port) return true;
    return service->spec->healthchecknodeport == port;
}

static bool free_node_port(int32_t *port, const Core__Service *holder) {
    if (!*port || !has_node_port(holder, *port)) return false;
    *port = 0;
    return true;
}

static bool free_node_ports_of(Core__Service *service, const Core__Service *holder) {
    bool has_freed = free_node_port(&service->spec->healthchecknodeport, holder);
    for (size_t i = 0; i < service->spec->n_ports; i++)
        has_freed |= free_node_port(&service->spec->ports[i]->nodeport, holder);
    return has_freed;
}

bool restore_object_free_node_ports(Core__Service *service) {
    return free_node_ports_of(service, service);
}

restore_freed_t restore_object_free_taken(Core__Service *service, ProtobufCMessage *const *others,
                                          size_t len) {
    restore_freed_t freed = {};
    for (size_t i = 0; i < len; i++) {
        const Core__Service *other = (const Core__Service *)others[i];
        freed.node_ports |= free_node_ports_of(service, other);
        for (size_t k = 0; k < other->spec->n_clusterips; k++)
            if (REPEATED_HAS(service->spec, clusterips, other->spec->clusterips[k]))
                freed.cluster_ips |= restore_object_free_cluster_ips(service);
    }
    return freed;
}

bool restore_object_is_retained(const Core__PersistentVolume *volume) {
    return streq(or_empty(volume->spec->persistentvolumereclaimpolicy), "Retain");
}

void restore_object_unbind(arena_t *arena, ProtobufCMessage *claim, const char *node) {
    Core__PersistentVolumeClaimSpec *spec = ((Core__PersistentVolumeClaim *)claim)->spec;
    spec->volumename = NULL;
    object_set_annotation(arena, claim, ANNOTATION_BIND_DONE, NULL);
    object_set_annotation(arena, claim, ANNOTATION_BOUND_BY_US, NULL);
    object_set_annotation(arena, claim, ANNOTATION_SELECTED_NODE, node);
}

// Names of users and of roles may have control characters.
static const char *describe_grant(arena_t *arena, const Meta__ObjectMeta *meta,
                                  const Rbac__RoleRef *role, Rbac__Subject *const *subjects,
                                  size_t len) {
    text_t line = {.arena = arena};
    text_addf(&line, "%s%s%s: %s for%s", or_empty(meta->namespace_),
              is_empty(meta->namespace_) ? "" : "/", meta->name, or_empty(role ? role->name : NULL),
              len ? "" : " no subject");
    for (size_t i = 0; i < len; i++)
        text_addf(&line, "%s %s %s%s%s", i ? "," : "", or_empty(subjects[i]->kind),
                  or_empty(subjects[i]->namespace_), is_empty(subjects[i]->namespace_) ? "" : "/",
                  or_empty(subjects[i]->name));
    return problem_escape(arena, line.at);
}

const char *restore_object_describe_grant(arena_t *arena, const restore_object_t *o) {
    const Rbac__RoleBinding *b = (const void *)o->message;
    const Rbac__ClusterRoleBinding *c = (const void *)o->message;
    if (is_kind(o, "RoleBinding"))
        return describe_grant(arena, b->metadata, b->roleref, b->subjects, b->n_subjects);
    if (!is_kind(o, "ClusterRoleBinding")) return NULL;
    return describe_grant(arena, c->metadata, c->roleref, c->subjects, c->n_subjects);
}

const char *restore_object_rollout_warning(const restore_object_t *o) {
    const Apps__Deployment *deployment = (const void *)o->message;
    const Apps__StatefulSet *set = (const void *)o->message;
    const Apps__DaemonSet *daemons = (const void *)o->message;
    if (is_kind(o, "Deployment") && deployment->spec->paused)
        return "is created PAUSED, and has no pods until you type `troupectl rollout resume`";
    const bool is_unfinished =
        is_kind(o, "Deployment") ? deployment->status && deployment->status->updatedreplicas <
                                                             deployment->status->replicas
        : is_kind(o, "StatefulSet")
            ? set->status &&
                  !streq(or_empty(set->status->currentrevision),
                         or_empty(set->status->updaterevision)) &&
                  set->status->updatedreplicas < set->status->replicas
            : is_kind(o, "DaemonSet") && daemons->status &&
                  daemons->status->updatednumberscheduled < daemons->status->currentnumberscheduled;
    return is_unfinished
               ? "is created. Its rollout was UNFINISHED, and ALL its pods get the newest "
                 "template, also below a partition"
               : NULL;
}

static ProtobufCMessage *content_of(arena_t *arena, const ProtobufCMessage *object) {
    static const char *const others[] = {"metadata", "status"};
    ProtobufCMessage *copy = msg_dup(arena, object);
    for (size_t i = 0; i < LENGTH_OF(others); i++) {
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field_by_name(copy->descriptor, others[i]);
        if (field && field->type == PROTOBUF_C_TYPE_MESSAGE)
            *(void **)((char *)copy + field->offset) = NULL;
    }
    return copy;
}

bool restore_object_has_content(arena_t *arena, const restore_object_t *o,
                                const ProtobufCMessage *live) {
    return msg_equal(content_of(arena, o->message), content_of(arena, live));
}
