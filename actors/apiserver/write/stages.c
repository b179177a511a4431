#include "actors/apiserver/decision/decide.h"
#include "actors/apiserver/write/reviews.h"
#include "runtime/api/custom.h"

// ---- messages by reflection ---------------------------------------------------------------------
ProtobufCMessage **object_slot(ProtobufCMessage *obj, const char *name) {
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(obj->descriptor, name);
    if (!field || field->type != PROTOBUF_C_TYPE_MESSAGE ||
        field->label == PROTOBUF_C_LABEL_REPEATED)
        return NULL;
    return (ProtobufCMessage **)((char *)obj + field->offset);
}

void *object_shallow(arena_t *arena, const ProtobufCMessage *obj) {
    return arena_dup(arena, obj, obj->descriptor->sizeof_message);
}

// ---- steps --------------------------------------------------------------------------------------
ProtobufCMessage *decide_unpack(deciding_t *d, const kind_t *k, ProtobufCBinaryData body) {
    why_t why;
    void *obj;
    if (body.len > OBJECT_MAX_BYTES) {
        decide_fail(d, status_new(d->arena, 413, "RequestEntityTooLarge",
                                  arena_printf(d->arena, "Request entity too large: limit is %d",
                                               OBJECT_MAX_BYTES)));
        return NULL;
    }
    err_t err = msg_unpack(d->arena, k->type, (bytes_t){body.data, body.len}, &obj, &why);
    if (!err) return obj;
    decide_fail(d, status_bad_request(
                       d->arena,
                       arena_printf(d->arena, "%s in version \"%s\" cannot be handled as a %s: %s",
                                    k->name, k->version, k->name, why.text)));
    return NULL;
}

void decide_defaults(deciding_t *d, const kind_t *k, ProtobufCMessage *obj) {
    if (k->defaults) k->defaults(d->arena, obj);
    custom_conform(d->arena, k, obj);
}

ProtobufCMessage *decide_to_stored(deciding_t *d, ProtobufCMessage *asked) {
    const request_t *r = d->r;
    decide_defaults(d, r->asked, asked);
    if (r->asked == r->stored) return asked;
    ProtobufCMessage *obj =
        decide_convert(d, r->asked->version, r->stored, r->asked->to_stored(d->arena, asked));
    decide_defaults(d, r->stored, obj);
    return obj;
}

ProtobufCMessage *decide_completed(const deciding_t *d, ProtobufCMessage *asked,
                                   const ProtobufCMessage *obj) {
    const kind_t *k = d->r->asked;
    return k == d->r->stored || kind_is_custom(k) ? asked : k->from_stored(d->arena, obj);
}

bool decide_allocate(deciding_t *d, alloc_plan_t *ret_plan) {
    bool is_new_machine = d->r->stored == &machine_kind && !d->old;
    if (d->r->stored != &service_kind && !is_new_machine) return true;
    field_errors_t errors = {.arena = d->arena};
    why_t why;
    rng_t same; // a dry run names the same address each time
    rng_init(&same, 0);
    err_t err = ERR_OK;
    if (is_new_machine)
        machine_allocate(d->arena, d->world->allocs, (const Machines__Machine *)d->obj, &errors,
                         ret_plan);
    else
        err = service_allocate(d->arena, &d->world->ranges, d->world->allocs,
                               d->r->dry_run ? &same : &d->rng, (Core__Service *)d->obj,
                               (const Core__Service *)d->old, &errors, ret_plan, &why);
    if (err) return decide_fail_err(d, err, why.text);
    if (errors.len == 0) return true;
    return decide_fail(d, status_invalid(d->arena, d->r->stored->group, d->r->stored->name,
                                         object_meta_read(d->obj)->name, &errors));
}

// ---- other objects ------------------------------------------------------------------------------
const void *decide_find(const deciding_t *d, const kind_t *k, const char *ns, const char *name) {
    return d->world->find ? d->world->find(d->world->lookup_arg, k, ns, name) : NULL;
}

found_t decide_list(const deciding_t *d, const kind_t *k, const char *ns) {
    return d->world->list ? d->world->list(d->world->lookup_arg, k, ns) : (found_t){0};
}

void decide_also(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                 ProtobufCMessage *obj) {
    own_status_change(d, k, old, obj);
    also_t *more = ARENA_ARRAY(d->arena, also_t, d->also_len + 1);
    if (d->also_len) memcpy(more, d->also, d->also_len * sizeof *more);
    more[d->also_len++] = (also_t){k, obj};
    d->also = more;
}

// ---- outcomes -----------------------------------------------------------------------------------
bool decide_fail(deciding_t *d, Meta__Status *status) {
    *d->out = (decision_t){.kind = DECISION_FAIL, .status = status};
    return false;
}

bool decide_fail_err(deciding_t *d, err_t err, const char *why) {
    return decide_fail(d, status_from_err(d->arena, err, why));
}

bool decide_not_found(deciding_t *d) {
    return decide_fail(d, status_not_found(d->arena, d->r->asked->group, d->r->asked->plural,
                                           d->r->name));
}

bool decide_reply(deciding_t *d, ProtobufCMessage *obj, Api__Outcome outcome) {
    *d->out = (decision_t){
        .kind = DECISION_REPLY, .obj = obj, .revision = d->present->revision, .outcome = outcome};
    return false;
}

const answer_t *decide_call(deciding_t *d, const call_t *call) {
    for (size_t i = 0; i < d->world->answers_len; i++)
        if (streq(d->world->answers[i].name, call->name)) return &d->world->answers[i];
    decision_t *out = d->out;
    if (out->kind != DECISION_CALL) *out = (decision_t){.kind = DECISION_CALL};
    call_t *calls = ARENA_ARRAY(d->arena, call_t, out->calls_len + 1);
    if (out->calls_len) memcpy(calls, out->calls, out->calls_len * sizeof *calls);
    calls[out->calls_len++] = *call;
    out->calls = calls;
    return NULL;
}

// ---- the stages ---------------------------------------------------------------------------------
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
    [CHANGE_FINALIZE] = {NULL, false, commit_update},
    [CHANGE_DELETE] = {NULL, false, commit_delete},
    [CHANGE_BIND] = {NULL, false, commit_binding},
};

static bool mutate(deciding_t *d) {
    for (const admission_plugin_t *p = d->world->plugins; p && p->name; p++)
        if (p->mutate && !p->mutate(d)) return false;
    return true;
}

static bool fill_defaults(deciding_t *d) {
    if (changes[d->change].prepare) changes[d->change].prepare(d);
    fill_server_fields(d);
    return true;
}

// The rules of the stored version; a subresource or the asked version may have rules of its own.
static void find_errors(const deciding_t *d, field_errors_t *errors) {
    const kind_t *k = decide_kind(d->r), *asked = d->r->asked;
    const subresource_t *sub = *d->r->sub ? kind_subresource(k, d->r->sub) : NULL;
    if (d->change == CHANGE_STATUS && sub && sub->validate)
        sub->validate(d->obj, d->old, errors);
    else if (d->change == CHANGE_STATUS && k->validate_status)
        k->validate_status(d->obj, d->old, errors);
    else if (d->change != CHANGE_STATUS && asked->validate)
        asked->validate(d->obj, d->old, errors);
    else if (d->change != CHANGE_STATUS && k->validate)
        k->validate(d->obj, d->old, errors);
}

static bool validate(deciding_t *d) {
    if (!changes[d->change].validates) return true;
    field_errors_t errors = {.arena = d->arena};
    const kind_t *k = d->r->stored, *asked = d->r->asked;
    find_errors(d, &errors);
    custom_validate(asked, decide_convert(d, k->version, asked, d->obj),
                    d->old ? decide_convert(d, k->version, asked, d->old) : NULL, &errors);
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
    for (const admission_plugin_t *p = d->world->plugins; p && p->name; p++) {
        if (!p->validate || p->validate(d)) continue;
        if (d->out->kind != DECISION_CALL) return false;
        goes_on = false;
    }
    return goes_on;
}

static bool commit(deciding_t *d) {
    changes[d->change].commit(d);
    return false;
}

// A cached state is not good enough to refuse on, nor to find nothing to do: ask the store itself.
static void make_sure(deciding_t *d) {
    bool is_sure =
        d->present->is_fresh || d->out->kind == DECISION_WRITE || d->out->kind == DECISION_CALL;
    if (is_sure) return;
    *d->out = (decision_t){0};
    decide_call(d, &(call_t){CALL_STATE, "store", &request_state(d->arena, d->r)->base});
}

void request_decide(arena_t *arena, const request_t *r, const present_t *present,
                    const world_t *world, decision_t *ret) {
    static bool (*const stages[])(deciding_t * d) = {decode,   mutate, fill_defaults,
                                                     validate, admit,  commit};
    assert(!present->exists || present->obj);
    deciding_t d = {.arena = arena,
                    .r = r,
                    .world = world,
                    .out = ret,
                    .warnings = {.arena = arena},
                    .conversions = conversions_new(arena)};
    rng_init(&d.rng, r->seed + r->attempt);
    present_t now;
    convert_present(&d, present, &now);
    for (size_t i = 0; stages[i](&d); i++) assert(i + 1 < LENGTH_OF(stages));
    convert_decision(&d);
    make_sure(&d);
    ret->warnings = d.warnings;
    assert(ret->kind != DECISION_FAIL || ret->status);
    assert(ret->kind != DECISION_WRITE || (ret->txn && ret->value));
    assert(ret->kind != DECISION_CALL || ret->calls_len > 0);
}
