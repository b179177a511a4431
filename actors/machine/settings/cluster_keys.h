// cluster_keys - lists the settings of the cluster, and reads assignments to them. Pure.
//
// They are those of network_settings.h, `timeouts` and `apiAddress`.
#pragma once
#include "runtime/actor/timeouts.h"
#include "runtime/api/helpers/network_settings.h"

#define CLUSTER_KEY_TIMEOUTS "timeouts"
#define CLUSTER_KEY_ADDRESS  "apiAddress"

const network_option_t *cluster_key_at(size_t index);      // NULL past the last one
const network_option_t *cluster_key_find(const char *key); // NULL: none
// Returns ERR_NOT_FOUND, with the nearest key, unless it is one of a machine or of the cluster.
err_t cluster_keys_check_any(const char *key, why_t *why) MUST_USE;
// Returns lines that describe the values, after an empty line; or "".
const char *cluster_key_details(const network_option_t *option);

// A member that is NULL leaves its settings as they are.
typedef struct {
    const char *network; // a JSON object
    const timeouts_t *timeouts;
    const char *address; // "" removes it
    bool is_external;    // the masters do not hold the address
} cluster_change_t;

// Reads words of the form KEY=VALUE. In the arena.
err_t cluster_change_parse(arena_t *arena, const char *const *words, size_t len,
                           cluster_change_t *ret, why_t *why) MUST_USE;
