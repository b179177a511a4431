// Values of component files: which are errors, which are warnings, and when a start is refused.
#include "actors/dns/dns_actor.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/config_values.h"
#include "actors/machine/topology/role.h"
#include "support/leaks.h"
#include <sys/stat.h>
#include <unistd.h>

static char folder[] = "/tmp/troupe-config-XXXXXX";
static topology_vars_t vars = {
    .data = ".", .run = "/r", .config = ".", .node = "m1", .node_ip = "192.0.2.1"};
static arena_t arena;

static void enter(void) { cr_assert(mkdtemp(folder) && chdir(folder) == 0); }

static void leave(void) {
    for (const role_t *r = roles; r->role; r++) unlink(arena_printf(&arena, "%s.yaml", r->role));
    rmdir("store");
    rmdir(folder);
    arena_done(&arena);
}

TestSuite(config_check, .init = enter, .fini = leave);

static void write_role(const char *role, const char *lines) {
    FILE *out = fopen(arena_printf(&arena, "%s.yaml", role), "we");
    cr_assert(out);
    fprintf(out, "kind: %s\n%s\n", role_find(role)->config_kind, lines);
    fclose(out);
}

static topology_t topology(void) {
    topology_t t;
    topology_vars_t absolute = vars;
    absolute.data = folder;
    cr_assert_eq(topology_load(&arena, "@all-in-one", &absolute, &t, NULL), ERR_OK);
    return t;
}

Test(config_check, a_wrong_value_names_file_line_and_what_is_allowed)
{
    static const struct {
        const char *role, *lines;
        char want; // "e"rror, "w"arning, "-": neither
        const char *start;
    } rows[] = {
        {"gateway", "address: localhost", 'w', "2: address: must be one IP address"},
        {"gateway", "address: \"\"", '-', ""},
        {"gateway", "tokenFile: /no/such", 'e', "2: tokenFile: /no/such: No such"},
        {"proxy", "clusterCIDR: 10.244.0.0", 'w', "2: clusterCIDR: must be one range"},
        {"apiserver", "serviceRange: fe80::/112", 'w',
         "2: serviceRange: must be a global or unique"},
        {"controllers", "podRange: fd00:1::/56", 'e',
         "2: podRange: fd00:1::/56 is not of the family"},
        {"proxy", "clusterCIDR: 10.50.0.0/16", 'w', "2: clusterCIDR: 10.244.0.0/16 is not inside"},
        {"proxy", "clusterCIDR: 10.0.0.0/8", '-', ""},
        {"proxy", "backend: iptables", 'e', "2: backend: must be auto, legacy or nft"},
        {"apiserver", "serviceRange: 10.244.0.0/16", 'w', "2: serviceRange: the range of pods"},
        {"apiserver", "serviceRange: 10.0.0.0/30", 'e', "2: serviceRange: must be one IPv4 range"},
        {"apiserver", "nodePortRange: 30000", 'e', "2: nodePortRange: must be FIRST-LAST"},
        {"controllers", "podRange: 10.64.0.0/10", 'w', "2: podRange: the range of pods"},
        {"controllers", "podRange: 10.50.0.0/24", 'e', "2: podRange: 10.50.0.0/24 cannot be"},
        {"controllers", "podRange: 127.0.0.0/16", 'w', "2: podRange: must be a range without"},
        {"controllers", "podRange: 10.50.0.0/16", '-', ""},
        {"kubelet", "nodeLabels:\n- a=b\n- room = cellar", 'w', "4: nodeLabels: must be one KEY="},
        {"kubelet", "nodeLabels: [a=, b.c/d=e]\nregisterWithTaints: ['a:NoExecute']", '-', ""},
        {"kubelet", "nodeLabels:", '-', ""},
        {"kubelet", "runtimeHandlers: [a=/bin/a, b=io.containerd.b.v1]", '-', ""},
        {"kubelet", "runtimeHandlers: [runsc]", 'e', "2: runtimeHandlers: must be"},
        {"kubelet", "allowedUnsafeSysctls: [net.core.*, kernel.msgmax]", '-', ""},
        {"kubelet", "allowedUnsafeSysctls: [vm.swappiness]", 'e', "2: allowedUnsafeSysctls: must"},
        {"kubelet", "registerWithTaints: a=b:noschedule", 'w', "2: registerWithTaints: must be"},
        {"kubelet", "clusterDNS: [dns.example]", 'w', "2: clusterDNS: must be one IP address"},
        {"kubelet", "podCIDR: 10.50.0.0/24", 'w', "2: podCIDR: 10.50.0.0/24 is not inside"},
        {"kubelet", "maxPod: 5", 'e', "2: maxPod: unknown key"},
        {"dns", "clusterDomain: home.arpa", 'w', "2: clusterDomain: pods use cluster.local"},
        {"store", "heartbeat: 1s\nelectionTimeout: 1s", 'w', "2: heartbeat: must be shorter"},
    };
    const topology_t t = topology();
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        write_role(rows[i].role, rows[i].lines);
        const config_findings_t found = config_check(&arena, &t);
        const char *errors = text_str(&found.errors), *warnings = text_str(&found.warnings);
        const char *start = arena_printf(&arena, "./%s.yaml:%s", rows[i].role, rows[i].start);
        cr_expect(rows[i].want == 'e' ? has_prefix(errors, start) : !*errors, "%zu: %s", i, errors);
        cr_expect(rows[i].want == 'w' ? has_prefix(warnings, start) : !*warnings, "%zu: %s", i,
                  warnings);
        write_role(rows[i].role, "");
    }
}

Test(config_check, warnings_refuse_only_a_new_cluster)
{
    why_t why = {0};
    vars.data = folder;
    write_role("gateway", "address: localhost");
    write_role("kubelet", "nodeLabels: [ssd]");
    cr_expect_eq(config_check_start("@all-in-one", &vars, 0, &why), ERR_INVALID);
    cr_expect(strstr(why.text, "gateway.yaml:2") && strstr(why.text, "kubelet.yaml:2"));
    cr_assert_eq(mkdir("store", 0700), 0);
    cr_expect_eq(config_check_start("@all-in-one", &vars, 0, &why), ERR_OK);
    write_role("proxy", "backend: x");
    cr_expect_eq(config_check_start("@all-in-one", &vars, 0, &why), ERR_INVALID);
}

Test(config_check, a_named_file_that_is_missing_may_still_come)
{
    vars.data = folder;
    write_role("apiserver", "encryptionKeys: /no/such");
    cr_expect_eq(config_check_start("@all-in-one", &vars, 0, NULL), ERR_UNAVAILABLE);
    write_role("apiserver", "encryptionKeys: apiserver.yaml");
    cr_expect_eq(config_check_start("@all-in-one", &vars, 0, NULL), ERR_INVALID);
}

Test(config_check, the_dns_server_takes_domain_and_resolver_from_the_kubelet)
{
    const topology_t t = topology();
    const topology_actor_t actor = {.role = "dns", .name = "m1"};
    const void *args;
    write_role("kubelet", "clusterDomain: home.arpa\nresolvConf: /etc/other.conf");
    cr_assert_eq(role_args(role_find("dns"), &t, &actor, &arena, &args, NULL), ERR_OK);
    cr_expect_str_eq(((const dns_args_t *)args)->cluster_domain, "home.arpa");
    cr_expect_str_eq(((const dns_args_t *)args)->resolv_conf, "/etc/other.conf");
}

Test(config_check, every_rule_names_a_string_option)
{
    for (const config_rule_t *rule = config_rules; rule->role; rule++) {
        const config_field_t *f = role_find(rule->role)->config;
        while (f->key && !streq(f->key, rule->key)) f++;
        cr_expect(f->key && (f->type == CONFIG_STRING || f->type == CONFIG_STRINGS), "%s",
                  rule->key);
    }
}
