// What pods need and no backup has is named, until it opts out.
#include "actors/machine/backup/backup_gaps.h"
#include "actors/shared/volumes/host_data.h"
#include "support/build.h"
#include "support/leaks.h"

#define POD       "metadata.namespace=shop; spec.nodeName=w1;"
#define MOUNT     "spec.containers[0].volumeMounts[0].name=v; spec.volumes[0].name=v;"
#define HOST_PATH POD MOUNT "spec.volumes[0].volumeSource.hostPath.path="
#define WITHOUT   "metadata.annotations[" BACKUP_GAPS_KEY "]="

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
        {HOST_PATH "/srv/$(id)", "", "'" BACKUP_GAPS_KEY "=/srv/$(id)'"},
        {HOST_PATH "/srv/a", WITHOUT "app:1,/srv/a"},
        {HOST_PATH "/srv/a; spec.containers[0].volumeMounts[0].readOnly=true", ""},
        {HOST_PATH "/run/media/a/disk", "", "/run/media/a/disk on w1"},
        {HOST_PATH "/run/lock", ""},
        {HOST_PATH "/srv/s; spec.volumes[0].volumeSource.hostPath.type=Socket", ""},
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
