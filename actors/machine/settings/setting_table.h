// setting_table - defines the settings of a machine: the keys of config.yaml, and their flags.
//
// A setting stands for one option of a role. That option gives it its type, range and description.
// The flags, the reference page and the JSON schema are made from this table.
#pragma once
#include "runtime/io/config.h"
#include "runtime/io/options.h"

enum {
    SETTING_COMMON = 1,   // --help shows its flag
    SETTING_ADDS = 2,     // a list that extends that of the topology's `set:`
    SETTING_PROTECTS = 4, // Troupe does not start if its file is lost (needed_files.h)
    SETTING_MAP = 8,      // it may be written as a map (value_forms.h)
    SETTING_PATH = 16,    // its flag is stored as an absolute path
    SETTING_ADDRESS = 32, // an address of this machine
    SETTING_SHARED = 64,  // the cluster may have a value for all masters (shared_settings.h)
};

typedef struct {
    const char *key, *flag;
    const char *role; // NULL: it sets a variable of the topology (vars.h)
    unsigned traits;
    const char *option; // in the role's component file; NULL: the same as `key`
    const char *k3s;    // the key with this meaning in a config.yaml of k3s; NULL: none
} setting_t;

extern const setting_t setting_table[]; // ends with a NULL key; the rows of a role are adjacent

const setting_t *setting_find(const char *key);                           // NULL: none
const setting_t *setting_of_option(const char *role, const char *option); // NULL: none
const char *setting_option(const setting_t *setting);
const config_field_t *setting_field(const setting_t *setting);
// Returns the key that a mistyped one probably means, or NULL.
const char *setting_nearest(const char *wrong);
// Lists the flags, as the `family` of an option.
bool setting_flag_at(size_t index, option_t *ret_option);
