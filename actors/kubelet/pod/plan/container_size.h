// container_size - cpu and memory of a container: what a running one was given, and whether the
// spec wants something else. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

enum { SIZE_UNSET = -1 };
typedef struct {
    int64_t cpu_request, cpu_limit;       // in thousandths; SIZE_UNSET: none
    int64_t memory_request, memory_limit; // bytes; SIZE_UNSET: none
} container_size_t;

container_size_t container_size(const Core__ResourceRequirements *resources); // NULL: none at all
bool container_size_equal(const container_size_t *a, const container_size_t *b);
// Returns the size with the limits of the whole pod where it has none. `of_pod` may be NULL.
container_size_t container_size_within(container_size_t size,
                                       const Core__ResourceRequirements *of_pod);
// Room for both.
container_size_t container_size_max(const container_size_t *a, const container_size_t *b);
// As an annotation keeps it: "cpu=100/200 memory=1024/-1".
const char *container_size_print(arena_t *arena, const container_size_t *size);
bool container_size_parse(const char *text, container_size_t *ret_size);
// The resources of the spec with this cpu and memory, each text in the format that the spec has.
Core__ResourceRequirements *container_size_write(arena_t *arena, const container_size_t *size,
                                                 const Core__ResourceRequirements *spec);
// Does the container's resizePolicy demand a restart for this change?
bool container_size_needs_restart(const Core__Container *c, const container_size_t *from,
                                  const container_size_t *to);
