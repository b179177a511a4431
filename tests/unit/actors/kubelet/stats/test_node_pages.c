// The pages for monitoring systems, for a node with one container.
#include "actors/kubelet/stats/node_pages.h"
#include "runtime/api/tree/node.h"
#include "support/leaks.h"

enum { NOW_MS = 1000000 };

typedef struct {
    Node__InterfaceCounts eth0;
    Node__InterfaceCounts *interfaces[1];
    Node__CgroupCounts machine, pod, sandbox, container;
    node_facts_t facts;
    node_part_t parts[4];
    node_counts_t counts;
} counted_node_t;

static node_part_t part(node_part_kind_t kind, const char *cgroup, const char *id,
                        const char *container, const Node__CgroupCounts *use) {
    bool is_machine = kind == PART_MACHINE;
    return (node_part_t){.kind = kind,
                         .cgroup = cgroup,
                         .id = id,
                         .image = kind == PART_CONTAINER ? "ngi\"nx" : "",
                         .container = container,
                         .ns = is_machine ? "" : "default",
                         .pod = is_machine ? "" : "web",
                         .uid = is_machine ? "" : "u",
                         .started_ms = is_machine ? 0 : 5000,
                         .use = use};
}

static void set_stage(counted_node_t *s) {
    *s = (counted_node_t){
        .eth0 = {.name = "eth0", .received_bytes = 11, .sent_bytes = 22},
        .container = {.cpu_ns = 1500000000,
                      .memory_usage = 5000,
                      .memory_inactive_file = 1000,
                      .memory_rss = 3000},
        .facts = {.machine_id = "m", .kernel = "6", .cpu_milli = 2000, .memory_bytes = 9}};
    s->interfaces[0] = &s->eth0;
    s->sandbox.interfaces = s->interfaces;
    s->sandbox.n_interfaces = 1;
    s->parts[0] = part(PART_MACHINE, "/", "", "", &s->machine);
    s->parts[1] = part(PART_POD, "/podu", "", "", &s->pod);
    s->parts[2] = part(PART_SANDBOX, "/podu/s", "s", "", &s->sandbox);
    s->parts[3] = part(PART_CONTAINER, "/podu/c", "c", "nginx", &s->container);
    s->counts = (node_counts_t){.node = "n1",
                                .facts = &s->facts,
                                .now_ms = NOW_MS,
                                .disk_bytes = 100,
                                .disk_used = 40,
                                .disk_available = 55,
                                .parts = s->parts,
                                .parts_len = LENGTH_OF(s->parts)};
}

static void expect_lines(const text_t *page, const char *const *lines, size_t len) {
    for (size_t i = 0; i < len; i++)
        cr_expect_not_null(strstr(text_str(page), lines[i]), "missing: %s", lines[i]);
}

// Prometheus refuses a page that has a family twice.
static void expect_each_family_once(const text_t *page) {
    arena_t arena = {0};
    for (const char *at = text_str(page); (at = strstr(at, "# TYPE ")); at++) {
        const char *line = arena_strndup(&arena, at, strcspn(at + 7, " ") + 8);
        cr_expect_null(strstr(at + 1, line), "twice: %s", line);
    }
    arena_done(&arena);
}

Test(node_pages, cadvisor_names_every_container_with_the_same_labels)
{
    counted_node_t s;
    set_stage(&s);
    text_t page = TEXT_HEAP;
    page_cadvisor(&s.counts, &page);
#define OF_NGINX                                                                               \
    "container=\"nginx\",id=\"/podu/c\",image=\"ngi\\\"nx\",name=\"c\",namespace=\"default\"," \
    "pod=\"web\""
    static const char *const lines[] = {
        "# TYPE container_cpu_usage_seconds_total counter\n",
        "\ncontainer_cpu_usage_seconds_total{" OF_NGINX ",cpu=\"total\"} 1.5 1000000\n",
        "\ncontainer_memory_working_set_bytes{" OF_NGINX "} 4000 1000000\n",
        "\ncontainer_memory_rss{" OF_NGINX "} 3000 1000000\n",
        "\ncontainer_start_time_seconds{" OF_NGINX "} 5 1000000\n",
        "\ncontainer_network_receive_bytes_total{container=\"\",id=\"/podu/"
        "s\",image=\"\",name=\"s\","
        "namespace=\"default\",pod=\"web\",interface=\"eth0\"} 11 1000000\n",
        "\ncontainer_fs_usage_bytes{container=\"\",id=\"/"
        "\",image=\"\",name=\"\",namespace=\"\",pod="
        "\"\",device=\"data\"} 40 1000000\n",
        "\nmachine_cpu_cores{machine_id=\"m\"} 2\n",
        "\nmachine_memory_bytes{machine_id=\"m\"} 9\n",
    };
    expect_lines(&page, lines, LENGTH_OF(lines));
    expect_each_family_once(&page);
    cr_expect_null(strstr(text_str(&page), "container_spec_cpu_quota{"), "it has no quota");
    text_done(&page);
    ASSERT_NO_LEAKS();
}

Test(node_pages, resource_has_what_a_metrics_server_reads)
{
    counted_node_t s;
    set_stage(&s);
    text_t page = TEXT_HEAP;
    page_resource(&s.counts, &page);
    static const char *const lines[] = {
        "\ncontainer_cpu_usage_seconds_total{container=\"nginx\",namespace=\"default\",pod=\"web\"}"
        " "
        "1.5 1000000\n",
        "\npod_memory_working_set_bytes{namespace=\"default\",pod=\"web\"} 0 1000000\n",
        "\nnode_cpu_usage_seconds_total{} 0 1000000\n",
        "\nresource_scrape_error 0\n",
    };
    expect_lines(&page, lines, LENGTH_OF(lines));
    expect_each_family_once(&page);
    text_done(&page);
    ASSERT_NO_LEAKS();
}

Test(node_pages, the_summary_is_json_with_a_pod)
{
    enum { NODES_MAX = 1000 };
    counted_node_t s;
    set_stage(&s);
    text_t page = TEXT_HEAP;
    page_summary(&s.counts, &page);
    arena_t arena = {0};
    node_t *root;
    why_t why;
    cr_assert_eq(node_parse_json(&arena, text_str(&page), page.len, NODES_MAX, &root, &why), ERR_OK,
                 "%s in %s", why.text, text_str(&page));
    static const char *const parts[] = {
        "\"nodeName\":\"n1\"",
        "\"fs\":{\"time\":\"1970-01-01T00:16:40Z\",\"availableBytes\":55,",
        "\"memory\":{\"time\":\"1970-01-01T00:16:40Z\",\"availableBytes\":9,",
        "\"podRef\":{\"name\":\"web\",\"namespace\":\"default\",\"uid\":\"u\"}",
        "\"containers\":[{\"name\":\"nginx\",\"startTime\":\"1970-01-01T00:00:05Z\",\"cpu\":",
        "\"workingSetBytes\":4000,",
        "\"rxBytes\":11,",
    };
    expect_lines(&page, parts, LENGTH_OF(parts));
    arena_done(&arena);
    text_done(&page);
    ASSERT_NO_LEAKS();
}

Test(node_pages, a_claim_of_two_pods_has_one_sample_and_stalls_have_their_families)
{
    counted_node_t s;
    set_stage(&s);
    const Node__VolumeCounts use = {.bytes = 100, .used = 30, .inodes = 9, .inodes_free = 2};
    const node_claim_t claims[] = {{"default", "data", "u", "v", &use},
                                   {"default", "data", "other", "v", &use},
                                   {"default", "lost", "u", "w", NULL}};
    Node__StallCounts io = {.resource = "io", .some_ns = 2500000000}, *stalls = &io;
    s.counts.claims = claims;
    s.counts.claims_len = LENGTH_OF(claims);
    s.container.stalls = &stalls;
    s.container.n_stalls = 1;
    text_t page = TEXT_HEAP;
    page_claims(&s.counts, &page);
    page_cadvisor(&s.counts, &page);
    static const char *const lines[] = {
        "gauge\nkubelet_volume_stats_used_bytes{namespace=\"default\","
        "persistentvolumeclaim=\"data\"} 30\n#",
        "_inodes_used{namespace=\"default\",persistentvolumeclaim=\"data\"} 7\n",
        "\ncontainer_pressure_io_waiting_seconds_total{" OF_NGINX "} 2.5 1000000\n"};
    expect_lines(&page, lines, LENGTH_OF(lines));
    expect_each_family_once(&page);
    cr_expect_null(strstr(text_str(&page), "container_pressure_cpu"));
    text_done(&page);
    ASSERT_NO_LEAKS();
}

Test(node_pages, the_summary_has_pressure_as_the_kernel_reports_it)
{
    counted_node_t s;
    set_stage(&s);
    Node__StallCounts io = {.resource = "io",
                            .text = "some avg10=1.50 avg60=0.25 avg300=0.00 total=12\n"},
                      *stalls = &io;
    s.container.stalls = &stalls;
    s.container.n_stalls = 1;
    text_t page = TEXT_HEAP;
    page_summary(&s.counts, &page);
    static const char *const lines[] = {
        "\"psi\":{\"full\":{\"avg10\":0,\"avg60\":0,\"avg300\":0,\"total\":0},"
        "\"some\":{\"avg10\":1.50,\"avg60\":0.25,\"avg300\":0.00,\"total\":12}}}"};
    expect_lines(&page, lines, LENGTH_OF(lines));
    text_done(&page);
    ASSERT_NO_LEAKS();
}
