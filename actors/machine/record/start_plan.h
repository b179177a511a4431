// start_plan - decides from a machine's record and its present state whether Troupe starts. Pure.
//
// What is missing founds nothing. A start waits for what comes at once and by itself, as a mount
// does. It does not wait for files: a person may be copying them back, and it would find half.
#pragma once
#include <stddef.h>

typedef struct {
    bool is_recorded;      // it has had a log
    bool has_log;          // it has a segment, sound or not
    bool is_marked;        // `troupe store rebuild` has made it
    bool is_of_other;      // its log has a cluster id that is neither recorded nor from a restore
    bool joins, has_peers; // by its configuration: `join: true`; more than one first member
} start_store_t;

typedef struct {
    bool is_unfinished; // a restore or a recovery must make the next start
    bool lacks_disk;
    bool is_recorded;            // the record exists, also if it is damaged
    bool is_given_up;            // the record was on disks whose loss the user has accepted
    bool has_broken_link;        // on the way to the record
    bool lacks_ca;               // the start would make one
    bool has_data;               // the data folder is there
    const start_store_t *stores; // those that the start would open
    size_t stores_len;
    bool has_former_store; // a recorded store that it would not open has a log
    bool names_others;     // the folder of machines has several masters or witnesses
    bool is_outdated_copy, lacks_needed_file;
} start_view_t;

typedef enum { START_GOES, START_WAITS, START_IS_REFUSED } start_verdict_t;

typedef enum {
    START_CAUSE_NONE,
    START_CAUSE_UNFINISHED,
    START_CAUSE_DISK,
    START_CAUSE_LINK,
    START_CAUSE_GIVEN_UP,
    START_CAUSE_STORE_MISSING,
    START_CAUSE_STORE_OF_OTHER,
    START_CAUSE_DATA_MISSING,
    START_CAUSE_SECOND_CLUSTER,
    START_CAUSE_OTHER_MASTERS,
    START_CAUSE_OUTDATED_COPY,
    START_CAUSE_NEEDED_FILE,
} start_cause_t;

typedef struct {
    start_verdict_t verdict;
    start_cause_t cause;
    size_t store; // the one that the cause is about
} start_plan_t;

start_plan_t start_plan(const start_view_t *view);
// Returns true if this start founds the cluster, alone or with others, and so makes a keyring.
bool start_plan_makes_keys(const start_view_t *view);
// Returns true if this store starts with the mark, and gets its data from the other members.
bool start_plan_rebuilds(const start_view_t *view, size_t store);
