// The floor: arena, text, maps, blobs, errors, dice.
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/base/rng.h"
#include "runtime/base/text.h"
#include "runtime/base/utf8.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"
#include "support/leaks.h"
#include <errno.h>
#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

Test(arena, refuses_past_its_limit_and_recovers_when_cleared)
{
    arena_t a = {.limit = 4096};
    cr_assert_not_null(arena_alloc(&a, 4000));
    cr_assert_null(arena_alloc(&a, 4000));
    cr_assert(a.hit_limit);
    cr_assert_null(arena_alloc(&a, SIZE_MAX));
    arena_clear(&a);
    cr_assert_not(a.hit_limit);
    char *zeroed = arena_alloc(&a, 4000);
    for (int i = 0; i < 4000; i++) cr_assert_eq(zeroed[i], 0);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(text, grows_on_heap_and_arena_alike)
{
    arena_t a = {0};
    text_t heap = TEXT_HEAP, inside = {.arena = &a};
    for (int i = 0; i < 1000; i++) text_addf(&heap, "%d,", i), text_addf(&inside, "%d,", i);
    cr_assert_str_eq(heap.at, inside.at);
    cr_assert_eq(heap.len, strlen(heap.at));
    text_done(&heap);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(text, columns_count_characters_not_bytes)
{
    text_t t = TEXT_HEAP;
    text_add(&t, "ab,…");
    text_pad(&t, 6, 0);
    text_add(&t, "|");
    cr_assert_str_eq(text_str(&t), "ab,…  |");
    text_done(&t);
    ASSERT_NO_LEAKS();
}

Test(map, holds_what_was_put_through_growth_and_removal)
{
    map_t m = {0};
    imap_t im = {0};
    static int values[5000];
    char key[16];
    for (int i = 0; i < 5000; i++) {
        snprintf(key, sizeof key, "k%d", i);
        cr_assert_null(map_put(&m, key, &values[i]));
        cr_assert_null(imap_put(&im, (uint64_t)i, &values[i]));
    }
    for (int i = 0; i < 5000; i += 2) {
        snprintf(key, sizeof key, "k%d", i);
        cr_assert_eq(map_remove(&m, key), &values[i]);
        cr_assert_eq(imap_remove(&im, (uint64_t)i), &values[i]);
    }
    for (int i = 0; i < 5000; i++) {
        snprintf(key, sizeof key, "k%d", i);
        cr_assert_eq(map_get(&m, key), i % 2 ? &values[i] : NULL);
        cr_assert_eq(imap_get(&im, (uint64_t)i), i % 2 ? &values[i] : NULL);
    }
    cr_assert_eq(map_len(&m), 2500);
    const char **keys = map_sorted_keys(&m);
    for (size_t i = 1; i < 2500; i++) cr_assert_lt(strcmp(keys[i - 1], keys[i]), 0);
    free(keys);
    map_done(&m);
    imap_done(&im);
    ASSERT_NO_LEAKS();
}

Test(map, a_walk_may_remove_all_it_meets_and_an_empty_map_holds_nothing)
{
    map_t m = {0};
    imap_t im = {0};
    static int values[100];
    char key[16];
    for (int i = 0; i < 100; i++) {
        snprintf(key, sizeof key, "k%d", i);
        map_put(&m, key, &values[i]);
        imap_put(&im, (uint64_t)i, &values[i]);
    }
    size_t at = 0, seen = 0;
    const char *text;
    for (; map_next(&m, &at, &text, NULL); seen++) map_remove(&m, text);
    uint64_t number;
    for (at = 0; imap_next(&im, &at, &number, NULL); seen++) imap_remove(&im, number);
    cr_assert_eq(seen, 200);
    cr_assert(map_len(&m) == 0 && imap_len(&im) == 0);
    ASSERT_NO_LEAKS(); // nobody said done
}

// The hash differs from process to process, and must not show in a simulated run.
Test(map, a_walk_is_in_the_order_of_insertion)
{
    enum { COUNT = 1000 };
    map_t m = {0};
    imap_t im = {0};
    static int values[COUNT];
    char key[16];
    for (int i = 0; i < COUNT; i++) {
        snprintf(key, sizeof key, "k%d", i);
        map_put(&m, key, &values[i]);
        imap_put(&im, (uint64_t)i, &values[i]);
        map_put(&m, "comes and goes", values);
        map_remove(&m, "comes and goes");
    }
    size_t at = 0, number_at = 0;
    void *value, *by_number;
    for (int i = 0; i < COUNT; i++) {
        cr_assert(map_next(&m, &at, NULL, &value) && imap_next(&im, &number_at, NULL, &by_number));
        cr_assert(value == &values[i] && by_number == &values[i]);
    }
    cr_assert_not(map_next(&m, &at, NULL, &value));
    map_done(&m);
    imap_done(&im);
    ASSERT_NO_LEAKS();
}

Test(map, a_borrowed_key_is_the_last_one_put)
{
    map_t m = {.borrows_keys = true};
    int values[2];
    char *first = str_dup("k"), *second = str_dup("k");
    map_put(&m, first, &values[0]);
    cr_assert_eq(map_put(&m, second, &values[1]), &values[0]);
    free(first);
    size_t at = 0;
    const char *key;
    cr_assert(map_next(&m, &at, &key, NULL));
    cr_assert_eq(key, second);
    cr_assert_eq(map_remove(&m, second), &values[1]);
    cr_assert(m.borrows_keys); // empty, it is the same map
    free(second);
    ASSERT_NO_LEAKS();
}

Test(bytes, a_blob_lives_until_its_last_reference)
{
    blob_t *b = blob_from("abc", 3), *c = blob_ref(b);
    blob_unref(&b);
    cr_assert_null(b);
    cr_assert_str_eq((char *)c->at, "abc");
    blob_unref(&c);
    cr_assert_lt(bytes_cmp(bytes_of_str("ab"), bytes_of_str("abc")), 0);
    ASSERT_NO_LEAKS();
}

static uint32_t crc32c_by_bits(uint32_t crc, const uint8_t *at, size_t len) {
    crc = ~crc;
    for (size_t i = 0; i < 8 * len; i++)
        crc = (crc >> 1) ^ ((crc ^ (at[i / 8] >> i % 8)) & 1 ? 0x82f63b78u : 0);
    return ~crc;
}

// The library has another loop for each range of lengths. None may read beyond the bytes.
Test(hash, crc32c_follows_its_definition_at_both_ends_of_a_mapping)
{
    const size_t page = (size_t)sysconf(_SC_PAGESIZE);
    uint8_t *pages = mmap(NULL, 3 * page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    uint8_t *bytes = pages + page;
    cr_assert_eq(mprotect(bytes, page, PROT_READ | PROT_WRITE), 0);
    for (size_t i = 0; i < page; i++) bytes[i] = (uint8_t)hash_fnv32a(&i, sizeof i);
    for (uint32_t len = 0; len <= 4096; len += len < 600 ? 1 : 23) {
        const uint8_t *last = bytes + page - len;
        cr_assert_eq(hash_crc32c(len, bytes, len), crc32c_by_bits(len, bytes, len), "%u", len);
        cr_assert_eq(hash_crc32c(len, last, len), crc32c_by_bits(len, last, len), "%u", len);
    }
    munmap(pages, 3 * page);
}

Test(hash, agrees_with_published_values)
{
    cr_assert_eq(hash_crc32c(0, "123456789", 9), 0xe3069283u); // RFC 3720
    cr_assert_eq(hash_crc32c(hash_crc32c(0, "1234", 4), "56789", 5), 0xe3069283u);
    cr_assert_eq(hash_fnv32a("a", 1), 0xe40c292cu);
}

// Each byte counts, in whatever lane it is, and so does the length.
Test(hash, tells_objects_apart)
{
    enum { LEN = 500 };
    char text[LEN] = {0};
    uint64_t seen[2 * LEN];
    size_t len = 0;
    for (size_t i = 0; i < LEN; i++) {
        seen[len++] = hash_object(text, i);
        text[i] = 1;
        seen[len++] = hash_object(text, LEN);
        text[i] = 0;
    }
    for (size_t i = 0; i < len; i++)
        for (size_t j = 0; j < i; j++) cr_assert_neq(seen[i], seen[j], "%zu and %zu", i, j);
}

// Without a secret both are 0.
Test(hash, of_tables_has_a_secret)
{
    cr_expect_neq(hash_number(0), 0);
    cr_expect_neq(hash_words("", 0), 0);
}

// These words are the hash's own constants.
Test(hash, no_block_erases_what_came_before)
{
    uint64_t words[] = {1, 1, 1, 1, 1, 1, 0x9e3779b97f4a7c15, 0, 0xc2b2ae3d27d4eb4f, 0, 0x165667b19e3779f9, 0};
    uint64_t before = hash_object(words, sizeof words);
    words[0] = 2;
    cr_expect_neq(hash_object(words, sizeof words), before);
}

Test(rng, throws_the_same_dice_for_the_same_seed)
{
    rng_t a, b;
    rng_init(&a, 7);
    rng_init(&b, 7);
    for (int i = 0; i < 1000; i++) {
        cr_assert_eq(rng_next(&a), rng_next(&b));
        cr_assert_lt(rng_below(&a, 10), 10);
        rng_below(&b, 10);
    }
}

Test(err, a_why_reads_from_the_outside_in)
{
    why_t why;
    err_t e = why_errno(&why, ENOSPC, "write segment 3");
    cr_assert_eq(e, ERR_DISK_FULL);
    why_wrap(&why, e, "store");
    cr_assert_str_eq(why.text, "store: write segment 3: No space left on device");
    cr_assert_eq(err_http(ERR_NOT_FOUND), 404);
    cr_assert_str_eq(err_name((err_t)9999), "INTERNAL");
}

Test(err, a_long_why_is_cut_between_characters)
{
    char text[2 * WHY_TEXT_MAX + 2] = "";
    for (int shift = 0; shift < 2; shift++) {
        why_t why;
        memset(text, 'x', (size_t)shift);
        for (size_t i = (size_t)shift; i + 2 < sizeof text; i += 2) memcpy(text + i, "\u00e9", 2);
        why_set(&why, ERR_IO, "%s", text);
        cr_expect(utf8_is_valid(why.text, strlen(why.text)));
        cr_expect_geq(strlen(why.text), WHY_TEXT_MAX - 2);
        why_set(&why, ERR_IO, "%s", text);
        why_wrap(&why, ERR_IO, "store");
        cr_expect(utf8_is_valid(why.text, strlen(why.text)));
        why_wrap(&why, ERR_IO, "%s", text);
        cr_expect(utf8_is_valid(why.text, strlen(why.text)));
        why_errno(&why, ENOSPC, "%s", text);
        cr_expect(utf8_is_valid(why.text, strlen(why.text)));
    }
}

Test(vec, keeps_order_when_asked)
{
    VEC(int) v = {0};
    for (int i = 0; i < 100; i++) vec_push(&v, i);
    vec_remove(&v, 0);
    cr_assert_eq(v.at[0], 1);
    vec_insert(&v, 0, 42);
    cr_assert_eq(v.at[0], 42);
    cr_assert_eq(v.at[99], 99);
    vec_done(&v);
    ASSERT_NO_LEAKS();
}

Test(canary, asserts_are_alive, .signal = SIGABRT)
{ map_put(&(map_t){0}, "k", NULL); }
