#include "cli/troupe/check/compare_nodes.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/compare/name_facts.h"
#include "actors/machine/compare/wanted_world_read.h"
#include "actors/shared/command/client_page.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/base/backoff.h"
#include "runtime/base/clock.h"
#include "runtime/base/version.h"
#include "runtime/base/wait.h"

enum {
    READINGS_MIN = 2,
    NAMES_MAX_BYTES = 3800, // in the path of one request
    DIFFERENCES_SHOWN_MAX = 50,
};
static const backoff_t read_backoff = {.first_ms = 200, .max_ms = 2000};

typedef struct {
    const char *name;
    const char *skipped; // why it is not compared; "": it is simulated
    size_t readings;
    facts_differences_t left; // those that every reading had
    arena_t arena;            // holds their texts
} compared_node_t;

// ---- reading ------------------------------------------------------------------------------------
// Returns the HTTP status; 0: the node was not reached. `why` is set unless it is 200.
static int read_facts(client_t *client, const char *node, const char *names, state_facts_t *real,
                      why_t *why) {
    CLEANUP(text_done) text_t body = TEXT_HEAP;
    failure_t failure = {0};
    int code =
        client_page_read(client, node, arena_printf(real->arena, KUBELET_STATE_PAGE "%s", names),
                         &body, &failure);
    if (code == 200)
        state_facts_parse(real, text_str(&body));
    else
        (void)why_set(why, ERR_UNAVAILABLE, "%s", failure.message);
    return code;
}

static int read_names(client_t *client, const char *node, const wanted_world_t *world,
                      state_facts_t *real, why_t *why) {
    text_t names = {.arena = real->arena};
    int code = 200;
    for (size_t i = 0; i < world->services.len && code == 200; i++) {
        const char *name = name_facts_name(real->arena, world, (const void *)world->services.at[i]);
        if (name) text_addf(&names, "%s%s", names.len ? "," : "", name);
        if (!names.len || (names.len < NAMES_MAX_BYTES && i + 1 < world->services.len)) continue;
        code = read_facts(client, node, text_str(&names), real, why);
        text_reset(&names);
    }
    return code;
}

// ---- one node -----------------------------------------------------------------------------------
static void keep_lasting(compared_node_t *node, const facts_differences_t *found) {
    map_t earlier = {0};
    arena_t arena = {0};
    for (size_t i = 0; i < node->left.len; i++) map_put(&earlier, node->left.at[i].id, node);
    vec_reset(&node->left);
    for (size_t i = 0; i < found->len; i++)
        if (!node->readings || map_get(&earlier, found->at[i].id))
            vec_push(&node->left,
                     ((facts_difference_t){.text = arena_strdup(&arena, found->at[i].text),
                                           .id = arena_strdup(&arena, found->at[i].id)}));
    node->readings++;
    map_done(&earlier);
    arena_done(&node->arena);
    node->arena = arena;
}

static const Core__Node *find_node(const wanted_world_t *world, const char *name) {
    for (size_t i = 0; i < world->nodes.len; i++)
        if (streq(object_meta_read(world->nodes.at[i])->name, name))
            return (const Core__Node *)world->nodes.at[i];
    return NULL;
}

// Another release may have other rules for the same objects.
static const char *why_skipped(const node_wanted_t *w, int code) {
    const char *version = state_facts_given(w->real, GIVEN_VERSION);
    if (code == KUBELET_STATE_SIMULATED) return "";
    if (code == 404 || (code == 200 && !streq(or_empty(version), TROUPE_VERSION)))
        return "it runs another release of Troupe";
    return w->node ? NULL : "it was deleted";
}

// A reading that fails proves nothing: earlier differences stay, and the next reading begins anew.
static void compare_node(client_t *client, const wanted_world_t *world, compared_node_t *node) {
    CLEANUP(arena_done) arena_t arena = {0};
    state_facts_t real = {.arena = &arena}, wanted = {.arena = &arena};
    const node_wanted_t w = {
        .world = world, .node = find_node(world, node->name), .real = &real, .wanted = &wanted};
    facts_differences_t found = {0};
    why_t why;
    int code = read_facts(client, node->name, "", &real, &why);
    node->skipped = why_skipped(&w, code);
    if (!node->skipped && code == 200 && node_wanted_dns_ip(&w))
        code = read_names(client, node->name, world, &real, &why);
    if (!node->skipped && code == 200) {
        node_wanted_add(&w);
        state_facts_compare(&wanted, &real, &found);
    } else if (!node->skipped) {
        const char *text = arena_printf(&arena, "its state cannot be read: %s", why.text);
        vec_push(&found, ((facts_difference_t){.text = text, .id = ""}));
    }
    bool is_whole = code == 200 && !map_len(&real.of[FACTS_UNREAD]);
    if (!is_whole) node->readings = 0;
    keep_lasting(node, &found);
    if (!is_whole) node->readings = 0;
    vec_done(&found);
    state_facts_done(&real);
    state_facts_done(&wanted);
}

static void report_node(const compared_node_t *node, int64_t wait_ms, check_report_t *report) {
    problems_t *out = &report->problems;
    if (node->skipped) {
        if (*node->skipped)
            PROBLEMS_REPORT(out, PROBLEM_NODE_NOT_COMPARED, .name = node->name,
                            .cause = node->skipped);
        return;
    }
    if (!node->left.len) return check_report_ok(report, "node", node->name, "agrees with the API");
    // Only the last line has the next step.
    for (size_t i = 0; i < node->left.len && i < DIFFERENCES_SHOWN_MAX; i++)
        PROBLEMS_REPORT(out, PROBLEM_NODE_DIFFERS, .name = node->name,
                        .report = node->left.at[i].text, .next_step = "");
    PROBLEMS_REPORT(out, PROBLEM_NODE_DIFFERS, .name = node->name,
                    .value = arena_printf(out->arena, "%lld", (long long)wait_ms / 1000),
                    .object = arena_printf(out->arena, "%zu", node->left.len));
}

// ---- all nodes ----------------------------------------------------------------------------------
// Returns in `ret_open` how many nodes still differ.
static err_t compare_once(client_t *client, compared_node_t *nodes, size_t len, bool is_first,
                          size_t *ret_open, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    wanted_world_t world = {0};
    err_t err = wanted_world_read(client, &arena, &world, why);
    *ret_open = 0;
    for (size_t i = 0; i < len && !err; i++) {
        if (is_first || nodes[i].left.len) compare_node(client, &world, &nodes[i]);
        *ret_open += nodes[i].left.len > 0;
    }
    wanted_world_done(&world);
    return err;
}

err_t compare_nodes(client_t *client, const char *const *names, size_t len, int64_t wait_ms,
                    check_report_t *report, why_t *why) {
    compared_node_t *nodes = mem_new((len + 1) * sizeof *nodes);
    int64_t deadline_ms = clock_monotonic_ms() + wait_ms;
    err_t err = ERR_OK;
    size_t open;
    for (size_t i = 0; i < len; i++) nodes[i].name = names[i];
    for (size_t readings = 1;; readings++) {
        bool is_last = readings >= READINGS_MIN && clock_monotonic_ms() >= deadline_ms;
        err = compare_once(client, nodes, len, readings == 1, &open, why);
        if (err || !open || is_last) break;
        wait_for(backoff_after_ms(read_backoff, (int64_t)readings));
    }
    for (size_t i = 0; i < len; i++) {
        if (!err) report_node(&nodes[i], wait_ms, report);
        vec_done(&nodes[i].left);
        arena_done(&nodes[i].arena);
    }
    free(nodes);
    return err;
}
