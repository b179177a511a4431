#include "actors/shared/status/status_page.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/store_alarms.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/print/table.h"
#include "runtime/format/json_writer.h"

enum { MEMBER_COLUMNS = 3, LABEL_WIDTH = 9 };

// `text` NULL: no line.
static void add_line(arena_t *arena, const char *label, const char *text, text_t *out) {
    if (text) text_addf(out, "%-*s%s\n", LABEL_WIDTH, label, problem_escape(arena, text));
}

static bool has_leader(const Store__StatusReply *store) {
    return !is_empty(store->leader) && is_empty(store->no_leader) &&
           !streq(or_empty(store->role), STORE_ROLE_DAMAGED);
}

static size_t count_may_fail(const cluster_status_t *s) {
    const size_t may_fail = has_leader(s->store) ? status_may_fail(s->store) : 0;
    return s->links.missing.len && s->links.may_fail < may_fail ? s->links.may_fail : may_fail;
}

static const char *describe_store(arena_t *arena, const cluster_status_t *s) {
    const Store__StatusReply *store = s->store;
    const char *role = or_empty(store->role), *empty = status_empty_member(s);
    const size_t voters = status_count_voters(store, false);
    if (has_leader(store))
        return arena_printf(arena, "%s leads. %zu of %zu members may %sfail.", store->leader,
                            count_may_fail(s), voters,
                            status_count_voters(store, true) < voters ? "still " : "");
    if (streq(role, STORE_ROLE_DAMAGED)) return "damaged";
    if (!is_empty(store->no_leader))
        return empty ? arena_printf(arena, "no leader: %s has no data", empty) : store->no_leader;
    if (streq(role, "removed")) return "this master was removed from the cluster";
    return streq(role, "joining") ? "this master has no data, and waits for the leader to add it"
                                  : "starting";
}

static const char *describe_member(arena_t *arena, const cluster_status_t *s,
                                   const Store__PeerStatus *p) {
    if (status_member_is_damaged(s, p->member)) return "damaged";
    if (streq(p->member, s->store->leader)) return "leads";
    if (p->last_heard_ms < 0) return "missing";
    if (!status_member_is_up(s->store, p))
        return arena_printf(arena, "missing for %s", human_duration(arena, p->last_heard_ms));
    if (p->lag < STATUS_BEHIND_ENTRIES) return "up to date";
    return arena_printf(arena, "%llu changes behind", (unsigned long long)p->lag);
}

static void add_members(arena_t *arena, const cluster_status_t *s, text_t *out) {
    static const char *const heads[MEMBER_COLUMNS] = {"MEMBER", "ROLE", "STATE"};
    const size_t len = s->store->n_peers;
    const char **cells = ARENA_ARRAY(arena, const char *, (len + 1) * MEMBER_COLUMNS);
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < len; i++) {
        const Store__PeerStatus *p = s->store->peers[i];
        const char *row[MEMBER_COLUMNS] = {p->member, p->role, describe_member(arena, s, p)};
        memcpy(&cells[(i + 1) * MEMBER_COLUMNS], row, sizeof row);
    }
    text_add(out, "\n");
    table_print_cells(cells, len + 1, MEMBER_COLUMNS, NULL, out);
    text_add(out, "\n");
}

// Adds the names of the others to `not_ready`.
static size_t count_ready(const cluster_status_t *s, text_t *not_ready) {
    size_t ready = 0;
    for (size_t i = 0; i < s->nodes_len; i++) {
        const Core__Node *node = (const Core__Node *)s->nodes[i];
        if (node_is_ready(node->status))
            ready++;
        else
            text_addf(not_ready, "%s%s",
                      not_ready->len ? ", " : "; not Ready: ", node->metadata->name);
    }
    return ready;
}

static const char *describe_nodes(arena_t *arena, const cluster_status_t *s) {
    if (problems_have(&s->own, PROBLEM_SOURCE_UNREADABLE, STATUS_SOURCE_NODES)) return "not known";
    if (s->api_problem) return arena_printf(arena, "not known: %s", s->api_problem);
    text_t not_ready = {.arena = arena};
    const size_t ready = count_ready(s, &not_ready);
    return arena_printf(arena, "%zu of %zu are Ready%s", ready, s->nodes_len, text_str(&not_ready));
}

void status_page_print(const cluster_status_t *s, const problems_t *problems, text_t *out) {
    arena_t *arena = problems->arena;
    text_t versions = {.arena = arena};
    add_line(arena, "store:", describe_store(arena, s), out);
    if (has_leader(s->store)) add_members(arena, s, out);
    add_line(arena, "nodes:", describe_nodes(arena, s), out);
    if (s->faults && s->faults->n_rules)
        add_line(arena, "faults:", arena_printf(arena, "%zu are active", s->faults->n_rules), out);
    add_line(arena, "timing:", s->timeouts, out);
    for (size_t i = 0; i < s->allowances_len; i++) add_line(arena, "", s->allowances[i], out);
    add_line(arena, "backup:",
             s->policy ? backup_policy_status_describe(arena, s->policy, s->now_wall_ms)
                       : s->backup,
             out);
    if (s->policy && s->backup)
        add_line(arena, "", arena_printf(arena, "this master's file: %s", s->backup), out);
    add_line(arena, "", backup_summary_describe(arena, &s->repository, s->now_wall_ms), out);
    add_line(arena, "volumes:",
             volume_coverage_describe(arena, s->volumes, s->backup_place, s->now_wall_ms), out);
    add_line(arena, "copies:", s->copies.summary, out);
    add_line(arena, "running:", s->command, out);
    for (size_t i = 0; i < s->operations.len; i++)
        add_line(arena, "running:", operations_status_describe(arena, s->operations.at[i]), out);
    if (status_versions(arena, s, &versions)) text_addf(out, "\n%s", text_str(&versions));
    if (problems->len) text_add(out, "\n");
    problems_print(problems, out);
}

static void add_store_json(const cluster_status_t *s, text_t *out) {
    const bool is_led = has_leader(s->store);
    json_addf(out, "'store':{'leader':'%s','mayFail':%zu,'members':[",
              is_led ? s->store->leader : "", count_may_fail(s));
    for (size_t i = 0; is_led && i < s->store->n_peers; i++) {
        const Store__PeerStatus *p = s->store->peers[i];
        json_addf(out, ",{'name':'%s','role':'%s','up':%s}", p->member, p->role,
                  json_bool(status_member_is_up(s->store, p)));
    }
    json_addf(out, "]}");
}

void status_page_print_json(const cluster_status_t *s, const problems_t *problems, text_t *out) {
    json_addf(out, "{");
    if (s->store) add_store_json(s, out);
    if (s->store && !s->api_problem)
        json_addf(out, ",'nodes':{'ready':%zu,'total':%zu}",
                  count_ready(s, &(text_t){.arena = problems->arena}), s->nodes_len);
    json_addf(out, ",'problems':");
    problems_print_json(problems, out);
    json_addf(out, "}\n");
}
