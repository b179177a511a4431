// volume_coverage - finds the volumes whose data lie on one node, and says which are in a backup.
#pragma once
#include "cli/troupe/admin/admin_api.h"
#include "runtime/api/helpers/troupe/local_volume.h"

typedef struct {
    const Core__PersistentVolume *volume;
    const char *claim; // "NAMESPACE/NAME", also of a retained volume
    bool has_claim, is_wanted;
} covered_volume_t;

typedef struct {
    covered_volume_t *at;
    size_t len;
    ProtobufCMessage *const *claims; // every claim, also one without a volume
    size_t claims_len;
} covered_volumes_t;

// Leaves out volumes that no pod has used.
err_t volume_coverage_list(client_t *client, arena_t *arena, covered_volumes_t *ret,
                           why_t *why) MUST_USE;
// Returns the value of BACKUP_PLACE_KEY for a location.
const char *volume_coverage_place(arena_t *arena, const char *url);
// Returns true if the volume's last copy went to that place, and each machine can reach it there.
bool volume_coverage_is_in(const Core__PersistentVolume *volume, const char *place);
// Adds a line for each of the first claims in the phase Lost.
void volume_coverage_add_lost(covered_volumes_t all, text_t *out);
// Returns a line for `troupe status`, or NULL without volumes. Adds the first failed copies and all
// unfinished moves to `failures`. `place` stands for this master's location, and may be NULL. Pure.
const char *volume_coverage_describe(covered_volumes_t all, const char *place, int64_t now_wall_ms,
                                     text_t *failures);
// Adds a line that names the claims whose node is not among these. Pure.
void volume_coverage_add_stranded(covered_volumes_t all, const ProtobufCMessage *const *nodes,
                                  size_t nodes_len, text_t *out);
// Returns true if a master has copied a volume that is still wanted in backups.
bool volume_coverage_has_copies(covered_volumes_t all);
