// settings - reads the settings of a machine from CONFIG/config.yaml and from flags.
//
// The flags of a start stay in DATA/flags.yaml. Child processes, systemd's unit and later starts
// read them there. An empty value (`--max-pods=`) removes a flag from that file.
// role.h has the precedence of these and the other sources.
#pragma once
#include "actors/machine/settings/setting_table.h"
#include "actors/shared/host/settings_folder.h"
#include "runtime/io/config_tree.h"

#define SETTINGS_FILE       "config.yaml"
#define SETTINGS_FLAGS_FILE "flags.yaml"

typedef struct {
    const char *config, *data;    // folders
    const option_values_t *flags; // of this command line
    const char *shared_folder;    // in the data folder; NULL: SETTINGS_SHARED_FOLDER
} settings_input_t;

// The place that sets a value. `node` is NULL if there is none.
typedef struct {
    const char *file; // for a flag of this command line: "--max-pods"; the node's line is 0 then
    const node_t *node;
} config_place_t;

typedef struct {
    arena_t *arena;
    const char *file, *flags_file;
    node_t *in_file, *in_flags; // maps, also with unknown keys
    const char *shared_file;    // this and the next are NULL before settings_load_shared
    node_t *in_shared;
} settings_t;

// A missing file has no settings. The flags in `input` are laid over the stored ones. In the arena.
err_t settings_load(arena_t *arena, settings_input_t input, settings_t *ret, why_t *why) MUST_USE;
// Adds the cluster's values. A key that names a file gets the path of its copy.
err_t settings_load_shared(settings_t *settings, settings_input_t input, why_t *why) MUST_USE;
const char *settings_shared_folder(arena_t *arena, settings_input_t input);
const char *settings_shared_file(arena_t *arena, settings_input_t input);
// Returns `err`, with the next steps for such a file that cannot be parsed.
err_t settings_refuse_shared(const char *file, err_t err, why_t *why) MUST_USE;
// Returns the place in config.yaml, or else in the cluster's values.
config_place_t settings_in_file(const settings_t *settings, const setting_t *setting);
config_place_t settings_in_flags(const settings_t *settings, const setting_t *setting);
// Returns "FILE:LINE", or the flag.
const char *settings_place_text(arena_t *arena, config_place_t at);

const char *settings_file(arena_t *arena, settings_input_t input);
const char *settings_flags_file(arena_t *arena, settings_input_t input);
// Returns true if settings_save_flags would change the stored flags.
bool settings_has_new_flags(settings_input_t input);
// Stores the flags in `input` for later starts. The data folder must exist.
err_t settings_save_flags(settings_input_t input, why_t *why) MUST_USE;
// Replaces `old_ip` in both files, wherever it is the value of a SETTING_ADDRESS.
err_t settings_follow_address(settings_input_t input, const char *old_ip, const char *new_ip,
                              why_t *why) MUST_USE;
