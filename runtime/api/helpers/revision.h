// revision - the pod template that a ControllerRevision keeps. Its data is a patch that puts the
// template back, as Kubernetes writes it: {"spec":{"template":{"$patch":"replace",…}}}.
#pragma once
#include "k8s/apps_v1.pb-c.h"
#include "runtime/base/arena.h"

Runtime__RawExtension *revision_data(arena_t *arena, const Core__PodTemplateSpec *template);
// NULL: it holds none.
Core__PodTemplateSpec *revision_template(arena_t *arena, const Apps__ControllerRevision *revision);
