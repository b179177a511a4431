// policy_refused - answers ListRefused with the flows that the kernel has recorded in its sets.
#pragma once
#include "runtime/actor/child.h"
#include "runtime/base/vec.h"

typedef struct {
    child_t child;
    VEC(caller_t *) callers;
    size_t sets_read;
    text_t page;
} policy_refused_t;

void policy_refused_init(policy_refused_t *refused, uint64_t timer_tag);
void policy_refused_done(policy_refused_t *refused, actor_t *me);
void policy_refused_ask(policy_refused_t *refused, actor_t *me, const message_t *msg);
// Returns false if the descriptor is not its own.
bool policy_refused_on_fd(policy_refused_t *refused, actor_t *me, int fd);

// Appends the lines of POLICY_REFUSED_PAGE for the output of `nft -nn list set`. Pure.
void policy_refused_parse(const char *listing, text_t *page);
