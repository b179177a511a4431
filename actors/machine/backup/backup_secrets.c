#include "actors/machine/backup/backup_secrets.h"
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/sealed.h"
#include "store/snapshot.h"

static sealed_keys_t *shared_keys_of(arena_t *arena, const Store__SnapshotChunk *machine) {
    const Store__SnapshotFile *file = backup_file(machine, BACKUP_SHARED_FILE);
    node_t *values;
    if (!file || node_parse_json(arena, (const char *)file->data.data, file->data.len, SIZE_MAX,
                                 &values, NULL))
        return NULL;
    const char *text = or_empty(node_get_str(values, SHARED_SETTINGS_KEYS));
    return sealed_keys_parse((bytes_t){(const uint8_t *)text, strlen(text)});
}

sealed_keys_t *backup_secrets_keys(arena_t *arena, const Store__SnapshotChunk *machine) {
    if (!machine->origin) return NULL; // a snapshot
    const Store__SnapshotFile *own = backup_file(machine, machine->origin->encryption_keys);
    const Store__SnapshotFile *packed = backup_file(machine, "pki/" KEYRING_FILE);
    Keys__Keyring *ring = NULL;
    if (packed && keyring_parse(arena, (bytes_t){packed->data.data, packed->data.len}, &ring, NULL))
        ring = NULL;
    sealed_keys_t *of_file =
        own ? sealed_keys_parse((bytes_t){own->data.data, own->data.len}) : NULL;
    sealed_keys_t *shared = shared_keys_of(arena, machine);
    sealed_keys_add(of_file, &shared);
    sealed_keys_t *keys = sealed_keys_join(of_file, ring);
    sealed_keys_destroy(&of_file);
    return keys;
}

static err_t check_value(arena_t *arena, const sealed_keys_t *keys, const Store__KeyValue *kv,
                         why_t *why) {
    const bytes_t place = {kv->key.data, kv->key.len};
    const char *path = arena_strndup(arena, (const char *)place.at, place.len);
    if (!has_prefix(path, KEYS_SECRETS) ||
        !sealed_problem(arena, keys, place, (bytes_t){kv->value.data, kv->value.len}))
        return ERR_OK;
    return why_set(why, ERR_NOT_FOUND,
                   "this master's key files do not decrypt the Secret %s. Take the keys from the "
                   "newest backup: `sudo troupe restore FILE --keys`",
                   path + strlen(KEYS_SECRETS));
}

err_t backup_secrets_check(arena_t *arena, const char *path, const Store__SnapshotChunk *machine,
                           why_t *why) {
    snapshot_reader_t *reader = NULL;
    sealed_keys_t *keys = backup_secrets_keys(arena, machine);
    err_t err = snapshot_open(files_real(), path, &reader, why);
    for (bool has_more = !err; has_more;) {
        CLEANUP(arena_done) arena_t page = {0};
        Store__SnapshotChunk *chunk = NULL;
        err = snapshot_next(reader, &page, &chunk, why);
        for (size_t i = 0; !err && chunk && i < chunk->n_kvs; i++)
            err = check_value(&page, keys, chunk->kvs[i], why);
        has_more = !err && chunk;
    }
    snapshot_reader_destroy(&reader);
    sealed_keys_destroy(&keys);
    return err;
}
