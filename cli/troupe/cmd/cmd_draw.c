// Draws the cluster that runs, or the one that topology files would start, as SVG.
#include "actors/machine/topology/vars.h"
#include "actors/shared/command/client.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/view/cluster_drawing.h"
#include "runtime/base/log.h"

enum { DRAW_TIMEOUT_MS = 5000, DRAW_FILES_MAX = 256 };

typedef struct {
    const char *run, *socket;
    bool help;
} draw_t;

static const option_t options[] = {
    {"run-dir", 0, OPTION_STRING, offsetof(draw_t, run), "DIR", "sockets [/run/troupe]"},
    {"socket", 0, OPTION_STRING, offsetof(draw_t, socket), "PATH",
     "the cluster's command socket [RUN-DIR/troupe.sock]"},
    {"help", 'h', OPTION_FLAG, offsetof(draw_t, help), NULL, "this text"},
    {NULL},
};

// FILE:NODE. The file may have placeholders for keys and addresses: nothing is started here.
static err_t load_file(arena_t *arena, const char *word, topology_t *ret, why_t *why) {
    const char *colon = strrchr(word, ':');
    const char *node = colon ? colon + 1 : "node";
    const char *file = colon ? arena_strndup(arena, word, (size_t)(colon - word)) : word;
    if (!*file || !*node) return why_set(why, ERR_USAGE, "\"%s\": want FILE or FILE:NODE", word);
    topology_vars_t vars = {.data = "/var/lib/troupe",
                            .run = "/run/troupe",
                            .config = "/etc/troupe",
                            .node = node,
                            .node_ip = "127.0.0.1"};
    return topology_load(arena, file, &vars, ret, why);
}

static err_t parts_of_files(arena_t *arena, const char *const *files, size_t len,
                            cluster_parts_t *ret, why_t *why) {
    topology_t *topologies = ARENA_ARRAY(arena, topology_t, len);
    for (size_t i = 0; i < len; i++) {
        err_t err = load_file(arena, files[i], &topologies[i], why);
        if (err) return err;
    }
    *ret = parts_from_topologies(arena, topologies, len);
    return ERR_OK;
}

static err_t parts_of_cluster(arena_t *arena, const draw_t *draw, cluster_parts_t *ret,
                              why_t *why) {
    client_options_t to = {.socket = vars_socket(arena, draw->socket, draw->run),
                           .timeout_ms = DRAW_TIMEOUT_MS};
    client_t *client;
    err_t err = client_new(&to, &client, why);
    if (err) return err;
    Actor__ListActors list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    void *infos;
    failure_t failure;
    err = client_call(client, arena, "apiserver", &list.base, &actor__actor_infos__descriptor,
                      &infos, &failure);
    if (err)
        why_set(why, err, "%s", failure.message);
    else
        *ret = parts_from_actors(arena, infos);
    client_destroy(&client);
    return err;
}

err_t cmd_draw(int argc, char **argv, why_t *why) {
    draw_t draw = {0};
    const char *files[DRAW_FILES_MAX];
    size_t files_len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &draw, files, DRAW_FILES_MAX, &files_len, why);
    if (err) return err;
    if (draw.help)
        return cmd_help("troupe draw [FILE[:NODE]…] [OPTIONS] > cluster.svg",
                        "Draws the processes of the running cluster, their actors and links as an "
                        "SVG picture.\n"
                        "With topology files it draws the cluster that they would start: one file "
                        "for each machine,\nwith the name of its node.",
                        options);
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR);
    arena_t arena = {0};
    cluster_parts_t parts;
    err = files_len ? parts_of_files(&arena, files, files_len, &parts, why)
                    : parts_of_cluster(&arena, &draw, &parts, why);
    if (!err) {
        text_t out = TEXT_HEAP;
        cluster_drawing(&parts, &out);
        fputs(text_str(&out), stdout);
        text_done(&out);
    }
    arena_done(&arena);
    return err;
}
