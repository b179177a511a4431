// mountinfo: the lines of the kernel's table of mounts.
#include "runtime/linux/mountinfo.h"
#include <criterion/criterion.h>

Test(mountinfo, a_line_has_its_fields_without_escapes)
{
    char line[] =
        "36 35 98:0 /a\\134b /mnt/my\\040disk\\ ro,noatime master:1 shared:7 - ext4 /dev/a rw";
    mountinfo_t mount;
    cr_assert(mountinfo_parse(line, &mount));
    cr_expect_eq(mount.id, 36);
    cr_expect_str_eq(mount.device, "98:0");
    cr_expect_str_eq(mount.source, "/a\\b");
    cr_expect_str_eq(mount.point, "/mnt/my disk\\");
    cr_expect(mount.is_read_only && mount.is_shared);
}

Test(mountinfo, the_name_of_a_device_is_no_tag)
{
    char line[] = "36 35 0:1 / /mnt rw - tmpfs shared:7 ro", cut[] = "36 35 0:1 / /mnt";
    mountinfo_t mount;
    cr_assert(mountinfo_parse(line, &mount));
    cr_expect_not(mount.is_read_only || mount.is_shared);
    cr_expect_not(mountinfo_parse(cut, &mount));
}

Test(mountinfo, a_missing_table_differs_from_its_end)
{
    CLEANUP(mountinfo_done) mountinfo_reader_t own = mountinfo_open(MOUNTINFO_OWN);
    CLEANUP(mountinfo_done) mountinfo_reader_t missing = mountinfo_open("/proc/0/mountinfo");
    bool has_proc = false;
    mountinfo_t mount;
    while (mountinfo_next(&own, &mount)) has_proc |= streq(mount.point, "/proc");
    cr_expect(has_proc && mountinfo_is_at_end(&own));
    cr_expect_not(mountinfo_next(&missing, &mount) || mountinfo_is_at_end(&missing));
}
