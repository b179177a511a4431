// namespace_plan - what a namespace needs next: its account, or its end.
//
//   living       ServiceAccount "default" is made when missing
//   to be gone   its pods are deleted; when there are none, every other collection, so that what
//                they rely on outlives them. This is repeated until nothing was found; then the
//                finalizer "kubernetes" is taken off
//
// Pure. What a pass found is asked of the API server, which refuses anything new in a namespace
// that is to go; caches are not consulted.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/check.h"

// What was deleted last, and has answered.
typedef enum { NAMESPACE_PASS_NONE, NAMESPACE_PASS_PODS, NAMESPACE_PASS_REST } namespace_pass_t;

typedef struct {
    const Core__Namespace *namespace_;
    bool has_account;
    namespace_pass_t pass;
    int64_t pass_found; // objects that were still there, and collections that failed
} namespace_view_t;

typedef enum {
    NAMESPACE_NOTHING,
    NAMESPACE_MAKE_ACCOUNT,
    NAMESPACE_DELETE_PODS,
    NAMESPACE_DELETE_CONTENTS,
    NAMESPACE_WAIT, // things take their time to go; then from the beginning
    NAMESPACE_FINALIZE,
} namespace_action_t;
namespace_action_t namespace_plan(const namespace_view_t *view);
const char *namespace_plan_print(namespace_action_t action);
