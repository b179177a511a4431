// claims_plan and volumes_plan: claims, volumes and classes go in, the next step comes out.
#include "actors/controllers/storage/claims_plan.h"
#include "actors/controllers/storage/volumes_plan.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define CLAIM                                                                                \
    "metadata.name=c;metadata.namespace=d;metadata.uid=1;spec.accessModes[0]=ReadWriteOnce;" \
    "spec.storageClassName=s;spec.resources.requests[storage]=1Gi;"
#define BOUND                                                                      \
    "spec.volumeName=v;metadata.annotations[pv.kubernetes.io/bind-completed]=yes;" \
    "status.phase=Bound;"
#define FULL "status.capacity[storage]=1Gi;"
#define VOLUME                                                                   \
    "metadata.name=v;spec.accessModes[0]=ReadWriteOnce;spec.storageClassName=s;" \
    "spec.capacity[storage]=1Gi;status.phase=Available;"
#define TAKEN     "spec.claimRef.name=c;spec.claimRef.namespace=d;spec.claimRef.uid=1;"
#define NEEDS_NEW "metadata.annotations[troupe.io/needs-new-volume]=yes;"
#define LATER     "volumeBindingMode=WaitForFirstConsumer;"

static const struct {
    const char *name, *claim, *volume, *class;
    bool has_node, is_used;
    const char *expected;
} claims[] = {
    {"a free volume is reserved", CLAIM, VOLUME, NULL, false, false, "reserve v"},
    {"then named", CLAIM, VOLUME TAKEN, NULL, false, false, "name v"},
    {"then the claim is bound", CLAIM BOUND "status.phase=Pending", VOLUME TAKEN, NULL, false,
     false, "status Bound v"},
    {"and that is all", CLAIM BOUND FULL, VOLUME TAKEN, NULL, false, false, "nothing to do"},
    {"a small volume is not taken", CLAIM "status.phase=Pending",
     VOLUME "spec.capacity[storage]=1Mi", NULL, false, false,
     "nothing to do; ProvisioningFailed: storageclass.storage.k8s.io \"s\" not found"},
    {"one that is taken is not taken", CLAIM "status.phase=Pending",
     VOLUME TAKEN "spec.claimRef.uid=2", "provisioner=kubernetes.io/no-provisioner", false, false,
     "nothing to do; ProvisioningFailed: no volume plugin matched name: "
     "kubernetes.io/no-provisioner"},
    {"some claims wait for their pod", CLAIM "status.phase=Pending", VOLUME, LATER, false, false,
     "nothing to do; WaitForFirstConsumer: waiting for first consumer to be created before "
     "binding"},
    {"until it has a node", CLAIM, VOLUME, LATER, true, false, "reserve v"},
    {"a claim whose data wait takes no other volume", CLAIM NEEDS_NEW "status.phase=Pending",
     VOLUME TAKEN "spec.claimRef.uid=", LATER "provisioner=troupe.io/local-path", true, false,
     "make a volume"},
    {"but its own", CLAIM NEEDS_NEW, VOLUME TAKEN, LATER, true, false, "name v"},
    {"where a volume is made", CLAIM "status.phase=Pending", NULL,
     LATER "provisioner=troupe.io/local-path", true, false, "make a volume"},
    {"but no empty one in place of a clone", CLAIM "status.phase=Pending;spec.dataSource.name=a",
     NULL, LATER "provisioner=troupe.io/local-path", true, false,
     "nothing to do; ProvisioningFailed: troupe.io/local-path cannot fill a volume from a "
     "dataSource; create the claim without one, and copy the files"},
    {"nor one with two copies in place of three", CLAIM "status.phase=Pending", NULL,
     LATER "provisioner=troupe.io/replicated;parameters[copies]=three", true, false,
     "nothing to do; ProvisioningFailed: troupe.io/replicated has no parameter \"copies\"; create "
     "the class without it"},
    {"without a free one there the pod goes elsewhere",
     CLAIM "metadata.annotations[volume.kubernetes.io/selected-node]=n", NULL,
     LATER "provisioner=kubernetes.io/no-provisioner", true, false, "forget the node"},
    {"others make theirs", CLAIM "status.phase=Pending", NULL, "provisioner=example.com/p", false,
     false,
     "ask provisioner example.com/p; ExternalProvisioning: Waiting for a volume to be created "
     "either by the external provisioner 'example.com/p' or manually by the system administrator. "
     "If volume creation is delayed, please verify that the provisioner is running and correctly "
     "registered."},
    {"a lost volume is told", CLAIM BOUND, NULL, NULL, false, false,
     "status Lost; ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is "
     "lost!"},
    {"a deleted claim stays while it is used",
     CLAIM BOUND "metadata.deletionTimestamp=5;metadata.finalizers[0]=kubernetes.io/pvc-protection",
     VOLUME TAKEN, NULL, false, true, "nothing to do"},
    {"and goes then",
     CLAIM BOUND "metadata.deletionTimestamp=5;metadata.finalizers[0]=kubernetes.io/pvc-protection",
     VOLUME TAKEN, NULL, false, false, "let go"},
    {"our volumes grow", CLAIM BOUND FULL "spec.resources.requests[storage]=2Gi",
     VOLUME TAKEN "spec.persistentVolumeSource.csi.driver=local-path.troupe.io;spec."
                  "persistentVolumeSource.csi.volumeHandle=v",
     NULL, false, false, "grow v"},
#define SIZED                                                       \
    "spec.persistentVolumeSource.csi.driver=local-sized.troupe.io;" \
    "spec.persistentVolumeSource.csi.volumeHandle=v;spec.capacity[storage]=3Gi"
    {"the node reports the new size of a sized volume",
     CLAIM BOUND FULL "spec.resources.requests[storage]=3Gi", VOLUME TAKEN SIZED, NULL, false,
     false, "nothing to do"},
    {"until then the request may be lowered",
     CLAIM BOUND FULL "spec.resources.requests[storage]=2Gi", VOLUME TAKEN SIZED, NULL, false,
     false, "grow v"},
};

Test(claims_plan, table)
{
    for (size_t i = 0; i < LENGTH_OF(claims); i++) {
        arena_t a = {0};
        const Core__PersistentVolume *volume =
            claims[i].volume ? build(&a, &core__persistent_volume__descriptor, claims[i].volume)
                             : NULL;
        claim_view_t view = {
            .claim = build(&a, &core__persistent_volume_claim__descriptor, claims[i].claim),
            .volumes = &volume,
            .volumes_len = volume ? 1 : 0,
            .is_used = claims[i].is_used,
        };
        if (claims[i].class)
            view.class = build(&a, &storage__storage_class__descriptor, claims[i].class);
        if (claims[i].has_node) view.node = build(&a, &core__node__descriptor, "metadata.name=n");
        if (claim_is_bound(view.claim)) view.named = volume;
        claim_plan_t plan = claims_plan(&a, &view);
        cr_expect_str_eq(claims_plan_print(&a, &plan), claims[i].expected, "%s: %s", claims[i].name,
                         claims_plan_print(&a, &plan));
        arena_done(&a);
    }
    ASSERT_NO_LEAKS();
}

#define OURS                                                                                       \
    "spec.persistentVolumeSource.csi.driver=local-path.troupe.io;spec.persistentVolumeSource.csi." \
    "volumeHandle=v;"
static const struct {
    const char *name, *volume, *claim, *expected;
} volumes[] = {
    {"a new volume is available", VOLUME "status.phase=Pending", NULL, "status Available"},
    {"one that is reserved by name, too", VOLUME "spec.claimRef.name=c", NULL, "nothing to do"},
    {"with its claim it is bound", VOLUME TAKEN, CLAIM "spec.volumeName=v", "status Bound"},
    {"the claim is about to name it", VOLUME TAKEN, CLAIM, "nothing to do"},
    {"the claim took another one", VOLUME TAKEN, CLAIM "spec.volumeName=w", "free"},
    {"ours is not deleted then if it is retained",
     VOLUME TAKEN OURS "spec.persistentVolumeReclaimPolicy=Retain", CLAIM "spec.volumeName=w",
     "free"},
    {"without its claim it is released", VOLUME TAKEN "status.phase=Bound", NULL,
     "status Released"},
    {"another claim of that name is another one", VOLUME TAKEN "status.phase=Bound",
     CLAIM "metadata.uid=2", "status Released"},
    {"released volumes are kept",
     VOLUME TAKEN "status.phase=Released;spec.persistentVolumeReclaimPolicy=Retain", NULL,
     "nothing to do"},
    {"or deleted, if they are ours",
     VOLUME TAKEN OURS "status.phase=Released;spec.persistentVolumeReclaimPolicy=Delete", NULL,
     "delete"},
    {"or left to their CSI driver",
     VOLUME TAKEN "status.phase=Released;spec.persistentVolumeReclaimPolicy=Delete;"
                  "spec.persistentVolumeSource.csi.driver=d.test",
     NULL, "nothing to do"},
    {"or fail", VOLUME TAKEN "status.phase=Released;spec.persistentVolumeReclaimPolicy=Delete",
     NULL,
     "status Failed: error getting deleter volume plugin for volume \"v\": no volume plugin "
     "matched"},
    {"a deleted volume is kept for its claim",
     VOLUME TAKEN "status.phase=Bound;metadata.deletionTimestamp=5;"
                  "metadata.finalizers[0]=kubernetes.io/pv-protection",
     CLAIM "spec.volumeName=v", "nothing to do"},
    {"a deleted volume that is free goes",
     VOLUME "metadata.deletionTimestamp=5;metadata.finalizers[0]=kubernetes.io/pv-protection", NULL,
     "let go"},
};

Test(volumes_plan, table)
{
    for (size_t i = 0; i < LENGTH_OF(volumes); i++) {
        arena_t a = {0};
        volume_view_t view = {
            .volume = build(&a, &core__persistent_volume__descriptor, volumes[i].volume)};
        if (volumes[i].claim)
            view.claim = build(&a, &core__persistent_volume_claim__descriptor, volumes[i].claim);
        volume_plan_t plan = volumes_plan(&a, &view);
        cr_expect_str_eq(volumes_plan_print(&a, &plan), volumes[i].expected, "%s: %s",
                         volumes[i].name, volumes_plan_print(&a, &plan));
        arena_done(&a);
    }
    ASSERT_NO_LEAKS();
}
