// admin_pods - lists the pods that the workloads of the cluster would make.
#pragma once
#include "actors/machine/admin/admin_api.h"

// Appends a pod for each workload (workload_pods.h) to `pods`, in the arena.
[[nodiscard]] err_t admin_pods_add_workloads(client_t *client, arena_t *arena, admin_list_t *pods,
                                             why_t *why);
