// covered_volumes - finds the volumes whose data lie on one node, and says which are in a backup.
// Pure.
#pragma once
#include "actors/shared/problems/problem.h"
#include "actors/shared/volumes/local_volume.h"

typedef struct {
    const Core__PersistentVolume *volume;
    const char *claim; // "NAMESPACE/NAME", also of a retained volume; or "NODE:/PATH"
    bool has_claim, is_wanted;
} covered_volume_t;

typedef struct {
    covered_volume_t *at;
    size_t len;
    ProtobufCMessage *const *claims; // every claim, also one without a volume
    size_t claims_len;
} covered_volumes_t;

// Leaves out volumes that no pod has used, and those of drivers that have not joined. A `hostPath`
// or `local` volume in a joined folder is not wanted, since that folder stands for it.
covered_volumes_t volume_coverage_of(arena_t *arena, ProtobufCMessage *const *volumes, size_t len,
                                     ProtobufCMessage *const *claims, size_t claims_len);
// Returns the value of BACKUP_PLACE_KEY for a location.
const char *volume_coverage_place(arena_t *arena, const char *url);
// Returns true if the volume's last copy went to that place, and each machine can reach it there.
bool volume_coverage_is_in(const Core__PersistentVolume *volume, const char *place);
// Returns a line for `troupe status`, or NULL without volumes. `place` stands for this master's
// location, and may be NULL.
const char *volume_coverage_describe(arena_t *arena, covered_volumes_t all, const char *place,
                                     int64_t now_wall_ms);
// Appends failed copies, lost claims, and claims whose node is not among these.
void volume_coverage_find_problems(covered_volumes_t all, const ProtobufCMessage *const *nodes,
                                   size_t nodes_len, problems_t *out);
// Returns true if a backup would copy one of them.
bool volume_coverage_wants_copies(covered_volumes_t all);
