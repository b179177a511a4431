// What one change costs a node that enforces network policies: rendering, and nft with the
// difference.
//
//     sudo bench_policy [POLICIES [PODS]]      1000 and 10000 unless said
//
// It runs in a network namespace of its own. Each policy selects one application: ten pods with the
// default numbers. It lets in two other applications and a group of namespaces, and lets out one
// application and an address range. The node has 110 pods, each of another application.
// Times are medians of CPU times, the kernel's included, so that other load does not show.
#include "actors/proxy/policy/policy_render.h"
#include "runtime/api/codec/codec.h"
#include "runtime/linux/program.h"
#include <sched.h>
#include <stdio.h>
#include <sys/resource.h>

enum { REPEATS = 6, NAMESPACES = 50, TEAMS = 10, LOCAL_PODS = 110, OBJECTS_MAX = 1000 * 1000 };
typedef enum {
    CHANGE_NONE,
    CHANGE_PEER,
    CHANGE_LOCAL,
    CHANGE_POLICY,
    CHANGE_TEAM,
    CHANGES
} policy_change_t;
static const char *const change_names[CHANGES] = {"nothing that concerns the node",
                                                  "a pod of another node comes or goes",
                                                  "a pod of this node comes or goes",
                                                  "a policy gets other peers",
                                                  "a namespace gets another label"};

static arena_t arena;

static const void *object_of(const kind_t *kind, const char *text) {
    char *json = arena_strdup(&arena, text);
    for (char *quote = json; (quote = strchr(quote, '\''));) *quote = '"';
    void *object;
    why_t why;
    if (json_read_msg(&arena, kind->type, json, strlen(json), true, &object, &why)) abort();
    return object;
}

static const Core__Namespace *make_namespace(size_t number, size_t team) {
    return object_of(&namespace_kind,
                     arena_printf(&arena, "{'metadata':{'name':'n%zu','labels':{'team':'t%zu'}}}",
                                  number, team));
}

static const Core__Pod *make_pod(size_t number, size_t app, const char *phase) {
    const char *ip = ip_print(&arena, ip_add(ip_parse("10.128.0.2"), number));
    return object_of(
        &pod_kind,
        arena_printf(&arena,
                     "{'metadata':{'namespace':'n%zu','name':'p%zu','labels':{'app':'a%zu',"
                     "'pod-template-hash':'h%zu','tier':'web'}},'spec':{'nodeName':'node-%zu',"
                     "'containers':[{'ports':[{'name':'http','containerPort':8080}]}]},"
                     "'status':{'phase':'%s','podIP':'%s'}}",
                     app % NAMESPACES, number, app, app, number / LOCAL_PODS, phase, ip));
}

static const network_policy_t *make_policy(size_t app, size_t peer) {
#define APP "'podSelector':{'matchLabels':{'app':'a%zu'}}"
    return object_of(
        &networkpolicy_kind,
        arena_printf(
            &arena,
            "{'metadata':{'namespace':'n%zu','name':'a%zu'},'spec':{" APP ","
            "'policyTypes':['Ingress','Egress'],'ingress':[{'from':[{" APP "},{" APP
            ",'namespaceSelector':{}}],'ports':[{'port':'http'}]},{'from':[{"
            "'namespaceSelector':{'matchLabels':{'team':'t%zu'}}}],'ports':[{'port':9090}]}"
            "],'egress':[{'to':[{" APP "},{'ipBlock':{'cidr':'172.16.%zu.0/24'}}]}]}}",
            app % NAMESPACES, app, app, peer + NAMESPACES, peer + 1, app % TEAMS,
            app + (size_t)2 * NAMESPACES, app % 256));
}

static double cpu_ms(int who) {
    struct rusage usage;
    getrusage(who, &usage);
    return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000 +
           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1000;
}

typedef struct {
    double render_ms, nft_ms;
    size_t bytes;
} policy_cost_t;

static policy_cost_t apply(const policy_world_t *world, policy_table_t *applied) {
    double own_ms = cpu_ms(RUSAGE_SELF), children_ms = cpu_ms(RUSAGE_CHILDREN);
    policy_rendered_t rendered;
    text_t input = TEXT_HEAP, errors = {.arena = &arena};
    policy_render(world, applied, &rendered);
    policy_table_print_change(applied, &rendered.table, &input);
    policy_table_done(applied);
    *applied = rendered.table;
    if (input.len &&
        program_run((const char *const[]){"nft", "-f", "-", NULL}, &input, NULL, &errors)) {
        fprintf(stderr, "nft has failed: %s\n", text_str(&errors));
        exit(1);
    }
    policy_cost_t cost = {cpu_ms(RUSAGE_SELF) - own_ms, cpu_ms(RUSAGE_CHILDREN) - children_ms,
                          input.len};
    text_done(&input);
    return cost;
}

static int by_sum(const void *left, const void *right) {
    const policy_cost_t *a = left, *b = right;
    double more = a->render_ms + a->nft_ms - b->render_ms - b->nft_ms;
    return (more > 0) - (more < 0);
}

static void print_cost(const char *what, policy_cost_t cost) {
    printf("%-36s %6.1f ms: rendering %.1f, nft %.1f, %zu bytes\n", what,
           cost.render_ms + cost.nft_ms, cost.render_ms, cost.nft_ms, cost.bytes);
}

int main(int argc, char **argv) {
    size_t apps = argc > 1 ? strtoul(argv[1], NULL, 10) : 1000;
    size_t len = argc > 2 ? strtoul(argv[2], NULL, 10) : 10000;
    if (!apps || apps > len || len <= LOCAL_PODS || len > OBJECTS_MAX || unshare(CLONE_NEWNET)) {
        fprintf(stderr, "usage: sudo bench_policy [POLICIES [PODS]], with more than 110 pods\n");
        return 2;
    }
    const Core__Namespace *namespaces[NAMESPACES];
    const Core__Pod **pods = ARENA_ARRAY(&arena, const Core__Pod *, len);
    const network_policy_t **policies = ARENA_ARRAY(&arena, const network_policy_t *, apps);
    for (size_t i = 0; i < NAMESPACES; i++) namespaces[i] = make_namespace(i, i % TEAMS);
    for (size_t i = 0; i < len; i++) pods[i] = make_pod(i, i % apps, "Running");
    for (size_t i = 0; i < apps; i++) policies[i] = make_policy(i, i);
    policy_world_t world = {"node-0", "br0", {{0}},      policies,  apps,
                            pods,     len,   namespaces, NAMESPACES};
    policy_table_t applied = {0};
    print_cost("everything at once", apply(&world, &applied));
    for (policy_change_t change = 0; change < CHANGES; change++) {
        policy_cost_t costs[REPEATS];
        for (size_t i = 0; i < REPEATS; i++) {
            size_t at = change == CHANGE_PEER ? len - 1 : 0, is_changed = i % 2 == 0;
            if (change == CHANGE_PEER || change == CHANGE_LOCAL)
                pods[at] = make_pod(at, at % apps, is_changed ? "Succeeded" : "Running");
            if (change == CHANGE_POLICY) policies[0] = make_policy(0, is_changed * NAMESPACES);
            if (change == CHANGE_TEAM) namespaces[0] = make_namespace(0, is_changed);
            costs[i] = apply(&world, &applied);
        }
        qsort(costs, REPEATS, sizeof *costs, by_sum);
        print_cost(change_names[change], costs[REPEATS / 2]);
    }
    policy_table_done(&applied);
    arena_done(&arena);
}
