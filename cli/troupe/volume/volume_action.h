// volume_action - what a node does with a volume's folder for `troupe undelete`, `troupe restore`
// and `troupe volume move`. Each action can be repeated.
//
// A request is as in volume_steps.h, with an `action`.
#pragma once
#include "cli/troupe/restic/volume_steps.h"

#define VOLUME_ACTION_STEP "volume-action"

// Answers a line "FOLDER NAMESPACE/CLAIM MS" for each folder, and for each deleted claim in the
// trash. MS is the time of the last change of its record, or 0.
#define VOLUME_LIST        "list"
#define VOLUME_IN_TRASH    "trash/" // before the name of a folder in the trash

// These have `namespace`, `claim` and `claimUid` of a deleted claim.
#define VOLUME_FIND        "find"     // answers VOLUME_PRESENT if this node has its data
#define VOLUME_UNDELETE    "undelete" // gives them to the claim of that name in `namespaceUid`
#define VOLUME_ERASE       "erase"

// It has a `folder`, and answers the milliseconds since the last write to the copy in it,
// then the id and the term of its record. Those are 0 without a record. A last number is 1 if
// the copy has lost power (replica_has_lost_power). Earlier releases leave it out.
#define VOLUME_EXAMINE     "examine"

// These have a `folder`, and `bytes` if the volume is sized. A move that begins later has a higher
// `run`. The node that has the volume does the first four.
#define VOLUME_MEASURE     "measure" // answers the bytes that it needs; nothing if it is missing
#define VOLUME_CLOSE       "close"   // sets the fence: no further pod starts on the volume
#define VOLUME_SEND        "send"    // see volume_sync.h
#define VOLUME_RELEASE     "release" // ends the fence. With `hasMoved`, the folder goes to the trash
#define VOLUME_ADMIT       "admit" // checks the room for `needed`; VOLUME_PRESENT: it has such a folder
#define VOLUME_RECEIVE     "receive" // into the folder NAME.partial
#define VOLUME_PLACE       "place"   // gives that folder its name
#define VOLUME_DROP        "drop"    // deletes it. With `isLeft`, a placed one goes to the trash

err_t volume_action_run(const volume_step_t *step, why_t *why) MUST_USE;
