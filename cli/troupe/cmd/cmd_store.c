// store: how the store fares, and what can be done to a member's data folder.
#include "actors/machine/admin/rebuild_wait.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/store/disk_actor.h"
#include "actors/shared/status/store_alarms.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "store/aside_keys.h"
#include "store/folder_link.h"
#include "store/lineage.h"
#include "troupe/store.pb-c.h"

enum {
    LOCK_TRIES = 100,
    LOOK_MS = 250,
};

// ---- status -------------------------------------------------------------------------------------
static void print_member(arena_t *arena, const Store__StatusReply *s) {
    printf("%s\n", s->member);
    printf("  role        %s%s%s\n", is_empty(s->role) ? "voter" : s->role,
           !is_empty(s->leader) && streq(s->leader, s->member) ? ", leads" : "",
           s->read_lease ? ", reads by lease" : "");
    printf("  cluster     %016llx, term %llu, leader %s\n", (unsigned long long)s->cluster_id,
           (unsigned long long)s->term, is_empty(s->leader) ? "unknown" : s->leader);
    printf("  log         applied %llu, committed %llu, last %llu\n",
           (unsigned long long)s->applied_index, (unsigned long long)s->commit_index,
           (unsigned long long)s->last_index);
    printf("  revision    %lld, compacted %lld\n", (long long)s->revision,
           (long long)s->compact_revision);
    printf("  disk        log %s, database %s\n", human_bytes(arena, s->log_bytes),
           human_bytes(arena, s->db_bytes));
    printf("  sync        p50 %.2f ms, p99 %.2f ms\n", (double)s->sync_p50_us / 1000,
           (double)s->sync_p99_us / 1000);
    if (!is_empty(s->no_leader)) printf("  ALARM       %s\n", s->no_leader);
    for (size_t i = 0; i < s->n_problems; i++) {
        const problem_t problem = store_alarms_unpack(s->problems[i]);
        printf("  ALARM       %s\n", problem_text(arena, &problem));
    }
}

// Each member, through the one that this machine reaches; then what the leader knows of all.
static err_t print_all(client_t *client, arena_t *arena, why_t *why) {
    Store__MemberList list = PROTOBUF_C_MESSAGE_INIT(&store__member_list__descriptor);
    Store__StatusRequest request = PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor);
    Store__MemberReply *members = NULL;
    err_t err = store_ask(client, arena, "store", &list.base, &store__member_reply__descriptor,
                          (void **)&members, why);
    if (err != ERR_OK) return err;
    for (size_t i = 0; i < members->n_members; i++) {
        request.member = members->members[i]->member;
        Store__StatusReply *status = NULL;
        why_t failed;
        if (store_ask(client, arena, "store", &request.base, &store__status_reply__descriptor,
                      (void **)&status, &failed))
            printf("%s\n  no answer   %s\n", request.member, failed.text);
        else
            print_member(arena, status);
    }
    if (members->n_members > 1)
        store_print_peers(arena, members->members, members->n_members, members->leader);
    return ERR_OK;
}

// Without a leader nobody knows the members: then what this machine's own says of itself.
static err_t print_own(const store_ops_t *o, arena_t *arena, err_t failed, why_t *why) {
    Store__StatusRequest request = PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor);
    Store__StatusReply *status = NULL;
    const char *address = arena_printf(arena, "store/%s", o->vars.node);
    client_t *client = NULL;
    if (store_connect_to(o, address, &client, NULL) == ERR_OK &&
        store_ask(client, arena, address, &request.base, &store__status_reply__descriptor,
                  (void **)&status, NULL) == ERR_OK) {
        print_member(arena, status);
        if (!is_empty(status->no_leader))
            failed = why_set(why, ERR_UNAVAILABLE, "%s", status->no_leader);
    }
    client_destroy(&client);
    return failed;
}

static err_t status(const store_ops_t *o, arena_t *arena, why_t *why) {
    client_t *client = NULL;
    err_t err = store_connect(o, &client, why);
    if (err == ERR_OK) err = print_all(client, arena, why);
    client_destroy(&client);
    return err == ERR_OK ? ERR_OK : print_own(o, arena, err, why);
}

// ---- check --------------------------------------------------------------------------------------
static void print_report(arena_t *arena, const char *dir, const offline_report_t *r) {
    printf("%s: cluster %016llx, member %016llx\n", dir, (unsigned long long)r->cluster_id,
           (unsigned long long)r->member_id);
    printf("  log         %zu segments, %s, entries (%llu, %llu], term %llu\n", r->segments,
           human_bytes(arena, r->log_bytes), (unsigned long long)r->begin,
           (unsigned long long)r->last, (unsigned long long)r->hard.term);
    if (r->torn_bytes)
        printf("  torn        %llu bytes behind the last whole record were never synced; the next "
               "start cuts them off\n",
               (unsigned long long)r->torn_bytes);
    printf("  state       applied %llu, revision %lld, compacted %lld, %s\n",
           (unsigned long long)r->meta.applied_index, (long long)r->meta.revision,
           (long long)r->meta.compacted, human_bytes(arena, r->db_bytes));
}

static err_t check(const char *dir, arena_t *arena, why_t *why) {
    offline_report_t report;
    err_t err = offline_check(dir, &store_progress, &report, why);
    store_progress_end();
    if (err != ERR_OK) return err;
    print_report(arena, dir, &report);
    printf("  sound       %llu keys, %llu changes, %llu leases; every record and block was read\n",
           (unsigned long long)report.tally.keys, (unsigned long long)report.tally.changes,
           (unsigned long long)report.tally.leases);
    return ERR_OK;
}

// ---- recover ------------------------------------------------------------------------------------
static const char *recovery_text(arena_t *arena, const store_ops_t *o, const char *dir,
                                 const offline_report_t *r) {
    return arena_printf(
        arena,
        "\n%s becomes a cluster of %s alone, with a new id.\n"
        "  kept    everything up to entry %llu of this member's log\n"
        "  lost    what other members acknowledged behind that entry, if this one was behind\n"
        "  new     the %llu entries behind the applied one (%llu) count as committed, though\n"
        "          some may never have been acknowledged\n"
        "  revisions go on far behind %lld; older ones are compacted, so everybody lists anew\n"
        "The other members stop serving when they reach this one, until they are rebuilt.\n"
        "The folder as it is now is kept beside it.",
        dir, o->vars.node, (unsigned long long)r->last,
        (unsigned long long)(r->last - r->meta.applied_index),
        (unsigned long long)r->meta.applied_index, (long long)r->meta.revision);
}

static err_t recover(const store_ops_t *o, const char *dir, arena_t *arena, why_t *why) {
    offline_report_t report;
    offline_made_t made = {0};
    err_t err = offline_look(dir, &report, why);
    if (err != ERR_OK) return err;
    offline_anew_t anew = store_anew(o, folder_link_follow(arena, dir));
    if (report.member_id != anew.member_id)
        return why_set(why, ERR_CONFLICT,
                       "%s is the folder of another member than %s: name it with --node", dir,
                       o->vars.node);
    const machine_entry_t *other = streq(dir, store_dir(arena, o, NULL))
                                       ? other_masters_find(arena, &o->vars, NULL, true)
                                       : NULL;
    if (other)
        return why_set(why, ERR_CONFLICT,
                       "the master %s at %s has a leader, so the cluster needs no recovery. To "
                       "bring this master back, type `sudo troupe up -d`, or `sudo troupe store "
                       "rebuild` if its data are damaged",
                       other->name, other->address);
    print_report(arena, dir, &report);
    err = store_confirm(o, recovery_text(arena, o, dir, &report), why);
    if (err == ERR_OK) err = offline_recover(&anew, &made, why);
    store_progress_end();
    aside_keys_copy(vars_absolute(arena, dir), made.kept);
    if (err == ERR_OK)
        printf(
            "recovered: cluster %016llx, revision %lld; the old folder is %s\n" STORE_NEW_CLUSTER,
            (unsigned long long)anew.cluster_id, (long long)made.revision, made.kept);
    free(made.kept);
    return err;
}

// ---- rebuild ------------------------------------------------------------------------------------
// It may be held for moments by a member that is started again and again, and refuses each time.
static err_t rebuild_folder(const char *dir, char **ret_kept, why_t *why) {
    err_t err = ERR_EXISTS;
    for (int tries = 0; err == ERR_EXISTS && tries < LOCK_TRIES; tries++) {
        if (tries) wait_for(LOOK_MS / 5);
        err = offline_rebuild(dir, DISK_REJOIN_MARK, ret_kept, why);
    }
    return err;
}

// One of two voters is no majority, so it cannot add the other one again. It can if it serves
// alone, after a recovery or a restore.
static err_t refuse_one_of_two(const store_ops_t *o, const char *dir, arena_t *arena, why_t *why) {
    if (lineage_check_replaced(files_real(), dir, NULL) ||
        other_masters_one_serves(arena, &o->vars))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the store has two voting members, and the other one alone is no majority, so "
                   "%s would never get its data. Leave this master stopped, and type `sudo troupe "
                   "recover` on the other one. Then type this command again",
                   o->vars.node);
}

// Without a majority of other voters nothing could bring the data back.
static err_t refuse_few_voters(const store_ops_t *o, const char *named, arena_t *arena,
                               why_t *why) {
    const char *dir = vars_absolute(arena, named);
    const char *data = arena_strndup(arena, dir, (size_t)(strrchr(dir, '/') - dir));
    last_start_t last = {0};
    offline_voters_t found = offline_voters(dir);
    size_t voters = found.voters;
    err_t err = last_start_load(arena, data, &last, why);
    if (err != ERR_OK) return err;
    size_t begun = last_start_voters(arena, &last, dir);
    // The first master began alone, and a lost folder cannot say which masters have joined since.
    size_t listed =
        store_damage_count_machines(last.vars.config ? last.vars.config : o->vars.config);
    if (!found.log_is_read && begun <= 1 && listed) begun = listed;
    if (!voters || (!found.log_is_read && begun > voters)) voters = begun;
    // Without a folder of machines, the other master cannot be asked.
    if (voters == 2 && listed > 1) return refuse_one_of_two(o, dir, arena, why);
    // Another master serves without this one if both were restored.
    if (voters != 1 || (listed > 1 && other_masters_one_serves(arena, &o->vars))) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s is the only voting member of its store: no other member has its data. "
                   "`troupe store check` says whether the folder is damaged; to go back to a "
                   "backup or a snapshot: `troupe restore FILE`",
                   o->vars.node);
}

// DATA/store always counts as a store, because damage may have taken any of its files.
static err_t refuse_foreign_folder(const char *dir, arena_t *arena, why_t *why) {
    static const char *const signs[] = {"log/lock", "db/CURRENT", DISK_REJOIN_MARK};
    const char **names = NULL;
    size_t len = 0;
    if (files_list(files_real(), dir, arena, &names, &len, NULL) || !len || offline_has_log(dir))
        return ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(signs); i++)
        if (!fs_is_missing(arena_printf(arena, "%s/%s", dir, signs[i]))) return ERR_OK;
    const char *path = vars_absolute(arena, dir), *name = strrchr(path, '/');
    const char *data = arena_strndup(arena, path, (size_t)(name - path));
    if (streq(name, "/store") && !fs_is_missing(last_start_file(arena, data))) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s has other files, and no store. Name the member's folder, or none for that "
                   "of this master",
                   dir);
}

static err_t rebuild(const store_ops_t *o, const char *dir, arena_t *arena, why_t *why) {
    CLEANUP(free_charp) char *kept = NULL;
    const char *what = arena_printf(
        arena,
        "%s starts again from an empty folder; the old one is kept beside it. %s leaves the "
        "store,\n"
        "joins it again and gets everything from the other members. Until it is done, no other\n"
        "member may fail.",
        o->vars.node, o->vars.node);
    err_t err = refuse_foreign_folder(dir, arena, why);
    if (err == ERR_OK)
        err = lineage_has_lost_name(files_real(), dir)
                  ? lineage_check_replaced(files_real(), dir, why)
                  : refuse_few_voters(o, dir, arena, why);
    if (err == ERR_OK) err = store_confirm(o, what, why);
    if (err == ERR_OK) err = rebuild_folder(folder_link_follow(arena, dir), &kept, why);
    if (err != ERR_OK) return err;
    aside_keys_copy(vars_absolute(arena, dir), kept);
    if (kept) printf("the old folder is %s\n", kept);
    return rebuild_wait(o, why);
}

// ---- the verb -----------------------------------------------------------------------------------
static err_t no_verb(why_t *why) {
    return why_set(
        why, ERR_USAGE,
        "say `status`, `check`, `rebuild` or `recover`; members are changed with `troupe "
        "member`, snapshots taken with `troupe snapshot`");
}

static err_t run(const store_ops_t *o, const char *const *words, size_t len, arena_t *arena,
                 why_t *why) {
    const char *verb = len ? words[0] : "", *dir = store_dir(arena, o, len > 1 ? words[1] : NULL);
    if (streq(verb, "status") && len == 1) return status(o, arena, why);
    if (streq(verb, "check")) return check(dir, arena, why);
    if (!streq(verb, "recover") && !streq(verb, "rebuild")) return no_verb(why);
    if (len == 1 && data_record_check_disks(&o->vars, why)) return ERR_NOT_FOUND;
    return streq(verb, "recover") ? recover(o, dir, arena, why) : rebuild(o, dir, arena, why);
}

err_t cmd_store(int argc, char **argv, why_t *why) {
    store_ops_t o = {.gap = OFFLINE_REVISION_GAP};
    const char *words[2];
    size_t len;
    if (argc > 1 && (streq(argv[1], "member") || streq(argv[1], "snapshot"))) return no_verb(why);
    bool online = argc > 1 && (streq(argv[1], "status") || streq(argv[1], "rebuild"));
    const option_t *options = online ? store_online_options : store_offline_options;
    err_t err = options_parse(options, argc - 1, argv + 1, &o, words, LENGTH_OF(words), &len, why);
    if (err != ERR_OK) return err;
    if (o.help)
        return cmd_help(
            "troupe store status | check [DIR] | rebuild [DIR] | recover [DIR] [OPTIONS]",
            "status   shows each member's role, log, sizes, disk times and alarms\n"
            "check    verifies all files of a stopped member and changes nothing; exit code 1: "
            "damaged\n"
            "rebuild  gets the data of a lost or damaged member from the other members; keeps the "
            "old\n"
            "         folder; asks first\n"
            "recover  after more than half of the members are lost for good: makes a cluster of "
            "one\n"
            "         member from the folder of a remaining one; says what may be lost, and asks\n"
            "\n"
            "DIR is the member's folder [DATA/store]. A folder in use is refused.",
            options);
    arena_t arena = {0};
    err = store_vars_complete(&arena, &o.vars, why);
    if (err == ERR_OK) err = store_result(&o, run(&o, words, len, &arena, why), why);
    arena_done(&arena);
    return err;
}
