// workload - what the kinds share that make pods from a template: their fields are found by name,
// in every version.
#pragma once
#include "runtime/api/kinds/kind.h"

extern const subresource_t with_scale[]; // and status
extern const scale_paths_t workload_scale;

void workload_selector_from_template(arena_t *arena, ProtobufCMessage *obj, void *spec,
                                     const Core__PodTemplateSpec *template);
void *workload_repack(arena_t *arena, const ProtobufCMessage *obj,
                      const ProtobufCMessageDescriptor *type);
// Defines a `to_stored` or `from_stored` that only repacks the object as this type.
#define REPACK_FN(name, descriptor)                                              \
    static ProtobufCMessage *name(arena_t *arena, const ProtobufCMessage *obj) { \
        return workload_repack(arena, obj, &(descriptor));                       \
    }
// `kind` is as the texts name it.
void workload_check_selector(field_errors_t *e, const path_t *path,
                             const Meta__LabelSelector *selector, const char *kind);
// Does the selector match the template? false: it cannot be read, which is for the caller to tell.
bool workload_check_template_labels(field_errors_t *e, const path_t *path,
                                    const Meta__LabelSelector *selector,
                                    const Core__PodTemplateSpec *template);
// The pods of these kinds run until they are deleted.
void workload_check_restart(field_errors_t *e, const path_t *path,
                            const Core__PodTemplateSpec *template, const char *kind);
// All of this, as ReplicaSets and Deployments have it.
void workload_check_pod_template(field_errors_t *e, const path_t *path,
                                 const Meta__LabelSelector *selector,
                                 const Core__PodTemplateSpec *template);
void workload_check_same_selector(field_errors_t *e, const path_t *path,
                                  const Meta__LabelSelector *now, const Meta__LabelSelector *old);
// status.collisionCount never goes back; `path` is the status.
void workload_check_collisions(field_errors_t *e, const path_t *path, int64_t now, int64_t old);
void workload_check_at_most(field_errors_t *e, const path_t *path, int64_t value, int64_t max,
                            const char *of);
void workload_check_ready_counts(field_errors_t *e, const path_t *path, int64_t replicas,
                                 int64_t ready, int64_t available);
// Numbers of pods or percents of them, as rolling updates take them.
void workload_check_amount(field_errors_t *e, const path_t *path, const Intstr__IntOrString *v);
void workload_check_percent(field_errors_t *e, const path_t *path, const Intstr__IntOrString *v);
int64_t workload_amount(const Intstr__IntOrString *v);
int64_t workload_int_at(const ProtobufCMessage *obj, const char *part, const char *name);
const char *cell_containers(arena_t *a, const ProtobufCMessage *o, int64_t now_ms);
const char *cell_images(arena_t *a, const ProtobufCMessage *o, int64_t now_ms);
const char *workload_selector_of(arena_t *a, const ProtobufCMessage *obj);
int workload_count(const void *msg, const char *name);
void workload_pods(page_t *page, const ProtobufCMessage *obj); // how many in which phase
void workload_conditions(page_t *page, const void *obj);
