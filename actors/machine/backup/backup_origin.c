#include "actors/machine/backup/backup_origin.h"
#include "actors/machine/backup/backup_files.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "store/lineage.h"

static bool is_same_ca(const char *own, const char *saved) {
    char ours[PKI_HASH_MAX], theirs[PKI_HASH_MAX];
    return *own && !pki_key_hash(own, strlen(own), ours, NULL) &&
           !pki_key_hash(saved, strlen(saved), theirs, NULL) && streq(ours, theirs);
}

static bool was_own_ca(arena_t *arena, const topology_vars_t *vars, const char *saved) {
    Keys__Keyring *ring = NULL;
    if (keyring_read(arena, arena_printf(arena, "%s/pki", vars->data), &ring, NULL)) return false;
    for (size_t i = 0; ring && i < ring->n_keys; i++)
        if (is_same_ca(ring->keys[i]->cert, saved)) return true;
    return false;
}

backup_origin_t backup_origin(arena_t *arena, const topology_vars_t *vars,
                              const snapshot_content_t *content) {
    const char *store = arena_printf(arena, "%s/store", vars->data);
    uint64_t own_id = offline_cluster_id(store), saved_id = content->header.cluster_id;
    lineage_t lineage;
    if (own_id == saved_id || (!lineage_read(files_real(), store, &lineage, NULL) &&
                               lineage_replaces(&lineage, saved_id)))
        return BACKUP_ORIGIN_OWN;
    const Store__SnapshotFile *file = backup_file(&content->machine, "pki/ca.crt");
    const char *saved_ca = file && file->data.len
                               ? arena_strndup(arena, (const char *)file->data.data, file->data.len)
                               : content->ca;
    const char *ca_file = arena_printf(arena, "%s/pki/ca.crt", vars->data);
    text_t ca = {.arena = arena};
    // A garbled file says nothing about the cluster.
    if (saved_ca && !fs_read(ca_file, BACKUP_FILE_MAX_BYTES, &ca, NULL) &&
        pki_ends_wall_ms(text_str(&ca), ca.len))
        return is_same_ca(text_str(&ca), saved_ca) || was_own_ca(arena, vars, saved_ca)
                   ? BACKUP_ORIGIN_OWN
                   : BACKUP_ORIGIN_FOREIGN;
    return own_id ? BACKUP_ORIGIN_FOREIGN : BACKUP_ORIGIN_UNKNOWN;
}
