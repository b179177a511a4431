// nft_sync - writes the services that have changed into nftables. A part of the proxy actor.
//
// Each service is a group of elements of its own, so a change costs the same with any number of
// services. Services with external addresses or affinity are one group: they depend on each other,
// or have rules.
#pragma once
#include "actors/proxy/nftables/nft_table.h"
#include "actors/proxy/rule_program.h"
#include "actors/proxy/view.h"
#include "runtime/client/informer.h"

typedef enum { NFT_IDLE, NFT_FAILED, NFT_WRITING, NFT_LOADING, NFT_REMOVING } nft_phase_t;

typedef struct {
    rule_program_t program;
    nft_phase_t phase;
    nft_table_t tables[PROXY_FAMILIES];
    map_t changed;   // keys of services
    map_t shared;    // keys of the services in the common group
    text_t elements; // of new tables, while nft creates these
    bool is_current; // the kernel has the tables, but for `changed`
    bool has_table;  // the kernel has an active one, even if it is out of date
} nft_sync_t;

typedef struct {
    informer_t *services, *slices;   // index 0 of the slices is index_by_service_name
    const proxy_objects_t *families; // without services and slices
    size_t families_len;
    const map_t *left_out; // keys of services that get no rules
} nft_sync_input_t;

// Uses RULE_PROGRAM_TAGS tags from `first_tag`.
void nft_sync_start(nft_sync_t *self, uint64_t first_tag);
void nft_sync_stop(nft_sync_t *self, actor_t *me); // also without a start
// Both return true if the descriptor or the timer is this module's.
bool nft_sync_on_fd(nft_sync_t *self, actor_t *me, int fd);
bool nft_sync_on_timer(nft_sync_t *self, actor_t *me, uint64_t tag);

static inline bool nft_sync_is_busy(const nft_sync_t *self) { return self->phase >= NFT_WRITING; }
void nft_sync_touch(nft_sync_t *self, const char *service_key);
void nft_sync_touch_all(nft_sync_t *self, informer_t *services);
// These three do nothing unless the phase is idle.
void nft_sync_write(nft_sync_t *self, actor_t *me, const nft_sync_input_t *input);
void nft_sync_remove(nft_sync_t *self, actor_t *me);
// Notices that another program has deleted a table. The next write then replaces all.
void nft_sync_check(nft_sync_t *self, actor_t *me);
