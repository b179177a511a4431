#include "runtime/crypto/keyring_files.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_lineage.h"
#include "runtime/crypto/keyring_values.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

// ---- reading ------------------------------------------------------------------------------------
err_t keyring_parse(arena_t *arena, bytes_t packed, Keys__Keyring **ret_ring, why_t *why) {
    void *ring = NULL;
    if (msg_unpack(arena, &keys__keyring__descriptor, packed, &ring, NULL) ||
        !keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__ACTIVE) ||
        !keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__ACTIVE))
        return why_set(why, ERR_CORRUPT, "the keyring is damaged");
    *ret_ring = ring;
    return ERR_OK;
}

// The copy is a keyring without keys.
Keys__Keyring *keyring_with_copy(arena_t *arena, const Keys__Keyring *ring, bytes_t packed) {
    void *copy = NULL;
    if (packed.len && !msg_unpack(arena, &keys__keyring__descriptor, packed, &copy, NULL) &&
        keyring_is_of_lineage(ring, ((const Keys__Keyring *)copy)->lost_lineage))
        ring = keyring_values_merge(arena, ring, copy);
    return arena_dup(arena, ring, sizeof *ring);
}

static Keys__Keyring *with_copied_values(arena_t *arena, const char *dir,
                                         const Keys__Keyring *ring) {
    text_t text = {.arena = arena};
    const char *path = arena_printf(arena, "%s/" KEYRING_VALUES_FILE, dir);
    if (fs_read(path, KEYRING_FILE_MAX_BYTES, &text, NULL)) text.len = 0;
    return keyring_with_copy(arena, ring, (bytes_t){(const uint8_t *)text.at, text.len});
}

err_t keyring_read(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    const char *path = arena_printf(arena, "%s/" KEYRING_FILE, dir);
    text_t text = {.arena = arena};
    *ret_ring = NULL;
    err_t err = fs_read(path, KEYRING_FILE_MAX_BYTES, &text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    err = keyring_parse(arena, (bytes_t){(const uint8_t *)text.at, text.len}, ret_ring, why);
    if (err)
        return why_set(
            why, err,
            "%s is damaged. The next start makes it anew: sudo troupe down; sudo troupe up -d",
            path);
    *ret_ring = with_copied_values(arena, dir, *ret_ring);
    return ERR_OK;
}

err_t keyring_read_value(arena_t *arena, const char *dir, const char *name, const char **ret_text,
                         why_t *why) {
    Keys__Keyring *ring = NULL;
    const err_t err = keyring_read(arena, dir, &ring, why);
    *ret_text = err ? NULL : keyring_values_get(ring, name);
    if (err || ring || fs_is_missing(arena_printf(arena, "%s/" KEYRING_VALUES_FILE, dir)))
        return err;
    // It may have been moved away on purpose, as for a CA of the user.
    if (!keyring_from_files(arena, dir, &ring, NULL)) *ret_text = keyring_values_get(ring, name);
    if (ring && ring->n_values) return ERR_OK;
    return why_set(why, ERR_CORRUPT,
                   "%1$s/" KEYRING_FILE " is missing, and %1$s/" KEYRING_VALUES_FILE
                   " does not fit the other keys; see `troupe status`",
                   dir);
}

// `name` may be NULL.
static err_t read_text(arena_t *arena, const char *dir, const char *name, const char **ret_text,
                       why_t *why) {
    text_t text = {.arena = arena};
    *ret_text = NULL;
    if (!name) return ERR_OK;
    err_t err =
        fs_read(arena_printf(arena, "%s/%s", dir, name), KEYRING_FILE_MAX_BYTES, &text, why);
    if (!err) *ret_text = text_str(&text);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

err_t keyring_read_copies(arena_t *arena, const char *dir, key_copies_t *ret_copies, why_t *why) {
    err_t err = ERR_OK;
    for (key_part_t part = 0; !err && part < KEY_PART_COUNT; part++) {
        const key_copy_t names = key_copies_names.of[part];
        err = read_text(arena, dir, names.cert, &ret_copies->of[part].cert, why);
        if (!err) err = read_text(arena, dir, names.secret, &ret_copies->of[part].secret, why);
    }
    return err;
}

err_t keyring_from_files(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    key_copies_t copies = {0};
    err_t err = keyring_read_copies(arena, dir, &copies, why);
    if (err) return err;
    for (key_part_t part = KEY_PART_CA; part <= KEY_PART_FRONT; part++)
        if (is_empty(copies.of[part].cert) || is_empty(copies.of[part].secret))
            return why_set(why, ERR_NOT_FOUND, "%s/%s or its key is missing or empty", dir,
                           key_copies_names.of[part].cert);
    *ret_ring = with_copied_values(arena, dir, key_copies_to_keyring(arena, &copies, false));
    return ERR_OK;
}

// ---- keeping what is replaced -------------------------------------------------------------------
// The file stays in place, so a crash loses nothing.
err_t keyring_keep_file(const char *dir, const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *path = arena_printf(&arena, "%s/%s", dir, name), *kept = NULL;
    text_t old = {.arena = &arena};
    err_t err = fs_read(path, KEYRING_FILE_MAX_BYTES, &old, why);
    if (err || !old.len) return err == ERR_NOT_FOUND ? ERR_OK : err;
    for (long long ms = clock_wall_ms(); !kept || !access(kept, F_OK); ms++)
        kept = arena_printf(&arena, "%s.before-%lld", path, ms);
    return fs_replace(kept, old.at, old.len, 0600, why);
}

// `ring` may be NULL.
static bool has_secret(const Keys__Keyring *ring, const char *secret) {
    for (size_t i = 0; ring && i < ring->n_keys; i++)
        if (streq(ring->keys[i]->secret, secret) || streq(ring->keys[i]->front_secret, secret))
            return true;
    return is_empty(secret);
}

// Leaves out the former keys of a predecessor: a step has retired them.
static bool has_keys_of(const Keys__Keyring *ring, const Keys__Keyring *old) {
    for (size_t i = 0; i < old->n_keys; i++)
        if ((old->keys[i]->stage != KEYS__STAGE__FORMER || ring->generation <= old->generation) &&
            !(has_secret(ring, old->keys[i]->secret) &&
              has_secret(ring, old->keys[i]->front_secret)))
            return false;
    return true;
}

static bool has_part(arena_t *arena, const Keys__Keyring *ring, key_part_t part, key_copy_t copy) {
    if (!ring || !copy.secret) return false;
    if (part == KEY_PART_SECRETS)
        return has_keys_of(ring, key_copies_parse_secrets(arena, copy.secret));
    return has_secret(ring, copy.secret);
}

static bool is_replaced(const char *old, const char *next) {
    return !is_empty(old) && next && !streq(old, next);
}

// `ring` is NULL if only copies are written.
static err_t keep_replaced(arena_t *arena, const char *dir, const Keys__Keyring *ring,
                           const key_copies_t *next, why_t *why) {
    Keys__Keyring *old_ring = NULL;
    key_copies_t old = {0};
    err_t err = keyring_read_copies(arena, dir, &old, why);
    if (!err && ring &&
        (keyring_read(arena, dir, &old_ring, NULL) || (old_ring && !has_keys_of(ring, old_ring))))
        err = keyring_keep_file(dir, KEYRING_FILE, why);
    for (key_part_t part = 0; !err && part < KEY_PART_COUNT; part++) {
        const key_copy_t names = key_copies_names.of[part], copy = old.of[part];
        if (has_part(arena, ring, part, copy) || has_part(arena, old_ring, part, copy)) continue;
        if (is_replaced(copy.cert, next->of[part].cert))
            err = keyring_keep_file(dir, names.cert, why);
        if (!err && is_replaced(copy.secret, next->of[part].secret))
            err = keyring_keep_file(dir, names.secret, why);
    }
    return err;
}

// ---- writing ------------------------------------------------------------------------------------
static err_t write_if_changed(arena_t *arena, const char *path, bytes_t content, why_t *why) {
    text_t old = {.arena = arena};
    if (!content.len || (!fs_read(path, KEYRING_FILE_MAX_BYTES, &old, NULL) &&
                         bytes_eq(content, (bytes_t){(const uint8_t *)old.at, old.len})))
        return ERR_OK;
    return fs_replace(path, content.at, content.len, has_suffix(path, ".crt") ? 0644 : 0600, why);
}

static err_t write_text(arena_t *arena, const char *dir, const char *name, const char *text,
                        why_t *why) {
    if (!text) return ERR_OK;
    return write_if_changed(arena, arena_printf(arena, "%s/%s", dir, name), bytes_of_str(text),
                            why);
}

static err_t write_keyring(arena_t *arena, const char *dir, const Keys__Keyring *given,
                           why_t *why) {
    const Keys__Keyring *ring = with_copied_values(arena, dir, given);
    Keys__Keyring copy = KEYS__KEYRING__INIT;
    copy.lost_lineage = keyring_lineage(arena, ring);
    copy.values = ring->values;
    copy.n_values = ring->n_values;
    const err_t err = write_if_changed(arena, arena_printf(arena, "%s/" KEYRING_FILE, dir),
                                       msg_pack(arena, &ring->base), why);
    if (err || !ring->n_values) return err;
    return write_if_changed(arena, arena_printf(arena, "%s/" KEYRING_VALUES_FILE, dir),
                            msg_pack(arena, &copy.base), why);
}

// `ring` may be NULL.
static err_t write_all(arena_t *arena, const char *dir, const Keys__Keyring *ring,
                       const key_copies_t *copies, why_t *why) {
    // The front CA is read from its two files, under this lock (pki_open_or_create).
    const char *front_dir = arena_printf(arena, "%s/front-proxy", dir);
    err_t err = fs_make_dirs(front_dir, 0755, why);
    if (err) return err;
    CLEANUP(close_fdp) int lock = open(front_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0 || flock(lock, LOCK_EX)) return why_errno(why, errno, "lock %s", front_dir);
    err = keep_replaced(arena, dir, ring, copies, why);
    if (!err && ring) err = write_keyring(arena, dir, ring, why);
    for (key_part_t part = 0; !err && part < KEY_PART_COUNT; part++) {
        const key_copy_t names = key_copies_names.of[part];
        err = write_text(arena, dir, names.cert, copies->of[part].cert, why);
        if (!err) err = write_text(arena, dir, names.secret, copies->of[part].secret, why);
    }
    return err;
}

err_t keyring_write(const char *dir, const Keys__Keyring *ring, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const key_copies_t copies = key_copies_from_keyring(&arena, ring);
    return write_all(&arena, dir, ring, &copies, why);
}

err_t keyring_write_copies(const char *dir, const key_copies_t *copies, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    return write_all(&arena, dir, NULL, copies, why);
}
