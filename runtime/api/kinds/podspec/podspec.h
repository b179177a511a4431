// podspec - the parts that the validation of a pod's spec is made of. Only the validations of pods
// include it.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// ---- Pod (pod_defaults.c, pod_validate.c) -------------------------------------------------------
kind_defaults_fn pod_defaults;
kind_validate_fn pod_validate, pod_validate_status;
// A part of pod_validate_status (pod_status_validate.c). `path` is that of the status.
void check_pod_reports(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                       const Core__PodStatus *status);
void podspec_defaults(arena_t *arena, Core__PodSpec *spec);
void template_defaults(arena_t *arena, Core__PodTemplateSpec *template);
void quantity_list_round(arena_t *arena, void *entries, size_t len);
Core__Container *ephemeral_as_container(Core__EphemeralContainer *e); // NULL: an empty one

// ---- the parts of its validation ----------------------------------------------------------------
// What the checks of one spec share.
typedef struct {
    field_errors_t *e;
    const Core__PodSpec *spec;
    const bool *volume_is_right; // per volume: mounts find only those without errors
    names_t volumes, containers, init_containers, claims;
    bool is_pod; // a pod; false: a template
} spec_check_t;

typedef enum { CONTAINER_MAIN, CONTAINER_INIT, CONTAINER_EPHEMERAL } container_role_t;

// Calls `visit` for each container of every role. `path` is that of the spec.
void podspec_visit_containers(const path_t *path, const Core__PodSpec *spec,
                              void (*visit)(void *arg, const path_t *path,
                                            const Core__Container *container),
                              void *arg);

void check_volumes(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                   bool *ret_is_right);
void check_containers(const spec_check_t *c, const path_t *path);
void check_init_containers(const spec_check_t *c, const path_t *path);
void check_ephemeral_containers(const spec_check_t *c, const path_t *path);
void check_affinity(field_errors_t *e, const path_t *path, const Core__Affinity *affinity);
void check_tolerations(field_errors_t *e, const path_t *path, Core__Toleration *const *at,
                       size_t len);
void check_spread(field_errors_t *e, const path_t *path, const Core__PodSpec *spec);
// `old` is NULL for a new pod. A pod that is above a limit already may stay as large as it is.
void check_placement_limits(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                            const Core__PodSpec *old);
void check_pod_security(const spec_check_t *c, const path_t *spec_path);
void check_container_security(const spec_check_t *c, const path_t *path,
                              const Core__SecurityContext *s);
void check_os_fields(field_errors_t *e, const path_t *path, const Core__PodSpec *spec);
// `p` may be NULL.
void check_apparmor(field_errors_t *e, const path_t *path, const Core__AppArmorProfile *p);
// Gives each container the field for its AppArmor annotation, which is what policies read.
void pod_copy_apparmor_annotations(arena_t *arena, Core__Pod *pod);
// Refuses any change of a pod's AppArmor annotations.
void check_apparmor_update(field_errors_t *e, const Meta__ObjectMeta *meta,
                           const Meta__ObjectMeta *old);
// `path` is that of the annotations. `spec` may be NULL.
void check_profile_annotations(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta,
                               const Core__PodSpec *spec);
void check_container_claims(const spec_check_t *s, const path_t *path,
                            const Core__ResourceRequirements *r);
void check_requirements(field_errors_t *e, const path_t *path, const Core__ResourceRequirements *r);
typedef void resource_name_check_fn(field_errors_t *e, const path_t *path, const char *name);
void check_requirements_named(field_errors_t *e, const path_t *path,
                              const Core__ResourceRequirements *r,
                              resource_name_check_fn *check_name);
void check_field_ref(field_errors_t *e, const path_t *path, const Core__ObjectFieldSelector *ref,
                     bool volume);
void check_resource_ref(field_errors_t *e, const path_t *path,
                        const Core__ResourceFieldSelector *ref, bool volume);
void check_handler_sources(field_errors_t *e, const path_t *path, const Core__ExecAction *exec,
                           const Core__HTTPGetAction *http, const Core__TCPSocketAction *tcp,
                           const Core__GRPCAction *grpc, const Core__SleepAction *sleep_action,
                           int64_t grace_s);
void check_podspec(field_errors_t *e, const path_t *path, const Core__PodSpec *spec, bool is_pod);
void check_template(field_errors_t *e, const path_t *path, const Core__PodTemplateSpec *template);
// Does the same, but leaves out the form of labels and annotations. `path` is that of the template.
void check_template_spec(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta,
                         const Core__PodSpec *spec);

// Checks spec.resources (pod_level_validate.c). This is not part of check_podspec, because earlier
// releases stored the field unchecked, and those objects must stay updatable.
void check_pod_level(field_errors_t *e, const path_t *spec_path, const Core__PodSpec *spec);
// Does the same for an object with a pod template. Skips a field that is unchanged and was invalid.
void check_template_pod_level(field_errors_t *e, const ProtobufCMessage *obj,
                              const ProtobufCMessage *old);
const Core__PodSpec *template_pod_spec(const ProtobufCMessage *obj); // NULL: none

// What a client should know of a new pod, and of an object with a new template (pod_warn.c).
void pod_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w);
void template_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w);

// The subresource ephemeralcontainers (pod_ephemeral.c).
void ephemeral_prepare(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
void ephemeral_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                        field_errors_t *e);

// The subresource resize (pod_resize.c).
void resize_prepare(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old);
void resize_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e);
