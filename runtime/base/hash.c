#include "runtime/base/hash.h"
#include "runtime/base/rng.h"

uint32_t hash_fnv32a(const void *at, size_t len) {
    uint32_t h = 0x811c9dc5u;
    for (const uint8_t *p = at; len--; p++) h = (h ^ *p) * 0x01000193u;
    return h;
}

uint64_t hash_fnv64a_more(uint64_t h, const void *at, size_t len) {
    for (const uint8_t *p = at; len--; p++) h = (h ^ *p) * 0x100000001b3ull;
    return h;
}

uint64_t hash_fnv64a(const void *at, size_t len) {
    return hash_fnv64a_more(HASH_FNV64_START, at, len);
}

// Both halves of the product: every bit of the input reaches every bit of the hash.
static uint64_t fold(uint64_t a, uint64_t b) {
    unsigned __int128 product = (unsigned __int128)a * b;
    return (uint64_t)product ^ (uint64_t)(product >> 64);
}

static uint64_t secret;

// It runs before other constructors, which may fill a map.
__attribute__((constructor(101))) static void secret_draw(void) { secret = rng_seed_from_kernel(); }

// The finaliser of splitmix64 spreads consecutive numbers.
uint64_t hash_number(uint64_t number) {
    uint64_t z = number ^ secret;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ull;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebull;
    return z ^ (z >> 31);
}

uint64_t hash_words(const void *at, size_t len) {
    const uint64_t odd = 0x9e3779b97f4a7c15ull;
    const uint8_t *p = at;
    uint64_t h = fold(len ^ secret, odd), word;
    for (; len >= sizeof word; p += sizeof word, len -= sizeof word) {
        memcpy(&word, p, sizeof word);
        h = fold(h ^ word, odd);
    }
    word = 0;
    memcpy(&word, p, len);
    return fold(h ^ word, odd);
}

uint64_t hash_words_more(uint64_t hash, const void *at, size_t len) {
    const uint64_t both[] = {hash, hash_words(at, len)};
    return hash_words(both, sizeof both);
}

// Three lanes, none of which waits for another: the processor multiplies them at the same time. The
// sum tells two blocks of a lane from the same in the other order. Both factors have the secret,
// since a factor of 0 would erase the lane.
uint64_t hash_object(const void *at, size_t len) {
    static const uint64_t odd[] = {0x9e3779b97f4a7c15ull, 0xc2b2ae3d27d4eb4full,
                                   0x165667b19e3779f9ull};
    enum { LANES = LENGTH_OF(odd) };
    uint64_t lanes[LANES] = {len ^ secret, len + secret, len - secret}, words[LANES][2];
    const uint8_t *p = at;
    for (; len >= sizeof words; p += sizeof words, len -= sizeof words) {
        memcpy(words, p, sizeof words);
        for (size_t i = 0; i < LANES; i++)
            lanes[i] = fold(words[i][0] ^ odd[i] ^ secret, words[i][1] ^ lanes[i]) + odd[i];
    }
    return hash_words(lanes, sizeof lanes) ^ hash_words(p, len);
}
