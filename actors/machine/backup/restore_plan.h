// restore_plan - decides whether a machine may restore a backup, and under which identity. Pure.
#pragma once

typedef struct {
    // The file:
    bool is_snapshot; // it has no keys and no configuration
    bool is_foreign;  // another cluster has made it
    // This machine:
    bool has_ca;
    bool is_in_cluster;   // it has joined one, or has a store
    bool made_backup;     // by the record of its data folder
    bool has_topology;    // it can start the backup's cluster with its own configuration
    bool has_other_name;  // than the master that made the backup
    bool is_taking_place; // an interrupted attempt has begun RESTORE_PLAN_TAKE_PLACE
} restore_facts_t;

typedef enum {
    RESTORE_PLAN_REPLACE_STORE, // the machine keeps its name, key and configuration
    RESTORE_PLAN_TAKE_PLACE,    // it gets those of the master that made the backup
    // Refusals:
    RESTORE_PLAN_NO_MASTER,
    RESTORE_PLAN_FOREIGN_BACKUP,
    RESTORE_PLAN_FOREIGN_SNAPSHOT,
    RESTORE_PLAN_NO_KEYS,
    RESTORE_PLAN_OTHER_MASTER,
} restore_plan_t;

restore_plan_t restore_plan(const restore_facts_t *facts);
