// translate - an HTTP request becomes a message for the API server. Pure.
#pragma once
#include "actors/apiserver/http/auth/users.h"
#include "actors/apiserver/http/rest/media.h"
#include "actors/apiserver/http/rest/route.h"
#include "runtime/api/scheme.h"
#include "troupe/api.pb-c.h"

// The request as far as this needs it. `query` gives a decoded parameter, NULL: not given.
typedef struct {
    const scheme_t *scheme; // NULL: the compiled kinds
    const char *method, *content_type, *user_agent;
    bytes_t body;
    int64_t now_wall_ms;
    bool is_audited; // the audit log has the request
    const char *(*query)(const void *arg, const char *name);
    // All values of one that may be repeated: how many there are; at most `max` are written.
    size_t (*query_all)(const void *arg, const char *name, const char **ret_values, size_t max);
    const void *arg;
} rest_call_t;

typedef enum {
    ANSWER_OBJECT,  // Api__Reply
    ANSWER_CREATED, // Api__Reply, with code 201
    ANSWER_DONE,    // Api__Reply, of which the client is told only that it was done
    ANSWER_DELETED, // Api__Reply, of a deletion
    ANSWER_LIST,    // Api__ListReply
    ANSWER_SWEPT,   // Api__DeleteCollectionReply
    ANSWER_WATCH,   // a stream of Api__WatchEvents
    ANSWER_LOG,     // a stream of Api__LogChunk
    ANSWER_REMOTE,  // a stream of Api__ExecOutput, on an upgraded connection
    ANSWER_FORWARD, // the same for each port that the client connects to
    ANSWER_PROXY,   // the same: what a program in a pod answers
} answer_kind_t;

typedef struct {
    ProtobufCMessage *message; // to ask, or to open a stream with
    answer_kind_t answer;
    const kind_t *kind; // of the resource
    const char *verb;   // "list": as authorization names it
    // Of a watch.
    bool wants_bookmarks, wants_initial_events, skips_initial_events;
    int64_t from_revision;
    int64_t timeout_s;          // 0: not given
    bool has_tls;               // of a proxy: the program speaks HTTPS
    const char *reviewed_token; // set for a TokenReview
    // What the answer tells besides: what was passed over in the body, that the kind is deprecated.
    warnings_t warnings;
    bool may_be_pending;             // a deletion that has only begun gets 202
    bool names_output;               // the request has the parameter stdout or stderr
    bool drops_stdout, drops_stderr; // the client of a command has not asked for this output
} translated_t;

// A refusal that is about no object: clients expect details without content.
Meta__Status *translate_refusal(arena_t *arena, int code, const char *reason, const char *message);
Meta__Status *translate_not_found(arena_t *arena);   // no such resource
Meta__Status *translate_not_allowed(arena_t *arena); // not by this method
// The package by which refusals name a type of Go: "core", "apps", "rbac".
const char *translate_package(arena_t *arena, const kind_t *k);

// NULL: *ret is filled. Else the Status to answer with. The message asks for the gateway itself
// until translate_set_user names the user.
Meta__Status *translate(arena_t *arena, const rest_route_t *route, const rest_call_t *call,
                        translated_t *ret);
// What authorization calls the request; "": a method that no resource has.
const char *translate_verb(const rest_route_t *route, const rest_call_t *call);
void translate_set_user(arena_t *arena, const user_t *user, translated_t *translated);
// Names the user of translated->reviewed_token.
void translate_set_reviewed(arena_t *arena, const user_t *user, translated_t *translated);
Api__Resource *translate_resource(arena_t *arena, const rest_route_t *route);
// False: the body is ignored, or passed on as it is.
bool translate_reads_body(const rest_route_t *route, const char *verb);
