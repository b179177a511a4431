#include "actors/machine/settings/settings.h"
#include "actors/machine/settings/value_forms.h"
#include "runtime/base/fs.h"
#include "runtime/format/json_writer.h"
#include <unistd.h>

const char *settings_file(arena_t *arena, settings_input_t input) {
    return arena_printf(arena, "%s/" SETTINGS_FILE, input.config);
}

const char *settings_flags_file(arena_t *arena, settings_input_t input) {
    return arena_printf(arena, "%s/" SETTINGS_FLAGS_FILE, input.data);
}

static err_t read_map(arena_t *arena, const char *path, node_t **ret_map, why_t *why) {
    *ret_map = node_new(arena, NODE_MAP);
    return config_file_is_absent(path) ? ERR_OK : config_tree_load_map(arena, path, ret_map, why);
}

// ---- flags --------------------------------------------------------------------------------------
// Returns NULL if the flag is not on the command line. A flag for a list may be repeated.
static const char *typed_value(arena_t *arena, const option_values_t *typed, const setting_t *s) {
    const char *value = NULL;
    for (size_t i = 0; i < typed->len; i++) {
        if (!streq(typed->at[i].name, s->flag)) continue;
        bool extends = !is_empty(value) && setting_field(s)->type == CONFIG_STRINGS;
        value =
            extends ? arena_printf(arena, "%s,%s", value, typed->at[i].value) : typed->at[i].value;
    }
    // Later starts have another working directory. config_values.c refuses ~ and variables.
    if (!(s->traits & SETTING_PATH) || is_empty(value) || strchr("/~$", *value)) return value;
    CLEANUP(free_charp) char *here = getcwd(NULL, 0);
    return here ? arena_printf(arena, "%s/%s", here, value) : value;
}

static err_t read_flags(arena_t *arena, settings_input_t input, node_t **ret_map, bool *ret_is_new,
                        why_t *why) {
    *ret_is_new = false;
    err_t err = read_map(arena, settings_flags_file(arena, input), ret_map, why);
    for (const setting_t *s = setting_table; !err && s->key; s++) {
        const char *value = typed_value(arena, input.flags, s);
        if (!value) continue;
        *ret_is_new |= !streq(or_empty(node_get_str(*ret_map, s->key)), value);
        node_remove(*ret_map, s->key);
        if (*value) node_put(arena, *ret_map, s->key, node_str(arena, value));
    }
    return err;
}

bool settings_has_new_flags(settings_input_t input) {
    CLEANUP(arena_done) arena_t arena = {0};
    node_t *flags;
    bool is_new;
    return input.flags->len && !read_flags(&arena, input, &flags, &is_new, NULL) && is_new;
}

err_t settings_save_flags(settings_input_t input, why_t *why) {
    if (!input.flags->len) return ERR_OK;
    CLEANUP(arena_done) arena_t arena = {0};
    node_t *flags;
    bool is_new;
    err_t err = read_flags(&arena, input, &flags, &is_new, why);
    if (err || !is_new) return err;
    text_t text = {.arena = &arena};
    text_add(&text, "# Written by troupe: flags of earlier starts. They win over config.yaml.\n");
    // Without keys it must still differ from a lost file (needed_files.h).
    if (!flags->first) text_add(&text, "{}\n");
    for (const node_t *n = flags->first; n; n = n->next)
        if (config_is_scalar(n))
            text_addf(&text, "%s: %s\n", n->key, json_printf(&arena, "'%s'", n->text));
    return fs_replace(settings_flags_file(&arena, input), text.at, text.len, 0600, why);
}

// ---- both files ---------------------------------------------------------------------------------
static err_t rewrite_forms(arena_t *arena, const char *file, node_t *map, why_t *why) {
    err_t err = value_forms_of_eviction(arena, file, map, why);
    for (node_t *n = map->first; n; n = n->next) {
        const setting_t *s = setting_find(n->key);
        if (s && n->type == NODE_STRING && setting_field(s)->type == CONFIG_STRINGS)
            value_forms_split(arena, n);
    }
    return err;
}

err_t settings_load(arena_t *arena, settings_input_t input, settings_t *ret, why_t *why) {
    bool is_new;
    *ret = (settings_t){.arena = arena,
                        .file = settings_file(arena, input),
                        .flags_file = settings_flags_file(arena, input)};
    err_t err = read_map(arena, ret->file, &ret->in_file, why);
    if (!err) err = read_flags(arena, input, &ret->in_flags, &is_new, why);
    if (err) return err;
    err = rewrite_forms(arena, ret->file, ret->in_file, why);
    return err ? err : rewrite_forms(arena, "flags", ret->in_flags, why);
}

const char *settings_shared_folder(arena_t *arena, settings_input_t input) {
    return arena_printf(arena, "%s/%s", input.data,
                        input.shared_folder ? input.shared_folder : SETTINGS_SHARED_FOLDER);
}

const char *settings_shared_file(arena_t *arena, settings_input_t input) {
    return arena_printf(arena, "%s/" SETTINGS_SHARED_FILE, settings_shared_folder(arena, input));
}

err_t settings_refuse_shared(const char *file, err_t err, why_t *why) {
    return why_set(why, err,
                   "%1$s is damaged. Type `sudo troupe accept loss %1$s`. If this master has got "
                   "settings by its join, replace it then: `sudo troupe token create --replace "
                   "NAME` on another one",
                   file);
}

// Only root can read them. Other users can only look at the settings.
err_t settings_load_shared(settings_t *settings, settings_input_t input, why_t *why) {
    enum { SHARED_MAX_BYTES = 4 << 20 };
    arena_t *arena = settings->arena;
    text_t json = {.arena = arena};
    node_t *all;
    settings->shared_file = settings_shared_file(arena, input);
    if (config_file_is_absent(settings->shared_file)) return ERR_OK;
    err_t err = fs_read(settings->shared_file, SHARED_MAX_BYTES, &json, why);
    if (err == ERR_PERMISSION && geteuid()) return ERR_OK;
    if (err) return why_wrap(why, err, "%s", settings->shared_file);
    err = node_parse_json(arena, text_str(&json), json.len, SIZE_MAX, &all, why);
    if (err) return settings_refuse_shared(settings->shared_file, err, why);
    settings->in_shared = node_new(arena, NODE_MAP);
    for (const setting_t *s = setting_table; s->key; s++) {
        const node_t *value = s->traits & SETTING_SHARED ? node_get(all, s->key) : NULL;
        if (value && s->traits & SETTING_PATH)
            value = node_str(arena, arena_printf(arena, "%s/%s",
                                                 settings_shared_folder(arena, input), s->key));
        if (value) node_put(arena, settings->in_shared, s->key, node_dup(arena, value));
    }
    if (node_get(settings->in_shared, "auditPolicy"))
        node_put(arena, settings->in_shared, "auditLog",
                 node_str(arena, arena_printf(arena, "%s/" SETTINGS_AUDIT_LOG, input.data)));
    return ERR_OK;
}

config_place_t settings_in_file(const settings_t *settings, const setting_t *setting) {
    const node_t *own = node_get(settings->in_file, setting->key);
    const node_t *shared = own ? NULL : node_get(settings->in_shared, setting->key);
    return shared ? (config_place_t){settings->shared_file, shared}
                  : (config_place_t){settings->file, own};
}

config_place_t settings_in_flags(const settings_t *settings, const setting_t *setting) {
    const node_t *node = node_get(settings->in_flags, setting->key);
    if (!node || node->line) return (config_place_t){settings->flags_file, node};
    return (config_place_t){arena_printf(settings->arena, "--%s", setting->flag), node};
}

const char *settings_place_text(arena_t *arena, config_place_t at) {
    return at.node->line ? arena_printf(arena, "%s:%u", at.file, at.node->line) : at.file;
}

// ---- another address ----------------------------------------------------------------------------
// Changes only that line, so comments and the order of keys stay.
static err_t replace_value(arena_t *arena, config_place_t at, const char *value, why_t *why) {
    enum { FILE_MAX_BYTES = 1 << 20 };
    text_t old = {.arena = arena}, new = {.arena = arena};
    err_t err = fs_read(at.file, FILE_MAX_BYTES, &old, why);
    if (err) return err;
    const char *line = text_str(&old);
    for (unsigned n = 1; n < at.node->line && strchr(line, '\n'); n++)
        line = strchr(line, '\n') + 1;
    const char *key = strstr(line, at.node->key), *found = key ? strstr(key, at.node->text) : NULL;
    if (!found)
        return why_set(why, ERR_INVALID, "set %s in %s to %s", at.node->key, at.file, value);
    text_addf(&new, "%.*s%s%s", (int)(found - old.at), old.at, value,
              found + strlen(at.node->text));
    return fs_replace(at.file, new.at, new.len, FS_KEEP_MODE, why);
}

err_t settings_follow_address(settings_input_t input, const char *old_ip, const char *new_ip,
                              why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    settings_t settings;
    err_t err = settings_load(&arena, input, &settings, why);
    for (const setting_t *s = setting_table; !err && s->key; s++) {
        const config_place_t places[] = {settings_in_file(&settings, s),
                                         settings_in_flags(&settings, s)};
        for (size_t i = 0; !err && s->traits & SETTING_ADDRESS && i < LENGTH_OF(places); i++)
            if (places[i].node && places[i].node->line &&
                streq(or_empty(places[i].node->text), old_ip))
                err = replace_value(&arena, places[i], new_ip, why);
    }
    return err;
}
