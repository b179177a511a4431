// The record keeps the lines of earlier releases, and says the right thing together with its copy.
#include "actors/machine/record/machine_record.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(machine_record, .fini = done);

#define HEAD                                                                               \
    "# Written by troupe: this data folder is in use. `troupe reset` deletes this file.\n" \
    "data /d\nnode m1\nrun /run/troupe\npki /d/pki\n"
static const char whole[] =
    HEAD "key ca.key 11\nkeyring 3\nkey-lineage a b\nkey-front 22\nkey-cas 33 44\nkey-loss 2 77\n"
         "key-lost ca.key 55\nneeds /etc/troupe/config.yaml\ndisk 5-1.2\t/mnt\t/d/volumes\n"
         "disk count data 9 7-1.2\ndisk count volumes 8 none\n"
         "store 00000000000000aa /d/store\nstore 00000000000000bb /d/store\n";

static const char *printed(machine_record_t r) {
    text_t text = {.arena = &arena};
    machine_record_print(&r, &text);
    return text.at;
}

Test(machine_record, every_line_is_printed_as_it_was_read)
{
    const machine_record_t r = machine_record_parse(&arena, whole);
    cr_expect_str_eq(printed(r), whole);
    cr_expect(machine_record_has_store(&r, 0xbb, "/d/store"));
    cr_expect(!machine_record_has_store(&r, 0xcc, NULL));
    cr_expect(!machine_record_has_store(&r, 0, "/d"));
    cr_expect_str_eq(printed(machine_record_join(&arena, "/d", "", whole)), whole);
    cr_expect_str_eq(printed(machine_record_join(&arena, "/d", whole, "data /e\nnode x\n")), whole);
}

Test(machine_record, a_cut_file_names_no_wrong_store)
{
    for (size_t len = 0; len < strlen(whole); len++) {
        const machine_record_t r = machine_record_parse(&arena, arena_strndup(&arena, whole, len));
        cr_expect(!r.is_readable || streq(r.data, "/d"));
        for (size_t i = 0; i < r.stores_len; i++) cr_expect_str_eq(r.stores[i].dir, "/d/store");
    }
}

Test(machine_record, a_moved_folder_keeps_its_stores_and_forgets_its_disks)
{
    const machine_record_t r = machine_record_join(&arena, "/e", "", whole);
    cr_expect(r.is_readable && !r.data && !r.disks.len && !r.counts.of[0].identity);
    cr_expect_str_eq(r.pki, "/e/pki");
    cr_expect_str_eq(r.run, "/run/troupe");
    cr_expect(machine_record_has_store(&r, 0xaa, "/e/store"));
}

Test(machine_record, the_copy_wins_only_with_later_keys_of_the_same_cluster)
{
    static const struct {
        const char *copy;
        uint64_t generation;
    } rows[] = {{HEAD "keyring 4\nkey-lineage b c\n", 4},
                {HEAD "keyring 4\nkey-lineage c\n", 3},
                {HEAD "keyring 2\nkey-lineage b\n", 3}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(machine_record_join(&arena, "/d", whole, rows[i].copy).keys.generation,
                     rows[i].generation, "row %zu", i);
}
