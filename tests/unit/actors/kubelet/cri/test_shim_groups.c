#include "actors/kubelet/cri/shim_groups.h"
#include <criterion/criterion.h>

static shim_groups_t groups;
static void free_groups(void) { shim_groups_done(&groups); }
TestSuite(shim_groups, .fini = free_groups);

static shim_request_t request_of(const char *namespace_name, const char *workload) {
    return (shim_request_t){
        .namespace_name = namespace_name, .workload = workload, .prefix = "v2 ", .pods_max = 3};
}

static void add(const char *group, const char *workload, const char *id, uint64_t call) {
    const shim_request_t request = request_of("shop", workload);
    shim_groups_add(&groups, group, &request, id, call);
}

static const char *choice(const char *namespace_name, const char *workload) {
    const shim_request_t request = request_of(namespace_name, workload);
    return or_empty(shim_groups_choose(&groups, &request));
}

Test(shim_groups, a_group_has_one_namespace_one_version_and_one_replica_of_each_workload)
{
    add("v1 old", "db", "1", 0);
    cr_expect_str_empty(choice("shop", "web"));
    add("v2 a", "web", "2", 0);
    cr_expect_str_empty(choice("shop", "web"));
    cr_expect_str_empty(choice("blog", "db"));
    cr_expect_str_eq(choice("shop", "db"), "v2 a");
}

Test(shim_groups, a_start_in_progress_counts_but_founds_nothing)
{
    add("v2 a", "web", NULL, 7);
    cr_expect_str_empty(choice("shop", "db"));
    shim_groups_end_start(&groups, 7, "1");
    cr_expect_str_eq(shim_groups_find(&groups, "1"), "v2 a");
    add("v2 a", "db", NULL, 8);
    cr_expect_str_empty(choice("shop", "db"));
    add("v2 a", "cache", NULL, 9);
    cr_expect_str_empty(choice("shop", "mail"));
    shim_groups_end_start(&groups, 9, NULL);
    cr_expect_str_eq(choice("shop", "mail"), "v2 a");
    shim_groups_remove(&groups, "1");
    cr_expect_str_empty(choice("shop", "mail"));
}

Test(shim_groups, the_fullest_group_without_a_start_wins)
{
    add("v2 a", "web", "1", 0);
    add("v2 b", "web", "2", 0);
    add("v2 b", "db", "3", 0);
    cr_expect_str_eq(choice("shop", "mail"), "v2 b");
    shim_groups_remove(&groups, "3");
    add("v2 b", "db", NULL, 4);
    cr_expect_str_eq(choice("shop", "mail"), "v2 a");
}

Test(shim_groups, a_new_list_keeps_the_starts_and_adds_no_sandbox_twice)
{
    add("v2 a", "web", "1", 0);
    add("v2 a", "db", NULL, 5);
    shim_groups_remove(&groups, NULL);
    add("v2 a", "db", "2", 0);
    shim_groups_end_start(&groups, 5, "2");
    cr_expect_null(shim_groups_find(&groups, "1"));
    cr_expect_eq(groups.len, 1);
}

Test(shim_groups, a_group_whose_start_hangs_takes_no_further_pod)
{
    shim_request_t request = request_of("shop", "mail");
    add("v2 a", "web", "1", 0);
    request.now_ms = 6000;
    cr_expect_not_null(shim_groups_choose(&groups, &request));
    add("v2 a", "db", NULL, 5);
    cr_expect_null(shim_groups_choose(&groups, &request));
}
