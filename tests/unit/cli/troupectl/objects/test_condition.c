// What wait --for understands, and when it is met.
#include "cli/troupectl/objects/condition.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"

#define DEPLOYMENT(generation, observed)                                                      \
    "{kind: Deployment, apiVersion: apps/v1, metadata: {name: web, generation: " generation   \
    "}, spec: {replicas: 2}, status: {observedGeneration: " observed ", conditions: [{type: " \
    "Progressing, status: 'False'}, {type: Available, status: 'True'}]}}"

Test(condition, is_met_by_the_present_generation)
{
    static const struct {
        const char *condition, *obj;
        bool is_met;
    } rows[] = {
        {"condition=Available", DEPLOYMENT("2", "2"), true},
        {"condition=available", DEPLOYMENT("2", "2"), true},
        {"condition=Available=true", DEPLOYMENT("2", "2"), true},
        {"condition=Available", DEPLOYMENT("3", "2"), false}, // of the generation before
        {"condition=Available=False", DEPLOYMENT("2", "2"), false},
        {"condition=Progressing=false", DEPLOYMENT("2", "2"), true},
        {"condition=Missing", DEPLOYMENT("2", "2"), false},
        {"jsonpath={.spec.replicas}=2", DEPLOYMENT("2", "2"), true},
        {"jsonpath={.spec.replicas}=3", DEPLOYMENT("2", "2"), false},
        {"jsonpath={.spec.replicas}", DEPLOYMENT("2", "2"), true},
        {"jsonpath=.spec.replicas=2", DEPLOYMENT("2", "2"), true},
        {"jsonpath={.spec.paused}", DEPLOYMENT("2", "2"), false},
        {"jsonpath={.status.conditions[?(@.type==\"Available\")].status}=True",
         DEPLOYMENT("2", "2"), true},
        {"jsonpath={.status.conditions[?(@.type==\"Available\")].status}", DEPLOYMENT("2", "2"),
         true},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t a = {0};
        condition_t condition;
        manifests_t found;
        why_t why;
        const char *text = rows[i].obj;
        cr_assert_not(manifests_read(&a, &scheme_compiled, "test", text, strlen(text), true, &found,
                                     &why),
                      "%s", why.text);
        cr_assert_not(condition_parse(&a, rows[i].condition, &condition, &why), "%s", why.text);
        cr_expect_eq(condition_is_met(&condition, found.at[0].kind, found.at[0].obj),
                     rows[i].is_met, "%s", rows[i].condition);
        arena_done(&a);
    }
    ASSERT_NO_LEAKS();
}

Test(condition, refuses_what_it_does_not_understand)
{
    static const char *const rows[] = {"ready", "condition=", "jsonpath=", "jsonpath={.a}="};
    arena_t a = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        condition_t condition;
        why_t why;
        cr_expect_eq(condition_parse(&a, rows[i], &condition, &why), ERR_USAGE, "%s", rows[i]);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
