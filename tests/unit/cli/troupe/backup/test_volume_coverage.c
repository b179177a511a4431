// What `troupe status` says of claims whose node is gone.
#include "cli/troupe/backup/volume_coverage.h"
#include "support/build.h"
#include "support/leaks.h"

#define TERM "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0]"

static covered_volume_t claim_on(arena_t *arena, const char *claim, const char *node) {
    const char *script = arena_printf(arena,
                                      TERM ".key=kubernetes.io/hostname; " TERM
                                           ".operator=In; " TERM ".values[0]=%s",
                                      node);
    return (covered_volume_t){.volume = build(arena, persistentvolume_kind.type, script),
                              .claim = claim,
                              .has_claim = true};
}

Test(volume_coverage, only_claims_whose_node_has_left_are_named)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const ProtobufCMessage *node =
        build(&arena, node_kind.type,
              "metadata.name=w1; metadata.labels[kubernetes.io/hostname]=w1");
    covered_volume_t all[] = {claim_on(&arena, "a/here", "w1"), claim_on(&arena, "a/gone", "w2"),
                              claim_on(&arena, "a/retained", "w2")};
    all[2].has_claim = false;
    text_t out = {.arena = &arena};
    volume_coverage_add_stranded((covered_volumes_t){all, 1}, &node, 1, &out);
    cr_expect_str_eq(text_str(&out), "");
    volume_coverage_add_stranded((covered_volumes_t){all, LENGTH_OF(all)}, &node, 1, &out);
    cr_expect(has_prefix(text_str(&out), "The node of these claims has left the cluster: a/gone. "),
              "%s", text_str(&out));
}
