// No state of a machine lets a start found a cluster in the place of a recorded one.
#include "actors/machine/record/start_plan.h"
#include "runtime/base/check.h"
#include "support/leaks.h"

enum { VIEW_BITS = 16 };

static bool next_bit(unsigned *bits) {
    const bool bit = *bits & 1;
    *bits >>= 1;
    return bit;
}

static start_view_t view_of(unsigned bits, start_store_t *store) {
    start_view_t v = {.stores = store, .stores_len = 1};
    bool *const fields[VIEW_BITS] = {&v.is_unfinished,    &v.lacks_disk,        &v.is_recorded,
                                     &v.has_broken_link,  &v.has_data,          &v.has_former_store,
                                     &v.is_outdated_copy, &v.lacks_needed_file, &store->is_recorded,
                                     &store->has_log,     &store->is_marked,    &store->is_of_other,
                                     &store->joins,       &store->has_peers,    &v.names_others,
                                     &v.is_given_up};
    for (size_t i = 0; i < VIEW_BITS; i++) *fields[i] = next_bit(&bits);
    return v;
}

Test(start_plan, what_is_missing_founds_nothing)
{
    size_t starts = 0;
    for (unsigned bits = 0; bits < 1U << VIEW_BITS; bits++) {
        start_store_t s;
        const start_view_t v = view_of(bits, &s);
        const start_plan_t plan = start_plan(&v);
        bool is_right = (plan.verdict == START_GOES) == (plan.cause == START_CAUSE_NONE);
        if (plan.verdict == START_WAITS) is_right &= v.lacks_disk || v.has_broken_link;
        if (plan.verdict == START_GOES) is_right &= !v.is_unfinished && !v.lacks_disk;
        const bool founds = !s.has_log && !s.is_marked && !s.joins && !s.has_peers;
        if (plan.verdict == START_GOES) is_right &= !(founds && v.names_others);
        if (plan.verdict == START_GOES) is_right &= v.is_recorded || !v.is_given_up;
        if (plan.cause == START_CAUSE_OTHER_MASTERS) is_right &= founds && v.names_others;
        if (plan.verdict == START_GOES && v.is_recorded) {
            is_right &= !v.is_outdated_copy && !v.lacks_needed_file &&
                        (v.has_data || s.has_log || s.is_marked) &&
                        !(founds && (s.is_recorded || v.has_former_store)) &&
                        !(s.is_recorded && s.has_log && s.is_of_other && !s.is_marked);
            starts++;
        }
        if (!is_right) cr_assert_fail("view %#x", bits);
    }
    cr_expect_gt(starts, 0);
}

Test(start_plan, a_member_with_peers_is_rebuilt_only_beside_its_data_folder)
{
    start_store_t s = {.is_recorded = true, .joins = true};
    start_view_t v = {.is_recorded = true, .has_data = true, .stores = &s, .stores_len = 1};
    cr_expect(start_plan(&v).verdict == START_GOES && start_plan_rebuilds(&v, 0));
    v.has_data = false;
    cr_expect_eq(start_plan(&v).cause, START_CAUSE_STORE_MISSING);
    v.lacks_disk = true;
    cr_expect_eq(start_plan(&v).verdict, START_WAITS);
    v.lacks_disk = false;
    v.has_data = s.has_log = true;
    cr_expect(start_plan(&v).verdict == START_GOES && !start_plan_rebuilds(&v, 0));
}

Test(start_plan, only_the_start_that_founds_a_cluster_makes_keys)
{
    static const struct {
        start_store_t store;
        bool lacks_ca, makes_keys;
    } rows[] = {{.makes_keys = true},
                {.store.has_peers = true, .lacks_ca = true, .makes_keys = true},
                {.store.has_peers = true, .makes_keys = true},
                {.store.has_log = true, .lacks_ca = true},
                {.store.is_recorded = true, .lacks_ca = true},
                {.store.is_marked = true, .lacks_ca = true},
                {.store.joins = true, .lacks_ca = true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const start_view_t v = {.stores = &rows[i].store,
                                .stores_len = 1,
                                .lacks_ca = rows[i].lacks_ca};
        cr_expect_eq(start_plan_makes_keys(&v), rows[i].makes_keys, "row %zu", i);
    }
    cr_expect(!start_plan_makes_keys(&(start_view_t){.lacks_ca = true}));
}
