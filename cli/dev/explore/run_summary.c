#include "cli/dev/explore/run_summary.h"

// ---- labels -------------------------------------------------------------------------------------
static const char *label_with(arena_t *arena, const object_facts_t *o, const char *name,
                              const char *end) {
    return arena_printf(arena, "%s %s%s%s%s", o->resource, o->ns, *o->ns ? "/" : "", name, end);
}

// Returns NULL if the object has no label that all plain runs have.
static const char *stable_label(arena_t *arena, const map_t *stable, const object_facts_t *o) {
    const char *named = label_with(arena, o, o->name, "");
    if (map_get(stable, named)) return named;
    const char *generated = label_with(arena, o, o->generate_name, "*");
    return *o->generate_name && map_get(stable, generated) ? generated : NULL;
}

static const char *label_of(arena_t *arena, const run_names_t *names, const object_facts_t *o) {
    const char *label = stable_label(arena, &names->stable, o);
    if (label) return label;
    if (map_get(&names->random, o->resource)) return arena_printf(arena, "%s *", o->resource);
    return *o->generate_name ? label_with(arena, o, o->generate_name, "*")
                             : label_with(arena, o, o->name, "");
}

// With `earlier`, it returns only the labels that are there, too.
static map_t labels_of(const run_record_t *run, const map_t *earlier) {
    CLEANUP(arena_done) arena_t arena = {0};
    map_t labels = {0};
    for (size_t i = 0; i < run->changes.len; i++) {
        const object_facts_t *o = run->changes.at[i].object;
        if (!o) continue;
        const char *both[] = {label_with(&arena, o, o->name, ""),
                              label_with(&arena, o, o->generate_name, "*")};
        for (size_t k = 0; k < (*o->generate_name ? 2U : 1U); k++)
            if (!earlier || map_get(earlier, both[k])) map_put(&labels, both[k], (void *)o);
    }
    return labels;
}

void run_names_init(run_names_t *names, const run_record_t *plain, size_t plain_len) {
    CLEANUP(arena_done) arena_t arena = {0};
    *names = (run_names_t){0};
    for (size_t i = 0; i < plain_len; i++) {
        const map_t common = labels_of(&plain[i], i ? &names->stable : NULL);
        map_done(&names->stable);
        names->stable = common;
    }
    for (const run_record_t *run = plain; run < plain + plain_len; run++)
        for (size_t i = 0; i < run->changes.len; i++) {
            const object_facts_t *o = run->changes.at[i].object;
            if (o && !stable_label(&arena, &names->stable, o))
                map_put(&names->random, o->resource, (void *)o);
        }
}

void run_names_done(run_names_t *names) {
    map_done(&names->stable);
    map_done(&names->random);
}

// ---- changes ------------------------------------------------------------------------------------
static run_group_t *group_of(run_summary_t *s, const run_names_t *names, const object_facts_t *o) {
    const char *label = label_of(&s->arena, names, o);
    run_group_t *group = map_get(&s->groups, label);
    if (group) return group;
    group = ARENA_NEW(&s->arena, run_group_t);
    *group = (run_group_t){.label = label,
                           .resource = o->resource,
                           .values.borrows_keys = true,
                           .changed.borrows_keys = true,
                           .removed.borrows_keys = true};
    map_put(&s->groups, label, group);
    return group;
}

bool run_path_is_setting(const char *path) {
    return !has_prefix(path, "status") && !has_prefix(path, "metadata.") &&
           !has_prefix(path, "subsets[") && !has_prefix(path, "endpoints[");
}

static void note_written(run_group_t *group, const object_fact_t *fact) {
    CLEANUP(free_charp) char *key = str_printf("%s\n%s", fact->path, fact->value);
    if (run_path_is_setting(fact->path) && !object_path_is_named(fact->path))
        map_put(&group->written, key, (void *)fact);
}

static bool has_path_at(const object_facts_t *o, size_t at, const char *path) {
    return o->facts && at < o->facts_len && streq(o->facts[at].path, path);
}

static void note_update(run_group_t *group, const object_facts_t *old, const object_facts_t *new) {
    size_t i = 0, k = 0;
    while (i < old->facts_len || k < new->facts_len) {
        const object_fact_t *was = i < old->facts_len ? &old->facts[i] : NULL;
        const object_fact_t *is = k < new->facts_len ? &new->facts[k] : NULL;
        int order = !was ? 1 : !is ? -1 : strcmp(was->path, is->path);
        if (!order) order = strcmp(was->value, is->value);
        const object_fact_t *changed = order < 0 ? was : is;
        if (order && changed && !map_get(&group->changed, changed->path))
            map_put(&group->changed, changed->path, (void *)changed->path);
        if (order < 0 && was && !has_path_at(new, k, was->path) &&
            !(k && has_path_at(new, k - 1, was->path)))
            map_put(&group->removed, was->path, (void *)was->path);
        if (order > 0 && is) note_written(group, is);
        i += order <= 0;
        k += order >= 0;
    }
}

static bool is_live(const object_facts_t *o) { return o && !o->is_deleting; }

// A program with a cache may create the child of an owner that has just gone, and the garbage
// collector deletes it. `doomed` gets such children, and all objects that have gone.
static bool is_orphan(map_t *doomed, const object_facts_t *old, const object_facts_t *new) {
    const object_facts_t *o = new ? new : old;
    const bool is_new_orphan = !old && map_get(doomed, o->owner_uid);
    const bool was_orphan = map_get(doomed, o->uid) == doomed;
    if (is_new_orphan) map_put(doomed, o->uid, doomed);
    if (!is_new_orphan && !was_orphan && !is_live(new) && !(new && new->is_held) && *o->uid)
        map_put(doomed, o->uid, (void *)o);
    return is_new_orphan || was_orphan;
}

static void count_change(run_group_t *group, const object_facts_t *old, const object_facts_t *new,
                         bool is_of_step) {
    group->live += is_live(new) - is_live(old);
    if (!is_of_step || group->live > group->peak) group->peak = group->live;
    if (!is_of_step || group->live < group->low) group->low = group->live;
    if (!is_of_step) return;
    group->creations += !old;
    group->deletions += is_live(old) && !is_live(new);
    if (old && new) note_update(group, old, new);
    for (size_t i = 0; !old && i < new->facts_len; i++) note_written(group, &new->facts[i]);
}

// ---- values -------------------------------------------------------------------------------------
typedef struct {
    run_group_t *group;
    const object_fact_t *fact;
} group_fact_t;

static int compare_group_facts(const void *left, const void *right) {
    const group_fact_t *a = left, *b = right;
    int order = a->group == b->group ? 0 : strcmp(a->group->label, b->group->label);
    if (!order) order = strcmp(a->fact->path, b->fact->path);
    return order ? order : strcmp(a->fact->value, b->fact->value);
}

static void join_values(run_summary_t *s, const group_fact_t *all, size_t len) {
    CLEANUP(text_done) text_t values = TEXT_HEAP;
    for (size_t i = 0; i < len; i++) {
        text_add(&values, all[i].fact->value);
        if (i + 1 < len && all[i + 1].group == all[i].group &&
            streq(all[i + 1].fact->path, all[i].fact->path)) {
            text_add(&values, ", ");
            continue;
        }
        map_put(&all[i].group->values, all[i].fact->path,
                arena_strdup(&s->arena, text_str(&values)));
        text_reset(&values);
    }
}

static void collect_values(run_summary_t *s, const run_names_t *names, const map_t *objects) {
    VEC(group_fact_t) all = {0};
    void *value;
    for (size_t at = 0; map_next(objects, &at, NULL, &value);) {
        const object_facts_t *o = value;
        run_group_t *group = group_of(s, names, o);
        for (size_t i = 0; i < o->facts_len; i++)
            vec_push(&all, ((group_fact_t){group, &o->facts[i]}));
    }
    if (all.len) qsort(all.at, all.len, sizeof *all.at, compare_group_facts);
    join_values(s, all.at, all.len);
    vec_done(&all);
}

void run_summary_init(run_summary_t *summary, const run_names_t *names, const run_record_t *run,
                      size_t step) {
    assert(step < run->steps.len);
    const size_t first = step ? run->steps.at[step - 1].changes_end : run->first_change;
    map_t objects = {.borrows_keys = true};
    CLEANUP(map_done) map_t doomed = {.borrows_keys = true};
    *summary = (run_summary_t){.groups.borrows_keys = true};
    for (size_t i = 0; i < run->steps.at[step].changes_end; i++) {
        const run_change_t *change = &run->changes.at[i];
        const object_facts_t *new = change->object;
        const object_facts_t *old =
            new ? map_put(&objects, change->key, (void *)new) : map_remove(&objects, change->key);
        if (!old && !new) continue;
        run_group_t *group = group_of(summary, names, old ? old : new);
        group->count += (new != NULL) - (old != NULL);
        if (!is_orphan(&doomed, old, new)) count_change(group, old, new, i >= first);
    }
    collect_values(summary, names, &objects);
    map_done(&objects);
}

void run_summary_done(run_summary_t *summary) {
    void *value;
    for (size_t at = 0; map_next(&summary->groups, &at, NULL, &value);) {
        run_group_t *group = value;
        map_done(&group->values);
        map_done(&group->changed);
        map_done(&group->removed);
        map_done(&group->written);
    }
    map_done(&summary->groups);
    arena_done(&summary->arena);
}
