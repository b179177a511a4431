#include "actors/machine/setup/former_keys.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/settings/settings.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/io/files.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include <errno.h>
#include <unistd.h>

#define BEFORE   ".before-"
#define GIVEN_UP ".given-up-"

static const char *keys_folder(arena_t *arena, const topology_vars_t *vars) {
    return folder_link_follow(arena, arena_printf(arena, "%s/pki", vars->data));
}

// The keys of a folder that cannot be renamed stay, and the other masters bring them up to date.
err_t former_keys_set_aside(arena_t *arena, const topology_vars_t *vars, const char *store,
                            why_t *why) {
    const char *dir = keys_folder(arena, vars);
    const char *kept =
        store ? aside_keys_path(arena, vars->data, store)
              : arena_printf(arena, "%s" BEFORE "%lld", dir, (long long)clock_wall_ms());
    if (!fs_has_content(dir)) return ERR_OK;
    if (rename(dir, kept)) return errno == EBUSY ? ERR_OK : why_errno(why, errno, "%s", dir);
    printf("the old keys are in %s\n", kept);
    const err_t err = fs_make_dirs(dir, 0700, why);
    return err ? err : aside_keys_add_settings(vars->data, kept, why);
}

// Returns 0 if the name does not end with this word and a time.
static long long time_of(const char *path, const char *word) {
    const char *dot = strrchr(path, '.');
    return dot && has_prefix(dot, word) ? strtoll(dot + strlen(word), NULL, 10) : 0;
}

static bool is_of_other_store(arena_t *arena, const char *keys, const char *store) {
    const char *owner = arena_printf(arena, "%.*s%s", (int)(strrchr(store, '.') - store), store,
                                     strrchr(keys, '.'));
    return !streq(owner, store) && !fs_is_missing(owner);
}

// Returns the first folder of keys that was set aside like this store, and not before it; or NULL.
// The keys have a later time if a replacement was interrupted.
static const char *keys_of(arena_t *arena, const char *dir, const char *store) {
    const char *word = time_of(store, BEFORE) ? BEFORE : GIVEN_UP;
    const char *parent = arena_strndup(arena, dir, (size_t)(strrchr(dir, '/') + 1 - dir));
    const char *prefix = arena_printf(arena, "%s%s", dir, word), *first = NULL, **names = NULL;
    size_t len = 0;
    if (time_of(store, word)) (void)!files_list(files_real(), parent, arena, &names, &len, NULL);
    for (size_t i = 0; i < len; i++) {
        const char *path = arena_printf(arena, "%s%s", parent, names[i]);
        if (has_prefix(path, prefix) && time_of(path, word) >= time_of(store, word) &&
            !is_of_other_store(arena, path, store) &&
            (!first || time_of(path, word) < time_of(first, word)))
            first = path;
    }
    return first;
}

// Renames the settings if the folder of keys `kept` has got no copy of them.
static err_t keep_settings(arena_t *arena, const topology_vars_t *vars, const char *kept,
                           why_t *why) {
    const char *path = settings_shared_file(arena, vars_settings(vars));
    const char *aside = arena_printf(arena, "%s%s", path, strrchr(kept, '.'));
    if (fs_is_missing(path) ||
        !fs_is_missing(arena_printf(arena, "%s/" SETTINGS_SHARED_FILE, kept)))
        return ERR_OK;
    const err_t err = files_rename(files_real(), path, aside, why);
    if (!err) printf("%s is called %s now.\n", path, aside);
    return err;
}

// The former keys keep their name until the last step, so an interrupted call finds them again.
err_t former_keys_bring_back(arena_t *arena, const topology_vars_t *vars, const char *store,
                             const char *given_up, why_t *why) {
    const char *dir = keys_folder(arena, vars), *former = keys_of(arena, dir, store);
    if (!former && fs_has_content(dir))
        printf(
            "No keys were set aside with %s, so this master keeps its present keys and shared "
            "settings.\nIf they were changed since, they may replace those of the other masters, "
            "and revoked tokens may be valid again.\nAfter the start, check `sudo troupe config "
            "show` and `sudo troupe status`.\n",
            store);
    if (!former) return ERR_OK;
    const char *settings = arena_printf(arena, "%s/" SETTINGS_SHARED_FILE, former);
    const char *kept = aside_keys_path(arena, vars->data, given_up);
    text_t json = {.arena = arena};
    err_t err = data_record_set_keys(vars, (key_record_t){0}, why);
    if (!err && !fs_is_missing(dir)) {
        err = files_rename(files_real(), dir, kept, why);
        if (!err) err = aside_keys_add_settings(vars->data, kept, why);
    }
    if (!err && !fs_is_missing(settings)) {
        err = fs_read(settings, KEYRING_FILE_MAX_BYTES, &json, why);
        if (!err) err = keep_settings(arena, vars, kept, why);
        if (!err) err = shared_settings_store(vars, text_str(&json), why);
        if (!err) (void)unlink(settings);
    }
    if (!err) err = files_rename(files_real(), former, dir, why);
    if (!err) printf("The keys and settings of %s are back. The others are in %s.\n", former, kept);
    return err;
}
