// surveyor - the part of system/PROCESS that reports to `troupectl ui` (proto/troupe/survey.proto).
//
//     troupectl ──Watch──► system/MASTER ──Request──► steward of each dispatcher
//                                └─────────Request──► system/WORKER ──► its stewards
//
// It reports once a second, and soon after an actor or a fault has changed. Without a watcher it
// has no timer. A slow dispatcher delays no report: its previous part is sent again.
#pragma once
#include "runtime/actor/survey.h"
#include "runtime/process/system_actor.h"

enum {
    SURVEY_WATCHERS_MAX = 32,
    SURVEY_EVERY_MS = 1000,
    SURVEY_OTHERS_AT_ONCE = 16, // processes that are asked each time; more take turns
};

typedef struct surveyor surveyor_t;
// Tags of its asks and timers.
#define SURVEYOR_TAG(tag) ((tag) >> 62 == 1)

surveyor_t *surveyor_new(actor_t *me, const system_args_t *args) MUST_USE;
void surveyor_destroy(surveyor_t **surveyor);

void surveyor_on_watch(surveyor_t *s, const message_t *msg, const Survey__Watch *watch);
void surveyor_on_watcher_gone(surveyor_t *s, uint64_t stream);
void surveyor_on_request(surveyor_t *s, const message_t *msg);
void surveyor_on_changed(surveyor_t *s, const message_t *msg);
void surveyor_on_outcome(surveyor_t *s, const message_t *msg, err_t err); // a Report, or a Failure
void surveyor_on_timer(surveyor_t *s, uint64_t tag);
void surveyor_on_notice(surveyor_t *s, const notice_t *notice);
void surveyor_on_faults_changed(surveyor_t *s);
