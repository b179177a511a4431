// policy_types - writes status.typeChecking for each generation of a ValidatingAdmissionPolicy. A
// key is its name.
//
// Controllers know custom kinds without their schemas. So a first sync reads the definitions that
// the policy names, and a second one checks it.
#include "actors/controllers/api/policy_types_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/api/definitions.h"
#include "runtime/base/budget.h"

typedef Admissionregistration__ValidatingAdmissionPolicy typed_policy_t;
typedef Admissionregistration__ValidatingAdmissionPolicyStatus policy_status_t;

enum { POLICIES };
enum { CHECK_MAX_BYTES = 32 << 20, CHECK_STEPS_MAX = 20 * 1000 * 1000 };
static const follow_t follows[] = {
    [POLICIES] = {"admissionregistration.k8s.io", "v1", "ValidatingAdmissionPolicy"},
    {0},
};

typedef struct {
    const scheme_t *scheme; // one reference: the compiled kinds, and the definitions read so far
    int64_t revision;       // the policy's revision when the kinds were read; 0: read them again
} policy_kinds_t;

static void forget(void *memory) { scheme_unref(&((policy_kinds_t *)memory)->scheme); }

static void start(controller_t *c) { controller_touch_each(c, POLICIES); }

// Returns whether answers must be awaited.
static bool read_definitions(controller_t *c, const char *key, const record_t *r) {
    policy_kinds_t *kinds = controller_memory(c, key);
    if (kinds->revision == r->revision) return false;
    scheme_unref(&kinds->scheme);
    *kinds = (policy_kinds_t){&scheme_compiled, r->revision};
    policy_definitions_t needed =
        policy_types_definitions(controller_arena(c), controller_scheme(c),
                                 RECORD_AS(typed_policy_t, r)->spec);
    for (size_t i = 0; i < needed.len; i++)
        controller_get(c, &customresourcedefinition_kind, "", needed.names[i]);
    return needed.len > 0;
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->verb != WRITE_GET) return;
    policy_kinds_t *kinds = controller_memory(c, w->key);
    if (failure && err_is_retryable(failure->err)) kinds->revision = 0;
    if (kinds->revision) controller_touch(c, w->key);
    if (!obj) return;
    const definition_t *definition = (const definition_t *)obj;
    size_t len;
    Api__Kind **versions = definition_kinds(controller_arena(c), definition, &len);
    const scheme_t *more;
    why_t why;
    if (!len || scheme_with(kinds->scheme, versions, len, &more, &why)) return;
    scheme_unref(&kinds->scheme);
    kinds->scheme = more;
}

typedef struct {
    arena_t *arena;
    const scheme_t *scheme;
    const typed_policy_t *policy;
    policy_status_t status;
} policy_check_t;

static void check_types(void *arg) {
    policy_check_t *check = arg;
    check->status.typechecking =
        policy_types_plan(check->arena, check->scheme, check->policy->spec);
}

static void write_check(controller_t *c, const typed_policy_t *policy, const scheme_t *scheme) {
    policy_check_t check = {
        controller_arena(c),
        scheme,
        policy,
        {.base.descriptor =
             &admissionregistration__validating_admission_policy_status__descriptor}};
    why_t why;
    if (policy->status) check.status = *policy->status;
    // A policy that costs too much gets no result.
    if (budget_run((budget_t){CHECK_MAX_BYTES, CHECK_STEPS_MAX}, check_types, &check, &why))
        check.status.typechecking = NULL;
    check.status.has_observedgeneration = true;
    check.status.observedgeneration = policy->metadata->generation;
    controller_write_status(c, POLICIES, &policy->base, &check.status.base);
}

static bool needs_check(const typed_policy_t *policy) {
    return policy->spec &&
           (!policy->status || policy->status->observedgeneration != policy->metadata->generation);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, POLICIES), key);
    if (r && needs_check(RECORD_AS(typed_policy_t, r))) {
        if (read_definitions(c, key, r)) return;
        const policy_kinds_t *kinds = controller_memory(c, key);
        write_check(c, RECORD_AS(typed_policy_t, r), kinds->scheme);
    }
    controller_forget(c, key);
}

const controller_def_t policy_types_controller = {
    .name = "validatingadmissionpolicy-status-controller",
    .memory_size = sizeof(policy_kinds_t),
    .forget = forget,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
