// move_pods - stops the pods of claims that move.
#include "cli/troupe/move/move_state.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/clock.h"
#include "runtime/client/api_client.h"
#include "runtime/format/number.h"
#include "runtime/retry/wait.h"

enum {
    POLL_MS = 100,
    STOP_MARGIN_MS = 60 * 1000, // beyond the grace period of a pod
    SCHEDULER_MS = 1000,        // its cache may still show the old node
    STRAYS_MS = 20 * 1000,
    PLACED_MS = 5 * 1000,
};

static err_t delete_pod(const volume_mover_t *m, const Core__Pod *pod, why_t *why) {
    Api__Resource resource = api_resource(&pod_kind, m->ns, pod->metadata->name, "");
    Api__Delete request = API__DELETE__INIT;
    void *reply;
    request.resource = &resource;
    request.uid = pod->metadata->uid;
    err_t err = admin_ask(m->client, m->arena, &request.base, &api__reply__descriptor, &reply, why);
    return err == ERR_NOT_FOUND || err == ERR_CONFLICT ? ERR_OK : err;
}

// Returns the pods of the claims that another node than the new one has.
static err_t list_strays(const volume_mover_t *m, arena_t *arena, admin_list_t *ret, why_t *why) {
    admin_list_t all = {0};
    err_t err = admin_list(m->client, arena, &pod_kind, m->ns, "", &all, why);
    *ret = (admin_list_t){.at = all.at};
    for (size_t i = 0; !err && i < all.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)all.at[i];
        if (!is_empty(pod->spec->nodename) && !streq(pod->spec->nodename, m->to) &&
            move_plan_has_pod(&m->plan, arena, pod))
            ret->at[ret->len++] = all.at[i];
    }
    return err;
}

static err_t await_end(const volume_mover_t *m, const Core__Pod *pod, why_t *why) {
    int64_t end_ms = clock_monotonic_ms() + STOP_MARGIN_MS +
                     number_duration_ms(pod->spec->terminationgraceperiodseconds);
    do {
        CLEANUP(arena_done) arena_t arena = {0};
        void *now;
        err_t err = admin_get(m->client, &arena, &pod_kind, m->ns, pod->metadata->name, &now, why);
        if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
        if (!streq(object_meta_read(now)->uid, pod->metadata->uid) || pod_has_ended(now))
            return ERR_OK;
    } while (!*m->is_interrupted && wait_until(end_ms, POLL_MS));
    return *m->is_interrupted
               ? why_set(why, ERR_CANCELLED, "interrupted")
               : why_set(why, ERR_TIMEOUT, "pod %s does not end", pod->metadata->name);
}

err_t move_pods_stop(const volume_mover_t *m, why_t *why) {
    admin_list_t pods;
    err_t err = list_strays(m, m->arena, &pods, why);
    for (size_t i = 0; !err && i < pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods.at[i];
        const char *problem = move_plan_pod_problem(&m->plan, pod);
        if (problem) err = why_set(why, ERR_CONFLICT, "pod %s %s", pod->metadata->name, problem);
    }
    for (size_t i = 0; !err && i < pods.len; i++)
        err = delete_pod(m, (const Core__Pod *)pods.at[i], why);
    for (size_t i = 0; !err && i < pods.len; i++)
        err = await_end(m, (const Core__Pod *)pods.at[i], why);
    return err;
}

err_t move_pods_delete_strays(const volume_mover_t *m, why_t *why) {
    int64_t end_ms = clock_monotonic_ms() + STRAYS_MS,
            quiet_ms = clock_monotonic_ms() + SCHEDULER_MS;
    err_t err = ERR_OK;
    do {
        CLEANUP(arena_done) arena_t arena = {0};
        admin_list_t pods;
        err = list_strays(m, &arena, &pods, why);
        for (size_t i = 0; !err && i < pods.len; i++) {
            if (object_meta_read(pods.at[i])->deletiontimestamp || !object_controller(pods.at[i]))
                continue;
            err = delete_pod(m, (const Core__Pod *)pods.at[i], why);
            quiet_ms = clock_monotonic_ms() + SCHEDULER_MS;
        }
    } while (!err && wait_until(quiet_ms < end_ms ? quiet_ms : end_ms, POLL_MS));
    if (quiet_ms > end_ms)
        puts("Pods keep coming to the old node. Remove nodeName from their template.");
    return err;
}

// Returns a pod of the claims that has no node, or NULL.
static const Core__Pod *find_unplaced(const volume_mover_t *m) {
    admin_list_t all;
    if (admin_list(m->client, m->arena, &pod_kind, m->ns, "spec.nodeName=", &all, &(why_t){0}))
        return NULL;
    for (size_t i = 0; i < all.len; i++)
        if (move_plan_has_pod(&m->plan, m->arena, (const Core__Pod *)all.at[i]))
            return (const Core__Pod *)all.at[i];
    return NULL;
}

void move_pods_report_unplaced(const volume_mover_t *m) {
    int64_t end_ms = clock_monotonic_ms() + PLACED_MS;
    const Core__Pod *pod;
    while ((pod = find_unplaced(m)) && wait_until(end_ms, SCHEDULER_MS)) continue;
    if (pod)
        printf(
            "Pod %1$s CANNOT START on %2$s; `troupectl describe pod -n %3$s %1$s` says why. To go "
            "back: sudo troupe volume move %3$s/%4$s %5$s\n",
            pod->metadata->name, m->to, m->ns, m->at->item.claim, m->at->from);
}
