#include "actors/controllers/workloads/daemonset_plan.h"
#include "actors/controllers/controller.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/base/map.h"

#define GENERATION_LABEL      "pod-template-generation"
#define GENERATION_ANNOTATION "deprecated.daemonset.template.generation"

// A pod of the set.
typedef struct {
    const Core__Pod *pod;
    const char *node; // where it is, or shall go
    int64_t created_ms;
    bool updated, ready, available, leaving, ended, bound;
} daemonset_member_t;

// A node, and the pods that are there.
typedef struct {
    const char *name;
    bool runs, keeps;              // shall a pod run here; may one that is here stay
    const daemonset_member_t *all; // the oldest first
    size_t len;
    const daemonset_member_t *fresh,
        *old;      // the one that has the present template, and the one that has not
    bool is_clear; // there is at most one of each
} daemonset_place_t;

typedef struct {
    const daemonset_view_t *view;
    const Apps__DaemonSet *set;
    const Apps__DaemonSetSpec *spec;
    arena_t *arena;
    daemonset_plan_t *plan;
    const Core__PodSpec *pod_spec; // of its pods, with all tolerations
    daemonset_member_t *members;   // by node and age
    size_t members_len;
    daemonset_place_t *places;
    int32_t surge, unavailable;
    size_t created, deleted, kept_names;
    size_t used_before; // of the arena, at the first creation
    uint64_t seed;
} daemonset_planning_t;

// ---- what its pods tolerate ---------------------------------------------------------------------
static const struct {
    const char *key, *effect;
    bool host_network; // only pods that use the node's network
} tolerated[] = {
    {"node.kubernetes.io/not-ready", "NoExecute", false},
    {"node.kubernetes.io/unreachable", "NoExecute", false},
    {"node.kubernetes.io/disk-pressure", "NoSchedule", false},
    {"node.kubernetes.io/memory-pressure", "NoSchedule", false},
    {"node.kubernetes.io/pid-pressure", "NoSchedule", false},
    {"node.kubernetes.io/unschedulable", "NoSchedule", false},
    {"node.kubernetes.io/network-unavailable", "NoSchedule", true},
};

static void tolerate(arena_t *arena, Core__PodSpec *spec, const char *key, const char *effect) {
    Core__Toleration *t = MSG_NEW(arena, Core__Toleration, core__toleration__descriptor);
    t->key = key;
    t->operator_ = "Exists";
    t->effect = effect;
    for (size_t i = 0; i < spec->n_tolerations; i++)
        if (msg_equal(&spec->tolerations[i]->base, &t->base)) return;
    spec->tolerations[spec->n_tolerations++] = t;
}

static Core__PodSpec *tolerant_spec(arena_t *arena, const Core__PodTemplateSpec *template) {
    Core__PodSpec *spec = MSG_NEW(arena, Core__PodSpec, core__pod_spec__descriptor);
    if (template->spec) *spec = *template->spec;
    Core__Toleration **own = spec->tolerations;
    spec->tolerations =
        ARENA_ARRAY(arena, Core__Toleration *, spec->n_tolerations + LENGTH_OF(tolerated));
    if (spec->n_tolerations) memcpy(spec->tolerations, own, spec->n_tolerations * sizeof *own);
    for (size_t i = 0; i < LENGTH_OF(tolerated); i++)
        if (!tolerated[i].host_network || spec->hostnetwork)
            tolerate(arena, spec, tolerated[i].key, tolerated[i].effect);
    return spec;
}

// ---- new pods -----------------------------------------------------------------------------------
// Required node affinity for this very node, in place of what the template asks for: the node was
// chosen by that already.
static Core__Affinity *affinity_for(arena_t *arena, const Core__Affinity *from, const char *node) {
    Core__NodeSelectorRequirement *r =
        MSG_NEW(arena, Core__NodeSelectorRequirement, core__node_selector_requirement__descriptor);
    r->key = "metadata.name";
    r->operator_ = "In";
    r->n_values = 1;
    r->values = ARENA_NEW(arena, const char *);
    r->values[0] = node;
    Core__NodeSelectorTerm *term =
        MSG_NEW(arena, Core__NodeSelectorTerm, core__node_selector_term__descriptor);
    term->n_matchfields = 1;
    term->matchfields = ARENA_NEW(arena, Core__NodeSelectorRequirement *);
    term->matchfields[0] = r;
    Core__NodeSelector *selector =
        MSG_NEW(arena, Core__NodeSelector, core__node_selector__descriptor);
    selector->n_nodeselectorterms = 1;
    selector->nodeselectorterms = ARENA_NEW(arena, Core__NodeSelectorTerm *);
    selector->nodeselectorterms[0] = term;
    Core__Affinity *affinity = MSG_NEW(arena, Core__Affinity, core__affinity__descriptor);
    if (from) *affinity = *from;
    Core__NodeAffinity *to_nodes =
        MSG_NEW(arena, Core__NodeAffinity, core__node_affinity__descriptor);
    if (affinity->nodeaffinity) *to_nodes = *affinity->nodeaffinity;
    to_nodes->requiredduringschedulingignoredduringexecution = selector;
    affinity->nodeaffinity = to_nodes;
    return affinity;
}

static bool is_taken(const daemonset_planning_t *p, const char *name) {
    for (size_t i = 0; i < p->view->pods_len; i++)
        if (streq(or_empty(object_meta_read(&p->view->pods[i]->base)->name), name)) return true;
    return false;
}

static const char *next_name(daemonset_planning_t *p) {
    while (p->kept_names < p->view->names_kept_len) {
        const char *name = p->view->names_kept[p->kept_names++];
        if (!is_taken(p, name)) return name;
    }
    return generated_name(p->arena, p->set->metadata->name, &p->seed);
}

static void add_action(daemonset_planning_t *p, daemonset_action_kind_t kind, const Core__Pod *pod,
                       const char *node, Core__Pod *made) {
    p->plan->actions[p->plan->actions_len++] = (daemonset_action_t){kind, pod, node, made};
}

static void make(daemonset_planning_t *p, const char *node) {
    const Meta__ObjectMeta *owner = p->set->metadata;
    if (!p->created) p->used_before = p->arena->used;
    if (p->created == p->view->create_max || owned_plan_is_full(p->arena, p->used_before)) {
        p->plan->cut = true;
        return;
    }
    p->created++;
    Core__Pod *pod =
        pod_from_template(p->arena, p->spec->template_, owner,
                          controller_reference(p->arena, "apps/v1", "DaemonSet", owner),
                          next_name(p));
    const char *generation = object_annotation(&p->set->base, GENERATION_ANNOTATION);
    object_set_label(p->arena, &pod->base, HISTORY_POD_LABEL, history_hash(p->view->update));
    if (generation) object_set_label(p->arena, &pod->base, GENERATION_LABEL, generation);
    Core__PodSpec *spec = MSG_NEW(p->arena, Core__PodSpec, core__pod_spec__descriptor);
    *spec = *p->pod_spec;
    spec->affinity = affinity_for(p->arena, spec->affinity, node);
    pod->spec = spec;
    add_action(p, DAEMONSET_CREATE, NULL, node, pod);
}

static void remove_pod(daemonset_planning_t *p, const daemonset_member_t *m,
                       daemonset_action_kind_t kind) {
    if (p->deleted == DAEMONSET_BURST_MAX) {
        p->plan->cut = true;
        return;
    }
    p->deleted++;
    add_action(p, kind, m->pod, m->node, NULL);
}

// ---- pods by node -------------------------------------------------------------------------------
// The node that the pod is on, or the one that its affinity names. "": none.
static const char *target_of(const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    if (!spec) return "";
    if (!is_empty(spec->nodename)) return spec->nodename;
    const Core__NodeAffinity *affinity = spec->affinity ? spec->affinity->nodeaffinity : NULL;
    const Core__NodeSelector *required =
        affinity ? affinity->requiredduringschedulingignoredduringexecution : NULL;
    for (size_t i = 0; required && i < required->n_nodeselectorterms; i++) {
        const Core__NodeSelectorTerm *term = required->nodeselectorterms[i];
        for (size_t j = 0; j < term->n_matchfields; j++)
            if (streq(or_empty(term->matchfields[j]->key), "metadata.name") &&
                term->matchfields[j]->n_values == 1)
                return term->matchfields[j]->values[0];
    }
    return "";
}

static void note_time(daemonset_planning_t *p, int64_t left_ms) {
    if (left_ms < p->plan->again_in_ms) p->plan->again_in_ms = left_ms;
}

static bool is_updated(const daemonset_planning_t *p, const Core__Pod *pod) {
    const char *hash = object_label(&pod->base, HISTORY_POD_LABEL),
               *number = object_label(&pod->base, GENERATION_LABEL),
               *wanted = object_annotation(&p->set->base, GENERATION_ANNOTATION);
    if (number && wanted && streq(number, wanted)) return true;
    return hash && *hash && streq(hash, history_hash(p->view->update));
}

static daemonset_member_t member_of(daemonset_planning_t *p, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    int64_t settle_ms = (int64_t)p->spec->minreadyseconds * 1000;
    daemonset_member_t m = {.pod = pod,
                            .node = target_of(pod),
                            .created_ms = time_wall_ms(meta->creationtimestamp),
                            .updated = is_updated(p, pod),
                            .ready = pod_is_ready(pod),
                            .leaving = meta->deletiontimestamp,
                            .ended = pod_has_ended(pod),
                            .bound = pod->spec && !is_empty(pod->spec->nodename)};
    int64_t left_ms = settle_ms ? pod_ready_since_ms(pod) + settle_ms - p->view->now_wall_ms : 0;
    m.available = m.ready && left_ms <= 0;
    if (m.ready && left_ms > 0) note_time(p, left_ms);
    return m;
}

// By node; there, those that are bound first, then the oldest.
static int by_node(const void *va, const void *vb) {
    const daemonset_member_t *a = va, *b = vb;
    int order = strcmp(a->node, b->node);
    if (order) return order;
    if (a->bound != b->bound) return a->bound ? -1 : 1;
    if (a->created_ms != b->created_ms) return a->created_ms < b->created_ms ? -1 : 1;
    return strcmp(object_meta_read(&a->pod->base)->name, object_meta_read(&b->pod->base)->name);
}

static void claim_pods(daemonset_planning_t *p, const selector_t *selector) {
    for (size_t i = 0; i < p->view->pods_len; i++) {
        const Core__Pod *pod = p->view->pods[i];
        claim_t claim = claim_of(&p->set->base, selector, &pod->base, i < p->view->own_len);
        if (claim == CLAIM_ADOPT) add_action(p, DAEMONSET_ADOPT, pod, NULL, NULL);
        if (claim == CLAIM_RELEASE) add_action(p, DAEMONSET_RELEASE, pod, NULL, NULL);
        if (claim != CLAIM_OWN && claim != CLAIM_ADOPT) continue;
        daemonset_member_t m = member_of(p, pod);
        if (*m.node && !(m.leaving && m.ended)) p->members[p->members_len++] = m;
    }
    if (p->members_len) qsort(p->members, p->members_len, sizeof *p->members, by_node);
}

// ---- nodes --------------------------------------------------------------------------------------
static void judge(const daemonset_planning_t *p, const Core__Node *node, daemonset_place_t *place) {
    const char *name = p->spec->template_->spec ? or_empty(p->spec->template_->spec->nodename) : "";
    if ((*name && !streq(name, place->name)) || !pod_selects_node(p->pod_spec, node)) return;
    place->runs = place->keeps = true;
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++) {
        const Core__Taint *taint = node->spec->taints[i];
        bool expels = streq(or_empty(taint->effect), "NoExecute");
        if (!expels && !streq(or_empty(taint->effect), "NoSchedule")) continue;
        if (pod_tolerates(p->pod_spec, taint)) continue;
        place->runs = false;
        if (expels) place->keeps = false;
    }
}

static void look_at_pods(daemonset_place_t *place) {
    place->is_clear = true;
    for (size_t i = 0; i < place->len; i++) {
        const daemonset_member_t *m = &place->all[i],
                                 **at = m->updated ? &place->fresh : &place->old;
        if (m->leaving) continue;
        if (*at) place->is_clear = false;
        if (!*at) *at = m;
    }
}

static void find_places(daemonset_planning_t *p) {
    map_t first = {0}; // of a node's members
    const daemonset_member_t *end = p->members + p->members_len;
    for (size_t i = p->members_len; i-- > 0;) map_put(&first, p->members[i].node, &p->members[i]);
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        daemonset_place_t *place = &p->places[i];
        place->name = object_meta_read(&p->view->nodes[i]->base)->name;
        judge(p, p->view->nodes[i], place);
        place->all = map_get(&first, place->name);
        if (!place->all) continue;
        while (place->all + place->len < end && streq(place->all[place->len].node, place->name))
            place->len++;
        look_at_pods(place);
    }
    map_done(&first);
}

// ---- one pod a node -----------------------------------------------------------------------------
static int64_t rest_of(const daemonset_planning_t *p, const char *node) {
    for (size_t i = 0; i < p->view->rests_len; i++)
        if (streq(p->view->rests[i].node, node))
            return p->view->rests[i].until_wall_ms - p->view->now_wall_ms;
    return 0;
}

static void replace_ended(daemonset_planning_t *p, const daemonset_member_t *m) {
    int64_t left_ms = streq(or_empty(m->pod->status->phase), "Failed") ? rest_of(p, m->node) : 0;
    if (left_ms > 0)
        note_time(p, left_ms);
    else
        remove_pod(p, m, DAEMONSET_REPLACE);
}

// While an update surges, a node may have an old pod that serves and a new one that does not yet.
static void keep_two(daemonset_planning_t *p, const daemonset_place_t *place) {
    const daemonset_member_t *fresh = NULL, *old = NULL;
    for (size_t i = 0; i < place->len; i++) {
        const daemonset_member_t *m = &place->all[i], **at = m->updated ? &fresh : &old;
        if (m->leaving || m->ended) continue;
        if (*at)
            remove_pod(p, m, DAEMONSET_DELETE);
        else
            *at = m;
    }
    if (fresh && old && (!old->ready || fresh->available)) remove_pod(p, old, DAEMONSET_DELETE);
}

static void keep_one(daemonset_planning_t *p, const daemonset_place_t *place) {
    size_t running = 0;
    for (size_t i = 0; i < place->len; i++) {
        const daemonset_member_t *m = &place->all[i];
        if (m->leaving) continue;
        if (m->ended)
            replace_ended(p, m);
        else if (running++ && !p->surge)
            remove_pod(p, m, DAEMONSET_DELETE);
    }
    if (p->surge && running > 1) keep_two(p, place);
    if (p->surge && !running && place->runs) make(p, place->name);
}

static void manage(daemonset_planning_t *p) {
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        if (place->runs && !place->len)
            make(p, place->name);
        else if (place->keeps)
            keep_one(p, place);
        else
            for (size_t j = 0; j < place->len; j++)
                if (!place->all[j].leaving) remove_pod(p, &place->all[j], DAEMONSET_DELETE);
    }
}

// Pods for nodes that are gone: no scheduler binds them, and nothing else deletes them.
static void delete_lost(daemonset_planning_t *p) {
    map_t nodes = {0};
    for (size_t i = 0; i < p->view->nodes_len; i++) map_put(&nodes, p->places[i].name, p);
    for (size_t i = 0; i < p->members_len; i++) {
        const daemonset_member_t *m = &p->members[i];
        if (!m->bound && !m->leaving && !map_get(&nodes, m->node))
            remove_pod(p, m, DAEMONSET_DELETE);
    }
    map_done(&nodes);
}

// ---- updates ------------------------------------------------------------------------------------
static int32_t share_of(const Intstr__IntOrString *v, int32_t whole) {
    if (!v) return 0;
    if (!v->type) return v->intval;
    return (int32_t)((strtoll(or_empty(v->strval), NULL, 10) * whole + 99) / 100);
}

static bool is_rolling(const Apps__DaemonSetSpec *spec) {
    return spec->updatestrategy && streq(or_empty(spec->updatestrategy->type), "RollingUpdate");
}

static void resolve_limits(daemonset_planning_t *p) {
    const Apps__RollingUpdateDaemonSet *rolling =
        is_rolling(p->spec) ? p->spec->updatestrategy->rollingupdate : NULL;
    int32_t wanted = 0;
    for (size_t i = 0; i < p->view->nodes_len; i++) wanted += p->places[i].runs;
    if (!rolling) return;
    p->surge = share_of(rolling->maxsurge, wanted);
    p->unavailable = share_of(rolling->maxunavailable, wanted);
    if (!p->surge && !p->unavailable) p->unavailable = 1;
}

// Deletes old pods; the next plan makes new ones. Those that do not serve go whatever the limit.
static void update_in_place(daemonset_planning_t *p) {
    int32_t left = p->unavailable;
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        if (!place->runs && !place->len) continue;
        bool is_old = place->is_clear && place->old && !place->fresh;
        bool serves = place->is_clear && place->fresh && !place->old && place->fresh->available;
        left -= !is_old && !serves;
    }
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        if (!place->is_clear || !place->old || place->fresh) continue;
        if (place->old->available && left-- <= 0) continue;
        remove_pod(p, place->old, DAEMONSET_DELETE);
    }
}

// Makes new pods beside old ones; keep_two deletes the old ones when the new ones serve.
static void update_by_surge(daemonset_planning_t *p) {
    int32_t left = p->surge;
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        bool both = place->old && place->fresh;
        left -= place->len && (!place->is_clear || (both && !place->fresh->available));
    }
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        if (!place->runs || !place->is_clear || !place->old || place->fresh) continue;
        if (place->old->available && left-- <= 0) continue;
        make(p, place->name);
    }
}

// ---- status -------------------------------------------------------------------------------------
static void plan_status(daemonset_planning_t *p) {
    const Apps__DaemonSetStatus *was = p->set->status;
    Apps__DaemonSetStatus *s =
        MSG_NEW(p->arena, Apps__DaemonSetStatus, apps__daemon_set_status__descriptor);
    s->has_currentnumberscheduled = s->has_numbermisscheduled = s->has_desirednumberscheduled =
        s->has_numberready = s->has_observedgeneration = s->has_updatednumberscheduled =
            s->has_numberavailable = s->has_numberunavailable = true;
    for (size_t i = 0; i < p->view->nodes_len; i++) {
        const daemonset_place_t *place = &p->places[i];
        s->desirednumberscheduled += place->runs;
        s->numbermisscheduled += !place->runs && place->len;
        if (!place->runs || !place->len) continue;
        const daemonset_member_t *m = &place->all[0];
        s->currentnumberscheduled++;
        s->numberready += m->ready;
        s->numberavailable += m->available;
        s->updatednumberscheduled += m->updated;
    }
    s->numberunavailable = s->desirednumberscheduled - s->numberavailable;
    s->observedgeneration = p->set->metadata->generation;
    if (p->view->collisions || (was && was->has_collisioncount))
        s->has_collisioncount = true, s->collisioncount = p->view->collisions;
    if (was) {
        s->conditions = was->conditions;
        s->n_conditions = was->n_conditions;
    }
    if (!was || !msg_equal(&was->base, &s->base)) p->plan->status = s;
}

void daemonset_plan(const daemonset_view_t *view, arena_t *arena, daemonset_plan_t *ret_plan) {
    const selector_t *selector;
    *ret_plan = (daemonset_plan_t){.again_in_ms = INT64_MAX};
    // A pod is claimed once, and deleted by each of the steps at most once.
    ret_plan->actions = ARENA_ARRAY(arena, daemonset_action_t,
                                    view->pods_len + DAEMONSET_BURST_MAX + view->create_max + 1);
    daemonset_planning_t p = {.view = view,
                              .set = view->set,
                              .spec = view->set->spec,
                              .arena = arena,
                              .plan = ret_plan,
                              .seed = view->seed};
    p.members = ARENA_ARRAY(arena, daemonset_member_t, view->pods_len + 1);
    p.places = ARENA_ARRAY(arena, daemonset_place_t, view->nodes_len + 1);
    p.pod_spec = tolerant_spec(arena, p.spec->template_);
    if (selector_from_message(arena, p.spec->selector, &selector, NULL)) return;
    claim_pods(&p, selector);
    find_places(&p);
    resolve_limits(&p);
    plan_status(&p);
    manage(&p);
    delete_lost(&p);
    // Only a set whose nodes are as they should be is updated.
    if (!is_rolling(p.spec) || p.created || p.deleted) return;
    if (p.surge)
        update_by_surge(&p);
    else
        update_in_place(&p);
}

void daemonset_plan_print(const daemonset_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {[DAEMONSET_DELETE] = "delete",
                                        [DAEMONSET_REPLACE] = "replace",
                                        [DAEMONSET_ADOPT] = "adopt",
                                        [DAEMONSET_RELEASE] = "release"};
    for (size_t i = 0; i < plan->actions_len; i++) {
        const daemonset_action_t *a = &plan->actions[i];
        if (a->kind == DAEMONSET_CREATE)
            text_addf(out, "create one on %s\n", a->node);
        else
            text_addf(out, "%s %s\n", verbs[a->kind], object_meta_read(&a->pod->base)->name);
    }
    if (plan->cut) text_add(out, "and more\n");
    const Apps__DaemonSetStatus *s = plan->status;
    if (s)
        text_addf(out, "status %d of %d nodes, %d elsewhere, %d ready, %d available, %d updated\n",
                  s->currentnumberscheduled, s->desirednumberscheduled, s->numbermisscheduled,
                  s->numberready, s->numberavailable, s->updatednumberscheduled);
    if (plan->again_in_ms < INT64_MAX)
        text_addf(out, "again in %lld ms\n", (long long)plan->again_in_ms);
    if (!plan->actions_len && !s && plan->again_in_ms == INT64_MAX)
        text_add(out, "nothing to do\n");
}
