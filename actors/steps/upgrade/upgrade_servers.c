#include "actors/steps/upgrade/upgrade_servers.h"
#include "actors/apiserver/admission/webhook_review.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/base64.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/url.h"
#include "runtime/net/https_client.h"

constexpr int CALL_MS = 5000;
constexpr int HTTPS_PORT = 443;
constexpr int HTTP_OK = 200;

#define REVIEW_UID "00000000-0000-0000-0000-000000000000"

typedef struct {
    const char *what; // for the finding
    https_client_t https;
    const char *path;
    const char *review; // for an admission webhook; nullptr: the server gets a GET
    bool is_beta, may_patch;
    bool may_be_absent; // requests pass without it
} upgrade_server_t;

// ---- one call -----------------------------------------------------------------------------------
// The API server's own function judges the answer.
static const char *find_flaw(arena_t *arena, const upgrade_server_t *server,
                             const https_answer_t *reply) {
    const review_question_t question = {.uid = REVIEW_UID, .is_beta = server->is_beta};
    const bytes_t body = {(const uint8_t *)reply->body.at, reply->body.len};
    review_answer_t answer;
    why_t why;
    if (!server->review) return nullptr;
    if (reply->code != HTTP_OK)
        return arena_printf(arena, "it answers a dry run with %d, so its reviews cannot be checked",
                            reply->code);
    if (webhook_review_read(arena, body, &question, &answer, &why))
        return arena_strdup(arena, why.text);
    return answer.patch.len && !server->may_patch && !server->is_beta
               ? "it validates, but answers with a patch"
               : nullptr;
}

static void call(upgrade_server_t server, text_t *findings) {
    https_answer_t answer;
    why_t why;
    server.https.timeout_ms = CALL_MS;
    const err_t err = https_call(&server.https, server.path, server.review, &answer, &why);
    const char *flaw = err ? why.text : find_flaw(findings->arena, &server, &answer);
    if (err == ERR_UNAVAILABLE)
        flaw = server.may_be_absent ? nullptr : "it does not answer, so it cannot be checked";
    if (flaw) text_addf(findings, "%s: %s\n", server.what, flaw);
    https_answer_done(&answer);
}

static void call_url(upgrade_server_t server, const char *text, text_t *findings) {
    url_t url;
    why_t why;
    if (url_parse_https(findings->arena, text, &url, &why))
        return text_addf(findings, "%s: it cannot be called: %s\n", server.what, why.text);
    server.https.address =
        ip_with_port(findings->arena, url.host, (int)strtol(url.port, nullptr, 10));
    server.https.server_name = url.host;
    server.path = url.target;
    call(server, findings);
}

void upgrade_servers_check_url(const char *what, const char *url, const char *authorities,
                               text_t *findings) {
    call_url((upgrade_server_t){.what = what, .https.ca = authorities}, url, findings);
}

// ---- where a server is --------------------------------------------------------------------------
// Returns a ready endpoint of the Service's port as HOST:PORT, or nullptr.
static const char *find_endpoint(arena_t *arena, const wanted_world_t *world,
                                 const Core__Service *service, int64_t port) {
    if (!is_empty(service->spec->externalname))
        return ip_with_port(arena, service->spec->externalname, (int)port);
    const char *name = nullptr;
    for (size_t i = 0; i < service->spec->n_ports; i++)
        if (service->spec->ports[i]->port == port) name = or_empty(service->spec->ports[i]->name);
    const wanted_slices_t slices = wanted_world_slices(world, wanted_key_of(arena, &service->base));
    for (size_t s = 0; name && s < slices.len; s++) {
        const Discovery__EndpointSlice *slice = slices.at[s];
        int target = 0;
        for (size_t i = 0; i < slice->n_ports; i++)
            if (streq(or_empty(slice->ports[i]->name), name)) target = slice->ports[i]->port;
        for (size_t i = 0; target && i < slice->n_endpoints; i++) {
            const Discovery__Endpoint *e = slice->endpoints[i];
            const bool is_ready =
                !e->conditions || !e->conditions->has_ready || e->conditions->ready;
            if (is_ready && e->n_addresses) return ip_with_port(arena, e->addresses[0], target);
        }
    }
    return nullptr;
}

// `config` has a `caBundle`, and a `url` or a `service`.
static void call_configured(const wanted_world_t *world, upgrade_server_t server,
                            const node_t *config, text_t *findings) {
    arena_t *arena = findings->arena;
    const char *bundle = or_empty(node_get_str(config, "caBundle"));
    const node_t *reference = node_get(config, "service");
    size_t len = 0;
    server.https.ca = or_empty(base64_decode(arena, bundle, strlen(bundle), &len));
    if (node_get_str(config, "url")) call_url(server, node_get_str(config, "url"), findings);
    const char *ns = or_empty(node_get_str(reference, "namespace"));
    const char *name = or_empty(node_get_str(reference, "name"));
    const Core__Service *service =
        wanted_world_service(world, arena_printf(arena, "%s/%s", ns, name));
    int64_t port = HTTPS_PORT;
    if (!service) return;
    if (node_get(reference, "port")) (void)node_is_int(node_get(reference, "port"), &port);
    server.https.address = find_endpoint(arena, world, service, port);
    server.https.server_name = arena_printf(arena, "%s.%s.svc", name, ns);
    server.path = is_empty(node_get_str(reference, "path")) ? "/" : node_get_str(reference, "path");
    if (server.https.address)
        call(server, findings);
    else if (!server.may_be_absent)
        text_addf(findings, "%s: its Service has no endpoint, so it cannot be checked\n",
                  server.what);
}

// ---- what a webhook is asked --------------------------------------------------------------------
static const char *first_text(const node_t *map, const char *key) {
    const node_t *list = node_get(map, key);
    return list && list->first ? list->first->text : "";
}

// Returns the kind of the webhook's first rule, or that of pods if the rule has wildcards.
static const kind_t *find_reviewed_kind(const scheme_t *scheme, const node_t *webhook) {
    const node_t *rules = node_get(webhook, "rules"), *rule = rules ? rules->first : nullptr;
    const char *version = first_text(rule, "apiVersions");
    const kind_t *kind =
        scheme_by_plural(scheme, first_text(rule, "apiGroups"), streq(version, "*") ? "" : version,
                         first_text(rule, "resources"));
    return kind ? kind : &pod_kind;
}

// The object is made up: the webhook's selectors may keep a stored one from it.
static const char *print_review(arena_t *arena, const kind_t *kind, bool is_beta) {
    const char *group = or_empty(kind->group);
    const char *spec =
        kind == &pod_kind ? "{\"containers\":[{\"name\":\"c\",\"image\":\"c\"}]}" : "{}";
    const char *head = json_printf(
        arena,
        "{'apiVersion':'%s','kind':'AdmissionReview','request':{'uid':'" REVIEW_UID "',"
        "'dryRun':true,'operation':'CREATE','kind':{'group':'%s','version':'%s','kind':'%s'},"
        "'resource':{'group':'%s','version':'%s','resource':'%s'},"
        "'name':'upgrade-check','namespace':'default','userInfo':{'username':'troupe'},"
        "'object':{'apiVersion':'%s','kind':'%s',"
        "'metadata':{'name':'upgrade-check','namespace':'default'},'spec':",
        is_beta ? "admission.k8s.io/v1beta1" : "admission.k8s.io/v1", group, kind->version,
        kind->name, group, kind->version, kind->plural,
        arena_printf(arena, "%s%s%s", group, *group ? "/" : "", kind->version), kind->name);
    return arena_printf(arena, "%s%s}}}", head, spec);
}

static bool wants_beta(const node_t *webhook) {
    const node_t *versions = node_get(webhook, "admissionReviewVersions");
    for (const node_t *n = versions ? versions->first : nullptr; n; n = n->next)
        if (streq(n->text, "v1") || streq(n->text, "v1beta1")) return streq(n->text, "v1beta1");
    return false;
}

// ---- the objects --------------------------------------------------------------------------------
static void check_object(const wanted_world_t *world, const scheme_t *scheme, const kind_t *kind,
                         const ProtobufCMessage *object, text_t *findings) {
    arena_t *arena = findings->arena;
    const node_t *tree = object_tree(arena, kind, object), *spec = node_get(tree, "spec");
    const node_t *conversion = node_get(node_get(spec, "conversion"), "webhook");
    const node_t *skips = node_get(spec, "insecureSkipTLSVerify");
    const node_t *webhooks = node_get(tree, "webhooks");
    upgrade_server_t server = {.what = arena_printf(arena, "%s %s", kind->name,
                                                    object_meta_read(object)->name),
                               .may_patch = kind == &mutatingwebhookconfiguration_kind};
    if (conversion) call_configured(world, server, node_get(conversion, "clientConfig"), findings);
    if (kind == &apiservice_kind && !(skips && skips->is_true))
        call_configured(world, server, spec, findings);
    for (const node_t *n = webhooks ? webhooks->first : nullptr; n; n = n->next) {
        server.is_beta = wants_beta(n);
        server.may_be_absent = streq(or_empty(node_get_str(n, "failurePolicy")), "Ignore");
        server.review = print_review(arena, find_reviewed_kind(scheme, n), server.is_beta);
        call_configured(world, server, node_get(n, "clientConfig"), findings);
    }
}

err_t upgrade_servers_check(client_t *client, const wanted_world_t *world, const scheme_t *scheme,
                            text_t *findings, why_t *why) {
    const kind_t *const kinds[] = {&mutatingwebhookconfiguration_kind,
                                   &validatingwebhookconfiguration_kind,
                                   &customresourcedefinition_kind, &apiservice_kind};
    err_t err = ERR_OK;
    for (size_t k = 0; !err && k < LENGTH_OF(kinds); k++) {
        CLEANUP(arena_done) arena_t arena = {};
        admin_list_t all = {};
        err = admin_list(client, &arena, kinds[k], "", "", &all, why);
        for (size_t i = 0; !err && i < all.len; i++)
            check_object(world, scheme, kinds[k], all.at[i], findings);
    }
    return err;
}
