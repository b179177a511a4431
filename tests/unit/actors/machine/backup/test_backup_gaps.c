// What pods need and no backup has is named, until it opts out.
#include "actors/machine/backup/backup_gaps.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/left_out.h"
#include "support/build.h"
#include "support/leaks.h"

#define POD       "metadata.namespace=shop; spec.nodeName=w1;"
#define MOUNT     "spec.containers[0].volumeMounts[0].name=v; spec.volumes[0].name=v;"
#define HOST_PATH POD MOUNT "spec.volumes[0].volumeSource.hostPath.path="
#define WITHOUT   "metadata.annotations[" HOST_DATA_WITHOUT_KEY "]="

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(backup_gaps, .fini = done);

static backup_gaps_list_t twice(const kind_t *kind, const char *script) {
    ProtobufCMessage **all = ARENA_ARRAY(&arena, ProtobufCMessage *, 2);
    all[0] = all[1] = build(&arena, kind->type, script);
    return (backup_gaps_list_t){.at = all, .len = 2};
}

static const char *find(backup_gaps_view_t view) {
    const backup_gaps_t gaps = backup_gaps_find(&arena, &view);
    text_t all = {.arena = &arena};
    for (size_t i = 0; i < gaps.len; i++)
        text_addf(&all, "%s: %s; %s", gaps.at[i].owner, gaps.at[i].what, gaps.at[i].opt_out);
    return text_str(&all);
}

Test(backup_gaps, a_pod_has_a_gap_where_it_writes_to_the_host_or_runs_an_imported_image)
{
    static const char *const rows[][3] = {
        {HOST_PATH "/srv/a", "", "shop: /srv/a on w1; namespace shop --overwrite "},
        {"metadata.namespace=shop;" MOUNT "spec.volumes[0].volumeSource.hostPath.path=/srv/a", "",
         "shop: /srv/a; namespace shop"},
        {HOST_PATH "/running", "", "/running on w1"},
        {HOST_PATH "/srv/a", WITHOUT "/srv/ab", "=/srv/ab,/srv/a"},
        {HOST_PATH "/srv/$(id)", "", "'" HOST_DATA_WITHOUT_KEY "=/srv/$(id)'"},
        {HOST_PATH "/srv/a", WITHOUT "app:1,/srv/a"},
        {HOST_PATH "/srv/a; spec.containers[0].volumeMounts[0].readOnly=true", ""},
        {HOST_PATH "/run/media/a/disk", "", "/run/media/a/disk on w1"},
        {HOST_PATH "/run/lock", ""},
        {HOST_PATH "/srv/s; spec.volumes[0].volumeSource.hostPath.type=Socket", ""},
        {POD MOUNT
         "spec.volumes[0].volumeSource.nfs.server=nas; spec.volumes[0].volumeSource.nfs.path=/a",
         "", "shop: the share nas:/a;"},
        {POD "spec.initContainers[0].image=app:1", "", "shop: the imported image app:1;"},
        {POD "spec.containers[0].image=app@sha256:00", "", "image app@sha256:00"},
        {POD "spec.containers[0].image=app:1", WITHOUT "app:1"},
        {POD "spec.containers[0].image=app:2", ""}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *found = find((backup_gaps_view_t){
            .pods = twice(&pod_kind, rows[i][0]),
            .namespaces =
                twice(&namespace_kind, arena_printf(&arena, "metadata.name=shop;%s", rows[i][1])),
            .nodes = twice(&node_kind, "metadata.annotations[" HOST_DATA_IMAGES_KEY
                                       "]=a.test/b:1,docker.io/library/app:1")});
        cr_expect(rows[i][2] ? !!strstr(found, rows[i][2]) : !*found, "row %zu: %s", i, found);
    }
}

Test(backup_gaps, the_claim_of_a_local_volume_is_a_gap_until_it_opts_out)
{
#define CLAIM "metadata.namespace=shop; metadata.name=db; metadata.uid=u;"
    backup_gaps_view_t view = {
        .claims = twice(&persistentvolumeclaim_kind, CLAIM),
        .volumes = twice(&persistentvolume_kind,
                         "spec.claimRef.namespace=shop; spec.claimRef.name=db; spec.claimRef.uid=u;"
                         "spec.persistentVolumeSource.local.path=/mnt/db")};
    cr_expect_str_eq(find(view), "shop/db: /mnt/db; pvc -n shop db troupe.io/backup=false");
    view.claims =
        twice(&persistentvolumeclaim_kind, CLAIM "metadata.annotations[troupe.io/backup]=false");
    cr_expect_str_empty(find(view));
}

#define FOLDER                                                                          \
    "metadata.name=f; spec.persistentVolumeSource.csi.driver=" JOINED_FOLDER_DRIVER ";" \
    "spec.persistentVolumeSource.csi.volumeHandle="
#define BOUND \
    "metadata.name=v; spec.claimRef.namespace=shop; spec.claimRef.name=db; spec.claimRef.uid=u;"

static backup_gaps_list_t two_volumes(const char *first, const char *second) {
    const backup_gaps_list_t all = twice(&persistentvolume_kind, first);
    ((ProtobufCMessage **)all.at)[1] = build(&arena, persistentvolume_kind.type, second);
    return all;
}

static const char *first_advice(backup_gaps_view_t view) {
    const backup_gaps_t gaps = backup_gaps_find(&arena, &view);
    return gaps.len ? gaps.at->join : "";
}

Test(backup_gaps, a_joined_folder_has_the_paths_in_it_on_its_node)
{
    static const char *const rows[][2] = {
        {HOST_PATH "/srv/a"},
        {HOST_PATH "/srv/a/b/"},
        {HOST_PATH "/srv; spec.containers[0].volumeMounts[0].subPath=a"},
        {HOST_PATH "/srv/", "add-folder w1:/srv`"},
        {HOST_PATH "/srv/ab", "add-folder w1:/srv/ab`"},
        {HOST_PATH "/srv/a; spec.nodeName=w2", "add-folder w2:/srv/a`"},
        {HOST_PATH "/x/y; spec.volumes[0].volumeSource.hostPath.type=File", "add-folder w1:/x`"},
        {HOST_PATH "/x/$(id)", "add-folder 'w1:/x/$(id)'`"},
        {HOST_PATH "/", "cannot join"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *advice = first_advice(
            (backup_gaps_view_t){.pods = twice(&pod_kind, rows[i][0]),
                                 .volumes = twice(&persistentvolume_kind, FOLDER "w1:/srv/a")});
        cr_expect(rows[i][1] ? !!strstr(advice, rows[i][1]) : !*advice, "row %zu: %s", i, advice);
    }
    cr_expect_str_empty(find((backup_gaps_view_t){
        .claims = twice(&persistentvolumeclaim_kind, CLAIM),
        .volumes = two_volumes(FOLDER "w1:/mnt",
                               BOUND "spec.persistentVolumeSource.local.path=/mnt/db")}));
}

Test(backup_gaps, the_claim_of_a_driver_is_a_gap_until_it_joins)
{
    backup_gaps_view_t view = {.claims = twice(&persistentvolumeclaim_kind, CLAIM),
                               .volumes = twice(&persistentvolume_kind, BOUND
                                                "spec.persistentVolumeSource.nfs.server=nas")};
    cr_expect(strstr(first_advice(view), "annotate pvc -n shop db troupe.io/backup=true"));
    view.claims =
        twice(&persistentvolumeclaim_kind, CLAIM "metadata.annotations[troupe.io/backup]=true");
    cr_expect_str_empty(find(view));
}

Test(backup_gaps, a_mount_inside_a_volume_is_a_gap_until_it_joins_or_opts_out)
{
#define WITH_MOUNT "metadata.annotations[" LEFT_OUT_KEY "]=/srv/disk;" FOLDER "w1:/srv"
    cr_expect(strstr(find((backup_gaps_view_t){.volumes =
                                                   two_volumes(WITH_MOUNT, FOLDER "w2:/srv/disk")}),
                     "w1:/srv: the link or mount /srv/disk; pv f --overwrite"));
    cr_expect_str_empty(
        find((backup_gaps_view_t){.volumes = two_volumes(WITH_MOUNT, FOLDER "w1:/srv/disk")}));
    cr_expect_str_empty(find((backup_gaps_view_t){
        .volumes = twice(&persistentvolume_kind, WITH_MOUNT ";" WITHOUT "/srv/disk")}));
}

Test(backup_gaps, an_image_of_a_master_is_no_gap)
{
    const backup_gaps_view_t view = {
        .pods = twice(&pod_kind, POD "spec.containers[0].image=app:1"),
        .nodes =
            twice(&node_kind,
                  "metadata.name=m1; metadata.labels[node-role.kubernetes.io/control-plane]=true;"
                  "metadata.annotations[" HOST_DATA_IMAGES_KEY "]=docker.io/library/app:1")};
    cr_expect_str_empty(find(view));
    cr_expect(backup_gaps_find(&arena, &view).copies_images);
}
