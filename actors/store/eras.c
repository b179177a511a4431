// eras - begins an era for each leader, and gives this member's mark to the links
// (runtime/eras/eras.h).
//
// The eras are the value of one ordinary key, so snapshots and earlier releases need nothing new.
#include "actors/store/store_inner.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/rng.h"

static eras_t *eras_of(actor_t *me) { return link_cluster_eras(actor_cluster(me)); }

static ProtobufCBinaryData eras_key(void) {
    return (ProtobufCBinaryData){.len = strlen(ERAS_KEY), .data = (uint8_t *)ERAS_KEY};
}

// Returns false if the database cannot be read. The verification reports that.
static bool read_eras(actor_t *me, era_list_t *ret_list, raft_term_t *ret_term) {
    const store_t *s = actor_state(me);
    const Store__RangeRequest range = {.base.descriptor = &store__range_request__descriptor,
                                       .key = eras_key()};
    Store__RangeReply *found;
    why_t why;
    if (mvcc_range(s->mvcc, actor_arena(me), &range, &found, &why)) return false;
    *ret_term = era_list_parse(actor_arena(me), found->n_kvs ? found->kvs[0] : NULL,
                               mvcc_meta(s->mvcc)->cluster_id, ret_list);
    return true;
}

static void begin_era(actor_t *me) {
    store_t *s = actor_state(me);
    era_list_t list;
    raft_term_t term;
    if (!read_eras(me, &list, &term)) return;
    const size_t first = list.len == ERAS_MAX, kept = list.len - first;
    uint64_t ids[ERAS_MAX];
    memcpy(ids, list.ids + first, kept * sizeof *ids);
    ids[kept] = rng_seed_from_kernel() | 1;
    const Store__Eras eras = {.base.descriptor = &store__eras__descriptor,
                              .cluster_id = mvcc_meta(s->mvcc)->cluster_id,
                              .term = raft_term(s->raft),
                              .ids = ids,
                              .n_ids = kept + 1,
                              .starts = list.starts + first,
                              .n_starts = kept};
    const bytes_t packed = msg_pack(actor_arena(me), &eras.base);
    Store__PutOp put = {.base.descriptor = &store__put_op__descriptor,
                        .key = eras_key(),
                        .value = {.len = packed.len, .data = (uint8_t *)packed.at}};
    Store__Op op = {.base.descriptor = &store__op__descriptor,
                    .op_case = STORE__OP__OP_PUT,
                    .put = &put};
    const Store__TxnRequest txn = {.base.descriptor = &store__txn_request__descriptor,
                                   .then = (Store__Op *[]){&op},
                                   .n_then = 1};
    s->eras.proposed_term = eras.term;
    store_propose(me, MACHINE_TXN, msg_blob(&txn.base), NULL);
    actor_settle_again(me);
}

// A witness has no data. It forgets its mark together with its log.
void store_follow_eras(actor_t *me) {
    store_t *s = actor_state(me);
    if (!eras_role(eras_of(me))) return;
    if (store_is_witness(s)) {
        if (store_is_deaf(s)) eras_set_own(eras_of(me), (era_mark_t){0}, NULL);
        return;
    }
    const bool runs = s->phase == STORE_RUNNING;
    const raft_term_t term = runs ? raft_term(s->raft) : 0;
    const revision_t revision = mvcc_meta(s->mvcc)->revision;
    era_list_t list;
    // A term has one era, so the key does not change after that has begun.
    const bool may_be_new = revision != s->eras.revision && (!term || s->eras.term != term);
    if (may_be_new && !read_eras(me, &list, &s->eras.term)) return store_leave_eras(me);
    if (may_be_new) s->eras.era = list.len ? list.ids[list.len - 1] : 0;
    s->eras.revision = revision;
    const era_mark_t mark = {.era = s->eras.era,
                             .revision = revision,
                             .is_own = mvcc_meta(s->mvcc)->applied_index > 0,
                             .is_current = runs && raft_leader(s->raft) && s->eras.term == term,
                             .is_alone = runs && raft_config_voters(raft_config(s->raft)) == 1};
    eras_set_own(eras_of(me), mark, may_be_new ? &list : NULL);
    if (runs && store_may_propose(s) && s->eras.term != term && s->eras.proposed_term != term)
        begin_era(me);
}

void store_leave_eras(actor_t *me) {
    const store_t *s = actor_state(me);
    if (eras_role(eras_of(me)) && !store_is_witness(s))
        eras_set_own(eras_of(me), (era_mark_t){0}, NULL);
}
