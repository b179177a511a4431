// settings_folder - names the files with the settings that all masters share
// (actors/machine/masters/shared_settings.h).
#pragma once

#define SETTINGS_SHARED_FOLDER "settings" // in the data folder
#define SETTINGS_SHARED_FILE   "cluster.json"
#define SETTINGS_IN_USE_FILE   "in-use.json"
#define SETTINGS_HASHES_FILE   "in-use.hashes"
#define SETTINGS_AUDIT_LOG     "audit.log" // in the data folder, for the cluster's policy
