// lives - receives the nodes' reports, and tells other API servers and the node controller: the
// shell of liveness.c.
#include "actors/apiserver/cluster/cluster.h"
#include "actors/shared/liveness/allowances.h"
#include "runtime/actor/timeouts.h"
#include "troupe/pauses.pb-c.h"

enum { CHECK_RETRY_MS = 100 };

enum { TIMER_LISTENERS, TIMER_GOSSIP, TIMER_CHECK };

typedef struct {
    uint64_t stream;
    listener_t listener;
    int64_t asked_ms; // its own timeout; 0: that of the cluster's setting
} listening_t;

typedef struct {
    VEC(listening_t) listening;
    bool listeners_dirty, gossip_is_set;
    int64_t listeners_told_ms, gossiped_ms;
    const timeouts_t *timeouts;  // at the last settle
    int64_t faults_ms;           // when injected faults were last reported; 0: never
    int64_t allowances_revision; // the ConfigMap was last read at this one; -1: read again
} lives_t;

// ---- pauses -------------------------------------------------------------------------------------
void lives_note_faults(actor_t *me) {
    ((lives_t *)module_state(me, MODULE_LIVES))->faults_ms = actor_now_ms(me);
}

// A process reports its injected faults when they begin, and then once a second while it runs.
static void report_pause(actor_t *me, const Pauses__Pause *pause) {
    enum { FAULTS_LAST_MS = 2000 };
    const lives_t *lives = module_state(me, MODULE_LIVES);
    int64_t began_ms = actor_now_ms(me) - pause->length_ms;
    if (!lives->faults_ms || began_ms > lives->faults_ms + FAULTS_LAST_MS)
        actor_tell(me, "controllers", &pause->base);
}

void lives_on_pause(actor_t *me, const message_t *msg, const void *body) {
    if (((const Pauses__Pause *)body)->length_ms > 0) report_pause(me, body);
}

static void note_pause(actor_t *me, const char *node, uint64_t incarnation, int64_t heard_ms) {
    const liveness_t *liveness = &cluster_shared(me)->liveness;
    const Pauses__Pause pause = {.base.descriptor = &pauses__pause__descriptor,
                                 .machine = node,
                                 .cause = PAUSE_NODE,
                                 .length_ms =
                                     liveness_pause_ms(liveness, node, incarnation, heard_ms)};
    const node_life_t *life = map_get(&liveness->nodes, node);
    if (pause.length_ms < actor_timeouts(me)->node_silent_ms ||
        pause.length_ms < life->lone_timeout_ms)
        return;
    ((lives_t *)module_state(me, MODULE_LIVES))->listeners_dirty = true; // for its next check
    mind_absence(me);
    if (liveness_pause_ms(liveness, node, incarnation, heard_ms)) report_pause(me, &pause);
}

static void follow_allowances(actor_t *me) {
    server_t *s = actor_state(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    const cached_t *cached =
        cache_get(&s->cache, &configmap_kind, TIMEOUTS_NAMESPACE "/" TIMEOUTS_CONFIGMAP);
    int64_t revision = cached ? cached->revision : 0;
    if (!s->feed.is_ready || revision == lives->allowances_revision) return;
    lives->allowances_revision = revision;
    arena_t *arena = actor_arena(me);
    const allowances_t all = allowances_parse(arena, cached ? cached_object(arena, cached) : NULL);
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&cluster_shared(me)->liveness.nodes, &at, &name, &value))
        ((node_life_t *)value)->allowance_ms = allowances_node_ms(&all, name);
}

// ---- reports ------------------------------------------------------------------------------------
static void hear_node(actor_t *me, const char *node, uint64_t incarnation, int64_t heard_ms) {
    cluster_shared_t *cluster = cluster_shared(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    if (is_empty(node)) return;
    size_t known = map_len(&cluster->liveness.nodes);
    note_pause(me, node, incarnation, heard_ms);
    if (!liveness_heard(&cluster->liveness, node, incarnation, heard_ms))
        actor_count(me, "apiserver_nodes_refused_total", 1);
    if (map_len(&cluster->liveness.nodes) != known) lives->allowances_revision = -1;
    // Only news needs a look at the listeners: thousands of nodes report several times a second.
    for (size_t i = 0; i < lives->listening.len; i++)
        if (listener_wants(&lives->listening.at[i].listener, node)) lives->listeners_dirty = true;
    // With one node a look costs less than the timer's wake-up, which it postpones.
    if (map_len(&cluster->liveness.nodes) == 1) lives->listeners_dirty = true;
}

int64_t lives_timeout_ms(actor_t *me) {
    const lives_t *lives = module_state(me, MODULE_LIVES);
    int64_t shortest_ms = 0;
    for (size_t i = 0; i < lives->listening.len; i++) {
        int64_t ms = lives->listening.at[i].listener.silent_after_ms;
        if (!shortest_ms || ms < shortest_ms) shortest_ms = ms;
    }
    return shortest_ms;
}

// No pod can leave the only node, so its timeout matters little. It stays short for experiments.
int64_t lives_lone_timeout_ms(actor_t *me) {
    const lives_t *lives = module_state(me, MODULE_LIVES);
    const bool may_grow = lives->listening.len == 1 && lives->listening.at[0].asked_ms <= 0 &&
                          actor_timeouts(me) == &timeouts_standard && !lives->faults_ms;
    return may_grow && map_len(&cluster_shared(me)->liveness.nodes) == 1 ? ALLOWANCE_LONE_NODE_MS
                                                                         : 0;
}

// The nodes that reported since the last time, in one message.
static void lives_gossip(actor_t *me) {
    cluster_shared_t *cluster = cluster_shared(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    arena_t *arena = actor_arena(me);
    int64_t now_ms = actor_now_ms(me);
    Api__NodeAges ages = API__NODE_AGES__INIT;
    ages.ages = ARENA_ARRAY(arena, Api__NodeAge *, map_len(&cluster->liveness.nodes));
    size_t at = 0;
    const char *name;
    void *value;
    while (map_next(&cluster->liveness.nodes, &at, &name, &value)) {
        const node_life_t *life = value;
        if (life->heard_ms < lives->gossiped_ms) continue;
        Api__NodeAge *age = MSG_NEW(arena, Api__NodeAge, api__node_age__descriptor);
        age->node = life->name;
        age->age_ms = now_ms - life->heard_ms;
        age->incarnation = life->incarnation;
        ages.ages[ages.n_ages++] = age;
    }
    lives->gossip_is_set = false;
    lives->gossiped_ms = now_ms;
    for (size_t i = 0; ages.n_ages && i < cluster->peers.len; i++)
        actor_tell(me, cluster->peers.at[i], &ages.base);
}

static void gossip_soon(actor_t *me) {
    enum { GOSSIP_MS = 100 };
    cluster_shared_t *cluster = cluster_shared(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    look_for_peers(me);
    if (cluster->peers.len == 0 || lives->gossip_is_set) return;
    lives->gossip_is_set = true;
    actor_timer(me, module_tag(MODULE_LIVES, TIMER_GOSSIP), GOSSIP_MS);
}

void lives_on_alive(actor_t *me, const message_t *msg, const void *body) {
    const Api__NodeAlive *alive = body;
    identity_t who = rights_identify(actor_arena(me), msg->from, msg->principal);
    if (who.node && !streq(who.node, or_empty(alive->node))) return;
    hear_node(me, alive->node, alive->incarnation, actor_now_ms(me));
    node_life_t *life = map_get(&cluster_shared(me)->liveness.nodes, or_empty(alive->node));
    if (life) life->lone_timeout_ms = alive->lone_timeout_ms > 0 ? ALLOWANCE_LONE_NODE_MS : 0;
    gossip_soon(me);
}

void lives_on_gossip(actor_t *me, const message_t *msg, const void *body) {
    const Api__NodeAges *ages = body;
    lives_t *lives = module_state(me, MODULE_LIVES);
    for (size_t i = 0; i < ages->n_ages; i++) {
        const Api__NodeAge *age = ages->ages[i];
        hear_node(me, or_empty(age->node), age->incarnation, actor_now_ms(me) - age->age_ms);
    }
    // Reports that others received need not be passed on again.
    if (!lives->gossip_is_set) lives->gossiped_ms = actor_now_ms(me);
}

void lives_open(actor_t *me, const message_t *msg, const void *body) {
    const Api__WatchNodeAges *open = body;
    lives_t *lives = module_state(me, MODULE_LIVES);
    if (!msg->stream_window) {
        actor_fail(me, msg, ERR_BAD_REQUEST, "node ages are opened as a stream");
        return;
    }
    listening_t one = {actor_stream_accept(me, msg, 0),
                       {.since_ms = actor_now_ms(me)},
                       open->silent_after_ms};
    vec_push(&lives->listening, one);
    lives->listeners_dirty = true;
}

// A read is answered only to a server that reaches a majority of the store's members.
static void lives_check(actor_t *me) {
    Store__RangeRequest range = STORE__RANGE_REQUEST__INIT;
    range.key = (ProtobufCBinaryData){strlen(KEYS_NOTHING), (uint8_t *)KEYS_NOTHING};
    range.keys_only = true;
    actor_ask(me, "store", &range.base, STORE_TIMEOUT_MS, module_tag(MODULE_LIVES, 0));
}

static void on_checked(actor_t *me, const message_t *msg, const void *body) {
    cluster_shared_t *cluster = cluster_shared(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    liveness_end_check(&cluster->liveness, actor_now_ms(me));
    lives->listeners_dirty = true;
}

static void on_check_failed(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    actor_timer(me, module_tag(MODULE_LIVES, TIMER_CHECK), CHECK_RETRY_MS);
}

static void tell_listener(actor_t *me, listening_t *one, int64_t *next_ms) {
    cluster_shared_t *cluster = cluster_shared(me);
    arena_t *arena = actor_arena(me);
    if (actor_stream_credit(me, one->stream) == 0) return; // told when credit returns
    one->listener.silent_after_ms =
        one->asked_ms > 0 ? one->asked_ms : actor_timeouts(me)->node_silent_ms;
    one->listener.grants_allowances = one->asked_ms <= 0;
    node_news_list_t news = {0};
    int64_t own_next_ms;
    bool wants_check =
        listener_news(&one->listener, &cluster->liveness, actor_now_ms(me), &news, &own_next_ms);
    if (wants_check && liveness_begin_check(&cluster->liveness, actor_now_ms(me))) lives_check(me);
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
            age->late = news.at[i].is_late;
            age->incarnation = news.at[i].incarnation;
        }
        actor_stream_send(me, one->stream, &ages.base);
    }
    vec_done(&news);
}

// The nodes may have to connect anew after a change, so their time starts again.
static void follow_timeouts(actor_t *me) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    if (lives->timeouts && lives->timeouts != actor_timeouts(me)) {
        cluster_shared(me)->liveness.since_ms =
            actor_now_ms(me) + timeouts_standard.node_unheard_ms;
        lives->listeners_dirty = true;
    }
    lives->timeouts = actor_timeouts(me);
}

static void settle(actor_t *me) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    enum { PAUSE_MS = 20 };
    follow_timeouts(me);
    if (!lives->listeners_dirty) return;
    mind_absence(me);
    lives->listeners_dirty = false;
    // Each look is at all nodes, and a thousand that come at once bring one in every round.
    int64_t pause_ms = lives->listeners_told_ms + PAUSE_MS - actor_now_ms(me);
    if (pause_ms > 0) {
        actor_timer(me, module_tag(MODULE_LIVES, TIMER_LISTENERS), pause_ms);
        return;
    }
    lives->listeners_told_ms = actor_now_ms(me);
    if (lives->listening.len) follow_allowances(me);
    int64_t next_ms = INT64_MAX;
    for (size_t i = 0; i < lives->listening.len; i++)
        tell_listener(me, &lives->listening.at[i], &next_ms);
    if (next_ms == INT64_MAX) return;
    int64_t delay_ms = next_ms - actor_now_ms(me);
    actor_timer(me, module_tag(MODULE_LIVES, TIMER_LISTENERS), delay_ms > 1 ? delay_ms : 1);
}

static void on_client_credit(actor_t *me, uint64_t stream) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    for (size_t i = 0; i < lives->listening.len; i++)
        if (lives->listening.at[i].stream == stream) lives->listeners_dirty = true;
}

static void on_client_gone(actor_t *me, uint64_t stream) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    for (size_t i = 0; i < lives->listening.len; i++) {
        if (lives->listening.at[i].stream != stream) continue;
        listener_done(&lives->listening.at[i].listener);
        vec_swap_remove(&lives->listening, i);
        return;
    }
}

// A kubelet that goes on reporting counts as a new one.
void lives_forget(actor_t *me, bytes_t node) {
    cluster_shared_t *cluster = cluster_shared(me);
    lives_t *lives = module_state(me, MODULE_LIVES);
    const char *name = arena_strndup(actor_arena(me), (const char *)node.at, node.len);
    liveness_forget(&cluster->liveness, name);
    for (size_t i = 0; i < lives->listening.len; i++)
        listener_forget(&lives->listening.at[i].listener, name);
}

static void on_timer(actor_t *me, uint64_t id) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    if (id == TIMER_GOSSIP)
        lives_gossip(me);
    else if (id == TIMER_CHECK)
        lives_check(me);
    else
        lives->listeners_dirty = true;
}

static void stop(actor_t *me) {
    lives_t *lives = module_state(me, MODULE_LIVES);
    for (size_t i = 0; i < lives->listening.len; i++)
        listener_done(&lives->listening.at[i].listener);
    vec_done(&lives->listening);
}

const module_t lives_module = {.state_size = sizeof(lives_t),
                               .stop = stop,
                               .settle = settle,
                               .on_timer = on_timer,
                               .on_failure = on_check_failed,
                               .on_client_credit = on_client_credit,
                               .on_client_gone = on_client_gone,
                               .replies = {{&store__range_reply__descriptor, on_checked}}};
