#include "actors/shared/catalog/catalog_verification.h"
#include "runtime/base/text.h"

enum { ROUND_DAYS = 25, PARTS_MAX = 256 };
#define ROUND_MS (ROUND_DAYS * INT64_C(24) * 60 * 60 * 1000)

static bool has_data(const Catalog__Repository *r) {
    CATALOG_EACH(copy, r, copies)
        if (copy->state == CATALOG__COPY__STATE__PRESENT) return catalog_is_needed(r);
    return false;
}

// A round that begins in the future was dated by a wrong clock.
bool catalog_verification_is_between(const Catalog__Repository *r, int64_t now_ms) {
    const Catalog__Verification *v = r->verification;
    return v->parts_read >= v->parts || (v->began_ms > now_ms && !*r->data_damage);
}

int64_t catalog_verification_due_ms(const Catalog__Repository *r, int64_t now_ms) {
    const Catalog__Verification *v = r->verification;
    if (!has_data(r)) return INT64_MAX;
    if (v->parts <= 0 || v->began_ms > now_ms) return now_ms;
    const int64_t due_ms = v->began_ms + ROUND_MS / v->parts * v->parts_read;
    return *r->data_damage && due_ms > now_ms ? now_ms : due_ms;
}

static int64_t count_parts(int64_t bytes, int64_t part_bytes) {
    return bytes > part_bytes ? (bytes - 1) / part_bytes + 1 : 1;
}

void catalog_verification_begin(Catalog__Repository *r, int64_t bytes, int64_t limit_bytes,
                                int64_t now_ms) {
    Catalog__Verification *v = r->verification;
    const int64_t needed = limit_bytes ? count_parts(bytes, limit_bytes) : 1;
    v->parts = limit_bytes ? count_parts(bytes, CATALOG_SMALL_BYTES) : 1;
    if (v->parts > ROUND_DAYS) v->parts = ROUND_DAYS;
    if (v->parts < needed) v->parts = needed < PARTS_MAX ? needed : PARTS_MAX;
    v->parts_read = 0;
    v->bytes = bytes;
    v->began_ms = now_ms;
}

// The smallest part that restic can make may be above the limit. It gets a backup of its own.
bool catalog_verification_fits(const Catalog__Repository *r, int64_t left_bytes,
                               int64_t limit_bytes) {
    const Catalog__Verification *v = r->verification;
    return v->bytes / v->parts <= left_bytes ||
           (v->parts == PARTS_MAX && left_bytes == limit_bytes);
}

void catalog_verification_end(Catalog__Catalog *c, Catalog__Repository *r, const char *failure,
                              int64_t now_ms) {
    Catalog__Verification *v = r->verification;
    assert(v->parts_read < v->parts);
    r->data_damage = or_empty(failure);
    r->damage = ""; // this check includes that one
    if (failure) return;
    c->read_ms = now_ms;
    if (++v->parts_read == v->parts) v->verified_ms = v->began_ms;
}

void catalog_verification_doubt(Catalog__Repository *r) {
    if (*r->data_damage || *r->damage) return;
    r->data_damage = "an earlier verification has failed";
    catalog_verification_begin(r, r->verification->bytes, 0, r->verification->began_ms);
}

int64_t catalog_verification_all_ms(const Catalog__Catalog *c) {
    int64_t oldest_ms = c->read_ms;
    CATALOG_EACH(r, c, repositories)
        if (has_data(r) && r->verification->verified_ms < oldest_ms)
            oldest_ms = r->verification->verified_ms;
    return oldest_ms;
}
