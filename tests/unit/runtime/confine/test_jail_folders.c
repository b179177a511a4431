// The rule by which a confined process restarts to get the blocks of root.
#include "runtime/confine/jail.h"
#include <criterion/criterion.h>
#include <linux/magic.h>

static bool is_for_root(long type, long size, uint64_t all, uint64_t unused, uint64_t available) {
    return jail_disk_is_for_root(&(struct statfs){.f_type = type,
                                                  .f_frsize = size,
                                                  .f_blocks = all,
                                                  .f_bfree = unused,
                                                  .f_bavail = available});
}

Test(jail_folders, a_full_disk_with_a_reserve_has_room_only_for_root)
{
    cr_assert(is_for_root(EXT4_SUPER_MAGIC, 4096, 1000000, 54096, 0));
    cr_assert_not(is_for_root(EXT4_SUPER_MAGIC, 4096, 1000000, 55096, 1000));
}

Test(jail_folders, blocks_that_the_file_system_keeps_for_itself_do_not_count)
{
    cr_assert_not(is_for_root(EXT4_SUPER_MAGIC, 1024, 194099, 4132, 36));
    cr_assert_not(is_for_root(EXT4_SUPER_MAGIC, 4096, 1000000, 4096, 0));
    cr_assert_not(is_for_root(BTRFS_SUPER_MAGIC, 4096, 1000000, 54096, 0));
}
