#include "actors/shared/previous/previous.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

// 0.4.0 searches for the words of this sentence, so it does not follow the table of problems.
#define DAMAGE_ALARM "The store of %s is damaged: see `troupe status`."

void previous_add_alarms(const problems_t *problems, Store__StatusReply *reply) {
    arena_t *arena = problems->arena;
    for (size_t i = 0; i < problems->len; i++) {
        const problem_t *p = &problems->at[i];
        const bool is_damage = streq(p->id, problem_rows[PROBLEM_STORE_DAMAGED].id);
        REPEATED_ADD(arena, reply, alarms,
                     is_damage ? arena_printf(arena, DAMAGE_ALARM, p->name)
                               : problem_text(arena, p));
    }
}

void previous_complete_master_state(Keys__MasterState *state) { state->keeps_values = true; }

bool previous_runs_on_master(const Core__Node *node) {
    const Core__NodeSystemInfo *info = node->status ? node->status->nodeinfo : nullptr;
    return info && strstr(or_empty(info->kubeletversion), "troupe-0.4.") &&
           object_label(&node->base, "node-role.kubernetes.io/control-plane");
}
