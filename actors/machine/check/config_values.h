// config_values - the rules for the string options of component files. Pure.
#pragma once
#include "runtime/base/arena.h"

typedef struct {
    const char *role, *key;
    // Returns what is allowed ("an IPv4 address"), or NULL if the value is right.
    const char *(*wanted)(const char *value);
    bool is_required; // an empty value is checked, too; otherwise it means the default
    bool is_error;    // see config_check.h; otherwise a warning
} config_rule_t;

extern const config_rule_t config_rules[]; // ends with an empty row; an option may have several
