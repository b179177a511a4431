// lives - receives the nodes' reports, and tells other API servers and the node controller: the
// shell of liveness.c.
#include "actors/apiserver/server.h"

enum { CHECK_RETRY_MS = 100 };

static void hear_node(actor_t *me, const char *node, uint64_t incarnation, int64_t heard_ms) {
    server_t *s = actor_state(me);
    if (is_empty(node)) return;
    if (!liveness_heard(&s->liveness, node, incarnation, heard_ms))
        actor_count(me, "apiserver_nodes_refused_total", 1);
    // Only news needs a look at the listeners: thousands of nodes report several times a second.
    for (size_t i = 0; i < s->listening.len; i++)
        if (listener_wants(&s->listening.at[i].listener, node)) s->listeners_dirty = true;
}

// The nodes that reported since the last time, in one message.
void lives_gossip(actor_t *me) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    int64_t now_ms = actor_now_ms(me);
    Api__NodeAges ages = API__NODE_AGES__INIT;
    ages.ages = ARENA_ARRAY(arena, Api__NodeAge *, map_len(&s->liveness.nodes));
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&s->liveness.nodes, &at, &name, &value)) {
        const node_life_t *life = value;
        if (life->heard_ms < s->gossiped_ms) continue;
        Api__NodeAge *age = MSG_NEW(arena, Api__NodeAge, api__node_age__descriptor);
        age->node = life->name;
        age->age_ms = now_ms - life->heard_ms;
        age->incarnation = life->incarnation;
        ages.ages[ages.n_ages++] = age;
    }
    s->gossip_is_set = false;
    s->gossiped_ms = now_ms;
    for (size_t i = 0; ages.n_ages && i < s->peers.len; i++)
        actor_tell(me, s->peers.at[i], &ages.base);
}

static void gossip_soon(actor_t *me) {
    enum { GOSSIP_MS = 100 };
    server_t *s = actor_state(me);
    look_for_peers(me);
    if (s->peers.len == 0 || s->gossip_is_set) return;
    s->gossip_is_set = true;
    actor_timer(me, TAG_GOSSIP, GOSSIP_MS);
}

void lives_on_alive(actor_t *me, const message_t *msg, const Api__NodeAlive *alive) {
    identity_t who = rights_identify(actor_arena(me), msg->from, msg->principal);
    if (who.node && !streq(who.node, or_empty(alive->node))) return;
    hear_node(me, alive->node, alive->incarnation, actor_now_ms(me));
    gossip_soon(me);
}

void lives_on_gossip(actor_t *me, const Api__NodeAges *ages) {
    server_t *s = actor_state(me);
    for (size_t i = 0; i < ages->n_ages; i++) {
        const Api__NodeAge *age = ages->ages[i];
        hear_node(me, or_empty(age->node), age->incarnation, actor_now_ms(me) - age->age_ms);
    }
    // Reports that others received need not be passed on again.
    if (!s->gossip_is_set) s->gossiped_ms = actor_now_ms(me);
}

void lives_open(actor_t *me, const message_t *msg, const Api__WatchNodeAges *open) {
    enum { SILENT_AFTER_DEFAULT_MS = 800 };
    server_t *s = actor_state(me);
    if (!msg->stream_window) {
        actor_fail(me, msg, ERR_BAD_REQUEST, "node ages are opened as a stream");
        return;
    }
    int64_t silent_after_ms =
        open->silent_after_ms > 0 ? open->silent_after_ms : SILENT_AFTER_DEFAULT_MS;
    listening_t one = {actor_stream_accept(me, msg, 0),
                       {.silent_after_ms = silent_after_ms, .since_ms = actor_now_ms(me)}};
    vec_push(&s->listening, one);
    s->listeners_dirty = true;
}

// A read is answered only to a server that reaches a majority of the store's members.
void lives_check(actor_t *me) {
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    range.key = (ProtobufCBinaryData){strlen(KEYS_NOTHING), (uint8_t *)KEYS_NOTHING};
    range.keys_only = true;
    actor_ask(me, "store", &range.base, STORE_TIMEOUT_MS, TAG_LIVES_CHECK);
}

void lives_on_check(actor_t *me, bool is_answered) {
    server_t *s = actor_state(me);
    if (!is_answered) {
        actor_timer(me, TAG_LIVES_CHECK, CHECK_RETRY_MS);
        return;
    }
    liveness_end_check(&s->liveness, actor_now_ms(me));
    s->listeners_dirty = true;
}

static void tell_listener(actor_t *me, listening_t *one, int64_t *next_ms) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    if (actor_stream_credit(me, one->stream) == 0) return; // told when credit returns
    node_news_list_t news = {0};
    int64_t own_next_ms;
    bool wants_check =
        listener_news(&one->listener, &s->liveness, actor_now_ms(me), &news, &own_next_ms);
    if (wants_check && liveness_begin_check(&s->liveness, actor_now_ms(me))) lives_check(me);
    if (own_next_ms < *next_ms) *next_ms = own_next_ms;
    if (news.len > 0) {
        Api__NodeAges ages = API__NODE_AGES__INIT;
        ages.n_ages = news.len;
        ages.ages = ARENA_ARRAY(arena, Api__NodeAge *, news.len);
        for (size_t i = 0; i < news.len; i++) {
            Api__NodeAge *age = ages.ages[i] =
                MSG_NEW(arena, Api__NodeAge, api__node_age__descriptor);
            age->node = news.at[i].node;
            age->age_ms = news.at[i].age_ms;
            age->silent = news.at[i].silent;
            age->incarnation = news.at[i].incarnation;
        }
        actor_stream_send(me, one->stream, &ages.base);
    }
    vec_done(&news);
}

void lives_tell(actor_t *me) {
    server_t *s = actor_state(me);
    enum { PAUSE_MS = 20 };
    if (!s->listeners_dirty) return;
    mind_absence(me);
    s->listeners_dirty = false;
    // Each look is at all nodes, and a thousand that come at once bring one in every round.
    int64_t pause_ms = s->listeners_told_ms + PAUSE_MS - actor_now_ms(me);
    if (pause_ms > 0) {
        actor_timer(me, TAG_LISTENERS, pause_ms);
        return;
    }
    s->listeners_told_ms = actor_now_ms(me);
    int64_t next_ms = INT64_MAX;
    for (size_t i = 0; i < s->listening.len; i++) tell_listener(me, &s->listening.at[i], &next_ms);
    if (next_ms == INT64_MAX) return;
    int64_t delay_ms = next_ms - actor_now_ms(me);
    actor_timer(me, TAG_LISTENERS, delay_ms > 1 ? delay_ms : 1);
}

void lives_close(server_t *s, uint64_t stream) {
    for (size_t i = 0; i < s->listening.len; i++) {
        if (s->listening.at[i].stream != stream) continue;
        listener_done(&s->listening.at[i].listener);
        vec_swap_remove(&s->listening, i);
        return;
    }
}

// A kubelet that goes on reporting counts as a new one.
void lives_forget(actor_t *me, bytes_t node) {
    server_t *s = actor_state(me);
    const char *name = arena_strndup(actor_arena(me), (const char *)node.at, node.len);
    liveness_forget(&s->liveness, name);
    for (size_t i = 0; i < s->listening.len; i++)
        listener_forget(&s->listening.at[i].listener, name);
}

void lives_stop(server_t *s) {
    for (size_t i = 0; i < s->listening.len; i++) listener_done(&s->listening.at[i].listener);
    vec_done(&s->listening);
    liveness_done(&s->liveness);
}
