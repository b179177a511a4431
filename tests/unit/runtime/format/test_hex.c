#include "runtime/format/hex.h"
#include "support/leaks.h"

Test(hex, each_byte_gives_two_digits)
{
    static const uint8_t bytes[] = {0, 0x0a, 0x9f, 0xff};
    arena_t arena = {};
    cr_expect_str_eq(hex_encode(&arena, bytes, sizeof bytes), "000a9fff");
    cr_expect_str_eq(hex_encode(&arena, nullptr, 0), "");
    char upper[] = "---------";
    hex_print(bytes, sizeof bytes, HEX_UPPER, upper);
    cr_expect_str_eq(upper, "000A9FFF");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
