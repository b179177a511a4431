#include "actors/kubelet/drivers/csi_requests.h"
#include "actors/kubelet/pod/plan/pod_driver_volumes.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/utf8.h"

#define KEY_PREFIX "csi.storage.k8s.io/"

// ---- maps ---------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    Csi__Entry ***at;
    size_t *len;
} csi_map_t;
enum { ADDED_KEYS_MAX = 6 };

// Takes the entries of a map of texts, and has room for the keys that the node adds.
static csi_map_t map_from(arena_t *arena, Csi__Entry ***at, size_t *len, const void *entries,
                          size_t entries_len) {
    *at = ARENA_ARRAY(arena, Csi__Entry *, entries_len + ADDED_KEYS_MAX);
    for (size_t i = 0; i < entries_len; i++) {
        const str_entry_t *from = ((const str_entry_t *const *)entries)[i];
        Csi__Entry *entry = (*at)[(*len)++] = msg_new(arena, &csi__entry__descriptor);
        entry->key = or_empty(from->key);
        entry->value = or_empty(from->value);
    }
    return (csi_map_t){arena, at, len};
}
#define MAP_FROM(arena, request, field, entries, len) \
    map_from(arena, &(request)->field, &(request)->n_##field, entries, len)

// Replaces what the user has written under that key.
static void map_set(csi_map_t map, const char *key, const char *value) {
    size_t i = 0;
    while (i < *map.len && !streq((*map.at)[i]->key, key)) i++;
    if (i == *map.len) (*map.at)[(*map.len)++] = msg_new(map.arena, &csi__entry__descriptor);
    (*map.at)[i]->key = key;
    (*map.at)[i]->value = or_empty(value);
}

static const char *secret_value(arena_t *arena, const Core__Secret__DataEntry *entry) {
    return entry->value.len
               ? arena_strndup(arena, (const char *)entry->value.data, entry->value.len)
               : "";
}

static csi_map_t map_from_secret(arena_t *arena, Csi__Entry ***at, size_t *len,
                                 const Core__Secret *secret) {
    size_t count = secret ? secret->n_data : 0;
    str_entry_t **entries = ARENA_ARRAY(arena, str_entry_t *, count + 1);
    for (size_t i = 0; i < count; i++) {
        entries[i] = ARENA_NEW(arena, str_entry_t);
        entries[i]->key = secret->data[i]->key;
        entries[i]->value = secret_value(arena, secret->data[i]);
    }
    return map_from(arena, at, len, entries, count);
}

const char *csi_secret_refusal(arena_t *arena, const Core__Secret *secret) {
    for (size_t i = 0; i < secret->n_data; i++) {
        const char *value = secret_value(arena, secret->data[i]);
        CLEANUP(free_charp) char *mended = utf8_mend(value);
        if (mended || strlen(value) != secret->data[i]->value.len)
            return arena_printf(arena, "the value of key \"%s\" is not text",
                                or_empty(secret->data[i]->key));
    }
    return NULL;
}

// ---- parts of requests --------------------------------------------------------------------------
static const Core__CSIPersistentVolumeSource *source_of(const csi_inputs_t *in) {
    return in->volume->spec->persistentvolumesource->csi;
}

static bool has_group(const Core__Pod *pod) {
    return pod->spec->securitycontext && pod->spec->securitycontext->has_fsgroup;
}

// Only the volume's first access mode counts, as in Kubernetes.
static Csi__AccessMode__Mode access_mode(const csi_inputs_t *in) {
    const Core__PersistentVolumeSpec *spec = in->volume->spec;
    const char *mode = spec->n_accessmodes ? spec->accessmodes[0] : "";
    if (streq(mode, "ReadOnlyMany")) return CSI__ACCESS_MODE__MODE__MULTI_NODE_READER_ONLY;
    if (streq(mode, "ReadWriteMany")) return CSI__ACCESS_MODE__MODE__MULTI_NODE_MULTI_WRITER;
    if (!csi_can(in->capabilities, CSI_CAN_SHARE_ON_NODE))
        return CSI__ACCESS_MODE__MODE__SINGLE_NODE_WRITER;
    return streq(mode, "ReadWriteOncePod") ? CSI__ACCESS_MODE__MODE__SINGLE_NODE_SINGLE_WRITER
                                           : CSI__ACCESS_MODE__MODE__SINGLE_NODE_MULTI_WRITER;
}

static Csi__VolumeCapability *capability(arena_t *arena, const csi_inputs_t *in, bool with_group) {
    Csi__VolumeCapability *c = msg_new(arena, &csi__volume_capability__descriptor);
    c->access_mode = msg_new(arena, &csi__access_mode__descriptor);
    c->access_mode->mode = access_mode(in);
    if (in->mount->record->is_block) {
        c->block = msg_new(arena, &csi__empty__descriptor);
        return c;
    }
    c->mount = msg_new(arena, &csi__mount_volume__descriptor);
    c->mount->fs_type = or_empty(source_of(in)->fstype);
    c->mount->mount_flags = in->volume->spec->mountoptions;
    c->mount->n_mount_flags = in->volume->spec->n_mountoptions;
    if (with_group && has_group(in->pod) && csi_can(in->capabilities, CSI_CAN_SET_GROUP))
        c->mount->volume_mount_group =
            arena_printf(arena, "%lld", (long long)in->pod->spec->securitycontext->fsgroup);
    return c;
}

static void add_pod_info(csi_map_t context, const csi_inputs_t *in) {
    map_set(context, KEY_PREFIX "pod.name", in->pod->metadata->name);
    map_set(context, KEY_PREFIX "pod.namespace", in->pod->metadata->namespace_);
    map_set(context, KEY_PREFIX "pod.uid", in->pod->metadata->uid);
    map_set(context, KEY_PREFIX "serviceAccount.name", in->pod->spec->serviceaccountname);
    map_set(context, KEY_PREFIX "ephemeral", in->mount->record->is_inline ? "true" : "false");
}

// ---- requests -----------------------------------------------------------------------------------
Node__MountRecord *csi_stage_record(arena_t *arena, const char *root_dir,
                                    const Node__MountRecord *target) {
    Node__MountRecord *r = msg_dup(arena, &target->base);
    r->pod_uid = "";
    r->path = r->is_block ? arena_printf(arena, "%s/" CSI_PLUGIN_FOLDER "/volumeDevices/staging/%s",
                                         root_dir, r->name)
                          : arena_printf(arena, "%s/" CSI_PLUGIN_FOLDER "/%s/%s/globalmount",
                                         root_dir, r->driver, csi_hash(arena, r->handle));
    return r;
}

const char *csi_mode_refusal(arena_t *arena, const csi_inputs_t *in) {
    const Node__MountRecord *r = in->mount->record;
    const char *mode = r->is_inline ? "Ephemeral" : "Persistent";
    if (in->driver ? REPEATED_HAS(in->driver, volumelifecyclemodes, mode) : !r->is_inline)
        return NULL;
    return arena_printf(arena, "volume mode \"%s\" not supported by driver %s (%s)", mode,
                        r->driver,
                        in->driver ? "see volumeLifecycleModes of its CSIDriver object"
                                   : "no CSIDriver object");
}

Csi__NodeStageVolumeRequest *csi_stage_request(arena_t *arena, const csi_inputs_t *in) {
    const Storage__VolumeAttachmentStatus *attached =
        in->attachment ? in->attachment->status : NULL;
    Csi__NodeStageVolumeRequest *r = msg_new(arena, &csi__node_stage_volume_request__descriptor);
    r->volume_id = in->mount->record->handle;
    r->staging_target_path = in->staging_path;
    r->volume_capability = capability(arena, in, true);
    if (attached)
        MAP_FROM(arena, r, publish_context, attached->attachmentmetadata,
                 attached->n_attachmentmetadata);
    MAP_FROM(arena, r, volume_context, source_of(in)->volumeattributes,
             source_of(in)->n_volumeattributes);
    map_from_secret(arena, &r->secrets, &r->n_secrets, in->secret);
    return r;
}

Csi__NodePublishVolumeRequest *csi_publish_request(arena_t *arena, const csi_inputs_t *in) {
    const Csi__NodeStageVolumeRequest *same = csi_stage_request(arena, in);
    Csi__NodePublishVolumeRequest *r =
        msg_new(arena, &csi__node_publish_volume_request__descriptor);
    r->volume_id = same->volume_id;
    r->staging_target_path = same->staging_target_path;
    r->target_path = in->mount->record->path;
    r->volume_capability = same->volume_capability;
    r->readonly = in->mount->read_only;
    MAP_FROM(arena, r, publish_context, same->publish_context, same->n_publish_context);
    csi_map_t context =
        MAP_FROM(arena, r, volume_context, same->volume_context, same->n_volume_context);
    csi_map_t secrets = MAP_FROM(arena, r, secrets, same->secrets, same->n_secrets);
    if (in->driver && in->driver->podinfoonmount) add_pod_info(context, in);
    if (in->driver && in->tokens)
        map_set(in->driver->serviceaccounttokeninsecrets ? secrets : context,
                KEY_PREFIX "serviceAccount.tokens", in->tokens);
    return r;
}

Csi__NodeExpandVolumeRequest *csi_expand_request(arena_t *arena, const csi_inputs_t *in,
                                                 int64_t bytes) {
    Csi__NodeExpandVolumeRequest *r = msg_new(arena, &csi__node_expand_volume_request__descriptor);
    r->volume_id = in->mount->record->handle;
    r->volume_path = in->mount->record->path;
    r->staging_target_path = in->staging_path;
    r->volume_capability = capability(arena, in, false);
    r->capacity_range = msg_new(arena, &csi__capacity_range__descriptor);
    r->capacity_range->required_bytes = bytes;
    map_from_secret(arena, &r->secrets, &r->n_secrets, in->secret);
    return r;
}

bool csi_needs_group(const csi_inputs_t *in) {
    const char *policy = in->driver ? or_empty(in->driver->fsgrouppolicy) : "";
    const Core__PersistentVolumeSpec *spec = in->volume->spec;
    if (volume_is_on_device(in->volume)) return has_group(in->pod) && !in->mount->read_only;
    if (!source_of(in) || !has_group(in->pod) || in->mount->read_only ||
        in->mount->record->is_block || csi_can(in->capabilities, CSI_CAN_SET_GROUP) ||
        streq(policy, "None"))
        return false;
    if (streq(policy, "File")) return true;
    return !is_empty(source_of(in)->fstype) &&
           (in->mount->record->is_inline || REPEATED_HAS(spec, accessmodes, "ReadWriteOnce") ||
            REPEATED_HAS(spec, accessmodes, "ReadWriteOncePod"));
}

bool csi_error_is_final(int code) {
    enum { CANCELLED = 1, DEADLINE = 4, EXHAUSTED = 8, ABORTED = 10, UNAVAILABLE = 14 };
    return code != CANCELLED && code != DEADLINE && code != EXHAUSTED && code != ABORTED &&
           code != UNAVAILABLE;
}

// ---- NFS and devices ----------------------------------------------------------------------------
static bool is_host(const char *text) {
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[]%";
    return *text && *text != '-' && !text[strspn(text, allowed)];
}

static err_t nfs_mount_request(arena_t *arena, const csi_inputs_t *in, Node__HostMount *request,
                               why_t *why) {
    const Core__PersistentVolumeSpec *spec = in->volume->spec;
    const Core__NFSVolumeSource *nfs = spec->persistentvolumesource->nfs;
    const char *server = or_empty(nfs->server);
    if (!is_host(server))
        return why_set(why, ERR_INVALID, "the server \"%.200s\" is no host name or address",
                       server);
    bool is_ipv6 = strchr(server, ':') && *server != '[';
    request->kind = NODE__HOST_MOUNT__KIND__MOUNT_NFS;
    request->source =
        arena_printf(arena, is_ipv6 ? "[%s]:%s" : "%s:%s", server, or_empty(nfs->path));
    text_t options = {.arena = arena};
    text_add(&options, "retry=0"); // the kubelet retries, and the pod gets an event each time
    for (size_t i = 0; i < spec->n_mountoptions; i++)
        text_addf(&options, ",%s", spec->mountoptions[i]);
    if (in->mount->read_only) text_add(&options, ",ro");
    request->options = text_str(&options);
    return ERR_OK;
}

// The kernel refuses to mount a device read-only that another pod writes to. The container's own
// mount is read-only where the pod asks for it.
err_t own_mount_request(arena_t *arena, const csi_inputs_t *in, Node__HostMount *request,
                        why_t *why) {
    const Core__PersistentVolumeSpec *spec = in->volume->spec;
    if (spec->persistentvolumesource->nfs) return nfs_mount_request(arena, in, request, why);
    const Core__LocalVolumeSource *local = spec->persistentvolumesource->local;
    if (!local) return why_set(why, ERR_INVALID, "the volume has another source now");
    request->kind = NODE__HOST_MOUNT__KIND__MOUNT_DEVICE;
    request->source = or_empty(local->path);
    request->fs_type = or_empty(local->fstype);
    request->may_format =
        !in->mount->read_only && !object_annotation(&in->volume->base, ANNOTATION_FOLDER_USED);
    text_t options = {.arena = arena};
    text_add(&options, "defaults");
    for (size_t i = 0; i < spec->n_mountoptions; i++)
        text_addf(&options, ",%s", spec->mountoptions[i]);
    request->options = text_str(&options);
    return ERR_OK;
}
