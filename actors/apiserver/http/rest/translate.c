#include "actors/apiserver/http/rest/translate.h"
#include "actors/apiserver/http/rest/apply.h"
#include "actors/apiserver/http/rest/body.h"
#include "actors/apiserver/http/rest/options.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/utf8.h"
#include "troupe/apply.pb-c.h"

static const char *query(const rest_call_t *call, const char *name) {
    return or_empty(call->query(call->arg, name));
}

// Anything but "0" and "false" is true, also an empty value. Python sends "False".
static bool query_bool(const rest_call_t *call, const char *name) {
    const char *text = call->query(call->arg, name);
    return text && strcasecmp(text, "false") != 0 && !streq(text, "0");
}

// Kubernetes answers a revision that is no number with 500.
static Meta__Status *query_revision(arena_t *arena, const rest_call_t *call,
                                    int64_t *ret_revision) {
    const char *text = query(call, "resourceVersion");
    if (!*text) return NULL;
    char *end;
    *ret_revision = strtoll(text, &end, 10);
    if (!*end && *text >= '0' && *text <= '9') return NULL;
    return status_new(arena, 500, "",
                      arena_printf(arena,
                                   "resourceVersion: Invalid value: \"%s\": strconv.ParseUint: "
                                   "parsing \"%s\": invalid syntax",
                                   text, text));
}

// ---- refusals -----------------------------------------------------------------------------------
Meta__Status *translate_refusal(arena_t *arena, int code, const char *reason, const char *message) {
    Meta__Status *status = status_new(arena, code, reason, message);
    status->details = MSG_NEW(arena, Meta__StatusDetails, meta__status_details__descriptor);
    return status;
}

const char *translate_package(arena_t *arena, const kind_t *k) {
    return *k->group ? arena_strndup(arena, k->group, strcspn(k->group, ".")) : "core";
}

Meta__Status *translate_not_found(arena_t *arena) {
    return translate_refusal(arena, 404, "NotFound",
                             "the server could not find the requested resource");
}
Meta__Status *translate_not_allowed(arena_t *arena) {
    return translate_refusal(arena, 405, "MethodNotAllowed",
                             "the server does not allow this method on the requested resource");
}

// ---- the resource -------------------------------------------------------------------------------
Api__Resource *translate_resource(arena_t *arena, const rest_route_t *route) {
    Api__Resource *r = MSG_NEW(arena, Api__Resource, api__resource__descriptor);
    r->group = route->group;
    r->version = route->version;
    r->plural = route->plural;
    r->namespace_ = route->ns;
    r->name = route->name;
    r->subresource = route->sub;
    return r;
}

const char *translate_verb(const rest_route_t *route, const rest_call_t *call) {
    bool has_name = *route->name;
    bool only_asks = streq(call->method, "HEAD") || streq(call->method, "OPTIONS");
    if (streq(route->sub, "proxy") && only_asks) return "get";
    if (streq(call->method, "GET")) {
        if (route->is_watch || (query_bool(call, "watch") && !has_name)) return "watch";
        return has_name ? "get" : "list";
    }
    if (streq(call->method, "POST")) return has_name && !*route->sub ? "" : "create";
    if (streq(call->method, "PUT")) return has_name ? "update" : "";
    if (streq(call->method, "PATCH")) return has_name ? "patch" : "";
    if (streq(call->method, "DELETE")) return has_name ? "delete" : "deletecollection";
    return "";
}

static ProtobufCBinaryData packed(arena_t *arena, const ProtobufCMessage *obj) {
    bytes_t bytes = msg_pack(arena, obj);
    return (ProtobufCBinaryData){bytes.len, (uint8_t *)bytes.at};
}

static Api__SentOptions *sent_options(arena_t *arena, const rest_call_t *call, bool has_object) {
    Api__SentOptions *sent = MSG_NEW(arena, Api__SentOptions, api__sent_options__descriptor);
    sent->is_audited = call->is_audited;
    if (!has_object) return sent;
    sent->field_manager = apply_named_manager(arena, call);
    sent->field_validation = query(call, "fieldValidation");
    return sent;
}

// ---- one function a verb ------------------------------------------------------------------------
static Meta__Status *make_get(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                              translated_t *out) {
    Api__Get *get = MSG_NEW(arena, Api__Get, api__get__descriptor);
    get->resource = translate_resource(arena, route);
    out->message = &get->base;
    out->answer = ANSWER_OBJECT;
    if (query_bool(call, "export"))
        return status_bad_request(
            arena, "the export parameter, deprecated since v1.14, is no longer supported");
    return query_revision(arena, call, &get->min_revision);
}

// A limit beside a revision, without a word about the match: of any revision the list comes whole,
// of another one as it was at that very revision.
static void follow_old_rules(Api__List *list) {
    if (streq(list->resource_version, "0"))
        list->limit = 0;
    else
        list->resource_version_match = "Exact";
}

static Meta__Status *make_list(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                               translated_t *out) {
    Api__List *list = MSG_NEW(arena, Api__List, api__list__descriptor);
    list->resource = translate_resource(arena, route);
    list->label_selector = query(call, "labelSelector");
    list->field_selector = query(call, "fieldSelector");
    list->continue_ = query(call, "continue");
    list->resource_version = query(call, "resourceVersion");
    list->resource_version_match = query(call, "resourceVersionMatch");
    out->message = &list->base;
    out->answer = ANSWER_LIST;
    bool given;
    Meta__Status *status = options_check_list(arena, call);
    if (!status) status = options_int(arena, call, "limit", &list->limit, &given);
    bool is_page = list->limit > 0 && *list->resource_version && !*list->resource_version_match;
    if (is_page && !*list->continue_) follow_old_rules(list);
    return status;
}

static Meta__Status *make_watch(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                translated_t *out) {
    Api__Watch *watch = MSG_NEW(arena, Api__Watch, api__watch__descriptor);
    watch->resource = translate_resource(arena, route);
    watch->label_selector = query(call, "labelSelector");
    watch->field_selector = query(call, "fieldSelector");
    bool given;
    Meta__Status *status = options_check_watch(arena, call);
    if (!status) status = query_revision(arena, call, &watch->from_revision);
    if (!status) status = options_int(arena, call, "timeoutSeconds", &out->timeout_s, &given);
    out->wants_bookmarks = query_bool(call, "allowWatchBookmarks");
    out->wants_initial_events = query_bool(call, "sendInitialEvents");
    if (out->wants_initial_events) watch->from_revision = 0;
    out->from_revision = watch->from_revision;
    out->skips_initial_events =
        *query(call, "sendInitialEvents") && !out->wants_initial_events && !watch->from_revision;
    watch->bookmarks = out->wants_bookmarks || out->skips_initial_events;
    out->message = &watch->base;
    out->answer = ANSWER_WATCH;
    return status;
}

static Meta__Status *make_log(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                              translated_t *out) {
    Api__PodLogs *logs = MSG_NEW(arena, Api__PodLogs, api__pod_logs__descriptor);
    logs->namespace_ = route->ns;
    logs->pod = route->name;
    logs->container = query(call, "container");
    logs->follow = query_bool(call, "follow");
    logs->previous = query_bool(call, "previous");
    logs->timestamps = query_bool(call, "timestamps");
    out->message = &logs->base;
    out->answer = ANSWER_LOG;
    return options_read_log(arena, call, logs);
}

static Meta__Status *make_exec(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                               translated_t *out) {
    enum { WORDS_MAX = 4096 };
    Api__PodExec *exec = MSG_NEW(arena, Api__PodExec, api__pod_exec__descriptor);
    exec->namespace_ = route->ns;
    exec->pod = route->name;
    exec->container = query(call, "container");
    exec->stdin = query_bool(call, "stdin");
    exec->tty = query_bool(call, "tty");
    // A request that names neither gets both.
    out->names_output = call->query(call->arg, "stdout") || call->query(call->arg, "stderr");
    out->drops_stdout = out->names_output && !query_bool(call, "stdout");
    out->drops_stderr = out->names_output && !query_bool(call, "stderr");
    if (out->names_output) {
        exec->query_outputs = MSG_NEW(arena, Api__QueryOutputs, api__query_outputs__descriptor);
        exec->query_outputs->wants_stdout = !out->drops_stdout;
        exec->query_outputs->wants_stderr = !out->drops_stderr;
    }
    exec->attach = streq(route->sub, "attach");
    const char **words = ARENA_ARRAY(arena, const char *, WORDS_MAX);
    exec->n_command = call->query_all(call->arg, "command", words, WORDS_MAX);
    exec->command = words;
    out->message = &exec->base;
    out->answer = ANSWER_REMOTE;
    if (exec->n_command > WORDS_MAX)
        return status_bad_request(arena, "the command has too many arguments");
    if (!exec->n_command && !exec->attach)
        return status_bad_request(arena, "you must specify at least 1 command for the container");
    return NULL;
}

// With SPDY the client names the ports only when it connects to them.
static Meta__Status *make_forward(arena_t *arena, const rest_route_t *route,
                                  const rest_call_t *call, translated_t *out) {
    Api__PodExec *forward = MSG_NEW(arena, Api__PodExec, api__pod_exec__descriptor);
    forward->namespace_ = route->ns;
    forward->pod = route->name;
    out->message = &forward->base;
    out->answer = ANSWER_FORWARD;
    return options_read_ports(arena, call, &forward->query_ports);
}

// The name is that of a pod or a service, perhaps between a scheme and a port: "https:web:443".
static Meta__Status *make_proxy(arena_t *arena, const rest_route_t *route, translated_t *out) {
    Api__PodExec *proxy = MSG_NEW(arena, Api__PodExec, api__pod_exec__descriptor);
    char *name = arena_strdup(arena, route->name), *port = strchr(name, ':');
    char *second = port ? strchr(port + 1, ':') : NULL;
    if (second) {
        out->has_tls = has_prefix(name, "https:");
        name = port + 1;
        port = second;
    }
    if (port) *port++ = 0;
    proxy->namespace_ = route->ns;
    proxy->proxy_verb = out->verb;
    if (streq(route->plural, "nodes")) { // the kubelet's port and TLS do not matter: it has none
        proxy->node = name;
        out->has_tls = false;
    } else if (streq(route->plural, "services")) {
        proxy->service = name;
        proxy->service_port = or_empty(port);
    } else {
        proxy->pod = name;
        proxy->port = (uint32_t)strtoul(or_empty(port), NULL, 10);
    }
    out->message = &proxy->base;
    out->answer = ANSWER_PROXY;
    return *name ? NULL
                 : status_bad_request(arena, "the name of a node, a pod or a service is missing");
}

static Meta__Status *make_create(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                 const kind_t *body, translated_t *out) {
    Api__Create *create = MSG_NEW(arena, Api__Create, api__create__descriptor);
    ProtobufCMessage *obj = NULL;
    Meta__Status *status = body_read(arena, body, call, &obj, out);
    if (status) return status;
    assert(obj); // it was read
    create->resource = translate_resource(arena, route);
    create->object = packed(arena, obj);
    create->dry_run = *query(call, "dryRun") != 0;
    create->field_manager = apply_manager(arena, call);
    create->sent = sent_options(arena, call, true);
    out->message = &create->base;
    const Authentication__TokenReview *review = body == &tokenreview_kind ? (void *)obj : NULL;
    if (review && review->spec && !is_empty(review->spec->token))
        out->reviewed_token = review->spec->token;
    bool is_told = body != &binding_kind && body != &eviction_kind;
    out->answer = is_told ? ANSWER_CREATED : ANSWER_DONE;
    return NULL;
}

static Meta__Status *make_update(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                 const kind_t *body, translated_t *out) {
    Api__Update *update = MSG_NEW(arena, Api__Update, api__update__descriptor);
    ProtobufCMessage *obj = NULL;
    Meta__Status *status = body_read(arena, body, call, &obj, out);
    if (status) return status;
    const char *name = or_empty(object_meta_read(obj)->name);
    if (*name && !streq(name, route->name))
        return status_bad_request(
            arena, arena_printf(arena,
                                "the name of the object (%s) does not match the name on the URL "
                                "(%s)",
                                name, route->name));
    object_meta(arena, obj)->name = (char *)route->name;
    update->resource = translate_resource(arena, route);
    update->object = packed(arena, obj);
    update->dry_run = *query(call, "dryRun") != 0;
    update->field_manager = apply_manager(arena, call);
    update->sent = sent_options(arena, call, true);
    out->message = &update->base;
    out->answer = ANSWER_OBJECT;
    return NULL;
}

// The manager must be named: the API server refuses an apply without one.
static Meta__Status *make_apply(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                translated_t *out) {
    Apply__Manifest *apply = MSG_NEW(arena, Apply__Manifest, apply__manifest__descriptor);
    apply->resource = translate_resource(arena, route);
    apply->field_manager = apply_named_manager(arena, call);
    apply->sent = sent_options(arena, call, true);
    apply->force = query_bool(call, "force");
    apply->dry_run = *query(call, "dryRun") != 0;
    out->message = &apply->base;
    out->answer = ANSWER_OBJECT;
    return apply_read(arena, call, &apply->json, out);
}

static Meta__Status *make_patch(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                const kind_t *body, translated_t *out) {
    if (apply_is_asked(call)) return make_apply(arena, route, call, out);
    static const struct {
        const char *content_type;
        Api__Patch__Type type;
    } types[] = {{"application/json-patch+json", API__PATCH__TYPE__JSON},
                 {"application/merge-patch+json", API__PATCH__TYPE__MERGE},
                 {"application/strategic-merge-patch+json", API__PATCH__TYPE__STRATEGIC}};
    const char *content_type = or_empty(call->content_type);
    size_t len = strcspn(content_type, "; "), i = 0;
    while (i < LENGTH_OF(types) && !(strlen(types[i].content_type) == len &&
                                     strncmp(types[i].content_type, content_type, len) == 0))
        i++;
    if (kind_is_custom(out->kind) &&
        types[i % LENGTH_OF(types)].type == API__PATCH__TYPE__STRATEGIC)
        return status_new(arena, 415, "UnsupportedMediaType",
                          "the body of the request was in an unknown format - accepted media types "
                          "include: application/json-patch+json, application/merge-patch+json, "
                          "application/apply-patch+yaml");
    if (i == LENGTH_OF(types))
        return translate_refusal(arena, 415, "UnsupportedMediaType", "415: Unsupported Media Type");
    Api__Patch *patch = MSG_NEW(arena, Api__Patch, api__patch__descriptor);
    patch->resource = translate_resource(arena, route);
    patch->type = types[i].type;
    patch->patch = (ProtobufCBinaryData){call->body.len, (uint8_t *)call->body.at};
    patch->dry_run = *query(call, "dryRun") != 0;
    patch->field_manager = apply_manager(arena, call);
    patch->sent = sent_options(arena, call, true);
    out->message = &patch->base;
    out->answer = ANSWER_OBJECT;
    return apply_check_patch(arena, body, call, out);
}

// ---- deletions ----------------------------------------------------------------------------------
// Generated clients send null for options that are not set.
static err_t parse_delete_options(arena_t *arena, bytes_t body, bool is_yaml, void **ret_options,
                                  why_t *why) {
    const char *text = (const char *)body.at;
    nodes_t documents = {0};
    node_t *root = NULL;
    err_t err = is_yaml
                    ? node_parse_yaml(arena, text, body.len, CODEC_NODES_MAX, 1, &documents, why)
                    : node_parse_json(arena, text, body.len, CODEC_NODES_MAX, &root, why);
    if (documents.len) root = documents.at[0];
    if (err || !root || root->type == NODE_NULL) return err;
    const char *kind = node_get_str(root, "kind");
    if (!is_empty(kind) && !streq(kind, "DeleteOptions"))
        return why_set(why, ERR_INVALID, "decoded object cannot be converted to DeleteOptions");
    read_errors_t errors = {0};
    *ret_options = json_read_node(arena, &meta__delete_options__descriptor, root, false, &errors);
    if (!*ret_options) return why_set(why, ERR_TOO_LARGE, "needs too much memory");
    return errors.len ? read_errors_why(&errors, why) : ERR_OK;
}

static Meta__Status *read_delete_options(arena_t *arena, const rest_call_t *call,
                                         Meta__DeleteOptions **ret_options) {
    const ProtobufCMessageDescriptor *type = &meta__delete_options__descriptor;
    void *options = msg_new(arena, type);
    why_t why = {0};
    err_t err = ERR_OK;
    media_type_t media;
    if (!media_of_body(call->content_type, &media)) media = MEDIA_JSON;
    if (call->body.len && media == MEDIA_PROTOBUF)
        err = msg_unpack(arena, type, object_stored_packed(call->body), &options, &why);
    else if (call->body.len)
        err = parse_delete_options(arena, call->body, media == MEDIA_YAML, &options, &why);
    *ret_options = options;
    return err ? status_bad_request(arena, arena_strdup(arena, why.text)) : NULL;
}

static void warn_of_delete_options(const rest_call_t *call, const Meta__DeleteOptions *body,
                                   translated_t *out) {
    const Meta__Preconditions *only = body->preconditions;
    const struct {
        const char *name, *text;
        bool is_in_body;
    } rows[] = {{"gracePeriodSeconds", NULL, body->has_graceperiodseconds},
                {"orphanDependents", NULL, body->has_orphandependents},
                {"dryRun", body->n_dryrun ? body->dryrun[0] : NULL},
                {"propagationPolicy", body->propagationpolicy},
                {"uid", only ? only->uid : NULL}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *name = rows[i].name, *in_query = call->query(call->arg, name);
        if (call->body.len && in_query && !rows[i].text && !rows[i].is_in_body)
            warnings_add(&out->warnings,
                         "Kubernetes ignores %s in the query of a deletion that has a body", name);
    }
}

// Options may stand in the body or in the query.
static Meta__Status *delete_of(arena_t *arena, const rest_call_t *call, Api__Delete *out,
                               translated_t *translated) {
    Meta__DeleteOptions *options;
    Meta__Status *status = read_delete_options(arena, call, &options);
    if (!status) status = options_check_delete(arena, options, call);
    if (status) return status;
    warn_of_delete_options(call, options, translated);
    status = options_int(arena, call, "gracePeriodSeconds", &out->grace_seconds,
                         (bool *)&out->has_grace);
    if (status) return status;
    if (options->has_graceperiodseconds) {
        out->has_grace = true;
        out->grace_seconds = options->graceperiodseconds;
    }
    const char *propagation = or_empty(options->propagationpolicy);
    if (!*propagation) propagation = query(call, "propagationPolicy");
    bool orphans = options->orphandependents || query_bool(call, "orphanDependents");
    bool is_given = options->has_orphandependents || call->query(call->arg, "orphanDependents");
    out->sent = sent_options(arena, call, false);
    out->sent->has_orphan_dependents = is_given && !*propagation;
    translated->may_be_pending = out->sent->has_orphan_dependents && !orphans;
    if (!*propagation) propagation = orphans ? "Orphan" : is_given ? "Background" : "";
    out->propagation = propagation;
    if (options->preconditions) {
        out->uid = or_empty(options->preconditions->uid);
        out->resource_version = or_empty(options->preconditions->resourceversion);
    }
    const Meta__Preconditions *only = options->preconditions;
    out->has_uid = only ? only->uid != nullptr : call->query(call->arg, "uid") != nullptr;
    out->has_resource_version = only && only->resourceversion;
    out->dry_run = options->n_dryrun || *query(call, "dryRun");
    return NULL;
}

// Jobs keep their pods when nothing is said about them, which few clients expect.
static void warn_of_orphans(const Api__Delete *options, translated_t *out) {
    if (*options->propagation || out->kind != &job_kind) return;
    warnings_add(&out->warnings, "%s",
                 "child pods are preserved by default when jobs are deleted; set "
                 "propagationPolicy=Background to remove them or set propagationPolicy=Orphan to "
                 "suppress this warning");
}

static Meta__Status *make_delete(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                 translated_t *out) {
    Api__Delete *delete_ = MSG_NEW(arena, Api__Delete, api__delete__descriptor);
    delete_->resource = translate_resource(arena, route);
    out->message = &delete_->base;
    out->answer = ANSWER_DELETED;
    delete_->uid = query(call, "uid");
    delete_->resource_version = query(call, "resourceVersion");
    Meta__Status *status = delete_of(arena, call, delete_, out);
    if (!status) warn_of_orphans(delete_, out);
    return status;
}

// The revision travels as a continue token without a key.
static Meta__Status *set_exact(arena_t *arena, const rest_call_t *call,
                               Api__DeleteCollection *sweep) {
    int64_t revision = 0;
    Meta__Status *status = query_revision(arena, call, &revision);
    field_errors_t errors = {.arena = arena};
    if (!revision || *sweep->continue_)
        field_forbidden(&errors, "resourceVersionMatch",
                        "Exact needs a resourceVersion above 0, and no continue");
    sweep->continue_ = arena_printf(arena, "%lld:", (long long)revision);
    return status || !errors.len ? status
                                 : status_invalid(arena, "meta.k8s.io", "ListOptions", "", &errors);
}

static Meta__Status *make_sweep(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                                translated_t *out) {
    Api__DeleteCollection *sweep =
        MSG_NEW(arena, Api__DeleteCollection, api__delete_collection__descriptor);
    sweep->resource = translate_resource(arena, route);
    sweep->label_selector = query(call, "labelSelector");
    sweep->field_selector = query(call, "fieldSelector");
    sweep->continue_ = query(call, "continue");
    sweep->options = MSG_NEW(arena, Api__Delete, api__delete__descriptor);
    sweep->options->uid = query(call, "uid");
    out->message = &sweep->base;
    out->answer = ANSWER_SWEPT;
    bool given;
    Meta__Status *status = options_int(arena, call, "limit", &sweep->limit, &given);
    if (!status && streq(query(call, "resourceVersionMatch"), "Exact"))
        status = set_exact(arena, call, sweep);
    if (!status) status = delete_of(arena, call, sweep->options, out);
    if (!status) warn_of_orphans(sweep->options, out);
    return status;
}

// ---- options of writes --------------------------------------------------------------------------
static Meta__Status *check_options(arena_t *arena, const char *verb, const subresource_t *sub,
                                   const rest_call_t *call) {
    static const struct {
        const char *verb, *name;
    } rows[] = {{"create", "CreateOptions"},
                {"update", "UpdateOptions"},
                {"patch", "PatchOptions"}};
    if (sub && sub->is_stream && !streq(sub->name, "log") && call->query(call->arg, "dryRun"))
        return status_bad_request(arena, "dryRun is not supported");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        if (!streq(verb, rows[i].verb) || (sub && sub->is_stream)) continue;
        return options_check_write(arena, rows[i].name, call);
    }
    return NULL;
}

// ---- all of it ----------------------------------------------------------------------------------
bool translate_reads_body(const rest_route_t *route, const char *verb) {
    return !kind_has_word("get list watch", verb) &&
           !kind_has_word("log exec attach portforward proxy", route->sub);
}

// Go reads a byte of JSON that is not UTF-8 as U+FFFD.
static const rest_call_t *with_valid_json(arena_t *arena, const rest_call_t *call) {
    const char *text = (const char *)call->body.at;
    bool is_json = is_empty(call->content_type) || strstr(call->content_type, "json");
    if (!call->body.len || !is_json || utf8_is_valid(text, call->body.len) ||
        memchr(text, 0, call->body.len))
        return call;
    text_t mended = {.arena = arena};
    utf8_add_mended(&mended, text, call->body.len);
    rest_call_t *copy = arena_dup(arena, call, sizeof *call);
    copy->body = (bytes_t){(const uint8_t *)mended.at, mended.len};
    return copy;
}

Meta__Status *translate(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                        translated_t *out) {
    *out = (translated_t){.warnings = {.arena = arena}};
    const scheme_t *scheme = call->scheme ? call->scheme : &scheme_compiled;
    const kind_t *k = scheme_by_plural(scheme, route->group, route->version, route->plural);
    if (!k || (!k->namespaced && *route->ns)) return translate_not_found(arena);
    const subresource_t *sub = *route->sub ? kind_subresource(k, route->sub) : NULL;
    if (*route->sub && !sub && kind_is_custom(k)) {
        if (k->deprecated) warnings_add(&out->warnings, "%s", k->deprecated);
        return status_not_found(arena, k->group, k->plural, route->name);
    }
    if (*route->sub && !sub) return translate_not_found(arena);
    const char *verb = translate_verb(route, call);
    bool spans_namespaces = k->namespaced && !*route->ns;
    bool only_creates = streq(k->verbs, "create"); // such a kind has no other paths
    if (only_creates && (spans_namespaces || *route->name)) return translate_not_found(arena);
    if (spans_namespaces && *route->name) return translate_not_found(arena);
    // Objects of all namespaces can be read, but neither made nor deleted, in one request.
    if (spans_namespaces && !streq(verb, "list") && !streq(verb, "watch"))
        return translate_not_allowed(arena);
    if (!*verb || !kind_has_word(sub ? sub->verbs : k->verbs, verb))
        return translate_not_allowed(arena);
    out->kind = k;
    out->verb = verb;
    if (k->deprecated) warnings_add(&out->warnings, "%s", k->deprecated);
    Meta__Status *status = check_options(arena, verb, sub, call);
    if (status) return status;
    const kind_t *body = sub && sub->body ? sub->body : k;
    if (translate_reads_body(route, verb)) call = with_valid_json(arena, call);
    if (streq(route->sub, "log")) return make_log(arena, route, call, out);
    if (streq(route->sub, "exec") || streq(route->sub, "attach"))
        return make_exec(arena, route, call, out);
    if (streq(route->sub, "portforward")) return make_forward(arena, route, call, out);
    if (streq(route->sub, "proxy")) return make_proxy(arena, route, out);
    if (sub && sub->is_stream)
        return status_new(arena, 501, "NotImplemented",
                          arena_printf(arena, "%s/%s is not served over HTTPS; use troupectl",
                                       k->plural, sub->name));
    if (streq(verb, "get")) return make_get(arena, route, call, out);
    if (streq(verb, "list")) return make_list(arena, route, call, out);
    if (streq(verb, "watch")) return make_watch(arena, route, call, out);
    if (streq(verb, "create")) return make_create(arena, route, call, body, out);
    if (streq(verb, "update")) return make_update(arena, route, call, body, out);
    if (streq(verb, "patch")) return make_patch(arena, route, call, body, out);
    if (streq(verb, "delete")) return make_delete(arena, route, call, out);
    return make_sweep(arena, route, call, out);
}

// Field 15 of every request (api.proto).
void translate_set_user(arena_t *arena, const user_t *user, translated_t *translated) {
    enum { FIELD_AS = 15 };
    ProtobufCMessage *message = translated->message;
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field(message->descriptor, FIELD_AS);
    assert(f && f->descriptor == &api__identity__descriptor);
    *(Api__Identity **)((char *)message + f->offset) = user_identity(arena, user);
}

void translate_set_reviewed(arena_t *arena, const user_t *user, translated_t *translated) {
    assert(translated->reviewed_token);
    ((Api__Create *)translated->message)->reviewed = user_identity(arena, user);
}
