#include "cli/dev/state_plan.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/packed.h"

enum { FIELD_METADATA = 1, FIELD_UID = 5 };

static bytes_t bytes_of(ProtobufCBinaryData data) { return (bytes_t){data.data, data.len}; }

static bool is_below(const Store__KeyValue *kv, const char *prefix) {
    return kv->key.len >= strlen(prefix) && memcmp(kv->key.data, prefix, strlen(prefix)) == 0;
}

static bytes_t uid_of(const Store__KeyValue *kv) {
    if (!is_below(kv, KEYS_REGISTRY)) return (bytes_t){0};
    return packed_at(packed_at(object_stored_packed(bytes_of(kv->value)), FIELD_METADATA),
                     FIELD_UID);
}

bool state_is_readable(const Store__KeyValue *kv) {
    return !is_below(kv, KEYS_REGISTRY) || uid_of(kv).len;
}

typedef struct {
    arena_t *arena;
    state_plan_t plan;
    const char *definitions, *node_leases, *authentication; // prefixes of keys
} state_planner_t;

static bool is_of_state(const state_planner_t *p, const Store__KeyValue *kv) {
    return (is_below(kv, KEYS_REGISTRY) || is_below(kv, "/troupe/alloc/")) &&
           !is_below(kv, p->node_leases) && !is_below(kv, p->authentication);
}

static Store__Op *add_op(state_planner_t *p, state_step_t step) {
    p->plan.len++;
    return p->plan.steps[step].at[p->plan.steps[step].len++] =
               MSG_NEW(p->arena, Store__Op, store__op__descriptor);
}

static void add_delete(state_planner_t *p, const Store__KeyValue *kv) {
    Store__Op *op =
        add_op(p, is_below(kv, p->definitions) ? STATE_DELETE_DEFINITIONS : STATE_DELETE_OBJECTS);
    op->op_case = STORE__OP__OP_DELETE;
    op->delete_ = MSG_NEW(p->arena, Store__DeleteOp, store__delete_op__descriptor);
    op->delete_->key = kv->key;
}

static void add_put(state_planner_t *p, const Store__KeyValue *kv) {
    Store__Op *op =
        add_op(p, is_below(kv, p->definitions) ? STATE_PUT_DEFINITIONS : STATE_PUT_OBJECTS);
    op->op_case = STORE__OP__OP_PUT;
    op->put = MSG_NEW(p->arena, Store__PutOp, store__put_op__descriptor);
    op->put->key = kv->key;
    op->put->value = kv->value;
}

// One of the two may be NULL.
static void plan_key(state_planner_t *p, const Store__KeyValue *is, const Store__KeyValue *wanted) {
    if (!is_of_state(p, is ? is : wanted)) return;
    if (wanted && wanted->lease) wanted = NULL;
    if (is && wanted && bytes_eq(bytes_of(is->value), bytes_of(wanted->value))) return;
    if (is && (!wanted || !bytes_eq(uid_of(is), uid_of(wanted)))) add_delete(p, is);
    if (wanted) add_put(p, wanted);
}

state_plan_t state_plan(arena_t *arena, state_keys_t present, state_keys_t saved) {
    state_planner_t p = {.arena = arena,
                         .definitions = keys_object(arena, &customresourcedefinition_kind, "", ""),
                         .node_leases = keys_object(arena, &lease_kind, "kube-node-lease", ""),
                         .authentication = keys_object(arena, &configmap_kind, "kube-system",
                                                       "extension-apiserver-authentication")};
    for (size_t step = 0; step < STATE_STEPS; step++)
        p.plan.steps[step].at = ARENA_ARRAY(arena, Store__Op *, present.len + saved.len + 1);
    for (size_t i = 0, k = 0; i < present.len || k < saved.len;) {
        int order = i == present.len ? 1
                    : k == saved.len
                        ? -1
                        : bytes_cmp(bytes_of(present.at[i]->key), bytes_of(saved.at[k]->key));
        const Store__KeyValue *is = order <= 0 ? present.at[i++] : NULL;
        plan_key(&p, is, order >= 0 ? saved.at[k++] : NULL);
    }
    return p.plan;
}
