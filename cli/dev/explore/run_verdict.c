#include "cli/dev/explore/run_verdict.h"
#include "runtime/base/utf8.h"

enum { VALUE_SHOWN_BYTES = 60 };

void run_reference_init(run_reference_t *reference, const run_record_t *plain, size_t plain_len) {
    assert(plain_len);
    const size_t steps_len = plain->steps.len;
    *reference =
        (run_reference_t){.runs = plain,
                          .runs_len = plain_len,
                          .steps_len = steps_len,
                          .summaries = mem_new(steps_len * plain_len * sizeof(run_summary_t))};
    run_names_init(&reference->names, plain, plain_len);
    for (size_t i = 0; i < steps_len * plain_len; i++)
        run_summary_init(&reference->summaries[i], &reference->names, &plain[i % plain_len],
                         i / plain_len);
}

void run_reference_done(run_reference_t *reference) {
    for (size_t i = 0; i < reference->steps_len * reference->runs_len; i++)
        run_summary_done(&reference->summaries[i]);
    free(reference->summaries);
    run_names_done(&reference->names);
    *reference = (run_reference_t){0};
}

size_t run_reference_watches(const run_reference_t *reference, size_t step) {
    size_t fewest = SIZE_MAX;
    for (size_t i = 0; i < reference->runs_len; i++)
        if (reference->runs[i].steps.at[step].watches < fewest)
            fewest = reference->runs[i].steps.at[step].watches;
    return fewest;
}

// ---- one label ----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    symptoms_t *symptoms;
    const run_group_t *is;
    const run_group_t **plain; // the same label in each plain run
    size_t plain_len;
} group_verdict_t;

static void report(const group_verdict_t *v, symptom_kind_t kind, const char *path,
                   const char *text) {
    const symptom_t symptom = {kind, arena_strdup(v->arena, v->is->resource),
                               arena_strdup(v->arena, path),
                               arena_printf(v->arena, "%s: %s", v->is->label, text)};
    vec_push(v->symptoms, symptom);
}

// Cuts a long value to the part in which it begins to differ from `other`, which may be NULL.
static const char *shown(arena_t *arena, const char *value, const char *other) {
    if (!value) return "not set";
    size_t same = 0;
    while (other && value[same] && value[same] == other[same]) same++;
    const size_t skipped =
        same < VALUE_SHOWN_BYTES ? 0 : utf8_cut(value, same - VALUE_SHOWN_BYTES / 2);
    value += skipped;
    const size_t len =
        strlen(value) > VALUE_SHOWN_BYTES ? utf8_cut(value, VALUE_SHOWN_BYTES) : strlen(value);
    return arena_printf(arena, "\"%s%.*s%s\"", skipped ? "…" : "", (int)len, value,
                        value[len] ? "…" : "");
}

static bool are_equal(const char *a, const char *b) { return a && b ? streq(a, b) : a == b; }

static bool varies(const group_verdict_t *v, const char *path) {
    for (size_t i = 1; i < v->plain_len; i++)
        if (!are_equal(map_get(&v->plain[0]->values, path), map_get(&v->plain[i]->values, path)))
            return true;
    return false;
}

static size_t parent_len(const char *path) {
    const char *dot = strrchr(path, '.');
    return dot ? (size_t)(dot + 1 - path) : 0;
}

// Returns true if the path is in a map whose keys differ between the plain runs.
static bool has_random_key(const group_verdict_t *v, const char *path) {
    const char *other;
    for (size_t at = 0; map_next(&v->plain[0]->values, &at, &other, NULL);) {
        if (!parent_len(other) || object_path_is_named(other) ||
            strncmp(other, path, parent_len(other)) != 0)
            continue;
        for (size_t i = 1; i < v->plain_len; i++)
            if (!map_get(&v->plain[i]->values, other)) return true;
    }
    return false;
}

static bool has_element(arena_t *arena, const char *values, const char *element) {
    return values &&
           strstr(arena_printf(arena, ", %s, ", values), arena_printf(arena, ", %s, ", element));
}

// One random element of a list must not hide those that all plain runs have.
static void compare_common_elements(const group_verdict_t *v, const char *path) {
    CLEANUP(arena_done) arena_t arena = {0};
    char *rest = arena_strdup(&arena, or_empty(map_get(&v->plain[0]->values, path)));
    for (char *element = rest, *end; element && *element;
         element = end ? end + strlen(", ") : NULL) {
        if ((end = strstr(element, ", "))) *end = 0;
        CLEANUP(arena_done) arena_t scratch = {0};
        bool is_missing = !has_element(&scratch, map_get(&v->is->values, path), element);
        for (size_t i = 1; is_missing && i < v->plain_len; i++)
            is_missing = has_element(&scratch, map_get(&v->plain[i]->values, path), element);
        if (is_missing)
            report(v, SYMPTOM_DIFFERENT, path,
                   arena_printf(v->arena, "%s lacks %s, which it has without faults", path,
                                shown(v->arena, element, NULL)));
    }
}

static bool is_always_set(const group_verdict_t *v, const char *path) {
    for (size_t i = 0; i < v->plain_len; i++)
        if (is_empty(map_get(&v->plain[i]->values, path))) return false;
    return true;
}

static size_t count_set_elements(const char *values) {
    size_t count = 0;
    for (const char *at = or_empty(values), *end; *at; at = end ? end + strlen(", ") : "") {
        end = strstr(at, ", ");
        count += end != at;
    }
    return count;
}

// Random values need not be the same, but there must be as many.
static void compare_random_values(const group_verdict_t *v, const char *path) {
    const size_t is = count_set_elements(map_get(&v->is->values, path));
    size_t fewest = SIZE_MAX, most = 0;
    for (size_t i = 0; i < v->plain_len; i++) {
        const size_t count = count_set_elements(map_get(&v->plain[i]->values, path));
        if (count < fewest) fewest = count;
        if (count > most) most = count;
    }
    if (!is && fewest)
        report(v, SYMPTOM_DIFFERENT, path,
               arena_printf(v->arena, "%s is not set; without faults it always is", path));
    else if (fewest == most && is != most)
        report(v, SYMPTOM_DIFFERENT, path,
               arena_printf(v->arena, "%s has %zu values; without faults %zu", path, is, most));
    else if (strstr(path, "[]"))
        compare_common_elements(v, path);
}

static void compare_value(const group_verdict_t *v, const char *path) {
    const char *is = map_get(&v->is->values, path), *wanted = map_get(&v->plain[0]->values, path);
    if (has_suffix(path, "].observedGeneration") && !strstr(or_empty(is), OBJECT_OLD_GENERATION))
        return; // a restart may bring a condition up to date
    if (varies(v, path)) return compare_random_values(v, path);
    if (are_equal(is, wanted) || (!wanted && has_random_key(v, path))) return;
    report(v, SYMPTOM_DIFFERENT, path,
           arena_printf(v->arena, "%s is %s; without faults %s", path, shown(v->arena, is, wanted),
                        shown(v->arena, wanted, is)));
}

// A path with names only shows what its list hides.
static void compare_values(const group_verdict_t *v) {
    const size_t earlier = v->symptoms->len;
    const char *path;
    for (size_t at = 0; map_next(&v->plain[0]->values, &at, &path, NULL);)
        if (!object_path_is_named(path)) compare_value(v, path);
    for (size_t at = 0; map_next(&v->is->values, &at, &path, NULL);)
        if (!object_path_is_named(path) && !map_get(&v->plain[0]->values, path))
            compare_value(v, path);
    if (v->symptoms->len > earlier) return;
    for (size_t at = 0; map_next(&v->plain[0]->values, &at, &path, NULL);)
        if (object_path_is_named(path) && is_always_set(v, path)) compare_value(v, path);
}

// The sizes of a Deployment's ReplicaSets depend on how fast their pods start.
static bool has_timed_sizes(const group_verdict_t *v) {
    return streq(v->is->resource, "replicasets");
}

static size_t count_plain_changes(const group_verdict_t *v, const char *path) {
    size_t count = 0;
    for (size_t i = 0; i < v->plain_len; i++) count += map_get(&v->plain[i]->changed, path) != NULL;
    return count;
}

// In a status or in metadata, only a random value is followed, such as the id of a volume.
static bool is_followed(const group_verdict_t *v, const char *path) {
    if (run_path_is_setting(path)) return !object_path_is_named(path) || is_always_set(v, path);
    return varies(v, path) && is_always_set(v, path) && !has_suffix(path, ".observedGeneration");
}

static void find_surplus_updates(const group_verdict_t *v) {
    const char *path;
    for (size_t at = 0; map_next(&v->is->changed, &at, &path, NULL);) {
        const char *at_rest = map_get(&v->plain[0]->values, path);
        if (at_rest && !count_plain_changes(v, path) && is_followed(v, path))
            report(v, SYMPTOM_CHANGED_FOR_A_TIME, path,
                   arena_printf(v->arena, "%s was changed; without faults it stays %s", path,
                                shown(v->arena, at_rest, NULL)));
    }
}

// The plain runs change such a value and change it back, or give it a new random one.
static void find_missing_updates(const group_verdict_t *v) {
    const char *path;
    for (size_t at = 0; map_next(&v->plain[0]->changed, &at, &path, NULL);)
        if (is_followed(v, path) && !map_get(&v->is->changed, path) &&
            count_plain_changes(v, path) == v->plain_len)
            report(v, SYMPTOM_SKIPPED, path,
                   arena_printf(v->arena, "%s was never changed; without faults it always is",
                                path));
}

static void find_surplus_removals(const group_verdict_t *v) {
    const char *path;
    for (size_t at = 0; map_next(&v->is->removed, &at, &path, NULL);) {
        bool is_surplus = run_path_is_setting(path) && is_always_set(v, path);
        for (size_t i = 0; is_surplus && i < v->plain_len; i++)
            is_surplus = !map_get(&v->plain[i]->removed, path);
        if (is_surplus)
            report(v, SYMPTOM_CHANGED_FOR_A_TIME, path,
                   arena_printf(v->arena, "%s was removed for a time; without faults it never is",
                                path));
    }
}

// An object that the step creates or deletes may pass through other values.
static void compare_updates(const group_verdict_t *v) {
    if (v->is->creations || v->is->deletions) return;
    find_surplus_updates(v);
    if (!has_timed_sizes(v)) find_missing_updates(v);
}

// Fills `paths` with those where the plain runs write different values.
static void find_random_paths(const group_verdict_t *v, map_t *paths) {
    const char *key;
    void *fact;
    for (size_t i = 0; i < v->plain_len; i++)
        for (size_t at = 0; map_next(&v->plain[i]->written, &at, &key, &fact);)
            for (size_t k = 0; k < v->plain_len; k++)
                if (!map_get(&v->plain[k]->written, key))
                    map_put(paths, ((const object_fact_t *)fact)->path, fact);
}

static void compare_written_values(const group_verdict_t *v) {
    CLEANUP(map_done) map_t random = {0};
    const char *key;
    void *value;
    if (has_timed_sizes(v)) return;
    find_random_paths(v, &random);
    for (size_t at = 0; map_next(&v->is->written, &at, &key, &value);) {
        const object_fact_t *fact = value;
        const char *at_rest = map_get(&v->plain[0]->values, fact->path);
        if (map_get(&v->plain[0]->written, key) || map_get(&random, fact->path) ||
            varies(v, fact->path) || (!at_rest && has_random_key(v, fact->path)) ||
            has_element(v->arena, at_rest, fact->value))
            continue;
        report(v, SYMPTOM_CHANGED_FOR_A_TIME, fact->path,
               arena_printf(v->arena, "%s was %s for a time, which it never is without faults",
                            fact->path, shown(v->arena, fact->value, at_rest)));
    }
}

static void report_number(const group_verdict_t *v, symptom_kind_t kind, const char *what,
                          int64_t is, int64_t wanted) {
    report(v, kind, "",
           arena_printf(v->arena, "%lld %s; without faults %lld", (long long)is, what,
                        (long long)wanted));
}

static void judge_group(const group_verdict_t *v) {
    const run_group_t *is = v->is;
    run_group_t most = {0};
    int64_t fewest = INT64_MAX, fewest_creations = INT64_MAX, lowest = INT64_MAX;
    for (size_t i = 0; i < v->plain_len; i++) {
        const run_group_t *plain = v->plain[i];
        if (plain->count < fewest) fewest = plain->count;
        if (plain->creations < fewest_creations) fewest_creations = plain->creations;
        if (plain->low < lowest) lowest = plain->low;
        if (plain->count > most.count) most.count = plain->count;
        if (plain->peak > most.peak) most.peak = plain->peak;
        if (plain->deletions > most.deletions) most.deletions = plain->deletions;
    }
    if (is->count > most.count) report_number(v, SYMPTOM_SURPLUS, "at rest", is->count, most.count);
    if (is->count < fewest) report_number(v, SYMPTOM_MISSING, "at rest", is->count, fewest);
    if (is->count > most.count || is->count < fewest) return;
    const size_t earlier = v->symptoms->len;
    if (fewest == most.count) compare_values(v);
    // They have no owner, but come and go with their Service, also with one that has lost its own.
    if (streq(is->resource, "endpoints") || streq(is->resource, "ipaddresses")) return;
    if (is->peak > most.peak)
        report_number(v, SYMPTOM_SURPLUS_FOR_A_TIME, "for a time", is->peak, most.peak);
    else if (is->deletions > most.deletions)
        report_number(v, SYMPTOM_DELETED, "deleted", is->deletions, most.deletions);
    else if (is->low < lowest)
        report_number(v, SYMPTOM_MISSING_FOR_A_TIME, "for a time", is->low, lowest);
    else if (is->creations < fewest_creations)
        report_number(v, SYMPTOM_SKIPPED, "created", is->creations, fewest_creations);
    if (v->symptoms->len == earlier) compare_written_values(v);
    if (v->symptoms->len == earlier) find_surplus_removals(v);
    if (v->symptoms->len == earlier) compare_updates(v);
}

// ---- a step -------------------------------------------------------------------------------------
static void judge_label(group_verdict_t *v, const run_summary_t *plain, const run_group_t *is) {
    static const run_group_t none;
    for (size_t i = 0; i < v->plain_len; i++) {
        const run_group_t *group = map_get(&plain[i].groups, is->label);
        v->plain[i] = group ? group : &none;
    }
    v->is = is;
    judge_group(v);
}

static int compare_symptoms(const void *left, const void *right) {
    const symptom_t *a = left, *b = right;
    return a->kind != b->kind ? (int)a->kind - (int)b->kind : strcmp(a->text, b->text);
}

void run_verdict(arena_t *arena, const run_reference_t *reference, const run_record_t *run,
                 size_t step, symptoms_t *symptoms) {
    assert(step < reference->steps_len);
    const run_summary_t *plain = &reference->summaries[step * reference->runs_len];
    CLEANUP(run_summary_done) run_summary_t summary;
    run_summary_init(&summary, &reference->names, run, step);
    group_verdict_t v = {.arena = arena,
                         .symptoms = symptoms,
                         .plain = ARENA_ARRAY(arena, const run_group_t *, reference->runs_len),
                         .plain_len = reference->runs_len};
    void *value;
    for (size_t at = 0; map_next(&summary.groups, &at, NULL, &value);)
        judge_label(&v, plain, value);
    for (size_t at = 0; map_next(&plain->groups, &at, NULL, &value);) {
        const run_group_t *wanted = value;
        const run_group_t absent = {.label = wanted->label, .resource = wanted->resource};
        if (!map_get(&summary.groups, wanted->label)) judge_label(&v, plain, &absent);
    }
    if (symptoms->len) qsort(symptoms->at, symptoms->len, sizeof *symptoms->at, compare_symptoms);
}

bool run_has_arrived(const run_reference_t *reference, const run_record_t *run, size_t step) {
    CLEANUP(arena_done) arena_t arena = {0};
    symptoms_t symptoms = {0};
    run_verdict(&arena, reference, run, step, &symptoms);
    const bool has_arrived = !symptoms.len || (symptoms.at[0].kind > SYMPTOM_DIFFERENT &&
                                               symptoms.at[0].kind != SYMPTOM_SKIPPED);
    vec_done(&symptoms);
    return has_arrived;
}
