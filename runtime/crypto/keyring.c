#include "runtime/crypto/keyring.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/text.h"
#include "runtime/crypto/keyring_values.h"
#include <inttypes.h>

const Keys__Key *keyring_find(const Keys__Keyring *ring, Keys__Purpose purpose, Keys__Stage stage) {
    for (size_t i = 0; ring && i < ring->n_keys; i++)
        if (ring->keys[i]->purpose == purpose && ring->keys[i]->stage == stage)
            return ring->keys[i];
    return NULL;
}

const Keys__Key *keyring_sealing_key(const Keys__Keyring *ring, bool has_key_file) {
    const Keys__Key *active = keyring_find(ring, KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE);
    if (active && has_key_file && has_prefix(active->id, KEYRING_FIRST_PREFIX)) return nullptr;
    return active;
}

void keyring_add(arena_t *arena, Keys__Keyring *ring, const Keys__Key *key) {
    Keys__Key *copy = arena_dup(arena, key, sizeof *key);
    REPEATED_ADD(arena, ring, keys, copy);
}

static const char *keyring_version_of_keys(arena_t *arena, const Keys__Keyring *ring) {
    text_t text = {.arena = arena};
    text_addf(&text, "%020" PRIu64, ring->generation);
    for (size_t i = 0; i < ring->n_keys; i++)
        text_addf(&text, " %d:%s:%d", (int)ring->keys[i]->purpose, or_empty(ring->keys[i]->id),
                  (int)ring->keys[i]->stage);
    return text_str(&text);
}

const char *keyring_version(arena_t *arena, const Keys__Keyring *ring) {
    text_t text = {.arena = arena};
    text_add(&text, keyring_version_of_keys(arena, ring));
    for (size_t i = 0; i < ring->n_values; i++)
        text_addf(&text, " %s=%" PRIu64 ":%s", ring->values[i]->name, ring->values[i]->generation,
                  ring->values[i]->origin);
    return text_str(&text);
}

bool keyring_is_reported(arena_t *arena, const Keys__Keyring *ring,
                         const Keys__MasterState *state) {
    return state && state->keyring &&
           streq(keyring_version(arena, ring), keyring_version(arena, state->keyring));
}

static Keys__Keyring *keyring_new(arena_t *arena, uint64_t generation) {
    Keys__Keyring *ring = MSG_NEW(arena, Keys__Keyring, keys__keyring__descriptor);
    ring->generation = generation;
    return ring;
}

Keys__Keyring *keyring_without_secrets(arena_t *arena, const Keys__Keyring *ring) {
    Keys__Keyring *shown = keyring_new(arena, ring->generation);
    for (size_t i = 0; i < ring->n_keys; i++) {
        Keys__Key key = KEYS__KEY__INIT;
        key.purpose = ring->keys[i]->purpose;
        key.stage = ring->keys[i]->stage;
        key.id = ring->keys[i]->id;
        key.since_wall_ms = ring->keys[i]->since_wall_ms;
        keyring_add(arena, shown, &key);
    }
    for (size_t i = 0; i < ring->n_values; i++) {
        Keys__Value *value = arena_dup(arena, ring->values[i], sizeof *value);
        value->text = "";
        REPEATED_ADD(arena, shown, values, value);
    }
    return shown;
}

// ---- steps --------------------------------------------------------------------------------------
static bool keyring_allows(const Keys__Keyring *ring, const Keys__Step *step) {
    bool has_next = keyring_find(ring, step->purpose, KEYS__STAGE__NEXT);
    bool has_former = keyring_find(ring, step->purpose, KEYS__STAGE__FORMER);
    if (step->action == KEYS__STEP__ACTION__ADD) return !has_next && !has_former;
    if (step->action == KEYS__STEP__ACTION__USE) return has_next;
    return step->action == KEYS__STEP__ACTION__RETIRE && has_former;
}

static Keys__Stage keyring_stage_after(const Keys__Key *key, const Keys__Step *step) {
    if (key->purpose != step->purpose) return key->stage;
    if (step->action == KEYS__STEP__ACTION__RETIRE && key->stage == KEYS__STAGE__FORMER)
        return KEYS__STAGE__RETIRED;
    if (step->action != KEYS__STEP__ACTION__USE) return key->stage;
    if (key->stage == KEYS__STAGE__NEXT) return KEYS__STAGE__ACTIVE;
    if (key->stage != KEYS__STAGE__ACTIVE) return key->stage;
    return key->purpose == KEYS__PURPOSE__SECRETS ? KEYS__STAGE__RETIRED : KEYS__STAGE__FORMER;
}

err_t keyring_step(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                   const Keys__Key *added, int64_t now_wall_ms, Keys__Keyring **ret_ring,
                   why_t *why) {
    if (!streq(or_empty(step->version), keyring_version(arena, ring)) ||
        !keyring_allows(ring, step))
        return why_set(why, ERR_CONFLICT, "another command has changed the cluster's keys");
    // The generation follows the time. A backup may have a keyring that was lost and made anew with
    // a lower generation, and no later step may have the same number as that one.
    bool is_later = now_wall_ms > 0 && (uint64_t)now_wall_ms > ring->generation;
    Keys__Keyring *next =
        keyring_new(arena, is_later ? (uint64_t)now_wall_ms : ring->generation + 1);
    next->lost_lineage = ring->lost_lineage;
    next->values = ring->values;
    next->n_values = ring->n_values;
    for (size_t i = 0; i < ring->n_keys; i++) {
        Keys__Key key = *ring->keys[i];
        key.stage = keyring_stage_after(&key, step);
        if (key.stage != ring->keys[i]->stage) key.since_wall_ms = now_wall_ms;
        bool is_retired = key.stage == KEYS__STAGE__RETIRED;
        if (is_retired && key.purpose == KEYS__PURPOSE__CA) key.secret = key.front_secret = "";
        if (!is_retired || key.purpose != KEYS__PURPOSE__ACCOUNTS) keyring_add(arena, next, &key);
    }
    if (step->action == KEYS__STEP__ACTION__ADD) {
        Keys__Key key = *added;
        key.stage = KEYS__STAGE__NEXT;
        key.since_wall_ms = now_wall_ms;
        keyring_add(arena, next, &key);
    }
    *ret_ring = next;
    return ERR_OK;
}

static bool keyring_has(const Keys__Keyring *ring, const char *id) {
    for (size_t i = 0; i < ring->n_keys; i++)
        if (streq(ring->keys[i]->id, id)) return true;
    return false;
}

const Keys__Keyring *keyring_with_secrets(arena_t *arena, const Keys__Keyring *newer,
                                          const Keys__Keyring *older) {
    Keys__Keyring *both = keyring_new(arena, newer->generation + 1);
    both->lost_lineage = newer->lost_lineage;
    for (size_t i = 0; i < newer->n_keys; i++) keyring_add(arena, both, newer->keys[i]);
    for (size_t i = 0; i < older->n_keys; i++) {
        Keys__Key key = *older->keys[i];
        key.stage = KEYS__STAGE__RETIRED;
        if (key.purpose == KEYS__PURPOSE__SECRETS && !keyring_has(newer, key.id))
            keyring_add(arena, both, &key);
    }
    both->values = newer->values;
    both->n_values = newer->n_values;
    return keyring_values_merge(arena, both->n_keys > newer->n_keys ? both : newer, older);
}

const Keys__Keyring *keyring_merge(arena_t *arena, const Keys__Keyring *a, const Keys__Keyring *b) {
    bool is_a_newer =
        strcmp(keyring_version_of_keys(arena, a), keyring_version_of_keys(arena, b)) >= 0;
    return keyring_with_secrets(arena, is_a_newer ? a : b, is_a_newer ? b : a);
}

// ---- certificates -------------------------------------------------------------------------------
static const char *keyring_certs(arena_t *arena, const Keys__Keyring *ring, bool is_front) {
    static const Keys__Stage stages[] = {KEYS__STAGE__ACTIVE, KEYS__STAGE__NEXT,
                                         KEYS__STAGE__FORMER};
    text_t text = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(stages); i++) {
        const Keys__Key *key = keyring_find(ring, KEYS__PURPOSE__CA, stages[i]);
        const char *pem = key ? or_empty(is_front ? key->front_cert : key->cert) : "";
        if (*pem) text_addf(&text, "%s%s", pem, has_suffix(pem, "\n") ? "" : "\n");
    }
    return text_str(&text);
}

const char *keyring_bundle(arena_t *arena, const Keys__Keyring *ring) {
    return keyring_certs(arena, ring, false);
}

const char *keyring_front_bundle(arena_t *arena, const Keys__Keyring *ring) {
    return keyring_certs(arena, ring, true);
}

const Keys__Key *keyring_front_signer(const Keys__Keyring *ring) {
    const Keys__Key *former = keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__FORMER);
    return former ? former : keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__ACTIVE);
}
