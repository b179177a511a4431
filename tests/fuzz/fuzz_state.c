// A state machine of foreign bytes, as a snapshot between members brings it: one chunk's pairs are
// put in place, opened, and served. Whatever they are, each call answers or refuses.
#include "runtime/api/message/msg.h"
#include "store/mvcc/mvcc.h"
#include "store/raft_wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static err_t install(kv_t *kv, arena_t *arena, const Raftpb__SnapshotChunk *chunk) {
    kv_op_t *ops = ARENA_ARRAY(arena, kv_op_t, chunk->n_pairs + 1);
    why_t why;
    for (size_t i = 0; i < chunk->n_pairs; i++) {
        const Raftpb__Pair *pair = chunk->pairs[i];
        ops[i] =
            (kv_op_t){{pair->key.data, pair->key.len}, {pair->value.data, pair->value.len}, false};
    }
    err_t err = kv_replace_begin(kv, &why);
    if (err == ERR_OK) err = kv_replace_add(kv, ops, chunk->n_pairs, &why);
    return err == ERR_OK ? kv_replace_end(kv, &why) : err;
}

static void read_all(mvcc_t *m, arena_t *arena) {
    uint8_t all[] = {0};
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    Store__RangeReply *reply;
    lease_info_t *leases;
    bytes_t config, *keys;
    raft_config_t members;
    changes_t changes;
    size_t n = 0, keys_len;
    why_t why;
    range.key = range.range_end = (ProtobufCBinaryData){1, all};
    (void)!mvcc_range(m, arena, &range, &reply, &why);
    (void)!mvcc_changes(m, arena, mvcc_meta(m)->compacted + 1, 0, 1 << 20, &changes, &why);
    if (mvcc_leases(m, arena, &leases, &n, &why) == ERR_OK)
        for (size_t i = 0; i < n; i++)
            (void)!mvcc_lease_keys(m, arena, leases[i].id, &keys, &keys_len, &why);
    if (mvcc_config(m, arena, &config, &why) == ERR_OK && config.at)
        (void)!raft_wire_get_config(arena, config, &members, &why);
    (void)!mvcc_verify(m, NULL, &why);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    arena_t arena = {.limit = 64 << 20};
    void *chunk = NULL;
    why_t why;
    if (msg_unpack(&arena, &raftpb__snapshot_chunk__descriptor, (bytes_t){data, len}, &chunk,
                   &why) == ERR_OK) {
        kv_t *kv = kv_map_new();
        mvcc_t *m = NULL;
        if (install(kv, &arena, chunk) == ERR_OK && mvcc_open(kv, &m, &why) == ERR_OK)
            read_all(m, &arena);
        mvcc_destroy(&m);
        kv_destroy(&kv);
    }
    arena_done(&arena);
    return 0;
}
