// machines - brings the members of the store in line with the Machine objects, and removes what a
// deleted machine leaves (machines_plan.h). A key is a machine's name.
#include "actors/controllers/nodes/machines_plan.h"
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/troupe/run_once.h"
#include "runtime/api/message/conditions.h"

enum {
    // Between two changes of one member, and if the store has refused one more than once.
    CHANGE_REST_MS = 500,
    REFUSED_REST_MS = 5 * 1000,
};

enum { MACHINES, NODES };
static const follow_t follows[] = {
    [MACHINES] = {"cluster.troupe.io", "v1", "Machine"},
    [NODES] = {"", "v1", "Node"},
    {0},
};

typedef Machines__Machine machine_object_t;
typedef struct {
    blob_t *members;      // the store's last answer, for the next sync alone; NULL: ask
    machines_step_t step; // that the store was asked for
    char *refusal;        // why it refused that again; NULL: it did not
    int refusals;         // in a row
    int64_t removing_since_ms;
} machine_memory_t;

static void forget(void *memory) {
    machine_memory_t *m = memory;
    blob_unref(&m->members);
    free(m->refusal);
}

static void start(controller_t *c) { controller_touch_each(c, MACHINES); }

// ---- the store's members ------------------------------------------------------------------------
static void ask(controller_t *c, machine_memory_t *memory, const machine_object_t *m,
                machines_step_t step) {
    const char *name = m->metadata->name;
    Store__MemberList list = {PROTOBUF_C_MESSAGE_INIT(&store__member_list__descriptor)};
    Store__MemberAdd add = {PROTOBUF_C_MESSAGE_INIT(&store__member_add__descriptor)};
    Store__MemberPromote promote = {PROTOBUF_C_MESSAGE_INIT(&store__member_promote__descriptor)};
    Store__MemberRemove remove = {PROTOBUF_C_MESSAGE_INIT(&store__member_remove__descriptor)};
    list.candidate = add.member = promote.member = remove.member = name;
    add.witness = streq(machine_role(m), MACHINE_ROLE_WITNESS);
    memory->step = step;
    controller_ask_members(c, name,
                           step == MACHINES_ADD       ? &add.base
                           : step == MACHINES_PROMOTE ? &promote.base
                           : step == MACHINES_REMOVE  ? &remove.base
                                                      : &list.base);
}

static void tell_refusal(controller_t *c, machine_memory_t *memory, const machine_object_t *m,
                         const char *why) {
    static const char *const verbs[] = {[MACHINES_ADD] = "add",
                                        [MACHINES_PROMOTE] = "promote",
                                        [MACHINES_REMOVE] = "remove"};
    const char *text =
        arena_printf(controller_arena(c), "The store does not %s this member yet: %s",
                     verbs[memory->step], why);
    // The first refusal may only mean that another change is in progress.
    if (++memory->refusals < 2 || (memory->refusal && streq(memory->refusal, text))) return;
    free(memory->refusal);
    memory->refusal = str_dup(text);
    controller_event(c, controller_kind(c, MACHINES), &m->base, "Warning", "MemberRefused", "%s",
                     text);
}

static void tell_success(controller_t *c, machine_memory_t *memory, const machine_object_t *m) {
    static const struct {
        const char *reason, *text;
    } events[] = {
        [MACHINES_ADD] = {"MemberAdded", "The machine is a member of the store"},
        [MACHINES_PROMOTE] = {"MemberPromoted", "The machine has all data of the store and votes"},
        [MACHINES_REMOVE] = {"MemberRemoved", "The machine is no longer a member of the store"},
    };
    free(memory->refusal);
    memory->refusal = NULL;
    memory->refusals = 0;
    controller_event(c, controller_kind(c, MACHINES), &m->base, "Normal",
                     events[memory->step].reason, "%s", events[memory->step].text);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    const record_t *r = informer_get_key(controller_cache(c, MACHINES), w->key);
    if (w->verb == WRITE_DELETE) controller_touch(c, w->key); // its Node: the next step follows
    if (w->verb != WRITE_MEMBERS || !r) return;
    machine_memory_t *memory = controller_memory(c, w->key);
    bool is_change = memory->step != MACHINES_WAIT;
    // Without an answer the store may have done it: the next list says so.
    bool is_lost = failure && (failure->err == ERR_TIMEOUT || failure->err == ERR_GAP);
    if (failure && is_change && !is_lost)
        tell_refusal(c, memory, RECORD_AS(machine_object_t, r), failure->why);
    if (!obj) return;
    if (is_change) tell_success(c, memory, RECORD_AS(machine_object_t, r));
    blob_unref(&memory->members);
    memory->members = msg_blob(obj);
    controller_touch(c, w->key);
}

// True: the condition is written. It is the only one.
static bool write_condition(controller_t *c, const machine_object_t *m,
                            const machines_plan_t *plan) {
    arena_t *arena = controller_arena(c);
    const Meta__Condition *was = CONDITION_OF(m->status, MACHINE_CONDITION_MEMBER);
    const char *status = plan->is_member ? "True" : "False";
    bool is_same_status = was && streq(or_empty(was->status), status);
    if (!plan->reason || (is_same_status && streq(or_empty(was->reason), plan->reason) &&
                          streq(or_empty(was->message), plan->message)))
        return false;
    Meta__Condition *now = MSG_NEW(arena, Meta__Condition, meta__condition__descriptor);
    now->type = MACHINE_CONDITION_MEMBER;
    now->status = status;
    now->reason = plan->reason;
    now->message = plan->message;
    now->lasttransitiontime =
        is_same_status ? was->lasttransitiontime
                       : time_new(arena, actor_wall_ms(controller_actor(c)) / 1000 * 1000);
    Machines__MachineStatus *written =
        MSG_NEW(arena, Machines__MachineStatus, machines__machine_status__descriptor);
    written->conditions = arena_dup(arena, &now, sizeof(void *));
    written->n_conditions = 1;
    controller_write_status(c, MACHINES, &m->base, &written->base);
    return true;
}

static void release(controller_t *c, const machine_object_t *m, const char *finalizer) {
    arena_t *arena = controller_arena(c);
    machine_object_t *changed = arena_dup(arena, m, sizeof *m);
    Meta__ObjectMeta *meta = changed->metadata = arena_dup(arena, m->metadata, sizeof *meta);
    meta->finalizers = ARENA_ARRAY(arena, const char *, m->metadata->n_finalizers);
    meta->n_finalizers = 0;
    for (size_t i = 0; i < m->metadata->n_finalizers; i++)
        if (!streq(m->metadata->finalizers[i], finalizer))
            meta->finalizers[meta->n_finalizers++] = m->metadata->finalizers[i];
    controller_update(c, controller_kind(c, MACHINES), NULL, &changed->base);
}

// Older versions created Machines without this label.
static void add_backup_label(controller_t *c, const machine_object_t *m) {
    if (object_label(&m->base, RUN_ONCE_LABEL) || m->metadata->deletiontimestamp) return;
    ProtobufCMessage *changed = msg_dup(controller_arena(c), &m->base);
    run_once_exclude_from_backup(controller_arena(c), changed);
    controller_update(c, controller_kind(c, MACHINES), NULL, changed);
}

// ---- one machine --------------------------------------------------------------------------------
static void act(controller_t *c, machine_memory_t *memory, const machine_object_t *m,
                const machines_plan_t *plan) {
    switch (plan->step) {
    case MACHINES_WAIT: add_backup_label(c, m); break;
    case MACHINES_ADD:
    case MACHINES_PROMOTE:
    case MACHINES_REMOVE:
        ask(c, memory, m, plan->step);
        controller_rest(c, memory->refusal ? REFUSED_REST_MS : CHANGE_REST_MS);
        break;
    case MACHINES_DELETE_NODE:
        controller_delete(c, controller_kind(c, NODES), NULL, m->metadata->name, NULL);
        break;
    case MACHINES_RELEASE: release(c, m, plan->finalizer); break;
    }
}

static int64_t removing_ms(controller_t *c, machine_memory_t *memory) {
    int64_t now_ms = actor_now_ms(controller_actor(c));
    if (!memory->removing_since_ms) memory->removing_since_ms = now_ms;
    return now_ms - memory->removing_since_ms;
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, MACHINES), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    const machine_object_t *m = RECORD_AS(machine_object_t, r);
    machine_memory_t *memory = controller_memory(c, key);
    bool needs_members = machines_plan_needs_members(m);
    if (needs_members && !memory->members) {
        ask(c, memory, m, MACHINES_WAIT);
        return;
    }
    machines_view_t view = {.machine = m,
                            .refusal = memory->refusal,
                            .has_node = informer_get_key(controller_cache(c, NODES), key) != NULL};
    if (needs_members)
        view.members = msg_unpack_own(controller_arena(c), &store__member_reply__descriptor,
                                      blob_bytes(memory->members));
    else if (m->metadata->deletiontimestamp)
        view.removing_ms = removing_ms(c, memory);
    machines_plan_t plan = machines_plan(&view);
    blob_unref(&memory->members);
    if (plan.again_ms) controller_touch_after(c, key, plan.again_ms);
    // The condition first: another write of the object would make this one fail.
    if (plan.step == MACHINES_RELEASE || !write_condition(c, m, &plan)) act(c, memory, m, &plan);
}

const controller_def_t machines_controller = {
    .name = "machine-controller",
    .memory_size = sizeof(machine_memory_t),
    .forget = forget,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
