// Long texts take the vector code. Single groups, and texts that begin with a line end, do not.
#include "runtime/base/rng.h"
#include "runtime/format/base64.h"
#include "support/leaks.h"

enum { BYTES_MAX = 100 };

Test(base64, long_texts_are_their_groups_in_a_row)
{
    rng_t rng;
    rng_init(&rng, 1);
    for (size_t round = 0; round < 5000; round++) {
        size_t len = round % BYTES_MAX, size = base64_size(len), got;
        uint8_t *bytes = mem_new(len + !len), *back = mem_new(size + !size); // for the sanitizer
        char *text = mem_new(size + !size), groups[2 * BYTES_MAX];
        for (size_t i = 0; i < len; i++) bytes[i] = (uint8_t)rng_next(&rng);
        for (size_t i = 0; i < len; i += 3)
            base64_print(bytes + i, len - i < 3 ? len - i : 3, groups + i / 3 * 4);
        base64_print(bytes, len, text);
        cr_assert(memcmp(text, groups, size) == 0);
        cr_assert(base64_parse(text, size, back, &got) == ERR_OK);
        cr_assert(got == len && memcmp(back, bytes, len) == 0);
        free(bytes);
        free(back);
        free(text);
    }
}

Test(base64, every_byte_at_every_place_is_read_as_without_vectors)
{
    for (size_t place = 1; place <= 36; place++) {
        for (int byte = 0; byte < 256; byte++) {
            char text[] = "\nAZaz09+/AZaz09+/bcdeBCDE1234++//wxyz";
            uint8_t fast[sizeof text], plain[sizeof text];
            size_t len = strlen(text), fast_len, plain_len;
            text[place] = (char)byte;
            err_t err = base64_parse(text, len, plain, &plain_len);
            cr_assert(base64_parse(text + 1, len - 1, fast, &fast_len) == err);
            cr_assert(err ? fast_len + 1 == plain_len
                          : fast_len == plain_len && memcmp(fast, plain, fast_len) == 0,
                      "%d at %zu", byte, place);
        }
    }
}
