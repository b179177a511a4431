#include "actors/controllers/api/namespace_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

static bool awaits_us(const Core__Namespace *ns) {
    return ns->spec && REPEATED_HAS(ns->spec, finalizers, "kubernetes");
}

namespace_action_t namespace_plan(const namespace_view_t *view) {
    assert(view->namespace_);
    assert(view->pass_found >= 0);
    if (!object_meta_read(&view->namespace_->base)->deletiontimestamp)
        return view->has_account ? NAMESPACE_NOTHING : NAMESPACE_MAKE_ACCOUNT;
    if (!awaits_us(view->namespace_)) return NAMESPACE_NOTHING;
    if (view->pass == NAMESPACE_PASS_NONE) return NAMESPACE_DELETE_PODS;
    if (view->pass_found) return NAMESPACE_WAIT;
    return view->pass == NAMESPACE_PASS_PODS ? NAMESPACE_DELETE_CONTENTS : NAMESPACE_FINALIZE;
}

const char *namespace_plan_print(namespace_action_t action) {
    static const char *const names[] = {[NAMESPACE_NOTHING] = "nothing to do",
                                        [NAMESPACE_MAKE_ACCOUNT] = "make account",
                                        [NAMESPACE_DELETE_PODS] = "delete pods",
                                        [NAMESPACE_DELETE_CONTENTS] = "delete contents",
                                        [NAMESPACE_WAIT] = "wait",
                                        [NAMESPACE_FINALIZE] = "finalize"};
    assert(action < LENGTH_OF(names));
    return names[action];
}
