#include "actors/controllers/workloads/set_pods.h"
#include "actors/controllers/workloads/history_plan.h"

static void add(records_t pods, const char *ns, set_pods_t *all) {
    for (size_t i = 0; i < pods.len; i++)
        if (streq(pods.at[i]->namespace_, ns))
            all->at[all->len++] = RECORD_AS(Core__Pod, pods.at[i]);
}

set_pods_t set_pods(controller_t *c, size_t pods, const record_t *set) {
    records_t own = controller_by(c, pods, index_by_controller_uid, set->uid),
              orphans = controller_by(c, pods, index_by_controller_uid, "");
    set_pods_t all = {
        .at = ARENA_ARRAY(controller_arena(c), const Core__Pod *, own.len + orphans.len + 1)};
    add(own, set->namespace_, &all);
    all.own_len = all.len;
    add(orphans, set->namespace_, &all);
    return all;
}

const char **set_pods_revisions(controller_t *c, const set_pods_t *pods) {
    const char **names = ARENA_ARRAY(controller_arena(c), const char *, pods->own_len + 1);
    for (size_t i = 0; i < pods->own_len; i++)
        names[i] = or_empty(object_label(&pods->at[i]->base, HISTORY_POD_LABEL));
    return names;
}

void set_finish(controller_t *c, size_t sets, const record_t *set, const set_rest_t *rest) {
    if (rest->status) controller_write_status(c, sets, set->object, rest->status);
    if (rest->cut) controller_touch(c, set->key);
    if (rest->again_in_ms < INT64_MAX) controller_touch_after(c, set->key, rest->again_in_ms);
}
