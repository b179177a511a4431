#include "runtime/crypto/keyring_lineage.h"
#include "runtime/base/text.h"
#include "runtime/crypto/key_copies.h"
#include "runtime/crypto/keyring_values.h"

// Returns NULL for a key that does not count.
static const char *mark_of(arena_t *arena, const Keys__Key *key) {
    if (key->purpose == KEYS__PURPOSE__SECRETS) return NULL;
    const char *text = key->purpose == KEYS__PURPOSE__CA ? key->front_cert : key->secret;
    return is_empty(text) ? NULL : keyring_id_of(arena, text);
}

const char *keyring_lineage(arena_t *arena, const Keys__Keyring *ring) {
    text_t text = {.arena = arena};
    text_add(&text, or_empty(ring->lost_lineage));
    for (size_t i = 0; i < ring->n_keys; i++) {
        const char *mark = mark_of(arena, ring->keys[i]);
        if (mark && !strstr(text_str(&text), mark))
            text_addf(&text, "%s%s", text.len ? " " : "", mark);
    }
    return text_str(&text);
}

bool keyring_lineages_overlap(const char *one, const char *other) {
    CLEANUP(arena_done) arena_t arena = {0};
    char *rest = arena_strdup(&arena, one);
    for (const char *mark; (mark = strsep(&rest, " "));)
        if (*mark && strstr(other, mark)) return true;
    return false;
}

bool keyring_is_of_lineage(const Keys__Keyring *ring, const char *lineage) {
    CLEANUP(arena_done) arena_t arena = {0};
    return keyring_lineages_overlap(keyring_lineage(&arena, ring), lineage);
}

const Keys__Keyring *keyring_after_offer(arena_t *arena, const Keys__Keyring *own, bool is_stored,
                                         const Keys__Keyring *offered) {
    if (!keyring_is_of_lineage(offered, keyring_lineage(arena, own))) return NULL;
    return is_stored ? keyring_merge(arena, own, offered)
                     : keyring_values_merge(arena, offered, own);
}
