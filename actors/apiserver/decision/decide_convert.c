// Conversion of custom objects by a webhook, inside a decision. Where its answer is not there yet,
// the stages go on with the object as it is, and what they decide is dropped: so each of them can
// convert where it must, and all questions that are known by then are asked at once.
#include "actors/apiserver/cache/conversion.h"
#include "actors/apiserver/decision/decide.h"
#include "runtime/api/custom_check.h"

struct conversions {
    call_t *calls; // not yet answered
    size_t len;
    Meta__Status *failure;
};

// ---- one object ---------------------------------------------------------------------------------
// Its revision is none of its content: the same object is the same question.
static ProtobufCMessage *with_revision(arena_t *arena, const ProtobufCMessage *obj,
                                       const char *revision) {
    ProtobufCMessage *copy = object_shallow(arena, obj);
    Meta__ObjectMeta *meta = object_shallow(arena, &object_meta_read(obj)->base);
    meta->resourceversion = revision;
    *object_slot(copy, "metadata") = &meta->base;
    return copy;
}

static const answer_t *answer_to(const deciding_t *d, const char *name) {
    for (size_t i = 0; i < d->world->answers_len; i++)
        if (streq(d->world->answers[i].name, name)) return &d->world->answers[i];
    return NULL;
}

static void want_call(const deciding_t *d, const call_t *call) {
    conversions_t *c = d->conversions;
    for (size_t i = 0; i < c->len; i++)
        if (streq(c->calls[i].name, call->name)) return;
    call_t *calls = ARENA_ARRAY(d->arena, call_t, c->len + 1);
    if (c->len) memcpy(calls, c->calls, c->len * sizeof *calls);
    calls[c->len++] = *call;
    c->calls = calls;
}

ProtobufCMessage *decide_convert(const deciding_t *d, const char *from, const kind_t *to,
                                 ProtobufCMessage *obj) {
    if (!conversion_is_needed(from, to)) return obj;
    const char *revision = object_meta_read(obj)->resourceversion;
    versioned_t one = {from, with_revision(d->arena, obj, NULL)};
    conversion_question_t question = conversion_ask(d->arena, to, d->r->seed, &one, 1);
    const char *name = arena_printf(d->arena, CALL_WEBHOOK "conversion/%s", question.uid);
    const answer_t *answer = answer_to(d, name);
    if (!answer) {
        want_call(d, &(call_t){name, "webhooks", &question.call->base});
        return obj;
    }
    why_t why = {0};
    ProtobufCMessage *converted = obj;
    err_t err = answer->err
                    ? why_set(&why, answer->err, "%s", answer->why)
                    : conversion_read(d->arena, to, question.uid, &one, 1,
                                      (const Webhook__Answer *)answer->reply, &converted, &why);
    if (!err) return with_revision(d->arena, converted, revision);
    if (!d->conversions->failure) // the first one is the reason of the others
        d->conversions->failure =
            status_new(d->arena, 500, "", conversion_failure(d->arena, to, from, why.text));
    return obj;
}

ProtobufCMessage *decide_try_convert(const deciding_t *d, const char *from, const kind_t *to,
                                     ProtobufCMessage *obj) {
    if (!conversion_is_needed(from, to)) return obj;
    // An earlier conversion is open, so `obj` may not be of the version `from` yet.
    if (d->conversions->len || d->conversions->failure) return NULL;
    ProtobufCMessage *converted = decide_convert(d, from, to, obj);
    d->conversions->failure = NULL;
    return converted == obj ? NULL : converted;
}

const ProtobufCMessage *decide_served(const deciding_t *d, const kind_t *k,
                                      const ProtobufCMessage *found) {
    if (!kind_is_custom(k)) return k->from_stored ? k->from_stored(d->arena, found) : found;
    if (!d->world->served) return found;
    const char *version;
    const ProtobufCMessage *obj = d->world->served(d->world->lookup_arg, k, found, &version);
    if (obj) return obj;
    obj = decide_try_convert(d, version, k, object_shallow(d->arena, found));
    if (obj) d->world->keep_served(d->world->lookup_arg, k, obj);
    return obj;
}

ProtobufCMessage *decide_version_to_stored(deciding_t *d, const kind_t *k,
                                           ProtobufCMessage *given) {
    const kind_t *stored = d->r->stored;
    decide_defaults(d, k, given);
    if (k == stored) return given;
    ProtobufCMessage *obj = decide_convert(d, k->version, stored, k->to_stored(d->arena, given));
    decide_defaults(d, stored, obj);
    return obj;
}

ProtobufCMessage *decide_to_stored(deciding_t *d, ProtobufCMessage *asked) {
    return decide_version_to_stored(d, d->r->asked, asked);
}

ProtobufCMessage *decide_completed(const deciding_t *d, ProtobufCMessage *asked,
                                   const ProtobufCMessage *obj) {
    const kind_t *k = d->r->asked;
    return k == d->r->stored || kind_is_custom(k) ? asked : k->from_stored(d->arena, obj);
}

// ---- the decision -------------------------------------------------------------------------------
conversions_t *conversions_new(arena_t *arena) { return ARENA_NEW(arena, conversions_t); }

// A definition that has changed since the object was written applies to it, too: fields that it has
// not any more are gone, new defaults are there.
void convert_present(deciding_t *d, const present_t *present, present_t *ret) {
    const kind_t *stored = d->r->stored;
    *ret = *present;
    d->present = ret;
    if (is_empty(ret->version)) ret->version = stored->version;
    if (!present->exists || !kind_is_custom(stored)) return;
    bool is_other = !streq(ret->version, stored->version);
    bool is_read = d->r->verb == VERB_GET && !streq(d->r->sub, "scale");
    ret->is_outdated = is_other;
    if (conversion_is_needed(ret->version, stored)) {
        if (is_read) return; // from the version that it has to the asked one
        ret->obj = decide_convert(d, ret->version, stored, present->obj);
    } else if (!present->conforms) {
        const char *before = or_empty(((const Custom__Object *)ret->obj)->content);
        custom_conform(d->arena, stored, ret->obj, NULL);
        ret->is_outdated |= !streq(before, or_empty(((const Custom__Object *)ret->obj)->content));
    }
    ret->version = stored->version;
}

ProtobufCMessage *decide_scaled(const deciding_t *d, ProtobufCMessage *obj) {
    return decide_convert(d, d->r->stored->version, decide_scaled_kind(d->r), obj);
}

const ProtobufCMessage *decide_answer(const deciding_t *d, ProtobufCMessage *obj,
                                      const kind_t **ret_kind) {
    const request_t *r = d->r;
    if (streq(r->sub, "scale")) return request_answer(d->arena, r, decide_scaled(d, obj), ret_kind);
    if (!custom_conversion(r->asked)) return request_answer(d->arena, r, obj, ret_kind);
    *ret_kind = r->asked;
    return decide_convert(d, r->stored->version, r->asked, obj);
}

// A create drops the status after the defaults were set. Its answer must equal a later read.
static void add_status_default(deciding_t *d) {
    decision_t *out = d->out;
    const bool has_object = out->kind == DECISION_REPLY || out->kind == DECISION_WRITE;
    if (!has_object || out->outcome != API__OUTCOME__CREATED || !kind_is_custom(d->r->stored) ||
        !custom_has_status_default(d->r->stored))
        return;
    ProtobufCMessage *obj = msg_dup(d->arena, out->obj);
    custom_conform(d->arena, d->r->stored, obj, NULL);
    out->obj = obj;
    if (out->kind == DECISION_WRITE) out->answer = obj; // convert_answer may replace it
}

static void convert_answer(deciding_t *d) {
    const request_t *r = d->r;
    decision_t *out = d->out;
    bool has_object = out->kind == DECISION_REPLY || out->kind == DECISION_WRITE;
    bool is_gone = r->verb == VERB_DELETE && out->outcome == API__OUTCOME__DELETED;
    if (!has_object || is_gone || !custom_conversion(r->asked)) return;
    if (streq(r->sub, "scale") && decide_scaled_kind(r) == r->stored) return;
    bool is_present = d->present->exists && out->obj == d->present->obj;
    ProtobufCMessage *answer =
        decide_convert(d, is_present ? d->present->version : r->stored->version, r->asked,
                       out->obj);
    if (out->kind == DECISION_REPLY)
        out->obj = answer;
    else if (r->asked != r->stored)
        out->answer = streq(r->sub, "scale") ? scale_of(d->arena, r->asked, answer) : answer;
}

void convert_decision(deciding_t *d) {
    add_status_default(d);
    convert_answer(d);
    const conversions_t *c = d->conversions;
    if (!c->failure && !c->len) return;
    blob_unref(&d->out->value);
    d->warnings = (warnings_t){.arena = d->arena};
    if (c->failure)
        decide_fail(d, c->failure);
    else
        *d->out = (decision_t){.kind = DECISION_CALL, .calls = c->calls, .calls_len = c->len};
}
