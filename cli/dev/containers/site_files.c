#include "cli/dev/containers/site_files.h"
#include "actors/kubelet/kubelet.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include <unistd.h>

// The computer's disk may be almost full for other reasons. That is no reason to evict pods.
#define KUBELET_LINES                                                                         \
    "kind: Kubelet\nevictionHard: [\"nodefs.available<100Mi\", \"nodefs.inodesFree<1000\"]\n" \
    "imageGCHighThresholdPercent: 100\nshutdownGracePeriod: 40s\n"                            \
    "standInImages: true\nnodeLabels: [" DEV_MACHINE_LABEL "=true]\n"

// Each runtime has its own way to do without cgroups.
#define CRUN_LINES  "ociRuntime: crun\nruntimeHandlers: [crun=" SITE_CONFIG "/crun]\n"
#define CRUN_SCRIPT "#!/bin/sh\nexec crun --cgroup-manager=disabled \"$@\"\n"
#define RUNC_TOML   "[plugins.\"io.containerd.grpc.v1.cri\"]\ndisable_cgroup = true\n"

err_t site_files_write(const site_files_t *files, size_t index, why_t *why) {
    static const char *const folders[] = {"log", "run", "lib/troupe", "lib/troupe-config"};
    const bool wraps_crun = !files->has_cgroup && files->has_crun;
    const char *const texts[][2] = {
        {"kubelet.yaml", wraps_crun ? KUBELET_LINES CRUN_LINES : KUBELET_LINES},
        {"backup.yaml", "kind: Backup\ninterval: 0s\n"},
        {"crun", wraps_crun ? CRUN_SCRIPT : NULL},
        {CONTAINERD_EXTRA_FILE, files->has_cgroup || files->has_crun ? NULL : RUNC_TOML},
        {"registries.yaml", files->registries}};
    CLEANUP(arena_done) arena_t arena = {0};
    const char *config = site_machine_path(&arena, files->folder, index, "lib/troupe-config");
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(folders); i++)
        err = fs_make_dirs(site_machine_path(&arena, files->folder, index, folders[i]), 0755, why);
    for (size_t i = 0; !err && i < LENGTH_OF(texts); i++) {
        const char *path = arena_printf(&arena, "%s/%s", config, texts[i][0]), *text = texts[i][1];
        if (text)
            err = fs_replace_unsynced(path, text, strlen(text),
                                      has_prefix(text, "#!") ? 0700 : 0600, why);
        else
            (void)unlink(path); // an earlier start may have needed it
    }
    return err;
}
