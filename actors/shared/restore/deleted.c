#include "actors/shared/restore/deleted.h"
#include "actors/shared/store_keys/object_keys.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/text.h"

enum { USER_MAX_BYTES = 200, DECIMAL = 10, LATE_END_S = 60 };

// ---- which objects ------------------------------------------------------------------------------
static bool is_kind(const kind_t *k, const char *names) {
    return !kind_is_custom(k) && kind_has_word(names, k->name);
}

static bool is_made_by_cluster(const kind_t *k, const ProtobufCMessage *object) {
    if (is_kind(k, "ConfigMap"))
        return streq(or_empty(object_meta_read(object)->name), "kube-root-ca.crt");
    if (is_kind(k, "Secret")) return object_annotation(object, "kubernetes.io/service-account.uid");
    if (is_kind(k, "Endpoints")) return object_label(object, "endpoints.kubernetes.io/managed-by");
    if (is_kind(k, "Pod")) return pod_has_ended((const Core__Pod *)object) || pod_is_mirror(object);
    return is_kind(k, "Event Lease Job ResourceSlice Node Machine CSINode IPAddress "
                      "VolumeAttachment CSIStorageCapacity CertificateSigningRequest Experiment "
                      "Backup BackupPolicy Restore VolumeMove Upgrade");
}

// The claim of a StatefulSet that is scaled down has the name TEMPLATE-POD. That of an ephemeral
// volume is POD-VOLUME.
static bool is_scaled_away(const kind_t *k, const ProtobufCMessage *object, const char *pod) {
    return k == &persistentvolumeclaim_kind && *pod &&
           has_suffix(or_empty(object_meta_read(object)->name), pod);
}

static bool is_reached_from_outside(const kind_t *k, const ProtobufCMessage *object) {
    const Core__ServiceSpec *spec =
        k == &service_kind ? ((const Core__Service *)object)->spec : NULL;
    return spec && kind_has_word("LoadBalancer NodePort", spec->type ? spec->type : "ClusterIP");
}

// An operator cannot make the password of a database again, nor its data. A Service that it makes
// again has other addresses and node ports.
bool deleted_is_kept(const kind_t *stored, const ProtobufCMessage *object) {
    const Meta__OwnerReference *owner = object_controller(object);
    if (stored == &namespace_kind) return true; // its objects need it
    if (is_made_by_cluster(stored, object)) return false;
    if (!owner) return true;
    if (streq(or_empty(owner->kind), "Pod"))
        return is_scaled_away(stored, object, or_empty(owner->name));
    return is_kind(stored, "Secret ConfigMap PersistentVolumeClaim") ||
           is_reached_from_outside(stored, object);
}

bool deleted_ends_late(const kind_t *stored, const ProtobufCMessage *object, int64_t now_wall_ms) {
    const Meta__Time *began = object_meta_read(object)->deletiontimestamp;
    if (!began || !is_kind(stored, "PersistentVolumeClaim PersistentVolume")) return false;
    const Core__PersistentVolumeSpec *volume =
        stored == &persistentvolume_kind ? ((const Core__PersistentVolume *)object)->spec : NULL;
    return began->seconds < now_wall_ms / 1000 - LATE_END_S ||
           (volume && streq(or_empty(volume->persistentvolumereclaimpolicy), "Retain"));
}

// ---- keys ---------------------------------------------------------------------------------------
static const char *namespace_of(const kind_t *stored, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    if (stored == &namespace_kind) return meta->name;
    if (stored != &persistentvolume_kind) return or_empty(meta->namespace_);
    const Core__PersistentVolumeSpec *spec = ((const Core__PersistentVolume *)object)->spec;
    const char *ns = spec && spec->claimref ? or_empty(spec->claimref->namespace_) : "";
    return strpbrk(ns, "/%") || strlen(ns) > KEYS_PATH_MAX ? "" : ns; // it is not validated
}

const char *deleted_key(arena_t *arena, const kind_t *stored, const ProtobufCMessage *object,
                        const char *user, int64_t wall_ms, size_t bytes) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    const char *own = keys_object(arena, stored, or_empty(meta->namespace_), meta->name);
    return arena_printf(arena, DELETED_KEYS "%s/%013lld/%zu/%s%%%.*s", namespace_of(stored, object),
                        (long long)wall_ms, bytes, own + strlen(KEYS_REGISTRY), USER_MAX_BYTES,
                        user);
}

// No object has a '%' in its name.
bool deleted_parse(arena_t *arena, bytes_t key, deleted_copy_t *ret) {
    *ret = (deleted_copy_t){.key = arena_strndup(arena, (const char *)key.at, key.len)};
    if (!has_prefix(ret->key, DELETED_KEYS)) return false;
    char *rest = arena_strdup(arena, ret->key + strlen(DELETED_KEYS));
    ret->ns = strsep(&rest, "/");
    ret->wall_ms = strtoll(or_empty(strsep(&rest, "/")), NULL, DECIMAL);
    ret->bytes = strtoll(or_empty(strsep(&rest, "/")), NULL, DECIMAL);
    ret->place = strsep(&rest, "%");
    ret->user = rest;
    const char *id = ret->key + strlen(DELETED_KEYS);
    ret->id = arena_strndup(arena, id, strcspn(id, "%"));
    return rest;
}

bool deleted_is_secret(const deleted_copy_t *copy) {
    return has_prefix(copy->place, &KEYS_SECRETS[strlen(KEYS_REGISTRY)]);
}

// ---- limits -------------------------------------------------------------------------------------
// Without these copies, nothing leads to the data in the trash of a node.
static bool leads_to_data(const deleted_copy_t *copy) {
    return has_prefix(copy->place, "namespaces/") || has_prefix(copy->place, "persistentvolume");
}

static int most_valuable_first_by_namespace(const void *left, const void *right) {
    const deleted_copy_t *a = left, *b = right;
    int order = strcmp(b->ns, a->ns);
    if (!order) order = leads_to_data(b) - leads_to_data(a);
    return order ? order : strcmp(b->key, a->key);
}

// Returns the size of the copies that stay if each namespace may hold `share_bytes`. With
// `ret_surplus`, it moves the others to the front.
static int64_t apply_share(deleted_copy_t *all, size_t len, int64_t oldest_wall_ms,
                           int64_t share_bytes, size_t *ret_surplus) {
    int64_t kept_bytes = 0, held_bytes = 0;
    const char *ns = "";
    for (size_t i = 0; i < len; i++) {
        const deleted_copy_t copy = all[i];
        int64_t bytes = copy.bytes > DELETED_MIN_BYTES ? copy.bytes : DELETED_MIN_BYTES;
        if (copy.wall_ms < oldest_wall_ms) bytes = 0;
        held_bytes = (streq(ns, copy.ns) ? held_bytes : 0) + bytes;
        ns = copy.ns;
        if (copy.wall_ms >= oldest_wall_ms && held_bytes <= share_bytes) {
            kept_bytes += bytes;
        } else if (ret_surplus) {
            all[i] = all[*ret_surplus];
            all[(*ret_surplus)++] = copy;
        }
    }
    return kept_bytes;
}

size_t deleted_choose_surplus(deleted_copy_t *all, size_t len, int64_t oldest_wall_ms,
                              int64_t max_bytes) {
    int64_t share_bytes = 0;
    size_t surplus = 0;
    if (len) qsort(all, len, sizeof *all, most_valuable_first_by_namespace);
    for (int64_t too_much = max_bytes + 1; share_bytes + 1 < too_much;) {
        int64_t middle = (share_bytes + too_much) / 2;
        bool fits = apply_share(all, len, oldest_wall_ms, middle, NULL) <= max_bytes;
        *(fits ? &share_bytes : &too_much) = middle;
    }
    (void)apply_share(all, len, oldest_wall_ms, share_bytes, &surplus);
    return surplus;
}
