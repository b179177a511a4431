#include "runtime/base/arena.h"
#include "runtime/base/budget.h"
#include <stdarg.h>

int text_print(char *to, size_t room, const char *fmt, va_list args) PRINTF_LIKE(3, 0); // text.c

enum {
    CHUNK_MIN_BYTES = 4096 - 64,  // one page with malloc's own header
    CHUNK_KEEP_BYTES = 64 * 1024, // what a cleared arena may hold on to between rounds
    CHUNK_MAX_BYTES = 4 << 20,    // malloc gives a block of this size back to the kernel at once
    ALLOCATION_STEPS = 4,         // stands for the work that fills the memory, too
    SMALL_BYTES = 64,             // so much is zeroed without a call
};

struct arena_chunk {
    arena_chunk_t *next;
    size_t len, cap;
    uint8_t at[] __attribute__((aligned(ARENA_ALIGN_BYTES)));
};

static arena_chunk_t *chunk_new(size_t cap) {
    budget_take_bytes(cap);
    arena_chunk_t *chunk = mem_resize(NULL, sizeof *chunk + cap);
    chunk->next = NULL;
    chunk->len = 0;
    chunk->cap = cap;
    return chunk;
}

static void chunk_free(arena_chunk_t *chunk) {
    if (chunk) budget_give_bytes(chunk->cap);
    free(chunk);
}

// Doubling keeps the number of chunks logarithmic in what is used.
__attribute__((noinline)) static void add_chunk(arena_t *a, size_t need) {
    size_t cap = a->head ? a->head->cap * 2 : CHUNK_MIN_BYTES;
    if (cap > CHUNK_MAX_BYTES) cap = CHUNK_MAX_BYTES;
    arena_chunk_t *chunk = chunk_new(need > cap ? need : cap);
    chunk->next = a->head;
    a->head = chunk;
}

static ALWAYS_INLINE void *take(arena_t *a, size_t size) {
    size_t need = (size + ARENA_ALIGN_BYTES - 1) & ~(size_t)(ARENA_ALIGN_BYTES - 1);
    if (need < size || (a->limit && (need > a->limit || a->used > a->limit - need))) {
        a->hit_limit = true;
        return NULL;
    }
    if (need == 0) need = ARENA_ALIGN_BYTES;
    budget_spend(ALLOCATION_STEPS);
    if (!a->head || a->head->cap - a->head->len < need) add_chunk(a, need);
    void *at = a->head->at + a->head->len;
    a->head->len += need;
    a->used += need;
    return at;
}

void *arena_take(arena_t *a, size_t size) { return take(a, size); }

void *arena_alloc(arena_t *a, size_t size) {
    uint8_t *at = take(a, size);
    if (!at) return NULL;
    // This may zero unused bytes of the chunk, too.
    if (size <= SMALL_BYTES && a->head->at + a->head->cap - at >= SMALL_BYTES)
        return memset(at, 0, SMALL_BYTES);
    return memset(at, 0, size);
}

void arena_reserve(arena_t *a, size_t size) {
    size_t need = (size + ARENA_ALIGN_BYTES - 1) & ~(size_t)(ARENA_ALIGN_BYTES - 1);
    assert(need >= size);
    if (a->head && a->head->cap - a->head->len >= need) return;
    arena_chunk_t *chunk = chunk_new(need);
    chunk->next = a->head;
    a->head = chunk;
}

void arena_clear(arena_t *a) {
    arena_chunk_t *kept = NULL;
    while (a->head) {
        arena_chunk_t *chunk = a->head;
        a->head = chunk->next;
        bool keep = chunk->cap <= CHUNK_KEEP_BYTES && (!kept || kept->cap < chunk->cap);
        if (keep) {
            chunk_free(kept);
            kept = chunk;
        } else {
            chunk_free(chunk);
        }
    }
    if (kept) {
        kept->next = NULL;
        kept->len = 0;
    }
    a->head = kept;
    a->used = 0;
    a->hit_limit = false;
}

void arena_done(arena_t *a) {
    arena_clear(a);
    chunk_free(a->head);
    a->head = NULL;
}

char *arena_strdup(arena_t *a, const char *s) { return s ? arena_strndup(a, s, strlen(s)) : NULL; }

char *arena_strndup(arena_t *a, const char *s, size_t len) {
    char *copy = take(a, len + 1);
    if (copy && len) memcpy(copy, s, len);
    if (copy) copy[len] = 0;
    return copy;
}

void *arena_dup(arena_t *a, const void *at, size_t size) {
    void *copy = take(a, size);
    if (copy && size) memcpy(copy, at, size);
    return copy;
}

char *arena_printf(arena_t *a, const char *fmt, ...) {
    va_list args, again;
    va_start(args, fmt);
    va_copy(again, args);
    // Straight to where it will lie; most texts fit into what is left of the chunk.
    size_t room = a->head ? a->head->cap - a->head->len : 0;
    char *there = room ? (char *)a->head->at + a->head->len : NULL;
    int len = text_print(there, room, fmt, args);
    va_end(args);
    assert(len >= 0);
    char *text = arena_take(a, (size_t)len + 1);
    if (text && text != there) text_print(text, (size_t)len + 1, fmt, again);
    va_end(again);
    return text;
}
