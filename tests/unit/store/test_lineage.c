// The files that say which cluster a folder belongs to.
#include "store/lineage.h"
#include "tests/support/leaks.h"

enum { OLDEST = 0xa1, OLD = 0xb2, NOW = 0xc3, NAMED = 0xd4, OTHER = 0xe5 };

Test(lineage, the_configuration_may_name_a_former_cluster_but_no_other)
{
    const lineage_t none = {0}, restored = {.cluster = NOW},
                    recovered = {NOW, NAMED, {OLD, OLDEST}, 2};
    cr_expect_eq(lineage_log_id(&none, 0), 0);
    cr_expect_eq(lineage_log_id(&none, NAMED), NAMED);
    cr_expect_eq(lineage_log_id(&restored, OTHER), NOW);
    const uint64_t accepted[] = {0, NOW, NAMED, OLD, OLDEST};
    for (size_t i = 0; i < LENGTH_OF(accepted); i++)
        cr_expect_eq(lineage_log_id(&recovered, accepted[i]), NOW);
    cr_expect_eq(lineage_log_id(&recovered, OTHER), OTHER);
}

Test(lineage, both_files_outlive_a_crash)
{
    files_t *files = files_fake_new(1);
    lineage_t written = {.cluster = NOW, .configured = NAMED}, read;
    why_t why;
    for (uint64_t id = 0; id < 2 * LINEAGE_REPLACES_MAX; id++) lineage_add(&written, id);
    cr_assert_eq(files_make_dir(files, "/store", &why), ERR_OK);
    cr_expect_eq(lineage_read(files, "/store", &read, &why), ERR_OK);
    cr_expect_eq(read.cluster, 0);
    cr_expect_eq(lineage_check_replaced(files, "/store", &why), ERR_OK);

    cr_assert_eq(lineage_write(files, "/store", &written, &why), ERR_OK);
    cr_assert_eq(lineage_mark_replaced(files, "/store", OTHER, "m3", NULL, &why), ERR_OK);
    files_fake_crash(files);
    cr_expect_eq(lineage_read(files, "/store", &read, &why), ERR_OK);
    cr_expect_eq(read.replaces_len, LINEAGE_REPLACES_MAX);
    cr_expect_arr_eq(&read, &written, sizeof read);
    cr_expect_eq(lineage_check_replaced(files, "/store", &why), ERR_CONFLICT);
    cr_expect(strstr(why.text, "m3 runs cluster 00000000000000e5"), "%s", why.text);

    cr_assert_eq(files_fake_flip_bit(files, "/store/lineage", 0, &why), ERR_OK);
    cr_expect_eq(lineage_read(files, "/store", &read, &why), ERR_CORRUPT);
    files_fake_destroy(&files);
    ASSERT_NO_LEAKS();
}
