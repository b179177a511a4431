// Texts as editors save them, and their lines.
#include "runtime/base/fs.h"
#include "runtime/io/typed_file.h"
#include "support/leaks.h"
#include "support/scratch.h"

#define ROW(bytes, want) {bytes, sizeof(bytes) - 1, want}

Test(typed_file, every_encoding_gives_utf8_with_line_feeds)
{
    static const struct {
        const char *bytes;
        size_t len;
        const char *want;
    } rows[] = {
        ROW("", ""),
        ROW("a\r\nb\rc\n\r\n", "a\nb\nc\n\n"),
        ROW("\xEF\xBB\xBFx\n\xEF\xBB\xBFy\x1A", "x\ny"),
        ROW("x\xC2\xA0y\xE2\x80\x8Bz", "x yz"),
        ROW("J\xF6rg \x93", "Jörg \xEF\xBF\xBD"),
        ROW("\xFF\xFEx\0\r\0\n\0\x3D\xD8\x00\xDE", "x\n\xF0\x9F\x98\x80"),
        ROW("\xFE\xFF\0x\0\xF6", "xö"),
        ROW("x\0y\0", "xy"),
        ROW("\xFF\xFE", ""),
        ROW("\xFE\xFF", ""),
        ROW("\xC3\xA4 # \xE4", "ä # ä"),
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const text_t text = typed_text(&arena, rows[i].bytes, rows[i].len);
        cr_expect_str_eq(text_str(&text), rows[i].want, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(typed_file, zero_bytes_after_utf16_are_dropped)
{
    static const char bytes[] = "\xFF\xFEx\0\n\0\0\0\0\0\0\0";
    CLEANUP(arena_done) arena_t arena = {};
    char dir[SCRATCH_PATH_BYTES];
    text_t text;
    scratch_make(dir);
    const char *path = arena_printf(&arena, "%s/config.yaml", dir);
    cr_assert_eq(fs_replace(path, bytes, sizeof bytes - 1, 0600, nullptr), ERR_OK);
    cr_assert_eq(typed_file_read(&arena, path, &text, nullptr), ERR_OK);
    cr_expect_str_eq(text_str(&text), "x\n");
    scratch_remove(dir);
}

Test(typed_file, lines_are_trimmed_and_keep_their_numbers)
{
    char text[] = "  # comment\n \t\n one two \t\n\nlast";
    typed_lines_t lines = {.rest = text};
    cr_expect_str_eq(typed_lines_next(&lines), "one two");
    cr_expect_eq(lines.number, 3);
    cr_expect_str_eq(typed_lines_next(&lines), "last");
    cr_expect_eq(lines.number, 5);
    cr_expect_null(typed_lines_next(&lines));
}
