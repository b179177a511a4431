// What drivers are told, and what the API is told about them.
#include "actors/kubelet/drivers/csi_growth.h"
#include "actors/kubelet/drivers/csi_node.h"
#include "actors/kubelet/drivers/csi_requests.h"
#include "runtime/api/kinds.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void tear_down(void) { arena_done(&arena); }
TestSuite(csi, .fini = tear_down);

#define CSI         "spec.persistentVolumeSource.csi."
#define NFS         "spec.persistentVolumeSource.nfs."
#define EXT4        CSI "fsType=ext4;"
#define MODE(mode)  "spec.accessModes[0]=" mode ";"
#define CAN(number) (1U << (number))

static csi_inputs_t inputs(const char *volume, const char *driver, uint32_t capabilities) {
    Node__Mount *mount = msg_new(&arena, &node__mount__descriptor);
    mount->record = msg_new(&arena, &node__mount_record__descriptor);
    return (csi_inputs_t){
        mount,
        build(&arena, &core__persistent_volume__descriptor, volume),
        build(&arena, &core__pod__descriptor, "metadata.name=p; spec.securityContext.fsGroup=7"),
        capabilities,
        driver ? build(&arena, &storage__csidriver_spec__descriptor, driver) : NULL,
        .staging_path = ""};
}

Test(csi, the_group_is_set_by_the_node_or_by_the_driver_or_not_at_all)
{
    static const struct {
        const char *volume, *driver;
        uint32_t capabilities;
        bool by_node;
        const char *sent;
    } rows[] = {
        {EXT4 MODE("ReadWriteOnce"), NULL, 0, true, ""},
        {EXT4 MODE("ReadWriteMany"), NULL, 0, false, ""},
        {CSI "driver=d;" MODE("ReadWriteOnce"), NULL, 0, false, ""},
        {CSI "driver=d;" MODE("ReadWriteMany"), "fsGroupPolicy=File", 0, true, ""},
        {EXT4 MODE("ReadWriteOnce"), "fsGroupPolicy=None", 0, false, ""},
        {EXT4 MODE("ReadWriteOnce"), "fsGroupPolicy=File", CAN(CSI_CAN_SET_GROUP), false, "7"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        csi_inputs_t in = inputs(rows[i].volume, rows[i].driver, rows[i].capabilities);
        cr_expect_eq(csi_needs_group(&in), rows[i].by_node, "row %zu", i);
        cr_expect_str_eq(
            csi_publish_request(&arena, &in)->volume_capability->mount->volume_mount_group,
            rows[i].sent, "row %zu", i);
    }
}

Test(csi, access_modes_follow_what_the_driver_knows)
{
    static const struct {
        const char *volume;
        int old, newer;
    } rows[] = {{EXT4 MODE("ReadWriteOnce"), 1, 7},
                {EXT4 MODE("ReadWriteOncePod"), 1, 6},
                {EXT4 MODE("ReadOnlyMany"), 3, 3},
                {EXT4 MODE("ReadWriteMany"), 5, 5}};
    for (size_t i = 0; i < 2 * LENGTH_OF(rows); i++) {
        csi_inputs_t in = inputs(rows[i / 2].volume, NULL, i % 2 ? CAN(CSI_CAN_SHARE_ON_NODE) : 0);
        cr_expect_eq((int)csi_stage_request(&arena, &in)->volume_capability->access_mode->mode,
                     i % 2 ? rows[i / 2].newer : rows[i / 2].old, "row %zu", i);
    }
}

Test(csi, tokens_are_in_the_context_unless_the_driver_wants_them_among_the_secrets)
{
    csi_inputs_t in = inputs(EXT4, "podInfoOnMount=false", 0);
    in.tokens = "{}";
    const Csi__NodePublishVolumeRequest *request = csi_publish_request(&arena, &in);
    cr_expect(request->n_volume_context == 1 && request->n_secrets == 0);
    in.driver = inputs(EXT4, "serviceAccountTokenInSecrets=true", 0).driver;
    request = csi_publish_request(&arena, &in);
    cr_expect(request->n_volume_context == 0 && request->n_secrets == 1);
}

Test(csi, nfs_gets_brackets_and_the_options_of_the_volume)
{
    csi_inputs_t in =
        inputs(NFS "server=fd00::1;" NFS "path=/a; spec.mountOptions[0]=vers=4.1", NULL, 0);
    ((Node__Mount *)in.mount)->read_only = true;
    Node__HostMount request = {0};
    cr_assert_eq(own_mount_request(&arena, &in, &request, NULL), ERR_OK);
    cr_expect_str_eq(request.source, "[fd00::1]:/a");
    cr_expect_str_eq(request.options, "retry=0,vers=4.1,ro");
    in = inputs(NFS "server=a,b;" NFS "path=/a", NULL, 0);
    cr_expect_eq(own_mount_request(&arena, &in, &request, NULL), ERR_INVALID);
}

#define HAS(size)       "status.capacity[storage]=" size ";"
#define ALLOCATED(size) "status.allocatedResources[storage]=" size ";"
#define STATE(state)    "status.allocatedResourceStatuses[storage]=" state ";"

static const Core__PersistentVolumeClaim *claim_with(const char *text) {
    return build(&arena, &core__persistent_volume_claim__descriptor,
                 arena_printf(&arena, "metadata.name=c; spec.resources.requests[storage]=2;%s",
                              text));
}

Test(csi, the_node_expands_when_it_is_its_turn)
{
    static const struct {
        const char *claim;
        csi_growth_t want;
    } rows[] = {
        {HAS("1"), GROWTH_DUE},
        {HAS("2"), GROWTH_DONE},
        {HAS("2") MODE("ReadWriteMany"), GROWTH_DUE_HERE},
        {HAS("1") ALLOCATED("2") STATE("ControllerResizeInProgress"), GROWTH_WAITS},
        {HAS("1") ALLOCATED("2") STATE("NodeResizePending"), GROWTH_DUE},
        {HAS("1") ALLOCATED("2") STATE("NodeResizeInfeasible"), GROWTH_WAITS},
    };
    const Core__PersistentVolume *volume = build(&arena, &core__persistent_volume__descriptor,
                                                 "spec.capacity[storage]=2; spec.claimRef.name=c");
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(csi_growth(claim_with(rows[i].claim), volume), rows[i].want, "row %zu", i);
}

Test(csi, only_some_errors_make_an_expansion_infeasible)
{
    enum { DEADLINE = 4, OUT_OF_RANGE = 11, INTERNAL = 13 };
    const Core__PersistentVolumeClaim *claim =
        claim_with(HAS("1") ALLOCATED("2") STATE("NodeResizeInProgress"));
    cr_expect_null(csi_growth_failed(&arena, claim, DEADLINE, "e", 1000));
    cr_expect_str_eq(csi_growth_failed(&arena, claim, INTERNAL, "e", 1000)
                         ->status->allocatedresourcestatuses[0]
                         ->value,
                     "NodeResizeInProgress");
    cr_expect_str_eq(csi_growth_failed(&arena, claim, OUT_OF_RANGE, "e", 1000)
                         ->status->allocatedresourcestatuses[0]
                         ->value,
                     "NodeResizeInfeasible");
}

Test(csi, a_name_that_is_no_drivers_never_becomes_a_path)
{
    const char *const versions[] = {"0.3.0", "1.0.0"};
    cr_expect_null(csi_offer_refusal(&arena, "Disk.example.com", versions, 2));
    cr_expect_not_null(csi_offer_refusal(&arena, "../a", versions, 2));
    cr_expect_not_null(csi_offer_refusal(&arena, "", versions, 2));
    cr_expect_not_null(csi_offer_refusal(&arena, "a", versions, 1));
}

Test(csi, an_entry_of_the_csinode_that_must_not_change_is_removed_first)
{
    Core__Node *node = build(&arena, &core__node__descriptor, "metadata.name=n; metadata.uid=u");
    Csi__NodeGetInfoResponse *info = msg_new(&arena, &csi__node_get_info_response__descriptor);
    info->node_id = "new";
    csi_node_view_t view = {node,
                            build(&arena, &storage__csinode__descriptor,
                                  "metadata.ownerReferences[0].uid=u; spec.drivers[0].name=a;"
                                  "spec.drivers[0].nodeID=old; spec.drivers[1].name=b;"
                                  "spec.drivers[1].nodeID=id"),
                            &(csi_node_driver_t){"a", info}, 1, .keeps_others = true};
    cr_expect_eq(csi_node_plan(&arena, &view).step, CSI_NODE_PATCH_NODE);
    object_set_annotation(&arena, &node->base, CSI_NODE_IDS, "{\"a\":\"new\",\"b\":\"id\"}");
    for (size_t len = 1; len <= 2; len++) {
        const csi_node_plan_t plan = csi_node_plan(&arena, &view);
        cr_assert_eq(plan.step, CSI_NODE_UPDATE);
        cr_expect_eq(plan.object->spec->n_drivers, len);
        view.stored = plan.object;
    }
    cr_expect_eq(csi_node_plan(&arena, &view).step, CSI_NODE_IS_CURRENT);
    node->metadata->uid = "other";
    cr_expect_eq(csi_node_plan(&arena, &view).step, CSI_NODE_DELETE);
}
