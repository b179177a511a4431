// sweeps - deletions of many, each a request by itself, some at once. The answer lists them as they
// were before.
#include "actors/apiserver/server/conversion_calls.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/api/custom.h"

enum { SWEEP_AT_ONCE = 32 };

typedef struct {
    arena_t arena;
    selection_t selection;
    cached_list_t records;
    size_t at, under_way;
    VEC(blob_t *) items; // borrowed from the records
    size_t bytes;
    int64_t deleted, revision;
    int64_t listed_at; // the revision of the records
    job_parts_t parts;
    err_t err; // the first refusal; the others go on
    char *why;
} sweep_work_t;

static void destroy(actor_t *me, job_t *job) {
    sweep_work_t *sweep = job->work;
    if (!sweep) return;
    cached_list_done(&sweep->records);
    vec_done(&sweep->items);
    arena_done(&sweep->arena);
    free(sweep->why);
    free(sweep);
}

static void on_told(actor_t *me, uint64_t id, err_t err, const char *why, int64_t revision) {
    server_t *s = actor_state(me);
    job_t *job = job_of(s, id);
    if (!job) return; // it was given up meanwhile
    sweep_work_t *sweep = job->work;
    sweep->under_way--;
    if (!err) sweep->deleted++;
    if (revision > sweep->revision) sweep->revision = revision;
    if (err && err != ERR_NOT_FOUND && !sweep->err) {
        sweep->err = err;
        sweep->why = str_dup(why);
    }
    job_set_runnable(s, job);
}

static void delete_one(actor_t *me, job_t *job, const Api__DeleteCollection *ask,
                       const cached_t *one) {
    Api__Delete delete = API__DELETE__INIT;
    if (ask->options) delete = *ask->options;
    Api__Resource resource = *ask->resource;
    size_t ns_len = one->name > one->path ? (size_t)(one->name - one->path) - 1 : 0;
    resource.namespace_ = arena_strndup(actor_arena(me), one->path, ns_len);
    resource.name = one->name;
    delete.resource = &resource;
    delete.as = ask->as;
    ((sweep_work_t *)job->work)->under_way++;
    request_start_part(me, job, &delete.base, &swept_job, on_told);
}

static Api__ListReply *list_of(actor_t *me, const sweep_work_t *sweep, int64_t revision) {
    arena_t *arena = actor_arena(me);
    Api__ListReply *list = MSG_NEW(arena, Api__ListReply, api__list_reply__descriptor);
    list->revision = revision;
    list->api_version = kind_api_version(arena, sweep->selection.asked);
    list->kind = sweep->selection.asked->name;
    list->n_items = sweep->items.len;
    list->items = ARENA_ARRAY(arena, ProtobufCBinaryData, sweep->items.len + 1);
    for (size_t i = 0; i < sweep->items.len; i++)
        list->items[i] = (ProtobufCBinaryData){sweep->items.at[i]->len, sweep->items.at[i]->at};
    if (sweep->at == 0 || sweep->at == sweep->records.len) return list;
    // The limit was reached.
    const char *last = sweep->records.at[sweep->at - 1]->path;
    list->continue_ = keys_continue_print(arena, sweep->listed_at, last);
    if (!selection_has_selectors(&sweep->selection))
        list->remaining = (int64_t)(sweep->records.len - sweep->at);
    return list;
}

static void finish(actor_t *me, job_t *job) {
    sweep_work_t *sweep = job->work;
    if (sweep->err) {
        const Meta__Status *refusal = sweep->parts.refusal;
        if (!refusal) refusal = status_from_err(actor_arena(me), sweep->err, sweep->why);
        job_fail_warned(me, job, refusal, &sweep->parts.warnings);
        return;
    }
    server_t *s = actor_state(me);
    Api__DeleteCollectionReply reply = API__DELETE_COLLECTION_REPLY__INIT;
    reply.deleted = sweep->deleted;
    reply.warnings = sweep->parts.warnings.at;
    reply.n_warnings = sweep->parts.warnings.len;
    reply.revision = sweep->revision ? sweep->revision : s->cache.revision;
    if (sweep->bytes <= LIST_REPLY_MAX_BYTES) reply.list = list_of(me, sweep, reply.revision);
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

// Selects the objects as they were at the revision of the token.
static const Meta__Status *select_records(actor_t *me, sweep_work_t *sweep, const char *token) {
    const cache_t *cache = &((const server_t *)actor_state(me))->cache;
    arena_t *arena = actor_arena(me);
    const char *colon = strchr(token, ':'), *after = NULL;
    int64_t at = 0;
    why_t why;
    bool is_exact = colon && !colon[1] &&
                    !revision_parse(arena_strndup(arena, token, (size_t)(colon - token)), &at);
    if (*token && !is_exact && keys_continue_parse(&sweep->arena, token, &at, &after, &why))
        return status_bad_request(arena, why.text);
    sweep->listed_at = at ? at : cache->revision;
    if (at <= cache->revision &&
        !selection_snapshot(&sweep->selection, cache, after, at, 0, &sweep->records))
        return NULL;
    if (is_exact)
        return status_new(arena, 410, "Expired", "The provided resourceVersion is not available.");
    return keys_continue_expired(arena, after);
}

static const Meta__Status *begin(actor_t *me, job_t *job, const Api__DeleteCollection *ask) {
    server_t *s = actor_state(me);
    identity_t who;
    const kind_t *k;
    const Meta__Status *status = job_authenticate(me, job, &ask->base, &who);
    if (!status)
        status = request_resource(actor_arena(me), job_scheme(me, job), &s->rights, &who,
                                  "deletecollection", ask->resource, ask->field_selector, &k);
    if (status) return status;
    sweep_work_t *sweep = job->work = NEW(sweep_work_t);
    sweep->parts.warnings.arena = &sweep->arena;
    job->parts = &sweep->parts;
    why_t why;
    if (selection_parse(&sweep->arena, k, ask->resource->namespace_, or_empty(ask->resource->name),
                        ask->label_selector, ask->field_selector, &sweep->selection, &why))
        return status_bad_request(actor_arena(me), why.text);
    return select_records(me, sweep, or_empty(ask->continue_));
}

// False: a webhook is asked for objects that the field selector cannot judge yet.
static bool all_are_known(actor_t *me, job_t *job) {
    const sweep_work_t *sweep = job->work;
    cached_list_t missing = {0};
    size_t bytes = 0;
    bool may_differ = sweep->selection.fields && custom_conversion(sweep->selection.asked);
    if (!may_differ || sweep->at) return true; // the first is deleted when all are known
    for (size_t i = 0; i < sweep->records.len && bytes < CONVERSION_MAX_BYTES; i++) {
        cached_t *one = sweep->records.at[i];
        if (selection_is_known(&sweep->selection, one)) continue;
        vec_push(&missing, cached_ref(one));
        bytes += one->blob->len;
    }
    return conversion_calls_job(me, job, sweep->selection.asked, &missing);
}

static void run(actor_t *me, job_t *job) {
    const Api__DeleteCollection *ask = job_body(me, job);
    if (!job->work) {
        const Meta__Status *status = begin(me, job, ask);
        if (status) {
            job_fail_status(me, job, status);
            return;
        }
    }
    sweep_work_t *sweep = job->work;
    if (!all_are_known(me, job)) return;
    while (sweep->at < sweep->records.len && sweep->under_way < SWEEP_AT_ONCE &&
           (ask->limit <= 0 || (int64_t)sweep->items.len < ask->limit)) {
        cached_t *one = sweep->records.at[sweep->at++];
        if (!selection_matches(&sweep->selection, actor_arena(me), one)) continue;
        blob_t *item = cached_blob(one, sweep->selection.asked);
        // One that has yet to be converted is deleted without being shown: then none is.
        sweep->bytes += item ? item->len : LIST_REPLY_MAX_BYTES + 1;
        vec_push(&sweep->items, item);
        delete_one(me, job, ask, one);
    }
    job->state = JOB_WAITS_OTHERS;
    if (sweep->under_way == 0) finish(me, job);
}

const job_type_t sweep_job = {.run = run, .destroy = destroy};
