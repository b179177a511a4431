// The key has one line for each machine:
//
//     MACHINE  member|worker  CAUSE  PAUSE_MS  PAUSED_WALL_MS  ALLOWANCE_MS
#include "actors/shared/liveness/allowances.h"
#include "runtime/actor/timeouts.h"
#include "runtime/api/message/fill.h"
#include "runtime/base/text.h"

enum { HOUR_MS = 3600 * 1000, HALVINGS_MAX = 16 };

static const struct {
    const char *cause, *words;
} causes[] = {
    {PAUSE_NODE, "its node sent no report"},
    {PAUSE_MEMBER, "it did not answer the store's leader"},
    {PAUSE_PROCESS, "its store did not run"},
    {PAUSE_DISK, "its disk did not answer"},
};

static const char *words_of(const char *cause) {
    for (size_t i = 0; i < LENGTH_OF(causes); i++)
        if (streq(causes[i].cause, cause)) return causes[i].words;
    return NULL;
}

static int64_t at_most(int64_t value, int64_t max) { return value < max ? value : max; }

static allowance_t *find(const allowances_t *all, const char *machine) {
    for (size_t i = 0; i < all->len; i++)
        if (streq(all->at[i].machine, machine)) return &all->at[i];
    return NULL;
}

static void append(allowances_t *all, allowance_t one) {
    size_t workers = 0;
    for (size_t i = 0; i < all->len; i++) workers += !all->at[i].is_member;
    if (!one.is_member && workers >= ALLOWANCE_WORKERS_MAX) return;
    allowance_t *at = ARENA_ARRAY(all->arena, allowance_t, all->len + 1);
    if (all->len) memcpy(at, all->at, all->len * sizeof *at);
    at[all->len++] = one;
    all->at = at;
}

// ---- the ConfigMap ------------------------------------------------------------------------------
static const char *value_of(const Core__ConfigMap *map, const char *key) {
    return map ? or_empty(str_entry_find(map->data, map->n_data, key)) : "";
}

const char *allowances_setting(const Core__ConfigMap *map) {
    const char *name = map ? value_of(map, TIMEOUTS_KEY) : timeouts_standard.name;
    const bool is_off = streq(value_of(map, TIMEOUTS_ADAPT_KEY), "off");
    return is_off && streq(name, timeouts_standard.name) ? timeouts_fixed.name : name;
}

bool allowances_are_on(const Core__ConfigMap *map) {
    return streq(allowances_setting(map), timeouts_standard.name);
}

// Returns 0 unless the next word is a number up to `max`.
static int64_t take_number(char **line, int64_t max) {
    const char *word = or_empty(strsep(line, " "));
    char *end;
    const long long number = strtoll(word, &end, 10);
    return *end || number < 0 || number > max ? 0 : number;
}

static bool parse_line(char *line, allowance_t *ret) {
    ret->machine = strsep(&line, " ");
    ret->is_member = streq(or_empty(strsep(&line, " ")), "member");
    ret->cause = or_empty(strsep(&line, " "));
    ret->pause_ms = take_number(&line, timeouts_patient.node_silent_ms);
    ret->paused_wall_ms = take_number(&line, INT64_MAX / 2);
    ret->allowance_ms = take_number(&line, timeouts_patient.node_silent_ms);
    return words_of(ret->cause) && ret->pause_ms && ret->paused_wall_ms && ret->allowance_ms;
}

allowances_t allowances_parse(arena_t *arena, const Core__ConfigMap *map) {
    enum { LINES_MAX = 2 * ALLOWANCE_WORKERS_MAX };
    allowances_t all = {.arena = arena};
    const char *value = value_of(map, TIMEOUTS_GROWN_KEY);
    if (!*value || !allowances_are_on(map)) return all;
    all.at = ARENA_ARRAY(arena, allowance_t, LINES_MAX);
    for (char *rest = arena_strdup(arena, value); rest && all.len < LINES_MAX;)
        all.len += parse_line(strsep(&rest, "\n"), &all.at[all.len]);
    return all;
}

const char *allowances_print(const allowances_t *all) {
    text_t text = {.arena = all->arena};
    for (size_t i = 0; i < all->len; i++) {
        const allowance_t *one = &all->at[i];
        text_addf(&text, "%s %s %s %lld %lld %lld\n", one->machine,
                  one->is_member ? "member" : "worker", one->cause, (long long)one->pause_ms,
                  (long long)one->paused_wall_ms, (long long)one->allowance_ms);
    }
    return text_str(&text);
}

// ---- decisions ----------------------------------------------------------------------------------
static int64_t first_allowance_ms(int64_t pause_ms) {
    return at_most(ALLOWANCE_FACTOR * pause_ms, timeouts_patient.node_silent_ms);
}

void allowances_note(allowances_t *all, allowance_t pause) {
    if (!words_of(pause.cause) || pause.pause_ms <= 0 ||
        pause.pause_ms > timeouts_patient.node_silent_ms)
        return;
    pause.allowance_ms = first_allowance_ms(pause.pause_ms);
    allowance_t *old = find(all, pause.machine);
    if (!old)
        append(all, pause);
    else if (pause.allowance_ms > old->allowance_ms)
        *old = pause;
}

int64_t allowances_age(allowances_t *all, int64_t now_wall_ms) {
    int64_t next_ms = INT64_MAX;
    size_t kept = 0;
    for (size_t i = 0; i < all->len; i++) {
        allowance_t one = all->at[i];
        // The clock was set back. Clocks of masters differ by far less.
        if (one.paused_wall_ms > now_wall_ms + HOUR_MS) one.paused_wall_ms = now_wall_ms;
        const int64_t age_ms = now_wall_ms - one.paused_wall_ms;
        const int64_t halvings = at_most(age_ms / ALLOWANCE_HALF_LIFE_MS, HALVINGS_MAX);
        one.allowance_ms = at_most(one.allowance_ms, first_allowance_ms(one.pause_ms) >> halvings);
        if (one.allowance_ms <= timeouts_standard.node_silent_ms) continue;
        next_ms = at_most(next_ms, (halvings + 1) * ALLOWANCE_HALF_LIFE_MS - age_ms);
        all->at[kept++] = one;
    }
    all->len = kept;
    return next_ms;
}

int64_t allowances_node_ms(const allowances_t *all, const char *node) {
    const allowance_t *one = find(all, node);
    return one ? one->allowance_ms : 0;
}

static int64_t leader_ms(const allowance_t *one) {
    return one->is_member ? at_most(one->allowance_ms, timeouts_patient.leader_pause_ms) : 0;
}

int64_t allowances_leader_ms(const allowances_t *all) {
    int64_t longest_ms = 0;
    for (size_t i = 0; i < all->len; i++)
        if (leader_ms(&all->at[i]) > longest_ms) longest_ms = leader_ms(&all->at[i]);
    return longest_ms;
}

const char *allowance_describe(arena_t *arena, const allowance_t *one, int64_t now_wall_ms) {
    const long long hours = (now_wall_ms - one->paused_wall_ms) / HOUR_MS;
    text_t text = {.arena = arena};
    text_addf(&text, "%s may pause for %.1f s", one->machine, (double)one->allowance_ms / 1000);
    if (one->is_member) text_addf(&text, ", and leaders for %.1f s", (double)leader_ms(one) / 1000);
    text_addf(&text, ": %s for %.1f s, ", words_of(one->cause), (double)one->pause_ms / 1000);
    if (hours < 1)
        text_add(&text, "within the last hour");
    else
        text_addf(&text, "%lld h ago", hours);
    return text_str(&text);
}
