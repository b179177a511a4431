// status: the state of the cluster at a glance, and the next step if something is wrong.
#include "cli/troupe/cmd.h"
#include "cli/troupe/dev/dev_folder.h"
#include "cli/troupe/view/status_query.h"

typedef struct {
    store_ops_t ops;
} status_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(status_flags_t, ops.vars),
    {"help", 'h', OPTION_FLAG, offsetof(status_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

err_t cmd_status(int argc, char **argv, why_t *why) {
    status_flags_t status = {0};
    size_t positional_len;
    err_t err = options_parse(options, argc - 1, argv + 1, &status, NULL, 0, &positional_len, why);
    if (err) return err;
    if (status.ops.help)
        return cmd_help("troupe status [OPTIONS]",
                        "Shows which master leads, which members of the store are missing or "
                        "behind, how many may\nstill fail, problems of nodes and active "
                        "faults, and what to do next.",
                        options);
    arena_t arena = {0};
    cluster_status_t now = {0};
    topology_vars_t *vars = &status.ops.vars;
    vars_follow_socket(&arena, vars);
    bool is_dev = vars->run && !vars->data && dev_folder_is(vars->run);
    if (is_dev) vars->data = vars->run;
    err = store_vars_complete(&arena, &status.ops.vars, why);
    if (!err) err = status_query(&status.ops, &arena, &now, why);
    if (is_dev) now.backup = NULL; // it makes none
    if (!err) {
        text_t out = TEXT_HEAP;
        cluster_status(&now, &out);
        fputs(text_str(&out), stdout);
        text_done(&out);
    }
    arena_done(&arena);
    return err;
}
