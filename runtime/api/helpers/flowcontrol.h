// flowcontrol - the FlowSchemas and PriorityLevelConfigurations that every Kubernetes 1.33 cluster
// has. Pure.
//
//     const char *name;
//     for (size_t i = 0; (name = flowcontrol_name(&flowschema_kind, i)); i++)
//         if (!exists(name)) create(flowcontrol_default(arena, &flowschema_kind, i));
#pragma once
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/api/kinds.h"

// The i-th default object of one of the two kinds, and its name; NULL past the end.
const char *flowcontrol_name(const kind_t *k, size_t i);
ProtobufCMessage *flowcontrol_default(arena_t *arena, const kind_t *k, size_t i);
// The mandatory object of this name, whose spec may not differ; NULL: there is none.
const ProtobufCMessage *flowcontrol_mandatory(arena_t *arena, const kind_t *k, const char *name);
// The condition of a FlowSchema that says whether its priority level exists; without its time.
Flowcontrol__FlowSchemaCondition *flowcontrol_dangling(arena_t *arena, const char *level,
                                                       bool exists);
