// stages - a request's way from its message to its transaction. Each stage is a pure function.
//
//     decode ──► mutate ──► default ──► validate ──► admit ──► commit
//     d->obj     plugins    defaults    the kind's   plugins   the transaction
//                           again       rules
//
// stages.c lists them. Each decide_VERB.c has the parts of one verb.
#pragma once
#include "actors/apiserver/decision/decide.h"

void request_decide(arena_t *arena, const request_t *r, const present_t *present,
                    const world_t *world, decision_t *ret);
decision_t request_decide_within_budget(arena_t *arena, const request_t *r,
                                        const present_t *present, const world_t *world);
// Connections to pods and services (decide_connect.c): admission is asked whether they may be
// opened. DECISION_REPLY: yes.
request_t connect_request(const identity_t *who, const Api__PodExec *exec, uint64_t seed);
void connect_decide(arena_t *arena, const request_t *r, const Api__PodExec *exec,
                    const world_t *world, decision_t *ret);

// ---- decode: true, d->change, d->obj and d->old are set -----------------------------------------
bool decode_create(deciding_t *d);
// From an object of the asked version; a PUT or an apply may create one, too.
bool decode_new(deciding_t *d, ProtobufCMessage *asked);
// From one of the asked version that is to replace the present one. (`is_owned`: its managedFields
// are as they are to be.)
bool decode_over(deciding_t *d, ProtobufCMessage *wanted, bool is_owned);
bool decode_check_names(deciding_t *d, const Meta__ObjectMeta *meta);
// Returns the replicas of a Scale that webhooks and policies have admitted. d->old must be set.
bool decode_replicas(deciding_t *d, ProtobufCMessage *wanted, int32_t *ret_replicas);
bool decode_update(deciding_t *d);
bool decode_patch(deciding_t *d);
bool decode_delete(deciding_t *d);
bool decide_check_propagation(deciding_t *d, const char *propagation);
// Of `obj`, a copy of the present object that may be changed, too.
bool decode_deletion(deciding_t *d, ProtobufCMessage *obj, const Api__Delete *options);
bool decode_eviction(deciding_t *d);
bool decode_binding(deciding_t *d);
bool decode_apply(deciding_t *d); // server-side apply

// ---- default: what only the server says ---------------------------------------------------------
void prepare_create(deciding_t *d);
void prepare_update(deciding_t *d);
void prepare_status(deciding_t *d);
void prepare_finalize(deciding_t *d);
void fill_server_fields(deciding_t *d); // server_fields.c: the asking user, times of changes

// ---- commit: each fills d->out ------------------------------------------------------------------
void commit_create(deciding_t *d);
void commit_update(deciding_t *d);
void commit_delete(deciding_t *d);

// ---- steps of deletions and evictions (decide_delete.c) -----------------------------------------
void decide_set_deletion(deciding_t *d, ProtobufCMessage *obj, int64_t grace_s);
// A condition with status True. Changes copies: the present state may be shared with `pod`.
void decide_set_condition(deciding_t *d, Core__Pod *pod, const char *type, const char *reason,
                          const char *message);
