#include "runtime/crypto/sealed.h"
#include "runtime/base/fs.h"
#include "runtime/base/vec.h"
#include "runtime/format/base64.h"
#include "runtime/io/typed_file.h"
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <stdio.h>
#include <sys/stat.h>

#define MAGIC "k8s:enc:troupe:v1:"
enum { KEY_BYTES = 32, SALT_BYTES = 32, NONCE_BYTES = 12, TAG_BYTES = 16, NAME_MAX_BYTES = 64 };

typedef struct {
    char name[NAME_MAX_BYTES + 1];
    uint8_t key[KEY_BYTES];
    bool is_identity; // does not encrypt
    bool is_lost;     // has no key: values of this name need not open
    bool is_next;     // another master may encrypt with it already
} sealed_key_t;
struct sealed_keys {
    VEC(sealed_key_t) all;
};

// ---- the file -----------------------------------------------------------------------------------
static bool parse_line(char *line, sealed_key_t *ret) {
    char *name = strtok_r(line, " \t\r\n", &line), *text = strtok_r(NULL, " \t\r\n", &line);
    uint8_t key[KEY_BYTES * 2];
    size_t len = 0;
    *ret = (sealed_key_t){.is_identity = streq(name, "identity")};
    if (strlen(name) > NAME_MAX_BYTES || strchr(name, ':')) return false;
    memcpy(ret->name, name, strlen(name) + 1);
    if (ret->is_identity) return !text;
    ret->is_lost = text && streq(text, "lost");
    if (ret->is_lost) return true;
    if (!text || strlen(text) > sizeof key) return false;
    if (base64_parse(text, strlen(text), key, &len) || len != KEY_BYTES) return false;
    memcpy(ret->key, key, KEY_BYTES);
    return true;
}

static err_t read_lines(char *text, const char *path, sealed_keys_t *keys, text_t *warnings,
                        why_t *why) {
    typed_lines_t lines = {.rest = text};
    for (char *line; (line = typed_lines_next(&lines));) {
        sealed_key_t key;
        if (!parse_line(line, &key))
            return why_set(why, ERR_INVALID,
                           "%s:%zu: expected NAME and 32 bytes in base64, as from "
                           "`head -c 32 /dev/urandom | base64`",
                           path, lines.number);
        if (key.is_lost && !keys->all.len)
            return why_set(why, ERR_INVALID, "%s:%zu: the first line must be a key or `identity`",
                           path, lines.number);
        for (size_t i = 0; !key.is_lost && i < keys->all.len; i++)
            if (streq(keys->all.at[i].name, key.name))
                typed_warn(warnings, path, lines.number,
                           "an earlier key has the same name, so each start encrypts its Secrets "
                           "again");
        vec_push(&keys->all, key);
    }
    return keys->all.len ? ERR_OK : why_set(why, ERR_INVALID, "%s has no key", path);
}

static err_t read_keys(const char *path, sealed_keys_t **ret_keys, text_t *warnings, why_t *why) {
    struct stat st;
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY | O_NONBLOCK, 0);
    if (fd < 0 || fstat(fd, &st) < 0) return why_errno(why, errno, "read the keys in %s", path);
    if (st.st_mode & (S_IRWXG | S_IRWXO))
        return why_set(why, ERR_INVALID, "%s can be read by others; set its mode to 0600", path);
    arena_t arena = {0};
    text_t text;
    sealed_keys_t *keys = NEW(sealed_keys_t);
    err_t err = typed_file_read(&arena, path, &text, why);
    if (!err) err = read_lines(text.at, path, keys, warnings, why);
    arena_done(&arena);
    if (err)
        sealed_keys_destroy(&keys);
    else
        *ret_keys = keys;
    return err;
}

err_t sealed_keys_read(const char *path, sealed_keys_t **ret_keys, why_t *why) {
    return read_keys(path, ret_keys, NULL, why);
}

err_t sealed_keys_check(const char *path, text_t *warnings, why_t *why) {
    sealed_keys_t *keys = NULL;
    err_t err = read_keys(path, &keys, warnings, why);
    sealed_keys_destroy(&keys);
    return err;
}

sealed_keys_t *sealed_keys_parse(bytes_t content) {
    CLEANUP(arena_done) arena_t arena = {0};
    sealed_keys_t *keys = NEW(sealed_keys_t);
    char *text = typed_text(&arena, (const char *)content.at, content.len).at;
    if (read_lines(text, "", keys, NULL, NULL)) sealed_keys_destroy(&keys);
    return keys;
}

bool sealed_text_is_valid(const char *text) {
    sealed_keys_t *keys = sealed_keys_parse((bytes_t){(const uint8_t *)text, strlen(text)});
    bool is_valid = keys;
    sealed_keys_destroy(&keys);
    return is_valid;
}

static void add_from_keyring(sealed_keys_t *keys, const Keys__Key *from) {
    sealed_key_t key;
    char *line =
        is_empty(from->secret) ? str_dup("identity") : str_printf("%s %s", from->id, from->secret);
    bool is_read = parse_line(line, &key);
    key.is_next = from->stage == KEYS__STAGE__NEXT;
    if (is_read) vec_push(&keys->all, key);
    free(line);
}

static bool has_key(const sealed_keys_t *keys, const sealed_key_t *key) {
    for (size_t i = 0; i < keys->all.len; i++)
        if (streq(keys->all.at[i].name, key->name) && keys->all.at[i].is_lost == key->is_lost &&
            memcmp(keys->all.at[i].key, key->key, KEY_BYTES) == 0)
            return true;
    return false;
}

sealed_keys_t *sealed_keys_join(const sealed_keys_t *of_file, const Keys__Keyring *ring) {
    const Keys__Key *active = keyring_sealing_key(ring, of_file);
    if (!of_file && !active && !keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__NEXT) &&
        !keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__RETIRED))
        return NULL;
    sealed_keys_t *keys = NEW(sealed_keys_t);
    if (active)
        add_from_keyring(keys, active);
    else if (of_file)
        vec_push(&keys->all, of_file->all.at[0]);
    if (!keys->all.len) add_from_keyring(keys, &(Keys__Key){.stage = KEYS__STAGE__ACTIVE});
    for (size_t i = 0; ring && i < ring->n_keys; i++)
        if (ring->keys[i] != active && ring->keys[i]->purpose == KEYS__PURPOSE__SECRETS)
            add_from_keyring(keys, ring->keys[i]);
    // The file may be the keyring's own copy.
    for (size_t i = 0; of_file && i < of_file->all.len; i++)
        if (!has_key(keys, &of_file->all.at[i])) vec_push(&keys->all, of_file->all.at[i]);
    return keys;
}

void sealed_keys_add(sealed_keys_t *keys, sealed_keys_t **more) {
    for (size_t i = 0; keys && *more && i < (*more)->all.len; i++)
        if (!has_key(keys, &(*more)->all.at[i])) vec_push(&keys->all, (*more)->all.at[i]);
    sealed_keys_destroy(more);
}

void sealed_keys_destroy(sealed_keys_t **keys) {
    sealed_keys_t *k = x_steal(keys);
    if (!k) return;
    if (k->all.len) gnutls_memset(k->all.at, 0, k->all.len * sizeof *k->all.at);
    vec_done(&k->all);
    free(k);
}

const char *sealed_keys_first(const sealed_keys_t *keys) { return keys->all.at[0].name; }

// ---- one value ----------------------------------------------------------------------------------
// The name of its key, and what is behind that. False: it is not sealed.
static bool read_head(bytes_t value, bytes_t *ret_name, bytes_t *ret_rest) {
    size_t head = sizeof MAGIC - 1;
    if (value.len < head || memcmp(value.at, MAGIC, head) != 0) return false;
    const uint8_t *end = memchr(value.at + head, ':', value.len - head);
    if (!end) return false;
    size_t name_len = (size_t)(end - value.at) - head;
    *ret_name = (bytes_t){value.at + head, name_len};
    *ret_rest = (bytes_t){end + 1, value.len - head - name_len - 1};
    return true;
}

static bool has_name(const sealed_key_t *key, bytes_t name) {
    // Earlier releases took a byte-order mark for a part of the first key's name, and stored it.
    static const uint8_t mark[] = {0xEF, 0xBB, 0xBF};
    if (name.len > sizeof mark && memcmp(name.at, mark, sizeof mark) == 0)
        name = (bytes_t){name.at + sizeof mark, name.len - sizeof mark};
    return !key->is_identity && bytes_eq(bytes_of_str(key->name), name);
}

// Counts the lines of this name: those with a key, or those that declare one lost.
static size_t count_named(const sealed_keys_t *keys, bytes_t name, bool is_lost) {
    size_t count = 0;
    for (size_t i = 0; keys && i < keys->all.len; i++)
        count += keys->all.at[i].is_lost == is_lost && has_name(&keys->all.at[i], name);
    return count;
}

static gnutls_aead_cipher_hd_t cipher_of(const sealed_key_t *key, const uint8_t *salt) {
    uint8_t own[KEY_BYTES];
    gnutls_aead_cipher_hd_t cipher;
    int code = gnutls_hmac_fast(GNUTLS_MAC_SHA256, key->key, KEY_BYTES, salt, SALT_BYTES, own);
    const gnutls_datum_t datum = {own, sizeof own};
    if (code >= 0) code = gnutls_aead_cipher_init(&cipher, GNUTLS_CIPHER_AES_256_GCM, &datum);
    gnutls_memset(own, 0, sizeof own);
    assert(code >= 0); // both are in every GnuTLS
    return cipher;
}

static const uint8_t nonce[NONCE_BYTES]; // a key of this value alone needs no other

bytes_t sealed_close(arena_t *arena, const sealed_keys_t *keys, bytes_t place, bytes_t value) {
    const sealed_key_t *key = keys ? &keys->all.at[0] : NULL;
    if (!key || key->is_identity) return value;
    size_t head = sizeof MAGIC - 1 + strlen(key->name) + 1, room = value.len + TAG_BYTES;
    uint8_t *out = arena_alloc(arena, head + SALT_BYTES + room + 1), *salt = out + head;
    snprintf((char *)out, head + 1, MAGIC "%s:", key->name);
    int code = gnutls_rnd(GNUTLS_RND_NONCE, salt, SALT_BYTES);
    assert(code >= 0); // GnuTLS has seeded it at the start
    gnutls_aead_cipher_hd_t cipher = cipher_of(key, salt);
    code = gnutls_aead_cipher_encrypt(cipher, nonce, sizeof nonce, place.at, place.len, TAG_BYTES,
                                      value.at, value.len, salt + SALT_BYTES, &room);
    gnutls_aead_cipher_deinit(cipher);
    assert(code >= 0);
    return (bytes_t){out, head + SALT_BYTES + room};
}

static bytes_t decrypt(arena_t *arena, const sealed_key_t *key, bytes_t place, bytes_t rest) {
    if (rest.len < SALT_BYTES + TAG_BYTES) return (bytes_t){0};
    size_t len = rest.len - SALT_BYTES - TAG_BYTES;
    uint8_t *out = arena_alloc(arena, len + 1);
    gnutls_aead_cipher_hd_t cipher = cipher_of(key, rest.at);
    int code =
        gnutls_aead_cipher_decrypt(cipher, nonce, sizeof nonce, place.at, place.len, TAG_BYTES,
                                   rest.at + SALT_BYTES, rest.len - SALT_BYTES, out, &len);
    gnutls_aead_cipher_deinit(cipher);
    return code < 0 ? (bytes_t){0} : (bytes_t){out, len};
}

bytes_t sealed_open(arena_t *arena, const sealed_keys_t *keys, bytes_t place, bytes_t value) {
    bytes_t name, rest, opened = {0};
    if (!read_head(value, &name, &rest)) return value;
    for (size_t i = 0; keys && i < keys->all.len && !opened.at; i++)
        if (!keys->all.at[i].is_lost && has_name(&keys->all.at[i], name))
            opened = decrypt(arena, &keys->all.at[i], place, rest);
    return opened;
}

const char *sealed_problem(arena_t *arena, const sealed_keys_t *keys, bytes_t place,
                           bytes_t value) {
    bytes_t name, rest;
    if (!read_head(value, &name, &rest) || count_named(keys, name, true) ||
        sealed_open(arena, keys, place, value).at)
        return NULL;
    const char *text = arena_strndup(arena, (const char *)name.at, name.len);
    if (!count_named(keys, name, false))
        return arena_printf(
            arena,
            "is encrypted with key \"%s\": add it to the file that encryptionKeys names if it is "
            "your own. If Troupe made it, type `sudo troupe restore FILE --keys` with the "
            "newest backup, and restart Troupe. If it is lost for good, let that file have a new "
            "key "
            "and the line \"%s lost\"",
            text, text);
    return arena_printf(arena,
                        "is encrypted with another key \"%s\" than this master has: add the "
                        "original line to the file that encryptionKeys names. If that key is lost "
                        "for good, add the line \"%s lost\"",
                        text, text);
}

const char *sealed_key_name(arena_t *arena, bytes_t value) {
    bytes_t name, rest;
    if (!read_head(value, &name, &rest)) return nullptr;
    return arena_strndup(arena, (const char *)name.at, name.len);
}

bool sealed_is_current(const sealed_keys_t *keys, bytes_t value) {
    bytes_t name, rest;
    const sealed_key_t *first = keys ? &keys->all.at[0] : NULL;
    bool is_sealed = read_head(value, &name, &rest);
    for (size_t i = 0; keys && i < keys->all.len; i++) {
        const sealed_key_t *key = &keys->all.at[i];
        if (key->is_next && (is_sealed ? has_name(key, name) : key->is_identity)) return true;
    }
    if (!first || first->is_identity) return !is_sealed;
    // If two keys have the name, the value may belong to either.
    return is_sealed && has_name(first, name) && count_named(keys, name, false) == 1;
}
