// policy_types - writes status.typeChecking of each ValidatingAdmissionPolicy. A key is its name.
// Controllers know custom kinds without their schemas, so these accept any field.
#include "actors/controllers/api/policy_types_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/base/budget.h"

typedef Admissionregistration__ValidatingAdmissionPolicyStatus policy_status_t;

enum { POLICIES };
enum { CHECK_MAX_BYTES = 32 << 20, CHECK_STEPS_MAX = 20 * 1000 * 1000 };
static const follow_t follows[] = {
    [POLICIES] = {"admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy"},
    {0},
};

static void start(controller_t *c) { controller_touch_each(c, POLICIES); }

typedef struct {
    controller_t *controller;
    const Admissionregistration__ValidatingAdmissionPolicy *policy;
    policy_status_t status;
} policy_check_t;

static void check_types(void *arg) {
    policy_check_t *check = arg;
    check->status.typechecking =
        policy_types_plan(controller_arena(check->controller), controller_scheme(check->controller),
                          check->policy->spec);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, POLICIES), key);
    if (!r) return;
    policy_check_t check = {
        c,
        RECORD_AS(Admissionregistration__ValidatingAdmissionPolicy, r),
        {.base.descriptor =
             &admissionregistration__validating_admission_policy_status__descriptor}};
    const policy_status_t *old = check.policy->status;
    why_t why;
    if (!check.policy->spec) return;
    if (old) check.status = *old;
    // A policy that costs too much gets no result.
    if (budget_run((budget_t){CHECK_MAX_BYTES, CHECK_STEPS_MAX}, check_types, &check, &why))
        check.status.typechecking = NULL;
    check.status.has_observedgeneration = true;
    check.status.observedgeneration = check.policy->metadata->generation;
    if (!old || !msg_equal(&old->base, &check.status.base))
        controller_write_status(c, POLICIES, r->object, &check.status.base);
}

const controller_def_t policy_types_controller = {.name =
                                                      "validatingadmissionpolicy-status-controller",
                                                  .follows = follows,
                                                  .start = start,
                                                  .sync = sync};
