#include "cli/troupectl/cmd/chaos_pods.h"
#include "actors/shared/chaos/pod_strikes.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/base/rng.h"

static err_t delete_pod(ctl_t *ctl, const Meta__ObjectMeta *pod, failure_t *failure) {
    Api__Resource resource;
    Api__Delete request = API__DELETE__INIT;
    void *reply;
    resource_fill(&resource, &pod_kind, pod->namespace_, pod->name);
    request.resource = &resource;
    request.uid = pod->uid;
    request.has_grace = true;
    request.grace_seconds = POD_STRIKES_GRACE_S;
    return ctl_ask(ctl, &request.base, &api__reply__descriptor, &reply, failure);
}

static err_t await_start(ctl_t *ctl, client_stream_t **stream, failure_t *failure) {
    void *chunk;
    snprintf(failure->message, sizeof failure->message, "its node does not answer");
    const err_t err = client_next(*stream, &ctl->arena, &api__exec_output__descriptor,
                                  client_timeout_ms(ctl->client), &chunk, failure);
    client_close(stream);
    return err == ERR_CANCELLED ? ERR_OK : err;
}

// All orders leave before the first answer is read, so the faults begin together.
static int perform(ctl_t *ctl, const pod_strikes_t *strikes, text_t *hit) {
    client_stream_t **streams = ARENA_ARRAY(&ctl->arena, client_stream_t *, strikes->len);
    int code = 0;
    for (size_t i = 0; i < strikes->len; i++)
        if (strikes->at[i].order)
            streams[i] = client_open(ctl->client, "apiserver", &strikes->at[i].order->base);
    for (size_t i = 0; i < strikes->len; i++) {
        const Meta__ObjectMeta *pod = strikes->at[i].pod->metadata;
        const char *name =
            arena_printf(&ctl->arena, EXPERIMENT_PODS "%s/%s", pod->namespace_, pod->name);
        failure_t failure;
        if (streams[i] ? await_start(ctl, &streams[i], &failure) : delete_pod(ctl, pod, &failure))
            code = refuse("%s: %s", name, failure.message);
        else
            text_addf(hit, "%s%s", hit->len ? ", " : "", name);
    }
    return code;
}

int chaos_pods_inject(ctl_t *ctl, const Actor__FaultRule *rule, const char *const *targets,
                      size_t len) {
    pod_strikes_t *all = ARENA_ARRAY(&ctl->arena, pod_strikes_t, len);
    objects_t pods, services;
    failure_t failure;
    why_t why;
    if (ctl_list(ctl, &pod_kind, "", NULL, "status.phase=Running", &pods, &failure) ||
        ctl_list(ctl, &service_kind, "", NULL, NULL, &services, &failure))
        return refuse_failure(&failure);
    for (size_t i = 0; i < len; i++) {
        const pod_strikes_view_t view = {
            .rule = rule,
            .target = targets[i],
            .pods = (const Core__Pod *const *)(const void *)pods.at,
            .pods_len = pods.len,
            .services = (const Core__Service *const *)(const void *)services.at,
            .services_len = services.len,
            .draw = rng_seed_from_kernel(),
            .number = i};
        if (pod_strikes_plan(&ctl->arena, &view, &all[i], &why))
            return refuse("target %s: %s", targets[i], why.text);
    }
    text_t hit = {.arena = &ctl->arena};
    int code = 0;
    for (size_t i = 0; i < len; i++) code |= perform(ctl, &all[i], &hit);
    if (hit.len && !rule->for_ms) printf("Killed %s (fault %s).\n", hit.at, rule->name);
    if (hit.len && rule->for_ms)
        printf("%s %s: for %g s\nHit: %s\n", rule->name, fault_kind_name(rule->kind),
               rule->for_ms / 1000.0, hit.at);
    return code;
}

static void add_matches(ctl_t *ctl, const experiment_pods_t *side) {
    objects_t pods;
    failure_t failure;
    if (!side->selector || ctl_list(ctl, &pod_kind, "", side->pattern, NULL, &pods, &failure))
        return;
    for (size_t i = 0; i < pods.len; i++) {
        const Meta__ObjectMeta *pod = object_meta_read(pods.at[i]);
        if (pattern_matches(side->ns, pod->namespace_))
            vec_push(&ctl->words, arena_printf(&ctl->arena, EXPERIMENT_PODS "%s/%s",
                                               pod->namespace_, pod->name));
    }
}

void chaos_pods_add_names(ctl_t *ctl) {
    for (size_t i = ctl->words.len; i-- > 1;) {
        experiment_target_t target;
        why_t why;
        if (!has_prefix(ctl->words.at[i], EXPERIMENT_PODS) ||
            experiment_read_pods(&ctl->arena, ctl->words.at[i], "partition", &target, &why))
            continue;
        add_matches(ctl, &target.first);
        if (target.is_link) add_matches(ctl, &target.second);
    }
}
