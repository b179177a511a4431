#include "actors/shared/catalog/catalog_retention.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include <time.h>

enum { DAY_S = 24 * 60 * 60, JUMP_MS = 2 * DAY_S * 1000, FIRST_MONDAY = 4 };

typedef struct {
    Catalog__Copy *copy;
    int64_t period;
    size_t gaps; // the volumes that a backup lacks
    bool stays;
} retained_t;

typedef struct {
    retained_t *at; // the oldest first
    size_t len;
} retained_list_t;

static int64_t day_of(int64_t local_s) { return local_s / DAY_S; }
static int64_t week_of(int64_t local_s) { return (day_of(local_s) - FIRST_MONDAY) / 7; }
static int64_t month_of(int64_t local_s) {
    struct tm parts = {0};
    (void)gmtime_r(&(time_t){local_s}, &parts);
    return parts.tm_year * INT64_C(12) + parts.tm_mon;
}

static bool keeps_by_age(const catalog_retention_t *rule) {
    return rule->daily || rule->weekly || rule->monthly;
}

// `host` may be NULL.
static retained_list_t find_present(arena_t *arena, const Catalog__Repository *r, const char *host,
                                    int64_t keep) {
    retained_list_t all = {.at = ARENA_ARRAY(arena, retained_t, r->n_copies + 1)};
    CATALOG_EACH(copy, r, copies) {
        if (copy->state != CATALOG__COPY__STATE__PRESENT || (host && !streq(copy->host, host)))
            continue;
        all.at[all.len++] = (retained_t){.copy = copy};
    }
    for (size_t i = 0; i < all.len; i++) all.at[i].stays = (int64_t)(all.len - i) <= keep;
    return all;
}

// Sorts the latest period first, and in it the backup that stands for it.
static int best_first(const void *left, const void *right) {
    const retained_t *a = *(retained_t *const *)left, *b = *(retained_t *const *)right;
    if (a->period != b->period) return a->period < b->period ? 1 : -1;
    if (a->gaps != b->gaps) return a->gaps < b->gaps ? -1 : 1;
    return (a->copy->time_ms < b->copy->time_ms) - (a->copy->time_ms > b->copy->time_ms);
}

// One of two clocks was wrong if a backup is dated after the newest one. Such a backup stays, and
// fills no period. Neither does the newest one after a jump, since the next may undo that.
static void keep_periods(arena_t *arena, retained_list_t all, const catalog_retention_t *rule,
                         int64_t (*period_of)(int64_t), int64_t count) {
    retained_t **sorted = ARENA_ARRAY(arena, retained_t *, all.len);
    const int64_t newest_ms = all.at[all.len - 1].copy->time_ms;
    const bool has_jumped = all.len > 1 && newest_ms - all.at[all.len - 2].copy->time_ms > JUMP_MS;
    size_t len = 0;
    for (retained_t *b = all.at; b < all.at + all.len - has_jumped; b++) {
        b->period = period_of(b->copy->time_ms / 1000 + rule->utc_offset_s);
        if (b->copy->time_ms > newest_ms)
            b->stays = true;
        else
            sorted[len++] = b;
    }
    qsort(sorted, len, sizeof(retained_t *), best_first);
    for (size_t i = 0; i < len; i++)
        if (!i || sorted[i]->period != sorted[i - 1]->period) sorted[i]->stays |= count-- > 0;
}

static void keep_all_periods(arena_t *arena, retained_list_t all, const catalog_retention_t *rule) {
    if (!all.len || !keeps_by_age(rule)) return;
    keep_periods(arena, all, rule, day_of, rule->daily);
    keep_periods(arena, all, rule, week_of, rule->weekly);
    keep_periods(arena, all, rule, month_of, rule->monthly);
}

static void expire_rest(const Catalog__Repository *r, retained_list_t all,
                        const catalog_retention_t *rule) {
    size_t allowed = rule->is_default ? (size_t)r->has_grown : all.len;
    for (retained_t *b = all.at; allowed && b < all.at + all.len; b++) {
        if (b->stays) continue;
        b->copy->state = CATALOG__COPY__STATE__EXPIRED;
        allowed--;
    }
}

// A backup whose volumes are not known may have none.
static size_t count_gaps(arena_t *arena, const Catalog__Catalog *c, const Catalog__Copy *backup) {
    const char *name = catalog_backup_name(arena, backup->label);
    size_t gaps = 0;
    if (!catalog_knows_volumes(backup)) return SIZE_MAX;
    CATALOG_EACH(r, c, repositories) {
        const Catalog__Entry *entry = catalog_entry(r, name);
        gaps += entry && !entry->is_elsewhere && !*entry->copy;
    }
    return gaps;
}

static void expire_backups(arena_t *arena, const Catalog__Catalog *c,
                           const catalog_retention_t *rule) {
    const retained_list_t all = find_present(arena, catalog_cluster(c), rule->master, rule->keep);
    for (retained_t *b = all.at; keeps_by_age(rule) && b < all.at + all.len; b++)
        b->gaps = count_gaps(arena, c, b->copy);
    keep_all_periods(arena, all, rule);
    expire_rest(catalog_cluster(c), all, rule);
}

// Returns the time before which a copy is older than all that the rule keeps, and than a month. One
// backup with a clock that is ahead does not move it.
static int64_t horizon_ms(const Catalog__Catalog *c, const catalog_retention_t *rule) {
    const Catalog__Repository *cluster = catalog_cluster(c);
    const int64_t days = rule->daily + rule->weekly * 7 + (rule->monthly + 1) * 31;
    int64_t now_ms = cluster->n_copies > 1 ? INT64_MAX : 0;
    for (size_t i = cluster->n_copies; i-- > 0 && i + 2 >= cluster->n_copies;)
        if (cluster->copies[i]->time_ms < now_ms) now_ms = cluster->copies[i]->time_ms;
    return now_ms - days * DAY_S * 1000;
}

// A volume in use keeps its own periods, whatever becomes of the backups. The copy of another
// volume goes with its last backup, or by its age if that backup was lost or never known.
static void expire_copies(arena_t *arena, const Catalog__Catalog *c, const Catalog__Repository *r,
                          bool is_in_use, const catalog_retention_t *rule) {
    const retained_list_t all = find_present(arena, r, NULL, is_in_use ? rule->keep : 0);
    CLEANUP(map_done) map_t needed = {0};
    if (!is_in_use && rule->keeps_deleted) return;
    if (is_in_use) keep_all_periods(arena, all, rule);
    CATALOG_EACH(entry, r, entries) map_put(&needed, entry->copy, entry);
    for (retained_t *v = all.at; v < all.at + all.len; v++) {
        if (map_get(&needed, v->copy->id))
            v->stays |= !is_in_use || keeps_by_age(rule);
        else if (!is_in_use && !v->copy->had_backup)
            v->stays = v->copy->time_ms > horizon_ms(c, rule);
    }
    catalog_retention_t own = *rule;
    own.is_default &= is_in_use;
    expire_rest(r, all, &own);
}

static bool raise_to(int64_t *value, int64_t recorded, bool is_typed) {
    if (is_typed || *value >= recorded) return false;
    *value = recorded;
    return true;
}

bool catalog_retention_agree(arena_t *arena, Catalog__Catalog *c, catalog_retention_t *rule) {
    const Catalog__Rule old = c->rule ? *c->rule : (Catalog__Rule)CATALOG__RULE__INIT;
    int64_t keeps_deleted = rule->keeps_deleted;
    bool has_raised = raise_to(&rule->keep, old.keep, rule->typed_in.keep > old.number);
    has_raised |= raise_to(&rule->daily, old.daily, rule->typed_in.daily > old.number);
    has_raised |= raise_to(&rule->weekly, old.weekly, rule->typed_in.weekly > old.number);
    has_raised |= raise_to(&rule->monthly, old.monthly, rule->typed_in.monthly > old.number);
    has_raised |=
        raise_to(&keeps_deleted, old.keeps_deleted, rule->typed_in.keeps_deleted > old.number);
    rule->keeps_deleted = keeps_deleted;
    if (!rule->number) return has_raised;
    c->rule = msg_new(arena, &catalog__rule__descriptor);
    c->rule->number = rule->number > old.number ? rule->number : old.number;
    c->rule->keep = rule->keep;
    c->rule->daily = rule->daily;
    c->rule->weekly = rule->weekly;
    c->rule->monthly = rule->monthly;
    c->rule->keeps_deleted = rule->keeps_deleted;
    return has_raised;
}

static size_t count_expired(const Catalog__Catalog *c) {
    size_t count = 0;
    CATALOG_EACH(r, c, repositories)
        CATALOG_EACH(copy, r, copies) count += copy->state == CATALOG__COPY__STATE__EXPIRED;
    return count;
}

bool catalog_retention_apply(arena_t *arena, Catalog__Catalog *c, const catalog_retention_t *rule) {
    assert(rule->keep > 0);
    const size_t expired = count_expired(c);
    if (!catalog_may_delete(arena, c)) return false;
    expire_backups(arena, c, rule);
    catalog_remove_entries(c, true);
    size_t len = 1;
    for (size_t i = 1; i < c->n_repositories; i++) {
        Catalog__Repository *r = c->repositories[i];
        const bool is_in_use = catalog_is_in_use(arena, c, r);
        expire_copies(arena, c, r, is_in_use, rule);
        if (r->n_entries || (r->n_copies && (is_in_use || !r->is_missing)))
            c->repositories[len++] = r;
    }
    c->n_repositories = len;
    return count_expired(c) > expired;
}
