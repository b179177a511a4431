#include "actors/shared/restic/restic_absence.h"
#include "runtime/base/text.h"

enum { EXIT_FATAL = 1, EXIT_NO_REPOSITORY = 10 };

static const struct {
    const char *scheme, *words;
} not_found[] = {
    {"/", "/config: no such file or directory"},
    {"sftp:", ": file does not exist"},
    {"rest:", "<config/> does not exist"},
    {"rclone:", "<config/> does not exist"},
    {"s3:", "key does not exist"},
    {"s3:", "bucket does not exist"},
    {"gs:", "object doesn't exist"},
    {"azure:", "StatusCode=404"},
    {"azure:", "RESPONSE 404"},
    {"b2:", ": 404: "},
    {"b2:", "bucket not found"},
    {"swift:", "Object Not Found"},
};

static bool says_not_found(const char *repository, const char *text, size_t len) {
    for (size_t i = 0; i < LENGTH_OF(not_found); i++)
        if (has_prefix(repository, not_found[i].scheme) &&
            memmem(text, len, not_found[i].words, strlen(not_found[i].words)))
            return true;
    return false;
}

bool restic_absence_is_retried(const char *repository, const char *errors) {
    return has_prefix(errors, "Stat(<config/>) returned error, retrying") &&
           says_not_found(repository, errors, strcspn(errors, "\n"));
}

bool restic_absence_is_definite(const char *repository, int exit_code, const char *errors) {
    if (exit_code == EXIT_NO_REPOSITORY) return true;
    if (exit_code && restic_absence_is_retried(repository, errors)) return true;
    const char *fatal = strstr(errors, "Fatal: unable to open ");
    return exit_code == EXIT_FATAL && fatal && says_not_found(repository, fatal, strlen(fatal));
}
