// pod_env - a container's environment, and the downward API: facts about the pod as text.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"
#include "troupe/api.pb-c.h"

// Ordered as given; a later name replaces the value of an earlier one.
typedef struct {
    arena_t *arena;
    Cri__KeyValue **at;
    Cri__KeyValue **by_name; // a hash table with 2 × cap places
    size_t len, cap;
    size_t spent_bytes; // on values and expansions so far; past a limit all functions fail
} env_t;

err_t pod_env(const pod_scene_t *scene, const Core__Container *c, env_t *env, why_t *why) MUST_USE;
// Returns a packed list with only those parts of the Services that pod_env reads; *returned*.
blob_t *pod_env_reduce_services(const Api__ListReply *all) MUST_USE;
// Returns by how much each container's configuration may exceed its spec, as by expanded variables.
// The runtime keeps it in memory, outside the limits of the pod.
size_t pod_env_share_bytes(const Core__PodSpec *spec);
// Replaces "$(NAME)" by the environment; "$$(NAME)" is "$(NAME)"; an unknown name stays.
// ERR_INVALID: the result is larger than Linux accepts.
err_t env_expand(env_t *env, const char *text, const char **ret_text, why_t *why) MUST_USE;
// metadata.name, metadata.labels['x'], status.podIP, … NULL: not a field that is served.
const char *pod_field(const pod_scene_t *scene, const char *path, arena_t *arena);
// limits.cpu, requests.memory, … of a container, divided and rounded up. NULL: not served.
const char *pod_resource(const pod_scene_t *scene, const Core__ResourceFieldSelector *selector,
                         const Core__Container *own, arena_t *arena);

// Amounts of a container; `fallback` when the spec names none.
int64_t container_amount(const Core__Container *c, bool of_limits, const char *resource,
                         bool in_milli, int64_t fallback);
// Returns the same for any list of resources, which may be NULL.
int64_t resources_amount(const Core__ResourceRequirements *r, bool of_limits, const char *resource,
                         bool in_milli, int64_t fallback);
// Returns the container's limit of cpu or memory, else the pod's, else `fallback`.
int64_t container_limit(const Core__Pod *pod, const Core__Container *c, const char *resource,
                        bool in_milli, int64_t fallback);
