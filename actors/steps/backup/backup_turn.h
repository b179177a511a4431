// backup_turn - performs backup_schedule.h: with the cluster's location, one master sends the
// scheduled backup, and each of the others only writes its file.
#pragma once
#include "actors/steps/call/operation_follow.h"

// Decides for a scheduled Backup, and may replace `f->op` by a local one. Returns false if there is
// nothing to do. Otherwise the other masters wait with their decision until backup_turn_release.
bool backup_turn_take(operation_follower_t *f, const topology_vars_t *vars);
void backup_turn_release(operation_follower_t *f, const topology_vars_t *vars);
// Call it after that Backup. A master that has written a file for the location writes no further
// one in this interval: the timer repeats only the sending.
void backup_turn_record(const operation_follower_t *f, const topology_vars_t *vars);
