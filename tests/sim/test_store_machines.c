// Machines join the store and leave it, by their Machine objects alone, while actors are killed.
#include "actors/controllers/controllers_actor.h"
#include "actors/store/disk_actor.h"
#include "actors/store/store_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "troupe/store.pb-c.h"

#define MACHINES "cluster.troupe.io/v1"
#define MACHINE(name, role, key, address)                                         \
    "apiVersion: " MACHINES "\nkind: Machine\nmetadata: {name: " name "}\nspec: " \
    "{role: " role ", address: " address ", publicKey: '" key "'}\n"
#define KEY_1 "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"
#define KEY_3 "Yne@$w-vo<fVvi]a<NY6T1ed:M$fCG*[IaLV{hID"
#define KEY_2 "JTKVSB%%)wK0E.X)V>+}o?pNmC{O&4W4b!Ni{Lh6"

typedef struct {
    files_t *files;
    kv_t *kv;
    disk_args_t disk;
    store_args_t store;
} machine_member_t;

static void spawn(api_rig_t *rig, const char *process, const actor_def_t *def, const char *name,
                  const void *args) {
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, name, process, def, name, args, &why), ERR_OK, "%s", why.text);
}

static uint64_t cluster_id(api_rig_t *rig) {
    Store__StatusRequest ask = STORE__STATUS_REQUEST__INIT;
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "admin/t", "store", &ask.base, 5000, &rig->arena,
                         &store__status_reply__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    return ((const Store__StatusReply *)reply)->cluster_id;
}

// As a machine that `troupe join` has set up.
static void start_member(api_rig_t *rig, machine_member_t *m, const char *name,
                         const char *witness) {
    const char *process = arena_printf(&rig->arena, "store-%s", name);
    m->files = files_fake_new(2);
    m->kv = kv_map_new();
    m->disk = (disk_args_t){.data_dir = "/data",
                            .member = name,
                            .files = m->files,
                            .segment_bytes = 64 << 10,
                            .cluster_id = cluster_id(rig)};
    m->store = (store_args_t){
        .data_dir = "/data", .member = name, .kv = m->kv, .join = true, .witness = witness};
    spawn(rig, process, &disk_actor, name, &m->disk);
    spawn(rig, process, &store_actor, name, &m->store);
}

static void member_done(machine_member_t *m) {
    kv_destroy(&m->kv);
    files_fake_destroy(&m->files);
}

// The condition's reason; "gone": the object is.
static const char *state_of(api_rig_t *rig, const char *machine) {
    rig_get(rig, MACHINES, "Machine", "", machine);
    return rig->err == ERR_NOT_FOUND ? "gone"
           : rig->err                ? "no answer"
                                     : rig_field(rig, "status.conditions[0].reason");
}

static void await(api_rig_t *rig, const char *machine, const char *want) {
    const char *state = "";
    for (int i = 0; i < 600 && !streq(state, want); i++) {
        rig_run(rig, 100);
        state = state_of(rig, machine);
    }
    cr_assert_str_eq(state, want, "%s", machine);
}

static const char *members(api_rig_t *rig) {
    Store__MemberList ask = STORE__MEMBER_LIST__INIT;
    text_t out = {.arena = &rig->arena};
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "admin/t", "store", &ask.base, 5000, &rig->arena,
                         &store__member_reply__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    const Store__MemberReply *r = reply;
    for (size_t i = 0; i < r->n_members; i++)
        text_addf(&out, "%s%s %s", i ? ", " : "", r->members[i]->member, r->members[i]->role);
    return text_str(&out);
}

// For a while an actor is killed again and again, whatever it is doing.
static void kill_some(api_rig_t *rig) {
    static const char *const mortals[] = {"controllers/m1", "apiserver/m1", "store/m1", "store/m2"};
    for (int i = 0; i < 6; i++) {
        rig_run(rig, 50 + (int64_t)rng_below(sim_rng(rig->sim), 300));
        sim_kill(rig->sim, mortals[rng_below(sim_rng(rig->sim), LENGTH_OF(mortals))], "test");
    }
}

Test(machines_sim, a_master_joins_the_store_and_leaves_it_under_faults)
{
    for (uint64_t seed = seed_first(1), n = seeds_count(4); n--; seed++) {
        api_rig_t *rig = rig_new_on_real_store(seed);
        machine_member_t m2 = {0};
        spawn(rig, "control", &controllers_actor, "m1", NULL);
        start_member(rig, &m2, "m2", NULL);
        cr_assert_str_eq(rig_create(rig, "apiVersion: v1\nkind: Node\nmetadata: {name: m2}\n"),
                         "CREATED");
        cr_assert_str_eq(rig_create(rig, MACHINE("m1", "master", KEY_1, "10.0.0.1")), "CREATED");
        cr_assert_str_eq(rig_create(rig, MACHINE("m2", "master", KEY_2, "10.0.0.2")), "CREATED");
        kill_some(rig);
        await(rig, "m1", "Voter");
        await(rig, "m2", "Voter");
        cr_expect_str_eq(members(rig), "m1 voter, m2 voter");
        rig_delete(rig, MACHINES, "Machine", "", "m2");
        kill_some(rig);
        await(rig, "m2", "gone");
        rig_get(rig, "v1", "Node", "", "m2");
        cr_expect_eq(rig->err, ERR_NOT_FOUND, "its Node is deleted, too");
        cr_expect_str_eq(members(rig), "m1 voter");
        // The last voter stays, whatever is deleted.
        rig_delete(rig, MACHINES, "Machine", "", "m1");
        cr_expect_eq(rig->err, ERR_FORBIDDEN, "it is the only master");
        cr_assert_str_eq(rig_create(rig, MACHINE("m3", "master", KEY_3, "10.0.0.3")), "CREATED");
        rig_delete(rig, MACHINES, "Machine", "", "m1");
        rig_run(rig, 5000);
        cr_expect_str_eq(state_of(rig, "m1"), "Voter");
        cr_expect_neq(strstr(rig_field(rig, "status.conditions[0].message"), "last voter"), NULL,
                      "%s", rig_field(rig, "status.conditions[0].message"));
        cr_expect_str_eq(members(rig), "m1 voter, m3 learner");
        rig_destroy(&rig);
        member_done(&m2);
    }
    ASSERT_NO_LEAKS();
}

static const char config_map[] = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";

Test(machines_sim, a_witness_joins_two_masters_and_replaces_a_lost_one)
{
    api_rig_t *rig = rig_new_on_real_store(4);
    machine_member_t m2 = {0}, w = {0};
    spawn(rig, "control", &controllers_actor, "m1", NULL);
    start_member(rig, &m2, "m2", NULL);
    start_member(rig, &w, "w", "w");
    rig_create(rig, MACHINE("m2", "master", KEY_2, "10.0.0.2"));
    await(rig, "m2", "Voter");
    rig_create(rig, MACHINE("w", "witness", KEY_3, "10.0.0.3"));
    await(rig, "w", "Witness");
    cr_expect_str_eq(members(rig), "m1 voter, m2 voter, w witness");
    sim_crash_process(rig->sim, "store-m2");
    rig_run(rig, 2000);
    cr_expect_str_eq(rig_create(rig, config_map), "CREATED", "m1 and the witness are a majority");
    // Without the witness there would be no majority: the store refuses, and the machine stays.
    rig_delete(rig, MACHINES, "Machine", "", "w");
    rig_run(rig, 5000);
    cr_expect_str_eq(state_of(rig, "w"), "Witness");
    cr_expect_neq(*rig_field(rig, "status.conditions[0].message"), 0, "it says why");
    sim_restart_process(rig->sim, "store-m2");
    await(rig, "w", "gone");
    cr_expect_str_eq(members(rig), "m1 voter, m2 voter");
    rig_destroy(&rig);
    member_done(&m2);
    member_done(&w);
    ASSERT_NO_LEAKS();
}

Test(machines_sim, a_witness_votes_only_after_it_has_connected)
{
    api_rig_t *rig = rig_new_on_real_store(4);
    machine_member_t m2 = {0}, w = {0};
    spawn(rig, "control", &controllers_actor, "m1", NULL);
    start_member(rig, &m2, "m2", NULL);
    rig_create(rig, MACHINE("m2", "master", KEY_2, "10.0.0.2"));
    await(rig, "m2", "Voter");
    rig_create(rig, MACHINE("w", "witness", KEY_3, "10.0.0.3"));
    rig_run(rig, 10 * 1000);
    cr_expect_str_eq(members(rig), "m1 voter, m2 voter");
    cr_expect_str_eq(state_of(rig, "w"), "NotMember");
    start_member(rig, &w, "w", "w");
    await(rig, "w", "Witness");
    rig_destroy(&rig);
    member_done(&m2);
    member_done(&w);
    ASSERT_NO_LEAKS();
}

Test(machines_sim, the_copy_of_a_master_is_added_only_after_it_has_connected)
{
    api_rig_t *rig = rig_new_on_real_store(4);
    machine_member_t m2 = {0};
    spawn(rig, "control", &controllers_actor, "m1", NULL);
    rig_create(rig, MACHINE("n1", "worker", KEY_3, "10.0.0.3"));
    cr_expect_str_neq(rig_field(rig, "metadata.annotations.troupe.io/original-uid"), "");
    rig_create(rig, "{apiVersion: cluster.troupe.io/v1, kind: Machine, metadata: {name: m2, "
                    "annotations: {troupe.io/original-uid: other}}, spec: {role: master, "
                    "publicKey: '" KEY_2 "', address: 10.0.0.2}}");
    rig_run(rig, 10 * 1000);
    cr_expect_str_eq(members(rig), "m1 voter");
    start_member(rig, &m2, "m2", NULL);
    await(rig, "m2", "Voter");
    rig_destroy(&rig);
    member_done(&m2);
    ASSERT_NO_LEAKS();
}

Test(machines_sim, a_machine_without_the_label_for_backup_tools_gets_it)
{
    static const char label[] = "metadata.labels.velero.io/exclude-from-backup";
    api_rig_t *rig = rig_new_on_real_store(4);
    rig_create(rig, MACHINE("n1", "worker", KEY_2, "10.0.0.2"));
    cr_expect_str_eq(rig_field(rig, label), "true");
    rig_patch(rig, MACHINES, "Machine", "", "n1", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":null}}"); // as an older version has stored it
    cr_assert_str_eq(rig_field(rig, label), "");
    spawn(rig, "control", &controllers_actor, "m1", NULL);
    rig_run(rig, 5000);
    rig_get(rig, MACHINES, "Machine", "", "n1");
    cr_expect_str_eq(rig_field(rig, label), "true");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
