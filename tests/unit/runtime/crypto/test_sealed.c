// The file of encryption keys, as editors save it.
#include "runtime/crypto/sealed.h"
#include "support/leaks.h"
#include <unistd.h>

#define MARK "\xEF\xBB\xBF"
#define HEAD "k8s:enc:troupe:v1:"
#define KEY  "key1 AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\r\n"

Test(sealed, a_byte_order_mark_is_no_part_of_a_name)
{
    static const char text[] = MARK KEY KEY;
    char path[] = "/tmp/troupe-keys-XXXXXX";
    int fd = mkstemp(path);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    close(fd);
    arena_t arena = {0};
    text_t warnings = {.arena = &arena}, stored = {.arena = &arena};
    sealed_keys_t *keys = NULL;
    cr_expect_eq(sealed_keys_check(path, &warnings, NULL), ERR_OK);
    err_t err = sealed_keys_read(path, &keys, NULL);
    unlink(path);
    cr_assert_eq(err, ERR_OK);
    cr_expect(strstr(text_str(&warnings), ":2: an earlier key has the same name"));
    cr_expect_str_eq(sealed_keys_first(keys), "key1");

    // Earlier releases stored the mark in front of the name.
    const bytes_t place = bytes_of_str("place"), value = bytes_of_str("value");
    const bytes_t sealed = sealed_close(&arena, keys, place, value);
    text_add(&stored, HEAD MARK);
    text_addn(&stored, sealed.at + strlen(HEAD), sealed.len - strlen(HEAD));
    const bytes_t old = {(const uint8_t *)stored.at, stored.len};
    cr_expect(bytes_eq(sealed_open(&arena, keys, place, old), value));
    sealed_keys_destroy(&keys);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
