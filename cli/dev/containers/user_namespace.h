// user_namespace - makes an ordinary user the root of a user namespace with many more ids.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

enum { USER_NAMESPACE_IDS_MIN = 65536 };

typedef struct {
    int64_t first, count; // count 0: the user has no range that is large enough
    int64_t first_free;   // above all ranges of the file
} id_range_t;

// Reads the text of /etc/subuid or /etc/subgid. Pure.
id_range_t id_range_find(const char *text, const char *user, int64_t uid);
// The same of such a file, for the user of this process.
id_range_t id_range_read(const char *path);
const char *user_namespace_user(arena_t *arena); // that user's name, or else its number

// Call it before this process has threads. With `more`, such as CLONE_NEWNET, it also enters these
// new namespaces. The error has the command that allows them.
err_t user_namespace_enter(int more, why_t *why) MUST_USE;
// Deletes a tree that has files of these ids, in a child process.
void user_namespace_remove(const char *path);
