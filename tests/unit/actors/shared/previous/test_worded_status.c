// What 0.4.0 and this release understand of each other's status of an operation.
#include "actors/shared/previous/worded_status.h"
#include "actors/shared/steps/step_key.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/message/msg.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(worded_status, .fini = done);

static const Operations__OperationStatus *read_status(const char *fields) {
    return previous_status_read(&arena,
                                build(&arena, &operations__operation_status__descriptor, fields));
}

// A controller of 0.4.0 may take over an operation, and finds its steps by their titles.
Test(worded_status, each_step_has_the_title_that_it_had_in_that_release)
{
    for (step_id_t id = 0; id < STEP_IDS_LEN; id++) {
        Operations__OperationStep *step = msg_new(&arena, &operations__operation_step__descriptor);
        step_key_set(&arena, step, STEP_KEY(id, "x/y", "7"));
        const step_key_t key = STEP_KEY(id, strstr(step->name, "x/y") ? "x/y" : nullptr,
                                        strchr(step->name, '7') ? "7" : nullptr);
        const char *fields = arena_printf(&arena, "steps[0].name=%s", step->name);
        cr_expect_not_null(step_key_find(read_status(fields), key), "%s", step->name);
    }
}

Test(worded_status, a_step_that_it_has_renamed_loses_its_former_id)
{
    const Operations__OperationStatus *status = read_status(
        "steps[0].id=fetch-volume; steps[0].subject=x/c; steps[0].instance=v; "
        "steps[0].name=ask for the passwords of m2; steps[1].id=run-hook; steps[1].name=reworded");
    cr_expect_not_null(step_key_find(status, STEP_KEY(STEP_ID_RESTORE_REFUSED, "m2")));
    cr_expect_not_null(step_key_find(status, STEP_KEY(STEP_ID_RUN_HOOK)));
}

Test(worded_status, its_waits_and_kept_folders_get_reasons)
{
    static const char *const rows[][2] = {
        {"backup.troupe.io/b", "Operation"},
        {"`troupe rotate` on m2", "Rotation"},
        {"the sync of a replicated volume", "Sync"},
        {"a master", "Master"},
        {"node w1, to release claim c", "Node"},
        {"node w1, which has x/c", "VolumeNode"},
        {"the deleted node of x/c", "VolumeNode"},
        {"the next attempt to unmark claim c: backup.troupe.io/b", "Retry"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *fields = arena_printf(&arena, "waitingFor=%s", rows[i][0]);
        cr_expect_str_eq(read_status(fields)->waitingreason, rows[i][1]);
    }
    cr_expect_null(read_status("waitingReason=Node")->waitingreason);
    cr_expect_str_eq(
        read_status("volumes[0].message=w1 has its folder, which stays")->volumes[0]->reason,
        "FolderKept");
}

Test(worded_status, a_result_reaches_both_releases)
{
    Operations__StepResult *ours = build(&arena, &operations__step_result__descriptor,
                                         "copy.torn=true; copy.snapshots[0]=s; copy.timeMillis=7");
    step_result_complete(ours);
    ours->copy = nullptr; // as an API server of 0.4.0 stores it
    const Operations__StepResult *flat =
        msg_unpack_own(&arena, ours->base.descriptor, msg_pack(&arena, &ours->base));
    cr_expect(flat->torn && flat->timemillis == 7 && flat->n_snapshots == 1 && !flat->present);
    const Operations__CopyResult copy = STEP_RESULT(flat, copy);
    cr_expect(copy.torn && copy.timemillis == 7 && !copy.ownmachine);
    cr_assert_eq(copy.n_snapshots, 1);
    cr_expect_str_eq(copy.snapshots[0], "s");
}
