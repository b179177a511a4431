// How findings about the machine show in the Node's conditions.
#include "actors/kubelet/node.h"
#include "actors/shared/host/host_check.h"
#include "runtime/api/helpers/pod.h"
#include "support/leaks.h"

// `findings` ends with an empty row. NULL: there was no check yet.
static Core__NodeStatus *status_after(arena_t *arena, const Core__NodeStatus *old,
                                      const host_finding_t *findings) {
    Node__HostFinding *packed[4];
    Node__HostCheckReply check = {.findings = packed};
    static int32_t ports[] = {81, 8080};
    for (const host_finding_t *f = findings; f && f->name; f++) {
        Node__HostFinding *finding = packed[check.n_findings++] = host_finding_pack(arena, f);
        finding->taken_ports = ports;
        finding->n_taken_ports = streq(f->name, "ListenerPortTaken") ? LENGTH_OF(ports) : 0;
    }
    kubelet_args_t args = kubelet_args_filled(arena, &(kubelet_args_t){.simulated = true}, "n1");
    node_facts_t facts;
    node_facts(arena, &(kubelet_args_t){.simulated = true}, "n1", &facts);
    node_state_t state = {.runtime_ready = true,
                          .network_ready = true,
                          .check = findings ? &check : NULL,
                          .pending = findings ? NULL : "the machine is being checked"};
    return node_status(&args, "n1", &facts, &state, old, arena);
}

static const host_finding_t none[] = {{0}};
static const host_finding_t warning[] = {{"SysctlWrong", HOST_WARNING, "a", "b"}, {0}};

Test(node, a_warning_leaves_it_ready_and_an_error_does_not)
{
    static const host_finding_t both[] = {{"SysctlWrong", HOST_WARNING, "a", "b"},
                                          {"SysctlWrong", HOST_ERROR, "c", "d"},
                                          {0}};
    arena_t arena = {0};
    Core__NodeStatus *status = status_after(&arena, NULL, warning);
    cr_expect(node_is_ready(status));
    cr_expect_str_eq(node_condition(status, "SysctlWrong")->reason, HOST_REASON_WARNING);
    status = status_after(&arena, status, both);
    cr_expect_not(node_is_ready(status));
    cr_expect_eq(status->n_conditions, 5);
    cr_expect_str_eq(node_condition(status, "Ready")->message, "c. To fix it: d");
    cr_expect_str_eq(node_condition(status, "SysctlWrong")->reason, HOST_REASON_ERROR);
    cr_expect_str_eq(node_condition(status, "SysctlWrong")->message,
                     "a. To fix it: b; c. To fix it: d");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node, a_runtime_without_an_answer_is_named_as_the_cause)
{
    arena_t arena = {0};
    const kubelet_args_t args =
        kubelet_args_filled(&arena, &(kubelet_args_t){.simulated = true}, "n1");
    node_facts_t facts;
    node_facts(&arena, &args, "n1", &facts);
    const Core__NodeStatus *status =
        node_status(&args, "n1", &facts, &(node_state_t){0}, NULL, &arena);
    cr_expect_str_eq(node_condition(status, "Ready")->message,
                     "container runtime not ready: it has not answered yet");
    cr_expect_str_eq(node_condition(status, "Ready")->reason, "RuntimeNotReady");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node, taken_ports_have_a_condition_while_their_finding_lasts)
{
    static const host_finding_t taken[] = {{"ListenerPortTaken", HOST_WARNING, "a", "b"}, {0}};
    arena_t arena = {0};
    const Core__NodeStatus *status = status_after(&arena, NULL, taken);
    cr_expect_str_eq(node_condition(status, "TakenPorts")->message, "81/TCP 8080/TCP");
    cr_expect_not_null(node_condition(status_after(&arena, status, NULL), "TakenPorts"));
    cr_expect_null(node_condition(status_after(&arena, status, none), "TakenPorts"));
    arena_done(&arena);
}

Test(node, a_solved_finding_goes_and_conditions_of_others_stay)
{
    arena_t arena = {0};
    Core__NodeStatus *status = status_after(&arena, NULL, warning);
    cr_expect_eq(status_after(&arena, status, none)->n_conditions, 4);
    status->conditions[4]->reason = "OfAnotherProgram";
    cr_expect_eq(status_after(&arena, status, none)->n_conditions, 5);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node, before_the_first_check_a_new_one_is_not_ready_and_an_old_one_does_not_change)
{
    arena_t arena = {0};
    cr_expect_not(node_is_ready(status_after(&arena, NULL, NULL)));
    Core__NodeStatus *status = status_after(&arena, status_after(&arena, NULL, warning), NULL);
    cr_expect(node_is_ready(status));
    cr_expect_not_null(node_condition(status, "SysctlWrong"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node, what_is_not_known_after_a_restart_stays_in_the_status)
{
    arena_t arena = {0};
    kubelet_args_t args = kubelet_args_filled(&arena, &(kubelet_args_t){.simulated = true}, "n1");
    node_facts_t facts;
    node_facts(&arena, &args, "n1", &facts);
    Cri__RuntimeHandler runc = {.name = "runc",
                                .features =
                                    &(Cri__RuntimeHandlerFeatures){.user_namespaces = true}};
    Cri__RuntimeHandler *handlers[] = {&runc, &(Cri__RuntimeHandler){.name = ""}};
    Cri__StatusResponse runtime = {.n_runtime_handlers = 2,
                                   .runtime_handlers = handlers,
                                   .features =
                                       &(Cri__RuntimeFeatures){.supplemental_groups_policy = true}};
    const Core__NodeStatus *s =
        node_status(&args, "n1", &facts, &(node_state_t){.runtime = &runtime, .port = 10250}, NULL,
                    &arena);
    s = node_status(&args, "n1", &facts, &(node_state_t){.port = -1}, s, &arena);
    cr_expect_eq(s->daemonendpoints->kubeletendpoint->port, 10250);
    cr_expect(s->features->supplementalgroupspolicy);
    cr_assert_eq(s->n_runtimehandlers, 2);
    cr_expect(!s->runtimehandlers[0]->features->usernamespaces &&
              s->runtimehandlers[1]->features->usernamespaces);
    cr_expect_null(
        node_status(&args, "n1", &facts, &(node_state_t){0}, s, &arena)->daemonendpoints);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
