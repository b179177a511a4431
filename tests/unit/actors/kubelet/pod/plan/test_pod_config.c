// What the container runtime is asked for: resolver, hosts, users, seccomp, AppArmor.
#include "actors/kubelet/pod/plan/apparmor.h"
#include "actors/kubelet/pod/plan/pod_annotations.h"
#include "actors/kubelet/pod/plan/pod_build.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "k8s/authentication_v1.pb-c.h"
#include "runtime/api/helpers/volumes.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

#define NODE_RESOLV                                                                  \
    "# made by hand\nnameserver 10.0.0.2\nnameserver 10.0.0.3\nsearch old.example\n" \
    "search lan.example. .\noptions timeout:1 ndots:2\n"

#define NODE_SERVES "a service" // clusterDNS is not set, and the node runs a DNS server
static const void *find_service(void *arg, object_kind_t kind, const char *name) {
    static Core__ServiceSpec spec = {.clusterip = "10.96.0.10"};
    static const Core__Service service = {.spec = &spec};
    return kind == OBJECT_DNS && streq(name, "kube-dns") ? &service : NULL;
}

typedef struct {
    arena_t arena;
    kubelet_args_t args;
    const char *dns[1];
    pod_scene_t scene;
} stage_t;

static void stage_open(stage_t *s, const char *cluster_dns, const char *spec) {
    bool has_dns = cluster_dns && streq(cluster_dns, NODE_SERVES);
    *s = (stage_t){.dns = {cluster_dns}};
    s->args = (kubelet_args_t){.cluster_domain = "cluster.local",
                               .cluster_dns = {.at = s->dns, .len = cluster_dns && !has_dns},
                               .has_dns = has_dns,
                               .data_dir = "/data",
                               .pod_log_dir = "/logs",
                               .cgroup_root = "",
                               .cpu_milli = 4000,
                               .memory_bytes = 1000 << 20,
                               .reserved_memory_bytes = 100 << 20};
    s->scene = (pod_scene_t){
        .args = &s->args,
        .pod = (const Core__Pod *)valid_object(
            &s->arena,
            arena_printf(&s->arena,
                         "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: ns, uid: u}, "
                         "spec: {%s}}",
                         spec)),
        .pod_ip = "10.244.0.2",
        .resolv_conf = NODE_RESOLV,
        .hosts = "127.0.0.1 localhost node\n",
        .find = find_service};
}

// ---- resolv.conf ------------------------------------------------------------------------------
static void add_list(text_t *out, const char *name, const char *const *at, size_t len) {
    text_addf(out, "%s%s", out->len ? " | " : "", name);
    for (size_t i = 0; i < len; i++) text_addf(out, " %s", at[i]);
}

static const char *dns_text(stage_t *s) {
    const Cri__DNSConfig *d = pod_dns_config(&s->scene, &s->arena);
    text_t out = {.arena = &s->arena};
    if (!d) return "the node's";
    add_list(&out, "nameserver", d->servers, d->n_servers);
    add_list(&out, "search", d->searches, d->n_searches);
    add_list(&out, "options", d->options, d->n_options);
    return text_str(&out);
}

#define BOX "containers: [{name: c, image: i}]"
#define OWN                                                                                \
    "dnsConfig: {nameservers: [1.1.1.1, 10.0.0.2], searches: [own.example, lan.example], " \
    "options: [{name: ndots, value: '3'}, {name: edns0}]}, "

// Comparing each with all others would take minutes.
Test(pod_config, a_pod_may_have_very_many_dns_options)
{
    enum { NAMES = 200 * 1000 };
    stage_t s;
    stage_open(&s, NULL, "dnsPolicy: None, dnsConfig: {nameservers: [1.1.1.1]}, " BOX);
    Core__PodDNSConfig *dns = s.scene.pod->spec->dnsconfig;
    dns->options = ARENA_ARRAY(&s.arena, Core__PodDNSConfigOption *, NAMES + 1);
    for (; dns->n_options <= NAMES; dns->n_options++) {
        Core__PodDNSConfigOption *option = ARENA_NEW(&s.arena, Core__PodDNSConfigOption);
        option->name = arena_printf(&s.arena, "o%zu", dns->n_options % NAMES);
        option->value = arena_printf(&s.arena, "%zu", dns->n_options);
        dns->options[dns->n_options] = option;
    }
    const Cri__DNSConfig *d = pod_dns_config(&s.scene, &s.arena);
    cr_assert_eq(d->n_options, NAMES);
    cr_expect_str_eq(d->options[0], "o0:200000");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, dns_is_merged_into_what_the_policy_gives)
{
    static const struct {
        const char *cluster_dns, *spec, *want;
    } rows[] = {
        {NULL, BOX, "the node's"},
        {NULL, OWN BOX,
         "nameserver 10.0.0.2 10.0.0.3 1.1.1.1 | search lan.example own.example | "
         "options timeout:1 ndots:3 edns0"},
        {"10.96.0.10", BOX,
         "nameserver 10.96.0.10 | search ns.svc.cluster.local svc.cluster.local cluster.local "
         "lan.example | options ndots:5"},
        {NODE_SERVES, BOX,
         "nameserver 10.96.0.10 | search ns.svc.cluster.local svc.cluster.local cluster.local "
         "lan.example | options ndots:5"},
        {NODE_SERVES, "hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet, " BOX,
         "nameserver 10.96.0.10 | search ns.svc.cluster.local svc.cluster.local cluster.local "
         "lan.example | options ndots:5"},
        {NODE_SERVES, "hostNetwork: true, " BOX, "the node's"},
        {NODE_SERVES, "dnsPolicy: Default, " BOX, "the node's"},
        {"10.96.0.10", OWN BOX,
         "nameserver 10.96.0.10 1.1.1.1 10.0.0.2 | search ns.svc.cluster.local "
         "svc.cluster.local cluster.local lan.example own.example | options ndots:3 edns0"},
        {"10.96.0.10", "dnsPolicy: Default, " BOX, "the node's"},
        {"10.96.0.10", "hostNetwork: true, " BOX, "the node's"},
        {"10.96.0.10", "dnsPolicy: None, " OWN BOX,
         "nameserver 1.1.1.1 10.0.0.2 | search own.example lan.example | options ndots:3 edns0"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        stage_open(&s, rows[i].cluster_dns, rows[i].spec);
        cr_expect_str_eq(dns_text(&s), rows[i].want, "row %zu: %s", i, dns_text(&s));
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, host_aliases_are_added_on_the_host_network_too)
{
    static const struct {
        const char *spec, *want; // NULL: the node's own file
    } rows[] = {
        {"hostNetwork: true, " BOX, NULL},
        {"hostNetwork: true, hostAliases: [{ip: 1.2.3.4, hostnames: [a, b]}], " BOX,
         "# Kubernetes-managed hosts file (host network).\n127.0.0.1 localhost node\n"
         "\n# Entries added by HostAliases.\n1.2.3.4\ta\tb\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        stage_open(&s, NULL, rows[i].spec);
        const char *text = pod_hosts_text(&s.scene, &s.arena);
        cr_expect_eq(text != NULL, rows[i].want != NULL, "row %zu", i);
        if (text && rows[i].want) cr_expect_str_eq(text, rows[i].want, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

// ---- users ------------------------------------------------------------------------------------
#define SECURE(pod, own) \
    "securityContext: {" pod "}, containers: [{name: c, image: i, securityContext: {" own "}}]"
#define NOT_ROOT "runAsNonRoot: true"

// "UID:NAME:GID" as the runtime gets them, or why not.
static const char *user_of(stage_t *s, int64_t image_uid, const char *image_username) {
    pod_member_t m = {.spec = s->scene.pod->spec->containers[0],
                      .image_uid = image_uid,
                      .image_username = image_username};
    Cri__ContainerConfig *config;
    why_t why = {0};
    if (pod_container_config(&s->scene, &m, 0, "i", &s->arena, &config, &why))
        return arena_strdup(&s->arena, why.text);
    const Cri__LinuxContainerSecurityContext *x = config->linux->security_context;
    text_t out = {.arena = &s->arena};
    if (x->run_as_user) text_addf(&out, "%d", (int)x->run_as_user->value);
    text_addf(&out, ":%s:", x->run_as_username);
    if (x->run_as_group) text_addf(&out, "%d", (int)x->run_as_group->value);
    return text_str(&out);
}

Test(pod_config, the_images_user_is_verified_and_passed_on)
{
    static const struct {
        const char *spec;
        int64_t uid;
        const char *username, *want;
    } rows[] = {
        {SECURE("", ""), 0, NULL, "0::"},
        {SECURE("", ""), 101, NULL, "101::"},
        {SECURE("", ""), 0, "www", ":www:"},
        {SECURE("", "runAsGroup: 7"), 0, NULL, "0::7"},
        {SECURE("runAsUser: 5", "runAsGroup: 7"), 0, "www", "5::7"},
        {SECURE(NOT_ROOT, ""), 101, NULL, "101::"},
        {SECURE(NOT_ROOT, "runAsUser: 5"), 0, NULL, "5::"},
        {SECURE(NOT_ROOT, "runAsNonRoot: false"), 0, NULL, "0::"},
        {SECURE(NOT_ROOT, ""), 0, NULL,
         "container has runAsNonRoot and image will run as root (pod: \"p_ns(u)\", container: c)"},
        {SECURE(NOT_ROOT, ""), 0, "www",
         "container has runAsNonRoot and image has non-numeric user (www), cannot verify user is "
         "non-root (pod: \"p_ns(u)\", container: c)"},
        {SECURE(NOT_ROOT, "runAsUser: 0"), 101, NULL,
         "container's runAsUser breaks non-root policy (pod: \"p_ns(u)\", container: c)"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        stage_open(&s, NULL, rows[i].spec);
        const char *is = user_of(&s, rows[i].uid, rows[i].username);
        cr_expect_str_eq(is, rows[i].want, "row %zu: %s", i, is);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_sandbox_is_confined_whatever_its_containers_are)
{
    stage_t s;
    stage_open(&s, NULL,
               "securityContext: {runAsGroup: 7, seccompProfile: {type: Unconfined}}, " BOX);
    const Cri__LinuxSandboxSecurityContext *x =
        pod_sandbox_config(&s.scene, 0, &s.arena)->linux->security_context;
    cr_expect_eq(x->seccomp->profile_type, CRI__SECURITY_PROFILE__PROFILE_TYPE__RuntimeDefault);
    cr_expect_null(x->run_as_group, "containerd refuses a group without a user");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, the_nearest_choice_of_an_apparmor_profile_counts)
{
#define NAMED "securityContext: {appArmorProfile: {type: Localhost, localhostProfile: strict}}"
#define OFF   "securityContext: {appArmorProfile: {type: Unconfined}}"
#define USUAL "securityContext: {appArmorProfile: {type: RuntimeDefault}}"
    const struct {
        const char *of_pod, *annotation, *of_container, *want;
    } rows[] = {
        {"", "", "", "default"},
        {NAMED ",", "", "", "strict"},
        {NAMED ",", "", USUAL, "default"},
        {OFF ",", "", NAMED, "strict"},
        {"", "", OFF, "unconfined"},
        {"", "localhost/old", "", "old"},
        {NAMED ",", "unconfined", "", "unconfined"},
        {NAMED ",", "runtime/default", "", "default"},
        {"", "unconfined", NAMED, "strict"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        CLEANUP(free_charp)
        char *spec = str_printf("%s containers: [{name: c, image: box, %s}]", rows[i].of_pod,
                                rows[i].of_container);
        stage_open(&s, NULL, spec);
        Core__Pod *pod = (Core__Pod *)s.scene.pod;
        object_set_annotation(&s.arena, &pod->base,
                              "container.apparmor.security.beta.kubernetes.io/c",
                              rows[i].annotation);
        const Cri__SecurityProfile *p = apparmor_profile(pod, pod->spec->containers[0], &s.arena);
        bool is_named = p && p->profile_type == CRI__SECURITY_PROFILE__PROFILE_TYPE__Localhost;
        const char *is = is_named ? p->localhost_ref : p ? "unconfined" : "default";
        cr_expect_str_eq(is, rows[i].want, "row %zu: %s", i, is);
        cr_expect_eq(apparmor_is_named(pod, &s.arena), is_named, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_limit_that_is_not_set_is_what_the_node_offers)
{
    stage_t s;
    stage_open(&s, NULL, BOX);
    const Core__Container *c = s.scene.pod->spec->containers[0];
    Core__ResourceFieldSelector memory = {.resource = "limits.memory"};
    Core__ResourceFieldSelector cpu = {.resource = "limits.cpu"};
    cr_expect_str_eq(pod_resource(&s.scene, &memory, c, &s.arena), "943718400"); // 900 Mi
    cr_expect_str_eq(pod_resource(&s.scene, &cpu, c, &s.arena), "4");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_volume_in_memory_has_the_least_of_three_limits)
{
    static const struct {
        const char *spec;
        int64_t want_mib;
    } rows[] = {
        {"volumes: [{name: v, emptyDir: {medium: Memory}}], " BOX, 900}, // what the node offers
        {"volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 5Mi}}], " BOX, 5},
        {"volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 50Mi}}], containers: [{name: "
         "c, image: i, resources: {limits: {memory: 20Mi}}}]",
         20},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        stage_open(&s, NULL, rows[i].spec);
        Node__HostPrepare *steps;
        const char *volume;
        why_t why;
        cr_assert_eq(pod_host_steps(&s.scene, &s.arena, &steps, &volume, &why), ERR_OK);
        const Node__HostStep *last = steps->steps[steps->n_steps - 1];
        cr_expect_eq(last->kind, NODE__HOST_STEP__KIND__TMPFS);
        cr_expect_eq(last->size_limit, rows[i].want_mib << 20, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

// ---- files ------------------------------------------------------------------------------------
static const void *find_one_map(void *arg, object_kind_t kind, const char *name) {
    return kind == OBJECT_CONFIG_MAP && streq(name, "there") ? arg : NULL;
}

Test(pod_config, files_of_a_volume_whose_object_is_missing_stay)
{
    stage_t s;
    stage_open(&s, NULL,
               "volumes: [{name: a, configMap: {name: there}}, {name: b, emptyDir: {}}, "
               "{name: c, configMap: {name: missing}}], " BOX);
    s.scene.find = find_one_map;
    s.scene.find_arg =
        valid_object(&s.arena, "{apiVersion: v1, kind: ConfigMap, metadata: {name: there}, "
                               "data: {key: text}}");
    const Node__HostPrepare *files = pod_file_steps(&s.scene, &s.arena);
    cr_assert_eq(files->n_steps, 1, "nothing is written for the missing one");
    cr_expect_eq(files->steps[0]->kind, NODE__HOST_STEP__KIND__FILES);
    cr_expect_str_eq(files->steps[0]->path, "/data/pods/u/volumes/a");
    cr_assert_eq(files->steps[0]->n_files, 1);
    cr_expect_str_eq(files->steps[0]->files[0]->path, "key");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, an_object_that_is_mounted_many_times_is_limited)
{
    text_t spec = TEXT_HEAP;
    text_add(&spec, BOX ", volumes: [{name: v, emptyDir: {}}");
    for (int i = 0; i < 70; i++) text_addf(&spec, ", {name: v%d, configMap: {name: there}}", i);
    text_add(&spec, "]");
    stage_t s;
    stage_open(&s, NULL, text_str(&spec));
    text_done(&spec);
    Core__ConfigMap *map = (Core__ConfigMap *)valid_object(
        &s.arena, "{apiVersion: v1, kind: ConfigMap, metadata: {name: there}, data: {key: text}}");
    map->data[0]->value = arena_printf(&s.arena, "%*s", 1 << 20, "");
    s.scene.find = find_one_map;
    s.scene.find_arg = map;
    Node__HostPrepare *steps;
    const char *volume;
    why_t why;
    cr_assert_eq(pod_host_steps(&s.scene, &s.arena, &steps, &volume, &why), ERR_INVALID);
    cr_expect_str_eq(why.text, "the files of the pod's volumes exceed 32 MiB");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

// Each of five files lies 2,000 folders deep. `step` 0: they share all folders.
static err_t plan_deep_files(int step) {
    text_t spec = TEXT_HEAP;
    text_add(&spec, BOX ", volumes: [{name: v, downwardAPI: {items: [");
    for (int i = 0; i < 5; i++) {
        text_addf(&spec, "{fieldRef: {fieldPath: metadata.name}, path: d%d/", i * step);
        for (int depth = 1; depth < 2000; depth++) text_add(&spec, "d/");
        text_addf(&spec, "f%d}, ", i);
    }
    text_add(&spec, "]}}]");
    stage_t s;
    stage_open(&s, NULL, text_str(&spec));
    text_done(&spec);
    Node__HostPrepare *steps;
    const char *volume;
    why_t why;
    err_t err = pod_host_steps(&s.scene, &s.arena, &steps, &volume, &why);
    arena_done(&s.arena);
    return err;
}

Test(pod_config, the_folders_of_files_count_for_the_limit)
{
    cr_expect_eq(plan_deep_files(0), ERR_OK);
    cr_expect_eq(plan_deep_files(1), ERR_INVALID);
    ASSERT_NO_LEAKS();
}

static const void *find_token(void *arg, object_kind_t kind, const char *name) {
    static Authentication__TokenRequestStatus status = {.token = "t"};
    static const Authentication__TokenRequest request = {.status = &status};
    return kind == OBJECT_TOKEN ? &request : NULL;
}

Test(pod_config, a_token_is_in_memory_and_belongs_to_the_user_of_the_pod)
{
    static const struct {
        const char *spec;
        uint32_t mode;
        int64_t user;
    } rows[] = {
        {BOX, 0644, 0},
        {"securityContext: {runAsUser: 7}, " BOX, 0600, 7},
        {"securityContext: {runAsUser: 7, fsGroup: 8}, " BOX, 0640, 7},
        {"securityContext: {fsGroup: 0}, " BOX, 0640, 0},
        {"containers: [{name: c, image: i, securityContext: {runAsUser: 7}}]", 0600, 7},
        {"securityContext: {runAsUser: 7}, initContainers: [{name: i, image: i, securityContext: "
         "{runAsUser: 9}}], " BOX,
         0644, 0},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        CLEANUP(free_charp)
        char *spec = str_printf(
            "volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t}}]}}], %s",
            rows[i].spec);
        stage_t s;
        stage_open(&s, NULL, spec);
        s.scene.find = find_token;
        Node__HostPrepare *steps;
        const char *volume;
        why_t why;
        cr_assert_eq(pod_host_steps(&s.scene, &s.arena, &steps, &volume, &why), ERR_OK);
        cr_expect_eq(steps->steps[steps->n_steps - 2]->kind, NODE__HOST_STEP__KIND__SECRETS);
        const Node__HostFile *token = steps->steps[steps->n_steps - 1]->files[0];
        cr_expect_eq(token->mode, rows[i].mode, "row %zu", i);
        cr_expect_eq(token->user, rows[i].user, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

static const void *find_runtime(void *arg, object_kind_t kind, const char *name) {
    return kind == OBJECT_RUNTIME ? arg : NULL;
}

Test(pod_config, a_restriction_that_the_runtime_lacks_is_refused)
{
#define READ_ONLY(mode)                                                                     \
    "volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: i, volumeMounts: [{" \
    "name: v, mountPath: /v, readOnly: true, recursiveReadOnly: " mode "}]}]"
    static const struct {
        const char *spec;
        err_t without_feature;
    } rows[] = {
        {READ_ONLY("Enabled"), ERR_INVALID},
        {READ_ONLY("IfPossible"), ERR_OK},
        {"securityContext: {supplementalGroupsPolicy: Strict}, " BOX, ERR_INVALID},
    };
    for (size_t i = 0; i < 2 * LENGTH_OF(rows); i++) {
        bool has = i % 2;
        Cri__RuntimeHandlerFeatures of_handler = {.recursive_read_only_mounts = has};
        Cri__RuntimeHandler handler = {.name = "", .features = &of_handler}, *list = &handler;
        Cri__RuntimeFeatures features = {.supplemental_groups_policy = has};
        Cri__StatusResponse runtime = {.n_runtime_handlers = 1,
                                       .runtime_handlers = &list,
                                       .features = &features};
        stage_t s;
        stage_open(&s, NULL, rows[i / 2].spec);
        s.scene.find = find_runtime;
        s.scene.find_arg = &runtime;
        const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
        Cri__ContainerConfig *config;
        err_t err = pod_container_config(&s.scene, &member, 0, "i", &s.arena, &config, NULL);
        cr_assert_eq(err, has ? ERR_OK : rows[i / 2].without_feature, "row %zu", i);
        if (!err)
            cr_expect_eq(config->mounts[0]->recursive_read_only ||
                             config->linux->security_context->supplemental_groups_policy,
                         has, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_key_that_is_listed_twice_makes_two_files)
{
    stage_t s;
    stage_open(&s, NULL,
               BOX ", volumes: [{name: v, configMap: {name: there, items: "
                   "[{key: key, path: a}, {key: key, path: b}]}}]");
    s.scene.find = find_one_map;
    s.scene.find_arg = valid_object(
        &s.arena, "{apiVersion: v1, kind: ConfigMap, metadata: {name: there}, data: {key: text}}");
    cr_expect_eq(pod_file_steps(&s.scene, &s.arena)->steps[0]->n_files, 2);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

static void add_map(stage_t *s) {
    s->scene.find = find_one_map;
    s->scene.find_arg = valid_object(
        &s->arena, "{apiVersion: v1, kind: ConfigMap, metadata: {name: there}, data: {key: text}}");
}

Test(pod_config, the_path_of_an_item_is_cleaned)
{
    stage_t s;
    stage_open(&s, NULL,
               BOX ", volumes: [{name: v, configMap: {name: there, items: "
                   "[{key: key, path: ./a}, {key: key, path: b//./.c/}]}}]");
    add_map(&s);
    Node__HostFile **files = pod_file_steps(&s.scene, &s.arena)->steps[0]->files;
    cr_expect_str_eq(files[0]->path, "a");
    cr_expect_str_eq(files[1]->path, "b/.c");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

#define MOUNTS_V "containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: v}]}]"

// Returns the last step, or NULL after an error.
static const Node__HostStep *last_step(stage_t *s) {
    Node__HostPrepare *steps;
    const char *volume;
    why_t why;
    if (pod_host_steps(&s->scene, &s->arena, &steps, &volume, &why)) return NULL;
    return steps->steps[steps->n_steps - 1];
}

Test(pod_config, a_volume_that_no_container_mounts_does_not_hold_the_pod_back)
{
    static const char *const sources[] = {"secret: {secretName: missing}", "fc: {wwids: [a]}",
                                          "hostPath: {path: /a, type: Socket}"};
    for (size_t i = 0; i < 2 * LENGTH_OF(sources); i++) {
        bool is_mounted = i % 2;
        char *spec CLEANUP(free_charp) =
            str_printf("volumes: [{name: v, %s}], %s", sources[i / 2], is_mounted ? MOUNTS_V : BOX);
        stage_t s;
        stage_open(&s, NULL, spec);
        const Node__HostStep *last = last_step(&s);
        cr_expect_eq(!last || last->kind == NODE__HOST_STEP__KIND__REQUIRE, is_mounted, "%s", spec);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

static const Cri__Mount *first_mount(stage_t *s) {
    const pod_member_t member = {.spec = s->scene.pod->spec->containers[0]};
    Cri__ContainerConfig *config;
    cr_assert_eq(pod_container_config(&s->scene, &member, 0, "i", &s->arena, &config, NULL),
                 ERR_OK);
    return config->mounts[0];
}

Test(pod_config, a_relative_mount_path_begins_at_the_root)
{
    stage_t s;
    stage_open(&s, NULL, "volumes: [{name: v, emptyDir: {}}], " MOUNTS_V);
    cr_expect_str_eq(first_mount(&s)->container_path, "/v");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_sandbox_gets_the_annotations_that_fit_and_only_valid_bandwidths)
{
    stage_t s;
    stage_open(&s, NULL, BOX);
    Meta__ObjectMeta__AnnotationsEntry notes[] = {
        {.key = "a", .value = arena_printf(&s.arena, "%0*d", POD_ANNOTATIONS_MAX_BYTES - 100, 0)},
        {.key = ANNOTATION_DATA_GRACE, .value = "9"},
        {.key = "b", .value = arena_printf(&s.arena, "%098d", 0)},
        {.key = "c", .value = ""},
        {.key = "kubernetes.io/egress-bandwidth", .value = "1M"},
        {.key = "kubernetes.io/ingress-bandwidth", .value = "999"}};
    Meta__ObjectMeta__AnnotationsEntry *list[LENGTH_OF(notes)];
    for (size_t i = 0; i < LENGTH_OF(notes); i++) list[i] = &notes[i];
    s.scene.pod->metadata->annotations = list;
    s.scene.pod->metadata->n_annotations = LENGTH_OF(list);
    Cri__PodSandboxConfig *config = pod_sandbox_config(&s.scene, 0, &s.arena);
    pod_annotations_add(s.scene.pod, config, &s.arena);
    cr_assert_eq(config->n_annotations, 3);
    cr_expect_str_eq(config->annotations[1]->key, "b");
    cr_expect_str_eq(config->annotations[2]->value, "1M");
    cr_expect_str_eq(pod_annotations_bad_bandwidth(s.scene.pod), notes[5].key);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_long_path_stays_out_of_the_lists_and_one_too_long_is_refused)
{
    stage_t s;
    stage_open(&s, NULL, BOX);
    const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
    const char **path = &s.scene.pod->spec->containers[0]->terminationmessagepath;
    Cri__ContainerConfig *config;
    *path = arena_printf(&s.arena, "/%01000d", 0);
    cr_assert_eq(pod_container_config(&s.scene, &member, 0, "i", &s.arena, &config, NULL), ERR_OK);
    for (size_t i = 0; i < config->n_annotations; i++)
        cr_expect_str_neq(config->annotations[i]->value, *path);
    *path = arena_printf(&s.arena, "/%04095d", 0);
    cr_expect_eq(pod_container_config(&s.scene, &member, 0, "i", &s.arena, &config, NULL),
                 ERR_INVALID);
    s.scene.pod->spec->containers[0]->workingdir = *path;
    *path = "/end";
    cr_expect_eq(pod_container_config(&s.scene, &member, 0, "i", &s.arena, &config, NULL),
                 ERR_INVALID);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, the_downward_api_knows_init_containers_and_quotes_as_go_does)
{
    stage_t s;
    stage_open(&s, NULL,
               "initContainers: [{name: i, image: i, resources: {limits: {memory: 5}}}], " BOX);
    const Core__ResourceFieldSelector field = {.containername = "i", .resource = "limits.memory"};
    cr_expect_str_eq(or_empty(pod_resource(&s.scene, &field, NULL, &s.arena)), "5");
    object_set_annotation(&s.arena, (void *)s.scene.pod, "a", "\t\r\n\x1b\"");
    cr_expect_str_eq(pod_field(&s.scene, "metadata.annotations", &s.arena),
                     "a=\"\\t\\r\\n\\x1b\\\"\"");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

typedef struct {
    const void *claim, *volume;
} stage_claim_t;

static const void *find_claim(void *arg, object_kind_t kind, const char *name) {
    const stage_claim_t *c = arg;
    return kind == OBJECT_CLAIM ? c->claim : kind == OBJECT_VOLUME ? c->volume : NULL;
}

#define ONE_BYTE "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}"

// Binds the claim p-v to a volume of the kind `local`. Both texts are further fields.
static void add_claim(stage_t *s, const char *claim_metadata, const char *volume_spec) {
    stage_claim_t *c = ARENA_NEW(&s->arena, stage_claim_t);
    c->claim = valid_object(
        &s->arena,
        arena_printf(&s->arena,
                     "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {%s name: p-v, "
                     "namespace: ns, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}, "
                     "spec: {volumeName: d, " ONE_BYTE "}}",
                     claim_metadata));
    c->volume = valid_object(
        &s->arena,
        arena_printf(&s->arena,
                     "{apiVersion: v1, kind: PersistentVolume, metadata: {name: d}, spec: {%s "
                     "accessModes: [ReadWriteOnce], capacity: {storage: 1}, local: {path: /d}, "
                     "claimRef: {name: p-v, namespace: ns}, nodeAffinity: {required: "
                     "{nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}}",
                     volume_spec));
    s->scene.find = find_claim;
    s->scene.find_arg = c;
}

Test(pod_config, an_ephemeral_volume_takes_no_claim_of_another_owner)
{
    stage_t s;
    stage_open(&s, NULL,
               "volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {" ONE_BYTE
               "}}}}], " MOUNTS_V);
    add_claim(&s, "", "");
    cr_expect_null(last_step(&s));
    add_claim(&s,
              "ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: u, controller: true}],",
              "");
    cr_expect_not_null(last_step(&s));
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

#define CLAIM_WITH_GROUP                                                                     \
    "securityContext: {fsGroup: 5}, volumes: [{name: v, persistentVolumeClaim: {claimName: " \
    "p-v}}], " MOUNTS_V

Test(pod_config, the_mount_option_ro_acts_and_others_are_named)
{
    stage_t s;
    stage_open(&s, NULL, CLAIM_WITH_GROUP);
    const Core__Volume *volume = s.scene.pod->spec->volumes[0];
    add_claim(&s, "", "mountOptions: [rw],");
    cr_expect_not(first_mount(&s)->readonly);
    cr_expect_null(pod_volume_ignored_options(&s.scene, volume, &s.arena));
    add_claim(&s, "", "mountOptions: ['noexec,ro', hard],");
    cr_expect(first_mount(&s)->readonly);
    cr_expect_null(pod_group_change(&s.scene, &s.arena));
    cr_expect_str_eq(pod_volume_ignored_options(&s.scene, volume, &s.arena), "noexec,hard");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_local_volume_that_another_pod_uses_keeps_its_group)
{
    stage_t s;
    stage_open(&s, NULL, CLAIM_WITH_GROUP);
    add_claim(&s, "", "");
    s.scene.claims_in_use = "/p-v2/";
    cr_expect_not_null(pod_group_change(&s.scene, &s.arena));
    s.scene.claims_in_use = "/a/p-v/";
    cr_expect_null(pod_group_change(&s.scene, &s.arena));
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_volume_from_k3s_keeps_its_rule_for_the_group)
{
    static const struct {
        const char *kind, *in_use;
        bool changes;
    } rows[] = {{"", "/p-v/", true},
                {"local", "/p-v/", false},
                {"local", "/", true},
                {"hostPath", "/", false}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        stage_t s;
        stage_open(&s, NULL, CLAIM_WITH_GROUP);
        add_claim(&s, "", "");
        ((stage_claim_t *)s.scene.find_arg)->volume = valid_object(
            &s.arena,
            arena_printf(
                &s.arena,
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: d, "
                "annotations: {" ANNOTATION_FORMER_KIND ": '%s'}}, spec: {accessModes: "
                "[ReadWriteOnce], capacity: {storage: 1}, claimRef: {name: p-v, namespace: "
                "ns}, csi: {driver: " LOCAL_PATH_DRIVER ", volumeHandle: d}}}",
                rows[i].kind));
        s.scene.claims_in_use = rows[i].in_use;
        cr_expect_eq(pod_group_change(&s.scene, &s.arena) != NULL, rows[i].changes, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_pod_that_is_too_much_work_is_refused)
{
    text_t spec CLEANUP(text_done) = TEXT_HEAP, map CLEANUP(text_done) = TEXT_HEAP;
    text_add(&spec, BOX ", volumes: [{name: v, configMap: {name: there, items: [");
    text_add(&map, "{apiVersion: v1, kind: ConfigMap, metadata: {name: there}, data: {");
    for (int i = 0; i < 6000; i++) {
        text_addf(&spec, "{key: k%d, path: p%d},", i, i);
        text_addf(&map, "k%d: v,", i);
    }
    text_add(&spec, "]}}]");
    text_add(&map, "}}");
    stage_t s;
    stage_open(&s, NULL, text_str(&spec));
    s.scene.find = find_one_map;
    s.scene.find_arg = valid_object(&s.arena, text_str(&map));
    why_t why;
    cr_assert_eq(pod_build(&(pod_build_t){POD_PART_HOST_STEPS, &s.scene}, &s.arena, &why),
                 ERR_TOO_LARGE);
    cr_expect_str_eq(why.text, "the pod needs more than 25000000 steps of work");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_mount_point_takes_its_type_from_the_mounted_sub_path)
{
    stage_t s;
    stage_open(
        &s, NULL,
        "volumes: [{name: v, emptyDir: {}}, {name: d, downwardAPI: {}}], containers: [{name: "
        "c, image: i, volumeMounts: [{name: d, mountPath: /d}, {name: v, mountPath: /d/x, "
        "subPath: link}]}]");
    const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
    const Node__HostPrepare *steps = pod_container_steps(&s.scene, &member, 0, &s.arena);
    const Node__HostStep *last = steps->steps[steps->n_steps - 1];
    cr_assert_eq(last->kind, NODE__HOST_STEP__KIND__MOUNT_POINT);
    cr_expect_str_eq(last->source, pod_subpath_mount(&s.scene, "c", 1, &s.arena));
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_mount_point_is_made_in_the_innermost_volume_around_it)
{
    stage_t s;
    stage_open(&s, NULL,
               "volumes: [{name: v, emptyDir: {}}, {name: d, downwardAPI: {}}], containers: "
               "[{name: c, image: i, volumeMounts: [{name: v, mountPath: /d/x/y}, {name: v, "
               "mountPath: /d-x}, {name: v, mountPath: /d//x}, {name: d, mountPath: //d/}, "
               "{name: v, mountPath: /d/x-y/z}, {name: v, mountPath: /d}, {name: d, mountPath: d}, "
               "{name: v, mountPath: /dx}]}]");
    const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
    const Node__HostPrepare *steps = pod_container_steps(&s.scene, &member, 0, &s.arena);
    const char *volume = pod_volume_path(&s.scene, s.scene.pod->spec->volumes[1], &s.arena);
    text_t points = {.arena = &s.arena};
    for (size_t i = 0; i < steps->n_steps; i++)
        if (steps->steps[i]->kind == NODE__HOST_STEP__KIND__MOUNT_POINT)
            text_addf(&points, "%s ", steps->steps[i]->path + strlen(volume));
    cr_expect_str_eq(text_str(&points), "/x /x-y/z ");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

// A comparison of each mount with each other one takes many minutes.
Test(pod_config, many_mounts_with_long_paths_take_little_time, .timeout = 60)
{
    enum { MOUNTS = 10000, PARTS = 200 };
    stage_t s;
    stage_open(&s, NULL,
               "volumes: [{name: v, emptyDir: {}}], containers: [{name: c, image: i, "
               "volumeMounts: [{name: v, mountPath: /v}]}]");
    Core__Container *c = s.scene.pod->spec->containers[0];
    Core__VolumeMount **mounts = ARENA_ARRAY(&s.arena, Core__VolumeMount *, MOUNTS);
    text_t folder = {.arena = &s.arena};
    for (int i = 0; i < PARTS; i++) text_add(&folder, "/a");
    for (int i = 0; i < MOUNTS; i++) {
        mounts[i] = arena_dup(&s.arena, c->volumemounts[0], sizeof **mounts);
        mounts[i]->mountpath = arena_printf(&s.arena, "%s/%d", text_str(&folder), i);
    }
    c->volumemounts = mounts;
    c->n_volumemounts = MOUNTS;
    pod_build_t build = {.part = POD_PART_CONTAINER_STEPS,
                         .scene = &s.scene,
                         .member = &(pod_member_t){.spec = c}};
    why_t why;
    cr_expect_eq(pod_build(&build, &s.arena, &why), ERR_OK, "%s", why.text);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, a_container_restarts_only_if_its_host_directory_exists)
{
    stage_t s;
    stage_open(&s, NULL,
               "volumes: [{name: v, hostPath: {path: /disk/db, type: Directory}}], containers: "
               "[{name: c, image: i, volumeMounts: [{name: v, mountPath: /v}]}]");
    const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
    const Node__HostPrepare *steps = pod_container_steps(&s.scene, &member, 1, &s.arena);
    const Node__HostStep *last = steps->steps[steps->n_steps - 1];
    cr_assert_eq(last->kind, NODE__HOST_STEP__KIND__REQUIRE);
    cr_expect_str_eq(last->path, "/disk/db");
    cr_expect_str_eq(last->host_path_type, "Directory");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_config, no_directory_takes_the_place_of_a_host_file_at_a_restart)
{
    static const char *const types[] = {"File", "FileOrCreate", "Socket", "CharDevice"};
    for (size_t i = 0; i < LENGTH_OF(types); i++) {
        char spec[256];
        snprintf(spec, sizeof spec,
                 "volumes: [{name: v, hostPath: {path: /f, type: %s}}], containers: "
                 "[{name: c, image: i, volumeMounts: [{name: v, mountPath: /v}]}]",
                 types[i]);
        stage_t s;
        stage_open(&s, NULL, spec);
        const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
        const Node__HostPrepare *steps = pod_container_steps(&s.scene, &member, 1, &s.arena);
        const Node__HostStep *last = steps->steps[steps->n_steps - 1];
        cr_assert_eq(last->kind, NODE__HOST_STEP__KIND__REQUIRE, "%s", types[i]);
        cr_expect_str_eq(last->host_path_type, types[i]);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_config, the_containers_of_a_pod_share_one_size_limit)
{
    for (int containers = 100; containers <= 200; containers += 100) {
        text_t spec = TEXT_HEAP;
        text_addf(&spec,
                  "containers: [{name: c, image: i, args: [$(A)], env: [{name: A, value: a%0*d}]}",
                  100 * 1000, 0);
        for (int i = 1; i < containers; i++) text_addf(&spec, ", {name: c%d, image: i}", i);
        text_add(&spec, "]");
        stage_t s;
        stage_open(&s, NULL, text_str(&spec));
        const pod_member_t member = {.spec = s.scene.pod->spec->containers[0]};
        Cri__ContainerConfig *config;
        why_t why;
        cr_expect_eq(pod_container_config(&s.scene, &member, 0, "i", &s.arena, &config, &why),
                     containers == 100 ? ERR_OK : ERR_INVALID);
        text_done(&spec);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}
