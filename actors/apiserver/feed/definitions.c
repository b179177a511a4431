// definitions - custom kinds: the API server serves what the CustomResourceDefinitions in its cache
// say, and writes what follows from them.
//
//     CRD in the store ──► definitions_learn ──► scheme: requests, lists and watches know the kind
//                                   └──► definitions_look ──► names accepted: Established
//                                                         └──► deleted: its objects go, then it
//                                                         does
//
// Every API server does this by itself. Where several write the same, the first one's write counts.
#include "runtime/api/definitions.h"
#include "actors/apiserver/feed/definitions.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/api/message/packed.h"

#define CRD (&customresourcedefinition_kind)
enum {
    REST_MS = 25,      // until the cache has what was written
    DELETE_ONCE = 100, // objects of a kind that goes
};

typedef struct {
    VEC(char *) groups; // whose definitions need a look
    size_t pending;     // writes under way
    bool is_resting;
} definitions_state_t;

// ---- the scheme ---------------------------------------------------------------------------------
void definitions_set_scheme(actor_t *me, const scheme_t *scheme) {
    server_t *s = actor_state(me);
    if (scheme != s->scheme) {
        watches_set_scheme(me, scheme);
        cache_set_kinds(&s->cache, scheme);
        s->first_objects_done = s->local_services_done = false;
    }
    scheme_unref(&s->scheme);
    s->scheme = scheme;
}

void definitions_reset(actor_t *me) {
    const server_t *s = actor_state(me);
    definitions_set_scheme(me, scheme_ref(s->args.scheme ? s->args.scheme : &scheme_compiled));
}

static void set_kinds(actor_t *me, arena_t *arena, const char *name,
                      const definition_t *definition) {
    server_t *s = actor_state(me);
    const char *dot = strchr(name, '.'); // "PLURAL.GROUP"
    if (!dot) return;
    size_t len = 0;
    Api__Kind **kinds = definition ? definition_kinds(arena, definition, &len) : NULL;
    const scheme_t *more;
    why_t why;
    if (scheme_set(s->scheme, dot + 1, arena_strndup(arena, name, (size_t)(dot - name)), kinds, len,
                   &more, &why))
        log_error("apiserver", "CustomResourceDefinition %s is not served: %s", name, why.text);
    else
        definitions_set_scheme(me, more);
}

// A definition that was established before the question came is in the answer.
static void tell_kinds(actor_t *me, job_t *job) {
    const server_t *s = actor_state(me);
    caller_reply(me, &job->caller,
                 &scheme_answer(actor_arena(me), s->scheme, job_body(me, job))->base);
    job_end(me, job);
}

const job_type_t kinds_job = {.run = tell_kinds};

// ---- what needs a look --------------------------------------------------------------------------
static void want_look(actor_t *me, const char *name) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    const char *dot = strchr(name, '.');
    if (!dot) return;
    for (size_t i = 0; i < state->groups.len; i++)
        if (streq(state->groups.at[i], dot + 1)) return;
    vec_push(&state->groups, str_dup(dot + 1));
}

static bool is_settled(const definition_t *definition) {
    if (object_meta_read(&definition->base)->deletiontimestamp) return false;
    return definition_is(definition, "Established") && definition->spec &&
           definition->spec->names && definition->status->acceptednames &&
           msg_equal(&definition->spec->names->base, &definition->status->acceptednames->base);
}

void definitions_learn(actor_t *me, bytes_t path, bytes_t value) {
    arena_t scratch CLEANUP(arena_done) = {0}, *arena = &scratch; // a round may bring hundreds
    const char *name = arena_strndup(arena, (const char *)path.at, path.len);
    const definition_t *definition = value.len ? object_decode_stored(arena, CRD, value) : NULL;
    set_kinds(me, arena, name, definition);
    if (!definition || !is_settled(definition)) want_look(me, name); // names may have become free
}

void definitions_on_removed(actor_t *me, const kind_t *k) {
    if (!(k->strategy & STRATEGY_ENDING)) return;
    want_look(me, arena_printf(actor_arena(me), "%s.%s", k->plural, k->group));
}

// ---- writes -------------------------------------------------------------------------------------
static void on_told(actor_t *me, uint64_t arg, err_t err, const char *why, int64_t revision) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    assert(state->pending > 0);
    state->pending--;
    // Another API server does the same at the same time.
    if (err && err != ERR_CONFLICT && err != ERR_NOT_FOUND)
        log_warn("apiserver", "custom resource definitions: %s", why);
    if (!state->is_resting) actor_timer(me, module_tag(MODULE_DEFINITIONS, 0), REST_MS);
    state->is_resting = true;
}

static void write_status(actor_t *me, const definition_t *definition) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    arena_t *arena = actor_arena(me);
    bytes_t packed = msg_pack(arena, &definition->base);
    Api__Resource resource = API__RESOURCE__INIT;
    resource.group = CRD->group;
    resource.version = CRD->version;
    resource.plural = CRD->plural;
    resource.name = object_meta_read(&definition->base)->name;
    resource.subresource = "status";
    Api__Update update = API__UPDATE__INIT;
    update.resource = &resource;
    update.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    update.field_manager = "kube-apiserver";
    state->pending++;
    want_look(me, resource.name); // until the cache shows that it is done
    job_start(me, job_own(me, actor_address(me), &update.base, &request_job, on_told, 0));
}

// ---- deletion -----------------------------------------------------------------------------------
static void delete_object(actor_t *me, const kind_t *k, const cached_t *one) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    size_t ns_len = one->name > one->path ? (size_t)(one->name - one->path) - 1 : 0;
    Api__Resource resource = API__RESOURCE__INIT;
    resource.group = k->group;
    resource.version = k->version;
    resource.plural = k->plural;
    resource.namespace_ = arena_strndup(actor_arena(me), one->path, ns_len);
    resource.name = one->name;
    Api__Delete ask = API__DELETE__INIT;
    ask.resource = &resource;
    state->pending++;
    want_look(me, arena_printf(actor_arena(me), "%s.%s", k->plural, k->group));
    job_start(me, job_own(me, actor_address(me), &ask.base, &request_job, on_told, 0));
}

// True: none is left.
static bool delete_objects(actor_t *me, const definition_t *definition) {
    const server_t *s = actor_state(me);
    const char *name = object_meta_read(&definition->base)->name, *dot = strchr(name, '.');
    const char *plural = arena_strndup(actor_arena(me), name, (size_t)(dot - name));
    const kind_t *k = scheme_by_plural(s->scheme, dot + 1, "", plural);
    if (!k) return true; // it was never served
    cached_list_t all = {0};
    err_t err = cache_snapshot(&s->cache, kind_stored(k), "", NULL, 0, DELETE_ONCE, &all);
    assert(err == ERR_OK); // the present is always there
    for (size_t i = 0; i < all.len; i++) {
        const ProtobufCMessage *obj = cached_object(actor_arena(me), all.at[i]);
        if (!object_meta_read(obj)->deletiontimestamp) delete_object(me, k, all.at[i]);
    }
    bool is_empty_kind = !all.len;
    cached_list_done(&all);
    return is_empty_kind;
}

static void end_definition(actor_t *me, const definition_t *definition) {
    arena_t *arena = actor_arena(me);
    const Meta__ObjectMeta *meta = object_meta_read(&definition->base);
    bool waits = false;
    for (size_t i = 0; i < meta->n_finalizers; i++)
        waits |= streq(meta->finalizers[i], DEFINITION_FINALIZER);
    if (!waits || !delete_objects(me, definition)) return;
    definition_t *free_one = msg_dup(arena, &definition->base);
    Meta__ObjectMeta *own = object_meta(arena, &free_one->base);
    size_t kept = 0;
    for (size_t i = 0; i < own->n_finalizers; i++)
        if (!streq(own->finalizers[i], DEFINITION_FINALIZER))
            own->finalizers[kept++] = own->finalizers[i];
    own->n_finalizers = kept;
    definition_set_condition(arena, free_one, "Terminating", "False", "InstanceDeletionCompleted",
                             "removed all instances", actor_wall_ms(me));
    write_status(me, free_one);
}

// ---- settle -------------------------------------------------------------------------------------
// Returns the definition without its versions, annotations and managedFields. They are nearly all
// of its size, and a group may have hundreds of definitions.
static const definition_t *outline_of(arena_t *arena, const cached_t *cached) {
    enum { METADATA = 1, SPEC = 2, ANNOTATIONS = 12, MANAGED_FIELDS = 17, VERSIONS = 7 };
    text_t outline = {.arena = arena};
    packed_field_t part, field;
    for (bytes_t rest = blob_bytes(cached->blob); packed_next(&rest, &part);) {
        text_t kept = {.arena = arena};
        for (bytes_t fields = part.payload; packed_next(&fields, &field);) {
            bool is_large = part.number == METADATA
                                ? field.number == ANNOTATIONS || field.number == MANAGED_FIELDS
                                : part.number == SPEC && field.number == VERSIONS;
            if (!is_large) text_addn(&kept, field.at, (size_t)(field.end - field.at));
        }
        packed_add_field(&outline, part.number, (bytes_t){(const uint8_t *)kept.at, kept.len});
    }
    return msg_unpack_own(arena, CRD->type, (bytes_t){(const uint8_t *)outline.at, outline.len});
}

static cached_list_t of_group(actor_t *me, const char *group) {
    const server_t *s = actor_state(me);
    cached_list_t all = {0}, found = {0};
    err_t err = cache_snapshot(&s->cache, CRD, "", NULL, 0, 0, &all);
    assert(err == ERR_OK); // the present is always there
    for (size_t i = 0; i < all.len; i++) {
        const char *dot = strchr(all.at[i]->name, '.');
        if (dot && streq(dot + 1, group)) vec_push(&found, cached_ref(all.at[i]));
    }
    cached_list_done(&all);
    return found;
}

// One definition at a time: the next one sees the names that it was given.
static void look_at_group(actor_t *me, const char *group) {
    const definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    arena_t scratch CLEANUP(arena_done) = {0}, *arena = actor_arena(me);
    cached_list_t cached = of_group(me, group);
    int64_t now_ms = actor_wall_ms(me);
    const definition_t **all = ARENA_ARRAY(&scratch, const definition_t *, cached.len + 1);
    for (size_t i = 0; i < cached.len; i++) all[i] = outline_of(&scratch, cached.at[i]);
    for (size_t i = 0; i < cached.len && !state->pending; i++) {
        if (object_meta_read(&all[i]->base)->deletiontimestamp)
            end_definition(me, cached_object(arena, cached.at[i]));
        else if (definition_settle(&scratch, all[i], all, cached.len, now_ms))
            write_status(me, definition_settle(arena, cached_object(arena, cached.at[i]), all,
                                               cached.len, now_ms));
    }
    cached_list_done(&cached);
}

static void settle(actor_t *me) {
    server_t *s = actor_state(me);
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    if (!s->feed.is_ready || state->pending || state->is_resting) return;
    while (state->groups.len && !state->pending) {
        char *group = state->groups.at[0];
        vec_remove(&state->groups, 0);
        look_at_group(me, group);
        free(group);
    }
}

// What was written is in the cache by now.
static void on_timer(actor_t *me, uint64_t id) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    state->is_resting = false;
}

static void stop(actor_t *me) {
    definitions_state_t *state = module_state(me, MODULE_DEFINITIONS);
    for (size_t i = 0; i < state->groups.len; i++) free(state->groups.at[i]);
    vec_done(&state->groups);
}

const module_t definitions_module = {.state_size = sizeof(definitions_state_t),
                                     .stop = stop,
                                     .settle = settle,
                                     .on_timer = on_timer};
