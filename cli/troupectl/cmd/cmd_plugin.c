// plugin: programs troupectl-NAME in $PATH are verbs, too: `troupectl NAME` runs them.
#include "cli/troupectl/ctl.h"
#include <dirent.h>
#include <errno.h>
#include <unistd.h>

#define PREFIX "troupectl-"

// Calls `fn` for each folder of $PATH until it returns true.
typedef bool folder_fn(void *arg, const char *folder);
static bool each_folder(folder_fn *fn, void *arg) {
    char *all = str_dup(or_empty(getenv("PATH"))), *rest = all, *folder;
    bool found = false;
    while (!found && (folder = strsep(&rest, ":")))
        if (*folder) found = fn(arg, folder);
    free(all);
    return found;
}

static bool print_plugins(void *arg, const char *folder) {
    size_t *count = arg;
    DIR *dir = opendir(folder);
    const struct dirent *entry;
    while (dir && (entry = readdir(dir))) {
        CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, entry->d_name);
        if (!has_prefix(entry->d_name, PREFIX) || access(path, X_OK)) continue;
        if (!(*count)++) printf("The following compatible plugins are available:\n\n");
        puts(path);
    }
    if (dir) closedir(dir);
    return false;
}

int cmd_plugin(ctl_t *ctl) {
    if (ctl->words.len != 1 || !streq(ctl->words.at[0], "list"))
        return refuse("want: troupectl plugin list");
    size_t count = 0;
    each_folder(print_plugins, &count);
    return count ? 0 : refuse("unable to find any troupectl plugins in your PATH");
}

typedef struct {
    const char *name;
    char **argv;
} wanted_plugin_t;

static bool run_plugin(void *arg, const char *folder) {
    const wanted_plugin_t *wanted = arg;
    CLEANUP(free_charp) char *path = str_printf("%s/" PREFIX "%s", folder, wanted->name);
    if (access(path, X_OK)) return false;
    wanted->argv[0] = path;
    execv(path, wanted->argv); // returns only if it fails
    refuse("cannot run %s: %s", path, strerror(errno));
    return true;
}

bool plugin_run(char **argv) {
    wanted_plugin_t wanted = {argv[0], argv};
    return !strchr(argv[0], '/') && each_folder(run_plugin, &wanted);
}
