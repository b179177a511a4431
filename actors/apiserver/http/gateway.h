// gateway - declares what the files of the gateway share: the request, handlers and modules.
// docs/dev/gateway.md says how to add a route, a stage or a module.
//
//     gateway_actor.c   configuration and sockets; passes timers and replies to modules
//     tables.h          the tables of routes and of modules
//     stages.c          the table of stages that each request passes before its handler
//     requests.c        the life of a request; passes timers and replies to its handler
//     steps.c           decodes and encodes on several threads
//     uploads.c         receives large bodies
//     memory.c          the shares of users in connections and memory
//     replies.c         sends answers
//     routes/           the handlers
#pragma once
#include "actors/apiserver/http/audit/audit.h"
#include "actors/apiserver/http/auth/users.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/apiserver/http/memory_pool.h"
#include "actors/apiserver/http/rest/answer.h"
#include "actors/apiserver/http/rest/translate.h"
#include "runtime/actor/metrics.h"
#include "runtime/base/vec.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/pki.h"

enum {
    WATCH_WINDOW = 16, // a chunk takes one credit for each 32 KiB
    STREAM_WINDOW = 8, // for logs, commands and ports; a chunk has about 32 KiB
    ANSWER_TIMEOUT_MS = 30 * 1000,
    GATEWAY_TICK_MS = 2000,
    GATEWAY_STALL_MS = 4000, // a client without progress for so long is cut off for others
    GATEWAY_TIMERS = 8,      // for one request
};

typedef struct gateway_handler gateway_handler_t;

// Lives from the HTTP request until its answer is sent or its client is gone.
typedef struct {
    uint64_t id; // the tag of its messages: a late reply finds no request
    http_exchange_t *http;
    int64_t began_us;
    arena_t arena;
    const gateway_handler_t *handler;
    void *state; // of the handler, *owned*

    // The stages fill these.
    rest_route_t route;          // the parts of the path
    const char *verb;            // as authorization names it; NULL: the path is no resource
    answer_form_t form;          // how answers are written; holds one reference to its scheme
    const user_t *user;          // that the request is for
    subject_t sender;            // differs from `user` with impersonation
    shares_rank_t rank;          // the sender's
    translated_t translated;     // the message of a request for objects, and the warnings of any
    const Meta__Status *refusal; // sent only to a user who is authorized
    audit_t *audit;              // NULL: it is not written to the audit log
    struct {
        struct fairness_level *level; // NULL: it has no seat, and waits for none
        const char *flow;
        bool is_awaited;
    } seat;
    size_t charged_bytes;              // see gateway_charge
    struct gateway_upload *upload;     // receives a large body; NULL: there is none (uploads.c)
    blob_t *reply;                     // one reference, while a step needs the bytes of the reply
    bool lacks_kinds;                  // no API server has sent the custom kinds
    struct gateway_explored *explored; // NULL: faults_stage.c does not follow it
    bool is_allowed;                   // the user is authorized

    // stages.c and requests.c keep these.
    uint8_t stage;   // the next one
    uint8_t timers;  // one bit for each timer that was set
    bool is_started; // the handler has the request
    bool is_stream;  // `ask` is a stream
    bool is_held;    // the client reads slowly: the stream gets no credit
    int fd;          // of an upgraded connection
    uint64_t ask;    // 0: no message to the API server is open
} gateway_request_t;

// Answers one sort of request. Only `start` is required, and `matches` for a row of GATEWAY_ROUTES.
struct gateway_handler {
    bool (*matches)(const gateway_request_t *r); // may read r->http and r->route
    bool ignores_accept;                         // it has its own media types: no 406 by the stages
    bool reads_body;   // otherwise a large body is not received, and r->http->body is empty
    size_t state_size; // bytes of r->state, which is zeroed at first
    // Runs after all stages. The handler answers here, or in one of the other callbacks.
    void (*start)(actor_t *me, gateway_request_t *r);
    // Receive the replies to gateway_ask and the chunks of gateway_open.
    struct {
        const ProtobufCMessageDescriptor *type;
        void (*handle)(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body);
    } replies[3];
    // An ask has failed, or a stream has ended (`failure` NULL: without an error). Without this
    // callback the client gets the failure as a Status.
    void (*on_end)(actor_t *me, gateway_request_t *r, uint64_t tag, const Meta__Status *failure);
    void (*on_timer)(actor_t *me, gateway_request_t *r, unsigned timer);
    // Follows http_upgrade. The socket is r->fd; `extra` was read behind the request.
    void (*on_upgraded)(actor_t *me, gateway_request_t *r, bytes_t extra);
    // The upgraded socket is ready, or the stream to the API server has room for input again.
    void (*on_ready)(gateway_request_t *r);
    void (*on_drained)(actor_t *me, gateway_request_t *r); // all that was written is sent
    // Frees what r->state holds. Also runs if a stage has ended the request before `start`.
    void (*done)(actor_t *me, gateway_request_t *r);
};

// A part of the gateway with state, timers or messages that belong to no single request.
// Each callback may be NULL.
typedef struct {
    size_t state_size; // see gateway_module_state
    err_t (*start)(actor_t *me, why_t *why);
    void (*on_listen)(actor_t *me); // the port is open
    // Both receive the `number` that the module gave to gateway_tag.
    void (*on_timer)(actor_t *me, uint64_t number);
    void (*on_message)(actor_t *me, uint64_t number, const ProtobufCMessage *body);
    void (*on_fd)(actor_t *me, int fd); // a descriptor is ready, which may be another module's
    // Runs each `tick_ms`, a multiple of GATEWAY_TICK_MS. All modules share one wake-up.
    void (*on_tick)(actor_t *me);
    int64_t tick_ms;
    void (*settle)(actor_t *me);
    // Runs after the HTTP server, which may have ended requests. Returns true if the server must
    // run again.
    bool (*after_http)(actor_t *me);
    void (*stop)(actor_t *me); // runs after all requests have ended, also if `start` has not run
} gateway_module_t;

// The actor's state: what several modules need.
typedef struct {
    gateway_args_t args;
    pki_ca_t *ca;
    jwt_key_t *token_key;
    auditor_t auditor;
    informers_t informers; // modules add theirs in `start`, with a tag from gateway_tag
    http_server_t *http;   // NULL: the port is not open yet
    thread_pool_t *pool;   // NULL: the dispatcher is the only thread
    encode_cache_t written;
    shares_t charges;            // see gateway_charge
    memory_pool_t bodies, lists; // see uploads.c and routes/lists.c
    imap_t requests;             // id, or tag of a forwarded port -> gateway_request_t *
    imap_t upgraded;             // file descriptor -> gateway_request_t *
    blob_t *received;            // the packed message that is being handled; borrowed
    uint64_t last_id;
    void **modules; // their states, in the order of GATEWAY_MODULES
} gateway_state_t;

// ---- modules (gateway_actor.c) ------------------------------------------------------------------
void *gateway_module_state(actor_t *me, const gateway_module_t *module);
// Returns a tag whose timer and replies go to this module. `number` is below 2^56.
uint64_t gateway_tag(const gateway_module_t *module, uint64_t number);
// Returns the only address on which the gateway listens, or "".
const char *gateway_bound_ip(actor_t *me, arena_t *arena);
const char *gateway_address(actor_t *me, arena_t *arena); // "10.0.0.1:6443"

// ---- requests (requests.c) ----------------------------------------------------------------------
extern const http_handler_t gateway_http_handler;
gateway_request_t *gateway_find(actor_t *me, uint64_t id); // NULL: it has ended
// Replaces the handler, which must hold nothing yet, and allocates the state of the new one.
void gateway_set_handler(gateway_request_t *r, const gateway_handler_t *handler);
// Send a message to the API server. A request has one at a time, which is cancelled at its end.
void gateway_ask(actor_t *me, gateway_request_t *r, const ProtobufCMessage *message);
void gateway_open(actor_t *me, gateway_request_t *r, const ProtobufCMessage *message); // a stream
void gateway_hold_if_full(actor_t *me, gateway_request_t *r); // pauses it for a slow client
// Breaks off the answer and ends the handler. Call it outside of the handler's callbacks.
void gateway_abort(actor_t *me, gateway_request_t *r);
// Sets a timer of the handler, which is cancelled with the request. `timer` < GATEWAY_TIMERS.
void gateway_timer(actor_t *me, gateway_request_t *r, unsigned timer, int64_t delay_ms);
// Gives a reply or a chunk to the handler.
void gateway_pass_reply(actor_t *me, gateway_request_t *r, uint64_t tag,
                        const ProtobufCMessage *body);
// Returns the Status of a Failure, and keeps its warnings for the answer.
const Meta__Status *gateway_failure(gateway_request_t *r, const Actor__Failure *failure);

// ---- stages (stages.c has their order) ----------------------------------------------------------
// Returns true if the next stage follows now. Otherwise the stage has answered the request, or
// calls gateway_continue later.
typedef bool gateway_stage_fn(actor_t *me, gateway_request_t *r);
gateway_stage_fn gateway_check_oidc; // may set r->user, before gateway_authenticate
gateway_stage_fn gateway_authenticate, gateway_admit, gateway_take_seat, gateway_begin_audit,
    gateway_await_kinds, gateway_await_extensions, gateway_aggregate, gateway_authorize_body,
    gateway_authorize_upload, gateway_receive_body, gateway_authorize;
// These find the user of the token in a TokenReview, if only the gateway can know it.
gateway_stage_fn gateway_review_token_file, gateway_review_oidc;
gateway_stage_fn gateway_disturb;                              // faults of `troupe dev explore`
void gateway_continue(actor_t *me, gateway_request_t *r);      // runs the remaining stages
const char *gateway_query(const void *http, const char *name); // http_query, for pure functions

// ---- steps (steps.c) ----------------------------------------------------------------------------
typedef struct {
    // May run on another thread. It changes nothing but `r` and `arg`.
    void (*compute)(gateway_request_t *r, void *arg);
    void (*finish)(actor_t *me, gateway_request_t *r, void *arg);
} gateway_step_t;
// Runs both functions at the end of this round, unless the request is answered or gone by then.
// They run later if the user has a pause (user_pauses.h), so `arg` must live as long as `r`.
void gateway_add_step(actor_t *me, gateway_request_t *r, const gateway_step_t *step, void *arg);

// ---- what modules do for others -----------------------------------------------------------------
// Returns the name and groups of the user that has sent a request (authorize.c).
subject_t gateway_subject(actor_t *me, arena_t *arena, const user_t *user);
// Returns the UID of the service account in a token, or "".
const char *gateway_account_uid(actor_t *me, arena_t *arena, const char *token);
void gateway_forget_tokens(actor_t *me); // their signatures are checked again
// Reads the CA and the key for tokens again, and renews the certificates (certificates.c).
void gateway_on_reload(actor_t *me, const message_t *msg, const void *body);
void presence_on_up(actor_t *me, const message_t *msg, const void *body); // of an API server
const char *gateway_verb_of_path(arena_t *arena, const char *method);     // "get"
// Lets the next request run. A handler that may last for hours calls it (fairness_stage.c).
void gateway_leave_seat(actor_t *me, gateway_request_t *r);
// Counts a request that begins to wait in its user's share. Returns false if there is no room; the
// request is refused then (memory.c).
bool gateway_charge(actor_t *me, gateway_request_t *r);
// Ends that. With `is_gone` the request's headers are not counted any more either.
void gateway_discharge(actor_t *me, gateway_request_t *r, bool is_gone);
// Aborts unread answers if they need too much memory. Returns true if it has aborted one.
bool gateway_limit_output(actor_t *me);
// These belong to large bodies (uploads.c).
bool gateway_wants_upload(const gateway_request_t *r); // a pending body is needed
arena_t *gateway_body_arena(gateway_request_t *r);     // lives until a whole answer is given
void gateway_on_body(actor_t *me, gateway_request_t *r);
void gateway_end_upload(actor_t *me, gateway_request_t *r, bool frees_arena);
// Begin and end r->audit, and write the requests of command lines (audit_stage.c).
void gateway_open_audit(actor_t *me, gateway_request_t *r);
void gateway_close_audit(actor_t *me, gateway_request_t *r);
void gateway_on_command(actor_t *me, const message_t *msg, const void *body);
void gateway_on_explore(actor_t *me, const message_t *msg, const void *body); // faults_stage.c
// Returns true if the handler of a request with r->explored is not to get this message now.
bool gateway_takes_reply(actor_t *me, gateway_request_t *r, const ProtobufCMessage *body);
// Count a request that has ended, and add all counts to a page (routes/request_metrics.c).
void gateway_count_request(actor_t *me, const gateway_request_t *r);
void gateway_collect_requests(actor_t *me, metrics_sink_t *sink);
void gateway_collect_levels(actor_t *me, metrics_sink_t *sink); // fairness_stage.c
const scheme_t *gateway_scheme(actor_t *me); // the kinds that an API server sent last (kinds.c)
// Gives g->http a new certificate, or creates it with one (certificates.c).
err_t gateway_listen(actor_t *me, why_t *why) MUST_USE;
void gateway_renew_certificate(actor_t *me); // soon, because a name has changed
const char *gateway_names(actor_t *me);      // those in the certificate, separated by commas
const char *gateway_api_host(actor_t *me);   // the address of the API (virtual_address.c), or ""
const char *gateway_address_warning(actor_t *me); // NULL: no other machine has that address
void gateway_report_warnings(actor_t *me);        // that one, and that of the audit log

// ---- answers (replies.c) ------------------------------------------------------------------------
void gateway_send_text(gateway_request_t *r, int code, const char *content_type, const char *text);
void gateway_send_status(gateway_request_t *r, const Meta__Status *status);
// Answers 429 with Retry-After, and counts the refusal for this level.
void gateway_send_too_many(actor_t *me, gateway_request_t *r, const char *level, const char *text);
// Sends objects and takes `body`, which `is_gzip` already or not. With `err` it sends an error.
void gateway_send_made(gateway_request_t *r, int code, err_t err, pieces_t *body, bool is_gzip);
// Answers a request for a stream that could not be opened.
void gateway_refuse_stream(gateway_request_t *r, const Meta__Status *status);
// Returns the headers of an answer about objects, with room for `more`, and a last row of NULL.
http_header_t *gateway_headers(gateway_request_t *r, size_t more, size_t *ret_len);
// Keeps the API server's warnings for the answer, and its annotations for the audit log.
void gateway_take_warnings(gateway_request_t *r, const char *const *texts, size_t len);
bool gateway_takes_gzip(const gateway_request_t *r);
// Begins an answer with objects, whose parts follow by http_write_pieces.
void gateway_begin_made(gateway_request_t *r, bool is_gzip);
// Compresses a large body if the client accepts that, and then fills the two headers.
void gateway_pack(const gateway_request_t *r, pieces_t *body, http_header_t ret_headers[static 2]);
