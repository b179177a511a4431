#include "actors/machine/check/config_check.h"
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/audit/audit_policy.h"
#include "actors/apiserver/http/auth/oidc_config.h"
#include "actors/apiserver/http/auth/token_file.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/dns/dns_actor.h"
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/containerd_extra.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/check/check_host.h"
#include "actors/machine/check/config_notes.h"
#include "actors/machine/check/config_values.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/shared/network/cluster_ranges.h"
#include "actors/store/store_actor.h"
#include "runtime/base/log.h"
#include "runtime/crypto/sealed.h"
#include "runtime/format/ip.h"
#include "runtime/io/path_probe.h"
#include "runtime/io/typed_file.h"
#include "runtime/linux/own_address.h"
#include "runtime/net/tls.h"
#include <errno.h>
#include <unistd.h>

enum { NODE_RANGES_BITS_MAX = 16 }; // as the controllers: at most 65,536 parts of podRange

// The configuration of one actor.
typedef struct {
    const role_t *role;
    const void *args;
    role_sources_t sources;
} checked_actor_t;

typedef struct {
    arena_t *arena;
    const topology_t *topology;
    checked_actor_t *first; // the first actor of each role, in the order of `roles`
    config_findings_t found;
} config_checker_t;

// ---- findings -----------------------------------------------------------------------------------
// Many actors may read the same file.
static void add_once(text_t *out, const char *lines) {
    if (!strstr(text_str(out), lines)) text_add(out, lines);
}

PRINTF_LIKE(3, 4) static void report(text_t *out, config_place_t at, const char *fmt, ...) {
    if (!at.node) return;
    text_t line = {.arena = out->arena};
    va_list args;
    va_start(args, fmt);
    text_addf(&line, "%s: %s: ", settings_place_text(out->arena, at), at.node->key);
    text_addv(&line, fmt, args);
    va_end(args);
    text_addc(&line, '\n');
    add_once(out, text_str(&line));
}

static config_place_t place_of(const config_checker_t *c, const checked_actor_t *a,
                               const char *key) {
    return a->role ? role_place(&a->sources, key) : (config_place_t){0};
}

static config_place_t either(config_place_t a, config_place_t b) { return a.node ? a : b; }

// ---- single values ------------------------------------------------------------------------------
static void check_rule(config_checker_t *c, const config_rule_t *rule, config_place_t at) {
    if (!at.node || at.node->type == NODE_NULL) return;
    bool is_list = at.node->type == NODE_LIST;
    for (const node_t *n = is_list ? at.node->first : at.node; n; n = is_list ? n->next : NULL) {
        const char *wanted = *n->text || rule->is_required ? rule->wanted(n->text) : NULL;
        const node_t element = {.line = n->line, .key = at.node->key};
        if (wanted)
            report(rule->is_error ? &c->found.errors : &c->found.warnings,
                   (config_place_t){at.file, &element}, "must be %s, but is \"%.80s\"", wanted,
                   n->text);
    }
}

// ---- files that options name --------------------------------------------------------------------
static void ignore_user(void *arg, const token_file_row_t *row) {}

static err_t check_tokens(const char *path, text_t *warnings, why_t *why) {
    arena_t *arena = warnings->arena;
    text_t text;
    err_t err = typed_file_read(arena, path, &text, why);
    return err ? err : token_file_parse(arena, path, text.at, ignore_user, NULL, warnings, why);
}

static err_t check_authentication(const char *path, text_t *warnings, why_t *why) {
    oidc_config_t config;
    text_t text;
    err_t err = typed_file_read(warnings->arena, path, &text, why);
    return err ? err : oidc_config_parse(warnings->arena, path, text_str(&text), &config, why);
}

static err_t check_audit_policy(const char *path, text_t *warnings, why_t *why) {
    arena_t *arena = warnings->arena;
    const audit_policy_t *policy;
    text_t text;
    err_t err = typed_file_read(arena, path, &text, why);
    return err ? err : audit_policy_parse(arena, path, text_str(&text), &policy, warnings, why);
}

static bool warn_of_hang(config_checker_t *c, config_place_t at) {
    why_t why;
    if (!at.node || !*at.node->text || !path_probe(at.node->text, &why)) return false;
    report(&c->found.warnings, at, "%s", why.text);
    return true;
}

// `out` gets the mistakes with which the file can still be read.
static void check_named_file(config_checker_t *c, config_place_t at, text_t *out,
                             err_t (*check)(const char *path, text_t *warnings, why_t *why)) {
    if (!at.node || !*at.node->text || warn_of_hang(c, at)) return;
    text_t warnings = {.arena = c->arena};
    why_t why = {0};
    err_t err = check(at.node->text, &warnings, &why);
    add_once(out, text_str(&warnings));
    if (err) report(&c->found.errors, at, "%s", why.text);
    c->found.lacks_file |= err == ERR_NOT_FOUND;
}

static void check_readable(config_checker_t *c, config_place_t at) {
    if (!at.node || !*at.node->text || warn_of_hang(c, at)) return;
    if (access(at.node->text, R_OK) < 0)
        report(&c->found.warnings, at, "%s: %s", at.node->text, strerror(errno));
}

// It is no error, because an address may appear later.
static void check_own_address(config_checker_t *c, config_place_t at) {
    if (at.node && ip_parse(or_empty(at.node->text)).family && !own_address_is_local(at.node->text))
        report(&c->found.notes, at, "this machine does not have %s, so nothing listens there",
               at.node->text);
}

// ---- options of one role ------------------------------------------------------------------------
static void check_apiserver(config_checker_t *c, const checked_actor_t *a) {
    const apiserver_args_t *args = a->args;
    uint64_t bits = 0;
    why_t why;
    check_named_file(c, place_of(c, a, "encryptionKeys"), &c->found.warnings, sealed_keys_check);
    if (admission_disable(args->disabled_plugins.at, args->disabled_plugins.len, &bits, &why))
        report(&c->found.errors, place_of(c, a, "disabledAdmissionPlugins"), "%s", why.text);
    if (admission_enable(args->enabled_plugins.at, args->enabled_plugins.len, &bits, &why))
        report(&c->found.errors, place_of(c, a, "enabledAdmissionPlugins"), "%s", why.text);
}

static void check_controllers(config_checker_t *c, const checked_actor_t *a) {
    const controllers_args_t *args = a->args;
    cidr_t range;
    if (!cidr_parse(args->pod_range, &range)) return;
    int64_t bits = args->node_range_bits;
    if (!cluster_node_bits(range, bits))
        report(&c->found.errors,
               either(place_of(c, a, "nodeRangeBits"), place_of(c, a, "podRange")),
               "%s cannot be divided into ranges of /%lld; nodeRangeBits must be %d to %d",
               args->pod_range, (long long)bits, range.bits + 1, range.bits + NODE_RANGES_BITS_MAX);
}

static void check_dns(config_checker_t *c, const checked_actor_t *a) {
    check_readable(c, place_of(c, a, "resolvConf"));
}

static void check_client_ca(config_checker_t *c, config_place_t at) {
    text_t pem;
    if (at.node && *at.node->text && !path_probe(at.node->text, NULL) &&
        !typed_file_read(c->arena, at.node->text, &pem, NULL) && !tls_can_trust(text_str(&pem)))
        report(&c->found.warnings, at, "%s has no certificate, or a damaged one", at.node->text);
}

static void check_gateway(config_checker_t *c, const checked_actor_t *a) {
    check_own_address(c, place_of(c, a, "address"));
    // A mistake in these gives a user other rights, or leaves requests out of the log.
    check_named_file(c, place_of(c, a, "tokenFile"), &c->found.errors, check_tokens);
    check_named_file(c, place_of(c, a, "authenticationConfig"), &c->found.errors,
                     check_authentication);
    check_named_file(c, place_of(c, a, "auditPolicy"), &c->found.errors, check_audit_policy);
    check_client_ca(c, place_of(c, a, "clientCAFile"));
    (void)warn_of_hang(c, place_of(c, a, "auditLog"));
}

// A mistake stops only the pulls of images, so it does not keep a machine from starting.
static void check_registries(config_checker_t *c, const checked_actor_t *a) {
    const kubelet_args_t *args = a->args;
    registries_t r;
    why_t why;
    check_readable(c, place_of(c, a, "registriesFile"));
    if (pull_settings_read(c->arena, args->registries_file, &r, &why))
        add_once(&c->found.warnings, arena_printf(c->arena, "%s\n", why.text));
    else if (!is_empty(args->socket) && (r.mirrors || r.configs || r.proxy))
        add_once(&c->found.warnings,
                 arena_printf(c->arena, "%s:1: this file has no effect with containerdSocket\n",
                              args->registries_file));
    add_once(&c->found.notes, or_empty(r.notes));
}

static void check_containerd_extra(config_checker_t *c, const checked_actor_t *a) {
    const kubelet_args_t args = kubelet_args_filled(c->arena, a->args, "node");
    CLEANUP(text_done) text_t toml = TEXT_HEAP;
    why_t why;
    containerd_config(&args, &(containerd_probe_t){0}, &toml);
    if (containerd_extra_apply(&args, &toml, &why) && is_empty(args.socket))
        add_once(&c->found.warnings, arena_printf(c->arena, "%s\n", why.text));
}

// A folder without Troupe's plugins is right if a CNI plugin of the user connects the pods.
static void check_plugins(config_checker_t *c, const checked_actor_t *a) {
    const char *folder = ((const kubelet_args_t *)a->args)->cni_bin_dir;
    const config_place_t at = place_of(c, a, "cniBinDir");
    check_readable(c, at);
    if (!is_empty(folder) && !access(folder, X_OK) &&
        access(arena_printf(c->arena, "%s/bridge", folder), X_OK))
        report(&c->found.notes, at, "%s lacks the CNI plugin bridge", folder);
}

static void check_kubelet(config_checker_t *c, const checked_actor_t *a) {
    const kubelet_args_t *args = a->args;
    check_registries(c, a);
    check_own_address(c, place_of(c, a, "address"));
    if (!args->simulated) check_containerd_extra(c, a);
    if (args->image_gc_low_percent >=
        (args->image_gc_high_percent ? args->image_gc_high_percent : 85))
        report(&c->found.warnings, place_of(c, a, "imageGCLowThresholdPercent"),
               "must be less than imageGCHighThresholdPercent");
    check_readable(c, place_of(c, a, "resolvConf"));
    check_plugins(c, a);
    if (args->cpu_milli < 0)
        report(&c->found.warnings, place_of(c, a, "cpuMilli"), "must not be negative");
    if (args->memory_bytes && args->reserved_memory_bytes >= args->memory_bytes)
        report(&c->found.warnings, place_of(c, a, "reservedMemory"), "must be less than memory");
}

static void check_store(config_checker_t *c, const checked_actor_t *a) {
    const store_args_t *args = a->args;
    if (args->election_timeout_ms && args->heartbeat_ms >= args->election_timeout_ms)
        report(&c->found.warnings, place_of(c, a, "heartbeat"),
               "must be shorter than electionTimeout");
}

static const struct {
    const char *role;
    void (*check)(config_checker_t *c, const checked_actor_t *a);
} role_checks[] = {
    {"apiserver", check_apiserver}, {"controllers", check_controllers}, {"dns", check_dns},
    {"gateway", check_gateway},     {"kubelet", check_kubelet},         {"store", check_store},
};

static void check_actor(config_checker_t *c, const topology_actor_t *actor) {
    checked_actor_t a = {.role = role_find(actor->role)};
    why_t why = {0};
    if (!a.role || !a.role->config) return; // role_check_topology reports mistakes of these
    if (role_args(a.role, c->topology, actor, c->arena, &a.args, &why) ||
        role_sources(a.role, c->topology, actor, c->arena, &a.sources, &why)) {
        add_once(&c->found.errors, arena_printf(c->arena, "%s\n", why.text));
        return;
    }
    for (const config_rule_t *rule = config_rules; rule->role; rule++)
        if (streq(rule->role, actor->role)) check_rule(c, rule, place_of(c, &a, rule->key));
    for (size_t i = 0; i < LENGTH_OF(role_checks); i++)
        if (streq(role_checks[i].role, actor->role)) role_checks[i].check(c, &a);
    if (!c->first[a.role - roles].role) c->first[a.role - roles] = a;
}

// ---- options of several roles -------------------------------------------------------------------
// Returns a configuration without args and places if the topology has no such actor.
static const checked_actor_t *first_of(const config_checker_t *c, const char *role) {
    static const checked_actor_t none;
    const role_t *found = role_find(role); // a program of tests may have other roles
    return found ? &c->first[found - roles] : &none;
}

static void check_inside(config_checker_t *c, config_place_t at, const char *inner,
                         const char *outer, const char *advice) {
    cidr_t small, large;
    if (!cidr_parse(inner, &small) || !cidr_parse(outer, &large)) return;
    if (small.bits < large.bits || !cidr_overlaps(small, large))
        report(&c->found.warnings, at, "%s is not inside %s; %s", inner, outer, advice);
}

static void check_apart(config_checker_t *c, config_place_t at, const char *pods,
                        const char *services) {
    cidr_t a, b;
    if (cidr_parse(pods, &a) && cidr_parse(services, &b) && cidr_overlaps(a, b))
        report(&c->found.warnings, at,
               "the range of pods (%s) and the range of services (%s) must not overlap", pods,
               services);
}

// The default of podRange takes the family of serviceRange.
static void check_families(config_checker_t *c, config_place_t at, const char *pods,
                           const char *services) {
    ip_family_t of_pods = cidr_parse_family(pods), of_services = cidr_parse_family(services);
    if (of_pods && of_services && of_pods != of_services && !streq(pods, CLUSTER_POD_RANGE) &&
        !streq(pods, CLUSTER_POD_RANGE_IPV6))
        report(&c->found.errors, at,
               "%s is not of the family of serviceRange %s; for dual stack see `troupe config "
               "explain podRangeIPv6`",
               pods, services);
}

static void check_ranges(config_checker_t *c) {
    const checked_actor_t *api = first_of(c, "apiserver"), *control = first_of(c, "controllers");
    const checked_actor_t *node = first_of(c, "proxy"), *kubelet = first_of(c, "kubelet");
    const apiserver_args_t *server = api->args;
    const controllers_args_t *controllers = control->args;
    const proxy_args_t *proxy = node->args;
    const config_place_t own_pods = place_of(c, node, "clusterCIDR"),
                         own_services = place_of(c, node, "serviceCIDR"),
                         own_part = place_of(c, kubelet, "podCIDR");
    if (server && controllers)
        check_families(c, place_of(c, control, "podRange"), controllers->pod_range,
                       server->service_range);
    if (server && controllers)
        check_apart(c, either(place_of(c, api, "serviceRange"), place_of(c, control, "podRange")),
                    controllers->pod_range, server->service_range);
    else if (proxy && own_pods.node && own_services.node)
        check_apart(c, own_services, proxy->cluster_cidr, proxy->service_cidr);
    if (!proxy) return;
    bool has_own_pods = !streq(proxy->cluster_cidr, CLUSTER_POD_RANGE);
    if (controllers && controllers->allocate_node_ranges && has_own_pods && !own_part.node)
        check_inside(c, own_pods, controllers->pod_range, proxy->cluster_cidr, "set only podRange");
    if (server && !streq(proxy->service_cidr, CLUSTER_SERVICE_RANGE))
        check_inside(c, own_services, server->service_range, proxy->service_cidr,
                     "set only serviceRange");
    if (own_part.node && (controllers || has_own_pods))
        check_inside(c, own_part, own_part.node->text,
                     has_own_pods ? proxy->cluster_cidr : controllers->pod_range,
                     "it must be a part of podRange");
}

static void check_domain(config_checker_t *c) {
    const checked_actor_t *dns = first_of(c, "dns");
    const kubelet_args_t *kubelet = first_of(c, "kubelet")->args;
    if (!kubelet || !dns->args) return;
    const char *domain = is_empty(kubelet->cluster_domain) ? dns_args_default.cluster_domain
                                                           : kubelet->cluster_domain;
    if (!streq(domain, ((const dns_args_t *)dns->args)->cluster_domain))
        report(&c->found.warnings, place_of(c, dns, "clusterDomain"),
               "pods use %s; set only clusterDomain in config.yaml", domain);
}

// A mistake stops only the backups, so it does not keep a master from starting.
static void check_backups(config_checker_t *c) {
    backup_config_t config;
    why_t why;
    if (first_of(c, "apiserver")->args &&
        backup_config_read_own(c->arena, &c->topology->vars, &config, &why))
        add_once(&c->found.warnings, arena_printf(c->arena, "%s\n", why.text));
}

// One config.yaml may serve masters and workers, but a flag is meant for this machine.
static void check_flags(config_checker_t *c) {
    settings_t settings;
    if (settings_load(c->arena, vars_settings(&c->topology->vars), &settings, NULL)) return;
    for (const setting_t *s = setting_table; s->key; s++) {
        const config_place_t at = settings_in_flags(&settings, s);
        if (!s->role || !at.node || at.node->line) continue;
        const char *role = role_or_backup(s->role) == &backup_role ? "apiserver" : s->role;
        backup_config_t config;
        why_t why;
        if (!role_is_in(c->topology, role))
            report(&c->found.errors, at, "has no effect, because this machine runs no %s", role);
        else if (role_or_backup(s->role) == &backup_role &&
                 backup_config_read_own(c->arena, &c->topology->vars, &config, &why))
            add_once(&c->found.errors, arena_printf(c->arena, "%s\n", why.text));
    }
}

config_findings_t config_check(arena_t *arena, const topology_t *t) {
    size_t roles_len = 0;
    while (roles[roles_len].role) roles_len++;
    config_checker_t c = {
        .arena = arena,
        .topology = t,
        .first = ARENA_ARRAY(arena, checked_actor_t, roles_len),
        .found = {.errors.arena = arena, .warnings.arena = arena, .notes.arena = arena}};
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++)
            for (size_t a = 0; a < t->processes[p].dispatchers[d].actors_len; a++)
                check_actor(&c, &t->processes[p].dispatchers[d].actors[a]);
    check_ranges(&c);
    check_domain(&c);
    check_backups(&c);
    check_flags(&c);
    config_notes_unknown_keys(&c.found.errors, t);
    config_notes(&c.found.notes, t);
    return c.found;
}

// ---- the start ----------------------------------------------------------------------------------
bool config_check_is_new(arena_t *arena, const char *data) {
    return access(last_start_file(arena, data), F_OK) < 0 &&
           access(arena_printf(arena, "%s/store", data), F_OK) < 0;
}

bool config_check_has_own_cni(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    kubelet_args_t args = {0};
    return !role_read(role_find("kubelet"), vars, &arena, &args, NULL, NULL) &&
           !is_empty(args.cni_bin_dir);
}

static err_t judge(arena_t *arena, const topology_t *t, unsigned flags, why_t *why) {
    config_findings_t found = config_check(arena, t);
    bool is_new = config_check_is_new(arena, t->vars.data);
    if (found.errors.len || is_new) add_once(&found.errors, text_str(&found.warnings));
    if (found.errors.len)
        return why_set(why, found.lacks_file ? ERR_UNAVAILABLE : ERR_INVALID, "%.*s",
                       (int)found.errors.len - 1, found.errors.at);
    text_add(&found.warnings, text_str(&found.notes));
    for (char *rest = found.warnings.at; flags & CONFIG_CHECK_LOGS && !is_empty(rest);)
        log_warn("troupe", "%s", strsep(&rest, "\n"));
    return is_new && flags & CONFIG_CHECK_ROUTES ? check_host_ranges(arena, t, why) : ERR_OK;
}

err_t config_check_start(const char *topology, const topology_vars_t *vars, unsigned flags,
                         why_t *why) {
    arena_t arena = {0};
    topology_t t;
    err_t err = topology_load(&arena, topology, vars, &t, why);
    if (!err) err = judge(&arena, &t, flags, why);
    arena_done(&arena);
    return err;
}
