// audit - writes requests and their answers to the audit log, as the policy wants it: one event of
// audit.k8s.io/v1 a line.
//
//     audit_begin ──► RequestReceived ──► ResponseStarted (streams) ──► ResponseComplete: audit_end
//
// At level Metadata an event has nothing of an object but its name. Lines are written by a thread
// of their own; when the disk is too slow, they are dropped and counted.
#pragma once
#include "actors/gateway/audit/audit_policy.h"
#include "actors/gateway/auth/users.h"
#include "actors/gateway/rest/answer.h"
#include "actors/gateway/rest/route.h"
#include "runtime/actor/kit.h"
#include "runtime/io/line_log.h"
#include "runtime/net/http.h"

typedef struct {
    arena_t arena;
    const audit_policy_t *policy; // NULL: nothing is written
    line_log_t *log;
} auditor_t;

// What is kept of one request.
typedef struct {
    const auditor_t *by; // NULL: it is not written
    audit_level_t level;
    unsigned omitted;
    const char *head;      // the part that all of its events share
    text_t request, reply; // JSON, of level Request and RequestResponse
    const Meta__Status *status;
} audit_t;

typedef struct {
    const http_exchange_t *http;
    const rest_route_t *route;
    const user_t *user;   // that the request is for
    const subject_t *who; // that has sent it
    const char *verb;
} audit_ask_t;

err_t auditor_open(auditor_t *a, const char *policy, const line_log_options_t *log,
                   why_t *why) MUST_USE;
void auditor_close(auditor_t *a);

void audit_begin(actor_t *me, const auditor_t *a, arena_t *arena, const audit_ask_t *ask,
                 audit_t *ret);
bool audit_wants(const audit_t *audit, audit_level_t level);
// The body of the request; `k`: the kind of its object.
void audit_body(arena_t *arena, audit_t *audit, const http_exchange_t *http, const kind_t *k);
void audit_event(actor_t *me, arena_t *arena, const audit_t *audit, audit_stage_t stage, int code);
void audit_done(audit_t *audit);
