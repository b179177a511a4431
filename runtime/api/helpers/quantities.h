// quantities - lists of resources with how much of each ("cpu" 2, "memory" 1Gi): read from API
// objects, added up, compared, and written back.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/values/quantity.h"

typedef struct {
    const char *name;
    quantity_t q;
    const char *like; // a text in the format that its own text is to have ("1Gi"); never NULL
} quantities_item_t;
typedef struct {
    arena_t *arena;
    quantities_item_t *at; // sorted by name, each once
    size_t len, cap;
} quantities_t;

// `entries`: any map<string, Quantity> of a message. Names and texts are borrowed.
quantities_t quantities_read(arena_t *arena, const void *entries, size_t len);
// The map's entries, to be put into a message; `type` is their descriptor.
void *quantities_write(const quantities_t *a, const ProtobufCMessageDescriptor *type);
const quantities_item_t *quantities_find(const quantities_t *a, const char *name); // NULL: none
const char *quantities_text(arena_t *arena, const quantities_item_t *amount);      // "0" for NULL
void quantities_add(quantities_t *to, const char *name, quantity_t q, const char *like);
void quantities_add_count(quantities_t *to, const char *name, int64_t count);
void quantities_add_all(quantities_t *to, const quantities_t *from);
void quantities_raise_all(quantities_t *to, const quantities_t *from); // to at least as much

// What a pod needs at the same time: its containers, or an init container if that needs more, and
// what its runtime needs beside them. An amount in spec.resources replaces that of the containers.
quantities_t pod_requests(arena_t *arena, const Core__PodSpec *spec);
quantities_t pod_limits(arena_t *arena, const Core__PodSpec *spec);
// Returns the requests or limits of the containers alone, without spec.resources and overhead.
quantities_t pod_containers_total(arena_t *arena, const Core__PodSpec *spec, bool limits);
