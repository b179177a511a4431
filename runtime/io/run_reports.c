#include "runtime/io/run_reports.h"
#include "runtime/base/text.h"
#include <unistd.h>

void run_reports_remove(const char *run_dir) {
    static const char *const names[] = {BACKUP_FAILURE_FILE, MANIFEST_PROBLEMS_FILE,
                                        CRASH_LOOP_FILE};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", run_dir, names[i]);
        (void)unlink(path);
    }
}
