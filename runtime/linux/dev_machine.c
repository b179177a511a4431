#include "runtime/linux/dev_machine.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

static pthread_once_t once = PTHREAD_ONCE_INIT;
static bool is_dev_machine, lacks_cgroups;
static int64_t last_id;

const char *const dev_machine_system_folders[] = {"/bin", "/etc",  "/gnu", "/lib", "/lib64",
                                                  "/nix", "/sbin", "/usr", NULL};

bool dev_mark_is_in(const char *folder) {
    CLEANUP(free_charp) char *mark = str_printf("%s/" DEV_MARK, folder);
    return access(mark, F_OK) == 0;
}

bool dev_machine_shows(const char *path) {
    for (const char *const *folder = dev_machine_system_folders; *folder; folder++)
        if (has_prefix(path, *folder) && strchr("/", path[strlen(*folder)])) return true;
    return false;
}

// A line has the first id inside, the first one outside, and their number.
static int64_t read_last_id(void) {
    char map[256], *rest = map;
    int64_t last = 0;
    fs_read_start("/proc/self/uid_map", map, sizeof map);
    while (rest[strspn(rest, " \n")]) {
        const int64_t first = strtoll(rest, &rest, 10);
        (void)strtoll(rest, &rest, 10);
        last = first + strtoll(rest, &rest, 10) - 1;
    }
    return last;
}

static void read_marks(void) {
    is_dev_machine = !access(DEV_MACHINE_ORDERS, F_OK);
    lacks_cgroups = is_dev_machine && !access(DEV_MACHINE_NO_CGROUPS, F_OK);
    if (is_dev_machine) last_id = read_last_id();
}

bool dev_machine_is(void) {
    pthread_once(&once, read_marks);
    return is_dev_machine;
}

bool dev_machine_lacks_cgroups(void) { return dev_machine_is() && lacks_cgroups; }

int64_t dev_machine_last_id(void) { return dev_machine_is() ? last_id : 0; }

err_t dev_machine_order(const char *fault, const char *machine, int64_t for_ms, const char *id,
                        why_t *why) {
    if (!dev_machine_is())
        return why_set(why, ERR_UNSUPPORTED, "only machines of `troupe dev --containers` have %s",
                       fault);
    CLEANUP(close_fdp) int fd = open(DEV_MACHINE_ORDERS, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0 || dprintf(fd, "%s %s %lld %s\n", fault, machine, (long long)for_ms, id) < 0)
        return why_errno(why, errno, DEV_MACHINE_ORDERS);
    return ERR_OK;
}
