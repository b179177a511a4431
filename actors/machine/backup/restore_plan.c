#include "actors/machine/backup/restore_plan.h"

restore_plan_t restore_plan(const restore_facts_t *facts) {
    if (facts->is_in_cluster && !facts->has_ca && !facts->made_backup)
        return RESTORE_PLAN_NO_MASTER;
    if (facts->is_foreign)
        return facts->is_snapshot ? RESTORE_PLAN_FOREIGN_SNAPSHOT : RESTORE_PLAN_FOREIGN_BACKUP;
    const bool is_master = facts->has_ca && !facts->is_taking_place;
    if (is_master && facts->has_topology) return RESTORE_PLAN_REPLACE_STORE;
    if (facts->is_snapshot) return RESTORE_PLAN_NO_KEYS;
    // Under another name a master would end its own pods, and leave its volumes without a node.
    return is_master && facts->has_other_name ? RESTORE_PLAN_OTHER_MASTER : RESTORE_PLAN_TAKE_PLACE;
}
