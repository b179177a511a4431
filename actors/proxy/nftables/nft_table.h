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

// All zero but `is_ipv6`: an empty table. Its first transaction replaces the one in the kernel.
typedef struct {
    bool is_ipv6;
    map_t groups;  // name -> its elements, owned text
    map_t counts;  // element -> the number of times that groups have it
    map_t touched; // element -> whether the kernel has it
    map_t maps;    // name -> nft_map_t *
    text_t source_ranges, inside, outside;
    char *chains; // as the kernel has them; NULL: it has no table yet
} nft_table_t;

// Replaces the elements of a group. Only `hairpin` elements may be in several groups.
void nft_table_put(nft_table_t *table, const char *group, const char *elements);
// Replaces all rules for source ranges and affinity.
void nft_table_put_rules(nft_table_t *table, const nft_elements_t *rules);
// Appends the commands for all changes since the last call; nothing if there are none.
// `pod_range` may be "".
void nft_table_print(nft_table_t *table, const char *pod_range, text_t *out);
void nft_table_print_removal(bool is_ipv6, text_t *out);
void nft_table_done(nft_table_t *table); // leaves it empty
