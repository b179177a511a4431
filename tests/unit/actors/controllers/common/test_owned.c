// owned: which objects an owner claims, and the pods it makes.
#include "actors/controllers/common/may_select.h"
#include "actors/controllers/common/metadata_merge.h"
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

Test(metadata_merge, added_entries_replace_others_and_all_stay_sorted)
{
    arena_t arena = {0};
    Core__Pod *pod = build(&arena, &core__pod__descriptor,
                           "metadata.labels[a]=1; metadata.labels[c]=1; metadata.labels[e]=1");
    const Meta__LabelSelector *added =
        build(&arena, &meta__label_selector__descriptor,
              "matchLabels[b]=2; matchLabels[c]=2; matchLabels[d]=2");
    metadata_merge_labels(&arena, &pod->base, added->matchlabels, added->n_matchlabels);
    const char *all = "";
    for (size_t i = 0; i < pod->metadata->n_labels; i++)
        all = arena_printf(&arena, "%s%s%s ", all, pod->metadata->labels[i]->key,
                           pod->metadata->labels[i]->value);
    cr_expect_str_eq(all, "a1 b2 c2 d2 e1 ");
    arena_done(&arena);
}

Test(may_select, only_small_selectors_are_compared)
{
    arena_t arena = {0}, scratch = {0};
    const ProtobufCMessage *pod = build(&arena, &core__pod__descriptor, MATCHING);
    Meta__LabelSelector *selector =
        build(&arena, &meta__label_selector__descriptor, "matchLabels[app]=web");
    cr_expect(may_select(&scratch, selector, pod));
    cr_expect_not(may_select(&scratch, NULL, pod));
    for (int i = 1; i <= MAY_SELECT_ENTRIES_MAX; i++) {
        build_into(&arena, selector, arena_printf(&arena, "matchLabels[k%d]=v", i));
        cr_expect_eq(may_select(&scratch, selector, pod), i == MAY_SELECT_ENTRIES_MAX);
    }
    arena_done(&scratch);
    arena_done(&arena);
}

Test(owned, a_long_name_is_cut_before_its_hash)
{
    arena_t arena = {0};
    char *base = arena_printf(&arena, "%0253d", 0);
    cr_expect_str_eq(hashed_name(&arena, "web", "abc"), "web-abc");
    cr_expect_str_eq(hashed_name(&arena, base, "abc"), arena_printf(&arena, "%0249d-abc", 0));
    base[248] = '.';
    cr_expect_str_eq(hashed_name(&arena, base, "abc"), arena_printf(&arena, "%0248d-abc", 0));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
