// webhook_review - an AdmissionReview in v1 or v1beta1: the question to a webhook, and its answer.
// Pure.
#pragma once
#include "actors/apiserver/admission/matching.h"

typedef struct {
    const char *uid; // of these very objects and this request: the same question has the same one
    text_t json;
    bool is_beta; // the answer needs no uid and no patchType
} review_question_t;

review_question_t webhook_review_ask(const deciding_t *d, const view_t *view, bool is_beta);
// The JSON object `request` of such a question without the objects, as expressions in CEL see it.
const text_t *webhook_review_about(const deciding_t *d, const view_t *view);

typedef struct {
    bool is_allowed;
    const char *message, *reason; // of its status; "" where not given
    int32_t code;                 // 0: not given
    bytes_t patch;                // JSON patch; empty: none
    const char *const *warnings;
    size_t warnings_len;
    Meta__StatusDetails *details; // NULL: none
    const node_t *annotations;    // for the audit log; NULL: none
} review_answer_t;

// ERR_MALFORMED: that is no answer to this question.
err_t webhook_review_read(arena_t *arena, bytes_t json, const review_question_t *question,
                          review_answer_t *ret, why_t *why) MUST_USE;
