#include "actors/kubelet/host/pod_folders.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"
#include <dirent.h>

static bool is_uid(const char *name) {
    enum { UID_LEN_MIN = 32 }; // a static pod's has no dashes
    return strlen(name) >= UID_LEN_MIN && !name[strspn(name, "0123456789abcdef-")];
}

static void add_folders(const char *path, arena_t *arena, map_t *by_uid) {
    DIR *dir = opendir(path);
    if (!dir) return;
    for (const struct dirent *e; (e = readdir(dir));) {
        if (!is_uid(e->d_name)) continue;
        Node__HostPod *pod = MSG_NEW(arena, Node__HostPod, node__host_pod__descriptor);
        pod->uid = arena_strdup(arena, e->d_name);
        pod->namespace_ = pod->name = "unknown";
        map_put(by_uid, pod->uid, pod);
    }
    closedir(dir);
}

// A log folder is named NAMESPACE_NAME_UID. Those of another kubelet may be among them.
static void add_names(const char *path, arena_t *arena, const map_t *by_uid) {
    DIR *dir = opendir(path);
    if (!dir) return;
    for (const struct dirent *e; (e = readdir(dir));) {
        const char *first = strchr(e->d_name, '_'), *last = strrchr(e->d_name, '_');
        Node__HostPod *pod = first != last ? map_get(by_uid, last + 1) : NULL;
        if (!pod) continue;
        pod->namespace_ = arena_strndup(arena, e->d_name, (size_t)(first - e->d_name));
        pod->name = arena_strndup(arena, first + 1, (size_t)(last - first - 1));
    }
    closedir(dir);
}

Node__HostListPodsReply *pod_folders_list(const kubelet_args_t *args, arena_t *arena) {
    Node__HostListPodsReply *reply =
        MSG_NEW(arena, Node__HostListPodsReply, node__host_list_pods_reply__descriptor);
    map_t by_uid = {0};
    add_folders(arena_printf(arena, "%s/pods", args->data_dir), arena, &by_uid);
    add_names(args->pod_log_dir, arena, &by_uid);
    reply->pods = ARENA_ARRAY(arena, Node__HostPod *, map_len(&by_uid) + 1);
    size_t at = 0;
    for (void *pod; map_next(&by_uid, &at, NULL, &pod);) reply->pods[reply->n_pods++] = pod;
    map_done(&by_uid);
    return reply;
}
