#include "cli/troupectl/ctl.h"
#include "actors/shared/command/client_scheme.h"
#include "actors/shared/command/dev_shell.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/utf8.h"
#include "runtime/base/wait.h"
#include <stdarg.h>

enum {
    LIST_PAGE = 500,
    ASK_AGAIN_MS = 100,
    CHUNK_WAIT_MS = 60 * 1000,
    TIMEOUT_DEFAULT_MS = 30 * 1000,
};
#define SOCKET_DEFAULT "/run/troupe/troupe.sock"

// ---- saying no ---------------------------------------------------------------------------------

int refuse(const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    fputs("error: ", stderr);
    vfprintf(stderr, fmt, args);
    fputc('\n', stderr);
    va_end(args);
    return EXIT_FAILED;
}

static void print_failure(const failure_t *f, const char *where) {
    if (f->reason[0])
        fprintf(stderr, "Error from server (%s)%s%s: ", f->reason,
                *where ? ": error when handling " : "", where);
    else
        fprintf(stderr, "error%s%s: ", *where ? " when handling " : "", where);
    utf8_print_for_terminal(stderr, f->message);
    fputc('\n', stderr);
}

int refuse_failure(const failure_t *f) {
    // An invalid object has a text that names itself: kubectl prints it without the prefix.
    if (streq(f->reason, "Invalid"))
        fprintf(stderr, "%s\n", f->message);
    else
        print_failure(f, "");
    return err_exit_code(f->err) ? err_exit_code(f->err) : EXIT_FAILED;
}

int refuse_file_failure(const char *file, const failure_t *f) {
    if (streq(f->reason, "Invalid")) return refuse_failure(f);
    char where[600];
    snprintf(where, sizeof where, "\"%s\"", file);
    print_failure(f, where);
    return EXIT_FAILED;
}

// ---- asking ------------------------------------------------------------------------------------

const char *ctl_socket(const ctl_t *ctl) {
    const char *socket = ctl->o.socket ? ctl->o.socket : getenv("TROUPE_SOCKET");
    return is_empty(socket) ? SOCKET_DEFAULT : socket;
}

// A cluster that the command line names has precedence over one of the environment.
const char *ctl_config_file(const ctl_t *ctl) {
    const flags_t *o = &ctl->o;
    const char *file = o->config || o->socket || o->server ? o->config : getenv("TROUPE_CONFIG");
    return is_empty(file) ? NULL : file;
}

err_t ctl_connect(ctl_t *ctl, why_t *why) {
    if (ctl->client) return ERR_OK;
    const flags_t *o = &ctl->o;
    int64_t timeout_ms = TIMEOUT_DEFAULT_MS;
    if (o->request_timeout &&
        (!parse_duration_ms(o->request_timeout, &timeout_ms) || timeout_ms <= 0))
        return why_set(why, ERR_USAGE,
                       "invalid --request-timeout \"%s\": want a duration such as 10s or 1m",
                       o->request_timeout);
    client_options_t options = {.socket = ctl_socket(ctl),
                                .config = ctl_config_file(ctl),
                                .server = o->server,
                                .key = o->key,
                                .server_key = o->server_key,
                                .timeout_ms = timeout_ms};
    if (!o->socket && !o->server && !options.config && is_empty(getenv("TROUPE_SOCKET")) &&
        dev_shell_refuse(why))
        return ERR_CONFLICT;
    return client_new(&options, &ctl->client, why);
}

client_t *ctl_client(ctl_t *ctl) {
    why_t why;
    if (!ctl_connect(ctl, &why)) return ctl->client;
    refuse("%s", why.text);
    return NULL;
}

bool ctl_is_dry(const ctl_t *ctl) { return ctl->o.dry_run && !streq(ctl->o.dry_run, "none"); }

static bool is_client_dry(const ctl_t *ctl) {
    return ctl->o.dry_run && streq(ctl->o.dry_run, "client");
}

const char *ctl_dry_note(const ctl_t *ctl) {
    return !ctl_is_dry(ctl) ? "" : is_client_dry(ctl) ? " (dry run)" : " (server dry run)";
}

const char *ctl_namespace(const ctl_t *ctl) {
    if (ctl->o.namespace_) return ctl->o.namespace_;
    return ctl->o.saved_namespace ? ctl->o.saved_namespace : "default";
}

const char *ctl_namespace_of(const ctl_t *ctl, const kind_t *k) {
    return k->namespaced ? ctl_namespace(ctl) : "";
}

void resource_fill(Api__Resource *r, const kind_t *k, const char *ns, const char *name) {
    *r = (Api__Resource){PROTOBUF_C_MESSAGE_INIT(&api__resource__descriptor)};
    r->group = k->group;
    r->version = k->version;
    r->plural = k->plural;
    r->namespace_ = k->namespaced ? or_empty(ns) : "";
    r->name = or_empty(name);
    r->subresource = "";
}

// Such a request is sent again when its server has restarted, because repeating it does no harm.
static bool can_repeat(const ProtobufCMessage *request) {
    return request->descriptor == &api__get__descriptor ||
           request->descriptor == &api__list__descriptor ||
           request->descriptor == &actor__list_faults__descriptor ||
           request->descriptor == &actor__clear_faults__descriptor;
}

err_t ctl_read_file(ctl_t *ctl, const char *path, bytes_t *ret, why_t *why) {
    text_t text = {.arena = &ctl->arena};
    err_t err = fs_read(path, CODEC_TEXT_MAX_BYTES, &text, why);
    *ret = (bytes_t){(const uint8_t *)text_str(&text), text.len};
    return err == ERR_TOO_LARGE
               ? why_set(why, err, "%s is larger than %d bytes", path, CODEC_TEXT_MAX_BYTES)
               : err;
}

// Kubernetes' warnings: a deprecated version, a name that will not work as a host name.
static void print_warnings(ctl_t *ctl, const Api__Reply *reply) {
    for (size_t i = 0; i < reply->n_warnings; i++) {
        bool is_known = false;
        for (size_t k = 0; k < ctl->warnings.len && !is_known; k++)
            is_known = streq(ctl->warnings.at[k], reply->warnings[i]);
        if (is_known) continue;
        vec_push(&ctl->warnings, reply->warnings[i]);
        utf8_print_for_terminal(stderr,
                                arena_printf(&ctl->arena, "Warning: %s\n", reply->warnings[i]));
    }
}

err_t ctl_ask(ctl_t *ctl, const ProtobufCMessage *request,
              const ProtobufCMessageDescriptor *reply_type, void **ret_reply,
              failure_t *ret_failure) {
    if (!ctl_client(ctl)) exit(EXIT_FAILED); // it has said why
    int64_t deadline_ms = clock_monotonic_ms() + client_timeout_ms(ctl->client);
    for (;;) {
        err_t err = client_call(ctl->client, &ctl->arena, "apiserver", request, reply_type,
                                ret_reply, ret_failure);
        if (!err && reply_type == &api__reply__descriptor) print_warnings(ctl, *ret_reply);
        if (err) utf8_print_for_terminal(stderr, ret_failure->warnings);
        if (err != ERR_UNAVAILABLE || !can_repeat(request) ||
            !wait_until(deadline_ms, ASK_AGAIN_MS))
            return err;
    }
}

const scheme_t *ctl_scheme(ctl_t *ctl) {
    if (ctl->scheme) return ctl->scheme;
    if (!ctl_client(ctl) || client_scheme(ctl->client, &ctl->arena, &ctl->scheme, NULL))
        ctl->scheme = &scheme_compiled;
    return ctl->scheme;
}

const kind_t *ctl_kind(ctl_t *ctl, const char *typed) {
    const kind_t *k = scheme_by_typed_name(&scheme_compiled, typed);
    if (k && !streq(k->group, SCHEME_LAST_GROUP)) return k;
    return scheme_by_typed_name(ctl_scheme(ctl), typed);
}

static err_t broken_object(failure_t *ret_failure, const char *text) {
    *ret_failure = (failure_t){.err = ERR_MALFORMED};
    snprintf(ret_failure->message, sizeof ret_failure->message,
             "the server sent an object that cannot be read: %s", text);
    return ERR_MALFORMED;
}

static err_t check_known(ctl_t *ctl, const kind_t *k, ProtobufCBinaryData raw,
                         failure_t *ret_failure) {
    if (!ctl->writes_back ||
        !unknown_fields_exist(&ctl->arena, k->type, (bytes_t){raw.data, raw.len}))
        return ERR_OK;
    *ret_failure = (failure_t){.err = ERR_UNSUPPORTED};
    snprintf(ret_failure->message, sizeof ret_failure->message,
             "the %s has fields of a newer version of Troupe, which this troupectl would drop; "
             "upgrade troupectl",
             k->name);
    return ERR_UNSUPPORTED;
}

ProtobufCMessage *ctl_unpack(ctl_t *ctl, const kind_t *k, const Api__Object *object,
                             failure_t *ret_failure) {
    void *obj = NULL;
    why_t why = {.text = "it is missing"};
    if (!object || msg_unpack_stored(&ctl->arena, k->type, (bytes_t){object->raw.data, object->raw.len},
                              &obj, &why)) {
        broken_object(ret_failure, why.text);
        return NULL;
    }
    return obj;
}

err_t ctl_get_part(ctl_t *ctl, const char *subresource, const kind_t **k, const char *ns,
                   const char *name, ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    Api__Resource resource;
    resource_fill(&resource, *k, ns, name);
    resource.subresource = or_empty(subresource);
    Api__Get get = {PROTOBUF_C_MESSAGE_INIT(&api__get__descriptor)};
    get.resource = &resource;
    void *reply;
    err_t err = ctl_ask(ctl, &get.base, &api__reply__descriptor, &reply, ret_failure);
    if (err) return err;
    const Api__Object *object = ((Api__Reply *)reply)->object;
    const kind_t *got =
        object && subresource ? kind_by_api_version(object->api_version, object->kind) : NULL;
    if (got) *k = got;
    *ret_obj = ctl_unpack(ctl, *k, object, ret_failure);
    return *ret_obj ? check_known(ctl, *k, object->raw, ret_failure) : ret_failure->err;
}

err_t ctl_get(ctl_t *ctl, const kind_t *k, const char *ns, const char *name,
              ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    return ctl_get_part(ctl, NULL, &k, ns, name, ret_obj, ret_failure);
}

err_t ctl_list_page(ctl_t *ctl, const kind_t *k, const char *ns, Api__List *list,
                    objects_t *ret_objects, failure_t *ret_failure) {
    Api__Resource resource;
    resource_fill(&resource, k, ns, "");
    list->resource = &resource;
    void *answer;
    err_t err = ctl_ask(ctl, &list->base, &api__list_reply__descriptor, &answer, ret_failure);
    list->resource = NULL;
    if (err) return err;
    const Api__ListReply *reply = answer;
    ProtobufCMessage **at = ARENA_ARRAY(&ctl->arena, ProtobufCMessage *, reply->n_items);
    for (size_t i = 0; i < reply->n_items; i++) {
        void *obj;
        why_t why;
        if (check_known(ctl, k, reply->items[i], ret_failure)) return ret_failure->err;
        err = msg_unpack_stored(&ctl->arena, k->type, (bytes_t){reply->items[i].data, reply->items[i].len},
                         &obj, &why);
        if (err) {
            broken_object(ret_failure, why.text);
            return err;
        }
        at[i] = obj;
    }
    *ret_objects = (objects_t){at, reply->n_items, reply->revision, or_empty(reply->continue_),
                               reply->remaining};
    return ERR_OK;
}

err_t ctl_list(ctl_t *ctl, const kind_t *k, const char *ns, const char *label_selector,
               const char *field_selector, objects_t *ret_objects, failure_t *ret_failure) {
    Api__List list = API__LIST__INIT;
    if (label_selector) list.label_selector = label_selector;
    if (field_selector) list.field_selector = field_selector;
    list.limit = LIST_PAGE;
    VEC(ProtobufCMessage *) found = {0};
    objects_t page;
    err_t err;
    do {
        err = ctl_list_page(ctl, k, ns, &list, &page, ret_failure);
        if (err) break;
        for (size_t i = 0; i < page.len; i++) vec_push(&found, page.at[i]);
        list.continue_ = page.continue_;
    } while (page.continue_[0]);
    if (!err)
        *ret_objects =
            (objects_t){.at = arena_dup(&ctl->arena, found.at, found.len * sizeof *found.at),
                        .len = found.len,
                        .revision = page.revision,
                        .continue_ = ""};
    vec_done(&found);
    return err;
}

// The names that kubectl uses, so that both programs own the same fields.
const char *ctl_manager(ctl_t *ctl) {
    if (ctl->o.field_manager) return ctl->o.field_manager;
    if (!streq(ctl->verb, "apply")) return arena_printf(&ctl->arena, "kubectl-%s", ctl->verb);
    return ctl->o.server_side ? "kubectl" : "kubectl-client-side-apply";
}

static err_t ask_with_object(ctl_t *ctl, const kind_t *k, const ProtobufCMessage *request,
                             ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    void *reply;
    err_t err = ctl_ask(ctl, request, &api__reply__descriptor, &reply, ret_failure);
    if (err) return err;
    *ret_obj = ctl_unpack(ctl, k, ((Api__Reply *)reply)->object, ret_failure);
    return *ret_obj ? ERR_OK : ret_failure->err;
}

err_t ctl_create(ctl_t *ctl, const kind_t *k, const char *ns, ProtobufCMessage *obj,
                 ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    if (is_client_dry(ctl)) {
        if (k->namespaced && ctl->o.namespace_) object_meta(&ctl->arena, obj)->namespace_ = ns;
        *ret_obj = obj;
        return ERR_OK;
    }
    Api__Resource resource;
    resource_fill(&resource, k, ns, "");
    bytes_t packed = msg_pack(&ctl->arena, obj);
    Api__Create create = {PROTOBUF_C_MESSAGE_INIT(&api__create__descriptor)};
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    create.dry_run = ctl_is_dry(ctl);
    create.field_manager = ctl_manager(ctl);
    return ask_with_object(ctl, k, &create.base, ret_obj, ret_failure);
}

err_t ctl_update(ctl_t *ctl, const kind_t *k, const char *ns, ProtobufCMessage *obj,
                 const char *subresource, ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    Api__Resource resource;
    resource_fill(&resource, k, ns, object_meta_read(obj)->name);
    resource.subresource = or_empty(subresource);
    bytes_t packed = msg_pack(&ctl->arena, obj);
    Api__Update update = {PROTOBUF_C_MESSAGE_INIT(&api__update__descriptor)};
    update.resource = &resource;
    update.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    update.dry_run = ctl_is_dry(ctl);
    update.field_manager = ctl_manager(ctl);
    return ask_with_object(ctl, k, &update.base, ret_obj, ret_failure);
}

err_t ctl_patch(ctl_t *ctl, const kind_t *k, const char *ns, const char *name,
                Api__Patch__Type type, bytes_t patch, Api__Reply **ret_reply,
                ProtobufCMessage **ret_obj, failure_t *ret_failure) {
    Api__Resource resource;
    resource_fill(&resource, k, ns, name);
    resource.subresource = or_empty(ctl->o.subresource);
    Api__Patch request = {PROTOBUF_C_MESSAGE_INIT(&api__patch__descriptor)};
    request.resource = &resource;
    request.type = type;
    request.patch = (ProtobufCBinaryData){patch.len, (uint8_t *)patch.at};
    request.dry_run = ctl_is_dry(ctl);
    request.field_manager = ctl_manager(ctl);
    void *reply;
    err_t err = ctl_ask(ctl, &request.base, &api__reply__descriptor, &reply, ret_failure);
    if (err) return err;
    if (ret_reply) *ret_reply = reply;
    const Api__Object *object = ((Api__Reply *)reply)->object;
    const kind_t *made = object ? kind_by_api_version(object->api_version, object->kind) : NULL;
    *ret_obj = ctl_unpack(ctl, made ? made : k, object, ret_failure); // a Scale, of "scale"
    return *ret_obj ? ERR_OK : ret_failure->err;
}

// One pass over an open watch. Returns ERR_OK when `changed` said stop.
static err_t watch_stream(client_stream_t *stream, const kind_t *k, int64_t *revision,
                          int64_t deadline_ms, watch_fn *changed, void *arg,
                          failure_t *ret_failure) {
    arena_t arena = {0};
    err_t err = ERR_OK;
    for (bool goes_on = true; goes_on && !err;) {
        arena_clear(&arena);
        int64_t left_ms = deadline_ms ? deadline_ms - clock_monotonic_ms() : CHUNK_WAIT_MS;
        if (left_ms <= 0) {
            err = ERR_TIMEOUT;
            break;
        }
        void *chunk;
        err = client_next(stream, &arena, &api__watch_events__descriptor, left_ms, &chunk,
                          ret_failure);
        if (err == ERR_TIMEOUT && !deadline_ms)
            err = ERR_OK;
        else if (!err) {
            const Api__WatchEvents *events = chunk;
            for (size_t i = 0; i < events->n_events && goes_on && !err; i++) {
                const Api__WatchEvent *event = events->events[i];
                if (event->type == API__WATCH_EVENT__TYPE__BOOKMARK) continue;
                void *obj;
                why_t why;
                err = msg_unpack_stored(&arena, k->type, (bytes_t){event->object.data, event->object.len},
                                 &obj, &why);
                if (err)
                    broken_object(ret_failure, why.text);
                else
                    goes_on = changed(arg, event->type, obj, event->revision);
            }
            if (events->revision > *revision) *revision = events->revision;
        }
    }
    arena_done(&arena);
    return err;
}

err_t ctl_watch(ctl_t *ctl, const kind_t *k, const char *ns, const char *label_selector,
                const char *field_selector, int64_t revision, int64_t timeout_ms, watch_fn *changed,
                void *arg, failure_t *ret_failure) {
    if (!ctl_client(ctl)) exit(EXIT_FAILED);
    int64_t deadline_ms = timeout_ms ? clock_monotonic_ms() + timeout_ms : 0;
    enum { RESUMES_MAX = 20 };
    int64_t resumed_at = -1;
    int fruitless = 0;
    for (;;) {
        Api__Resource resource;
        resource_fill(&resource, k, ns, "");
        Api__Watch watch = {PROTOBUF_C_MESSAGE_INIT(&api__watch__descriptor)};
        watch.resource = &resource;
        watch.label_selector = or_empty(label_selector);
        watch.field_selector = or_empty(field_selector);
        watch.from_revision = revision;
        watch.bookmarks = true;
        client_stream_t *stream = client_open(ctl->client, "apiserver", &watch.base);
        err_t err = watch_stream(stream, k, &revision, deadline_ms, changed, arg, ret_failure);
        client_close(&stream);
        // A lost or ended stream goes on from the last revision, or with the present state when
        // that is too old; one that never gets anywhere does not.
        bool resumable = err == ERR_GAP || err == ERR_UNAVAILABLE || err == ERR_CANCELLED ||
                         err == ERR_OVERLOADED || err == ERR_EXPIRED;
        // An API server without its store refuses with ERR_OVERLOADED; that may last for long.
        fruitless = revision == resumed_at && err != ERR_OVERLOADED ? fruitless + 1 : 0;
        if (!resumable || fruitless > RESUMES_MAX) return err;
        resumed_at = revision;
        if (err == ERR_EXPIRED) revision = 0;
        wait_for(ASK_AGAIN_MS);
    }
}
