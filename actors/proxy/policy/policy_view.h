// policy_view - follows the objects that the rules of a node depend on.
//
// Pods, namespaces, nodes and the DNS service are followed only while policies are in force: the
// setting is on, and a policy exists.
#pragma once
#include "actors/proxy/policy/policy_pods.h"
#include "actors/shared/network/network_follow.h"

enum { POLICY_VIEW_TAGS = 6 };
typedef struct {
    const char *node; // borrowed
    uint64_t first_tag;
    informers_t always, in_force;
    informer_t *settings, *policies, *pods, *namespaces, *nodes, *dns;
    network_held_t held;
    bool has_changed; // the caller clears it
} policy_view_t;

void policy_view_start(policy_view_t *view, actor_t *me, const char *node, uint64_t first_tag);
void policy_view_stop(policy_view_t *view);
void policy_view_handle(policy_view_t *view, actor_t *me, const message_t *msg, const void *body);
bool policy_view_timer(policy_view_t *view, actor_t *me, uint64_t tag);
// Starts and stops informers. Returns false while a cache is not complete.
bool policy_view_settle(policy_view_t *view, actor_t *me);

static inline bool policy_view_is_in_force(const policy_view_t *view) { return view->pods; }
// Returns true if settings and policies are known up to `revision`. Otherwise it asks for them.
bool policy_view_reach(policy_view_t *view, actor_t *me, int64_t revision);
// These three need policies in force. `key` is "NAMESPACE/NAME".
bool policy_view_has_pod(const policy_view_t *view, const char *key, const char *ip);
policy_world_t policy_view_world(policy_view_t *view, arena_t *arena);
// Returns this node's pod range; NULL: it has none, or a CNI plugin of the user connects the pods.
const char *policy_view_own_range(const policy_view_t *view);
