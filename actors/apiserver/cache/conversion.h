// conversion - objects of custom kinds in another version, where a webhook converts them
// (spec.conversion of a CustomResourceDefinition): the ConversionReview that asks for it, and its
// answer. Pure.
#pragma once
#include "runtime/api/custom.h"
#include "troupe/webhook.pb-c.h"

enum { CONVERSION_TIMEOUT_S = 30 };

// An object, and the version that its content is of.
typedef struct {
    const char *version;
    const ProtobufCMessage *obj;
} versioned_t;

// Does a webhook have to make the version `to` of an object of the version `from`?
static inline bool conversion_is_needed(const char *from, const kind_t *to) {
    return custom_conversion(to) && !streq(from, to->version);
}

typedef struct {
    const char *uid;
    Webhook__Call *call;
} conversion_question_t;
conversion_question_t conversion_ask(arena_t *arena, const kind_t *to, uint64_t seed,
                                     const versioned_t *objects, size_t len);
// The objects in the version `to`, in their order. Only labels and annotations of the metadata may
// have changed. ERR_MALFORMED, with Kubernetes' text.
err_t conversion_read(arena_t *arena, const kind_t *to, const char *uid, const versioned_t *objects,
                      size_t len, const Webhook__Answer *answer, ProtobufCMessage **ret_objects,
                      why_t *why) MUST_USE;
// "conversion webhook for example.com/v1, Kind=Widget failed: WHY"
const char *conversion_failure(arena_t *arena, const kind_t *to, const char *from, const char *why);
