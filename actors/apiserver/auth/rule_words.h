// rule_words - RBAC's PolicyRule as a constant, for the rights that are written in the program:
//
//     RULES(x_rules) = {RULE(MAY("get", "list"), GROUP(""), ON("pods", "pods/log"))};
#pragma once
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/base/check.h"

#define WORDS(count, field, ...) \
    .count = LENGTH_OF(((const char *[]){__VA_ARGS__})), .field = (const char *[]) { __VA_ARGS__ }
#define MAY(...)   WORDS(n_verbs, verbs, __VA_ARGS__)
#define GROUP(...) WORDS(n_apigroups, apigroups, __VA_ARGS__)
#define ON(...)    WORDS(n_resources, resources, __VA_ARGS__)
#define PATHS(...) WORDS(n_nonresourceurls, nonresourceurls, __VA_ARGS__)
#define RULE(...) \
    &(const Rbac__PolicyRule){PROTOBUF_C_MESSAGE_INIT(&rbac__policy_rule__descriptor), __VA_ARGS__}
#define RULES(name) static const Rbac__PolicyRule *const name[]
#define READ        "get", "list", "watch"
#define WRITE       "create", "update", "patch"
