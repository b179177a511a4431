#include "actors/machine/supervisor/cluster.h"
#include "cli/troupe/cmd.h"

typedef struct {
    cluster_options_t cluster;
    bool processes;
} up_t;

static const option_t options[] = {
    {"file", 'f', OPTION_STRING, offsetof(up_t, cluster.topology), "FILE",
     "the topology [that of the last start, else CONFIG-DIR/topology.yaml, else a new cluster]"},
    {"processes", 0, OPTION_FLAG, offsetof(up_t, processes), NULL,
     "run every actor in a separate process"},
    CLUSTER_OPTIONS(up_t, cluster),
    {NULL},
};

err_t cmd_up(int argc, char **argv, why_t *why) {
    up_t up = {0};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &up, NULL, 0, &positional_len, why);
    if (e) return e;
    if (up.cluster.help)
        return cmd_help("troupe up [OPTIONS]",
                        "Starts a cluster on this machine: store, API server, scheduler, "
                        "controllers, and a node\n"
                        "that runs pods. It runs until `troupe down`, SIGTERM or Ctrl-C. "
                        "Containers continue to run\n"
                        "after that, and the next start takes them over.\n"
                        "`troupe token create` lets other machines join. Until then their ports "
                        "are closed.\n"
                        "If the data folder was last used with another topology, that is started "
                        "again.\n"
                        "On a new data folder it is topology.yaml of the configuration folder, if "
                        "that exists;\n"
                        "`-f @all-in-one` starts a cluster of one machine instead.\n"
                        "config.yaml and component files are read from the configuration "
                        "folder if they exist.\n"
                        "With -d it starts systemd's unit troupe.service, if that is enabled.\n"
                        "RUN-DIR/kubeconfig is written for kubectl; it belongs to the user who "
                        "called sudo.",
                        options);
    up.cluster.builtin = up.processes ? "@all-in-one-processes" : "@all-in-one";
    up.cluster.wants_builtin = up.processes;
    up.cluster.writes_kubeconfig = true;
    up.cluster.is_plain_up = !up.processes && !up.cluster.topology && !up.cluster.log &&
                             !up.cluster.vars.node && !up.cluster.vars.node_ip;
    return cluster_start(&up.cluster, argv - 1, why);
}
