#include "actors/kubelet/pod/plan/pod_dev_ids.h"

typedef struct {
    int64_t user, group;
} pod_highest_ids_t;

static void note_ids(pod_highest_ids_t *ids, int64_t user, int64_t group) {
    if (user > ids->user) ids->user = user;
    if (group > ids->group) ids->group = group;
}

static void note_containers(pod_highest_ids_t *ids, Core__Container *const *all, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const Core__SecurityContext *own = all[i]->securitycontext;
        if (own) note_ids(ids, own->runasuser, own->runasgroup);
    }
}

err_t pod_dev_ids_check(const Core__PodSpec *spec, int64_t last_id, why_t *why) {
    const Core__PodSecurityContext *shared = spec->securitycontext;
    pod_highest_ids_t ids = {0};
    if (!last_id) return ERR_OK;
    if (shared) note_ids(&ids, shared->runasuser, shared->runasgroup);
    if (shared) note_ids(&ids, 0, shared->fsgroup);
    note_containers(&ids, spec->initcontainers, spec->n_initcontainers);
    note_containers(&ids, spec->containers, spec->n_containers);
    const bool is_user = ids.user > last_id;
    if (!is_user && ids.group <= last_id) return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED,
                   "the %s %lld does not exist on a node of `troupe dev`, whose ids go up to %lld; "
                   "choose a lower one, or widen your range in /etc/sub%s",
                   is_user ? "user" : "group", (long long)(is_user ? ids.user : ids.group),
                   (long long)last_id, is_user ? "uid" : "gid");
}
