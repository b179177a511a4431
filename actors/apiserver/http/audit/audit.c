#include "actors/apiserver/http/audit/audit.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/clock.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/percent.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/typed_file.h"

// ---- the log ------------------------------------------------------------------------------------
static err_t read_policy(auditor_t *a, const char *path, why_t *why) {
    text_t text;
    err_t err = typed_file_read(&a->arena, path, &text, why);
    return err ? err : audit_policy_parse(&a->arena, path, text_str(&text), &a->policy, NULL, why);
}

err_t auditor_read_policy(auditor_t *a, const char *policy, why_t *why) {
    return is_empty(policy) ? ERR_OK : read_policy(a, policy, why);
}

err_t auditor_open_log(auditor_t *a, const line_log_options_t *log, why_t *why) {
    return a->policy && !a->log ? line_log_open(log, &a->log, why) : ERR_OK;
}

void auditor_close(auditor_t *a) {
    line_log_close(&a->log);
    arena_done(&a->arena);
}

static void add_filled(text_t *out, const char *key, const char *value) {
    if (!is_empty(value)) json_addf(out, ",'%s':'%s'", key, value);
}

static void add_time(text_t *out, const char *key, int64_t wall_us) {
    char text[TIME_TEXT_MAX];
    rfc3339_print(wall_us / 1000000, (int32_t)(wall_us % 1000000 * 1000), 6, text);
    json_addf(out, ",'%s':'%s'", key, text);
}

static void add_parameter(void *arg, const char *name, const char *value) {
    text_t *out = arg;
    text_addc(out, strchr(text_str(out), '?') ? '&' : '?');
    percent_encode(out, name, strlen(name), "-_.~");
    text_addc(out, '=');
    percent_encode(out, or_empty(value), strlen(or_empty(value)), "-_.~");
}

const char *audit_uri(arena_t *arena, const http_exchange_t *x) {
    text_t out = {.arena = arena};
    percent_encode(&out, x->path, strlen(x->path), "-_.~/:@!$&'()*+,;=");
    http_each_query(x, add_parameter, &out);
    return text_str(&out);
}

// ---- one request --------------------------------------------------------------------------------
audit_t *audit_new(actor_t *me, const auditor_t *a, arena_t *arena, int64_t received_us) {
    uint64_t x = rng_next(actor_rng(me)), y = rng_next(actor_rng(me));
    audit_t *audit = ARENA_NEW(arena, audit_t);
    *audit = (audit_t){.by = a, .arena = arena, .received_us = received_us};
    audit->annotations.arena = arena;
    audit->id = arena_printf(arena, "%08x-%04x-4%03x-%04x-%012llx", (unsigned)(x >> 32),
                             (unsigned)(x >> 16 & 0xffff), (unsigned)(x & 0xfff),
                             (unsigned)(y >> 48 & 0x3fff) | 0x8000,
                             (unsigned long long)(y & 0xffffffffffff));
    return audit;
}

void audit_done(audit_t *audit) {
    text_done(&audit->request);
    text_done(&audit->reply);
}

void audit_classify(audit_t *audit) {
    static const Api__Identity no_user = API__IDENTITY__INIT;
    static const Api__Resource nothing = API__RESOURCE__INIT;
    const Api__Identity *user = audit->user ? audit->user : &no_user;
    const Api__Resource *resource = audit->resource ? audit->resource : &nothing;
    const char **groups = ARENA_ARRAY(audit->arena, const char *, user->n_groups + 1);
    for (size_t i = 0; i < user->n_groups; i++) groups[i] = user->groups[i];
    const audit_subject_t subject = {.user = user->user,
                                     .groups = groups,
                                     .verb = audit->verb,
                                     .path = audit->resource ? "" : audit->path,
                                     .group = resource->group,
                                     .resource = resource->plural,
                                     .subresource = resource->subresource,
                                     .ns = resource->namespace_,
                                     .name = resource->name};
    audit->level = audit_policy_level(audit->by->policy, &subject, &audit->omitted);
    audit->is_classified = true;
}

// ---- objects ------------------------------------------------------------------------------------
static void note_name(audit_t *audit, ProtobufCBinaryData object) {
    enum { METADATA_FIELD = 1, NAME_FIELD = 1, NAME_MAX_BYTES = 1024 };
    if (*audit->resource->name || !streq(audit->verb, "create")) return;
    bytes_t metadata = packed_at((bytes_t){object.data, object.len}, METADATA_FIELD);
    bytes_t name = packed_at(metadata, NAME_FIELD);
    if (name.len && name.len <= NAME_MAX_BYTES)
        audit->resource->name = arena_strndup(audit->arena, (const char *)name.at, name.len);
}

static void cut_if_large(text_t *json, bool *is_cut) {
    *is_cut |= json->len > AUDIT_OBJECT_MAX_BYTES;
    if (*is_cut) text_done(json);
}

// Writes the body as one line of JSON, whatever form it came in.
static void write_body(arena_t *arena, const http_exchange_t *http, const kind_t *k, text_t *out) {
    media_type_t type;
    node_t *tree = NULL;
    nodes_t documents = {0};
    why_t why;
    const char *text = (const char *)http->body.at;
    size_t len = http->body.len;
    if (!media_of_body(http_request_header(http, "Content-Type"), &type)) type = MEDIA_YAML;
    if (type == MEDIA_PROTOBUF) {
        bytes_t packed = object_stored_packed(http->body);
        void *obj;
        if (packed.at && !msg_unpack(arena, k->type, packed, &obj, &why))
            json_write_object(k, obj, out);
        return;
    }
    if (!node_parse_json(arena, text, len, CODEC_NODES_MAX, &tree, &why))
        node_write_json(tree, out);
    else if (!node_parse_yaml(arena, text, len, CODEC_NODES_MAX, 1, &documents, &why) &&
             documents.len)
        node_write_json(documents.at[0], out);
}

void audit_set_body(audit_t *audit, const http_exchange_t *http, const translated_t *request) {
    if (request->message->descriptor == &api__create__descriptor)
        note_name(audit, ((const Api__Create *)request->message)->object);
    if (audit->level < AUDIT_REQUEST || !http->body.len || request->answer == ANSWER_PROXY) return;
    const char *name = audit->resource->subresource;
    const subresource_t *sub = *name ? kind_subresource(request->kind, name) : NULL;
    arena_t scratch = {0};
    write_body(&scratch, http, sub && sub->body ? sub->body : request->kind, &audit->request);
    arena_done(&scratch);
    cut_if_large(&audit->request, &audit->is_request_cut);
}

bool audit_wants_reply(const audit_t *audit) {
    return audit && audit->level >= AUDIT_RESPONSE && !audit->is_reply_cut;
}

void audit_set_reply(arena_t *scratch, audit_t *audit, const scheme_t *scheme,
                     const Api__Object *object) {
    const answer_form_t plain = {.scheme = scheme, .media = {MEDIA_JSON, SHAPE_OBJECT, false}};
    if (object) note_name(audit, object->raw);
    if (!audit_wants_reply(audit)) return;
    pieces_t json = {.own = audit->reply}; // nothing is shared without a cache
    if (answer_object(scratch, &plain, object, &json)) text_reset(&json.own);
    audit->reply = json.own;
}

void audit_set_status(audit_t *audit, const Meta__Status *status) {
    audit->status = msg_dup(audit->arena, &status->base);
}

// ---- events -------------------------------------------------------------------------------------
static void add_texts(text_t *out, const char *key, const char *const *texts, size_t len) {
    json_addf(out, ",'%s':[", key);
    for (size_t i = 0; i < len; i++) json_addf(out, ",'%s'", texts[i]);
    text_addc(out, ']');
}

// Impersonation names each value of a key by itself.
static void add_extra(text_t *out, const Api__Identity *user) {
    json_addf(out, ",'extra':{");
    for (size_t i = 0; i < user->n_extra; i++) {
        size_t first = 0;
        while (!streq(user->extra[first]->key, user->extra[i]->key)) first++;
        if (first < i) continue;
        json_addf(out, ",'%s':[", user->extra[i]->key);
        for (size_t k = i; k < user->n_extra; k++) {
            const Api__Extra *extra = user->extra[k];
            for (size_t v = 0; v < extra->n_values && streq(extra->key, user->extra[i]->key); v++)
                json_addf(out, ",'%s'", extra->values[v]);
        }
        text_addc(out, ']');
    }
    text_addc(out, '}');
}

static void add_user(text_t *out, const char *key, const Api__Identity *user) {
    json_addf(out, ",'%s':{", key);
    if (user) {
        add_filled(out, "username", user->user);
        add_filled(out, "uid", user->uid);
        if (user->n_groups) add_texts(out, "groups", user->groups, user->n_groups);
        if (user->n_extra) add_extra(out, user);
    }
    text_addc(out, '}');
}

static void add_request(text_t *out, const audit_t *audit) {
    json_addf(out, ",'auditID':'%s','requestURI':'%s','verb':'%s'", audit->id, audit->uri,
              audit->verb);
    add_user(out, "user", audit->user);
    if (audit->acted_as) add_user(out, "impersonatedUser", audit->acted_as);
    if (audit->source_ip) add_texts(out, "sourceIPs", &audit->source_ip, 1);
    add_filled(out, "userAgent", audit->user_agent);
    const Api__Resource *resource = audit->resource;
    if (resource) {
        json_addf(out, ",'objectRef':{'resource':'%s'", resource->plural);
        add_filled(out, "namespace", resource->namespace_);
        add_filled(out, "name", resource->name);
        add_filled(out, "apiGroup", resource->group);
        add_filled(out, "apiVersion", resource->version);
        add_filled(out, "subresource", resource->subresource);
        text_addc(out, '}');
    }
    add_time(out, "requestReceivedTimestamp", audit->received_us);
}

static void add_status(text_t *out, const Meta__Status *status, int code) {
    json_addf(out, ",'responseStatus':{'metadata':{}");
    if (status) {
        add_filled(out, "status", status->status);
        add_filled(out, "message", status->message);
        add_filled(out, "reason", status->reason);
    }
    json_addf(out, ",'code':%d}", code);
}

static void remove_managed_fields(const node_t *object) {
    node_t *metadata = node_get(object, "metadata");
    if (metadata && metadata->type == NODE_MAP) (void)node_remove(metadata, "managedFields");
}

// Adds an object or a list as the policy wants it written.
static void add_object(text_t *out, const audit_t *audit, const char *key, const text_t *json) {
    if (!json->len) return;
    arena_t scratch CLEANUP(arena_done) = {0};
    node_t *tree = NULL;
    json_addf(out, ",'%s':", key);
    if (!(audit->omitted & AUDIT_MANAGED_FIELDS) ||
        node_parse_json(&scratch, json->at, json->len, CODEC_NODES_MAX, &tree, NULL)) {
        text_addn(out, json->at, json->len - (json->at[json->len - 1] == '\n'));
        return;
    }
    const node_t *items = node_get(tree, "items");
    remove_managed_fields(tree);
    for (const node_t *n = items && items->type == NODE_LIST ? items->first : NULL; n; n = n->next)
        remove_managed_fields(n);
    node_write_json(tree, out);
}

static void add_annotations(text_t *out, const audit_t *audit) {
    bool is_cut = audit->is_request_cut || audit->is_reply_cut;
    const warnings_t *notes = &audit->annotations;
    if (!is_cut && !audit->decision && !notes->len) return;
    json_addf(out, ",'annotations':{");
    if (is_cut) json_addf(out, ",'audit.k8s.io/truncated':'true'");
    if (audit->decision)
        json_addf(out, ",'authorization.k8s.io/decision':'%s','authorization.k8s.io/reason':'%s'",
                  audit->decision, or_empty(audit->reason));
    for (size_t i = 0; i < notes->len; i++) {
        const char *note = notes->at[i];
        size_t len = strcspn(note, "="), first = 0;
        while (strncmp(notes->at[first], note, len + 1) != 0) first++;
        if (first == i && note[len] && !has_prefix(note, "authorization.k8s.io/"))
            json_addf(out, ",'%s':'%s'", arena_strndup(audit->arena, note, len), note + len + 1);
    }
    text_addc(out, '}');
}

void audit_write(actor_t *me, audit_t *audit, audit_stage_t stage, int code) {
    if (audit->level == AUDIT_NONE || (audit->omitted & 1U << stage)) return;
    audit->omitted |= 1U << stage;
    text_t out = TEXT_HEAP;
    json_addf(&out, "{'kind':'Event','apiVersion':'audit.k8s.io/v1','level':'%s','stage':'%s'",
              audit_level_names[audit->level], audit_stage_names[stage]);
    add_request(&out, audit);
    if (code) add_status(&out, audit->status, code);
    if (stage == AUDIT_COMPLETE) {
        cut_if_large(&audit->reply, &audit->is_reply_cut);
        add_object(&out, audit, "requestObject", &audit->request);
        add_object(&out, audit, "responseObject", &audit->reply);
    }
    add_time(&out, "stageTimestamp", clock_wall_us());
    if (stage != AUDIT_RECEIVED) add_annotations(&out, audit);
    text_addc(&out, '}');
    if (!line_log_add(audit->by->log, &out)) actor_count(me, "gateway_audit_dropped_total", 1);
    text_done(&out);
}
