// lineage - records which cluster a member's folder belongs to after a recovery or a restore, and
// which clusters that one replaces. Two text files in the folder hold this:
//
//     lineage    cluster ID       the id of the log
//                configured ID    what `cluster` in the configuration says; 0: not known yet
//                replaces ID      one line each, newest first
//     replaced   ID MEMBER        that member runs a cluster that replaces this folder's
//                ID MEMBER HOST   the same, and that machine has this member's name and key
//
// With `lineage` a member starts although its configuration still names the former cluster. With
// `replaced` it does not start. A folder of a cluster that was never recovered has neither file.
#pragma once
#include "runtime/io/files.h"

enum { LINEAGE_REPLACES_MAX = 16 };

typedef struct {
    uint64_t cluster; // 0: the folder has no lineage
    uint64_t configured;
    uint64_t replaces[LINEAGE_REPLACES_MAX];
    size_t replaces_len;
} lineage_t;

bool lineage_replaces(const lineage_t *lineage, uint64_t id);
// Appends an id, unless it is 0, is listed already, or the list is full.
void lineage_add(lineage_t *lineage, uint64_t id);
// Returns the id that the log must have if the configuration says `configured`. 0 means any.
uint64_t lineage_log_id(const lineage_t *lineage, uint64_t configured);

// A missing file gives an empty lineage. ERR_CORRUPT: the file cannot be parsed.
err_t lineage_read(files_t *files, const char *dir, lineage_t *ret_lineage, why_t *why) MUST_USE;
// Replaces the file in one step and syncs it.
err_t lineage_write(files_t *files, const char *dir, const lineage_t *lineage, why_t *why) MUST_USE;

// `host` is NULL, unless that machine has taken this member's place.
err_t lineage_mark_replaced(files_t *files, const char *dir, uint64_t successor, const char *member,
                            const char *host, why_t *why) MUST_USE;
err_t lineage_unmark_replaced(files_t *files, const char *dir, why_t *why) MUST_USE;
// Returns true if the file `replaced` names a machine that has taken this member's place.
bool lineage_has_lost_name(files_t *files, const char *dir);
// Returns ERR_CONFLICT, with the cause and the next step, if the folder has the file `replaced`.
err_t lineage_check_replaced(files_t *files, const char *dir, why_t *why) MUST_USE;
