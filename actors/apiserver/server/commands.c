#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/server/explain.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/percent.h"

enum {
    JSON_MAX_BYTES = 1 << 20, // as the audit log limits objects
    QUIET_MS = 500, // a gateway without a policy is asked again after it; it may have restarted
};

typedef struct {
    arena_t arena;
    Audit__Command command;
} open_command_t;

typedef struct {
    imap_t open; // id of a job -> open_command_t *
    int64_t quiet_until_ms;
} commands_t;

static commands_t *commands_of(actor_t *me) { return module_state(me, MODULE_COMMANDS); }

// ---- the same request over HTTPS ----------------------------------------------------------------
static const void *field_of(const ProtobufCMessage *body, const char *name) {
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(body->descriptor, name);
    return field ? *(const void *const *)((const char *)body + field->offset) : NULL;
}

static bool is_dry_run(const ProtobufCMessage *body) {
    const ProtobufCMessage *options = field_of(body, "options"); // set in a DeleteCollection
    if (options) body = options;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(body->descriptor, "dry_run");
    return field && *(const protobuf_c_boolean *)((const char *)body + field->offset);
}

static const char *verb_of(const ProtobufCMessage *body) {
    static const struct {
        const ProtobufCMessageDescriptor *type;
        const char *verb;
    } rows[] = {{&api__get__descriptor, "get"},
                {&api__list__descriptor, "list"},
                {&api__watch__descriptor, "watch"},
                {&api__create__descriptor, "create"},
                {&api__update__descriptor, "update"},
                {&api__patch__descriptor, "patch"},
                {&apply__manifest__descriptor, "patch"},
                {&api__delete__descriptor, "delete"},
                {&api__delete_collection__descriptor, "deletecollection"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].type == body->descriptor) return rows[i].verb;
    return NULL;
}

static void add_parameter(text_t *query, const char *name, const char *value) {
    if (is_empty(value)) return;
    text_addf(query, "%c%s=", query->len ? '&' : '?', name);
    percent_encode(query, value, strlen(value), "-_.~");
}

static void describe_stream(const ProtobufCMessage *body, Audit__Explain *request, text_t *query) {
    const Api__PodExec *exec =
        body->descriptor == &api__pod_exec__descriptor ? (const Api__PodExec *)body : NULL;
    Api__Resource *resource = MSG_NEW(query->arena, Api__Resource, api__resource__descriptor);
    request->resource = resource;
    request->verb = !exec ? "get" : *exec->proxy_verb ? exec->proxy_verb : "create";
    resource->version = "v1";
    resource->plural = exec && *exec->node ? "nodes" : exec && *exec->service ? "services" : "pods";
    resource->namespace_ = field_of(body, "namespace");
    resource->name = exec && *exec->node      ? exec->node
                     : exec && *exec->service ? exec->service
                                              : field_of(body, "pod");
    resource->subresource = !exec               ? "log"
                            : *exec->proxy_verb ? "proxy"
                            : exec->port        ? "portforward"
                            : exec->attach      ? "attach"
                                                : "exec";
    for (size_t i = 0; exec && i < exec->n_command; i++)
        add_parameter(query, "command", exec->command[i]);
    add_parameter(query, "container", field_of(body, "container"));
}

// A message that has no counterpart gets the path /troupe/TYPE.
static void describe(const ProtobufCMessage *body, Audit__Explain *request, text_t *query) {
    const ProtobufCMessageDescriptor *type = body->descriptor;
    request->as = (Api__Identity *)field_of(body, "as");
    if (type == &api__pod_logs__descriptor || type == &api__pod_exec__descriptor) {
        describe_stream(body, request, query);
    } else if (verb_of(body) && field_of(body, "resource")) {
        request->verb = verb_of(body);
        request->resource = (Api__Resource *)field_of(body, "resource");
        request->field_selector = or_empty(field_of(body, "field_selector"));
        add_parameter(query, "dryRun", is_dry_run(body) ? "All" : "");
        add_parameter(query, "fieldSelector", request->field_selector);
        add_parameter(query, "labelSelector", field_of(body, "label_selector"));
        add_parameter(query, "watch", type == &api__watch__descriptor ? "true" : "");
    } else {
        bool changes =
            kind_has_word("Inject MoveActor ClearFaults Record Step UpgradeStep EraseDeleted",
                          type->short_name);
        request->verb = changes ? "post" : "get";
        request->path = type == &api__version_request__descriptor ? "/version"
                        : type == &api__list_kinds__descriptor
                            ? "/apis"
                            : arena_printf(query->arena, "/troupe/%s", type->short_name);
    }
}

static const char *path_of(arena_t *arena, const Api__Resource *r) {
    const char *const parts[] = {*r->group ? "apis" : "api",
                                 r->group,
                                 r->version,
                                 *r->namespace_ ? "namespaces" : "",
                                 r->namespace_,
                                 r->plural,
                                 r->name,
                                 r->subresource};
    text_t path = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(parts); i++) {
        if (*parts[i]) text_addc(&path, '/');
        percent_encode(&path, parts[i], strlen(parts[i]), "-_.~:@");
    }
    return text_str(&path);
}

// ---- objects ------------------------------------------------------------------------------------
// Returns a copy in the command's arena, or "" if the text is too large.
static const char *keep_json(open_command_t *c, text_t *json, protobuf_c_boolean *ret_is_cut) {
    *ret_is_cut = json->len > JSON_MAX_BYTES;
    const char *kept = *ret_is_cut ? "" : arena_strdup(&c->arena, text_str(json));
    text_done(json);
    return kept;
}

static void write_object(actor_t *me, open_command_t *c, const kind_t *k,
                         ProtobufCBinaryData packed, text_t *out) {
    void *obj;
    why_t why;
    if (!k || msg_unpack(actor_arena(me), k->type, (bytes_t){packed.data, packed.len}, &obj, &why))
        return;
    json_write_object(k, obj, out);
    if (streq(c->command.request->verb, "create") && !*c->command.request->resource->name)
        c->command.created_name = arena_strdup(&c->arena, or_empty(object_meta_read(obj)->name));
}

static void write_patch(actor_t *me, ProtobufCBinaryData json, text_t *out) {
    node_t *tree;
    if (json.len && !node_parse_json(actor_arena(me), (const char *)json.data, json.len,
                                     CODEC_NODES_MAX, &tree, NULL))
        node_write_json(tree, out);
}

static void write_request(actor_t *me, open_command_t *c, const ProtobufCMessage *body,
                          text_t *out) {
    const server_t *s = actor_state(me);
    const Api__Resource *r = c->command.request->resource;
    const kind_t *k = r ? scheme_by_plural(s->scheme, r->group, r->version, r->plural) : NULL;
    const subresource_t *sub = k && *r->subresource ? kind_subresource(k, r->subresource) : NULL;
    if (sub && sub->body) k = sub->body;
    if (body->descriptor == &api__create__descriptor)
        write_object(me, c, k, ((const Api__Create *)body)->object, out);
    else if (body->descriptor == &api__update__descriptor)
        write_object(me, c, k, ((const Api__Update *)body)->object, out);
    else if (body->descriptor == &api__patch__descriptor)
        write_patch(me, ((const Api__Patch *)body)->patch, out);
    else if (body->descriptor == &apply__manifest__descriptor)
        write_patch(me, ((const Apply__Manifest *)body)->json, out);
}

// ---- commands -----------------------------------------------------------------------------------
static bool is_wanted(actor_t *me, const message_t *msg) {
    const char *from = msg->from;
    bool is_command = has_prefix(from, "cli/") || streq(from, "cli");
    return is_command && actor_now_ms(me) >= commands_of(me)->quiet_until_ms &&
           actor_is_known(me, "gateway");
}

static open_command_t *command_new(actor_t *me, const message_t *msg,
                                   const ProtobufCMessage *body) {
    const server_t *s = actor_state(me);
    arena_t *round = actor_arena(me);
    Audit__Explain request = AUDIT__EXPLAIN__INIT;
    Audit__Decision decision = AUDIT__DECISION__INIT;
    text_t query = {.arena = round}, json = TEXT_HEAP;
    describe(body, &request, &query);
    (void)explain_request(round, &s->rights, msg->from, msg->principal, &request, &decision);
    open_command_t *c = NEW(open_command_t);
    c->command = (Audit__Command)AUDIT__COMMAND__INIT;
    c->command.request = msg_dup(&c->arena, &request.base);
    c->command.decision = msg_dup(&c->arena, &decision.base);
    c->command.received_wall_ms = actor_wall_ms(me);
    c->command.uri =
        arena_printf(&c->arena, "%s%s",
                     request.resource ? path_of(round, request.resource) : request.path,
                     text_str(&query));
    write_request(me, c, body, &json);
    c->command.request_json = keep_json(c, &json, &c->command.request_cut);
    return c;
}

static void command_destroy(open_command_t *c) {
    arena_done(&c->arena);
    free(c);
}

// Takes the command. The gateway of this master is preferred.
static void report(actor_t *me, open_command_t *c, const Meta__Status *refusal) {
    if (refusal) {
        bytes_t status = msg_pack(actor_arena(me), &refusal->base);
        c->command.status = (ProtobufCBinaryData){status.len, (uint8_t *)status.at};
        c->command.code = refusal->code;
    }
    const char *gateway = arena_printf(actor_arena(me), "gateway/%s", actor_name(me));
    if (!actor_is_known(me, gateway)) gateway = "gateway";
    actor_ask(me, gateway, &c->command.base, ASK_TIMEOUT_DEFAULT_MS,
              module_tag(MODULE_COMMANDS, 0));
    command_destroy(c);
}

void commands_note(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                   const Meta__Status *refusal) {
    if (is_wanted(me, msg)) report(me, command_new(me, msg, body), refusal);
}

void commands_begin(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                    const job_t *job) {
    if (!is_wanted(me, msg)) return;
    open_command_t *c = command_new(me, msg, body);
    c->command.code = body->descriptor == &api__create__descriptor ? 201 : 200;
    imap_put(&commands_of(me)->open, job->id, c);
}

void commands_reply(actor_t *me, const job_t *job, const kind_t *k, const Api__Reply *reply) {
    open_command_t *c = imap_get(&commands_of(me)->open, job->id);
    if (!c) return;
    text_t json = TEXT_HEAP;
    if (reply->outcome == API__OUTCOME__CREATED) c->command.code = 201;
    write_object(me, c, k, reply->object->raw, &json);
    c->command.reply_json = keep_json(c, &json, &c->command.reply_cut);
}

void commands_end(actor_t *me, const job_t *job, const Meta__Status *refusal) {
    open_command_t *c = imap_remove(&commands_of(me)->open, job->id);
    if (c) report(me, c, refusal);
}

// ---- the module ---------------------------------------------------------------------------------
static void on_logged(actor_t *me, const message_t *msg, const void *body) {
    if (!((const Audit__Logged *)body)->has_policy)
        commands_of(me)->quiet_until_ms = actor_now_ms(me) + QUIET_MS;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    actor_count(me, "apiserver_unaudited_commands_total", 1);
}

static void stop(actor_t *me) {
    size_t at = 0;
    void *value;
    while (imap_next(&commands_of(me)->open, &at, NULL, &value)) command_destroy(value);
    imap_done(&commands_of(me)->open);
}

const module_t commands_module = {.state_size = sizeof(commands_t),
                                  .stop = stop,
                                  .on_failure = on_failure,
                                  .replies = {{&audit__logged__descriptor, on_logged}}};
