// The validation of Backup and VolumeMove.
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

Test(operation_kinds, a_scheduled_backup_names_its_master)
{
    static const valid_row_t rows[] = {
        {NULL, ""}, {"{\"spec\":{\"scheduled\":true}}", "spec.node: Required value"}};
    valid_check_create("{apiVersion: troupe.io/v1, kind: Backup, metadata: {name: b}}", rows,
                       LENGTH_OF(rows));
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
