#include "actors/apiserver/http/rest/answer.h"
#include "actors/apiserver/http/rest/protobuf_defaults.h"
#include "actors/apiserver/http/rest/shapes.h"
#include "k8s/runtime.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/base64.h"
#include "runtime/format/json_writer.h"

static const kind_t *kind_of_object(const answer_form_t *form, const Api__Object *object) {
    return scheme_by_api_version(form->scheme ? form->scheme : &scheme_compiled,
                                 object->api_version, object->kind);
}

Meta__Status *answer_check_shape(arena_t *arena, const answer_form_t *form,
                                 const translated_t *request) {
    bool is_list = request->answer == ANSWER_LIST;
    bool is_read = is_list || (request->answer == ANSWER_OBJECT && streq(request->verb, "get"));
    if (form->media.shape != SHAPE_METADATA || !is_read || is_list == form->media.is_list)
        return NULL;
    const char *type = arena_printf(arena, "*%s.%s%s", translate_package(arena, request->kind),
                                    request->kind->name, is_list ? "List" : "");
    return status_new(arena, 406, "NotAcceptable",
                      arena_printf(arena,
                                   "you requested PartialObjectMetadata%s, but the requested "
                                   "object is %sa list (%s)",
                                   is_list ? "" : "List", is_list ? "" : "not ", type));
}

// ---- protobuf -----------------------------------------------------------------------------------
// "k8s\0" and a runtime.Unknown around the packed object.
// So many bytes of the object follow.
static void begin_unknown(arena_t *arena, const char *api_version, const char *kind, size_t raw_len,
                          text_t *out) {
    Runtime__TypeMeta *type = MSG_NEW(arena, Runtime__TypeMeta, runtime__type_meta__descriptor);
    type->apiversion = (char *)api_version;
    type->kind = (char *)kind;
    text_addn(out, "k8s\0", 4);
    packed_add_field(out, 1, msg_pack(arena, &type->base));
    packed_begin_field(out, 2, raw_len);
}

// Its last fields, contentEncoding and contentType, are empty.
static void end_unknown(text_t *out) {
    packed_begin_field(out, 3, 0);
    packed_begin_field(out, 4, 0);
}

static void add_unknown(arena_t *arena, const char *api_version, const char *kind, bytes_t raw,
                        text_t *out) {
    begin_unknown(arena, api_version, kind, raw.len, out);
    text_addn(out, raw.at, raw.len);
    end_unknown(out);
}

static bytes_t bytes_in(ProtobufCBinaryData data) { return (bytes_t){data.data, data.len}; }

static bytes_t bytes_of(const text_t *text) {
    return (bytes_t){(const uint8_t *)text_str(text), text->len};
}

static bytes_t pack_with_zeros(arena_t *arena, const ProtobufCMessage *msg) {
    text_t out = {.arena = arena};
    bool is_read = protobuf_defaults_fill(msg->descriptor, msg_pack(arena, msg), &out);
    assert(is_read);
    return bytes_of(&out);
}

// ---- objects that others were sent ---------------------------------------------------------------
static bool is_written_once(const answer_form_t *form, const kind_t *k) {
    return form->written && form->media.shape == SHAPE_OBJECT && !kind_is_custom(k);
}

// Returns the object as a watcher has got it, or NULL.
static blob_t *find_watched(const answer_form_t *form, const kind_t *k, bool is_json,
                            bytes_t packed) {
    if (!form->watched || form->media.shape != SHAPE_OBJECT) return NULL;
    return encode_cache_peek(form->watched, k, is_json, packed);
}

static void add_known(blob_t *json, pieces_t *out) {
    if (json->len >= ANSWER_SHARED_MIN_BYTES)
        pieces_add(out, json);
    else
        text_addn(&out->own, json->at, json->len);
}

// ---- one object ---------------------------------------------------------------------------------
static void write_stored(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    if (object_is_custom(obj))
        custom_write_stored_json(k, obj, out);
    else
        json_write_object(k, obj, out);
}

static void add_object(arena_t *arena, const answer_form_t *form, const kind_t *k,
                       ProtobufCMessage *obj, bool with_columns, text_t *out) {
    switch (form->media.shape) {
    case SHAPE_TABLE:
        shapes_begin_table(form, k, or_empty(object_meta_read(obj)->resourceversion), with_columns,
                           out);
        shapes_add_row(arena, form, k, obj, out);
        text_add(out, "]}");
        break;
    case SHAPE_METADATA: shapes_add_metadata(arena, form, k, obj, out); break;
    default: write_stored(k, obj, out);
    }
}

// There is no Table in protobuf.
static bool is_protobuf(const answer_form_t *form) {
    return form->media.type == MEDIA_PROTOBUF && form->media.shape != SHAPE_TABLE;
}

static bool is_yaml(const answer_form_t *form) { return form->media.type == MEDIA_YAML; }

// *packed becomes what is sent. Metadata is field 1 of PartialObjectMetadata. False: corrupt.
static bool make_protobuf(arena_t *arena, const answer_form_t *form, const kind_t *k,
                          encode_cache_use_t use, bytes_t *packed) {
    if (is_written_once(form, k)) {
        const blob_t *known = encode_cache_protobuf(form->written, k, *packed, use);
        if (known) *packed = blob_bytes(known);
        return known != NULL;
    }
    const blob_t *watched = find_watched(form, k, false, *packed);
    if (watched) {
        *packed = blob_bytes(watched);
        return true;
    }
    text_t sent = {.arena = arena};
    if (form->media.shape == SHAPE_METADATA) {
        ProtobufCMessage *obj = msg_unpack_own(arena, k->type, *packed);
        if (!obj) return false;
        packed_add_field(&sent, 1, pack_with_zeros(arena, shapes_metadata(arena, k, obj)));
    } else if (!protobuf_defaults_fill(k->type, *packed, &sent)) {
        return false;
    }
    *packed = bytes_of(&sent);
    return true;
}

static err_t add_protobuf(arena_t *arena, const answer_form_t *form, const kind_t *k,
                          bytes_t packed, encode_cache_use_t use, text_t *out) {
    if (!make_protobuf(arena, form, k, use, &packed)) return ERR_CORRUPT;
    if (form->media.shape == SHAPE_METADATA)
        add_unknown(arena, shapes_version(form), "PartialObjectMetadata", packed, out);
    else
        add_unknown(arena, kind_api_version(arena, k), k->name, packed, out);
    return ERR_OK;
}

static err_t add_json(arena_t *arena, const answer_form_t *form, const kind_t *k, bytes_t packed,
                      encode_cache_use_t use, bool with_columns, pieces_t *out) {
    bool is_kept = form->written && form->media.shape == SHAPE_OBJECT;
    blob_t *json = is_kept ? encode_cache_json(form->written, k, packed, use)
                           : find_watched(form, k, true, packed);
    if (json) add_known(json, out);
    if (json || is_kept) return json ? ERR_OK : ERR_CORRUPT;
    if (form->media.shape == SHAPE_OBJECT && !kind_is_custom(k))
        return json_write_packed_object(k, packed, &out->own) ? ERR_OK : ERR_CORRUPT;
    ProtobufCMessage *obj = msg_unpack_own(arena, k->type, packed);
    if (obj) add_object(arena, form, k, obj, with_columns, &out->own);
    return obj ? ERR_OK : ERR_CORRUPT;
}

static err_t json_to_yaml(arena_t *arena, const text_t *json, text_t *out) {
    node_t *tree;
    err_t err = node_parse_json(arena, json->at, json->len, SIZE_MAX, &tree, NULL);
    if (!err) node_write_yaml(tree, out);
    return err;
}

err_t answer_object(arena_t *arena, const answer_form_t *form, const Api__Object *object,
                    pieces_t *out) {
    const kind_t *k = object ? kind_of_object(form, object) : NULL;
    if (!k) return ERR_CORRUPT;
    bytes_t packed = bytes_in(object->raw);
    if (is_protobuf(form))
        return add_protobuf(arena, form, k, packed, ENCODE_CACHE_FOR_READ, &out->own);
    if (is_yaml(form)) {
        ProtobufCMessage *obj = msg_unpack_own(arena, k->type, packed);
        if (!obj) return ERR_CORRUPT;
        if (form->media.shape != SHAPE_OBJECT) {
            text_t json = {.arena = arena};
            add_object(arena, form, k, obj, true, &json);
            return json_to_yaml(arena, &json, &out->own);
        }
        yaml_write_object(k, obj, &out->own);
        return ERR_OK;
    }
    err_t err = add_json(arena, form, k, packed, ENCODE_CACHE_FOR_READ, true, out);
    if (!err) text_addc(&out->own, '\n');
    return err;
}

void answer_status(arena_t *arena, media_type_t type, const Meta__Status *status, text_t *out) {
    const kind_t *k = kind_find("", "v1", "Status");
    if (type == MEDIA_PROTOBUF) {
        add_unknown(arena, "v1", "Status", pack_with_zeros(arena, &status->base), out);
    } else if (type == MEDIA_YAML) {
        yaml_write_object(k, &status->base, out);
    } else {
        json_write_object(k, &status->base, out);
        text_addc(out, '\n');
    }
}

Meta__Status *answer_deleted(arena_t *arena, const answer_form_t *form, const kind_t *k,
                             const Api__Object *object) {
    Meta__Status *status = status_new(arena, 0, "", "");
    status->status = "Success";
    Meta__StatusDetails *details =
        MSG_NEW(arena, Meta__StatusDetails, meta__status_details__descriptor);
    details->group = (char *)k->group;
    details->kind = (char *)k->plural;
    const kind_t *stored = object ? kind_of_object(form, object) : NULL;
    const ProtobufCMessage *obj =
        stored ? msg_unpack_own(arena, stored->type, (bytes_t){object->raw.data, object->raw.len})
               : NULL;
    if (obj) {
        details->name = object_meta_read(obj)->name;
        details->uid = object_meta_read(obj)->uid;
    }
    status->details = details;
    return status;
}

// ---- lists --------------------------------------------------------------------------------------
static const Meta__ListMeta *list_meta(arena_t *arena, const Api__ListReply *list) {
    Meta__ListMeta *meta = MSG_NEW(arena, Meta__ListMeta, meta__list_meta__descriptor);
    meta->resourceversion = arena_printf(arena, "%lld", (long long)list->revision);
    meta->continue_ = (char *)list->continue_;
    if (list->remaining) {
        meta->has_remainingitemcount = true;
        meta->remainingitemcount = list->remaining;
    }
    return meta;
}

// The items are packed already: a list in protobuf is them, one behind the other.
static void begin_protobuf_list(arena_t *arena, const answer_form_t *form, const kind_t *k,
                                const Api__ListReply *list, size_t items_bytes, text_t *out) {
    bool is_partial = form->media.shape == SHAPE_METADATA;
    text_t meta = {.arena = arena};
    packed_add_field(&meta, 1, pack_with_zeros(arena, &list_meta(arena, list)->base));
    begin_unknown(arena, is_partial ? shapes_version(form) : kind_api_version(arena, k),
                  is_partial ? "PartialObjectMetadataList" : arena_printf(arena, "%sList", k->name),
                  meta.len + items_bytes, out);
    text_addn(out, meta.at, meta.len);
}

static const char *list_name(arena_t *arena, const kind_t *k) {
    return kind_is_custom(k) ? ((const custom_kind_t *)k)->list_name
                             : arena_printf(arena, "%sList", k->name);
}

// Lists of custom objects always have a token, perhaps an empty one.
static void add_custom_list_meta(const Api__ListReply *list, text_t *out) {
    json_addf(out, "{'continue':'%s'", list->continue_);
    if (list->remaining) json_addf(out, ",'remainingItemCount':%lld", (long long)list->remaining);
    json_addf(out, ",'resourceVersion':'%lld'}", (long long)list->revision);
}

static void begin_list(arena_t *arena, const answer_form_t *form, const kind_t *k,
                       const Api__ListReply *list, text_t *out) {
    if (form->media.shape == SHAPE_TABLE) {
        json_addf(out, "{'kind':'Table','apiVersion':'%s','metadata':", shapes_version(form));
        json_write_msg(&list_meta(arena, list)->base, out);
        text_add(out, ",\"columnDefinitions\":[");
        shapes_add_columns(k, out);
        text_add(out, "],\"rows\":");
        return;
    }
    bool is_partial = form->media.shape == SHAPE_METADATA;
    json_addf(out, "{'kind':'%s','apiVersion':'%s','metadata':",
              is_partial ? "PartialObjectMetadataList" : list_name(arena, k),
              is_partial ? shapes_version(form) : kind_api_version(arena, k));
    if (kind_is_custom(k) && !is_partial)
        add_custom_list_meta(list, out);
    else
        json_write_msg(&list_meta(arena, list)->base, out);
    text_add(out, ",\"items\":");
}

static err_t add_item(arena_t *arena, const answer_form_t *form, const kind_t *k,
                      ProtobufCBinaryData packed, text_t *out) {
    ProtobufCMessage *obj = msg_unpack_own(arena, k->type, bytes_in(packed));
    if (!obj) return ERR_CORRUPT;
    if (form->media.shape == SHAPE_TABLE)
        shapes_add_row(arena, form, k, obj, out);
    else if (form->media.shape == SHAPE_METADATA)
        shapes_add_metadata(arena, form, k, obj, out);
    else if (kind_is_custom(k))
        write_stored(k, obj, out);
    else
        json_write_msg(obj, out); // items of a typed list do not name their kind
    return ERR_OK;
}

#define YAML_ITEMS "items:\n"

// The item is written inside of a list, so that it has the right indentation. A key follows
// it, because a document that ends with a block of text may get an end marker.
static err_t add_yaml_item(arena_t *arena, const answer_form_t *form, const kind_t *k,
                           ProtobufCBinaryData item, text_t *out) {
    text_t json = {.arena = arena}, yaml = {.arena = arena};
    text_add(&json, "{\"items\":[");
    err_t err = add_item(arena, form, k, item, &json);
    text_add(&json, "],\"z\":0}");
    if (!err) err = json_to_yaml(arena, &json, &yaml);
    if (!err) text_addn(out, yaml.at + strlen(YAML_ITEMS), yaml.len - strlen(YAML_ITEMS "z: 0\n"));
    return err;
}

static err_t add_any_item(arena_t *arena, const answer_form_t *form, const kind_t *k,
                          ProtobufCBinaryData item, list_items_t *items) {
    pieces_t *out = &items->pieces;
    bytes_t packed = bytes_in(item);
    if (is_protobuf(form)) {
        if (!make_protobuf(arena, form, k, ENCODE_CACHE_FOR_READ, &packed)) return ERR_CORRUPT;
        packed_add_field(&out->own, 2, packed);
        return ERR_OK;
    }
    if (is_yaml(form)) return add_yaml_item(arena, form, k, item, &out->own);
    if (items->len) text_addc(&out->own, ',');
    return add_item(arena, form, k, item, &out->own);
}

err_t answer_items_add(const answer_form_t *form, const kind_t *k, const Api__ListReply *page,
                       list_items_t *items) {
    if (is_written_once(form, k) && !is_yaml(form))
        return runs_add(form->written, k, !is_protobuf(form), page, items);
    arena_t scratch = {0};
    err_t err = ERR_OK;
    for (size_t i = 0; i < page->n_items && !err; i++, items->len++) {
        err = add_any_item(&scratch, form, k, page->items[i], items);
        arena_clear(&scratch);
    }
    arena_done(&scratch);
    return err;
}

// `out` has the beginning of the list.
static void end_list(list_items_t *items, const text_t *end, pieces_t *out) {
    pieces_move(out, &items->pieces);
    if (items->compressed.plain_len) {
        pieces_t packed = {0};
        gzip_pack(out, &items->compressed, bytes_of(end), &packed.own);
        pieces_done(out);
        *out = packed;
    } else {
        text_addn(&out->own, end->at, end->len);
    }
    list_items_done(items);
}

bool answer_needs_length(const answer_form_t *form) { return is_protobuf(form); }

// Converts a list with one placeholder as its item, and cuts the text there.
static void frame_yaml(arena_t *arena, text_t *json, const char *key, bool has_items, text_t *begin,
                       text_t *end) {
    const char *place = arena_printf(arena, "\n%s:\n- 0\n", key);
    text_t yaml = {.arena = arena};
    err_t err = json_to_yaml(arena, json, &yaml);
    assert(!err); // it is made here
    const char *at = has_items ? strstr(yaml.at, place) : yaml.at + yaml.len;
    assert(at);
    text_addn(begin, yaml.at, (size_t)(at - yaml.at));
    if (!has_items) return;
    text_addf(begin, "\n%s:\n", key);
    text_add(end, at + strlen(place));
}

void answer_list_frame(arena_t *arena, const answer_form_t *form, const kind_t *k,
                       const Api__ListReply *last, size_t items_bytes, text_t *begin, text_t *end) {
    if (is_protobuf(form)) {
        begin_protobuf_list(arena, form, k, last, items_bytes, begin);
        end_unknown(end);
        return;
    }
    // Kubernetes adds metadata item by item to a list that was not made yet.
    bool is_null = form->media.shape == SHAPE_METADATA && !items_bytes;
    if (is_yaml(form)) {
        text_t json = {.arena = arena};
        begin_list(arena, form, k, last, &json);
        text_add(&json, is_null ? "null}" : items_bytes ? "[0]}" : "[]}");
        frame_yaml(arena, &json, form->media.shape == SHAPE_TABLE ? "rows" : "items",
                   items_bytes > 0, begin, end);
        return;
    }
    begin_list(arena, form, k, last, begin);
    text_add(begin, is_null ? "null" : "[");
    text_add(end, is_null ? "}\n" : "]}\n");
}

void answer_list(arena_t *arena, const answer_form_t *form, const kind_t *k,
                 const Api__ListReply *last, list_items_t *items, pieces_t *out) {
    text_t end = {.arena = arena};
    answer_list_frame(arena, form, k, last, list_items_plain_bytes(items), &out->own, &end);
    end_list(items, &end, out);
}

// ---- events of a watch --------------------------------------------------------------------------
// Frames of a protobuf stream begin with their length, in four bytes, the highest first.
static void add_frame(arena_t *arena, const char *type, bytes_t object, text_t *out) {
    text_t raw = {.arena = arena}, event = {.arena = arena};
    packed_add_field(&raw, 1, object);
    packed_add_field(&event, 1, bytes_of_str(type));
    packed_add_field(&event, 2, bytes_of(&raw));
    for (int shift = 24; shift >= 0; shift -= 8) text_addc(out, (char)(event.len >> shift));
    text_addn(out, event.at, event.len);
}

// An empty list of the kind, in base64: clients make their own list from it.
static const char *blueprint(arena_t *arena, const kind_t *k) {
    const char *list =
        json_printf(arena, "{'kind':'%s','apiVersion':'%s','metadata':{},'items':null}\n",
                    list_name(arena, k), kind_api_version(arena, k));
    return base64_encode(arena, list, strlen(list));
}

static const ProtobufCMessage *bookmark(arena_t *arena, const answer_form_t *form, const kind_t *k,
                                        int64_t revision, bool ends_initial) {
    ProtobufCMessage *obj = msg_new(arena, k->type);
    object_meta(arena, obj)->resourceversion = arena_printf(arena, "%lld", (long long)revision);
    if (!ends_initial) return obj;
    object_set_annotation(arena, obj, "k8s.io/initial-events-end", "true");
    if (form->media.type == MEDIA_JSON && form->media.shape == SHAPE_OBJECT)
        object_set_annotation(arena, obj, "kubernetes.io/initial-events-list-blueprint",
                              blueprint(arena, k));
    return obj;
}

void answer_prepare_events(arena_t *arena, const answer_form_t *form, const kind_t *k,
                           const Api__WatchEvents *events) {
    bool is_json = !is_protobuf(form);
    if (!form->written || !form->written->pool || form->media.shape != SHAPE_OBJECT ||
        (!is_json && kind_is_custom(k)))
        return;
    bytes_t *objects = ARENA_ARRAY(arena, bytes_t, events->n_events);
    size_t len = 0;
    for (size_t i = 0; i < events->n_events; i++)
        if (events->events[i]->type != API__WATCH_EVENT__TYPE__BOOKMARK)
            objects[len++] = bytes_in(events->events[i]->object);
    encode_cache_prepare(form->written, arena, k, is_json, objects, len);
}

err_t answer_event(arena_t *arena, const answer_form_t *form, const kind_t *k,
                   const Api__WatchEvent *event, bool is_first, bool ends_initial, pieces_t *out) {
    static const char *const types[] = {"ADDED", "MODIFIED", "DELETED", "BOOKMARK"};
    bool is_bookmark = event->type == API__WATCH_EVENT__TYPE__BOOKMARK;
    const char *type = event->type < LENGTH_OF(types) ? types[event->type] : "ERROR";
    bytes_t packed = is_bookmark
                         ? msg_pack(arena, bookmark(arena, form, k, event->revision, ends_initial))
                         : bytes_in(event->object);
    if (is_protobuf(form)) {
        text_t object = {.arena = arena};
        err_t err = add_protobuf(arena, form, k, packed, ENCODE_CACHE_FOR_WATCH, &object);
        if (!err) add_frame(arena, type, bytes_of(&object), &out->own);
        return err;
    }
    text_t *own = &out->own;
    size_t start = own->len;
    text_add(own, "{\"type\":\"");
    text_add(own, type);
    text_add(own, "\",\"object\":");
    err_t err = add_json(arena, form, k, packed, ENCODE_CACHE_FOR_WATCH, is_first, out);
    if (err)
        own->at[own->len = start] = 0;
    else
        text_add(own, "}\n");
    return err;
}

void answer_event_error(arena_t *arena, const answer_form_t *form, const Meta__Status *status,
                        text_t *out) {
    if (is_protobuf(form)) {
        text_t object = {.arena = arena};
        add_unknown(arena, "v1", "Status", pack_with_zeros(arena, &status->base), &object);
        add_frame(arena, "ERROR", bytes_of(&object), out);
        return;
    }
    text_add(out, "{\"type\":\"ERROR\",\"object\":");
    json_write_object(kind_find("", "v1", "Status"), &status->base, out);
    text_add(out, "}\n");
}
