#include "cli/troupe/upgrade/upgrade_servers.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/base64.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/url.h"
#include "runtime/net/https_client.h"

constexpr int CALL_MS = 5000;
constexpr int HTTPS_PORT = 443;

typedef struct {
    const char *what; // for the finding
    https_client_t https;
    const char *path;
    const char *review_version; // nullptr: it is no admission webhook
    bool may_patch;
} upgrade_server_t;

// ---- one call -----------------------------------------------------------------------------------
static const char *print_review(arena_t *arena, const char *version) {
    return json_printf(
        arena,
        "{'apiVersion':'%s','kind':'AdmissionReview','request':{"
        "'uid':'00000000-0000-0000-0000-000000000000','dryRun':true,'operation':'CREATE',"
        "'kind':{'group':'','version':'v1','kind':'ConfigMap'},"
        "'resource':{'group':'','version':'v1','resource':'configmaps'},"
        "'name':'upgrade-check','namespace':'default','userInfo':{'username':'troupe'},"
        "'object':{'apiVersion':'v1','kind':'ConfigMap',"
        "'metadata':{'name':'upgrade-check','namespace':'default'}}}}",
        arena_printf(arena, "admission.k8s.io/%s", version));
}

// A webhook may reject the made-up object with any error, so only a review is judged.
static const char *find_flaw(arena_t *arena, const upgrade_server_t *server, const text_t *body) {
    node_t *review = nullptr;
    if (!streq(or_empty(server->review_version), "v1") ||
        node_parse_json(arena, text_str(body), body->len, SIZE_MAX, &review, nullptr) ||
        !node_get(review, "response"))
        return nullptr;
    if (is_empty(node_get_str(review, "kind")) || is_empty(node_get_str(review, "apiVersion")))
        return "its answer lacks kind or apiVersion";
    if (!server->may_patch && !is_empty(node_get_str(node_get(review, "response"), "patch")))
        return "it validates, but answers with a patch";
    return nullptr;
}

static void call(upgrade_server_t server, text_t *findings) {
    arena_t *arena = findings->arena;
    const char *review =
        server.review_version ? print_review(arena, server.review_version) : nullptr;
    https_answer_t answer;
    why_t why;
    server.https.timeout_ms = CALL_MS;
    const err_t err = https_call(&server.https, server.path, review, &answer, &why);
    const char *flaw = err ? why.text : find_flaw(arena, &server, &answer.body);
    if (err == ERR_UNAVAILABLE) flaw = "it does not answer, so its certificate cannot be checked";
    if (flaw) text_addf(findings, "%s: %s\n", server.what, flaw);
    https_answer_done(&answer);
}

static void call_url(upgrade_server_t server, const char *text, text_t *findings) {
    url_t url;
    if (url_parse(findings->arena, text, &url, nullptr)) return; // no release can call it
    server.https.address =
        ip_with_port(findings->arena, url.host, (int)strtol(url.port, nullptr, 10));
    server.https.server_name = url.host;
    server.path = url.path;
    call(server, findings);
}

void upgrade_servers_check_url(const char *what, const char *url, const char *authorities,
                               text_t *findings) {
    call_url((upgrade_server_t){.what = what, .https.ca = authorities}, url, findings);
}

// ---- the objects --------------------------------------------------------------------------------
// `config` has a `caBundle`, and a `url` or a `service`.
static err_t call_configured(client_t *client, upgrade_server_t server, const node_t *config,
                             text_t *findings, why_t *why) {
    arena_t *arena = findings->arena;
    const char *bundle = or_empty(node_get_str(config, "caBundle"));
    const node_t *reference = node_get(config, "service");
    size_t len = 0;
    server.https.ca = or_empty(base64_decode(arena, bundle, strlen(bundle), &len));
    if (node_get_str(config, "url")) call_url(server, node_get_str(config, "url"), findings);
    if (!reference) return ERR_OK;
    const char *ns = or_empty(node_get_str(reference, "namespace"));
    const char *name = or_empty(node_get_str(reference, "name"));
    void *found = nullptr;
    int64_t port = HTTPS_PORT;
    const err_t err = admin_get(client, arena, &service_kind, ns, name, &found, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err; // without it, no release can call
    const Core__ServiceSpec *spec = ((const Core__Service *)found)->spec;
    if (node_get(reference, "port")) (void)node_is_int(node_get(reference, "port"), &port);
    const char *host = is_empty(spec->externalname) ? spec->clusterip : spec->externalname;
    server.https.address = ip_with_port(arena, or_empty(host), (int)port);
    server.https.server_name = arena_printf(arena, "%s.%s.svc", name, ns);
    server.path = is_empty(node_get_str(reference, "path")) ? "/" : node_get_str(reference, "path");
    call(server, findings);
    return ERR_OK;
}

static const char *review_version_of(const node_t *webhook) {
    const node_t *versions = node_get(webhook, "admissionReviewVersions");
    for (const node_t *n = versions ? versions->first : nullptr; n; n = n->next)
        if (streq(n->text, "v1") || streq(n->text, "v1beta1")) return n->text;
    return "v1";
}

static err_t check_object(client_t *client, const kind_t *kind, const ProtobufCMessage *object,
                          text_t *findings, why_t *why) {
    arena_t *arena = findings->arena;
    const node_t *tree = object_tree(arena, kind, object), *spec = node_get(tree, "spec");
    upgrade_server_t server = {.what = arena_printf(arena, "%s %s", kind->name,
                                                    object_meta_read(object)->name),
                               .may_patch = kind == &mutatingwebhookconfiguration_kind};
    if (kind == &customresourcedefinition_kind) {
        const node_t *webhook = node_get(node_get(spec, "conversion"), "webhook");
        return call_configured(client, server, node_get(webhook, "clientConfig"), findings, why);
    }
    if (kind == &apiservice_kind) {
        const node_t *skips = node_get(spec, "insecureSkipTLSVerify");
        if (skips && skips->is_true) return ERR_OK;
        return call_configured(client, server, spec, findings, why);
    }
    const node_t *webhooks = node_get(tree, "webhooks");
    err_t err = ERR_OK;
    for (const node_t *n = webhooks ? webhooks->first : nullptr; !err && n; n = n->next) {
        server.review_version = review_version_of(n);
        err = call_configured(client, server, node_get(n, "clientConfig"), findings, why);
    }
    return err;
}

err_t upgrade_servers_check(client_t *client, text_t *findings, why_t *why) {
    const kind_t *const kinds[] = {&mutatingwebhookconfiguration_kind,
                                   &validatingwebhookconfiguration_kind,
                                   &customresourcedefinition_kind, &apiservice_kind};
    err_t err = ERR_OK;
    for (size_t k = 0; !err && k < LENGTH_OF(kinds); k++) {
        CLEANUP(arena_done) arena_t arena = {};
        admin_list_t all = {};
        err = admin_list(client, &arena, kinds[k], "", "", &all, why);
        for (size_t i = 0; !err && i < all.len; i++)
            err = check_object(client, kinds[k], all.at[i], findings, why);
    }
    return err;
}
