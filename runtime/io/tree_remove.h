// tree_remove - deletes a file, or a folder with all that is in it. No other code deletes trees.
//
// The folder that holds the tree is opened once by its path, which may have links and mounts: a
// person has configured it. The tree itself is reached only through file descriptors. No link in it
// is followed and no mount is entered, also when a container changes the tree meanwhile. That holds
// for the last part of the path, too. Every call may block.
#pragma once
#include "runtime/base/why.h"

typedef enum {
    TREE_MOUNTS_STAY,   // a mount point stays with the folders above it, and is an error
    TREE_MOUNTS_DETACH, // it is unmounted, and then deleted
} tree_mounts_t;

// Deletes all that can be deleted. A path that does not exist is no error. The error names the
// first file that stays. ERR_INVALID: the path ends in "." or "..", or is the root.
err_t tree_remove(const char *path, tree_mounts_t mounts, why_t *why) MUST_USE;

// The same in steps, for a tree of any size. The folder `path` itself stays.
typedef struct tree_removal tree_removal_t;
tree_removal_t *tree_removal_new(const char *path, tree_mounts_t mounts) MUST_USE;
// Handles one entry of a folder. Returns false when nothing is left that can be deleted.
bool tree_removal_step(tree_removal_t *removal);
// Returns what tree_remove would, after the last step.
err_t tree_removal_result(const tree_removal_t *removal, why_t *why) MUST_USE;
void tree_removal_destroy(tree_removal_t **removal);
