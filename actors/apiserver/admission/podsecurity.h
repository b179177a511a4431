// podsecurity - the Pod Security Standards
// (kubernetes.io/docs/concepts/security/pod-security-standards): what a pod may ask of its node, by
// level. The namespace's label names the level. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

typedef enum { SECURITY_PRIVILEGED, SECURITY_BASELINE, SECURITY_RESTRICTED } security_level_t;

// False: the text names no level.
bool security_level_parse(const char *text, security_level_t *ret_level);

// Returns the sysctls or SELinux types of a pod or a workload that only a later version of the
// standards allows than its namespace `ns` enforces. nullptr: there are none.
const char *podsecurity_find_too_new(arena_t *arena, const ProtobufCMessage *ns,
                                     const ProtobufCMessage *obj);
