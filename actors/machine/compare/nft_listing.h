// nft_listing - reads the output of `nft list table`. Pure.
#pragma once
#include "actors/proxy/policy/policy_table.h"

// Adds the chains, sets and maps that a packet can reach from a hook. A dormant table has none.
void nft_listing_read(const char *listing, policy_table_t *table);

typedef struct {
    const char **at; // at[len] is ""
    size_t len;
} nft_words_t;
// Splits the first line of `text` at spaces, commas and braces.
nft_words_t nft_listing_words(arena_t *arena, const char *text);
// Returns addresses, ranges "FIRST-LAST" and CIDRs in one form: sorted, joined where they touch,
// and separated by spaces. nft prints them in other forms than it was given. Other words are left
// out.
const char *nft_listing_ranges(arena_t *arena, const char *const *words, size_t len);
