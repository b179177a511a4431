// service - compares a Service with a pod.
#pragma once
#include "k8s/core_v1.pb-c.h"

// Returns true if the pod has each label of the selector. An empty selector matches every pod.
bool service_selector_matches(const Core__ServiceSpec *spec, const ProtobufCMessage *pod);
