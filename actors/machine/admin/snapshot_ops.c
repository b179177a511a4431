#include "actors/machine/admin/snapshot_ops.h"
#include "actors/shared/store_keys/object_keys.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/vec.h"
#include "runtime/crypto/sealed.h"

enum {
    PAGE_KEYS = 4096,
    LEASE_GONE_TTL_MS = 1000, // a lease that ended during the snapshot ends again after this
};

typedef struct {
    client_t *client;
    bool is_quiet;
    snapshot_header_t header;
    snapshot_writer_t *writer;
    VEC(Store__SnapshotLease) leases; // sorted by id
    arena_t arena;                    // holds one page
} snapshot_save_t;

static size_t lease_place(const snapshot_save_t *s, int64_t id) {
    return vec_place(&s->leases, it, it->id < id);
}

// Remembers the lease and its time to live.
static err_t learn_lease(snapshot_save_t *s, int64_t id, why_t *why) {
    size_t at = lease_place(s, id);
    if (at < s->leases.len && s->leases.at[at].id == id) return ERR_OK;
    Store__LeaseQuery query = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_query__descriptor)};
    query.id = id;
    Store__LeaseReply *reply = NULL;
    err_t err = store_ask(s->client, &s->arena, "store", &query.base,
                          &store__lease_reply__descriptor, (void **)&reply, why);
    if (err != ERR_OK && err != ERR_NOT_FOUND) return err;
    Store__SnapshotLease lease = {PROTOBUF_C_MESSAGE_INIT(&store__snapshot_lease__descriptor)};
    lease.id = id;
    lease.ttl_ms = err == ERR_OK ? reply->granted_ttl_ms : LEASE_GONE_TTL_MS;
    vec_insert(&s->leases, at, lease);
    return ERR_OK;
}

static err_t learn_leases(snapshot_save_t *s, why_t *why) {
    Store__LeaseQuery query = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_query__descriptor)};
    Store__LeaseReply *all = NULL;
    err_t err = store_ask(s->client, &s->arena, "store", &query.base,
                          &store__lease_reply__descriptor, (void **)&all, why);
    for (size_t i = 0; err == ERR_OK && i < all->n_ids; i++) err = learn_lease(s, all->ids[i], why);
    return err;
}

static err_t save_page(snapshot_save_t *s, const char *path, const Store__RangeReply *page,
                       why_t *why) {
    err_t err = ERR_OK;
    if (!s->writer) { // the first page says which revision all is of
        s->header.revision = page->revision;
        s->header.made_ms = clock_wall_ms();
        err = snapshot_create(files_real(), path, &s->header, &s->writer, why);
    }
    for (size_t i = 0; err == ERR_OK && i < page->n_kvs; i++)
        if (page->kvs[i]->lease) err = learn_lease(s, page->kvs[i]->lease, why);
    Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor};
    chunk.kvs = page->kvs;
    chunk.n_kvs = page->n_kvs;
    if (err == ERR_OK) err = snapshot_add(s->writer, &chunk, why);
    if (err == ERR_OK && !s->is_quiet)
        store_progress.tell(NULL, "saving, keys", snapshot_written(s->writer)->keys, 0);
    return err;
}

static err_t save_keys(snapshot_save_t *s, const char *path, why_t *why) {
    CLEANUP(free_charp) char *next = NULL;
    size_t next_len = 1;
    for (bool more = true; more;) {
        Store__RangeRequest range = {
            .base = PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
        range.key = (ProtobufCBinaryData){next_len, (uint8_t *)(next ? next : "")};
        range.range_end = (ProtobufCBinaryData){1, (uint8_t *)""};
        range.limit = PAGE_KEYS;
        range.revision = s->header.revision;
        Store__RangeReply *page = NULL;
        arena_clear(&s->arena);
        err_t err = store_ask(s->client, &s->arena, "store", &range.base,
                              &store__range_reply__descriptor, (void **)&page, why);
        if (err == ERR_OK) err = save_page(s, path, page, why);
        if (err != ERR_OK) return err;
        more = page->more && page->n_kvs;
        if (!more) break;
        const ProtobufCBinaryData *last = &page->kvs[page->n_kvs - 1]->key;
        free(next);
        next = mem_new(last->len + 2); // the key, and a zero behind it
        memcpy(next, last->data, last->len);
        next_len = last->len + 1;
    }
    return ERR_OK;
}

static err_t save_leases(snapshot_save_t *s, why_t *why) {
    Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor};
    err_t err = ERR_OK;
    for (size_t from = 0; from < s->leases.len && err == ERR_OK; from += chunk.n_leases) {
        Store__SnapshotLease *some[PAGE_KEYS];
        for (chunk.n_leases = 0;
             chunk.n_leases < PAGE_KEYS && from + chunk.n_leases < s->leases.len; chunk.n_leases++)
            some[chunk.n_leases] = &s->leases.at[from + chunk.n_leases];
        chunk.leases = some;
        err = snapshot_add(s->writer, &chunk, why);
    }
    return err;
}

// One chunk for each file, so that only a single file must fit into one.
static err_t save_files(snapshot_save_t *s, const Store__SnapshotChunk *machine, why_t *why) {
    Store__SnapshotChunk chunk = {.base.descriptor = &store__snapshot_chunk__descriptor,
                                  .origin = machine->origin};
    err_t err = snapshot_add(s->writer, &chunk, why);
    chunk.origin = NULL, chunk.n_files = 1;
    for (size_t i = 0; !err && i < machine->n_files; i++) {
        chunk.files = &machine->files[i];
        err = snapshot_add(s->writer, &chunk, why);
    }
    return err;
}

static err_t save_all(snapshot_save_t *s, const char *path, const Store__SnapshotChunk *machine,
                      why_t *why) {
    Store__MemberList list = {.base.descriptor = &store__member_list__descriptor};
    Store__MemberReply *members = NULL;
    err_t err = store_ask(s->client, &s->arena, "store", &list.base,
                          &store__member_reply__descriptor, (void **)&members, why);
    if (err != ERR_OK) return err;
    s->header.cluster_id = members->cluster_id;
    err = learn_leases(s, why);
    if (err == ERR_OK) err = save_keys(s, path, why);
    if (err == ERR_OK) err = save_leases(s, why);
    if (err == ERR_OK && machine) err = save_files(s, machine, why);
    return err == ERR_OK ? snapshot_finish(s->writer, why) : err;
}

err_t snapshot_save(const store_ops_t *o, const char *path, const Store__SnapshotChunk *machine,
                    snapshot_content_t *ret, why_t *why) {
    snapshot_save_t s = {.is_quiet = o->is_quiet};
    err_t err = store_connect(o, &s.client, why);
    if (err == ERR_OK) err = save_all(&s, path, machine, why);
    store_progress_end();
    if (err == ERR_COMPACTED)
        why_wrap(why, err, "the revision was compacted while it was saved; try again");
    if (err == ERR_OK) *ret = (snapshot_content_t){s.header, *snapshot_written(s.writer)};
    snapshot_writer_destroy(&s.writer);
    vec_done(&s.leases);
    arena_done(&s.arena);
    client_destroy(&s.client);
    return err;
}

// Returns the first certificate of the ConfigMap that has the cluster's CA, or NULL.
static const char *find_ca(arena_t *arena, const Store__SnapshotChunk *chunk) {
    static const char key[] = KEYS_REGISTRY "configmaps/kube-system/kube-root-ca.crt";
    static const char begin[] = "-----BEGIN CERTIFICATE-----", end[] = "-----END CERTIFICATE-----";
    for (size_t i = 0; i < chunk->n_kvs; i++) {
        const Store__KeyValue *kv = chunk->kvs[i];
        if (kv->key.len != strlen(key) || memcmp(kv->key.data, key, kv->key.len) != 0) continue;
        const char *first = memmem(kv->value.data, kv->value.len, begin, strlen(begin));
        const char *last = memmem(kv->value.data, kv->value.len, end, strlen(end));
        if (first && last && first < last)
            return arena_printf(arena, "%.*s%s\n", (int)(last - first), first, end);
    }
    return NULL;
}

typedef VEC(const char *) snapshot_key_names_t;

static void note_secret_keys(arena_t *arena, const Store__SnapshotChunk *chunk,
                             snapshot_key_names_t *names) {
    CLEANUP(arena_done) arena_t page = {};
    for (size_t i = 0; i < chunk->n_kvs; i++) {
        const ProtobufCBinaryData value = chunk->kvs[i]->value;
        const char *name = sealed_key_name(&page, (bytes_t){value.data, value.len});
        for (size_t k = 0; name && k < names->len; k++)
            if (streq(names->at[k], name)) name = nullptr;
        if (name) vec_push(names, arena_strdup(arena, name));
    }
}

err_t snapshot_verify(arena_t *arena, const char *path, snapshot_content_t *ret, why_t *why) {
    snapshot_reader_t *reader = NULL;
    err_t err = snapshot_open(files_real(), path, &reader, why);
    if (err != ERR_OK) return err;
    VEC(Store__SnapshotFile *) files = {0};
    snapshot_key_names_t names = {};
    *ret = (snapshot_content_t){*snapshot_header(reader)};
    for (bool has_more = true; has_more;) {
        CLEANUP(arena_done) arena_t page = {0};
        Store__SnapshotChunk *chunk = NULL;
        err = snapshot_next(reader, &page, &chunk, why);
        has_more = !err && chunk;
        if (has_more && chunk->origin) ret->machine.origin = msg_dup(arena, &chunk->origin->base);
        if (has_more && !ret->ca) ret->ca = find_ca(arena, chunk);
        if (has_more) note_secret_keys(arena, chunk, &names);
        for (size_t i = 0; has_more && i < chunk->n_files; i++)
            vec_push(&files, msg_dup(arena, &chunk->files[i]->base));
        store_progress.tell(NULL, "reading, bytes", snapshot_read(reader)->bytes,
                            snapshot_bytes(reader));
    }
    store_progress_end();
    ret->tally = *snapshot_read(reader);
    ret->tally.bytes = snapshot_bytes(reader);
    ret->machine.n_files = files.len;
    if (files.len) ret->machine.files = arena_dup(arena, files.at, files.len * sizeof(void *));
    vec_done(&files);
    for (size_t i = 0; i < names.len; i++)
        ret->secret_keys =
            i ? arena_printf(arena, "%s, %s", ret->secret_keys, names.at[i]) : names.at[i];
    vec_done(&names);
    snapshot_reader_destroy(&reader);
    return err;
}
