// upgrade_names - the names of an Upgrade's phases and steps, by which the verb reads its status.
#pragma once

#define UPGRADE_SAVING    "Saving" // the first phase that changes the cluster

#define UPGRADE_SURVEY    "examine the files and the machines"
#define UPGRADE_SAVE      "write a backup"
// The name of a machine follows these:
#define UPGRADE_SEND      "send the file to "
#define UPGRADE_AWAIT     "wait for the turn of "
#define UPGRADE_RESTART   "restart "
#define UPGRADE_END_TRIAL "end the trial of "
#define UPGRADE_RETURN    "wait for the return of "
