// key_queries - is the part of the actor `machines` in the rotation of a machine's key.
//
//     troupe rotate machine ──MachineQuery──► machines/MASTER ──► machines/ANY
//
// The command reaches only its own master, which passes each query on. The secret key is made on
// its machine and never leaves it. The keys are in the folder `keys` beside the folder of machines.
#pragma once
#include "runtime/actor/kit.h"
#include "troupe/keys.pb-c.h"

typedef struct {
    const char *folder; // of machines
    uint64_t tag;       // of the queries that are passed on
    caller_t *caller;   // waits for the answer of another machine; NULL: none does
} key_queries_t;

void key_queries_on_query(actor_t *me, key_queries_t *self, const message_t *msg,
                          const Keys__MachineQuery *query);
// `outcome` is a Keys__MachineKeys or an Actor__Failure.
void key_queries_on_outcome(actor_t *me, key_queries_t *self, const ProtobufCMessage *outcome);
// Makes the next key this machine's own (key_files_switch).
err_t key_queries_switch(actor_t *me, const key_queries_t *self, const char *public_key,
                         why_t *why) MUST_USE;
