#include "actors/proxy/policy/policy_refused.h"
#include "actors/proxy/policy/policy_kernel.h"
#include "actors/proxy/policy/policy_render.h"
#include "troupe/netpol.pb-c.h"
#include <netinet/in.h>

enum { CALLERS_MAX = 16, LIST_TIMEOUT_MS = 10 * 1000, ELEMENT_MAX_BYTES = 255 };
static const char *const sets[] = {"refused4", "refused6"};

static long number_after(const char *text, const char *word) {
    const char *at = strstr(text, word);
    return at ? strtol(at + strlen(word), NULL, 10) : 0;
}

// "10.244.1.2 . 10.244.2.3 . 6 . 80 counter packets 1 bytes 60 expires 598s"
static void parse_element(const char *element, text_t *page) {
    char from[64], to[64], protocol[8], port[8];
    if (sscanf(element, " %63s . %63s . %7[0-9] . %7[0-9]", from, to, protocol, port) != 4) return;
    long number = strtol(protocol, NULL, 10);
    text_addf(page, "%s %s %s %s %ld %ld\n", from, to,
              number == IPPROTO_TCP   ? "TCP"
              : number == IPPROTO_UDP ? "UDP"
                                      : "SCTP",
              port, number_after(element, "packets "),
              POLICY_REFUSED_KEPT_S - number_after(element, "expires "));
}

void policy_refused_parse(const char *listing, text_t *page) {
    const char *at = strstr(listing, "elements = {");
    for (at = at ? strchr(at, '{') : ""; *at == '{' || *at == ',';) {
        char element[ELEMENT_MAX_BYTES + 1];
        size_t len = strcspn(++at, ",}");
        snprintf(element, sizeof element, "%.*s", (int)len, at);
        parse_element(element, page);
        at += len;
    }
}

// `error` NULL: the page is complete.
static void answer(policy_refused_t *refused, actor_t *me, const char *error) {
    Netpol__Refused reply = {.base.descriptor = &netpol__refused__descriptor,
                             .page = text_str(&refused->page)};
    for (size_t i = 0; i < refused->callers.len; i++)
        if (error)
            caller_fail(me, &refused->callers.at[i], ERR_UNAVAILABLE, error);
        else
            caller_reply(me, &refused->callers.at[i], &reply.base);
    vec_reset(&refused->callers);
    text_done(&refused->page);
    refused->sets_read = 0;
}

static void read_next_set(policy_refused_t *refused, actor_t *me) {
    if (refused->sets_read == LENGTH_OF(sets) || !policy_kernel_has_rules())
        return answer(refused, me, NULL);
    const char *const argv[] = {
        "nft", "-nn", "list", "set", "inet", POLICY_TABLE_NAME, sets[refused->sets_read], NULL};
    why_t why;
    if (child_start(&refused->child, me, argv, (bytes_t){0}, LIST_TIMEOUT_MS, &why))
        answer(refused, me, why.text);
}

void policy_refused_ask(policy_refused_t *refused, actor_t *me, const message_t *msg) {
    if (refused->callers.len >= CALLERS_MAX)
        return actor_fail(me, msg, ERR_OVERLOADED, "too many requests for refused flows");
    vec_push(&refused->callers, actor_keep_caller(me, msg));
    if (!child_is_running(&refused->child)) read_next_set(refused, me);
}

bool policy_refused_on_fd(policy_refused_t *refused, actor_t *me, int fd) {
    child_state_t state = child_ready(&refused->child, me, fd);
    if (state != CHILD_DONE) return state != CHILD_NOT_MINE;
    if (refused->child.exit_code) {
        answer(refused, me,
               arena_printf(actor_arena(me), "nft list set: %s", text_str(&refused->child.errors)));
        return true;
    }
    policy_refused_parse(text_str(&refused->child.output), &refused->page);
    refused->sets_read++;
    read_next_set(refused, me);
    return true;
}

void policy_refused_init(policy_refused_t *refused, uint64_t timer_tag) {
    child_init(&refused->child, timer_tag);
}

void policy_refused_done(policy_refused_t *refused, actor_t *me) {
    child_done(&refused->child, me);
    for (size_t i = 0; i < refused->callers.len; i++) caller_drop(&refused->callers.at[i]);
    vec_done(&refused->callers);
    text_done(&refused->page);
}
