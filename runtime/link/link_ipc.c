// link_ipc - makes the folder and the listening socket of an ipc endpoint, with their owners and
// modes. These decide who can connect.
#include "runtime/link/link.h"
#include <errno.h>
#include <grp.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

static const char *ipc_path(const listen_options_t *o) { return o->endpoint + strlen("ipc://"); }

static err_t prepare_folder(const listen_options_t *o, why_t *why) {
    CLEANUP(free_charp) char *folder = str_dup(ipc_path(o));
    char *slash = strrchr(folder, '/');
    if (!slash || slash == folder)
        return why_set(why, ERR_INVALID, "%s: no folder of its own", o->endpoint);
    *slash = 0;
    bool is_private = (o->socket_mode & 077) == 0;
    if (mkdir(folder, is_private ? 0700 : 0755) < 0 && errno != EEXIST)
        return why_errno(why, errno, "make folder %s", folder);
    struct stat st;
    if (lstat(folder, &st) < 0) return why_errno(why, errno, "%s", folder);
    if (!S_ISDIR(st.st_mode) || st.st_uid != geteuid())
        return why_set(why, ERR_PERMISSION, "%s: must be a folder that user %d owns", folder,
                       (int)geteuid());
    // A process that reaches a socket in here is taken for a part. Where the group cannot be set,
    // no process can have it.
    if (o->peer_gid && !chown(folder, (uid_t)-1, o->peer_gid))
        return chmod(folder, 0710) ? why_errno(why, errno, "chmod 0710 %s", folder) : ERR_OK;
    if (is_private && (st.st_mode & 077) && chmod(folder, 0700) < 0)
        return why_errno(why, errno, "chmod 0700 %s", folder);
    return ERR_OK;
}

// The command line's socket belongs to the user who called sudo, and to the group, where it exists.
static err_t set_owner(const listen_options_t *o, why_t *why) {
    const char *path = ipc_path(o), *sudo_uid = getenv("SUDO_UID");
    const struct group *group = o->socket_group ? getgrnam(o->socket_group) : NULL;
    uid_t uid = sudo_uid && geteuid() == 0 ? (uid_t)strtoul(sudo_uid, NULL, 10) : (uid_t)-1;
    gid_t gid = group ? group->gr_gid : (gid_t)-1;
    mode_t mode = o->socket_mode ? o->socket_mode : 0600;
    if ((mode & 077) && (uid != (uid_t)-1 || gid != (gid_t)-1) && chown(path, uid, gid) < 0)
        return why_errno(why, errno, "chown %s", path);
    if (o->peer_gid && !chown(path, (uid_t)-1, o->peer_gid)) mode = 0660;
    return chmod(path, mode) < 0 ? why_errno(why, errno, "chmod %s", path) : ERR_OK;
}

// No peer can connect before listen(2), so the first mode of the file does not matter.
static err_t open_socket(const listen_options_t *o, int *ret_fd, why_t *why) {
    struct sockaddr_un at = {.sun_family = AF_UNIX};
    if (snprintf(at.sun_path, sizeof at.sun_path, "%s", ipc_path(o)) >= (int)sizeof at.sun_path)
        return why_errno(why, ENAMETOOLONG, "%s", o->endpoint);
    err_t err = prepare_folder(o, why);
    if (err) return err;
    CLEANUP(close_fdp) int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    (void)unlink(at.sun_path);
    if (fd < 0 || bind(fd, (const struct sockaddr *)&at, sizeof at))
        return why_errno(why, errno, "%s", o->endpoint);
    err = set_owner(o, why);
    if (!err && listen(fd, SOMAXCONN)) err = why_errno(why, errno, "%s", o->endpoint);
    if (!err) *ret_fd = x_steal_fd(&fd);
    return err;
}

void link_op_listen(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    if (request->number)
        reply->err = open_socket(arg, &reply->fd, &reply->why);
    else
        (void)unlink(ipc_path(arg));
}
