// jail - takes root from this process, and shows it only the folders that it needs.
//
// The process gets a mount namespace with an empty, read-only root. Its folders appear there under
// their usual paths, even if the machine's parent folders are closed. No other mount of the machine
// stays in the namespace, so it keeps no volume busy. Then the process changes to its user, and
// loses all capabilities. Landlock and seccomp follow (restrict.h).
//
//     jail_adopt ─► keeper_start ─► jail_enter ─► restrict_files, restrict_calls ─► threads
#pragma once
#include "runtime/base/why.h"
#include "runtime/confine/keeper.h"
#include <sys/types.h>
#include <sys/vfs.h>

typedef enum {
    JAIL_SOCKETS, // stays root's; the process connects to the sockets in it
    JAIL_KEYS,    // the user owns it and its subfolders. The files keep their owners
    JAIL_STORE,   // the user owns all in it
} jail_folder_kind_t;

typedef struct {
    const char *path; // absolute
    jail_folder_kind_t kind;
    bool is_named; // it lies outside Troupe's own folders, so it may serve another user, too
    dev_t device;  // this and the next are set by jail_adopt
    ino_t inode;
} jail_folder_t;

typedef struct {
    uid_t uid; // also the group
    jail_folder_t *folders;
    size_t folders_len;
    bool is_client; // it resolves names, and needs the machine's CAs and time zones
    // Set by jail_adopt: the store's disk has only blocks that are reserved for root. The process
    // then keeps CAP_SYS_RESOURCE, without which it could not write a deletion.
    bool needs_reserved_blocks;
    const char *new_store_mark; // the name of a file that only a store without data has
    const char *report_file;    // jail_op_check writes there while the store is replaced
    bool has_reported;
} jail_t;

// Returns the user of the confined process with this small number. It needs no account. Where the
// machine has all ids, it is above those that a pod can choose.
uid_t jail_uid(unsigned number);

// Returns whether only root can still write a few MiB to this file system.
bool jail_disk_is_for_root(const struct statfs *disk);

// Makes missing folders, and gives them to the user. It follows no link below a folder.
// ERR_UNSUPPORTED: a folder has a link that would not work in the jail, or another user owns it.
err_t jail_adopt(jail_t *jail, why_t *why) MUST_USE;
// The process must have one thread. It must exit after an error. ERR_UNSUPPORTED: the machine
// allows no jail.
err_t jail_enter(const jail_t *jail, why_t *why) MUST_USE;

// Gives back a folder whose owner was changed. Fails if the process must start again to get another
// jail: a folder of keys was replaced, the store was made anew, or it needs the reserved blocks
// now. Its `arg` is the jail_t, and its subject is JAIL_SUBJECT. Its result is the jail_names_stamp
// as text.
keeper_op_fn jail_op_check;
#define JAIL_SUBJECT "jail"

// ---- name lookups of a client -------------------------------------------------------------------
#define JAIL_NAMES   "/.names" // a folder in memory, with copies of these files
enum { JAIL_NAME_FILES = 5 };
extern const char *const jail_name_files[JAIL_NAME_FILES]; // each needs a grant of keeper_op_read
uint64_t jail_names_stamp(void); // outside the jail; it changes when one of the files does
err_t jail_names_copy(why_t *why) MUST_USE; // inside the jail; a failure keeps the last copy
