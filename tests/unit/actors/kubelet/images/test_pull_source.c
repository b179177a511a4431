// When containerd's configuration has the images folder.
#include "actors/kubelet/images/pull_source.h"
#include "support/leaks.h"

Test(pull_source, the_folder_is_left_out_only_while_no_call_needs_it)
{
    pull_sources_t all = {0};
    cr_expect_not(pull_source_hides_folder(&all));
    cr_expect_not(pull_source_can_begin(&all, PULL_SOURCE_ASKED));
    uint64_t real = pull_source_begin(&all, PULL_SOURCE_REGISTRY);
    cr_expect(pull_source_hides_folder(&all));
    uint64_t local = pull_source_begin(&all, PULL_SOURCE_FOLDER);
    cr_expect_not(pull_source_hides_folder(&all));
    cr_expect_not(pull_source_can_begin(&all, PULL_SOURCE_REGISTRY));
    cr_expect_not(pull_source_end(&all, PULL_SOURCE_FOLDER, local));
    cr_expect(pull_source_hides_folder(&all));
    uint64_t later = pull_source_begin(&all, PULL_SOURCE_REGISTRY);
    cr_expect(pull_source_end(&all, PULL_SOURCE_REGISTRY, real));
    cr_expect_not(pull_source_end(&all, PULL_SOURCE_REGISTRY, later));
    cr_expect_not(pull_source_hides_folder(&all));
    ASSERT_NO_LEAKS();
}
