// policy_rules - RBAC rules taken apart into single rights, and put together again.
//
// A rule is a product of lists: verbs × groups × resources × names. Texts for people show one line
// for each resource, and the check against escalation compares single rights.
#pragma once
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/text.h"

enum { POLICY_RIGHTS_MAX = 100 * 1000 }; // of all rules of one role, taken apart

// One verb on one resource, or on one URL. NULL: not part of it.
typedef struct {
    const char *verb, *group, *resource, *name, *url;
} policy_right_t;

// How many rights the rules are; POLICY_RIGHTS_MAX + 1: more than that.
size_t policy_rights_count(Rbac__PolicyRule *const *rules, size_t len);
// All of them, in the order of the rules. There are policy_rights_count.
policy_right_t *policy_rights(arena_t *arena, Rbac__PolicyRule *const *rules, size_t len);
// Rights that differ only by their verb become one rule.
Rbac__PolicyRule **policy_rules_of(arena_t *arena, const policy_right_t *rights, size_t len,
                                   size_t *ret_len);
// As Go prints a list of strings: `[get list]`, and with quotes `["get" "list"]`.
void policy_words(text_t *out, const char *const *words, size_t len, bool quoted);
