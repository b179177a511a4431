// pod_build - calls the functions of pod_config.h within a budget, so that a pod that costs too
// much fails alone. Pure.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"

typedef enum {
    POD_PART_HOST_STEPS,      // pod_host_steps
    POD_PART_FILE_STEPS,      // pod_file_steps
    POD_PART_CONTAINER_STEPS, // pod_container_steps
    POD_PART_CONTAINER,       // pod_container_config
} pod_part_t;

typedef struct {
    pod_part_t part;
    const pod_scene_t *scene;
    const pod_member_t *member; // for the parts of a container, like the next two
    uint32_t attempt;
    const char *image_ref;
    // The results.
    Node__HostPrepare *steps;
    Cri__ContainerConfig *config;
    const char *volume; // that failed; "": none
} pod_build_t;

// Returns the error of the function, or ERR_TOO_LARGE.
err_t pod_build(pod_build_t *build, arena_t *arena, why_t *why) MUST_USE;
