// The volumes that a machine fetches when it replaces another.
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(restore_volumes, .fini = done);

// `arg` has the names of the nodes with the folder.
static err_t list_folders(void *arg, const restore_request_t *request, void **ret, why_t *why) {
    Steps__Report *report = *ret = msg_new(&arena, &steps__report__descriptor);
    if (strstr(arg, ((const Steps__Step *)request->message)->node))
        REPEATED_ADD(&arena, report, folders, build(&arena, &steps__folder__descriptor, "name=v"));
    return ERR_OK;
}

static const void *node(const char *name, const char *away) {
    return build(&arena, node_kind.type,
                 arena_printf(&arena,
                              "metadata.name=%s; status.conditions[0].type=Ready; "
                              "status.conditions[0].status=%s",
                              name, streq(name, away) ? "Unknown" : "True"));
}

// Returns the state that the volume gets, whose primary is on w1 and whose second copy is on w2.
static const char *choose(const char *replaced, const char *holders, const char *away,
                          const char *other) {
    verdict_t verdict = verdict_new("w1", COPY_SERVING, 1);
    verdict_set_second(&verdict, "w2");
    ProtobufCMessage *volume =
        build(&arena, persistentvolume_kind.type,
              "metadata.name=v; spec.claimRef.namespace=n; spec.claimRef.name=c; "
              "spec.persistentVolumeSource.csi.driver=" REPLICATED_DRIVER
              "; spec.persistentVolumeSource.csi.volumeHandle=v; status.phase=Bound");
    object_set_annotation(&arena, volume, ANNOTATION_FOLDER_USED, "true");
    object_set_annotation(&arena, volume, ANNOTATION_VERDICT, verdict_print(&arena, &verdict));
    const ProtobufCMessage *nodes[] = {node("w1", away), node("w2", away), node("w3", away)};
    restore_client_t client = {.arena = &arena, .perform = list_folders, .arg = (void *)holders};
    const ProtobufCMessage *restore = build(&arena, restore_kind.type, other);
    const operation_view_t view = {
        .operations = {.at = &restore, .len = 1},
        .op = build(&arena, restore_kind.type, arena_printf(&arena, "spec.volumesOf=%s", replaced)),
        .client = &client,
        .cluster = {.nodes = {.at = nodes, .len = LENGTH_OF(nodes)},
                    .volumes = {.at = (const ProtobufCMessage **)&volume, .len = 1}}};
    operation_plan_t plan = {.view = &view,
                             .arena = &arena,
                             .cluster = &view.cluster,
                             .status = msg_new(&arena, &operations__operation_status__descriptor)};
    if (!restore_volumes_choose_of_node(&plan)) return "waits";
    return plan.status->n_volumes ? plan.status->volumes[0]->state : "none";
}

Test(restore_volumes, a_replicated_volume_is_fetched_only_if_both_nodes_lack_it)
{
    static const char *const rows[][4] = {
        {"w1", "", "", "Running"},     {"w2", "", "", "Running"},     {"w1", "w2", "", "Succeeded"},
        {"w2", "w1", "", "Succeeded"}, {"w1", "", "w2", "Succeeded"}, {"w1", "w1", "", "none"},
        {"w3", "", "", "none"},        {"w1", "", "w1", "waits"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(choose(rows[i][0], rows[i][1], rows[i][2], "metadata.name=r"), rows[i][3],
                         "row %zu", i);
}

Test(restore_volumes, a_restore_that_waits_for_the_node_fetches_first)
{
#define OTHER "metadata.name=r; spec.missingVolumes=true; status.volumes[0].node=w1; "
    cr_expect_str_eq(choose("w1", "", "", OTHER "status.volumes[0].state=Running"), "waits");
    cr_expect_str_eq(choose("w2", "", "", OTHER "status.volumes[0].state=Running"), "Running");
    cr_expect_str_eq(choose("w1", "", "", OTHER "status.volumes[0].state=Failed"), "Running");
    cr_expect_str_eq(choose("w1", "", "",
                            OTHER
                            "status.volumes[0].state=Running; status.completionTime.seconds=1"),
                     "Running");
}
