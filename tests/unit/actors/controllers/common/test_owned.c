// owned: which objects an owner claims, and the pods it makes.
#include "actors/controllers/common/owned.h"
#include "k8s/apps_v1.pb-c.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define OWNED    "metadata.ownerReferences[0].uid=u; metadata.ownerReferences[0].controller=true;"
#define OTHERS   "metadata.ownerReferences[0].uid=x; metadata.ownerReferences[0].controller=true;"
#define MATCHING "metadata.labels[app]=web;"
#define LEAVING  "metadata.deletionTimestamp=5;"

Test(owned, an_owner_claims_what_it_selects_and_no_other_has)
{
    static const struct {
        const char *owner, *object;
        claim_t expected;
    } rows[] = {
        {"", OWNED MATCHING, CLAIM_OWN},    {"", OWNED MATCHING LEAVING, CLAIM_OWN},
        {"", OWNED, CLAIM_RELEASE},         {"", OWNED LEAVING, CLAIM_NONE},
        {LEAVING, OWNED, CLAIM_NONE},       {"", MATCHING, CLAIM_ADOPT},
        {"", MATCHING LEAVING, CLAIM_NONE}, {LEAVING, MATCHING, CLAIM_NONE},
        {"", OTHERS MATCHING, CLAIM_NONE},  {"", "", CLAIM_NONE},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const selector_t *selector;
        Apps__ReplicaSet *owner =
            build(&arena, &apps__replica_set__descriptor,
                  arena_printf(&arena, "metadata.uid=u; spec.selector.matchLabels[app]=web; %s",
                               rows[i].owner));
        Core__Pod *object = build(&arena, &core__pod__descriptor,
                                  arena_printf(&arena, "metadata.name=p; %s", rows[i].object));
        cr_assert_eq(selector_from_message(&arena, owner->spec->selector, &selector, NULL), ERR_OK);
        cr_expect_eq(claim_of(&owner->base, selector, &object->base, false), rows[i].expected,
                     "row %zu", i);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
