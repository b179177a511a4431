#include "actors/scheduler/pod_volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

enum { TERMS_MAX = 256 }; // of combined node selectors

bool pod_has_claims(const Core__Pod *pod) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const Core__VolumeSource *source = pod->spec->volumes[i]->volumesource;
        if (source && (source->persistentvolumeclaim || source->ephemeral)) return true;
    }
    return false;
}

// ---- node selectors -----------------------------------------------------------------------------
static Core__NodeSelectorTerm *both_terms(arena_t *arena, const Core__NodeSelectorTerm *a,
                                          const Core__NodeSelectorTerm *b) {
    Core__NodeSelectorTerm *term =
        MSG_NEW(arena, Core__NodeSelectorTerm, core__node_selector_term__descriptor);
    size_t expressions = a->n_matchexpressions + b->n_matchexpressions;
    size_t fields = a->n_matchfields + b->n_matchfields;
    term->matchexpressions = ARENA_ARRAY(arena, Core__NodeSelectorRequirement *, expressions + 1);
    term->matchfields = ARENA_ARRAY(arena, Core__NodeSelectorRequirement *, fields + 1);
    for (size_t i = 0; i < a->n_matchexpressions; i++)
        term->matchexpressions[term->n_matchexpressions++] = a->matchexpressions[i];
    for (size_t i = 0; i < b->n_matchexpressions; i++)
        term->matchexpressions[term->n_matchexpressions++] = b->matchexpressions[i];
    for (size_t i = 0; i < a->n_matchfields; i++)
        term->matchfields[term->n_matchfields++] = a->matchfields[i];
    for (size_t i = 0; i < b->n_matchfields; i++)
        term->matchfields[term->n_matchfields++] = b->matchfields[i];
    return term;
}

// Selects what both select: one of the terms of each must hold. NULL: everything.
static const Core__NodeSelector *both(arena_t *arena, const Core__NodeSelector *a,
                                      const Core__NodeSelector *b) {
    if (!a || !b) return a ? a : b;
    size_t len = a->n_nodeselectorterms * b->n_nodeselectorterms;
    if (len > TERMS_MAX && b->n_nodeselectorterms > 1)
        return a; // unusual; the kubelet refuses what cannot be
    Core__NodeSelector *ret = MSG_NEW(arena, Core__NodeSelector, core__node_selector__descriptor);
    ret->nodeselectorterms = ARENA_ARRAY(arena, Core__NodeSelectorTerm *, len + 1);
    for (size_t i = 0; i < a->n_nodeselectorterms; i++)
        for (size_t k = 0; k < b->n_nodeselectorterms; k++)
            ret->nodeselectorterms[ret->n_nodeselectorterms++] =
                both_terms(arena, a->nodeselectorterms[i], b->nodeselectorterms[k]);
    return ret;
}

// Selects what one of them selects. NULL: everything.
static const Core__NodeSelector *either(arena_t *arena, const Core__NodeSelector *a,
                                        const Core__NodeSelector *b) {
    if (!a || !b) return NULL;
    Core__NodeSelector *ret = MSG_NEW(arena, Core__NodeSelector, core__node_selector__descriptor);
    ret->nodeselectorterms = ARENA_ARRAY(arena, Core__NodeSelectorTerm *,
                                         a->n_nodeselectorterms + b->n_nodeselectorterms + 1);
    for (size_t i = 0; i < a->n_nodeselectorterms; i++)
        ret->nodeselectorterms[ret->n_nodeselectorterms++] = a->nodeselectorterms[i];
    for (size_t i = 0; i < b->n_nodeselectorterms; i++)
        ret->nodeselectorterms[ret->n_nodeselectorterms++] = b->nodeselectorterms[i];
    return ret;
}

static const Core__Pod *with_nodes(arena_t *arena, const Core__Pod *pod,
                                   const Core__NodeSelector *nodes) {
    if (!nodes) return pod;
    Core__Pod *ret = arena_dup(arena, pod, sizeof *pod);
    ret->spec = arena_dup(arena, pod->spec, sizeof *pod->spec);
    ret->spec->affinity = pod->spec->affinity
                              ? arena_dup(arena, pod->spec->affinity, sizeof *pod->spec->affinity)
                              : MSG_NEW(arena, Core__Affinity, core__affinity__descriptor);
    Core__NodeAffinity *affinity = ret->spec->affinity->nodeaffinity;
    affinity = affinity ? arena_dup(arena, affinity, sizeof *affinity)
                        : MSG_NEW(arena, Core__NodeAffinity, core__node_affinity__descriptor);
    affinity->requiredduringschedulingignoredduringexecution =
        (Core__NodeSelector *)both(arena, affinity->requiredduringschedulingignoredduringexecution,
                                   nodes);
    ret->spec->affinity->nodeaffinity = affinity;
    return ret;
}

static const Core__NodeSelector *by_names(arena_t *arena, const char *relation, const char **names,
                                          size_t len) {
    Core__NodeSelectorRequirement *r = msg_new(arena, &core__node_selector_requirement__descriptor);
    Core__NodeSelectorTerm *term = msg_new(arena, &core__node_selector_term__descriptor);
    Core__NodeSelector *nodes = msg_new(arena, &core__node_selector__descriptor);
    r->key = "metadata.name";
    r->operator_ = relation;
    r->values = names;
    r->n_values = len;
    REPEATED_ADD(arena, term, matchfields, r);
    REPEATED_ADD(arena, nodes, nodeselectorterms, term);
    return nodes;
}

const Core__Pod *pod_without_nodes(arena_t *arena, const Core__Pod *pod, const char **names,
                                   size_t len) {
    return with_nodes(arena, pod, len ? by_names(arena, "NotIn", names, len) : NULL);
}

// ---- one claim ----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const volume_source_t *source;
    const Core__NodeSelector *nodes;
    pod_volumes_t out;
    const char **unbound;
} pod_volumes_work_t;

static void wait_for(pod_volumes_work_t *w, const char *why) {
    if (w->out.state == VOLUMES_WAIT && w->out.why) return;
    w->out.state = VOLUMES_WAIT;
    w->out.why = why;
}

// Nodes that reach one of the free volumes; NULL and *ret_any: all of them.
static const Core__NodeSelector *
free_nodes(pod_volumes_work_t *w, const Core__PersistentVolumeClaim *claim, size_t *ret_found) {
    size_t len = 0, terms = 0;
    const Core__PersistentVolume *const *all =
        w->source->volumes(w->source->arg, or_empty(claim_class(claim)), &len);
    Core__NodeSelector *ret =
        MSG_NEW(w->arena, Core__NodeSelector, core__node_selector__descriptor);
    bool anywhere = false;
    for (size_t i = 0; i < len; i++) {
        if (!volume_for(w->arena, claim, &all[i], 1, NULL, false)) continue;
        (*ret_found)++;
        const Core__NodeSelector *nodes = volume_nodes(all[i]);
        anywhere |= !nodes;
        terms += nodes ? nodes->n_nodeselectorterms : 0;
    }
    if (anywhere || terms > TERMS_MAX) return NULL;
    ret->nodeselectorterms = ARENA_ARRAY(w->arena, Core__NodeSelectorTerm *, terms + 1);
    for (size_t i = 0; i < len; i++) {
        const Core__NodeSelector *nodes = volume_nodes(all[i]);
        if (!nodes || !volume_for(w->arena, claim, &all[i], 1, NULL, false)) continue;
        for (size_t t = 0; t < nodes->n_nodeselectorterms; t++)
            ret->nodeselectorterms[ret->n_nodeselectorterms++] = nodes->nodeselectorterms[t];
    }
    return ret;
}

static void add_unbound(pod_volumes_work_t *w, const Core__Pod *pod,
                        const Core__PersistentVolumeClaim *claim) {
    const char *class_name = claim_class(claim);
    const Storage__StorageClass *class =
        is_empty(class_name) ? NULL : w->source->class(w->source->arg, class_name);
    const char *selected = object_annotation(&claim->base, ANNOTATION_SELECTED_NODE);
    bool waits = class && streq(or_empty(class->volumebindingmode), "WaitForFirstConsumer");
    if (!waits || !is_empty(claim->spec->volumename)) {
        wait_for(w, "pod has unbound immediate PersistentVolumeClaims");
        return;
    }
    if (selected && w->source->has_node(w->source->arg, selected)) {
        if (w->out.state != VOLUMES_WAIT) w->out.state = VOLUMES_WAIT; // it is being bound
        return;
    }
    size_t found = 0;
    const Core__NodeSelector *nodes = free_nodes(w, claim, &found);
    if (streq(or_empty(class->provisioner), NO_PROVISIONER)) {
        if (!found) wait_for(w, "node(s) didn't find available persistent volumes to bind");
        w->nodes = both(w->arena, w->nodes, found ? nodes : NULL);
    } else {
        w->nodes = both(w->arena, w->nodes, either(w->arena, class_nodes(w->arena, class), nodes));
    }
    const char *awaiting = class_is_local(class) && w->source->awaiting_node
                               ? w->source->awaiting_node(w->source->arg, pod, claim)
                               : NULL;
    if (awaiting)
        w->nodes =
            both(w->arena, w->nodes,
                 by_names(w->arena, "In", arena_dup(w->arena, &awaiting, sizeof awaiting), 1));
    w->unbound[w->out.claims_len++] = object_meta_read(&claim->base)->name;
}

static bool is_for_one_pod(const Core__PersistentVolumeClaim *claim) {
    return claim && claim->spec && REPEATED_HAS(claim->spec, accessmodes, "ReadWriteOncePod");
}

const Core__Pod *pod_with_claim_ports(arena_t *arena, const Core__Pod *pod,
                                      const volume_source_t *source) {
    const char *ns = or_empty(object_meta_read(&pod->base)->namespace_);
    Core__Container *holder = msg_new(arena, &core__container__descriptor);
    holder->ports = ARENA_ARRAY(arena, Core__ContainerPort *, pod->spec->n_volumes + 1);
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(arena, pod, pod->spec->volumes[i]);
        if (!name || !is_for_one_pod(source->claim(source->arg, ns, name))) continue;
        Core__ContainerPort *port = msg_new(arena, &core__container_port__descriptor);
        port->protocol = arena_printf(arena, "%s/%s", ns, name);
        port->has_hostport = true;
        port->hostport = 1;
        holder->ports[holder->n_ports++] = port;
    }
    if (!holder->n_ports) return pod;
    Core__Pod *ret = arena_dup(arena, pod, sizeof *pod);
    ret->spec = arena_dup(arena, pod->spec, sizeof *pod->spec);
    REPEATED_ADD(arena, ret->spec, containers, holder);
    return ret;
}

static bool may_preempt(const Core__PodSpec *spec, const Core__PodSpec *user) {
    return !is_empty(user->nodename) && user->priority < spec->priority &&
           !streq(or_empty(spec->preemptionpolicy), "Never");
}

static void add_claim(pod_volumes_work_t *w, const Core__Pod *pod, const Core__Volume *use,
                      const char *name) {
    const char *ns = or_empty(object_meta_read(&pod->base)->namespace_);
    const Core__PersistentVolumeClaim *claim = w->source->claim(w->source->arg, ns, name);
    if (!claim || !claim->spec) {
        wait_for(w, arena_printf(w->arena, "persistentvolumeclaim \"%s\" not found", name));
        return;
    }
    if (object_meta_read(&claim->base)->deletiontimestamp) {
        wait_for(w, arena_printf(w->arena, "persistentvolumeclaim \"%s\" is being deleted", name));
        return;
    }
    const char *conflict = pod_claim_conflict(w->arena, pod, use, claim);
    const Core__Pod *user =
        !conflict && is_for_one_pod(claim) ? w->source->user(w->source->arg, pod, name) : NULL;
    if (user && may_preempt(pod->spec, user->spec)) {
        const char **node = arena_dup(w->arena, &user->spec->nodename, sizeof *node);
        w->nodes = both(w->arena, w->nodes, by_names(w->arena, "In", node, 1));
        w->out.must_preempt = true;
    } else if (user) {
        conflict = "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access "
                   "mode already in-use by another pod";
    }
    if (conflict) {
        wait_for(w, conflict);
        return;
    }
    if (!claim_is_bound(claim)) {
        add_unbound(w, pod, claim);
        return;
    }
    const Core__PersistentVolume *volume =
        w->source->volume(w->source->arg, claim->spec->volumename);
    if (volume)
        w->nodes = both(w->arena, w->nodes, volume_nodes(volume));
    else
        wait_for(w, arena_printf(w->arena, "persistentvolume \"%s\" not found",
                                 claim->spec->volumename));
}

pod_volumes_t pod_volumes(arena_t *arena, const Core__Pod *pod, const volume_source_t *source) {
    pod_volumes_work_t w = {.arena = arena, .source = source};
    w.unbound = ARENA_ARRAY(arena, const char *, pod->spec->n_volumes + 1);
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(arena, pod, pod->spec->volumes[i]);
        if (name) add_claim(&w, pod, pod->spec->volumes[i], name);
    }
    w.out.claims = w.unbound;
    if (w.out.state == VOLUMES_WAIT) return w.out;
    w.out.state = w.out.claims_len ? VOLUMES_NEED_NODE : VOLUMES_READY;
    w.out.pod = with_nodes(arena, pod_with_claim_ports(arena, pod, source), w.nodes);
    return w.out;
}
