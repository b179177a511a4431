// manifest_sync - applies a master's folder of manifests once, and prunes what has left it.
//
// Each object gets the annotation manifests.troupe.io/MASTER. Only an object that has this
// master's annotation, and none of another master, is deleted. The ConfigMap
// kube-system/manifests-MASTER holds the inventory. It is written before the objects, so an
// interrupted run forgets none.
#pragma once
#include "cli/troupe/admin/admin_api.h"

// Adds a line to `report` for each change, and one to `problems` for each file or object that
// fails; those also become events. An error means that the run could not go on at all.
err_t manifest_sync(client_t *client, arena_t *arena, const char *dir, const char *node,
                    text_t *report, text_t *problems, why_t *why) MUST_USE;
