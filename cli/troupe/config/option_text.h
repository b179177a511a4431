// option_text - prints values, types and defaults of options, and a role's component file. Pure.
#pragma once
#include "actors/machine/topology/role.h"
#include "runtime/actor/timeouts.h"

// Adds the value at `at` as YAML.
void option_text_value(text_t *out, const config_field_t *field, const void *at);
// Adds the description of the option, and its range.
void option_text_meaning(text_t *out, const config_field_t *field);
const char *option_text_type(config_type_t type); // "NUMBER"
// Returns the value that the timeouts give an option, or NULL if it does not follow them.
const int64_t *option_text_timeout(const timeouts_t *timeouts, const char *key);
// Returns the place of the option's default, or NULL if only the role's actor has it.
const void *option_text_default(const role_t *role, const config_field_t *field);
// Adds the role's component file with every option as a comment. The role has one.
void option_text_file(text_t *out, const role_t *role);
