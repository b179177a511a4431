// rotation_lock - keeps a rotation and an Upgrade apart, by the rule of operation_plan.h.
#include "actors/controllers/operations/operation_plan.h"
#include "cli/troupe/rotate/rotation.h"
#include "runtime/base/clock.h"
#include "runtime/client/command_lease.h"
#include "runtime/retry/wait.h"

enum { RENEW_MS = 10 * 1000, POLL_MS = 500 };

// A stolen key must be replaced even if the store refuses this write.
void rotation_lock_renew(rotation_t *r) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (r->locked_ms && clock_monotonic_ms() < r->locked_ms + RENEW_MS) return;
    const char *lease = arena_printf(
        &arena,
        "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: " ROTATION_LEASE_NAME
        ", namespace: " COMMAND_LEASE_NAMESPACE ", annotations: {troupe.io/renewed: '%lld'}}, "
        "spec: {holderIdentity: '%s'}}",
        (long long)clock_wall_ms(), r->ops.vars.node);
    (void)!admin_apply(r->client, &arena, lease, NULL);
    r->locked_ms = clock_monotonic_ms();
}

// An API server of release 0.3 lacks the kind.
static err_t find_holder(rotation_t *r, arena_t *arena, const char **ret_name, why_t *why) {
    admin_list_t all = {0};
    const err_t err = admin_list(r->client, arena, &upgrade_kind, NULL, "", &all, why);
    for (size_t i = 0; !err && i < all.len; i++)
        if (operation_holds_machines((const operation_t *)all.at[i]))
            *ret_name = operation_name(arena, (const operation_t *)all.at[i]);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

// The Lease comes first, so that no Upgrade begins after the list.
err_t rotation_lock_take(rotation_t *r, why_t *why) {
    rotation_lock_renew(r);
    for (bool has_printed = false;;) {
        CLEANUP(arena_done) arena_t arena = {0};
        const char *holder = NULL;
        const err_t unread = find_holder(r, &arena, &holder, why);
        if (!unread && !holder) return ERR_OK;
        const err_t err = rotation_judge(r, unread, why);
        if (err) return err;
        if (holder && !has_printed) printf("Waiting for %s.\n", holder);
        (void)fflush(stdout);
        has_printed |= holder != NULL;
        wait_for(POLL_MS);
    }
}

void rotation_lock_release(rotation_t *r) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (r->locked_ms)
        (void)!admin_delete(r->client, &arena, &lease_kind, COMMAND_LEASE_NAMESPACE,
                            ROTATION_LEASE_NAME, NULL);
}
