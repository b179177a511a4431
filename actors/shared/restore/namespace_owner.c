#include "actors/shared/restore/namespace_owner.h"
#include "k8s/rbac_v1.pb-c.h"
#include <limits.h>

#define ENFORCE_KEY "pod-security.kubernetes.io/enforce"

enum { SECOND_MS = 1000, DECIMAL = 10 };

const char *namespace_owner_id(const ProtobufCMessage *ns) {
    const char *first = object_annotation(ns, NAMESPACE_FIRST_UID_KEY);
    return is_empty(first) ? or_empty(object_meta_read(ns)->uid) : first;
}

int64_t namespace_owner_first_created_s(const ProtobufCMessage *ns) {
    const int64_t first_s =
        strtoll(or_empty(object_annotation(ns, NAMESPACE_FIRST_CREATED_KEY)), NULL, DECIMAL);
    return first_s > 0 ? first_s
                       : time_wall_ms(object_meta_read(ns)->creationtimestamp) / SECOND_MS;
}

bool namespace_owner_is_same(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    return a && b && streq(namespace_owner_id(a), namespace_owner_id(b));
}

// Returns 0 for "privileged", and more for a stricter level.
static int enforced_level(const ProtobufCMessage *ns) {
    const char *level = or_empty(object_label(ns, ENFORCE_KEY));
    return streq(level, "restricted") ? 2 : streq(level, "baseline");
}

static long enforced_minor(const ProtobufCMessage *ns) {
    const char *version = or_empty(object_label(ns, ENFORCE_KEY "-version"));
    return has_prefix(version, "v1.") ? strtol(version + strlen("v1."), NULL, DECIMAL) : LONG_MAX;
}

bool namespace_owner_is_weaker(const ProtobufCMessage *present, const ProtobufCMessage *former) {
    const int is = enforced_level(present), was = enforced_level(former);
    if (is != was) return is < was;
    return is && enforced_minor(present) < enforced_minor(former);
}

bool namespace_owner_has_made(const kind_t *kind, const ProtobufCMessage *object) {
    const char *name = object_meta_read(object)->name;
    return !(kind == &serviceaccount_kind && streq(name, "default")) &&
           !(kind == &configmap_kind && streq(name, "kube-root-ca.crt"));
}

bool namespace_owner_lets_in(const restore_object_t *o) {
    const Rbac__RoleBinding *binding = (const Rbac__RoleBinding *)o->message;
    for (size_t i = 0; o->kind == &rolebinding_kind && i < binding->n_subjects; i++) {
        const Rbac__Subject *s = binding->subjects[i];
        if (!streq(or_empty(s->kind), "ServiceAccount") ||
            (!is_empty(s->namespace_) && !streq(s->namespace_, binding->metadata->namespace_)))
            return true;
    }
    return false;
}

// Times of creation are whole seconds. An object that was deleted in a namespace's first second is
// of the one before, if it may have been created there. A clock that was set back may date a
// namespace's creation after its deletion.
static const namespace_life_t *find_life(const namespace_life_t *lives, size_t len,
                                         int64_t created_ms, int64_t wall_ms) {
    while (len--) {
        const int64_t start_ms = time_wall_ms(object_meta_read(lives[len].ns)->creationtimestamp);
        const bool may_be_earlier =
            created_ms < start_ms || (len && lives[len - 1].deleted_wall_ms >= start_ms);
        if (wall_ms >= start_ms + (may_be_earlier ? SECOND_MS : 0) ||
            wall_ms >= lives[len].deleted_wall_ms)
            return &lives[len];
    }
    return NULL;
}

// A deleted namespace gets no new objects. So an object that was created after that deletion is of
// a life without a copy, which a later namespace may continue.
const ProtobufCMessage *namespace_owner_find(const namespace_life_t *lives, size_t len,
                                             const ProtobufCMessage *object, int64_t wall_ms) {
    const int64_t created_ms = time_wall_ms(object_meta_read(object)->creationtimestamp);
    const namespace_life_t *known = find_life(lives, len, created_ms, wall_ms);
    const ProtobufCMessage *found = known ? known->ns : NULL;
    if (known && created_ms <= known->deleted_wall_ms) return found;
    int64_t latest_s = 0;
    for (const namespace_life_t *l = known ? known + 1 : lives; l < lives + len; l++) {
        const int64_t first_s = namespace_owner_first_created_s(l->ns);
        if (!object_annotation(l->ns, NAMESPACE_FIRST_CREATED_KEY) ||
            first_s > created_ms / SECOND_MS || first_s < latest_s)
            continue;
        latest_s = first_s;
        found = l->ns;
    }
    return found;
}
