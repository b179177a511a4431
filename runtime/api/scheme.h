// scheme - all kinds at one moment: the compiled ones, and custom ones that were added since.
//
//     scheme_t *more;
//     if (scheme_with(scheme, definitions, len, &more, &why)) …
//     const kind_t *k = scheme_by_plural(more, "example.com", "v1", "backups");
//     scheme_unref(&more);
//
// A scheme never changes: adding a kind makes a new one. Whoever handles arbitrary kinds is given a
// scheme as an argument; who works with one compiled kind names it (`pod_kind`). References may be
// taken and dropped from any thread. The kinds of a scheme live as long as it does, and as long as
// any scheme that was made from it.
#pragma once
#include "runtime/api/kinds.h"
#include "troupe/api.pb-c.h"

// A bare name means a kind of this group only if no other group has it. So `get backups` keeps
// meaning those of Velero or of a database operator.
#define SCHEME_LAST_GROUP "troupe.io"

enum { SCHEME_CUSTOM_MAX = 2000 }; // kinds beside the compiled ones

// `base` with the custom kinds of these definitions; those that it has already stay as they are
// (`base` itself, when it has them all).
// ERR_INVALID: a definition that cannot be; ERR_TOO_LARGE: too many. *returned*, one reference.
err_t scheme_with(const scheme_t *base, Api__Kind *const *definitions, size_t len,
                  const scheme_t **ret_scheme, why_t *why) MUST_USE;
// `base`, in which these definitions are all versions of this kind: others go. The same scheme when
// nothing changes.
err_t scheme_set(const scheme_t *base, const char *group, const char *plural,
                 Api__Kind *const *definitions, size_t len, const scheme_t **ret_scheme,
                 why_t *why) MUST_USE;
const scheme_t *scheme_ref(const scheme_t *s);
void scheme_unref(const scheme_t **s);
// As clients are told them.
Api__Kinds *scheme_message(arena_t *arena, const scheme_t *s, bool custom_only);
// As many as one answer may have (runtime/client/kinds_reply.h).
Api__Kinds *scheme_answer(arena_t *arena, const scheme_t *s, const Api__ListKinds *ask);
// The state that an answer names: "HASH:TOLD/LEN". Equal definitions have equal hashes, whichever
// API server is asked.
typedef struct {
    uint64_t hash;
    size_t told, len; // so many of so many kinds
} scheme_state_t;
scheme_state_t scheme_state_parse(const char *text); // zero: no such text

// ---- questions ----------------------------------------------------------------------------------
// In discovery order; NULL past the end. In an API server's scheme there may be versions that are
// stored but not served (STRATEGY_UNSERVED); the other questions do not find them.
const kind_t *scheme_at(const scheme_t *s, size_t i);
// Iterates over the custom kinds of one group, served or not. It may return kinds of another group
// with the same hash, too.
typedef struct {
    const scheme_t *scheme;
    uint32_t hash;
    size_t at;
} scheme_group_t;
scheme_group_t scheme_group(const scheme_t *s, const char *group, size_t len);
const kind_t *scheme_group_next(scheme_group_t *g); // NULL past the end
// Beside the resources, scheme_find and scheme_by_api_version know the kinds that exist only as
// bodies of requests and answers: Binding, Scale, Status. Their plural is NULL.
const kind_t *scheme_find(const scheme_t *s, const char *group, const char *version,
                          const char *name);
// The first kind whose message this is. Custom kinds share one: their objects' kind travels with
// them.
const kind_t *scheme_by_type(const scheme_t *s, const ProtobufCMessageDescriptor *type);
// Version "": the first one of the group that has it.
const kind_t *scheme_by_plural(const scheme_t *s, const char *group, const char *version,
                               const char *plural);
const kind_t *scheme_by_api_version(const scheme_t *s, const char *api_version,
                                    const char *name); // "apps/v1", "Deployment"
// The same, but if that version is not served, any other of the group.
const kind_t *scheme_by_reference(const scheme_t *s, const char *api_version, const char *name);
// As a person types it: plural, singular, short name or kind, with optional ".group" or
// ".version.group" and a trailing dot ("deployments.", "deploy", "po", "deployments.v1.apps").
const kind_t *scheme_by_typed_name(const scheme_t *s, const char *typed);
