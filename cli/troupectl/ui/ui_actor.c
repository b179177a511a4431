// Defines the actor, and its module PAGES, which runs the HTTP server and sends the feed.
#include "cli/troupectl/ui/ui.h"
#include "runtime/format/json_writer.h"
#include "troupe/api.pb-c.h"
#include "troupe/chaos.pb-c.h"
#include "troupe/store.pb-c.h"
#include "troupe/survey.pb-c.h"
#include <sys/epoll.h>

enum { TIMER_SERVER, TIMER_CLOCK };
enum {
    BUSY_MS = 3000,
    CLOCK_MS = 500, // the page notices a lost connection by it, and we notice a closed page
};

page_feed_t *ui_feed(actor_t *me) {
    ui_t *ui = actor_state(me);
    ui->feed.now_ms = actor_wall_ms(me);
    return &ui->feed;
}

void ui_set_busy(actor_t *me) {
    ((ui_t *)actor_state(me))->busy_until_ms = actor_now_ms(me) + BUSY_MS;
}

bool ui_is_busy(actor_t *me) { return actor_now_ms(me) < ((ui_t *)actor_state(me))->busy_until_ms; }

dev_switch_t ui_machines(actor_t *me) {
    const char *socket = ((ui_t *)actor_state(me))->args->socket;
    return socket ? dev_switch_read(actor_arena(me), socket) : (dev_switch_t){0};
}

static void on_page(void *me, text_t *first_lines) {
    json_addf(first_lines, "[%lld,'live','',{}]\n", (long long)actor_wall_ms(me));
    page_feed_print_rows(ui_feed(me), first_lines);
}

static void pages_start(actor_t *me) {
    const ui_t *ui = actor_state(me);
    ui_server_set_handler(ui->args->server, (ui_handler_t){me, on_page, ui_calls_begin});
    actor_watch_fd(me, ui_server_fd(ui->args->server), EPOLLIN);
}

// This module settles last: it sends what the others have added to the feed.
static void pages_settle(actor_t *me) {
    ui_t *ui = actor_state(me);
    ui_server_t *server = ui->args->server;
    if (!ui->is_watched) page_feed_done(&ui->feed);
    ui_server_send(server, (bytes_t){(const uint8_t *)ui->feed.changes.at, ui->feed.changes.len});
    text_reset(&ui->feed.changes);
    int64_t wait_ms = ui_server_run(server);
    if (wait_ms >= 0) actor_timer(me, module_tag(MODULE_PAGES, TIMER_SERVER), wait_ms);
    if (ui->feed.changes.len) actor_settle_again(me); // a call has added lines
    if (ui->is_watched == (ui_server_pages(server) > 0)) return;
    ui->is_watched = !ui->is_watched;
    actor_timer(me, module_tag(MODULE_PAGES, TIMER_CLOCK), 0);
}

static void pages_on_timer(actor_t *me, uint64_t id) {
    if (id != TIMER_CLOCK || !((ui_t *)actor_state(me))->is_watched) return;
    const dev_switch_t machines = ui_machines(me);
    for (size_t i = 0; i < machines.len; i++)
        page_feed_set(ui_feed(me), "machine", machines.at[i].name,
                      json_printf(actor_arena(me), "'%s'", machines.at[i].state));
    page_feed_note(ui_feed(me), "clock", "{}");
    actor_timer(me, module_tag(MODULE_PAGES, TIMER_CLOCK), CLOCK_MS);
}

const module_t ui_pages_module = {.start = pages_start,
                                  .settle = pages_settle,
                                  .on_timer = pages_on_timer};

static err_t start(actor_t *me, const void *args, why_t *why) {
    static const module_t *const modules[] = {UI_MODULES(MODULE_ROW)};
    ((ui_t *)actor_state(me))->args = args;
    modules_init(me, modules, LENGTH_OF(modules));
    modules_start(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    ui_t *ui = actor_state(me);
    actor_unwatch_fd(me, ui_server_fd(ui->args->server));
    modules_stop(me);
    page_feed_done(&ui->feed);
}

static const handler_t handlers[] = {
    {&survey__report__descriptor, modules_on_reply, "system"},
    {&api__watch_events__descriptor, modules_on_reply, "apiserver"},
    {&api__reply__descriptor, modules_on_reply, "apiserver"},
    {&api__log_chunk__descriptor, modules_on_reply, "apiserver"},
    {&actor__actor_infos__descriptor, modules_on_reply, "apiserver"},
    {&actor__faults__descriptor, modules_on_reply, "apiserver"},
    {&store__status_reply__descriptor, modules_on_reply, "store"},
    {&actor__trace_hops__descriptor, modules_on_reply, "apiserver"},
    {&actor__done__descriptor, modules_on_reply, "apiserver"},
    {&chaos__injected__descriptor, modules_on_reply, "apiserver"},
    {&actor__failure__descriptor, modules_on_failure},
    {&actor__stream_end__descriptor, modules_on_stream_end},
    {&actor__up__descriptor, modules_on_up},
    {&actor__down__descriptor, modules_on_down},
    {0},
};

const actor_def_t ui_actor = {.role = "cli",
                              .state_size = sizeof(ui_t),
                              .start = start,
                              .handlers = handlers,
                              .settle = modules_settle,
                              .on_timer = modules_on_timer,
                              .on_fd = modules_on_fd,
                              .stop = stop};
