// changes - reads the history in the order of revisions, for watches.
#include "store/mvcc/mvcc_state.h"

typedef struct {
    mvcc_t *m;
    bool is_recent; // it reads m->recent; else the kv
    size_t at;      // in m->recent.ops
    bytes_t from;
} change_cursor_t;

static err_t cursor_begin(change_cursor_t *c, revision_t from, why_t *why) {
    c->is_recent = from > c->m->recent.after && c->m->recent.until == c->m->meta.revision;
    return c->is_recent ? ERR_OK : kv_seek(c->m->kv, c->from, why);
}

// Returns false behind the last change.
static bool cursor_here(change_cursor_t *c, bytes_t *ret_key, bytes_t *ret_value) {
    if (!c->is_recent)
        return kv_here(c->m->kv, ret_key, ret_value) && ret_key->at[0] == KEYS_CHANGES;
    for (const kv_op_list_t *ops = &c->m->recent.ops; c->at < ops->len; c->at++) {
        const kv_op_t *op = &ops->at[c->at];
        if (op->is_delete || op->key.at[0] != KEYS_CHANGES || bytes_cmp(op->key, c->from) < 0)
            continue;
        *ret_key = op->key;
        *ret_value = op->value;
        return true;
    }
    return false;
}

static err_t cursor_next(change_cursor_t *c, why_t *why) {
    c->at++;
    return c->is_recent ? ERR_OK : kv_next(c->m->kv, why);
}

err_t mvcc_changes(mvcc_t *m, arena_t *arena, revision_t from, uint32_t from_sub, size_t bytes_max,
                   changes_t *ret_changes, why_t *why) {
    if (from <= m->meta.compacted)
        return why_set(why, ERR_COMPACTED, "revision %lld is compacted; the oldest kept is %lld",
                       (long long)from, (long long)m->meta.compacted + 1);
    VEC(change_t) found = {0};
    *ret_changes = (changes_t){.next = m->meta.revision + 1};
    size_t bytes = 0;
    revision_t last = 0;
    bytes_t key, value;
    change_cursor_t cursor = {.m = m, .from = keys_change(arena, from, from_sub)};
    err_t err = cursor_begin(&cursor, from, why);
    while (err == ERR_OK && cursor_here(&cursor, &key, &value)) {
        change_t change;
        if (!keys_get_change(key, value, &change)) {
            err = why_set(why, ERR_CORRUPT, "a change cannot be read");
            break;
        }
        if (mvcc_part_ends(bytes, bytes_max, change.head.mod == last)) {
            ret_changes->next = change.head.mod;
            ret_changes->next_sub = change.head.mod == last ? change.head.sub : 0;
            break;
        }
        last = change.head.mod;
        bytes += value.len;
        uint8_t *copy = arena_dup(arena, change.key.at, change.key.len + change.value.len);
        change.key.at = copy;
        change.value.at = copy + change.key.len;
        vec_push(&found, change);
        err = cursor_next(&cursor, why);
    }
    if (err == ERR_OK) {
        ret_changes->changes = arena_dup(arena, found.at, found.len * sizeof *found.at);
        ret_changes->len = found.len;
    }
    vec_done(&found);
    return err;
}
