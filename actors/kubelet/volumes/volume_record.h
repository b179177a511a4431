// volume_record - says which claim the data in a folder of a built-in provisioner belong to, and
// decides what happens to them. Pure.
//
//     BOUND ─┬─ the volume is deleted ─────────────► DELETED, in the trash
//            ├─ it loses its claim, and is kept ───► RELEASED
//            ├─ a restore removes it ──────────────► AWAITED ── the same claim is made ─► BOUND
//            └─ it disappears in another way ──────► UNCLAIMED
//     `troupe volume restore` ─────────────────────► RESTORED ── the named claim ───────► BOUND
#pragma once
#include "runtime/base/text.h"
#include "troupe/node.pb-c.h"

// A restore sets the revision to the time in microseconds, so a second one may skip only seconds.
enum { VOLUME_RESTORE_REVISIONS = 2 * 1000 * 1000 };

typedef enum {
    VOLUME_STATE_UNKNOWN, // the record is missing or unreadable
    VOLUME_STATE_BOUND,
    VOLUME_STATE_RELEASED,
    VOLUME_STATE_AWAITED,
    VOLUME_STATE_UNCLAIMED,
    VOLUME_STATE_RESTORED,
    VOLUME_STATE_DELETED,
    VOLUME_STATE_SECOND, // the second copy of a replicated volume; it goes to no claim by itself
} volume_state_t;

// A NULL text is like an empty one.
typedef struct {
    volume_state_t state;
    const char *namespace_, *namespace_uid, *claim, *claim_uid, *volume_uid;
    // The UID of the deleted claim that had these data, or of the Restore that has fetched them.
    const char *origin;
    bool is_sized, is_replicated;
    int64_t revision; // the store's revision at some time when the volume existed
    // DELETED: the data had been in the trash for `age_ms` at this time since this boot.
    int64_t age_ms, uptime_ms;
    const char *boot_id;
    bool is_spare;  // DELETED: a move has put the same data on another node
    bool is_in_use; // DELETED: a process still has the data mounted, so their age stays 0
} volume_record_t;

// The trash counts only time in which the machine runs, so the wall clock may jump.
typedef struct {
    const char *boot_id;
    int64_t uptime_ms;
} volume_clock_t;

volume_record_t volume_record_parse(arena_t *arena, const char *text);
const char *volume_record_print(arena_t *arena, const volume_record_t *record);
// Returns "NAMESPACE/NAME", or "unknown".
const char *volume_record_claim(arena_t *arena, const volume_record_t *record);
bool volume_record_names(const volume_record_t *record, const char *namespace_, const char *claim);
// Returns false if the record is missing, or was written without a volume or a claim.
bool volume_record_has_class(const volume_record_t *record);

// Returns true if the volume only names this folder. An applied export makes such a copy, which is
// released and deleted at once, because its claim has a new UID.
bool volume_record_is_of_other(const volume_record_t *record, const Node__LocalVolume *volume);
// Returns the record for the folder of a volume that is in the API at `revision`.
volume_record_t volume_record_with(const volume_record_t *old, const Node__LocalVolume *volume,
                                   int64_t revision);
// Returns the state of a folder whose volume is not in the API at `revision`.
volume_state_t volume_record_without(const volume_record_t *old, int64_t revision);
// Returns whether a volume that has no folder gets the data that this record describes.
bool volume_record_is_for(const volume_record_t *record, const Node__LocalVolume *volume);
// Returns for how long the data have been in the trash.
int64_t volume_record_age_ms(const volume_record_t *record, volume_clock_t now);
