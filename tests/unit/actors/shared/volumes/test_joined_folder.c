// Which folders can join, which pods write to one, and whose images a backup copies.
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/kinds.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(joined_folder, .fini = done);

Test(joined_folder, only_a_plain_path_with_data_can_join)
{
    static const char *const good[] = {"w1:/srv", "w-1.lan:/srv/my photos", "w1:/a:b/..c"};
    static const char *const bad[] = {
        "",           "w1",        "w1:",        ":/srv",          "/srv",
        "w1:srv",     "W1:/srv",   "w1:/",       "w1:/srv/../etc", "w1:/srv/..",
        "w1:/srv//a", "w1:/srv/.", "w1:/proc/1", "w1:/a,b",        "w1:/a\nb"};
    for (size_t i = 0; i < LENGTH_OF(good); i++)
        cr_expect_null(joined_folder_mistake(good[i]), "%s", good[i]);
    for (size_t i = 0; i < LENGTH_OF(bad); i++)
        cr_expect_not_null(joined_folder_mistake(bad[i]), "%s", bad[i]);
    cr_expect_str_eq(joined_folder_trim(&arena, "w1:/srv//"), "w1:/srv");
    cr_expect_str_eq(joined_folder_trim(&arena, "w1:/"), "w1:/");
}

// Earlier copies are found by this name.
Test(joined_folder, the_name_of_its_repository_never_changes)
{
    cr_expect_str_eq(joined_folder_volume_name(&arena, "w1:/srv"),
                     "folder-a44723f0521b17f42a2ad930");
}

Test(joined_folder, a_pod_writes_to_it_by_a_mount_at_above_or_below_it)
{
#define POD                                                                                  \
    "metadata.namespace=shop; spec.nodeName=w1; spec.containers[0].volumeMounts[0].name=v; " \
    "spec.volumes[0].name=v;"
#define PATH POD "spec.volumes[0].volumeSource.hostPath.path="
    static const struct {
        const char *pod;
        bool writes;
    } rows[] = {{PATH "/srv/a", true},
                {PATH "/srv/a/b", true},
                {PATH "/", true},
                {POD "spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=db", true},
                {POD "spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=other"},
                {PATH "/srv/ab"},
                {PATH "/srv; spec.containers[0].volumeMounts[0].subPath=b"},
                {PATH "/srv/a; spec.containers[0].volumeMounts[0].readOnly=true"},
                {PATH "/srv/a; spec.nodeName=w"}};
    const ProtobufCMessage *claim =
        build(&arena, persistentvolumeclaim_kind.type,
              "metadata.namespace=shop; metadata.name=db; spec.volumeName=v");
    const ProtobufCMessage *volume =
        build(&arena, persistentvolume_kind.type,
              "metadata.name=v; spec.persistentVolumeSource.local.path=/srv/a/db");
    const cluster_objects_t cluster = {.claims = {.at = &claim, .len = 1},
                                       .volumes = {.at = &volume, .len = 1}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(volume_writers_has(&arena, &cluster, "w1:/srv/a",
                                        (const void *)build(&arena, pod_kind.type, rows[i].pod)),
                     rows[i].writes, "row %zu", i);
}

Test(joined_folder, the_master_with_the_most_images_is_copied_and_never_a_worker)
{
#define MASTER "metadata.labels[node-role.kubernetes.io/control-plane]=true;"
#define IMAGES "metadata.annotations[" HOST_DATA_IMAGES_KEY "]="
    const ProtobufCMessage *nodes[] = {
        build(&arena, node_kind.type, "metadata.name=w1;" IMAGES "a,b,c"),
        build(&arena, node_kind.type,
              MASTER "metadata.name=back; status.nodeInfo.kubeletVersion=v1-troupe-0.4.0;" IMAGES
                     "a,b,c"),
        build(&arena, node_kind.type, MASTER "metadata.name=m1;" IMAGES "a"),
        build(&arena, node_kind.type, MASTER "metadata.name=m2;" IMAGES "a,b"),
        build(&arena, node_kind.type,
              MASTER "metadata.name=m3; status.conditions[0].type=Ready;"
                     "status.conditions[0].status=True;" IMAGES "a,b")};
    cr_expect_null(host_data_images_node(nodes, 2));
    cr_expect_str_eq(host_data_images_node(nodes, 4)->metadata->name, "m2");
    cr_expect_str_eq(host_data_images_node(nodes, 5)->metadata->name, "m3");
}
