// import_plan - decides what an export becomes: objects, settings, and the lines for other
// machines. It reads k3s' files, and changes nothing.
#pragma once
#include "actors/machine/import/k3s_files.h"
#include "runtime/api/scheme.h"

typedef struct {
    const char *name, *k3s_data;
} import_machine_t;

typedef struct {
    import_objects_t all;
    const scheme_t *scheme;
    k3s_files_t k3s;       // `data` is NULL unless this machine is a node of k3s
    node_t *own, *cluster; // settings
    text_t others;         // for each other machine a line with its flags
    bool has_other_masters;
    VEC(const char *) other_addresses;
    VEC(import_machine_t) other_nodes;
    bool needs_reboots; // k3s-killall.sh is not enough, or does harm
    int64_t revision, read_wall_ms;
} import_plan_t;

// It changes `export`. The plan must not be moved.
void import_plan_init(import_plan_t *plan, arena_t *arena, const topology_vars_t *vars,
                      node_t *export);
// A load balancer loses its addresses when the nodes of its pods are stopped. This gives each one
// in `export` those of an earlier export, so that the plan stays the one that the user has seen.
void import_plan_keep_addresses(arena_t *arena, node_t *export, const node_t *earlier);
// Adds the steps that prepare and stop k3s, with each machine's data folder in its lines.
void import_plan_print_stop(const import_plan_t *plan, text_t *out);
void import_plan_done(import_plan_t *plan);
// Adds the settings that config.yaml lacks to `flags`, so that they can be tried without a write.
void import_plan_add_flags(const import_plan_t *plan, option_values_t *flags);
// Adds the settings that config.yaml lacks to that file, in place of those of an earlier import.
err_t import_plan_write_settings(const import_plan_t *plan, why_t *why) MUST_USE;
