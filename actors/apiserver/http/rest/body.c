#include "actors/apiserver/http/rest/body.h"
#include "actors/apiserver/http/rest/yaml_words.h"
#include "k8s/runtime.pb-c.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/format/hex.h"

// ---- refusals -----------------------------------------------------------------------------------
// How a refusal quotes the body: 30 bytes of it, as hexadecimal numbers where it is no object.
static const char *quoted_body(arena_t *arena, bytes_t body) {
    enum { SHOWN = 30 };
    if (!body.len) return "<empty>";
    size_t len = body.len < SHOWN ? body.len : SHOWN;
    text_t out = {.arena = arena};
    if (body.at[0] == '{')
        text_addn(&out, body.at, len);
    else
        hex_add(&out, body.at, len, HEX_LOWER);
    if (len < body.len) text_add(&out, " ...");
    return text_str(&out);
}

static Meta__Status *unrecognized(arena_t *arena, const kind_t *k, const char *why, bytes_t body) {
    return status_bad_request(
        arena,
        arena_printf(arena, "the object provided is unrecognized (must be of type %s): %s (%s)",
                     k->name, why, quoted_body(arena, body)));
}

// `version` is the one that the body names.
static Meta__Status *cannot_be_handled(arena_t *arena, const kind_t *k, const char *kind,
                                       const char *version, const char *why) {
    return status_bad_request(
        arena, arena_printf(arena, "%s in version \"%s\" cannot be handled as a %s: %s", kind,
                            version, k->name, why));
}

// ---- kind and version ---------------------------------------------------------------------------
static Meta__Status *other_version(arena_t *arena, const char *given, const char *wanted) {
    return status_bad_request(
        arena, arena_printf(arena,
                            "the API version in the data (%s) does not match the expected API "
                            "version (%s)",
                            given, wanted));
}

static Meta__Status *refuse_kind(arena_t *arena, const kind_t *k, const char *api_version,
                                 const char *kind, bytes_t body) {
    const char *slash = strchr(api_version, '/'), *name = *kind ? kind : k->name,
               *version = slash          ? slash + 1
                          : *api_version ? api_version
                                         : k->version;
    if (slash && strchr(slash + 1, '/'))
        return unrecognized(arena, k,
                            arena_printf(arena, "unexpected GroupVersion string: %s", api_version),
                            body);
    const kind_t *other = kind_by_api_version(api_version, kind);
    if (other && streq(other->group, k->group) && streq(other->name, k->name))
        return other_version(arena, api_version, kind_api_version(arena, k));
    const char *why =
        other ? arena_printf(arena, "converting (%s.%s) to (%s.%s): unknown conversion",
                             other->version, other->name, translate_package(arena, k), k->name)
              : arena_printf(arena,
                             "no kind \"%s\" is registered for version \"%s\" in scheme \"troupe\"",
                             name, *api_version ? api_version : k->version);
    return cannot_be_handled(arena, k, name, version, why);
}

// A body that names another kind than the path is refused; one that names none is taken as it is.
static Meta__Status *check_kind(arena_t *arena, const kind_t *k, const char *api_version,
                                const char *kind, bytes_t body) {
    // Older clients evict with the first version, which has the same fields.
    bool is_old = k == &eviction_kind && streq(or_empty(api_version), "policy/v1beta1");
    // A client that joins group and version sends "/v1".
    bool same_version =
        is_old || is_empty(api_version) ||
        streq(api_version + (*api_version == '/' && !*k->group), kind_api_version(arena, k));
    if (same_version && (is_empty(kind) || streq(kind, k->name))) return NULL;
    return refuse_kind(arena, k, or_empty(api_version), or_empty(kind), body);
}

// ---- texts --------------------------------------------------------------------------------------
// What stands twice in YAML is told by its reader, in front of the rest.
static void tell_repeated_yaml(arena_t *arena, const node_t *tree, const char *prefix,
                               read_errors_t *errors) {
    text_t lines = {.arena = arena};
    yaml_repeated_words(tree, &lines);
    if (!lines.len) return;
    size_t len = 0;
    for (size_t i = 0; i < errors->len; i++)
        if (!errors->at[i].is_strict || !has_prefix(errors->at[i].text, "duplicate field "))
            errors->at[len++] = errors->at[i];
    errors->len = len;
    if (len == CODEC_ERRORS_MAX) return; // enough is wrong
    memmove(errors->at + 1, errors->at, len * sizeof *errors->at);
    errors->at[0].is_strict = true;
    errors->at[0].text = arena_printf(arena, "%s%s", prefix, text_str(&lines));
    errors->len = len + 1;
}

// fieldValidation: Strict refuses unknown and repeated fields, Warn (the default) names them in
// headers, Ignore passes them over.
static Meta__Status *read_tree(arena_t *arena, const kind_t *k, const rest_call_t *call,
                               const node_t *tree, bool is_yaml, ProtobufCMessage **ret_obj,
                               translated_t *out) {
    const char *validation = or_empty(call->query(call->arg, "fieldValidation"));
    bool is_strict = streq(validation, "Strict"), is_ignoring = streq(validation, "Ignore");
    read_errors_t errors = {.words = READ_WORDS_DECODER};
    void *obj = json_read_kind(arena, k, tree, !is_ignoring, &errors);
    if (!obj) return status_from_err(arena, ERR_TOO_LARGE, "the object needs too much memory");
    if (is_yaml && !is_ignoring)
        tell_repeated_yaml(arena, tree, is_strict ? "yaml: unmarshal errors:\n  " : "", &errors);
    bool is_refused = is_strict && errors.len > 0;
    for (size_t i = 0; i < errors.len; i++) {
        if (!errors.at[i].is_strict)
            is_refused = true;
        else if (!is_strict)
            warnings_add(&out->warnings, "%s", errors.at[i].text);
    }
    if (is_refused) {
        why_t why;
        if (read_errors_why(&errors, &why))
            return cannot_be_handled(arena, k, k->name, k->version, why.text);
    }
    if (streq(call->method, "PUT")) json_read_reset(arena, tree, obj);
    *ret_obj = obj;
    return NULL;
}

// Go's words for a body that is no object.
static err_t refuse_type(const node_t *tree, why_t *why) {
    static const char *const types[] = {[NODE_BOOL] = "bool",
                                        [NODE_NUMBER] = "number",
                                        [NODE_STRING] = "string",
                                        [NODE_LIST] = "array"};
    return why_set(why, ERR_MALFORMED,
                   "json: cannot unmarshal %s into Go value of type struct { APIVersion string "
                   "\"json:\\\"apiVersion,omitempty\\\"\"; Kind string "
                   "\"json:\\\"kind,omitempty\\\"\" }",
                   types[tree->type]);
}

// A kind must be a text before it can be another one.
static err_t check_type_meta(const node_t *tree, why_t *why) {
    static const char *const keys[] = {"apiVersion", "kind"};
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        const node_t *value = node_get(tree, keys[i]);
        if (value && value->type == NODE_NUMBER)
            return why_set(why, ERR_MALFORMED,
                           "json: cannot unmarshal number into Go struct field .%s of type string",
                           keys[i]);
    }
    return ERR_OK;
}

static Meta__Status *parse_text(arena_t *arena, const kind_t *k, media_type_t type, bytes_t body,
                                node_t **ret_tree) {
    why_t why = {0};
    err_t err;
    if (type == MEDIA_YAML) {
        nodes_t documents = {0};
        err = node_parse_yaml(arena, (const char *)body.at, body.len, CODEC_NODES_MAX, 1,
                              &documents, &why);
        *ret_tree = documents.len ? documents.at[0] : node_new(arena, NODE_MAP);
    } else {
        err = node_parse_json(arena, (const char *)body.at, body.len, CODEC_NODES_MAX, ret_tree,
                              &why);
    }
    if (err && type == MEDIA_YAML)
        return unrecognized(
            arena, k, arena_printf(arena, "yaml: %s", yaml_error_words(arena, body, why.text)),
            body);
    if (!err && (*ret_tree)->type == NODE_NULL) *ret_tree = node_new(arena, NODE_MAP);
    if (!err && (*ret_tree)->type != NODE_MAP) err = refuse_type(*ret_tree, &why);
    if (!err) err = check_type_meta(*ret_tree, &why);
    if (!err) return NULL;
    return unrecognized(arena, k,
                        arena_printf(arena, "couldn't get version/kind; json parse error: %s",
                                     node_error_text(why.text)), // Go names no line
                        body);
}

// ---- protobuf -----------------------------------------------------------------------------------
// The envelope names the kind, or nothing.
static Meta__Status *open_envelope(arena_t *arena, const kind_t *k, bytes_t body,
                                   bytes_t *ret_packed) {
    static const uint8_t magic[] = {'k', '8', 's', 0};
    void *opened;
    if (body.len < sizeof magic || memcmp(body.at, magic, sizeof magic) != 0)
        return unrecognized(arena, k,
                            "provided data does not appear to be a protobuf message, expected "
                            "prefix [107 56 115 0]",
                            body);
    bytes_t inside = {body.at + sizeof magic, body.len - sizeof magic};
    if (msg_unpack(arena, &runtime__unknown__descriptor, inside, &opened, NULL))
        return unrecognized(arena, k, "unexpected EOF", body);
    const Runtime__Unknown *envelope = opened;
    const Runtime__TypeMeta *type = envelope->typemeta;
    *ret_packed = (bytes_t){envelope->raw.data, envelope->raw.len};
    return type ? check_kind(arena, k, type->apiversion, type->kind, body) : NULL;
}

static Meta__Status *read_protobuf(arena_t *arena, const kind_t *k, bytes_t body,
                                   ProtobufCMessage **ret_obj) {
    why_t why = {0};
    bytes_t packed = object_stored_of(k, body); // of what usually comes, without another copy
    void *obj = NULL;
    Meta__Status *status = packed.at ? NULL : open_envelope(arena, k, body, &packed);
    if (status) return status;
    err_t err = msg_unpack(arena, k->type, packed, &obj, &why);
    *ret_obj = obj;
    return err ? cannot_be_handled(arena, k, k->name, k->version, why.text) : NULL;
}

// ---- custom kinds: Kubernetes reads their objects with another decoder --------------------------
static Meta__Status *check_custom_kind(arena_t *arena, const kind_t *k, const node_t *tree,
                                       bytes_t body) {
    const char *kind = or_empty(node_get_str(tree, "kind")),
               *version = or_empty(node_get_str(tree, "apiVersion")),
               *wanted = kind_api_version(arena, k);
    if (!*kind) {
        const char *text = arena_strndup(arena, (const char *)body.at, body.len);
        return unrecognized(arena, k, arena_printf(arena, "Object 'Kind' is missing in '%s'", text),
                            body);
    }
    if (*version && !streq(version, wanted)) return other_version(arena, version, wanted);
    if (streq(kind, k->name)) return NULL;
    field_errors_t errors = {.arena = arena};
    const node_t *metadata = node_get(tree, "metadata");
    field_invalid_str(&errors, "kind", kind, arena_printf(arena, "must be %s", k->name));
    return status_invalid(arena, k->group, kind,
                          metadata ? or_empty(node_get_str(metadata, "name")) : "", &errors);
}

// ---- one object ---------------------------------------------------------------------------------
Meta__Status *body_read(arena_t *arena, const kind_t *k, const rest_call_t *call,
                        ProtobufCMessage **ret_obj, translated_t *out) {
    media_type_t type;
    if (!media_of_body(call->content_type, &type))
        return status_new(arena, 415, "UnsupportedMediaType",
                          "the body of the request was in an unknown format - accepted media types "
                          "include: application/json, application/yaml, "
                          "application/vnd.kubernetes.protobuf");
    // Questions may have no content: "who am I", "a token, please".
    if (!call->body.len && (k == &tokenrequest_kind || (k->strategy & STRATEGY_ANSWERED))) {
        *ret_obj = msg_new(arena, k->type);
        return NULL;
    }
    if (type == MEDIA_PROTOBUF) return read_protobuf(arena, k, call->body, ret_obj);
    node_t *tree = NULL;
    Meta__Status *status = parse_text(arena, k, type, call->body, &tree);
    if (!status && kind_is_custom(k))
        status = check_custom_kind(arena, k, tree, call->body);
    else if (!status)
        status = check_kind(arena, k, node_get_str(tree, "apiVersion"), node_get_str(tree, "kind"),
                            call->body);
    return status ? status : read_tree(arena, k, call, tree, type == MEDIA_YAML, ret_obj, out);
}
