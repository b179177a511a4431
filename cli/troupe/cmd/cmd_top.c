// What the cluster does now: a screen that is drawn anew every second, or, into a pipe, once.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/command/client.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/view/top_view.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/unknown_fields.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include "runtime/base/wait.h"
#include <sys/ioctl.h>
#include <unistd.h>

enum { TOP_TIMEOUT_MS = 5000, TOP_INTERVAL_S = 1, TOP_PODS_MAX = 1000 };

typedef struct {
    const char *run, *socket;
    int64_t interval_s;
    bool once, help;
} top_t;

// What the cluster said at one moment; all of it is in the arena.
typedef struct {
    arena_t arena;
    void *actors, *faults; // Actor__ActorInfos, Actor__Faults
    const ProtobufCMessage **pods;
    size_t pods_len;
    int64_t taken_ms;
} top_sample_t;

static const option_t options[] = {
    {"interval", 0, OPTION_COUNT, offsetof(top_t, interval_s), "SECONDS",
     "time between two screens [1]"},
    {"once", 0, OPTION_FLAG, offsetof(top_t, once), NULL,
     "print one screen and exit; always so when the output is no terminal"},
    {"run-dir", 0, OPTION_STRING, offsetof(top_t, run), "DIR", "sockets [/run/troupe]"},
    {"socket", 0, OPTION_STRING, offsetof(top_t, socket), "PATH",
     "the cluster's command socket [RUN-DIR/troupe.sock]"},
    {"help", 'h', OPTION_FLAG, offsetof(top_t, help), NULL, "this text"},
    {NULL},
};

static err_t ask_pods(client_t *client, top_sample_t *s, why_t *why) {
    Api__Resource resource = {PROTOBUF_C_MESSAGE_INIT(&api__resource__descriptor)};
    resource.version = pod_kind.version;
    resource.plural = pod_kind.plural;
    resource.group = resource.namespace_ = resource.name = resource.subresource = "";
    Api__List list = {PROTOBUF_C_MESSAGE_INIT(&api__list__descriptor)};
    list.resource = &resource;
    list.limit = TOP_PODS_MAX;
    list.label_selector = list.field_selector = list.continue_ = "";
    list.resource_version = list.resource_version_match = "";
    void *answer;
    err_t err =
        admin_ask(client, &s->arena, &list.base, &api__list_reply__descriptor, &answer, why);
    if (err) return err;
    const Api__ListReply *reply = answer;
    s->pods = ARENA_ARRAY(&s->arena, const ProtobufCMessage *, reply->n_items + 1);
    for (size_t i = 0; i < reply->n_items && !err; i++) {
        void *pod;
        err = msg_unpack_stored(&s->arena, pod_kind.type,
                                (bytes_t){reply->items[i].data, reply->items[i].len}, &pod, why);
        if (!err) s->pods[s->pods_len++] = pod;
    }
    return err;
}

static err_t take(client_t *client, top_sample_t *s, why_t *why) {
    arena_done(&s->arena);
    *s = (top_sample_t){.taken_ms = clock_monotonic_ms()};
    Actor__ListActors actors = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    Actor__ListFaults faults = {PROTOBUF_C_MESSAGE_INIT(&actor__list_faults__descriptor)};
    err_t err = admin_ask(client, &s->arena, &actors.base, &actor__actor_infos__descriptor,
                          &s->actors, why);
    if (!err)
        err =
            admin_ask(client, &s->arena, &faults.base, &actor__faults__descriptor, &s->faults, why);
    return err ? err : ask_pods(client, s, why);
}

static void draw(const top_sample_t *now, const top_sample_t *earlier, bool is_screen) {
    struct winsize size = {0};
    if (is_screen) ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
    top_state_t state = {.actors = now->actors,
                         .earlier = earlier->actors,
                         .elapsed_ms = now->taken_ms - earlier->taken_ms,
                         .faults = now->faults,
                         .pods = now->pods,
                         .pods_len = now->pods_len,
                         .now_wall_ms = clock_wall_ms(),
                         .lines_max = size.ws_row > 1 ? size.ws_row - 1U : 0,
                         .columns_max = size.ws_col};
    text_t out = TEXT_HEAP;
    if (is_screen) text_add(&out, "\033[H\033[2J");
    top_view(&state, &out);
    fwrite(text_str(&out), 1, out.len, stdout);
    fflush(stdout);
    text_done(&out);
}

// A load needs two samples, so the first screen comes after one interval.
static err_t show(client_t *client, const top_t *top, why_t *why) {
    bool is_screen = !top->once && isatty(STDOUT_FILENO);
    top_sample_t samples[2] = {0};
    size_t turn = 0;
    err_t err = take(client, &samples[turn], why);
    while (!err) {
        wait_for((int64_t)(top->interval_s * 1000));
        err = take(client, &samples[!turn], why);
        if (!err) draw(&samples[!turn], &samples[turn], is_screen);
        turn = !turn;
        if (!is_screen) break;
    }
    arena_done(&samples[0].arena);
    arena_done(&samples[1].arena);
    return err;
}

err_t cmd_top(int argc, char **argv, why_t *why) {
    top_t top = {.interval_s = TOP_INTERVAL_S};
    size_t positional_len;
    err_t err = options_parse(options, argc - 1, argv + 1, &top, NULL, 0, &positional_len, why);
    if (err) return err;
    if (top.help)
        return cmd_help("troupe top [OPTIONS]",
                        "Shows active faults, links, the busiest actors and the pods of the "
                        "cluster, until Ctrl-C.\n"
                        "LOAD is the share of a processor core that an actor uses.",
                        options);
    if (top.interval_s < 1 || top.interval_s > 3600)
        return why_set(why, ERR_USAGE, "--interval must be 1 to 3600 seconds");
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR);
    arena_t arena = {0};
    client_options_t to = {.socket = vars_socket(&arena, top.socket, top.run),
                           .timeout_ms = TOP_TIMEOUT_MS};
    client_t *client;
    err = client_new(&to, &client, why);
    if (!err) {
        err = show(client, &top, why);
        client_destroy(&client);
    }
    arena_done(&arena);
    return err;
}
