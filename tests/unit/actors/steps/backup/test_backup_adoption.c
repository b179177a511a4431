// A master's file becomes the set-up, and the set-up the BackupPolicy: only changes are passed on.
#include "actors/steps/backup/backup_adoption.h"
#include <criterion/criterion.h>

static arena_t arena;
static backup_set_up_t set_up;
static const char *applied, *node = "m1";

static void tear_down(void) { arena_done(&arena); }
TestSuite(backup_adoption, .fini = tear_down);

// Returns true if the set-up has changed.
static bool adopt(const char *location, const char *json) {
    const int64_t number = set_up.number;
    node_t *options;
    cr_assert_eq(node_parse_json(&arena, json, strlen(json), SIZE_MAX, &options, nullptr), ERR_OK);
    set_up =
        backup_adoption_set_up(&arena, &set_up, node,
                               (backup_env_t){.location = location, .password = "p"}, options, 1);
    return set_up.number != number;
}

static const char *next_patch(void) {
    const node_t *spec = backup_adoption_spec(&arena, &set_up, applied, &applied);
    text_t json = {.arena = &arena};
    if (spec) node_write_json(spec, &json);
    return text_str(&json);
}

Test(backup_adoption, the_first_policy_has_all_fields_and_no_number_counts_as_typed)
{
    cr_expect(adopt("/nas", "{\"keep\":\"9\",\"interval\":\"6h\"}"));
    cr_expect_str_eq(next_patch(), "{\"interval\":\"6h\",\"hour\":null,\"keep\":9,\"keepDaily\":0,"
                                   "\"keepWeekly\":0,\"keepMonthly\":0,\"keepDeleted\":true}");
    cr_expect_null(set_up.typed->first);
    cr_expect_not(adopt("/nas", "{\"keep\":\"9\",\"interval\":\"6h\"}"));
    cr_expect_str_eq(next_patch(), "");
}

Test(backup_adoption, a_change_leaves_the_other_fields_as_a_person_has_edited_them)
{
    (void)adopt("/nas", "{\"keep\":\"9\"}");
    (void)next_patch();
    cr_expect(adopt("/nas", "{\"keep\":\"2\"}"));
    cr_expect_str_eq(next_patch(), "{\"keep\":2}");
    cr_expect_not_null(node_get(set_up.typed, "backup-keep"));
    cr_expect(adopt("/other", "{\"keep\":\"2\"}"));
    cr_expect_null(set_up.typed->first, "it was not chosen for that repository");
}

Test(backup_adoption, a_file_that_loses_its_lines_lowers_no_retention)
{
    (void)adopt("/nas", "{\"keep\":\"90\",\"interval\":\"0s\"}");
    (void)next_patch();
    cr_expect(adopt("/nas", "{}"));
    cr_expect_str_eq(next_patch(), "{\"interval\":\"12h\"}");
}

Test(backup_adoption, only_an_empty_list_of_recipients_allows_plain_files)
{
    (void)adopt("/nas", "{\"recipients\":[\"age1x\"]}");
    cr_expect_not(adopt("/nas", "{}"));
    cr_expect_not_null(node_get(set_up.options, "recipients"));
    cr_expect_null(node_get(set_up.typed, "backup-recipients"));
    cr_expect(adopt("/nas", "{\"recipients\":[]}"));
    cr_expect_not_null(node_get(set_up.typed, "backup-recipients"));
    cr_expect_not(adopt("/nas", "{\"recipients\":[]}"));
}

Test(backup_adoption, an_older_keyring_and_another_masters_file_change_nothing)
{
    (void)adopt("/nas", "{}");
    const backup_set_up_t older = set_up;
    (void)adopt("/nas", "{\"keep\":\"90\"}");
    (void)next_patch();
    set_up = older;
    cr_expect_str_eq(next_patch(), "");
    cr_expect(backup_adoption_is_source(&set_up, "m1", "/other"));
    cr_expect_not(backup_adoption_is_source(&set_up, "m2", "/other"));
    set_up.adopted = nullptr;
    cr_expect_not(backup_adoption_is_source(&set_up, "m1", "/nas"), "a person has typed that one");
}

Test(backup_adoption, of_several_files_the_values_count_that_lose_nothing)
{
    static const char first[] = "{\"keep\":\"2\",\"interval\":\"0s\",\"keepDeleted\":\"false\"}";
    (void)adopt("/nas", first);
    (void)next_patch();
    node = "m2";
    cr_expect(backup_adoption_is_source(&set_up, node, "/nas"));
    cr_expect(adopt("/nas", "{\"keep\":\"20\",\"keepMonthly\":\"12\",\"recipients\":[\"age1x\"]}"));
    cr_expect_str_eq(next_patch(),
                     "{\"interval\":\"12h\",\"keep\":22,\"keepMonthly\":12,\"keepDeleted\":true}");
    cr_expect(node_get(set_up.options, "recipients") && !set_up.typed->first);
    node = "m1";
    cr_expect_not(adopt("/nas", first));
    cr_expect_not(backup_adoption_is_source(&set_up, node, ""), "m2 still names the repository");
}

Test(backup_adoption, the_last_master_to_get_a_new_address_moves_the_set_up)
{
    (void)adopt("/nas", "{\"keep\":\"2\"}");
    node = "m2";
    (void)adopt("/nas", "{\"keep\":\"3\"}");
    (void)next_patch();
    set_up = backup_adoption_leave(&arena, &set_up, "m1");
    cr_expect_eq(backup_adoption_leave(&arena, &set_up, "m1").number, set_up.number);
    cr_expect_not(adopt("/nas", "{\"keep\":\"3\"}"));
    cr_expect_str_eq(next_patch(), "{}", "the former repository keeps its numbers");
    cr_expect_not(backup_adoption_is_source(&set_up, "m1", "/new"));
    cr_expect(backup_adoption_is_source(&set_up, "m2", "/new"));
    const backup_env_t rotated = {.location = "/nas", .password = "q"};
    cr_expect_str_eq(
        backup_adoption_set_up(&arena, &set_up, node, rotated, nullptr, 1).env.password, "q");
    node = "m1";
    cr_expect(adopt("/nas", "{\"keep\":\"2\"}"), "it can return");
    cr_expect_not(backup_adoption_is_source(&set_up, "m2", "/new"));
}
