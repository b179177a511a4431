#include "actors/kubelet/pod/plan/pod_build.h"
#include "runtime/base/budget.h"

// Files of 32 MiB must fit.
enum { POD_BUILD_MAX_BYTES = 48 << 20, POD_BUILD_STEPS_MAX = 25 * 1000 * 1000 };

typedef struct {
    pod_build_t *build;
    arena_t *arena;
    why_t *why;
    err_t err;
} pod_building_t;

static void build_part(void *arg) {
    pod_building_t *w = arg;
    pod_build_t *b = w->build;
    switch (b->part) {
    case POD_PART_HOST_STEPS:
        w->err = pod_host_steps(b->scene, w->arena, &b->steps, &b->volume, w->why);
        break;
    case POD_PART_FILE_STEPS: b->steps = pod_file_steps(b->scene, w->arena); break;
    case POD_PART_CONTAINER_STEPS:
        b->steps = pod_container_steps(b->scene, b->member, b->attempt, w->arena);
        break;
    case POD_PART_CONTAINER:
        w->err = pod_container_config(b->scene, b->member, b->attempt, b->image_ref, w->arena,
                                      &b->config, w->why);
        break;
    }
}

err_t pod_build(pod_build_t *build, arena_t *arena, why_t *why) {
    pod_building_t building = {build, arena, why, ERR_OK};
    why_t cause;
    build->volume = "";
    const budget_t limits = {POD_BUILD_MAX_BYTES, POD_BUILD_STEPS_MAX};
    if (budget_run(limits, build_part, &building, &cause))
        return why_set(why, ERR_TOO_LARGE, "the pod %s", cause.text);
    return building.err;
}
