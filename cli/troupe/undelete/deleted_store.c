#include "cli/troupe/undelete/deleted_store.h"
#include "actors/apiserver/cache/keys.h"
#include "cli/troupe/backup/backup_secrets.h"

static ProtobufCBinaryData binary(const char *text) {
    return (ProtobufCBinaryData){.len = strlen(text), .data = (uint8_t *)text};
}

static err_t ask_range(deleted_store_t *s, const Store__RangeRequest *range,
                       Store__RangeReply **ret, why_t *why) {
    return store_ask(s->store, s->arena, "store", &range->base, &store__range_reply__descriptor,
                     (void **)ret, why);
}

static int oldest_first(const void *left, const void *right) {
    const deleted_copy_t *a = left, *b = right;
    if (a->wall_ms == b->wall_ms) return strcmp(a->key, b->key);
    return a->wall_ms < b->wall_ms ? -1 : 1;
}

err_t deleted_store_init(deleted_store_t *s, arena_t *arena, const store_ops_t *ops, why_t *why) {
    *s = (deleted_store_t){.arena = arena, .data_dir = ops->vars.data};
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    range.key = binary(DELETED_KEYS);
    range.range_end = binary(DELETED_KEYS_END);
    range.keys_only = true;
    err_t err = store_connect(ops, &s->store, why);
    for (bool has_more = !err; has_more;) {
        Store__RangeReply *page;
        deleted_copy_t copy = {0};
        err = ask_range(s, &range, &page, why);
        for (size_t i = 0; !err && i < page->n_kvs; i++)
            if (deleted_parse(arena, (bytes_t){page->kvs[i]->key.data, page->kvs[i]->key.len},
                              &copy))
                vec_push(&s->all, copy);
        has_more = !err && page->more && copy.key;
        if (has_more) range.key = binary(arena_printf(arena, "%s\1", copy.key));
    }
    if (s->all.len) qsort(s->all.at, s->all.len, sizeof *s->all.at, oldest_first);
    return err;
}

void deleted_store_done(deleted_store_t *s) {
    client_destroy(&s->store);
    sealed_keys_destroy(&s->keys);
    vec_done(&s->all);
}

const kind_t *deleted_store_kind(arena_t *arena, const scheme_t *scheme,
                                 const deleted_copy_t *copy) {
    bytes_t path;
    return keys_kind(scheme, bytes_of_str(arena_printf(arena, KEYS_REGISTRY "%s", copy->place)),
                     &path);
}

err_t deleted_store_read(deleted_store_t *s, const deleted_copy_t *copy, const kind_t *kind,
                         backup_object_t *ret, why_t *why) {
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    Store__RangeReply *reply;
    range.key = binary(copy->key);
    err_t err = ask_range(s, &range, &reply, why);
    if (!err && deleted_is_secret(copy) && !s->keys)
        err = backup_secrets_own_keys(s->arena, s->data_dir, &s->keys, why);
    if (err) return err;
    if (!reply->n_kvs) return why_set(why, ERR_NOT_FOUND, "%s has just expired", copy->place);
    const bytes_t value =
        sealed_open(s->arena, s->keys, bytes_of_str(copy->key),
                    (bytes_t){reply->kvs[0]->value.data, reply->kvs[0]->value.len});
    *ret = backup_object_decode(s->arena, kind, value);
    if (ret->message) return ERR_OK;
    return why_set(why, ERR_CORRUPT,
                   "the copy of %s cannot be read, or its key is lost. To go on without it, erase "
                   "it with --erase",
                   copy->place);
}

err_t deleted_store_erase(deleted_store_t *s, const deleted_copy_t *copy, why_t *why) {
    Store__DeleteOp removal = STORE__DELETE_OP__INIT;
    Store__Op op = STORE__OP__INIT, *ops[] = {&op};
    Store__TxnRequest txn = STORE__TXN_REQUEST__INIT;
    void *reply;
    removal.key = binary(copy->key);
    op.op_case = STORE__OP__OP_DELETE;
    op.delete_ = &removal;
    txn.then = ops;
    txn.n_then = 1;
    return store_ask(s->store, s->arena, "store", &txn.base, &store__txn_reply__descriptor, &reply,
                     why);
}
