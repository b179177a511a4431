// Which machine may restore which file.
#include "actors/machine/backup/restore_plan.h"
#include "runtime/base/check.h"
#include "support/leaks.h"

#define MASTER .has_ca = true, .is_in_cluster = true

Test(restore_plan, each_sort_of_machine_gets_its_way_or_its_refusal)
{
    static const struct {
        const char *what;
        restore_facts_t facts;
        restore_plan_t plan;
    } rows[] = {
        {"an empty machine", {.has_other_name = true}, RESTORE_PLAN_TAKE_PLACE},
        {"an empty machine, a snapshot", {.is_snapshot = true}, RESTORE_PLAN_NO_KEYS},
        {"an interrupted attempt there",
         {MASTER, .has_topology = true, .has_other_name = true, .is_taking_place = true},
         RESTORE_PLAN_TAKE_PLACE},
        {"a worker", {.is_in_cluster = true, .has_topology = true}, RESTORE_PLAN_NO_MASTER},
        {"any master",
         {MASTER, .has_topology = true, .has_other_name = true},
         RESTORE_PLAN_REPLACE_STORE},
        {"a master, a snapshot",
         {MASTER, .has_topology = true, .is_snapshot = true},
         RESTORE_PLAN_REPLACE_STORE},
        {"its master without data",
         {.is_in_cluster = true, .has_topology = true, .made_backup = true},
         RESTORE_PLAN_TAKE_PLACE},
        {"its master without configuration",
         {MASTER, .made_backup = true},
         RESTORE_PLAN_TAKE_PLACE},
        {"another master without configuration",
         {MASTER, .has_other_name = true},
         RESTORE_PLAN_OTHER_MASTER},
        {"another cluster",
         {MASTER, .has_topology = true, .is_foreign = true},
         RESTORE_PLAN_FOREIGN_BACKUP},
        {"another cluster, a snapshot",
         {MASTER, .has_topology = true, .is_foreign = true, .is_snapshot = true},
         RESTORE_PLAN_FOREIGN_SNAPSHOT},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(restore_plan(&rows[i].facts), rows[i].plan, "%s", rows[i].what);
    ASSERT_NO_LEAKS();
}
