// apiserver_actor - the front door: Kubernetes' verbs on Kubernetes' objects, as messages.
//
//   clients ── Get List Watch Create Update Patch Delete … ──►  apiserver ── Txn, Range ──►  store
//           ◄── Reply, ListReply, WatchEvents, Failure ───────      ▲                          │
//                                                                   └──── one watch of it all ─┘
//
// Reads are answered from the watch cache, after the store has said how new the answer must be;
// writes are one transaction each. Killed at any moment it loses nothing: it reads the store again
// and goes on. Any number of API servers may serve one store.
// Also: elections of leader-elected roles, liveness of nodes, logs and exec of pods passed on to
// the node's kubelet.
#pragma once
#include "actors/apiserver/server/args.h"
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"

extern const actor_def_t apiserver_actor; // role "apiserver"; args: apiserver_args_t
extern const apiserver_args_t apiserver_args_default;
extern const config_field_t apiserver_config[]; // kind: ApiServer
