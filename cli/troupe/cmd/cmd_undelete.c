// undelete - lists what was deleted, brings it back, or erases it.
#include "actors/shared/problems/problem.h"
#include "actors/shared/restore/restore_survey.h"
#include "actors/shared/restore/undelete_claim.h"
#include "cli/troupe/check/check_probes.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/restore_verb.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/format/duration.h"

enum { COLUMNS = 4 };

typedef struct {
    store_ops_t ops;
    const char *ns, *since, *namespace_uid;
    bool erases;
} undelete_flags_t;

static const option_t options[] = {
    {"namespace", 'n', OPTION_STRING, offsetof(undelete_flags_t, ns), "NAME",
     "of the object [default]; without one: list only this namespace"},
    {"since", 0, OPTION_STRING, offsetof(undelete_flags_t, since), "DURATION",
     "all that was deleted in this time, such as 10m, as it was at its first deletion"},
    {"namespace-uid", 0, OPTION_STRING, offsetof(undelete_flags_t, namespace_uid), "UID",
     RESTORE_CONSENT_HELP},
    {"erase", 0, OPTION_FLAG, offsetof(undelete_flags_t, erases), NULL,
     "delete the copies and the data of volumes for good"},
    VARS_FOLDER_OPTIONS(undelete_flags_t, ops.vars),
    {"yes", 'y', OPTION_FLAG, offsetof(undelete_flags_t, ops.yes), NULL, "do not ask"},
    {"dry-run", 0, OPTION_FLAG, offsetof(undelete_flags_t, ops.dry_run), NULL,
     "only say what would be done"},
    {"help", 'h', OPTION_FLAG, offsetof(undelete_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

// ---- listing and erasing ------------------------------------------------------------------------
static void print_table(const restore_verb_t *v, undelete_copies_t copies) {
    static const char *const heads[COLUMNS] = {"NAMESPACE", "NAME", "DELETED", "BY"};
    arena_t *arena = v->client.arena;
    const char **cells = ARENA_ARRAY(arena, const char *, (copies.len + 1) * COLUMNS);
    text_t out = {.arena = arena};
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < copies.len; i++) {
        const deleted_copy_t *copy = copies.at[i];
        const char *row[COLUMNS] = {
            problem_escape(arena, copy->ns), deleted_copies_name(&v->client, copy),
            arena_printf(arena, "%s ago", human_duration(arena, clock_wall_ms() - copy->wall_ms)),
            problem_escape(arena, copy->user)};
        memcpy(&cells[(i + 1) * COLUMNS], row, sizeof row);
    }
    table_print_cells(cells, copies.len + 1, COLUMNS, NULL, &out);
    (void)fputs(copies.len ? text_str(&out) : "No deleted object is kept.\n", stdout);
}

static err_t list(restore_verb_t *v, why_t *why) {
    const Operations__RestoreDeleted *wanted = v->spec->deleted;
    deleted_copies_t all;
    const err_t err = deleted_copies_list(&v->client, &all, why);
    if (err) return err;
    undelete_copies_t shown = {
        .at = ARENA_ARRAY(v->client.arena, const deleted_copy_t *, all.len + 1)};
    for (const deleted_copy_t *c = all.at; c < all.at + all.len; c++)
        if (c->wall_ms >= microtime_wall_ms(wanted->since) &&
            (wanted->namespace_ ? streq(c->ns, wanted->namespace_)
                                : !streq(c->ns, CHECK_NAMESPACE)))
            shown.at[shown.len++] = c;
    print_table(v, shown);
    return ERR_OK;
}

// The copies of a claim and its volume say where the data are, so these go first.
static err_t erase(restore_verb_t *v, why_t *why) {
    restore_client_t *c = &v->client;
    undelete_claims_t claims = {.batch = &v->batch};
    undelete_target_t target;
    err_t err = undelete_survey_target(c->scheme, v->spec->deleted, &target, why);
    if (!err) err = deleted_copies_list(c, &claims.copies, why);
    if (err) return err;
    const undelete_copies_t all =
        undelete_choose_all(c->arena, claims.copies.at, claims.copies.len, &target);
    const char **ids = ARENA_ARRAY(c->arena, const char *, all.len + 1);
    if (!all.len) return undelete_survey_refuse(&target, false, why);
    print_table(v, all);
    err = store_confirm(v->ops,
                        "These are ERASED for good, claims with their data. Backups that "
                        "have them stay.",
                        why);
    for (size_t i = 0; !err && i < all.len; i++) {
        restore_object_t o;
        ids[i] = all.at[i]->id;
        if (restore_object_kind(c->arena, c->scheme, all.at[i]->place) !=
            &persistentvolumeclaim_kind)
            continue;
        err = deleted_copies_read(c, ids[i], &o, why);
        if (!err)
            err = undelete_claim_erase(&claims, (Core__PersistentVolumeClaim *)o.message, why);
    }
    (void)fputs(text_str(&v->batch.text), stdout);
    if (!err) err = deleted_copies_erase(c, ids, all.len, why);
    if (!err) puts("Done.");
    return err;
}

// ---- bringing back ------------------------------------------------------------------------------
static err_t undelete(restore_verb_t *v, const char *agreed_uids, why_t *why) {
    err_t err = undelete_survey(&v->batch, why);
    if (err) return err;
    const Operations__RestorePlan *plan = v->batch.plan;
    bool creates = plan->n_objects;
    for (size_t i = 0; i < plan->n_claims; i++) creates |= !plan->claims[i]->uid;
    (void)fputs(text_str(&v->batch.text), stdout);
    if (!restore_verb_has_work(v)) {
        if (plan->leftout) return why_set(why, ERR_NOT_FOUND, RESTORE_LEFT_OUT, plan->leftout);
        puts("Nothing is missing, so nothing was changed.");
        return ERR_OK;
    }
    err = restore_verb_confirm(v, agreed_uids,
                               creates ? "They get new UIDs, and workloads start."
                                       : "No object is created.",
                               why);
    if (!err) err = restore_verb_run(v, why);
    if (!err) puts("Done.");
    return err;
}

// ---- the command --------------------------------------------------------------------------------
static err_t read_since(arena_t *arena, const char *since, Operations__RestoreDeleted *deleted,
                        why_t *why) {
    int64_t nanos = 0;
    if (!since) return ERR_OK;
    if (duration_parse(since, strlen(since), &nanos) || nanos <= 0)
        return why_set(why, ERR_USAGE, "--since needs a duration such as 10m or 2h");
    const int64_t since_ms = clock_wall_ms() - nanos / 1000 / 1000;
    deleted->since = microtime_new(arena, since_ms > 0 ? since_ms : 1);
    return ERR_OK;
}

static err_t read_target(arena_t *arena, const char *const words[static 2],
                         Operations__RestoreDeleted *deleted, why_t *why) {
    char *name = arena_strdup(arena, words[0]);
    deleted->resource = strsep(&name, "/");
    deleted->name = name ? name : words[1];
    if (is_empty(deleted->name) || (name && words[1]) || strchr(deleted->name, '/'))
        return why_set(why, ERR_USAGE, "name one object as KIND/NAME, such as namespace/shop");
    return ERR_OK;
}

static err_t run(arena_t *arena, const undelete_flags_t *flags, const char *const words[static 2],
                 why_t *why) {
    Operations__RestoreDeleted *deleted = msg_new(arena, &operations__restore_deleted__descriptor);
    CLEANUP(restore_verb_done) restore_verb_t v = {0};
    deleted->namespace_ = flags->ns;
    err_t err = read_since(arena, flags->since, deleted, why);
    if (!err && flags->erases && (!words[0] || flags->since))
        err = why_set(why, ERR_USAGE,
                      "--erase needs an object, such as secret/login, and has no --since");
    if (!err && words[0]) err = read_target(arena, words, deleted, why);
    if (!err) err = restore_verb_init(&v, arena, &flags->ops, 0, why);
    if (err) return err;
    v.spec->deleted = deleted;
    if (!words[0]) return list(&v, why);
    return flags->erases ? erase(&v, why) : undelete(&v, flags->namespace_uid, why);
}

err_t cmd_undelete(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    undelete_flags_t flags = {0};
    const char *words[2] = {0};
    size_t len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &flags, words, LENGTH_OF(words), &len, why);
    if (!err && flags.ops.help)
        return cmd_help("troupe undelete [KIND/NAME] [OPTIONS]",
                        "Brings back an object that was deleted in the last 24 hours. A namespace "
                        "comes with its\nobjects, and a claim with its data. It shows them first, "
                        "and asks. Without KIND/NAME it\nlists what is kept. Type it on a master.",
                        options);
    if (!err) err = store_vars_complete(&arena, &flags.ops.vars, why);
    return err ? err : store_result(&flags.ops, run(&arena, &flags, words, why), why);
}
