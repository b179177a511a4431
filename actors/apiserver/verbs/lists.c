// lists - lists of objects, in slices.
//
// A list takes references to what may match at once, as of one revision; judging, converting and
// counting bytes then go on over as many rounds as it takes. A page ends at the client's limit, or
// at LIST_REPLY_MAX_BYTES; its token names the revision and the last object looked at, so that the
// next page is of the same revision as long as the window holds it.
//
//   resourceVersion   ""  consistent: as of the store's revision now
//                     "0" whatever the cache holds
//                     N   not older than N, or with match Exact: as of N
#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/operator/unstored.h"
#include "actors/apiserver/server/conversion_calls.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/api/custom.h"

enum { ITEM_BYTES = 8 }; // for the tag and the length of an item in the reply

typedef struct {
    arena_t arena; // holds selection and token
    selection_t selection;
    int64_t at_revision; // 0: now
    const char *after;   // behind this path; NULL: from the first
    int64_t limit;       // 0: none
    int64_t max_bytes;   // the page ends before it is larger; 0: no such limit
    bool is_taken;       // the snapshot is there
    bool is_cut;         // … as far as this page needs it
    int64_t revision;    // of the snapshot
    cached_list_t records;
    size_t at;
    VEC(cached_t *) items; // borrowed from the records
    size_t bytes;
} list_work_t;

static void destroy(actor_t *me, job_t *job) {
    list_work_t *list = job->work;
    if (!list) return;
    cached_list_done(&list->records);
    vec_done(&list->items);
    arena_done(&list->arena);
    free(list);
}

// ---- what is asked ------------------------------------------------------------------------------
// `also` may be NULL.
static const Meta__Status *options_invalid(arena_t *arena, const char *detail, const char *also) {
    field_errors_t errors = {.arena = arena};
    field_forbidden(&errors, "resourceVersionMatch", detail);
    if (also) field_forbidden(&errors, "resourceVersionMatch", also);
    return status_invalid(arena, "meta.k8s.io", "ListOptions", "", &errors);
}

static const Meta__Status *check_match(arena_t *arena, const Api__List *ask) {
    static const char *const known[] = {"Exact", "NotOlderThan", "", NULL};
    const char *match = or_empty(ask->resource_version_match),
               *version = or_empty(ask->resource_version);
    if (!*match) return NULL;
    const char *continues = is_empty(ask->continue_)
                                ? NULL
                                : "resourceVersionMatch is forbidden when continue is provided";
    if (!*version)
        return options_invalid(
            arena, "resourceVersionMatch is forbidden unless resourceVersion is provided",
            continues);
    if (continues) return options_invalid(arena, continues, NULL);
    if (streq(match, "Exact") && streq(version, "0"))
        return options_invalid(
            arena, "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"", NULL);
    if (streq(match, "Exact") || streq(match, "NotOlderThan")) return NULL;
    field_errors_t errors = {.arena = arena};
    field_not_supported(&errors, "resourceVersionMatch", match, known);
    return status_invalid(arena, "meta.k8s.io", "ListOptions", "", &errors);
}

// How new must the answer be, and as of when is it told?
static const Meta__Status *read_revision(arena_t *arena, job_t *job, const Api__List *ask) {
    list_work_t *list = job->work;
    const Meta__Status *status = check_match(arena, ask);
    if (status) return status;
    int64_t revision;
    why_t why;
    if (revision_parse(ask->resource_version, &revision))
        return status_bad_request(arena,
                                  arena_printf(arena,
                                               "invalid resource version: resourceVersion: Invalid "
                                               "value: \"%s\": strconv.ParseUint: parsing \"%s\": "
                                               "invalid syntax",
                                               ask->resource_version, ask->resource_version));
    if (!is_empty(ask->continue_)) {
        if (revision)
            return status_bad_request(
                arena, "specifying resource version is not allowed when using continue");
        if (keys_continue_parse(&list->arena, ask->continue_, &list->at_revision, &list->after,
                                &why))
            return status_bad_request(arena, why.text);
        job->need_revision = list->at_revision;
        job->wants_revision = !list->at_revision;
        return NULL;
    }
    job->wants_revision = is_empty(ask->resource_version);
    job->need_revision = revision;
    if (streq(or_empty(ask->resource_version_match), "Exact")) list->at_revision = revision;
    return NULL;
}

static const Meta__Status *read_list(actor_t *me, job_t *job, const Api__List *ask) {
    arena_t *arena = actor_arena(me);
    const server_t *s = actor_state(me);
    const scheme_t *scheme = job_scheme(me, job);
    identity_t who;
    const kind_t *k;
    const Meta__Status *status = job_authenticate(me, job, &ask->base, &who);
    if (!status)
        status = request_resource(arena, scheme, &s->rights, &who, "list", ask->resource,
                                  ask->field_selector, &k);
    if (status) return status;
    list_work_t *list = job->work = NEW(list_work_t);
    list->limit = ask->limit > 0 ? ask->limit : 0;
    list->max_bytes = ask->max_bytes;
    why_t why;
    err_t err = selection_parse(&list->arena, k, ask->resource->namespace_, ask->resource->name,
                                ask->label_selector, ask->field_selector, &list->selection, &why);
    return err ? status_bad_request(arena, why.text) : read_revision(arena, job, ask);
}

void list_open(actor_t *me, const message_t *msg, const void *body) {
    const Api__List *ask = body;
    job_t *job = job_from_message(me, msg, &ask->base, &list_job);
    if (!job) return;
    const Meta__Status *status = read_list(me, job, ask);
    if (status)
        job_fail_status(me, job, status);
    else if (((const list_work_t *)job->work)->selection.stored->strategy & STRATEGY_NOT_STORED)
        job_become(me, job, unstored_job(((const list_work_t *)job->work)->selection.stored));
    else
        job_start(me, job);
}

// ---- the answer ---------------------------------------------------------------------------------
static void fail_expired(actor_t *me, job_t *job) {
    const list_work_t *list = job->work;
    job_fail_status(me, job, keys_continue_expired(actor_arena(me), list->after));
}

// False: refused, the job is gone.
static bool take_snapshot(actor_t *me, job_t *job) {
    server_t *s = actor_state(me);
    list_work_t *list = job->work;
    bool is_old =
        list->at_revision && list->at_revision < revision_ages_oldest(&s->ages, actor_now_ms(me));
    if (is_old) {
        fail_expired(me, job);
        return false;
    }
    // How many there were at an earlier revision, only they themselves tell: of the first page.
    bool is_earlier = list->at_revision && list->at_revision != s->cache.revision && !list->after;
    list->is_cut = !selection_has_selectors(&list->selection) && list->limit && !is_earlier;
    err_t err = selection_snapshot(&list->selection, &s->cache, list->after, list->at_revision,
                                   list->is_cut ? (size_t)list->limit + 1 : 0, &list->records);
    if (err) {
        fail_expired(me, job);
        return false;
    }
    list->revision = list->at_revision ? list->at_revision : s->cache.revision;
    list->is_taken = true;
    return true;
}

static int64_t remaining(actor_t *me, const list_work_t *list, const char *after) {
    const selection_t *sel = &list->selection;
    if (selection_has_selectors(sel) || sel->name || sel->indexed) return 0;
    if (!list->is_cut) return (int64_t)(list->records.len - list->at);
    server_t *s = actor_state(me);
    const kind_cache_t *kc = cache_of(&s->cache, sel->stored);
    const char *end = *sel->prefix ? arena_printf(actor_arena(me), "%s\xff", sel->prefix) : "\xff";
    bytes_t behind = {(const uint8_t *)after, strlen(after) + 1}; // with its NUL: the next path
    return kc ? (int64_t)order_count(&kc->by_path, behind, bytes_of_str(end)) : 0;
}

static void answer(actor_t *me, job_t *job) {
    arena_t *arena = actor_arena(me);
    list_work_t *list = job->work;
    Api__ListReply reply = API__LIST_REPLY__INIT;
    reply.revision = list->revision;
    reply.api_version = kind_api_version(arena, list->selection.asked);
    reply.kind = list->selection.asked->name;
    reply.n_items = list->items.len;
    reply.items = ARENA_ARRAY(arena, ProtobufCBinaryData, list->items.len);
    for (size_t i = 0; i < list->items.len; i++) {
        const blob_t *item = cached_blob(list->items.at[i], list->selection.asked);
        reply.items[i] = (ProtobufCBinaryData){item->len, (uint8_t *)item->at};
    }
    if (list->at < list->records.len && list->at > 0) {
        const char *last = list->records.at[list->at - 1]->path;
        reply.continue_ = keys_continue_print(arena, list->revision, last);
        int64_t left = remaining(me, list, last);
        reply.remaining = left > 0 ? left : 0;
    }
    blob_t *blob = msg_blob(&reply.base);
    caller_reply_blob(me, &job->caller, reply.base.descriptor, blob);
    blob_unref(&blob);
    job_end(me, job);
}

static void answer_too_large(actor_t *me, job_t *job) {
    Api__ListReply reply = API__LIST_REPLY__INIT;
    reply.too_large = true;
    caller_reply(me, &job->caller, &reply.base);
    job_end(me, job);
}

static size_t bytes_max(const list_work_t *list) {
    size_t max =
        custom_conversion(list->selection.asked) ? CONVERSION_MAX_BYTES : LIST_REPLY_MAX_BYTES;
    return list->max_bytes > 0 && (size_t)list->max_bytes < max ? (size_t)list->max_bytes : max;
}

static bool is_page_full(const list_work_t *list) {
    return (list->limit && (int64_t)list->items.len >= list->limit) ||
           list->bytes >= bytes_max(list);
}

// Waiting for memory is most of the time of a list. The length of a blob is needed first.
static ALWAYS_INLINE void prefetch_blobs(const list_work_t *list) {
    enum { AHEAD = 8, LINE_BYTES = 64, BYTES_MAX = 4096 };
    if (list->at + 2 * AHEAD >= list->records.len) return;
    __builtin_prefetch(list->records.at[list->at + 2 * AHEAD]->blob);
    const blob_t *near = list->records.at[list->at + AHEAD]->blob;
    for (size_t at = 0; at < near->len && at < BYTES_MAX; at += LINE_BYTES)
        __builtin_prefetch(near->at + at, 0, 2);
}

// Judges up to `budget` objects; false: the page is complete. *ret_spent: how many it took.
static bool collect(list_work_t *list, size_t budget, size_t *ret_spent) {
    arena_t scratch = {0};
    bool has_room = !is_page_full(list);
    for (*ret_spent = 0; has_room && list->at < list->records.len && *ret_spent < budget;) {
        cached_t *one = list->records.at[list->at];
        if (list->is_cut) prefetch_blobs(list);
        bool matches = selection_matches(&list->selection, &scratch, one);
        arena_clear(&scratch);
        ++*ret_spent;
        if (matches) {
            const blob_t *item = cached_blob(one, list->selection.asked);
            if (!item) item = one->blob; // it has yet to be converted
            has_room =
                list->items.len == 0 || list->bytes + item->len + ITEM_BYTES <= bytes_max(list);
            if (!has_room) break; // it opens the next page
            vec_push(&list->items, one);
            list->bytes += item->len + ITEM_BYTES;
        }
        list->at++;
        has_room = !is_page_full(list);
    }
    arena_done(&scratch);
    return has_room && list->at < list->records.len;
}

// False: a webhook is asked for the objects of the page that are stored in other versions.
static bool has_versions(actor_t *me, job_t *job) {
    const list_work_t *list = job->work;
    cached_list_t missing = {0};
    for (size_t i = 0; i < list->items.len; i++)
        if (!cached_blob(list->items.at[i], list->selection.asked))
            vec_push(&missing, cached_ref(list->items.at[i]));
    return conversion_calls_job(me, job, list->selection.asked, &missing);
}

// Some could be judged only when they were converted.
static void drop_others(list_work_t *list) {
    size_t kept = 0;
    arena_t scratch = {0};
    for (size_t i = 0; i < list->items.len; i++) {
        if (selection_matches(&list->selection, &scratch, list->items.at[i]))
            list->items.at[kept++] = list->items.at[i];
        arena_clear(&scratch);
    }
    list->items.len = kept;
    arena_done(&scratch);
}

static void run(actor_t *me, job_t *job) {
    list_work_t *list = job->work;
    if (!list->at_revision && leases_delay_read(me, job, &list->selection)) return;
    if (!list->is_taken && !take_snapshot(me, job)) return;
    bool is_cheap = !selection_has_selectors(&list->selection) &&
                    list->selection.asked == list->selection.stored;
    size_t budget = is_cheap ? SLICE_OBJECTS * 10 : SLICE_OBJECTS, spent = 0;
    bool goes_on = collect(list, budget, &spent);
    if (list->max_bytes > 0 && (int64_t)list->bytes > list->max_bytes) {
        answer_too_large(me, job);
        return;
    }
    // Packing 4 MiB is a slice of its own.
    if (goes_on || spent > budget / 2)
        job_set_runnable(actor_state(me), job);
    else if (has_versions(me, job)) {
        if (list->selection.fields && custom_conversion(list->selection.asked)) drop_others(list);
        answer(me, job);
    }
}

const job_type_t list_job = {.run = run, .destroy = destroy};
