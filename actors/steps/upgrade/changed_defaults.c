#include "actors/steps/upgrade/changed_defaults.h"
#include "actors/apiserver/admission/podsecurity.h"
#include "actors/apiserver/http/auth/oidc_config.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/machine/admin/admin_pods.h"
#include "actors/machine/compare/wanted_world_read.h"
#include "actors/machine/topology/role.h"
#include "actors/shared/command/client_scheme.h"
#include "actors/steps/upgrade/upgrade_backups.h"
#include "actors/steps/upgrade/upgrade_network.h"
#include "actors/steps/upgrade/upgrade_servers.h"
#include "runtime/base/fs.h"
#include "runtime/io/typed_file.h"

// ---- this machine -------------------------------------------------------------------------------
static void find_refused_pulls(arena_t *arena, const topology_t *t, text_t *findings) {
    const kubelet_args_t *kubelet = role_first_args("kubelet", t, arena);
    registries_t registries;
    why_t why;
    if (kubelet && pull_settings_read(arena, kubelet->registries_file, &registries, &why))
        text_addf(findings, "no image would be pulled: %s\n", why.text);
}

// Release 0.4.0 writes the cause into such a file, and goes on as root.
static void find_root_processes(arena_t *arena, const topology_t *t, text_t *findings) {
    static const char *const marks[] = {"control-keeps-root", "edge-keeps-root"};
    for (size_t i = 0; i < LENGTH_OF(marks); i++) {
        char cause[WHY_TEXT_MAX];
        if (fs_read_start(arena_printf(arena, "%s/%s", t->vars.run, marks[i]), cause, sizeof cause))
            text_addf(findings, "this process would not start: %.*s\n", (int)strcspn(cause, "\n"),
                      cause);
    }
}

static void find_logins(arena_t *arena, const topology_t *t, text_t *findings) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    oidc_config_t config = {};
    text_t text;
    if (!gateway || is_empty(gateway->authentication_config)) return;
    // The check of the configuration reports a file that cannot be read.
    if (typed_file_read(arena, gateway->authentication_config, &text, nullptr) ||
        oidc_config_parse(arena, gateway->authentication_config, text_str(&text), &config, nullptr))
        return;
    for (size_t i = 0; i < config.len; i++) {
        const oidc_issuer_t *issuer = &config.issuers[i];
        upgrade_servers_check_url(arena_printf(arena, "the issuer %s", issuer->url),
                                  issuer->discovery_url, issuer->authorities, findings);
        if (oidc_issuer_may_name_system(issuer))
            text_addf(findings,
                      "logins by %s are refused if their user or a group begins with \"system:\"\n",
                      issuer->url);
    }
}

// ---- the cluster --------------------------------------------------------------------------------
// The controllers of 0.4.0 do not publish these kinds.
static err_t read_access_policies(client_t *client, arena_t *arena, const scheme_t *scheme,
                                  wanted_world_t *world, why_t *why) {
    err_t err = ERR_OK;
    for (gateway_api_kind_t k = GATEWAY_API_FIRST_FOREIGN; !err && k < GATEWAY_API_KINDS; k++) {
        const gateway_api_names_t names = gateway_api_names[k];
        const kind_t *served = scheme_by_plural(scheme, names.group, "", names.plural);
        if (!served) continue;
        const kind_t kind = gateway_api_kind(k, served->version);
        err = admin_list(client, arena, &kind, "", "", &world->gateway_api[k], why);
    }
    return err;
}

static void find_refused_pods(arena_t *arena, const wanted_world_t *world, text_t *findings) {
    for (size_t n = 0; n < world->namespaces.len; n++) {
        const ProtobufCMessage *ns = world->namespaces.at[n];
        const char *name = object_meta_read(ns)->name, *refusal = nullptr;
        if (!object_label(ns, "pod-security.kubernetes.io/enforce-version")) continue;
        for (size_t i = 0; !refusal && i < world->pods.len; i++)
            if (streq(object_meta_read(world->pods.at[i])->namespace_, name))
                refusal = podsecurity_find_too_new(arena, ns, world->pods.at[i]);
        if (refusal) text_addf(findings, "namespace %s: new pods are refused: %s\n", name, refusal);
    }
}

static err_t find_in_objects(client_t *client, arena_t *arena, text_t *findings, why_t *why) {
    CLEANUP(wanted_world_done) wanted_world_t world = {};
    const scheme_t *scheme = nullptr;
    err_t err = client_scheme(client, arena, &scheme, why);
    if (!err) err = read_access_policies(client, arena, scheme, &world, why);
    if (!err) err = wanted_world_read(client, arena, &world, why);
    if (!err) err = admin_pods_add_workloads(client, arena, &world.pods, why);
    if (!err) text_add(findings, upgrade_network_changes(arena, &world));
    if (!err) find_refused_pods(arena, &world, findings);
    if (!err) err = upgrade_servers_check(client, &world, scheme, findings, why);
    scheme_unref(&scheme);
    return err;
}

static err_t ask_if_older(client_t *client, arena_t *arena, bool *ret_is_older, why_t *why) {
    const Api__VersionRequest request = API__VERSION_REQUEST__INIT;
    void *reply = nullptr;
    const err_t err =
        admin_ask(client, arena, &request.base, &api__version_reply__descriptor, &reply, why);
    *ret_is_older = !err && strverscmp(((const Api__VersionReply *)reply)->version, "0.5") < 0;
    return err;
}

static void find_on_master(arena_t *arena, const topology_t *t, text_t *findings) {
    constexpr int CONNECT_WAIT_MS = 3000;
    client_t *client = nullptr;
    bool is_older = false;
    why_t why;
    err_t err = admin_connect(&t->vars, CONNECT_WAIT_MS, &client, &why);
    if (!err) err = ask_if_older(client, arena, &is_older, &why);
    if (is_older) find_logins(arena, t, findings);
    if (is_older) err = find_in_objects(client, arena, findings, &why);
    if (is_older && !err) err = upgrade_backups_check(client, arena, &t->vars, findings, &why);
    client_destroy(&client);
    if (err)
        text_addf(findings,
                  "the cluster's objects cannot be checked; start the installed version, and try "
                  "again: %s\n",
                  why.text);
}

void changed_defaults_find(arena_t *arena, const topology_t *t, text_t *findings) {
    if (!fs_is_missing(arena_printf(arena, "%s/" CHANGED_DEFAULTS_ACCEPTED, t->vars.config)))
        return;
    find_refused_pulls(arena, t, findings);
    find_root_processes(arena, t, findings);
    if (role_is_in(t, "apiserver")) find_on_master(arena, t, findings);
}
