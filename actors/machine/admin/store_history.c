#include "actors/machine/admin/store_history.h"
#include "actors/machine/admin/store_ops.h"

err_t store_history_read(arena_t *arena, const topology_vars_t *vars, store_history_t *ret,
                         why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    const Store__StatusRequest ask = {.base.descriptor = &store__status_request__descriptor};
    const Store__RangeRequest range = {.base.descriptor = &store__range_request__descriptor,
                                       .key = {.len = strlen(ERAS_KEY),
                                               .data = (uint8_t *)ERAS_KEY}};
    void *status, *reply;
    err_t err = store_connect(&(store_ops_t){.vars = *vars}, &client, why);
    if (!err)
        err = store_ask(client, arena, "store", &ask.base, &store__status_reply__descriptor,
                        &status, why);
    if (!err)
        err = store_ask(client, arena, "store", &range.base, &store__range_reply__descriptor,
                        &reply, why);
    if (err) return err;
    const Store__RangeReply *found = reply;
    ret->cluster_id = ((const Store__StatusReply *)status)->cluster_id;
    (void)era_list_parse(arena, found->n_kvs ? found->kvs[0] : NULL, ret->cluster_id, &ret->eras);
    ret->mark = (era_mark_t){.era = ret->eras.len ? ret->eras.ids[ret->eras.len - 1] : 0,
                             .revision = found->revision,
                             .is_own = true,
                             .is_current = true};
    return ERR_OK;
}
