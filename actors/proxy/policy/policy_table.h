// policy_table - the nftables table of network policies as data, and the commands that turn one
// such table into another. Pure.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

#define POLICY_TABLE_NAME   "troupe_policy"
#define POLICY_TABLE        "inet " POLICY_TABLE_NAME
// Input of `nft -f`. It also succeeds if there is no table.
#define POLICY_TABLE_REMOVE "add table " POLICY_TABLE "\ndelete table " POLICY_TABLE "\n"

typedef enum { POLICY_OBJECT_SET, POLICY_OBJECT_MAP, POLICY_OBJECT_CHAIN } policy_object_kind_t;
typedef struct {
    policy_object_kind_t kind;
    const char *name;
    const char *declaration; // between the braces; NULL: a regular chain. It never changes
    const char *rules;       // of a chain, one in each line
    const char **elements;   // sorted by strcmp; of a map "KEY : VALUE"
    size_t elements_len;
} policy_object_t;

// All zero: no table.
typedef struct {
    arena_t arena; // holds the objects and their texts
    VEC(policy_object_t *) objects;
    map_t by_name, by_key;
    uint64_t last_number;
} policy_table_t;
void policy_table_done(policy_table_t *table);

// Adds an object. `name` must live as long as the table.
policy_object_t *policy_table_add(policy_table_t *table, policy_object_kind_t kind,
                                  const char *name);
// Adds an object that `key` identifies. It keeps its name from `previous`, or gets the name
// PREFIX_NUMBER. So a key may have any text of a user, and nft never reads it.
policy_object_t *policy_table_add_keyed(policy_table_t *table, const policy_table_t *previous,
                                        policy_object_kind_t kind, const char *prefix,
                                        const char *key);

// Appends the input of `nft -f` that makes `next` out of `applied`; nothing if they are equal. If
// `applied` is empty, the input replaces any table that the kernel has.
void policy_table_print_change(const policy_table_t *applied, const policy_table_t *next,
                               text_t *out);
