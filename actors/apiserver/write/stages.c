#include "actors/apiserver/write/stages.h"
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/write/reviews.h"
#include "runtime/api/check.h"
#include "runtime/api/custom_check.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/kinds/disabled.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/api/strict.h"
#include "runtime/base/budget.h"

static bool decode_get(deciding_t *d) {
    return d->present->exists ? decide_reply(d, d->present->obj, API__OUTCOME__UNCHANGED)
                              : decide_not_found(d);
}

static bool decode(deciding_t *d) {
    const char *sub = d->r->sub;
    if (d->r->stored->strategy & STRATEGY_ANSWERED) return review_answer(d);
    switch (d->r->verb) {
    case VERB_GET: return decode_get(d);
    case VERB_CREATE:
        return streq(sub, "binding")    ? decode_binding(d)
               : streq(sub, "eviction") ? decode_eviction(d)
               : streq(sub, "token")    ? review_token_request(d)
                                        : decode_create(d);
    case VERB_UPDATE: return decode_update(d);
    case VERB_PATCH: return decode_patch(d);
    case VERB_APPLY: return decode_apply(d);
    case VERB_DELETE: return decode_delete(d);
    }
    return false;
}

static void commit_binding(deciding_t *d) { decide_put(d, API__OUTCOME__CONFIGURED, NULL); }

// What the later stages do for each kind of change.
static const struct {
    void (*prepare)(deciding_t *d); // NULL: nothing
    bool validates;
    void (*commit)(deciding_t *d);
} changes[] = {
    [CHANGE_CREATE] = {prepare_create, true, commit_create},
    [CHANGE_UPDATE] = {prepare_update, true, commit_update},
    [CHANGE_STATUS] = {prepare_status, true, commit_update},
    [CHANGE_FINALIZE] = {prepare_finalize, true, commit_update},
    [CHANGE_DELETE] = {NULL, false, commit_delete},
    [CHANGE_BIND] = {NULL, false, commit_binding},
};

static void restore_unknown(deciding_t *d, const ProtobufCMessage *before) {
    bool has_dropped = false;
    if (before && d->obj) d->obj = unknown_fields_restore(d->arena, d->obj, before, &has_dropped);
    if (has_dropped)
        warnings_add(&d->warnings, "a removed or replaced part of the object had fields of a newer "
                                   "version of Troupe; they are removed with it");
}

static bool mutate(deciding_t *d) {
    const ProtobufCMessage *sent = d->change == CHANGE_CREATE ? d->obj : NULL;
    for (const admission_plugin_t *p = d->world->plugins; p && p->name; p++)
        if (p->mutate && admission_is_enabled(d, p) && !p->mutate(d)) return false;
    restore_unknown(d, sent); // a webhook's patch works on JSON
    return true;
}

// The present state was looked up by the name before admission.
static bool follow_name(deciding_t *d) {
    if (!d->r->made) return true;
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    new_name_t now = {or_empty(meta->name), or_empty(meta->generatename)}, was = d->r->naming;
    d->is_named = streq(now.name, was.name) && (*now.name || streq(now.prefix, was.prefix));
    if (!d->is_named) *d->out = (decision_t){.kind = DECISION_RENAME, .naming = now};
    return d->is_named;
}

// Troupe's actors copy parts of stored objects, and need the copies unchanged. So their writes pass
// no strict checks, and keep the fields of features that are off.
static bool is_own_actor(const identity_t *who) {
    return !who->is_client && !identity_is_role(who, "cli") && !identity_is_role(who, "test");
}

// Kubernetes keeps the first of equal owner references.
static void drop_repeated_owners(deciding_t *d) {
    if (object_meta_read(d->obj)->n_ownerreferences < 2) return;
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    Meta__OwnerReference **all = meta->ownerreferences;
    names_t uids = NAMES(d->arena, all, meta->n_ownerreferences, Meta__OwnerReference, uid);
    text_t repeated = {.arena = d->arena};
    meta->ownerreferences = ARENA_ARRAY(d->arena, Meta__OwnerReference *, uids.len);
    meta->n_ownerreferences = 0;
    for (size_t i = 0; i < uids.len; i++) {
        size_t first = names_find(&uids, or_empty(all[i]->uid));
        if (first < i && msg_equal(&all[first]->base, &all[i]->base))
            text_addf(&repeated, "%s%s", repeated.len ? ", " : "", or_empty(all[i]->uid));
        else
            meta->ownerreferences[meta->n_ownerreferences++] = all[i];
    }
    if (meta->n_ownerreferences == uids.len) return;
    bool is_patch = d->r->verb == VERB_PATCH || d->r->verb == VERB_APPLY;
    warnings_add(&d->warnings,
                 ".metadata.ownerReferences contains duplicate entries%s; API server dedups owner "
                 "references in 1.20+, and may reject such requests as early as 1.24; please fix "
                 "your requests; duplicate UID(s) observed: %.1000s",
                 is_patch ? " after mutating admission happens" : "", text_str(&repeated));
}

static bool fill_defaults(deciding_t *d) {
    if (changes[d->change].validates && !is_own_actor(&d->r->who)) {
        disabled_fields_drop(decide_kind(d->r), d->obj, d->old);
        drop_repeated_owners(d);
    }
    if (changes[d->change].prepare) changes[d->change].prepare(d);
    fill_server_fields(d);
    if (changes[d->change].prepare) restore_unknown(d, d->old);
    return true;
}

// The rules of the stored version; a subresource or the asked version may have rules of its own.
static void apply_rules(const deciding_t *d, const ProtobufCMessage *obj, field_errors_t *errors) {
    const kind_t *k = decide_kind(d->r), *asked = d->r->asked;
    const subresource_t *sub = *d->r->sub ? kind_subresource(k, d->r->sub) : NULL;
    if (d->change == CHANGE_FINALIZE) check_meta(errors, obj, d->old, false, rule_dns_label);
    if (d->change == CHANGE_FINALIZE) // only the rules for a new namespace check its finalizers
        k->validate(obj, NULL, strict(errors));
    else if (d->change == CHANGE_STATUS && sub && sub->validate)
        sub->validate(obj, d->old, errors);
    else if (d->change == CHANGE_STATUS && k->validate_status)
        k->validate_status(obj, d->old, errors);
    else if (d->change != CHANGE_STATUS && asked->validate)
        asked->validate(obj, d->old, errors);
    else if (d->change != CHANGE_STATUS && k->validate)
        k->validate(obj, d->old, errors);
}

// A restore brings back what was stored, also if the command runs its plan itself.
static bool skips_strict_checks(const request_t *r) {
    return is_own_actor(&r->who) || (r->verb == VERB_CREATE && identity_is_role(&r->who, "cli") &&
                                     streq(or_empty(r->create->field_manager), OPERATION_RESTORER));
}

static void find_errors(deciding_t *d, field_errors_t *errors) {
    field_errors_t found = {.arena = d->arena}, stored = {.arena = d->arena};
    errors->strict = &found;
    apply_rules(d, d->obj, errors);
    errors->strict = NULL;
    if (!found.len || skips_strict_checks(d->r)) return;
    if (d->old) apply_rules(d, d->old, &(field_errors_t){.arena = d->arena, .strict = &stored});
    strict_add_new(errors, &found, &stored);
}

static void find_schema_errors(deciding_t *d, field_errors_t *errors) {
    const kind_t *k = d->r->stored, *asked = d->r->asked;
    custom_write_t write = {decide_convert(d, k->version, asked, d->obj),
                            d->old ? decide_convert(d, k->version, asked, d->old) : NULL};
    if (((const Custom__Object *)write.obj)->content == d->defaulted_content)
        write.content = x_steal(&d->defaulted_tree);
    write.skips_strict_checks = skips_strict_checks(d->r);
    custom_validate(asked, &write, errors, &d->warnings);
}

static bool validate(deciding_t *d) {
    if (!changes[d->change].validates) return true;
    field_errors_t errors = {.arena = d->arena};
    const kind_t *k = d->r->stored;
    find_errors(d, &errors);
    if (kind_is_custom(k)) find_schema_errors(d, &errors);
    if (errors.len == 0) {
        if (d->change != CHANGE_STATUS && k->warn) k->warn(d->obj, d->old, &d->warnings);
        return true;
    }
    return decide_fail(d, status_invalid(d->arena, k->group, k->name,
                                         object_meta_read(d->obj)->name, &errors));
}

// All that want to call others do so at once; a refusal ends it.
static bool admit(deciding_t *d) {
    bool goes_on = true;
    d->is_valid = true;
    for (const admission_plugin_t *p = d->world->plugins; p && p->name; p++) {
        if (!p->validate || !admission_is_enabled(d, p) || p->validate(d)) continue;
        if (d->out->kind != DECISION_CALL) return false;
        goes_on = false;
    }
    return goes_on;
}

static bool commit(deciding_t *d) {
    changes[d->change].commit(d);
    return false;
}

static void ask_for_state(deciding_t *d) {
    *d->out = (decision_t){0};
    decide_call(d, &(call_t){CALL_STATE, "store", &request_state(d->arena, d->r)->base});
}

// A cached state is not good enough to refuse on, nor to find nothing to do: ask the store itself.
static void make_sure(deciding_t *d) {
    bool is_final = d->out->kind == DECISION_FAIL || d->out->kind == DECISION_REPLY;
    if (is_final && !d->present->is_fresh) ask_for_state(d);
}

// The result may have more than WARNINGS_MAX, so that warnings cannot crowd out an annotation.
static warnings_t with_annotations(const deciding_t *d) {
    warnings_t all = d->warnings;
    if (!d->annotations || !d->annotations->len) return all;
    all.at = ARENA_ARRAY(d->arena, const char *, all.len + d->annotations->len);
    if (all.len) memcpy(all.at, d->warnings.at, all.len * sizeof *all.at);
    for (size_t i = 0; i < d->annotations->len; i++) all.at[all.len++] = d->annotations->at[i];
    return all;
}

void request_decide(arena_t *arena, const request_t *r, const present_t *present,
                    const world_t *world, decision_t *ret) {
    static bool (*const stages[])(deciding_t *d) = {decode,   mutate, follow_name, fill_defaults,
                                                    validate, admit,  commit};
    assert(!present->exists || present->obj);
    deciding_t d = {.arena = arena,
                    .r = r,
                    .world = world,
                    .out = ret,
                    .warnings = {.arena = arena},
                    .conversions = conversions_new(arena)};
    if (r->is_large && !present->is_fresh) {
        ask_for_state(&d);
        return;
    }
    warnings_t annotations = {.arena = arena};
    if (r->sent && r->sent->is_audited) d.annotations = &annotations;
    rng_init(&d.rng, r->seed + r->attempt);
    if (r->who.is_client && r->verb != VERB_GET && kind_is_removed(r->asked))
        warnings_add(&d.warnings, "Kubernetes no longer serves %s %s; use %s",
                     kind_api_version(arena, r->asked), r->asked->name,
                     kind_api_version(arena, r->stored));
    present_t now;
    convert_present(&d, present, &now);
    for (size_t i = 0; stages[i](&d); i++) assert(i + 1 < LENGTH_OF(stages));
    convert_decision(&d);
    make_sure(&d);
    ret->warnings = with_annotations(&d);
    assert(ret->kind != DECISION_FAIL || ret->status);
    assert(ret->kind != DECISION_WRITE || (ret->txn && ret->value));
    assert(ret->kind != DECISION_CALL || ret->calls_len > 0);
}

typedef struct {
    arena_t *arena;
    const request_t *r;
    const present_t *present;
    const world_t *world;
    decision_t decision;
} request_deciding_t;

static void run_stages(void *arg) {
    request_deciding_t *d = arg;
    budget_take_bytes(d->r->read_bytes);
    request_decide(d->arena, d->r, d->present, d->world, &d->decision);
}

decision_t request_decide_within_budget(arena_t *arena, const request_t *r,
                                        const present_t *present, const world_t *world) {
    request_deciding_t d = {arena, r, present, world};
    decide_within_budget(arena, &r->who, run_stages, &d, &d.decision);
    return d.decision;
}
