// revisions - how far is the store? Answered with what every job of this kind waits for.
#include "actors/apiserver/verbs/verbs.h"

static void run(actor_t *me, job_t *job) {
    Api__CurrentRevisionReply reply = API__CURRENT_REVISION_REPLY__INIT;
    reply.revision = job->need_revision;
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

const job_type_t revision_job = {.run = run, .needs_no_cache = true};
