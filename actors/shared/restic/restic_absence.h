// restic_absence - decides whether a failure of restic means that its repository does not exist.
//
// Since 0.17, restic has an exit code for that. Earlier versions ask "Is there a repository" after
// any error, so only the words of each backend for "not found" count.
#pragma once

// `errors` is the standard error of restic. Returns false for an error that is not known. Pure.
bool restic_absence_is_definite(const char *repository, int exit_code, const char *errors);
// Returns true if restic's first request has got such an answer, and is being retried. restic 0.18
// does that for 15 minutes if a bucket is missing. Pure.
bool restic_absence_is_retried(const char *repository, const char *errors);
