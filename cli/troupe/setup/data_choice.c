#include "cli/troupe/setup/data_choice.h"
#include "cli/troupe/setup/data_remove.h"
#include "cli/troupe/topology/data_record.h"

err_t data_choice_check(const topology_vars_t *vars, bool is_in_use, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (data_record_exists(vars)) return ERR_OK;
    bool is_default = streq(vars->data, vars_data(&arena, &(topology_vars_t){0}));
    const char *record, *other = data_record_find_other(&arena, vars, &record);
    if (!other || !(is_default || is_in_use)) return data_check_unshared(vars->data, why);
    return why_set(why, ERR_CONFLICT,
                   "this machine has its data in %s, not in %s. Type the command with `--data %s`. "
                   "To go on without those data: rm %s",
                   other, vars->data, other, record);
}
