// cordon, uncordon, drain, taint: what a node takes, and what leaves it.
#include "actors/shared/volumes/verdict_text.h"
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/objects/drain.h"
#include "cli/troupectl/objects/patch_diff.h"
#include "cli/troupectl/objects/taints.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/format/number.h"

enum { EVICT_AGAIN_S = 5 }; // a disruption budget may allow it later

// The words are names of nodes: "drain n1" is "drain node n1". A word that is a type stays.
static void insert_type(ctl_t *ctl) { vec_insert(&ctl->words, 0, "nodes"); }

// ---- cordon ------------------------------------------------------------------------------------

static int set_unschedulable(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj, void *arg) {
    bool on = *(const bool *)arg;
    const char *patch =
        on ? "{\"spec\":{\"unschedulable\":true}}" : "{\"spec\":{\"unschedulable\":null}}";
    Api__Reply *reply;
    ProtobufCMessage *made;
    failure_t failure;
    if (ctl_patch(ctl, t->kind, "", t->name, API__PATCH__TYPE__MERGE, bytes_of_str(patch), &reply,
                  &made, &failure))
        return refuse_failure(&failure);
    printf("%s %s%s%s\n", object_ref(ctl, t->kind, t->name),
           reply->outcome == API__OUTCOME__UNCHANGED ? "already " : "",
           on ? "cordoned" : "uncordoned", ctl_dry_note(ctl));
    return 0;
}

static int cordon(ctl_t *ctl, bool on) {
    if (ctl->words.len == 0 && !ctl->o.selector) return refuse("want the NODE to %s", ctl->verb);
    insert_type(ctl);
    return ctl_each(ctl, 0, set_unschedulable, &on, NULL);
}

int cmd_cordon(ctl_t *ctl) { return cordon(ctl, true); }
int cmd_uncordon(ctl_t *ctl) { return cordon(ctl, false); }

// ---- drain -------------------------------------------------------------------------------------

static err_t evict(ctl_t *ctl, const Core__Pod *pod, int64_t grace_s, failure_t *failure) {
    const Meta__ObjectMeta *meta = pod->metadata;
    Policy__Eviction *eviction =
        MSG_NEW(&ctl->arena, Policy__Eviction, policy__eviction__descriptor);
    eviction->metadata = MSG_NEW(&ctl->arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    eviction->metadata->name = meta->name;
    eviction->metadata->namespace_ = meta->namespace_;
    if (grace_s >= 0) {
        eviction->deleteoptions =
            MSG_NEW(&ctl->arena, Meta__DeleteOptions, meta__delete_options__descriptor);
        eviction->deleteoptions->has_graceperiodseconds = true;
        eviction->deleteoptions->graceperiodseconds = grace_s;
    }
    bytes_t packed = msg_pack(&ctl->arena, &eviction->base);
    Api__Resource resource;
    resource_fill(&resource, kind_find("", "v1", "Pod"), meta->namespace_, meta->name);
    resource.subresource = "eviction";
    Api__Create create = {PROTOBUF_C_MESSAGE_INIT(&api__create__descriptor)};
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    create.field_manager = ctl_manager(ctl);
    void *reply;
    err_t err = ctl_ask(ctl, &create.base, &api__reply__descriptor, &reply, failure);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

typedef struct {
    int64_t grace_s, deadline_ms; // -1: the pod's own; 0: no limit
} node_drain_t;

// True: a disruption budget may allow it later.
static bool evict_one(ctl_t *ctl, const node_drain_t *drain, const Core__Pod *pod, int *ret_code) {
    const Meta__ObjectMeta *meta = pod->metadata;
    failure_t failure;
    fprintf(stderr, "evicting pod %s/%s%s\n", meta->namespace_, meta->name, ctl_dry_note(ctl));
    if (ctl_is_dry(ctl)) return false;
    err_t err = evict(ctl, pod, drain->grace_s, &failure);
    if (err == ERR_OVERLOADED &&
        (!drain->deadline_ms || clock_monotonic_ms() < drain->deadline_ms)) {
        fprintf(stderr, "error when evicting pods/\"%s\" -n \"%s\" (will retry after %ds): %s\n",
                meta->name, meta->namespace_, EVICT_AGAIN_S, failure.message);
        return true;
    }
    if (err) *ret_code = refuse_failure(&failure);
    return false;
}

// In rounds: a pod that must stay for now does not hold up the others.
static int evict_all(ctl_t *ctl, const node_drain_t *drain, const objects_t *pods) {
    int worst = 0;
    size_t left = pods->len;
    const ProtobufCMessage **waiting = ARENA_ARRAY(&ctl->arena, const ProtobufCMessage *, left + 1);
    for (size_t i = 0; i < left; i++) waiting[i] = pods->at[i];
    while (left) {
        size_t again = 0;
        for (size_t i = 0; i < left; i++)
            if (evict_one(ctl, drain, (const Core__Pod *)waiting[i], &worst))
                waiting[again++] = waiting[i];
        left = again;
        if (left) wait_for(EVICT_AGAIN_S * 1000);
    }
    return worst;
}

static int wait_evicted(ctl_t *ctl, const node_drain_t *drain, const objects_t *pods) {
    int worst = 0;
    for (size_t i = 0; i < pods->len && !ctl_is_dry(ctl); i++) {
        const Meta__ObjectMeta *meta = object_meta_read(pods->at[i]);
        int64_t left_ms = drain->deadline_ms ? drain->deadline_ms - clock_monotonic_ms() : 0;
        int code =
            drain->deadline_ms && left_ms <= 0
                ? refuse("pod %s/%s is still there: the time is over", meta->namespace_, meta->name)
                : ctl_wait_gone(ctl, kind_find("", "v1", "Pod"), pods->at[i], left_ms);
        if (code)
            worst = code;
        else
            printf("pod/%s evicted\n", meta->name);
    }
    return worst;
}

// Returns why a replicated volume still needs the node, or NULL. Many users may drain, and may not
// list volumes.
static const char *find_need(ctl_t *ctl, const char *node) {
    objects_t all;
    failure_t failure;
    if (ctl_list(ctl, kind_find("", "v1", "PersistentVolume"), "", NULL, NULL, &all, &failure))
        return failure.err == ERR_FORBIDDEN ? NULL : arena_strdup(&ctl->arena, failure.message);
    for (size_t i = 0; i < all.len; i++) {
        const Core__PersistentVolume *volume = (const Core__PersistentVolume *)all.at[i];
        verdict_t v;
        if (!verdict_of(&ctl->arena, volume, &v) || !verdict_copy_on(&v, node) ||
            !volume->spec->claimref)
            continue;
        const char *claim =
            arena_printf(&ctl->arena, "%s/%s", or_empty(volume->spec->claimref->namespace_),
                         or_empty(volume->spec->claimref->name));
        const char *need = verdict_need_of_node(&v, node);
        if (need) return arena_printf(&ctl->arena, "claim %s needs it: %s", claim, need);
    }
    return NULL;
}

// No eviction asks for a copy whose pod runs elsewhere.
static int wait_for_copies(ctl_t *ctl, const node_drain_t *drain, const char *node) {
    for (const char *need; !ctl_is_dry(ctl) && (need = find_need(ctl, node));) {
        if (drain->deadline_ms && clock_monotonic_ms() >= drain->deadline_ms)
            return refuse("unable to drain node \"%s\": %s", node, need);
        fprintf(stderr, "node %s is not drained yet (will retry after %ds): %s\n", node,
                EVICT_AGAIN_S, need);
        wait_for(EVICT_AGAIN_S * 1000);
    }
    return 0;
}

static int drain_node(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj, void *arg) {
    const node_drain_t *drain = arg;
    bool on = true;
    int code = set_unschedulable(ctl, t, obj, &on);
    objects_t pods;
    failure_t failure;
    if (code) return code;
    if (ctl_list(ctl, kind_find("", "v1", "Pod"), "", ctl->o.pod_selector,
                 arena_printf(&ctl->arena, "spec.nodeName=%s", t->name), &pods, &failure))
        return refuse_failure(&failure);
    drain_flags_t allowed = {.unmanaged = ctl->o.force,
                             .daemon_sets = ctl->o.ignore_daemonsets,
                             .local_data = ctl->o.delete_emptydir_data};
    drain_choice_t choice = drain_choose(&ctl->arena, pods.at, pods.len, &allowed);
    if (choice.warnings[0]) fprintf(stderr, "Warning: %s\n", choice.warnings);
    if (choice.refusals[0])
        return refuse("unable to drain node \"%s\": %s", t->name, choice.refusals);
    pods.len = choice.len; // they stand first
    code = evict_all(ctl, drain, &pods);
    int waited = wait_evicted(ctl, drain, &pods);
    if (code || waited) return code ? code : waited;
    code = wait_for_copies(ctl, drain, t->name);
    if (code) return code;
    printf("%s drained%s\n", object_ref(ctl, t->kind, t->name), ctl_dry_note(ctl));
    return 0;
}

int cmd_drain(ctl_t *ctl) {
    node_drain_t drain = {.grace_s = -1};
    int64_t timeout_ms = 0;
    if (ctl->words.len == 0 && !ctl->o.selector) return refuse("want the NODE to drain");
    if (ctl->o.grace_period && !number_parse(ctl->o.grace_period, -1, INT32_MAX, &drain.grace_s))
        return refuse("invalid --grace-period \"%s\"", ctl->o.grace_period);
    if (ctl->o.timeout && !parse_duration_ms(ctl->o.timeout, &timeout_ms))
        return refuse("invalid --timeout \"%s\"", ctl->o.timeout);
    if (timeout_ms) drain.deadline_ms = clock_monotonic_ms() + timeout_ms;
    insert_type(ctl);
    return ctl_each(ctl, 0, drain_node, &drain, NULL);
}

// ---- taint -------------------------------------------------------------------------------------

static int taint_node(ctl_t *ctl, const target_t *t, ProtobufCMessage *obj, void *arg) {
    const taint_changes_t *changes = arg;
    ProtobufCMessage *changed = msg_dup(&ctl->arena, obj), *made;
    why_t why;
    failure_t failure;
    if (t->kind->type != &core__node__descriptor) return refuse("only nodes have taints");
    if (taints_change(&ctl->arena, (Core__Node *)changed, changes, ctl->o.overwrite, &why))
        return refuse("%s", why.text);
    const char *patch = patch_diff(&ctl->arena, t->kind, obj, changed);
    if (ctl_patch(ctl, t->kind, "", t->name, API__PATCH__TYPE__STRATEGIC, bytes_of_str(patch), NULL,
                  &made, &failure))
        return refuse_failure(&failure);
    return print_done(ctl, t->kind, made, taints_done(changes));
}

// Words from the first that is a change on; those before name the nodes.
int cmd_taint(ctl_t *ctl) {
    taint_changes_t changes = {0};
    why_t why;
    size_t nodes = 0;
    while (nodes < ctl->words.len && !taint_is_change(ctl->words.at[nodes])) nodes++;
    err_t err = ERR_OK;
    for (size_t i = nodes; i < ctl->words.len && !err; i++)
        err = taint_parse(&ctl->arena, ctl->words.at[i], &changes, &why);
    ctl->words.len = nodes;
    int code = err ? refuse("%s", why.text)
               : !changes.len
                   ? refuse("at least one taint update is required: KEY=VALUE:EFFECT, or "
                            "KEY- to remove")
                   : ctl_each(ctl, 0, taint_node, &changes, NULL);
    vec_done(&changes);
    return code;
}
