// outer_record - records in /etc where the configuration folder and the data folder are mounted.
//
// Those two folders have the machine's record (data_record.h), and both may be on late disks. /etc
// has the unit, so no boot starts Troupe without this record. Its one rule: a machine whose folders
// have no record counts as new only on the same mounts as at its last start.
//
// Each folder can name the other one, so each has a copy: /etc/troupe-HASH.disks. The lines are
// those of needed_disks.h, with the identity of the mount point. An emptied folder on the same disk
// thus differs from an empty disk, or from a bind mount whose source systemd has made.
#pragma once
#include "actors/machine/record/record_files.h"

// Writes nothing if both folders are on the root. A failure is ignored, since /etc may be
// read-only.
void outer_record_write(const record_files_t *r);
// Returns the first recorded disk that the machine must wait for, or NULL.
const needed_disk_t *outer_record_find_missing(const record_files_t *r);
// Returns ERR_NOT_FOUND, with the next steps, if there is such a disk.
err_t outer_record_check(const record_files_t *r, why_t *why) MUST_USE;
// Forgets the disk at `point`. ERR_NOT_FOUND: the machine does not wait for it.
err_t outer_record_give_up(const record_files_t *r, const char *point, why_t *why) MUST_USE;
// Returns true if the machine's whole record was lost with the disks that were given up.
bool outer_record_is_given_up(const record_files_t *r);
err_t outer_record_remove(const record_files_t *r, why_t *why) MUST_USE;
