// volume - lists the volumes and the trash of this node, gives data back to a claim, moves a claim,
// compares or chooses the copies of a replicated one, and adds a node's folder to the backups.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/topology/vars.h"
#include "actors/steps/volume/own_volumes.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/volume_folder.h"
#include "cli/troupe/operations/volume_move.h"
#include <unistd.h>

enum { WORDS_MAX = 3 };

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

static err_t list(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    text_t table = {.arena = arena};
    const err_t err = own_volumes_list(vars, &table, why);
    if (!err) (void)fputs(table.len ? text_str(&table) : "This node has no volumes.\n", stdout);
    return err;
}

static void print_restored(const own_volume_restored_t *done) {
    if (done->replaced) {
        printf("Claim %s has the data now. Its former data are in %s.\nThey are deleted after "
               "volumeTrashPeriod (default: 24 hours), also if the volume has the policy Retain. "
               "To keep them, restore them to another claim.\n",
               done->claim, done->replaced);
        return;
    }
    printf("The data wait for claim %s of the class %s. If it is missing, create it and its "
           "pod, which then runs on this node.\nIf the claim has a volume on another node, "
           "that one may have NEWER data. To give them up, delete the claim; they go to that "
           "node's trash.\n",
           done->claim, done->is_sized ? "local-sized or replicated" : "local-path");
    printf("If the namespace was created again, it gets them only by `troupe volume restore %s "
           "%s`.\n",
           done->folder, done->claim);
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
            "       troupe volume verify NAMESPACE/CLAIM [OPTIONS]\n"
            "       troupe volume add-folder | remove-folder NODE:/PATH [OPTIONS]",
            "list     shows this node's volumes of Troupe's own classes, its trash, and "
            "folders\n         without a claim\n"
            "restore  gives such data to a claim; default: the one that had them. The "
            "claim's present\n         data go to the trash\n"
            "move     takes a claim to another node, with a short stop of its pods. "
            "Type it on a master\n"
            "promote  goes on with that node's copy of a replicated claim, also if it "
            "is outdated.\n         Type it on a master\n"
            "verify   compares the two copies of a replicated claim. Type it on a master\n"
            "add-folder, remove-folder\n         adds a folder of a node to the backups, as for a "
            "hostPath, or ends that.\n         Type it on a master",
            options);
    bool is_list = len == 1 && streq(words[0], "list");
    bool is_move = len == WORDS_MAX && streq(words[0], "move");
    bool is_promote = len == WORDS_MAX && streq(words[0], "promote");
    bool is_verify = len == 2 && streq(words[0], "verify");
    const bool adds = len == 2 && streq(words[0], "add-folder");
    const bool removes = len == 2 && streq(words[0], "remove-folder");
    if (!is_list && !is_move && !is_promote && !is_verify && !adds && !removes &&
        (len < 2 || !streq(words[0], "restore")))
        return why_set(why, ERR_USAGE,
                       "say `list`, `restore` and a name from that list, `verify` and "
                       "NAMESPACE/CLAIM, `add-folder` or `remove-folder` and NODE:/PATH, or `move` "
                       "or `promote` "
                       "and NAMESPACE/CLAIM NODE");
    if (args.ops.dry_run && !is_move && !is_promote)
        return why_set(why, ERR_USAGE, "only `move` and `promote` have --dry-run");
    if (args.replicates && !is_move) return why_set(why, ERR_USAGE, "only `move` has --replicate");
    arena_t arena CLEANUP(arena_done) = {0};
    err = admin_vars_complete(&arena, &args.ops.vars, why);
    if (err) return err;
    if (adds) return volume_folder_add(&arena, &args.ops.vars, words[1], why);
    if (removes) return volume_folder_remove(&arena, &args.ops.vars, words[1], why);
    if (is_move) return volume_move(&args.ops, words[1], words[2], args.replicates, why);
    if (is_promote) return volume_promote(&args.ops, words[1], words[2], why);
    if (is_verify) return volume_verify(&args.ops, words[1], why);
    if (words[2] && !args.namespace_uid)
        args.namespace_uid = ask_namespace_uid(&arena, &args.ops.vars, words[2]);
    if (is_list) return list(&arena, &args.ops.vars, why);
    own_volume_restored_t done;
    err = own_volumes_restore(&arena, &args.ops.vars, words[1], words[2], args.namespace_uid, &done,
                              why);
    if (!err) print_restored(&done);
    return err;
}
