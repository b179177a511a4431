#include "actors/steps/volume/volume_changed.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"

enum { PATIENCE_MS = 30 * 1000, POLL_MS = 100 };

void volume_changed_notify(const step_node_t *node) {
    CLEANUP(free_charp) char *path = str_printf("%s/" VOLUMES_FOLDER "/changed", node->run);
    (void)!fs_write(path, "", 0, NULL);
}

// The kubelet deletes the mark after the store has outdated the other copy.
err_t volume_changed_await(const step_node_t *node, const volume_restored_t *done, why_t *why) {
    if (!*done->replica) return ERR_OK;
    CLEANUP(free_charp)
    char *mark = str_printf("%s/" VOLUMES_FOLDER "/%s/" VOLUME_RESTORED, node->data, done->replica);
    volume_changed_notify(node);
    const int64_t end_ms = clock_monotonic_ms() + PATIENCE_MS;
    while (!fs_is_missing(mark))
        if (!wait_until(end_ms, POLL_MS))
            return why_set(
                why, ERR_TIMEOUT,
                "the data are in place, but a failover would still bring the former ones "
                "back. Troupe must run on this node, and reach the masters. Start no "
                "pod on the claim until %s is gone",
                mark);
    return ERR_OK;
}
