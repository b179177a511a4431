#include "actors/steps/call/step_client.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/problems/problem.h"
#include "runtime/api/message/msg.h"

enum { POLL_MS = 200 };

static err_t follow(step_client_t c, client_stream_t *stream, const Steps__Report **ret,
                    why_t *why) {
    while (!c.is_interrupted || !*c.is_interrupted) {
        failure_t failure = {0};
        void *chunk;
        const err_t err =
            client_next(stream, c.arena, &steps__report__descriptor, POLL_MS, &chunk, &failure);
        if (err == ERR_TIMEOUT && !failure.err) continue;
        if (err)
            return why_set(why, err, "%s",
                           *failure.message ? failure.message : "it has ended without an answer");
        Steps__Report *report = chunk;
        if (*report->progress) node_step_progress(report->percent, "%s", report->progress);
        if (!report->has_ended) continue;
        if (!report->result) report->result = (*ret)->result;
        if (!is_empty(report->result->note)) node_step_warn("%s", report->result->note);
        *ret = report;
        return report->err ? why_set(why, ERR_INVALID, "%s", problem_escape(c.arena, report->why))
                           : ERR_OK;
    }
    return why_set(why, ERR_CANCELLED, "interrupted");
}

static err_t call(step_client_t c, const Steps__Step *step, const Steps__Report **ret, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    const err_t err = admin_connect(c.vars, 0, &client, why);
    if (err) return err;
    CLEANUP(client_close) client_stream_t *stream = client_open(client, "apiserver", &step->base);
    return follow(c, stream, ret, why);
}

err_t step_client_call(step_client_t c, const Steps__Step *step, const Steps__Report **ret,
                       why_t *why) {
    *ret = node_step_new(c.arena, (step_node_t){0}, step).report;
    const err_t err = call(c, step, ret, why);
    return err ? why_wrap(why, err, "node %s", step->node) : ERR_OK;
}
