// A pod with scheduling gates may narrow its node affinity, but not widen it.
#include "tests/support/api_rig.h"
#include <criterion/criterion.h>

#define POD(affinity)                                                                        \
    "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {schedulingGates: [{name: g}], " \
    "serviceAccountName: default, containers: [{name: c, image: i}], affinity: " affinity "}}"
#define REQUIRED           "requiredDuringSchedulingIgnoredDuringExecution: "
#define ON(terms)          POD("{nodeAffinity: {" REQUIRED "{nodeSelectorTerms: [" terms "]}}}")
#define TERM(requirements) "{matchExpressions: [" requirements "]}"
#define HAS_A              "{key: a, operator: Exists}"
#define HAS_B              "{key: b, operator: Exists}"

Test(gated_pods, only_narrow_their_affinity)
{
    static const char *const rows[][3] = {
        {POD("null"), ON(TERM(HAS_A)), "CONFIGURED"},
        {ON(TERM(HAS_A)), ON(TERM(HAS_A "," HAS_B)), "CONFIGURED"},
        {ON(TERM(HAS_A)), POD("null"), "Forbidden"},
        {ON(TERM(HAS_A)), ON(TERM(HAS_B)), "Forbidden"},
        {ON(TERM(HAS_A)), ON(TERM(HAS_A) "," TERM(HAS_B)), "Forbidden"},
        {ON("{}"), ON(TERM(HAS_A)), "Forbidden"},
        {POD("null"), POD("{podAntiAffinity: {" REQUIRED "[{topologyKey: a}]}}"), "Forbidden"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        api_rig_t *rig = rig_new(1);
        cr_assert_str_eq(rig_create(rig, rows[i][0]), "CREATED");
        const char *answer = rig_update(rig, rows[i][1], "");
        cr_expect_not_null(strstr(answer, rows[i][2]), "row %zu: %s", i, answer);
        rig_destroy(&rig);
    }
}
