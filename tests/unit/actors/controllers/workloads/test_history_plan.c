// history_plan: a template and the revisions that are there go in, the plan comes out as text.
#include "actors/controllers/workloads/history_plan.h"
#include "runtime/api/helpers/revision.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { REVISIONS_MAX = 10 };

typedef struct {
    arena_t arena;
    Apps__StatefulSet *set;
    const Apps__ControllerRevision *revisions[REVISIONS_MAX];
    history_view_t view;
} history_plan_world_t;

static history_plan_world_t *new_world(const char *image) {
    history_plan_world_t *w = NEW(history_plan_world_t);
    w->set = build(&w->arena, &apps__stateful_set__descriptor,
                   "metadata.name=web; metadata.namespace=default; metadata.uid=u-web;"
                   "spec.selector.matchLabels[app]=web; spec.template.metadata.labels[app]=web");
    build_into(&w->arena, w->set,
               arena_printf(&w->arena, "spec.template.spec.containers[0].image=%s", image));
    w->view = (history_view_t){.owner = &w->set->base,
                               .owner_kind = "StatefulSet",
                               .selector = w->set->spec->selector,
                               .template = w->set->spec->template_,
                               .hash_label = "controller.kubernetes.io/hash",
                               .revisions = w->revisions};
    return w;
}

static void end_world(history_plan_world_t *w) {
    arena_done(&w->arena);
    free(w);
}

// The revision that the plan makes for this image, as if it had been made.
static const Apps__ControllerRevision *revision(history_plan_world_t *w, const char *name,
                                                const char *image, int64_t number) {
    history_plan_world_t *other = new_world(image);
    history_plan_t out;
    history_plan(&other->view, &other->arena, &out);
    cr_assert_eq(out.actions_len, 1);
    Apps__ControllerRevision *made = msg_dup(&w->arena, &out.actions[0].made->base);
    end_world(other);
    made->metadata->name = name;
    made->revision = number;
    w->revisions[w->view.revisions_len++] = made;
    return made;
}

static const char *planned(history_plan_world_t *w, history_plan_t *out) {
    text_t text = {.arena = &w->arena};
    history_plan(&w->view, &w->arena, out);
    history_plan_print(out, &text);
    return text_str(&text);
}

Test(history_plan, a_new_template_is_a_new_revision)
{
    history_plan_world_t *w = new_world("b");
    history_plan_t out;
    cr_assert_str_eq(planned(w, &out), "create revision 1\n");
    revision(w, "web-a", "a", 4);
    cr_assert_str_eq(planned(w, &out), "create revision 5\n");
    cr_assert_null(out.present);
    const Apps__ControllerRevision *made = out.actions[0].made;
    cr_assert_str_eq(made->metadata->ownerreferences[0]->uid, "u-web");
    cr_assert_str_eq(made->metadata->name, arena_printf(&w->arena, "web-%s", history_hash(made)));
    const Core__PodTemplateSpec *kept = revision_template(&w->arena, made);
    cr_assert(msg_equal(&kept->base, &w->view.template->base));
    // Another name, when this one is taken.
    w->view.collisions = 1;
    planned(w, &out);
    cr_assert_str_neq(out.actions[0].made->metadata->name, made->metadata->name);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(history_plan, a_template_that_is_wanted_again_gets_the_highest_number)
{
    history_plan_world_t *w = new_world("a");
    history_plan_t out;
    const Apps__ControllerRevision *a = revision(w, "web-a", "a", 1);
    cr_assert_str_eq(planned(w, &out), "");
    revision(w, "web-b", "b", 2);
    cr_assert_str_eq(planned(w, &out), "renumber revision web-a to 3\n");
    cr_assert_eq(out.present, a);
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(history_plan, revisions_past_the_limit_go_but_for_those_in_use)
{
    static const char *const in_use[] = {"web-a"};
    history_plan_world_t *w = new_world("d");
    history_plan_t out;
    revision(w, "web-a", "a", 1);
    revision(w, "web-b", "b", 2);
    revision(w, "web-c", "c", 3);
    revision(w, "web-d", "d", 4);
    for (int counted = 0; counted < 2; counted++) {
        planned(w, &out);
        history_trim(&out, &w->arena, in_use, 1, 2, counted);
        text_t text = {.arena = &w->arena};
        history_plan_print(&out, &text);
        cr_assert_str_eq(text_str(&text), counted ? "delete revision web-b\n" : "");
    }
    end_world(w);
    ASSERT_NO_LEAKS();
}

Test(history_plan, orphans_are_adopted_and_strangers_let_go)
{
    history_plan_world_t *w = new_world("a");
    history_plan_t out;
    Apps__ControllerRevision *orphan = (void *)revision(w, "web-a", "a", 1),
                             *stranger = (void *)revision(w, "web-b", "b", 2);
    orphan->metadata->n_ownerreferences = 0;
    object_set_label(&w->arena, &stranger->base, "app", "other");
    const char *got = planned(w, &out);
    cr_assert_str_eq(got, "adopt revision web-a\nrelease revision web-b\n", "%s", got);
    end_world(w);
    ASSERT_NO_LEAKS();
}
