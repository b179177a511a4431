#include "actors/machine/setup/replacement.h"
#include "actors/machine/admin/rebuild_wait.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/membership/mark_file.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/twin_mark.h"
#include "actors/machine/setup/former_keys.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/shared/volumes/lost_paths.h"
#include "actors/store/disk_actor.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/base/wait.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/typed_file.h"
#include "runtime/link/link.h"
#include "store/folder_link.h"
#include "store/offline.h"
#include <unistd.h>
#include <zmq.h>

enum {
    CONFIG_FILE_MAX_BYTES = 1 << 20,
    POLL_MS = 500,
    UNLINK_MS = 15 * 1000, // a master notices a stopped machine, and a leader is elected
    SILENCE_MS = 60 * 1000,
    HTTP_OK = 200,
    UNAUTHORIZED = 401,
    FORBIDDEN = 403,
    SERVER_ERROR = 500,
};

// `fields` are further ones, as JSON behind a comma. ERR_UNAVAILABLE and ERR_CONFLICT may pass.
static err_t ask(const replacement_t *r, arena_t *arena, const char *step, const char *fields,
                 const char **ret_json, why_t *why) {
    const machine_entry_t *self = r->self;
    const char *role = machine_role_text(self->role);
    https_answer_t answer;
    const err_t err =
        https_call(r->master, arena_printf(arena, "/cluster/replace/%s/%s", role, self->name),
                   json_printf(arena, "{'step':'%s','name':'%s','publicKey':'%s','address':'%s'%s}",
                               step, self->name, self->public_key, self->address, fields),
                   &answer, why);
    if (err) return err;
    const int code = answer.code;
    *ret_json = arena_strdup(arena, text_str(&answer.body));
    https_answer_done(&answer);
    if (code == HTTP_OK) return ERR_OK;
    if (code == UNAUTHORIZED || code == FORBIDDEN)
        return why_set(why, ERR_PERMISSION,
                       "the token has expired, or is not the last one for the %s %s. Type on a "
                       "master: sudo troupe token create --replace %s",
                       role, self->name, self->name);
    const char *message = join_answer_message(arena, *ret_json);
    return why_set(why, code >= SERVER_ERROR ? ERR_UNAVAILABLE : ERR_CONFLICT, "%s",
                   *message ? message : *ret_json);
}

// ---- checks -------------------------------------------------------------------------------------
err_t replacement_check_name(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *own = data_record_node(&arena, vars);
    // A start after an interrupted replacement records the host's name.
    const bool is_unfinished =
        !machine_setup_is_done(vars) &&
        !fs_is_missing(arena_printf(&arena, "%s/store/" DISK_REJOIN_MARK, vars->data));
    if (is_empty(own) || streq(own, vars->node) || is_unfinished) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "this machine is %s, and the line is for %s. `sudo troupe token create --replace "
        "%s` prints its own. To make it %s instead, type `sudo troupe reset` first, "
        "with --delete-data if `troupe up` has made its cluster",
        own, vars->node, own, vars->node);
}

err_t replacement_check_choice(const char *backup, const char *before, why_t *why) {
    int64_t seconds;
    int32_t nanos;
    if (backup && !backup_is_listed_name(backup))
        return why_set(why, ERR_USAGE, "--backup: want a name of `troupe backup --list`");
    if (before && rfc3339_parse(before, strlen(before), &seconds, &nanos))
        return why_set(why, ERR_USAGE, "--before: want a time such as 2026-12-24T18:00:00Z");
    return ERR_OK;
}

err_t replacement_check_settings(const char *topology, const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    topology_t loaded;
    const err_t err = topology_load(&arena, topology, vars, &loaded, why);
    return err ? err : data_record_check_settings(&loaded, why);
}

// ---- damaged files ------------------------------------------------------------------------------
static err_t give_file_up(arena_t *arena, const char *path, why_t *why) {
    const char *kept = arena_printf(arena, "%s.given-up-%lld", path, (long long)clock_wall_ms());
    const err_t err = files_rename(files_real(), path, kept, why);
    if (!err) printf("%s is damaged, and is called %s now\n", path, kept);
    return err;
}

// A power cut can leave zero bytes. A file with a typing mistake is still text, and stays.
static bool is_no_text(arena_t *arena, const char *path) {
    text_t bytes = {.arena = arena};
    if (fs_read(path, CONFIG_FILE_MAX_BYTES, &bytes, NULL)) return false;
    const text_t text = typed_text(arena, text_str(&bytes), bytes.len);
    return strlen(text_str(&text)) < text.len;
}

err_t replacement_drop_damaged_files(const topology_vars_t *vars, why_t *why) {
    static const char *const names[] = {"topology.yaml", "store.yaml", "disk.yaml"};
    CLEANUP(arena_done) arena_t arena = {0};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(names); i++) {
        const char *path = arena_printf(&arena, "%s/%s", vars->config, names[i]);
        if (is_no_text(&arena, path)) err = give_file_up(&arena, path, why);
    }
    return err;
}

err_t replacement_drop_damaged_key(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *path = arena_printf(&arena, "%s/keys/%s.cert_secret", vars->config, vars->node);
    char public_key[LINK_KEY_TEXT], secret_key[LINK_KEY_TEXT], derived[LINK_KEY_TEXT];
    if (access(path, R_OK)) return ERR_OK;
    const bool is_sound = !link_read_key(path, "public-key", public_key, NULL) &&
                          !link_read_key(path, "secret-key", secret_key, NULL) &&
                          !zmq_curve_public(derived, secret_key) && streq(derived, public_key);
    explicit_bzero(secret_key, sizeof secret_key);
    return is_sound ? ERR_OK : give_file_up(&arena, path, why);
}

// ---- the key ------------------------------------------------------------------------------------
static err_t confirm_lost_disk(const replacement_t *r, why_t *why) {
    const char *folder = data_record_find_unmounted(r->arena, r->vars);
    if (!folder) return ERR_OK;
    return store_confirm(
        &(store_ops_t){0},
        arena_printf(r->arena,
                     "%s was on a disk that is NOT MOUNTED there now. This machine "
                     "goes on without that disk and its data.",
                     folder),
        why);
}

err_t replacement_begin(const replacement_t *r, join_answer_t *ret_answer, why_t *why) {
    const bool was_running = service_runs(r->vars);
    const char *json = "";
    err_t err = ask(r, r->arena, "check", "", &json, why);
    if (!err) err = confirm_lost_disk(r, why);
    if (!err)
        err = was_running ? service_stop(r->vars, why) : service_end_wait(r->arena, r->vars, why);
    if (err) return err;
    const int64_t end_ms = clock_monotonic_ms() + (was_running ? UNLINK_MS : 0);
    do err = ask(r, r->arena, "key", "", &json, why);
    while ((err == ERR_CONFLICT || err == ERR_UNAVAILABLE) && wait_until(end_ms, POLL_MS));
    if (!err) return join_answer_read(r->arena, json, ret_answer, why);
    if (err == ERR_UNAVAILABLE || err == ERR_TIMEOUT)
        err =
            why_wrap(why, err, "nothing was changed: the cluster must serve without this machine");
    why_t cause;
    if (was_running && service_start(r->vars, &cause))
        printf("Troupe has not started again here: %s\n", cause.text);
    return err;
}

// ---- this machine's past ------------------------------------------------------------------------
// The store comes first: with its mark, no start founds a cluster.
err_t replacement_set_aside(const replacement_t *r, const char *cluster, why_t *why) {
    CLEANUP(free_charp) char *kept = NULL;
    const char *store = arena_printf(r->arena, "%s/store", r->vars->data);
    if (r->self->role == MACHINE_WORKER) return ERR_OK;
    err_t err = fs_make_dirs(r->vars->data, 0700, why);
    if (!err)
        err = offline_rebuild(folder_link_follow(r->arena, store), DISK_REJOIN_MARK, &kept, why);
    if (kept) printf("the old data are in %s\n", kept);
    if (!err)
        err = fs_replace(arena_printf(r->arena, "%s/" DISK_REJOIN_MARK, store), cluster,
                         strlen(cluster), 0600, why);
    return err ? err : former_keys_set_aside(r->arena, r->vars, kept, why);
}

err_t replacement_forget(const replacement_t *r, why_t *why) {
    (void)unlink(arena_printf(r->arena, "%s/" TWIN_MARK, r->vars->data));
    (void)unlink(arena_printf(r->arena, "%s/machines/" MARK_FILE, r->vars->config));
    successor_file_remove(r->vars);
    const err_t err = lost_paths_mark(r->vars->data, why);
    return err ? err : data_record_forget(r->vars, why);
}

// ---- volumes ------------------------------------------------------------------------------------
typedef struct {
    const char *name, *waiting_for;
    map_t shown; // the claims whose result is printed
} followed_restore_t;

static void show_restore(const replacement_t *r, followed_restore_t *f, const node_t *status) {
    const node_t *volumes = node_get(status, "volumes");
    for (const node_t *v = volumes ? volumes->first : NULL; v; v = v->next) {
        const char *claim = or_empty(node_get_str(v, "claim"));
        const char *state = or_empty(node_get_str(v, "state"));
        if (streq(state, OPERATION_RUNNING) || map_get(&f->shown, claim)) continue;
        map_put(&f->shown, arena_strdup(r->arena, claim), f);
        const char *message = or_empty(node_get_str(v, "message"));
        const char *failure = *message ? "FAILED: " : "FAILED";
        printf("%s: %s%s\n", claim, streq(state, OPERATION_SUCCEEDED) ? "" : failure, message);
    }
    const char *waiting_for = or_empty(node_get_str(status, "waitingFor"));
    if (*waiting_for && !streq(waiting_for, f->waiting_for)) {
        printf("Waiting for %s. The cluster goes on if you end this.\n", waiting_for);
        f->waiting_for = arena_strdup(r->arena, waiting_for);
    }
    if (!*f->name) f->name = arena_strdup(r->arena, or_empty(node_get_str(status, "restore")));
    (void)fflush(stdout);
}

// Returns true when the Restore has ended, and `*ret_err` has its result.
static bool poll_restore(const replacement_t *r, followed_restore_t *f, err_t *ret_err,
                         why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *json = "";
    node_t *status;
    *ret_err = ask(r, &arena, "volumes",
                   arena_printf(&arena, ",%s",
                                json_printf(&arena, "'restore':'%s','backup':'%s','before':'%s'",
                                            f->name, r->backup, r->before)),
                   &json, why);
    if (!*ret_err) *ret_err = node_parse_json(&arena, json, strlen(json), SIZE_MAX, &status, why);
    if (*ret_err) return *ret_err != ERR_UNAVAILABLE && *ret_err != ERR_TIMEOUT;
    show_restore(r, f, status);
    const char *phase = or_empty(node_get_str(status, "phase"));
    if (streq(phase, OPERATION_FAILED) || streq(phase, OPERATION_CANCELLED) ||
        streq(phase, OPERATION_ABANDONED))
        *ret_err = why_set(why, ERR_IO, "%s", or_empty(node_get_str(status, "message")));
    return *ret_err || streq(phase, OPERATION_SUCCEEDED);
}

static err_t fetch_volumes(const replacement_t *r, why_t *why) {
    followed_restore_t f = {.name = "", .waiting_for = ""};
    int64_t end_ms = clock_monotonic_ms() + SILENCE_MS;
    err_t err = ERR_OK;
    while (!poll_restore(r, &f, &err, why)) {
        if (!err) end_ms = clock_monotonic_ms() + SILENCE_MS;
        if (!wait_until(end_ms, POLL_MS)) break;
    }
    map_done(&f.shown);
    if (!err) return ERR_OK;
    const why_t cause = *why;
    // The advice does not repeat --backup or --before, since they may be the cause.
    return why_set(why, err,
                   "not all of its volumes are back: %.400s. Remove the cause, and type on a "
                   "master: sudo troupe restore --volumes\nThat takes the newest copies, unless "
                   "you add --backup with a name of `sudo troupe backup --list`. A claim without "
                   "any copy can only start empty; `sudo troupe status` has that line",
                   cause.text);
}

err_t replacement_finish(const replacement_t *r, why_t *why) {
    const machine_role_t role = r->self->role;
    const err_t err =
        role == MACHINE_WORKER ? ERR_OK : rebuild_wait(&(store_ops_t){.vars = *r->vars}, why);
    return err || role == MACHINE_WITNESS ? err : fetch_volumes(r, why);
}
