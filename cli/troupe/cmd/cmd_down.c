#include "actors/machine/supervisor/service.h"
#include "cli/troupe/cmd.h"

typedef struct {
    topology_vars_t vars;
    int64_t wait_s;
    bool help;
} down_t;

static const option_t options[] = {
    {"run-dir", 0, OPTION_STRING, offsetof(down_t, vars.run), "DIR",
     "sockets, pid file [/run/troupe]"},
    {"wait", 0, OPTION_COUNT, offsetof(down_t, wait_s), "SECONDS", "then it is killed [30]"},
    {"help", 'h', OPTION_FLAG, offsetof(down_t, help), NULL, "this text"},
    {NULL},
};

err_t cmd_down(int argc, char **argv, why_t *why) {
    down_t down = {.wait_s = SERVICE_STOP_WAIT_S};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &down, NULL, 0, &positional_len, why);
    if (e) return e;
    if (down.help)
        return cmd_help("troupe down [OPTIONS]",
                        "Stops the cluster that `troupe up` or `troupe run` started. Containers "
                        "continue to run.",
                        options);
    arena_t arena = {0};
    down.vars.node = "down", down.vars.node_ip = "127.0.0.1"; // not asked here
    e = vars_complete(&arena, &down.vars, why);
    if (!e) e = service_stop_within(&down.vars, down.wait_s, why);
    arena_done(&arena);
    return e;
}
