// Update and patch: of an object, of its status, of its scale, of a namespace's finalizers.
#include "actors/apiserver/admission/bodies.h"
#include "actors/apiserver/decision/addresses.h"
#include "actors/apiserver/write/stages.h"
#include "k8s/autoscaling_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/patch/patch.h"
#include "runtime/api/patch/patch_text.h"
#include "runtime/format/rfc3339.h"

// ---- preconditions ------------------------------------------------------------------------------
static bool conflict(deciding_t *d, const char *cause) {
    return decide_fail(d, status_conflict(d->arena, d->r->asked->group, d->r->asked->plural,
                                          d->r->name, cause));
}

static bool refuse_unconditional(deciding_t *d) {
    field_errors_t errors = {.arena = d->arena};
    field_invalid_raw(&errors, "metadata.resourceVersion", "0", "must be specified for an update");
    return decide_fail(d, status_invalid(d->arena, d->r->asked->group, d->r->asked->plural,
                                         d->r->name, &errors));
}

static bool refuse_revision(deciding_t *d, const char *text) {
    field_errors_t errors = {.arena = d->arena};
    const char *detail =
        arena_printf(d->arena, "strconv.ParseUint: parsing \"%s\": invalid syntax", text);
    field_invalid_str(&errors, "metadata.resourceVersion", text, detail);
    return decide_fail(d, status_invalid(d->arena, d->r->asked->group, d->r->stored->name,
                                         d->r->name, &errors));
}

// Of a patched object; a PUT with another uid is about another object, and so a conflict.
static bool check_uid(deciding_t *d, const Meta__ObjectMeta *wanted) {
    const char *uid = object_meta_read(d->present->obj)->uid;
    if (is_empty(wanted->uid) || streq(wanted->uid, or_empty(uid))) return true;
    field_errors_t errors = {.arena = d->arena};
    for (int i = 0; i < 2; i++) // found by two checks, and told twice
        field_invalid_str(&errors, "metadata.uid", wanted->uid, "field is immutable");
    return decide_fail(d, status_invalid(d->arena, d->r->asked->group, d->r->stored->name,
                                         d->r->name, &errors));
}

// Only a deletion marks an object as being deleted.
static bool check_deletion(deciding_t *d, const Meta__ObjectMeta *wanted) {
    if (!wanted->deletiontimestamp || object_meta_read(d->present->obj)->deletiontimestamp ||
        *d->r->sub)
        return true;
    field_errors_t errors = {.arena = d->arena};
    char text[TIME_TEXT_MAX];
    rfc3339_of_ms(time_wall_ms(wanted->deletiontimestamp), text);
    for (int i = 0; i < 2; i++) // found by two checks, and told twice
        field_invalid_str(&errors, "metadata.deletionTimestamp", text, "field is immutable");
    return decide_fail(d, status_invalid(d->arena, d->r->asked->group, d->r->stored->name,
                                         d->r->name, &errors));
}

// Does what the client says about the object's identity hold? False: refused.
static bool check_preconditions(deciding_t *d, const Meta__ObjectMeta *meta) {
    const Meta__ObjectMeta *old = object_meta_read(d->present->obj);
    int64_t revision;
    if (revision_parse(meta->resourceversion, &revision))
        return refuse_revision(d, meta->resourceversion);
    bool needs_revision = !(d->r->stored->strategy & STRATEGY_UNCONDITIONAL_UPDATE);
    if (!revision && needs_revision && !streq(d->r->sub, "scale")) return refuse_unconditional(d);
    if (d->r->verb != VERB_UPDATE && !check_uid(d, meta)) return false;
    if (!check_deletion(d, meta)) return false;
    if (!is_empty(meta->uid) && !streq(meta->uid, or_empty(old->uid))) {
        const char *key = keys_object(d->arena, d->r->stored, d->r->ns, d->r->name);
        conflict(d,
                 arena_printf(d->arena,
                              "StorageError: invalid object, Code: 4, Key: %s, ResourceVersion: 0, "
                              "AdditionalErrorMsg: Precondition failed: UID in precondition: %s, "
                              "UID in object meta: %s",
                              key, meta->uid, or_empty(old->uid)));
        return false;
    }
    return !revision || revision == d->present->revision || conflict(d, NULL);
}

bool decode_check_names(deciding_t *d, const Meta__ObjectMeta *meta) {
    const request_t *r = d->r;
    if (!streq(or_empty(meta->name), r->name)) {
        decide_fail(d, status_bad_request(d->arena,
                                          arena_printf(d->arena,
                                                       "the name of the object (%s) does not "
                                                       "match the name on the URL (%s)",
                                                       or_empty(meta->name), r->name)));
        return false;
    }
    if (r->stored->namespaced && !is_empty(meta->namespace_) && !streq(meta->namespace_, r->ns)) {
        const char *why = r->verb == VERB_UPDATE
                              ? arena_printf(d->arena,
                                             "the namespace of the object (%s) does not match the "
                                             "namespace on the request (%s)",
                                             meta->namespace_, r->ns)
                              : "the namespace of the provided object does not match the "
                                "namespace sent on the request";
        return decide_fail(d, status_bad_request(d->arena, why));
    }
    return true;
}

// ---- what stays as it was -----------------------------------------------------------------------
static void keep_system_fields(deciding_t *d) {
    const Meta__ObjectMeta *old = object_meta_read(d->old);
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    meta->name = old->name;
    meta->namespace_ = old->namespace_;
    meta->uid = old->uid;
    meta->resourceversion = old->resourceversion;
    meta->creationtimestamp = old->creationtimestamp;
    meta->deletiontimestamp = old->deletiontimestamp;
    meta->has_deletiongraceperiodseconds = old->has_deletiongraceperiodseconds;
    meta->deletiongraceperiodseconds = old->deletiongraceperiodseconds;
    meta->has_generation = old->has_generation;
    meta->generation = old->generation;
    meta->selflink = NULL;
}

// The right to write the status of these kinds gives none to change their metadata.
static bool has_fixed_metadata(const kind_t *k) {
    return k == &validatingadmissionpolicy_kind || k == &apiservice_kind ||
           k == &volumeattachment_kind || k == &experiment_kind;
}

// Troupe's kubelet reports the state of its pods and of itself, however old its view of the rest:
// labels and finalizers that others have changed meanwhile stay.
static void keep_metadata(deciding_t *d) {
    bool is_own_kubelet = d->r->who.node && !d->r->who.is_client;
    if (d->change == CHANGE_STATUS && (is_own_kubelet || has_fixed_metadata(d->r->stored)))
        *object_slot(d->obj, "metadata") =
            object_shallow(d->arena, &object_meta_read(d->old)->base);
}

// ---- default ------------------------------------------------------------------------------------
void prepare_update(deciding_t *d) {
    const kind_t *k = decide_strategy(d->r);
    decide_defaults(d, decide_kind(d->r), d->obj);
    address_choose_family(d);
    if (k->prepare_update) k->prepare_update(d->arena, d->obj, d->old);
    own_prepared(d);
}

// The namespace controller changes only the spec.
void prepare_finalize(deciding_t *d) {
    keep_system_fields(d); // a mutating webhook may have changed them
    ProtobufCMessage *old = msg_dup(d->arena, d->old);
    *object_slot(d->obj, "status") = *object_slot(old, "status");
    if (identity_is_role(&d->r->who, "controllers"))
        *object_slot(d->obj, "metadata") = *object_slot(old, "metadata");
    decide_defaults(d, d->r->stored, d->obj);
    own_prepared(d);
}

void prepare_status(deciding_t *d) {
    keep_system_fields(d); // a mutating webhook may have changed them
    const kind_t *k = decide_strategy(d->r);
    const subresource_t *sub = kind_subresource(k, d->r->sub);
    if (sub && sub->prepare) {
        sub->prepare(d->arena, d->obj, d->old);
        own_prepared(d);
        return;
    }
    assert(k->prepare_status); // every kind with a status subresource has it
    k->prepare_status(d->arena, d->obj, d->old);
    own_prepared(d);
}

// ---- commit -------------------------------------------------------------------------------------
// An update that takes the last finalizer of an object that waits for it is its deletion.
static bool is_end_of_deletion(const kind_t *k, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    if (!meta->deletiontimestamp || meta->n_finalizers > 0) return false;
    return k->has_finalizers ? !k->has_finalizers(obj) : !meta->deletiongraceperiodseconds;
}

void commit_update(deciding_t *d) {
    const kind_t *k = d->r->stored;
    alloc_plan_t allocs = {0};
    if (is_end_of_deletion(k, d->obj) && !is_end_of_deletion(k, d->old))
        decide_remove(d);
    else if (!d->present->is_outdated && own_same(d))
        decide_reply(d, d->present->obj, API__OUTCOME__UNCHANGED);
    else if (decide_allocate(d, &allocs))
        decide_put(d, API__OUTCOME__CONFIGURED, &allocs);
}

// ---- decode -------------------------------------------------------------------------------------
static bool refuse_replicas(deciding_t *d, int32_t replicas) {
    field_errors_t errors = {.arena = d->arena};
    const kind_t *k = d->r->asked;
    bool is_custom = kind_is_custom(k);
    if (is_custom)
        field_invalid_int(&errors, k->scale->spec_replicas, replicas,
                          "should be a non-negative integer");
    else
        field_invalid_int(&errors, "spec.replicas", replicas, "must be greater than or equal to 0");
    if (!is_custom) k = &scale_kind;
    return decide_fail(d, status_invalid(d->arena, k->group, k->name, d->r->name, &errors));
}

bool decode_replicas(deciding_t *d, ProtobufCMessage *wanted, int32_t *ret_replicas) {
    admitted_body_t body = {&scale_kind, wanted,
                            scale_of(d->arena, decide_scaled_kind(d->r), decide_scaled(d, d->old))};
    if (!body_mutate(d, &body)) return false;
    const Autoscaling__Scale *scale = (const Autoscaling__Scale *)body.obj;
    *ret_replicas = scale->spec ? scale->spec->replicas : 0;
    if (*ret_replicas < 0) return refuse_replicas(d, *ret_replicas);
    // Validating webhooks and policies get the Scale as it will be, not as it was sent.
    body.obj = msg_dup(d->arena, body.old);
    field_set_int(fill_message(d->arena, body.obj, "spec"), "replicas", *ret_replicas);
    return body_validate(d, &body);
}

static bool decode_scale(deciding_t *d, ProtobufCMessage *scale) {
    int32_t replicas;
    field_errors_t errors = {.arena = d->arena};
    if (d->r->who.is_client && !kind_is_custom(d->r->stored)) {
        object_meta(d->arena, scale)->namespace_ = d->r->ns;
        check_meta(&errors, scale, NULL, *d->r->ns, rule_dns_subdomain);
    }
    if (errors.len)
        return decide_fail(d, status_invalid(d->arena, scale_kind.group, scale_kind.name,
                                             d->r->name, &errors));
    if (!check_preconditions(d, object_meta_read(scale)) || !decode_replicas(d, scale, &replicas))
        return false;
    const kind_t *k = decide_scaled_kind(d->r);
    const ProtobufCMessage *old = decide_scaled(d, d->old);
    d->change = CHANGE_UPDATE;
    d->obj = msg_dup(d->arena, old);
    if (!scale_set(d->arena, k, d->obj, replicas))
        return decide_fail_err(
            d, ERR_INVALID, arena_printf(d->arena, "%s is not in a map", k->scale->spec_replicas));
    own_update(d, k, old, d->obj);
    d->obj = decide_convert(d, k->version, d->r->stored, d->obj);
    return true;
}

// `wanted`: the asked version, as the client sent it or as a patch made it.
bool decode_over(deciding_t *d, ProtobufCMessage *wanted, bool is_owned) {
    d->old = d->present->obj;
    if (streq(d->r->sub, "scale")) return decode_scale(d, wanted);
    if (!check_preconditions(d, object_meta_read(wanted))) return false;
    ProtobufCMessage *obj = decide_to_stored(d, wanted);
    const subresource_t *sub = *d->r->sub ? kind_subresource(decide_kind(d->r), d->r->sub) : NULL;
    bool is_status = streq(d->r->sub, "status") || (sub && sub->prepare);
    d->change = is_status ? CHANGE_STATUS : CHANGE_UPDATE;
    if (streq(d->r->sub, "finalize")) d->change = CHANGE_FINALIZE;
    d->obj = obj;
    if (d->change == CHANGE_FINALIZE) // so that its manager owns nothing of the status
        *object_slot(obj, "status") = *object_slot(msg_dup(d->arena, d->old), "status");
    const kind_t *k;
    if (!is_owned)
        own_update(d, d->r->asked, decide_answer(d, d->old, &k), decide_completed(d, wanted, obj));
    keep_system_fields(d);
    keep_metadata(d);
    return true;
}

bool decode_update(deciding_t *d) {
    const request_t *r = d->r;
    const kind_t *k = streq(r->sub, "scale") ? &scale_kind : r->asked;
    ProtobufCMessage *wanted = decide_unpack(d, k, r->update->object);
    if (!wanted || !decode_check_names(d, object_meta_read(wanted))) return false;
    if (d->present->exists) return decode_over(d, wanted, false);
    // A revision names an object that was there: it is gone.
    bool may_create = !*r->sub && (r->stored->strategy & STRATEGY_CREATE_ON_UPDATE) &&
                      is_empty(object_meta_read(wanted)->resourceversion);
    return may_create ? decode_new(d, wanted) : decide_not_found(d);
}

// ---- decode: patches ----------------------------------------------------------------------------
static err_t patched(deciding_t *d, const kind_t *k, ProtobufCMessage *base, ProtobufCMessage **ret,
                     why_t *why) {
    const Api__Patch *patch = d->r->patch;
    bytes_t json = {patch->patch.data, patch->patch.len};
    patch_words_t words = d->r->who.is_client ? PATCH_WORDS_KUBERNETES : PATCH_WORDS_WITH_FIELD;
    switch (patch->type) {
    case API__PATCH__TYPE__JSON: return patch_json(d->arena, k, base, json, words, ret, why);
    case API__PATCH__TYPE__MERGE: return patch_merge(d->arena, k, base, json, words, ret, why);
    case API__PATCH__TYPE__STRATEGIC:
        return patch_strategic(d->arena, k, base, json, words, ret, why);
    case API__PATCH__TYPE__APPLY: {
        const char *last = object_annotation(base, LAST_APPLIED_ANNOTATION);
        return patch_apply(d->arena, k, base, bytes_of_str(or_empty(last)), json, ret, why);
    }
    default: return why_set(why, ERR_UNSUPPORTED, "unknown type of patch");
    }
}

// The result of a patch cannot be read: shown with the patch.
static bool fail_result(deciding_t *d, const char *why) {
    const ProtobufCBinaryData *json = &d->r->patch->patch;
    field_errors_t errors = {.arena = d->arena};
    node_t *patch;
    bool is_read = node_parse_json(d->arena, (const char *)json->data, json->len, CODEC_NODES_MAX,
                                   &patch, NULL) == ERR_OK;
    field_invalid_str(&errors, "patch", is_read ? patch_go_text(d->arena, patch) : "", why);
    return decide_fail(d, status_invalid(d->arena, "", "", "", &errors));
}

// An operation of a JSON patch does not apply. Kubernetes does not say which.
static bool fail_operation(deciding_t *d) {
    Meta__Status *status =
        status_new(d->arena, 422, "Invalid",
                   "the server rejected our request due to an error in our request");
    status->details = MSG_NEW(d->arena, Meta__StatusDetails, meta__status_details__descriptor);
    return decide_fail(d, status);
}

static bool fail_patch(deciding_t *d, err_t err, const char *why) {
    if (err == ERR_INVALID) return fail_result(d, why);
    if (err == ERR_INTERNAL) return decide_fail(d, status_new(d->arena, 500, "", why));
    return decide_fail_err(d, err, why);
}

// "strict decoding error: unknown field \"a\", unknown field \"b\"" as a warning for each.
static void warn_of_fields(deciding_t *d, const char *why) {
    static const char prefix[] = "strict decoding error: ", between[] = ", unknown field ";
    const char *at = has_prefix(why, prefix) ? why + strlen(prefix) : why;
    for (const char *next; (next = strstr(at, between)); at = next + 2)
        warnings_add(&d->warnings, "%.*s", (int)(next - at), at);
    warnings_add(&d->warnings, "%s", at);
}

// The patched object. False: refused.
static bool patch_object(deciding_t *d, const kind_t *k, ProtobufCMessage *base,
                         ProtobufCMessage **ret) {
    why_t why;
    err_t err = patched(d, k, base, ret, &why);
    bool is_quiet = d->r->sent && streq(or_empty(d->r->sent->field_validation), "Ignore");
    if (err == ERR_MALFORMED && !is_quiet) warn_of_fields(d, why.text);
    if (err == ERR_INVALID && d->r->who.is_client && d->r->patch->type == API__PATCH__TYPE__JSON &&
        !has_prefix(why.text, "json: "))
        return fail_operation(d);
    return !err || err == ERR_MALFORMED || fail_patch(d, err, why.text);
}

// Apply of what is not there: the manifest over nothing, under the asked name. A manifest that was
// exported from a living object has its uid and revision, which mean nothing for a new one.
static bool apply_new(deciding_t *d) {
    ProtobufCMessage *obj;
    if (!patch_object(d, d->r->asked, msg_new(d->arena, d->r->asked->type), &obj)) return false;
    Meta__ObjectMeta *meta = object_meta(d->arena, obj);
    meta->uid = meta->resourceversion = "";
    return decode_check_names(d, meta) && decode_new(d, obj);
}

bool decode_patch(deciding_t *d) {
    const request_t *r = d->r;
    if (!d->present->exists) {
        bool may_create = r->patch->type == API__PATCH__TYPE__APPLY && !*r->sub;
        return may_create ? apply_new(d) : decide_not_found(d);
    }
    if (r->patch->expected_revision && r->patch->expected_revision != d->present->revision)
        return conflict(d, NULL);
    const kind_t *k;
    const ProtobufCMessage *base = decide_answer(d, d->present->obj, &k);
    ProtobufCMessage *wanted;
    if (!patch_object(d, k, (ProtobufCMessage *)base, &wanted)) return false;
    if (is_empty(object_meta_read(wanted)->name))
        return decide_fail_err(d, ERR_BAD_REQUEST,
                               arena_printf(d->arena,
                                            "the name of the object (%s based on URL) was "
                                            "undeterminable: name must be provided",
                                            r->name));
    return decode_check_names(d, object_meta_read(wanted)) && decode_over(d, wanted, false);
}
