// ui_url - requests the URL that the user has typed into the page, for a second strip.
#include "actors/shared/chaos/url_monitor.h"
#include "cli/troupectl/ui/ui.h"
#include "runtime/format/ip.h"
#include "runtime/format/json_writer.h"
#include <netdb.h>

enum { TIMER_STEP = 1 };

typedef struct {
    arena_t arena;
    const char *url; // NULL: there is none
    url_monitor_t monitor;
    bool is_on;
} ui_url_t;

static ui_url_t *url_of(actor_t *me) { return module_state(me, MODULE_URL); }

static void stop(actor_t *me) {
    ui_url_t *self = url_of(me);
    url_monitor_stop(&self->monitor, me);
    arena_done(&self->arena);
    *self = (ui_url_t){0};
}

// This actor has a thread of its own, so a slow resolver holds up only the page.
static err_t resolve(arena_t *arena, const char *host, const char **ret_ip, why_t *why) {
    char ip[NI_MAXHOST];
    struct addrinfo *found;
    int code = getaddrinfo(host, NULL, &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found);
    if (code) return why_set(why, ERR_NOT_FOUND, "%s: %s", host, gai_strerror(code));
    const struct addrinfo *best = found;
    while (best->ai_family != AF_INET && best->ai_next) best = best->ai_next;
    if (best->ai_family != AF_INET) best = found;
    code = getnameinfo(best->ai_addr, best->ai_addrlen, ip, sizeof ip, NULL, 0, NI_NUMERICHOST);
    freeaddrinfo(found);
    if (code) return why_set(why, ERR_NOT_FOUND, "%s: %s", host, gai_strerror(code));
    *ret_ip = arena_strdup(arena, ip);
    return ERR_OK;
}

err_t ui_url_set(actor_t *me, const char *url, why_t *why) {
    ui_url_t *self = url_of(me);
    url_monitor_t *m = &self->monitor;
    stop(me);
    if (!*url) return ERR_OK;
    url = arena_printf(&self->arena, "%s%s", strstr(url, "://") ? "" : "http://", url);
    if (experiment_read_address(&self->arena, url, &m->address, why))
        return why_wrap(why, ERR_BAD_REQUEST, "the URL");
    m->host = m->address.url.authority;
    m->needs_success = true;
    m->ip = "127.0.0.1"; // as in a browser, which also knows the names below localhost
    const err_t err = has_suffix(m->address.url.host, ".localhost")
                          ? ERR_OK
                          : resolve(&self->arena, m->address.url.host, &m->ip, why);
    if (!err) self->url = url;
    return err;
}

static void on_timer(actor_t *me, uint64_t id) {
    if (!url_of(me)->is_on) return;
    url_monitor_step(&url_of(me)->monitor, me, url_monitor_direct_route(&url_of(me)->monitor));
    actor_timer(me, module_tag(MODULE_URL, TIMER_STEP), URL_MONITOR_EVERY_MS);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    url_monitor_on_fd(&url_of(me)->monitor, me, fd);
}

// Results come in order, so one may be up to two seconds old.
static void settle(actor_t *me) {
    ui_url_t *self = url_of(me);
    arena_t *arena = actor_arena(me);
    const bool is_watched = ((ui_t *)actor_state(me))->is_watched;
    if (is_watched && self->url && !self->is_on)
        actor_timer(me, module_tag(MODULE_URL, TIMER_STEP), 0);
    self->is_on = is_watched && self->url;
    if (!self->is_on) url_monitor_stop(&self->monitor, me);
    if (is_watched)
        page_feed_set(ui_feed(me), "setting", "url",
                      self->url ? json_printf(arena, "'%s'", self->url) : NULL);
    for (url_result_t r; url_monitor_next(&self->monitor, &r);) {
        const char *error = r.is_available  ? ""
                            : r.is_answered ? "the answer was late"
                            : *r.location   ? arena_printf(arena, "redirect to %s", r.location)
                            : r.is_whole    ? arena_printf(arena, "status %d", r.code)
                            : r.code        ? "the answer was not complete"
                                            : "no answer";
        page_feed_note(ui_feed(me), "visit",
                       json_printf(arena, "{'ageMs':%lld,'ms':%lld,'error':'%s'}",
                                   (long long)(actor_now_ms(me) - r.began_ms),
                                   (long long)(r.ended_ms - r.began_ms), error));
    }
}

const module_t ui_url_module = {.state_size = sizeof(ui_url_t),
                                .stop = stop,
                                .settle = settle,
                                .on_timer = on_timer,
                                .on_fd = on_fd};
