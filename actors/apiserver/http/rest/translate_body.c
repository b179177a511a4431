#include "actors/apiserver/http/rest/translate_body.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/budget.h"

typedef struct {
    arena_t arena;
    const rest_route_t *route;
    const rest_call_t *call;
    translated_t translated;
    const Meta__Status *refusal;
} translating_t;

static void run_translation(void *arg) {
    translating_t *t = arg;
    t->refusal = translate(&t->arena, t->route, t->call, &t->translated);
}

Meta__Status *translate_within_budget(arena_t *arena, const rest_route_t *route,
                                      const rest_call_t *call, translated_t *ret) {
    if (!call->body.len) return translate(arena, route, call, ret);
    translating_t t = {.route = route, .call = call};
    why_t why;
    const budget_t limits = {TRANSLATE_MAX_BYTES, BUDGET_OF_REQUEST.steps};
    if (budget_run(limits, run_translation, &t, &why))
        t.refusal = status_over_budget(&t.arena, why.text);
    *ret = t.translated;
    ret->warnings = (warnings_t){.arena = arena};
    for (size_t i = 0; i < t.translated.warnings.len; i++)
        warnings_add(&ret->warnings, "%s", t.translated.warnings.at[i]);
    if (ret->reviewed_token) ret->reviewed_token = arena_strdup(arena, ret->reviewed_token);
    ret->message = t.refusal ? NULL : msg_dup(arena, t.translated.message);
    Meta__Status *refusal = t.refusal ? msg_dup(arena, &t.refusal->base) : NULL;
    arena_done(&t.arena);
    return refusal;
}
