// needed_files - configuration files whose absence would silently change what a machine does.
//
// Without its configuration file, an audit log or the encryption of Secrets would be off. So the
// record of the data folder (data_record.h) has a line `needs PATH` for each one that is in use.
#pragma once
#include "cli/troupe/topology/topology.h"

#define NEEDED_FILES_WORD "needs "

// Adds the lines for the next record. `record` is the text of the present one.
void needed_files_print(const topology_t *t, const char *record, text_t *out);
// Returns ERR_NOT_FOUND, with the next steps, if a recorded one is missing or empty.
err_t needed_files_check(const topology_t *t, const char *record, why_t *why) MUST_USE;
