// claims_plan - what happens next to a PersistentVolumeClaim: one step at a time, until it is
// bound.
//
//      no volume ──► a volume is reserved ──► the claim names it ──► both are Bound
//          │                  ▲
//          └──► a volume is made, by us or by another provisioner
//
// Each step is one write that can be repeated, so a controller that stops between two steps goes on
// where it was. Pure; the texts are Kubernetes'.
#pragma once
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/helpers/volumes.h"

typedef enum {
    CLAIM_STEP_NONE,
    CLAIM_STEP_SET_CLASS,  // the default class: `class`
    CLAIM_STEP_RESERVE,    // write the claim into `volume`
    CLAIM_STEP_NAME,       // write `volume` into the claim
    CLAIM_STEP_SET_STATUS, // as `phase` says, and `volume`
    CLAIM_STEP_MAKE,       // make a volume on the selected node
    CLAIM_STEP_ASK,        // tell another provisioner, `provisioner`, by annotations
    CLAIM_STEP_UNSELECT,   // no volume is free on the selected node: the pod needs another one
    CLAIM_STEP_GROW,       // `volume` has room for what is asked now
    CLAIM_STEP_MARK_USED,  // annotate the volume: its folder exists
    CLAIM_STEP_UNPROTECT,  // a deleted claim that no pod uses may go
} claim_step_t;

typedef struct {
    const Core__PersistentVolumeClaim *claim;
    const Storage__StorageClass *class;           // that the claim names; NULL: none, or missing
    const char *default_class;                    // NULL: there is none
    const Core__PersistentVolume *named;          // the volume that the claim names; NULL: missing
    const Core__PersistentVolume *const *volumes; // of its class
    size_t volumes_len;
    const Core__Node *node;  // selected for its first pod; NULL: none yet
    const char *waiting_pod; // a pod without node that needs the claim; NULL: none
    bool is_used;            // by a pod that has a node
    bool lacks_nodes;        // it is new and replicated, and fewer than two nodes can have a copy
    bool is_first_use;       // a pod has run on its local-path volume, which does not say so yet
} claim_view_t;

typedef struct {
    claim_step_t step;
    const Core__PersistentVolume *volume;
    const char *phase, *class, *provisioner;
    // An event: what is waited for, or what is wrong. reason NULL: nothing to say.
    bool is_warning;
    const char *reason, *text;
} claim_plan_t;

claim_plan_t claims_plan(arena_t *arena, const claim_view_t *view);
const char *claims_plan_print(arena_t *arena, const claim_plan_t *plan);
