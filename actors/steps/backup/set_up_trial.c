#include "actors/steps/backup/set_up_trial.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/location_files.h"
#include "actors/steps/call/step_client.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/str_list.h"
#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

enum { TRIAL_MS = 2 * 60 * 1000 };

// The label of a snapshot begins with the UID of kube-system.
static err_t check_owner(const set_up_trial_t *t, restic_snapshots_t all, why_t *why) {
    void *system;
    const err_t err =
        admin_get(t->client, t->location->arena, &namespace_kind, "", "kube-system", &system, why);
    for (size_t i = 0; !err && i < all.len; i++)
        if (!has_prefix(all.at[i].label, object_meta_read(system)->uid))
            return why_set(why, ERR_CONFLICT,
                           "%s has the backups of another cluster. Restore that one, or choose "
                           "another backup repository",
                           t->location->name);
    return err;
}

// A snapshot with this tag is no backup. Deleting takes a lock that excludes a running backup, so
// only an empty repository is tried.
static err_t try_rights(const restic_t *restic, why_t *why) {
    restic_t writer = *restic;
    restic_result_t result;
    const char *id;
    CLEANUP(close_fdp) int text = writer.input_fd = memfd_create("trial", MFD_CLOEXEC);
    if (pwrite(text, "trial\n", strlen("trial\n"), 0) < 0)
        return why_errno(why, errno, "make a file in memory");
    err_t err = restic_run(&writer, RESTIC_WORDS("backup", "--json", "--stdin", "--tag", "trial"),
                           &result, why);
    if (!err) err = restic_snapshots_new_id(restic->arena, result.output, &id, why);
    if (!err) err = restic_snapshots_forget(restic, RESTIC_WORDS(id), why);
    if (err != ERR_FORBIDDEN) return err;
    puts(NODE_STEP_PROGRESS "The server refuses to delete, so old copies stay. Watch its room.");
    return ERR_OK;
}

err_t set_up_trial_on_master(const set_up_trial_t *t, bool *ret_has_backups, why_t *why) {
    restic_t restic;
    restic_snapshots_t all = {0};
    err_t err = location_files_try(t->location, why); // it refuses to replace a lost repository
    if (!err) err = location_cluster(t->location, &restic, why);
    if (err) return err;
    restic.subject = NULL;
    restic.has_no_terminal = true;
    restic.deadline_ms = clock_monotonic_ms() + TRIAL_MS;
    err = restic_snapshots_open(&restic, &all, why);
    if (!err) err = check_owner(t, all, why);
    // This command writes and deletes a lock.
    if (!err) err = restic_run(&restic, RESTIC_WORDS("cat", "config"), NULL, why);
    *ret_has_backups = all.len || all.unread;
    return err || *ret_has_backups ? err : try_rights(&restic, why);
}

static err_t try_node(const set_up_trial_t *t, const char *node, const char *mark, why_t *why) {
    const location_t *l = t->location;
    Steps__Step *step = local_volume_step(l->arena, node, STEPS__STEP__ACTION__TRY_LOCATION);
    const Steps__Report *report;
    step->n_volumes = 0;
    step->probe = msg_new(l->arena, &steps__probe__descriptor);
    step->probe->access = location_access(l, step);
    step->probe->mark = mark;
    step->probe->needs_age = str_list_ended_has(t->encrypting, node);
    const err_t err =
        step_client_call((step_client_t){.arena = l->arena, .vars = l->vars}, step, &report, why);
    if (!err) printf(NODE_STEP_PROGRESS "node %s reaches the backup repository\n", node);
    if (!err || err == ERR_INVALID) return err;
    if (!t->forces)
        return why_set(why, err, "%s. Start or upgrade it, or go on without its trial by --force",
                       arena_strdup(l->arena, why->text));
    printf(NODE_STEP_PROGRESS "NOT tried: %s\n", why->text);
    return ERR_OK;
}

// A folder may have the same path and an equal repository on a node, and still be another one.
err_t set_up_trial_on_nodes(const set_up_trial_t *t, why_t *why) {
    const location_t *l = t->location;
    const char *mark =
        arena_printf(l->arena, ".troupe-set-up-%lld-%d", (long long)clock_wall_ms(), (int)getpid());
    const char *path = *l->url == '/' ? arena_printf(l->arena, "%s/%s", l->url, mark) : NULL;
    admin_list_t nodes = {0};
    err_t err = admin_list(t->client, l->arena, &node_kind, NULL, "", &nodes, why);
    if (!err && path) err = fs_create(path, "", 0, 0600, why);
    for (size_t i = 0; !err && i < nodes.len; i++) {
        (void)fflush(stdout);
        err = try_node(t, object_meta_read(nodes.at[i])->name, mark, why);
    }
    if (path) (void)unlink(path);
    return err;
}
