#include "actors/proxy/service_shares.h"
#include "actors/proxy/service_costs.h"
#include "runtime/api/suspect.h"
#include "runtime/client/records.h"

void service_shares_start(service_shares_t *self, const char *node, uint64_t first_tag) {
    *self = (service_shares_t){.is_dirty = true};
    share_events_init(&self->events, node, &service_kind, "does not serve this Service", first_tag);
}

void service_shares_stop(service_shares_t *self) {
    share_events_done(&self->events);
    map_done(&self->left_out);
}

static void report_differences(const map_t *keys, const map_t *others,
                               const service_shares_input_t *input) {
    const char *key;
    for (size_t at = 0; map_next(keys, &at, &key, NULL);)
        if (!map_get(others, key)) input->changed(input->arg, key);
}

void service_shares_settle(service_shares_t *self, actor_t *me,
                           const service_shares_input_t *input) {
    if (!self->is_dirty && self->uses_nftables == input->uses_nftables) return;
    self->is_dirty = false;
    self->uses_nftables = input->uses_nftables;
    CLEANUP(arena_done) arena_t scratch = {0};
    records_t all = informer_all(input->services);
    map_t left_out = {0};
    share_item_t *items = mem_new((all.len + 1) * sizeof *items);
    for (size_t i = 0; i < all.len; i++) {
        SUSPECT_MARK(suspect_of("proxy", &service_kind, all.at[i]->object));
        items[i] = (share_item_t){.namespace_name = all.at[i]->namespace_};
        if (suspect_leave_out(suspect_mark.suspect)) {
            map_put(&left_out, all.at[i]->key, self);
            continue;
        }
        records_t slices = informer_by(input->slices, 0, all.at[i]->key);
        items[i] =
            service_costs_of(&scratch, RECORD_AS(Core__Service, all.at[i]),
                             records_objects(&scratch, slices), slices.len, input->uses_nftables);
        arena_clear(&scratch);
    }
    shares_divide(items, all.len, service_limits, SERVICE_COSTS);
    VEC(share_loss_t) losses = {0};
    for (size_t i = 0; i < all.len; i++) {
        if (!items[i].exceeded) continue;
        map_put(&left_out, all.at[i]->key, self);
        vec_push(&losses,
                 ((share_loss_t){.object = all.at[i]->object, .limit = items[i].exceeded}));
    }
    share_events_report(&self->events, me, losses.at, losses.len);
    report_differences(&left_out, &self->left_out, input);
    report_differences(&self->left_out, &left_out, input);
    map_done(&self->left_out);
    self->left_out = left_out;
    vec_done(&losses);
    free(items);
}

records_t service_shares_served(const service_shares_t *self, arena_t *arena, records_t services) {
    if (!map_len(&self->left_out)) return services;
    const record_t **served = ARENA_ARRAY(arena, const record_t *, services.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < services.len; i++)
        if (!map_get(&self->left_out, services.at[i]->key)) served[len++] = services.at[i];
    return (records_t){.at = served, .len = len};
}

uint64_t service_shares_weigh(informer_t *services, informer_t *slices) {
    CLEANUP(arena_done) arena_t scratch = {0};
    records_t all = informer_all(services);
    uint64_t weight = 0;
    for (size_t i = 0; i < all.len; i++) {
        SUSPECT_MARK(suspect_of("proxy", &service_kind, all.at[i]->object));
        if (suspect_leave_out(suspect_mark.suspect)) continue;
        records_t own = informer_by(slices, 0, all.at[i]->key);
        weight += service_costs_weigh(&scratch, RECORD_AS(Core__Service, all.at[i]),
                                      records_objects(&scratch, own), own.len);
        arena_clear(&scratch);
    }
    return weight;
}
