// backup_part - finds the newest backup in the location that has a namespace or a claim, and names
// earlier ones that the user may want instead.
#pragma once
#include "actors/steps/backup/location_files.h"

// The caller sets the first five fields.
typedef struct {
    const location_t *location;
    const char *ns, *claim; // the claim is NULL for a whole namespace
    const char *identity;   // for encrypted files; may be NULL
    catalog_choice_t choice;
    Steps__PartContent *content; // the backup that was found
    size_t index;                // its place in `files`
    restic_snapshots_t files;    // the newest first
    Steps__PartContent **read;   // one for each of them; NULL: it is not read yet
} backup_part_t;

err_t backup_part_find(backup_part_t *p, why_t *why) MUST_USE;
// Returns a time that selects the last backup of an earlier namespace with this name, or 0.
int64_t backup_part_earlier_namespace_ms(const backup_part_t *p);
// These print a line if an earlier backup has another namespace with the name; another volume of
// this claim than `own`, which may be NULL.
void backup_part_offer_namespace(const backup_part_t *p);
void backup_part_offer_data(const backup_part_t *p, const char *claim, const char *own);
// The same, but it reads only the backups from before that claim was created.
void backup_part_offer_earlier_claim(const backup_part_t *p, const char *claim);
