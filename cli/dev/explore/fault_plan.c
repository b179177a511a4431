#include "cli/dev/explore/fault_plan.h"
#include "actors/shared/chaos/write_faults.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/rng.h"
#include "runtime/format/number.h"

#define KIND(name) EXPLORE__FAULT__KIND__##name

enum { PAIR_SEED = 1, DRAWS_PER_PAIR = 100 };

static const char *const kind_names[] = {[KIND(LOST)] = "lost",         [KIND(LATE)] = "late",
                                         [KIND(EXPIRED)] = "expired",   [KIND(KILL)] = "kill",
                                         [KIND(CONFLICT)] = "conflict", [KIND(BEHIND)] = "behind",
                                         [KIND(REFUSED)] = "refused",   [KIND(CRASH)] = "crash"};

// ---- texts --------------------------------------------------------------------------------------

const char *fault_print(arena_t *arena, const Explore__Fault *f) {
    if (f->spans) return arena_printf(arena, "%s:%u-%u", kind_names[f->kind], f->step, f->step + 1);
    if (!*f->verb) return arena_printf(arena, "%s:%u", kind_names[f->kind], f->step);
    return arena_printf(arena, "%s:%u:%s:%s:%u%s%s", kind_names[f->kind], f->step, f->verb,
                        f->resource, f->nth, *f->name ? ":" : "", f->name);
}

static bool parse_parts(char *rest, size_t steps, Explore__Fault *f) {
    const char *name = strsep(&rest, ":");
    char *last = strsep(&rest, ":");
    const char *first = strsep(&last, "-");
    int64_t step, nth, next;
    size_t kind = 0;
    while (kind < LENGTH_OF(kind_names) && !streq(kind_names[kind], name)) kind++;
    if (kind == LENGTH_OF(kind_names) || !number_parse(first, 0, (int64_t)steps, &step) ||
        (last &&
         (rest || step == (int64_t)steps || !number_parse(last, step + 1, step + 1, &next))))
        return false;
    f->spans = last != NULL;
    f->kind = (Explore__Fault__Kind)kind;
    f->step = (uint32_t)step;
    if (!rest) return step && (f->kind == KIND(KILL) || f->kind == KIND(EXPIRED));
    f->verb = strsep(&rest, ":");
    f->resource = or_empty(strsep(&rest, ":"));
    if (!number_parse(strsep(&rest, ":"), 1, UINT32_MAX, &nth)) return false;
    f->nth = (uint32_t)nth;
    f->name = or_empty(rest);
    return *f->verb && *f->resource;
}

err_t fault_parse(arena_t *arena, const char *text, size_t steps, Explore__Fault **ret_fault,
                  why_t *why) {
    *ret_fault = MSG_NEW(arena, Explore__Fault, explore__fault__descriptor);
    if (parse_parts(arena_strdup(arena, text), steps, *ret_fault)) return ERR_OK;
    return why_set(why, ERR_USAGE,
                   "--fault=%s is no fault of this scenario; copy one from a finding, such as "
                   "lost:1:create:pods:1",
                   text);
}

// ---- places -------------------------------------------------------------------------------------
static bool has_write(const run_record_t *run, const Explore__Fault *place) {
    for (const run_line_t *line = run->story.at; line < run->story.at + run->story.len; line++)
        if (line->write && line->step == place->step && write_fault_matches(place, line->write))
            return true;
    return false;
}

// All runs of one command begin with the same generated names, but the next command has others.
static bool was_generated_before(const run_record_t *run, const char *name) {
    for (size_t i = 0; i < run->first_change; i++) {
        const object_facts_t *o = run->changes.at[i].object;
        if (o && *o->generate_name && streq(o->name, name)) return true;
    }
    return false;
}

// Writes of different objects change their order. So a place has the name, unless that is random.
static Explore__Fault place_of(const run_reference_t *reference, const run_line_t *line) {
    Explore__Fault place = EXPLORE__FAULT__INIT;
    place.step = (uint32_t)line->step;
    place.verb = line->write->verb;
    place.resource = line->write->resource;
    if (line->write->is_named && !was_generated_before(reference->runs, line->write->name))
        place.name = line->write->name;
    for (size_t i = 1; i < reference->runs_len; i++)
        if (!has_write(&reference->runs[i], &place)) place.name = "";
    for (const run_line_t *other = reference->runs->story.at; other <= line; other++)
        place.nth += other->write && other->write->is_change && other->step == line->step &&
                     write_fault_matches(&place, other->write);
    return place;
}

static bool is_watched(const run_record_t *run, const char *resource) {
    const size_t len = strcspn(resource, "/");
    for (size_t i = 0; i < run->watched.len; i++)
        if (strlen(run->watched.at[i]) == len && has_prefix(resource, run->watched.at[i]))
            return true;
    return false;
}

// ---- runs ---------------------------------------------------------------------------------------
// `kinds` has a bit for each fault of the run.
static void add_run(arena_t *arena, planned_runs_t *plan, Explore__Fault place, uint32_t kinds) {
    fault_set_t set = {0};
    for (size_t kind = 0; kind < LENGTH_OF(kind_names); kind++) {
        place.kind = (Explore__Fault__Kind)kind;
        if (kinds & 1U << kind) set.at[set.len++] = msg_dup(arena, &place.base);
    }
    vec_push(&plan->runs, set);
}

static void add_write(arena_t *arena, planned_runs_t *plan, const run_record_t *run,
                      const Explore__Write *write, Explore__Fault place) {
    add_run(arena, plan, place, FAULT_BIT(LOST));
    add_run(arena, plan, place, FAULT_BIT(KILL));
    add_run(arena, plan, place, FAULT_BIT(REFUSED));
    add_run(arena, plan, place, FAULT_BIT(CRASH));
    if (write->has_precondition) add_run(arena, plan, place, FAULT_BIT(CONFLICT));
    if (run->lists_any_version && write->revision) add_run(arena, plan, place, FAULT_BIT(BEHIND));
    if (!is_watched(run, write->resource)) return;
    add_run(arena, plan, place, FAULT_BIT(LATE));
    add_run(arena, plan, place, FAULT_BIT(EXPIRED));
    add_run(arena, plan, place, FAULT_BIT(LOST) | FAULT_BIT(LATE));
}

static size_t rank_of(const run_record_t *run, const run_line_t *line) {
    size_t rank = 0;
    for (const run_line_t *other = run->story.at; other < line; other++)
        rank += other->write && other->write->is_change && other->step == line->step &&
                streq(other->write->verb, line->write->verb) &&
                streq(other->write->resource, line->write->resource);
    return rank;
}

static void add_writes(arena_t *arena, const run_reference_t *reference, planned_runs_t *plan) {
    const run_record_t *run = reference->runs;
    size_t *ranks = ARENA_ARRAY(arena, size_t, run->story.len + 1), highest = 0;
    for (size_t i = 0; i < run->story.len; i++) {
        const run_line_t *line = &run->story.at[i];
        ranks[i] = line->write && line->write->is_change ? 1 + rank_of(run, line) : 0;
        if (ranks[i] > highest) highest = ranks[i];
    }
    for (size_t rank = 1; rank <= highest; rank++)
        for (size_t i = 0; i < run->story.len; i++)
            if (ranks[i] == rank)
                add_write(arena, plan, run, run->story.at[i].write,
                          place_of(reference, &run->story.at[i]));
}

static bool is_same_place(const Explore__Fault *a, const Explore__Fault *b) {
    return a->step == b->step && a->nth == b->nth && streq(a->verb, b->verb) &&
           streq(a->resource, b->resource) && streq(a->name, b->name);
}

static bool is_new_pair(const planned_runs_t *plan, const fault_set_t *pair) {
    if (is_same_place(pair->at[0], pair->at[1]) ||
        (pair->at[0]->kind == KIND(BEHIND) && pair->at[1]->kind == KIND(BEHIND)))
        return false;
    for (size_t i = plan->basic_len; i < plan->runs.len; i++)
        if (plan->runs.at[i].at[0] == pair->at[0] && plan->runs.at[i].at[1] == pair->at[1])
            return false;
    return true;
}

// Each step ends with the objects of the plain runs. So faults of different steps would only show
// what each shows alone.
static void add_pairs(planned_runs_t *plan, size_t pairs) {
    rng_t rng;
    rng_init(&rng, PAIR_SEED);
    for (size_t draws = 0; plan->basic_len && draws < pairs * DRAWS_PER_PAIR; draws++) {
        const size_t a = rng_below(&rng, plan->basic_len), b = rng_below(&rng, plan->basic_len);
        const fault_set_t pair = {{plan->runs.at[a].at[0], plan->runs.at[b].at[0]}, 2};
        const bool is_near =
            pair.at[0]->step == pair.at[1]->step && !pair.at[0]->spans && !pair.at[1]->spans;
        if (a < b && plan->runs.at[a].len == 1 && plan->runs.at[b].len == 1 && is_near &&
            is_new_pair(plan, &pair))
            vec_push(&plan->runs, pair);
        if (plan->runs.len == plan->basic_len + pairs) return;
    }
}

void fault_plan(arena_t *arena, const run_reference_t *reference, size_t pairs,
                planned_runs_t *plan) {
    Explore__Fault place = EXPLORE__FAULT__INIT;
    for (size_t spans = 0; spans < 2; spans++)
        for (place.step = 1; place.step + 1 + spans < reference->steps_len; place.step++) {
            place.spans = spans > 0;
            add_run(arena, plan, place, FAULT_BIT(KILL));
            if (reference->runs->watched.len) add_run(arena, plan, place, FAULT_BIT(EXPIRED));
        }
    add_writes(arena, reference, plan);
    plan->basic_len = plan->runs.len;
    add_pairs(plan, pairs);
}
