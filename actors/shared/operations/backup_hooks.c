#include "actors/shared/operations/backup_hooks.h"
#include "actors/shared/operations/volume_writers.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"

enum {
    REACH_MS = 60 * 1000, // a container may be restarting
    COMMAND_MS = 10 * 60 * 1000,
};

static bool is_before(const Operations__OperationStep *step) {
    return step_has_id(step, STEP_ID_BEFORE_BACKUP);
}

static step_key_t after_key(const Operations__OperationStep *before) {
    return STEP_KEY(STEP_ID_AFTER_BACKUP, before->subject);
}

// Returns the pod of a step, or NULL if it has ended or another pod has its name.
static const Core__Pod *pod_of(const operation_plan_t *p, const Operations__OperationStep *step) {
    char *rest = arena_strdup(p->arena, or_empty(step->pod));
    const char *ns = strsep(&rest, "/"), *name = strsep(&rest, "/");
    const Core__Pod *pod = object_list_find(p->cluster->pods, ns, name);
    return pod && streq(pod->metadata->uid, or_empty(rest)) && !pod_has_ended(pod) ? pod : NULL;
}

static bool has_command(const Core__Pod *pod, const char *key) {
    return !is_empty(object_annotation(&pod->base, key));
}

static const char *container_of(const Core__Pod *pod) {
    const char *named = object_annotation(&pod->base, BACKUP_HOOK_CONTAINER);
    return named ? named : pod->spec->containers[0]->name;
}

// Each pod has two commands. The limit 0 would mean that there is none.
static int64_t command_ms(int64_t share_ms, int64_t pods) {
    const int64_t part_ms = share_ms / 2 / (pods > 1 ? pods : 1);
    return part_ms > COMMAND_MS ? COMMAND_MS : part_ms ? part_ms : 1;
}

static step_request_t command_of(const operation_plan_t *p, const Core__Pod *pod, const char *key,
                                 int64_t limit_ms) {
    const char *words[] = {"/bin/sh", "-c", object_annotation(&pod->base, key)};
    Api__PodExec *exec = msg_new(p->arena, &api__pod_exec__descriptor);
    exec->namespace_ = pod->metadata->namespace_;
    exec->pod = pod->metadata->name;
    exec->container = container_of(pod);
    exec->command = arena_dup(p->arena, words, sizeof words);
    exec->n_command = LENGTH_OF(words);
    return (step_request_t){.command = exec,
                            .pod_uid = pod->metadata->uid,
                            .patience_ms = REACH_MS,
                            .limit_ms = limit_ms};
}

static bool uses_running_volume(const operation_plan_t *p, const Core__Pod *pod) {
    PLAN_EACH_VOLUME(p, v)
    if (streq(v->state, OPERATION_RUNNING) &&
        volume_writers_has(p->arena, p->cluster, v->claim, pod))
        return true;
    return false;
}

static bool needs_commands(const operation_plan_t *p, const Core__Pod *pod) {
    return (has_command(pod, BACKUP_HOOK_BEFORE) || has_command(pod, BACKUP_HOOK_AFTER)) &&
           pod->status && streq(or_empty(pod->status->phase), "Running") &&
           uses_running_volume(p, pod);
}

bool backup_hooks_begin(operation_plan_t *p, int64_t share_ms) {
    int64_t pods = 0;
    for (size_t i = 0; i < p->cluster->pods.len; i++)
        pods += needs_commands(p, (const Core__Pod *)p->cluster->pods.at[i]);
    for (size_t i = 0; i < p->cluster->pods.len && !backup_hooks_failure(p); i++) {
        const Core__Pod *pod = (const Core__Pod *)p->cluster->pods.at[i];
        const Meta__ObjectMeta *meta = pod->metadata;
        if (!needs_commands(p, pod)) continue;
        const step_key_t key =
            STEP_KEY(STEP_ID_BEFORE_BACKUP, PLAN_TEXT(p, "%s/%s", meta->namespace_, meta->name));
        const Operations__OperationStep *step = plan_find(p, key);
        if (step && !pod_of(p, step)) { // an earlier pod of that name
            plan_drop(p, step);
            step = NULL;
        }
        if (has_command(pod, BACKUP_HOOK_BEFORE)) {
            const int64_t limit_ms = command_ms(share_ms, pods);
            if (!plan_try(p, key, command_of(p, pod, BACKUP_HOOK_BEFORE, limit_ms))) return false;
        } else if (!step) {
            plan_add_done(p, key)->pod =
                PLAN_TEXT(p, "%s/%s/%s", meta->namespace_, meta->name, meta->uid);
        }
    }
    return true;
}

// A container that has exited counts as restarted already.
static int32_t count_restarts(const Core__Pod *pod) {
    for (size_t i = 0; pod->status && i < pod->status->n_containerstatuses; i++) {
        const Core__ContainerStatus *status = pod->status->containerstatuses[i];
        const bool has_exited = status->state && !status->state->running;
        if (streq(or_empty(status->name), container_of(pod)))
            return status->restartcount + has_exited;
    }
    return 0;
}

void backup_hooks_check_restarts(operation_plan_t *p) {
    for (size_t i = 0; i < p->status->n_steps; i++) {
        Operations__OperationStep *step = p->status->steps[i];
        const Core__Pod *pod = is_before(step) && step_has_succeeded(step) ? pod_of(p, step) : NULL;
        if (!pod || !has_command(pod, BACKUP_HOOK_BEFORE) || plan_find(p, after_key(step)))
            continue;
        if (!step->has_restarts) step->restarts = count_restarts(pod);
        step->has_restarts = true;
        if (step->restarts == count_restarts(pod)) continue;
        step->state = OPERATION_FAILED;
        step->message = "its container was restarted before the copy ended";
    }
}

// Returns the pod if its second command has not reached it yet.
static const Core__Pod *awaiting_pod(const operation_plan_t *p,
                                     const Operations__OperationStep *before) {
    const Core__Pod *pod = is_before(before) ? pod_of(p, before) : NULL;
    if (!pod || !has_command(pod, BACKUP_HOOK_AFTER)) return NULL;
    const Operations__OperationStep *after = plan_find(p, after_key(before));
    const bool has_run =
        step_has_succeeded(after) ||
        (after && streq(after->state, OPERATION_FAILED) && !step_was_unreachable(after));
    return has_run ? NULL : pod;
}

bool backup_hooks_end(operation_plan_t *p, int64_t share_ms) {
    const bool is_releasing = streq(p->status->phase, OPERATION_RELEASING);
    int64_t pods = 0;
    for (size_t i = 0; i < p->status->n_steps; i++) pods += is_before(p->status->steps[i]);
    for (size_t i = 0; i < p->status->n_steps; i++) {
        const Operations__OperationStep *before = p->status->steps[i];
        const Core__Pod *pod = awaiting_pod(p, before);
        if (!pod || !cluster_ready_node(p->cluster, pod->spec->nodename)) continue;
        step_request_t request = command_of(p, pod, BACKUP_HOOK_AFTER, command_ms(share_ms, pods));
        request.must_succeed = is_releasing;
        if (!plan_try(p, after_key(before), request)) return false;
    }
    return true;
}

// The steps of earlier groups stay only for pods that could not be reached.
static const Operations__OperationStep *find_failed(const operation_plan_t *p,
                                                    bool is_only_before) {
    for (size_t i = 0; i < p->status->n_steps; i++) {
        const Operations__OperationStep *step = p->status->steps[i];
        if (is_empty(step->pod) || !streq(or_empty(step->state), OPERATION_FAILED) ||
            (is_only_before && !is_before(step)))
            continue;
        const Core__Pod *pod = pod_of(p, step);
        if (!pod || uses_running_volume(p, pod)) return step;
    }
    return NULL;
}

bool backup_hooks_have_held(const operation_plan_t *p) { return !find_failed(p, true); }

const char *backup_hooks_failure(const operation_plan_t *p) {
    const Operations__OperationStep *step = find_failed(p, false);
    return step ? PLAN_TEXT(p, "troupe.io/%s: %s", step->name, step->message) : NULL;
}

void backup_hooks_add_unfrozen(const operation_plan_t *p, Steps__Step *copy) {
    copy->unfrozen_pods = ARENA_ARRAY(p->arena, const char *, p->status->n_steps + 1);
    for (size_t i = 0; i < p->status->n_steps; i++) {
        const Operations__OperationStep *step = p->status->steps[i];
        const Core__Pod *pod = is_before(step) && step_has_succeeded(step) ? pod_of(p, step) : NULL;
        if (pod && has_command(pod, BACKUP_HOOK_BEFORE) && uses_running_volume(p, pod))
            copy->unfrozen_pods[copy->n_unfrozen_pods++] = pod->metadata->uid;
    }
}

const char *backup_hooks_drop_done(operation_plan_t *p) {
    const char *node = NULL;
    for (size_t i = p->status->n_steps; i-- > 0;) {
        const Operations__OperationStep *before = p->status->steps[i];
        if (!is_before(before)) continue;
        const Core__Pod *pod = awaiting_pod(p, before);
        if (pod) node = pod->spec->nodename;
        plan_drop(p, plan_find(p, after_key(before))); // it is later in the list
        if (!pod) plan_drop(p, before);
    }
    return node;
}
