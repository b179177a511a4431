// config_notes - finds files, keys and values of the configuration that have no effect, or
// hardly the intended one.
//
// Only an unknown key of config.yaml stops a start: it may be a mistyped protection.
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/base/text.h"

// Adds a line for each one. `out` must be in an arena.
void config_notes(text_t *out, const topology_t *t);
void config_notes_unknown_keys(text_t *out, const topology_t *t); // config_notes leaves them out
