// node: lists and ends the containers of this node, without the API. `ps` and `rm` ask the runtime
// itself, so they work when nothing else does.
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/setup/data_remove.h"
#include "actors/machine/supervisor/shutdown.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <fcntl.h>
#include <unistd.h>

enum { ID_SHOWN = 13, ARGS_MAX = 64 };

typedef struct {
    topology_vars_t vars;
    const char *socket;
    bool all, only_at_shutdown, help;
} node_options_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(node_options_t, vars),
    {"socket", 0, OPTION_STRING, offsetof(node_options_t, socket), "PATH",
     "containerd's [RUN/containerd.sock]"},
    {"all", 'a', OPTION_FLAG, offsetof(node_options_t, all), NULL,
     "ps: also those that have ended"},
    {"only-at-shutdown", 0, OPTION_FLAG, offsetof(node_options_t, only_at_shutdown), NULL,
     "stop: do nothing unless systemd shuts the machine down"},
    {"help", 'h', OPTION_FLAG, offsetof(node_options_t, help), NULL, "this text"},
    {NULL},
};

// ---- ps ---------------------------------------------------------------------------------------
static int by_age(const void *a, const void *b) {
    const Cri__Container *x = *(Cri__Container *const *)a, *y = *(Cri__Container *const *)b;
    return x->created_at < y->created_at   ? 1
           : x->created_at > y->created_at ? -1
                                           : strcmp(x->id, y->id);
}

static const char *state_name(Cri__ContainerState s) {
    static const char *const names[] = {"Created", "Running", "Exited", "Unknown"};
    return (size_t)s < LENGTH_OF(names) ? names[s] : "Unknown";
}

static err_t ps(runtime_client_t *client, bool all, why_t *why) {
    const Cri__ListContainersResponse *found;
    err_t e = runtime_client_containers(client, &found, why);
    if (e) return e;
    if (found->n_containers)
        qsort(found->containers, found->n_containers, sizeof *found->containers, by_age);
    printf("%-*s   %-8s   %-7s   %-8s   %-16s   %s\n", ID_SHOWN, "CONTAINER", "STATE", "ATTEMPT",
           "AGE", "NAME", "POD");
    for (size_t i = 0; i < found->n_containers; i++) {
        const Cri__Container *c = found->containers[i];
        if (!all && c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING) continue;
        const char *age = human_duration(client->arena, clock_wall_ms() - c->created_at / 1000000);
        printf("%-.*s   %-8s   %-7u   %-8s   %-16s   %s\n", ID_SHOWN, c->id,
               state_name(c->state), c->metadata ? c->metadata->attempt : 0, age,
               c->metadata ? c->metadata->name : "", runtime_client_pod_of(client, c));
    }
    return ERR_OK;
}

// ---- rm ---------------------------------------------------------------------------------------
static err_t find(const Cri__ListContainersResponse *all, const char *prefix, const char **ret_id,
                  why_t *why) {
    const char *found = NULL;
    for (size_t i = 0; i < all->n_containers; i++) {
        if (!has_prefix(all->containers[i]->id, prefix)) continue;
        if (found) return why_set(why, ERR_USAGE, "%s stands for more than one container", prefix);
        found = all->containers[i]->id;
    }
    if (!found) return why_set(why, ERR_NOT_FOUND, "no container %s on this node", prefix);
    *ret_id = found;
    return ERR_OK;
}

static err_t rm(runtime_client_t *client, const char *const *ids, size_t len, why_t *why) {
    const Cri__ListContainersResponse *all;
    err_t e = runtime_client_containers(client, &all, why);
    for (size_t i = 0; !e && i < len; i++) {
        const char *id = NULL;
        e = find(all, ids[i], &id, why);
        if (e) break;
        Cri__StopContainerRequest stop = {.base.descriptor =
                                              &cri__stop_container_request__descriptor,
                                          .container_id = id};
        Cri__RemoveContainerRequest remove = {.base.descriptor =
                                                  &cri__remove_container_request__descriptor,
                                              .container_id = id};
        e = runtime_client_call(client, "RuntimeService/StopContainer", &stop.base,
                                &cri__stop_container_response__descriptor, NULL, why);
        if (!e)
            e = runtime_client_call(client, "RuntimeService/RemoveContainer", &remove.base,
                                    &cri__remove_container_response__descriptor, NULL, why);
        if (!e) printf("%s\n", ids[i]);
    }
    return e;
}

// ---- stop -------------------------------------------------------------------------------------
// The unit runs it on every machine, also on one without a node or without a network.
static err_t stop_all(node_options_t *node, why_t *why) {
    if (node->only_at_shutdown && !unit_machine_is_stopping()) return ERR_OK;
    CLEANUP(arena_done) arena_t arena = {0};
    node->vars.node = "stop", node->vars.node_ip = "127.0.0.1"; // not asked here
    data_choice_follow(&arena, &node->vars);
    err_t e = vars_complete(&arena, &node->vars, why);
    if (!e) e = shutdown_pods(&arena, &node->vars, why);
    if (!e) shutdown_sync_volumes(&arena, node->vars.data);
    if (!e) e = data_unmount_subpaths(node->vars.data, why);
    if (!e)
        printf("The pods of this node are stopped. They run again after a restart of Troupe.\n");
    return e == ERR_NOT_FOUND && node->only_at_shutdown ? ERR_OK : e;
}

err_t cmd_node(int argc, char **argv, why_t *why) {
    node_options_t node = {0};
    const char *words[ARGS_MAX];
    size_t len;
    err_t e = options_parse(options, argc - 1, argv + 1, &node, words, ARGS_MAX, &len, why);
    if (e) return e;
    bool is_ps = len == 1 && streq(words[0], "ps"), is_rm = len > 1 && streq(words[0], "rm");
    if (node.help)
        return cmd_help("troupe node ps [-a] | rm CONTAINER… | stop [OPTIONS]",
                        "ps     lists the containers of this node, without the API\n"
                        "rm     kills containers. Pods that still need them start new ones\n"
                        "stop   ends all containers in order, until Troupe is started again",
                        options);
    if (len == 1 && streq(words[0], "stop")) return stop_all(&node, why);
    if (!is_ps && !is_rm)
        return why_set(why, ERR_USAGE, "say `ps`, or `rm` and containers, or `stop`");
    arena_t arena = {0};
    data_choice_follow(&arena, &node.vars);
    e = vars_complete(&arena, &node.vars, why);
    runtime_client_t client = {0};
    if (!e) e = runtime_client_open(&client, &arena, node.socket, node.vars.run, why);
    if (!e) e = is_ps ? ps(&client, node.all, why) : rm(&client, words + 1, len - 1, why);
    runtime_client_close(&client);
    arena_done(&arena);
    return e;
}
