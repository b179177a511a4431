// call_queue - decides which of the waiting calls to the container runtime begins next. Pure.
//
// A class of calls has a few places, and a pod can make its own call hang. So the namespace with
// the fewest calls in progress goes first, and one that has none gets a spare place.
#pragma once
#include "runtime/base/vec.h"
#include "runtime/net/shares.h"

enum { CALL_QUEUE_MAX = 2048 }; // waiting calls of one namespace

typedef struct {
    void *call;
    const char *namespace_name; // borrowed from the call; "": a call of the node itself
} waiting_call_t;

// Set `places`, and zero the rest.
typedef struct {
    size_t places;
    size_t used_places; // a call that takes long gives its place up
    VEC(waiting_call_t) waiting;
    shares_t waiting_by_namespace, begun_by_namespace; // only counted
} call_queue_t;

// Returns false if the namespace has too many waiting calls.
bool call_queue_add(call_queue_t *queue, void *call, const char *namespace_name) MUST_USE;
// Returns the call that may begin, or NULL. `all` counts the calls in progress of every class.
const waiting_call_t *call_queue_next(const call_queue_t *queue, const shares_t *all);
// Removes `next` from the queue, and gives it a place.
void call_queue_begin(call_queue_t *queue, const waiting_call_t *next, shares_t *all);
// Ends a call. Its place is given up apart, by `used_places`.
void call_queue_end(call_queue_t *queue, const char *namespace_name, shares_t *all);
void call_queue_done(call_queue_t *queue);

// Returns the rank for the shares of a node: kube-system and the node itself have a reserve.
shares_rank_t call_queue_rank(const char *namespace_name);
