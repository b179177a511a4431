#include "actors/kubelet/drivers/mount_records.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/pod_links.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/format/json_writer.h"
#include <dirent.h>
#include <errno.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#define RECORDS_FOLDER "mounts"
enum { RECORD_MAX_BYTES = 2 << 20, NAME_LEN = 64 };

// ---- paths --------------------------------------------------------------------------------------
static const char *record_file(arena_t *arena, const char *data_dir, const Node__MountRecord *r) {
    return arena_printf(arena, "%s/" RECORDS_FOLDER "/%s", data_dir, csi_hash(arena, r->path));
}

static char *parent_of(arena_t *arena, const char *path) {
    return arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path));
}

// Some drivers and backup tools read this file of Kubernetes. Returns NULL if the mount has none.
static const char *info_file(arena_t *arena, const Node__MountRecord *r) {
    return *r->driver && !r->is_block
               ? arena_printf(arena, "%s/vol_data.json", parent_of(arena, r->path))
               : NULL;
}

// Returns the link to the device of a pod, or NULL.
static const char *device_link(arena_t *arena, const char *root_dir, const Node__MountRecord *r) {
    return r->is_block && *r->pod_uid
               ? arena_printf(arena, "%s/pods/%s/volumeDevices/kubernetes.io~csi/%s", root_dir,
                              r->pod_uid, r->name)
               : NULL;
}

// Returns the part of the path below ROOT, or NULL.
static const char *below_root(const char *root_dir, const char *path) {
    size_t len = strlen(root_dir);
    bool is_below = has_prefix(path, root_dir) && path[len] == '/';
    return is_below && path_stays_below(path + len + 1) ? path + len + 1 : NULL;
}

// ---- reading ------------------------------------------------------------------------------------
static Node__MountRecord *read_record(arena_t *arena, const char *path) {
    text_t file = {.arena = arena};
    void *record;
    if (fs_read(path, RECORD_MAX_BYTES, &file, NULL) ||
        msg_unpack(arena, &node__mount_record__descriptor,
                   (bytes_t){(const uint8_t *)file.at, file.len}, &record, NULL))
        return NULL;
    return ((Node__MountRecord *)record)->path[0] == '/' ? record : NULL;
}

// The paths of block volumes have the name of the PersistentVolume, which a new one may get.
static bool is_other_volume(const Node__MountRecord *stored, const Node__MountRecord *r) {
    return stored && !(streq(stored->driver, r->driver) && streq(stored->handle, r->handle));
}

size_t mount_records_read(const char *data_dir, arena_t *arena, Node__MountRecord ***ret_records,
                          size_t *ret_damaged) {
    const char *folder = arena_printf(arena, "%s/" RECORDS_FOLDER, data_dir);
    VEC(Node__MountRecord *) all = {0};
    DIR *dir = opendir(folder);
    *ret_damaged = 0;
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (strlen(e->d_name) != NAME_LEN) continue; // also a file that was being written
        Node__MountRecord *record =
            read_record(arena, arena_printf(arena, "%s/%s", folder, e->d_name));
        if (!record)
            ++*ret_damaged;
        else
            vec_push(&all, record);
    }
    if (dir) closedir(dir);
    size_t len = all.len;
    *ret_records = len ? arena_dup(arena, all.at, len * sizeof *all.at) : NULL;
    vec_done(&all);
    return len;
}

// ---- saving -------------------------------------------------------------------------------------
static err_t write_info(arena_t *arena, const char *node, const Node__MountRecord *r, why_t *why) {
    text_t json = {.arena = arena};
    json_addf(&json, "{'driverName':'%s','volumeHandle':'%s'", r->driver, r->handle);
    if (*r->pod_uid)
        json_addf(
            &json,
            ",'specVolID':'%s','nodeName':'%s','attachmentID':'%s','volumeLifecycleMode':'%s'",
            r->name, node, csi_attachment_name(arena, r->driver, r->handle, node),
            r->is_inline ? "Ephemeral" : "Persistent");
    text_add(&json, "}\n");
    return fs_replace_unsynced(info_file(arena, r), json.at, json.len, 0644, why);
}

static err_t make_folders(arena_t *arena, const char *root_dir, const Node__MountRecord *r,
                          why_t *why) {
    err_t err = fs_make_dirs(parent_of(arena, r->path), 0750, why);
    // A CSI driver creates the target of a pod itself.
    bool is_ours = !*r->driver || !*r->pod_uid;
    if (!err && is_ours && mkdir(r->path, 0750) && errno != EEXIST)
        err = why_errno(why, errno, "make folder %s", r->path);
    const char *link = device_link(arena, root_dir, r);
    if (!err && link) err = fs_make_dirs(parent_of(arena, link), 0750, why);
    if (!err && link && symlink(r->path, link) && errno != EEXIST)
        err = why_errno(why, errno, "make link %s", link);
    return err;
}

err_t mount_record_save(const char *data_dir, const char *root_dir, const char *node,
                        const Node__MountRecord *r, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    if (!below_root(root_dir, r->path))
        return why_set(why, ERR_INVALID, "%s is not below the rootDir %s", r->path, root_dir);
    const char *file = record_file(&arena, data_dir, r);
    bytes_t packed = msg_pack(&arena, &r->base);
    const Node__MountRecord *stored = read_record(&arena, file);
    if (is_other_volume(stored, r))
        return why_set(why, ERR_CONFLICT, "an earlier volume is still mounted at %s", r->path);
    err_t err = fs_make_dirs(parent_of(&arena, file), 0700, why);
    // A record that exists is not written again, so volumes are mounted on a full disk, too.
    if (!err && !stored) err = fs_replace(file, packed.at, packed.len, 0600, why);
    if (!err) err = make_folders(&arena, root_dir, r, why);
    const char *info = info_file(&arena, r);
    return !err && info && access(info, F_OK) ? write_info(&arena, node, r, why) : err;
}

// ---- forgetting ---------------------------------------------------------------------------------
// ROOT/pods and ROOT/plugins stay.
static void remove_empty_parents(arena_t *arena, const char *root_dir, const char *path) {
    for (const char *rest; (rest = below_root(root_dir, path = parent_of(arena, path)));)
        if (!strchr(rest, '/') || (rmdir(path) && errno != ENOENT)) return;
}

err_t mount_record_forget(const char *data_dir, const char *root_dir, const Node__MountRecord *r,
                          why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    const char *link = device_link(&arena, root_dir, r), *info = info_file(&arena, r);
    const char *file = record_file(&arena, data_dir, r);
    if (is_other_volume(read_record(&arena, file), r)) return ERR_OK;
    bool is_gone = !rmdir(r->path) || (errno == ENOTDIR && link && !unlink(r->path));
    if (!is_gone && errno == EBUSY) return why_set(why, ERR_EXISTS, "%s is still mounted", r->path);
    if (!is_gone && errno != ENOENT) (void)why_errno(why, errno, "%s stays", r->path);
    if (info) (void)unlink(info);
    remove_empty_parents(&arena, root_dir, r->path);
    if (link) {
        (void)unlink(link);
        remove_empty_parents(&arena, root_dir, link);
    }
    return unlink(file) && errno != ENOENT ? why_errno(why, errno, "delete %s", file) : ERR_OK;
}

size_t mount_records_reset(const char *data_dir, const char *root_dir, bool forgets) {
    static const char *const folders[] = {"/pods", "/plugins", "/plugins_registry", ""};
    arena_t arena CLEANUP(arena_done) = {0};
    Node__MountRecord **records;
    size_t damaged, len = mount_records_read(data_dir, &arena, &records, &damaged);
    for (size_t i = 0; i < len; i++) {
        while (umount2(records[i]->path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0) {}
        if (forgets) (void)!mount_record_forget(data_dir, root_dir, records[i], NULL);
    }
    pod_links_remove_all(data_dir, root_dir);
    for (size_t i = 0; forgets && i < LENGTH_OF(folders); i++)
        (void)rmdir(arena_printf(&arena, "%s%s", root_dir, folders[i]));
    return len;
}
