// call_queue: the calls of one namespace, also those that hang, keep no other one waiting.
#include "actors/kubelet/cri/call_queue.h"
#include "runtime/base/arena.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"

// Begins all that may begin, and returns the first letters of their namespaces.
static const char *begin_all(arena_t *arena, call_queue_t *queue, shares_t *all) {
    text_t out = {.arena = arena};
    for (const waiting_call_t *next; (next = call_queue_next(queue, all));) {
        text_addf(&out, "%.1s", *next->namespace_name ? next->namespace_name : "-");
        call_queue_begin(queue, next, all);
    }
    return text_str(&out);
}

static void add(call_queue_t *queue, const char *namespace_name, size_t len) {
    while (len--) cr_assert(call_queue_add(queue, NULL, namespace_name));
}

Test(call_queue, a_namespace_without_a_call_gets_a_spare_place_and_the_next_free_one)
{
    arena_t arena = {0};
    shares_t all = {.max = 100};
    call_queue_t queue = {.places = 2};
    add(&queue, "loud", CALL_QUEUE_MAX);
    cr_expect_not(call_queue_add(&queue, NULL, "loud"));
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "ll");
    add(&queue, "a", 2);
    add(&queue, "b", 1);
    add(&queue, "c", 1);
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "ab", "the spare places have a limit, too");
    queue.used_places = 0; // all four hang
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "ca");
    call_queue_end(&queue, "c", &all);
    queue.used_places--;
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "l");
    call_queue_done(&queue);
    shares_done(&all);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(call_queue, one_namespace_gets_half_of_all_calls)
{
    arena_t arena = {0};
    shares_t all = {.max = 10, .reserve = 2};
    call_queue_t queue = {.places = 100};
    add(&queue, "loud", 10);
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "llll");
    add(&queue, "a", 10);
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "aa");
    add(&queue, "", 10);
    cr_expect_str_eq(begin_all(&arena, &queue, &all), "----");
    call_queue_done(&queue);
    shares_done(&all);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
