// status: the state of the cluster at a glance, and the next step if something is wrong.
#include "actors/machine/status/status_query.h"
#include "actors/shared/status/status_page.h"
#include "cli/troupe/cmd.h"

typedef struct {
    store_ops_t ops;
    const char *output;
    bool is_strict;
} status_flags_t;

static const option_t options[] = {
    {"output", 'o', OPTION_STRING, offsetof(status_flags_t, output), "FORMAT",
     "json: for programs, with the list `problems`"},
    {"strict", 0, OPTION_FLAG, offsetof(status_flags_t, is_strict), NULL,
     "exit with 1 if there is any problem"},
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
    if (status.output && !streq(status.output, "json"))
        return why_set(why, ERR_USAGE, "--output: must be json");
    CLEANUP(arena_done) arena_t arena = {0};
    cluster_status_t now;
    problems_t problems;
    text_t out = {.arena = &arena};
    err = status_query_problems(&status.ops, &arena, &now, &problems, why);
    if (status.output)
        status_page_print_json(&now, &problems, &out);
    else if (!err)
        status_page_print(&now, &problems, &out);
    fputs(text_str(&out), stdout);
    fflush(stdout);
    if (err || !status.is_strict || !problems.len) return err;
    return why_set(why, ERR_UNAVAILABLE, "%zu problem%s", problems.len,
                   problems.len == 1 ? "" : "s");
}
