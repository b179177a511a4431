// The volumes of k3s outlast its uninstall script, and return to it.
#include "actors/machine/check/k3s_storage.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <unistd.h>

#define ROWS "k3s/storage/pvc-1/rows"

static char root[SCRATCH_PATH_BYTES];
static char *data;
static why_t why;

static void set_up(void) {
    scratch_make(root);
    data = str_printf("%s/data", root);
    cr_assert_eq(chdir(root), 0);
    cr_assert_eq(fs_make_dirs("k3s/storage/pvc-1", 0755, &why), ERR_OK);
    cr_assert_eq(fs_replace_unsynced(ROWS, "x", 1, 0600, &why), ERR_OK);
    for (int starts = 0; starts < 2; starts++)
        cr_assert_eq(k3s_storage_take(data, "k3s", &why), ERR_OK, "%s", why.text);
    cr_assert_not(fs_is_missing(ROWS));
}

static void tear_down(void) {
    scratch_remove(root);
    free(data);
}
TestSuite(k3s_storage, .init = set_up, .fini = tear_down);

Test(k3s_storage, an_early_uninstall_loses_no_data)
{
    cr_assert_eq(tree_remove("k3s", TREE_MOUNTS_STAY, &why), ERR_OK);
    cr_expect_eq(k3s_storage_give_back(data, "k3s", &why), ERR_OK);
    cr_assert_eq(k3s_storage_relink(data, "k3s", &why), ERR_OK, "%s", why.text);
    cr_expect_not(fs_is_missing(ROWS));
}

Test(k3s_storage, after_the_way_back_k3s_needs_nothing_of_troupe)
{
    cr_assert_eq(k3s_storage_give_back(data, "k3s", &why), ERR_OK, "%s", why.text);
    cr_expect_eq(rmdir("data/volumes"), 0);
    cr_expect_not(fs_is_missing(ROWS));
}
