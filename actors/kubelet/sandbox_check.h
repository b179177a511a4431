// sandbox_check - describes the pod without containers whose sandbox shows that a node can start
// pods, and words its failures. Pure.
//
// The API never has this pod. Its namespace has a dot, so no pod of a user can have that name. Its
// UID is fixed, so each start finds what an earlier one has left.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"

#define SANDBOX_CHECK_NAMESPACE "troupe.io"
#define SANDBOX_CHECK_NAME      "sandbox-test"
#define SANDBOX_CHECK_UID       "00000000-0000-0000-0000-000000000000"

// Returns the scene for the functions of pod_config.h. It borrows `args`.
pod_scene_t sandbox_check_scene(const kubelet_args_t *args, bool uses_host_network, arena_t *arena);
// Returns whether the runtime's error says that the node's pod range has no free address.
bool sandbox_check_lacks_address(const char *error);
// Returns the text of the node's condition: the error without ids of sandboxes, and what to do.
const char *sandbox_check_failure_text(const kubelet_args_t *args, const char *error,
                                       arena_t *arena);
// Returns whether two such texts differ only in numbers, such as ports and process ids.
bool sandbox_check_is_same_failure(const char *a, const char *b);
