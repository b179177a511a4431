// cmd_actor_process - reads the command line with which the parent starts one of its processes.
#include "actors/machine/supervisor/actor_process.h"
#include "cli/troupe/cmd.h"

static const option_t options[] = {
    VARS_NODE_OPTIONS(actor_process_options_t, vars),
    {"topology", 0, OPTION_STRING, offsetof(actor_process_options_t, topology), "FILE", NULL},
    {"process", 0, OPTION_STRING, offsetof(actor_process_options_t, process), "NAME", NULL},
    {"parent", 0, OPTION_COUNT, offsetof(actor_process_options_t, parent), "PID", NULL},
    {"restarts", 0, OPTION_COUNT, offsetof(actor_process_options_t, restarts), "N", NULL},
    {"separate", 0, OPTION_COUNT, offsetof(actor_process_options_t, separates), "N", NULL},
    {"renewed", 0, OPTION_COUNT, offsetof(actor_process_options_t, is_renewed), "N", NULL},
    {"last-reason", 0, OPTION_STRING, offsetof(actor_process_options_t, last_reason), "TEXT", NULL},
    {"set-aside", 0, OPTION_STRING, offsetof(actor_process_options_t, set_aside), "LINES", NULL},
    {NULL},
};

err_t cmd_actor_process(int argc, char **argv, why_t *why) {
    actor_process_options_t o = {.verb = argv[0]};
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &o, NULL, 0, &positional_len, why);
    if (!e && (!o.topology || !o.process || !o.parent))
        e = why_set(why, ERR_USAGE, "internal: started by troupe up and troupe run");
    return e ? e : actor_process_run(&o, why);
}
