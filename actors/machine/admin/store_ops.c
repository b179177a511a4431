#include "actors/machine/admin/store_ops.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/start_wait.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/store_damage.h"
#include "actors/shared/host/run_reports.h"
#include "actors/store/disk_actor.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/base/rng.h"
#include "runtime/format/shell_word.h"
#include "store/damage.h"
#include "store/lineage.h"
#include "troupe/store.pb-c.h"
#include <glob.h>
#include <unistd.h>

enum { CONNECT_MS = 1500, TIMEOUT_S = 30 };

#define ASKED                                                                         \
    {"yes", 'y', OPTION_FLAG, offsetof(store_ops_t, yes), NULL, "do not ask"},        \
        {"dry-run",   0,                                                              \
         OPTION_FLAG, offsetof(store_ops_t, dry_run),                                 \
         NULL,        "say what would be done, and change nothing"},                  \
        {"help", 'h', OPTION_FLAG, offsetof(store_ops_t, help), NULL, "this text"}, { \
        NULL                                                                          \
    }

const option_t store_online_options[] = {
    VARS_NAME_OPTIONS(store_ops_t, vars),
    {"socket", 0, OPTION_STRING, offsetof(store_ops_t, socket), "PATH",
     "command socket of a process with a store member [those in the run folder]"},
    {"timeout", 0, OPTION_COUNT, offsetof(store_ops_t, timeout_s), "SECONDS", "of each call [30]"},
    {"witness", 0, OPTION_FLAG, offsetof(store_ops_t, witness), NULL,
     "member add: it votes, but holds no keys"},
    ASKED,
};

#define REVISION_GAP             \
    {"revision-gap",             \
     0,                          \
     OPTION_COUNT,               \
     offsetof(store_ops_t, gap), \
     "N",                        \
     "added to the revision where that is ahead of the clock [1000000000]"}
const option_t store_offline_options[] = {
    VARS_NAME_OPTIONS(store_ops_t, vars),
    REVISION_GAP,
    ASKED,
};
const option_t store_restore_options[] = {
    VARS_NAME_OPTIONS(store_ops_t, vars),
    REVISION_GAP,
    {"set-aside", 0, OPTION_FLAG, offsetof(store_ops_t, set_aside), NULL,
     "restore: keep the present store as DATA/store.before-TIME"},
    ASKED,
};

err_t store_vars_complete(arena_t *arena, topology_vars_t *vars, why_t *why) {
    last_start_t last;
    data_choice_follow(arena, vars);
    err_t err = last_start_load(arena, vars_data(arena, vars), &last, NULL);
    if (err == ERR_OK && !vars->node) vars->node = last.vars.node;
    if (err == ERR_OK && !vars->run) vars->run = last.vars.run;
    if (err == ERR_OK && !vars->config) vars->config = last.vars.config;
    return vars_complete(arena, vars, why);
}

// ---- asking a store that runs -------------------------------------------------------------------
static const ProtobufCMessageDescriptor *const replies[] = {
    &store__status_reply__descriptor,
    &store__member_reply__descriptor,
    &store__range_reply__descriptor,
    &store__lease_reply__descriptor,
    &store__compact_reply__descriptor,
    &store__txn_reply__descriptor,
    NULL,
};

static err_t connect_to(const store_ops_t *o, const char *socket, const char *peer,
                        client_t **ret_client, why_t *why) {
    int64_t timeout_s = o->timeout_s ? o->timeout_s : TIMEOUT_S;
    client_options_t options = {.socket = socket,
                                .timeout_ms = CONNECT_MS,
                                .peer = peer,
                                .role = "admin",
                                .replies = replies};
    err_t err = client_new(&options, ret_client, why);
    if (err == ERR_OK) client_set_timeout(*ret_client, timeout_s * 1000);
    return err;
}

err_t store_connect(const store_ops_t *o, client_t **ret_client, why_t *why) {
    return store_connect_to(o, "store", ret_client, why);
}

static const char *describe_worker(arena_t *arena, const char *run) {
    const char *awaited = "";
    if (!access(arena_printf(arena, "%s/" ADDRESS_AWAITED_FILE, run), F_OK))
        awaited = ". This worker waits for its address";
    else if (!access(arena_printf(arena, "%s/" MASTER_AWAITED_FILE, run), F_OK))
        awaited = ". This worker waits for a master that serves";
    return arena_printf(arena,
                        "this machine is a worker and has no store: type the command on a master%s",
                        awaited);
}

err_t store_connect_to(const store_ops_t *o, const char *peer, client_t **ret_client, why_t *why) {
    if (!getenv("TROUPE_LOG")) log_set_level(LOG_LEVEL_ERROR); // answers, not the links' diary
    if (o->socket) return connect_to(o, o->socket, peer, ret_client, why);
    if (store_is_replaced(&o->vars, why)) return ERR_UNAVAILABLE;
    CLEANUP(free_charp) char *parts = str_printf("%s/parts/*.sock", o->vars.run);
    CLEANUP(free_charp) char *command = str_printf("%s/troupe.sock", o->vars.run);
    glob_t found = {0};
    (void)glob(parts, 0, NULL, &found);
    (void)glob(command, GLOB_APPEND, NULL, &found);
    err_t err = ERR_UNAVAILABLE;
    why_t last = {0};
    for (size_t i = 0; i < found.gl_pathc && err != ERR_OK; i++)
        err = connect_to(o, found.gl_pathv[i], peer, ret_client, &last);
    bool runs = found.gl_pathc > 0;
    pid_t pid;
    globfree(&found);
    if (err == ERR_OK) return ERR_OK;
    if (err == ERR_PERMISSION) return why_set(why, err, "%s", last.text);
    CLEANUP(arena_done) arena_t arena = {0};
    const char *awaited = start_wait_reason(&arena, &o->vars);
    if (awaited)
        return why_set(why, ERR_UNAVAILABLE, "the start of Troupe waits, and is repeated: %s",
                       awaited);
    if (data_record_check_stopped(&o->vars, why) || store_is_damaged(&o->vars, why) ||
        lock_check_run_folder(&o->vars, why))
        return ERR_UNAVAILABLE;
    const char *no_leader = streq(peer, "store") ? store_no_leader(o, &arena, NULL) : NULL;
    if (no_leader)
        why_set(why, ERR_UNAVAILABLE, "%s", no_leader);
    else if (runs)
        why_set(why, ERR_UNAVAILABLE, "no store member answers in %s: %s", o->vars.run, last.text);
    else if (lock_holder(vars_pid_file(&arena, &o->vars), &pid, NULL) == ERR_OK)
        why_set(why, ERR_UNAVAILABLE, "%s",
                client_why_no_socket(o->vars.run, describe_worker(&arena, o->vars.run)));
    else
        why_set(why, ERR_UNAVAILABLE,
                "Troupe is not running here: no socket in %s. Start it, or name another folder "
                "with --run-dir",
                o->vars.run);
    return ERR_UNAVAILABLE;
}

err_t store_ask(client_t *client, arena_t *arena, const char *to, const ProtobufCMessage *request,
                const ProtobufCMessageDescriptor *reply_type, void **ret_reply, why_t *why) {
    failure_t failure;
    err_t err = client_call(client, arena, to, request, reply_type, ret_reply, &failure);
    return err == ERR_OK ? err : why_set(why, err, "%s: %s", to, failure.message);
}

// Returns NULL if this machine's member does not answer.
static const Store__StatusReply *ask_own_member(const store_ops_t *o, arena_t *arena) {
    Store__StatusRequest request = PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor);
    Store__StatusReply *status = NULL;
    client_t *client = NULL;
    const char *address = arena_printf(arena, "store/%s", o->vars.node);
    err_t err = store_connect_to(o, address, &client, NULL);
    if (err == ERR_OK)
        err = store_ask(client, arena, address, &request.base, &store__status_reply__descriptor,
                        (void **)&status, NULL);
    client_destroy(&client);
    return err ? NULL : status;
}

// The log of a member that runs is locked, and its database may have an earlier configuration.
size_t store_count_voters(const store_ops_t *o, arena_t *arena) {
    const Store__StatusReply *status = ask_own_member(o, arena);
    if (!status) return offline_voters(store_dir(arena, o, NULL)).voters;
    size_t voters = 0;
    for (size_t i = 0; i < status->n_peers; i++)
        voters += !streq(or_empty(status->peers[i]->role), "learner");
    return voters;
}

const char *store_no_leader(const store_ops_t *o, arena_t *arena, bool *ret_lacks_majority) {
    const Store__StatusReply *status = ask_own_member(o, arena);
    if (!status || is_empty(status->no_leader)) return NULL;
    if (ret_lacks_majority) *ret_lacks_majority = status->lacks_majority;
    return status->no_leader;
}

// ---- a data folder ------------------------------------------------------------------------------
const char *store_dir(arena_t *arena, const store_ops_t *o, const char *named) {
    if (!named) return arena_printf(arena, "%s/store", o->vars.data);
    const char *dir = arena_strdup(arena, named), *below;
    size_t len = strlen(dir);
    while (len > 1 && dir[len - 1] == '/') len--;
    dir = arena_strndup(arena, dir, len);
    below = arena_printf(arena, "%s/store", dir);
    return access(below, F_OK) == 0 ? below : dir;
}

offline_anew_t store_anew(const store_ops_t *o, const char *dir) {
    uint64_t lot = rng_seed_from_kernel();
    return (offline_anew_t){.dir = dir,
                            .member = o->vars.node,
                            .member_id = store_member_id(o->vars.node),
                            .gap = o->gap,
                            .least = clock_wall_us(),
                            .cluster_id = lot ? lot : 1,
                            .progress = &store_progress};
}

bool store_is_replaced(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *dir = str_printf("%s/store", vars->data);
    why_t found;
    if (lineage_check_replaced(files_real(), dir, &found) != ERR_CONFLICT) return false;
    why_set(why, ERR_CONFLICT, "%s", found.text);
    return true;
}

bool store_is_damaged(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *dir = arena_printf(&arena, "%s/store", vars->data);
    damage_t damage;
    if (!damage_read(dir, &damage)) return false;
    last_start_t last;
    bool is_alone = !last_start_load(&arena, vars->data, &last, NULL) &&
                    last_start_voters(&arena, &last, dir) == 1 &&
                    store_damage_count_machines(vars->config) <= 1;
    char backup[PATH_MAX] = "";
    (void)!readlink(arena_printf(&arena, "%s/last-backup", vars->data), backup, sizeof backup - 1);
    if (is_alone && strstr(damage.reason, "/store/db") && offline_log_is_whole(dir))
        why_set(why, ERR_CORRUPT,
                "the database is damaged, but the log has all changes. Type `sudo troupe down`, "
                "`sudo troupe accept loss %s/db`, and `sudo troupe up -d`. The damage: %s",
                shell_word(&arena, dir), damage.reason);
    else if (is_alone)
        why_set(why, ERR_CORRUPT,
                "the store is damaged: %s. No other master has its data. Go back to a backup: "
                "`sudo troupe restore %s%s`",
                damage.reason, *backup ? backup : "FILE",
                has_suffix(backup, ".age") ? " --identity KEY-FILE" : "");
    else
        why_set(why, ERR_CORRUPT,
                "the store is damaged: %s. It is rebuilt while this master runs and a majority "
                "serves without it. `sudo troupe up -d` starts it, and `sudo troupe status` then "
                "shows what is missing",
                damage.reason);
    return true;
}

// ---- talking with people ------------------------------------------------------------------------
err_t store_confirm(const store_ops_t *o, const char *what, why_t *why) {
    printf("%s\n", what);
    if (o->dry_run) return why_set(why, ERR_CANCELLED, "a dry run: nothing was changed");
    if (o->yes) return ERR_OK;
    printf("Go on? [y/N] ");
    fflush(stdout);
    char answer[16];
    if (detached_await_input() && fgets(answer, sizeof answer, stdin) &&
        (answer[0] == 'y' || answer[0] == 'Y'))
        return ERR_OK;
    return why_set(why, ERR_CANCELLED, "nothing was changed");
}

err_t store_result(const store_ops_t *o, err_t err, const why_t *why) {
    if (!o->dry_run || err != ERR_CANCELLED) return err;
    puts(why->text);
    return ERR_OK;
}

static bool progress_shown;

static void show(void *arg, const char *what, uint64_t done, uint64_t of) {
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    text_add(&text, what);
    if (done || of) text_addf(&text, " %llu", (unsigned long long)done);
    if (of)
        text_addf(&text, " of %llu (%llu%%)", (unsigned long long)of,
                  (unsigned long long)(done * 100 / of));
    if (detached_progress(text_str(&text)) || !isatty(STDERR_FILENO)) return;
    progress_shown = true;
    fprintf(stderr, "\r%s  ", text_str(&text));
}
const progress_t store_progress = {show, NULL};

void store_progress_end(void) {
    if (progress_shown) fputc('\n', stderr);
    progress_shown = false;
}

void store_print_peers(arena_t *arena, Store__PeerStatus *const *peers, size_t len,
                       const char *leader) {
    printf("%-20s %-9s %-12s %-10s %-10s %s\n", "MEMBER", "ROLE", "MATCH", "LAG", "HEARD",
           "SNAPSHOT");
    for (size_t i = 0; i < len; i++) {
        const Store__PeerStatus *p = peers[i];
        bool leads = streq(p->member, or_empty(leader));
        const char *heard = leads                  ? "leads"
                            : p->last_heard_ms < 0 ? "not yet"
                                                   : human_duration(arena, p->last_heard_ms);
        const char *snapshot =
            p->snapshot_sent_bytes
                ? arena_printf(arena, "%s of %s", human_bytes(arena, p->snapshot_sent_bytes),
                               human_bytes(arena, p->snapshot_bytes))
                : "";
        printf("%-20s %-9s %-12llu %-10llu %-10s %s\n", p->member, p->role,
               (unsigned long long)p->match_index, (unsigned long long)p->lag, heard, snapshot);
    }
}
