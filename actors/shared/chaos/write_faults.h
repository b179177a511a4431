// write_faults - decides which faults of `troupe dev explore` hit a write. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/linux/dev_machine.h"
#include "troupe/explore.pb-c.h"

// The change that causes a conflict.
#define EXPLORE_ANNOTATION "troupe.io/explore-conflict"
#define FAULT_BIT(kind)    (1U << EXPLORE__FAULT__KIND__##kind)

typedef struct {
    const Explore__Fault *fault;
    uint32_t changes; // matching writes that have changed something
    bool has_begun;
} write_fault_t;

typedef struct {
    write_fault_t *at;
    size_t len;
} write_faults_t;

// Compares the verb, the resource and the name.
bool write_fault_matches(const Explore__Fault *fault, const Explore__Write *write);
// Returns true if a fault must begin before this write, should it change something.
bool write_faults_are_due(const write_faults_t *faults, const Explore__Write *write);
// Begins these faults, and returns their bits.
uint32_t write_faults_before(write_faults_t *faults, const Explore__Write *write);
// Counts an answered write, and returns the bits of the faults that hit it.
uint32_t write_faults_after(write_faults_t *faults, const Explore__Write *write);
