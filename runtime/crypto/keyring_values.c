#include "runtime/crypto/keyring_values.h"
#include "runtime/base/text.h"

static const Keys__Value *values_find(const Keys__Keyring *ring, const char *name) {
    for (size_t i = 0; ring && i < ring->n_values; i++)
        if (streq(ring->values[i]->name, name)) return ring->values[i];
    return NULL;
}

const char *keyring_values_get(const Keys__Keyring *ring, const char *name) {
    const Keys__Value *value = values_find(ring, name);
    return value ? value->text : NULL;
}

static Keys__Keyring *values_put(arena_t *arena, const Keys__Keyring *ring,
                                 const Keys__Value *value) {
    Keys__Keyring *next = arena_dup(arena, ring, sizeof *ring);
    next->values = ARENA_ARRAY(arena, Keys__Value *, ring->n_values + 1);
    next->n_values = 0;
    for (size_t i = 0; i < ring->n_values; i++)
        if (strcmp(ring->values[i]->name, value->name) < 0)
            next->values[next->n_values++] = ring->values[i];
    next->values[next->n_values++] = arena_dup(arena, value, sizeof *value);
    for (size_t i = 0; i < ring->n_values; i++)
        if (strcmp(ring->values[i]->name, value->name) > 0)
            next->values[next->n_values++] = ring->values[i];
    return next;
}

err_t keyring_values_step(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                          const char *origin, int64_t now_wall_ms, const Keys__Keyring **ret_ring,
                          why_t *why) {
    if (!step->value || !*step->value->name)
        return why_set(why, ERR_MALFORMED, "the step names no value");
    if (strlen(step->value->text) > KEYRING_VALUE_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "the value has more than %d KiB",
                       KEYRING_VALUE_MAX_BYTES >> 10);
    if (!streq(or_empty(step->version), keyring_version(arena, ring)))
        return why_set(why, ERR_CONFLICT, "another command has changed the cluster's keyring");
    const Keys__Value *old = values_find(ring, step->value->name);
    Keys__Value value = *step->value;
    value.origin = origin;
    value.generation = old ? old->generation + 1 : 1;
    if (now_wall_ms > 0 && (uint64_t)now_wall_ms > value.generation)
        value.generation = (uint64_t)now_wall_ms;
    Keys__Keyring *next = values_put(arena, ring, &value);
    if (!next->generation) next->generation = 1; // it is stored now, but any rotation is newer
    *ret_ring = next;
    return ERR_OK;
}

static bool values_is_newer(const Keys__Value *a, const Keys__Value *b) {
    return a->generation != b->generation ? a->generation > b->generation
                                          : strcmp(a->origin, b->origin) > 0;
}

const Keys__Keyring *keyring_values_merge(arena_t *arena, const Keys__Keyring *ring,
                                          const Keys__Keyring *other) {
    for (size_t i = 0; other && i < other->n_values; i++) {
        const Keys__Value *own = values_find(ring, other->values[i]->name);
        if (!own || values_is_newer(other->values[i], own))
            ring = values_put(arena, ring, other->values[i]);
    }
    return ring;
}
