#include "runtime/actor/survey.h"
#include "runtime/actor/stage_inner.h"
#include "runtime/actor/trace.h"
#include "runtime/base/str_list.h"

enum {
    RECOVERY_SHOWN_US = 30 * 1000 * 1000, // an actor of a group is listed so long after a restart
    SAMPLE_HOPS_MAX = 1024,
};

// Appends to a repeated field in an arena. Its room doubles at each power of two.
#define APPEND(arena, message, field, item)                                             \
    do {                                                                                \
        size_t len_ = (message)->n_##field;                                             \
        if ((len_ & (len_ - 1)) == 0) {                                                 \
            void *room_ = arena_alloc((arena), (len_ ? 2 * len_ : 1) * sizeof(void *)); \
            if (len_) memcpy(room_, (message)->field, len_ * sizeof(void *));           \
            (message)->field = room_;                                                   \
        }                                                                               \
        (message)->field[(message)->n_##field++] = (item);                              \
    } while (0)

static bool is_plumbing(const char *address) {
    return has_prefix(address, "steward/") || has_prefix(address, "system/") ||
           has_prefix(address, "link/");
}

// These come and go, so their names mean nothing to a viewer.
static bool is_always_grouped(const char *address) {
    return has_prefix(address, "pod/") || has_prefix(address, "cli/") ||
           has_prefix(address, "admin/");
}

// ---- actors -------------------------------------------------------------------------------------
typedef struct {
    const actor_def_t *def;
    uint32_t count, listed;
} role_count_t;
typedef VEC(role_count_t) role_counts_t;

void survey_set_member(actor_t *me, survey_member_fn *member) { actor_desk(me)->member = member; }

static role_count_t *count_of(role_counts_t *roles, const actor_def_t *def) {
    for (size_t i = 0; i < roles->len; i++)
        if (roles->at[i].def == def) return &roles->at[i];
    vec_push(roles, ((role_count_t){.def = def}));
    return &roles->at[roles->len - 1];
}

static bool is_in_trouble(const stage_t *s, const actor_t *a) {
    return a->life != LIFE_ALIVE || a->paused ||
           (a->recovery_us && s->clocks.monotonic_us - a->born_us < RECOVERY_SHOWN_US);
}

static void add_actor(Survey__Report *report, arena_t *arena, actor_t *a) {
    Survey__Actor *one = MSG_NEW(arena, Survey__Actor, survey__actor__descriptor);
    one->address = arena_strdup(arena, a->name->text);
    one->state = actor_state_text(a);
    one->leads = a->leader;
    one->restarts = a->restarts;
    one->last_reason = arena_strdup(arena, or_empty(a->exit_reason));
    one->mailbox_depth = a->depth;
    one->started_wall_ms = a->started_wall_ms;
    one->recovery_us = a->recovery_us;
    APPEND(arena, report, actors, one);
    Survey__Member *member = a->desk && a->desk->member ? a->desk->member(a, arena) : NULL;
    if (member) APPEND(arena, report, members, member);
}

void survey_add_stage(Survey__Report *report, arena_t *arena, const stage_t *s) {
    role_counts_t roles = {0};
    for (size_t i = 0; i < s->order.len; i++)
        if (s->order.at[i]) count_of(&roles, s->order.at[i]->def)->count++;
    for (size_t i = 0; i < s->order.len; i++) {
        actor_t *a = s->order.at[i];
        if (!a) continue;
        role_count_t *role = count_of(&roles, a->def);
        if (role->count > SURVEY_ROLE_ACTORS_MAX && !is_in_trouble(s, a)) continue;
        if (is_plumbing(a->name->text) || is_always_grouped(a->name->text)) continue;
        if (role->listed++ < SURVEY_ROLE_ACTORS_MAX) add_actor(report, arena, a);
    }
    for (size_t i = 0; i < roles.len; i++) {
        if (roles.at[i].count <= SURVEY_ROLE_ACTORS_MAX) continue;
        Survey__Group *group = MSG_NEW(arena, Survey__Group, survey__group__descriptor);
        group->role = roles.at[i].def->role;
        group->count = roles.at[i].count;
        APPEND(arena, report, groups, group);
    }
    vec_done(&roles);
}

// ---- flows --------------------------------------------------------------------------------------
typedef struct {
    const char *from, *to;
    uint64_t count, wait_us; // sums
} hop_pair_t;

typedef struct {
    arena_t *arena;
    imap_t by_hashes;
    VEC(hop_pair_t *) pairs;
} hop_sample_t;

static void sample_hop(void *arg, const hop_t *hop) {
    hop_sample_t *sample = arg;
    if (is_plumbing(hop->from->text) || is_plumbing(hop->to->text)) return;
    uint64_t key = (uint64_t)hop->from->hash << 32 | hop->to->hash;
    hop_pair_t *pair = imap_get(&sample->by_hashes, key);
    if (!pair) {
        pair = ARENA_NEW(sample->arena, hop_pair_t);
        pair->from = arena_strdup(sample->arena, hop->from->text);
        pair->to = arena_strdup(sample->arena, hop->to->text);
        imap_put(&sample->by_hashes, key, pair);
        vec_push(&sample->pairs, pair);
    }
    pair->count++;
    pair->wait_us += hop->queued_us > 0 ? (uint64_t)hop->queued_us : 0;
}

typedef struct {
    const char *pattern; // "ROLE/*"
    const char *names[SURVEY_ROLE_ACTORS_MAX];
    size_t names_len;
    bool is_grouped;
} role_names_t;

// Notes the address. Returns its role's row.
static role_names_t *note_address(map_t *roles, arena_t *arena, const char *address) {
    size_t len = strcspn(address, "/");
    role_names_t *role = map_get_n(roles, address, len);
    if (!role) {
        role = ARENA_NEW(arena, role_names_t);
        role->pattern = arena_printf(arena, "%.*s/*", (int)len, address);
        role->is_grouped = is_always_grouped(address);
        map_put(roles, arena_strndup(arena, address, len), role);
    }
    if (role->is_grouped || str_list_has(role->names, role->names_len, address)) return role;
    role->is_grouped = role->names_len == SURVEY_ROLE_ACTORS_MAX;
    if (!role->is_grouped) role->names[role->names_len++] = address;
    return role;
}

static const char *flow_end(map_t *roles, arena_t *arena, const char *address) {
    const role_names_t *role = note_address(roles, arena, address);
    return role->is_grouped ? role->pattern : address;
}

static Survey__Flow *flow_of(Survey__Report *report, arena_t *arena, const char *from,
                             const char *to) {
    for (size_t i = 0; i < report->n_flows; i++)
        if (streq(report->flows[i]->from, from) && streq(report->flows[i]->to, to))
            return report->flows[i];
    Survey__Flow *flow = MSG_NEW(arena, Survey__Flow, survey__flow__descriptor);
    flow->from = from;
    flow->to = to;
    APPEND(arena, report, flows, flow);
    return flow;
}

void survey_set_flows(Survey__Report *report, arena_t *arena, trace_t *trace, int64_t now_us) {
    hop_sample_t sample = {.arena = arena};
    map_t roles = {.borrows_keys = true};
    double per_hop = trace_sample(trace, now_us, SURVEY_FLOW_WINDOW_MS * 1000L, SAMPLE_HOPS_MAX,
                                  sample_hop, &sample);
    for (size_t i = 0; i < sample.pairs.len; i++) {
        note_address(&roles, arena, sample.pairs.at[i]->from);
        note_address(&roles, arena, sample.pairs.at[i]->to);
    }
    for (size_t i = 0; i < sample.pairs.len; i++) {
        const hop_pair_t *pair = sample.pairs.at[i];
        Survey__Flow *flow = flow_of(report, arena, flow_end(&roles, arena, pair->from),
                                     flow_end(&roles, arena, pair->to));
        flow->per_second += (double)pair->count; // a sum until the loop below
        flow->wait_us += pair->wait_us;
    }
    for (size_t i = 0; i < report->n_flows; i++) {
        report->flows[i]->wait_us /= (uint64_t)report->flows[i]->per_second;
        report->flows[i]->per_second *= per_hop;
    }
    map_done(&roles);
    imap_done(&sample.by_hashes);
    vec_done(&sample.pairs);
}
