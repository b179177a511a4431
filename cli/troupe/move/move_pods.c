// move_pods - stops the pods of claims that move.
#include "cli/troupe/move/move_state.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/client/api_client.h"
#include "runtime/format/number.h"
#include "runtime/retry/wait.h"

enum {
    POLL_MS = 100,
    STOP_MARGIN_MS = 60 * 1000, // beyond the grace period of a pod
    SCHEDULER_MS = 1000,        // its cache may still show the old node
    STRAYS_MS = 20 * 1000,
    PLACED_MS = 10 * 1000,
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

static err_t try_successor(const volume_mover_t *m, const Core__Pod *pod, why_t *why) {
    Core__Pod *copy = msg_dup(m->arena, &pod->base);
    Meta__ObjectMeta *meta = copy->metadata;
    meta->generatename = "moved-";
    meta->name = meta->uid = meta->resourceversion = copy->spec->nodename = NULL;
    meta->n_managedfields = copy->spec->n_ephemeralcontainers = 0;
    const bytes_t packed = msg_pack(m->arena, &copy->base);
    Api__Resource resource = api_resource(&pod_kind, m->ns, "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    request.dry_run = true;
    return admin_ask(m->client, m->arena, &request.base, &api__reply__descriptor, &reply, why);
}

// A quota still counts the present pod. Other errors may come from what a webhook has added to it.
err_t move_pods_check_admission(const volume_mover_t *m, why_t *why) {
    for (size_t i = 0; i < m->plan.pods.len; i++) {
        const Core__Pod *pod = m->plan.pods.at[i];
        if (!pod->metadata->deletiontimestamp && try_successor(m, pod, why) == ERR_FORBIDDEN &&
            !strstr(why->text, "exceeded quota"))
            return why_wrap(why, ERR_CONFLICT,
                            "pod %s could not be created again. Change that, or stop it first",
                            pod->metadata->name);
    }
    return ERR_OK;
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

// Returns a pod of the claims that has not started, or NULL. `ret_count` is the number of all their
// pods.
static const Core__Pod *find_unplaced(const volume_mover_t *m, size_t *ret_count) {
    admin_list_t all;
    const Core__Pod *unplaced = NULL;
    *ret_count = SIZE_MAX;
    if (admin_list(m->client, m->arena, &pod_kind, m->ns, "", &all, &(why_t){0})) return NULL;
    *ret_count = 0;
    for (size_t i = 0; i < all.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)all.at[i];
        if (!move_plan_has_pod(&m->plan, m->arena, pod)) continue;
        ++*ret_count;
        if (!pod->status || !streq(or_empty(pod->status->phase), "Running")) unplaced = pod;
    }
    return unplaced;
}

void move_pods_report_unplaced(const volume_mover_t *m) {
    int64_t end_ms = clock_monotonic_ms() + PLACED_MS;
    const Core__Pod *pod;
    size_t count;
    while (((pod = find_unplaced(m, &count)) || count < m->plan.pods.len) &&
           wait_until(end_ms, SCHEDULER_MS))
        continue;
    if (count < m->plan.pods.len)
        printf("%zu of %zu pods are NOT created again yet; `troupectl get events -n %s` may say "
               "why.\n",
               m->plan.pods.len - count, m->plan.pods.len, m->ns);
    if (pod)
        printf("Pod %1$s %6$s on %2$s; `troupectl describe pod -n %3$s %1$s` says why. To go "
               "back: sudo troupe volume move %3$s/%4$s %5$s\n",
               pod->metadata->name, m->to, m->ns, m->at->item.claim, m->at->item.node,
               is_empty(pod->spec->nodename) ? "CANNOT START" : "has NOT STARTED yet");
}
