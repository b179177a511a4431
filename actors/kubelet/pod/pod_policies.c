// pod_policies - holds back the containers of a new sandbox until the kernel has its network
// policies.
//
//     does a policy exist? ─► is the setting on? ─► AwaitRules to policy/NODE ─► containers start
//              └── no ───────────────┴── no ──────────────────────────────────────────▲
//
// The API server answers the first two, because a cache may not have seen a new policy yet. They
// are asked while the sandbox is made, so a cluster without policies does not wait for them.
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/pod_state.h"
#include "actors/shared/network/policy_namespaces.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/base/backoff.h"
#include "runtime/client/api_client.h"
#include "troupe/netpol.pb-c.h"

enum {
    ANSWER_FRESH_MS = 1000,
    ASK_TIMEOUT_MS = 5000,
    FIRST_PAUSE_MS = 10,      // after a failure; doubles up to POD_HOLD_MS
    REPORTED_AFTER_MS = 2000, // policy/NODE may be starting
};
static const backoff_t retry_backoff = {.first_ms = FIRST_PAUSE_MS, .max_ms = POD_HOLD_MS};

static bool is_exempt(const pod_t *self) {
    return self->args->kubelet->simulated || self->pod->spec->hostnetwork;
}

bool pod_policies_hold(const pod_t *self, const pod_view_t *view) {
    const pod_policies_t *p = &self->policies;
    const pod_sandbox_t *sandbox = pod_sandbox(view);
    if (!sandbox || is_exempt(self) || p->has_rules || (p->is_known && !p->are_in_force))
        return false;
    for (size_t i = 0; i < view->containers_len; i++)
        if (streq(view->containers[i].sandbox_id, sandbox->id)) return false;
    return true;
}

const char *pod_policies_message(const pod_t *self, const pod_view_t *view) {
    const pod_policies_t *p = &self->policies;
    if (!view->awaits_policies || !(p->are_in_force || p->error)) return NULL;
    return p->error ? p->error : "waiting for the rules of network policies";
}

void pod_policies_begin_anew(actor_t *me) {
    pod_policies_t *p = &((pod_t *)actor_state(me))->policies;
    p->has_rules = p->has_asked_for_rules = false;
    p->sandboxes_begun++;
    p->is_known &= actor_now_ms(me) - p->known_at_ms < ANSWER_FRESH_MS;
}

// ---- asking -------------------------------------------------------------------------------------
// The kubelet passes it on: rights and links are the node's.
static void ask(actor_t *me, op_kind_t kind, const ProtobufCMessage *request) {
    pod_t *self = actor_state(me);
    op_t *op = pod_op(self, kind, NULL, NULL);
    op->attempt = self->policies.sandboxes_begun;
    self->policies.is_busy = true;
    actor_ask(me, self->kubelet, request, ASK_TIMEOUT_MS, POD_TAG_OP + op->number);
}

void pod_policies_settle(actor_t *me, const pod_view_t *view) {
    pod_t *self = actor_state(me);
    const pod_policies_t *p = &self->policies;
    if (is_exempt(self) || p->is_busy || view->leaving || view->final_) return;
    if (!p->is_known && (view->awaits_policies || !p->pause_ms)) {
        Api__Resource resource = api_resource(&networkpolicy_kind, NULL, NULL, NULL);
        Api__List list = {.base.descriptor = &api__list__descriptor,
                          .resource = &resource,
                          .limit = 1};
        ask(me, OP_POLICIES, &list.base);
    } else if (view->awaits_policies && !is_empty(pod_sandbox(view)->ip)) {
        const Meta__ObjectMeta *meta = self->pod->metadata;
        Netpol__AwaitRules request = {.base.descriptor = &netpol__await_rules__descriptor,
                                      .pod = arena_printf(actor_arena(me), "%s/%s",
                                                          or_empty(meta->namespace_), meta->name),
                                      .ip = pod_sandbox(view)->ip,
                                      .revision = p->revision};
        self->policies.has_asked_for_rules = true;
        ask(me, OP_POLICY_RULES, &request.base);
    }
}

// ---- answers ------------------------------------------------------------------------------------
static void forget_failures(pod_policies_t *p) {
    p->pause_ms = p->failing_since_ms = 0;
    pod_set_text((const char **)&p->error, NULL);
}

static void learn(actor_t *me, pod_policies_t *p, bool are_in_force) {
    p->is_known = p->was_known = true;
    p->known_at_ms = actor_now_ms(me);
    p->are_in_force = are_in_force;
    if (!are_in_force) forget_failures(p);
}

void pod_policies_answered(actor_t *me, const op_t *op, const void *body) {
    pod_policies_t *p = &((pod_t *)actor_state(me))->policies;
    p->is_busy = false;
    if (op->kind == OP_POLICY_RULES) {
        p->has_rules = op->attempt == p->sandboxes_begun;
        forget_failures(p);
    } else if (op->kind == OP_POLICY_SETTING) {
        void *map;
        err_t err = api_reply_object(actor_arena(me), body, &configmap_kind, &map);
        learn(me, p, err || network_settings_of(map).has_policies);
    } else if (!((const Api__ListReply *)body)->n_items) {
        learn(me, p, false);
    } else {
        if (!p->has_asked_for_rules) p->revision = ((const Api__ListReply *)body)->revision;
        Api__Resource resource =
            api_resource(&configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME, NULL);
        Api__Get get = {.base.descriptor = &api__get__descriptor, .resource = &resource};
        ask(me, OP_POLICY_SETTING, &get.base);
    }
}

// Without an API server, a static pod starts, and so does a new sandbox of a pod that has seen no
// policies. Neither does if the node has last seen a policy in the pod's namespace.
static bool may_go_without_api(const pod_t *self) {
    const pod_policies_t *p = &self->policies;
    return !p->are_in_force && (p->was_known || pod_is_static(self->pod)) &&
           !policy_namespaces_have(self->args->kubelet->data_dir,
                                   or_empty(self->pod->metadata->namespace_));
}

static void report_failure(actor_t *me, pod_policies_t *p, const char *why) {
    if (!p->failing_since_ms) p->failing_since_ms = actor_now_ms(me);
    if (actor_now_ms(me) - p->failing_since_ms < REPORTED_AFTER_MS) return;
    const char *error =
        arena_printf(actor_arena(me), "waiting for the rules of network policies: %s", why);
    if (streq(or_empty(p->error), error)) return;
    pod_set_text((const char **)&p->error, error);
    pod_event(me, NULL, "Warning", "NetworkPolicyPending", "%s", error);
}

void pod_policies_failed(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    pod_policies_t *p = &self->policies;
    if (op->kind == OP_POLICIES && may_go_without_api(self)) {
        p->is_busy = false;
        return learn(me, p, false);
    }
    if (pod_view_of(self, me).awaits_policies) report_failure(me, p, why);
    p->is_known = false; // the last policy may be gone by the next attempt
    p->pause_ms = backoff_next_ms(retry_backoff, p->pause_ms);
    actor_timer(me, POD_TAG_POLICIES, p->pause_ms);
}
