#include "actors/shared/chaos/write_faults.h"

#define FAULTS_ONLY_BEFORE (FAULT_BIT(CONFLICT) | FAULT_BIT(REFUSED) | FAULT_BIT(CRASH))

bool write_fault_matches(const Explore__Fault *fault, const Explore__Write *write) {
    return streq(fault->verb, write->verb) && streq(fault->resource, write->resource) &&
           (is_empty(fault->name) || (write->is_named && streq(fault->name, write->name)));
}

static bool is_due(const write_fault_t *f, const Explore__Write *write) {
    const uint32_t early = FAULT_BIT(LATE) | FAULT_BIT(EXPIRED) | FAULTS_ONLY_BEFORE;
    return early & 1U << f->fault->kind && !f->has_begun && f->changes + 1 == f->fault->nth &&
           write_fault_matches(f->fault, write);
}

bool write_faults_are_due(const write_faults_t *faults, const Explore__Write *write) {
    for (size_t i = 0; i < faults->len; i++)
        if (is_due(&faults->at[i], write)) return true;
    return false;
}

uint32_t write_faults_before(write_faults_t *faults, const Explore__Write *write) {
    uint32_t bits = 0;
    for (write_fault_t *f = faults->at; f < faults->at + faults->len; f++) {
        if (!is_due(f, write)) continue;
        f->has_begun = true;
        bits |= 1U << f->fault->kind;
    }
    return bits;
}

uint32_t write_faults_after(write_faults_t *faults, const Explore__Write *write) {
    uint32_t bits = 0;
    for (write_fault_t *f = faults->at; write->is_change && f < faults->at + faults->len; f++)
        if (write_fault_matches(f->fault, write) && ++f->changes == f->fault->nth)
            bits |= 1U << f->fault->kind;
    return bits & ~FAULTS_ONLY_BEFORE;
}
