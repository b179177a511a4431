// pod_facts - the sandboxes, containers, addresses and mounts that a node must have for its pods.
// Pure. pod_reading.h finds the real ones.
#pragma once
#include "actors/machine/compare/node_wanted.h"

// The items of a mount in a container.
#define MOUNT_WRITABLE  "a writable mount"
#define MOUNT_READ_ONLY "a read-only mount"
#define MOUNT_DELETED   "a mount of a deleted folder"
#define MOUNT_REPLACED  "a mount of another folder than the volume has now"

// Keys and items that both sides use. `pod` is "NAMESPACE/NAME"; `container` NULL: the pod itself.
const char *pod_facts_key(arena_t *arena, const char *pod, const char *container);
const char *pod_facts_mount_key(arena_t *arena, const char *container_key, const char *path);
const char *pod_facts_device_key(arena_t *arena, const char *pod_key);
const char *pod_facts_folder_key(arena_t *arena, const char *uid);
const char *pod_facts_sandbox(arena_t *arena, const char *uid);
const char *pod_facts_running(arena_t *arena, const char *container_id);

void pod_facts_want(const node_wanted_t *w);
