// What the catalog makes of repositories that lose copies, get foreign ones, and live for a year.
#include "actors/shared/catalog/catalog_choice.h"
#include "actors/shared/catalog/catalog_record.h"
#include "actors/shared/catalog/catalog_report.h"
#include "actors/shared/catalog/catalog_retention.h"
#include "actors/shared/catalog/catalog_verification.h"
#include "actors/shared/status/backup_summary.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/rfc3339.h"
#include <criterion/criterion.h>

#define TEXT(...) arena_printf(&arena, __VA_ARGS__)
#define DAY_MS    (INT64_C(24) * 3600 * 1000)
#define START_MS  (INT64_C(1767236400) * 1000) // Thursday, 2026-01-01T03:00:00Z
#define GIB       (INT64_C(1) << 30)

enum { CLUSTER, DB, SHELVES, SNAPSHOTS_MAX = 64 };

// A repository of restic.
typedef struct {
    const char *name, *id; // the id is NULL while it is missing
    Catalog__Copy at[SNAPSHOTS_MAX];
    size_t len;
} shelf_t;

static arena_t arena;
static shelf_t shelves[SHELVES];
static Catalog__Catalog *c;
static catalog_retention_t rule;
static const char *master;
static int made;
static why_t why;

static void set_up(void) {
    c = catalog_new(&arena);
    shelves[CLUSTER] = (shelf_t){.name = "cluster", .id = "c"};
    shelves[DB] = (shelf_t){.name = "volumes/db", .id = "d"};
    rule = (catalog_retention_t){.keep = 3, .keeps_deleted = true};
    master = "m1";
}
static void tear_down(void) { arena_done(&arena); }
TestSuite(catalog, .init = set_up, .fini = tear_down);

static const char *put(int shelf, int64_t time_ms) {
    Catalog__Copy *copy = &shelves[shelf].at[shelves[shelf].len++];
    cr_assert_lt(shelves[shelf].len, SNAPSHOTS_MAX);
    made += shelf == CLUSTER;
    *copy = (Catalog__Copy)CATALOG__COPY__INIT;
    copy->id = TEXT("%d.%d.%zu", shelf, made, shelves[shelf].len);
    copy->host = shelf == CLUSTER ? master : "troupe";
    copy->label = shelf == CLUSTER ? TEXT("uid/troupe-b%d.backup", made) : "shop/db";
    copy->time_ms = time_ms;
    copy->bytes = 1024;
    copy->is_numbered = true;
    return copy->id;
}

static void drop(int shelf, size_t index) {
    shelf_t *s = &shelves[shelf];
    memmove(&s->at[index], &s->at[index + 1], (--s->len - index) * sizeof *s->at);
}

static Catalog__Repository *db(void) { return catalog_add_repository(&arena, c, "volumes/db"); }

static const Catalog__Copy *survey(int shelf, const char *own_id) {
    const shelf_t *s = &shelves[shelf];
    Catalog__Copy **listed = ARENA_ARRAY(&arena, Catalog__Copy *, s->len + 1);
    Catalog__Repository *r = catalog_add_repository(&arena, c, s->name);
    catalog_listing_t listing = {.at = listed, .id = "", .is_missing = !s->id};
    for (; s->id && listing.len < s->len; listing.len++) {
        listed[listing.len] = msg_dup(&arena, &s->at[listing.len].base);
        if (streq(listed[listing.len]->id, or_empty(own_id))) listing.own = listed[listing.len];
    }
    if (s->id && catalog_needs_id(r, &listing)) listing.id = s->id;
    catalog_observe(&arena, c, r, &listing);
    return listing.own;
}

static void expire(void) {
    (void)catalog_retention_apply(&arena, c, &rule);
    c->number++;
    cr_assert_eq(catalog_parse(&arena, msg_pack(&arena, &c->base), &c, &why), ERR_OK);
    cr_assert_not(catalog_retention_apply(&arena, c, &rule), "no more expires without a backup");
    for (int shelf = 0; shelf < SHELVES; shelf++) {
        const Catalog__Repository *r = catalog_repository(c, shelves[shelf].name);
        for (size_t i = shelves[shelf].len; r && i-- > 0;) {
            const Catalog__Copy *copy = catalog_copy(r, shelves[shelf].at[i].id);
            if (copy && copy->state == CATALOG__COPY__STATE__EXPIRED) drop(shelf, i);
        }
    }
}

typedef enum { COPIED, FAILED, SKIPPED, DELETED } fate_t;

static void back_up_at(int64_t time_ms, fate_t fate) {
    (void)survey(CLUSTER, put(CLUSTER, time_ms));
    const char *name = TEXT("b%d", made);
    catalog_backup(c, name)->source = CATALOG__COPY__SOURCE__CLUSTER;
    const catalog_outcome_t outcome = {.backup = name,
                                       .copy =
                                           survey(DB, fate == COPIED ? put(DB, time_ms + 9) : NULL),
                                       .failure = fate == FAILED ? "its node is away" : NULL,
                                       .is_skipped = fate == SKIPPED};
    if (fate != DELETED) catalog_record(&arena, db(), "shop/db", &outcome);
    expire();
}

static void back_up(int count, fate_t fate) {
    for (int i = 0; i < count; i++) back_up_at(START_MS + made * DAY_MS, fate);
}

// Returns "NAME STATE MISSING" of each row.
static const char *listed(const char *part) {
    enum { STATE_WORD = 5 };
    text_t table = {.arena = &arena}, out = table;
    if (!catalog_report_table(&arena, c, part, &table)) return "";
    char *rest = strchr(table.at, '\n') + 1;
    for (char *line; !is_empty(line = strsep(&rest, "\n"));) {
        int index = 0;
        text_add(&out, out.len ? "," : "");
        for (const char *word; (word = strsep(&line, " "));)
            if (*word && (!index++ || index > STATE_WORD)) text_addf(&out, " %s", word);
    }
    return out.at + 1;
}

static const char *problems(void) {
    problems_t all = {.arena = &arena};
    catalog_report_problems(c, &all);
    return all.len ? all.at->message : "";
}

static const char *chosen(const char *backup, int64_t before_ms) {
    const Catalog__Copy *copy;
    const catalog_choice_t choice = {.backup = backup, .before_ms = before_ms};
    if (catalog_choice_copy(&arena, c, db(), "shop/db", choice, &copy, &why)) return "refused";
    return copy ? copy->id : "none";
}

static const char *dates(int shelf) {
    text_t out = {.arena = &arena};
    char time[TIME_TEXT_MAX];
    for (size_t i = 0; i < shelves[shelf].len; i++)
        text_addf(&out, "%s%.8s", i ? " " : "",
                  rfc3339_of_ms(shelves[shelf].at[i].time_ms, time) + 2);
    return text_str(&out);
}

// ---- backups and their copies -------------------------------------------------------------------
Test(catalog, a_backup_has_its_own_copy_or_says_why_not)
{
    back_up(1, COPIED);
    back_up(1, SKIPPED);
    back_up(1, FAILED);
    cr_expect_str_eq(listed(NULL), "b3 incomplete shop/db: its node is away, b2 good, b1 good");
    cr_expect_str_eq(listed("shop/d"), "");
    cr_expect_str_eq(chosen("b2", 0), "1.1.1");
    cr_expect_str_eq(chosen("b3", INT64_MAX), "refused");
    cr_expect_str_eq(chosen("b4", INT64_MAX), "refused");
    cr_expect_str_eq(chosen("", INT64_MAX), "1.1.1");
    cr_expect_str_eq(problems(), "");
}

Test(catalog, a_copy_that_a_node_reports_counts_only_if_it_is_listed)
{
    back_up(1, DELETED);
    catalog_record(&arena, db(), "shop/db", &(catalog_outcome_t){.backup = "b1"});
    cr_expect_str_eq(listed(NULL), "b1 incomplete shop/db: the new copy cannot be read back");
    catalog_record(&arena, db(), "shop/db",
                   &(catalog_outcome_t){.backup = "b1", .near_node = "w1"});
    cr_expect_str_eq(
        listed(NULL),
        "b1 incomplete shop/db: only in the folder of w1; mount one share on all nodes");
}

Test(catalog, a_restore_fails_if_the_backup_of_its_plan_has_expired_since)
{
    back_up(3, COPIED);
    cr_expect_eq(catalog_choice_check_plan(c, db(), "b1", &why), ERR_OK);
    back_up(1, COPIED);
    cr_expect_eq(catalog_choice_check_plan(c, db(), "b1", &why), ERR_NOT_FOUND);
    catalog_copy(db(), catalog_entry(db(), "b2")->copy)->state = CATALOG__COPY__STATE__EXPIRED;
    cr_expect_eq(catalog_choice_check_plan(c, db(), "b2", &why), ERR_NOT_FOUND);
    cr_expect_eq(catalog_choice_check_plan(c, db(), "", &why), ERR_OK);
}

Test(catalog, a_claim_gets_no_copy_of_another_claim)
{
    back_up(1, COPIED);
    db()->copies[0]->label = "blog/db";
    cr_expect_str_eq(chosen("b1", INT64_MAX), "refused");
    cr_expect_str_eq(chosen("", INT64_MAX), "none");
}

Test(catalog, the_newest_copy_is_the_last_one_whatever_its_clock_says)
{
    const Catalog__Copy **found;
    rule.keep = 2;
    back_up(1, COPIED);
    back_up_at(START_MS + 30 * DAY_MS, COPIED);
    back_up_at(START_MS - 900 * DAY_MS, COPIED);
    cr_expect_str_eq(chosen("", INT64_MAX), "1.3.3");
    const catalog_choice_t newest = {.backup = "", .before_ms = INT64_MAX};
    cr_assert_eq(catalog_choice_backups(&arena, c, newest, &found, &why), ERR_OK);
    cr_expect_str_eq(catalog_backup_name(&arena, (*found)->label), "b3");
    back_up(1, COPIED);
    cr_expect_str_eq(dates(DB), "23-07-16 26-01-04");
}

Test(catalog, the_copies_of_an_earlier_release_are_matched_by_time)
{
    for (int i = 0; i < 3; i++) {
        (void)put(CLUSTER, START_MS + i * DAY_MS);
        if (i != 1) (void)put(DB, START_MS + i * DAY_MS + 9);
    }
    (void)survey(CLUSTER, NULL);
    cr_expect(has_prefix(listed(NULL), "b3 unchecked its volumes: not recorded,"));
    for (int i = 1; i <= 3; i++) {
        catalog_backup(c, TEXT("b%d", i))->source = CATALOG__COPY__SOURCE__FILE;
        catalog_add_entry(&arena, db(), TEXT("b%d", i))->claim = "shop/db";
    }
    (void)survey(DB, NULL);
    cr_expect_str_eq(listed("shop"), "b3 good, b2 incomplete shop/db: no copy, b1 good");
}

Test(catalog, a_backup_without_a_record_does_not_get_the_copy_of_a_later_one)
{
    (void)put(CLUSTER, START_MS);
    const char *own = put(DB, START_MS + 9);
    (void)put(DB, START_MS + DAY_MS);
    (void)survey(CLUSTER, NULL);
    (void)survey(DB, NULL);
    cr_expect_str_eq(chosen("b1", INT64_MAX), own);
}

// ---- losses -------------------------------------------------------------------------------------
Test(catalog, a_lost_copy_is_a_problem_until_it_is_back_or_given_up)
{
    back_up(3, COPIED);
    const shelf_t whole = shelves[DB];
    drop(DB, 2);
    (void)survey(DB, NULL);
    cr_expect_str_eq(problems(),
                     "The backup repository volumes/db (shop/db) lacks 1 of its 3 copies");
    cr_expect_str_eq(listed(NULL), "b3 incomplete shop/db: lost, b2 good, b1 good");
    cr_expect_str_eq(chosen("", INT64_MAX), "refused");
    shelves[DB] = whole;
    (void)survey(DB, NULL);
    cr_expect_str_eq(problems(), "");
    drop(DB, 2);
    back_up(6, COPIED);
    cr_expect_eq(shelves[DB].len, 8, "a prune would delete the data of the lost one");
    cr_expect(strstr(problems(), "lacks 1"));
    catalog_accept_loss(c, db());
    cr_expect_str_eq(problems(), "");
}

Test(catalog, a_repository_that_is_missing_or_replaced_is_a_problem)
{
    back_up(1, COPIED);
    shelves[DB] = (shelf_t){.name = "volumes/db"};
    back_up(1, FAILED);
    cr_expect(has_suffix(problems(), "is missing"), "%s", problems());
    shelves[DB].id = "other";
    back_up(2, COPIED);
    cr_expect(has_suffix(problems(), "was replaced by another one"), "%s", problems());
    catalog_accept_loss(c, db());
    back_up(1, COPIED);
    cr_expect_str_eq(problems(), "");
    cr_expect_str_eq(db()->id, "other");
}

Test(catalog, an_error_is_no_loss_and_cannot_be_accepted)
{
    back_up(3, COPIED);
    catalog_observe(&arena, c, db(), &(catalog_listing_t){.id = "", .failure = "503"});
    catalog_accept_loss(c, db());
    rule.keep = 1;
    expire();
    cr_expect(has_suffix(problems(), "cannot be read in full: 503"), "%s", problems());
    cr_expect_str_eq(listed(NULL), "b3 incomplete shop/db: unreadable, b2 incomplete shop/db: "
                                   "unreadable, b1 incomplete shop/db: unreadable");
    cr_expect_eq(shelves[DB].len, 3);
}

Test(catalog, a_repository_that_may_be_damaged_keeps_its_old_copies)
{
    back_up(3, COPIED);
    db()->data_damage = "a pack is wrong";
    back_up(2, COPIED);
    cr_expect_eq(shelves[DB].len, 5);
    cr_expect(has_prefix(listed(NULL), "b5 incomplete shop/db: may be damaged"));
}

Test(catalog, an_old_copy_that_returns_does_not_become_the_newest)
{
    back_up(3, COPIED);
    const Catalog__Copy first = shelves[DB].at[0];
    back_up(2, COPIED);
    shelves[DB].at[0] = first; // and the third is lost
    (void)survey(DB, NULL);
    cr_expect_str_eq(chosen("", INT64_MAX), shelves[DB].at[2].id);
    cr_expect(strstr(problems(), "lacks 1"));
}

Test(catalog, an_earlier_release_may_delete_the_oldest_copy_for_each_that_it_adds)
{
    back_up(3, COPIED);
    (void)put(DB, START_MS + 9 * DAY_MS);
    shelves[DB].at[3].is_numbered = false;
    drop(DB, 0);
    (void)survey(DB, NULL);
    cr_expect_str_eq(problems(), "");
    (void)put(DB, START_MS + 10 * DAY_MS); // as by an interrupted backup of this release
    drop(DB, 0);
    (void)survey(DB, NULL);
    cr_expect(strstr(problems(), "lacks 1"));
}

Test(catalog, the_copies_of_a_deleted_volume_stay_expire_or_may_go)
{
    back_up(2, COPIED);
    back_up(4, DELETED);
    cr_expect_eq(shelves[DB].len, 2);
    cr_expect(has_prefix(listed("shop/db"), "- unchecked volumes/db: in no backup,"));
    rule.keeps_deleted = false;
    back_up(1, COPIED);
    back_up(2, DELETED);
    cr_expect_eq(shelves[DB].len, 1, "its backup still exists");
    const shelf_t kept = shelves[DB];
    shelves[DB].id = NULL;
    (void)survey(DB, NULL);
    cr_expect_str_eq(problems(), "");
    back_up(1, DELETED);
    cr_expect_str_eq(problems(), "");
    cr_expect_null(catalog_repository(c, "volumes/db"));
    shelves[DB] = kept;
    back_up(20, DELETED);
    cr_expect_eq(shelves[DB].len, 1, "it has no known backup now");
    back_up(12, DELETED);
    cr_expect_eq(shelves[DB].len, 0);
}

// ---- retention ----------------------------------------------------------------------------------
Test(catalog, keep_counts_the_files_of_one_master_and_the_copies_of_all)
{
    rule.master = "m1";
    master = "m2";
    back_up(4, COPIED);
    master = "m1";
    back_up(4, COPIED);
    cr_expect(shelves[CLUSTER].len == 7 && shelves[DB].len == 3);
    cr_expect(strstr(listed(NULL), "b6 good, b4 incomplete shop/db: expired"), "%s", listed(NULL));
}

Test(catalog, without_a_setting_one_copy_goes_for_each_new_one)
{
    rule.keep = 9;
    back_up(6, COPIED);
    rule = (catalog_retention_t){.keep = 2, .is_default = true};
    back_up(1, COPIED);
    back_up(1, FAILED);
    cr_expect(shelves[CLUSTER].len == 6 && shelves[DB].len == 6);
}

#define YEAR_END  "26-07-31 26-08-31 26-09-30 26-10-31 26-11-30 26-12-13 26-12-20 "
#define LAST_WEEK "26-12-25 26-12-26 26-12-27 26-12-28 26-12-29 26-12-30 26-12-31"
static const catalog_retention_t new_set_up = {.keep = 5, .daily = 7, .weekly = 4, .monthly = 6};

Test(catalog, a_year_keeps_days_weeks_and_months)
{
    rule = new_set_up;
    back_up(365, COPIED);
    cr_expect_str_eq(dates(CLUSTER), YEAR_END LAST_WEEK);
    cr_expect_str_eq(dates(DB), YEAR_END LAST_WEEK);
    cr_expect_null(strstr(listed(NULL), "incomplete"));
}

Test(catalog, the_loss_of_all_backups_costs_no_copy_of_a_volume)
{
    for (fate_t fate = COPIED; fate <= DELETED; fate += DELETED) {
        set_up();
        made = 0;
        rule = new_set_up;
        back_up(365, COPIED);
        shelves[CLUSTER] = (shelf_t){.name = "cluster", .id = "new"};
        (void)survey(CLUSTER, NULL);
        catalog_accept_loss(c, catalog_cluster(c));
        back_up(3, fate);
        cr_expect(strstr(dates(DB), "26-08-31 26-09-30 26-10-31 26-11-30 26-12-13"), "%s",
                  dates(DB));
        back_up(365, fate);
        cr_expect_null(strstr(dates(DB), "26-"), "%s", dates(DB));
    }
}

Test(catalog, a_clock_that_jumps_costs_no_copy)
{
    static const struct {
        int day, jump_days;
    } jumps[] = {{40, 30}, {100, -400}, {230, 45}, {300, -2000}, {340, 3650}, {355, -30}};
    rule = new_set_up;
    for (int day = 0; day < 365; day++) {
        back_up_at(START_MS + day * DAY_MS, COPIED);
        for (size_t i = 0; i < LENGTH_OF(jumps); i++)
            if (jumps[i].day == day)
                back_up_at(START_MS + (day + jumps[i].jump_days) * DAY_MS - 1000, COPIED);
        cr_assert_str_eq(chosen("", INT64_MAX), shelves[DB].at[shelves[DB].len - 1].id);
    }
    cr_expect_str_eq(dates(DB), "26-07-31 26-08-31 26-09-30 26-10-31 26-11-30 36-12-04 26-12-13 "
                                "26-12-20 " LAST_WEEK);
}

Test(catalog, a_period_keeps_its_last_complete_backup)
{
    rule = (catalog_retention_t){.keep = 1, .monthly = 2};
    back_up(29, COPIED);
    back_up(5, FAILED);
    cr_expect_str_eq(dates(CLUSTER), "26-01-29 26-02-03");
    back_up(90, FAILED);
    cr_expect_str_eq(dates(DB), "26-01-29", "a volume that fails keeps its last copy");
}

Test(catalog, no_backup_expires_while_any_repository_has_a_problem)
{
    rule = (catalog_retention_t){.keep = 1, .daily = 7};
    back_up_at(START_MS, COPIED);
    shelves[DB].id = NULL;
    back_up_at(START_MS + 1000, FAILED);
    shelves[DB].id = "d";
    back_up_at(START_MS + DAY_MS, COPIED);
    cr_expect_str_eq(listed(NULL), "b3 good, b1 good");
}

Test(catalog, a_backup_that_does_not_know_its_volumes_displaces_no_other)
{
    rule = (catalog_retention_t){.keep = 1, .daily = 7};
    back_up_at(START_MS, COPIED);
    (void)put(CLUSTER, START_MS + 1000);
    (void)survey(CLUSTER, NULL);
    catalog_backup(c, "b2")->source = CATALOG__COPY__SOURCE__ENCRYPTED;
    back_up_at(START_MS + DAY_MS, COPIED);
    cr_expect_str_eq(listed(NULL), "b3 good, b1 good");
}

Test(catalog, the_rule_of_a_restored_set_up_does_not_lower_that_of_a_later_one)
{
    catalog_retention_t later = {.number = 2, .keep = 30, .monthly = 6, .keeps_deleted = true};
    cr_expect_not(catalog_retention_agree(&arena, c, &later));
    back_up(1, COPIED);
    rule = (catalog_retention_t){.number = 1, .keep = 2, .daily = 7};
    cr_expect(catalog_retention_agree(&arena, c, &rule));
    cr_expect(rule.keep == 30 && rule.daily == 7 && rule.monthly == 6 && rule.keeps_deleted);
    for (int64_t number = 0; number <= 3; number += 3) { // a master's own rule; a new set-up
        rule = (catalog_retention_t){.number = number, .keep = 2, .typed_in.keep = !!number};
        cr_expect(catalog_retention_agree(&arena, c, &rule) && rule.keep == 30);
    }
    rule = (catalog_retention_t){.number = 4, .keep = 2, .typed_in.keep = 4};
    cr_expect(catalog_retention_agree(&arena, c, &rule));
    cr_expect(rule.keep == 2 && c->rule->keep == 2 && rule.monthly == 6 && rule.keeps_deleted);
}

Test(catalog, a_day_begins_at_local_midnight)
{
    rule = (catalog_retention_t){.keep = 1, .daily = 2, .utc_offset_s = -4 * 3600};
    back_up_at(START_MS, COPIED);
    back_up_at(START_MS + DAY_MS / 12, COPIED);
    cr_expect_eq(shelves[DB].len, 2);
}

// ---- verification -------------------------------------------------------------------------------
// Returns the longest time between two reads of one part, in days.
static int64_t verify_for_a_year(int64_t bytes, int64_t limit_bytes, int64_t interval_days) {
    int64_t read_day[256] = {0}, longest = 0;
    const Catalog__Verification *v = db()->verification;
    for (int64_t day = 0; day < 365; day += interval_days) {
        const int64_t now_ms = START_MS + day * DAY_MS;
        int64_t left = limit_bytes;
        while (catalog_verification_due_ms(db(), now_ms) <= now_ms + interval_days * DAY_MS) {
            if (catalog_verification_is_between(db(), now_ms))
                catalog_verification_begin(db(), bytes, limit_bytes, now_ms);
            if (!catalog_verification_fits(db(), left, limit_bytes)) break;
            left -= bytes / v->parts;
            if (day - read_day[v->parts_read] > longest) longest = day - read_day[v->parts_read];
            read_day[v->parts_read] = day;
            catalog_verification_end(c, db(), NULL, now_ms);
            if (v->parts_read == v->parts) break;
        }
        cr_assert(left >= 0 || v->parts == 256);
    }
    *db()->verification = (Catalog__Verification)CATALOG__VERIFICATION__INIT;
    return longest;
}

Test(catalog, all_data_are_read_within_a_month_and_within_the_limit)
{
    back_up(1, COPIED);
    cr_expect_eq(verify_for_a_year(1024, 10 * GIB, 1), 24);
    cr_expect_leq(verify_for_a_year(200 * GIB, 10 * GIB, 1), 25);
    cr_expect_leq(verify_for_a_year(20 * GIB, 10 * GIB, 7), 28);
    cr_expect_eq(verify_for_a_year(900 * GIB, GIB, 1), 256);
}

Test(catalog, a_part_that_has_failed_is_read_again_and_a_wrong_clock_begins_a_round)
{
    back_up(1, COPIED);
    catalog_verification_begin(db(), 2 * GIB, GIB, START_MS);
    catalog_verification_end(c, db(), NULL, START_MS);
    cr_expect_gt(catalog_verification_due_ms(db(), START_MS), START_MS);
    cr_expect_eq(catalog_verification_due_ms(db(), 1), 1);
    cr_expect(catalog_verification_is_between(db(), 1));
    catalog_verification_end(c, db(), "damaged", START_MS);
    cr_expect_eq(catalog_verification_due_ms(db(), START_MS), START_MS);
    cr_expect(db()->verification->parts_read == 1 && !catalog_verification_all_ms(c));
}

Test(catalog, a_verification_that_is_late_is_a_problem)
{
    const backup_summary_t s = {.place = "p", .due_ms = START_MS};
    problems_t all = {.arena = &arena};
    backup_summary_find_problems(&s, START_MS + 5 * DAY_MS, &all);
    cr_expect_eq(all.len, 0);
    backup_summary_find_problems(&s, START_MS + 7 * DAY_MS, &all);
    cr_expect_not_null(problems_find(&all, "VerificationLate", NULL));
}

Test(catalog, a_stored_catalog_names_no_path_outside_the_location)
{
    c->number = 1;
    (void)catalog_add_repository(&arena, c, "volumes/../x");
    cr_expect_eq(catalog_parse(&arena, msg_pack(&arena, &c->base), &c, &why), ERR_CORRUPT);
    cr_expect_eq(catalog_parse(&arena, (bytes_t){0}, &c, &why), ERR_CORRUPT);
}
