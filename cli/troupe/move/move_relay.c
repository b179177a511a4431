#include "cli/troupe/move/move_relay.h"
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/upgrade/upgrade_plan.h"
#include "cli/troupe/volume/volume_action.h"
#include "runtime/base/clock.h"
#include "runtime/retry/wait.h"
#include "troupe/upgrade.pb-c.h"
#include <pthread.h>

enum {
    POLL_MS = 100,
    JOIN_POLL_MS = 10,
    PROGRESS_MS = 5 * 1000,
    AFTER_FAILURE_MS = 5 * 1000, // the other side may have the cause
    ANSWER_MAX_BYTES = 4096,
};

// The output of one node, which a thread passes to the other one.
typedef struct {
    client_stream_t *from, *to;
    const char *separator;
    const atomic_bool *stops;
    text_t rest; // the last bytes before the separator, or else the answer so far
    bool has_answer;
    failure_t failure;
    _Atomic int64_t bytes;
    atomic_bool has_ended;
} move_direction_t;

static void push(const move_direction_t *d, const void *data, size_t len, bool is_last) {
    const Api__ExecInput chunk = {.base.descriptor = &api__exec_input__descriptor,
                                  .data = {.len = len, .data = (uint8_t *)data},
                                  .end = is_last};
    while (!*d->stops && client_push(d->to, &chunk.base, POLL_MS) == ERR_TIMEOUT) continue;
}

static void drop_first(text_t *text, size_t len) {
    text->len -= len;
    memmove(text->at, text->at + len, text->len + 1);
}

static void take(move_direction_t *d, ProtobufCBinaryData data) {
    size_t earlier = d->rest.len, separator_len = strlen(d->separator);
    if (!data.len || (d->has_answer && earlier > ANSWER_MAX_BYTES)) return;
    text_addn(&d->rest, data.data, data.len);
    if (d->has_answer) return;
    const char *found = memmem(d->rest.at, d->rest.len, d->separator, separator_len);
    size_t end = found ? (size_t)(found - d->rest.at) : d->rest.len;
    if (end > earlier) push(d, data.data, end - earlier, false);
    d->bytes += (int64_t)data.len;
    d->has_answer = found;
    if (found || end > separator_len)
        drop_first(&d->rest, found ? end + separator_len : end - separator_len);
}

static void *carry(void *arg) {
    move_direction_t *d = arg;
    for (err_t err = ERR_OK; !*d->stops && (!err || err == ERR_TIMEOUT);) {
        CLEANUP(arena_done) arena_t arena = {0};
        void *chunk;
        err = client_next(d->from, &arena, &api__exec_output__descriptor, POLL_MS, &chunk,
                          &d->failure);
        if (!err) take(d, ((const Api__ExecOutput *)chunk)->data);
    }
    d->has_ended = true;
    push(d, "", 0, true);
    return NULL;
}

static err_t result_of(arena_t *arena, const move_direction_t *d, const char *node,
                       const char **ret_answer, why_t *why) {
    const char *text = arena_strdup(arena, text_str(&d->rest));
    err_t err = d->has_answer ? upgrade_answer_parse(text, ret_answer) : ERR_MALFORMED;
    if (!err) return ERR_OK;
    return why_set(why, ERR_IO, "node %s: %s", node,
                   err == ERR_INVALID    ? *ret_answer
                   : *d->failure.message ? d->failure.message
                                         : "it has ended without an answer");
}

// Returns the side that has failed first, or -1.
static int follow(arena_t *arena, const move_pass_t *pass, const move_direction_t sides[static 2]) {
    int64_t began_ms = clock_monotonic_ms(), told_ms = began_ms, bytes = 0;
    int64_t end_ms = began_ms + pass->silence_ms;
    int failed = -1;
    while (!(sides[0].has_ended && sides[1].has_ended) && !*pass->is_interrupted &&
           wait_until(end_ms, JOIN_POLL_MS)) {
        int64_t now_ms = clock_monotonic_ms(), now_bytes = sides[0].bytes + sides[1].bytes;
        const char *answer;
        if (failed < 0 && now_bytes != bytes) end_ms = now_ms + pass->silence_ms;
        bytes = now_bytes;
        for (int i = 0; failed < 0 && i < 2; i++)
            if (sides[i].has_ended && result_of(arena, &sides[i], "", &answer, NULL)) {
                failed = i;
                end_ms = now_ms + AFTER_FAILURE_MS;
            }
        if (now_ms < told_ms + PROGRESS_MS) continue;
        told_ms = now_ms;
        printf(RESTIC_PROGRESS "%s: %s sent in %lld s\n", pass->subject,
               human_bytes(arena, (uint64_t)sides[0].bytes), (long long)(now_ms - began_ms) / 1000);
        fflush(stdout);
    }
    return failed;
}

static err_t conclude(arena_t *arena, const move_pass_t *pass,
                      const move_direction_t sides[static 2], int first, const char **ret_answer,
                      why_t *why) {
    const char *answers[2] = {"", ""};
    why_t other;
    err_t err = result_of(arena, &sides[first], pass->nodes[first], &answers[first], why);
    err_t later = result_of(arena, &sides[!first], pass->nodes[!first], &answers[!first], &other);
    *ret_answer = answers[0];
    if (!later) return err;
    return why_set(why, later, "%s%s%s", err ? arena_strdup(arena, why->text) : "", err ? "; " : "",
                   other.text);
}

err_t move_relay_run(arena_t *arena, const move_pass_t *pass, const char **ret_answer, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    err_t err = admin_connect(pass->vars, 0, &client, why);
    if (err) return err;
    atomic_bool stops = false;
    move_direction_t sides[2] = {0};
    pthread_t threads[2];
    for (int i = 0; i < 2; i++) {
        const Upgrade__UpgradeStep step = {.base.descriptor = &upgrade__upgrade_step__descriptor,
                                           .node = pass->nodes[i],
                                           .n_words = 1,
                                           .words = (const char *[]){VOLUME_ACTION_STEP}};
        const char *line = arena_printf(arena, "%s\n", pass->requests[i]);
        sides[i].from = sides[!i].to = client_open(client, "apiserver", &step.base);
        sides[!i].separator = pass->separator;
        sides[!i].stops = &stops;
        push(&sides[!i], line, strlen(line), false);
    }
    int started = 0;
    while (started < 2 && !pthread_create(&threads[started], NULL, carry, &sides[started]))
        started++;
    int failed = started == 2 ? follow(arena, pass, sides) : -1;
    bool is_over = failed >= 0 || (sides[0].has_ended && sides[1].has_ended);
    stops = true;
    while (started--) pthread_join(threads[started], NULL);
    err = *pass->is_interrupted ? why_set(why, ERR_CANCELLED, "interrupted")
          : is_over             ? conclude(arena, pass, sides, failed > 0, ret_answer, why)
                                : why_set(why, ERR_TIMEOUT, "the copy makes no progress");
    for (int i = 0; i < 2; i++) {
        client_close(&sides[i].from);
        text_done(&sides[i].rest);
    }
    return err;
}
