#include "actors/machine/membership/machines_actor.h"
#include "actors/machine/membership/key_queries.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/membership/mark_file.h"
#include "actors/machine/membership/timeouts_file.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/format/json_writer.h"
#include "troupe/moved.pb-c.h"

enum {
    TAG_MACHINES = 1,
    TAG_TIMEOUTS,
    TAG_LOOK,
    TAG_REGISTER,
    TAG_PUBLISH,
    TAG_KEY_QUERY,
    PUBLISH_TIMEOUT_MS = 2 * 1000,
    PUBLISH_RETRY_MS = 250,
    LOOK_MS = 60 * 1000, // a file that was changed by hand is written again
    RETRY_MS = 5 * 1000, // after an error
};

typedef struct {
    const machines_args_t *args;
    informers_t informers;
    informer_t *machines, *timeouts;
    size_t registering; // creates without an answer
    bool is_publishing; // a patch without an answer
    bool must_look;
    bool has_looked;
    bool has_timeouts; // its informer was synced at the last message
    char *fault;       // the last one that was logged; NULL: all is well
    key_queries_t key_queries;
} machines_actor_t;

// ---- what the cluster says ----------------------------------------------------------------------
static known_machine_t known_of(const Machines__Machine *m) {
    const Machines__MachineSpec *spec = m->spec;
    return (known_machine_t){.name = or_empty(m->metadata->name),
                             .role = machine_role(m),
                             .address = or_empty(spec ? spec->address : NULL),
                             .public_key = or_empty(spec ? spec->publickey : NULL),
                             .second_key = or_empty(spec ? spec->secondpublickey : NULL),
                             .is_accepted = machine_is_accepted(m)};
}

static void add_objects(arena_t *arena, machines_actor_t *self, folder_view_t *view) {
    records_t all = informer_all(self->machines);
    known_machine_t *objects = ARENA_ARRAY(arena, known_machine_t, all.len + 1);
    for (size_t i = 0; i < all.len; i++)
        objects[i] = known_of(RECORD_AS(Machines__Machine, all.at[i]));
    view->objects = objects;
    view->objects_len = all.len;
}

// ---- steps --------------------------------------------------------------------------------------
// Asks the API server of this machine: only there may it create machines.
static void register_machine(actor_t *me, machines_actor_t *self, const known_machine_t *file) {
    arena_t *arena = actor_arena(me);
    Machines__Machine *m = MSG_NEW(arena, Machines__Machine, machines__machine__descriptor);
    object_meta(arena, &m->base)->name = file->name;
    m->spec = MSG_NEW(arena, Machines__MachineSpec, machines__machine_spec__descriptor);
    m->spec->role = file->role;
    m->spec->address = *file->address ? file->address : NULL;
    m->spec->publickey = file->public_key;
    bytes_t packed = msg_pack(arena, &m->base);
    Api__Resource resource = api_resource(&machine_kind, NULL, file->name, NULL);
    Api__Create create = {.base.descriptor = &api__create__descriptor,
                          .resource = &resource,
                          .object = {packed.len, (uint8_t *)packed.at},
                          .field_manager = ""};
    actor_ask(me, arena_printf(arena, API_SERVER "/%s", actor_name(me)), &create.base,
              API_TIMEOUT_MS, TAG_REGISTER);
    self->registering++;
}

// Writes one address at a time; announcements are repeated, and so is the look at the own file.
static void publish_address(actor_t *me, machines_actor_t *self, const char *name,
                            const char *address) {
    if (self->is_publishing) return;
    arena_t *arena = actor_arena(me);
    const char *json = json_printf(arena, "{'spec':{'address':'%s'}}", address);
    Api__Resource resource = api_resource(&machine_kind, NULL, name, NULL);
    Api__Patch patch = {.base.descriptor = &api__patch__descriptor,
                        .resource = &resource,
                        .type = API__PATCH__TYPE__MERGE,
                        .patch = {strlen(json), (uint8_t *)json},
                        .field_manager = ""};
    actor_ask(me, arena_printf(arena, API_SERVER "/%s", actor_name(me)), &patch.base,
              PUBLISH_TIMEOUT_MS, TAG_PUBLISH);
    self->is_publishing = true;
}

static err_t perform(actor_t *me, machines_actor_t *self, const folder_action_t *action,
                     why_t *why) {
    const known_machine_t *m = action->machine;
    const char *dir = self->args->folder;
    err_t err = ERR_OK;
    switch (action->step) {
    case FOLDER_WRITE: err = machine_files_write(dir, m, why); break;
    case FOLDER_SWITCH:
        err = key_queries_switch(me, &self->key_queries, m->public_key, why);
        if (!err) err = machine_files_write(dir, m, why);
        break;
    case FOLDER_REMOVE: err = machine_files_remove(dir, m->name, why); break;
    case FOLDER_REGISTER: register_machine(me, self, m); break;
    case FOLDER_PUBLISH: publish_address(me, self, m->name, m->address); return ERR_OK;
    case FOLDER_LEAVE:
        if (!self->has_looked)
            log_warn(actor_address(me),
                     "%s/%s.cert: the cluster has no such Machine, but this machine accepts its "
                     "key; delete the file if the machine does not belong to the cluster",
                     dir, m->name);
        return ERR_OK;
    }
    if (!err && action->step != FOLDER_REGISTER)
        log_info(actor_address(me), "%s/%s.cert %s", dir, m->name,
                 action->step == FOLDER_REMOVE ? "removed" : "written");
    return err;
}

// An error is logged once, until it is another one.
static void note_fault(actor_t *me, machines_actor_t *self, const char *why) {
    if (why) actor_timer(me, TAG_LOOK, RETRY_MS);
    if (why && !(self->fault && streq(self->fault, why))) log_warn(actor_address(me), "%s", why);
    free(self->fault);
    self->fault = why ? str_dup(why) : NULL;
}

static err_t store_mark(actor_t *me, bool is_due, why_t *why) {
    const machines_actor_t *self = actor_state(me);
    return mark_file_follow(link_cluster_eras(actor_cluster(me)), self->args->folder, is_due, why);
}

static void look(actor_t *me, machines_actor_t *self) {
    folder_view_t view = {.self = actor_name(me)};
    known_machine_t *files;
    why_t why;
    err_t err =
        machine_files_read(actor_arena(me), self->args->folder, &files, &view.files_len, &why);
    if (!err) {
        for (known_machine_t *file = files; file < files + view.files_len; file++)
            file->is_linked =
                streq(file->role, MACHINE_ROLE_MASTER) &&
                actor_is_known(me, arena_printf(actor_arena(me), API_SERVER "/%s", file->name));
        view.files = files;
        add_objects(actor_arena(me), self, &view);
        folder_plan_t plan = folder_plan(actor_arena(me), &view);
        for (size_t i = 0; i < plan.len; i++) {
            why_t one;
            err_t failed = perform(me, self, &plan.at[i], &one);
            if (!failed) continue;
            err = failed;
            why = one;
        }
        if (!err) err = store_mark(me, plan.len > 0, &why);
        self->has_looked = true;
    }
    if (!err) err = timeouts_file_follow(self->timeouts, self->args->folder, &why);
    note_fault(me, self, err ? why.text : NULL);
}

static void settle(actor_t *me) {
    machines_actor_t *self = actor_state(me);
    // Half a list looks like a list of few machines.
    bool is_whole = informer_is_synced(self->machines) && !informer_is_listing(self->machines);
    if (!self->must_look || !is_whole || self->registering) return;
    self->must_look = false;
    actor_timer(me, TAG_LOOK, LOOK_MS);
    look(me, self);
}

// ---- messages -----------------------------------------------------------------------------------
static void on_machine(void *arg, const record_t *was, const record_t *is) {
    ((machines_actor_t *)arg)->must_look = true;
}

static void on_message(actor_t *me, const message_t *msg, const void *body) {
    machines_actor_t *self = actor_state(me);
    (void)informers_handle(&self->informers, me, msg, body);
    self->must_look |= msg->tag == TAG_TIMEOUTS && !self->has_timeouts;
    self->has_timeouts = informer_is_synced(self->timeouts);
}

static bool must_publish(actor_t *me, const char *name, const char *address) {
    const machines_actor_t *self = actor_state(me);
    const record_t *own = informer_get(self->machines, NULL, actor_name(me));
    const record_t *other = informer_get(self->machines, NULL, name);
    return own && other &&
           streq(machine_role(RECORD_AS(Machines__Machine, own)), MACHINE_ROLE_MASTER) &&
           !streq(known_of(RECORD_AS(Machines__Machine, other)).address, address);
}

// Reads the file of a master or witness.
static bool read_member(actor_t *me, const char *name, known_machine_t *ret_file) {
    const machines_actor_t *self = actor_state(me);
    return !machine_files_read_one(actor_arena(me), self->args->folder, name, ret_file, NULL) &&
           machine_role_stores(ret_file->role);
}

static const char *sender_of(const message_t *msg) {
    const char *slash = strchr(msg->from, '/');
    return slash ? slash + 1 : "";
}

static bool is_linked(actor_t *me, const char *member) {
    return actor_is_known(me, arena_printf(actor_arena(me), "store/%s", member));
}

// False: it is no member, or no address.
static bool move_member(actor_t *me, const char *name, const char *address) {
    machines_actor_t *self = actor_state(me);
    known_machine_t file;
    why_t why;
    if (!machine_address_is_valid(address) || !read_member(me, name, &file)) return false;
    if (streq(file.address, address)) return true;
    if (machine_files_move(self->args->folder, &file, address, &why)) {
        note_fault(me, self, why.text);
        return true;
    }
    log_info(actor_address(me), "%s has moved from %s to %s", name, file.address, address);
    self->must_look = true;
    return true;
}

// Without these addresses, a member that has moved may reach no leader and so no Machine objects.
static void send_linked_members(actor_t *me, const char *to) {
    const machines_actor_t *self = actor_state(me);
    const char *receiver = arena_printf(actor_arena(me), "machines/%s", to);
    known_machine_t *files;
    size_t len;
    if (!actor_is_known(me, receiver) ||
        machine_files_read(actor_arena(me), self->args->folder, &files, &len, NULL))
        return;
    for (const known_machine_t *m = files; m < files + len; m++) {
        const Moved__LinkedMember linked = {.base.descriptor = &moved__linked_member__descriptor,
                                            .name = m->name,
                                            .address = m->address};
        if (is_linked(me, m->name) && !streq(m->name, to)) actor_tell(me, receiver, &linked.base);
    }
}

// A clone of a member's disk has its key and a new address. If it were linked, the store would have
// two members with one name, and could lose what the clone has acknowledged.
static bool refuse_copy(actor_t *me, const message_t *msg, const Moved__NewAddress *news) {
    const char *name = sender_of(msg);
    uint64_t linked = actor_incarnation_at(me, arena_printf(actor_arena(me), "system/%s", name));
    known_machine_t file;
    if (!news->incarnation || !linked || linked == news->incarnation) return false;
    const Moved__StillLinked answer = {.base.descriptor = &moved__still_linked__descriptor,
                                       .address = read_member(me, name, &file) ? file.address : ""};
    actor_tell(me, msg->from, &answer.base);
    return true;
}

// The file comes first: the link to the sender may be needed for a majority.
static void on_new_address(actor_t *me, const message_t *msg, const void *body) {
    const char *name = sender_of(msg);
    const char *address = or_empty(((const Moved__NewAddress *)body)->address);
    if (refuse_copy(me, msg, body) || !move_member(me, name, address)) return;
    if (must_publish(me, name, address)) publish_address(me, actor_state(me), name, address);
    send_linked_members(me, name);
}

// Accepted only from a member, only while this machine's own address is not confirmed, and only
// about a member to which it has no link.
static void on_linked_member(actor_t *me, const message_t *msg, const void *body) {
    const Moved__LinkedMember *linked = body;
    const char *name = or_empty(linked->name);
    known_machine_t sender, own;
    if (read_member(me, sender_of(msg), &sender) && read_member(me, actor_name(me), &own) &&
        *own.moved_from && !is_linked(me, name) && !streq(name, own.name))
        (void)move_member(me, name, or_empty(linked->address));
}

static void on_written(actor_t *me, const message_t *msg, const void *body) {
    machines_actor_t *self = actor_state(me);
    if (msg->tag == TAG_PUBLISH)
        self->is_publishing = false;
    else
        self->registering--;
    self->must_look = true;
    void *machine;
    if (api_reply_object(actor_arena(me), body, &machine_kind, &machine)) return;
    informer_learn(self->machines, machine);
    log_info(actor_address(me), "%s Machine %s",
             msg->tag == TAG_PUBLISH ? "changed the address of" : "created",
             object_meta_read(machine)->name);
}

static void on_key_query(actor_t *me, const message_t *msg, const void *body) {
    key_queries_on_query(me, &((machines_actor_t *)actor_state(me))->key_queries, msg, body);
}

static void on_keys(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == TAG_KEY_QUERY)
        key_queries_on_outcome(me, &((machines_actor_t *)actor_state(me))->key_queries, body);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    machines_actor_t *self = actor_state(me);
    if (informers_handle(&self->informers, me, msg, body)) return;
    on_keys(me, msg, body);
    if (msg->tag == TAG_PUBLISH) {
        self->is_publishing = false;
        actor_timer(me, TAG_LOOK, PUBLISH_RETRY_MS);
    }
    if (msg->tag != TAG_REGISTER) return;
    self->registering--;
    api_failure_t failure = api_failure(actor_arena(me), body);
    // Another master was faster: the watch brings the object.
    if (failure.err != ERR_EXISTS)
        note_fault(me, self,
                   arena_printf(actor_arena(me), "a machine of %s is not registered: %s",
                                self->args->folder, failure.why));
}

static void on_timer(actor_t *me, uint64_t tag) {
    machines_actor_t *self = actor_state(me);
    if (!informers_timer(&self->informers, me, tag)) self->must_look = true;
}

// ---- life ---------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    machines_actor_t *self = actor_state(me);
    self->args = args ? args : &machines_args_default;
    self->must_look = true;
    self->key_queries = (key_queries_t){.folder = self->args->folder, .tag = TAG_KEY_QUERY};
    // With the key or the address of a backup, this machine would lose its link to the master
    // before `troupe restore` has corrected the Machine.
    self->machines = informers_add(&self->informers, &(informer_spec_t){.kind = &machine_kind,
                                                                        .tag = TAG_MACHINES,
                                                                        .shared = true,
                                                                        .keeps_newer = true});
    informer_subscribe(self->machines, on_machine, self);
    self->timeouts = timeouts_file_watch(&self->informers, TAG_TIMEOUTS);
    informer_subscribe(self->timeouts, on_machine, self);
    informers_start(&self->informers, me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    machines_actor_t *self = actor_state(me);
    (void)!store_mark(me, true, NULL); // an older mark only notices less
    informers_done(&self->informers);
    caller_drop(&self->key_queries.caller);
    free(self->fault);
}

const machines_args_t machines_args_default = {.folder = "/etc/troupe/machines"};
const config_field_t machines_config[] = {
    {"folder", CONFIG_STRING, offsetof(machines_args_t, folder), 0, 0,
     "folder with a certificate for each machine of the cluster"},
    {NULL},
};

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_message},
    {&api__reply__descriptor, on_written, "apiserver"},
    {&moved__new_address__descriptor, on_new_address, "moved"},
    {&moved__linked_member__descriptor, on_linked_member, "machines"},
    {&keys__machine_query__descriptor, on_key_query, "cli machines"},
    {&keys__machine_keys__descriptor, on_keys, "machines"},
    {&actor__stream_end__descriptor, on_message},
    {&actor__failure__descriptor, on_failure},
    {NULL},
};

const actor_def_t machines_actor = {
    .role = "machines",
    .state_size = sizeof(machines_actor_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .stop = stop,
    .may_block = true,
};
