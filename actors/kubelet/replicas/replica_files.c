#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/drbd_marks.h"
#include "actors/kubelet/replicas/drbd_status.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

enum {
    FILE_MAX_BYTES = 4096,
    RECORD_NODES_MAX = 32,
    SECTOR_BYTES = 512,
    STALE_MAX_BYTES = 4 << 20
};

replica_files_t replica_files_of(arena_t *arena, const char *data_dir, const char *run_dir,
                                 const char *name) {
    replica_files_t f = {.arena = arena,
                         .name = name,
                         .folder = arena_printf(arena, "%s/" VOLUMES_FOLDER "/%s", data_dir, name),
                         .setups = arena_printf(arena, "%s/" REPLICAS_FOLDER, run_dir)};
    f.image = arena_printf(arena, "%s/" VOLUME_IMAGE, f.folder);
    f.mount = arena_printf(arena, "%s/" SIZED_VOLUME_MOUNT, f.folder);
    f.setup = arena_printf(arena, "%s/%s", f.setups, name);
    f.unmount = arena_printf(arena, "%s.unmount", f.setup);
    return f;
}

// `inside` is the file that the entry must have, or "".
static void add_names(arena_t *arena, const char *folder, const char *inside,
                      Replicas__Names *all) {
    DIR *dir = opendir(folder);
    for (const struct dirent *e; dir && (e = readdir(dir));)
        if (!strchr(e->d_name, '.') && !REPEATED_HAS(all, names, e->d_name) &&
            !(*inside &&
              volume_folders_is_plain(arena_printf(arena, "%s/%s", folder, e->d_name))) &&
            !access(arena_printf(arena, "%s/%s%s", folder, e->d_name, inside), F_OK))
            REPEATED_ADD(arena, all, names, arena_strdup(arena, e->d_name));
    if (dir) closedir(dir);
}

Replicas__Names *replica_files_list(arena_t *arena, const char *data_dir, const char *run_dir) {
    Replicas__Names *all = msg_new(arena, &replicas__names__descriptor);
    add_names(arena, arena_printf(arena, "%s/" REPLICAS_FOLDER, run_dir), "", all);
    if (data_dir)
        add_names(arena, arena_printf(arena, "%s/" VOLUMES_FOLDER, data_dir), "/" VOLUME_REPLICA,
                  all);
    return all;
}

// ---- the record and the setup -------------------------------------------------------------------
static const char *record_path(const replica_files_t *f) {
    return arena_printf(f->arena, "%s/" VOLUME_REPLICA, f->folder);
}

static int64_t number_at(const node_t *map, const char *key) {
    const node_t *value = node_get(map, key);
    int64_t number = 0;
    return value && node_is_int(value, &number) && number > 0 && number < INT64_MAX / 2 ? number
                                                                                        : 0;
}

Replicas__Record *replica_record_read(const replica_files_t *f) {
    text_t text = {.arena = f->arena};
    node_t *map = NULL;
    why_t why;
    if (fs_read(record_path(f), FILE_MAX_BYTES, &text, NULL) ||
        node_parse_json(f->arena, text_str(&text), text.len, RECORD_NODES_MAX, &map, &why))
        return NULL;
    const node_t *damaged = node_get(map, "damaged"), *flushed = node_get(map, "flushed");
    Replicas__Record *r = msg_new(f->arena, &replicas__record__descriptor);
    r->volume_uid = or_empty(node_get_str(map, "volumeUID"));
    r->id = number_at(map, "id");
    r->term = number_at(map, "term");
    r->leader = or_empty(node_get_str(map, "leader"));
    r->peer = or_empty(node_get_str(map, "peer"));
    r->bytes = number_at(map, "bytes");
    r->stamp = number_at(map, "stamp");
    r->different_bytes = number_at(map, "differentBytes");
    r->is_damaged = !damaged || damaged->is_true;
    r->is_flushed = flushed && flushed->type == NODE_BOOL && flushed->is_true;
    return r->id && r->term && r->bytes && *r->leader && node_get_str(map, "peer") ? r : NULL;
}

// A full disk has no block for a new file, and a failover must not fail for that.
static bool overwrite(const char *path, text_t *text) {
    struct stat st;
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st)) return false;
    while (text->len < (size_t)st.st_size) text_add(text, " ");
    return pwrite(fd, text->at, text->len, 0) == (ssize_t)text->len && !fsync(fd);
}

// The step of a killed actor may come late, and a lower stamp would look like an older image.
err_t replica_record_write(const replica_files_t *f, const Replicas__Record *record, why_t *why) {
    const Replicas__Record *old = replica_record_read(f);
    Replicas__Record *r = arena_dup(f->arena, record, sizeof *record);
    if (old && old->id == r->id && old->stamp > r->stamp) r->stamp = old->stamp;
    if (old && msg_equal(&old->base, &r->base)) return ERR_OK;
    text_t text = {.arena = f->arena};
    json_addf(&text, "{'volumeUID':'%s','id':%lld,'term':%lld,'leader':'%s','peer':'%s'",
              r->volume_uid, (long long)r->id, (long long)r->term, r->leader, r->peer);
    json_addf(&text, ",'stamp':%lld", (long long)r->stamp);
    if (r->different_bytes)
        json_addf(&text, ",'differentBytes':%lld", (long long)r->different_bytes);
    json_addf(&text, ",'bytes':%lld,'damaged':%s,'flushed':%s}\n", (long long)r->bytes,
              json_bool(r->is_damaged), json_bool(r->is_flushed));
    const err_t err = fs_replace(record_path(f), text.at, text.len, 0600, why);
    return err == ERR_DISK_FULL && old && overwrite(record_path(f), &text) ? ERR_OK : err;
}

// A flush that has failed may succeed the next time, without the data.
err_t replica_record_flush(const replica_files_t *f, why_t *why) {
    Replicas__Record *record = replica_record_read(f);
    if (!record) return ERR_OK;
    CLEANUP(close_fdp) int image = open(f->image, O_RDONLY | O_CLOEXEC);
    if (image < 0) return why_errno(why, errno, "%s", f->image);
    const err_t err = fsync(image) ? why_errno(why, errno, "sync %s", f->image) : ERR_OK;
    record->is_flushed = !err;
    record->is_damaged |= !record->is_flushed;
    const err_t unwritten = replica_record_write(f, record, err ? NULL : why);
    return err ? err : unwritten;
}

err_t replica_setup_read(const replica_files_t *f, Replicas__Setup **ret_setup, why_t *why) {
    text_t text = {.arena = f->arena};
    *ret_setup = NULL;
    const err_t err = fs_read(f->setup, FILE_MAX_BYTES, &text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    void *setup = NULL;
    why_t unused;
    const bytes_t packed = {(const uint8_t *)text_str(&text), text.len};
    if (msg_unpack(f->arena, &replicas__setup__descriptor, packed, &setup, &unused) ||
        !((const Replicas__Setup *)setup)->id)
        return why_set(why, ERR_CORRUPT, "%s is damaged; reboot this node", f->setup);
    *ret_setup = setup;
    return ERR_OK;
}

err_t replica_setup_write(const replica_files_t *f, const Replicas__Setup *setup, why_t *why) {
    const bytes_t packed = msg_pack(f->arena, &setup->base);
    return fs_replace_unsynced(f->setup, packed.at, packed.len, 0600, why);
}

// ---- the facts ----------------------------------------------------------------------------------
static void read_device(const replica_files_t *f, Replicas__Facts *facts) {
    const uint32_t minor = facts->setup->minor;
    const dev_t device = makedev(DRBD_MAJOR, minor);
    facts->device_bytes =
        fs_number_after(arena_printf(f->arena, "/sys/block/drbd%u/size", minor), "") * SECTOR_BYTES;
    facts->has_errors =
        fs_number_after(arena_printf(f->arena, "/sys/fs/ext4/drbd%u/errors_count", minor), "") > 0;
    const Replicas__Device *d = facts->device;
    if ((d->is_suspended || !d->is_primary) && !d->connection &&
        d->disk == REPLICAS__DEVICE__DISK__GOOD && d->behind_bytes &&
        d->behind_bytes <= STALE_MAX_BYTES)
        facts->stale_bytes = drbd_marks_stale_bytes(f->image);
    facts->is_served = mounts_has_device(0, device, f->mount);
    facts->is_mounted = mounts_has_device(0, device, NULL) ||
                        (f->mounts_of && mounts_has_device(f->mounts_of, device, NULL));
}

err_t replica_facts_read(const replica_files_t *f, const char *volume_uid,
                         Replicas__Facts **ret_facts, why_t *why) {
    Replicas__Facts *facts = *ret_facts = msg_new(f->arena, &replicas__facts__descriptor);
    struct stat image;
    const bool has_image = !stat(f->image, &image) && image.st_size;
    facts->record = has_image ? replica_record_read(f) : NULL;
    if (facts->record && volume_uid && !streq(facts->record->volume_uid, volume_uid))
        facts->record = NULL;
    facts->is_restored =
        has_image && !access(arena_printf(f->arena, "%s/" VOLUME_RESTORED, f->folder), F_OK);
    err_t err = replica_setup_read(f, &facts->setup, why);
    if (facts->setup) {
        facts->is_replaced = !has_image || image.st_ino != facts->setup->inode;
        err = drbd_status_read_one(f->arena, facts->setup->minor, &facts->device, why);
        if (facts->device) read_device(f, facts);
    }
    facts->was_connected = !facts->device && facts->record && drbd_was_connected(f->image);
    return err;
}
