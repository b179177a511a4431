// Which histories stay apart, and when a worker follows an older one.
#include "runtime/eras/eras.h"
#include "support/leaks.h"

enum { A = 0xa, B = 0xb, C = 0xc, D = 0xd };
static const era_list_t real = {.ids = {A, B, C}, .starts = {10, 40, 90}, .len = 3};

static era_mark_t own(uint64_t era, int64_t revision, bool is_current) {
    return (era_mark_t){.era = era, .revision = revision, .is_own = true, .is_current = is_current};
}

Test(eras, a_mark_is_excluded_only_if_no_history_can_have_both)
{
    static const struct {
        uint64_t era;
        int64_t revision;
        bool without_leader, with_leader;
    } rows[] = {
        {A, 39, false, false}, {A, 40, true, true},  {B, 40, false, false},  {B, 89, false, false},
        {B, 90, true, true},   {B, 500, true, true}, {C, 100, false, false}, {C, 500, false, false},
        {D, 60, true, true},   {D, 100, true, true}, {D, 101, false, true},  {D, 9, false, false},
        {0, 60, false, false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const era_mark_t other = {.era = rows[i].era, .revision = rows[i].revision};
        cr_expect_eq(era_list_excludes(&real, own(C, 100, false), other), rows[i].without_leader,
                     "row %zu", i);
        cr_expect_eq(era_list_excludes(&real, own(C, 100, true), other), rows[i].with_leader,
                     "row %zu", i);
    }
    cr_expect(!era_list_excludes(&(era_list_t){0}, own(0, 100, true), own(D, 60, true)));
}

Test(eras, an_only_voter_excludes_workers_and_leaves_members_to_its_store)
{
    eras_t *e = eras_new();
    era_mark_t alone = own(C, 100, true);
    alone.is_alone = true;
    eras_set_role(e, ERAS_MASTER, 1);
    eras_set_own(e, alone, &real);
    cr_expect(eras_excludes(e, (era_mark_t){.era = D, .revision = 200}));
    cr_expect(!eras_excludes(e, own(D, 200, true)));
    eras_set_own(e, own(C, 100, true), NULL);
    cr_expect(eras_excludes(e, own(D, 200, true)));
    eras_learn(e, own(C, 200, true));
    cr_expect_eq(eras_mark(e).revision, 100, "a master takes no mark");
    eras_destroy(&e);
    ASSERT_NO_LEAKS();
}

Test(eras, a_worker_goes_back_only_with_all_its_masters)
{
    eras_t *e = eras_new();
    eras_set_role(e, ERAS_WORKER, 3);
    eras_learn(e, own(C, 100, true));
    eras_learn(e, own(B, 50, true));
    eras_learn(e, (era_mark_t){.era = D, .revision = 200});
    cr_expect_eq(eras_mark(e).revision, 100);
    cr_expect(!eras_awaits(e, "m1", own(C, 100, false), false, 1));
    cr_expect(!eras_awaits(e, "m1", (era_mark_t){0}, false, 1), "a master without data");
    cr_expect(eras_awaits(e, "m1", own(D, 200, true), true, 1));
    for (int64_t now_ms = 20000; now_ms < 20003; now_ms++) {
        cr_expect(eras_awaits(e, "m2", own(D, 60, true), true, now_ms));
        cr_expect(eras_awaits(e, "m3", own(D, 60, true), true, now_ms));
    }
    cr_expect_eq(eras_mark(e).era, C, "m1 has not answered lately");
    cr_expect(eras_awaits(e, "m1", own(D, 60, false), false, 20004));
    cr_expect(eras_awaits(e, "m1", own(A, 60, true), true, 20004));
    cr_expect_eq(eras_mark(e).era, C, "m1 has no leader, or another one");
    cr_expect(eras_awaits(e, "m1", own(D, 60, true), true, 20005));
    cr_expect_eq(eras_mark(e).era, D);
    cr_expect(!eras_awaits(e, "m1", own(D, 60, true), false, 20006));
    eras_destroy(&e);
    ASSERT_NO_LEAKS();
}

// Two members may need its vote before either has applied its log.
Test(eras, a_witness_waits_for_no_master)
{
    eras_t *e = eras_new();
    eras_set_role(e, ERAS_WITNESS, 2);
    eras_learn(e, own(C, 100, true));
    cr_expect_eq(eras_mark(e).era, C);
    cr_expect(!eras_awaits(e, "m1", own(B, 50, false), false, 1));
    eras_destroy(&e);
    ASSERT_NO_LEAKS();
}

Test(eras, a_worker_returns_from_a_clone_and_stays)
{
    eras_t *e = eras_new();
    eras_set_role(e, ERAS_WORKER, 1);
    eras_learn(e, own(C, 100, true));
    cr_expect(eras_awaits(e, "m1", own(D, 60, true), true, 1));
    cr_expect_eq(eras_mark(e).era, D, "it looks like a master that was set back");
    cr_expect(eras_awaits(e, "m1", own(C, 110, true), true, 2));
    cr_expect_eq(eras_mark(e).era, C);
    cr_expect(eras_awaits(e, "m1", own(D, 200, true), true, 3));
    cr_expect_eq(eras_mark(e).era, C, "the clone gets no second turn");
    cr_expect(eras_awaits(e, "m1", own(A, 60, true), true, 4));
    cr_expect_eq(eras_mark(e).era, A, "a master may still be set back");
    eras_destroy(&e);
    ASSERT_NO_LEAKS();
}
