#include "actors/proxy/parts.h"
#include "actors/proxy/ingress/ingress_actor.h"
#include "actors/proxy/policy/policy_actor.h"
#include "runtime/base/log.h"

static const proxy_part_t *const rows[PROXY_PARTS_MAX + 1] = {
    &policy_part,
    &ingress_part,
    NULL,
};

static bool is_needed(proxy_parts_t *parts, actor_t *me, size_t row, uint64_t tag) {
    if (!rows[row]->kind) return true;
    if (!parts->trigger_of[row]) {
        informer_spec_t spec = {.kind = rows[row]->kind, .tag = tag, .shared = true};
        parts->trigger_of[row] = informers_add(&parts->triggers, &spec);
        informer_start(parts->trigger_of[row], me);
    }
    return informer_len(parts->trigger_of[row]) > 0;
}

static void start_part(proxy_parts_t *parts, actor_t *me, const proxy_args_t *args, size_t row) {
    why_t why;
    parts->is_started[row] = true;
    if (parts->trigger_of[row]) informer_stop(parts->trigger_of[row], me);
    if (actor_spawn(me, rows[row]->actor, actor_name(me), args, &why))
        log_warn(actor_address(me), "%s does not start: %s", rows[row]->actor->role, why.text);
}

void proxy_parts_resume(proxy_parts_t *parts, actor_t *me, const proxy_args_t *args) {
    for (size_t i = 0; rows[i] && !parts->has_checked_leftovers; i++)
        if (rows[i]->has_leftovers && rows[i]->has_leftovers(args)) start_part(parts, me, args, i);
    parts->has_checked_leftovers = true;
}

void proxy_parts_settle(proxy_parts_t *parts, actor_t *me, const proxy_args_t *args,
                        const network_settings_t *settings, records_t balancers,
                        uint64_t first_tag) {
    for (size_t i = 0; rows[i]; i++)
        if (!parts->is_started[i] && rows[i]->is_on(settings) &&
            (is_needed(parts, me, i, first_tag + i) ||
             (rows[i]->serves && rows[i]->serves(balancers))))
            start_part(parts, me, args, i);
}
