#include "actors/apiserver/cache/conversion.h"
#include "actors/apiserver/webhooks/question.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/custom_check.h"
#include "runtime/format/json_writer.h"

// ---- the question -------------------------------------------------------------------------------
// The row only names the version here: group and kind are the same for all.
static void add_object(text_t *out, const kind_t *to, const versioned_t *one) {
    kind_t from = *to;
    from.version = one->version;
    custom_write_json(&from, one->obj, out);
}

conversion_question_t conversion_ask(arena_t *arena, const kind_t *to, uint64_t seed,
                                     const versioned_t *objects, size_t len) {
    const Api__KindConversion *conversion = custom_conversion(to);
    text_t request = {.arena = arena}, json = {.arena = arena};
    json_addf(&request, "'desiredAPIVersion':'%s','objects':[", kind_api_version(arena, to));
    for (size_t i = 0; i < len; i++) {
        if (i) text_addc(&request, ',');
        add_object(&request, to, &objects[i]);
    }
    const char *uid = question_uid(arena, seed, &request);
    json_addf(&json, "{'kind':'ConversionReview','apiVersion':'%s','request':{'uid':'%s',%s]}}",
              conversion->is_beta ? "apiextensions.k8s.io/v1beta1" : "apiextensions.k8s.io/v1", uid,
              text_str(&request));
    const webhook_place_t place = {.url = conversion->url,
                                   .ns = conversion->namespace_,
                                   .name = conversion->service,
                                   .path = conversion->path,
                                   .port = conversion->port,
                                   .authorities = conversion->authorities};
    return (conversion_question_t){uid,
                                   question_call(arena, &place, "", CONVERSION_TIMEOUT_S, &json)};
}

// ---- the answer ---------------------------------------------------------------------------------
const char *conversion_failure(arena_t *arena, const kind_t *to, const char *from,
                               const char *why) {
    return arena_printf(arena, "conversion webhook for %s/%s, Kind=%s failed: %s", to->group, from,
                        to->name, why);
}

// `uid` is NULL in v1beta1, whose answers need none.
static err_t check_response(const node_t *response, const char *uid, why_t *why) {
    const node_t *result = node_get(response, "result");
    const char *status = or_empty(node_get_str(result, "status")),
               *message = or_empty(node_get_str(result, "message"));
    if (!response || response->type != NODE_MAP)
        return why_set(why, ERR_MALFORMED, "no response provided");
    if (uid && !streq(or_empty(node_get_str(response, "uid")), uid))
        return why_set(why, ERR_MALFORMED, "expected response.uid=\"%s\", got \"%s\"", uid,
                       or_empty(node_get_str(response, "uid")));
    if (streq(status, "Success")) return ERR_OK;
    return *message ? why_set(why, ERR_MALFORMED, "%s", message)
                    : why_set(why, ERR_MALFORMED, "response.result.status was '%s', not 'Success'",
                              status);
}

static err_t check_same(const char *what, const char *was, const char *is, why_t *why) {
    if (streq(or_empty(was), or_empty(is))) return ERR_OK;
    return why_set(why, ERR_MALFORMED, "must have the same %s: %s != %s", what, or_empty(was),
                   or_empty(is));
}

// What the webhook may not change comes from the original.
static err_t restore_meta(arena_t *arena, const ProtobufCMessage *original, ProtobufCMessage *obj,
                          why_t *why) {
    const Meta__ObjectMeta *was = object_meta_read(original), *is = object_meta_read(obj);
    err_t err = check_same("name", was->name, is->name, why);
    if (!err) err = check_same("namespace", was->namespace_, is->namespace_, why);
    if (!err) err = check_same("UID", was->uid, is->uid, why);
    if (err) return err;
    Meta__ObjectMeta *meta = arena_dup(arena, was, sizeof *was);
    meta->labels = is->labels;
    meta->n_labels = is->n_labels;
    meta->annotations = is->annotations;
    meta->n_annotations = is->n_annotations;
    ((Custom__Object *)obj)->metadata = meta;
    return ERR_OK;
}

static err_t read_object(arena_t *arena, const kind_t *to, const ProtobufCMessage *original,
                         const node_t *converted, ProtobufCMessage **ret, why_t *why) {
    read_errors_t errors = {0};
    const char *version = or_empty(node_get_str(converted, "apiVersion")),
               *kind = or_empty(node_get_str(converted, "kind")),
               *wanted = kind_api_version(arena, to);
    if (!streq(version, wanted))
        return why_set(why, ERR_MALFORMED, "invalid groupVersion (expected %s, received %s)",
                       wanted, version);
    if (!streq(kind, to->name))
        return why_set(why, ERR_MALFORMED, "invalid kind (expected %s, received %s)", to->name,
                       kind);
    ProtobufCMessage *obj = json_read_kind(arena, to, converted, false, &errors);
    if (!obj || errors.len) {
        if (!obj) return why_set(why, ERR_MALFORMED, "it is too large");
        return read_errors_why(&errors, why);
    }
    custom_conform(arena, to, obj, NULL);
    *ret = obj;
    return restore_meta(arena, original, obj, why);
}

err_t conversion_read(arena_t *arena, const kind_t *to, const char *uid, const versioned_t *objects,
                      size_t len, const Webhook__Answer *answer, ProtobufCMessage **ret_objects,
                      why_t *why) {
    node_t *root;
    if (answer->code != 200)
        return why_set(why, ERR_MALFORMED, "it answered with HTTP code %d", answer->code);
    if (node_parse_json(arena, (const char *)answer->body.data, answer->body.len, CODEC_NODES_MAX,
                        &root, why))
        return why_wrap(why, ERR_MALFORMED, "its answer is no JSON");
    const node_t *response = node_get(root, "response");
    err_t err = check_response(response, custom_conversion(to)->is_beta ? NULL : uid, why);
    if (err) return err;
    const node_t *converted = node_get(response, "convertedObjects");
    size_t got = converted && converted->type == NODE_LIST ? node_len(converted) : 0;
    if (got != len)
        return why_set(why, ERR_MALFORMED, "it returned %zu objects, expected %zu", got, len);
    const node_t *one = got ? converted->first : NULL;
    for (size_t i = 0; i < len; i++, one = one->next)
        if (read_object(arena, to, objects[i].obj, one, &ret_objects[i], why))
            return why_wrap(why, ERR_MALFORMED, "invalid converted object at index %zu", i);
    return ERR_OK;
}
