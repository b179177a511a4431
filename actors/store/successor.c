// successor - decides what a member does when the links have refused a member of another cluster.
//
//     this member                          the other cluster        result
//     is being rebuilt and has no data     any but a replaced one   it joins that cluster
//     the same, after `troupe join`        replaces this one        it joins that cluster
//     has data                             replaces this one        it stops for good
//     all other cases                                               nothing
//
// A join writes the id of the master's cluster into the configuration, and into DISK_REJOIN_MARK.
// Without that, the configured id may be outdated or drawn by lot.
// The disk actor records the result in the folder (store/lineage.h).
#include "actors/store/disk_actor.h"
#include "actors/store/store_inner.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/base/canary.h"

static bool must_leave(actor_t *me, const link_member_t *other) {
    store_t *s = actor_state(me);
    const meta_t *meta = mvcc_meta(s->mvcc);
    if (other->cluster == meta->cluster_id || CANARY(STORE_IGNORES_SUCCESSOR)) return false;
    // The real member of this name is in our cluster: the other one runs on a copy of its disk.
    if (actor_is_known(me, arena_printf(actor_arena(me), "store/%s", other->name))) return false;
    if (s->rejoin != REJOIN_NO && !raft_trail(s->raft)->last && !meta->applied_index)
        return !s->is_cluster_named || link_member_replaces(other, meta->cluster_id);
    // A member that was removed from this cluster cannot end it.
    return link_member_replaces(other, meta->cluster_id) &&
           raft_config_find(raft_config(s->raft), store_member_id(other->name));
}

void store_follow_successor(actor_t *me) {
    store_t *s = actor_state(me);
    link_member_t other;
    if (!link_cluster_take_member(actor_cluster(me), &other) || !must_leave(me, &other)) return;
    Raftpb__DiskLeave body = {.base.descriptor = &raftpb__disk_leave__descriptor};
    body.session = actor_incarnation(me);
    body.member = other.name;
    body.cluster_id = other.cluster;
    body.replaces = other.replaces;
    body.n_replaces = other.replaces_len;
    actor_tell(me, s->disk, &body.base);
    store_die(me, ERR_CONFLICT,
              arena_printf(actor_arena(me), "leaves cluster %016llx: %s runs cluster %016llx",
                           (unsigned long long)mvcc_meta(s->mvcc)->cluster_id, other.name,
                           (unsigned long long)other.cluster));
}
