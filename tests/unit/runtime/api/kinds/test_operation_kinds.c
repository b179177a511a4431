// The validation of the kinds of troupe.io.
#include "support/leaks.h"
#include "support/valid.h"

#define MOVE                                                                                  \
    "{apiVersion: troupe.io/v1, kind: VolumeMove, metadata: {name: m}, spec: {namespace: x, " \
    "claim: c, node: n1}"

Test(operation_kinds, a_move_names_its_claim_and_node)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":null}",
         "spec.namespace: Required value\nspec.claim: Required value\nspec.node: Required value"}};
    valid_check_create(MOVE "}", rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, a_backup_that_repeats_a_file_names_its_master)
{
    static const valid_row_t rows[] = {{NULL, ""},
                                       {"{\"spec\":{\"scheduled\":true}}", ""},
                                       {"{\"spec\":{\"reuseFile\":true}}",
                                        "spec.node: Required value"}};
    valid_check_create("{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: b}}", rows,
                       LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, an_upgrade_names_files_with_their_checksums)
{
#define SUM "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":null}", "spec.files: Required value"},
        {"{\"spec\":{\"files\":[{\"path\":\"f\",\"sha256\":\"0\"}],\"timeoutSeconds\":0}}",
         "spec.files[0].path: Invalid value: \"f\": must be an absolute path\n"
         "spec.files[0].sha256: Invalid value: \"0\": must be 64 hexadecimal digits in lower case\n"
         "spec.timeoutSeconds: Invalid value: 0: must be at least 10"}};
    valid_check_create("{apiVersion: troupe.io/v1, kind: Upgrade, metadata: {name: u}, spec: "
                       "{files: [{path: /f, sha256: " SUM "}]}}",
                       rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, a_restore_has_one_form)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"missingVolumes\":true}}",
         "spec: Required value: set one of `deleted`, `only`, `folder` and `missingVolumes`"},
        {"{\"spec\":{\"only\":null,\"folder\":{\"source\":\"w1:/srv\"}}}", ""},
        {"{\"spec\":{\"only\":null,\"folder\":{\"source\":\"shop/db\"}}}",
         "spec.folder.volume: Required value"},
        {"{\"spec\":{\"only\":{\"newClaim\":\"b\"}}}", "spec.only.claim: Required value"},
        {"{\"spec\":{\"only\":null,\"deleted\":{\"resource\":\"ns\"}}}",
         "spec.deleted.name: Required value"}};
    valid_check_create("{apiVersion: troupe.io/v1, kind: Restore, metadata: {name: r}, spec: "
                       "{only: {namespace: a}}}",
                       rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, only_cancel_changes)
{
    static const valid_row_t rows[] = {
        {"{\"spec\":{\"cancel\":true}}", ""},
        {"{\"spec\":{\"node\":\"n2\"}}",
         "spec: Forbidden: only `cancel` can change; create another object"}};
    valid_check_update(MOVE "}", rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, a_status_has_what_the_plans_rely_on)
{
    static const valid_row_t rows[] = {
        {"{\"status\":{\"steps\":[{\"name\":\"s\"}]}}", "status.steps[0].state: Required value"},
        {"{\"status\":{\"volumes\":[{\"name\":\"v\",\"state\":\"Running\"}]}}",
         "status.volumes[0].claim: Required value\nstatus.volumes[0].node: Required value"}};
    valid_check_update(MOVE "}", rows, LENGTH_OF(rows), true);
    ASSERT_NO_LEAKS();
}

Test(operation_kinds, an_update_keeps_the_finalizer_until_the_deletion)
{
    CLEANUP(arena_done) arena_t arena = {0};
    ProtobufCMessage *old = valid_object(&arena, MOVE "}");
    for (size_t is_deleted = 0; is_deleted < 2; is_deleted++) {
        ProtobufCMessage *next = valid_object(&arena, MOVE "}");
        if (is_deleted) object_meta(&arena, old)->deletiontimestamp = time_new(&arena, 1000);
        volumemove_kind.prepare_update(&arena, next, old);
        cr_expect_eq(object_meta_read(next)->n_finalizers, !is_deleted);
    }
}
