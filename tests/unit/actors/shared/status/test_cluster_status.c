// What `troupe status` says of healthy, damaged and stopped clusters.
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/status_page.h"
#include "actors/shared/status/store_alarms.h"
#include "runtime/api/kinds.h"
#include "support/build.h"
#include "support/leaks.h"

enum { MEMBERS = 3, NODES = 2 };

typedef struct {
    Store__PeerStatus peers[MEMBERS], *peers_at[MEMBERS];
    Store__StatusReply store;
    Core__NodeCondition ready[NODES], *conditions[NODES][1];
    Core__NodeStatus node_status[NODES];
    Meta__ObjectMeta metas[NODES];
    Core__Node nodes[NODES];
    const ProtobufCMessage *nodes_at[NODES];
    Actor__Faults faults;
    cluster_status_t status;
    text_t out;
} status_scene_t;

// Three members, m1 leads; two nodes, both Ready.
static void scene_open(status_scene_t *s) {
    static const char *const members[] = {"m1", "m2", "m3"}, *const nodes[] = {"n1", "n2"};
    *s = (status_scene_t){.out = TEXT_HEAP};
    store__status_reply__init(&s->store);
    actor__faults__init(&s->faults);
    for (size_t i = 0; i < MEMBERS; i++) {
        store__peer_status__init(&s->peers[i]);
        s->peers[i].member = members[i];
        s->peers[i].role = "voter";
        s->peers_at[i] = &s->peers[i];
    }
    s->store.leader = "m1";
    s->store.peers = s->peers_at;
    s->store.n_peers = MEMBERS;
    for (size_t i = 0; i < NODES; i++) {
        s->ready[i] =
            (Core__NodeCondition){PROTOBUF_C_MESSAGE_INIT(&core__node_condition__descriptor)};
        s->node_status[i] =
            (Core__NodeStatus){PROTOBUF_C_MESSAGE_INIT(&core__node_status__descriptor)};
        s->metas[i] = (Meta__ObjectMeta){PROTOBUF_C_MESSAGE_INIT(&meta__object_meta__descriptor)};
        s->nodes[i] = (Core__Node){PROTOBUF_C_MESSAGE_INIT(&core__node__descriptor)};
        s->ready[i].type = "Ready";
        s->ready[i].status = "True";
        s->conditions[i][0] = &s->ready[i];
        s->node_status[i].conditions = s->conditions[i];
        s->node_status[i].n_conditions = 1;
        s->metas[i].name = nodes[i];
        s->nodes[i].metadata = &s->metas[i];
        s->nodes[i].status = &s->node_status[i];
        s->nodes_at[i] = &s->nodes[i].base;
    }
    s->status = (cluster_status_t){
        .store = &s->store, .nodes = s->nodes_at, .nodes_len = NODES, .faults = &s->faults};
}

static void cluster_status(const cluster_status_t *status, text_t *out) {
    CLEANUP(arena_done) arena_t arena = {0};
    problems_t problems = {.arena = &arena};
    status_find_problems(status, &problems);
    status_page_print(status, &problems, out);
}

// Returns "ID/NAME ID/NAME ".
static const char *ids_of(arena_t *arena, const cluster_status_t *status) {
    problems_t problems = {.arena = arena};
    text_t ids = {.arena = arena};
    status_find_problems(status, &problems);
    for (size_t i = 0; i < problems.len; i++)
        text_addf(&ids, "%s/%s ", problems.at[i].id, problems.at[i].name);
    return text_str(&ids);
}

static void scene_says(status_scene_t *s, const char *expected) {
    cluster_status(&s->status, &s->out);
    cr_expect_str_eq(text_str(&s->out), expected);
    text_done(&s->out);
    ASSERT_NO_LEAKS();
}

Test(cluster_status, a_master_with_a_full_disk_leaves_no_reserve)
{
    status_scene_t s;
    scene_open(&s);
    s.peers[2].is_full = true;
    cr_expect_eq(status_may_fail(&s.store), 0);
}

Test(cluster_status, a_healthy_cluster_needs_no_advice)
{
    status_scene_t s;
    scene_open(&s);
    scene_says(&s, "store:   m1 leads. 1 of 3 members may fail.\n"
                   "\n"
                   "MEMBER   ROLE    STATE\n"
                   "m1       voter   leads\n"
                   "m2       voter   up to date\n"
                   "m3       voter   up to date\n"
                   "\n"
                   "nodes:   2 of 2 are Ready\n");
}

Test(cluster_status, a_missing_member_and_node_are_named_with_the_next_step)
{
    status_scene_t s;
    scene_open(&s);
    s.peers[2].last_heard_ms = 70 * 1000;
    s.ready[1].status = "Unknown";
    scene_says(
        &s,
        "store:   m1 leads. 0 of 3 members may still fail.\n"
        "\n"
        "MEMBER   ROLE    STATE\n"
        "m1       voter   leads\n"
        "m2       voter   up to date\n"
        "m3       voter   missing for 70s\n"
        "\n"
        "nodes:   1 of 2 are Ready; not Ready: n2\n"
        "\n"
        "m3 does not answer. Start it there with `sudo troupe up -d`; after a restore or a "
        "recovery, type `sudo troupe store rebuild` first. If the machine is "
        "lost for good: `sudo troupe member remove m3`.\n"
        "Error on node n2: not Ready: it sends no reports. Start Troupe there with `sudo troupe up "
        "-d`. If it runs, check the node's network, and whether its data disk hangs. If it is "
        "lost: `sudo troupe token create --replace n2`.\n");
}

Test(cluster_status, a_node_that_reports_not_ready_is_shown_with_its_message)
{
    status_scene_t s;
    scene_open(&s);
    s.ready[0].status = s.ready[1].status = "False";
    s.ready[0].message = "container runtime not ready: containerd hangs";
    s.ready[1].message = "node is shutting down";
    cluster_status(&s.status, &s.out);
    const char *out = text_str(&s.out);
    cr_expect(strstr(out, "on node n1: not Ready: container runtime not ready: containerd hangs. "
                          "Troupe restarts its own containerd"));
    cr_expect(strstr(out, "on node n2: not Ready: node is shutting down. After `troupe node "
                          "stop`, type there: `sudo troupe down; sudo troupe up -d`.\n"));
    cr_expect_null(strstr(out, "Start Troupe there"));
    text_done(&s.out);
    ASSERT_NO_LEAKS();
}

Test(cluster_status, a_member_with_a_machine_object_leaves_by_that)
{
    status_scene_t s;
    Meta__ObjectMeta meta = {PROTOBUF_C_MESSAGE_INIT(&meta__object_meta__descriptor)};
    Machines__Machine machine = {PROTOBUF_C_MESSAGE_INIT(&machines__machine__descriptor)};
    const ProtobufCMessage *machines[] = {&machine.base};
    scene_open(&s);
    meta.name = "m3";
    machine.metadata = &meta;
    s.status.machines = machines;
    s.status.machines_len = LENGTH_OF(machines);
    s.peers[1].last_heard_ms = s.peers[2].last_heard_ms = 5000;
    cluster_status(&s.status, &s.out);
    cr_expect(strstr(text_str(&s.out), "lost for good: `sudo troupe member remove m2`."));
    cr_expect(strstr(text_str(&s.out), "give it up: `troupectl delete machine m3`."));
    cr_expect(strstr(text_str(&s.out), "`sudo troupe token create --replace m3` here"));
    text_done(&s.out);
    ASSERT_NO_LEAKS();
}

Test(cluster_status, a_member_outside_the_cluster_says_so)
{
    static const char *const rows[][2] = {{"removed", "store:   this master was removed"},
                                          {"joining", "store:   this master has no data"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        status_scene_t s;
        scene_open(&s);
        s.store.leader = "";
        s.store.n_peers = 0;
        s.store.role = rows[i][0];
        cluster_status(&s.status, &s.out);
        cr_expect(has_prefix(text_str(&s.out), rows[i][1]), "%s", text_str(&s.out));
        text_done(&s.out);
    }
    ASSERT_NO_LEAKS();
}

Test(cluster_status, without_a_leader_it_says_who_is_missing)
{
    status_scene_t s;
    scene_open(&s);
    s.store.leader = "";
    s.store.no_leader = "no leader: 1 of 3 members is up (missing: m2, m3)";
    s.store.lacks_majority = true;
    s.status.api_problem = "the store has no leader";
    scene_says(&s, "store:   no leader: 1 of 3 members is up (missing: m2, m3)\n"
                   "nodes:   not known: the store has no leader\n"
                   "\n"
                   "Nothing can be changed until a majority of the members runs. Start the missing "
                   "ones with `sudo troupe up -d`. If they are lost for good: `troupe "
                   "recover --help`. If they have new addresses: `troupe address --help`.\n");
}

Test(cluster_status, learners_do_not_count_and_witnesses_do)
{
    status_scene_t s;
    scene_open(&s);
    s.peers[1].role = "learner";
    s.peers[1].lag = 5000;
    cr_expect_eq(status_may_fail(&s.store), 0); // two vote
    s.peers[1].role = "witness";
    cr_expect_eq(status_may_fail(&s.store), 1);
    s.store.n_peers = 1;
    cr_expect_eq(status_may_fail(&s.store), 0);
    text_done(&s.out);
    ASSERT_NO_LEAKS();
}

Test(cluster_status, versions_that_differ_are_listed_with_the_next_step)
{
    Core__NodeSystemInfo infos[NODES] = {{.kubeletversion = "v1.33.0+troupe-0.2.0.g1a2b"},
                                         {.kubeletversion = "v1.33.0+troupe-0.1.0"}};
    for (int is_missing = 0; is_missing < 2; is_missing++) {
        status_scene_t s;
        scene_open(&s);
        for (size_t i = 0; i < NODES; i++) s.node_status[i].nodeinfo = &infos[i];
        s.peers[2].last_heard_ms = -is_missing;
        cluster_status(&s.status, &s.out);
        cr_expect(strstr(s.out.at, "n1     0.2.0.g1a2b\nn2     0.1.0\n"), "%s", s.out.at);
        cr_expect(strstr(s.out.at, is_missing ? "Upgrade no master now: m3 does not answer."
                                              : "The next master may be upgraded."));
        text_done(&s.out);
    }
    ASSERT_NO_LEAKS();
}

Test(cluster_status, the_version_of_the_witness_is_compared_too)
{
    static const char *const rows[][3] = {// the masters' version, the witness's, its row
                                          {"0.4.0", "0.4.0", NULL},
                                          {"0.4.0", "0.3.9", "m3     0.3.9\n"}};
    Core__NodeSystemInfo info = {.kubeletversion = "v1.36.0+troupe-0.4.0"};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const Store__StatusReply witness = {.member = "m3",
                                            .role = "witness",
                                            .version = rows[i][1]};
        const Store__StatusReply *const others[] = {&witness};
        CLEANUP(arena_done) arena_t arena = {0};
        text_t table = {.arena = &arena};
        status_scene_t s;
        scene_open(&s);
        for (size_t k = 0; k < NODES; k++) s.node_status[k].nodeinfo = &info;
        s.store.version = rows[i][0];
        s.status.links = (member_links_t){.others = others, .others_len = 1};
        cr_expect_eq(status_versions(&arena, &s.status, &table), !!rows[i][2], "row %zu", i);
        cr_expect(!rows[i][2] || strstr(table.at, rows[i][2]), "%s", table.at);
    }
}

Test(cluster_status, an_api_server_that_serves_nothing_is_named_and_holds_an_upgrade_back)
{
    Actor__ActorInfo server = {.address = "apiserver/m2", .state = "ready"};
    const Actor__ActorInfos actors = {.n_actors = 1, .actors = &(Actor__ActorInfo *){&server}};
    arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    s.status.actors = &actors;
    cr_expect_null(status_why_not_stop(&arena, &s.status));
    server.state = "running";
    cr_expect_str_eq(or_empty(status_why_not_stop(&arena, &s.status)),
                     "the API server of m2 does not serve");
    cluster_status(&s.status, &s.out);
    cr_expect(strstr(s.out.at, "The API server of m2 does not serve."), "%s", s.out.at);
    text_done(&s.out);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(cluster_status, masters_with_different_api_ports_are_named)
{
    status_scene_t s;
    scene_open(&s);
    const char *ports[MEMBERS] = {"7443", NULL, "7443"};
    s.status.api_ports = ports;
    cluster_status(&s.status, &s.out);
    cr_expect_null(strstr(text_str(&s.out), "apiPort"));
    ports[1] = "6443";
    cluster_status(&s.status, &s.out);
    cr_expect(strstr(text_str(&s.out), "different ports: m1 7443, m2 6443, m3 7443."));
    text_done(&s.out);
}

static void expect_advice(status_scene_t *s, const char *advice) {
    cluster_status(&s->status, &s->out);
    cr_expect(strstr(text_str(&s->out), advice), "%s", text_str(&s->out));
    text_done(&s->out);
    s->out = TEXT_HEAP;
}

Test(cluster_status, a_master_that_is_missing_since_a_restore_needs_a_rebuild)
{
    status_scene_t s;
    scene_open(&s);
    s.peers[2].role = "learner";
    s.peers[2].last_heard_ms = -1;
    expect_advice(&s, "after a restore or a recovery, type `sudo troupe store rebuild` first");
    ASSERT_NO_LEAKS();
}

Test(cluster_status, a_witness_does_not_take_its_cluster_for_one_made_by_hand)
{
    status_scene_t s;
    scene_open(&s);
    s.peers[2].last_heard_ms = -1;
    s.status.api_problem = "this is a witness";
    expect_advice(&s, "type `sudo troupe status` on a master whose API serves");
    ASSERT_NO_LEAKS();
}

Test(cluster_status, a_change_of_members_that_waits_is_named)
{
    status_scene_t s;
    Meta__Time deleted = {PROTOBUF_C_MESSAGE_INIT(&meta__time__descriptor)};
    Meta__ObjectMeta meta = {PROTOBUF_C_MESSAGE_INIT(&meta__object_meta__descriptor)};
    Meta__Condition member = {PROTOBUF_C_MESSAGE_INIT(&meta__condition__descriptor)};
    Machines__MachineSpec spec = {PROTOBUF_C_MESSAGE_INIT(&machines__machine_spec__descriptor)};
    Machines__MachineStatus status = {
        PROTOBUF_C_MESSAGE_INIT(&machines__machine_status__descriptor)};
    Machines__Machine machine = {PROTOBUF_C_MESSAGE_INIT(&machines__machine__descriptor)};
    const ProtobufCMessage *machines[] = {&machine.base};
    scene_open(&s);
    member.type = "StoreMember";
    member.reason = "Voter";
    member.message = "m3 is not reachable";
    status.conditions = (Meta__Condition *[]){&member};
    status.n_conditions = 1;
    meta.name = "m2";
    meta.deletiontimestamp = &deleted;
    spec.role = "master";
    machine.metadata = &meta;
    machine.spec = &spec;
    machine.status = &status;
    s.status.machines = machines;
    s.status.machines_len = LENGTH_OF(machines);
    expect_advice(&s, "Machine m2 is deleted, and will leave the cluster: m3 is not reachable.");
    meta.deletiontimestamp = NULL;
    member.reason = "NotMember";
    expect_advice(&s, "Machine m2 is no member of the store: m3 is not reachable.");
    spec.role = "witness";
    s.store.n_peers = 1;
    expect_advice(&s, "The witness m2 is added to the store when two masters vote.");
    ASSERT_NO_LEAKS();
}

Test(cluster_status, an_alarm_of_two_members_stands_once)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    Store__StatusReply other = {.member = "m2"};
    problems_t own = {.arena = &arena}, leaders = own;
    PROBLEMS_REPORT(&own, PROBLEM_STORE_DISK_FULL, .name = "m2", .cause = "details");
    PROBLEMS_REPORT(&leaders, PROBLEM_STORE_DISK_FULL, .name = "m2", .cause = "it does not count");
    PROBLEMS_REPORT(&leaders, PROBLEM_STORE_DAMAGED, .name = "m1", .cause = "x");
    store_alarms_write(&own, &other);
    store_alarms_write(&leaders, &s.store);
    s.status.links =
        (member_links_t){.others = &(const Store__StatusReply *){&other}, .others_len = 1};
    cr_expect_str_eq(ids_of(&arena, &s.status), "StoreDiskFull/m2 StoreDamaged/m1 ");
    expect_advice(&s, "\ndisk full on m2: details. Make room there.\n");
    cr_expect(store_alarms_report_damage(&s.store) && !store_alarms_report_damage(&other));
}

Test(cluster_status, a_master_that_is_down_stands_once)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    s.metas[0].name = "m3";
    s.ready[0].status = s.ready[1].status = "Unknown";
    cr_expect_str_eq(ids_of(&arena, &s.status), "NodeLost/m3 NodeLost/n2 ");
    s.peers[2].last_heard_ms = -1;
    cr_expect_str_eq(ids_of(&arena, &s.status), "MemberMissing/m3 NodeLost/n2 ");
}

Test(cluster_status, a_move_is_a_problem_only_if_it_is_left_or_waits_for_a_node)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    covered_volume_t volume = {.volume = build(&arena, persistentvolume_kind.type,
                                               "metadata.name=v;spec.storageClassName=c;metadata."
                                               "annotations[troupe.io/moving]=n1 n2 7"),
                               .claim = "a/b",
                               .has_claim = true};
    s.status.volumes = (covered_volumes_t){.at = &volume, .len = 1};
    cr_expect_str_eq(ids_of(&arena, &s.status), "ClaimMoving/a/b ");
    Operations__VolumeMove *move =
        build(&arena, volumemove_kind.type,
              "metadata.name=m;status.volumes[0].name=v;status.waitingFor=any words;"
              "status.waitingReason=Operation");
    operations_status_add(&s.status.operations, &arena, (ProtobufCMessage *[]){&move->base}, 1);
    cr_expect_str_eq(ids_of(&arena, &s.status), "");
    move->status->waitingreason = OPERATION_WAIT_NODE;
    cr_expect_str_eq(ids_of(&arena, &s.status), "OperationWaits/volumemove.troupe.io/m ");
}

Test(cluster_status, a_failed_operation_stands_until_a_later_one_of_its_subject)
{
#define FAILED_MOVE(name) \
    "status.phase=Failed;status.problems[0].id=MoveFailed;status.problems[0].name=" name
    static const char *const rows[][2] = {
        {"spec.claim=b;status.phase=Succeeded;status.completionTime.seconds=3", ""},
        {"spec.claim=b;status.phase=Succeeded;status.completionTime.seconds=1", "MoveFailed/a/b "},
        {"spec.claim=c;status.phase=Succeeded;status.completionTime.seconds=3", "MoveFailed/a/b "},
        {"spec.claim=b;status.phase=Cancelled;status.completionTime.seconds=3", "MoveFailed/a/b "},
        {"spec.claim=b;status.phase=Failed;status.completionTime.seconds=3", "MoveFailed/a/b "},
        {"spec.claim=b;status.phase=Copying", "MoveFailed/a/b "},
        {"spec.claim=b;status.completionTime.seconds=3;" FAILED_MOVE("later"),
         "MoveFailed/later "}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        status_scene_t s;
        scene_open(&s);
        ProtobufCMessage *const moves[] = {
            build(&arena, volumemove_kind.type,
                  "metadata.name=m;spec.claim=b;status.completionTime.seconds=2;" FAILED_MOVE(
                      "a/b")),
            build(&arena, volumemove_kind.type,
                  arena_printf(&arena, "metadata.name=n;%s", rows[i][0]))};
        operations_status_add(&s.status.operations, &arena, moves, LENGTH_OF(moves));
        cr_expect_str_eq(ids_of(&arena, &s.status), rows[i][1], "row %zu", i);
    }
}

Test(cluster_status, running_work_has_one_line_each)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    ProtobufCMessage *backup = build(&arena, backup_kind.type,
                                     "metadata.name=b;status.phase=Copying;status.steps[0].state="
                                     "Running;status.steps[0].name=a;status.steps[0].message=m");
    ((operation_t *)backup)->status->steps[0]->name = "a\nb\033c";
    operations_status_add(&s.status.operations, &arena, &backup, 1);
    s.status.command = "`troupe import` is running";
    cluster_status(&s.status, &s.out);
    cr_expect(
        strstr(s.out.at,
               "\nrunning: `troupe import` is running\nrunning: backup.troupe.io/b: Copying, a; b"),
        "%s", s.out.at);
    cr_expect(strstr(s.out.at, "c (m)\n"), "%s", s.out.at);
    cr_expect_null(strchr(s.out.at, '\033'));
    text_done(&s.out);
}

Test(cluster_status, a_failed_backup_stands_once)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    Core__NodeCondition failed = {
        .type = "BackupFailed", .status = "True", .reason = "HostWarning", .message = "it failed"};
    s.node_status[0].conditions = (Core__NodeCondition *[]){&s.ready[0], &failed};
    s.node_status[0].n_conditions = 2;
    cr_expect_str_eq(ids_of(&arena, &s.status), "BackupFailed/n1 ", "as another master sees it");
    s.status.reader = "n1";
    cr_expect_str_eq(ids_of(&arena, &s.status), "",
                     "the report is gone, and the condition is late");
    s.status.own.arena = &arena;
    PROBLEMS_REPORT(&s.status.own, PROBLEM_BACKUP_FAILED, .name = "n1", .cause = "no room");
    s.status.backup_lacks_copies = true;
    cr_expect_str_eq(ids_of(&arena, &s.status), "BackupFailed/n1 ");
    covered_volume_t volume = {
        .volume =
            build(&arena, persistentvolume_kind.type,
                  "spec.storageClassName=c;metadata.annotations[" BACKUP_FAILURE_KEY "]=no room"),
        .claim = "a/b",
        .is_wanted = true};
    s.status.volumes = (covered_volumes_t){.at = &volume, .len = 1};
    cr_expect_str_eq(ids_of(&arena, &s.status), "CopyFailed/a/b ");
    s.status.backup_lacks_copies = false;
    cr_expect_str_eq(ids_of(&arena, &s.status), "BackupFailed/n1 CopyFailed/a/b ");
}

Test(cluster_status, text_of_a_node_cannot_add_a_line_or_steer_the_terminal)
{
    status_scene_t s;
    scene_open(&s);
    Core__NodeCondition later = {.type = "OfALaterRelease",
                                 .status = "True",
                                 .reason = "HostError",
                                 .message = "a\nstore: \x1b[2J. Act."};
    Core__NodeSystemInfo info = {.kubeletversion = "troupe-\x1b[H"};
    s.node_status[0].conditions = (Core__NodeCondition *[]){&s.ready[0], &later};
    s.node_status[0].n_conditions = 2;
    s.node_status[0].nodeinfo = &info;
    expect_advice(&s, "\nError on node n1: a; store: ^[[2J. Act.\n");
    expect_advice(&s, "\nn1     ^[[H\n");
    ASSERT_NO_LEAKS();
}

Test(cluster_status, only_an_unfinished_import_is_offered_as_the_cause_of_unclaimed_folders)
{
    status_scene_t s;
    scene_open(&s);
    Core__NodeCondition folders = {.type = "UnclaimedVolumes",
                                   .status = "True",
                                   .reason = "HostWarning",
                                   .message = "folders. Restore them"};
    Core__NodeSystemInfo info = {.kubeletversion = "troupe-1"};
    s.node_status[0].conditions = (Core__NodeCondition *[]){&s.ready[0], &folders};
    s.node_status[0].n_conditions = 2;
    s.node_status[0].nodeinfo = &info;
    expect_advice(&s, "n1: folders. Restore them\n");
    s.status.is_importing = true;
    expect_advice(&s, "n1: folders. If a restore has undone `sudo troupe import --finish`");
}

Test(cluster_status, actors_that_cannot_be_read_are_a_problem_and_hold_an_upgrade_back)
{
    CLEANUP(arena_done) arena_t arena = {0};
    status_scene_t s;
    scene_open(&s);
    s.status.own.arena = &arena;
    PROBLEMS_REPORT(&s.status.own, PROBLEM_SOURCE_UNREADABLE, .name = STATUS_SOURCE_ACTORS,
                    .cause = "late");
    expect_advice(&s, "\nCannot read the actors: late.");
    cr_expect_not_null(status_why_not_stop(&arena, &s.status));
}

Test(cluster_status, json_has_only_what_was_read)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const problems_t none = {.arena = &arena};
    text_t all = {.arena = &arena}, nothing = all;
    status_scene_t s;
    scene_open(&s);
    s.store.n_peers = 1;
    s.ready[1].status = "Unknown";
    status_page_print_json(&s.status, &none, &all);
    cr_expect_str_eq(
        all.at,
        "{\"store\":{\"leader\":\"m1\",\"mayFail\":0,\"members\":[{\"name\":\"m1\",\"role\":"
        "\"voter\",\"up\":true}]},\"nodes\":{\"ready\":1,\"total\":2},\"problems\":[]}\n");
    status_page_print_json(&(cluster_status_t){0}, &none, &nothing);
    cr_expect_str_eq(nothing.at, "{\"problems\":[]}\n");
}

Test(cluster_status, a_ready_node_under_pressure_is_named)
{
    status_scene_t s;
    scene_open(&s);
    Core__NodeCondition has = {.type = "DiskPressure", .status = "True"};
    Core__NodeCondition lacks = {.type = "MemoryPressure", .status = "False"};
    Core__NodeCondition *conditions[] = {&s.ready[0], &has, &lacks};
    s.node_status[0].conditions = conditions;
    s.node_status[0].n_conditions = LENGTH_OF(conditions);
    cluster_status(&s.status, &s.out);
    cr_expect(strstr(text_str(&s.out), "Warning on node n1: it has DiskPressure"));
    cr_expect_null(strstr(text_str(&s.out), "MemoryPressure"));
    text_done(&s.out);
    ASSERT_NO_LEAKS();
}
