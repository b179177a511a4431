#include "actors/controllers/scaling/resourcequota_plan.h"

static void count(const quota_view_t *v, const quota_objects_t *of, quantities_t *used) {
    for (size_t i = 0; i < of->objects.len; i++) {
        const ProtobufCMessage *obj = of->objects.at[i]->object;
        if (!usage_in_scopes(v->quota->spec, obj)) continue;
        quantities_t usage = usage_of(used->arena, of->kind, obj, v->now_wall_ms);
        device_usage_add(&usage, obj, v->find, v->find_arg);
        for (size_t k = 0; k < usage.len; k++)
            if (quantities_find(used, usage.at[k].name))
                quantities_add(used, usage.at[k].name, usage.at[k].q, usage.at[k].like);
    }
}

static bool same_amounts(const quantities_t *a, const quantities_t *b) {
    if (a->len != b->len) return false;
    for (size_t i = 0; i < a->len; i++)
        if (!streq(a->at[i].name, b->at[i].name) || quantity_cmp(a->at[i].q, b->at[i].q) != 0)
            return false;
    return true;
}

Core__ResourceQuotaStatus *resourcequota_plan(const quota_view_t *view, arena_t *arena) {
    const Core__ResourceQuotaSpec *spec = view->quota->spec;
    const Core__ResourceQuotaStatus *was = view->quota->status;
    quantities_t hard = quantities_read(arena, spec->hard, spec->n_hard), used = {.arena = arena};
    for (size_t i = 0; i < hard.len; i++) quantities_add_count(&used, hard.at[i].name, 0);
    for (size_t i = 0; i < view->kinds_len; i++) count(view, &view->kinds[i], &used);
    if (was) {
        quantities_t hard_was = quantities_read(arena, was->hard, was->n_hard);
        quantities_t used_was = quantities_read(arena, was->used, was->n_used);
        if (same_amounts(&hard, &hard_was) && same_amounts(&used, &used_was)) return NULL;
    }
    Core__ResourceQuotaStatus *status =
        MSG_NEW(arena, Core__ResourceQuotaStatus, core__resource_quota_status__descriptor);
    status->hard = quantities_write(&hard, &core__resource_quota_status__hard_entry__descriptor);
    status->n_hard = hard.len;
    status->used = quantities_write(&used, &core__resource_quota_status__used_entry__descriptor);
    status->n_used = used.len;
    return status;
}
