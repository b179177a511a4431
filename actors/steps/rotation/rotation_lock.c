// rotation_lock - keeps a rotation and an Upgrade apart, by the rule of operation_plan.h.
#include "actors/shared/operations/command_lease.h"
#include "actors/shared/operations/operation_plan.h"
#include "actors/steps/rotation/rotation.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/format/rfc3339.h"
#include <unistd.h>

enum { RENEW_MS = 10 * 1000, POLL_MS = 500 };

static const char *lease_name(const rotation_t *r, arena_t *arena) {
    return arena_printf(arena, ROTATION_LEASE_PREFIX "%.200s-%d", r->ops.vars.node, (int)getpid());
}

// A stolen key must be replaced even if the store refuses this write.
void rotation_lock_renew(rotation_t *r) {
    CLEANUP(arena_done) arena_t arena = {0};
    char now[TIME_TEXT_MAX];
    if (r->locked_ms && clock_monotonic_ms() < r->locked_ms + RENEW_MS) return;
    const char *lease =
        arena_printf(&arena,
                     "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: '%s', "
                     "namespace: " COMMAND_LEASE_NAMESPACE "}, spec: {holderIdentity: '%s', "
                     "renewTime: '%.19s.000000Z'}}",
                     lease_name(r, &arena), r->ops.vars.node, rfc3339_of_ms(clock_wall_ms(), now));
    (void)!admin_apply(r->client, &arena, lease, NULL);
    r->locked_ms = clock_monotonic_ms();
}

static err_t find_holder(rotation_t *r, arena_t *arena, const char **ret_name, why_t *why) {
    admin_list_t all = {0};
    const err_t err = admin_list(r->client, arena, &upgrade_kind, NULL, "", &all, why);
    for (size_t i = 0; !err && i < all.len; i++)
        if (operation_holds_machines((const operation_t *)all.at[i]))
            *ret_name = operation_name(arena, (const operation_t *)all.at[i]);
    return err;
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

// It also deletes the Leases that killed commands have left.
void rotation_lock_release(rotation_t *r) {
    CLEANUP(arena_done) arena_t arena = {0};
    admin_list_t all = {0};
    if (!r->locked_ms ||
        admin_list(r->client, &arena, &lease_kind, COMMAND_LEASE_NAMESPACE, "", &all, NULL))
        return;
    for (size_t i = 0; i < all.len; i++) {
        const char *name = object_meta_read(all.at[i])->name;
        if (streq(name, lease_name(r, &arena)) ||
            (command_lease_is_of_rotation(all.at[i]) &&
             !command_lease_rotating(all.at[i], clock_wall_ms())))
            (void)!admin_delete(r->client, &arena, &lease_kind, COMMAND_LEASE_NAMESPACE, name,
                                NULL);
    }
}
