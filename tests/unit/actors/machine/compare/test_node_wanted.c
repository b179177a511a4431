// The differences that `troupe check` names, given the objects of the API and a node's facts.
#include "actors/machine/compare/mount_table.h"
#include "actors/machine/compare/nft_listing.h"
#include "actors/machine/compare/service_facts.h"
#include "actors/machine/compare/service_rules.h"
#include "support/leaks.h"

enum { OBJECTS_MAX = 8 };
static arena_t arena;

static void end_test(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static void add_object(wanted_world_t *world, const manifest_t *m) {
    admin_list_t *list = m->kind == &pod_kind       ? &world->pods
                         : m->kind == &service_kind ? &world->services
                         : m->kind == &node_kind    ? &world->nodes
                                                    : &world->slices;
    if (!list->at) list->at = ARENA_ARRAY(&arena, ProtobufCMessage *, OBJECTS_MAX);
    list->at[list->len++] = m->obj;
}

// Returns the lines for node n1 that begin with `subject`.
static const char *differences(const char *objects, const char *facts, const char *subject) {
    const char *yaml =
        arena_printf(&arena, "{apiVersion: v1, kind: Node, metadata: {name: n1}}\n---\n%s",
                     objects);
    wanted_world_t world = {.wall_ms = 1700000000000};
    state_facts_t real = {.arena = &arena}, wanted = {.arena = &arena};
    facts_differences_t found = {0};
    text_t lines = {.arena = &arena};
    manifests_t all;
    why_t why;
    cr_assert_eq(manifests_read(&arena, &scheme_compiled, "test", yaml, strlen(yaml), true, &all,
                                &why),
                 ERR_OK, "%s", why.text);
    for (size_t i = 0; i < all.len; i++) add_object(&world, &all.at[i]);
    wanted_world_index(&world);
    state_facts_parse(&real, facts);
    node_wanted_add(&(node_wanted_t){.world = &world,
                                     .node = (const void *)world.nodes.at[0],
                                     .real = &real,
                                     .wanted = &wanted});
    state_facts_compare(&wanted, &real, &found);
    for (size_t i = 0; i < found.len; i++)
        if (has_prefix(found.at[i].text, subject)) text_addf(&lines, "%s\n", found.at[i].text);
    vec_done(&found);
    state_facts_done(&real);
    state_facts_done(&wanted);
    wanted_world_done(&world);
    return text_str(&lines);
}

static const char *printed(state_facts_t *facts) {
    text_t text = {.arena = &arena};
    state_facts_print(facts, &text);
    state_facts_done(facts);
    return text_str(&text);
}

#define POD(metadata, volume, status)                                                       \
    "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a, uid: u1, " metadata "}," \
    " spec: {nodeName: n1, volumes: [{name: v, " volume "}],"                               \
    " containers: [{name: c, volumeMounts: [{name: v, mountPath: /v}]}]}, status: {" status "}}"
#define RUNNING                                                                             \
    "phase: Running, podIP: 10.1.0.2, observedGeneration: 1, containerStatuses: [{name: c," \
    " containerID: 'containerd://abc', state: {running: {}}}]"
#define WAITING       "phase: Pending, containerStatuses: [{name: c, state: {waiting: {}}}]"
#define SOUND(volume) POD("generation: 1", volume, RUNNING)
#define SANDBOX       "containers\tpod a/p\ta sandbox for UID u1\naddresses\tpod a/p\t10.1.0.2\n"
#define CONTAINER     "containers\tcontainer c of pod a/p\trunning as abc\n"
#define MOUNT(item)   "mounts\t/v in container c of pod a/p\t" item "\n"
#define ALL           SANDBOX CONTAINER MOUNT("a writable mount")
#define LEFT_MOUNT    "mounts\tfolder of the pod with UID u1\t/d/pods/u1/v\n"

Test(node_wanted, pods_are_compared_with_containers_addresses_and_mounts)
{
    static const struct {
        const char *objects, *facts, *lines;
    } rows[] = {
        {SOUND("emptyDir: {}"), ALL LEFT_MOUNT "addresses\tpod a/p\t192.0.2.1\n", ""},
        {POD("", "emptyDir: {}", WAITING), "", ""},
        {POD("", "emptyDir: {}", "phase: Pending"), "",
         "containers: pod a/p: missing: a status from this node\n"},
        {POD("generation: 2", "emptyDir: {}", RUNNING), ALL,
         "containers: pod a/p: missing: the last change of its spec\n"},
        {SOUND("emptyDir: {}"), "",
         "containers: container c of pod a/p: missing: running as abc\n"
         "containers: pod a/p: missing: a sandbox for UID u1\n"},
        {"", CONTAINER LEFT_MOUNT,
         "containers: container c of pod a/p: unexpected: running as abc\n"
         "mounts: folder of the pod with UID u1: unexpected: /d/pods/u1/v\n"},
        {POD("", "emptyDir: {}", "phase: Failed"), CONTAINER,
         "containers: container c of pod a/p: unexpected: running as abc\n"},
        {POD("deletionTimestamp: '2023-11-14T22:13:00Z'", "emptyDir: {}", RUNNING), ALL, ""},
        {POD("deletionTimestamp: '2023-11-14T22:12:00Z'", "emptyDir: {}", RUNNING), CONTAINER,
         "containers: container c of pod a/p: unexpected: running as abc\n"},
        {SOUND("configMap: {name: m}"), ALL MOUNT("a mount of a deleted folder"), ""},
        {SOUND("persistentVolumeClaim: {claimName: d}"), ALL MOUNT("a mount of a deleted folder"),
         "mounts: /v in container c of pod a/p: unexpected: a mount of a deleted folder\n"},
        {SOUND("emptyDir: {}"), "unread\tcontainers\tno socket\n",
         "containers: cannot be read: no socket\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(differences(rows[i].objects, rows[i].facts, ""), rows[i].lines,
                         "row %zu: %s", i, differences(rows[i].objects, rows[i].facts, ""));
    end_test();
}

Test(node_wanted, two_pods_must_not_have_one_address)
{
    static const char pods[] =
        SOUND("emptyDir: {}") "\n---\n{apiVersion: v1, kind: Pod, metadata: {name: q, namespace: "
                              "a, uid: u2}, spec: {nodeName: n1}, status: {" RUNNING "}}";
    static const char facts[] =
        ALL "containers\tpod a/q\ta sandbox for UID u2\naddresses\tpod a/q\t10.1.0.2\n";
    cr_expect_str_eq(differences(pods, facts, "addresses"),
                     "addresses: pod a/q: missing: an address of its own; pod a/p has 10.1.0.2\n");
    end_test();
}

#define SERVICE(name, spec) \
    "{apiVersion: v1, kind: Service, metadata: {name: " name "}, spec: {" spec "}}\n---\n"

Test(node_wanted, names_are_compared_with_cluster_ips_and_ready_endpoints)
{
    static const char objects[] = SERVICE("kube-dns, namespace: kube-system",
                                          "clusterIP: 10.96.0.10")
        SERVICE("db, namespace: a", "clusterIP: None") SERVICE(
            "far, namespace: a",
            "type: ExternalName, externalName: example.com") "{apiVersion: discovery.k8s.io/v1, "
                                                             "kind: EndpointSlice, addressType: "
                                                             "IPv4, metadata: {name: "
                                                             "s, namespace: a, labels: "
                                                             "{kubernetes.io/service-name: db}}, "
                                                             "endpoints: [{addresses: "
                                                             "[10.1.0.2]}, {addresses: [10.1.0.3], "
                                                             "conditions: {ready: false}}]}";
    cr_expect_str_eq(differences(objects,
                                 "given\tdns\tyes\naddresses\tDNS server\t10.96.0.10\n"
                                 "names\tdb.a.svc\t10.1.0.3\n",
                                 ""),
                     "names: db.a.svc: expected 10.1.0.2, found 10.1.0.3\n"
                     "names: kube-dns.kube-system.svc: missing: 10.96.0.10\n");
    cr_expect_str_eq(differences(objects, "", ""), "", "a node without a DNS server has no names");
    end_test();
}

// Port 24 is new in the spec, and may be that of another load balancer.
Test(node_wanted, a_load_balancer_serves_the_ports_that_it_has_got_unless_they_are_in_use)
{
    static const char balancer[] =
        "{apiVersion: v1, kind: Service, metadata: {name: b, namespace: a}, spec: {type: "
        "LoadBalancer, clusterIP: 10.96.0.7, ports: [{port: 22}, {port: 23}, {port: 24}]}, "
        "status: {conditions: [{type: troupe.io/LoadBalancer, status: 'True', reason: "
        "NodeAddresses, message: each node serves 22/TCP 23/TCP 124/TCP}]}}";
    state_facts_t facts = {.arena = &arena};
    service_facts_read_listeners("sl local rem st\n 0: 00000000:0016 00000000:0000 0A 0\n"
                                 " 1: 0100007F:0017 0100007F:9999 01 0\n",
                                 "tcp", &facts);
    state_facts_add(&facts, FACTS_GIVEN, GIVEN_POD_RANGE, "10.244.0.0/16");
    state_facts_add(&facts, FACTS_GIVEN, GIVEN_NODE_IP, "192.0.2.1");
    cr_expect_str_eq(differences(balancer, printed(&facts), "service rules: 192"),
                     "service rules: 192.0.2.1:23/tcp of Service a/b: missing: rejected\n");
    end_test();
}

Test(state_facts, a_text_of_a_user_cannot_add_a_fact)
{
    state_facts_t facts = {.arena = &arena};
    state_facts_add(&facts, FACTS_MOUNTS, "/a\nroutes\tb", "c\033[2J");
    cr_expect(state_facts_has(&facts, FACTS_MOUNTS, "/a\nroutes\tb", "c?[2J"));
    cr_expect_str_eq(printed(&facts), "mounts\t/a?routes?b\tc?[2J\n");
    end_test();
}

Test(service_rules, chains_are_followed_to_their_endpoints_also_in_a_circle)
{
    state_facts_t facts = {.arena = &arena};
    service_rules_read_iptables(
        "*nat\n-A KUBE-NODEPORTS -p tcp -m comment --comment \"a -j DROP\" --dport 30000 -j X\n"
        "-A X -s 10.0.0.0/8 -j X\n-A X -j KUBE-SVL-A\n-A KUBE-SVL-A -j KUBE-SEP-A\n"
        "-A KUBE-SEP-A -s 10.1.0.2/32 -j KUBE-MARK-MASQ\n"
        "-A KUBE-SEP-A -p tcp -j DNAT --to-destination 10.1.0.2:80\nCOMMIT\n"
        "*mangle\n-A KUBE-SERVICES -p tcp --dport 1 -j DROP\nCOMMIT\n",
        false, &facts);
    cr_expect_str_eq(printed(&facts), "service rules\tnode port 30000/tcp\tfrom 10.0.0.0/8\n"
                                      "service rules\tnode port 30000/tcp\tlocal 10.1.0.2:80\n");
    end_test();
}

Test(service_rules, only_elements_that_a_packet_reaches_count)
{
    static const char *const starts[] = {"", "\tflags dormant\n\n"};
    for (size_t i = 0; i < LENGTH_OF(starts); i++) {
        state_facts_t facts = {.arena = &arena};
        service_rules_read_nftables(
            arena_printf(
                &arena,
                "table ip6 t {\n%s\tset refused_node {\n\t\telements = { udp . 1 }\n\t}\n\n"
                "\tmap node_1 {\n\t\telements = { tcp . 2 . 0 : fd00::2 . 80,\n"
                "\t\t\t     tcp . 3 . 0 : fd00::3 . 80 }\n\t}\n\n"
                "\tchain node_1 {\n\t\tdnat to th dport map @node_1\n\t}\n\n"
                "\tchain output {\n\t\ttype nat hook output;\n\t\tjump node_1\n\t}\n}\n",
                starts[i]),
            true, &facts);
        cr_expect_str_eq(printed(&facts),
                         i ? ""
                           : "service rules\tIPv6 node port 2/tcp\t[fd00::2]:80\n"
                             "service rules\tIPv6 node port 3/tcp\t[fd00::3]:80\n");
    }
    end_test();
}

Test(nft_listing, equal_ranges_have_one_form)
{
    nft_words_t words =
        nft_listing_words(&arena,
                          "{ 10.128.0.0/9, 10.0.0.0-10.127.255.255, 10.1.1.1, 12.0.0.1/32 } drop");
    cr_expect_str_eq(nft_listing_ranges(&arena, words.at, words.len),
                     "10.0.0.0-10.255.255.255 12.0.0.1");
    end_test();
}

Test(mount_table, the_newest_mount_of_a_path_counts)
{
    map_t table = {0};
    mount_table_read(
        &arena, "1 0 8:1 / /a\\040b rw - ext4\n2 1 8:2 /x//deleted /a\\040b ro,nosuid - ext4\n",
        &table);
    const mount_table_row_t *row = map_get(&table, "/a b");
    cr_assert(row && row->is_read_only && row->is_deleted);
    cr_expect_str_eq(row->device, "8:2");
    map_done(&table);
    end_test();
}
