// run_once: the stamp by which a copy of an object differs from the original.
#include "runtime/api/helpers/troupe/run_once.h"
#include "support/leaks.h"
#include "support/valid.h"

static ProtobufCMessage *object_with(arena_t *arena, const char *metadata) {
    return valid_object(
        arena, arena_printf(arena, "{apiVersion: v1, kind: ConfigMap, metadata: {%s}}", metadata));
}

Test(run_once, a_new_object_gets_its_own_uid_and_the_label)
{
    arena_t arena = {0};
    ProtobufCMessage *obj = object_with(&arena, "uid: a");
    cr_expect_not(run_once_is_copy(obj));
    run_once_stamp(&arena, obj, NULL);
    cr_expect_str_eq(object_annotation(obj, RUN_ONCE_ANNOTATION), "a");
    cr_expect_str_eq(object_label(obj, RUN_ONCE_LABEL), "true");
    cr_expect_not(run_once_is_copy(obj));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run_once, a_copy_stays_a_copy_through_updates)
{
    arena_t arena = {0};
    ProtobufCMessage *copy =
        object_with(&arena, "uid: b, annotations: {troupe.io/original-uid: a}");
    run_once_stamp(&arena, copy, NULL);
    cr_expect(run_once_is_copy(copy));
    const char *const updates[] = {"uid: b", "uid: b, annotations: {troupe.io/original-uid: b}"};
    for (size_t i = 0; i < LENGTH_OF(updates); i++) {
        ProtobufCMessage *updated = object_with(&arena, updates[i]);
        run_once_stamp(&arena, updated, copy);
        cr_expect(run_once_is_copy(updated), "%s", updates[i]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run_once, an_update_stamps_an_object_of_an_older_version_with_its_own_uid)
{
    arena_t arena = {0};
    ProtobufCMessage *updated =
        object_with(&arena, "uid: a, annotations: {troupe.io/original-uid: z}, "
                            "labels: {velero.io/exclude-from-backup: 'false'}");
    run_once_stamp(&arena, updated, object_with(&arena, "uid: a"));
    cr_expect_str_eq(object_annotation(updated, RUN_ONCE_ANNOTATION), "a");
    cr_expect_str_eq(object_label(updated, RUN_ONCE_LABEL), "false");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
