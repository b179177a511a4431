// The settings of a machine: their sources, their forms, and what is said about unknown ones.
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/dns/dns_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/record/needed_files.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/config/setting_docs.h"
#include "cli/troupe/config/setting_show.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    topology_vars_t vars;
} start_flags_t;
static const option_t options[] = {VARS_OPTIONS(start_flags_t, vars), {NULL}};

static char folder[] = "/tmp/troupe-settings-XXXXXX";
static arena_t arena;

static void enter(void) {
    cr_assert(mkdtemp(folder) && !chdir(folder) && !mkdir("data", 0700) && !mkdir("etc", 0700));
}

static void leave(void) {
    (void)!tree_remove(folder, TREE_MOUNTS_STAY, NULL);
    arena_done(&arena);
}

TestSuite(settings, .init = enter, .fini = leave);

static void put(const char *name, const char *text) {
    cr_assert_eq(fs_replace(arena_printf(&arena, "etc/%s", name), text, strlen(text), 0600, NULL),
                 ERR_OK);
}

// Returns the topology of a start with these flags.
static topology_t start(const char *topology, const char *flags) {
    char *rest = arena_printf(&arena, "--data=data --config-dir=etc --run-dir=/r %s", flags);
    char *argv[16];
    int argc = 0;
    for (char *word; (word = strsep(&rest, " "));)
        if (*word) argv[argc++] = word;
    start_flags_t parsed = {0};
    last_start_t last;
    topology_t t;
    size_t len;
    why_t why = {0};
    cr_assert_eq(options_parse(options, argc, argv, &parsed, NULL, 0, &len, &why), ERR_OK, "%s",
                 why.text);
    cr_assert_eq(last_start_load(&arena, "data", &last, NULL), ERR_OK);
    (void)last_start_apply(&last, topology, &topology, &parsed.vars);
    cr_assert_eq(vars_complete(&arena, &parsed.vars, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(topology_load(&arena, topology, &parsed.vars, &t, &why), ERR_OK, "%s", why.text);
    return t;
}

static void remember(const topology_t *t) {
    cr_assert_eq(last_start_save(&(last_start_t){.topology = t->file, .vars = t->vars}, NULL),
                 ERR_OK);
}

static const void *args_of(const char *role, const char *flags) {
    const topology_t t = start("@cluster-master", flags);
    const void *args = role_first_args(role, &t, &arena);
    cr_assert(args);
    return args;
}

static const kubelet_args_t *kubelet(const char *flags) { return args_of("kubelet", flags); }

static const char *joined(config_strings_t list) {
    text_t text = {.arena = &arena};
    for (size_t i = 0; i < list.len; i++) text_addf(&text, "%s%s", i ? " " : "", list.at[i]);
    return text_str(&text);
}

static config_findings_t check(const char *flags) {
    const topology_t t = start("@cluster-master", flags);
    return config_check(&arena, &t);
}

static void expect_has(text_t text, const char *part) {
    cr_expect(strstr(text_str(&text), part), "no \"%s\" in:\n%s", part, text_str(&text));
}

Test(settings, keys_and_flags_are_unique_and_name_an_option)
{
    for (const setting_t *s = setting_table; s->key; s++) {
        cr_expect(setting_field(s)->help, "%s", s->key);
        cr_expect(setting_find(s->key) == s && !cluster_key_find(s->key), "%s", s->key);
        cr_expect_str_eq(setting_nearest(s->flag), s->key);
    }
}

Test(settings, flags_win_over_component_files_and_these_over_the_settings_file)
{
    put("config.yaml", "maxPods: 11\napiPort: 7443\nclusterDomain: home.arpa");
    cr_expect_eq(kubelet("")->pods_max, 11);
    cr_expect_eq(((const gateway_args_t *)args_of("gateway", ""))->port, 7443);
    cr_expect_str_eq(((const dns_args_t *)args_of("dns", ""))->cluster_domain, "home.arpa");
    put("kubelet.yaml", "kind: Kubelet\nmaxPods: 12");
    cr_expect_eq(kubelet("")->pods_max, 12);
    expect_has(check("").notes, "etc/kubelet.yaml:2 wins");
    cr_expect_eq(kubelet("--max-pods 13")->pods_max, 13);
    cr_expect(kubelet("--single-process-oom-kill")->kills_single_process);
}

Test(settings, a_flag_holds_until_it_is_given_empty)
{
    put("config.yaml", "maxPods: 11");
    topology_t t = start("@cluster-master", "--max-pods=13 --cert-sans=a,b --cert-sans=c");
    cr_expect(settings_has_new_flags(vars_settings(&t.vars)));
    remember(&t);
    cr_expect_not(settings_has_new_flags(vars_settings(&t.vars)));
    cr_expect_eq(kubelet("")->pods_max, 13);
    cr_expect_str_eq(joined(((const gateway_args_t *)args_of("gateway", ""))->cert_sans), "a b c");
    expect_has(check("").notes, "config.yaml:1: maxPods: the flag --max-pods wins");
    t = start("@cluster-master", "--max-pods=");
    remember(&t);
    cr_expect_eq(kubelet("")->pods_max, 11);
}

Test(settings, a_relative_path_in_a_flag_is_stored_as_an_absolute_one)
{
    const topology_t t = start("@cluster-master", "--static-pod-path=pods --hostname=pods");
    remember(&t);
    cr_expect_str_eq(kubelet("")->manifest_dir, arena_printf(&arena, "%s/pods", folder));
    cr_expect_str_eq(kubelet("")->hostname, "pods");
}

Test(settings, only_addresses_of_the_machine_follow_it)
{
    put("config.yaml", "# was 10.0.0.1\ncertSANs: 10.0.0.1\nnodeIP: '10.0.0.1' # fixed\n"
                       "kubeletBindAddress: 10.0.0.11\n");
    topology_t t = start("@cluster-master", "--api-bind-address=10.0.0.1");
    remember(&t);
    t = start("@cluster-master", "");
    cr_assert_eq(settings_follow_address(vars_settings(&t.vars), "10.0.0.1", "10.0.0.22", NULL),
                 ERR_OK);
    char text[200];
    cr_assert(fs_read_start("etc/config.yaml", text, sizeof text));
    cr_expect_str_eq(text, "# was 10.0.0.1\ncertSANs: 10.0.0.1\nnodeIP: '10.0.0.22' # fixed\n"
                           "kubeletBindAddress: 10.0.0.11\n");
    cr_expect_str_eq(((const gateway_args_t *)args_of("gateway", ""))->address, "10.0.0.22");
}

Test(settings, labels_are_added_to_those_of_the_topology)
{
    const char *own = joined(kubelet("")->labels);
    put("config.yaml", "nodeLabels: [disk=ssd]");
    cr_expect_str_eq(joined(kubelet("")->labels), arena_printf(&arena, "%s disk=ssd", own));
    put("kubelet.yaml", "kind: Kubelet\nnodeLabels: [room=cellar]");
    cr_expect_str_eq(joined(kubelet("")->labels), arena_printf(&arena, "%s room=cellar", own));
}

Test(settings, the_address_follows_the_file_unless_a_flag_gave_it)
{
    put("config.yaml", "node: first\nnodeIP: 192.0.2.1");
    topology_t t = start("@cluster-master", "");
    remember(&t);
    put("config.yaml", "node: second\nnodeIP: 192.0.2.2");
    t = start("@cluster-master", "");
    cr_expect_str_eq(t.vars.node, "first");
    cr_expect_str_eq(t.vars.node_ip, "192.0.2.2");
    expect_has(check("").notes, "node: this node keeps the name first");
    t = start("@cluster-master", "--node-ip 192.0.2.3");
    remember(&t);
    cr_expect_str_eq(start("@cluster-master", "").vars.node_ip, "192.0.2.3");
    t = start("@cluster-master", "--node-ip auto");
    cr_expect_str_eq(t.vars.node_ip, "192.0.2.2");
    remember(&t);
    put("config.yaml", "");
    cr_expect(start("@cluster-master", "").vars.node_ip_is_detected);
}

Test(settings, a_wrong_value_names_its_source)
{
    put("config.yaml", "\napiPort: 99999");
    expect_has(check("").errors, "etc/config.yaml:2: apiPort: 99999 is out of range");
    put("config.yaml", "proxyBackend: x");
    expect_has(check("").errors, "etc/config.yaml:1: proxyBackend: must be auto");
    put("config.yaml", "podRange: 10.50.0.0/16");
    expect_has(check("--max-pods=x").errors, "--max-pods: maxPods: must be a whole number");
    expect_has(check("--backup-dir=~/here").errors, "--backup-dir: backupDir: must be a path");
    topology_t worker = start("@cluster-worker", "");
    cr_expect_eq(config_check(&arena, &worker).errors.len, 0);
    worker = start("@cluster-worker", "--pod-range=10.50.0.0/16");
    expect_has(config_check(&arena, &worker).errors, "--pod-range: podRange: has no effect");
}

Test(settings, an_unknown_key_stops_the_start_and_an_unknown_file_does_not)
{
    put("config.yaml", "tls-san: [a]\nmaxPod: 5\ntoken: secret\ningress: off\nmaxPods: 7");
    put("kubelet.yml", "kind: Kubelet");
    put("mine.yaml", "a: b");
    put("other.yaml", "kind: Topology");
    put("policy.yaml", "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}]");
    const text_t notes = check("--audit-policy=etc/policy.yaml").notes;
    const text_t errors = check("").errors;
    expect_has(errors,
               "config.yaml:1: tls-san: this key of k3s has no effect; Troupe has certSANs");
    expect_has(errors, "config.yaml:2: maxPod: unknown key; did you mean maxPods?");
    expect_has(errors, "`troupe config set ingress=VALUE`");
    expect_has(notes, "kubelet.yml: this file is not read");
    expect_has(notes, "mine.yaml: this file is not read");
    cr_expect(!strstr(errors.at, "secret") && !strstr(notes.at, "other.yaml") &&
              !strstr(notes.at, "policy.yaml"));
    cr_expect_eq(kubelet("")->pods_max, 7);
    const topology_t t = start("@cluster-master", "");
    cr_expect_eq(config_check_start(t.file, &t.vars, 0, NULL), ERR_INVALID);
    put("config.yaml", "maxPods: 7");
    cr_expect_eq(config_check_start(t.file, &t.vars, 0, NULL), ERR_OK);
    put("config.yaml", "kind: KubeletConfiguration\nmaxPods: 7");
    expect_has(check("").errors, "config.yaml:1: kind: unknown key");
}

Test(settings, a_small_size_without_a_unit_gets_a_note_and_is_accepted)
{
    put("config.yaml", "reservedMemory: 512\nbackupVerifySize: 5\n"
                       "evictionHard: {nodefs.available: 10, pid.available: 77}");
    put("kubelet.yaml", "kind: Kubelet\ncontainerLogMaxSize: 10");
    const text_t notes = check("").notes;
    expect_has(notes,
               "config.yaml:1: reservedMemory: 512 means 512 bytes; add a unit, as in 512Mi");
    expect_has(notes, " 5 means 5 bytes");
    expect_has(notes, "evictionHard: 10 means 10 bytes");
    expect_has(notes, "kubelet.yaml:2: containerLogMaxSize: 10 means 10 bytes");
    cr_expect(!strstr(text_str(&notes), "77 means"));
    const topology_t t = start("@cluster-master", "");
    cr_expect_eq(config_check_start(t.file, &t.vars, 0, NULL), ERR_OK);
    put("config.yaml", "reservedMemory: 1500000\nbackupVerifySize: 0");
    put("kubelet.yaml", "kind: Kubelet\ncontainerLogMaxSize: 100Ki");
    cr_expect_eq(check("").notes.len, 0);
}

Test(settings, a_lost_file_that_protected_stops_the_start)
{
    put("config.yaml", "apiBindAddress: 127.0.0.1");
    const topology_t t = start("@cluster-master", "");
    const needed_files_t record = needed_files_next(&arena, &t, &(needed_files_t){0});
    put("config.yaml", "");
    cr_expect_eq(needed_files_check(&t, &record, NULL), ERR_NOT_FOUND);
    put("config.yaml", "{}");
    cr_expect_eq(needed_files_check(&t, &record, NULL), ERR_OK);
}

Test(settings, backups_are_checked_before_they_fail)
{
    static const char key[] = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p";
    put("config.yaml", arena_printf(&arena, "backupRecipients: %s\nbackupHook: /bin/sh", key));
    cr_expect_eq(check("").notes.len, 0);
    const topology_t t = start("@cluster-master", "");
    backup_config_t config;
    cr_assert_eq(backup_config_read(&arena, &t.vars, &config, NULL), ERR_OK);
    cr_expect(config.recipients.len == 1 && !config.has_keep);
    put("backup.yaml", "kind: Backup");
    cr_assert_eq(backup_config_read(&arena, &t.vars, &config, NULL), ERR_OK);
    cr_expect_not(config.has_keep, "a lost config.yaml may have had a higher backupKeep");
    put("config.yaml", arena_printf(&arena, "backupRecipients: %.55s\nbackupHook: /no/such", key));
    expect_has(check("").notes, "is cut off");
    expect_has(check("").notes, "config.yaml:2: backupHook: /no/such cannot be run");
    put("config.yaml", "backupLocation: nas:/backups");
    expect_has(check("").notes, "config.yaml:1: backupLocation: restic knows no such");
    expect_has(check("--cni-bin-dir=/tmp").notes, "/tmp lacks the CNI plugin bridge");
}

Test(settings, eviction_options_have_the_forms_of_kubernetes_and_k3s)
{
    static const char *const forms[] = {"{memory.available: 1Gi, pid.available: 100%}",
                                        "memory.available<1Gi, pid.available<0",
                                        "[memory.available<1Gi, pid.available<0]"};
    for (size_t i = 0; i < LENGTH_OF(forms); i++) {
        put("kubelet.yaml", arena_printf(&arena, "kind: Kubelet\nevictionHard: %s", forms[i]));
        cr_expect_str_eq(joined(kubelet("")->eviction_hard),
                         "memory.available<1Gi pid.available<0");
        cr_expect_eq(check("").errors.len, 0);
    }
    put("kubelet.yaml", "kind: Kubelet\nevictionHard:");
    cr_expect_eq(kubelet("")->eviction_hard.len, 0);
    put("kubelet.yaml", "kind: Kubelet");
    put("config.yaml", "evictionHard: []\nevictionMinimumReclaim: {memory.available: 1Mi}\n"
                       "evictionSoftGracePeriod: {memory.available: 1m, pid.available: 60s}");
    cr_expect(has_prefix(joined(kubelet("")->eviction_hard), "memory.available<0 nodefs"));
    cr_expect_str_eq(joined(kubelet("")->eviction_reclaim), "memory.available=1Mi");
    cr_expect_eq(kubelet("")->eviction_soft_ms, 60000);
    expect_has(check("--eviction-soft-grace-period=a=1m,b=2m").errors, "one period for all");
    expect_has(check("--eviction-hard=memory.available<500m").warnings, "such as 500Mi");
}

Test(settings, show_has_each_value_and_its_source)
{
    put("config.yaml", "maxPods: 11");
    const topology_t t = start("@cluster-master", "--event-ttl=90s");
    const cluster_values_t cluster = {.timeouts = "patient", .address.host = ""};
    text_t shown = {.arena = &arena}, words = {.arena = &arena};
    cr_assert_eq(setting_show(&shown, &(setting_view_t){.topology = &t, .cluster = &cluster}, NULL),
                 ERR_OK);
    for (const char *at = shown.at; *at; at++)
        if (*at != ' ' || at[1] != ' ') text_addc(&words, *at);
    expect_has(words, arena_printf(&arena, "\nmaxPods 11 %s/config.yaml:1\n", t.vars.config));
    expect_has(words, "\neventTTL 1m30s flag --event-ttl\n");
    expect_has(words, "\ncontainerLogMaxSize 10Mi default\n");
    expect_has(words, "\ntimeouts patient cluster\n");
    expect_has(words, "\nnodeSilentAfter 20s cluster\n");
}

Test(settings, the_schema_is_json_with_every_key)
{
    text_t schema = {.arena = &arena};
    node_t *root;
    setting_docs_schema(&schema);
    cr_assert_eq(node_parse_json(&arena, schema.at, schema.len, 10000, &root, NULL), ERR_OK);
    for (const setting_t *s = setting_table; s->key; s++)
        cr_expect(node_get(node_get(node_get(root, "properties"), s->key), "type"), "%s", s->key);
}

Test(settings, a_path_that_follows_the_working_directory_gets_a_warning)
{
    put("config.yaml", "staticPodPath: pods\nauditPolicy: /policy.yaml");
    expect_has(check("").notes, "config.yaml:1: staticPodPath: this path is relative");
    expect_has(check("").notes, "config.yaml:2: auditPolicy: the log is written into the working");
    put("config.yaml", "staticPodPath: /pods\nauditPolicy: /policy.yaml");
    cr_expect_eq(check("--audit-log=log").notes.len, 0);
}

Test(settings, show_has_the_pod_range_that_the_cluster_keeps)
{
    put("config.yaml", "podRange: 10.42.0.0/16");
    const topology_t t = start("@cluster-master", "");
    const Core__Service kubernetes = {PROTOBUF_C_MESSAGE_INIT(&core__service__descriptor)};
    const setting_view_t view = {.topology = &t, .kubernetes = &kubernetes};
    text_t shown = {.arena = &arena};
    cr_assert_eq(setting_show(&shown, &view, NULL), ERR_OK);
    expect_has(shown, "config.yaml:1; not in force: the cluster keeps 10.244.0.0/16\n");
}
