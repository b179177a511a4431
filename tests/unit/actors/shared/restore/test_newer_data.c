// Which folders of the nodes keep a restore from fetching the copy of a volume.
#include "actors/shared/restore/newer_data.h"
#include "runtime/api/helpers/volumes.h"
#include "support/build.h"
#include "support/leaks.h"

#define VOLUME(folder)                                               \
    "spec.persistentVolumeSource.csi.driver=" LOCAL_PATH_DRIVER "; " \
    "spec.persistentVolumeSource.csi.volumeHandle=" folder

Test(newer_data, only_a_folder_that_can_be_newer_gives_advice)
{
    static const struct {
        node_folder_t folder;
        const char *advice;
    } rows[] = {{{"own", "v", "a/db"}, NULL},
                {{"other", "v", "a/db"}, "volume move a/db other"},
                {{"own", "renamed", "a/db"}, "volume restore renamed a/db"},
                {{"own", "renamed", "a/db", 2001000}, "volume restore renamed a/db"},
                {{"own", "earlier", "a/db", 1999000}, NULL},
                {{"own", "renamed", "b/db"}, NULL},
                {{"own", "retained", "a/db"}, NULL},
                {{"own", "trash/v", "a/db"}, NULL},
                {{"other", "trash/v", "a/db"}, "volume restore trash/v a/db --namespace-uid u`"},
                {{"other", "trash/earlier", "a/db"}, NULL}};
    arena_t arena = {0};
    covered_volume_t volumes[] = {
        {.volume = build(&arena, persistentvolume_kind.type,
                         "metadata.creationTimestamp.seconds=2000; "
                         "metadata.annotations[" ANNOTATION_NAMESPACE_UID "]=u; " VOLUME("v")),
         .claim = "a/db",
         .has_claim = true},
        {.volume = build(&arena, persistentvolume_kind.type, VOLUME("retained")), .claim = "a/db"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        newer_data_t data = {0};
        vec_push(&data.folders, rows[i].folder);
        const char *advice =
            newer_data_advise(&data, &arena, volumes, "own",
                              (covered_volumes_t){.at = volumes, .len = LENGTH_OF(volumes)});
        cr_expect(rows[i].advice ? strstr(or_empty(advice), rows[i].advice) != NULL : !advice,
                  "row %zu: %s", i, or_empty(advice));
        newer_data_done(&data);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(newer_data, the_other_copy_of_a_replicated_volume_is_promoted)
{
    arena_t arena = {0};
    covered_volume_t volume = {
        .volume = build(&arena, persistentvolume_kind.type,
                        "spec.persistentVolumeSource.csi.driver=" REPLICATED_DRIVER "; "
                        "spec.persistentVolumeSource.csi.volumeHandle=v"),
        .claim = "a/db",
        .has_claim = true};
    newer_data_t data = {0};
    const node_folder_t folder = {.node = "other", .name = "v", .claim = "a/db"};
    vec_push(&data.folders, folder);
    const char *advice = newer_data_advise(&data, &arena, &volume, "own",
                                           (covered_volumes_t){.at = &volume, .len = 1});
    cr_expect(strstr(or_empty(advice), "volume promote a/db other"));
    newer_data_done(&data);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
