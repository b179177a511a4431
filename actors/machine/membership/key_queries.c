#include "actors/machine/membership/key_queries.h"
#include "actors/machine/membership/key_files.h"
#include "actors/machine/membership/machine_files.h"

enum { QUERY_TIMEOUT_MS = 2000 };

static const char *keys_dir(actor_t *me, const key_queries_t *self) {
    return arena_printf(actor_arena(me), "%s/../keys", self->folder);
}

static bool is_from_master(actor_t *me, const key_queries_t *self, const message_t *msg) {
    known_machine_t sender;
    return has_prefix(msg->from, "machines/") &&
           !machine_files_read_one(actor_arena(me), self->folder, msg->from + strlen("machines/"),
                                   &sender, NULL) &&
           streq(sender.role, "master");
}

static void answer(actor_t *me, const key_queries_t *self, const message_t *msg,
                   const Keys__MachineQuery *query) {
    const char *dir = keys_dir(me, self);
    const char *next_dir = arena_printf(actor_arena(me), "%s/" KEY_FILES_NEXT, dir);
    char own[MACHINE_KEY_SIZE], next[MACHINE_KEY_SIZE];
    Keys__MachineKeys keys = KEYS__MACHINE_KEYS__INIT;
    known_machine_t file;
    why_t why;
    key_files_public(dir, actor_name(me), own);
    key_files_public(next_dir, actor_name(me), next);
    err_t err = *own ? ERR_OK : why_set(&why, ERR_NOT_FOUND, "%s lacks its key", dir);
    if (!err && query->prepares && !*next)
        err = key_files_create(next_dir, actor_name(me), true, &why);
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    key_files_public(next_dir, actor_name(me), next);
    keys.own_key = own;
    keys.next_key = next;
    if (!machine_files_read_one(actor_arena(me), self->folder, query->about, &file, NULL)) {
        keys.public_key = file.public_key;
        keys.second_key = file.second_key;
    }
    actor_reply(me, msg, &keys.base);
}

void key_queries_on_query(actor_t *me, key_queries_t *self, const message_t *msg,
                          const Keys__MachineQuery *query) {
    bool is_command = !has_prefix(msg->from, "machines");
    if (!is_command && !is_from_master(me, self, msg)) {
        actor_fail(me, msg, ERR_FORBIDDEN, "only a master may ask for the keys of machines");
    } else if (!is_command || streq(query->to, actor_name(me))) {
        answer(me, self, msg, query);
    } else if (self->caller) {
        actor_fail(me, msg, ERR_OVERLOADED, "another query is under way");
    } else {
        self->caller = actor_keep_caller(me, msg);
        actor_ask(me, arena_printf(actor_arena(me), "machines/%s", query->to), &query->base,
                  QUERY_TIMEOUT_MS, self->tag);
    }
}

void key_queries_on_outcome(actor_t *me, key_queries_t *self, const ProtobufCMessage *outcome) {
    const Actor__Failure *failure = (const Actor__Failure *)outcome;
    if (!self->caller) return;
    if (outcome->descriptor == &actor__failure__descriptor)
        caller_fail(me, &self->caller, (err_t)failure->err, or_empty(failure->why));
    else
        caller_reply(me, &self->caller, outcome);
}

err_t key_queries_switch(actor_t *me, const key_queries_t *self, const char *public_key,
                         why_t *why) {
    return key_files_switch(keys_dir(me, self), actor_name(me), public_key, why);
}
