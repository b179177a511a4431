// Names in the subject of a certificate, as GnuTLS escapes them.
#include "runtime/crypto/subject_name.h"
#include "tests/support/leaks.h"

Test(subject_name, is_the_name_without_escapes_or_nothing)
{
    static const struct {
        const char *escaped, *name;
    } rows[] = {
        {"devs", "devs"},
        {"devs\\,system:masters", "devs,system:masters"},
        {"\\#a\\\\b\\+c\\ ", "#a\\b+c "},
        {"#0c0461646d", "unreadable"},
        {"system:masters\\00x", "unreadable"},
        {"a\\", "unreadable"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *name = subject_name_unescape(&arena, rows[i].escaped, strlen(rows[i].escaped));
        cr_expect_str_eq(name ? name : "unreadable", rows[i].name);
    }
    cr_expect_null(subject_name_unescape(&arena, "a\0b", 3));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
