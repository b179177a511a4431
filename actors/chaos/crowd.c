#include "actors/chaos/crowd.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"

static int64_t asked_of(const crowd_t *c, const char *uid) {
    return (int64_t)(uintptr_t)map_get(&c->asked, uid);
}

static void ask(crowd_t *c, const char *uid, int64_t replicas) {
    if (replicas > asked_of(c, uid)) map_put(&c->asked, uid, (void *)(uintptr_t)replicas);
}

// Those that run or will; `ret_newest`: one of them, at the highest revision.
static int64_t count_pods(crowd_t *c, const char *uid, const record_t **ret_newest) {
    records_t pods = informer_by(c->pods, 0, uid);
    int64_t count = 0;
    for (size_t i = 0; i < pods.len; i++) {
        const record_t *pod = pods.at[i];
        if (object_meta_read(pod->object)->deletiontimestamp ||
            pod_has_ended(RECORD_AS(Core__Pod, pod)))
            continue;
        if (!count++ || pod->revision > (*ret_newest)->revision) *ret_newest = pod;
    }
    return count;
}

// Its controller has seen the order that stands, and has carried it out: nothing is under way.
static bool is_settled(const Apps__ReplicaSet *set, int64_t count) {
    const Apps__ReplicaSetStatus *status = set->status;
    return count == set->spec->replicas && status && status->replicas == set->spec->replicas &&
           status->observedgeneration >= set->metadata->generation;
}

static void look(crowd_t *c, const char *uid, int64_t now_ms) {
    const record_t *newest = NULL;
    int64_t count = count_pods(c, uid, &newest);
    c->finding->checked++;
    if (now_ms < c->orders_until_ms && map_get(&c->unsettled, uid)) ask(c, uid, count);
    if (count > asked_of(c, uid))
        suspicions_add(&c->suspicions, uid, newest->name, newest->revision, count);
}

static void judged(void *arg, const suspicion_t *s) {
    crowd_t *c = arg;
    int64_t asked = asked_of(c, s->uid);
    if (asked && s->count > asked) // 0: made and deleted while its watch was away
        finding_break(c->finding, "replica set of %s: %lld pods, asked: %lld", s->name,
                      (long long)s->count, (long long)asked);
}

static void on_set(void *arg, const record_t *was, const record_t *is) {
    crowd_t *c = arg;
    const record_t *set = is ? is : was;
    // Listed anew: it may have been asked for more while our watch was away, even if it is gone
    // now.
    bool is_whole_story = !informer_is_listing(c->sets) || informer_listings(c->sets) == 1;
    ask(c, set->uid, is_whole_story ? RECORD_AS(Apps__ReplicaSet, set)->spec->replicas : INT64_MAX);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    crowd_t *c = arg;
    const Meta__OwnerReference *owner = is ? object_controller(is->object) : NULL;
    if (was || !owner || !streq(or_empty(owner->kind), "ReplicaSet")) return;
    const record_t *newest = NULL;
    if (is->revision <= c->sets_from) ask(c, owner->uid, count_pods(c, owner->uid, &newest));
    vec_push(&c->touched, str_dup(owner->uid));
}

void crowd_start(crowd_t *c, int64_t now_ms) {
    const record_t *newest = NULL;
    c->orders_until_ms = now_ms + ASK_TIMEOUT_DEFAULT_MS;
    c->sets_from = informer_revision(c->sets);
    records_t sets = informer_all(c->sets);
    for (size_t i = 0; i < sets.len; i++) {
        const char *uid = sets.at[i]->uid;
        const Apps__ReplicaSet *set = RECORD_AS(Apps__ReplicaSet, sets.at[i]);
        int64_t wanted = set->spec->replicas;
        int64_t count = count_pods(c, uid, &newest);
        ask(c, uid, wanted > count ? wanted : count);
        if (!is_settled(set, count)) map_put(&c->unsettled, uid, c);
    }
    informer_subscribe(c->sets, on_set, c);
    informer_subscribe(c->pods, on_pod, c);
}

void crowd_done(crowd_t *c) {
    for (size_t i = 0; i < c->touched.len; i++) free(c->touched.at[i]);
    vec_done(&c->touched);
    suspicions_done(&c->suspicions);
    map_done(&c->asked);
    map_done(&c->unsettled);
}

void crowd_settle(crowd_t *c, int64_t now_ms) {
    for (size_t i = 0; i < c->touched.len; i++) {
        if (!informer_is_listing(c->pods)) look(c, c->touched.at[i], now_ms);
        free(c->touched.at[i]);
    }
    vec_reset(&c->touched);
    suspicions_judge(&c->suspicions, c->sets, judged, c);
}

bool crowd_waits(const crowd_t *c) { return c->suspicions.len > 0; }
