#include "actors/steps/volume/volume_copier.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "actors/steps/volume/volume_stage.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/base/clock.h"
#include "runtime/base/str_list.h"
#include "runtime/format/rfc3339.h"
#include <glob.h>

enum { FREEZES_MAX = 3 };

void volume_copier_take_moment(volume_copier_t *c) {
    c->moment_wall_ms = clock_wall_ms();
    for (size_t i = 0; i < c->len; i++)
        c->moment_wall_ms = restic_snapshots_next_ms(c->at[i].others, c->moment_wall_ms);
}

typedef VEC(const char *) pod_uids_t;

static void add_pod(const volume_copier_t *c, pod_uids_t *uids, const char *uid) {
    const Steps__Step *request = c->step->request;
    if (!str_list_has(request->unfrozen_pods, request->n_unfrozen_pods, uid) &&
        !str_list_has(uids->at, uids->len, uid))
        vec_push(uids, uid);
}

// Adds the pods that use one of the volumes, and have no commands instead of the freeze.
static void add_pods(const volume_copier_t *c, pod_uids_t *uids) {
    const char *pods = arena_printf(c->arena, "%s/pods/", c->step->node.data);
    const Steps__Step *request = c->step->request;
    glob_t marks = {0};
    for (size_t i = 0; i < c->len; i++)
        (void)glob(arena_printf(c->arena, "%s*/" POD_CLAIMS_FOLDER "/%s", pods, c->at[i].name),
                   i ? GLOB_APPEND : 0, NULL, &marks);
    for (size_t i = 0; i < marks.gl_pathc; i++) {
        const char *rest = marks.gl_pathv[i] + strlen(pods);
        add_pod(c, uids, arena_strndup(c->arena, rest, strcspn(rest, "/")));
    }
    globfree(&marks);
    // Only built-in volumes have marks. The ctimes show the writes of a pod that the request lacks.
    for (size_t i = 0; i < c->len; i++)
        for (size_t k = 0; k < request->volumes[i]->n_pods; k++)
            add_pod(c, uids, request->volumes[i]->pods[k]);
}

bool volume_copier_has_pods_to_freeze(const volume_copier_t *c) {
    pod_uids_t uids = {0};
    add_pods(c, &uids);
    const bool has_pods = uids.len;
    vec_done(&uids);
    return has_pods;
}

err_t volume_copier_freeze(volume_copier_t *c, volume_copier_fn *work, void *arg, why_t *why) {
    int64_t start_ms = clock_monotonic_ms(), limit_ms = c->step->request->access->freeze_ms;
    pod_freeze_t freeze = {.arena = c->arena,
                           .run_dir = c->step->node.run,
                           .parent = c->pods_cgroup,
                           .deadline_ms = start_ms + limit_ms};
    pod_uids_t uids = {0};
    add_pods(c, &uids);
    size_t len = uids.len;
    err_t err = pod_freeze_begin(&freeze, uids.at, len, why);
    volume_copier_take_moment(c);
    bool has_pods = c->has_frozen = freeze.pods.len;
    c->deadline_ms = has_pods ? freeze.deadline_ms : 0;
    if (!err) err = work(c, arg, why);
    add_pods(c, &uids);
    bool has_held = pod_freeze_end(&freeze) || !has_pods, has_new_pod = uids.len > len;
    vec_done(&uids);
    const int64_t frozen_ms = has_pods ? clock_monotonic_ms() - start_ms : 0;
    c->frozen_ms += frozen_ms;
    c->deadline_ms = 0;
    if (frozen_ms >= limit_ms)
        return why_set(why, ERR_TIMEOUT,
                       "the copy took longer than its pods may be frozen. Raise backupFreezeTime, "
                       "or let the annotation troupe.io/before-backup lock or dump their data");
    if (err || (has_held && !has_new_pod)) return err;
    return why_set(why, ERR_CONFLICT, "a pod has started or ended during the copy; try again");
}

// Changes that go on in each pass are from a program that is no pod, or from a pod that is not
// frozen. Its files are taken as they are.
err_t volume_copier_freeze_until_still(volume_copier_t *c, volume_copier_fn *work, void *arg,
                                       why_t *why) {
    err_t err = ERR_OK;
    for (int pass = 0; pass < FREEZES_MAX; pass++) {
        c->has_changed = false;
        err = volume_copier_freeze(c, work, arg, why);
        if (err ? err != ERR_CONFLICT : !c->has_changed || volume_copier_has_unfrozen_pods(c))
            break;
    }
    return err;
}

// Earlier releases take the last tag for the owner.
err_t volume_copier_send(const volume_copier_t *c, copied_volume_t *v, why_t *why) {
    restic_t restic = v->restic;
    char utc[TIME_TEXT_MAX];
    rfc3339_of_ms(c->moment_wall_ms, utc);
    const char *time = arena_printf(c->arena, "--time=%.10s %.8s.%03d", utc, strchr(utc, 'T') + 1,
                                    (int)(c->moment_wall_ms % 1000));
    const char *history =
        v->history_tag ? arena_printf(c->arena, "--tag=%s", v->history_tag) : time;
    const char *tag = *v->owner ? arena_printf(c->arena, "--tag=%s", v->owner) : time;
    const char *state = v->state_tag ? arena_printf(c->arena, "--tag=%s", v->state_tag) : time;
    restic.deadline_ms = c->deadline_ms;
    restic.unmount_file = v->unmount_file;
    return restic_snapshots_add(&restic, VOLUME_HOST,
                                RESTIC_WORDS(VOLUME_STAGE, time, state, history, tag), &v->id, why);
}
