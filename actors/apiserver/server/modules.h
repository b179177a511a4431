// modules - the table of the API server's modules (runtime/actor/module.h).
#pragma once
#include "runtime/actor/module.h"

// Callbacks run in this order. Modules that start jobs come before JOBS, so that these run in the
// same round. RELAYS comes after it: a job that is stopped removes its relay.
#define MODULES(ROW)                               \
    ROW(FEED, feed_module)                         \
    ROW(FIRST_OBJECTS, first_objects_module)       \
    ROW(FIRST_RIGHTS, first_rights_module)         \
    ROW(DEFINITIONS, definitions_module)           \
    ROW(CA_MAP, ca_map_module)                     \
    ROW(NETWORK_MAP, network_map_module)           \
    ROW(KEY_ROTATION, key_rotation_module)         \
    ROW(DELETED_UPKEEP, deleted_upkeep_module)     \
    ROW(SHARED_KEYS, shared_keys_module)           \
    ROW(LEASES, leases_module)                     \
    ROW(JOBS, jobs_module)                         \
    ROW(DECISIONS, decisions_module)               \
    ROW(HISTORY, history_module)                   \
    ROW(WATCHES, watches_module)                   \
    ROW(LEADERS, leaders_module)                   \
    ROW(LIVES, lives_module)                       \
    ROW(DRAINS, drains_module)                     \
    ROW(MEMBERS, members_module)                   \
    ROW(RELAYS, relays_module)                     \
    ROW(COMMANDS, commands_module)                 \
    ROW(JOB_WEBHOOKS, job_webhooks_module)         \
    ROW(CONVERSION_CALLS, conversion_calls_module) \
    ROW(EVENT_LEASE, event_lease_module)           \
    ROW(REFUSAL, refusal_module)                   \
    ROW(ACCOUNTS, accounts_module)                 \
    ROW(USAGE, usage_module)                       \
    ROW(ACTORS, actors_module)                     \
    ROW(ROUNDS, rounds_module)                     \
    ROW(LASTING, lasting_module)                   \
    ROW(TRACES, traces_module)

enum { MODULE_NONE, MODULES(MODULE_ID) MODULES_END };
MODULES(MODULE_DECLARE)
