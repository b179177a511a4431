// A kubelet takes an inventory of images only from the kubelet of a master.
#include "actors/kubelet/kubelet.h"
#include "support/leaks.h"
#include "tests/support/api_rig.h"
#include "troupe/images.pb-c.h"

static err_t outcome;

static err_t start_sender(actor_t *me, const void *args, why_t *why) {
    actor_timer(me, 1, 1000);
    return ERR_OK;
}

static void send_inventory(actor_t *me, uint64_t tag) {
    actor_ask(me, "kubelet/n1", msg_new(actor_arena(me), &images__inventory__descriptor), 1000, 1);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    outcome = (err_t)((const Actor__Failure *)body)->err;
}

static const handler_t handlers[] = {{.type = &actor__failure__descriptor, .handle = on_failure},
                                     {}};
static const actor_def_t sender = {
    .role = "kubelet", .start = start_sender, .handlers = handlers, .on_timer = send_inventory};
static const actor_def_t other_apiserver = {.role = "apiserver",
                                            .handlers = handlers,
                                            .starts_unready = true};

static err_t outcome_for(bool is_master) {
    api_rig_t *rig = rig_new_with(7, &apiserver_args_default);
    const kubelet_args_t args = {.simulated = true};
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &args, &why), ERR_OK);
    cr_assert_eq(sim_spawn(rig->sim, "n2", "n2", &sender, "n2", nullptr, &why), ERR_OK);
    if (is_master)
        cr_assert_eq(sim_spawn(rig->sim, "n2", "n2", &other_apiserver, "n2", nullptr, &why),
                     ERR_OK);
    rig_run(rig, 3000);
    rig_destroy(&rig);
    return outcome;
}

Test(kubelet_image_sync, the_inventory_of_a_worker_is_refused)
{
    cr_expect_eq(outcome_for(false), ERR_FORBIDDEN);
    cr_expect_eq(outcome_for(true), ERR_UNAVAILABLE, "a simulated node has no images folder");
    ASSERT_NO_LEAKS();
}
