// cluster - leaders of roles, reachable nodes and the store's members. Private to the API server.
//
//     leaders.c  the shell of elections.c
//     lives.c    the shell of liveness.c
//     members.c  passes changes of the store's members on
#pragma once
#include "actors/apiserver/cluster/elections.h"
#include "actors/apiserver/cluster/liveness.h"
#include "actors/apiserver/server/server.h"

// What the modules of this folder share.
typedef struct {
    elections_t elections;
    liveness_t liveness;
    VEC(char *) peers; // the other API servers; see look_for_peers
} cluster_shared_t;

// ---- leaders.c ----------------------------------------------------------------------------------
cluster_shared_t *cluster_shared(actor_t *me);
void leaders_on_elect(actor_t *me, const message_t *msg, const void *body);
void leaders_on_renew(actor_t *me, const message_t *msg, const void *body);
void leaders_on_key(actor_t *me, bytes_t key, bytes_t value); // called by the feed
void look_for_peers(actor_t *me);                             // updates `peers`
void mind_absence(actor_t *me);                               // call before a timeout is decided

// ---- lives.c ------------------------------------------------------------------------------------
void lives_on_alive(actor_t *me, const message_t *msg, const void *body);
void lives_on_gossip(actor_t *me, const message_t *msg,
                     const void *body);                                   // from another API server
void lives_on_pause(actor_t *me, const message_t *msg, const void *body); // from a store member
void lives_note_faults(actor_t *me); // a process has injected faults now
void lives_open(actor_t *me, const message_t *msg, const void *body);
void lives_forget(actor_t *me, bytes_t node); // the Node object is gone
int64_t lives_timeout_ms(actor_t *me);        // the shortest that a listener has; 0: there is none
int64_t lives_lone_timeout_ms(actor_t *me);   // for LeaseRenewalReply

// ---- members.c ----------------------------------------------------------------------------------
void members_on_wish(actor_t *me, const message_t *msg, const void *body);
