// A file is read only after its writer has closed it.
#include "runtime/io/whole_file.h"
#include "support/leaks.h"
#include <unistd.h>

Test(whole_file, a_file_is_not_read_while_it_is_open_for_writing)
{
    char path[] = "/tmp/troupe-whole-XXXXXX";
    const int writer = mkstemp(path);
    arena_t arena = {};
    text_t half = {.arena = &arena}, all = {.arena = &arena};
    cr_assert_eq(write(writer, "a", 1), 1);
    cr_expect_eq(whole_file_read(path, 10, &half, nullptr), ERR_UNAVAILABLE);
    cr_assert_eq(write(writer, "b", 1), 1);
    close(writer);
    cr_expect_eq(whole_file_read(path, 10, &all, nullptr), ERR_OK);
    cr_expect_str_eq(text_str(&all), "ab");
    unlink(path);
    cr_expect_eq(whole_file_read(path, 10, &all, nullptr), ERR_NOT_FOUND);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
