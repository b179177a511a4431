// newer_data - finds folders on the nodes that may have newer data of a volume than its copy.
// Pure.
//
// A restored cluster expects a volume where it was at the backup. Since then, `troupe volume move`
// may have taken the folder to another node, or `troupe undelete` may have given it another name.
#pragma once
#include "actors/shared/restore/restore_client.h"
#include "actors/shared/status/covered_volumes.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *node, *name, *claim;
    int64_t changed_wall_ms; // when its record was written; 0: unknown
} node_folder_t;

typedef struct {
    VEC(node_folder_t) folders;
    text_t silent; // the nodes that have not answered, each after a space
} newer_data_t;

// Asks all nodes for their folders.
void newer_data_init(newer_data_t *d, restore_client_t *c, const ProtobufCMessage *const *nodes,
                     size_t len);
void newer_data_done(newer_data_t *d);
bool newer_data_has_folder(const newer_data_t *d, const char *node, const covered_volume_t *v);
bool newer_data_is_silent(const newer_data_t *d, const char *node);
// Returns the advice if `node` lacks the folder of `v`, and another folder may have its data.
// Otherwise it returns NULL. `all` has the volumes of the cluster.
const char *newer_data_advise(const newer_data_t *d, arena_t *arena, const covered_volume_t *v,
                              const char *node, covered_volumes_t all);
