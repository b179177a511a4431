#include "actors/controllers/workloads/statefulset_plan.h"
#include "actors/controllers/controller.h"
#include "actors/controllers/workloads/statefulset_claims.h"
#include "runtime/api/helpers/revision.h"
#include "runtime/base/budget.h"
#include "runtime/base/canary.h"

#define NAME_LABEL  "statefulset.kubernetes.io/pod-name"
#define INDEX_LABEL "apps.kubernetes.io/pod-index"

// A pod of the set.
typedef struct {
    const Core__Pod *pod;
    int64_t ordinal;
    const char *revision;
    bool ready, available, leaving, ended;
} statefulset_member_t;

typedef struct {
    const statefulset_view_t *view;
    const Apps__StatefulSet *set;
    const Apps__StatefulSetSpec *spec;
    arena_t *arena;
    statefulset_plan_t *plan;
    statefulset_member_t *all; // by ordinal
    size_t len;
    size_t first, end;   // those of `all` that are wanted
    int64_t start, stop; // wanted ordinals: start … stop - 1
    bool ordered;
    size_t actions_cap;
    size_t step_begin;  // the first action of the present step
    size_t used_before; // of the arena, when the pods were sorted
} statefulset_planning_t;

// ---- pods ---------------------------------------------------------------------------------------
// -1: no pod of this set has such a name.
static int64_t ordinal_of(const char *set, const char *pod) {
    size_t len = strlen(set);
    if (strncmp(pod, set, len) != 0 || pod[len] != '-') return -1;
    const char *digits = pod + len + 1;
    size_t digits_len = strspn(digits, "0123456789");
    if (!digits_len || digits[digits_len] || (digits_len > 1 && *digits == '0')) return -1;
    int64_t ordinal = digits_len > 10 ? INT64_MAX : strtoll(digits, NULL, 10);
    return ordinal > INT32_MAX ? -1 : ordinal;
}

static void note_time(statefulset_planning_t *p, int64_t left_ms) {
    if (left_ms < p->plan->again_in_ms) p->plan->again_in_ms = left_ms;
}

static statefulset_member_t member_of(statefulset_planning_t *p, const Core__Pod *pod,
                                      int64_t ordinal) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    int64_t settle_ms = (int64_t)p->spec->minreadyseconds * 1000;
    statefulset_member_t m = {.pod = pod,
                              .ordinal = ordinal,
                              .revision = or_empty(object_label(&pod->base, HISTORY_POD_LABEL)),
                              .ready = streq(phase, "Running") && pod_is_ready(pod),
                              .leaving = object_meta_read(&pod->base)->deletiontimestamp,
                              .ended = pod_has_ended(pod)};
    int64_t left_ms = settle_ms ? pod_ready_since_ms(pod) + settle_ms - p->view->now_wall_ms : 0;
    m.available = m.ready && left_ms <= 0;
    if (m.ready && left_ms > 0) note_time(p, left_ms);
    return m;
}

static statefulset_action_t *next_action(statefulset_planning_t *p) {
    statefulset_plan_t *plan = p->plan;
    if (plan->actions_len == p->actions_cap) {
        p->actions_cap = 2 * p->actions_cap + 4;
        statefulset_action_t *more = ARENA_ARRAY(p->arena, statefulset_action_t, p->actions_cap);
        if (plan->actions_len) memcpy(more, plan->actions, plan->actions_len * sizeof *more);
        plan->actions = more;
    }
    return &plan->actions[plan->actions_len++];
}

// All writes of a plan are sent at once, and the API server has a limit for those of all clients.
// Each step has its own count, so that creations which fail do not hold up deletions.
static bool cut_if_long(statefulset_planning_t *p) {
    const bool is_long = p->plan->actions_len - p->step_begin >= STATEFULSET_BURST_MAX;
    p->plan->cut |= is_long;
    return is_long;
}

// Returns true, and cuts the plan, if further objects are left to the next sync.
static bool cut_if_full(statefulset_planning_t *p) {
    bool is_full = p->plan->actions_len && owned_plan_is_full(p->arena, p->used_before);
    p->plan->cut |= is_full;
    return is_full || cut_if_long(p);
}

static void add_action(statefulset_planning_t *p, statefulset_action_kind_t kind,
                       const Core__Pod *pod, Core__Pod *made) {
    *next_action(p) = (statefulset_action_t){.kind = kind, .pod = pod, .made = made};
}

static void add_claim(statefulset_planning_t *p, const Core__PersistentVolumeClaim *claim,
                      const char *json) {
    *next_action(p) = (statefulset_action_t){.kind = json ? STATEFULSET_OWN : STATEFULSET_CLAIM,
                                             .claim = claim,
                                             .json = json};
}

static int by_ordinal(const void *va, const void *vb) {
    const statefulset_member_t *a = va, *b = vb;
    return (a->ordinal > b->ordinal) - (a->ordinal < b->ordinal);
}

static void claim_pods(statefulset_planning_t *p, const selector_t *selector) {
    for (size_t i = 0; i < p->view->pods_len; i++) {
        const Core__Pod *pod = p->view->pods[i];
        const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
        bool is_own = i < p->view->own_len;
        int64_t ordinal = ordinal_of(p->set->metadata->name, or_empty(meta->name));
        claim_t claim = claim_of(&p->set->base, selector, &pod->base, is_own);
        if (ordinal < 0) { // one with another name is not of this set, whatever its labels
            bool may_go = !p->set->metadata->deletiontimestamp && !meta->deletiontimestamp;
            claim = claim == CLAIM_OWN && may_go ? CLAIM_RELEASE
                    : claim == CLAIM_RELEASE     ? CLAIM_RELEASE
                                                 : CLAIM_NONE;
        }
        if (claim == CLAIM_ADOPT) add_action(p, STATEFULSET_ADOPT, pod, NULL);
        if (claim == CLAIM_RELEASE) add_action(p, STATEFULSET_RELEASE, pod, NULL);
        if (claim == CLAIM_OWN || claim == CLAIM_ADOPT)
            p->all[p->len++] = member_of(p, pod, ordinal);
    }
    if (p->len) qsort(p->all, p->len, sizeof *p->all, by_ordinal);
    while (p->first < p->len && p->all[p->first].ordinal < p->start) p->first++;
    p->end = p->first;
    while (p->end < p->len && p->all[p->end].ordinal < p->stop) p->end++;
}

// ---- new pods -----------------------------------------------------------------------------------
static const Apps__RollingUpdateStatefulSetStrategy *rolling_of(const Apps__StatefulSetSpec *spec) {
    return spec->updatestrategy ? spec->updatestrategy->rollingupdate : NULL;
}

static bool is_rolling(const Apps__StatefulSetSpec *spec) {
    return spec->updatestrategy && streq(or_empty(spec->updatestrategy->type), "RollingUpdate");
}

// Below the partition, pods keep the revision that the set had.
static const Apps__ControllerRevision *revision_for(const statefulset_planning_t *p,
                                                    int64_t ordinal) {
    const Apps__RollingUpdateStatefulSetStrategy *rolling = rolling_of(p->spec);
    int64_t kept = rolling          ? rolling->partition
                   : p->set->status ? p->set->status->currentreplicas
                                    : 0;
    bool keeps = is_rolling(p->spec) && ordinal < p->start + kept;
    return keeps ? p->view->current : p->view->update;
}

static Core__Pod *make_pod(const statefulset_planning_t *p, int64_t ordinal) {
    const Apps__ControllerRevision *revision = revision_for(p, ordinal);
    const Core__PodTemplateSpec *template =
        revision == p->view->update ? p->spec->template_ : revision_template(p->arena, revision);
    const Meta__ObjectMeta *owner = p->set->metadata;
    const char *name = arena_printf(p->arena, "%s-%lld", owner->name, (long long)ordinal);
    Core__Pod *pod =
        pod_from_template(p->arena, template, owner,
                          controller_reference(p->arena, "apps/v1", "StatefulSet", owner), name);
    object_set_label(p->arena, &pod->base, NAME_LABEL, name);
    object_set_label(p->arena, &pod->base, INDEX_LABEL,
                     arena_printf(p->arena, "%lld", (long long)ordinal));
    object_set_label(p->arena, &pod->base, HISTORY_POD_LABEL,
                     object_meta_read(&revision->base)->name);
    Core__PodSpec *spec = MSG_NEW(p->arena, Core__PodSpec, core__pod_spec__descriptor);
    if (pod->spec) *spec = *pod->spec;
    spec->hostname = name;
    spec->subdomain = p->spec->servicename;
    claims_mount(p->arena, p->set, ordinal, spec);
    pod->spec = spec;
    return pod;
}

// ---- volume claims ------------------------------------------------------------------------------
// This runs for each pod and template, so it takes nothing from the arena.
static const Core__PersistentVolumeClaim *claim_at(const statefulset_planning_t *p, size_t template,
                                                   const char *pod) {
    enum { NAME_MAX_BYTES = 512, LOOKUP_STEPS = 20 };
    char name[NAME_MAX_BYTES];
    const Meta__ObjectMeta *meta = object_meta_read(&p->spec->volumeclaimtemplates[template]->base);
    snprintf(name, sizeof name, "%s-%s", or_empty(meta->name), pod);
    budget_spend(LOOKUP_STEPS);
    return p->view->claim ? p->view->claim(p->view->claim_arg, name) : NULL;
}

// Makes the claims that the pod `ordinal` lacks. False: there are such, or one is about to go with
// an earlier pod.
static bool have_claims(statefulset_planning_t *p, int64_t ordinal, const Core__Pod *pod) {
    const char *name =
        arena_printf(p->arena, "%s-%lld", p->set->metadata->name, (long long)ordinal);
    bool all = true;
    for (size_t i = 0; i < p->spec->n_volumeclaimtemplates; i++) {
        const Core__PersistentVolumeClaim *template = p->spec->volumeclaimtemplates[i];
        const Core__PersistentVolumeClaim *claim = claim_at(p, i, name);
        if (!claim && cut_if_full(p)) return false;
        if (!claim) add_claim(p, claim_of_template(p->arena, p->set, template, ordinal), NULL);
        if (!claim || claim_is_stale(claim, name, pod)) all = false;
    }
    return all;
}

// True: all claims of the pod have the owner that the policy wants.
static bool own_claims(statefulset_planning_t *p, const statefulset_member_t *m, bool surplus) {
    const char *pod = object_meta_read(&m->pod->base)->name;
    bool all = true;
    for (size_t i = 0; i < p->spec->n_volumeclaimtemplates; i++) {
        const Core__PersistentVolumeClaim *claim = claim_at(p, i, pod);
        const char *json =
            claim ? claim_owner_patch(p->arena, p->set, m->pod, claim, surplus) : NULL;
        if (json && cut_if_long(p)) return false;
        if (json) add_claim(p, claim, json);
        if (json) all = false;
    }
    return all;
}

// Also for pods that are not ready: an outdated owner would take their claims with it. False: a
// claim still belongs to a pod that is wanted again, so no pod may be deleted yet.
static bool own_wanted_claims(statefulset_planning_t *p) {
    bool is_safe = true;
    for (size_t i = p->first; i < p->end; i++) {
        const statefulset_member_t *m = &p->all[i];
        size_t first = p->plan->actions_len;
        if (m->leaving || own_claims(p, m, false)) continue;
        for (size_t k = first; k < p->plan->actions_len; k++) {
            const Meta__OwnerReference *owner = object_controller(&p->plan->actions[k].claim->base);
            is_safe &= !owner || !streq(or_empty(owner->uid), m->pod->metadata->uid);
        }
    }
    return is_safe && !p->plan->cut;
}

// ---- the three steps ----------------------------------------------------------------------------
// What is to be done about one wanted pod that exists. False: an ordered set waits for it.
static bool keep_up(statefulset_planning_t *p, const statefulset_member_t *m) {
    if (m->ended) {
        if (!m->leaving && !cut_if_long(p)) add_action(p, STATEFULSET_DELETE, m->pod, NULL);
        return false;
    }
    if (!m->leaving && !m->ready) (void)have_claims(p, m->ordinal, m->pod);
    if (m->leaving && CANARY(STATEFULSET_FORCES_DELETIONS))
        add_action(p, STATEFULSET_DELETE, m->pod, NULL);
    if (m->leaving || !m->available) return false;
    const char *label = object_label(&m->pod->base, NAME_LABEL);
    if (!label || !streq(label, object_meta_read(&m->pod->base)->name))
        add_action(p, STATEFULSET_LABEL, m->pod, NULL);
    return true;
}

// From the first up. False: there is something to wait for.
static bool make_missing(statefulset_planning_t *p) {
    size_t at = p->first, made = 0;
    p->step_begin = p->plan->actions_len;
    for (int64_t ordinal = p->start; ordinal < p->stop; ordinal++) {
        bool is_there = at < p->end && p->all[at].ordinal == ordinal;
        if (is_there && !keep_up(p, &p->all[at++]) && p->ordered) return false;
        if (is_there) continue;
        if (made == STATEFULSET_BURST_MAX || cut_if_full(p)) {
            p->plan->cut = true;
            return false;
        }
        if (have_claims(p, ordinal, NULL))
            add_action(p, STATEFULSET_CREATE, NULL, make_pod(p, ordinal));
        made++;
        if (p->ordered) return false;
    }
    return true;
}

// From the last down. An ordered set deletes one that is available, or the first that is not.
static bool delete_surplus(statefulset_planning_t *p) {
    const statefulset_member_t *unhealthy = NULL;
    bool owned = true; // a claim that goes with its pod has to name it first
    p->step_begin = p->plan->actions_len;
    for (size_t i = 0; i < p->len; i++)
        if (i < p->first || i >= p->end) owned &= own_claims(p, &p->all[i], true);
    if (!owned) return false;
    for (size_t i = 0; i < p->len && !unhealthy; i++)
        if ((i < p->first || i >= p->end) && (!p->all[i].available || p->all[i].leaving))
            unhealthy = &p->all[i];
    for (size_t i = p->len; i-- > 0;) {
        const statefulset_member_t *m = &p->all[i];
        if (i >= p->first && i < p->end) continue;
        if (p->ordered && (m->leaving || (!m->available && m != unhealthy))) return false;
        if (!m->leaving && cut_if_long(p)) return false;
        if (!m->leaving) add_action(p, STATEFULSET_DELETE, m->pod, NULL);
        if (p->ordered) return false;
    }
    return true;
}

// From the last down to the partition, one at a time.
static void replace_old(statefulset_planning_t *p) {
    const Apps__RollingUpdateStatefulSetStrategy *rolling = rolling_of(p->spec);
    int64_t ordinal = p->stop, until = p->start + (rolling ? rolling->partition : 0);
    const char *wanted = object_meta_read(&p->view->update->base)->name;
    for (size_t i = p->end; i-- > p->first && --ordinal >= until;) {
        const statefulset_member_t *m = &p->all[i];
        if (m->ordinal != ordinal) return; // it is being made
        if (!m->leaving && !streq(m->revision, wanted)) {
            add_action(p, STATEFULSET_DELETE, m->pod, NULL);
            return;
        }
        if (m->leaving || !m->available) return;
    }
}

// ---- status -------------------------------------------------------------------------------------
static void plan_status(statefulset_planning_t *p) {
    const Apps__StatefulSetStatus *was = p->set->status;
    const char *current = object_meta_read(&p->view->current->base)->name,
               *update = object_meta_read(&p->view->update->base)->name;
    Apps__StatefulSetStatus *s =
        MSG_NEW(p->arena, Apps__StatefulSetStatus, apps__stateful_set_status__descriptor);
    s->has_replicas = s->has_readyreplicas = s->has_availablereplicas = s->has_currentreplicas =
        s->has_updatedreplicas = s->has_observedgeneration = s->has_collisioncount = true;
    s->replicas = (int32_t)p->len;
    for (size_t i = 0; i < p->len; i++) {
        const statefulset_member_t *m = &p->all[i];
        s->readyreplicas += m->ready;
        s->availablereplicas += m->available;
        s->currentreplicas += !m->leaving && streq(m->revision, current);
        s->updatedreplicas += !m->leaving && streq(m->revision, update);
    }
    s->observedgeneration = p->set->metadata->generation;
    s->collisioncount = p->view->collisions;
    s->currentrevision = current;
    s->updaterevision = update;
    int32_t wanted = p->spec->replicas;
    if (is_rolling(p->spec) && s->replicas == wanted && s->updatedreplicas == wanted &&
        s->readyreplicas == wanted) {
        s->currentrevision = update;
        s->currentreplicas = s->updatedreplicas;
    }
    if (was) {
        s->conditions = was->conditions;
        s->n_conditions = was->n_conditions;
    }
    if (!was || !msg_equal(&was->base, &s->base)) p->plan->status = s;
}

void statefulset_plan(const statefulset_view_t *view, arena_t *arena,
                      statefulset_plan_t *ret_plan) {
    const Apps__StatefulSetSpec *spec = view->set->spec;
    const selector_t *selector;
    *ret_plan = (statefulset_plan_t){.again_in_ms = INT64_MAX};
    statefulset_planning_t p = {
        .view = view, .set = view->set, .spec = spec, .arena = arena, .plan = ret_plan};
    p.all = ARENA_ARRAY(arena, statefulset_member_t, view->pods_len + 1);
    p.start = spec->ordinals ? spec->ordinals->start : 0;
    p.stop = p.start + (spec->replicas > 0 ? spec->replicas : 0);
    if (p.stop > INT32_MAX) p.stop = INT32_MAX + 1LL; // ordinal_of refuses higher ones
    p.ordered = !streq(or_empty(spec->podmanagementpolicy), "Parallel");
    if (selector_from_message(arena, spec->selector, &selector, NULL)) return;
    claim_pods(&p, selector);
    plan_status(&p);
    p.used_before = arena->used;
    if (view->set->metadata->deletiontimestamp) return;
    if (!own_wanted_claims(&p)) return;
    if (!make_missing(&p) && p.ordered) return;
    if (!delete_surplus(&p) && p.ordered) return;
    if (is_rolling(spec)) replace_old(&p);
}

void statefulset_plan_print(const statefulset_plan_t *plan, text_t *out) {
    static const char *const verbs[] = {[STATEFULSET_DELETE] = "delete",
                                        [STATEFULSET_ADOPT] = "adopt",
                                        [STATEFULSET_RELEASE] = "release",
                                        [STATEFULSET_LABEL] = "label"};
    for (size_t i = 0; i < plan->actions_len; i++) {
        const statefulset_action_t *a = &plan->actions[i];
        if (a->kind == STATEFULSET_CREATE)
            text_addf(out, "create %s of %s\n", a->made->metadata->name,
                      object_label(&a->made->base, HISTORY_POD_LABEL));
        else if (a->claim)
            text_addf(out, "%s %s\n", a->json ? a->json : "claim",
                      object_meta_read(&a->claim->base)->name);
        else
            text_addf(out, "%s %s\n", verbs[a->kind], object_meta_read(&a->pod->base)->name);
    }
    if (plan->cut) text_add(out, "and more\n");
    const Apps__StatefulSetStatus *s = plan->status;
    if (s)
        text_addf(out, "status %d replicas, %d ready, %d available, %d of %s, %d of %s\n",
                  s->replicas, s->readyreplicas, s->availablereplicas, s->currentreplicas,
                  s->currentrevision, s->updatedreplicas, s->updaterevision);
    if (plan->again_in_ms < INT64_MAX)
        text_addf(out, "again in %lld ms\n", (long long)plan->again_in_ms);
    if (!plan->actions_len && !s && plan->again_in_ms == INT64_MAX)
        text_add(out, "nothing to do\n");
}
