#include "actors/controllers/jobs/job_pods.h"
#include "actors/controllers/common/owned.h"
#include "actors/controllers/controller.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/number.h"

#define ANNOTATION_INDEX    "batch.kubernetes.io/job-completion-index" // and a label
#define ANNOTATION_FAILURES "batch.kubernetes.io/job-index-failure-count"
#define ANNOTATION_IGNORED  "batch.kubernetes.io/job-index-ignored-failure-count"
#define BUILT_IN_CONTROLLER "kubernetes.io/job-controller"
enum { NAME_BASE_MAX = 58 }; // five letters follow

// ---- questions ----------------------------------------------------------------------------------
bool job_is_finished(const Batch__Job *job) {
    return job_has_condition(job, "Complete") || job_has_condition(job, "Failed");
}

bool job_is_foreign(const Batch__Job *job) {
    const char *by = job->spec ? job->spec->managedby : NULL;
    return by && !streq(by, BUILT_IN_CONTROLLER);
}

bool job_waits_for_end(const Batch__JobSpec *spec) {
    return spec->podfailurepolicy || streq(or_empty(spec->podreplacementpolicy), "Failed");
}

bool job_pod_is_tracked(const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    return REPEATED_HAS(meta, finalizers, JOB_FINALIZER);
}

static int32_t number_of(const Core__Pod *pod, const char *annotation, int32_t otherwise) {
    int64_t value = otherwise;
    number_parse(object_annotation(&pod->base, annotation), 0, INT32_MAX, &value);
    return (int32_t)value;
}

int32_t job_pod_index(const Core__Pod *pod) {
    return number_of(pod, ANNOTATION_INDEX, JOB_INDEX_NONE);
}

int32_t job_pod_failures_before(const Core__Pod *pod, bool all) {
    int64_t ignored = all ? number_of(pod, ANNOTATION_IGNORED, 0) : 0;
    // Callers add the pod's own failure.
    return (int32_t)number_within(number_of(pod, ANNOTATION_FAILURES, 0) + ignored, INT32_MAX - 1);
}

int64_t job_pod_restarts(const Core__Pod *pod) {
    int64_t restarts = 0;
    const Core__PodStatus *s = pod->status;
    for (size_t i = 0; s && i < s->n_initcontainerstatuses; i++)
        restarts += s->initcontainerstatuses[i]->restartcount;
    for (size_t i = 0; s && i < s->n_containerstatuses; i++)
        restarts += s->containerstatuses[i]->restartcount;
    return restarts;
}

static bool is_sidecar(const Core__Pod *pod, const char *name) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_initcontainers; i++)
        if (streq(or_empty(pod->spec->initcontainers[i]->name), or_empty(name)))
            return container_is_sidecar(pod->spec->initcontainers[i]);
    return false;
}

// The last end of these containers; 0: one of them has not ended.
static int64_t last_end_ms(const Core__Pod *pod, Core__ContainerStatus *const *at, size_t len,
                           bool sidecars_only, int64_t last_ms) {
    for (size_t i = 0; i < len; i++) {
        if (sidecars_only && !is_sidecar(pod, at[i]->name)) continue;
        const Core__ContainerStateTerminated *ended =
            at[i]->state ? at[i]->state->terminated : NULL;
        int64_t end_ms = ended ? time_wall_ms(ended->finishedat) : 0;
        if (!end_ms) return 0;
        if (end_ms > last_ms) last_ms = end_ms;
    }
    return last_ms;
}

int64_t job_pod_finished_wall_ms(const Core__Pod *pod) {
    const Core__PodStatus *s = pod->status;
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    int64_t end_ms =
        s ? last_end_ms(pod, s->containerstatuses, s->n_containerstatuses, false, 0) : 0;
    if (end_ms)
        end_ms =
            last_end_ms(pod, s->initcontainerstatuses, s->n_initcontainerstatuses, true, end_ms);
    if (end_ms) return end_ms;
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    if (ready && streq(or_empty(ready->status), "False") && ready->lasttransitiontime)
        return time_wall_ms(ready->lasttransitiontime);
    if (meta->deletiontimestamp)
        return time_wall_ms(meta->deletiontimestamp) -
               number_duration_ms(meta->deletiongraceperiodseconds);
    return time_wall_ms(meta->creationtimestamp);
}

// ---- pod failure policy -------------------------------------------------------------------------
static bool has_code(const Batch__PodFailurePolicyOnExitCodesRequirement *codes, int32_t code) {
    bool is_listed = false;
    for (size_t i = 0; i < codes->n_values; i++) is_listed |= codes->values[i] == code;
    return is_listed == streq(or_empty(codes->operator_), "In");
}

static const Core__ContainerStatus *
ended_with(Core__ContainerStatus *const *at, size_t len,
           const Batch__PodFailurePolicyOnExitCodesRequirement *codes) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerStateTerminated *ended =
            at[i]->state ? at[i]->state->terminated : NULL;
        if (!ended || !ended->exitcode) continue;
        if (codes->containername && !streq(codes->containername, or_empty(at[i]->name))) continue;
        if (has_code(codes, ended->exitcode)) return at[i];
    }
    return NULL;
}

static const char *match_exit_codes(arena_t *arena, const Core__Pod *pod,
                                    const Batch__PodFailurePolicyRule *rule) {
    const Core__PodStatus *s = pod->status;
    const Core__ContainerStatus *found =
        ended_with(s->containerstatuses, s->n_containerstatuses, rule->onexitcodes);
    if (!found)
        found = ended_with(s->initcontainerstatuses, s->n_initcontainerstatuses, rule->onexitcodes);
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    return found ? arena_printf(arena, "Container %s for pod %s/%s failed with exit code %d",
                                found->name, or_empty(meta->namespace_), or_empty(meta->name),
                                found->state->terminated->exitcode)
                 : NULL;
}

static const char *match_conditions(arena_t *arena, const Core__Pod *pod,
                                    const Batch__PodFailurePolicyRule *rule) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    for (size_t i = 0; i < pod->status->n_conditions; i++)
        for (size_t k = 0; k < rule->n_onpodconditions; k++) {
            const Core__PodCondition *c = pod->status->conditions[i];
            if (streq(or_empty(c->type), or_empty(rule->onpodconditions[k]->type)) &&
                streq(or_empty(c->status), or_empty(rule->onpodconditions[k]->status)))
                return arena_printf(arena, "Pod %s/%s has condition %s", or_empty(meta->namespace_),
                                    or_empty(meta->name), c->type);
        }
    return NULL;
}

job_failure_t job_judge_failure(arena_t *arena, const Batch__JobSpec *spec, const Core__Pod *pod,
                                const char **ret_message) {
    static const struct {
        const char *action;
        job_failure_t failure;
    } actions[] = {{"Ignore", JOB_FAILURE_IGNORED},
                   {"FailIndex", JOB_FAILURE_ENDS_INDEX},
                   {"Count", JOB_FAILURE_COUNTS},
                   {"FailJob", JOB_FAILURE_ENDS_JOB}};
    const Batch__PodFailurePolicy *policy = spec->podfailurepolicy;
    for (size_t i = 0; policy && pod->status && i < policy->n_rules; i++) {
        const Batch__PodFailurePolicyRule *rule = policy->rules[i];
        const char *what = rule->onexitcodes ? match_exit_codes(arena, pod, rule)
                                             : match_conditions(arena, pod, rule);
        for (size_t k = 0; what && k < LENGTH_OF(actions); k++) {
            if (!streq(or_empty(rule->action), actions[k].action)) continue;
            *ret_message =
                arena_printf(arena, "%s matching %s rule at index %zu", what, rule->action, i);
            return actions[k].failure;
        }
    }
    return JOB_FAILURE_COUNTS;
}

// ---- new pods -----------------------------------------------------------------------------------
const char *job_pod_prefix(arena_t *arena, const Batch__Job *job, int32_t index) {
    const char *name = job->metadata->name;
    if (index == JOB_INDEX_NONE) return arena_printf(arena, "%.*s-", NAME_BASE_MAX - 1, name);
    const char *suffix = arena_printf(arena, "-%d-", index);
    return arena_printf(arena, "%.*s%s", NAME_BASE_MAX - (int)strlen(suffix), name, suffix);
}

// The containers again, each with the number of its pod in its environment, unless it has a
// variable of that name.
static Core__Container **with_index(arena_t *arena, Core__Container *const *from, size_t len) {
    static const char name[] = "JOB_COMPLETION_INDEX";
    Core__EnvVar *env = MSG_NEW(arena, Core__EnvVar, core__env_var__descriptor);
    env->name = name;
    env->valuefrom = MSG_NEW(arena, Core__EnvVarSource, core__env_var_source__descriptor);
    env->valuefrom->fieldref =
        MSG_NEW(arena, Core__ObjectFieldSelector, core__object_field_selector__descriptor);
    env->valuefrom->fieldref->fieldpath = "metadata.labels['" ANNOTATION_INDEX "']";
    Core__Container **containers = ARENA_ARRAY(arena, Core__Container *, len + 1);
    for (size_t i = 0; i < len; i++) {
        containers[i] = from[i];
        if (REPEATED_NAMED(from[i], env, name)) continue;
        containers[i] = arena_dup(arena, from[i], sizeof *from[i]);
        REPEATED_ADD(arena, containers[i], env, env);
    }
    return containers;
}

static void add_failure_counts(arena_t *arena, const Batch__JobSpec *spec, Core__Pod *pod,
                               const Core__Pod *replaces) {
    int32_t failures = 0, ignored = 0;
    const char *message;
    if (replaces) {
        failures = job_pod_failures_before(replaces, false);
        ignored = job_pod_failures_before(replaces, true) - failures;
        bool is_ignored = job_judge_failure(arena, spec, replaces, &message) == JOB_FAILURE_IGNORED;
        failures += !is_ignored;
        ignored += is_ignored;
    }
    object_set_annotation(arena, &pod->base, ANNOTATION_FAILURES,
                          arena_printf(arena, "%d", failures));
    if (ignored)
        object_set_annotation(arena, &pod->base, ANNOTATION_IGNORED,
                              arena_printf(arena, "%d", ignored));
}

static void add_index(arena_t *arena, const Batch__Job *job, Core__Pod *pod, int32_t index) {
    const char *number = arena_printf(arena, "%d", index);
    object_set_label(arena, &pod->base, ANNOTATION_INDEX, number);
    object_set_annotation(arena, &pod->base, ANNOTATION_INDEX, number);
    Core__PodSpec *spec = arena_dup(arena, pod->spec, sizeof *pod->spec);
    spec->hostname = arena_printf(arena, "%s-%d", job->metadata->name, index);
    spec->containers = with_index(arena, spec->containers, spec->n_containers);
    spec->initcontainers = with_index(arena, spec->initcontainers, spec->n_initcontainers);
    pod->spec = spec;
}

Core__Pod *job_make_pod(arena_t *arena, const Batch__Job *job, int32_t index,
                        const Core__Pod *replaces, const char *name) {
    Core__Pod *pod =
        pod_from_template(arena, job->spec->template_, job->metadata,
                          controller_reference(arena, "batch/v1", "Job", job->metadata), name);
    Meta__ObjectMeta *meta = pod->metadata;
    meta->generatename = job_pod_prefix(arena, job, index);
    if (!job_pod_is_tracked(pod)) REPEATED_ADD(arena, meta, finalizers, JOB_FINALIZER);
    if (index == JOB_INDEX_NONE) return pod;
    if (pod->spec) add_index(arena, job, pod, index);
    if (job->spec->has_backofflimitperindex) add_failure_counts(arena, job->spec, pod, replaces);
    return pod;
}

// ---- which to give up first ---------------------------------------------------------------------
// As for ReplicaSets: those that do the least, then the youngest.
enum { RANKS = 5 };
static void rank(const Core__Pod *pod, int64_t ret_ranks[RANKS]) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    int64_t since_ms = pod_ready_since_ms(pod);
    ret_ranks[0] = pod->spec && !is_empty(pod->spec->nodename);
    ret_ranks[1] = streq(phase, "Running") ? 2 : streq(phase, "Unknown") ? 1 : 0;
    ret_ranks[2] = since_ms != 0;
    ret_ranks[3] = -since_ms;
    ret_ranks[4] = -time_wall_ms(object_meta_read(&pod->base)->creationtimestamp);
}

int job_compare_dispensability(const Core__Pod *a, const Core__Pod *b) {
    int64_t a_ranks[RANKS], b_ranks[RANKS];
    rank(a, a_ranks);
    rank(b, b_ranks);
    for (size_t i = 0; i < RANKS; i++)
        if (a_ranks[i] != b_ranks[i]) return a_ranks[i] < b_ranks[i] ? -1 : 1;
    return strcmp(or_empty(object_meta_read(&a->base)->name),
                  or_empty(object_meta_read(&b->base)->name));
}
