// restore_client - lets the pure code of a restore read and write through the API server.
//
// That code is straight, and is run again after each answer:
//
//     restore_get(…) ─► the answer is known ──► it is returned
//                   └─► it is not ──► `wanted` gets the request, and RESTORE_PENDING is returned
//
// The shell sends what is wanted, and keeps the answers in memory. A new leader has none, so each
// write must be one that can be repeated. A verb sets `perform`, and gets each answer at once.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/scheme.h"
#include "runtime/base/bytes.h"
#include "runtime/base/map.h"
#include "troupe/steps.pb-c.h"

#define RESTORE_PENDING ERR_FUTURE_REVISION // no answer has this error

enum { RESTORE_WANTED_MAX = 32, RESTORE_PATIENCE_MS = 3 * 60 * 1000 };

typedef struct {
    const char *key; // a request with the same key gets the same answer
    const ProtobufCMessage *message;
    const ProtobufCMessageDescriptor *reply_type;
    bool is_write;       // it is not sent while an earlier request has no answer
    int64_t patience_ms; // it is repeated for so long while its target is not reachable
    int64_t repeat_ms;   // a failure is forgotten after so long; 0: never
} restore_request_t;

typedef struct {
    int64_t known_ms; // 0: not yet
    err_t err;
    char *why;
    blob_t *reply;
} restore_answer_t;

typedef struct restore_client {
    arena_t *arena;
    const scheme_t *scheme; // one reference; it begins as the compiled one
    const char *moment;     // begins the keys of reads, so another one reads again; may be NULL
    err_t (*perform)(void *arg, const restore_request_t *request, void **ret_reply, why_t *why);
    void *arg;
    const map_t *answers; // key -> restore_answer_t
    int64_t now_ms;
    restore_request_t wanted[RESTORE_WANTED_MAX];
    size_t wanted_len; // unless it is 0, a result rests on answers that are missing
} restore_client_t;

typedef struct {
    ProtobufCMessage **at;
    size_t len;
} restore_list_t;

// All results are in the arena. The bytes in a reply are valid until the answers change.
err_t restore_ask(restore_client_t *c, restore_request_t request, void **ret_reply,
                  why_t *why) MUST_USE;
bool restore_has_answer(const restore_client_t *c, const char *key);
// Returns true if it helps to request more before the first answer is used.
bool restore_can_prefetch(const restore_client_t *c);

// Sets the scheme to the kinds that the API server has at this moment. Objects of custom kinds that
// were read before are no longer valid.
err_t restore_learn_kinds(restore_client_t *c, why_t *why) MUST_USE;
err_t restore_get(restore_client_t *c, const kind_t *kind, const char *ns, const char *name,
                  void **ret_object, why_t *why) MUST_USE;
err_t restore_list(restore_client_t *c, const kind_t *kind, const char *ns, restore_list_t *ret,
                   why_t *why) MUST_USE;
// A merge patch.
err_t restore_patch(restore_client_t *c, const kind_t *kind, const char *ns, const char *name,
                    const char *json, why_t *why) MUST_USE;
// Has a node do a step that belongs to no operation. The report has a `result`.
err_t restore_ask_node(restore_client_t *c, const Steps__Step *step, int64_t patience_ms,
                       const Steps__Report **ret, why_t *why) MUST_USE;
// Returns the node that has the volume. NULL: there is none, or it is not clear which.
const Core__Node *restore_node_of(const Core__PersistentVolume *volume, restore_list_t nodes);
