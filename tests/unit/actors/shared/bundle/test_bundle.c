#include "actors/shared/bundle/bundle.h"
#include <criterion/criterion.h>

Test(bundle, the_path_of_the_machine_has_no_folder_of_an_earlier_version)
{
    CLEANUP(text_done) text_t path = TEXT_HEAP;
    bundle_print_machine_path(
        &path, "/opt/t",
        "/opt/t/1-a/bin:/opt/t/1-a/tools:/bin::/opt/tt/x/bin:/opt/t/bin:/sbin:"
        "/opt/t/1-a/fallback");
    cr_assert_str_eq(text_str(&path), "/bin:/opt/tt/x/bin:/opt/t/bin:/sbin:/usr/sbin");
}
