#include "actors/machine/setup/iptables_clean.h"
#include "actors/proxy/host_ports.h"
#include "actors/proxy/saved.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"

// Adds input for iptables-restore --noflush to `out`, given the output of iptables-save.
typedef void iptables_removal_fn(arena_t *arena, const char *saved, text_t *out);

// `family` is "ip" or "ip6". Without tables, iptables-legacy-save would load their modules.
static bool has_legacy_tables(arena_t *arena, const char *family) {
    char names[2];
    const char *path = arena_printf(arena, "/proc/self/net/%s_tables_names", family);
    return fs_read_start(path, names, sizeof names) && *names;
}

static bool clean_backend(arena_t *arena, const char *family, const char *backend,
                          iptables_removal_fn *removal) {
    if (streq(backend, "legacy") && !has_legacy_tables(arena, family)) return true;
    CLEANUP(text_done) text_t saved = TEXT_HEAP, input = TEXT_HEAP;
    text_t errors = {.arena = arena};
    const char *const save[] = {arena_printf(arena, "%stables-%s-save", family, backend), NULL};
    const char *const restore[] = {arena_printf(arena, "%stables-%s-restore", family, backend),
                                   "--noflush", "--wait", "5", NULL};
    if (program_run(save, NULL, &saved, NULL)) return true;
    removal(arena, text_str(&saved), &input);
    const bool is_clean = !input.len || !program_run(restore, &input, NULL, &errors);
    (void)fputs(text_str(&errors), stderr);
    return is_clean;
}

static bool clean(arena_t *arena, iptables_removal_fn *removal) {
    return clean_backend(arena, "ip", "nft", removal) &&
           clean_backend(arena, "ip", "legacy", removal) &&
           clean_backend(arena, "ip6", "nft", removal) &&
           clean_backend(arena, "ip6", "legacy", removal);
}

static void remove_own(arena_t *arena, const char *saved, text_t *out) {
    saved_cleanup(arena, saved, out);
    host_ports_cleanup(saved, out);
}

err_t iptables_clean_own(arena_t *arena, why_t *why) {
    if (clean(arena, remove_own)) return ERR_OK;
    return why_set(
        why, ERR_IO,
        "iptables-restore refused to take the rules away; see `iptables-save | grep KUBE`");
}

static void remove_former(arena_t *arena, const char *saved, text_t *out) {
    saved_remove_chains(arena, saved, (const char *const[]){"KUBE-", "CNI-", "FLANNEL-", NULL},
                        out);
}

err_t iptables_clean_former_cluster(arena_t *arena, why_t *why) {
    if (clean(arena, remove_former)) return ERR_OK;
    return why_set(
        why, ERR_IO,
        "the iptables rules of the old cluster cannot be removed. Reboot this machine, and "
        "type the command again");
}
