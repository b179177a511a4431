// nft_table - keeps the elements of the table troupe_services of one address family, and prints
// what has changed as input for `nft -f`. Pure.
//
//     prerouting, output ─► services ─► source ranges
//                              ├──────► outside   clients that are neither pods nor this node; only
//                              │                  for externalTrafficPolicy Local
//                              └──────► inside    all clients; with the mark for masquerading
//
// iptables masquerades what has the mark, as in the other mode.
#pragma once
#include "actors/proxy/nftables/nft_elements.h"
#include "runtime/base/map.h"

#define NFT_SERVICES_TABLE "troupe_services"

// The rules for source ranges, and for affinity inside and outside. Each list has a chain.
enum { NFT_RULE_LISTS = 3 };
typedef struct {
    text_t rules;
    bool has_changed; // since the last transaction
} nft_rule_list_t;

// All zero but `is_ipv6`: an empty table. Its first transaction replaces the one in the kernel.
typedef struct {
    bool is_ipv6;
    map_t groups;  // name -> its elements, owned text
    map_t counts;  // element of a set -> the number of times that groups have it
    map_t changes; // element -> 1 if it was added since the last transaction, -1 if removed
    map_t maps;    // name -> nft_map_t *
    nft_rule_list_t lists[NFT_RULE_LISTS];
    map_t affinity_sets; // the names of those in the kernel
    char *chains;        // as the kernel has them; NULL: it has no table yet
} nft_table_t;

// Replaces the elements of a group. An element of a set may be in several groups, that of a map
// only between two transactions.
void nft_table_put(nft_table_t *table, const char *group, const char *elements);
// Replaces all rules for source ranges and affinity.
void nft_table_put_rules(nft_table_t *table, const nft_elements_t *rules);
// Appends the commands for all changes since the last call; nothing if there are none.
// `pod_range` may be "".
void nft_table_print(nft_table_t *table, const char *pod_range, text_t *out);
// Replaces the first call of nft_table_print if the kernel has no such table. The commands create
// it dormant and without elements. `elements` gets the input for nft_load, which completes it.
void nft_table_print_new(nft_table_t *table, const char *pod_range, text_t *commands,
                         text_t *elements);
void nft_table_print_removal(bool is_ipv6, text_t *out);
void nft_table_done(nft_table_t *table); // leaves it empty
