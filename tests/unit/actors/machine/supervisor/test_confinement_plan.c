// The folders of a confined process, and the grants of its keeper.
#include "actors/machine/supervisor/confinement.h"
#include "actors/machine/topology/separation.h"
#include "runtime/base/text.h"
#include "runtime/confine/keeper_ops.h"
#include "support/leaks.h"

static const topology_vars_t vars = {"/none/d", "/none/r", "/none/c", "m1", "10.0.0.1"};

static confinement_t plan_of(arena_t *arena, const char *process) {
    topology_t t;
    confinement_t plan;
    why_t why;
    cr_assert_eq(topology_load(arena, SOURCE_DIR "/configs/cluster-master.yaml", &vars, &t, &why),
                 ERR_OK, "%s", why.text);
    separation_apply(arena, &t, 1, 2);
    cr_assert_eq(confinement_plan(arena, &t, topology_process(&t, process), &plan, &why), ERR_OK,
                 "%s", why.text);
    return plan;
}

static bool may(const confinement_t *plan, keeper_op_fn *op, const char *subject) {
    for (size_t i = 0; i < plan->grants_len; i++)
        if (keeper_grant_covers(&plan->grants[i], op, &(keeper_request_t){subject})) return true;
    return false;
}

static const char *const of_node[] = {"/none/d/volumes/a/file", "/none/r/containerd.sock",
                                      "/none/c/registries.yaml", "/etc/shadow"};

Test(confinement_plan, the_control_plane_gets_its_store_and_keys_and_nothing_of_the_node)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const confinement_t plan = plan_of(&arena, "m1");
    text_t folders = {.arena = &arena};
    for (size_t i = 0; i < plan.jail->folders_len; i++)
        text_addf(&folders, "%s ", plan.jail->folders[i].path);
    cr_expect_str_eq(text_str(&folders),
                     "/none/d/store /none/d/pki /none/c/machines /none/c/machines/../keys ");
    cr_expect(may(&plan, keeper_op_read, "/none/d/pki/ca.key"));
    cr_expect(may(&plan, keeper_op_read, "/none/c/keys/m1.cert_secret"));
    cr_expect_not(may(&plan, keeper_op_bind, "22"));
    for (size_t i = 0; i < LENGTH_OF(of_node); i++)
        cr_expect_not(may(&plan, keeper_op_read, of_node[i]), "%s", of_node[i]);
}

Test(confinement_plan, the_edge_gets_no_key_and_no_folder_to_write_in)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const confinement_t plan = plan_of(&arena, "m1/edge");
    cr_assert_eq(plan.jail->folders_len, 1);
    cr_expect_eq(plan.jail->folders->kind, JAIL_SOCKETS);
    cr_expect_not(may(&plan, keeper_op_read, "/none/d/pki/ca.key"));
    cr_expect_not(may(&plan, keeper_op_read, "/none/c/keys/m1.cert_secret"));
    for (size_t i = 0; i < LENGTH_OF(of_node); i++)
        cr_expect_not(may(&plan, keeper_op_read, of_node[i]), "%s", of_node[i]);
}

Test(confinement_plan, a_store_in_the_data_folder_itself_would_give_the_volumes_away)
{
    static const char text[] =
        "kind: Topology\nprocesses: [{name: p, dispatchers: [{name: d, actors: "
        "[{role: disk, name: m1, set: {dataDir: /none/d, member: m1}}]}]}]\n";
    CLEANUP(arena_done) arena_t arena = {0};
    topology_t t;
    confinement_t plan;
    why_t why;
    cr_assert_eq(topology_parse(&arena, "t", text, strlen(text), &vars, &t, &why), ERR_OK);
    separation_apply(&arena, &t, 1, 2);
    cr_expect_eq(confinement_plan(&arena, &t, t.processes, &plan, &why), ERR_UNSUPPORTED);
}
