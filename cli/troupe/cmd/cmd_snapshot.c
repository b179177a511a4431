// snapshot: all keys of a running store into a file, as of one revision, and a new data folder from
// it.
#include "actors/machine/accept/accept_state.h"
#include "actors/machine/admin/snapshot_ops.h"
#include "actors/machine/record/data_record.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include "troupe/store.pb-c.h"

// ---- save ---------------------------------------------------------------------------------------
static err_t would_save(const store_ops_t *o, const char *path, arena_t *arena, why_t *why) {
    client_t *client = NULL;
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    Store__RangeReply *all = NULL;
    range.key = range.range_end = (ProtobufCBinaryData){1, (uint8_t *)""};
    range.count_only = true;
    err_t err = snapshot_may_create(files_real(), path, why);
    if (err == ERR_OK) err = store_connect(o, &client, why);
    if (err == ERR_OK)
        err = store_ask(client, arena, "store", &range.base, &store__range_reply__descriptor,
                        (void **)&all, why);
    if (err == ERR_OK)
        printf("would save %lld keys, as of revision %lld, in %s\n", (long long)all->count,
               (long long)all->revision, path);
    client_destroy(&client);
    return err;
}

static void print_needed_keys(const snapshot_content_t *content) {
    if (!content->secret_keys || content->machine.origin) return;
    printf("Its Secrets need these keys, which it does not hold: %s.\nEach master has them in "
           "pki/secrets.keys, or in the file of encryptionKeys. So has each `troupe backup`.\n",
           content->secret_keys);
}

static err_t save(const store_ops_t *o, const char *path, arena_t *arena, why_t *why) {
    snapshot_content_t saved;
    if (!snapshot_verify(arena, path, &saved, NULL) && saved.machine.origin)
        return why_set(why, ERR_EXISTS,
                       "%s is a backup, and a snapshot has no keys; choose another name", path);
    err_t err = snapshot_save(o, path, NULL, &saved, why);
    if (!err) err = snapshot_verify(arena, path, &saved, why);
    if (err) return err;
    printf("%s: revision %lld, %llu keys, %llu leases, %s\n", path,
           (long long)saved.header.revision, (unsigned long long)saved.tally.keys,
           (unsigned long long)saved.tally.leases, human_bytes(arena, saved.tally.bytes));
    print_needed_keys(&saved);
    return ERR_OK;
}

// ---- status, restore ----------------------------------------------------------------------------
static err_t status(const char *path, arena_t *arena, why_t *why) {
    snapshot_content_t c;
    char when[TIME_TEXT_MAX];
    err_t err = snapshot_verify(arena, path, &c, why);
    if (err != ERR_OK) return err;
    printf("%s: sound\n  cluster     %016llx\n  taken       %s\n  revision    %lld\n"
           "  keys        %llu\n  leases      %llu\n  size        %s\n",
           path, (unsigned long long)c.header.cluster_id, rfc3339_of_ms(c.header.made_ms, when),
           (long long)c.header.revision, (unsigned long long)c.tally.keys,
           (unsigned long long)c.tally.leases, human_bytes(arena, c.tally.bytes));
    if (c.machine.origin)
        printf("  files       %zu of %s\n", c.machine.n_files, c.machine.origin->node);
    print_needed_keys(&c);
    return ERR_OK;
}

// A damaged file must not displace the store.
static err_t set_store_aside(const char *link, const char *path, arena_t *arena, why_t *why) {
    const char *dir = folder_link_follow(arena, link);
    const char *kept = arena_printf(arena, "%s.before-%lld", dir, (long long)clock_wall_ms());
    snapshot_content_t content;
    if (fs_is_missing(dir)) return ERR_OK;
    err_t err = snapshot_verify(arena, path, &content, why);
    if (!err) err = offline_check_replaceable(dir, why);
    if (!err) err = files_rename(files_real(), dir, kept, why);
    if (!err) aside_keys_copy(link, kept);
    if (!err) printf("The former store is in %s.\n", kept);
    return err;
}

static err_t restore(const store_ops_t *o, const char *path, arena_t *arena, why_t *why) {
    const char *link = arena_printf(arena, "%s/store", o->vars.data);
    const char *dir = o->set_aside ? folder_link_follow(arena, link) : link;
    offline_anew_t anew = store_anew(o, dir);
    offline_made_t made = {0};
    if (o->dry_run) {
        err_t err = status(path, arena, why);
        if (err == ERR_OK)
            printf("would make %s, a cluster of %s alone, from it; revisions would go on far "
                   "higher\n",
                   dir, o->vars.node);
        return err;
    }
    if (data_record_check_disks(&o->vars, why)) return ERR_NOT_FOUND;
    CLEANUP(close_fdp) int lock = -1;
    err_t err = o->set_aside ? accept_lock_stopped(arena, &o->vars, &lock, why) : ERR_OK;
    if (err == ERR_OK && o->set_aside) err = set_store_aside(link, path, arena, why);
    if (err == ERR_OK) err = files_make_dir(files_real(), o->vars.data, why);
    if (err == ERR_OK) err = offline_restore(&anew, path, &made, why);
    store_progress_end();
    if (err == ERR_OK)
        printf("%s: a cluster of %s alone, id %016llx, revision %lld; everything below is "
               "compacted\n" STORE_NEW_CLUSTER,
               dir, o->vars.node, (unsigned long long)anew.cluster_id, (long long)made.revision);
    return err;
}

// ---- the verb -----------------------------------------------------------------------------------
err_t cmd_snapshot(int argc, char **argv, why_t *why) {
    store_ops_t o = {.gap = OFFLINE_REVISION_GAP};
    const char *words[2];
    size_t len;
    bool is_save = argc > 1 && streq(argv[1], "save");
    const option_t *options = is_save ? store_online_options : store_restore_options;
    err_t err = options_parse(options, argc - 1, argv + 1, &o, words, LENGTH_OF(words), &len, why);
    if (err != ERR_OK) return err;
    if (o.help)
        return cmd_help(
            "troupe snapshot save FILE | status FILE | restore FILE [OPTIONS]",
            "save     writes all data of the running cluster into FILE, without volumes and keys.\n"
            "         `troupe backup` adds the keys and the configuration\n"
            "status   verifies FILE and shows what it contains\n"
            "restore  creates the data folder DATA/store from FILE, for a cluster of this master "
            "alone.\n"
            "         The folder must not exist. Other masters join with `troupe store rebuild`",
            options);
    if (len != 2) return why_set(why, ERR_USAGE, "say `save`, `status` or `restore`, and a FILE");
    arena_t arena = {0};
    err = store_vars_complete(&arena, &o.vars, why);
    if (err == ERR_OK) {
        if (is_save && o.dry_run)
            err = would_save(&o, words[1], &arena, why);
        else if (is_save)
            err = save(&o, words[1], &arena, why);
        else if (streq(words[0], "status"))
            err = status(words[1], &arena, why);
        else if (streq(words[0], "restore"))
            err = restore(&o, words[1], &arena, why);
        else
            err = why_set(why, ERR_USAGE, "say `save`, `status` or `restore`, and a FILE");
    }
    arena_done(&arena);
    return err;
}
