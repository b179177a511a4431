#include "actors/controllers/api/namespace_conditions.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static const Core__NamespaceCondition *condition(const Core__NamespaceStatus *status,
                                                 const char *type) {
    for (size_t i = 0; i < status->n_conditions; i++)
        if (streq(status->conditions[i]->type, type)) return status->conditions[i];
    cr_assert_fail("no condition %s", type);
    return NULL;
}

Test(namespace_conditions, tell_what_is_left)
{
    arena_t arena = {0};
    record_t held = {.object = build(&arena, &core__config_map__descriptor,
                                     "metadata.name=a; metadata.finalizers[0]=x.org/hold")};
    record_t plain = {.object = build(&arena, &core__config_map__descriptor, "metadata.name=b")};
    const record_t *all[] = {&held, &plain};
    served_pass_t served = {0};
    namespace_rest_t rest = {&configmap_kind, {.at = (void *)all, .len = 2}};
    Core__Namespace *ns = build(&arena, &core__namespace__descriptor, "metadata.name=n");
    ns->status = namespace_conditions(ns, &rest, 1, &served, 5000, &arena);
    cr_assert_not_null(ns->status);
    cr_expect_str_eq(condition(ns->status, "NamespaceContentRemaining")->message,
                     "Some resources are remaining: configmaps. has 2 resource instances");
    cr_expect_str_eq(condition(ns->status, "NamespaceFinalizersRemaining")->message,
                     "Some content in the namespace has finalizers remaining: x.org/hold in 1 "
                     "resource instances");
    cr_expect_null(namespace_conditions(ns, &rest, 1, &served, 9000, &arena), "it says so already");
    ns->status = namespace_conditions(ns, NULL, 0, &served, 9000, &arena);
    cr_expect_str_eq(condition(ns->status, "NamespaceContentRemaining")->status, "False");
    served.rest = "hats.a.test";
    ns->status = namespace_conditions(ns, NULL, 0, &served, 9000, &arena);
    cr_expect_str_eq(condition(ns->status, "NamespaceContentRemaining")->status, "True");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
