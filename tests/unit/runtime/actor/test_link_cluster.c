// Which cluster a process takes itself for, and which peers it refuses.
#include "runtime/actor/link_cluster.h"
#include "support/leaks.h"

enum { OLD = 0xa1, NEW_ID = 0xb2 };
static const link_claim_t old_store = {OLD, true}, new_store = {NEW_ID, true},
                          old_worker = {OLD, false}, new_worker = {NEW_ID, false}, silent = {0};

Test(link_cluster, a_process_with_a_store_refuses_every_other_cluster)
{
    link_cluster_t *c = link_cluster_new();
    link_cluster_own(c, OLD);
    cr_assert(link_cluster_join(c, old_store, false));
    cr_assert(link_cluster_join(c, old_worker, false));
    cr_assert(link_cluster_join(c, silent, false));
    cr_assert_not(link_cluster_join(c, new_store, false));
    cr_assert_not(link_cluster_join(c, new_worker, false));
    cr_assert_not(link_cluster_join(c, new_store, true));
    link_cluster_leave(c, old_store, false);
    cr_assert_eq(link_cluster_claim(c).id, OLD);
    cr_assert(link_cluster_claim(c).firm);
    link_cluster_destroy(&c);
    ASSERT_NO_LEAKS();
}

// A worker: its masters' store may be recovered while it runs.
Test(link_cluster, a_worker_follows_its_masters_until_the_last_of_them_is_gone)
{
    link_cluster_t *c = link_cluster_new();
    cr_assert(link_cluster_join(c, old_worker, false)); // another worker: nothing is learned
    cr_assert_eq(link_cluster_claim(c).id, 0);
    cr_assert(link_cluster_join(c, old_store, false));
    cr_assert(link_cluster_join(c, old_store, false));
    cr_assert_eq(link_cluster_claim(c).id, OLD);
    cr_assert_not(link_cluster_claim(c).firm); // no other process may learn it from here
    link_cluster_leave(c, old_store, false);
    cr_assert_not(link_cluster_join(c, new_store, false));
    link_cluster_leave(c, old_store, false);
    cr_assert(link_cluster_join(c, new_store, false));
    cr_assert_eq(link_cluster_claim(c).id, NEW_ID);
    cr_assert_not(link_cluster_join(c, old_store, false));
    link_cluster_destroy(&c);
    ASSERT_NO_LEAKS();
}

// An API server in a process of its own may hear another machine before its own store.
Test(link_cluster, the_store_of_the_own_machine_overrules_what_others_said)
{
    link_cluster_t *c = link_cluster_new();
    cr_assert(link_cluster_join(c, old_store, false));
    uint64_t version = link_cluster_version(c);
    cr_assert(link_cluster_join(c, new_store, true));
    cr_assert_eq(link_cluster_claim(c).id, NEW_ID);
    cr_assert(link_cluster_claim(c).firm);
    cr_assert_gt(link_cluster_version(c), version); // links look for peers that must go
    cr_assert_not(link_cluster_accepts(c, old_store, false));
    link_cluster_leave(c, old_store, false); // such a peer's end changes nothing
    cr_assert_eq(link_cluster_claim(c).id, NEW_ID);
    cr_assert(link_cluster_accepts(c, old_worker, true)); // it will hear the right id from here
    link_cluster_destroy(&c);
    ASSERT_NO_LEAKS();
}

Test(link_cluster, refused_peers_are_listed_while_they_try)
{
    link_cluster_t *c = link_cluster_new();
    arena_t arena = {0};
    link_foreign_t *foreign;
    for (int i = 0; i < 3; i++) link_cluster_note_foreign(c, "m2", OLD, 100 + i);
    link_cluster_note_foreign(c, "m3", OLD, 5000);
    cr_assert_eq(link_cluster_foreign(c, 5000, &arena, &foreign), 2);
    cr_assert_eq(link_cluster_foreign(c, 102 + LINK_FOREIGN_MS, &arena, &foreign), 1);
    cr_assert_str_eq(foreign[0].process, "m3");
    cr_assert_eq(foreign[0].id, OLD);
    link_cluster_note_linked(c, "m2");
    cr_expect_eq(link_cluster_foreign(c, 5000, &arena, &foreign), 1, "m2 is accepted now");
    link_cluster_own(c, OLD);
    cr_expect_eq(link_cluster_foreign(c, 5000, &arena, &foreign), 0, "it has joined that cluster");
    arena_done(&arena);
    link_cluster_destroy(&c);
    ASSERT_NO_LEAKS();
}
