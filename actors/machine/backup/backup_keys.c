#include "actors/machine/backup/backup_keys.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_record.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/link/link.h"
#include <sys/stat.h>
#include <unistd.h>

// ---- the keys that all masters share ------------------------------------------------------------
// `name` may be NULL.
static const Store__SnapshotFile *pki_file(arena_t *arena, const Store__SnapshotChunk *backup,
                                           const char *name) {
    return name ? backup_file(backup, arena_printf(arena, "pki/%s", name)) : NULL;
}

static const char *pki_text(arena_t *arena, const Store__SnapshotChunk *backup, const char *name) {
    const Store__SnapshotFile *file = pki_file(arena, backup, name);
    if (!file) return NULL;
    return file->data.len ? arena_strndup(arena, (const char *)file->data.data, file->data.len)
                          : "";
}

err_t backup_keys_read(arena_t *arena, const Store__SnapshotChunk *backup,
                       const topology_vars_t *vars, key_folder_t *ret_folder, why_t *why) {
    err_t err = data_record_read_keys(arena, vars, ret_folder, why);
    if (err) return err;
    key_copies_t copies = {0};
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        copies.of[part].cert = pki_text(arena, backup, key_copies_names.of[part].cert);
        copies.of[part].secret = pki_text(arena, backup, key_copies_names.of[part].secret);
    }
    const Store__SnapshotFile *ring = pki_file(arena, backup, KEYRING_FILE);
    key_folder_set_backup(ret_folder, &copies,
                          ring ? (bytes_t){ring->data.data, ring->data.len} : (bytes_t){0});
    const Store__SnapshotFile *values = pki_file(arena, backup, KEYRING_VALUES_FILE);
    if (values && ret_folder->saved.ring)
        ret_folder->saved.ring = keyring_with_copy(arena, ret_folder->saved.ring,
                                                   (bytes_t){values->data.data, values->data.len});
    return ERR_OK;
}

// ---- the key of the machine ---------------------------------------------------------------------
static const char *machine_key_name(arena_t *arena, const Store__SnapshotChunk *backup) {
    return arena_printf(arena, "config/keys/%s.cert_secret", backup->origin->node);
}

static bool is_machine_key_lost(arena_t *arena, const Store__SnapshotChunk *backup,
                                const topology_vars_t *vars) {
    const char *path = backup_file_path(arena, vars, machine_key_name(arena, backup));
    char key[LINK_KEY_TEXT];
    bool is_lost = path && (link_read_key(path, "secret-key", key, NULL) ||
                            link_read_key(path, "public-key", key, NULL));
    explicit_bzero(key, sizeof key);
    return is_lost;
}

// Returns the backup's file of this machine's key, if the machine has lost its own; else NULL.
static const Store__SnapshotFile *
lost_machine_key(arena_t *arena, const Store__SnapshotChunk *backup, const topology_vars_t *vars) {
    const Store__SnapshotFile *saved = backup_file(backup, machine_key_name(arena, backup));
    return saved && saved->data.len && is_machine_key_lost(arena, backup, vars) ? saved : NULL;
}

err_t backup_keys_check_machine(arena_t *arena, const Store__SnapshotChunk *backup,
                                const topology_vars_t *vars, why_t *why) {
    const Store__SnapshotFile *saved = lost_machine_key(arena, backup, vars);
    const char *folder = arena_printf(arena, "%s/machines", vars->config);
    known_machine_t own;
    if (!is_machine_key_lost(arena, backup, vars) ||
        machine_files_read_one(arena, folder, backup->origin->node, &own, NULL))
        return ERR_OK;
    if (!saved)
        return why_set(why, ERR_CONFLICT,
                       "the key of this machine is lost, and this backup lacks it, too. Use an "
                       "older backup");
    if (memmem(saved->data.data, saved->data.len, own.public_key, strlen(own.public_key)))
        return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "the key of this machine is lost, and was rotated after this backup. Use a newer "
        "backup, or replace it: `sudo troupe token create --replace NAME` on another master. On "
        "the only master, type `sudo troupe down` and `sudo troupe reset --set-aside`, and restore "
        "without --keys");
}

err_t backup_keys_restore_machine(arena_t *arena, const Store__SnapshotChunk *backup,
                                  const topology_vars_t *vars, why_t *why) {
    const Store__SnapshotFile *saved = lost_machine_key(arena, backup, vars);
    const char *path = saved ? backup_file_path(arena, vars, saved->name) : NULL;
    err_t err = ERR_OK;
    if (path && !access(path, F_OK))
        err = fs_replace(path, saved->data.data, saved->data.len, saved->mode & ACCESSPERMS, why);
    if (!err && backup_files_lack_machines(arena, vars))
        err = backup_files_restore(arena, backup, vars, "config/machines/", why);
    const Store__SnapshotChunk keys = backup_files_without_settings(arena, backup, vars);
    return err ? err : backup_files_restore(arena, &keys, vars, "config/keys/", why);
}
