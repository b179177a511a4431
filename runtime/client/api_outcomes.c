#include "runtime/client/api_outcomes.h"
#include "runtime/client/api_client.h"

void api_outcomes_count(api_outcomes_t *outcomes, arena_t *arena, const message_t *msg,
                        const ProtobufCMessage *body) {
    if (!has_prefix(msg->from, API_SERVER)) return;
    int32_t code = 200;
    if (body->descriptor == &actor__failure__descriptor) {
        const Meta__Status *status = api_failure(arena, (const Actor__Failure *)body).status;
        code = status ? status->code : 0;
    }
    size_t i = 0;
    while (i < outcomes->len && outcomes->at[i].code != code) i++;
    if (i == outcomes->len) vec_push(outcomes, ((api_outcome_t){.code = code}));
    outcomes->at[i].count++;
}

void api_outcomes_collect(const api_outcomes_t *outcomes, metrics_sink_t *sink) {
    for (size_t i = 0; i < outcomes->len; i++) {
        const api_outcome_t *one = &outcomes->at[i];
        const char *code = one->code ? arena_printf(sink->arena, "%d", one->code) : "<error>";
        metrics_add_counter(sink, "rest_client_requests_total",
                            arena_printf(sink->arena, "code=\"%s\"", code), one->count);
    }
}
