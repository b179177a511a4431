#include "actors/shared/bundle/bundle.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <fcntl.h>
#include <limits.h>
#include <sys/file.h>
#include <unistd.h>

#define PATH_DEFAULT  "/usr/local/bin:/usr/bin:/bin"
#define NO_HUGE_PAGES "glibc.malloc.hugetlb=0"

static char own_folder[PATH_MAX], own_base[PATH_MAX];
static bool may_have_huge_pages; // this process was started without the tunable

const char *bundle_folder(void) { return *own_folder ? own_folder : NULL; }
const char *bundle_base(void) { return *own_folder ? own_base : NULL; }

static bool cut_last_name(char *path) {
    char *slash = strrchr(path, '/');
    if (slash) *slash = 0;
    return slash && *path;
}

static bool find_folder(void) {
    char path[PATH_MAX] = {0};
    if (readlink("/proc/self/exe", path, sizeof path - 1) <= 0) return false;
    for (int up = 0; up < 2; up++) // FOLDER/bin/troupe
        if (!cut_last_name(path)) return false;
    CLEANUP(free_charp) char *mark = str_printf("%s/" BUNDLE_MARK, path);
    if (access(mark, F_OK)) return false;
    memcpy(own_folder, path, sizeof path);
    memcpy(own_base, path, sizeof path);
    (void)cut_last_name(own_base);
    return true;
}

static bool is_of_a_version(const char *base, const char *entry) {
    static const char *const parts[] = {"/bin", "/tools", "/iptables", "/fallback"};
    if (!has_prefix(entry, base) || entry[strlen(base)] != '/') return false;
    const char *part = strchr(entry + strlen(base) + 1, '/');
    for (size_t i = 0; part && i < LENGTH_OF(parts); i++)
        if (streq(part, parts[i])) return true;
    return false;
}

void bundle_print_machine_path(text_t *out, const char *base, const char *path) {
    CLEANUP(free_charp) char *all = str_printf("%s:/usr/sbin:/sbin", path);
    CLEANUP(text_done) text_t seen = TEXT_HEAP;
    char *rest = all;
    for (const char *entry; (entry = strsep(&rest, ":"));) {
        CLEANUP(free_charp) char *word = str_printf(":%s:", entry);
        if (!*entry || is_of_a_version(base, entry) || strstr(text_str(&seen), word)) continue;
        text_addf(out, "%s%s", seen.len ? ":" : "", entry);
        text_add(&seen, word);
    }
}

static void set_below(const char *variable, const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", own_folder, name);
    setenv(variable, path, true);
}

// After an upgrade the environment is that of the version before.
static void unset_if_ours(const char *variable) {
    if (has_prefix(or_empty(getenv(variable)), own_base)) unsetenv(variable);
}

// Two versions of iptables may not read each other's rules, so the machine's has precedence.
static void add_tools(text_t *path) {
    CLEANUP(free_charp) char *iptables = program_find("iptables-nft-save");
    text_addf(path, "%s/tools:", own_folder);
    if (iptables) return;
    text_addf(path, "%s/iptables:", own_folder);
    set_below("XTABLES_LIBDIR", "lib/xtables");
}

// On arm64 the malloc of glibc 2.43 uses huge pages by default, which triples a node's memory. The
// last value of a tunable counts. Containers do not inherit the environment.
static void avoid_huge_pages(void) {
    const char *given = or_empty(getenv("GLIBC_TUNABLES"));
    if (has_suffix(given, NO_HUGE_PAGES)) return;
    CLEANUP(free_charp) char *all = str_printf("%s%s" NO_HUGE_PAGES, given, *given ? ":" : "");
    may_have_huge_pages = !setenv("GLIBC_TUNABLES", all, true);
}

void bundle_apply_tunables(char *const *argv) {
    if (!may_have_huge_pages) return;
    CLEANUP(free_charp) char *program = str_printf("%s/bin/troupe", own_folder);
    execv(program, argv);
}

void bundle_activate(bool has_tools) {
    if (!find_folder()) return;
    CLEANUP(text_done) text_t machine = TEXT_HEAP;
    const char *given = getenv("PATH");
    bundle_print_machine_path(&machine, own_base, is_empty(given) ? PATH_DEFAULT : given);
    setenv("PATH", text_str(&machine), true);
    unset_if_ours("XTABLES_LIBDIR");
    unset_if_ours("ZONEINFO");
    if (has_tools) avoid_huge_pages();

    CLEANUP(text_done) text_t path = TEXT_HEAP;
    text_addf(&path, "%s/bin:", own_folder);
    if (has_tools) add_tools(&path);
    text_add(&path, text_str(&machine));
    if (has_tools) text_addf(&path, ":%s/fallback", own_folder);
    setenv("PATH", text_str(&path), true);
    if (!getenv("ZONEINFO") && access("/usr/share/zoneinfo/Europe", F_OK))
        set_below("ZONEINFO", "share/zoneinfo");
}

bool bundle_is_on_trial(const char *run_dir) {
    CLEANUP(free_charp) char *path = str_printf("%s/" BUNDLE_TRIAL_FILE, run_dir);
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    return fd >= 0 && flock(fd, LOCK_SH | LOCK_NB);
}
