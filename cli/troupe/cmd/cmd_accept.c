// cmd_accept - ends a refusal or a wait by a person's decision, so that no file is edited by hand.
#include "actors/machine/accept/accept_loss.h"
#include "actors/machine/accept/accept_state.h"
#include "actors/machine/admin/store_ops.h"
#include "cli/troupe/cmd.h"

typedef struct {
    const char *name, *help;
    accept_fn *run;
    bool has_path, needs_stop;
} accept_row_t;

static const accept_row_t rows[] = {
    {"loss", "go on without that disk, folder or damaged file", accept_loss, .has_path = true},
    {"data", "use the data folder, though it is outdated or of another cluster", accept_data,
     .needs_stop = true},
    {"keys", "use the keys in DATA/pki as they are; an only master makes lost ones anew",
     accept_keys, .needs_stop = true},
    {"store", "go back to that store, after a restore, a recovery or a rebuild", accept_store,
     .has_path = true, .needs_stop = true},
    {"cluster", "let a worker serve masters that were founded anew; its pods end", accept_cluster,
     .needs_stop = true},
    {"original", "start a machine that was taken for a clone", accept_original, .needs_stop = true},
    {"settings", "restore a backup that is newer than this machine's settings", accept_settings},
    {"ports", "let Troupe take ports that another program has just had", accept_ports},
};

typedef struct {
    topology_vars_t vars;
    bool help;
} accept_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(accept_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(accept_flags_t, help), NULL, "this text"},
    {NULL},
};

static err_t print_help(arena_t *arena) {
    text_t text = {.arena = arena};
    text_add(&text, "Troupe stops or waits when it finds something else than it has recorded. Type "
                    "this\ncommand when that message advises it, and the change is intended.\n");
    for (const accept_row_t *row = rows; row < rows + LENGTH_OF(rows); row++)
        text_addf(&text, "\n%-11s %s",
                  arena_printf(arena, "%s%s", row->name, row->has_path ? " PATH" : ""), row->help);
    return cmd_help("troupe accept WHAT [PATH] [OPTIONS]", text_str(&text), options);
}

static err_t run(arena_t *arena, const accept_row_t *row, const topology_vars_t *vars,
                 const char *path, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    err_t err = row->needs_stop ? accept_lock_stopped(arena, vars, &lock, why) : ERR_OK;
    if (!err) err = row->run(arena, vars, path ? vars_absolute(arena, path) : NULL, why);
    if (err != ERR_NOT_FOUND || row->has_path) return err;
    return why_set(why, err, "nothing was changed: the Troupe of %s does not need this",
                   vars->data);
}

err_t cmd_accept(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    accept_flags_t flags = {0};
    const char *words[2] = {"", NULL};
    size_t len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &flags, words, LENGTH_OF(words), &len, why);
    if (err || flags.help) return err ? err : print_help(&arena);
    for (const accept_row_t *row = rows; row < rows + LENGTH_OF(rows); row++) {
        if (!streq(row->name, words[0]) || row->has_path == is_empty(words[1])) continue;
        flags.vars.node_ip = "127.0.0.1"; // the machine's address may be missing, too
        err = store_vars_complete(&arena, &flags.vars, why);
        return err ? err : run(&arena, row, &flags.vars, words[1], why);
    }
    return why_set(why, ERR_USAGE,
                   "type the line that a message has printed; see `troupe accept --help`");
}
