// cronjob_plan - which Jobs a CronJob starts and deletes, and its status. Pure.
//
// A Job's name ends with the minute for which it was started, so a time that is tried again, after
// a lost answer or by another leader, collides with itself. What is there tells what was done: the
// status only follows.
#pragma once
#include "actors/controllers/common/held_events.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/base/text.h"
#include "runtime/format/cron.h"

typedef struct {
    const Batch__CronJob *cronjob;
    const Batch__Job *const *jobs; // that it controls
    size_t jobs_len;
    int64_t now_wall_ms;
    const cron_t *cron; // its schedule; NULL: cannot be read
} cronjob_view_t;

typedef enum { CRONJOB_CREATE, CRONJOB_DELETE } cronjob_action_kind_t;
typedef struct {
    cronjob_action_kind_t kind;
    const Batch__Job *job; // to delete, or the new one
} cronjob_action_t;

typedef struct {
    cronjob_action_t *actions;
    size_t actions_len;
    Batch__CronJobStatus *status; // NULL: as it should be
    told_event_t *events;
    size_t events_len;
    int64_t again_in_ms; // the next time; INT64_MAX: never
} cronjob_plan_t;

void cronjob_plan(const cronjob_view_t *view, arena_t *arena, cronjob_plan_t *ret_plan);
void cronjob_plan_print(const cronjob_plan_t *plan, text_t *out);

// How long until the next time after the last one that is due; for a schedule that has changed.
int64_t cronjob_wait_ms(const Batch__CronJob *cronjob, const cron_t *cron, int64_t now_wall_ms);
