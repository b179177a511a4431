// webhooks - programs of the user that change or refuse what is written.
//
//     mutating: one after the other, each sees what those before it changed
//     validating: all at once
//
// A question is known by its content (webhook_review.h). When the decision is made again, because
// an answer has come or because the race for the object was lost, each question that is still the
// same has its answer already.
#include "actors/apiserver/admission/bound_policy.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/admission/webhook_review.h"
#include "actors/apiserver/webhooks/question.h"
#include "runtime/api/patch/patch.h"

typedef enum {
    HOOK_WAITS,   // its answer must come first
    HOOK_REFUSES, // d->out says why
    HOOK_ALLOWS,
} hook_outcome_t;

typedef struct {
    const kind_t *kind; // of the object that it stands in
    const char *config; // that object's name
    webhook_t of;
} hook_t;
typedef struct {
    const hook_t *at;
    size_t len;
} hooks_t;

// ---- which --------------------------------------------------------------------------------------
// A webhook that is asked about webhooks and policies could prevent its own removal.
// A Restore may bring back the server of a webhook.
static bool is_exempt(const deciding_t *d) {
    const request_t *r = d->r;
    return r->stored == &mutatingwebhookconfiguration_kind || r->stored == &restore_kind ||
           r->stored == &validatingwebhookconfiguration_kind || policy_is_exempt(d);
}

// All webhooks of a kind of configuration, in Kubernetes' order: by the configurations' names.
#define HOOKS_OF(function, configuration, type, repeats)                                  \
    static hooks_t function(const deciding_t *d) {                                        \
        found_t found = is_exempt(d) ? (found_t){0} : decide_list(d, configuration, "");  \
        size_t len = 0;                                                                   \
        for (size_t i = 0; i < found.len; i++) {                                          \
            type config = (type)found.at[i];                                              \
            len += config->n_webhooks;                                                    \
        }                                                                                 \
        hook_t *hooks = ARENA_ARRAY(d->arena, hook_t, len + 1), *next = hooks;            \
        for (size_t i = 0; i < found.len; i++) {                                          \
            type config = (type)found.at[i];                                              \
            for (size_t j = 0; j < config->n_webhooks; j++) {                             \
                auto const hook = config->webhooks[j];                                    \
                *next++ = (hook_t){configuration,                                         \
                                   config->metadata->name,                                \
                                   {WEBHOOK_OF(hook), .reinvocation_policy = (repeats)}}; \
            }                                                                             \
        }                                                                                 \
        return (hooks_t){hooks, len};                                                     \
    }
HOOKS_OF(mutating_hooks, &mutatingwebhookconfiguration_kind,
         const Admissionregistration__MutatingWebhookConfiguration *, hook->reinvocationpolicy)
HOOKS_OF(validating_hooks, &validatingwebhookconfiguration_kind,
         const Admissionregistration__ValidatingWebhookConfiguration *, NULL)

static bool any_rule(const deciding_t *d, const kind_t *k, const void *of) {
    const webhook_t *hook = of;
    for (size_t i = 0; i < hook->rules_len; i++)
        if (rule_matches(d, k, hook->rules[i])) return true;
    return false;
}

// The version of the object that the webhook gets. NULL: it does not concern this change.
static const kind_t *version_for(const deciding_t *d, const webhook_t *hook) {
    const kind_t *k = hook->client ? matching_version(d, hook->match_policy, any_rule, hook) : NULL;
    return k && labels_match(d, hook->namespaces, hook->objects) ? k : NULL;
}

// ---- asking -------------------------------------------------------------------------------------
static int timeout_of(const hook_t *hook) { return hook->of.has_timeout ? hook->of.timeout_s : 10; }

static const answer_t *ask(deciding_t *d, const hook_t *hook, const review_question_t *question) {
    const Admissionregistration__WebhookClientConfig *client = hook->of.client;
    webhook_place_t place = {.url = client->url, .authorities = client->cabundle};
    if (client->service) {
        place.ns = or_empty(client->service->namespace_);
        place.name = client->service->name;
        place.path = client->service->path;
        place.port = client->service->port;
    }
    int timeout_s = timeout_of(hook);
    const char *query = arena_printf(d->arena, "timeout=%ds", timeout_s);
    Webhook__Call *call = question_call(d->arena, &place, query, timeout_s, &question->json);
    // A mutating and a validating webhook may have the same names, and get the same review.
    const char *name = arena_printf(d->arena, CALL_WEBHOOK "%s/%s/%s/%s", hook->kind->plural,
                                    hook->config, or_empty(hook->of.name), question->uid);
    return decide_call(d, &(call_t){name, "webhooks", &call->base});
}

// ---- the answer ---------------------------------------------------------------------------------
static hook_outcome_t fail_internally(deciding_t *d, const char *text) {
    Meta__Status *status = status_new(d->arena, 500, "InternalError",
                                      arena_printf(d->arena, "Internal error occurred: %s", text));
    status->details = MSG_NEW(d->arena, Meta__StatusDetails, meta__status_details__descriptor);
    Meta__StatusCause *cause = MSG_NEW(d->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->message = text;
    status->details->causes = ARENA_ARRAY(d->arena, Meta__StatusCause *, 1);
    status->details->causes[0] = cause;
    status->details->n_causes = 1;
    decide_fail(d, status);
    return HOOK_REFUSES;
}

static hook_outcome_t fail_in(deciding_t *d, const hook_t *hook, const char *step,
                              const char *why) {
    if (streq(or_empty(hook->of.failure_policy), "Ignore")) return HOOK_ALLOWS;
    return fail_internally(d, arena_printf(d->arena, "failed calling webhook \"%s\": %s: %s",
                                           or_empty(hook->of.name), step, why));
}

static hook_outcome_t fail(deciding_t *d, const hook_t *hook, const char *why) {
    return fail_in(d, hook, "failed to call webhook", why);
}

static hook_outcome_t refuse(deciding_t *d, const hook_t *hook, const review_answer_t *answer) {
    const char *why = *answer->message ? answer->message : answer->reason;
    const char *text =
        arena_printf(d->arena, "admission webhook \"%s\" denied the request%s%s",
                     or_empty(hook->of.name), *why ? ": " : " without explanation", why);
    Meta__Status *status =
        status_new(d->arena, answer->code >= 400 ? answer->code : 400, answer->reason, text);
    status->details = answer->details;
    decide_fail(d, status);
    return HOOK_REFUSES;
}

static bool has_side_effects(const hook_t *hook) {
    const char *effects = or_empty(hook->of.side_effects);
    return !streq(effects, "None") && !streq(effects, "NoneOnDryRun");
}

// A condition without a value refuses, unless the webhook may fail.
static bool concerns(deciding_t *d, const hook_t *hook, const view_t *view,
                     hook_outcome_t *ret_outcome) {
    cel_value_t about[ABOUT_LEN];
    const char *why;
    *ret_outcome = HOOK_ALLOWS;
    if (!hook->of.conditions_len) return true;
    about_change(d, view, about);
    conditions_t conditions =
        conditions_check(d->arena, hook->of.conditions, hook->of.conditions_len, about, &why);
    if (conditions == CONDITIONS_UNKNOWN && !streq(or_empty(hook->of.failure_policy), "Ignore")) {
        plugin_forbid(d, why);
        *ret_outcome = HOOK_REFUSES;
    }
    return conditions == CONDITIONS_HOLD;
}

static void take_remarks(deciding_t *d, const hook_t *hook, const review_answer_t *answer) {
    const node_t *notes = answer->annotations;
    for (size_t i = 0; i < answer->warnings_len; i++)
        warnings_add(&d->warnings, "%s", answer->warnings[i]);
    for (const node_t *n = notes && notes->type == NODE_MAP ? notes->first : NULL; n; n = n->next)
        if (n->type == NODE_STRING) decide_annotate(d, or_empty(hook->of.name), n->key, n->text);
}

// `ret`: what it answered, when it allows the change.
static hook_outcome_t consult(deciding_t *d, const hook_t *hook, const view_t *view,
                              review_answer_t *ret) {
    hook_outcome_t outcome;
    *ret = (review_answer_t){0};
    if (!concerns(d, hook, view, &outcome)) return outcome;
    if (d->r->dry_run && has_side_effects(hook)) {
        const char *text =
            arena_printf(d->arena, "admission webhook \"%s\" does not support dry run",
                         or_empty(hook->of.name));
        decide_fail(d, status_bad_request(d->arena, text));
        return HOOK_REFUSES;
    }
    review_question_t question =
        webhook_review_ask(d, view, webhook_wants_beta(hook->of.versions, hook->of.versions_len));
    const answer_t *answer = ask(d, hook, &question);
    if (!answer) return HOOK_WAITS;
    if (answer->err) return fail(d, hook, answer->why);
    const Webhook__Answer *http = (const Webhook__Answer *)answer->reply;
    if (http->code < 200 || http->code > 206)
        return fail(d, hook, arena_printf(d->arena, "it answered with HTTP code %d", http->code));
    why_t why;
    bytes_t body = {http->body.data, http->body.len};
    err_t err = webhook_review_read(d->arena, body, &question, ret, &why);
    if (!err && ret->patch.len && !question.is_beta &&
        hook->kind == &validatingwebhookconfiguration_kind)
        err = why_set(&why, ERR_MALFORMED, "validating webhook may not return response.patch");
    if (err) {
        *ret = (review_answer_t){};
        return fail_in(d, hook, "received invalid webhook response", why.text);
    }
    take_remarks(d, hook, ret);
    return ret->is_allowed ? HOOK_ALLOWS : refuse(d, hook, ret);
}

// ---- changing -----------------------------------------------------------------------------------
static hook_outcome_t patch(deciding_t *d, const hook_t *hook, const view_t *view,
                            bytes_t operations) {
    ProtobufCMessage *patched;
    why_t why;
    err_t err = patch_json(d->arena, view->kind, view->obj, operations, PATCH_WORDS_KUBERNETES,
                           &patched, &why);
    // The call has succeeded, so its failure policy does not count.
    if (err == ERR_INVALID)
        return fail_internally(d, arena_printf(d->arena,
                                               "the patch of webhook \"%s\" does not fit: %s",
                                               or_empty(hook->of.name), why.text));
    if (err && err != ERR_MALFORMED) return fail(d, hook, why.text); // unknown fields are dropped
    const char *ns = d->change == CHANGE_CONNECT ? "" : object_meta_read(patched)->namespace_;
    if (*d->r->ns && !is_empty(ns) && !streq(ns, d->r->ns)) {
        decide_fail(d, status_bad_request(d->arena,
                                          "the namespace of the provided object does not match the "
                                          "namespace sent on the request"));
        return HOOK_REFUSES;
    }
    return view_replace(d, view, patched) ? HOOK_ALLOWS : HOOK_REFUSES;
}

static hook_outcome_t consult_and_patch(deciding_t *d, const hook_t *hook) {
    const kind_t *k = version_for(d, &hook->of); // those before it may have changed its labels
    if (!k) return HOOK_ALLOWS;
    view_t view = view_in(d, k);
    review_answer_t answer;
    hook_outcome_t outcome = consult(d, hook, &view, &answer);
    // Go encodes a list without operations as null.
    bool has_patch = answer.patch.len && !bytes_eq(answer.patch, bytes_of_str("null"));
    return outcome == HOOK_ALLOWS && has_patch && view.obj ? patch(d, hook, &view, answer.patch)
                                                           : outcome;
}

static bool is_repeated(const hook_t *hook) {
    return streq(or_empty(hook->of.reinvocation_policy), "IfNeeded");
}

bool webhooks_mutate_first(deciding_t *d, webhook_results_t *ret_results) {
    hooks_t hooks = mutating_hooks(d);
    *ret_results =
        (webhook_results_t){.at = ARENA_ARRAY(d->arena, const ProtobufCMessage *, hooks.len + 1),
                            .len = hooks.len};
    for (size_t i = 0; i < hooks.len; i++) {
        if (consult_and_patch(d, &hooks.at[i]) != HOOK_ALLOWS) return false;
        ret_results->at[i] = d->obj;
    }
    return true;
}

bool webhooks_mutate_again(deciding_t *d, const webhook_results_t *results) {
    if (!results->len) return true;
    hooks_t hooks = mutating_hooks(d);
    assert(hooks.len == results->len);
    for (size_t i = 0; i < hooks.len; i++) {
        const ProtobufCMessage *result = results->at[i];
        if (!is_repeated(&hooks.at[i]) || result == d->obj || msg_equal(result, d->obj)) continue;
        if (consult_and_patch(d, &hooks.at[i]) != HOOK_ALLOWS) return false;
    }
    return true;
}

bool webhooks_mutate(deciding_t *d) {
    webhook_results_t results;
    return webhooks_mutate_first(d, &results) && webhooks_mutate_again(d, &results);
}

// The first refusal is returned, with the warnings of all webhooks that have answered.
bool webhooks_validate(deciding_t *d) {
    hooks_t hooks = validating_hooks(d);
    Meta__Status *refusal = NULL;
    bool goes_on = true;
    for (size_t i = 0; i < hooks.len; i++) {
        const kind_t *k = version_for(d, &hooks.at[i].of);
        if (!k) continue;
        view_t view = view_in(d, k);
        review_answer_t answer;
        hook_outcome_t outcome = consult(d, &hooks.at[i], &view, &answer);
        if (outcome == HOOK_REFUSES && !refusal) refusal = d->out->status;
        if (outcome == HOOK_WAITS) goes_on = false;
    }
    return refusal ? decide_fail(d, refusal) : goes_on;
}
