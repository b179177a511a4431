// Layers that are newer than the last sync are removed, with all that is on top of them.
#include "actors/kubelet/cri/layer_plan.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

#define SNAPSHOT(name_, parent_, kind_, at_s)                  \
    {                                                          \
        .name = (name_),                                       \
        .parent = (parent_),                                   \
        .kind = CONTAINERD__SNAPSHOT_INFO__KIND__##kind_,      \
        .created_at = &(Google__Timestamp){.seconds = (at_s)}, \
    }

Test(layer_plan, children_come_before_their_parents)
{
    const Containerd__SnapshotInfo snapshots[] = {
        SNAPSHOT("base", "", COMMITTED, 10),
        SNAPSHOT("app", "base", COMMITTED, 20),
        SNAPSHOT("of-app", "top", ACTIVE, 40),
        SNAPSHOT("top", "app", COMMITTED, 15), // the clock was set back
        SNAPSHOT("of-base", "base", ACTIVE, 40),
    };
    static const struct {
        int64_t synced_ms;
        const char *names;
    } rows[] = {{20001, ""},
                {20000, "of-app top app "},
                {0, "of-app top app of-base base "},
                {INT64_MAX, ""}};
    layer_list_t all = {0};
    for (size_t i = 0; i < LENGTH_OF(snapshots); i++) vec_push(&all, &snapshots[i]);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        layer_list_t damaged = {0};
        CLEANUP(text_done) text_t names = TEXT_HEAP;
        layer_plan_unsynced(&all, rows[i].synced_ms, &damaged);
        for (size_t k = 0; k < damaged.len; k++) text_addf(&names, "%s ", damaged.at[k]->name);
        cr_expect_str_eq(text_str(&names), rows[i].names, "row %zu", i);
        vec_done(&damaged);
    }
    vec_done(&all);
    ASSERT_NO_LEAKS();
}
