#include "runtime/base/check.h"
#include "runtime/format/unicode.h"
#include "support/leaks.h"

#define ROW(bytes, is_text, want) {bytes, sizeof(bytes) - 1, is_text, want}

Test(unicode, text_is_decoded_up_to_its_end_or_its_first_mistake)
{
    static const struct {
        const char *bytes;
        size_t len;
        bool is_text;
        const char *want;
    } rows[] = {
        ROW("", true, ""),
        ROW("x", true, "x"),
        ROW("\xEF\xBB\xBFxö", true, "xö"),
        ROW("\xFF\xFEx\0\x3D\xD8\x00\xDE", true, "x\xF0\x9F\x98\x80"),
        ROW("\xFE\xFF\x20\xAC\x20\xAC\x20\xAC\x20\xAC", true, "€€€€"),
        ROW("K\xF6ln", false, "K"),
        ROW("xyz\xE2\x82", false, "xyz"),
        ROW("\xFF\xFEx\0\x3D\xD8y\0", false, "x"),
        ROW("wxyz\0z", false, "wxyz"),
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        char out[32] = "";
        size_t len;
        const bool is_text = unicode_decode(rows[i].bytes, rows[i].len, out, &len);
        cr_expect_eq(is_text, rows[i].is_text, "row %zu", i);
        cr_expect_str_eq(out, rows[i].want, "row %zu", i);
        cr_expect_eq(len, strlen(rows[i].want), "row %zu", i);
    }
    ASSERT_NO_LEAKS();
}
