// The keys of a new cluster.
#include "actors/machine/topology/first_keyring.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/sealed.h"
#include "runtime/io/tree_remove.h"
#include "support/leaks.h"

// Returns the name of the key that seals a value.
static const char *sealing_name(arena_t *arena, const char *key_file, const Keys__Keyring *ring) {
    sealed_keys_t *of_file = key_file ? sealed_keys_parse(bytes_of_str(key_file)) : nullptr;
    sealed_keys_t *keys = sealed_keys_join(of_file, ring);
    const bytes_t sealed = sealed_close(arena, keys, bytes_of_str("place"), bytes_of_str("value"));
    sealed_keys_destroy(&keys);
    sealed_keys_destroy(&of_file);
    return or_empty(sealed_key_name(arena, sealed));
}

Test(first_keyring, it_encrypts_until_the_user_names_other_keys_and_is_made_once)
{
    static const char own[] = "own AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n";
    char dir[] = "/tmp/troupe-first-XXXXXX";
    arena_t arena = {};
    Keys__Keyring *ring = nullptr, *again = nullptr;
    cr_assert(mkdtemp(dir));
    cr_assert(!first_keyring_make(dir, nullptr) && !keyring_read(&arena, dir, &ring, nullptr));
    cr_assert(!first_keyring_make(dir, nullptr) && !keyring_read(&arena, dir, &again, nullptr));
    cr_expect(key_copies_keyring_is_sound(ring));
    cr_expect(has_prefix(sealing_name(&arena, nullptr, ring), KEYRING_FIRST_PREFIX));
    cr_expect_str_eq(sealing_name(&arena, nullptr, again), sealing_name(&arena, nullptr, ring));
    cr_expect_str_eq(sealing_name(&arena, own, ring), "own");
    cr_expect_str_eq(sealing_name(&arena, "identity\n", ring), "");
    cr_expect_eq(tree_remove(dir, TREE_MOUNTS_STAY, nullptr), ERR_OK);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
