// Create: POST of an object, apply of one that is not there, PUT of one where the kind allows it.
#include "actors/apiserver/decision/addresses.h"
#include "actors/apiserver/write/stages.h"
#include <errno.h>

// ---- decode -------------------------------------------------------------------------------------
// False: refused.
static bool check_metadata(deciding_t *d, const ProtobufCMessage *asked) {
    const Meta__ObjectMeta *meta = object_meta_read(asked);
    bool is_elsewhere = d->r->stored->namespaced && !is_empty(meta->namespace_) &&
                        !streq(meta->namespace_, d->r->ns);
    return !is_elsewhere ||
           decide_fail(d, status_bad_request(d->arena,
                                             "the namespace of the provided object does not match "
                                             "the namespace sent on the request"));
}

// Admission must not see what a client claims here, and a webhook may not set it either.
static void clear_system_fields(Meta__ObjectMeta *meta) {
    meta->uid = meta->selflink = NULL;
    meta->creationtimestamp = meta->deletiontimestamp = NULL;
    meta->has_deletiongraceperiodseconds = false;
    meta->deletiongraceperiodseconds = 0;
}

bool decode_new(deciding_t *d, ProtobufCMessage *asked) {
    if (d->r->no_creation) return decide_fail(d, d->r->no_creation);
    if (d->r->stored->strategy & STRATEGY_ENDING)
        return decide_fail(d, status_new(d->arena, 405, "MethodNotAllowed",
                                         "create not allowed while custom resource definition is "
                                         "terminating"));
    if (!check_metadata(d, asked)) return false;
    d->change = CHANGE_CREATE;
    d->obj = decide_to_stored(d, asked);
    clear_system_fields(object_meta(d->arena, d->obj));
    object_meta(d->arena, d->obj)->namespace_ = d->r->stored->namespaced ? d->r->ns : NULL;
    if (!d->owners) own_update(d, d->r->asked, NULL, decide_completed(d, asked, d->obj));
    return true;
}

bool decode_create(deciding_t *d) {
    ProtobufCMessage *asked = d->r->made;
    if (!asked) asked = decide_unpack(d, d->r->asked, d->r->create->object);
    return asked && decode_new(d, asked);
}

// ---- default ------------------------------------------------------------------------------------
// What the server alone says about a new object.
static void fill_system_fields(deciding_t *d) {
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    clear_system_fields(meta);
    meta->name = d->r->name;
    meta->namespace_ = d->r->stored->namespaced ? d->r->ns : NULL;
    meta->uid = decide_uuid(d);
    meta->creationtimestamp = time_new(d->arena, d->world->now_wall_ms / 1000 * 1000);
}

void prepare_create(deciding_t *d) {
    const kind_t *k = decide_strategy(d->r);
    decide_defaults(d, decide_kind(d->r), d->obj);
    fill_system_fields(d);
    address_choose_family(d);
    if (k->prepare_create) k->prepare_create(d->arena, d->obj);
    own_prepared(d);
}

// ---- commit -------------------------------------------------------------------------------------
static bool check_free(deciding_t *d) {
    if (!d->present->exists) return true;
    const request_t *r = d->r;
    Meta__Status *status =
        status_already_exists(d->arena, r->asked->group, r->asked->plural, r->name);
    if (object_meta_read(d->present->obj)->deletiontimestamp)
        status->message = arena_printf(d->arena, "object is being deleted: %s", status->message);
    return decide_fail(d, status);
}

// Kubernetes ignores a version that is no number of 64 bits, or is 0.
static bool is_revision(const char *version) {
    if (version[strspn(version, "0123456789")]) return false;
    errno = 0;
    return strtoull(version, nullptr, 10) && errno != ERANGE;
}

void commit_create(deciding_t *d) {
    alloc_plan_t allocs = {0};
    // In Kubernetes the store refuses it, so a dry run does not.
    if (is_revision(or_empty(object_meta_read(d->obj)->resourceversion)) && !d->r->dry_run)
        decide_fail(d, status_new(d->arena, 500, "",
                                  "resourceVersion should not be set on objects to be created"));
    else if (decide_allocate(d, &allocs) && check_free(d))
        decide_put(d, API__OUTCOME__CREATED, &allocs);
}
