#include "runtime/eras/eras.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include <pthread.h>
#include <stdatomic.h>

enum {
    REFUSALS_MAX = 16,
    REFUSAL_MS = 10 * 1000, // a refused peer tries again several times within this
};

typedef struct {
    uint64_t master; // the hash of its name
    uint64_t era;
    int64_t seen_ms;
} era_refusal_t;

struct eras {
    pthread_mutex_t lock;
    _Atomic eras_role_t role;
    _Atomic uint64_t version;
    size_t masters;
    era_mark_t mark;
    era_list_t list;
    era_refusal_t refusals[REFUSALS_MAX];
    uint64_t given_up_era, refused_era; // a worker's; 0: there is none
};

// A later revision may be of an era that this member has not received yet. But an era that has
// ended has no later revisions.
bool era_list_excludes(const era_list_t *list, era_mark_t own, era_mark_t other) {
    if (!other.era || !list->len || other.revision < list->starts[0]) return false;
    bool is_known = false;
    uint64_t expected = 0;
    for (size_t i = 0; i < list->len; i++) {
        is_known |= list->ids[i] == other.era;
        if (list->starts[i] <= other.revision) expected = list->ids[i];
    }
    return other.era != expected && (is_known || own.is_current || other.revision <= own.revision);
}

uint64_t era_list_parse(arena_t *arena, const Store__KeyValue *kv, uint64_t cluster_id,
                        era_list_t *ret_list) {
    void *value;
    why_t why;
    ret_list->len = 0;
    if (!kv || msg_unpack(arena, &store__eras__descriptor, (bytes_t){kv->value.data, kv->value.len},
                          &value, &why))
        return 0;
    const Store__Eras *eras = value;
    if (eras->cluster_id != cluster_id || eras->n_ids > ERAS_MAX ||
        eras->n_ids != eras->n_starts + 1)
        return 0;
    for (size_t i = 0; i < eras->n_ids; i++) {
        ret_list->ids[i] = eras->ids[i];
        ret_list->starts[i] = i < eras->n_starts ? eras->starts[i] : kv->mod_revision;
    }
    ret_list->len = eras->n_ids;
    return eras->term;
}

eras_t *eras_new(void) {
    eras_t *e = NEW(eras_t);
    pthread_mutex_init(&e->lock, NULL);
    return e;
}

void eras_destroy(eras_t **eras) {
    eras_t *e = x_steal(eras);
    if (!e) return;
    pthread_mutex_destroy(&e->lock);
    free(e);
}

void eras_set_role(eras_t *e, eras_role_t role, size_t masters) {
    pthread_mutex_lock(&e->lock);
    e->role = role;
    e->masters = masters;
    pthread_mutex_unlock(&e->lock);
}

eras_role_t eras_role(eras_t *e) { return e->role; }

void eras_set_own(eras_t *e, era_mark_t mark, const era_list_t *list) {
    pthread_mutex_lock(&e->lock);
    if (mark.era != e->mark.era || mark.is_current != e->mark.is_current) e->version++;
    e->mark = mark;
    if (list) e->list = *list;
    pthread_mutex_unlock(&e->lock);
}

era_mark_t eras_mark(eras_t *e) {
    pthread_mutex_lock(&e->lock);
    const era_mark_t mark = e->mark;
    pthread_mutex_unlock(&e->lock);
    return mark;
}

uint64_t eras_version(eras_t *e) { return e->version; }

bool eras_excludes(eras_t *e, era_mark_t peer) {
    pthread_mutex_lock(&e->lock);
    const bool is_left_to_store = peer.is_own && (peer.is_alone || e->mark.is_alone);
    const bool excludes =
        e->mark.is_own && !is_left_to_store && era_list_excludes(&e->list, e->mark, peer);
    pthread_mutex_unlock(&e->lock);
    return excludes;
}

// Returns how many masters have lately shown this one's era.
static size_t note_refusal(eras_t *e, era_refusal_t refusal) {
    era_refusal_t *into = e->refusals;
    for (era_refusal_t *r = e->refusals; r < e->refusals + REFUSALS_MAX; r++)
        if (into->master != refusal.master &&
            (r->master == refusal.master || r->seen_ms < into->seen_ms))
            into = r;
    *into = refusal;
    size_t count = 0;
    for (const era_refusal_t *r = e->refusals; r < e->refusals + REFUSALS_MAX; r++)
        count += r->era == refusal.era && refusal.seen_ms - r->seen_ms < REFUSAL_MS;
    return count;
}

static void take_mark(eras_t *e, era_mark_t mark) {
    if (mark.era != e->mark.era) e->version++;
    e->mark = (era_mark_t){.era = mark.era, .revision = mark.revision};
}

bool eras_awaits(eras_t *e, const char *master, era_mark_t mark, bool is_refused, int64_t now_ms) {
    const era_refusal_t refusal = {.master = hash_fnv64a(master, strlen(master)),
                                   .era = mark.era,
                                   .seen_ms = now_ms};
    pthread_mutex_lock(&e->lock);
    const bool awaits =
        e->role == ERAS_WORKER && mark.is_own && (is_refused || mark.revision < e->mark.revision);
    const bool gives_up = awaits && mark.is_current && mark.era != e->refused_era &&
                          note_refusal(e, refusal) >= e->masters;
    const bool returns = gives_up && mark.era == e->given_up_era && mark.era != e->mark.era;
    if (gives_up) {
        if (returns) e->refused_era = e->mark.era;
        e->given_up_era = e->mark.era;
        take_mark(e, mark);
        memset(e->refusals, 0, sizeof e->refusals);
    }
    pthread_mutex_unlock(&e->lock);
    if (returns)
        log_error("troupe", "a master and its clone use one address; this worker returns to the "
                            "one that it has followed before, and refuses the other one");
    else if (gives_up)
        log_warn("troupe", "all masters were set back; this worker follows them");
    return awaits;
}

void eras_learn(eras_t *e, era_mark_t mark) {
    pthread_mutex_lock(&e->lock);
    if (e->role >= ERAS_WITNESS && mark.is_own && mark.revision > e->mark.revision)
        take_mark(e, mark);
    pthread_mutex_unlock(&e->lock);
}
