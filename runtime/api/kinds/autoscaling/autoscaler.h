// autoscaler - the parts of HorizontalPodAutoscaler: its validation (autoscaler_validate.c), and
// what autoscaling/v1 makes of it (autoscaler_v1.c).
#pragma once
#include "k8s/autoscaling_v1.pb-c.h"
#include "k8s/autoscaling_v2.pb-c.h"
#include "runtime/api/kinds/kind.h"

enum { CPU_UTILIZATION_DEFAULT = 80 }; // percent of what is requested

kind_validate_fn autoscaler_validate, autoscaler_validate_status;
ProtobufCMessage *autoscaler_v1_to_stored(arena_t *arena, const ProtobufCMessage *obj);
ProtobufCMessage *autoscaler_v1_from_stored(arena_t *arena, const ProtobufCMessage *obj);
// A metric "cpu, on average that many percent of the requests".
AutoscalingV2__MetricSpec *autoscaler_cpu_metric(arena_t *arena, int32_t percent);
