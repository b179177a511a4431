// members - events about the members of the store (members_plan.h), on the nodes that they run on.
// There is one key: the store.
//
// A master that dies may have led both the store and the controllers. Lease kube-system/store names
// the store's leader, so that the next leader of the controllers notices the change.
#include "actors/controllers/nodes/members_plan.h"
#include "actors/controllers/rows.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/message/fill.h"

#define STORE           "store"
#define LEASE_NAMESPACE "kube-system"
enum { NODES, LEASES };
// A single member has no others that could be missing.
enum { LOOK_MS = 2 * 1000, LOOK_ALONE_MS = 30 * 1000, TELL_MS = 200 };
static const follow_t follows[] = {
    [NODES] = {"", "v1", "Node"},
    [LEASES] = {"coordination.k8s.io", "v1", "Lease"},
    {0},
};

typedef struct {
    arena_t arena; // of what was seen
    members_seen_t seen;
    bool has_others; // a store of one member has one leader for ever
} members_t;

static void start(controller_t *c) { controller_touch(c, STORE); }
static void stop(controller_t *c) { arena_done(&((members_t *)controller_state(c))->arena); }

static const record_t *lease_of(controller_t *c) {
    return informer_get_key(controller_cache(c, LEASES), LEASE_NAMESPACE "/" STORE);
}

// NULL: the Lease does not name one yet.
static const char *told_leader(controller_t *c) {
    const record_t *r = lease_of(c);
    const Coordination__LeaseSpec *spec = r ? RECORD_AS(Coordination__Lease, r)->spec : NULL;
    return spec && !is_empty(spec->holderidentity) ? spec->holderidentity : NULL;
}

static void tell_leader(controller_t *c, const char *leader) {
    arena_t *arena = controller_arena(c);
    const record_t *r = lease_of(c);
    Coordination__Lease *lease =
        r ? msg_dup(arena, r->object) : msg_new(arena, &coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = STORE;
    meta->namespace_ = LEASE_NAMESPACE;
    FILL_MSG(arena, lease->spec, Coordination__LeaseSpec, coordination__lease_spec__descriptor);
    SET_NUM(lease->spec, leasetransitions, lease->spec->leasetransitions + (r != NULL));
    lease->spec->holderidentity = leader;
    if (r)
        controller_update(c, controller_kind(c, LEASES), "", &lease->base);
    else
        controller_create(c, controller_kind(c, LEASES), &lease->base);
}

static bool is_told(controller_t *c) {
    const members_t *self = controller_state(c);
    return !self->has_others || !self->seen.leader ||
           streq(or_empty(told_leader(c)), self->seen.leader);
}

static void sync(controller_t *c, const char *key) {
    Store__MemberList list = STORE__MEMBER_LIST__INIT;
    controller_ask_members(c, key, &list.base);
    if (!is_told(c)) tell_leader(c, ((const members_t *)controller_state(c))->seen.leader);
}

static void remember(members_t *self, const members_seen_t *seen) {
    arena_t arena = {0};
    const char **missing = ARENA_ARRAY(&arena, const char *, seen->missing_len + 1);
    for (size_t i = 0; i < seen->missing_len; i++)
        missing[i] = arena_strdup(&arena, seen->missing[i]);
    members_seen_t kept = {seen->leader ? arena_strdup(&arena, seen->leader) : NULL, seen->term,
                           missing, seen->missing_len};
    arena_done(&self->arena);
    self->arena = arena;
    self->seen = kept;
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    members_t *self = controller_state(c);
    if (w->verb != WRITE_MEMBERS) return;
    const Store__MemberReply *reply = (const Store__MemberReply *)obj;
    controller_touch_after(c, w->key, reply && reply->n_members < 2 ? LOOK_ALONE_MS : LOOK_MS);
    if (!reply) return; // without a leader nothing can be written either
    self->has_others = reply->n_members > 1;
    if (!self->seen.leader) self->seen.leader = told_leader(c);
    members_seen_t seen;
    member_event_t *events;
    size_t len = members_plan(controller_arena(c), &self->seen, reply, &seen, &events);
    for (size_t i = 0; i < len; i++) {
        const record_t *node = informer_get_key(controller_cache(c, NODES), events[i].member);
        if (node) // a witness has none
            controller_event(c, controller_kind(c, NODES), RECORD_AS(ProtobufCMessage, node),
                             events[i].is_warning ? "Warning" : "Normal", events[i].reason, "%s",
                             events[i].text);
    }
    remember(self, &seen);
    if (!is_told(c)) controller_touch_after(c, w->key, TELL_MS);
}

const controller_def_t members_controller = {
    .name = "store-members",
    .state_size = sizeof(members_t),
    .follows = follows,
    .start = start,
    .stop = stop,
    .sync = sync,
    .outcome = outcome,
};
