// object_copies: equal bytes are stored once, until their last release.
#include "actors/kubelet/pod/object_copies.h"
#include "tests/support/leaks.h"

static blob_t *share(const char *text) {
    blob_t *packed = blob_from(text, strlen(text));
    return object_copies_share(&packed);
}

Test(object_copies, equal_objects_share_one_copy)
{
    for (int round = 0; round < 2; round++) {
        blob_t *first = share("a"), *second = share("a"), *other = share("b");
        cr_expect_eq(first, second);
        cr_expect_str_eq((char *)other->at, "b");
        object_copies_release(&first);
        first = share("a");
        cr_expect_eq(first, second);
        object_copies_release(&first);
        object_copies_release(&second);
        object_copies_release(&other);
    }
    ASSERT_NO_LEAKS();
}
