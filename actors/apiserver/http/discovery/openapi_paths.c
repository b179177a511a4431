// openapi_paths - the operations in an OpenAPI document: what a client may do with each path.
#include "actors/apiserver/http/discovery/openapi_custom.h"
#include "actors/apiserver/http/discovery/openapi_parts.h"
#include "runtime/format/json_writer.h"
#include <ctype.h>

// ---- parameters ---------------------------------------------------------------------------------
static const struct {
    const char *name, *type, *help;
    bool is_inline; // version 2: kubectl up to 1.27 looks for it in the operation itself
} parameters[] = {
    {"allowWatchBookmarks", "boolean", "Send marks that tell how far the watch is."},
    {"command", "string", "The command and its arguments, one parameter each."},
    {"container", "string", "Name of the container; may be left out if the pod has one."},
    {"continue", "string", "Token from the page before."},
    {"dryRun", "string", "All: check and answer, but change nothing.", true},
    {"fieldManager", "string", "Name of the program that makes the change.", true},
    {"fieldSelector", "string", "Only objects with these values of fields."},
    {"fieldValidation", "string", "Ignore, Warn or Strict: what unknown fields do.", true},
    {"follow", "boolean", "Go on with new lines."},
    {"force", "boolean", "Apply: take fields over from other managers."},
    {"gracePeriodSeconds", "integer", "Time until the object is killed."},
    {"ignoreStoreReadErrorWithClusterBreakingPotential", "boolean",
     "Delete an object that cannot be read."},
    {"insecureSkipTLSVerifyBackend", "boolean", "Do not check the kubelet's certificate."},
    {"labelSelector", "string", "Only objects with these labels."},
    {"limit", "integer", "Largest number of objects in a page."},
    {"limitBytes", "integer", "Largest number of bytes of the log."},
    {"orphanDependents", "boolean", "Keep what the object owns; propagationPolicy is newer."},
    {"path", "string", "Path behind the address of the pod, service or node."},
    {"ports", "integer", "Ports to forward."},
    {"pretty", "string", "true: indent the answer."},
    {"previous", "boolean", "The log of the container before its last restart."},
    {"propagationPolicy", "string", "Orphan, Background or Foreground: when owned objects go."},
    {"resourceVersion", "string", "How new the answer must be, or where a watch begins."},
    {"resourceVersionMatch", "string", "Exact or NotOlderThan: what resourceVersion means."},
    {"sendInitialEvents", "boolean", "Begin the watch with the objects that exist."},
    {"sinceSeconds", "integer", "Only lines that are at most this old."},
    {"stderr", "boolean", "Connect the error output."},
    {"stdin", "boolean", "Connect the input."},
    {"stdout", "boolean", "Connect the output."},
    {"stream", "string", "All, Stdout or Stderr."},
    {"tailLines", "integer", "Only this many lines from the end."},
    {"timeoutSeconds", "integer", "Time after which the request ends."},
    {"timestamps", "boolean", "Begin each line with its time."},
    {"tty", "boolean", "Give the command a terminal."},
    {"watch", "boolean", "Report changes instead of a list."},
};
#define OF_LIST                                                              \
    "allowWatchBookmarks continue fieldSelector labelSelector limit pretty " \
    "resourceVersion resourceVersionMatch sendInitialEvents timeoutSeconds watch"
#define OF_DELETION                                                               \
    "dryRun gracePeriodSeconds ignoreStoreReadErrorWithClusterBreakingPotential " \
    "orphanDependents pretty propagationPolicy"
#define OF_DELETIONS                                                           \
    OF_DELETION " continue fieldSelector labelSelector limit resourceVersion " \
                "resourceVersionMatch sendInitialEvents timeoutSeconds"
#define OF_WRITE "dryRun fieldManager fieldValidation pretty"
#define OF_LOG                                                                  \
    "container follow insecureSkipTLSVerifyBackend limitBytes pretty previous " \
    "sinceSeconds stream tailLines timestamps"

static void add_parameter_fields(const document_t *d, const char *name, const char *in,
                                 const char *type, const char *help) {
    json_addf(d->out, "'name':'%s','in':'%s','description':'%s'", name, in, help);
    if (streq(in, "path")) json_addf(d->out, ",'required':true");
    json_addf(d->out, d->is_2 ? ",'type':'%s'" : ",'schema':{'type':'%s'}", type);
}

static void add_parameter(const document_t *d, const char *name, const char *in, const char *type,
                          const char *help) {
    json_addf(d->out, ",{");
    add_parameter_fields(d, name, in, type, help);
    text_addc(d->out, '}');
}

static void add_query(const document_t *d, const char *names) {
    for (size_t i = 0; i < LENGTH_OF(parameters); i++) {
        // strstr is faster, and excludes most names.
        if (!strstr(names, parameters[i].name) || !kind_has_word(names, parameters[i].name))
            continue;
        if (d->is_2 && !parameters[i].is_inline)
            json_addf(d->out, ",{'$ref':'#/parameters/%s'}", parameters[i].name);
        else
            add_parameter(d, parameters[i].name, "query", parameters[i].type, parameters[i].help);
    }
}

void openapi_add_parameters(document_t *d) {
    for (size_t i = 0; i < LENGTH_OF(parameters); i++) {
        if (parameters[i].is_inline) continue;
        json_addf(d->out, ",'%s':{", parameters[i].name);
        add_parameter_fields(d, parameters[i].name, "query", parameters[i].type,
                             parameters[i].help);
        text_addc(d->out, '}');
    }
}

// ---- names of operations ------------------------------------------------------------------------
static void add_word(const char *word, size_t len, bool is_capital, text_t *out) {
    if (len) text_addc(out, is_capital ? (char)toupper((unsigned char)*word) : *word);
    if (len) text_addn(out, word + 1, len - 1);
}

// "rbac.authorization.k8s.io" is rbacAuthorization, or RbacAuthorization inside a name.
static void add_group(const char *group, bool is_capital, text_t *out) {
    static const char suffix[] = ".k8s.io";
    const char *name = *group ? group : "core";
    size_t len = strlen(name), end = strlen(suffix);
    if (len > end && streq(name + len - end, suffix)) len -= end;
    for (size_t at = 0; at < len;) {
        size_t word = strcspn(name + at, ".");
        if (word > len - at) word = len - at;
        add_word(name + at, word, is_capital || at, out);
        at += word + 1;
    }
}

// Adds the id of an operation, "list" + "AppsV1" + `rest`, and its tag, "apps_v1".
static void add_names(const char *verb, const char *group, const char *version, const char *rest,
                      text_t *out) {
    text_t name = TEXT_HEAP;
    add_group(group, true, &name);
    add_word(version, strlen(version), true, &name);
    json_addf(out, "'operationId':'%s%s%s'", verb, text_str(&name), rest);
    text_reset(&name);
    add_group(group, false, &name);
    json_addf(out, ",'tags':['%s%s%s']", text_str(&name), *version ? "_" : "", version);
    text_done(&name);
}

// ---- operations ---------------------------------------------------------------------------------
typedef enum { BODY_NONE, BODY_OBJECT, BODY_PATCH, BODY_OPTIONS } body_t;
typedef enum {
    GIVES_OBJECT,
    GIVES_LIST,
    GIVES_DELETED,
    GIVES_STATUS,
    GIVES_EVENTS,
    GIVES_TEXT
} gives_t;
typedef struct {
    const char *verb, *method;
    const char *id, *infix; // of its name: before and behind the group and version
    const char *action;     // as clients know it
    const char *query, *codes;
    body_t body;
    gives_t gives;
} path_verb_t;
static const path_verb_t operations[] = {
    {"get", "get", "read", "", "get", "pretty", "200", BODY_NONE, GIVES_OBJECT},
    {"list", "get", "list", "", "list", OF_LIST, "200", BODY_NONE, GIVES_LIST},
    {"update", "put", "replace", "", "put", OF_WRITE, "200 201", BODY_OBJECT, GIVES_OBJECT},
    {"create", "post", "create", "", "post", OF_WRITE, "200 201 202", BODY_OBJECT, GIVES_OBJECT},
    {"delete", "delete", "delete", "", "delete", OF_DELETION, "200 202", BODY_OPTIONS,
     GIVES_DELETED},
    {"deletecollection", "delete", "delete", "Collection", "deletecollection", OF_DELETIONS, "200",
     BODY_OPTIONS, GIVES_STATUS},
    {"patch", "patch", "patch", "", "patch", OF_WRITE " force", "200 201", BODY_PATCH,
     GIVES_OBJECT},
};
static const path_verb_t watch_operation = {"watch", "get", "watch",   "",          "watch",
                                            OF_LIST, "200", BODY_NONE, GIVES_EVENTS};
static const path_verb_t watchlist_operation = {"watch", "get", "watch",   "",          "watchlist",
                                                OF_LIST, "200", BODY_NONE, GIVES_EVENTS};

// Where an operation stands.
typedef struct {
    const kind_t *around; // whose path it is
    const kind_t *body;   // what is sent and answered
    const char *kind;     // as its action names it
    bool is_of_all;       // namespaces
    const char *suffix;   // of its name: "Status"
} operation_place_t;

static void add_schema(document_t *d, const path_verb_t *o, const kind_t *k) {
    bool is_status =
        o->gives == GIVES_STATUS ||
        (o->gives == GIVES_DELETED && !(kind_stored(k)->strategy & STRATEGY_RETURNS_DELETED));
    json_addf(d->out, "'schema':{");
    if (o->gives == GIVES_TEXT)
        json_addf(d->out, "'type':'string'");
    else if (o->gives == GIVES_EVENTS)
        openapi_refer(d, &meta__watch_event__descriptor);
    else if (is_status)
        openapi_refer(d, &meta__status__descriptor);
    else if (kind_is_custom(k))
        openapi_custom_reference(k, d->is_2, o->gives == GIVES_LIST, d->out);
    else
        openapi_refer(d, o->gives == GIVES_LIST ? k->list_type : k->type);
    text_addc(d->out, '}');
}

static void add_answers(document_t *d, const path_verb_t *o, const kind_t *k) {
    static const char *const texts[] = {"200", "OK", "201", "Created", "202", "Accepted"};
    json_addf(d->out, ",'responses':{");
    for (size_t i = 0; i < LENGTH_OF(texts); i += 2) {
        if (!kind_has_word(o->codes, texts[i])) continue;
        json_addf(d->out, "'%s':{'description':'%s',", texts[i], texts[i + 1]);
        if (!d->is_2) json_addf(d->out, "'content':{'application/json':{");
        add_schema(d, o, k);
        text_add(d->out, d->is_2 ? "}," : "}}},");
    }
    json_addf(d->out, "'401':{'description':'Unauthorized'}}");
}

static void add_body_schema(document_t *d, const path_verb_t *o, const kind_t *k) {
    json_addf(d->out, "'schema':{");
    if (o->body == BODY_PATCH)
        openapi_refer(d, &meta__patch__descriptor);
    else if (o->body == BODY_OPTIONS)
        openapi_refer(d, &meta__delete_options__descriptor);
    else if (kind_is_custom(k))
        openapi_custom_reference(k, d->is_2, false, d->out);
    else
        openapi_refer(d, k->type);
    text_addc(d->out, '}');
}

static size_t body_types(const path_verb_t *o, const kind_t *k, const char *const **ret) {
    static const char
        *const any[] = {"*/*"},
               *const patches[] = {
                   "application/json-patch+json", "application/merge-patch+json",
                   "application/apply-patch+yaml",
                   "application/strategic-merge-patch+json"}; // the last one not for custom kinds
    *ret = o->body == BODY_PATCH ? patches : any;
    return o->body == BODY_PATCH ? LENGTH_OF(patches) - kind_is_custom(k) : 1;
}

// Version 2 counts the body among the parameters.
static void add_input(document_t *d, const path_verb_t *o, const kind_t *k) {
    const char *const *types = NULL;
    size_t len = o->body ? body_types(o, k, &types) : 0;
    const char *required = o->body == BODY_OPTIONS ? "" : "\"required\":true,"; // JSON already
    json_addf(d->out, ",'parameters':[");
    add_query(d, o->query);
    if (d->is_2 && len) {
        json_addf(d->out, ",{'name':'body','in':'body',%s", required);
        add_body_schema(d, o, k);
        text_addc(d->out, '}');
    }
    text_addc(d->out, ']');
    if (!len) return;
    json_addf(d->out, d->is_2 ? ",'consumes':[" : ",'requestBody':{%s'content':{", required);
    for (size_t i = 0; i < len; i++) {
        json_addf(d->out, ",'%s'", types[i]);
        if (d->is_2) continue;
        text_add(d->out, ":{");
        add_body_schema(d, o, k);
        text_addc(d->out, '}');
    }
    text_add(d->out, d->is_2 ? "]" : "}}");
}

static void add_operation(document_t *d, const path_verb_t *o, const operation_place_t *place) {
    const kind_t *k = place->around;
    bool is_list = streq(o->action, "watchlist");
    json_addf(d->out, ",'%s':{", o->method);
    const char *rest =
        arena_printf(&d->arena, "%s%s%s%s%s%s", o->infix,
                     k->namespaced && !place->is_of_all ? "Namespaced" : "", k->name, place->suffix,
                     is_list ? "List" : "", place->is_of_all ? "ForAllNamespaces" : "");
    add_names(o->id, k->group, k->version, rest, d->out);
    add_input(d, o, place->body);
    add_answers(d, o, place->body);
    json_addf(d->out,
              ",'x-kubernetes-action':'%s','x-kubernetes-group-version-kind':"
              "{'group':'%s','kind':'%s','version':'%s'}}",
              o->action, place->body->group, place->kind, place->body->version);
}

// ---- paths --------------------------------------------------------------------------------------
static void begin_path(const document_t *d, const kind_t *k, const char *watch, bool is_of_all,
                       const char *rest) {
    json_addf(d->out, ",'/%s%s/%s%s%s/%s%s':{", *k->group ? "apis/" : "api", k->group, k->version,
              watch, k->namespaced && !is_of_all ? "/namespaces/{namespace}" : "", k->plural, rest);
}

// Of all operations of a path: what stands in its braces.
static void end_path(const document_t *d, const kind_t *k, bool is_of_all, const char *rest) {
    bool has_namespace = k->namespaced && !is_of_all, has_name = *rest;
    if (has_namespace || has_name) {
        json_addf(d->out, ",'parameters':[");
        if (has_name) add_parameter(d, "name", "path", "string", "Name of the object.");
        if (has_namespace)
            add_parameter(d, "namespace", "path", "string", "Namespace of the object.");
        if (strstr(rest, "{path}"))
            add_parameter(d, "path", "path", "string", "Path of the request.");
        text_addc(d->out, ']');
    }
    text_addc(d->out, '}');
}

// Those of `verbs` that the path has.
static void add_operations(document_t *d, const operation_place_t *place, const char *verbs,
                           const char *of_path) {
    for (size_t i = 0; i < LENGTH_OF(operations); i++)
        if (kind_has_word(verbs, operations[i].verb) && kind_has_word(of_path, operations[i].verb))
            add_operation(d, &operations[i], place);
}

static void add_path(document_t *d, const kind_t *k, const char *of_path, const char *rest) {
    begin_path(d, k, "", false, rest);
    add_operations(d, &(operation_place_t){k, k, k->name, false, ""}, k->verbs, of_path);
    end_path(d, k, false, rest);
}

static void add_watches(document_t *d, const kind_t *k) {
    if (!kind_has_word(k->verbs, "watch")) return;
    for (int is_of_all = 0; is_of_all <= k->namespaced; is_of_all++) {
        begin_path(d, k, "/watch", is_of_all, "");
        add_operation(d, &watchlist_operation, &(operation_place_t){k, k, k->name, is_of_all, ""});
        end_path(d, k, is_of_all, "");
    }
    begin_path(d, k, "/watch", false, "/{name}");
    add_operation(d, &watch_operation, &(operation_place_t){k, k, k->name, false, ""});
    end_path(d, k, false, "/{name}");
}

// ---- subresources -------------------------------------------------------------------------------
static const struct {
    const char *name, *query;
} connections[] = {
    {"exec", "command container stderr stdin stdout tty"},
    {"attach", "container stderr stdin stdout tty"},
    {"portforward", "ports"},
    {"proxy", "path"},
};

static void add_connections(document_t *d, const kind_t *k, const subresource_t *sub,
                            const char *query) {
    static const struct {
        const char *method, *word;
    } methods[] = {{"get", "Get"},        {"post", "Post"},     {"put", "Put"},
                   {"patch", "Patch"},    {"delete", "Delete"}, {"head", "Head"},
                   {"options", "Options"}};
    bool is_proxy = streq(sub->name, "proxy");
    for (int has_path = 0; has_path <= is_proxy; has_path++) {
        const char *rest =
            arena_printf(&d->arena, "/{name}/%s%s", sub->name, has_path ? "/{path}" : "");
        text_t suffix = {.arena = &d->arena};
        add_word(sub->name, strlen(sub->name), true, &suffix);
        if (has_path) text_add(&suffix, "WithPath");
        const operation_place_t place = {k, k, sub->options, false, text_str(&suffix)};
        begin_path(d, k, "", false, rest);
        for (size_t i = 0; i < (is_proxy ? LENGTH_OF(methods) : 2); i++) {
            const path_verb_t o = {
                "",    methods[i].method, "connect", methods[i].word, "connect", query,
                "200", BODY_NONE,         GIVES_TEXT};
            add_operation(d, &o, &place);
        }
        end_path(d, k, false, rest);
    }
}

static void add_subresource(document_t *d, const kind_t *k, const subresource_t *sub) {
    for (size_t i = 0; i < LENGTH_OF(connections); i++)
        if (streq(connections[i].name, sub->name)) {
            add_connections(d, k, sub, connections[i].query);
            return;
        }
    const char *rest = arena_printf(&d->arena, "/{name}/%s", sub->name);
    const kind_t *body = sub->body ? sub->body : k;
    text_t suffix = {.arena = &d->arena};
    add_word(sub->name, strlen(sub->name), true, &suffix);
    const operation_place_t place = {k, body, body->name, false, text_str(&suffix)};
    begin_path(d, k, "", false, rest);
    if (streq(sub->name, "log")) {
        path_verb_t log = operations[0];
        log.query = OF_LOG;
        log.gives = GIVES_TEXT;
        add_operation(d, &log, &place);
    } else {
        add_operations(d, &place, sub->verbs, "get update patch create");
    }
    end_path(d, k, false, rest);
}

void openapi_add_paths(document_t *d, const kind_t *k) {
    if (k->namespaced && kind_has_word(k->verbs, "list")) {
        begin_path(d, k, "", true, "");
        add_operations(d, &(operation_place_t){k, k, k->name, true, ""}, k->verbs, "list");
        end_path(d, k, true, "");
    }
    add_path(d, k, "list create deletecollection", "");
    if (kind_has_word(k->verbs, "get")) add_path(d, k, "get update patch delete", "/{name}");
    for (const subresource_t *sub = k->subresources; sub && sub->name; sub++)
        add_subresource(d, k, sub);
    add_watches(d, k);
}

// ---- what there is ------------------------------------------------------------------------------
static void begin_reading(document_t *d, const char *path, const char *id) {
    json_addf(d->out, ",'%s/':{'get':{", path);
    if (id) json_addf(d->out, "'operationId':'%s'", id);
}

// `type` NULL: a text, or the version.
static void end_reading(document_t *d, const ProtobufCMessageDescriptor *type) {
    json_addf(d->out, ",'responses':{'200':{'description':'OK',");
    if (!d->is_2) json_addf(d->out, "'content':{'application/json':{");
    json_addf(d->out, "'schema':{");
    if (type)
        openapi_refer(d, type);
    else if (d->has_version)
        json_addf(d->out, "'$ref':'#/%s/" OPENAPI_VERSION_NAME "'",
                  d->is_2 ? "definitions" : "components/schemas");
    else
        json_addf(d->out, "'type':'string'");
    text_add(d->out, d->is_2 ? "}}," : "}}}},");
    json_addf(d->out, "'401':{'description':'Unauthorized'}}}}");
}

void openapi_add_group_path(document_t *d, const char *group) {
    begin_reading(d, arena_printf(&d->arena, "/apis/%s", group), NULL);
    add_names("get", group, "", "APIGroup", d->out);
    end_reading(d, &meta__apigroup__descriptor);
}

void openapi_add_version_path(document_t *d, const char *group, const char *version) {
    begin_reading(d, arena_printf(&d->arena, "/%s%s/%s", *group ? "apis/" : "api", group, version),
                  NULL);
    add_names("get", group, version, "APIResources", d->out);
    end_reading(d, &meta__apiresource_list__descriptor);
}

static const struct {
    const char *name, *id, *tag;
    const ProtobufCMessageDescriptor *type;
} others[] = {
    {".well-known/openid-configuration", "getServiceAccountIssuerOpenIDConfiguration", "WellKnown",
     NULL},
    {"api", "getCoreAPIVersions", "core", &meta__apiversions__descriptor},
    {"apis", "getAPIVersions", "apis", &meta__apigroup_list__descriptor},
    {"openid/v1/jwks", "getServiceAccountIssuerOpenIDKeyset", "openid", NULL},
    {"version", "getCodeVersion", "version", NULL},
};

const char *openapi_other_path(size_t i) { return i < LENGTH_OF(others) ? others[i].name : NULL; }

bool openapi_add_other_paths(document_t *d, const char *name) {
    bool is_found = false;
    for (size_t i = 0; i < LENGTH_OF(others); i++) {
        if (name && !streq(others[i].name, name)) continue;
        is_found = true;
        begin_reading(d, arena_printf(&d->arena, "/%s", others[i].name), others[i].id);
        json_addf(d->out, ",'tags':['%s']", others[i].tag);
        d->has_version = streq(others[i].name, "version"); // the last one
        end_reading(d, others[i].type);
    }
    return is_found;
}
