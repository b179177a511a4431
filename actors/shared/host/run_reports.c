#include "actors/shared/host/run_reports.h"
#include "runtime/base/fs.h"
#include <unistd.h>

void run_reports_set(const char *run_dir, const char *name, bool exists) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", run_dir, name);
    if (exists)
        (void)!fs_replace_unsynced(path, "", 0, 0644, NULL);
    else
        (void)unlink(path);
}

void run_reports_remove(const char *run_dir) {
    static const char *const names[] = {BACKUP_FAILURE_FILE,  MANIFEST_PROBLEMS_FILE,
                                        CRASH_LOOP_FILE,      NO_RESTART_FILE,
                                        ADDRESS_AWAITED_FILE, MASTER_AWAITED_FILE,
                                        SETTING_REFUSED_FILE};
    for (size_t i = 0; i < LENGTH_OF(names); i++) run_reports_set(run_dir, names[i], false);
}
