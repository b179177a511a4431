// backup_env - reads and prints the format of backup.env: a password and credentials. Pure.
//
// A line is NAME=VALUE. The value is taken as it is, but for one pair of quotes.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define BACKUP_ENV_FILE     "backup.env" // in the configuration folder
#define BACKUP_ENV_PASSWORD "RESTIC_PASSWORD"
#define BACKUP_ENV_LOCATION "TROUPE_BACKUP_LOCATION"

typedef struct {
    const char *location, *password; // NULL: the text has none
    const char **variables;          // the other lines, as "NAME=VALUE"
    size_t variables_len;
    const char *mistake; // a shell would read another password; NULL: it would not
} backup_env_t;

// `path` names the text in messages, which never have a value.
err_t backup_env_parse(arena_t *arena, const char *path, const char *text, backup_env_t *ret,
                       why_t *why) MUST_USE;
// Fails for a value that this module and a shell would not both read back.
err_t backup_env_print(arena_t *arena, const backup_env_t *env, const char **ret_text,
                       why_t *why) MUST_USE;
// Returns the value of one of the `variables`, or NULL.
const char *backup_env_get(const backup_env_t *env, const char *name);
// Replaces or adds one of them.
void backup_env_set(arena_t *arena, backup_env_t *env, const char *name, const char *value);
bool backup_env_has_same_secrets(const backup_env_t *a, const backup_env_t *b);
// Returns the address without "local:" before a folder, and without slashes at its end.
const char *backup_env_address(arena_t *arena, const char *url);
// Returns an address such as rest:https://USER:PASSWORD@HOST without its password.
const char *backup_env_hide_password(arena_t *arena, const char *url);
