// machines - what the API server, the controllers and the machines themselves share about Machine
// objects: roles, finalizers, and which key the cluster accepts. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/machines.pb-c.h"

#define MACHINE_ROLE_MASTER      "master"
#define MACHINE_ROLE_WITNESS     "witness"
#define MACHINE_ROLE_WORKER      "worker"
#define MACHINE_ROLE_CLIENT      "client"

// A deleted Machine keeps its finalizers until the cluster has let go of it, in this order: the
// store has removed the member, the Node object is deleted.
#define MACHINE_FINALIZER_MEMBER "cluster.troupe.io/store-member"
#define MACHINE_FINALIZER_NODE   "cluster.troupe.io/node"

// Condition: "True" for a member of the store with a vote.
#define MACHINE_CONDITION_MEMBER "StoreMember"

// Annotation of a Node: the id of the key that signs tokens. When it changes, the kubelet renews
// the tokens of its pods.
#define ROTATION_TOKEN_KEY       "cluster.troupe.io/token-key"

enum { MACHINE_KEY_LEN = 40 }; // Z85 of 32 bytes

bool machine_role_stores(const char *role);           // master or witness: a member of the store
bool machine_role_is_node(const char *role);          // master or worker: it runs a kubelet
const char *machine_role(const Machines__Machine *m); // never NULL
bool machine_has_finalizer(const Machines__Machine *m, const char *finalizer);
// A deleted machine's key is accepted as long as the machine is a member of the store.
bool machine_is_accepted(const Machines__Machine *m);
// 40 characters of Z85 (RFC 32/Z85) that stand for 32 bytes.
bool machine_key_is_valid(const char *key);
// An IP address or a DNS name, without a port, to which other machines can connect.
bool machine_address_is_valid(const char *address);
