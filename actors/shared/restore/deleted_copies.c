#include "actors/shared/restore/deleted_copies.h"
#include "actors/shared/problems/problem.h"
#include "troupe/deleted.pb-c.h"

enum { ERASE_BATCH = 256, PARTS_BEFORE_PLACE = 3 };

static err_t ask(restore_client_t *c, const ProtobufCMessage *message, const char *detail,
                 Deleted__DeletedReply **ret, why_t *why) {
    const bool is_list = message->descriptor == &deleted__list_deleted__descriptor;
    const restore_request_t request = {
        .key = arena_printf(c->arena, "%s %s %s", is_list ? or_empty(c->moment) : "",
                            message->descriptor->name, detail),
        .message = message,
        .reply_type = &deleted__deleted_reply__descriptor,
        .is_write = message->descriptor == &deleted__erase_deleted__descriptor,
        .patience_ms = RESTORE_PATIENCE_MS};
    return restore_ask(c, request, (void **)ret, why);
}

static int oldest_first(const void *left, const void *right) {
    const deleted_copy_t *a = left, *b = right;
    if (a->wall_ms == b->wall_ms) return strcmp(a->key, b->key);
    return a->wall_ms < b->wall_ms ? -1 : 1;
}

err_t deleted_copies_list(restore_client_t *c, deleted_copies_t *ret, why_t *why) {
    Deleted__ListDeleted list = DELETED__LIST_DELETED__INIT;
    deleted_copy_t copy = {.key = ""};
    size_t room = 0;
    *ret = (deleted_copies_t){0};
    for (bool has_more = true; has_more;) {
        Deleted__DeletedReply *page = NULL;
        const err_t err = ask(c, &list.base, copy.key, &page, why);
        if (err) return err;
        if (ret->len + page->n_keys >= room) {
            room = 2 * (ret->len + page->n_keys) + 1;
            deleted_copy_t *all = ARENA_ARRAY(c->arena, deleted_copy_t, room);
            ret->at = ret->len ? memcpy(all, ret->at, ret->len * sizeof *all) : all;
        }
        for (size_t i = 0; i < page->n_keys; i++) {
            list.after = page->keys[i];
            if (deleted_parse(c->arena, (bytes_t){list.after.data, list.after.len}, &copy))
                ret->at[ret->len++] = copy;
        }
        has_more = page->has_more && page->n_keys;
    }
    if (ret->len) qsort(ret->at, ret->len, sizeof *ret->at, oldest_first);
    return ERR_OK;
}

const char *deleted_copies_place(const char *id) {
    for (int i = 0; i < PARTS_BEFORE_PLACE && strchr(id, '/'); i++) id = strchr(id, '/') + 1;
    return id;
}

const char *deleted_copies_name(const restore_client_t *c, const deleted_copy_t *copy) {
    const kind_t *kind = restore_object_kind(c->arena, c->scheme, copy->place);
    return problem_escape(c->arena, !kind ? copy->place
                                          : arena_printf(c->arena, "%s%s",
                                                         kind_qualified_singular(c->arena, kind),
                                                         strrchr(copy->place, '/')));
}

err_t deleted_copies_read(restore_client_t *c, const char *id, restore_object_t *ret, why_t *why) {
    const char *place = deleted_copies_place(id);
    const kind_t *kind = restore_object_kind(c->arena, c->scheme, place);
    Deleted__ReadDeleted read = DELETED__READ_DELETED__INIT;
    Deleted__DeletedReply *reply = NULL;
    if (!kind) return why_set(why, ERR_NOT_FOUND, "the cluster lacks the kind of %s", place);
    read.id = id;
    const err_t err = ask(c, &read.base, id, &reply, why);
    if (err == ERR_NOT_FOUND) return why_set(why, ERR_EXPIRED, "%s has just expired", place);
    if (err) return err;
    *ret = restore_object_decode(c->arena, kind, (bytes_t){reply->value.data, reply->value.len});
    if (ret->message) return ERR_OK;
    return why_set(why, ERR_CORRUPT,
                   "the copy of %s cannot be read, or its key is lost. To go on without it, erase "
                   "it with --erase",
                   place);
}

err_t deleted_copies_erase(restore_client_t *c, const char **ids, size_t len, why_t *why) {
    err_t err = ERR_OK;
    for (size_t done = 0; !err && done < len; done += ERASE_BATCH) {
        Deleted__EraseDeleted erase = DELETED__ERASE_DELETED__INIT;
        Deleted__DeletedReply *reply;
        erase.ids = ids + done;
        erase.n_ids = len - done < ERASE_BATCH ? len - done : ERASE_BATCH;
        err = ask(c, &erase.base, ids[done], &reply, why);
    }
    return err;
}
