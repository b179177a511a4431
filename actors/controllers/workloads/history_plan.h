// history_plan - the templates that a StatefulSet or a DaemonSet had, each kept as a
// ControllerRevision to go back to. Pure.
//
// The present template's revision has the highest number. A template that is wanted again gets its
// old revision with a new number. Templates are compared, never their hashes: the hash only makes
// the name.
#pragma once
#include "actors/controllers/common/owned.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/base/text.h"

#define HISTORY_POD_LABEL "controller-revision-hash" // which revision a pod was made from

typedef struct {
    const ProtobufCMessage *owner;
    const char *owner_kind; // "StatefulSet": of apps/v1
    const Meta__LabelSelector *selector;
    const Core__PodTemplateSpec *template; // the present one
    const char *hash_label;                // on revisions
    // Of the owner's namespace: controlled by it, or without a controller.
    const Apps__ControllerRevision *const *revisions;
    size_t revisions_len;
    int32_t collisions; // names found taken by others
} history_view_t;

typedef enum {
    HISTORY_ADOPT,
    HISTORY_RELEASE,
    HISTORY_CREATE,   // `made`
    HISTORY_RENUMBER, // `revision` becomes `number`
    HISTORY_DELETE,   // `revision`, past the limit
} history_action_kind_t;
typedef struct {
    history_action_kind_t kind;
    const Apps__ControllerRevision *revision; // of the view
    Apps__ControllerRevision *made;
    int64_t number;
} history_action_t;
typedef struct {
    history_action_t *actions;
    size_t actions_len;
    const Apps__ControllerRevision *present; // with the present template; NULL: it is being made
    const Apps__ControllerRevision **own;    // adopted ones included
    size_t own_len;
} history_plan_t;

void history_plan(const history_view_t *view, arena_t *arena, history_plan_t *ret_plan);
// Adds the deletions: at most `limit` revisions stay beside the present one. Those that
// `in_use` names (labels of pods, or names of revisions) stay in any case; `counted`: they count.
void history_trim(history_plan_t *plan, arena_t *arena, const char *const *in_use,
                  size_t in_use_len, int32_t limit, bool counted);
void history_plan_print(const history_plan_t *plan, text_t *out);

const char *history_hash(const Apps__ControllerRevision *revision); // "": none
