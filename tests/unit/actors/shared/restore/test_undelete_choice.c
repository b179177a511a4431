// Which copies one command brings back, or erases.
#include "actors/shared/restore/undelete_choice.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

#define COPY(seconds, namespace_, where) \
    {.wall_ms = INT64_C(1000) * (seconds), .ns = (namespace_), .place = (where)}

static const deleted_copy_t all[] = {COPY(100, "shop", "configmaps/shop/old"),
                                     COPY(200, "shop", "namespaces/shop"),
                                     COPY(201, "shop", "secrets/shop/a"),
                                     COPY(960, "shop", "secrets/shop/a"),
                                     COPY(970, "shop", "configmaps/shop/early"),
                                     COPY(1000, "shop", "namespaces/shop"),
                                     COPY(1001, "shop", "secrets/shop/a"),
                                     COPY(1002, "shop", "example.com/tills/shop/t"),
                                     COPY(1003, "shop2", "example.com/tills/shop2/t"),
                                     COPY(1004, "shop2", "example.com/tills2/shop2/t"),
                                     COPY(2000, "shop", "secrets/shop/a")};

static const char *times_of(arena_t *arena, const deleted_copy_t *own, undelete_copies_t others) {
    text_t out = {.arena = arena};
    text_addf(&out, "%d:", own ? (int)(own->wall_ms / 1000) : 0);
    for (size_t i = 0; i < others.len; i++)
        text_addf(&out, " %d", (int)(others.at[i]->wall_ms / 1000));
    return out.at;
}

static void expect(const kind_t *kind, const char *name, int64_t since_s, const char *wanted) {
    const undelete_target_t target = {.kind = kind,
                                      .ns = kind->namespaced ? "shop" : "",
                                      .name = name,
                                      .since_wall_ms = since_s * 1000};
    arena_t arena = {0};
    const undelete_choice_t choice = undelete_choose(&arena, all, LENGTH_OF(all), &target);
    cr_expect_str_eq(times_of(&arena, choice.own, choice.others), wanted);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(undelete_choice, a_namespace_comes_as_it_was_at_its_last_deletion)
{ expect(&namespace_kind, "shop", 0, "1000: 1001 970 1002"); }

Test(undelete_choice, with_a_time_the_first_deletion_since_then_counts)
{
    expect(&namespace_kind, "shop", 150, "200: 201 970 1002");
    expect(&namespace_kind, "shop", 1500, "0: 2000");
    expect(&secret_kind, "a", 1001, "1001: 1002");
}

Test(undelete_choice, a_namespace_that_was_not_deleted_needs_a_time)
{ expect(&namespace_kind, "shop2", 0, "0:"); }

Test(undelete_choice, a_definition_has_its_own_objects_and_may_have_what_they_owned)
{
    const undelete_target_t target = {.kind = &customresourcedefinition_kind,
                                      .name = "tills.example.com"};
    for (size_t i = 0; i < LENGTH_OF(all); i++)
        cr_expect_eq(undelete_is_content(&target, &all[i]), !!strstr(all[i].place, "/tills/"));
    expect(target.kind, target.name, 1001, "0: 1001 1002 1003 1004");
}

Test(undelete_choice, erasing_takes_every_copy)
{
    const undelete_target_t target = {.kind = &secret_kind, .ns = "shop", .name = "a"};
    arena_t arena = {0};
    cr_expect_str_eq(times_of(&arena, NULL,
                              undelete_choose_all(&arena, all, LENGTH_OF(all), &target)),
                     "0: 201 960 1001 2000");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
