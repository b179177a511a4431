// autoscaler_plan - what a HorizontalPodAutoscaler does: the number of pods that its target is to
// have, its status, and the events. Pure.
//
//     metrics ► the largest number ► what was wanted lately ► policies ► min … max
#pragma once
#include "actors/controllers/scaling/autoscaler_load.h"
#include "runtime/base/vec.h"

// What happened before, oldest first; old entries are dropped.
typedef struct {
    int64_t wall_ms;
    int32_t number; // recommended pods; or pods that were added (negative: removed)
} scale_past_t;
typedef VEC(scale_past_t) scale_pasts_t;
typedef struct {
    scale_pasts_t wanted, changes;
} autoscaler_past_t;
void autoscaler_past_done(autoscaler_past_t *past);

typedef struct {
    const AutoscalingV2__HorizontalPodAutoscaler *hpa;
    const char *no_scale;   // why the target's scale cannot be read; NULL: it can
    const char *no_metrics; // why nothing was measured; NULL: it was
    bool lacks_selector;    // the target does not say which pods it has
    const char *ambiguity;  // which autoscalers select its pods; NULL: only this one
    load_view_t load;
    // One for each metric of the spec; those of resources are not read. NULL: it has only
    // resources.
    const metric_values_t *values;
} autoscaler_view_t;

typedef struct {
    const char *type, *reason, *message;
} autoscaler_event_t;
typedef struct {
    int32_t replicas;    // -1: the target stays as it is
    const char *rescale; // else the message of SuccessfulRescale, an event for when it is done
    AutoscalingV2__HorizontalPodAutoscalerStatus *status; // NULL: it is right as it is
    autoscaler_event_t *events;                           // in the arena
    size_t events_len;
} autoscaler_plan_t;

void autoscaler_plan(const autoscaler_view_t *view, autoscaler_past_t *past, arena_t *arena,
                     autoscaler_plan_t *ret_plan);
// After the plan's `rescale` was refused: the status and the event that say so.
void autoscaler_refused(const autoscaler_view_t *view, const char *rescale, const char *why,
                        autoscaler_past_t *past, arena_t *arena, autoscaler_plan_t *ret_plan);
