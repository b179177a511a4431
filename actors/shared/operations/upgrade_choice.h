// upgrade_choice - decides what an upgrade does with each machine, and in which order. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/operations.pb-c.h"

#define UPGRADE_SAVING "Saving" // the first phase that changes the cluster

typedef enum {
    UPGRADE_NOTHING,
    UPGRADE_BY_FILE,
    UPGRADE_BY_HAND, // it was not installed by the single file
    UPGRADE_LATER,   // a worker, while a master must be upgraded by hand
    UPGRADE_AWAY,    // a worker with a problem; it may stay older than the masters
} upgrade_action_t;

// Its texts are escaped, and "" where they are not known.
typedef struct {
    const char *name, *release, *installed, *problem;
    bool is_master, is_witness;
    upgrade_action_t action;
    // For UPGRADE_BY_FILE:
    size_t file;
    const char *version;
} upgrade_machine_t;

typedef struct {
    upgrade_machine_t *at; // masters first
    size_t len;
} upgrade_choice_t;

// Reads the result of the step SURVEY. An error says why no machine may be changed.
// All upgrades get the same order, so they never stop two masters at once, also without their lock.
err_t upgrade_choose(arena_t *arena, const Operations__SurveyResult *survey, upgrade_choice_t *ret,
                     why_t *why) MUST_USE;
size_t upgrade_count(upgrade_choice_t choice, upgrade_action_t action);
// Returns why workers stay behind, or NULL.
const char *upgrade_describe_rest(arena_t *arena, upgrade_choice_t choice);
