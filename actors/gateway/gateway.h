// gateway - the state of the gateway's shell, and what its files do for each other.
//
//     gateway_actor.c   requests, configuration, sockets
//     replies.c         answers of the API server that are one message
//     lists.c           lists, whose pages are put together
//     streams.c         watches, logs, commands, forwarded ports
#pragma once
#include "actors/gateway/audit/audit.h"
#include "actors/gateway/auth/users.h"
#include "actors/gateway/fairness_queues.h"
#include "actors/gateway/gateway_actor.h"
#include "actors/gateway/proxy/proxy.h"
#include "actors/gateway/rest/answer.h"
#include "actors/gateway/rest/list_budget.h"
#include "actors/gateway/rest/translate.h"
#include "actors/gateway/streams/forward.h"
#include "actors/gateway/streams/remote.h"
#include "runtime/base/vec.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/client/kinds_reply.h"
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/pki.h"

enum {
    STREAM_WINDOW = 64,
    STREAMS_QUEUED_MAX_BYTES = 128 << 20, // that wait for all clients of watches and logs
    PRESENCE_FIRST_MS = 100,
    ANSWER_TIMEOUT_MS = 30 * 1000,
};
// Timers; an exchange's own has its id.
#define TAG_HTTP         (1ull << 56)
#define TAG_REAP         (2ull << 56)
#define TAG_LISTEN       (3ull << 56)
#define TAG_START        (4ull << 56)  // | id of a watch: its headers are due
#define TAG_MARK         (5ull << 56)  // | id of a watch: its last bookmark is due
#define TAG_PRESENCE     (6ull << 56)  // and of what is asked for it
#define TAG_KINDS        (7ull << 56)  // | id of an exchange that waits for the custom kinds
#define TAG_API_SERVICES (8ull << 56)  // of their informer
#define TAG_EXTENSIONS   (9ull << 56)  // | id of an extension; without: requests have waited enough
#define TAG_SERVICE      (10ull << 56) // the informer of Service default/kubernetes
#define TAG_ID           ((1ull << 56) - 1)

typedef struct join join_t;
typedef struct extension extension_t; // another API server, as an APIService names it

typedef struct {
    bool is_whole; // the client has named no limit
    bool is_gzip;  // its body is, already
    list_items_t items, audited;
    err_t err; // an item cannot be read
    list_claim_t claim;
    int64_t began_ms;
    bool is_sending;     // it is answered, and the answer counts in the budget
    size_t unsent_bytes; // at the last check
    int slow_checks;     // consecutive checks at which its client had read too little
} gateway_list_t;

typedef struct {
    uint64_t id, ask; // ask 0: nothing is under way
    http_exchange_t *http;
    const scheme_t *scheme; // one reference
    const user_t *user;     // that the request is for
    bool lacks_kinds;       // no API server has told them
    bool awaits_rights;     // the API server is asked before the body is parsed
    bool is_allowed;        // the body may be parsed
    bool has_waited;        // for other API servers
    translated_t request;
    rest_route_t route;
    const Meta__Status *refusal; // told only to a user who may ask for it; NULL: a document
    answer_form_t form;
    bool is_upgrade;            // to another protocol, when the API server has agreed
    bool is_stream, is_started; // is_started: the headers of a stream are sent
    bool is_held;               // the client reads slowly: the API server sends no more
    int64_t queued_since_ms;    // when its queue was last empty
    bool has_events, is_past_initial;
    int64_t revision; // of a watch: everything up to here was sent
    gateway_list_t list;
    // Of an upgraded connection; NULL: it is none.
    remote_t *remote;
    forward_t *forward;
    int fd;
    audit_t audit;
    int level; // of fairness_queues.h
    const char *flow;
    bool has_seat, waits;
    bool is_counted;     // among the watches of its user
    http_proxy_t *proxy; // NULL: the answer comes from no program in a pod
    join_t *join;        // of a machine that joins the cluster; NULL: it is another request
    record_t *service;   // the APIService of the server that answers; NULL: this cluster's
    arena_t arena;
} open_t;

typedef struct {
    gateway_args_t args;
    pki_ca_t *ca;
    int64_t issued_ms;                         // its certificates
    char service_ip[sizeof "255.255.255.255"]; // address of Service default/kubernetes
    bool has_new_service_ip;                   // the certificate lacks it
    bool is_present;                           // its Lease was written since the start
    int64_t presence_delay_ms;                 // until then: the back-off
    jwt_key_t *token_key;
    users_t users;
    auditor_t auditor;
    const scheme_t *scheme; // the kinds as an API server has told them; one reference
    kinds_reply_t kinds_reply;
    informers_t informers;
    informer_t *api_services;
    bool has_new_services; // they have changed
    VEC(extension_t *) extensions;
    VEC(uint64_t) await_extensions; // ids of requests
    pki_pair_t front_proxy;         // by which other API servers know the gateway
    fairness_t flows;
    list_budget_t lists;
    map_t watches;      // user -> size_t *, owned: how many it has open
    map_t accounts;     // token -> name, owned
    VEC(uint64_t) next; // requests that waited, and run now
    http_server_t *http;
    encode_cache_t written;
    imap_t open;     // id -> open_t *; of a forwarded port, too
    imap_t upgraded; // descriptor -> open_t *
    uint64_t last_id;
    size_t queued_bytes; // watches and logs: queued at the last count, plus all written since
    bool is_running;     // http_run is on the stack
} gateway_state_t;

// ---- who may do what (authorize.c) --------------------------------------------------------------
// The user that the request is for. NULL: it is answered.
const user_t *gateway_identify(const gateway_state_t *g, open_t *o);
const char *gateway_verb_of_path(arena_t *arena, const char *method); // "get"
// Asks the API server whether the user may do what the gateway answers by itself: read a document,
// or be told why a request is refused. True: it may, without a question.
bool gateway_authorize(actor_t *me, open_t *o, const user_t *user, const char *verb);
// Asks the same before the body of a request for objects is parsed. True: the request goes on now.
bool gateway_authorize_body(actor_t *me, open_t *o, const char *verb);

// ---- custom kinds (kinds.c) ---------------------------------------------------------------------
// Does the request need to know all custom kinds as they are now?
bool gateway_needs_kinds(const open_t *o);
void gateway_ask_kinds(actor_t *me, open_t *o);                             // gateway_go_on follows
void gateway_on_kinds(actor_t *me, const message_t *msg, const void *body); // NULL: no answer
void gateway_go_on(actor_t *me, open_t *o);

// ---- turns (fairness_stage.c) -------------------------------------------------------------------
subject_t gateway_subject(gateway_state_t *g, arena_t *arena,
                          const user_t *user); // that has sent it
void gateway_forget_accounts(gateway_state_t *g);
// False: the request waits for its turn, or is refused.
bool gateway_take_seat(actor_t *me, open_t *o, const subject_t *who);
void gateway_leave_seat(gateway_state_t *g, open_t *o);
open_t *gateway_next(gateway_state_t *g); // NULL: none that waited can run now
void gateway_refuse_late(actor_t *me);    // those that have waited too long
// Answers 429 with Retry-After, and counts the refusal for this level.
void gateway_send_too_many(actor_t *me, open_t *o, const char *level, const char *text);
// A watch or a log begins. False: its user has too many, and it is refused.
bool gateway_count_watch(actor_t *me, open_t *o);
void gateway_uncount_watch(gateway_state_t *g, open_t *o);

// ---- tokens of service accounts (issuer.c) -------------------------------------------------------
#define PUBLIC_KEYS_PATH "/openid/v1/jwks"
bool gateway_send_issuer(const gateway_state_t *g,
                         open_t *o); // false: the path asks for something else

// ---- new machines (join.c) ----------------------------------------------------------------------
void gateway_join(actor_t *me, open_t *o); // the client may do it
void gateway_on_machines(actor_t *me, open_t *o, const Api__ListReply *list);
void gateway_on_joined(actor_t *me, open_t *o);

// ---- where it is (presence.c) -------------------------------------------------------------------
#define GATEWAY_LABEL "troupe.io/gateway" // of the Lease
void gateway_renew_presence(actor_t *me);

// ---- its own certificates (certificates.c) ------------------------------------------------------
err_t gateway_issue(actor_t *me, pki_pair_t *ret_pair, why_t *why) MUST_USE; // the server's
tls_options_t gateway_tls_options(const gateway_state_t *g, const pki_pair_t *pair);
void gateway_follow_service(actor_t *me);     // before the informers are started
void gateway_renew_certificates(actor_t *me); // when half their time is over

// ---- answers (replies.c) ------------------------------------------------------------------------
open_t *gateway_open_of(actor_t *me,
                        const message_t *msg); // whose answer this is; NULL: it is gone
void gateway_send_text(open_t *o, int code, const char *content_type, const char *text);
void gateway_send_status(open_t *o, const Meta__Status *status);
// Takes the body. With `err` it could not be made, and the client is told so.
void gateway_send_made(open_t *o, int code, err_t err, pieces_t *body);
http_header_t *gateway_headers(open_t *o, size_t more, size_t *ret_len);
bool gateway_takes_gzip(const open_t *o);
// A large body, for a client that takes it so; the headers are those that this needs.
void gateway_pack(const open_t *o, pieces_t *body, http_header_t ret_headers[static 2]);
void gateway_on_reply(actor_t *me, const message_t *msg, const void *body);
void gateway_on_metrics(actor_t *me, const message_t *msg, const void *body);

// ---- lists (lists.c) ----------------------------------------------------------------------------
void gateway_begin_list(actor_t *me, open_t *o);
void gateway_on_list(actor_t *me, const message_t *msg, const void *body);
void gateway_on_swept(actor_t *me, const message_t *msg, const void *body);
void gateway_resume_lists(actor_t *me); // starts the waiting lists that have memory now
// Refuses lists that have waited too long, and aborts unread ones that keep others waiting.
void gateway_check_lists(actor_t *me);
void gateway_list_done(gateway_state_t *g, gateway_list_t *list); // may be called more than once

// ---- streams (streams.c) ------------------------------------------------------------------------
void gateway_start_stream(actor_t *me, open_t *o); // sends its headers, once
void gateway_send_last_mark(actor_t *me, open_t *o);
void gateway_upgrade(open_t *o);
void gateway_on_upgraded(void *arg, http_exchange_t *x, int fd, bytes_t extra);
void gateway_run_upgraded(const open_t *o);
void gateway_begin_proxy(actor_t *me, open_t *o, const char *name);
void gateway_on_events(actor_t *me, const message_t *msg, const void *body);
void gateway_on_log(actor_t *me, const message_t *msg, const void *body);
void gateway_on_output(actor_t *me, const message_t *msg, const void *body);
void gateway_on_credit(actor_t *me, const message_t *msg, const void *body);
void gateway_on_failure(actor_t *me, const message_t *msg, const void *body);
void gateway_on_stream_end(actor_t *me, const message_t *msg, const void *body);
