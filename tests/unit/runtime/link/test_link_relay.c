// A hub between its parts and other machines, all in this process and over ipc.
//
//     w1, w2 ◄──► m1 (hub) ◄──► m1/agent
#include "runtime/base/text.h"
#include "runtime/link/link.h"
#include "support/hand.h"
#include "support/leaks.h"
#include "support/scratch.h"

enum { HUB, AGENT, W1, W2, PROCESSES };
static const char *const names[] = {"m1", "m1/agent", "w1", "w2"};

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    process_t *at[PROCESSES];
    hand_t hands[PROCESSES];
} relay_rig_t;

static bool may_speak_as(void *arg, const char *principal, const char *address) {
    return has_prefix(principal, "part") || has_suffix(address, principal);
}

static void link_to_hub(relay_rig_t *rig, size_t i) {
    CLEANUP(free_charp) char *endpoint = str_printf("ipc://%s/%zu", rig->dir, i);
    const listen_options_t listen = {.endpoint = endpoint,
                                     .socket_mode = 0600,
                                     .principal = i == AGENT ? "part" : names[i],
                                     .is_for_parts = i == AGENT};
    const connect_options_t connect = {.peer = "m1", .endpoint = endpoint, .is_hub = i == AGENT};
    cr_assert_eq(process_listen(rig->at[HUB], &listen, NULL), ERR_OK);
    cr_assert_eq(process_connect(rig->at[i], &connect, NULL), ERR_OK);
    cr_assert(hand_reaches(&rig->hands[i], "echo/m1"));
}

// Each process has the actors echo/NAME and hand/NAME.
static void rig_open(relay_rig_t *rig) {
    scratch_make(rig->dir);
    for (size_t i = 0; i < PROCESSES; i++) {
        const char *name = i == AGENT ? "agent" : names[i];
        const process_options_t o = {.name = names[i], .host = "h", .may_speak_as = may_speak_as};
        cr_assert_eq(process_new(&o, &rig->at[i], NULL), ERR_OK);
        cr_assert_eq(process_add_dispatcher(rig->at[i], "d", NULL), ERR_OK);
        cr_assert_eq(process_spawn(rig->at[i], "d", &echo_actor, name, NULL, NULL, NULL), ERR_OK);
        hand_init(&rig->hands[i]);
        hand_spawn(&rig->hands[i], rig->at[i], "d", NULL, name);
        if (i != HUB) link_to_hub(rig, i);
    }
}

static void end(process_t **p) {
    if (*p) process_stop(*p);
    if (*p) process_destroy(p);
}

static void rig_close(relay_rig_t *rig) {
    for (size_t i = PROCESSES; i--;) {
        end(&rig->at[i]);
        hand_done(&rig->hands[i]);
    }
    scratch_remove(rig->dir);
}

static const heard_t *ask(hand_t *hand, const char *to) {
    hand_forget(hand);
    hand_ask(hand, to, "x", 0, 1);
    const heard_t *heard = hand_heard(hand, 0);
    cr_assert_not_null(heard);
    return heard;
}

Test(link_relay, a_part_and_another_machine_reach_each_other_through_the_hub)
{
    relay_rig_t rig;
    rig_open(&rig);
    cr_assert(hand_reaches(&rig.hands[AGENT], "echo/w1"));
    cr_assert(hand_reaches(&rig.hands[W1], "echo/agent"));
    // The part must not take a machine's message for one of its own machine.
    cr_expect_str_eq(ask(&rig.hands[W1], "echo/agent")->text, "x by agent for " LINK_PRINCIPAL_HUB);

    hand_forget(&rig.hands[W1]);
    hand_open(&rig.hands[W1], "echo/agent", -1, 2);
    cr_assert_not_null(hand_heard(&rig.hands[W1], 0));
    cr_assert(hand_reaches(&rig.hands[W2], "echo/agent"));
    end(&rig.at[AGENT]);
    const heard_t *last = hand_heard(&rig.hands[W1], 1);
    cr_assert_not_null(last);
    cr_expect_str_eq(last->type, "StreamEnd");
    cr_expect_eq(last->err, ERR_UNAVAILABLE);
    rig_close(&rig);
    ASSERT_NO_LEAKS();
}

Test(link_relay, a_hub_does_not_connect_two_other_machines)
{
    relay_rig_t rig;
    rig_open(&rig);
    cr_assert(hand_reaches(&rig.hands[HUB], "echo/w2"));
    cr_assert(hand_reaches(&rig.hands[W1], "echo/agent"));
    cr_expect_eq(ask(&rig.hands[W1], "echo/w2")->err, ERR_UNAVAILABLE);
    rig_close(&rig);
    ASSERT_NO_LEAKS();
}

static void ask_to_kill(actor_t *me, void *arg) {
    Actor__KillActor kill = ACTOR__KILL_ACTOR__INIT;
    kill.address = "echo/m1";
    actor_ask(me, "system/m1", &kill.base, 60 * 1000, 1);
}

// Every machine may send as the system actors of its own processes.
Test(link_relay, the_system_actor_of_a_worker_gives_no_orders)
{
    relay_rig_t rig;
    hand_t hand;
    rig_open(&rig);
    hand_init(&hand);
    hand_spawn(&hand, rig.at[W1], "d", "system", "w1/other");
    cr_assert(hand_reaches(&hand, "echo/m1"));
    cr_assert_eq(ask(&hand, "echo/m1")->err, ERR_OK);
    hand_forget(&hand);
    hand_do(&hand, ask_to_kill, NULL);
    const heard_t *heard = hand_heard(&hand, 0);
    cr_expect(heard && heard->err == ERR_FORBIDDEN);
    rig_close(&rig);
    hand_done(&hand);
    ASSERT_NO_LEAKS();
}
