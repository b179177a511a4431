#include "actors/machine/topology/first_keyring.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/new_key.h"
#include "runtime/crypto/pki.h"

// Each rotation ranks above it, and a keyring that is made anew after a loss ranks below it.
constexpr uint64_t FIRST_GENERATION = 2;

static err_t make_ca(const char *dir, why_t *why) {
    pki_ca_t *ca = nullptr;
    const err_t err = pki_open_or_create(dir, &ca, why);
    pki_close(&ca);
    return err;
}

err_t first_keyring_make(const char *dir, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    if (!fs_is_missing(arena_printf(&arena, "%s/" KEYRING_FILE, dir))) return ERR_OK;
    Keys__Keyring *ring = nullptr;
    Keys__Key key;
    Keys__Step step = KEYS__STEP__INIT;
    step.purpose = KEYS__PURPOSE__SECRETS;
    err_t err = fs_make_dirs(dir, 0755, why);
    if (!err) err = make_ca(dir, why);
    if (!err) err = make_ca(arena_printf(&arena, "%s/front-proxy", dir), why);
    if (!err) err = keyring_from_files(&arena, dir, &ring, why);
    if (!err) err = new_key_make(&arena, ring, &step, &key, why);
    if (err) return err;
    key.id = arena_printf(&arena, KEYRING_FIRST_PREFIX "%s", key.id);
    key.stage = KEYS__STAGE__ACTIVE;
    keyring_add(&arena, ring, &key);
    ring->generation = FIRST_GENERATION;
    return keyring_write(dir, ring, why);
}
