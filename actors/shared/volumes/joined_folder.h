// joined_folder - names the folders of nodes that an administrator has added to the backups. Pure.
//
// A folder is the text "NODE:/PATH". Its object is a PersistentVolume with that text as its handle,
// which no update can change. No node has the volume's driver, and no claim can have the name in
// its claimRef. So no pod gets the folder by it, also under a release that does not know the
// driver.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define JOINED_FOLDER_DRIVER "folder.troupe.io"

// Returns true if the text is meant as a folder, and not as "NAMESPACE/CLAIM".
bool joined_folder_is_meant(const char *text);
// Returns the text without slashes at its end.
const char *joined_folder_trim(arena_t *arena, const char *text);
// Returns why the text is no folder that can join, or nullptr.
const char *joined_folder_mistake(const char *text);

// Returns the folder of a PersistentVolume, or nullptr for any other volume.
const char *joined_folder_of(const Core__PersistentVolume *volume);
const char *joined_folder_node(arena_t *arena, const char *folder);
const char *joined_folder_path(const char *folder);
// Returns the name of its PersistentVolume, which is also that of its repository.
const char *joined_folder_volume_name(arena_t *arena, const char *folder);
// Returns that PersistentVolume as JSON.
const char *joined_folder_manifest(arena_t *arena, const char *folder);

bool joined_folder_is_on(const char *folder, const char *node);
// Returns true if the path is at or below a folder among these PersistentVolumes. With an empty
// `node`, the folder may be on any node.
bool joined_folder_any_holds(const ProtobufCMessage *const *volumes, size_t len, const char *node,
                             const char *path);
