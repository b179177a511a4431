// audit_policy - which requests are written to the audit log, and how much of them. Pure.
//
// The file has Kubernetes' form: kind Policy of audit.k8s.io/v1. The first rule that matches a
// request decides; without one it is not written.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef enum { AUDIT_NONE, AUDIT_METADATA, AUDIT_REQUEST, AUDIT_RESPONSE } audit_level_t;
typedef enum { AUDIT_RECEIVED, AUDIT_STARTED, AUDIT_COMPLETE, AUDIT_STAGES } audit_stage_t;
extern const char *const audit_level_names[], *const audit_stage_names[AUDIT_STAGES];

// Of a request; texts are never NULL. `path` is of what is no resource, else "".
typedef struct {
    const char *user;
    const char *const *groups; // ends with NULL
    const char *verb, *path;
    const char *group, *resource, *subresource, *ns, *name;
} audit_subject_t;

typedef struct audit_policy audit_policy_t;
// Errors and warnings (typed_file.h) name `file` and the line. The policy lives in the arena.
err_t audit_policy_parse(arena_t *arena, const char *file, const char *text,
                         const audit_policy_t **ret_policy, text_t *warnings, why_t *why) MUST_USE;
// *ret_omitted: a bit for each stage that is not written, and this one for metadata.managedFields.
#define AUDIT_MANAGED_FIELDS (1u << AUDIT_STAGES)
audit_level_t audit_policy_level(const audit_policy_t *policy, const audit_subject_t *subject,
                                 unsigned *ret_omitted);
