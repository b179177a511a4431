// A device is blank only if both of its ends are readable and hold nothing.
#include "actors/kubelet/drivers/device_mount.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

enum { MIB = 1 << 20, DEVICE_BYTES = 16 * MIB };

// Writes one byte, unless `at` is negative.
static bool is_blank_with(off_t at) {
    CLEANUP(close_fdp) int fd = memfd_create("device", MFD_CLOEXEC);
    cr_assert_eq(ftruncate(fd, DEVICE_BYTES), 0);
    if (at >= 0) cr_assert_eq(pwrite(fd, "x", 1, at), 1);
    bool is_blank = false;
    cr_assert_eq(device_is_blank(fd, &is_blank, NULL), ERR_OK);
    return is_blank;
}

Test(device_mount, one_byte_near_an_end_is_data)
{
    cr_expect(is_blank_with(-1));
    static const off_t places[] = {0, 4 * MIB - 1, DEVICE_BYTES - 4 * MIB, DEVICE_BYTES - 1};
    for (size_t i = 0; i < LENGTH_OF(places); i++) cr_expect_not(is_blank_with(places[i]));
    ASSERT_NO_LEAKS();
}

Test(device_mount, a_device_without_a_size_or_that_cannot_be_read_is_not_blank)
{
    CLEANUP(close_fdp) int fd = memfd_create("device", MFD_CLOEXEC);
    bool is_blank = false;
    cr_expect_eq(device_is_blank(fd, &is_blank, NULL), ERR_IO);
    cr_assert_eq(ftruncate(fd, DEVICE_BYTES), 0);
    CLEANUP(free_charp) char *path = str_printf("/proc/self/fd/%d", fd);
    CLEANUP(close_fdp) int unreadable = open(path, O_WRONLY | O_CLOEXEC);
    cr_expect_neq(device_is_blank(unreadable, &is_blank, NULL), ERR_OK);
    cr_expect_not(is_blank);
}
