// run_once - recognizes the copy of an object that orders work, so that the work is not done again.
//
// A tool that saves objects and creates them again drops their status and UID. The copy of a
// finished Experiment would then look like a new one. Annotations survive, so the API server stamps
// the object's UID into one. A copy has the stamp of its original, and a UID of its own. Pure.
#pragma once
#include "runtime/api/kinds.h"

#define RUN_ONCE_ANNOTATION "troupe.io/original-uid"
// Velero does not save an object that has this label with the value "true".
#define RUN_ONCE_LABEL      "velero.io/exclude-from-backup"
// For the refusal of a copy, or for its status.
#define RUN_ONCE_COPY_MESSAGE                                                         \
    "not run: this is a copy of an earlier object; to run it, create it without the " \
    "annotation " RUN_ONCE_ANNOTATION

// Sets the stamp and the label. Call it last in prepare_create (`old` is NULL), prepare_update and
// prepare_status of the kind. No update changes or removes a stamp.
void run_once_stamp(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
// Sets only the label, unless the object has it with any value.
void run_once_exclude_from_backup(arena_t *arena, ProtobufCMessage *obj);
// Returns true if the object has the stamp of another one. Refuse it, or end it without a step.
// An object without a stamp is no copy: an older API server has created it.
bool run_once_is_copy(const ProtobufCMessage *obj);
