// backup_options - defines the options of backup.yaml. backup_config.h reads them.
#pragma once
#include "runtime/api/helpers/troupe/backup_schedule.h"
#include "runtime/io/config.h"

#define BACKUP_FOLDER "backups" // below the data folder, unless `dir` is set

typedef struct {
    int64_t interval_ms; // 0: no scheduled backups
    int64_t hour;        // in local time; BACKUP_ANY_HOUR: only the interval counts
    int64_t keep, keep_daily, keep_weekly, keep_monthly;
    bool keeps_deleted;   // the last copies of a deleted volume outlast their backups
    int64_t verify_bytes; // that one backup may read to verify earlier ones
    const char *dir, *hook, *location;
    int64_t freeze_ms;
    bool copies_locally; // a volume without reflinks is copied on its node before the freeze
    config_strings_t recipients;
    int64_t set_up_number; // see backup_set_up.h
    // Maps options that a person has typed for the set-up to its number at that time; may be NULL.
    const struct node *typed_options;
    const struct node *typed_for_cluster; // the same, also for options that this master has itself
    bool has_own_file;                    // backup.yaml exists
    bool has_interval;                    // backup.yaml exists, or a setting gives the option
    bool has_keep; // a file gives the option. Otherwise that file may be lost
    bool is_cut;   // a file has `recipients:` without a value, as a half-written file can
    // The file that gives the option, or NULL.
    const char *dir_file, *hook_file, *location_file, *recipients_file;
    bool is_clusters_location; // `location` is that of the cluster's set-up
    bool has_set_up;           // the cluster has one, or has ended it
    // The options that come from that set-up, by their keys in backup.yaml; may be NULL.
    const struct node *of_cluster;
    const struct node *of_machine; // those in this master's files that a set-up can have
    bool is_adopted;               // a master's file has made the set-up; see also policy_sync_read
    // See policy_sync_read:
    bool has_policy;
    int64_t utc_offset_s;
} backup_config_t;

extern const backup_config_t backup_options_default;
extern const config_field_t backup_options[];
