#include "actors/controllers/common/owned.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/hash.h"
#include "runtime/base/rng.h"

enum { NAME_MAX_BYTES = 63, SUFFIX_LEN = 5 };

claim_t claim_of(const ProtobufCMessage *owner, const selector_t *selector,
                 const ProtobufCMessage *object, bool is_own) {
    const Meta__ObjectMeta *by = object_meta_read(owner), *meta = object_meta_read(object);
    const Meta__OwnerReference *ref = is_own ? NULL : object_controller(object);
    if (ref && !streq(or_empty(ref->uid), or_empty(by->uid))) return CLAIM_NONE;
    is_own |= ref != NULL;
    bool matches = selector_matches(selector, object),
         is_leaving = by->deletiontimestamp || meta->deletiontimestamp;
    if (is_own && matches) return CLAIM_OWN;
    if (is_leaving) return CLAIM_NONE;
    return is_own ? CLAIM_RELEASE : matches ? CLAIM_ADOPT : CLAIM_NONE;
}

Meta__OwnerReference *controller_reference(arena_t *arena, const char *api_version,
                                           const char *kind, const Meta__ObjectMeta *owner) {
    Meta__OwnerReference *ref =
        MSG_NEW(arena, Meta__OwnerReference, meta__owner_reference__descriptor);
    ref->apiversion = api_version;
    ref->kind = kind;
    ref->name = owner->name;
    ref->uid = owner->uid;
    ref->has_controller = ref->controller = true;
    ref->has_blockownerdeletion = ref->blockownerdeletion = true;
    return ref;
}

// Letters and digits that make no words (apimachinery's SafeEncodeString).
static const char letters[] = "bcdfghjklmnpqrstvwxz2456789";

const char *generated_name(arena_t *arena, const char *base, uint64_t *seed) {
    rng_t rng;
    rng_init(&rng, *seed);
    char suffix[SUFFIX_LEN + 1] = {0};
    for (int i = 0; i < SUFFIX_LEN; i++) suffix[i] = letters[rng_below(&rng, sizeof letters - 1)];
    *seed = rng_next(&rng);
    int base_max = NAME_MAX_BYTES - SUFFIX_LEN - 1;
    return arena_printf(arena, "%.*s-%s", base_max, base, suffix);
}

const char *hashed_name(arena_t *arena, const char *base, const char *hash) {
    enum { SUBDOMAIN_MAX_BYTES = 253 };
    size_t len = strnlen(base, SUBDOMAIN_MAX_BYTES - 1 - strlen(hash));
    len -= len && base[len - 1] == '.'; // no label may begin with a dash
    return arena_printf(arena, "%.*s-%s", (int)len, base, hash);
}

const char *template_hash(arena_t *arena, const Core__PodTemplateSpec *template,
                          int32_t collisions) {
    bytes_t packed = msg_pack(arena, &template->base);
    uint8_t *bytes = arena_alloc(arena, packed.len + 4);
    if (packed.len) memcpy(bytes, packed.at, packed.len);
    for (int i = 0; i < 4; i++)
        bytes[packed.len + (size_t)i] = (uint8_t)((uint32_t)collisions >> (8 * i));
    uint32_t hash = hash_fnv32a(bytes, packed.len + (collisions ? 4 : 0));
    char *text = arena_printf(arena, "%u", hash);
    for (char *at = text; *at; at++) *at = letters[(unsigned char)*at % (sizeof letters - 1)];
    return text;
}

Core__Pod *pod_from_template(arena_t *arena, const Core__PodTemplateSpec *template,
                             const Meta__ObjectMeta *owner, Meta__OwnerReference *reference,
                             const char *name) {
    Core__Pod *pod = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    Meta__ObjectMeta *meta = MSG_NEW(arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    meta->name = name;
    meta->generatename = arena_printf(arena, "%s-", owner->name);
    meta->namespace_ = owner->namespace_;
    if (template && template->metadata) {
        meta->n_labels = template->metadata->n_labels;
        meta->labels = template->metadata->labels;
        meta->n_annotations = template->metadata->n_annotations;
        meta->annotations = template->metadata->annotations;
        meta->n_finalizers = template->metadata->n_finalizers;
        meta->finalizers = template->metadata->finalizers;
    }
    meta->n_ownerreferences = 1;
    meta->ownerreferences = ARENA_NEW(arena, Meta__OwnerReference *);
    meta->ownerreferences[0] = reference;
    pod->metadata = meta;
    pod->spec = template ? template->spec : NULL;
    return pod;
}
