#include "actors/kubelet/host/image_volume.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <dirent.h>
#include <errno.h>
#include <unistd.h>

typedef struct {
    const char *socket, *image_id, *folder;
} image_mount_t;

// Runs `ctr COMMAND VERB FIRST [SECOND]`. ERR_NOT_FOUND: the object does not exist.
static err_t ctr(const char *socket, const char *command, const char *verb, const char *first,
                 const char *second, why_t *why) {
    text_t errors CLEANUP(text_done) = TEXT_HEAP;
    const char *const argv[] = {"ctr",
                                "--namespace=k8s.io",
                                "--connect-timeout=2s",
                                "--timeout=20s",
                                "--address",
                                socket,
                                command,
                                verb,
                                first,
                                second,
                                NULL};
    int code = program_run(argv, NULL, NULL, &errors);
    if (code == PROGRAM_NOT_FOUND)
        return why_set(why, ERR_UNSUPPORTED, "image volumes need containerd's program ctr");
    if (!code) return ERR_OK;
    const char *text = text_str(&errors), *last = strstr(text, "ctr: "); // warnings come first
    if (last) text = last;
    return why_set(why, strstr(text, "not found") ? ERR_NOT_FOUND : ERR_IO, "%.*s",
                   (int)strcspn(text, "\n"), text);
}

static err_t mount_image(void *arg, why_t *why) {
    const image_mount_t *m = arg;
    if (mounts_has(m->folder)) return ERR_OK;
    err_t err = ctr(m->socket, "images", "mount", m->image_id, m->folder, why);
    // Without the label, the snapshot is collected when the lease of ctr ends after a day.
    if (!err)
        err = ctr(m->socket, "snapshots", "label", m->folder, "containerd.io/gc.root=pod", why);
    if (err) mounts_remove(0, m->folder);
    return err;
}

err_t image_volume_mount(const image_runtime_t *runtime, const char *image_id, const char *folder,
                         why_t *why) {
    image_mount_t m = {runtime->socket, image_id, folder};
    err_t err = fs_make_dirs(folder, 0755, why);
    return err ? err : mounts_share(runtime->mounts_of, folder, mount_image, &m, why);
}

static err_t remove_volume(const image_runtime_t *runtime, const char *folder, why_t *why) {
    mounts_remove(runtime->mounts_of, folder);
    if (runtime->mounts_of) mounts_remove(0, folder);
    static const char *const commands[] = {"snapshots", "leases"};
    for (size_t i = 0; i < LENGTH_OF(commands); i++) {
        err_t err = ctr(runtime->socket, commands[i], "rm", folder, NULL, why);
        if (err && err != ERR_NOT_FOUND && err != ERR_UNSUPPORTED) return err;
    }
    return rmdir(folder) ? why_errno(why, errno, "remove %s", folder) : ERR_OK;
}

err_t image_volumes_remove(const image_runtime_t *runtime, const char *pod_folder, why_t *why) {
    char *all CLEANUP(free_charp) = str_printf("%s/" IMAGE_VOLUMES_FOLDER, pod_folder);
    DIR *dir = opendir(all);
    err_t err = ERR_OK;
    for (const struct dirent *entry; dir && !err && (entry = readdir(dir));) {
        char *folder CLEANUP(free_charp) = str_printf("%s/%s", all, entry->d_name);
        if (entry->d_name[0] != '.') err = remove_volume(runtime, folder, why);
    }
    if (dir) closedir(dir);
    return err;
}
