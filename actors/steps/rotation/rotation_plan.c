#include "actors/steps/rotation/rotation_plan.h"
#include "runtime/base/canary.h"
#include "runtime/crypto/keyring.h"

// ---- the keys that all masters share ------------------------------------------------------------
static bool has_reported(const Keys__MasterStates *states, const char *name) {
    for (size_t i = 0; i < states->n_masters; i++)
        if (streq(states->masters[i]->name, name)) return true;
    return false;
}

// A topology of one master may give its API server and its store member different names.
static const char *missing_master(const rotation_view_t *view) {
    const char *const *masters = view->masters;
    for (const char *const *name = masters; *name && masters[1]; name++)
        if (!has_reported(view->states, *name)) return *name;
    return NULL;
}

static const char *wait_for_master(arena_t *arena, const Keys__MasterState *own,
                                   const Keys__MasterState *m) {
    if (*m->problem || !m->keyring)
        return arena_printf(arena, "master %s: %s", m->name, m->problem);
    if (!keyring_is_reported(arena, own->keyring, m))
        return arena_printf(arena,
                            own->keyring->generation || m->keyring->generation
                                ? "master %s has not received the keys of %s; see its log"
                                : "master %s has other keys than %s; see `troupe status`",
                            m->name, own->name);
    if (!m->is_applied)
        return arena_printf(arena, "master %s does not serve yet; see `troupe status`", m->name);
    return NULL;
}

static const char *wait_for_masters(arena_t *arena, const rotation_view_t *view) {
    const Keys__MasterStates *states = view->states;
    const char *wait = wait_for_master(arena, states->masters[0], states->masters[0]);
    if (wait || CANARY(ROTATION_SKIPS_MASTERS)) return wait;
    const char *missing = missing_master(view);
    if (missing)
        return arena_printf(arena,
                            "master %s is not reachable; start it, or remove it from the cluster",
                            missing);
    for (size_t i = 1; !wait && i < states->n_masters; i++)
        wait = wait_for_master(arena, states->masters[0], states->masters[i]);
    return wait;
}

static rotation_plan_t wait_for_secrets(arena_t *arena, const Keys__MasterStates *states) {
    rotation_plan_t plan = {0};
    for (size_t i = 0; i < states->n_masters; i++) {
        const Keys__MasterState *m = states->masters[i];
        if (m->secrets_left <= plan.secrets_left) continue;
        plan.secrets_left = m->secrets_left;
        plan.wait = arena_printf(arena, "%llu Secrets are not stored anew yet; see the log of %s",
                                 (unsigned long long)m->secrets_left, m->name);
    }
    return plan;
}

rotation_plan_t rotation_plan(arena_t *arena, const rotation_view_t *view) {
    const char *wait = wait_for_masters(arena, view);
    if (wait) return (rotation_plan_t){.wait = wait};
    const Keys__Keyring *ring = view->states->masters[0]->keyring;
    bool has_former = keyring_find(ring, view->purpose, KEYS__STAGE__FORMER);
    if (view->finishes)
        return (rotation_plan_t){has_former ? KEYS__STEP__ACTION__RETIRE
                                            : KEYS__STEP__ACTION__NONE};
    if (keyring_find(ring, view->purpose, KEYS__STAGE__NEXT))
        return (rotation_plan_t){KEYS__STEP__ACTION__USE};
    if (!has_former && !view->has_stepped) return (rotation_plan_t){KEYS__STEP__ACTION__ADD};
    bool is_of_secrets = view->purpose == KEYS__PURPOSE__SECRETS;
    return is_of_secrets ? wait_for_secrets(arena, view->states) : (rotation_plan_t){0};
}

// ---- the key of one machine ---------------------------------------------------------------------
static const char *wait_for_answer(arena_t *arena, const rotation_report_t *report,
                                   const char *other_way) {
    return arena_printf(arena, "machine %s is not reachable (%s); start it%s", report->name,
                        report->why_not, other_way);
}

// With `as_object` the peers' files must also have the keys of the Machine.
static const char *wait_for_peers(arena_t *arena, const rotation_machine_view_t *view,
                                  bool as_object) {
    for (const rotation_report_t *peer = view->peers; peer < view->peers + view->peers_len;
         peer++) {
        if (!peer->keys) return wait_for_answer(arena, peer, ", or go on without it by --force");
        if (as_object && (!streq(peer->keys->public_key, view->public_key) ||
                          !streq(peer->keys->second_key, view->second_key)))
            return arena_printf(arena, "machine %s has not stored the keys of %s; see its log",
                                peer->name, view->own.name);
    }
    return NULL;
}

rotation_machine_plan_t rotation_machine_plan(arena_t *arena, const rotation_machine_view_t *view) {
    const Keys__MachineKeys *own = view->own.keys;
    if (!own) return (rotation_machine_plan_t){.wait = wait_for_answer(arena, &view->own, "")};
    // Its own file must be current: it starts only with a key that this file names.
    if (!streq(own->own_key, view->public_key) || !streq(own->public_key, view->public_key) ||
        !streq(own->second_key, view->second_key))
        return (rotation_machine_plan_t){
            .wait =
                arena_printf(arena, "machine %s does not use the key of its Machine; see its log",
                             view->own.name)};
    if (*view->second_key && !streq(view->second_key, own->next_key))
        return (rotation_machine_plan_t){ROTATION_CLEAR};
    const char *wait = wait_for_peers(arena, view, *view->second_key || view->has_stepped);
    if (wait) return (rotation_machine_plan_t){.wait = wait};
    if (*view->second_key) return (rotation_machine_plan_t){ROTATION_SWAP};
    if (*own->next_key) return (rotation_machine_plan_t){ROTATION_PUBLISH};
    return (rotation_machine_plan_t){view->has_stepped ? ROTATION_NONE : ROTATION_PREPARE};
}
