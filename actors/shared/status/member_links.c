#include "actors/shared/status/member_links.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/store_alarms.h"

enum { MEMBERS_MAX = 16 }; // above the store's limit

// Sets of members are bit masks; bit i is the leader's peers[i].
typedef struct {
    size_t len;
    unsigned voters, candidates, up;
    unsigned linked;             // with the leader
    unsigned lacks[MEMBERS_MAX]; // the members to which each one has no link
} member_graph_t;

static size_t count(unsigned set) { return (size_t)__builtin_popcount(set); }

static size_t index_of(const Store__StatusReply *leader, const char *member) {
    size_t i = 0;
    while (i < leader->n_peers && !streq(leader->peers[i]->member, member)) i++;
    return i;
}

static member_graph_t graph_of(const Store__StatusReply *const *replies, size_t len) {
    const Store__StatusReply *leader = replies[0];
    member_graph_t g = {.len = leader->n_peers < MEMBERS_MAX ? leader->n_peers : MEMBERS_MAX};
    for (size_t i = 0; i < g.len; i++) {
        if (!streq(leader->peers[i]->role, "learner")) g.voters |= 1u << i;
        if (streq(leader->peers[i]->role, "voter")) g.candidates |= 1u << i;
        if (!leader->peers[i]->lacks_link) g.linked |= 1u << i;
    }
    for (size_t r = 0; r < len; r++) {
        size_t from = index_of(leader, replies[r]->member);
        if (from >= g.len || streq(or_empty(replies[r]->role), STORE_ROLE_DAMAGED)) continue;
        g.up |= 1u << from;
        for (size_t p = 0; p < replies[r]->n_peers; p++) {
            size_t to = index_of(leader, replies[r]->peers[p]->member);
            if (to >= g.len || !replies[r]->peers[p]->lacks_link) continue;
            g.lacks[from] |= 1u << to;
            g.lacks[to] |= 1u << from;
        }
    }
    return g;
}

// A leader needs links to a majority of the voters, itself included.
static bool can_elect(const member_graph_t *g, unsigned up) {
    for (size_t i = 0; i < g->len; i++)
        if ((up & g->candidates & 1u << i) &&
            2 * count(up & g->voters & ~g->lacks[i]) > count(g->voters))
            return true;
    return false;
}

static size_t count_may_fail(const member_graph_t *g) {
    size_t fewest = g->len; // failures that leave no leader
    for (unsigned failed = 0; failed < 1u << g->len; failed++)
        if (count(failed) < fewest && !can_elect(g, g->up & ~failed)) fewest = count(failed);
    return fewest ? fewest - 1 : 0;
}

member_links_t member_links_of(arena_t *arena, const Store__StatusReply *const *replies,
                               size_t len) {
    member_links_t links = {.missing = {.arena = arena},
                            .others = replies + 1,
                            .others_len = len - 1};
    if (!is_empty(replies[0]->no_leader)) return links;
    const member_graph_t g = graph_of(replies, len);
    // A member cannot pass the question on to one with which it has no link.
    const unsigned running = g.up | g.linked;
    for (size_t i = 0; i < g.len; i++)
        for (size_t k = i + 1; k < g.len; k++)
            if ((running & 1u << i) && (running & g.lacks[i] & 1u << k))
                PROBLEMS_REPORT(&links.missing, PROBLEM_MEMBERS_NOT_LINKED,
                                .name = replies[0]->peers[i]->member,
                                .node = replies[0]->peers[k]->member);
    links.may_fail = count_may_fail(&g);
    return links;
}
