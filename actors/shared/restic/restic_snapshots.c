#include "actors/shared/restic/restic_snapshots.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_examine.h"
#include "actors/shared/restic/restic_locks.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"

enum { CLOCK_SKEW_MS = 60 * 60 * 1000 };
#define WHOLE "whole"
#define DRAFT "draft"

static int newest_first(const void *left, const void *right) {
    int64_t a = ((const restic_snapshot_t *)left)->wall_ms,
            b = ((const restic_snapshot_t *)right)->wall_ms;
    return (a < b) - (a > b);
}

static int highest_first(const void *left, const void *right) {
    int64_t a = ((const restic_snapshot_t *)left)->number,
            b = ((const restic_snapshot_t *)right)->number;
    return a == b ? newest_first(left, right) : a < b ? 1 : -1;
}

// Returns false for a catalog, and for a snapshot of the user.
static bool read_snapshot(const node_t *n, restic_snapshot_t *ret) {
    const node_t *tags = node_get(n, "tags");
    const char *time = or_empty(node_get_str(n, "time"));
    int64_t seconds = 0;
    int32_t nanos = 0;
    bool is_own = false;
    (void)!rfc3339_parse(time, strlen(time), &seconds, &nanos);
    *ret = (restic_snapshot_t){.id = or_empty(node_get_str(n, "id")),
                               .host = or_empty(node_get_str(n, "hostname")),
                               .draft_id = or_empty(node_get_str(n, "original")),
                               .label = "",
                               .wall_ms = seconds * 1000 + nanos / (1000 * 1000)};
    const node_t *bytes = node_get(node_get(n, "summary"), "total_bytes_processed");
    if (!bytes || !node_is_int(bytes, &ret->bytes)) ret->bytes = -1;
    for (const node_t *tag = tags && tags->type == NODE_LIST ? tags->first : NULL; tag;
         tag = tag->next) {
        if (tag->type != NODE_STRING) continue;
        ret->is_whole |= streq(tag->text, WHOLE);
        if (streq(tag->text, WHOLE) || streq(tag->text, DRAFT))
            is_own = true;
        else if (has_prefix(tag->text, RESTIC_HISTORY_TAG))
            ret->history = tag->text;
        else if (has_prefix(tag->text, RESTIC_STATE_TAG))
            ret->state = tag->text;
        else
            ret->label = tag->text;
    }
    if (!is_own && has_prefix(ret->label, RESTIC_CATALOG_TAG))
        ret->number = strtoll(ret->label + strlen(RESTIC_CATALOG_TAG), NULL, 10);
    return is_own;
}

// Returns the line from `words` on, or NULL.
static const char *line_from(arena_t *arena, const char *text, const char *words) {
    const char *at = strstr(text, words);
    return at ? arena_strndup(arena, at, strcspn(at, "\n")) : NULL;
}

// Warnings about retries come before the one that has the outcome.
static const char *last_line(arena_t *arena, const char *text) {
    const char *last = "";
    char *rest = arena_strdup(arena, text);
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (*line) last = line;
    return last;
}

// `restic snapshots` exits with 0 if it cannot list the snapshots, or cannot read one. `option` may
// be NULL.
static err_t list(const restic_t *r, const char *option, restic_result_t *ret_result,
                  restic_snapshots_t *ret, why_t *why) {
    node_t *json;
    *ret = (restic_snapshots_t){0};
    err_t err =
        restic_run(r, RESTIC_WORDS("snapshots", "--json", "--no-lock", option), ret_result, why);
    if (err) return err;
    const char *output = ret_result->output, *warnings = ret_result->warnings;
    const char *failure = line_from(r->arena, warnings, "could not load snapshots");
    if (failure) return why_set(why, ERR_IO, "restic snapshots: %.300s", failure);
    err = node_parse_json(r->arena, output, strlen(output), SIZE_MAX, &json, why);
    if (err) return err;
    const node_t *first = json->type == NODE_LIST ? json->first : NULL;
    ret->at = ARENA_ARRAY(r->arena, restic_snapshot_t, first ? node_len(json) : 1);
    ret->catalogs = ARENA_ARRAY(r->arena, restic_snapshot_t, first ? node_len(json) : 1);
    for (const node_t *n = first; n; n = n->next) {
        restic_snapshot_t snapshot;
        if (read_snapshot(n, &snapshot)) ret->at[ret->len++] = snapshot;
        if (snapshot.number > 0) ret->catalogs[ret->catalogs_len++] = snapshot;
    }
    qsort(ret->catalogs, ret->catalogs_len, sizeof *ret->catalogs, highest_first);
    qsort(ret->at, ret->len, sizeof *ret->at, newest_first);
    ret->unread = line_from(r->arena, warnings, "Ignoring \"");
    return ERR_OK;
}

err_t restic_snapshots_list(const restic_t *r, restic_snapshots_t *ret, why_t *why) {
    restic_result_t result;
    return list(r, NULL, &result, ret, why);
}

static bool is_folder_with_snapshots(const restic_t *r) {
    return *r->repository == '/' &&
           fs_has_content(arena_printf(r->arena, "%s/snapshots", r->repository));
}

err_t restic_snapshots_try(const restic_t *r, restic_snapshots_t *ret, bool *ret_is_new,
                           why_t *why) {
    restic_result_t result;
    const err_t err = list(r, r->skips_cache ? "--no-cache" : NULL, &result, ret, why);
    *ret_is_new = err && result.lacks_repository;
    if (!*ret_is_new) return err;
    if (r->has_had_copies || is_folder_with_snapshots(r)) {
        *ret_is_new = false;
        return why_wrap(why, err,
                        "the repository has had copies, and is not found now. Put it back. If it "
                        "is lost, %stype " RESTIC_ACCEPT_LOSS ". The error",
                        is_folder_with_snapshots(r) ? "move its folder away, and " : "");
    }
    return r->mistake ? why_set(why, ERR_INVALID, "%s", r->mistake) : ERR_OK;
}

err_t restic_snapshots_open(const restic_t *r, restic_snapshots_t *ret, why_t *why) {
    bool is_new;
    const err_t err = restic_snapshots_try(r, ret, &is_new, why);
    return err ? err : restic_snapshots_prepare(r, is_new, why);
}

err_t restic_snapshots_prepare(const restic_t *r, bool is_new, why_t *why) {
    return is_new ? restic_run(r, RESTIC_WORDS("init"), NULL, why) : restic_locks_clear(r, why);
}

err_t restic_snapshots_new_id(arena_t *arena, const char *output, const char **ret_id, why_t *why) {
    static const char mark[] = "\"snapshot_id\":\"";
    const char *id = strstr(output, mark);
    id = id ? id + strlen(mark) : "";
    *ret_id = arena_strndup(arena, id, strspn(id, "0123456789abcdef"));
    return **ret_id ? ERR_OK : why_set(why, ERR_IO, "restic backup has made no snapshot");
}

err_t restic_snapshots_add(const restic_t *r, const char *host, const char *const *words,
                           const char **ret_id, why_t *why) {
    const char *const start[] = {"backup", "--json", "--tag", DRAFT, "--host", host};
    restic_result_t result;
    VEC(const char *) all = {0};
    for (size_t i = 0; i < LENGTH_OF(start); i++) vec_push(&all, start[i]);
    do vec_push(&all, *words);
    while (*words++);
    err_t err = restic_run(r, all.at, &result, why);
    vec_done(&all);
    const err_t id_err = restic_snapshots_new_id(r->arena, result.output, ret_id, err ? NULL : why);
    return err ? err : id_err;
}

err_t restic_snapshots_check_read(restic_snapshots_t all, why_t *why) {
    if (!all.unread) return ERR_OK;
    return why_set(why, ERR_IO,
                   "a copy cannot be read, and may be the newest one (%.300s). Try again. To go on "
                   "without it, add --before with the present time",
                   all.unread);
}

const restic_snapshot_t *restic_snapshots_find(restic_snapshots_t all, const char *claim,
                                               int64_t before_ms) {
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++) {
        const bool is_of_other = *claim && strchr(s->label, '/') && !streq(s->label, claim);
        if (s->is_whole && s->wall_ms <= before_ms && !is_of_other) return s;
    }
    return NULL;
}

int64_t restic_snapshots_newest_ms(restic_snapshots_t all, const char *claim) {
    const restic_snapshot_t *newest = restic_snapshots_find(all, claim, INT64_MAX);
    return newest ? newest->wall_ms : 0;
}

int64_t restic_snapshots_next_ms(restic_snapshots_t all, int64_t now_ms) {
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole && s->wall_ms >= now_ms && s->wall_ms <= now_ms + CLOCK_SKEW_MS)
            return s->wall_ms + 1;
    return now_ms;
}

static bool is_finished(restic_snapshots_t all, const char *draft_id) {
    for (size_t i = 0; i < all.len; i++)
        if (all.at[i].is_whole && has_prefix(all.at[i].draft_id, draft_id)) return true;
    return false;
}

// `restic tag` stores a snapshot with a new id, and deletes the draft. It exits with 0 if either
// fails. An append-only server keeps the draft, which does no harm, so its warnings are not
// printed.
err_t restic_snapshots_finish(const restic_t *r, const char *id, why_t *why) {
    restic_result_t tagged, listed;
    restic_snapshots_t all = {0};
    restic_t quiet = *r;
    quiet.hides_warnings = true;
    err_t err = restic_run(&quiet, RESTIC_WORDS("tag", "--add", WHOLE, id), &tagged, why);
    if (!err) err = list(r, "--no-cache", &listed, &all, why);
    if (err || is_finished(all, id)) return err;
    return why_set(why, ERR_IO,
                   "the repository does not show the new copy as " WHOLE
                   ", so the earlier ones stay: %.300s",
                   *tagged.warnings ? last_line(r->arena, tagged.warnings)
                   : all.unread     ? all.unread
                                    : "restic gives no reason");
}

err_t restic_snapshots_finish_one_of(const restic_t *r, const char *const *ids, size_t len,
                                     why_t *why) {
    restic_snapshots_t all;
    const err_t err = restic_snapshots_open(r, &all, why);
    if (err) return err;
    for (const char *const *id = ids; id < ids + len; id++) {
        if (!**id) continue;
        if (is_finished(all, *id)) return ERR_OK;
        for (size_t i = 0; i < all.len; i++)
            if (has_prefix(all.at[i].id, *id)) return restic_snapshots_finish(r, *id, why);
    }
    return why_set(why, ERR_NOT_FOUND, "the repository no longer has the new copy");
}

// `restic forget` exits with 0 if it cannot read a snapshot, and 0.18 also if it cannot delete one.
static err_t check_forgotten(const restic_t *r, const char *const *ids, const char *warnings,
                             why_t *why) {
    restic_snapshots_t left = {0};
    const err_t err = restic_snapshots_list(r, &left, why);
    for (const char *const *id = ids; *id; id++)
        for (size_t i = 0; i < left.len; i++)
            if (streq(left.at[i].id, *id))
                return why_set(why, ERR_IO, "restic forget has left the snapshot %.8s: %.300s", *id,
                               last_line(r->arena, warnings));
    return err;
}

// These are the words of a REST server and of S3. A folder with wrong rights is a fault.
static bool is_refusal(const char *warnings) {
    return strstr(warnings, "403 Forbidden") || strstr(warnings, "Access Denied");
}

err_t restic_snapshots_forget(const restic_t *r, const char *const *ids, why_t *why) {
    VEC(const char *) words = {0};
    vec_push(&words, "forget");
    for (const char *const *at = ids; *at; at++) vec_push(&words, *at);
    vec_push(&words, NULL);
    restic_result_t result = {.warnings = ""};
    err_t err = *ids ? restic_run(r, words.at, &result, why) : ERR_OK;
    vec_done(&words);
    if (strstr(result.warnings, "unable to remove") && is_refusal(result.warnings))
        return why_set(why, ERR_FORBIDDEN, "the server refuses to delete");
    if (!err && *result.warnings) err = check_forgotten(r, ids, result.warnings, why);
    // In 0.18, `forget --prune` also deletes the data of a snapshot that it could not delete.
    if (!err && *ids) err = restic_run(r, RESTIC_WORDS("prune"), NULL, why);
    return err ? why_wrap(why, err, "the repository may be damaged; examine it with %s",
                          restic_command(r, "check"))
               : ERR_OK;
}

// Each node has its own labels of SELinux, and may refuse those of another one.
err_t restic_snapshots_restore(const restic_t *r, const char *id, const char *only, why_t *why) {
    restic_t writer = *r;
    writer.writes_files = true;
    return restic_run(&writer,
                      RESTIC_WORDS("restore", id, "--no-lock", "--verify", "--target", ".",
                                   "--include", only, "--sparse",
                                   "--exclude-xattr=security.selinux"),
                      NULL, why);
}
