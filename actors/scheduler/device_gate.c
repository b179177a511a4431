#include "actors/scheduler/device_jobs.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/client/records.h"

enum {
    ROUND_STEPS = 1000 * 1000,    // of allocation, for each namespace; the next round goes on
    EXPRESSIONS_KEPT = 256,       // compiled selectors, while no pod is pending
    MATCHES_MAX_BYTES = 32 << 20, // the same at any time
};

// ---- the view -----------------------------------------------------------------------------------
static device_view_t view_of(device_gate_t *g, arena_t *arena) {
    records_t classes = informer_all(g->classes);
    return (device_view_t){.pools = g->pools,
                           .use = &g->use,
                           .classes = records_objects(arena, classes),
                           .classes_len = classes.len,
                           .matches = &g->matches,
                           .steps = &g->steps,
                           .rng = actor_rng(g->me),
                           .now_wall_ms = actor_wall_ms(g->me)};
}

// Returns the claim with its planned allocation, if it has one.
static const Resource__ResourceClaim *find_claim(void *arg, const char *ns, const char *name) {
    device_gate_t *g = arg;
    const record_t *r = informer_get(g->claims, ns, name);
    const Resource__AllocationResult *planned = r ? device_planned(g, r->key) : NULL;
    if (!planned) return r ? RECORD_AS(Resource__ResourceClaim, r) : NULL;
    Resource__ResourceClaim *claim = arena_dup(&g->scratch, r->object, sizeof *claim);
    claim->status = msg_new(&g->scratch, &resource__resource_claim_status__descriptor);
    claim->status->allocation = (Resource__AllocationResult *)planned;
    return claim;
}

// ---- the core's questions -----------------------------------------------------------------------
// The result is valid until the next call.
static device_placement_t place(device_gate_t *g, const char *key, const Core__Node *node) {
    const record_t *pod = informer_get_key(g->pods, key);
    arena_clear(&g->scratch);
    if (!pod || !g->catch_up.is_done)
        return (device_placement_t){DEVICES_NOWHERE, "the API server does not serve devices"};
    if (!g->pools) {
        records_t slices = informer_all(g->slices);
        g->pools = device_pools_new(records_objects(&g->scratch, slices), slices.len);
    }
    device_view_t view = view_of(g, &g->scratch);
    device_demand_t demand =
        device_demand(&g->scratch, &view, RECORD_AS(Core__Pod, pod), find_claim, g);
    return device_place(&g->scratch, &view, &demand, node);
}

// One namespace's searches must not keep those of others waiting. `key` is a pod's.
static int64_t *steps_of(device_gate_t *g, const char *key) {
    int64_t *left = map_get_n(&g->steps_left, key, strcspn(key, "/"));
    if (left) return left;
    left = arena_dup(actor_arena(g->me), &(int64_t){ROUND_STEPS}, sizeof *left);
    map_put(&g->steps_left, arena_strndup(actor_arena(g->me), key, strcspn(key, "/")), left);
    return left;
}

static sched_verdict_t try_node(void *arg, const char *key, const Core__Node *node) {
    static const sched_verdict_kind_t kinds[] = {[DEVICES_FIT] = SCHED_FITS,
                                                 [DEVICES_NOT_HERE] = SCHED_NOT_HERE,
                                                 [DEVICES_NOWHERE] = SCHED_NOWHERE,
                                                 [DEVICES_LATER] = SCHED_LATER};
    device_gate_t *g = arg;
    int64_t *left = steps_of(g, key);
    g->steps = *left;
    device_placement_t placement = place(g, key, node);
    *left = g->steps;
    return (sched_verdict_t){kinds[placement.verdict], placement.why, placement.rank};
}

static void take_node(void *arg, const char *key, const Core__Node *node) {
    device_gate_t *g = arg;
    device_job_t *job = map_get(&g->jobs, key);
    if (!job || job->state != JOB_IDLE) return;
    g->steps = ROUND_STEPS; // the same has just been tried
    device_placement_t placement = place(g, key, node);
    *steps_of(g, key) -= ROUND_STEPS - g->steps;
    device_job_reserve(g, job, node, &placement);
}

static bool serves(void *arg, const char *resource) {
    device_gate_t *g = arg;
    device_view_t view = view_of(g, actor_arena(g->me));
    return device_class_of(&view, resource) != NULL;
}

// ---- what the watches say -----------------------------------------------------------------------
static void pass_again(device_gate_t *g, const char *key) {
    const record_t *pod = map_get(&g->jobs, key) ? informer_get_key(g->pods, key) : NULL;
    if (pod) g->calls.again(g->calls.arg, pod);
}

// Passes the pending pods again; with `ns`, only those of it that may share claims.
static void pass_all(device_gate_t *g, const char *ns) {
    arena_t *arena = actor_arena(g->me);
    VEC(const char *) keys = {0};
    size_t at = 0;
    const char *key;
    void *job;
    while (map_next(&g->jobs, &at, &key, &job))
        if (!ns ||
            (((device_job_t *)job)->names_claims && has_prefix(key, ns) && key[strlen(ns)] == '/'))
            vec_push(&keys, arena_strdup(arena, key));
    for (size_t i = 0; i < keys.len; i++) pass_again(g, keys.at[i]);
    vec_done(&keys);
}

static const Resource__ResourceClaimStatus *status_of(const record_t *claim) {
    static const Resource__ResourceClaim none = {0};
    return claim_status(claim ? RECORD_AS(Resource__ResourceClaim, claim) : &none);
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    device_gate_t *g = arg;
    const record_t *r = is ? is : was;
    const Resource__ResourceClaimStatus *before = status_of(was), *now = status_of(is);
    const Resource__AllocationResult *planned = device_planned(g, r->key);
    bool is_replaced = was && (!is || !streq(was->uid, is->uid));
    bool ends_plan = planned && (now->allocation || is_replaced);
    bool is_expected = msg_equal((const void *)now->allocation,
                                 (const void *)(ends_plan ? planned : before->allocation));
    // Other changes cannot make a pod fit, or they change its key.
    if (!is_expected || now->n_reservedfor < before->n_reservedfor) sched_devices_changed(g->core);
    if (ends_plan) device_unplan(g, r->key);
    device_use_add(&g->use, now->allocation, 1);
    device_use_add(&g->use, before->allocation, -1);
    g->has_work = true;
    if (!g->is_open) return;
    const Meta__OwnerReference *owner = object_controller(r->object);
    if (owner) pass_again(g, arena_printf(actor_arena(g->me), "%s/%s", r->namespace_, owner->name));
    if (!was || is_replaced || object_meta_read(r->object)->deletiontimestamp ||
        (before->n_reservedfor < CLAIM_USERS_MAX) != (now->n_reservedfor < CLAIM_USERS_MAX))
        pass_all(g, r->namespace_);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    device_gate_t *g = arg;
    device_pools_destroy(&g->pools);
    device_matches_done(&g->matches);
    sched_devices_changed(g->core);
}

static void on_class(void *arg, const record_t *was, const record_t *is) {
    ((device_gate_t *)arg)->has_new_classes = true;
}

// ---- life ---------------------------------------------------------------------------------------
static informer_t *follow(device_gate_t *g, const kind_t *kind, informer_changed_fn changed) {
    informer_spec_t spec = {.kind = kind,
                            .tag = g->first_tag + g->informers.all.len,
                            .shared = true};
    informer_t *informer = informers_add(&g->informers, &spec);
    informer_subscribe_to_all(informer, changed, g); // else a claim's devices would count as free
    return informer;
}

static void start(device_gate_t *g) {
    g->claims = follow(g, &resourceclaim_kind, on_claim);
    g->classes = follow(g, &deviceclass_kind, on_class);
    g->slices = follow(g, &resourceslice_kind, on_slice);
    informers_start(&g->informers, g->me);
    sched_set_devices(g->core, &(sched_devices_t){try_node, take_node, serves, g});
}

void device_gate_done(device_gate_t *g) {
    device_jobs_done(g);
    informers_done(&g->informers);
    device_pools_destroy(&g->pools);
    device_matches_done(&g->matches);
    device_use_done(&g->use);
    map_done(&g->steps_left);
    arena_done(&g->scratch);
}

bool device_gate_handle(device_gate_t *g, const message_t *msg, const void *body) {
    if (msg->tag < g->first_tag || msg->tag >= g->first_tag + DEVICE_GATE_TAGS) return false;
    if (msg->tag == g->first_tag + DEVICE_TAG_WRITE)
        device_jobs_outcome(g, msg, body);
    else if (!catch_up_handle(&g->catch_up, g->me, msg, body))
        informers_handle(&g->informers, g->me, msg, body);
    return true;
}

bool device_gate_timer(device_gate_t *g, uint64_t tag) {
    if (tag < g->first_tag || tag >= g->first_tag + DEVICE_GATE_TAGS) return false;
    if (!catch_up_timer(&g->catch_up, g->me, tag)) informers_timer(&g->informers, g->me, tag);
    g->has_work = true;
    return true;
}

// Nothing is allocated before the caches have all that an earlier leader wrote.
void device_gate_settle(device_gate_t *g) {
    if (!g->claims) return;
    if (!g->catch_up.is_started)
        catch_up_start(&g->catch_up, g->me, &g->informers, 0, g->first_tag + DEVICE_TAG_CATCH_UP);
    bool was_done = g->catch_up.is_done, was_open = g->is_open;
    g->is_open = catch_up_is_done(&g->catch_up) || informer_is_refused(g->classes);
    map_done(&g->steps_left);
    if (!g->is_open) return;
    if (!was_open || was_done != g->catch_up.is_done || g->has_new_classes ||
        g->resources_len != sched_resources_len(g->core)) {
        g->has_new_classes = false;
        pass_all(g, NULL);
        g->resources_len = sched_resources_len(g->core);
        sched_find_served(g->core);
    }
    if (g->has_work) device_jobs_settle(g);
    if ((!map_len(&g->jobs) && map_len(&g->matches.by_text) > EXPRESSIONS_KEPT) ||
        g->matches.arena.used > MATCHES_MAX_BYTES)
        device_matches_done(&g->matches);
}

// ---- pods ---------------------------------------------------------------------------------------
void device_gate_slim(Core__Pod *slim, const Core__Pod *pod) {
    if (!device_may_be_needed(pod)) return;
    for (size_t i = 0; i < slim->spec->n_containers; i++)
        slim->spec->containers[i]->name = pod->spec->containers[i]->name;
    for (size_t i = 0; i < slim->spec->n_initcontainers; i++)
        slim->spec->initcontainers[i]->name = pod->spec->initcontainers[i]->name;
    if (!pod->status) return;
    slim->status->n_resourceclaimstatuses = pod->status->n_resourceclaimstatuses;
    slim->status->resourceclaimstatuses = pod->status->resourceclaimstatuses;
    slim->status->extendedresourceclaimstatus = pod->status->extendedresourceclaimstatus;
}

// The core counts few resources, so it does not get those that only claims serve.
static bool is_hidden(device_gate_t *g, const Core__Pod *pod, const char *resource) {
    if (!is_empty(pod->spec->nodename)) return pod_extended_claim_has(pod, resource);
    return !sched_has_resource(g->core, resource) && serves(g, resource);
}

static void hide_resources(device_gate_t *g, const Core__Pod *pod, Core__Container *const *at,
                           size_t len) {
    for (size_t i = 0; i < len; i++) {
        if (!at[i]->resources) continue;
        Core__ResourceRequirements *own = msg_dup(actor_arena(g->me), &at[i]->resources->base);
        size_t kept = 0;
        for (size_t k = 0; k < own->n_requests; k++)
            if (!is_hidden(g, pod, or_empty(own->requests[k]->key)))
                own->requests[kept++] = own->requests[k];
        own->n_requests = kept;
        at[i]->resources = own;
    }
}

// The key takes the place of the pod's claims, so pods with equal keys can be one class.
static const Core__Pod *for_core(device_gate_t *g, const Core__Pod *pod, const char *key) {
    arena_t *arena = actor_arena(g->me);
    Core__Pod *out = sched_slim_pod(arena, pod);
    hide_resources(g, pod, out->spec->containers, out->spec->n_containers);
    hide_resources(g, pod, out->spec->initcontainers, out->spec->n_initcontainers);
    out->spec->n_resourceclaims = 0;
    if (!key) return out;
    Core__PodResourceClaim *claim = msg_new(arena, &core__pod_resource_claim__descriptor);
    claim->name = key;
    REPEATED_ADD(arena, out->spec, resourceclaims, claim);
    return out;
}

static bool is_to_schedule(const device_gate_t *g, const Core__Pod *pod) {
    const char *scheduler = pod->spec->schedulername;
    return is_empty(pod->spec->nodename) && !pod_has_ended(pod) && !pod->spec->n_schedulinggates &&
           (is_empty(scheduler) || streq(scheduler, sched_name(g->core)));
}

static bool has_extended_claim(device_gate_t *g, const record_t *pod) {
    return informer_get(g->claims, pod->namespace_,
                        extended_claim_name(actor_arena(g->me), RECORD_AS(Core__Pod, pod)));
}

const Core__Pod *device_gate_pass(device_gate_t *g, const record_t *r, const Core__Pod *seen) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    if (!device_may_be_needed(pod) || !is_to_schedule(g, pod)) {
        device_gate_forget(g, r->key);
        bool has_claim = seen && pod_extended_claim_name(pod) && !is_empty(pod->spec->nodename);
        return has_claim ? for_core(g, seen, NULL) : seen;
    }
    if (!g->claims) start(g);
    device_job_t *job = device_job_of(g, r);
    if (!g->is_open) return NULL;
    bool is_stopped = !seen || object_meta_read(r->object)->deletiontimestamp;
    // An idle job finds a claim of extended resources only if an earlier attempt has left it.
    if (job->state == JOB_RESERVING ? is_stopped
                                    : job->state == JOB_IDLE && has_extended_claim(g, r))
        device_job_release(g, job);
    if (!seen || job->state >= JOB_RELEASING) return NULL;
    arena_clear(&g->scratch);
    device_view_t view = view_of(g, &g->scratch);
    device_demand_t demand = device_demand(&g->scratch, &view, pod, find_claim, g);
    if (demand.is_early && job->state == JOB_IDLE) return NULL;
    return for_core(g, seen, device_demand_key(actor_arena(g->me), &view, &demand));
}

bool device_gate_holds(device_gate_t *g, const char *key) {
    const device_job_t *job = map_get(&g->jobs, key);
    return job && job->state == JOB_RESERVING;
}

void device_gate_release(device_gate_t *g, const char *key) {
    device_job_t *job = map_get(&g->jobs, key);
    if (job && job->state != JOB_IDLE && device_job_release(g, job)) pass_again(g, key);
}

void device_gate_unschedulable(device_gate_t *g, const char *key, const char *message) {
    device_job_t *job = map_get(&g->jobs, key);
    if (job && strstr(message, DEVICE_NOT_ON_NODE) && device_job_release(g, job))
        pass_again(g, key);
}
