#include "actors/gateway/audit/audit.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/clock.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/percent.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/typed_file.h"
#include <stdio.h>

enum { OBJECT_TEXT_MAX_BYTES = 1 << 20 };

// ---- the log ------------------------------------------------------------------------------------
static err_t read_policy(auditor_t *a, const char *path, why_t *why) {
    text_t text;
    err_t err = typed_file_read(&a->arena, path, &text, why);
    return err ? err : audit_policy_parse(&a->arena, path, text_str(&text), &a->policy, NULL, why);
}

err_t auditor_open(auditor_t *a, const char *policy, const line_log_options_t *log, why_t *why) {
    if (is_empty(policy)) return ERR_OK;
    err_t err = read_policy(a, policy, why);
    return err ? err : line_log_open(log, &a->log, why);
}

void auditor_close(auditor_t *a) {
    line_log_close(&a->log);
    arena_done(&a->arena);
}

static void add_filled(text_t *out, const char *key, const char *value) {
    if (!is_empty(value)) json_addf(out, ",'%s':'%s'", key, value);
}

static void add_time(text_t *out, const char *key) {
    char text[TIME_TEXT_MAX];
    int64_t now_us = clock_wall_us();
    rfc3339_print(now_us / 1000000, (int32_t)(now_us % 1000000 * 1000), 6, text);
    json_addf(out, ",'%s':'%s'", key, text);
}

static void add_parameter(void *arg, const char *name, const char *value) {
    text_t *out = arg;
    text_addc(out, strchr(text_str(out), '?') ? '&' : '?');
    percent_encode(out, name, strlen(name), "-_.~");
    text_addc(out, '=');
    percent_encode(out, or_empty(value), strlen(or_empty(value)), "-_.~");
}

static const char *uri_of(arena_t *arena, const http_exchange_t *x) {
    text_t out = {.arena = arena};
    percent_encode(&out, x->path, strlen(x->path), "-_.~/:@!$&'()*+,;=");
    http_each_query(x, add_parameter, &out);
    return text_str(&out);
}

// ---- one request --------------------------------------------------------------------------------
static void add_user(text_t *out, const char *key, const char *name, const char *uid,
                     const char *const *groups) {
    json_addf(out, ",'%s':{'username':'%s'", key, name);
    add_filled(out, "uid", uid);
    if (*groups) json_addf(out, ",'groups':[");
    for (const char *const *g = groups; *g; g++) json_addf(out, ",'%s'", *g);
    text_add(out, *groups ? "]}" : "}");
}

static const char *new_id(actor_t *me, arena_t *arena) {
    uint64_t a = rng_next(actor_rng(me)), b = rng_next(actor_rng(me));
    return arena_printf(arena, "%08x-%04x-4%03x-%04x-%012llx", (unsigned)(a >> 32),
                        (unsigned)(a >> 16 & 0xffff), (unsigned)(a & 0xfff),
                        (unsigned)(b >> 48 & 0x3fff) | 0x8000,
                        (unsigned long long)(b & 0xffffffffffff));
}

static void add_object_ref(text_t *out, const rest_route_t *r) {
    if (r->kind != ROUTE_OBJECTS) return;
    json_addf(out, ",'objectRef':{'resource':'%s'", r->plural);
    add_filled(out, "namespace", r->ns);
    add_filled(out, "name", r->name);
    add_filled(out, "apiGroup", r->group);
    add_filled(out, "apiVersion", r->version);
    add_filled(out, "subresource", r->sub);
    text_addc(out, '}');
}

void audit_begin(actor_t *me, const auditor_t *a, arena_t *arena, const audit_ask_t *ask,
                 audit_t *ret) {
    *ret = (audit_t){.request = TEXT_HEAP, .reply = TEXT_HEAP};
    if (!a->policy) return;
    const rest_route_t *r = ask->route;
    bool is_object = r->kind == ROUTE_OBJECTS;
    const subject_t *who = ask->who;
    const audit_subject_t subject = {.user = who->name,
                                     .groups = who->groups,
                                     .verb = ask->verb,
                                     .path = is_object ? "" : ask->http->path,
                                     .group = r->group,
                                     .resource = r->plural,
                                     .subresource = r->sub,
                                     .ns = r->ns,
                                     .name = r->name};
    ret->level = audit_policy_level(a->policy, &subject, &ret->omitted);
    if (ret->level == AUDIT_NONE) return;
    ret->by = a;
    text_t out = {.arena = arena};
    json_addf(&out, "'auditID':'%s','requestURI':'%s','verb':'%s'", new_id(me, arena),
              uri_of(arena, ask->http), ask->verb);
    add_user(&out, "user", who->name, who->uid, who->groups);
    if (ask->user->by)
        add_user(&out, "impersonatedUser", ask->user->name, ask->user->uid, ask->user->groups);
    const char *peer = http_peer(ask->http, arena);
    if (*peer) json_addf(&out, ",'sourceIPs':['%s']", peer);
    add_filled(&out, "userAgent", http_request_header(ask->http, "User-Agent"));
    add_object_ref(&out, r);
    add_time(&out, "requestReceivedTimestamp");
    ret->head = text_str(&out);
}

bool audit_wants(const audit_t *audit, audit_level_t level) {
    return audit->by && audit->level >= level;
}

// As one line of JSON, whatever form it came in.
void audit_body(arena_t *arena, audit_t *audit, const http_exchange_t *http, const kind_t *k) {
    media_type_t type;
    node_t *tree = NULL;
    nodes_t documents = {0};
    why_t why;
    const char *text = (const char *)http->body.at;
    size_t len = http->body.len;
    if (!audit_wants(audit, AUDIT_REQUEST) || !len) return;
    if (!media_of_body(http_request_header(http, "Content-Type"), &type)) type = MEDIA_YAML;
    if (type == MEDIA_PROTOBUF) {
        bytes_t packed = object_stored_packed(http->body);
        const ProtobufCMessage *obj = packed.at ? msg_unpack_own(arena, k->type, packed) : NULL;
        if (obj) json_write_object(k, obj, &audit->request);
        return;
    }
    if (!node_parse_json(arena, text, len, CODEC_NODES_MAX, &tree, &why))
        node_write_json(tree, &audit->request);
    else if (!node_parse_yaml(arena, text, len, CODEC_NODES_MAX, 1, &documents, &why) &&
             documents.len)
        node_write_json(documents.at[0], &audit->request);
}

static void add_object(text_t *out, const char *key, const text_t *json, bool *is_cut) {
    *is_cut |= json->len > OBJECT_TEXT_MAX_BYTES;
    if (!json->len || json->len > OBJECT_TEXT_MAX_BYTES) return;
    size_t len = json->len;
    while (len && (json->at[len - 1] == '\n' || json->at[len - 1] == ' ')) len--;
    json_addf(out, ",'%s':", key);
    text_addn(out, json->at, len);
}

static void remove_managed_fields(const node_t *object) {
    node_t *metadata = node_get(object, "metadata");
    if (metadata && metadata->type == NODE_MAP) (void)node_remove(metadata, "managedFields");
}

// Returns the object or list as the policy wants it written.
static text_t as_written(arena_t *arena, const audit_t *audit, const text_t *json) {
    text_t out = {.arena = arena};
    node_t *tree = NULL;
    if (!(audit->omitted & AUDIT_MANAGED_FIELDS) || !json->len ||
        json->len > OBJECT_TEXT_MAX_BYTES ||
        node_parse_json(arena, json->at, json->len, CODEC_NODES_MAX, &tree, NULL))
        return *json;
    const node_t *items = node_get(tree, "items");
    remove_managed_fields(tree);
    for (const node_t *n = items && items->type == NODE_LIST ? items->first : NULL; n; n = n->next)
        remove_managed_fields(n);
    node_write_json(tree, &out);
    return out;
}

void audit_event(actor_t *me, arena_t *arena, const audit_t *audit, audit_stage_t stage, int code) {
    if (!audit->by || (audit->omitted & 1u << stage)) return;
    bool is_cut = false;
    text_t out = TEXT_HEAP;
    json_addf(&out,
              "{'kind':'Event','apiVersion':'audit.k8s.io/v1','level':'%s',"
              "'stage':'%s',%s",
              audit_level_names[audit->level], audit_stage_names[stage], audit->head);
    if (code && stage != AUDIT_RECEIVED) {
        json_addf(&out, ",'responseStatus':{'metadata':{}");
        if (audit->status) {
            add_filled(&out, "status", audit->status->status);
            add_filled(&out, "message", audit->status->message);
            add_filled(&out, "reason", audit->status->reason);
        }
        json_addf(&out, ",'code':%d}", code);
    }
    if (stage == AUDIT_COMPLETE) {
        const text_t request = as_written(arena, audit, &audit->request);
        const text_t reply = as_written(arena, audit, &audit->reply);
        add_object(&out, "requestObject", &request, &is_cut);
        add_object(&out, "responseObject", &reply, &is_cut);
    }
    add_time(&out, "stageTimestamp");
    if (is_cut) json_addf(&out, ",'annotations':{'audit.k8s.io/truncated':'true'}");
    text_addc(&out, '}');
    if (!line_log_add(audit->by->log, &out)) actor_count(me, "gateway_audit_dropped_total", 1);
    text_done(&out);
}

void audit_done(audit_t *audit) {
    text_done(&audit->request);
    text_done(&audit->reply);
}
