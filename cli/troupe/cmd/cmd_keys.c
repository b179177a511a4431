#include "actors/machine/membership/key_files.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include <ctype.h>

typedef struct {
    const char *dir;
    bool force, help;
} keys_t;

static const option_t options[] = {
    {"dir", 0, OPTION_STRING, offsetof(keys_t, dir), "DIR", "where to [/etc/troupe/keys]"},
    {"force", 0, OPTION_FLAG, offsetof(keys_t, force), NULL, "replace keys that exist"},
    {"help", 'h', OPTION_FLAG, offsetof(keys_t, help), NULL, "this text"},
    {NULL},
};

static err_t make_keys(const char *dir, const char *name, bool force, why_t *why) {
    CLEANUP(free_charp) char *allowed = str_printf("%s/allowed", dir);
    err_t err = fs_make_dirs(allowed, 0755, why);
    if (!err) err = key_files_create(dir, name, force, why);
    if (!err) printf("%s/%s.cert (public)\n%s/%s.cert_secret (secret)\n", dir, name, dir, name);
    return err;
}

err_t cmd_keys(int argc, char **argv, why_t *why) {
    keys_t keys = {.dir = "/etc/troupe/keys"};
    const char *name = NULL;
    size_t positional_len;
    err_t e = options_parse(options, argc - 1, argv + 1, &keys, &name, 1, &positional_len, why);
    if (e) return e;
    if (keys.help)
        return cmd_help("troupe keys NAME [OPTIONS]",
                        "Creates a key pair for connections between machines. NAME.cert_secret is "
                        "secret and stays on\n"
                        "the machine NAME. Copy NAME.cert to the folder keys/allowed of the "
                        "machines that it connects\n"
                        "to.",
                        options);
    if (!name) return why_set(why, ERR_USAGE, "give a NAME");
    for (const char *at = name; *at; at++)
        if (!isalnum((unsigned char)*at) && (at == name || !strchr("-._", *at)))
            return why_set(why, ERR_USAGE, "\"%s\": letters, digits, '-', '.' and '_' only", name);
    return make_keys(keys.dir, name, keys.force, why);
}
