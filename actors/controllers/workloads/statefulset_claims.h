// statefulset_claims - the volume claims of a StatefulSet's pods. Pure.
//
// Each template gives each pod a claim: "data" of the set "web" is "data-web-0" for web-0. The pod
// finds it again when it comes back. Who owns the claim decides how long it stays:
//
//     persistentVolumeClaimRetentionPolicy    a wanted pod's claim    one of a pod that is too many
//     whenDeleted Retain, whenScaled Retain   nothing                 nothing
//     whenDeleted Delete, whenScaled Retain   the set                 the set
//     whenDeleted Retain, whenScaled Delete   nothing                 the pod
//     whenDeleted Delete, whenScaled Delete   the set                 the pod
#pragma once
#include "k8s/apps_v1.pb-c.h"
#include "runtime/base/arena.h"

// The claim of this template for the pod `ordinal`, owned as the policy says.
Core__PersistentVolumeClaim *claim_of_template(arena_t *arena, const Apps__StatefulSet *set,
                                               const Core__PersistentVolumeClaim *template,
                                               int64_t ordinal);
// The pod's volumes: its claims, and those of the template with other names.
void claims_mount(arena_t *arena, const Apps__StatefulSet *set, int64_t ordinal,
                  Core__PodSpec *spec);
// The claim is being deleted, or will be, with an earlier pod of this name. `pod` NULL: there is
// none.
bool claim_is_stale(const Core__PersistentVolumeClaim *claim, const char *pod_name,
                    const Core__Pod *pod);
// A merge patch that gives the claim the owner that the policy wants; NULL: it has it. The claim of
// another controller loses set and pod as owners. `surplus`: the pod is too many.
const char *claim_owner_patch(arena_t *arena, const Apps__StatefulSet *set, const Core__Pod *pod,
                              const Core__PersistentVolumeClaim *claim, bool surplus);
