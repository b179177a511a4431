// address - shows or changes the addresses at which this machine connects to masters and the
// witness. It works on the folder of machines alone, so it needs no running cluster.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/print/table.h"

enum { CHANGES_MAX = 16, ADDRESS_COLUMNS = 4 };

typedef struct {
    topology_vars_t vars;
    bool help;
} address_args_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(address_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(address_args_t, help), NULL, "this text"},
    {NULL},
};

static err_t print_addresses(arena_t *arena, const char *dir, why_t *why) {
    static const char *const heads[ADDRESS_COLUMNS] = {"NAME", "ROLE", "ADDRESS", "STATE"};
    known_machine_t *files;
    size_t len, rows = 1;
    err_t err = machine_files_read(arena, dir, &files, &len, why);
    if (err) return err;
    const char **cells = ARENA_ARRAY(arena, const char *, (len + 1) * ADDRESS_COLUMNS);
    memcpy(cells, heads, sizeof heads);
    for (const known_machine_t *m = files; m < files + len; m++) {
        const char *state = *m->moved_from ? arena_printf(arena, "moved from %s", m->moved_from)
                            : m->is_kept   ? "confirmed"
                                           : "not confirmed";
        const char *row[ADDRESS_COLUMNS] = {m->name, m->role, m->address, state};
        if (machine_role_stores(m->role)) memcpy(&cells[rows++ * ADDRESS_COLUMNS], row, sizeof row);
    }
    if (rows == 1)
        return why_set(why, ERR_NOT_FOUND,
                       "%s names no master: `troupe init` or `troupe join` did not set up this "
                       "machine",
                       dir);
    text_t out = {.arena = arena};
    table_print_cells(cells, rows, ADDRESS_COLUMNS, NULL, &out);
    fputs(text_str(&out), stdout);
    return ERR_OK;
}

static err_t check_change(arena_t *arena, const char *dir, const char *word,
                          known_machine_t *ret_file, why_t *why) {
    const char *equals = strchr(word, '=');
    if (!equals) return why_set(why, ERR_USAGE, "\"%s\": write NAME=ADDRESS", word);
    const char *name = arena_strndup(arena, word, (size_t)(equals - word));
    if (!machine_address_is_valid(equals + 1))
        return why_set(why, ERR_USAGE, "\"%s\": want an IP address or a DNS name, without a port",
                       word);
    if (machine_files_read_one(arena, dir, name, ret_file, NULL) ||
        !machine_role_stores(ret_file->role))
        return why_set(why, ERR_NOT_FOUND,
                       "no master or witness is called \"%s\" in %s; `troupe address` lists them",
                       name, dir);
    return ERR_OK;
}

// Nothing is written unless all words are right.
static err_t change_addresses(arena_t *arena, const char *dir, const char *const *words, size_t len,
                              why_t *why) {
    known_machine_t files[CHANGES_MAX];
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++)
        err = check_change(arena, dir, words[i], &files[i], why);
    for (size_t i = 0; !err && i < len; i++)
        err = machine_files_move(dir, &files[i], strchr(words[i], '=') + 1, why);
    return err;
}

err_t cmd_address(int argc, char **argv, why_t *why) {
    address_args_t args = {0};
    const char *words[CHANGES_MAX];
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, words, CHANGES_MAX, &len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe address [NAME=ADDRESS…] [OPTIONS]",
                        "Shows or changes the addresses at which this machine connects to masters "
                        "and the witness.\n"
                        "A cluster follows a new address by itself while another master keeps its "
                        "address. If all\n"
                        "masters have moved, type the same line on every machine:\n\n"
                        "    sudo troupe address master-1=10.0.1.11 master-2=10.0.1.12 "
                        "master-3=10.0.1.13\n\n"
                        "It takes effect at once, or at the next start.",
                        options);
    arena_t arena = {0};
    err = admin_vars_complete(&arena, &args.vars, why);
    const char *dir = err ? NULL : closed_master_choose_machines(&arena, &args.vars);
    if (!err) err = change_addresses(&arena, dir, words, len, why);
    if (!err) err = print_addresses(&arena, dir, why);
    arena_done(&arena);
    return err;
}
