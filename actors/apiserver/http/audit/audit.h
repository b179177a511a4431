// audit - writes requests and their answers to the audit log, as the policy wants it: one event of
// audit.k8s.io/v1 a line.
//
//     audit_new ──► audit_classify ──► RequestReceived ──► ResponseStarted ──► ResponseComplete
//
// At level Metadata an event has nothing of an object but its name. Lines are written by a thread
// of their own; when the disk is too slow, they are dropped and counted.
#pragma once
#include "actors/apiserver/http/audit/audit_policy.h"
#include "actors/apiserver/http/rest/answer.h"
#include "runtime/actor/kit.h"
#include "runtime/io/line_log.h"
#include "runtime/net/http.h"

enum { AUDIT_OBJECT_MAX_BYTES = 1 << 20 }; // a larger text is left out

typedef struct {
    arena_t arena;
    const audit_policy_t *policy; // NULL: nothing is written
    line_log_t *log;
} auditor_t;

// Holds the facts about one request. Texts are *borrowed*, or in the arena; NULL: not known.
typedef struct {
    const auditor_t *by;
    arena_t *arena;
    const char *id;
    int64_t received_us;
    const char *uri, *verb, *source_ip, *user_agent;
    const char *path;              // set for a request without a resource
    Api__Resource *resource;       // NULL: it has none
    const Api__Identity *user;     // that has sent it
    const Api__Identity *acted_as; // the impersonated user
    const char *decision, *reason; // "allow" or "forbid"
    warnings_t annotations;        // from admission, each as KEY=VALUE
    bool is_classified;
    audit_level_t level;
    unsigned omitted;      // see audit_policy_level; also the stages that are written already
    text_t request, reply; // JSON, of level Request and RequestResponse
    bool is_request_cut, is_reply_cut;
    const Meta__Status *status;
} audit_t;

err_t auditor_read_policy(auditor_t *a, const char *policy, why_t *why) MUST_USE; // "": none
// Does nothing without a policy, or if the log is open.
err_t auditor_open_log(auditor_t *a, const line_log_options_t *log, why_t *why) MUST_USE;
void auditor_close(auditor_t *a);

// Returns an audit in the arena, with a new id. Call audit_done at its end.
audit_t *audit_new(actor_t *me, const auditor_t *a, arena_t *arena, int64_t received_us);
void audit_done(audit_t *audit);
const char *audit_uri(arena_t *arena, const http_exchange_t *http);
void audit_classify(audit_t *audit); // sets the level, by user, verb and resource
// Writes an event, unless the policy omits it, or it was written before. `code` 0: not known.
void audit_write(actor_t *me, audit_t *audit, audit_stage_t stage, int code);

// These keep what the level needs. The first two also note the name of a created object.
void audit_set_body(audit_t *audit, const http_exchange_t *http, const translated_t *request);
void audit_set_reply(arena_t *scratch, audit_t *audit, const scheme_t *scheme,
                     const Api__Object *object);
void audit_set_status(audit_t *audit, const Meta__Status *status);
bool audit_wants_reply(const audit_t *audit); // `audit` may be NULL
