// volume - lists the volumes and the trash of this node, gives data back to a claim, moves a claim,
// and compares or chooses the copies of a replicated one.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/replicas/drbd.h"
#include "actors/kubelet/replicas/replica_files.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/topology/vars.h"
#include "actors/steps/volume/volume_action.h"
#include "actors/steps/volume/volume_changed.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/volume_move.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { WORDS_MAX = 3, COLUMNS = 4 };

typedef struct {
    store_ops_t ops;
    const char *namespace_uid;
    bool replicates;
} volume_args_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(volume_args_t, ops.vars),
    {"namespace-uid", 0, OPTION_STRING, offsetof(volume_args_t, namespace_uid), "UID",
     "restore: the UID of NAMESPACE, if the command asks for it"},
    {"replicate", 0, OPTION_FLAG, offsetof(volume_args_t, replicates), NULL,
     "move: also give the claim the class replicated"},
    {"yes", 'y', OPTION_FLAG, offsetof(volume_args_t, ops.yes), NULL, "move, promote: do not ask"},
    {"dry-run", 0, OPTION_FLAG, offsetof(volume_args_t, ops.dry_run), NULL,
     "move, promote: only say what would be done"},
    {"help", 'h', OPTION_FLAG, offsetof(volume_args_t, ops.help), NULL, "this text"},
    {NULL},
};

static bool is_half_synced(volume_folders_t *all, const volume_folder_t *folder) {
    return folder->record.is_replicated &&
           drbd_is_incomplete(
               arena_printf(&all->arena, "%s/" VOLUME_IMAGE, volume_folder_path(all, folder)));
}

// ---- list ---------------------------------------------------------------------------------------
static const char *state_of(volume_folders_t *all, const volume_folder_t *folder) {
    if (folder->is_in_trash)
        return arena_printf(&all->arena, "in the trash for %s%s",
                            human_duration(&all->arena,
                                           volume_record_age_ms(&folder->record, all->now)),
                            folder->record.is_spare ? "; another node may have newer data" : "");
    switch (folder->record.state) {
    case VOLUME_STATE_BOUND: return "bound";
    case VOLUME_STATE_RELEASED: return "retained";
    case VOLUME_STATE_SECOND: return "second copy";
    case VOLUME_STATE_AWAITED:
    case VOLUME_STATE_RESTORED: return "waits for its claim";
    default:
        return folder->record.is_replicated ? "without a claim, may be outdated"
                                            : "without a claim";
    }
}

static const char *class_of(const volume_record_t *record) {
    if (is_empty(record->claim)) return "unknown";
    return record->is_replicated ? REPLICATED_CLASS
           : record->is_sized    ? "local-sized"
                                 : "local-path";
}

static const char *describe_device(arena_t *arena, const Replicas__Facts *facts) {
    const Replicas__Device *d = facts->device;
    if (!d) return "stopped";
    const char *peer =
        facts->record && *facts->record->peer ? facts->record->peer : "the other node";
    if (d->disk < REPLICAS__DEVICE__DISK__UNKNOWN) return "its disk has failed";
    if (d->is_suspended) return "writes are held";
    if (d->connection == REPLICAS__DEVICE__CONNECTION__SYNCING)
        return arena_printf(arena, "syncing with %s, %s left", peer,
                            human_bytes(arena, (uint64_t)d->behind_bytes));
    const bool is_equal = d->connection == REPLICAS__DEVICE__CONNECTION__CONNECTED &&
                          d->disk == REPLICAS__DEVICE__DISK__GOOD && d->peer_disk == d->disk;
    return arena_printf(arena, is_equal ? "in sync with %s" : "NOT in sync with %s", peer);
}

static const char *describe_term(arena_t *arena, const Replicas__Record *record) {
    if (!record) return "";
    return arena_printf(
        arena, "; last primary %s (term %lld)%s", record->leader, (long long)record->term,
        record->different_bytes ? "; the copies DIFFERED, and this may be the sound one" : "");
}

static const char *describe_trashed_copy(arena_t *arena, const topology_vars_t *vars,
                                         const char *name) {
    const replica_files_t files = replica_files_of(arena, vars->data, vars->run,
                                                   arena_printf(arena, VOLUME_TRASH "/%s", name));
    return describe_term(arena, replica_record_read(&files));
}

// It reads the kernel, so it also works without the masters.
static const char *describe_copy(arena_t *arena, const topology_vars_t *vars, const char *name) {
    const replica_files_t files = replica_files_of(arena, vars->data, vars->run, name);
    Replicas__Facts *facts;
    why_t why;
    if (replica_facts_read(&files, NULL, &facts, &why)) return arena_strdup(arena, why.text);
    return arena_printf(arena, "%s%s", describe_device(arena, facts),
                        describe_term(arena, facts->record));
}

static void list(volume_folders_t *all, const topology_vars_t *vars) {
    static const char *const heads[COLUMNS] = {"NAME", "CLAIM", "CLASS", "STATE"};
    const char **cells = ARENA_ARRAY(&all->arena, const char *, (all->len + 1) * COLUMNS);
    for (size_t k = 0; k < COLUMNS; k++) cells[k] = heads[k];
    for (size_t i = 0; i < all->len; i++) {
        const volume_folder_t *folder = &all->at[i];
        const char *state = state_of(all, folder);
        if (folder->record.is_replicated && !folder->is_in_trash)
            state = arena_printf(&all->arena, "%s; %s", state,
                                 describe_copy(&all->arena, vars, folder->name));
        else if (folder->record.is_replicated)
            state = arena_printf(&all->arena, "%s%s", state,
                                 describe_trashed_copy(&all->arena, vars, folder->name));
        if (is_half_synced(all, folder))
            state = arena_printf(&all->arena, "%s; NOT USABLE: its sync has not ended", state);
        const char *row[COLUMNS] = {arena_printf(&all->arena, "%s%s",
                                                 folder->is_in_trash ? VOLUME_IN_TRASH : "",
                                                 folder->name),
                                    volume_record_claim(&all->arena, &folder->record),
                                    class_of(&folder->record), state};
        for (size_t k = 0; k < COLUMNS; k++) cells[(i + 1) * COLUMNS + k] = row[k];
    }
    text_t out = {.arena = &all->arena};
    table_print_cells(cells, all->len + 1, COLUMNS, NULL, &out);
    volume_folders_unlock(all); // a pager may take its time
    (void)fputs(all->len ? text_str(&out) : "This node has no volumes.\n", stdout);
}

// ---- restore ------------------------------------------------------------------------------------
static bool is_name(const char *text) {
    return !is_empty(text) && *text != '.' &&
           !text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-.")];
}

// Only a master can ask the API. Returns NULL if the UID is not known.
static const char *ask_namespace_uid(arena_t *arena, const topology_vars_t *vars,
                                     const char *target) {
    client_t *client = NULL;
    void *found = NULL;
    if (access(arena_printf(arena, "%s/" CLIENT_MASTER_MARK, vars->run), F_OK)) return NULL;
    why_t why;
    err_t err = admin_connect(vars, 0, &client, &why);
    if (!err)
        err = admin_get(client, arena, kind_find("", "v1", "Namespace"), "",
                        arena_strndup(arena, target, strcspn(target, "/")), &found, &why);
    client_destroy(&client);
    return err ? NULL : object_meta_read(found)->uid;
}

// `target`: "NAMESPACE/CLAIM", whose namespace has `uid`; NULL: the claim that the data belonged
// to.
static err_t restore(volume_folders_t *all, const topology_vars_t *vars, const char *name,
                     const char *target, const char *uid, why_t *why) {
    bool in_trash = has_prefix(name, VOLUME_IN_TRASH);
    volume_folder_t *folder =
        volume_folders_find(all, name + (in_trash ? strlen(VOLUME_IN_TRASH) : 0), in_trash);
    if (!folder)
        return why_set(why, ERR_NOT_FOUND, "this node has no \"%s\"; see `troupe volume list`",
                       name);
    if (is_half_synced(all, folder))
        return why_set(why, ERR_CONFLICT,
                       "%s is from the middle of a sync, and has old and new blocks. Use the copy "
                       "of another node, or a backup",
                       name);
    char *claim = arena_printf(&all->arena, "%s",
                               target ? target : volume_record_claim(&all->arena, &folder->record));
    const char *namespace_ = strsep(&claim, "/");
    // Without the UID, the present namespace of that name may have another owner.
    if (!is_name(namespace_) || !is_name(claim) ||
        (!target && is_empty(folder->record.namespace_uid)))
        return why_set(why, ERR_USAGE, "name the claim that gets the data: NAMESPACE/CLAIM");
    volume_restored_t done;
    const volume_target_t to = {.namespace_ = namespace_,
                                .claim = claim,
                                .is_typed = target != NULL,
                                .namespace_uid = target ? uid : folder->record.namespace_uid};
    err_t err = volume_restore(all, folder, to, &done, why);
    volume_folders_unlock(all);
    if (!err)
        err =
            volume_changed_await(&(step_node_t){.data = vars->data, .run = vars->run}, &done, why);
    if (err) return err;
    if (done.is_in_place)
        printf("Claim %s/%s has the data now. Its former data are in " VOLUME_IN_TRASH
               "%s.\nThey are deleted after volumeTrashPeriod (default: 24 hours), also if the "
               "volume has the policy Retain. To keep them, restore them to another claim.\n",
               namespace_, claim, done.replaced);
    else
        printf("The data wait for claim %s/%s of the class %s. If it is missing, create it and its "
               "pod, which then runs on this node.\nIf the claim has a volume on another node, "
               "that one may have NEWER data. To give them up, delete the claim; they go to that "
               "node's trash.\n",
               namespace_, claim,
               folder->record.is_sized ? "local-sized or replicated" : "local-path");
    if (!done.is_in_place)
        printf("If the namespace was created again, it gets them only by `troupe volume restore %s "
               "%s/%s`.\n",
               folder->name, namespace_, claim);
    return ERR_OK;
}

err_t cmd_volume(int argc, char **argv, why_t *why) {
    volume_args_t args = {0};
    const char *words[WORDS_MAX] = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, words, WORDS_MAX, &len, why);
    if (err) return err;
    if (args.ops.help)
        return cmd_help(
            "troupe volume list | restore NAME [NAMESPACE/CLAIM] [OPTIONS]\n"
            "       troupe volume move | promote NAMESPACE/CLAIM NODE [OPTIONS]\n"
            "       troupe volume verify NAMESPACE/CLAIM [OPTIONS]",
            "list     shows this node's volumes of Troupe's own classes, its trash, and "
            "folders\n         without a claim\n"
            "restore  gives such data to a claim; default: the one that had them. The "
            "claim's present\n         data go to the trash\n"
            "move     takes a claim to another node, with a short stop of its pods. "
            "Type it on a master\n"
            "promote  goes on with that node's copy of a replicated claim, also if it "
            "is outdated.\n         Type it on a master\n"
            "verify   compares the two copies of a replicated claim. Type it on a master",
            options);
    bool is_list = len == 1 && streq(words[0], "list");
    bool is_move = len == WORDS_MAX && streq(words[0], "move");
    bool is_promote = len == WORDS_MAX && streq(words[0], "promote");
    bool is_verify = len == 2 && streq(words[0], "verify");
    if (!is_list && !is_move && !is_promote && !is_verify &&
        (len < 2 || !streq(words[0], "restore")))
        return why_set(why, ERR_USAGE,
                       "say `list`, `restore` and a name from that list, `verify` and "
                       "NAMESPACE/CLAIM, or `move` or `promote` "
                       "and NAMESPACE/CLAIM NODE");
    if (args.ops.dry_run && !is_move && !is_promote)
        return why_set(why, ERR_USAGE, "only `move` and `promote` have --dry-run");
    if (args.replicates && !is_move) return why_set(why, ERR_USAGE, "only `move` has --replicate");
    arena_t arena CLEANUP(arena_done) = {0};
    err = admin_vars_complete(&arena, &args.ops.vars, why);
    if (err) return err;
    if (is_move) return volume_move(&args.ops, words[1], words[2], args.replicates, why);
    if (is_promote) return volume_promote(&args.ops, words[1], words[2], why);
    if (is_verify) return volume_verify(&args.ops, words[1], why);
    if (words[2] && !args.namespace_uid)
        args.namespace_uid = ask_namespace_uid(&arena, &args.ops.vars, words[2]);
    volume_folders_t all CLEANUP(volume_folders_done);
    err = volume_folders_init(&all, arena_printf(&arena, "%s/" VOLUMES_FOLDER, args.ops.vars.data),
                              why);
    if (err && err != ERR_NOT_FOUND) return err;
    if (is_list) {
        list(&all, &args.ops.vars);
        return ERR_OK;
    }
    err = restore(&all, &args.ops.vars, words[1], words[2], args.namespace_uid, why);
    volume_changed_notify(&(step_node_t){.run = args.ops.vars.run});
    return err;
}
