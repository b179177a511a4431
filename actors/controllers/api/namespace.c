// namespace - performs namespace_plan. A key is a namespace's name.
#include "actors/controllers/api/namespace_conditions.h"
#include "actors/controllers/api/namespace_plan.h"
#include "actors/controllers/api/namespace_served.h"
#include "actors/controllers/common/in_namespace.h"
#include "actors/controllers/rows.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/api/message/conditions.h"

enum { NAMESPACES, ACCOUNTS, API_SERVICES, SERVICES };
static const follow_t follows[] = {
    [NAMESPACES] = {"", "v1", "Namespace"},
    [ACCOUNTS] = {"", "v1", "ServiceAccount"},
    [API_SERVICES] = {"apiregistration.k8s.io", "v1", "APIService"},
    [SERVICES] = {"", "v1", "Service"},
    {0},
};

enum { PASS_MS = 300 };         // from one pass to the next: pods take their time
enum { FAILED_PASS_MS = 5000 }; // the same after the server of an APIService has failed

typedef struct {
    namespace_pass_t asked; // every collection of it was asked for
    int64_t found;          // objects that were still there, or collections that failed
    served_pass_t served;
} pass_t;

static void forget(void *memory) { served_pass_done(&((pass_t *)memory)->served); }

static void on_account(void *arg, const record_t *was, const record_t *is) {
    if (!is && streq(was->name, "default")) controller_touch(arg, was->namespace_);
}

static void start(controller_t *c) {
    controller_touch_each(c, NAMESPACES);
    informer_subscribe(controller_cache(c, ACCOUNTS), on_account, c);
}

static void make_account(controller_t *c, const char *ns) {
    Core__ServiceAccount *account =
        MSG_NEW(controller_arena(c), Core__ServiceAccount, core__service_account__descriptor);
    account->metadata =
        MSG_NEW(controller_arena(c), Meta__ObjectMeta, meta__object_meta__descriptor);
    account->metadata->name = "default";
    account->metadata->namespace_ = ns;
    controller_create(c, controller_kind(c, ACCOUNTS), &account->base);
}

// Returns false if the server has been uninstalled, if its pods were in this namespace, or if it is
// outside the cluster. Troupe passes no request to such a server, so it has stored nothing there.
static bool may_have_objects(controller_t *c, const Apiregistration__APIService *api,
                             const char *ns) {
    const Apiregistration__ServiceReference *to = api->spec ? api->spec->service : NULL;
    if (!to || streq(or_empty(to->namespace_), ns)) return false;
    const record_t *r =
        informer_get(controller_cache(c, SERVICES), or_empty(to->namespace_), or_empty(to->name));
    const Core__ServiceSpec *service = r ? RECORD_AS(Core__Service, r)->spec : NULL;
    const Apiregistration__APIServiceCondition *available = CONDITION_OF(api->status, "Available");
    return service && !streq(or_empty(service->type), "ExternalName") &&
           !(available && streq(or_empty(available->reason), "EndpointsAccessError"));
}

static void add_served_groups(controller_t *c, const char *ns, served_pass_t *served) {
    const records_t all = informer_all(controller_cache(c, API_SERVICES));
    for (size_t i = 0; i < all.len; i++) {
        const Apiregistration__APIService *api = RECORD_AS(Apiregistration__APIService, all.at[i]);
        if (may_have_objects(c, api, ns))
            served_pass_add(served, or_empty(api->spec->group), or_empty(api->spec->version));
    }
}

static void send_served_calls(controller_t *c, const char *ns, served_pass_t *served) {
    enum { CALLS_AT_ONCE = 8 };
    for (size_t n = 0; n < CALLS_AT_ONCE && served->sent < served->calls.len; n++) {
        const served_call_t *call = &served->calls.at[served->sent];
        controller_read(c, ns, arena_printf(controller_arena(c), "%zu", served->sent++),
                        (Webhook__Read){.group = call->group,
                                        .version = call->version,
                                        .path = call->path,
                                        .empties_namespace = true,
                                        .is_delete = call->step == SERVED_DELETE});
    }
    controller_touch(c, ns);
}

static void delete_some(controller_t *c, const char *ns, namespace_pass_t pass) {
    const kind_t *kind;
    pass_t *memory = controller_memory(c, ns);
    forget(memory);
    *memory = (pass_t){.asked = pass};
    if (pass == NAMESPACE_PASS_REST) add_served_groups(c, ns, &memory->served);
    for (size_t i = 0; (kind = scheme_at(controller_scheme(c), i)); i++)
        if (!kind->stored_as && kind->namespaced && kind_has_verb(kind, "deletecollection") &&
            (kind == &pod_kind) == (pass == NAMESPACE_PASS_PODS))
            controller_delete_all(c, kind, ns);
    controller_touch(c, ns); // when every answer is there
}

// Says what is left. False: it is said already.
static bool tell_rest(controller_t *c, const Core__Namespace *ns) {
    arena_t *arena = controller_arena(c);
    const pass_t *pass = controller_memory(c, ns->metadata->name);
    const kind_t *kind;
    size_t max = 0, len = 0;
    while (scheme_at(controller_scheme(c), max)) max++;
    namespace_rest_t *rests = ARENA_ARRAY(arena, namespace_rest_t, max + 1);
    for (size_t i = 0; (kind = scheme_at(controller_scheme(c), i)); i++) {
        if (kind->stored_as || !kind->namespaced) continue;
        rests[len] = (namespace_rest_t){kind, controller_in_namespace(c, kind, ns->metadata->name)};
        len += rests[len].objects.len > 0;
    }
    const Core__NamespaceStatus *status =
        namespace_conditions(ns, rests, len, &pass->served, actor_wall_ms(controller_actor(c)),
                             arena);
    if (status) controller_write_status(c, NAMESPACES, &ns->base, &status->base);
    return status != NULL;
}

static void finalize(controller_t *c, const Core__Namespace *ns) {
    arena_t *arena = controller_arena(c);
    Core__Namespace *changed = MSG_NEW(arena, Core__Namespace, core__namespace__descriptor);
    *changed = *ns;
    changed->spec = MSG_NEW(arena, Core__NamespaceSpec, core__namespace_spec__descriptor);
    changed->spec->finalizers = ARENA_ARRAY(arena, const char *, ns->spec->n_finalizers + 1);
    for (size_t i = 0; i < ns->spec->n_finalizers; i++)
        if (!streq(ns->spec->finalizers[i], "kubernetes"))
            changed->spec->finalizers[changed->spec->n_finalizers++] = ns->spec->finalizers[i];
    controller_update(c, controller_kind(c, NAMESPACES), "finalize", &changed->base);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, NAMESPACES), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    pass_t *pass = controller_memory(c, key);
    if (pass->served.sent < pass->served.calls.len) return send_served_calls(c, key, &pass->served);
    namespace_view_t view = {
        .namespace_ = RECORD_AS(Core__Namespace, r),
        .has_account = informer_get(controller_cache(c, ACCOUNTS), key, "default"),
        .pass = pass->asked,
        .pass_found = pass->found + pass->served.found,
    };
    switch (namespace_plan(&view)) {
    case NAMESPACE_NOTHING: break;
    case NAMESPACE_MAKE_ACCOUNT: make_account(c, key); break;
    case NAMESPACE_DELETE_PODS: delete_some(c, key, NAMESPACE_PASS_PODS); break;
    case NAMESPACE_DELETE_CONTENTS: delete_some(c, key, NAMESPACE_PASS_REST); break;
    case NAMESPACE_WAIT:
        pass->asked = NAMESPACE_PASS_NONE;
        tell_rest(c, view.namespace_);
        controller_touch_after(c, key, pass->served.failure ? FAILED_PASS_MS : PASS_MS);
        break;
    case NAMESPACE_FINALIZE:
        // Others wait, too: the namespace stays, and says that it is empty.
        if (view.namespace_->spec->n_finalizers > 1 && tell_rest(c, view.namespace_)) break;
        pass->asked = NAMESPACE_PASS_NONE;
        finalize(c, view.namespace_);
        break;
    }
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    pass_t *pass = controller_memory(c, w->key);
    if (w->verb == WRITE_READ) {
        const Webhook__Answer *answer = (const Webhook__Answer *)obj;
        const size_t at = strtoul(w->name, NULL, 10);
        if (failure) return served_pass_fail(&pass->served, at, failure->why);
        return served_pass_answer(&pass->served, w->key, at, answer->code,
                                  (bytes_t){answer->body.data, answer->body.len});
    }
    if (w->verb != WRITE_DELETE_ALL) return;
    bool is_gone = failure && failure->err == ERR_NOT_FOUND; // a custom kind that was removed
    pass->found += !failure ? w->deleted : !is_gone;
}

const controller_def_t namespace_controller = {
    .name = "namespace-controller",
    .follows = follows,
    .memory_size = sizeof(pass_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
