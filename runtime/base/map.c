#include "runtime/base/map.h"
#include "runtime/base/hash.h"

// One allocation has the entries in the order of their insertion, and behind them an index of `cap`
// places with linear probing. A place has the number of an entry, from 1, or 0. The hash is keyed
// with a secret, so users cannot choose keys that collide, and it has no effect on a walk.
//
// A removed entry stays, without a value, until the entries are full and the table is built anew.
// A map that is empty again holds no memory: most are, most of the time.
enum { CAP_MIN = 4 };

struct map_slot {
    char *key; // owned or borrowed
    uint64_t hash;
    void *value;
};
struct imap_slot {
    uint64_t key;
    void *value;
};

static size_t entries_max(size_t cap) { return cap / 4 * 3; }
#define INDEX_OF(m) ((uint32_t *)((m)->slots + entries_max((m)->cap)))

static size_t next_cap(size_t cap, size_t len) {
    assert(cap < UINT32_MAX / 2);
    return !cap ? CAP_MIN : len * 2 >= cap ? cap * 2 : cap;
}

static void *table_new(size_t cap, size_t entry_bytes) {
    return mem_new(entries_max(cap) * entry_bytes + cap * sizeof(uint32_t));
}

// Takes the place of a removed entry, too. Else a key that comes and goes would leave a long run.
#define APPEND(m, hash, filled)                                                                \
    do {                                                                                       \
        uint32_t *index = INDEX_OF(m);                                                         \
        size_t at = (hash) & ((m)->cap - 1);                                                   \
        while (index[at] && (m)->slots[index[at] - 1].value) at = (at + 1) & ((m)->cap - 1); \
        (m)->slots[(m)->used++] = (filled);                                                    \
        index[at] = (uint32_t)(m)->used;                                                       \
    } while (0)

// ---- string keys --------------------------------------------------------------------------------

static map_slot_t *find(const map_t *m, const char *key, size_t len, uint64_t hash) {
    if (!m->cap) return NULL;
    const uint32_t *index = INDEX_OF(m);
    for (size_t i = hash & (m->cap - 1); index[i]; i = (i + 1) & (m->cap - 1)) {
        map_slot_t *slot = &m->slots[index[i] - 1];
        if (slot->hash == hash && slot->value && strncmp(slot->key, key, len) == 0 &&
            slot->key[len] == 0)
            return slot;
    }
    return NULL;
}

static void append(map_t *m, map_slot_t filled) {
    APPEND(m, filled.hash, filled);
}

static void make_room(map_t *m) {
    if (m->used < entries_max(m->cap)) return;
    map_t next = {.len = m->len, .cap = next_cap(m->cap, m->len), .borrows_keys = m->borrows_keys};
    next.slots = table_new(next.cap, sizeof *next.slots);
    for (size_t i = 0; i < m->used; i++)
        if (m->slots[i].value) append(&next, m->slots[i]);
    free(m->slots);
    *m = next;
}

void *map_get_n(const map_t *m, const char *key, size_t len) {
    map_slot_t *slot = find(m, key, len, hash_words(key, len));
    return slot ? slot->value : NULL;
}

void *map_get(const map_t *m, const char *key) { return map_get_n(m, key, strlen(key)); }

void *map_put(map_t *m, const char *key, void *value) {
    assert(value);
    size_t len = strlen(key);
    uint64_t hash = hash_words(key, len);
    map_slot_t *slot = find(m, key, len, hash);
    if (slot) {
        void *old = slot->value;
        slot->value = value;
        if (m->borrows_keys) slot->key = (char *)key; // the old one may go with its value
        return old;
    }
    make_room(m);
    append(m, (map_slot_t){m->borrows_keys ? (char *)key : str_dup_n(key, len), hash, value});
    m->len++;
    return NULL;
}

void *map_remove(map_t *m, const char *key) {
    size_t len = strlen(key);
    map_slot_t *slot = find(m, key, len, hash_words(key, len));
    if (!slot) return NULL;
    void *old = slot->value;
    if (!m->borrows_keys) free(slot->key);
    *slot = (map_slot_t){0};
    if (--m->len == 0) map_done(m);
    return old;
}

void map_done(map_t *m) {
    for (size_t i = 0; i < m->used && !m->borrows_keys; i++) free(m->slots[i].key);
    free(m->slots);
    *m = (map_t){.borrows_keys = m->borrows_keys};
}

bool map_next(const map_t *m, size_t *at, const char **ret_key, void **ret_value) {
    while (*at < m->used) {
        const map_slot_t *slot = &m->slots[(*at)++];
        if (!slot->value) continue;
        if (ret_key) *ret_key = slot->key;
        if (ret_value) *ret_value = slot->value;
        return true;
    }
    return false;
}

static int key_order(const void *a, const void *b) {
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char **map_sorted_keys(const map_t *m) {
    const char **keys = mem_new((m->len + 1) * sizeof *keys);
    size_t at = 0, len = 0;
    while (map_next(m, &at, &keys[len], NULL)) len++;
    qsort(keys, len, sizeof *keys, key_order);
    return keys;
}

// ---- number keys --------------------------------------------------------------------------------

static imap_slot_t *ifind(const imap_t *m, uint64_t key) {
    if (!m->cap) return NULL;
    const uint32_t *index = INDEX_OF(m);
    for (size_t i = hash_number(key) & (m->cap - 1); index[i]; i = (i + 1) & (m->cap - 1)) {
        imap_slot_t *slot = &m->slots[index[i] - 1];
        if (slot->key == key && slot->value) return slot;
    }
    return NULL;
}

static void iappend(imap_t *m, imap_slot_t filled) {
    APPEND(m, hash_number(filled.key), filled);
}

void *imap_get(const imap_t *m, uint64_t key) {
    imap_slot_t *slot = ifind(m, key);
    return slot ? slot->value : NULL;
}

void *imap_put(imap_t *m, uint64_t key, void *value) {
    assert(value);
    imap_slot_t *slot = ifind(m, key);
    if (slot) {
        void *old = slot->value;
        slot->value = value;
        return old;
    }
    if (m->used == entries_max(m->cap)) {
        imap_t next = {.len = m->len, .cap = next_cap(m->cap, m->len)};
        next.slots = table_new(next.cap, sizeof *next.slots);
        for (size_t i = 0; i < m->used; i++)
            if (m->slots[i].value) iappend(&next, m->slots[i]);
        free(m->slots);
        *m = next;
    }
    iappend(m, (imap_slot_t){key, value});
    m->len++;
    return NULL;
}

void *imap_remove(imap_t *m, uint64_t key) {
    imap_slot_t *slot = ifind(m, key);
    if (!slot) return NULL;
    void *old = slot->value;
    slot->value = NULL;
    if (--m->len == 0) imap_done(m);
    return old;
}

void imap_done(imap_t *m) {
    free(m->slots);
    *m = (imap_t){0};
}

bool imap_next(const imap_t *m, size_t *at, uint64_t *ret_key, void **ret_value) {
    while (*at < m->used) {
        const imap_slot_t *slot = &m->slots[(*at)++];
        if (!slot->value) continue;
        if (ret_key) *ret_key = slot->key;
        if (ret_value) *ret_value = slot->value;
        return true;
    }
    return false;
}
