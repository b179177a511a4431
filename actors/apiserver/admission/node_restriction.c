// node_restriction - limits what a node may write, so that a node that was taken over can neither
// attract the pods of other nodes nor get more than the tokens that its own pods ask for.
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/auth/node_uses.h"
#include "actors/shared/volumes/verdict.h"
#include "k8s/certificates_v1.pb-c.h"
#include "k8s/resource_v1.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/crypto/pkcs10.h"

#define MIRROR_ANNOTATION "kubernetes.io/config.mirror"

// ---- pods ---------------------------------------------------------------------------------------
static const char *pod_node(const ProtobufCMessage *obj) {
    const Core__Pod *pod = (const Core__Pod *)obj;
    return pod->spec ? or_empty(pod->spec->nodename) : "";
}

// A node may read the ResourceClaims that the status of its pods names, so its writes keep these
// names. Refusing a change would also refuse a kubelet that has not seen them yet.
static void keep_claim_names(Core__Pod *pod, const Core__Pod *old) {
    static const Core__PodStatus none = {0};
    const Core__PodStatus *was = old->status ? old->status : &none;
    if (!pod->status) return;
    pod->status->n_resourceclaimstatuses = was->n_resourceclaimstatuses;
    pod->status->resourceclaimstatuses = was->resourceclaimstatuses;
    pod->status->extendedresourceclaimstatus = was->extendedresourceclaimstatus;
}

static const char *pod_refusal(const deciding_t *d) {
    arena_t *arena = d->arena;
    const ProtobufCMessage *obj = d->obj, *old = d->old;
    const char *node = d->r->who.node;
    if (old && streq(pod_node(old), node))
        return REPEATED_EQUAL(object_meta_read(obj), object_meta_read(old), labels)
                   ? NULL
                   : arena_printf(arena, "node \"%s\" cannot update labels through pod status",
                                  node);
    if (old)
        return arena_printf(arena, "node \"%s\" can only %s pods with spec.nodeName set to itself",
                            node, d->change == CHANGE_DELETE ? "delete" : "update");
    if (!object_annotation(obj, MIRROR_ANNOTATION))
        return arena_printf(arena,
                            "pod does not have \"" MIRROR_ANNOTATION "\" annotation, node \"%s\" "
                            "can only create mirror pods",
                            node);
    if (!streq(pod_node(obj), node))
        return arena_printf(arena,
                            "node \"%s\" can only create pods with spec.nodeName set to itself",
                            node);
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    bool is_owned = meta->n_ownerreferences || !d->r->who.is_client; // Troupe's kubelets set none
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        is_owned &= streq(or_empty(meta->ownerreferences[i]->kind), "Node") &&
                    streq(or_empty(meta->ownerreferences[i]->name), node);
    if (!is_owned)
        return arena_printf(
            arena, "node \"%s\" can only create pods with an owner reference set to itself", node);
    static const char *const plurals[] = {"serviceaccounts", "secrets", "configmaps",
                                          "persistentvolumeclaims", "resourceclaims"};
    for (size_t i = 0; d->r->who.is_client && i < LENGTH_OF(plurals); i++)
        if (node_uses_pod_names((const Core__Pod *)obj, plurals[i]))
            return arena_printf(arena, "node \"%s\" can not create pods that reference %s", node,
                                plurals[i]);
    return NULL;
}

// ---- host names ---------------------------------------------------------------------------------
// Built-in volumes, and so their pods, select their node by this label.
static const char *hostname_of(const ProtobufCMessage *node) {
    return or_empty(object_label(node, LABEL_HOSTNAME));
}

// Returns true if another node has this node's host name both as its name and as its label.
static bool has_name_of_other(const deciding_t *d, const ProtobufCMessage *node) {
    const char *hostname = hostname_of(node);
    if (!*hostname || streq(hostname, d->r->who.node)) return false;
    const ProtobufCMessage *other = decide_find(d, &node_kind, "", hostname);
    return other && streq(hostname_of(other), hostname);
}

static bool is_hostname_taken(const deciding_t *d, const char *hostname) {
    if (!*hostname || streq(hostname, d->r->who.node)) return false;
    const found_t nodes = decide_list(d, &node_kind, "");
    for (size_t i = 0; i < nodes.len; i++) {
        const char *name = object_meta_read(nodes.at[i])->name;
        if (!streq(name, d->r->who.node) &&
            (streq(name, hostname) || streq(hostname_of(nodes.at[i]), hostname)))
            return true;
    }
    return false;
}

// A refusal would keep a node with such a `hostname` in its configuration out of the cluster.
static void replace_taken_hostname(deciding_t *d) {
    if (!is_hostname_taken(d, hostname_of(d->obj))) return;
    warnings_add(&d->warnings, "label " LABEL_HOSTNAME " is set to \"%s\": another node has \"%s\"",
                 d->r->who.node, hostname_of(d->obj));
    object_set_label(d->arena, d->obj, LABEL_HOSTNAME, d->r->who.node);
}

// ---- volumes ------------------------------------------------------------------------------------
static bool is_own_volume(const deciding_t *d) {
    verdict_t verdict;
    if (verdict_of(d->arena, (const Core__PersistentVolume *)d->old, &verdict))
        return streq(verdict.primary.node, d->r->who.node);
    const Core__NodeSelector *nodes = volume_nodes((const Core__PersistentVolume *)d->old);
    const Core__Node *node = decide_find(d, &node_kind, "", d->r->who.node);
    return nodes && node && node_is_selected(nodes, node) && !has_name_of_other(d, &node->base);
}

// The plugin ReplicatedVolumes checks the change itself.
static bool changes_only_verdict(const deciding_t *d) {
    const char *verdict = object_annotation(d->obj, ANNOTATION_VERDICT);
    if (!verdict || !volume_is_replicated((const Core__PersistentVolume *)d->old) ||
        streq(verdict, or_empty(object_annotation(d->old, ANNOTATION_VERDICT))))
        return false;
    ProtobufCMessage *with_verdict = msg_dup(d->arena, d->old);
    object_set_annotation(d->arena, with_verdict, ANNOTATION_VERDICT, verdict);
    return msg_equal(with_verdict, d->obj);
}

// Otherwise a node may only remove the finalizer of a deleted volume whose folder it has removed.
static const char *volume_refusal(const deciding_t *d) {
    if (changes_only_verdict(d)) return NULL;
    ProtobufCMessage *was = object_shallow(d->arena, d->old),
                     *is = object_shallow(d->arena, d->obj);
    Meta__ObjectMeta *before = arena_dup(d->arena, object_meta_read(d->old), sizeof *before);
    Meta__ObjectMeta *now = arena_dup(d->arena, object_meta_read(d->obj), sizeof *now);
    names_t kept = names_of(d->arena, now->finalizers, now->n_finalizers, NAMES_ARE_ITEMS);
    bool is_deleted = before->deletiontimestamp && is_own_volume(d);
    for (size_t i = 0; i < before->n_finalizers; i++)
        if (!streq(before->finalizers[i], LOCAL_PATH) && !names_has(&kept, before->finalizers[i]))
            is_deleted = false;
    before->n_finalizers = now->n_finalizers = 0;
    ((Core__PersistentVolume *)was)->metadata = before;
    ((Core__PersistentVolume *)is)->metadata = now;
    if (is_deleted && msg_equal(was, is)) return NULL;
    return arena_printf(d->arena,
                        "node \"%s\" can only remove the finalizer \"" LOCAL_PATH
                        "\" of a deleted volume of its own",
                        d->r->who.node);
}

// A node reports how far it has resized a volume, and nothing else.
static const char *claim_refusal(const deciding_t *d) {
    const Core__PersistentVolumeClaim *claims[] = {(const void *)d->old, (const void *)d->obj};
    Core__PersistentVolumeClaim rest[2];
    Meta__ObjectMeta meta[2];
    Core__PersistentVolumeClaimStatus status[2];
    for (size_t i = 0; i < LENGTH_OF(claims); i++) {
        rest[i] = *claims[i];
        meta[i] = *object_meta_read(&claims[i]->base);
        meta[i].n_managedfields = 0;
        status[i] =
            claims[i]->status
                ? *claims[i]->status
                : (Core__PersistentVolumeClaimStatus)CORE__PERSISTENT_VOLUME_CLAIM_STATUS__INIT;
        status[i].n_capacity = status[i].n_conditions = 0;
        status[i].n_allocatedresources = status[i].n_allocatedresourcestatuses = 0;
        rest[i].metadata = &meta[i];
        rest[i].status = &status[i];
    }
    if (msg_equal(&rest[0].base, &rest[1].base)) return NULL;
    return arena_printf(d->arena,
                        "node \"%s\" is not allowed to update fields other than status.quantity "
                        "and status.conditions",
                        d->r->who.node);
}

// ---- devices ------------------------------------------------------------------------------------
static const char *slice_refusal(const deciding_t *d) {
    const Resource__ResourceSliceSpec *spec = ((const Resource__ResourceSlice *)d->obj)->spec;
    if (spec && streq(or_empty(spec->nodename), d->r->who.node)) return NULL;
    return "can only write a ResourceSlice with the same NodeName as the requesting node";
}

// ---- the Node object ----------------------------------------------------------------------------
// Returns whether the prefix of a label's key is this domain, or one below it.
static bool is_in_domain(const char *key, const char *domain) {
    const char *slash = strchr(key, '/');
    size_t len = strlen(domain);
    if (!slash || (size_t)(slash - key) < len) return false;
    const char *tail = slash - len;
    return strncmp(tail, domain, len) == 0 && (tail == key || tail[-1] == '.');
}

static bool is_protected_label(const char *key) {
    static const char *const of_kubelets[] = {"kubernetes.io/hostname",
                                              "kubernetes.io/os",
                                              "kubernetes.io/arch",
                                              "beta.kubernetes.io/os",
                                              "beta.kubernetes.io/arch",
                                              "beta.kubernetes.io/instance-type",
                                              "topology.kubernetes.io/zone",
                                              "topology.kubernetes.io/region",
                                              "failure-domain.beta.kubernetes.io/zone",
                                              "failure-domain.beta.kubernetes.io/region",
                                              NULL};
    return (is_in_domain(key, "kubernetes.io") || is_in_domain(key, "k8s.io")) &&
           !is_in_domain(key, "kubelet.kubernetes.io") &&
           !is_in_domain(key, "node.kubernetes.io") && !is_one_of(key, of_kubelets);
}

// Returns whether administrators rely on this label to keep pods away from workers.
static bool is_trust_label(const char *key) {
    return is_in_domain(key, "node-restriction.kubernetes.io") ||
           streq(key, "node-role.kubernetes.io/control-plane") ||
           streq(key, "node-role.kubernetes.io/master");
}

// Adds the protected labels of `obj` that `other` (may be NULL) lacks; with `compares` also those
// that have another value there.
static void add_changed_labels(const ProtobufCMessage *obj, const ProtobufCMessage *other,
                               bool compares, text_t *out) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    for (size_t i = 0; i < meta->n_labels; i++) {
        const char *key = or_empty(meta->labels[i]->key);
        if (!is_protected_label(key)) continue;
        const char *value = other ? object_label(other, key) : NULL;
        if (!value || (compares && !streq(value, or_empty(meta->labels[i]->value))))
            text_addf(out, "%s%s", out->len ? ", " : "", key);
    }
}

static bool has_same_taints(const Core__NodeSpec *a, const Core__NodeSpec *b) {
    size_t len = a ? a->n_taints : 0;
    if (len != (b ? b->n_taints : 0)) return false;
    for (size_t i = 0; i < len; i++)
        if (!msg_equal(&a->taints[i]->base, &b->taints[i]->base)) return false;
    return true;
}

static size_t count_ranges(const ProtobufCMessage *node) {
    const Core__NodeSpec *spec = field_message(node, "spec");
    return spec ? spec->n_podcidrs : 0;
}

// Returns what the node is not allowed to do, or NULL.
static const char *forbidden_node_change(const deciding_t *d) {
    text_t labels = {.arena = d->arena};
    if (!d->old) {
        // Troupe's own kubelets register with their nodeLabels: see node_restriction_mutate.
        if (d->r->who.is_client) add_changed_labels(d->obj, NULL, true, &labels);
        return labels.len
                   ? arena_printf(d->arena, "set the following labels: %s", text_str(&labels))
                   : NULL;
    }
    if (!has_same_taints(((const Core__Node *)d->obj)->spec, ((const Core__Node *)d->old)->spec))
        return "modify taints";
    if (count_ranges(d->old) && count_ranges(d->obj) > count_ranges(d->old))
        return "modify podCIDRs";
    if (!REPEATED_EQUAL(object_meta_read(d->obj), object_meta_read(d->old), ownerreferences))
        return "modify ownerReferences";
    const char *hostname = hostname_of(d->obj);
    if (*hostname && !streq(hostname, hostname_of(d->old)) && !streq(hostname, d->r->who.node))
        return "change the label " LABEL_HOSTNAME " to anything but its own name";
    add_changed_labels(d->obj, d->old, true, &labels);
    add_changed_labels(d->old, d->obj, false, &labels);
    return labels.len ? arena_printf(d->arena, "modify labels: %s", text_str(&labels)) : NULL;
}

static const char *own_node_refusal(const deciding_t *d) {
    const char *what = forbidden_node_change(d);
    return what ? arena_printf(d->arena, "node \"%s\" is not allowed to %s", d->r->who.node, what)
                : NULL;
}

// A worker registers without the labels that only masters may give themselves. A refusal would keep
// a worker with such a label in its configuration out of the cluster. A node without a Machine
// object may be a master that has not registered yet.
bool node_restriction_mutate(deciding_t *d) {
    const request_t *r = d->r;
    if (r->who.node && r->stored == &pod_kind && d->change == CHANGE_STATUS)
        keep_claim_names((Core__Pod *)d->obj, (const Core__Pod *)d->old);
    if (!r->who.node || r->stored != &node_kind || d->change != CHANGE_CREATE) return true;
    replace_taken_hostname(d);
    if (r->who.is_client) return true;
    const Machines__Machine *machine = decide_find(d, &machine_kind, "", r->who.node);
    if (!machine || machine_role_stores(machine_role(machine))) return true;
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    size_t kept = 0;
    for (size_t i = 0; i < meta->n_labels; i++) {
        const char *key = or_empty(meta->labels[i]->key);
        if (is_trust_label(key))
            warnings_add(&d->warnings, "label %s is left out: a worker may not set it", key);
        else
            meta->labels[kept++] = meta->labels[i];
    }
    meta->n_labels = kept;
    return true;
}

// ---- signing requests ---------------------------------------------------------------------------
static const char *signing_refusal(const deciding_t *d) {
    const Certificates__CertificateSigningRequestSpec *spec =
        ((const Certificates__CertificateSigningRequest *)d->obj)->spec;
    const char *signer = spec ? or_empty(spec->signername) : "";
    if (!spec || d->change != CHANGE_CREATE ||
        (!streq(signer, "kubernetes.io/kube-apiserver-client-kubelet") &&
         !streq(signer, "kubernetes.io/kubelet-serving")))
        return NULL;
    pkcs10_t request;
    why_t why;
    if (!pkcs10_parse(d->arena, spec->request.data, spec->request.len, &request, &why) &&
        streq(request.common_name, d->r->who.user))
        return NULL;
    return arena_printf(d->arena, "can only create a node CSR with CN=%s", d->r->who.user);
}

static const char *other_name_refusal(const deciding_t *d) {
    const request_t *r = d->r;
    if (r->stored == &node_kind)
        return arena_printf(d->arena, "node \"%s\" is not allowed to modify node \"%s\"",
                            r->who.node, r->name);
    return arena_printf(d->arena, "can only access %s with the same name as the requesting node",
                        r->stored == &lease_kind ? "node lease" : r->stored->name);
}

bool node_restriction_validate(deciding_t *d) {
    const request_t *r = d->r;
    if (!r->who.node) return true;
    const char *why = NULL;
    if (r->stored == &pod_kind)
        why = pod_refusal(d);
    else if (r->stored == &persistentvolume_kind)
        why = volume_refusal(d);
    else if (r->stored == &persistentvolumeclaim_kind && d->change == CHANGE_STATUS)
        why = claim_refusal(d);
    else if (r->stored == &resourceslice_kind)
        why = slice_refusal(d);
    else if (r->stored == &node_kind)
        why = own_node_refusal(d);
    else if (r->stored == &certificatesigningrequest_kind)
        why = signing_refusal(d);
    if ((r->stored->strategy & STRATEGY_NAMED_BY_NODE) && !streq(r->name, r->who.node))
        why = other_name_refusal(d);
    return !why || plugin_forbid(d, why);
}

// ---- tokens -------------------------------------------------------------------------------------
static bool is_same_audience(const char *a, const char *b) {
    return streq(is_empty(a) ? TOKEN_ISSUER : a, is_empty(b) ? TOKEN_ISSUER : b);
}

// Returns the name of the CSI driver that mounts the volume, or NULL.
static const char *driver_of(const deciding_t *d, const Core__Pod *pod,
                             const Core__Volume *volume) {
    if (volume->volumesource && volume->volumesource->csi) return volume->volumesource->csi->driver;
    const char *name = pod_claim_name(d->arena, pod, volume);
    const Core__PersistentVolumeClaim *claim =
        name ? decide_find(d, &persistentvolumeclaim_kind, d->r->ns, name) : NULL;
    if (!claim || !claim->spec || is_empty(claim->spec->volumename)) return NULL;
    const Core__PersistentVolume *bound =
        decide_find(d, &persistentvolume_kind, "", claim->spec->volumename);
    const Core__PersistentVolumeSource *source =
        bound && bound->spec ? bound->spec->persistentvolumesource : NULL;
    return source && source->csi ? source->csi->driver : NULL;
}

static bool volume_has_audience(const deciding_t *d, const Core__Pod *pod,
                                const Core__Volume *volume, const char *audience) {
    const Core__ProjectedVolumeSource *projected =
        volume->volumesource ? volume->volumesource->projected : NULL;
    for (size_t i = 0; projected && i < projected->n_sources; i++) {
        const Core__ServiceAccountTokenProjection *token =
            projected->sources[i]->serviceaccounttoken;
        if (token && is_same_audience(token->audience, audience)) return true;
    }
    const char *name = driver_of(d, pod, volume);
    const Storage__CSIDriver *driver = name ? decide_find(d, &csidriver_kind, "", name) : NULL;
    for (size_t i = 0; driver && driver->spec && i < driver->spec->n_tokenrequests; i++)
        if (is_same_audience(driver->spec->tokenrequests[i]->audience, audience)) return true;
    return false;
}

static bool may_have_audience(const deciding_t *d, const Core__Pod *pod, const char *audience) {
    for (size_t i = 0; i < pod->spec->n_volumes; i++)
        if (volume_has_audience(d, pod, pod->spec->volumes[i], audience)) return true;
    const access_t what = {.verb = "request-serviceaccounts-token-audience",
                           .group = "",
                           .plural = audience,
                           .ns = d->r->ns,
                           .name = d->r->name};
    return d->world->rights && rights_allow(d->world->rights, &d->r->who, &what);
}

static const char *token_refusal(const deciding_t *d,
                                 const Authentication__TokenRequestSpec *spec) {
    const Authentication__BoundObjectReference *to = spec ? spec->boundobjectref : NULL;
    if (!to || !streq(or_empty(to->kind), "Pod") || is_empty(to->name))
        return "node requested token not bound to a pod";
    if (is_empty(to->uid)) return "node requested token with a pod binding without a uid";
    const Core__Pod *pod = decide_find(d, &pod_kind, d->r->ns, to->name);
    if (!pod || !streq(pod_node(&pod->base), d->r->who.node))
        return "node requested token bound to a pod scheduled on a different node";
    if (pod_is_mirror(&pod->base)) return "node requested token bound to a mirror pod";
    const char *account = pod->spec->serviceaccountname;
    if (!streq(is_empty(account) ? "default" : account, d->r->name))
        return "node requested token bound to a pod with a different service account";
    if (spec->n_audiences > 1) return "node may only request 0 or 1 audiences";
    const char *audience = spec->n_audiences ? spec->audiences[0] : "";
    if (may_have_audience(d, pod, audience)) return NULL;
    return arena_printf(d->arena,
                        "audience \"%s\" not found in pod spec volume, %s is not authorized to "
                        "request tokens for this audience",
                        audience, d->r->who.user);
}

bool node_restriction_check_token(deciding_t *d, const Authentication__TokenRequest *request) {
    const char *why = d->r->who.node ? token_refusal(d, request->spec) : NULL;
    return !why || plugin_forbid(d, why);
}
