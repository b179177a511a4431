#include "actors/proxy/ingress/former_certificates.h"
#include "runtime/base/text.h"

typedef struct {
    char *key; // the last Secret that the slot has named and the node had; owned
    int waited_s;
    bool is_used, is_waiting;
} former_certificate_t;

const char *former_certificates_choose(former_certificates_t *self, const char *slot,
                                       const char *key) {
    former_certificate_t *former = map_get(&self->slots, slot);
    if (!self->secret_problem(self->arg, key)) {
        if (!former) map_put(&self->slots, slot, former = NEW(former_certificate_t));
        free(former->key);
        *former = (former_certificate_t){.key = str_dup(key), .is_used = true};
        return key;
    }
    if (!former || former->waited_s >= FORMER_CERTIFICATES_WAIT_S ||
        self->secret_problem(self->arg, former->key))
        return NULL;
    former->is_used = former->is_waiting = true;
    return former->key;
}

void former_certificates_sweep(former_certificates_t *self) {
    const char *slot;
    void *value;
    self->is_waiting = false;
    for (size_t at = 0; map_next(&self->slots, &at, &slot, &value);) {
        former_certificate_t *former = value;
        if (former->is_used) {
            former->is_used = false;
            self->is_waiting |= former->is_waiting;
        } else {
            free(former->key);
            free(map_remove(&self->slots, slot));
        }
    }
}

bool former_certificates_tick(former_certificates_t *self) {
    bool has_ended = false;
    void *value;
    for (size_t at = 0; map_next(&self->slots, &at, NULL, &value);) {
        former_certificate_t *former = value;
        has_ended |= former->is_waiting && ++former->waited_s >= FORMER_CERTIFICATES_WAIT_S;
    }
    return has_ended;
}

void former_certificates_done(former_certificates_t *self) {
    void *value;
    for (size_t at = 0; map_next(&self->slots, &at, NULL, &value);) {
        free(((former_certificate_t *)value)->key);
        free(value);
    }
    map_done(&self->slots);
    self->is_waiting = false;
}
