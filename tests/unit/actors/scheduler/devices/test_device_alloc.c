// The allocator of devices: cases, and random ones against a plain model.
#include "actors/scheduler/devices/device_alloc.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "tests/support/valid.h"
#include <criterion/criterion.h>

#define RESOURCE "{apiVersion: resource.k8s.io/v1, "
enum { SLICES_MAX = 3, CLAIMS_MAX = 3 };

typedef struct {
    const char *what;
    const char *slices[SLICES_MAX]; // specs without the driver
    const char *claims[CLAIMS_MAX]; // spec.devices; each is allocated after the one before it
    const char *want;               // of each claim, separated by "; "
} alloc_case_t;

typedef struct {
    arena_t arena;
    device_pools_t *pools;
    device_use_t use;
    device_matches_t matches;
    const Resource__DeviceClass *class;
    rng_t rng;
    int64_t steps;
} alloc_rig_t;

static void rig_init(alloc_rig_t *r, const char *const *specs) {
    const Resource__ResourceSlice *slices[SLICES_MAX];
    size_t len = 0;
    *r = (alloc_rig_t){.steps = INT64_MAX};
    for (; len < SLICES_MAX && specs[len]; len++)
        slices[len] = (const void *)valid_object(
            &r->arena, arena_printf(&r->arena,
                                    RESOURCE "kind: ResourceSlice, metadata: {name: s%zu}, spec: "
                                             "{driver: a.com, %s}}",
                                    len, specs[len]));
    r->pools = device_pools_new(slices, len);
    r->class = (const void *)valid_object(
        &r->arena, RESOURCE "kind: DeviceClass, metadata: {name: c}, spec: {selectors: [{cel: "
                            "{expression: \"device.driver == 'a.com'\"}}], config: [{opaque: "
                            "{driver: a.com, parameters: {}}}]}}");
    rng_init(&r->rng, 1);
}

static void rig_done(alloc_rig_t *r) {
    device_pools_destroy(&r->pools);
    device_use_done(&r->use);
    device_matches_done(&r->matches);
    arena_done(&r->arena);
}

static device_allocations_t allocate(alloc_rig_t *r, const char *devices) {
    const Resource__ResourceClaim *claim = (const void *)valid_object(
        &r->arena,
        arena_printf(&r->arena, RESOURCE "kind: ResourceClaim, spec: {devices: {%s}}}", devices));
    const Core__Node *node = (const void *)valid_object(
        &r->arena, "{apiVersion: v1, kind: Node, metadata: {name: n1, labels: {rack: r}}}");
    device_view_t view = {r->pools, &r->use, &r->class, 1, &r->matches, &r->steps, &r->rng};
    const Resource__DeviceClaim *one = claim_devices(claim);
    device_allocations_t out = device_allocate(&r->arena, &view, node, &one, 1);
    if (out.verdict == DEVICES_FIT) device_use_add(&r->use, out.allocations[0], 1);
    return out;
}

static void print_allocation(const device_allocations_t *found, text_t *out) {
    if (found->verdict) {
        text_addf(out, "%s%s", found->verdict == DEVICES_NOWHERE ? "never: " : "", found->why);
        return;
    }
    const Resource__DeviceAllocationResult *devices = found->allocations[0]->devices;
    for (size_t i = 0; i < devices->n_results; i++) {
        const Resource__DeviceRequestAllocationResult *one = devices->results[i];
        text_addf(out, "%s%s=%s", i ? " " : "", one->request, one->device);
        if (one->n_consumedcapacity)
            text_addf(out, "(%s)", one->consumedcapacity[0]->value->string);
    }
}

#define POOL(count) "pool: {name: p, resourceSliceCount: " #count "}, "
#define LOCAL       POOL(1) "nodeName: n1, devices: "
#define TWO         LOCAL "[{name: d0}, {name: d1}]"
#define ASK(more)   "requests: [{name: r, exactly: {deviceClassName: c, " more "}}]"
#define WHERE(cel)  "selectors: [{cel: {expression: \"" cel "\"}}]"
#define NONE        "cannot allocate all claims"
#define NUMA                                                                                      \
    LOCAL "[{name: d0, attributes: {numa: {int: 0}}}, {name: d1, attributes: {numa: {int: 1}}}, " \
          "{name: d2, attributes: {a.com/numa: {int: 1}}}, {name: d3}]"
#define DRAWS(amount) "consumesCounters: [{counterSet: s, counters: {m: {value: " #amount "}}}]"
#define SHARED(policy) \
    LOCAL "[{name: d0, allowMultipleAllocations: true, capacity: {m: {value: 8Gi" policy "}}}]"
#define NEEDS(amount) ASK("capacity: {requests: {m: " amount "}}")

static const alloc_case_t cases[] = {
    {"a device is given once", {TWO}, {ASK(""), ASK(""), ASK("")}, "r=d0; r=d1; " NONE},
    {"all, and only while all are free",
     {TWO},
     {ASK("allocationMode: All"), ASK("allocationMode: All")},
     "r=d0 r=d1; " NONE},
    {"all, with one in use", {TWO}, {ASK(""), ASK("allocationMode: All")}, "r=d0; " NONE},
    {"admin access ignores users and takes nothing",
     {TWO},
     {ASK(""), ASK("count: 2, adminAccess: true"), ASK("")},
     "r=d0; r=d0 r=d1; r=d1"},
    {"too many for a claim",
     {TWO},
     {ASK("count: 33")},
     "never: number of requested devices exceeds the claim limit of 32"},
    {"an unknown class",
     {TWO},
     {"requests: [{name: r, exactly: {deviceClassName: x}}]"},
     "never: request r: device class x does not exist"},
    {"devices of other nodes", {POOL(1) "nodeName: n2, devices: [{name: d0}]"}, {ASK("")}, NONE},
    {"nodes of each device",
     {POOL(1) "perDeviceNodeSelection: true, devices: [{name: d0, nodeName: n2}, {name: d1, "
              "nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: "
              "Exists}]}]}}, {name: d2, allNodes: true}]"},
     {ASK("allocationMode: All")},
     "r=d1 r=d2"},
    {"an incomplete pool",
     {POOL(2) "nodeName: n1, devices: [{name: d0}]"},
     {ASK("")},
     NONE " while a resource pool is being updated"},
    {"a name that repeats",
     {POOL(2) "nodeName: n1, devices: [{name: d0}]", POOL(2) "nodeName: n1, devices: [{name: d0}]"},
     {ASK("")},
     "invalid resource pools were encountered"},
    {"only the newest generation",
     {TWO, "pool: {name: p, generation: 1, resourceSliceCount: 1}, nodeName: n1, devices: [{name: "
           "new}]"},
     {ASK(""), ASK("")},
     "r=new; " NONE},
    {"selectors read every type",
     {LOCAL "[{name: d0, attributes: {ok: {bool: false}}}, {name: d1, attributes: {ok: {bool: "
            "true}, b.com/v: {version: 1.2.3}, s: {string: x}}, capacity: {m: {value: 2Gi}}}]"},
     {ASK(WHERE("device.attributes['a.com'].ok && device.attributes['a.com'].s == 'x' && "
                "device.attributes['b.com'].v.isGreaterThan(semver('1.0.0')) && "
                "device.capacity['a.com'].m.compareTo(quantity('1Gi')) > 0 && "
                "!has(device.attributes['c.com'].v) && !device.allowMultipleAllocations"))},
     "r=d1"},
    {"a selector that fails",
     {TWO},
     {ASK(WHERE("device.attributes['a.com'].x"))},
     "never: request r: selector #0: CEL runtime error: no such key: x"},
    {"equal attributes",
     {NUMA},
     {ASK("count: 2") ", constraints: [{matchAttribute: a.com/numa}]"},
     "r=d1 r=d2"},
    {"different attributes",
     {NUMA},
     {ASK("count: 3") ", constraints: [{distinctAttribute: a.com/numa}]",
      ASK("count: 2") ", constraints: [{distinctAttribute: a.com/numa}]"},
     NONE "; r=d0 r=d1"},
    {"the first alternative that can be met",
     {TWO},
     {"requests: [{name: r, firstAvailable: [{name: big, deviceClassName: c, count: 2}, {name: "
      "small, deviceClassName: c}]}, {name: s, exactly: {deviceClassName: c}}]"},
     "r/small=d0 s=d1"},
    {"taints",
     {LOCAL "[{name: d0, taints: [{key: t, effect: NoSchedule}]}, {name: d1, taints: [{key: t, "
            "effect: None}]}]"},
     {ASK(""), ASK("tolerations: [{key: t, value: v}]"), ASK("tolerations: [{operator: Exists}]")},
     "r=d1; " NONE "; r=d0"},
    {"partitions share counters",
     {POOL(2) "nodeName: n1, sharedCounters: [{name: s, counters: {m: {value: 4}}}]",
      POOL(2) "nodeName: n1, devices: [{name: whole, " DRAWS(4) "}, {name: a, " DRAWS(
          2) "}, "
             "{name: b, " DRAWS(2) "}]"},
     {ASK("count: 2"), ASK("")},
     "r=a r=b; " NONE},
    {"shares of a capacity",
     {SHARED("")},
     {NEEDS("5Gi"), NEEDS("4Gi"), NEEDS("3Gi")},
     "r=d0(5Gi); " NONE "; r=d0(3Gi)"},
    {"a negative share, an unknown capacity, and the whole",
     {SHARED("")},
     {NEEDS("-1"), ASK("capacity: {requests: {x: 1}}"), ASK("")},
     NONE "; " NONE "; r=d0(8Gi)"},
    {"shares are rounded up to a step",
     {SHARED(", requestPolicy: {default: 1Gi, validRange: {min: 1Gi, max: 5Gi, step: 2Gi}}")},
     {NEEDS("6Gi"), NEEDS("2Gi"), ASK("")},
     NONE "; r=d0(3Gi); r=d0(1Gi)"},
    {"shares are rounded up to a value",
     {SHARED(", requestPolicy: {default: 2Gi, validValues: [2Gi, 4Gi]}")},
     {NEEDS("5Gi"), NEEDS("3Gi")},
     NONE "; r=d0(4Gi)"},
};

Test(device_alloc, cases)
{
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        alloc_rig_t r;
        rig_init(&r, cases[i].slices);
        text_t got = {.arena = &r.arena};
        for (size_t k = 0; k < CLAIMS_MAX && cases[i].claims[k]; k++) {
            device_allocations_t found = allocate(&r, cases[i].claims[k]);
            text_add(&got, k ? "; " : "");
            print_allocation(&found, &got);
        }
        cr_expect_str_eq(text_str(&got), cases[i].want, "%s: %s", cases[i].what, text_str(&got));
        rig_done(&r);
    }
    ASSERT_NO_LEAKS();
}

Test(device_alloc, an_allocation_has_its_nodes_and_the_configurations_that_apply)
{
    alloc_rig_t r;
    rig_init(&r, (const char *[SLICES_MAX]){POOL(1) "allNodes: true, devices: [{name: d0}, {name: "
                                                    "d1, bindsToNode: true}]"});
    device_allocations_t found = allocate(
        &r, "requests: [{name: r, firstAvailable: [{name: a, deviceClassName: c, count: 3}, {name: "
            "b, deviceClassName: c}]}], config: [{requests: [r/a]}, {requests: [r]}]");
    const Resource__DeviceAllocationResult *devices = found.allocations[0]->devices;
    cr_assert_eq(found.rank, 1);
    cr_assert_null(found.allocations[0]->nodeselector);
    cr_assert_eq(devices->n_config, 2);
    cr_assert_str_eq(devices->config[0]->source, "FromClass");
    cr_assert_str_eq(devices->config[0]->requests[0], "r/b");
    cr_assert_str_eq(devices->config[1]->requests[0], "r");
    cr_assert_str_eq(allocation_node(allocate(&r, ASK("")).allocations[0]), "n1");
    rig_done(&r);
}

Test(device_alloc, the_work_is_bounded_and_goes_on_later)
{
    alloc_rig_t r;
    text_t slice = TEXT_HEAP;
    text_add(&slice, LOCAL "[");
    for (int i = 0; i < 31; i++) text_addf(&slice, "{name: d%d},", i);
    text_add(&slice, "]");
    rig_init(&r, (const char *[SLICES_MAX]){slice.at});
    const char *hard = "requests: [{name: a, exactly: {deviceClassName: c, count: 16}}, {name: b, "
                       "exactly: {deviceClassName: c, count: 16}}]";
    device_allocations_t found;
    int calls = 0;
    do {
        r.steps = 1;
        found = allocate(&r, hard);
    } while (found.verdict == DEVICES_LATER && ++calls < 100);
    cr_assert_eq(calls, 31, "one selector is evaluated in each call: %d", calls);
    cr_assert_str_eq(found.why, "timed out trying to allocate devices");
    rig_done(&r);
    text_done(&slice);
}

// ---- the model: it tries every subset of the devices for every request --------------------------
enum { DEVICES = 6, REQUESTS = 3, COUNTER = 6, CAPACITY = 4 };
typedef struct {
    struct {
        int kind, group, draws, used; // used: by earlier claims, in units of its capacity
        bool is_shared, is_tainted;
    } devices[DEVICES];
    struct {
        int kind, count, share; // kind 2: any
        bool tolerates;
    } requests[REQUESTS];
    int constraint; // for the first two requests: 1: equal groups; 2: different groups
} alloc_model_t;

static bool model_allows_one(const alloc_model_t *m, int request, unsigned subset) {
    for (int d = 0; d < DEVICES; d++) {
        int kind = m->requests[request].kind;
        bool is_wrong = (kind < 2 && kind != m->devices[d].kind) ||
                        (m->devices[d].is_tainted && !m->requests[request].tolerates);
        if (subset >> d & 1 && is_wrong) return false;
    }
    return __builtin_popcount(subset) == m->requests[request].count;
}

static bool model_allows(const alloc_model_t *m, const unsigned subsets[REQUESTS]) {
    int drawn = 0, groups[3] = {0}, constrained = 0;
    for (int d = 0; d < DEVICES; d++) {
        int used = m->devices[d].used;
        for (int r = 0; r < REQUESTS; r++) {
            if (!(subsets[r] >> d & 1)) continue;
            used += m->devices[d].is_shared ? m->requests[r].share : CAPACITY;
            groups[m->devices[d].group] += r < 2;
            constrained += r < 2;
        }
        if (used > CAPACITY) return false;
        if (used) drawn += m->devices[d].draws;
    }
    for (int g = 0; g < 3; g++)
        if (m->constraint == 1 ? groups[g] && groups[g] < constrained
                               : m->constraint == 2 && groups[g] > 1)
            return false;
    return drawn <= COUNTER;
}

static bool model_has_solution(const alloc_model_t *m, unsigned subsets[REQUESTS], int request) {
    if (request == REQUESTS) return model_allows(m, subsets);
    for (subsets[request] = 0; subsets[request] < 1u << DEVICES; subsets[request]++)
        if (model_allows_one(m, request, subsets[request]) &&
            model_has_solution(m, subsets, request + 1))
            return true;
    return false;
}

static const char *draw_devices(alloc_model_t *m, rng_t *rng, arena_t *arena) {
    text_t out = {.arena = arena};
    text_add(&out, POOL(2) "nodeName: n1, devices: [");
    for (int d = 0; d < DEVICES; d++) {
        typeof(m->devices[0]) *one = &m->devices[d];
        *one = (typeof(*one)){.kind = (int)rng_below(rng, 2)};
        one->group = (int)rng_below(rng, 3);
        one->draws = (int)rng_below(rng, 3);
        one->is_shared = rng_chance(rng, 0.4);
        one->is_tainted = rng_chance(rng, 0.15);
        text_addf(&out,
                  "{name: d%d, allowMultipleAllocations: %s, attributes: {kind: {int: %d}, group: "
                  "{int: %d}}, capacity: {m: {value: %d}}, taints: [{key: t, effect: %s}], "
                  "consumesCounters: [{counterSet: s, counters: {m: {value: %d}}}]},",
                  d, one->is_shared ? "true" : "false", one->kind, one->group, CAPACITY,
                  one->is_tainted ? "NoExecute" : "None", one->draws);
    }
    text_add(&out, "]");
    return text_str(&out);
}

static const char *draw_claim(alloc_model_t *m, rng_t *rng, arena_t *arena) {
    static const char *const constraints[] = {"", "matchAttribute", "distinctAttribute"};
    text_t out = {.arena = arena};
    text_add(&out, "requests: [");
    for (int r = 0; r < REQUESTS; r++) {
        typeof(m->requests[0]) *one = &m->requests[r];
        one->kind = (int)rng_below(rng, 3);
        one->count = 1 + rng_chance(rng, 0.2);
        one->share = 1 + (int)rng_below(rng, 2);
        one->tolerates = rng_chance(rng, 0.5);
        text_addf(&out,
                  "{name: r%d, exactly: {deviceClassName: c, count: %d, capacity: {requests: {m: "
                  "%d}}, tolerations: [{key: %s, operator: Exists}], " WHERE(
                      "%d in [2, device.attributes['a.com'].kind]") "}},",
                  r, one->count, one->share, one->tolerates ? "t" : "u", one->kind);
    }
    text_add(&out, "]");
    m->constraint = (int)rng_below(rng, 3);
    if (m->constraint)
        text_addf(&out, ", constraints: [{requests: [r0, r1], %s: a.com/group}]",
                  constraints[m->constraint]);
    return text_str(&out);
}

// Checks one allocation against the model, and counts it in.
static void check_and_use(alloc_model_t *m, const Resource__AllocationResult *allocation,
                          uint64_t seed) {
    const Resource__DeviceAllocationResult *devices = allocation->devices;
    unsigned subsets[REQUESTS] = {0};
    for (size_t i = 0; i < devices->n_results; i++)
        subsets[devices->results[i]->request[1] - '0'] ^= 1u
                                                          << (devices->results[i]->device[1] - '0');
    cr_assert(model_allows(m, subsets), "seed %llu", (unsigned long long)seed);
    for (int r = 0; r < REQUESTS; r++) {
        cr_assert(model_allows_one(m, r, subsets[r]), "seed %llu", (unsigned long long)seed);
        for (int d = 0; d < DEVICES; d++)
            if (subsets[r] >> d & 1)
                m->devices[d].used += m->devices[d].is_shared ? m->requests[r].share : CAPACITY;
    }
}

Test(device_alloc, it_finds_a_valid_allocation_exactly_when_the_model_does)
{
    size_t fitting = 0, refused = 0;
    for (uint64_t seed = seed_first(1), n = seeds_count(600); n--; seed++) {
        arena_t arena = {0};
        alloc_model_t m;
        rng_t rng;
        alloc_rig_t r;
        rng_init(&rng, seed);
        rig_init(
            &r,
            (const char *[SLICES_MAX]){
                draw_devices(&m, &rng, &arena),
                POOL(2) "nodeName: n1, sharedCounters: [{name: s, counters: {m: {value: 6}}}]"});
        for (int turn = 0; turn < 3; turn++) {
            device_allocations_t found = allocate(&r, draw_claim(&m, &rng, &arena));
            bool fits = found.verdict == DEVICES_FIT;
            cr_assert_eq(fits, model_has_solution(&m, (unsigned[REQUESTS]){0}, 0), "seed %llu: %s",
                         (unsigned long long)seed, or_empty(found.why));
            if (fits) check_and_use(&m, found.allocations[0], seed);
            *(fits ? &fitting : &refused) += 1;
        }
        rig_done(&r);
        arena_done(&arena);
    }
    cr_assert(fitting * 8 > refused && refused * 8 > fitting, "%zu, %zu", fitting, refused);
    ASSERT_NO_LEAKS();
}
