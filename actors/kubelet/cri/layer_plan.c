#include "actors/kubelet/cri/layer_plan.h"
#include "runtime/base/map.h"

// containerd gives a layer its time of creation when it is complete.
static bool is_unsynced(const Containerd__SnapshotInfo *snapshot, int64_t synced_ms) {
    const Google__Timestamp *at = snapshot->created_at;
    return snapshot->kind == CONTAINERD__SNAPSHOT_INFO__KIND__COMMITTED && at &&
           at->seconds * 1000 + at->nanos / 1000000 >= synced_ms;
}

// Returns 1 for the lowest unsynced layer, 2 for its children, and so on. 0: it has none below it.
static size_t height_of(const Containerd__SnapshotInfo *snapshot, const map_t *by_name,
                        int64_t synced_ms) {
    size_t height = 0;
    for (size_t steps = 1; snapshot && steps <= map_len(by_name); steps++) {
        if (is_unsynced(snapshot, synced_ms)) height = steps;
        snapshot = map_get(by_name, snapshot->parent);
    }
    return height;
}

void layer_plan_unsynced(const layer_list_t *all, int64_t synced_ms, layer_list_t *out) {
    CLEANUP(map_done) map_t by_name = {.borrows_keys = true};
    CLEANUP(arena_done) arena_t arena = {0};
    size_t *heights = ARENA_ARRAY(&arena, size_t, all->len + 1), highest = 0;
    for (size_t i = 0; i < all->len; i++) map_put(&by_name, all->at[i]->name, (void *)all->at[i]);
    for (size_t i = 0; i < all->len; i++) {
        heights[i] = height_of(all->at[i], &by_name, synced_ms);
        if (heights[i] > highest) highest = heights[i];
    }
    for (size_t height = highest; height > 0; height--)
        for (size_t i = 0; i < all->len; i++)
            if (heights[i] == height) vec_push(out, all->at[i]);
}
