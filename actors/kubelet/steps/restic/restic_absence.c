#include "actors/kubelet/steps/restic/restic_absence.h"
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

bool restic_absence_is_definite(const char *repository, int exit_code, const char *errors) {
    if (exit_code == EXIT_NO_REPOSITORY) return true;
    const char *fatal = strstr(errors, "Fatal: unable to open ");
    if (exit_code != EXIT_FATAL || !fatal) return false;
    for (size_t i = 0; i < LENGTH_OF(not_found); i++)
        if (has_prefix(repository, not_found[i].scheme) && strstr(fatal, not_found[i].words))
            return true;
    return false;
}
