// flow - what FlowSchema and PriorityLevelConfiguration share: their status.
#pragma once
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// Both kinds' conditions have the same fields.
typedef Flowcontrol__FlowSchemaCondition flow_condition_t;
static_assert(sizeof(flow_condition_t) == sizeof(Flowcontrol__PriorityLevelConfigurationCondition),
              "the same fields");

void check_flow_conditions(field_errors_t *e, flow_condition_t *const *at, size_t len);
// An update of the status changes no metadata but the owners of fields.
kind_update_fn flow_prepare_status;
