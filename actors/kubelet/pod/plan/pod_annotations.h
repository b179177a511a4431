// pod_annotations - chooses the annotations of a pod that its sandbox gets. Pure.
//
// CNI plugins and shims read them. The runtime's list of sandboxes has them too, and must fit into
// one message, so their size is limited.
#pragma once
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// The bytes are those of keys and values. The two bandwidth annotations always fit.
enum { POD_ANNOTATIONS_MAX = 50, POD_ANNOTATIONS_MAX_BYTES = 8 << 10 };

// Adds them to `config`. One that does not fit any more is left out.
void pod_annotations_add(const Core__Pod *pod, Cri__PodSandboxConfig *config, arena_t *arena);
// Adds one of Troupe's own. The texts are borrowed.
void pod_annotations_put(Cri__PodSandboxConfig *config, const char *key, const char *value,
                         arena_t *arena);
// Returns the key of a bandwidth limit that is left out for its value, or NULL. With such a value
// containerd could neither start the sandbox nor remove it.
const char *pod_annotations_bad_bandwidth(const Core__Pod *pod);
