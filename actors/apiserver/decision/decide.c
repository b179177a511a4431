#include "actors/apiserver/decision/decide.h"
#include "runtime/api/custom_check.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/budget.h"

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
    // Controllers copy templates, which may have fields of a later release.
    bytes_t packed = {body.data, body.len};
    // A kubelet or the scheduler sends the whole stored object with its status.
    bool is_stored = !d->r->who.is_client && streq(d->r->sub, "status") && d->present->exists;
    err_t err = identity_is_role(&d->r->who, "controllers")
                    ? msg_unpack_whole(d->arena, k->type, packed, &obj, &why)
                : is_stored ? msg_unpack_stored(d->arena, k->type, packed, &obj, &why)
                            : msg_unpack(d->arena, k->type, packed, &obj, &why);
    if (!err) return obj;
    decide_fail(d, status_bad_request(
                       d->arena,
                       arena_printf(d->arena, "%s in version \"%s\" cannot be handled as a %s: %s",
                                    k->name, k->version, k->name, why.text)));
    return NULL;
}

void decide_defaults(deciding_t *d, const kind_t *k, ProtobufCMessage *obj) {
    const Custom__Object *custom = object_is_custom(obj) ? (const Custom__Object *)obj : NULL;
    if (custom && d->defaulted_kind == k && d->defaulted_content == custom->content) return;
    if (custom && custom_schema(k))
        object_meta(d->arena, obj); // custom_conform does the rest of the kind's defaults
    else if (k->defaults)
        k->defaults(d->arena, obj);
    if (!custom) return;
    bool has_old = k == d->r->stored && d->present->exists; // see convert_present
    d->defaulted_tree = custom_conform(d->arena, k, obj, has_old ? d->present->obj : NULL);
    d->defaulted_kind = k;
    d->defaulted_content = custom->content;
}

// RFC 4122, version 4, from the request's seed.
const char *decide_uuid(deciding_t *d) {
    uint64_t a = rng_next(&d->rng), b = rng_next(&d->rng);
    return arena_printf(d->arena, "%08x-%04x-4%03x-%04x-%012llx", (unsigned)(a >> 32),
                        (unsigned)(a >> 16) & 0xffff, (unsigned)a & 0xfff,
                        (unsigned)(b >> 48 & 0x3fff) | 0x8000,
                        (unsigned long long)(b & 0xffffffffffff));
}

// ---- other objects ------------------------------------------------------------------------------
const void *decide_find(const deciding_t *d, const kind_t *k, const char *ns, const char *name) {
    return d->world->find ? d->world->find(d->world->lookup_arg, k, ns, name) : NULL;
}

found_t decide_list(const deciding_t *d, const kind_t *k, const char *ns) {
    return d->world->list ? d->world->list(d->world->lookup_arg, k, ns) : (found_t){0};
}

// ---- outcomes -----------------------------------------------------------------------------------
bool decide_fail(deciding_t *d, Meta__Status *status) {
    *d->out = (decision_t){.kind = DECISION_FAIL, .status = status};
    return false;
}

bool decide_fail_err(deciding_t *d, err_t err, const char *why) {
    return decide_fail(d, status_from_err(d->arena, err, why));
}

void decide_annotate(const deciding_t *d, const char *prefix, const char *key, const char *value) {
    if (d->annotations && *value)
        warnings_add(d->annotations, AUDIT_MARK "%s/%s=%.10240s", prefix, key, value);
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

// Controllers and troupectl may spend more: they must be able to change what a client could create.
void decide_within_budget(arena_t *arena, const identity_t *who, void (*work)(void *arg), void *arg,
                          decision_t *out) {
    enum { OWN_FACTOR = 3 };
    budget_t limits = BUDGET_OF_REQUEST;
    if (!who->is_client) limits = (budget_t){limits.bytes * OWN_FACTOR, limits.steps * OWN_FACTOR};
    why_t why;
    if (!budget_run(limits, work, arg, &why)) return;
    blob_unref(&out->value);
    *out = (decision_t){.kind = DECISION_FAIL, .status = status_over_budget(arena, why.text)};
}
