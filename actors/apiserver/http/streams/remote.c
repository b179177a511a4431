#include "actors/apiserver/http/streams/remote.h"
#include "actors/apiserver/http/rest/answer.h"
#include "actors/apiserver/http/streams/channels.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/net/upgrade.h"
#include <strings.h>

struct remote {
    actor_t *me;
    http_exchange_t *http;
    uint64_t ask; // 0: the stream has ended
    int fd;
    uint32_t events; // that are waited for
    channels_t *channels;
    bool is_held, has_status, is_terminal;
    bool drops_stdout, drops_stderr;
    bool has_input, has_ended_input; // data was pushed; its end was pushed
    bool lingers;                    // see remote_lingers
    bool has_plain_errors;           // no Status, only the text of a failure
};

// ---- from the client ----------------------------------------------------------------------------
// Go sends "Width" and reads any case. The clients for Node and Java send "width".
static const node_t *get_in_any_case(const node_t *map, const char *key) {
    const node_t *field = map->type == NODE_MAP ? map->first : NULL;
    while (field && strcasecmp(field->key, key) != 0) field = field->next;
    return field;
}

static void read_size(const remote_t *r, bytes_t json, Api__ExecInput *input) {
    node_t *tree;
    int64_t width = 0, height = 0;
    if (node_parse_json(actor_arena(r->me), (const char *)json.at, json.len, 16, &tree, NULL))
        return;
    const node_t *w = get_in_any_case(tree, "Width"), *h = get_in_any_case(tree, "Height");
    if (w && h && node_is_int(w, &width) && node_is_int(h, &height) && width > 0 && height > 0) {
        input->columns = (uint32_t)width;
        input->rows = (uint32_t)height;
    }
}

static bool on_message(void *arg, uint8_t channel, bytes_t payload) {
    remote_t *r = arg;
    if (!r->ask) return true; // the command has ended: its input is dropped
    Api__ExecInput input = API__EXEC_INPUT__INIT;
    switch (channel) {
    case CHANNEL_STDIN:
        if (!payload.len) return true;
        input.data = (ProtobufCBinaryData){payload.len, (uint8_t *)payload.at};
        r->has_input = true;
        break;
    case CHANNEL_RESIZE:
        read_size(r, payload, &input);
        if (!input.columns) return true;
        break;
    case CHANNEL_CLOSE:
        if (payload.len != 1 || payload.at[0] != CHANNEL_STDIN) return true;
        input.end = true;
        break;
    default: return true;
    }
    return actor_push(r->me, r->ask, &input.base);
}

// ---- to the client ------------------------------------------------------------------------------
static void watch(remote_t *r) {
    uint32_t events = channels_events(r->channels);
    if (events == r->events) return;
    r->events = events;
    if (events)
        actor_watch_fd(r->me, r->fd, events);
    else // the container takes no input now: remote_run is called when it does
        actor_unwatch_fd(r->me, r->fd);
}

// Cancelling the stream now would drop the input that is still on its way to the node.
static void linger(remote_t *r) {
    Api__ExecInput end = API__EXEC_INPUT__INIT;
    end.end = true;
    if (r->events) actor_unwatch_fd(r->me, r->fd);
    r->events = 0;
    r->lingers = true;
    actor_stream_hold(r->me, r->ask, false);
    if (r->is_terminal) return; // ending its input would drop what the command has not read yet
    if (!r->has_ended_input) r->has_ended_input = actor_push(r->me, r->ask, &end.base);
}

bool remote_lingers(const remote_t *r) { return r->lingers; }

void remote_run(remote_t *r) {
    if (r->lingers || !channels_run(r->channels)) {
        if (r->ask && r->has_input && channels_has_received_close(r->channels))
            linger(r);
        else
            http_close(r->http); // on_gone ends the rest
        return;
    }
    bool is_full = channels_queued(r->channels) > HTTP_QUEUE_MAX_BYTES;
    if (r->ask && is_full != r->is_held) actor_stream_hold(r->me, r->ask, is_full);
    r->is_held = is_full;
    // The limit on open streams no longer bounds this memory.
    if (!r->ask) http_set_queued(r->http, channels_queued(r->channels));
    watch(r);
}

static void send_status(remote_t *r, const Meta__Status *status) {
    r->has_status = true;
    if (r->has_plain_errors) {
        bytes_t text = bytes_of_str(or_empty(status->message));
        if (text.len) channels_send(r->channels, CHANNEL_ERROR, text);
        return;
    }
    text_t json = TEXT_HEAP;
    answer_status(actor_arena(r->me), MEDIA_JSON, status, &json);
    channels_send(r->channels, CHANNEL_ERROR, (bytes_t){(const uint8_t *)json.at, json.len});
    text_done(&json);
}

// A command's exit code stands in the Status' causes. Clients print no message of such a Status,
// so the reason for a failed start is sent as output.
static void send_exit(remote_t *r, const Api__ExecOutput *output) {
    arena_t *arena = actor_arena(r->me);
    if (!is_empty(output->message) && !(r->is_terminal ? r->drops_stdout : r->drops_stderr))
        channels_send(r->channels, r->is_terminal ? CHANNEL_STDOUT : CHANNEL_STDERR,
                      bytes_of_str(arena_printf(arena, "%s%s\n", output->message,
                                                r->is_terminal ? "\r" : "")));
    Meta__Status *status = status_new(arena, 0, "", "");
    status->status = "Success";
    if (output->exit_code) {
        const char *code = arena_printf(arena, "%d", output->exit_code);
        status = status_new(arena, 0, "NonZeroExitCode",
                            arena_printf(arena,
                                         "command terminated with non-zero exit code: exit "
                                         "status %s",
                                         code));
        status->status = "Failure"; // without an HTTP code it would be a success
        Meta__StatusCause *cause =
            MSG_NEW(arena, Meta__StatusCause, meta__status_cause__descriptor);
        cause->reason = "ExitCode";
        cause->message = (char *)code;
        status->details = MSG_NEW(arena, Meta__StatusDetails, meta__status_details__descriptor);
        status->details->n_causes = 1;
        status->details->causes = ARENA_ARRAY(arena, Meta__StatusCause *, 1);
        status->details->causes[0] = cause;
    }
    send_status(r, status);
}

void remote_output(remote_t *r, const Api__ExecOutput *output) {
    if (r->lingers) return;
    bytes_t data = {output->data.data, output->data.len};
    bool is_stderr = output->channel == API__EXEC_OUTPUT__CHANNEL__STDERR;
    if (output->channel == API__EXEC_OUTPUT__CHANNEL__EXIT)
        send_exit(r, output);
    else if (!(is_stderr ? r->drops_stderr : r->drops_stdout))
        channels_send(r->channels, is_stderr ? CHANNEL_STDERR : CHANNEL_STDOUT, data);
    remote_run(r);
}

void remote_set_outputs(remote_t *r, bool drops_stdout, bool drops_stderr) {
    r->drops_stdout = drops_stdout;
    r->drops_stderr = drops_stderr;
    if (upgrade_of(r->http) != UPGRADE_WEBSOCKET) return;
    // Clients wait for an empty frame as the sign that the command's streams are open.
    uint8_t first = !drops_stdout ? CHANNEL_STDOUT : !drops_stderr ? CHANNEL_STDERR : CHANNEL_ERROR;
    channels_send(r->channels, first, bytes_of_str(""));
    watch(r);
}

void remote_await_streams(remote_t *r) {
    channels_await(r->channels, CHANNEL_ERROR);
    if (!r->drops_stdout) channels_await(r->channels, CHANNEL_STDOUT);
    if (!r->drops_stderr && !r->is_terminal) channels_await(r->channels, CHANNEL_STDERR);
    if (r->is_terminal) channels_await(r->channels, CHANNEL_RESIZE);
}

void remote_log(remote_t *r, bytes_t lines) {
    if (lines.len) channels_send(r->channels, CHANNEL_STDOUT, lines);
    remote_run(r);
}

void remote_end(remote_t *r, const Meta__Status *failure) {
    r->ask = 0;
    Api__ExecOutput well = API__EXEC_OUTPUT__INIT;
    if (!r->has_status && failure)
        send_status(r, failure);
    else if (!r->has_status)
        send_exit(r, &well);
    channels_close(r->channels);
    remote_run(r);
}

// ---- life ---------------------------------------------------------------------------------------
remote_t *remote_new(actor_t *me, http_exchange_t *x, uint64_t ask, int fd, bytes_t extra,
                     bool is_terminal) {
    bool is_spdy = upgrade_of(x) == UPGRADE_SPDY;
    remote_t *r = NEW(remote_t);
    *r = (remote_t){.me = me, .http = x, .ask = ask, .fd = fd, .is_terminal = is_terminal};
    r->has_plain_errors = upgrade_has_plain_errors(x);
    r->channels = channels_new(fd, extra, is_spdy, on_message, r);
    if (upgrade_has_base64(x, UPGRADE_FOR_COMMAND)) channels_use_base64(r->channels);
    watch(r);
    return r;
}

static bool ignore_message(void *arg, uint8_t channel, bytes_t payload) { return true; }

remote_t *remote_new_log(actor_t *me, http_exchange_t *x, uint64_t ask, int fd, bytes_t extra) {
    remote_t *r = NEW(remote_t);
    *r = (remote_t){.me = me, .http = x, .ask = ask, .fd = fd, .has_status = true};
    r->channels = channels_new_plain(fd, extra, ignore_message, r);
    if (upgrade_has_base64(x, UPGRADE_FOR_LOG)) channels_use_base64(r->channels);
    watch(r);
    return r;
}

void remote_destroy(remote_t **remote) {
    remote_t *r = *remote;
    if (!r) return;
    if (r->events) actor_unwatch_fd(r->me, r->fd);
    channels_destroy(&r->channels);
    free(r);
    *remote = NULL;
}
