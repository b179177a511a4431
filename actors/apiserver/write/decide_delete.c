// Delete, and what leads to it: graceful deletion of pods, finalizers; and binding of pods.
//
//     pod:         delete ──► deletionTimestamp = now + grace ──► the kubelet stops it
//                         ──► delete with grace 0 ──► gone
//     finalizers:  delete ──► deletionTimestamp = now ──► taken one by one ──► gone
#include "actors/apiserver/admission/bodies.h"
#include "actors/apiserver/write/stages.h"
#include "runtime/format/number.h"

#define FOREGROUND "foregroundDeletion"
#define ORPHAN     "orphan"

// ---- preconditions ------------------------------------------------------------------------------
static bool check_preconditions(deciding_t *d) {
    const Api__Delete *options = d->options;
    const Meta__ObjectMeta *meta = object_meta_read(d->present->obj);
    const char *cause = NULL;
    bool is_other = (options->has_uid || !is_empty(options->uid)) && !streq(options->uid, or_empty(meta->uid));
    // Kubernetes' namespaces have words of their own for it.
    if (is_other && d->r->stored == &namespace_kind) {
        cause = arena_printf(d->arena,
                             "Precondition failed: UID in precondition: %s, UID in object meta: %s",
                             options->uid, or_empty(meta->uid));
        return decide_fail(d, status_conflict(d->arena, "", "namespaces", d->r->name, cause));
    }
    if (is_other)
        cause =
            arena_printf(d->arena,
                         "the UID in the precondition (%s) does not match the UID in record (%s). "
                         "The object might have been deleted and then recreated",
                         options->uid, or_empty(meta->uid));
    else if ((options->has_resource_version || !is_empty(options->resource_version)) &&
             !streq(options->resource_version, or_empty(meta->resourceversion)))
        cause = arena_printf(d->arena,
                             "the ResourceVersion in the precondition (%s) does not match the "
                             "ResourceVersion in record (%s). The object might have been modified",
                             options->resource_version, or_empty(meta->resourceversion));
    if (!cause) return true;
    return decide_fail(d, status_conflict(d->arena, d->r->stored->group, d->r->stored->name,
                                          d->r->name, cause));
}

static bool check_undeletable(deciding_t *d) {
    const request_t *r = d->r;
    if (!r->stored->undeletable || !kind_has_word(r->stored->undeletable, r->name)) return true;
    const char *why = arena_printf(d->arena, "this %s may not be deleted", r->stored->singular);
    return decide_fail(d,
                       status_forbidden(d->arena, r->asked->group, r->asked->plural, r->name, why));
}

// ---- finalizers ---------------------------------------------------------------------------------
static bool is_gc_finalizer(const char *name) {
    return streq(name, FOREGROUND) || streq(name, ORPHAN);
}

// The propagation that was asked for decides about the garbage collector's finalizers; asked for
// none, those that are there stay, else the kind decides. The garbage collector does not follow
// events, so it would never remove these finalizers from one.
static void set_finalizers(deciding_t *d, Meta__ObjectMeta *meta, const char *propagation) {
    unsigned strategy = d->r->stored->strategy;
    bool has_any = false;
    for (size_t i = 0; i < meta->n_finalizers; i++) has_any |= is_gc_finalizer(meta->finalizers[i]);
    if (is_empty(propagation) && !has_any && (strategy & STRATEGY_ORPHANS)) propagation = "Orphan";
    if (strategy & STRATEGY_EXPIRES) propagation = "Background";
    if (is_empty(propagation)) return;
    const char **next = ARENA_ARRAY(d->arena, const char *, meta->n_finalizers + 1);
    size_t len = 0;
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!is_gc_finalizer(meta->finalizers[i])) next[len++] = meta->finalizers[i];
    if (streq(propagation, "Foreground")) next[len++] = FOREGROUND;
    if (streq(propagation, "Orphan")) next[len++] = ORPHAN;
    meta->finalizers = next;
    meta->n_finalizers = len;
}

void decide_set_deletion(deciding_t *d, ProtobufCMessage *obj, int64_t grace_s) {
    Meta__ObjectMeta *meta = object_meta(d->arena, obj);
    meta->deletiontimestamp =
        time_new(d->arena, d->world->now_wall_ms / 1000 * 1000 + number_duration_ms(grace_s));
    meta->has_deletiongraceperiodseconds = true;
    meta->deletiongraceperiodseconds = grace_s;
    if (meta->has_generation && meta->generation > 0)
        meta->generation = number_sum(meta->generation, 1);
}

// ---- grace --------------------------------------------------------------------------------------
typedef enum { GRACE_NONE, GRACE_BEGINS, GRACE_SHRINKS, GRACE_UNCHANGED } grace_step_t;

static grace_step_t grace_step(const deciding_t *d, int64_t *ret_grace_s) {
    const kind_t *k = d->r->stored;
    const Api__Delete *options = d->options;
    if (!(k->strategy & STRATEGY_GRACEFUL_DELETE)) return GRACE_NONE;
    const Meta__ObjectMeta *meta = object_meta_read(d->old);
    if (!meta->deletiontimestamp) {
        *ret_grace_s = k->grace_s(d->old, options->has_grace ? &options->grace_seconds : NULL);
        return *ret_grace_s > 0 ? GRACE_BEGINS : GRACE_NONE;
    }
    if (!meta->deletiongraceperiodseconds) return GRACE_NONE;
    int64_t grace = options->has_grace ? options->grace_seconds : meta->deletiongraceperiodseconds;
    if (grace < 0) grace = 1;
    *ret_grace_s = grace;
    if (grace >= meta->deletiongraceperiodseconds) return GRACE_UNCHANGED;
    return grace > 0 ? GRACE_SHRINKS : GRACE_NONE;
}

// The clock has run since the first deletion: the shorter period counts from then, not from now.
static void shrink_grace(deciding_t *d, ProtobufCMessage *obj, int64_t grace_s) {
    Meta__ObjectMeta *meta = object_meta(d->arena, obj);
    int64_t began_ms = time_wall_ms(meta->deletiontimestamp) -
                       number_duration_ms(meta->deletiongraceperiodseconds);
    int64_t end_ms = began_ms + number_duration_ms(grace_s);
    int64_t now_ms = d->world->now_wall_ms / 1000 * 1000;
    meta->deletiontimestamp = time_new(d->arena, end_ms < now_ms ? now_ms : end_ms);
    meta->deletiongraceperiodseconds = grace_s;
}

// ---- commit -------------------------------------------------------------------------------------
static void put_or_leave(deciding_t *d) {
    if (msg_equal(d->obj, d->old))
        decide_reply(d, d->present->obj, API__OUTCOME__DELETING);
    else
        decide_put(d, API__OUTCOME__DELETING, NULL);
}

static bool must_wait(const kind_t *k, const ProtobufCMessage *obj) {
    return object_meta_read(obj)->n_finalizers > 0 || (k->has_finalizers && k->has_finalizers(obj));
}

// Controllers act on the watch event that ends the grace period, so that is stored first. A pod
// that has no room for it goes in one step.
static void mark_and_remove(deciding_t *d) {
    decide_put(d, API__OUTCOME__DELETED, NULL);
    if (d->out->kind == DECISION_FAIL)
        decide_remove(d);
    else
        d->out->removes_next = d->out->kind == DECISION_WRITE;
}

// No grace, or none left: what has finalizers waits for them. An object that could have had grace
// shows that it had none, also in the answer to its deletion.
static void remove_or_wait(deciding_t *d) {
    const kind_t *k = d->r->stored;
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    bool waits = must_wait(k, d->obj);
    bool is_sudden = !meta->deletiontimestamp && (k->strategy & STRATEGY_GRACEFUL_DELETE);
    bool had_grace = meta->deletiontimestamp && meta->deletiongraceperiodseconds > 0;
    if (is_sudden || (!meta->deletiontimestamp && waits))
        decide_set_deletion(d, d->obj, 0);
    else if (had_grace)
        shrink_grace(d, d->obj, 0);
    if (!waits) return is_sudden || had_grace ? mark_and_remove(d) : decide_remove(d);
    if (k->begin_deletion) k->begin_deletion(d->arena, d->obj);
    put_or_leave(d);
}

// An eviction first stores its condition, and takes from the budget. False: one write does all.
static bool mark_evicted(deciding_t *d) {
    if (!streq(d->r->sub, "eviction") || d->r->evicted_uid || d->r->dry_run ||
        msg_equal(d->obj, d->old))
        return false;
    deciding_t first = *d;
    first.change = CHANGE_STATUS;
    decide_put(&first, API__OUTCOME__CONFIGURED, NULL);
    if (d->out->kind != DECISION_WRITE) return false;
    d->out->txn->frees_space = d->out->evicts_next = true;
    return true;
}

void commit_delete(deciding_t *d) {
    if (mark_evicted(d)) return;
    int64_t grace_s = 0;
    grace_step_t step = grace_step(d, &grace_s);
    if (step != GRACE_UNCHANGED)
        set_finalizers(d, object_meta(d->arena, d->obj), d->options->propagation);
    if (step == GRACE_BEGINS) decide_set_deletion(d, d->obj, grace_s);
    if (step == GRACE_SHRINKS) shrink_grace(d, d->obj, grace_s);
    if (step == GRACE_NONE)
        remove_or_wait(d);
    else
        put_or_leave(d);
}

// ---- decode: delete -----------------------------------------------------------------------------
bool decode_deletion(deciding_t *d, ProtobufCMessage *obj, const Api__Delete *options) {
    d->change = CHANGE_DELETE;
    d->obj = obj;
    d->old = d->present->obj;
    d->options = options;
    return check_preconditions(d) && check_undeletable(d);
}

bool decide_check_propagation(deciding_t *d, const char *propagation) {
    if (is_empty(propagation) || streq(propagation, "Background") ||
        streq(propagation, "Foreground") || streq(propagation, "Orphan"))
        return true;
    static const char *const known[] = {"Foreground", "Background", "Orphan", "nil", NULL};
    field_errors_t errors = {.arena = d->arena};
    field_not_supported(&errors, "propagationPolicy", propagation, known);
    return decide_fail(d, status_invalid(d->arena, "meta.k8s.io", "DeleteOptions", "", &errors));
}

bool decode_delete(deciding_t *d) {
    if (!decide_check_propagation(d, d->r->delete_->propagation)) return false;
    if (!d->present->exists) return decide_not_found(d);
    return decode_deletion(d, msg_dup(d->arena, d->present->obj), d->r->delete_);
}

// ---- conditions of pods -------------------------------------------------------------------------
void decide_set_condition(deciding_t *d, Core__Pod *pod, const char *type, const char *reason,
                          const char *message) {
    pod->status = pod->status ? object_shallow(d->arena, &pod->status->base)
                              : MSG_NEW(d->arena, Core__PodStatus, core__pod_status__descriptor);
    Core__PodStatus *status = pod->status;
    Core__PodCondition **conditions =
        ARENA_ARRAY(d->arena, Core__PodCondition *, status->n_conditions + 1);
    size_t at = status->n_conditions;
    for (size_t i = 0; i < status->n_conditions; i++) {
        conditions[i] = status->conditions[i];
        if (streq(or_empty(conditions[i]->type), type)) at = i;
    }
    Core__PodCondition *condition =
        at < status->n_conditions
            ? object_shallow(d->arena, &conditions[at]->base)
            : MSG_NEW(d->arena, Core__PodCondition, core__pod_condition__descriptor);
    conditions[at] = condition;
    if (at == status->n_conditions) status->n_conditions++;
    status->conditions = conditions;
    if (!streq(or_empty(condition->status), "True"))
        condition->lasttransitiontime = time_new(d->arena, d->world->now_wall_ms / 1000 * 1000);
    condition->type = type;
    condition->status = "True";
    condition->reason = reason;
    condition->message = message;
}

// ---- decode: binding ------------------------------------------------------------------------------------
static const char *binding_refusal(deciding_t *d, const Core__Binding *binding) {
    const Core__Pod *pod = (const Core__Pod *)d->present->obj;
    const Meta__ObjectMeta *old = object_meta_read(&pod->base),
                           *meta = object_meta_read(&binding->base);
    if (!is_empty(meta->uid) && !streq(meta->uid, or_empty(old->uid)))
        return arena_printf(d->arena,
                            "Precondition failed: UID in precondition: %s, UID in object meta: %s",
                            meta->uid, or_empty(old->uid));
    if (!is_empty(meta->resourceversion) &&
        !streq(meta->resourceversion, or_empty(old->resourceversion)))
        return arena_printf(
            d->arena,
            "Precondition failed: ResourceVersion in precondition: %s, ResourceVersion "
            "in object meta: %s",
            meta->resourceversion, or_empty(old->resourceversion));
    if (old->deletiontimestamp)
        return arena_printf(d->arena, "pod %s is being deleted, cannot be assigned to a host",
                            d->r->name);
    if (pod->spec && !is_empty(pod->spec->nodename))
        return arena_printf(d->arena, "pod %s is already assigned to node \"%s\"", d->r->name,
                            pod->spec->nodename);
    if (pod->spec && pod->spec->n_schedulinggates > 0)
        return arena_printf(d->arena, "pod %s has non-empty .spec.schedulingGates", d->r->name);
    return NULL;
}

// False: refused.
static bool check_binding(deciding_t *d, const Core__Binding *binding) {
    const Meta__ObjectMeta *meta = object_meta_read(&binding->base);
    if (!streq(or_empty(meta->name), d->r->name)) {
        return decide_fail(d, status_bad_request(d->arena,
                                                 "name in URL does not match name in Binding "
                                                 "object"));
    }
    field_errors_t errors = {.arena = d->arena};
    static const char *const kinds[] = {"Node", "<empty>", NULL};
    const Core__ObjectReference *target = binding->target;
    if (target && !is_empty(target->kind) && !streq(target->kind, "Node"))
        field_not_supported(&errors, "target.kind", target->kind, kinds);
    if (!target || is_empty(target->name)) field_required(&errors, "target.name", "");
    if (errors.len == 0) return true;
    // Kubernetes returns the bare errors of a binding, which makes them its own fault: code 500.
    const char *text = field_error_text(d->arena, &errors.at[0]);
    if (errors.len > 1)
        text = arena_printf(d->arena, "[%s, %s]", text, field_error_text(d->arena, &errors.at[1]));
    return decide_fail(d, status_new(d->arena, 500, "", text));
}

// Merges the two sorted maps into a new one. The value of `from` wins.
static void add_annotations(arena_t *arena, Meta__ObjectMeta *to, const Meta__ObjectMeta *from) {
    if (!from->n_annotations) return;
    Meta__ObjectMeta__AnnotationsEntry **all =
        ARENA_ARRAY(arena, Meta__ObjectMeta__AnnotationsEntry *,
                    to->n_annotations + from->n_annotations);
    size_t len = 0, next = 0;
    for (size_t i = 0; i < from->n_annotations; i++) {
        const char *key = or_empty(from->annotations[i]->key);
        for (; next < to->n_annotations; next++) {
            int order = strcmp(or_empty(to->annotations[next]->key), key);
            if (order > 0) break;
            if (order < 0) all[len++] = to->annotations[next];
        }
        all[len++] = from->annotations[i];
    }
    while (next < to->n_annotations) all[len++] = to->annotations[next++];
    to->annotations = all;
    to->n_annotations = len;
}

bool decode_binding(deciding_t *d) {
    admitted_body_t body = {&binding_kind, decide_unpack(d, &binding_kind, d->r->create->object)};
    if (!body.obj) return false;
    // Troupe's scheduler names the pod in the request only.
    if (is_empty(object_meta_read(body.obj)->name) && !d->r->who.is_client)
        object_meta(d->arena, body.obj)->name = d->r->name;
    if (!body_mutate(d, &body)) return false;
    const Core__Binding *binding = (const Core__Binding *)body.obj;
    if (!check_binding(d, binding) || !body_validate(d, &body)) return false;
    if (!d->present->exists) return decide_not_found(d);
    const char *cause = binding_refusal(d, binding);
    if (cause)
        return decide_fail(d, status_conflict(d->arena, "", "pods/binding", d->r->name, cause));
    // Unchanged parts are shared with the present state.
    const Meta__ObjectMeta *meta = object_meta_read(&binding->base);
    Core__Pod *pod = object_shallow(d->arena, d->present->obj);
    pod->metadata = object_shallow(d->arena, &pod->metadata->base);
    pod->spec = pod->spec ? object_shallow(d->arena, &pod->spec->base)
                          : MSG_NEW(d->arena, Core__PodSpec, core__pod_spec__descriptor);
    pod->spec->nodename = binding->target->name;
    add_annotations(d->arena, pod->metadata, meta);
    decide_set_condition(d, pod, "PodScheduled", NULL, NULL);
    pod->status->nominatednodename = NULL;
    d->change = CHANGE_BIND;
    d->obj = &pod->base;
    d->old = d->present->obj;
    return true;
}
