#include "cli/dev/containers/site_commands.h"
#include "actors/machine/admin/image_import.h"
#include "actors/machine/topology/lock.h"
#include "actors/shared/bundle/bundle.h"
#include "cli/dev/containers/site_layout.h"
#include "runtime/base/fs.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

enum {
    TABLE_MAX_BYTES = 16 << 20,
    NAMESPACES = CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWUTS |
                 CLONE_NEWIPC | CLONE_NEWCGROUP,
};

// Returns the machine's first process, or 0 if it is off.
static pid_t init_of(const char *folder, size_t index) {
    CLEANUP(arena_done) arena_t arena = {0};
    pid_t pid;
    return lock_holder(site_machine_path(&arena, folder, index, "init"), &pid, NULL) ? 0 : pid;
}

// A node would keep an older image of the same name.
static err_t unpack_on(const char *folder, size_t index, const char *const *names, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t unpacked = {.arena = &arena};
    const char *data = site_machine_path(&arena, folder, index, "lib/troupe");
    // The whole path may be too long for a socket.
    if (chdir(site_machine_path(&arena, folder, index, "run")))
        return why_errno(why, errno, "enter the run folder");
    return image_import_unpack_all(data, "containerd.sock", ".", names, &unpacked, why);
}

err_t site_load(const char *folder, const char *archive, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    image_import_t copy;
    const image_folder_t images =
        image_import_folder(&arena, arena_printf(&arena, "%s/" SITE_IMAGES, folder),
                            site_machine_path(&arena, folder, 0, "lib/troupe"));
    err_t err = image_import(&arena, archive, &images, &copy, why);
    for (size_t i = 0; !err && i < SITE_MACHINES_MAX; i++) {
        const char *name = site_machine_name(&arena, i);
        if (init_of(folder, i))
            err = unpack_on(folder, i, copy.names, why);
        else if (!fs_is_missing(site_machine_path(&arena, folder, i, "")))
            (void)fprintf(stderr, "warning: %s is off, and keeps an older image of the same name\n",
                          name);
        if (err) return why_wrap(why, err, "%s", name);
    }
    for (const char **name = copy.names; !err && *name; name++) printf("loaded %s\n", *name);
    return err;
}

err_t site_print_ports(const char *folder, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" SITE_PORTS, folder);
    CLEANUP(text_done) text_t table = TEXT_HEAP;
    const err_t err = fs_is_missing(path) ? ERR_OK : fs_read(path, TABLE_MAX_BYTES, &table, why);
    (void)fputs(text_str(&table), stdout);
    return err;
}

static err_t join_namespaces(const char *folder, const char *machine, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    size_t index = 0;
    while (index < SITE_MACHINES_MAX && !streq(site_machine_name(&arena, index), machine)) index++;
    const pid_t pid = init_of(folder, index);
    CLEANUP(close_fdp) int init = pid ? pidfd_open(pid, 0) : -1;
    if (init < 0 || init_of(folder, index) != pid)
        return why_set(why, ERR_NOT_FOUND, "no machine %s runs; see `troupectl get nodes`",
                       machine);
    return setns(init, NAMESPACES) ? why_errno(why, errno, "enter %s", machine) : ERR_OK;
}

err_t site_enter(const char *folder, const char *machine, const char *const *argv,
                 int *ret_exit_code, why_t *why) {
    CLEANUP(free_charp) char *place = getcwd(NULL, 0);
    CLEANUP(free_charp) char *path = str_printf("%s:/usr/sbin:/sbin", or_empty(getenv("PATH")));
    setenv("PATH", path, true);
    bundle_activate(true);
    const err_t err = join_namespaces(folder, machine, why);
    if (err) return err;
    if (place) (void)!chdir(place);
    unsetenv("TROUPE_SOCKET");
    unsetenv("KUBECONFIG");
    pid_t pid;
    const int code = spawn_start(&(spawn_t){argv}, &pid);
    if (code) return why_errno(why, code, "start %s", argv[0]);
    (void)signal(SIGINT, SIG_IGN); // the terminal sends it to the command, too
    const int exit_code = spawn_wait(pid);
    *ret_exit_code = exit_code < 0 ? EXIT_FAILURE : exit_code;
    return ERR_OK;
}
