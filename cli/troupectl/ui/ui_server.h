// ui_server - serves the page on loopback, in the event loop of its owner.
//
//     GET  /, /NAME.js …   the page's files; they hold nothing of the cluster
//     POST /api/token      trades the ticket for the token, once
//     GET  /api/feed       a page_feed that stays open                      needs the token
//     POST /api/NAME       a call, which the owner answers now or later     needs the token
//
// Call ui_server_run when the descriptor is readable, when its time has passed, and after
// ui_server_send or ui_call_answer.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct ui_server ui_server_t;
typedef struct ui_call ui_call_t;

typedef struct {
    void *arg;
    void (*on_page)(void *arg, text_t *first_lines);
    void (*on_call)(void *arg, ui_call_t *call, const char *name); // valid until it is answered
} ui_handler_t;

// Port 0: any free one.
err_t ui_server_new(uint16_t port, ui_server_t **ret_server, why_t *why) MUST_USE;
void ui_server_destroy(ui_server_t **server); // fails the calls that have no answer yet
void ui_server_set_handler(ui_server_t *server, ui_handler_t handler); // before the first run
// Returns the page's address. With `for_browser` it has a ticket in place of the token: other users
// can read the arguments of a program, and the ticket is worthless once the browser has used it.
const char *ui_server_url(ui_server_t *server, arena_t *arena, bool for_browser);

int ui_server_fd(const ui_server_t *server);
int64_t ui_server_run(ui_server_t *server); // returns the ms until the next run; -1: no limit
size_t ui_server_pages(const ui_server_t *server);
// Appends to every open feed. A page that is far behind is closed, and connects again.
void ui_server_send(ui_server_t *server, bytes_t lines);

const char *ui_call_query(const ui_call_t *call, const char *name); // "": not given
const char *ui_call_body(const ui_call_t *call);
void ui_call_answer(ui_call_t *call, unsigned code, const char *json);
void ui_call_fail(ui_call_t *call, unsigned code, const char *why); // {"error": why}
