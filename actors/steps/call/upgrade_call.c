#include "actors/steps/call/upgrade_call.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/operations/node_step.h"
#include "troupe/upgrade.pb-c.h"

enum {
    CHUNK_BYTES = 64 << 10, // small enough for a slow link to carry heartbeats between them
    ANSWER_MS = 30 * 1000,
    UNPACK_MS = 7 * 60 * 1000,
    ANSWER_BYTES_MAX = 1 << 20,
};

static err_t push_all(client_stream_t *stream, bytes_t input) {
    err_t err = ERR_OK;
    for (size_t at = 0; !err && at < input.len; at += CHUNK_BYTES) {
        size_t len = input.len - at < CHUNK_BYTES ? input.len - at : CHUNK_BYTES;
        const Api__ExecInput chunk = {.base.descriptor = &api__exec_input__descriptor,
                                      .data = {.len = len, .data = (uint8_t *)input.at + at},
                                      .end = at + len == input.len};
        err = client_push(stream, &chunk.base, ANSWER_MS);
    }
    return err;
}

// Removes the whole lines of progress from the start of the answer.
static void take_progress(text_t *answer) {
    for (char *end;
         has_prefix(text_str(answer), NODE_STEP_PROGRESS) && (end = strchr(answer->at, '\n'));) {
        const char *line = answer->at + strlen(NODE_STEP_PROGRESS);
        node_step_progress(0, "%.*s", (int)(end - line), line);
        answer->len -= (size_t)(end + 1 - answer->at);
        memmove(answer->at, end + 1, answer->len + 1);
    }
}

static err_t exchange(client_stream_t *stream, bytes_t input, text_t *answer, why_t *why) {
    failure_t failure = {0};
    void *chunk;
    // If the stream has been refused, its end says why.
    err_t err = push_all(stream, input) == ERR_TIMEOUT ? ERR_TIMEOUT : ERR_OK;
    while (!err && answer->len < ANSWER_BYTES_MAX) {
        err = client_next(stream, answer->arena, &api__exec_output__descriptor,
                          input.len ? UNPACK_MS : ANSWER_MS, &chunk, &failure);
        const Api__ExecOutput *out = chunk;
        if (!err) text_addn(answer, out->data.data, out->data.len);
        take_progress(answer);
    }
    if (!err || err == ERR_CANCELLED) return ERR_OK;
    return why_set(why, err, "%s", *failure.message ? failure.message : "it does not answer");
}

err_t upgrade_call(const topology_vars_t *vars, arena_t *arena, const char *node,
                   const char *const *words, bytes_t input, const char **ret_answer, why_t *why) {
    Upgrade__UpgradeStep step = {.base.descriptor = &upgrade__upgrade_step__descriptor,
                                 .node = node,
                                 .words = (const char **)words};
    while (words[step.n_words]) step.n_words++;
    CLEANUP(client_destroy) client_t *client = NULL;
    err_t err = admin_connect(vars, 0, &client, why);
    if (err) return err;
    CLEANUP(client_close) client_stream_t *stream = client_open(client, "apiserver", &step.base);
    text_t answer = {.arena = arena};
    err = exchange(stream, input, &answer, why);
    if (err) return err;
    err = upgrade_answer_parse(text_str(&answer), ret_answer);
    if (err == ERR_MALFORMED) return why_set(why, err, "it has ended without an answer");
    return err ? why_set(why, err, "%s", *ret_answer) : ERR_OK;
}

err_t upgrade_answer_parse(const char *answer, const char **ret_rest) {
    bool is_ok = has_prefix(answer, UPGRADE_OK);
    if (!is_ok && !has_prefix(answer, UPGRADE_ERROR)) return ERR_MALFORMED;
    *ret_rest = strchr(answer, '\n') + 1;
    return is_ok ? ERR_OK : ERR_INVALID;
}
