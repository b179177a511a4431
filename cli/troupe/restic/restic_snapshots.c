#include "cli/troupe/restic/restic_snapshots.h"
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

// Returns false for a snapshot of the user.
static bool read_snapshot(const node_t *n, restic_snapshot_t *ret) {
    const node_t *tags = node_get(n, "tags");
    const char *time = or_empty(node_get_str(n, "time"));
    int64_t seconds = 0;
    int32_t nanos = 0;
    bool is_own = false;
    (void)!rfc3339_parse(time, strlen(time), &seconds, &nanos);
    *ret = (restic_snapshot_t){.id = or_empty(node_get_str(n, "id")),
                               .host = or_empty(node_get_str(n, "hostname")),
                               .label = "",
                               .wall_ms = seconds * 1000 + nanos / (1000 * 1000)};
    for (const node_t *tag = tags && tags->type == NODE_LIST ? tags->first : NULL; tag;
         tag = tag->next) {
        if (tag->type != NODE_STRING) continue;
        ret->is_whole |= streq(tag->text, WHOLE);
        if (streq(tag->text, WHOLE) || streq(tag->text, DRAFT))
            is_own = true;
        else
            ret->label = tag->text;
    }
    return is_own;
}

err_t restic_snapshots_list(const restic_t *r, restic_snapshots_t *ret, why_t *why) {
    const char *json;
    node_t *list;
    err_t err = restic_run(r, RESTIC_WORDS("snapshots", "--json", "--no-lock"), &json, why);
    if (!err) err = node_parse_json(r->arena, json, strlen(json), SIZE_MAX, &list, why);
    if (err) return err;
    const node_t *first = list->type == NODE_LIST ? list->first : NULL;
    *ret =
        (restic_snapshots_t){ARENA_ARRAY(r->arena, restic_snapshot_t, first ? node_len(list) : 1)};
    for (const node_t *n = first; n; n = n->next) ret->len += read_snapshot(n, &ret->at[ret->len]);
    qsort(ret->at, ret->len, sizeof *ret->at, newest_first);
    return ERR_OK;
}

// `restic init` refuses a repository that exists. The first error then has the cause.
err_t restic_snapshots_open(const restic_t *r, restic_snapshots_t *ret, why_t *why) {
    err_t err = restic_snapshots_list(r, ret, why);
    if (!err) return restic_run(r, RESTIC_WORDS("unlock"), NULL, why);
    why_t second;
    *ret = (restic_snapshots_t){0};
    if (err != ERR_IO || strstr(why->text, "wrong password")) return err;
    // Older versions of restic would add a key for a new repository to the old one.
    if (*r->repository == '/' &&
        fs_has_content(arena_printf(r->arena, "%s/snapshots", r->repository)))
        return err;
    if (!restic_run(r, RESTIC_WORDS("init"), NULL, &second)) return ERR_OK;
    if (!strstr(second.text, "already")) *why = second;
    return err;
}

err_t restic_snapshots_add(const restic_t *r, const char *host, const char *const *words,
                           const char **ret_id, why_t *why) {
    static const char mark[] = "\"snapshot_id\":\"";
    const char *const start[] = {"backup", "--json", "--tag", DRAFT, "--host", host}, *output = "";
    VEC(const char *) all = {0};
    for (size_t i = 0; i < LENGTH_OF(start); i++) vec_push(&all, start[i]);
    do vec_push(&all, *words);
    while (*words++);
    err_t err = restic_run(r, all.at, &output, why);
    vec_done(&all);
    const char *id = strstr(output, mark);
    id = id ? id + strlen(mark) : "";
    *ret_id = arena_strndup(r->arena, id, strspn(id, "0123456789abcdef"));
    return err || **ret_id ? err : why_set(why, ERR_IO, "restic backup has made no snapshot");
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

const char **restic_snapshots_expired(arena_t *arena, restic_snapshots_t before, const char *host,
                                      restic_retention_t keep) {
    const char **ids = ARENA_ARRAY(arena, const char *, before.len + 1), *oldest = NULL;
    size_t len = 0;
    int64_t whole = 1;
    for (const restic_snapshot_t *s = before.at; s < before.at + before.len; s++) {
        if (!streq(s->host, host) || (s->is_whole && ++whole <= keep.count)) continue;
        if (s->is_whole && keep.is_default)
            oldest = s->id;
        else
            ids[len++] = s->id;
    }
    ids[len] = oldest;
    return ids;
}

const char **restic_snapshots_surplus(arena_t *arena, restic_snapshots_t all, const char *host,
                                      restic_retention_t keep) {
    const char **ids = ARENA_ARRAY(arena, const char *, all.len + 1);
    size_t len = 0;
    int64_t whole = 0, drafts = 0;
    bool keeps_all = keep.is_default || keep.count < 1;
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++) {
        if (!streq(s->host, host)) continue;
        if (s->is_whole ? ++whole > keep.count && !keeps_all : ++drafts > 1) ids[len++] = s->id;
    }
    return ids;
}

int64_t restic_snapshots_next_ms(restic_snapshots_t all, int64_t now_ms) {
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole && s->wall_ms >= now_ms && s->wall_ms <= now_ms + CLOCK_SKEW_MS)
            return s->wall_ms + 1;
    return now_ms;
}

// The tag gives the snapshot a new id, so the list is read before.
err_t restic_snapshots_finish(const restic_t *r, const char *id, restic_snapshots_t *ret_others,
                              why_t *why) {
    restic_snapshots_t all = {0};
    err_t err = restic_snapshots_list(r, &all, why);
    *ret_others = (restic_snapshots_t){.at = all.at};
    for (size_t i = 0; i < all.len; i++)
        if (!has_prefix(all.at[i].id, id)) ret_others->at[ret_others->len++] = all.at[i];
    return err ? err : restic_run(r, RESTIC_WORDS("tag", "--add", WHOLE, id), NULL, why);
}

// A copy from a wrong clock counts as the newest, and would push out a true one.
static err_t forget(const restic_t *r, restic_snapshots_t all, const char **ids, why_t *why) {
    char time[TIME_TEXT_MAX];
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole && s->wall_ms > clock_wall_ms() + CLOCK_SKEW_MS)
            return why_set(why, ERR_CONFLICT,
                           "a restore would prefer the copy of %s, which is in the future. Correct "
                           "the clock, or delete that copy with `restic forget %.8s`",
                           rfc3339_of_ms(s->wall_ms, time), s->id);
    VEC(const char *) words = {0};
    vec_push(&words, "forget");
    vec_push(&words, "--prune");
    for (const char **at = ids; *at; at++) vec_push(&words, *at);
    vec_push(&words, NULL);
    err_t err = *ids ? restic_run(r, words.at, NULL, why) : ERR_OK;
    vec_done(&words);
    return err ? why_wrap(why, err, "the repository may be damaged; examine it with `restic check`")
               : ERR_OK;
}

err_t restic_snapshots_prune(const restic_t *r, const char *host, restic_snapshots_t others,
                             restic_retention_t keep, why_t *why) {
    return forget(r, others, restic_snapshots_expired(r->arena, others, host, keep), why);
}

void restic_snapshots_tidy(const restic_t *r, const char *host, restic_snapshots_t all,
                           restic_retention_t keep) {
    why_t ignored;
    (void)!forget(r, all, restic_snapshots_surplus(r->arena, all, host, keep), &ignored);
}
