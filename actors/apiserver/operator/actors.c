#include "actors/apiserver/operator/actors.h"
#include "actors/apiserver/operator/unstored.h"
#include "troupe/actors.pb-c.h"

typedef struct {
    size_t pending;      // processes that have not answered yet
    VEC(blob_t *) infos; // packed ActorInfos
    char *name;          // get, delete; "": list
    bool is_delete, is_list;
    blob_t *killed; // delete: the actor as it was, packed
    char *label_selector;
} actors_work_t;

static void destroy(actor_t *me, job_t *job) {
    actors_work_t *one = job->work;
    if (!one) return;
    for (size_t i = 0; i < one->infos.len; i++) blob_unref(&one->infos.at[i]);
    vec_done(&one->infos);
    free(one->name);
    free(one->label_selector);
    blob_unref(&one->killed);
    free(one);
}

// ---- asking -------------------------------------------------------------------------------------
typedef VEC(char *) names_t;

// Command lines come and go, one of them to ask this: they are no part of the cluster.
static void collect(void *arg, const char *address, const char *process) {
    names_t *names = arg;
    if (!has_prefix(address, "system/cli-")) vec_push(names, str_dup(address));
}

static void ask_all(actor_t *me, job_t *job) {
    names_t systems = {0};
    actor_each_known(me, "system", collect, &systems);
    Actor__ListActors list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_actors__descriptor)};
    ((actors_work_t *)job->work)->pending = systems.len;
    for (size_t i = 0; i < systems.len; i++) {
        actor_ask(me, systems.at[i], &list.base, ACTORS_TIMEOUT_MS,
                  module_tag(MODULE_ACTORS, job->id));
        free(systems.at[i]);
    }
    vec_done(&systems);
}

static void finish(actor_t *me, job_t *job);

static void run(actor_t *me, job_t *job) {
    const ProtobufCMessage *body = job_body(me, job);
    actors_work_t *work = job->work = NEW(actors_work_t);
    job->state = JOB_WAITS_OTHERS;
    if (body->descriptor == &api__list__descriptor) {
        work->is_list = true;
        work->label_selector = str_dup(or_empty(((const Api__List *)body)->label_selector));
    } else if (body->descriptor == &api__delete__descriptor) {
        work->is_delete = true;
        work->name = str_dup(or_empty(((const Api__Delete *)body)->resource->name));
    } else {
        work->name = str_dup(or_empty(((const Api__Get *)body)->resource->name));
    }
    ask_all(me, job);
    if (work->pending == 0) finish(me, job);
}

// ---- as objects ---------------------------------------------------------------------------------
static Actors__Actor *object_of(arena_t *arena, const Actor__ActorInfo *info) {
    Actors__Actor *actor = MSG_NEW(arena, Actors__Actor, actors__actor__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &actor->base);
    meta->name = info->address;
    meta->uid =
        arena_printf(arena, "%s.%llu", info->address, (unsigned long long)info->incarnation);
    if (info->started_wall_ms) meta->creationtimestamp = time_new(arena, info->started_wall_ms);
    actor->spec = MSG_NEW(arena, Actors__ActorSpec, actors__actor_spec__descriptor);
    actor->spec->role = info->role;
    actor->spec->process = info->process;
    actor->spec->dispatcher = info->dispatcher;
    Actors__ActorStatus *s = actor->status =
        MSG_NEW(arena, Actors__ActorStatus, actors__actor_status__descriptor);
    s->host = info->host;
    s->process = info->process;
    s->state = info->state;
    s->reason = info->last_reason;
    s->has_incarnation = s->has_restarts = s->has_messages = s->has_mailbox = true;
    s->has_handlingmicros = s->has_mailboxmax = true;
    s->incarnation = (int64_t)info->incarnation;
    s->restarts = (int32_t)info->restarts;
    s->has_epoch = info->epoch > 0;
    s->epoch = (int64_t)info->epoch;
    s->messages = (int64_t)info->messages;
    s->mailbox = (int32_t)info->mailbox_depth;
    s->mailboxmax = (int32_t)info->mailbox_max;
    s->handlingmicros = (int64_t)info->handling_us;
    s->has_messagesperminute = true;
    s->messagesperminute = (int64_t)info->messages_per_minute;
    if (info->started_wall_ms) s->starttime = time_new(arena, info->started_wall_ms);
    return actor;
}

static int by_name(const void *a, const void *b) {
    const Actors__Actor *x = *(Actors__Actor *const *)a, *y = *(Actors__Actor *const *)b;
    return strcmp(x->metadata->name, y->metadata->name);
}

// What every process has of itself, and whoever kills it breaks the process.
static bool is_plumbing(const Actor__ActorInfo *info) {
    return streq(info->role, "steward") || streq(info->role, "system");
}

static Actors__Actor **objects(arena_t *arena, const actors_work_t *work, size_t *ret_len) {
    VEC(Actors__Actor *) all = {0};
    for (size_t i = 0; i < work->infos.len; i++) {
        const Actor__ActorInfos *infos =
            msg_unpack_own(arena, &actor__actor_infos__descriptor, blob_bytes(work->infos.at[i]));
        for (size_t j = 0; infos && j < infos->n_actors; j++)
            if (!is_plumbing(infos->actors[j])) vec_push(&all, object_of(arena, infos->actors[j]));
    }
    if (all.len > 1) qsort(all.at, all.len, sizeof *all.at, by_name);
    Actors__Actor **copy = arena_dup(arena, all.at ? (void *)all.at : "", all.len * sizeof *copy);
    *ret_len = all.len;
    vec_done(&all);
    return copy;
}

static const Actors__Actor *find(Actors__Actor *const *all, size_t len, const char *name) {
    for (size_t i = 0; i < len; i++)
        if (streq(all[i]->metadata->name, name)) return all[i];
    return NULL;
}

// ---- answers ------------------------------------------------------------------------------------
static void kill_it(actor_t *me, job_t *job, const Actors__Actor *one) {
    arena_t *arena = actor_arena(me);
    actors_work_t *work = job->work;
    bytes_t packed = msg_pack(arena, &one->base);
    work->killed = blob_from(packed.at, packed.len);
    bool is_me = streq(one->metadata->name, actor_address(me));
    Actor__KillActor kill = {PROTOBUF_C_MESSAGE_INIT(&actor__kill_actor__descriptor)};
    kill.address = (char *)one->metadata->name;
    kill.reason = arena_printf(arena, "deleted by %s", job->from);
    const char *system = arena_printf(arena, "system/%s", one->spec->process);
    if (!is_me) {
        actor_ask(me, system, &kill.base, ACTORS_TIMEOUT_MS, module_tag(MODULE_ACTORS, job->id));
        return;
    }
    // Nobody would be left to answer.
    unstored_answer(me, job, &actor_kind, packed, API__OUTCOME__DELETED);
    actor_tell(me, system, &kill.base);
}

static void finish(actor_t *me, job_t *job) {
    arena_t *arena = actor_arena(me);
    actors_work_t *work = job->work;
    size_t len;
    Actors__Actor **all = objects(arena, work, &len);
    if (work->is_list) {
        unstored_answer_list(me, job, &actor_kind, (ProtobufCMessage *const *)all, len,
                             work->label_selector);
        return;
    }
    const Actors__Actor *one = find(all, len, work->name);
    if (!one)
        job_fail_status(me, job, status_not_found(arena, "actors.troupe.io", "actors", work->name));
    else if (work->is_delete)
        kill_it(me, job, one);
    else
        unstored_answer(me, job, &actor_kind, msg_pack(arena, &one->base), API__OUTCOME__UNCHANGED);
}

static void actors_on_infos(actor_t *me, uint64_t id, blob_t *infos) {
    job_t *job = job_of(actor_state(me), id);
    actors_work_t *work = job ? job->work : NULL;
    if (!work || work->pending == 0) return;
    vec_push(&work->infos, blob_ref(infos));
    if (--work->pending == 0) finish(me, job);
}

static void actors_on_silence(actor_t *me, uint64_t id, const char *system) {
    Actor__ActorInfos infos = actors_silent(me, system);
    blob_t *packed = msg_blob(&infos.base);
    actors_on_infos(me, id, packed);
    blob_unref(&packed);
}

// ---- who does not answer ------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const char *process;
    VEC(Actor__ActorInfo *) all;
} silent_t;

static void note_silent(void *arg, const char *address, const char *host) {
    silent_t *s = arg;
    Actor__ActorInfo *one = MSG_NEW(s->arena, Actor__ActorInfo, actor__actor_info__descriptor);
    one->address = arena_strdup(s->arena, address);
    one->role = arena_strndup(s->arena, address, strcspn(address, "/"));
    one->process = s->process;
    one->host = arena_strdup(s->arena, host);
    one->state = ACTOR_SILENT;
    if (!is_plumbing(one)) vec_push(&s->all, one);
}

Actor__ActorInfos actors_silent(actor_t *me, const char *system) {
    arena_t *arena = actor_arena(me);
    silent_t s = {arena, arena_strdup(arena, system + strlen("system/"))};
    Actor__ActorInfos infos = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)};
    actor_each_in(me, s.process, note_silent, &s);
    infos.n_actors = s.all.len;
    infos.actors =
        arena_dup(arena, s.all.at ? (void *)s.all.at : "", s.all.len * sizeof *infos.actors);
    vec_done(&s.all);
    return infos;
}

// An actor that dies with the process that should have answered is dead all the same.
static void actors_on_killed(actor_t *me, uint64_t id, err_t err, const char *why) {
    job_t *job = job_of(actor_state(me), id);
    const actors_work_t *work = job ? job->work : NULL;
    if (!work || !work->killed) return;
    if (err && err != ERR_UNAVAILABLE)
        job_fail(me, job, err, why);
    else
        unstored_answer(me, job, &actor_kind, blob_bytes(work->killed), API__OUTCOME__DELETED);
}

const job_type_t actors_job = {.run = run, .destroy = destroy};

// ---- the module ---------------------------------------------------------------------------------
static void on_infos(actor_t *me, const message_t *msg, const void *body) {
    actors_on_infos(me, tag_id(msg->tag), msg->body);
}

static void on_done(actor_t *me, const message_t *msg, const void *body) {
    actors_on_killed(me, tag_id(msg->tag), ERR_OK, NULL);
}

// A job sends its KillActor only after all of its ListActors have an outcome.
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    uint64_t id = tag_id(msg->tag);
    const job_t *job = job_of(actor_state(me), id);
    const actors_work_t *work = job ? job->work : NULL;
    if (work && work->killed)
        actors_on_killed(me, id, failure->err, failure->why);
    else
        actors_on_silence(me, id, msg->from);
}

const module_t actors_module = {.on_failure = on_failure,
                                .replies = {{&actor__actor_infos__descriptor, on_infos},
                                            {&actor__done__descriptor, on_done}}};
