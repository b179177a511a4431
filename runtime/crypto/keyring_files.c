#include "runtime/crypto/keyring_files.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <sys/file.h>
#include <unistd.h>

enum { FILE_MAX_BYTES = 4 << 20, SHA256_BYTES = 32, ID_BYTES = 6 };

const char *keyring_id_of(arena_t *arena, const char *secret) {
    uint8_t hash[SHA256_BYTES] = {0};
    text_t id = {.arena = arena};
    (void)gnutls_hash_fast(GNUTLS_DIG_SHA256, secret, strlen(secret), hash);
    for (size_t i = 0; i < ID_BYTES; i++) text_addf(&id, "%02x", hash[i]);
    return text_str(&id);
}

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

err_t keyring_read(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    const char *path = arena_printf(arena, "%s/" KEYRING_FILE, dir);
    text_t text = {.arena = arena};
    *ret_ring = NULL;
    err_t err = fs_read(path, FILE_MAX_BYTES, &text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    err = keyring_parse(arena, (bytes_t){(const uint8_t *)text.at, text.len}, ret_ring, why);
    if (!err) return ERR_OK;
    return why_set(why, err,
                   "%s is damaged. Type `sudo rm %s`, and start again; other masters then send "
                   "theirs. On the only master, if %s/secrets.keys exists, first name it as "
                   "`encryptionKeys` in apiserver.yaml",
                   path, path, dir);
}

static err_t read_text(arena_t *arena, const char *dir, const char *name, const char **ret_text,
                       why_t *why) {
    text_t text = {.arena = arena};
    err_t err = fs_read(arena_printf(arena, "%s/%s", dir, name), FILE_MAX_BYTES, &text, why);
    if (!err) *ret_text = text_str(&text);
    return err;
}

// The first rotation writes secrets.keys anew. After the loss of a keyring, that file has the only
// copies of its keys.
static err_t add_secrets_keys(arena_t *arena, const char *dir, Keys__Stage first,
                              Keys__Keyring *ring, why_t *why) {
    const char *text = NULL;
    err_t err = read_text(arena, dir, KEYRING_SECRETS_FILE, &text, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    char *rest = arena_strdup(arena, text);
    for (char *line; (line = strsep(&rest, "\n"));) {
        char *words = NULL;
        Keys__Key key = KEYS__KEY__INIT;
        key.purpose = KEYS__PURPOSE__SECRETS;
        key.stage = first;
        key.id = strtok_r(line, " \t\r", &words);
        if (!key.id || *key.id == '#') continue;
        key.secret = or_empty(strtok_r(NULL, " \t\r", &words));
        if (*key.secret ? !streq(key.secret, "lost") : first == KEYS__STAGE__ACTIVE)
            keyring_add(arena, ring, &key);
        first = KEYS__STAGE__RETIRED;
    }
    return ERR_OK;
}

static err_t read_signers(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    Keys__Key ca = KEYS__KEY__INIT, accounts = KEYS__KEY__INIT;
    err_t err = read_text(arena, dir, "ca.key", &ca.secret, why);
    if (!err) err = read_text(arena, dir, "ca.crt", &ca.cert, why);
    if (!err) err = read_text(arena, dir, "front-proxy/ca.key", &ca.front_secret, why);
    if (!err) err = read_text(arena, dir, "front-proxy/ca.crt", &ca.front_cert, why);
    if (err) return err;
    accounts.secret = ca.secret; // a cluster without sa.key signs tokens with it
    err = read_text(arena, dir, "sa.key", &accounts.secret, why);
    if (err && err != ERR_NOT_FOUND) return err;
    ca.purpose = KEYS__PURPOSE__CA;
    accounts.purpose = KEYS__PURPOSE__ACCOUNTS;
    ca.stage = accounts.stage = KEYS__STAGE__ACTIVE;
    ca.id = keyring_id_of(arena, ca.secret);
    accounts.id = keyring_id_of(arena, accounts.secret);
    *ret_ring = MSG_NEW(arena, Keys__Keyring, keys__keyring__descriptor);
    keyring_add(arena, *ret_ring, &ca);
    keyring_add(arena, *ret_ring, &accounts);
    return ERR_OK;
}

err_t keyring_from_files(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    err_t err = read_signers(arena, dir, ret_ring, why);
    return err ? err : add_secrets_keys(arena, dir, KEYS__STAGE__RETIRED, *ret_ring, why);
}

err_t keyring_of_secrets(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) {
    *ret_ring = MSG_NEW(arena, Keys__Keyring, keys__keyring__descriptor);
    return add_secrets_keys(arena, dir, KEYS__STAGE__RETIRED, *ret_ring, why);
}

const char *keyring_orphaned_secrets(arena_t *arena, const char *dir) {
    if (is_empty(dir) || !access(arena_printf(arena, "%s/" KEYRING_FILE, dir), F_OK)) return NULL;
    const char *path = arena_printf(arena, "%s/" KEYRING_SECRETS_FILE, dir);
    return access(path, F_OK) ? NULL : path;
}

// ---- writing ------------------------------------------------------------------------------------
static const char *print_secrets_keys(arena_t *arena, const Keys__Keyring *ring) {
    const Keys__Key *active = keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE);
    text_t text = {.arena = arena};
    if (!active) return "";
    if (is_empty(active->secret))
        text_add(&text, "identity\n");
    else
        text_addf(&text, "%s %s\n", active->id, active->secret);
    for (size_t i = 0; i < ring->n_keys; i++) {
        const Keys__Key *key = ring->keys[i];
        if (key != active && key->purpose == KEYS__PURPOSE__SECRETS && !is_empty(key->secret))
            text_addf(&text, "%s %s\n", key->id, key->secret);
    }
    return text_str(&text);
}

static err_t write_if_changed(arena_t *arena, const char *path, bytes_t content, why_t *why) {
    text_t old = {.arena = arena};
    if (!content.len || (!fs_read(path, FILE_MAX_BYTES, &old, NULL) &&
                         bytes_eq(content, (bytes_t){(const uint8_t *)old.at, old.len})))
        return ERR_OK;
    return fs_replace(path, content.at, content.len, has_suffix(path, ".crt") ? 0644 : 0600, why);
}

err_t keyring_write(const char *dir, const Keys__Keyring *ring, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const Keys__Key *ca = keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__ACTIVE);
    const Keys__Key *accounts = keyring_find(ring, KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__ACTIVE);
    const Keys__Key *front = keyring_front_signer(ring);
    const struct {
        const char *name;
        bytes_t content;
    } files[] = {{KEYRING_FILE, msg_pack(&arena, &ring->base)},
                 {"ca.crt", bytes_of_str(keyring_bundle(&arena, ring))},
                 {"ca.key", bytes_of_str(ca->secret)},
                 {"sa.key", bytes_of_str(accounts->secret)},
                 {"front-proxy/ca.crt", bytes_of_str(front->front_cert)},
                 {"front-proxy/ca.key", bytes_of_str(front->front_secret)},
                 {KEYRING_SECRETS_FILE, bytes_of_str(print_secrets_keys(&arena, ring))}};
    // The front CA is read from its two files, under this lock (pki_open_or_create).
    const char *front_dir = arena_printf(&arena, "%s/front-proxy", dir);
    err_t err = fs_make_dirs(front_dir, 0755, why);
    if (err) return err;
    CLEANUP(close_fdp) int lock = open(front_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0 || flock(lock, LOCK_EX)) return why_errno(why, errno, "lock %s", front_dir);
    for (size_t i = 0; !err && i < LENGTH_OF(files); i++)
        err = write_if_changed(&arena, arena_printf(&arena, "%s/%s", dir, files[i].name),
                               files[i].content, why);
    return err;
}

err_t keyring_rebuild(const char *dir, uint64_t generation, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Keys__Keyring *ring = NULL;
    err_t err = read_signers(&arena, dir, &ring, why);
    if (!err) err = add_secrets_keys(&arena, dir, KEYS__STAGE__ACTIVE, ring, why);
    if (err) return err;
    ring->generation = generation;
    return keyring_write(dir, ring, why);
}
