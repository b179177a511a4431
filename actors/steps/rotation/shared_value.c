#include "actors/steps/rotation/shared_value.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/status/status_query.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/crypto/keyring.h"

enum { AGREE_MS = 10 * 1000, POLL_MS = 100 };

// A topology of one master may give its API server and its store member different names.
const char *shared_value_find_obstacle(arena_t *arena, const Keys__MasterStates *states,
                                       const char *const *awaited) {
    const Keys__MasterState *own = states->masters[0];
    for (size_t i = 0; i < states->n_masters; i++) {
        const Keys__MasterState *m = states->masters[i];
        // A master that lacks a key of Secrets may need this very value.
        const bool has_keyring = m->keyring && keyring_is_reported(arena, own->keyring, m);
        if (!m->keyring || (*m->problem && !has_keyring))
            return arena_printf(arena, "master %s: %s", m->name, m->problem);
        if (!has_keyring)
            return arena_printf(arena, "master %s has another keyring than %s; see `troupe status`",
                                m->name, own->name);
    }
    for (const char *const *name = awaited; *name && awaited[1]; name++) {
        bool has_reported = false;
        for (size_t i = 0; i < states->n_masters; i++)
            has_reported |= streq(states->masters[i]->name, *name);
        if (!has_reported)
            return arena_printf(arena,
                                "master %s is not reachable. Start it. If it is switched off, "
                                "--force goes on without it",
                                *name);
    }
    return NULL;
}

static err_t ask(shared_value_t *v, const Keys__Step *step, const Keys__MasterStates **ret_states,
                 why_t *why) {
    void *reply = NULL;
    const err_t err =
        admin_ask(v->client, v->arena, &step->base, &keys__master_states__descriptor, &reply, why);
    *ret_states = reply;
    return err;
}

static err_t await_masters(shared_value_t *v, why_t *why) {
    const Keys__Step step = KEYS__STEP__INIT;
    for (const int64_t end_ms = clock_monotonic_ms() + AGREE_MS;; wait_for(POLL_MS)) {
        const Keys__MasterStates *states;
        const err_t err = ask(v, &step, &states, why);
        if (err) return err;
        const char *obstacle = shared_value_find_obstacle(v->arena, states, v->awaited);
        if (obstacle && clock_monotonic_ms() < end_ms) continue;
        if (obstacle) return why_set(why, ERR_UNAVAILABLE, "%s", obstacle);
        v->version = keyring_version(v->arena, states->masters[0]->keyring);
        return ERR_OK;
    }
}

static err_t find_and_await_masters(shared_value_t *v, why_t *why) {
    cluster_status_t status;
    const err_t err = status_query(v->ops, v->arena, &status, why);
    if (err) return err;
    const char **master = v->masters =
        ARENA_ARRAY(v->arena, const char *, status.store->n_peers + 1);
    const char **awaited = v->awaited =
        ARENA_ARRAY(v->arena, const char *, status.store->n_peers + 1);
    for (size_t i = 0; i < status.store->n_peers; i++) {
        const Store__PeerStatus *peer = status.store->peers[i];
        if (streq(peer->role, "witness")) continue;
        *master++ = peer->member;
        if (!v->forces || status_member_is_up(status.store, peer)) *awaited++ = peer->member;
    }
    return await_masters(v, why);
}

// A master that has just stopped still counts as up at first.
err_t shared_value_begin(shared_value_t *v, why_t *why) {
    const err_t err = find_and_await_masters(v, why);
    return err == ERR_UNAVAILABLE && v->forces ? find_and_await_masters(v, why) : err;
}

err_t shared_value_set(shared_value_t *v, const char *name, const char *text, const char **ret_late,
                       why_t *why) {
    Keys__Value value = KEYS__VALUE__INIT;
    Keys__Step step = KEYS__STEP__INIT;
    const Keys__MasterStates *states;
    why_t late;
    value.name = name;
    value.text = text;
    step.action = KEYS__STEP__ACTION__SET_VALUE;
    step.version = v->version;
    step.value = &value;
    const err_t err = ask(v, &step, &states, why);
    *ret_late = !err && await_masters(v, &late) ? arena_strdup(v->arena, late.text) : NULL;
    return err;
}
