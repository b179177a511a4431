// mirror_plan: Endpoints go in, slices come out as text.
#include "actors/controllers/network/mirror_plan.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { SLICES_MAX = 8 };

typedef struct {
    arena_t arena;
    const Discovery__EndpointSlice *slices[SLICES_MAX];
    mirror_view_t view;
} mirror_plan_world_t;

static Core__Endpoints *endpoints(arena_t *arena, const char *more) {
    Core__Endpoints *e = build(arena, &core__endpoints__descriptor,
                               "metadata.name=db; metadata.namespace=default; metadata.uid=u-db;"
                               "metadata.labels[mine]=yes");
    build_into(arena, e, more);
    return e;
}

// Plans, and makes the plan's slices the present ones.
static const char *plan(mirror_plan_world_t *w) {
    endpoints_plan_t out;
    mirror_plan(&w->view, &w->arena, &out);
    text_t text = {.arena = &w->arena};
    endpoints_plan_print(&out, &text);
    if (out.actions_len) w->view.slices_len = 0;
    for (size_t i = 0; i < out.actions_len; i++)
        if (out.actions[i].verb != ENDPOINTS_DELETE)
            w->slices[w->view.slices_len++] =
                (const Discovery__EndpointSlice *)out.actions[i].object;
    return text_str(&text);
}

#define EXPECT_TEXT(got, expected)                      \
    do {                                                \
        const char *got_ = (got);                       \
        cr_expect_str_eq(got_, (expected), "%s", got_); \
    } while (0)

Test(mirror_plan, each_family_and_set_of_ports_has_a_slice)
{
    mirror_plan_world_t w = {0};
    w.view.slices = w.slices;
    w.view.service = build(&w.arena, &core__service__descriptor, "spec.ports[0].port=80");
    w.view.endpoints = endpoints(
        &w.arena,
        "subsets[0].ports[0].port=80; subsets[0].addresses[0].ip=192.0.2.7;"
        "subsets[0].addresses[1].ip=2001:db8::1; subsets[0].notReadyAddresses[0].ip=192.0.2.9;"
        "subsets[1].ports[0].port=81; subsets[1].addresses[0].ip=192.0.2.7");
    EXPECT_TEXT(plan(&w), "create slice 192.0.2.7+ready 192.0.2.9 :80\n"
                          "create slice 2001:db8::1+ready :80\n"
                          "create slice 192.0.2.7+ready :81\n");
    cr_expect(mirror_made(&w.slices[0]->base));
    EXPECT_TEXT(plan(&w), "nothing to do\n");
    w.view.endpoints =
        endpoints(&w.arena, "subsets[0].ports[0].port=81; subsets[0].addresses[0].ip=192.0.2.8");
    EXPECT_TEXT(plan(&w), "delete slice\ndelete slice\nupdate slice 192.0.2.8+ready :81\n");
    w.view.endpoints = NULL;
    EXPECT_TEXT(plan(&w), "delete slice\n");
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}

Test(mirror_plan, what_a_controller_writes_is_not_repeated)
{
    static const char *const rows[][2] = {
        {"spec.selector[app]=db", ""},
        {"spec.type=ClusterIP", "metadata.labels[endpointslice.kubernetes.io/skip-mirror]=true"},
        {"spec.type=ClusterIP",
         "metadata.annotations[control-plane.alpha.kubernetes.io/leader]=me"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        mirror_plan_world_t w = {0};
        w.view.service = build(&w.arena, &core__service__descriptor, rows[i][0]);
        w.view.endpoints = endpoints(&w.arena, rows[i][1]);
        build_into(&w.arena, (void *)w.view.endpoints, "subsets[0].addresses[0].ip=192.0.2.7");
        EXPECT_TEXT(plan(&w), "nothing to do\n");
        arena_done(&w.arena);
    }
    ASSERT_NO_LEAKS();
}
