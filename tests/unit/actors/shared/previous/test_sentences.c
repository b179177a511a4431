// What this release reads from the sentences of 0.4.0, and that it needs none of its own.
#include "actors/shared/liveness/not_ready.h"
#include "actors/shared/previous/sentences.h"
#include "actors/shared/routing/port_list.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(sentences, .fini = done);

static const char *ports_of(const char *message) {
    Core__Node *node =
        build(&arena, &core__node__descriptor,
              "status.conditions[0].type=Finding; status.conditions[0].status=True; "
              "status.conditions[1].type=TakenPorts; status.conditions[1].message=81/TCP 8080/TCP");
    node->status->conditions[0]->message = message;
    return port_list_of_finding(node, "Finding");
}

Test(sentences, taken_ports_come_from_its_sentence_or_from_our_condition)
{
    const char *ports = ports_of("this node serves no Ingress: another program has these ports: "
                                 "80/TCP 443/TCP; stop it on 81/TCP");
    cr_expect(port_list_has(ports, "80/TCP") && port_list_has(ports, "443/TCP"));
    cr_expect_not(port_list_has(ports, "81/TCP"));
    ports = ports_of("other words");
    cr_expect(port_list_has(ports, "81/TCP") && port_list_has(ports, "8080/TCP"));
    cr_expect_not(port_list_has(ports, "80/TCP"));
}

// Decisions of 0.4.0 depend on these sentences, and it drops the reason with each write.
Test(sentences, a_copy_keeps_its_reason_with_either_the_word_or_the_sentence)
{
    for (copy_reason_t reason = COPY_REASON_NONE; reason <= COPY_REASON_GONE_BACK; reason++) {
        verdict_t written = verdict_new("a", COPY_STOPPED, 1), read;
        written.second = volume_copy_new("b", 1, COPY_READY);
        volume_copy_set_reason(&written.primary, reason);
        written.primary.reason = COPY_REASON_NONE;
        written.second.reason = reason;
        written.second.problem = "other words";
        cr_assert(verdict_parse(&arena, verdict_print(&arena, &written), &read));
        cr_expect_eq(read.primary.reason, reason);
        cr_expect_eq(read.second.reason, reason);
    }
}

Test(sentences, its_nodes_strikes_and_links_get_reasons)
{
    Core__NodeCondition ready = {.reason = NOT_READY_OTHER, .message = "node is shutting down"};
    cr_expect(not_ready_has_reason(&ready, NOT_READY_SHUTTING_DOWN));
    ready.message = "container runtime not ready: it has not answered yet";
    cr_expect(not_ready_has_reason(&ready, NOT_READY_RUNTIME));
    ready.message = "container runtime network not ready: no plugin";
    cr_expect(not_ready_has_reason(&ready, NOT_READY_OTHER));
    cr_expect_str_eq(previous_strike_reason("its outcome is unknown"), EXPERIMENT_UNANSWERED);
    cr_expect_str_eq(previous_strike_reason("shortened from 9 s to 5 s"), EXPERIMENT_SHORTENED);
    cr_expect(
        previous_is_twin_refusal("w is linked already, from ::1: do two machines have its key?"));
    cr_expect_not(previous_is_twin_refusal("too many peers"));
}
