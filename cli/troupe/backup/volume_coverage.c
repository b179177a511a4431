#include "cli/troupe/backup/volume_coverage.h"

err_t volume_coverage_list(client_t *client, arena_t *arena, covered_volumes_t *ret, why_t *why) {
    admin_list_t volumes = {0}, claims = {0};
    err_t err = admin_list(client, arena, &persistentvolume_kind, NULL, "", &volumes, why);
    if (!err) err = admin_list(client, arena, &persistentvolumeclaim_kind, NULL, "", &claims, why);
    *ret = volume_coverage_of(arena, volumes.at, err ? 0 : volumes.len, claims.at, claims.len);
    return err;
}
