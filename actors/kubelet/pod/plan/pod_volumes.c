// The host's side of a pod: folders, volumes, cgroup, and the files that are made for it.
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_dev_ids.h"
#include "actors/kubelet/pod/plan/pod_driver_volumes.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/plan/pod_resources.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "k8s/authentication_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/budget.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/base/nul.h"

enum { FILE_MODE_DEFAULT = 0644, OWNER_ONLY = 0600, GROUP_READS = 0440 };
enum { FILES_MAX_BYTES = 32 << 20, FOLDER_BYTES = 4096 };

// ---- paths ------------------------------------------------------------------------------------
const char *pod_dir(const pod_scene_t *s, arena_t *arena) {
    return arena_printf(arena, "%s/pods/%s", s->args->data_dir, or_empty(s->pod->metadata->uid));
}

const char *pod_log_dir(const kubelet_args_t *args, const char *ns, const char *name,
                        const char *uid, arena_t *arena) {
    const int name_max = NAME_MAX - (int)(strlen(ns) + strlen(uid) + strlen("__"));
    return arena_printf(arena, "%s/%s_%.*s_%s", args->pod_log_dir, ns, name_max, name, uid);
}

const char *pod_message_path(const pod_scene_t *s, const char *container, uint32_t attempt,
                             arena_t *arena) {
    return arena_printf(arena, "%s/containers/%s/%u", pod_dir(s, arena), container, attempt);
}

uint32_t container_hash(const Core__Container *c) {
    Core__Container definition = *c;
    definition.resources = NULL;
    definition.n_resizepolicy = 0;
    return container_hash_with_size(&definition);
}

uint32_t container_hash_with_size(const Core__Container *c) {
    arena_t arena = {0};
    bytes_t packed = msg_pack(&arena, &c->base);
    uint32_t hash = hash_fnv32a(packed.at, packed.len);
    arena_done(&arena);
    return hash ? hash : 1; // 0 means unknown
}

// ---- steps ------------------------------------------------------------------------------------
typedef struct {
    const pod_scene_t *scene;
    arena_t *arena;
    Node__HostPrepare *out;
    size_t cap;
    int64_t group;          // the pod's fsGroup; -1: none
    Node__HostStep *volume; // the one whose files are being added
    size_t files_cap;
    map_t *files;       // that volume's files by path, and its folders with a slash at the end
    size_t files_bytes; // sum over all volumes
} steps_t;

static Node__HostStep *add(steps_t *s, Node__HostStep__Kind kind, const char *path) {
    if (s->out->n_steps == s->cap) {
        size_t cap = s->cap ? s->cap * 2 : 16;
        Node__HostStep **grown = ARENA_ARRAY(s->arena, Node__HostStep *, cap);
        if (s->cap) memcpy(grown, s->out->steps, s->out->n_steps * sizeof *grown);
        s->out->steps = grown;
        s->cap = cap;
    }
    Node__HostStep *step = MSG_NEW(s->arena, Node__HostStep, node__host_step__descriptor);
    step->kind = kind;
    step->path = path;
    s->out->steps[s->out->n_steps++] = step;
    return step;
}

static steps_t steps_new(const pod_scene_t *scene, arena_t *arena) {
    return (steps_t){scene, arena,
                     MSG_NEW(arena, Node__HostPrepare, node__host_prepare__descriptor),
                     .group = -1};
}

static void set_group(const steps_t *s, Node__HostStep *folder) {
    folder->owner = s->group > 0 ? s->group : 0;
    folder->owner_is_root = s->group == 0;
}

static Node__HostFile *file_of(steps_t *s, const char *name) {
    Node__HostStep *volume = s->volume;
    Node__HostFile *file = map_get(s->files, name);
    if (file) return file;
    if (volume->n_files == s->files_cap) {
        s->files_cap = s->files_cap ? s->files_cap * 2 : 8;
        Node__HostFile **grown = ARENA_ARRAY(s->arena, Node__HostFile *, s->files_cap);
        if (volume->n_files) memcpy(grown, volume->files, volume->n_files * sizeof *grown);
        volume->files = grown;
    }
    file = MSG_NEW(s->arena, Node__HostFile, node__host_file__descriptor);
    file->path = name;
    map_put(s->files, name, file);
    return volume->files[volume->n_files++] = file;
}

// Returns "a/b" for "./a//b/".
static const char *clean_path(arena_t *arena, const char *path) {
    if (!strchr(path, '/') && !streq(path, ".")) return path;
    text_t out = {.arena = arena};
    for (size_t len; (len = strcspn(path, "/")) || *path; path += len + (path[len] != 0))
        if (len > 1 || (len && *path != '.'))
            text_addf(&out, "%s%.*s", out.len ? "/" : "", (int)len, path);
    return text_str(&out);
}

// Each part of a file's path takes a block of the disk, and one path may have two thousand parts.
static void count_folders(steps_t *s, const char *name) {
    for (size_t len = strlen(name); len && s->files_bytes <= FILES_MAX_BYTES; len--) {
        if (name[len - 1] != '/') continue;
        if (map_get_n(s->files, name, len)) return;
        map_put(s->files, arena_strndup(s->arena, name, len), s);
        s->files_bytes += FOLDER_BYTES + len;
    }
}

// The API server refuses names that lead out of the folder, and so does this function. Of two files
// with one name the later one counts.
static Node__HostFile *add_file(steps_t *s, const char *name, const void *data, size_t len,
                                int32_t mode) {
    name = path_stays_below(name) ? clean_path(s->arena, name) : "";
    if (is_empty(name) || has_prefix(name, "..")) return NULL;
    Node__HostFile *file = file_of(s, name);
    count_folders(s, name);
    file->user = 0;
    file->data = (ProtobufCBinaryData){len, (uint8_t *)data};
    file->mode = mode >= 0 ? (uint32_t)mode : FILE_MODE_DEFAULT;
    if (s->group >= 0) file->mode |= GROUP_READS;
    s->files_bytes += strlen(name) + len + sizeof *file;
    return file;
}

// A small pod can name one large object many times, and all files are in memory at once.
static err_t check_size(const steps_t *s, why_t *why) {
    if (s->files_bytes <= FILES_MAX_BYTES) return ERR_OK;
    return why_set(why, ERR_INVALID, "the files of the pod's volumes exceed %d MiB",
                   FILES_MAX_BYTES >> 20);
}

// Where the keys of an object go: all under their names, or the listed ones under their paths.
typedef struct {
    const char *name;
    Core__KeyToPath *const *items;
    size_t items_len;
    bool optional;
    int32_t mode;
} object_files_t;

static void add_key(steps_t *s, const object_files_t *o, const char *key, const void *data,
                    size_t len) {
    if (!o->items_len) add_file(s, key, data, len, o->mode);
    for (size_t i = 0; i < o->items_len; i++) { // a key may be listed several times
        const Core__KeyToPath *item = o->items[i];
        if (streq(or_empty(item->key), key))
            add_file(s, or_empty(item->path), data, len, item->has_mode ? item->mode : o->mode);
    }
}

static err_t add_config_map(steps_t *s, const object_files_t *o, why_t *why) {
    const Core__ConfigMap *map = s->scene->find(s->scene->find_arg, false, o->name);
    if (!map)
        return o->optional ? ERR_OK
                           : why_set(why, ERR_NOT_FOUND, "configmap \"%s\" not found", o->name);
    for (size_t i = 0; i < map->n_data; i++) {
        const char *value = or_empty(map->data[i]->value);
        bytes_t content = nul_decode(s->arena, value, strlen(value));
        add_key(s, o, or_empty(map->data[i]->key), content.at, content.len);
    }
    for (size_t i = 0; i < map->n_binarydata; i++)
        add_key(s, o, or_empty(map->binarydata[i]->key), map->binarydata[i]->value.data,
                map->binarydata[i]->value.len);
    for (size_t i = 0; i < o->items_len && !o->optional; i++) {
        bool found = false;
        for (size_t k = 0; k < map->n_data; k++)
            found |= streq(or_empty(map->data[k]->key), or_empty(o->items[i]->key));
        for (size_t k = 0; k < map->n_binarydata; k++)
            found |= streq(or_empty(map->binarydata[k]->key), or_empty(o->items[i]->key));
        if (!found)
            return why_set(why, ERR_NOT_FOUND, "configmap references non-existent config key: %s",
                           or_empty(o->items[i]->key));
    }
    return check_size(s, why);
}

static err_t add_secret(steps_t *s, const object_files_t *o, why_t *why) {
    const Core__Secret *secret = s->scene->find(s->scene->find_arg, true, o->name);
    if (!secret)
        return o->optional ? ERR_OK
                           : why_set(why, ERR_NOT_FOUND, "secret \"%s\" not found", o->name);
    for (size_t i = 0; i < secret->n_data; i++)
        add_key(s, o, or_empty(secret->data[i]->key), secret->data[i]->value.data,
                secret->data[i]->value.len);
    for (size_t i = 0; i < o->items_len && !o->optional; i++) {
        bool found = false;
        for (size_t k = 0; k < secret->n_data; k++)
            found |= streq(or_empty(secret->data[k]->key), or_empty(o->items[i]->key));
        if (!found)
            return why_set(why, ERR_NOT_FOUND, "references non-existent secret key: %s",
                           or_empty(o->items[i]->key));
    }
    return check_size(s, why);
}

static err_t add_downward(steps_t *s, Core__DownwardAPIVolumeFile *const *items, size_t len,
                          int32_t mode, why_t *why) {
    for (size_t i = 0; i < len; i++) {
        if (check_size(s, why)) return ERR_INVALID;
        const char *text = NULL;
        if (items[i]->fieldref)
            text = pod_field(s->scene, or_empty(items[i]->fieldref->fieldpath), s->arena);
        if (items[i]->resourcefieldref)
            text = pod_resource(s->scene, items[i]->resourcefieldref, NULL, s->arena);
        if (!text)
            return why_set(why, ERR_UNSUPPORTED, "unsupported fieldPath in %s",
                           or_empty(items[i]->path));
        add_file(s, or_empty(items[i]->path), text, strlen(text),
                 items[i]->has_mode ? items[i]->mode : mode);
    }
    return check_size(s, why);
}

static const char *ref_name(const Core__LocalObjectReference *ref) {
    return ref ? or_empty(ref->name) : "";
}

static const char *token_name(arena_t *arena, const char *volume, size_t source) {
    return arena_printf(arena, "%s/%zu", volume, source);
}

// Returns the user that all containers run as, or -1.
static int64_t common_user(const Core__PodSpec *spec) {
    const Core__PodSecurityContext *of_pod = spec->securitycontext;
    int64_t common = -1;
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        const Core__SecurityContext *own = c->securitycontext;
        int64_t user = own && own->has_runasuser         ? own->runasuser
                       : of_pod && of_pod->has_runasuser ? of_pod->runasuser
                                                         : -1;
        if (i && user != common) return -1;
        common = user;
    }
    return common;
}

static err_t add_token(steps_t *s, const char *name,
                       const Core__ServiceAccountTokenProjection *source, int32_t mode,
                       why_t *why) {
    const Authentication__TokenRequest *request =
        s->scene->find(s->scene->find_arg, OBJECT_TOKEN, name);
    const char *token = request && request->status ? request->status->token : NULL;
    if (!token)
        return why_set(why, ERR_NOT_FOUND,
                       "failed to fetch token: serviceaccounts \"%s\" not found",
                       or_empty(s->scene->pod->spec->serviceaccountname));
    // Where the spec names the reader, other users of the container cannot read the token.
    const Core__PodSpec *spec = s->scene->pod->spec;
    int64_t user = common_user(spec);
    if (user >= 0) mode = OWNER_ONLY;
    if (spec->securitycontext && spec->securitycontext->has_fsgroup)
        mode = OWNER_ONLY | GROUP_READS;
    Node__HostFile *file = add_file(s, or_empty(source->path), token, strlen(token), mode);
    if (file && user > 0) file->user = user;
    return check_size(s, why);
}

static err_t add_projected(steps_t *s, const char *volume, const Core__ProjectedVolumeSource *p,
                           why_t *why) {
    int32_t mode = p->has_defaultmode ? p->defaultmode : FILE_MODE_DEFAULT;
    err_t err = ERR_OK;
    for (size_t i = 0; i < p->n_sources && !err; i++) {
        const Core__VolumeProjection *one = p->sources[i];
        if (one->configmap) {
            const Core__ConfigMapProjection *c = one->configmap;
            err = add_config_map(s,
                                 &(object_files_t){ref_name(c->localobjectreference), c->items,
                                                   c->n_items, c->optional, mode},
                                 why);
        } else if (one->secret) {
            const Core__SecretProjection *c = one->secret;
            err = add_secret(s,
                             &(object_files_t){ref_name(c->localobjectreference), c->items,
                                               c->n_items, c->optional, mode},
                             why);
        } else if (one->downwardapi) {
            err = add_downward(s, one->downwardapi->items, one->downwardapi->n_items, mode, why);
        } else if (one->serviceaccounttoken) {
            err =
                add_token(s, token_name(s->arena, volume, i), one->serviceaccounttoken, mode, why);
        } else if (one->clustertrustbundle) { // an empty source adds no files
            err =
                why_set(why, ERR_UNSUPPORTED, "this source of a projected volume is not supported");
        }
    }
    return err;
}

// ---- claims -----------------------------------------------------------------------------------
// The volume of a claim; NULL and `why`: the pod has to wait for it.
static const Core__PersistentVolume *claimed(const pod_scene_t *s, const char *name, why_t *why) {
    const Core__PersistentVolumeClaim *claim = s->find(s->find_arg, OBJECT_CLAIM, name);
    const char *volume = claim && claim->spec ? or_empty(claim->spec->volumename) : "";
    const Core__PersistentVolume *found = NULL;
    if (claim && claim_is_bound(claim)) found = s->find(s->find_arg, OBJECT_VOLUME, volume);
    if (found && volume_is_for(found, claim)) return found;
    if (!claim)
        (void)why_set(why, ERR_NOT_FOUND, "persistentvolumeclaim \"%s\" not found", name);
    else if (!claim_is_bound(claim))
        (void)why_set(why, ERR_NOT_FOUND, "persistentvolumeclaim \"%s\" is not bound", name);
    else
        (void)why_set(why, ERR_NOT_FOUND, "persistentvolume \"%s\" not found", volume);
    return NULL;
}

const Core__PersistentVolume *pod_persistent_volume(const pod_scene_t *s, const Core__Volume *v,
                                                    arena_t *arena) {
    const char *claim = pod_claim_name(arena, s->pod, v);
    return claim ? claimed(s, claim, NULL) : NULL;
}

const char *local_volume_folder(const kubelet_args_t *args, const Core__PersistentVolume *volume,
                                arena_t *arena) {
    const char *name = volume_local_folder(volume);
    if (!name || strchr(name, '/') || name[0] == '.' || !path_stays_below(name)) return NULL;
    return arena_printf(arena, "%s/" VOLUMES_FOLDER "/%s", args->data_dir, name);
}

Node__LocalVolume *local_volume_describe(const Core__PersistentVolume *volume, arena_t *arena) {
    enum { DECIMAL = 10 };
    Node__LocalVolume *local = msg_new(arena, &node__local_volume__descriptor);
    const Core__ObjectReference *claim = volume->spec->claimref;
    const char *phase = volume->status ? or_empty(volume->status->phase) : "";
    local->folder = volume_local_folder(volume);
    local->is_sized = volume_is_sized(volume);
    local->is_replicated = volume_is_replicated(volume);
    local->uid = or_empty(object_meta_read(&volume->base)->uid);
    local->has_claim = streq(phase, "Bound");
    local->revision =
        strtoll(or_empty(object_meta_read(&volume->base)->resourceversion), NULL, DECIMAL);
    if (!claim || is_empty(claim->uid) || streq(phase, "Released") || streq(phase, "Failed"))
        local->state = NODE__LOCAL_VOLUME__STATE__RELEASED;
    if (!claim) return local;
    local->namespace_ = or_empty(claim->namespace_);
    local->is_used = object_annotation(&volume->base, ANNOTATION_FOLDER_USED) != NULL;
    local->namespace_uid = or_empty(object_annotation(&volume->base, ANNOTATION_NAMESPACE_UID));
    local->claim = or_empty(claim->name);
    local->claim_uid = or_empty(claim->uid);
    return local;
}

// Pods do not see the top of a sized volume: databases refuse a folder that has lost+found.
static const char *path_of_volume(const pod_scene_t *s, const Core__PersistentVolume *volume,
                                  arena_t *arena) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    bool is_device = streq(or_empty(volume->spec->volumemode), "Block");
    if (!source || (is_device && !source->local) || volume_is_on_device(volume)) return NULL;
    if (source->hostpath) return or_empty(source->hostpath->path);
    if (source->local) return or_empty(source->local->path);
    const char *folder = local_volume_folder(s->args, volume, arena);
    return folder && volume_is_sized(volume)
               ? arena_printf(arena, "%s/" SIZED_VOLUME_MOUNT "/data", folder)
               : folder;
}

const char *pod_volume_path(const pod_scene_t *s, const Core__Volume *v, arena_t *arena) {
    const Node__Mount *of_driver = pod_driver_volume(s, v, arena);
    if (of_driver) return of_driver->record->path;
    const char *claim = pod_claim_name(arena, s->pod, v);
    if (claim) {
        const Core__PersistentVolume *volume = claimed(s, claim, NULL);
        return volume ? path_of_volume(s, volume, arena) : NULL;
    }
    const Core__VolumeSource *source = v->volumesource;
    if (source && source->hostpath) return or_empty(source->hostpath->path);
    return arena_printf(arena, "%s/%s/%s", pod_dir(s, arena),
                        source && source->image ? IMAGE_VOLUMES_FOLDER : "volumes",
                        or_empty(v->name));
}

static void add_claim_mark(steps_t *s, const char *folder) {
    const Meta__ObjectMeta *meta = s->scene->pod->metadata;
    char *pod = arena_printf(s->arena, "%s/%s", or_empty(meta->namespace_), or_empty(meta->name));
    const char *path =
        arena_printf(s->arena, "%s/" POD_CLAIMS_FOLDER "/%s", pod_dir(s->scene, s->arena), folder);
    add(s, NODE__HOST_STEP__KIND__FILE, path)->data =
        (ProtobufCBinaryData){strlen(pod), (uint8_t *)pod};
}

// `is_prepared`: this pod has used the volume, although its copy of the object may not say so.
static err_t add_claim(steps_t *s, const char *claim, bool is_prepared, why_t *why) {
    const Core__PersistentVolume *volume = claimed(s->scene, claim, why);
    if (!volume) return ERR_NOT_FOUND;
    const char *path = path_of_volume(s->scene, volume, s->arena);
    if (!path)
        return why_set(why, ERR_UNSUPPORTED, "this kind of volume is not supported: \"%s\"",
                       or_empty(object_meta_read(&volume->base)->name));
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    bool is_used = is_prepared || object_annotation(&volume->base, ANNOTATION_FOLDER_USED);
    if (source->csi) add_claim_mark(s, volume_local_folder(volume));
    if (volume_is_sized(volume)) {
        Node__HostStep *image = add(s, NODE__HOST_STEP__KIND__SIZED_VOLUME,
                                    local_volume_folder(s->scene->args, volume, s->arena));
        image->size_limit = quantity_value(volume_size(volume));
        image->must_exist = is_used;
        image->volume = local_volume_describe(volume, s->arena);
    }
    if (source->csi) {
        Node__HostStep *folder = add(s, NODE__HOST_STEP__KIND__VOLUME, path);
        folder->mode = 0777;
        folder->must_exist = is_used;
        if (!volume_is_sized(volume)) folder->volume = local_volume_describe(volume, s->arena);
        set_group(s, folder);
    } else {
        bool is_block = streq(or_empty(volume->spec->volumemode), "Block");
        Node__HostStep *step = add(s, NODE__HOST_STEP__KIND__REQUIRE, path);
        step->host_path_type = source->hostpath ? or_empty(source->hostpath->type)
                               : is_block       ? "BlockDevice"
                                                : "Directory";
        step->is_on_user_disk = !is_block;
    }
    return ERR_OK;
}

// The least of its own limit, of the pod's limit of memory, and of what the node has for pods.
static int64_t memory_volume_bytes(const pod_scene_t *s, const Core__EmptyDirVolumeSource *v) {
    quantity_t q = {0};
    const Resource__Quantity *size = v->sizelimit;
    if (size && !is_empty(size->string) && quantity_parse(size->string, &q)) q.nano = 0;
    const int64_t limits[] = {s->args->memory_bytes - s->args->reserved_memory_bytes,
                              pod_cgroup_limits(s->pod).memory_bytes, quantity_value(q)};
    int64_t least = 0; // 0: no limit
    for (size_t i = 0; i < LENGTH_OF(limits); i++)
        if (limits[i] > 0 && (!least || limits[i] < least)) least = limits[i];
    return least;
}

// ---- volumes ----------------------------------------------------------------------------------
static bool is_in_use(const pod_scene_t *scene, const char *claim, arena_t *arena) {
    return strstr(or_empty(scene->claims_in_use), arena_printf(arena, "/%s/", claim));
}

static err_t add_volume(steps_t *s, const Core__Volume *v, why_t *why) {
    const Core__VolumeSource *src = v->volumesource;
    const char *claim = pod_claim_name(s->arena, s->scene->pod, v);
    const Core__PersistentVolumeClaim *found =
        claim ? s->scene->find(s->scene->find_arg, OBJECT_CLAIM, claim) : NULL;
    const char *conflict = found ? pod_claim_conflict(s->arena, s->scene->pod, v, found) : NULL;
    if (!conflict && found && found->spec && !pod_has_started(s->scene->pod) &&
        REPEATED_HAS(found->spec, accessmodes, "ReadWriteOncePod") &&
        is_in_use(s->scene, claim, s->arena))
        conflict =
            "volume uses the ReadWriteOncePod access mode and is already in use by another pod";
    if (!conflict && (claim || (src && src->hostpath)) && s->scene->claims_are_held)
        conflict = "waiting for the end of a removed pod that may still write to the volume";
    if (conflict) return why_set(why, ERR_NOT_FOUND, "%s", conflict);
    if (pod_volume_check_use(s->scene, v, s->arena, why)) return ERR_UNSUPPORTED;
    if (pod_driver_volume(s->scene, v, s->arena)) return ERR_OK; // pod_mounts.c asks for it
    if (claim) return add_claim(s, claim, false, why);
    if (src && src->image) return ERR_OK; // mounted before the first container that needs it
    const char *dir =
        arena_printf(s->arena, "%s/volumes/%s", pod_dir(s->scene, s->arena), or_empty(v->name));
    if (src && src->hostpath) {
        add(s, NODE__HOST_STEP__KIND__REQUIRE, or_empty(src->hostpath->path))->host_path_type =
            or_empty(src->hostpath->type);
        return ERR_OK;
    }
    Node__HostStep *folder = add(s, NODE__HOST_STEP__KIND__DIRECTORY, dir);
    folder->mode = 0777;
    set_group(s, folder);
    if (!src || src->emptydir) {
        const char *medium = src ? or_empty(src->emptydir->medium) : "";
        if (!*medium) {
            folder->kind = NODE__HOST_STEP__KIND__VOLUME; // keeps the mode that a program gave it
            return ERR_OK;
        }
        if (!streq(medium, "Memory"))
            return why_set(why, ERR_UNSUPPORTED, "the medium \"%s\" is not supported", medium);
        folder->kind = NODE__HOST_STEP__KIND__TMPFS;
        folder->mode = 01777; // as in Kubernetes
        folder->size_limit = memory_volume_bytes(s->scene, src->emptydir);
        return ERR_OK;
    }
    folder->mode = 0755;
    if (src->secret || src->projected) folder->kind = NODE__HOST_STEP__KIND__SECRETS;
    s->volume = add(s, NODE__HOST_STEP__KIND__FILES, dir);
    map_t files CLEANUP(map_done) = {.borrows_keys = true};
    s->files = &files;
    s->files_cap = 0;
    if (src->configmap) {
        const Core__ConfigMapVolumeSource *c = src->configmap;
        return add_config_map(
            s,
            &(object_files_t){ref_name(c->localobjectreference), c->items, c->n_items, c->optional,
                              c->has_defaultmode ? c->defaultmode : FILE_MODE_DEFAULT},
            why);
    }
    if (src->secret) {
        const Core__SecretVolumeSource *c = src->secret;
        return add_secret(
            s,
            &(object_files_t){or_empty(c->secretname), c->items, c->n_items, c->optional,
                              c->has_defaultmode ? c->defaultmode : FILE_MODE_DEFAULT},
            why);
    }
    if (src->downwardapi) {
        const Core__DownwardAPIVolumeSource *d = src->downwardapi;
        return add_downward(s, d->items, d->n_items,
                            d->has_defaultmode ? d->defaultmode : FILE_MODE_DEFAULT, why);
    }
    if (src->projected) return add_projected(s, or_empty(v->name), src->projected, why);
    return why_set(why, ERR_UNSUPPORTED, "this kind of volume is not supported");
}

// Kubernetes skips a volume that no container mounts, so its faults do not hold the pod back. Here
// it is still made if that is possible, for ephemeral containers.
static err_t add_unused_volume(steps_t *s, const Core__Volume *v, why_t *why) {
    size_t first = s->out->n_steps;
    err_t err = add_volume(s, v, why);
    bool has_steps = s->out->n_steps > first;
    if (err == ERR_INVALID || (err == ERR_NOT_FOUND && !has_steps)) return err; // limits, claims
    if (has_steps && s->out->steps[first]->kind == NODE__HOST_STEP__KIND__REQUIRE)
        s->out->n_steps = first;
    else if (has_steps && err)
        s->out->n_steps = first + 1; // the folder, for files that appear later
    return ERR_OK;
}

err_t pod_volume_check(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena,
                       why_t *why) {
    steps_t s = steps_new(scene, arena);
    return add_volume(&s, volume, why);
}

// ---- the pod's folder below the rootDir -------------------------------------------------------
static const char *pod_links_folder(const pod_scene_t *s, arena_t *arena) {
    return arena_printf(arena, "%s/pods/%s", s->args->root_dir, or_empty(s->pod->metadata->uid));
}

// Returns the path below volumes/ at which Kubernetes has the volume, or NULL if it gets no link.
static const char *volume_link_name(const steps_t *s, const Core__Volume *v) {
    if (!v->volumesource || v->volumesource->emptydir)
        return arena_printf(s->arena, "kubernetes.io~empty-dir/%s", or_empty(v->name));
    const Core__PersistentVolume *volume = pod_persistent_volume(s->scene, v, s->arena);
    if (!volume || volume_has_driver(volume) || streq(or_empty(volume->spec->volumemode), "Block"))
        return NULL;
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    const char *name = or_empty(object_meta_read(&volume->base)->name);
    if (!source || source->hostpath) return NULL;
    if (source->local) return arena_printf(s->arena, "kubernetes.io~local-volume/%s", name);
    // The driver of an inline volume with the same name would mount it through the link.
    const Core__Volume *other = REPEATED_NAMED(s->scene->pod->spec, volumes, name);
    if (other && other->volumesource && other->volumesource->csi) return NULL;
    return arena_printf(s->arena, "kubernetes.io~csi/%s/mount", name);
}

static void add_pod_links(steps_t *s) {
    const Core__PodSpec *spec = s->scene->pod->spec;
    const char *folder = pod_links_folder(s->scene, s->arena);
    add(s, NODE__HOST_STEP__KIND__POD_LINK, folder);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const char *name = volume_link_name(s, spec->volumes[i]);
        const char *target = name ? pod_volume_path(s->scene, spec->volumes[i], s->arena) : NULL;
        if (target && path_stays_below(name))
            add(s, NODE__HOST_STEP__KIND__POD_LINK,
                arena_printf(s->arena, "%s/volumes/%s", folder, name))
                ->source = target;
    }
}

// ---- the pod's cgroup -------------------------------------------------------------------------
const char *all_pods_cgroup(const kubelet_args_t *args, arena_t *arena) {
    return arena_printf(arena, "%s/kubepods", args->cgroup_root);
}

const char *pod_cgroup(const pod_scene_t *s, arena_t *arena) {
    const char *qos = pod_running_qos_class(s->pod);
    const char *level = streq(qos, "Guaranteed")  ? ""
                        : streq(qos, "Burstable") ? "/burstable"
                                                  : "/besteffort";
    return arena_printf(arena, "%s%s/pod%s", all_pods_cgroup(s->args, arena), level,
                        or_empty(s->pod->metadata->uid));
}

// A quarter of the process ids stays for containerd, which needs some to stop a pod.
static void add_parent_cgroup(steps_t *s) {
    const kubelet_args_t *args = s->scene->args;
    int64_t allocatable = args->memory_bytes - args->reserved_memory_bytes;
    Node__HostStep *step = add(s, NODE__HOST_STEP__KIND__CGROUP, all_pods_cgroup(args, s->arena));
    step->is_parent = true;
    step->memory_limit = allocatable > 0 ? allocatable : 0;
    step->pids_limit = args->pids_max - args->pids_max / 4;
}

static void add_cgroup(steps_t *s) {
    const kubelet_args_t *args = s->scene->args;
    cgroup_limits_t limits =
        s->scene->limits ? *s->scene->limits : pod_cgroup_limits(s->scene->pod);
    Node__HostStep *step = add(s, NODE__HOST_STEP__KIND__CGROUP, pod_cgroup(s->scene, s->arena));
    step->cpu_shares = limits.cpu_shares;
    step->cpu_quota_us = limits.cpu_quota_us;
    step->memory_limit = limits.memory_bytes;
    step->pids_limit = args->pod_pids_max ? args->pod_pids_max : args->pids_max / 2;
}

Node__HostPrepare *pod_cgroup_steps(const pod_scene_t *scene, arena_t *arena) {
    steps_t s = steps_new(scene, arena);
    add_cgroup(&s);
    return s.out;
}

Node__HostPrepare *class_cgroup_steps(const kubelet_args_t *args, int64_t burstable_shares,
                                      arena_t *arena) {
    steps_t s = steps_new(NULL, arena);
    const char *all = all_pods_cgroup(args, arena);
    add(&s, NODE__HOST_STEP__KIND__CGROUP, arena_printf(arena, "%s/besteffort", all))->cpu_shares =
        cpu_shares_of(0);
    add(&s, NODE__HOST_STEP__KIND__CGROUP, arena_printf(arena, "%s/burstable", all))->cpu_shares =
        burstable_shares;
    return s.out;
}

static int64_t group_of(const Core__PodSpec *spec) {
    const Core__PodSecurityContext *security = spec->securitycontext;
    return security && security->has_fsgroup ? security->fsgroup : -1;
}

err_t pod_host_steps(const pod_scene_t *scene, arena_t *arena, Node__HostPrepare **ret_steps,
                     const char **ret_volume, why_t *why) {
    steps_t s = steps_new(scene, arena);
    const Core__PodSpec *spec = scene->pod->spec;
    const Meta__ObjectMeta *meta = scene->pod->metadata;
    add(&s, NODE__HOST_STEP__KIND__DIRECTORY, pod_dir(scene, arena))->mode = 0750;
    const char *logs = pod_log_dir(scene->args, or_empty(meta->namespace_), or_empty(meta->name),
                                   or_empty(meta->uid), arena);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        add(&s, NODE__HOST_STEP__KIND__DIRECTORY,
            arena_printf(arena, "%s/%s", logs, or_empty(spec->initcontainers[i]->name)));
    for (size_t i = 0; i < spec->n_containers; i++)
        add(&s, NODE__HOST_STEP__KIND__DIRECTORY,
            arena_printf(arena, "%s/%s", logs, or_empty(spec->containers[i]->name)));
    if (pod_has_own_users(spec)) s.out->user_range_of = pod_dir(scene, arena);
    add_parent_cgroup(&s);
    add_cgroup(&s);
    add_pod_links(&s);
    s.group = group_of(spec);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        // Files get the pod's ids.
        err_t err = i ? ERR_OK : pod_dev_ids_check(spec, scene->last_dev_id, why);
        if (!err)
            err = pod_mounts_volume(spec, spec->volumes[i])
                      ? add_volume(&s, spec->volumes[i], why)
                      : add_unused_volume(&s, spec->volumes[i], why);
        *ret_volume = or_empty(spec->volumes[i]->name);
        if (err) return err;
    }
    *ret_steps = s.out;
    return ERR_OK;
}

static bool is_of_kind(const Core__PersistentVolume *volume, const char *kind) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    return streq(kind, source->hostpath ? "hostPath"
                       : source->local
                           ? "local"
                           : or_empty(object_annotation(&volume->base, ANNOTATION_FORMER_KIND)));
}

Node__HostMeasure *pod_group_change(const pod_scene_t *scene, arena_t *arena) {
    const Core__PodSpec *spec = scene->pod->spec;
    if (group_of(spec) < 0) return NULL;
    Node__HostMeasure *walk = MSG_NEW(arena, Node__HostMeasure, node__host_measure__descriptor);
    walk->gives_to = MSG_NEW(arena, Node__VolumeGroup, node__volume_group__descriptor);
    walk->gives_to->id = group_of(spec);
    walk->gives_to->only_if_top_differs =
        streq(or_empty(spec->securitycontext->fsgroupchangepolicy), "OnRootMismatch");
    walk->paths = ARENA_ARRAY(arena, const char *, spec->n_volumes + 1);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const char *claim = pod_claim_name(arena, scene->pod, spec->volumes[i]);
        const Core__PersistentVolume *volume = claim ? claimed(scene, claim, NULL) : NULL;
        const char *path = volume ? path_of_volume(scene, volume, arena) : NULL;
        if (!path || is_of_kind(volume, "hostPath")) continue;
        if (streq(or_empty(volume->spec->volumemode), "Block")) continue;
        if (!pod_mounts_volume(spec, spec->volumes[i])) continue;
        if (is_of_kind(volume, "local") && is_in_use(scene, claim, arena)) continue;
        if (!pod_volume_is_read_only(scene, spec->volumes[i], arena))
            walk->paths[walk->n_paths++] = path;
    }
    return walk->n_paths ? walk : NULL;
}

static bool is_made_of_objects(const Core__VolumeSource *src) {
    return src && (src->configmap || src->secret || src->downwardapi || src->projected);
}

Node__HostPrepare *pod_file_steps(const pod_scene_t *scene, arena_t *arena) {
    steps_t s = steps_new(scene, arena);
    const Core__PodSpec *spec = scene->pod->spec;
    s.group = group_of(spec);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        why_t why;
        size_t first = s.out->n_steps;
        if (!is_made_of_objects(spec->volumes[i]->volumesource)) continue;
        err_t err = add_volume(&s, spec->volumes[i], &why);
        // A step for the volume's folder comes first: that is there.
        if (!err) s.out->steps[first] = s.out->steps[first + 1];
        s.out->n_steps = first + !err;
    }
    return s.out;
}

// ---- a container's files ----------------------------------------------------------------------
const char *pod_subpath_mount(const pod_scene_t *scene, const char *container, size_t mount,
                              arena_t *arena) {
    return arena_printf(arena, "%s/subpaths/%s/%zu", pod_dir(scene, arena), container, mount);
}

// A sub-path that is missing becomes a folder; what is there stays what it is.
static void add_subpath(steps_t *s, const Core__VolumeMount *mount, env_t *env,
                        const char *mount_at) {
    const Core__PodSpec *spec = s->scene->pod->spec;
    const char *sub = mount->subpath;
    if (!is_empty(mount->subpathexpr) && env_expand(env, mount->subpathexpr, &sub, NULL)) return;
    for (size_t k = 0; k < spec->n_volumes && !is_empty(sub); k++) {
        const Core__VolumeSource *src = spec->volumes[k]->volumesource;
        if (!streq(or_empty(spec->volumes[k]->name), or_empty(mount->name)) ||
            (src && !src->emptydir && !src->hostpath && !src->persistentvolumeclaim &&
             !src->ephemeral && !src->image && !src->csi && !src->nfs))
            continue;
        const char *base = pod_volume_path(s->scene, spec->volumes[k], s->arena);
        if (!base) continue; // said when the container is made
        Node__HostStep *step = add(s, NODE__HOST_STEP__KIND__SUBPATH, base);
        step->below = sub;
        // An expression gives each pod a new folder, so its absence says nothing.
        if (src && src->hostpath && is_empty(mount->subpathexpr))
            step->host_path_type = "DirectoryOrCreate";
        step->mount_at = mount_at;
    }
}

typedef struct mount_place {
    const char *path;                 // "a/b/" for "//a/b"
    size_t mount;                     // its index in the container
    const struct mount_place *around; // the innermost other mount that it lies in; NULL: none
} mount_place_t;

static int mount_place_order(const void *left, const void *right) {
    const mount_place_t *a = *(mount_place_t *const *)left, *b = *(mount_place_t *const *)right;
    int order = strcmp(a->path, b->path);
    return order ? order : (a->mount > b->mount) - (a->mount < b->mount);
}

static const char *mount_place_path(arena_t *arena, const char *path) {
    char *out = ARENA_ARRAY(arena, char, strlen(path) + 2), *to = out;
    for (; *path; path++) {
        if (*path == '/') continue;
        *to++ = *path;
        if (!path[1] || path[1] == '/') *to++ = '/';
    }
    return out;
}

// Returns one place for each mount. In sorted order, the paths below a folder follow it directly,
// so the time does not grow with the square of the mounts.
static const mount_place_t *find_mount_places(arena_t *arena, const Core__Container *c) {
    size_t len = c->n_volumemounts;
    mount_place_t *all = ARENA_ARRAY(arena, mount_place_t, len + 1);
    mount_place_t **sorted = ARENA_ARRAY(arena, mount_place_t *, len + 1);
    for (size_t i = 0; i < len; i++) {
        all[i] = (mount_place_t){
            .path = mount_place_path(arena, or_empty(c->volumemounts[i]->mountpath)), .mount = i};
        sorted[i] = &all[i];
    }
    budget_sort(sorted, len, sizeof(void *), mount_place_order);
    for (size_t i = 1; i < len; i++) {
        const char *path = sorted[i]->path;
        const mount_place_t *around = sorted[i - 1];
        while (around && (!has_prefix(path, around->path) || streq(path, around->path)))
            around = around->around;
        sorted[i]->around = around;
    }
    return all;
}

// Returns the path on the host that a mount shows, or NULL.
static const char *source_of(const steps_t *s, const Core__VolumeMount *mount, env_t *env,
                             bool *ret_is_made) {
    const Core__PodSpec *spec = s->scene->pod->spec;
    const char *sub = or_empty(mount->subpath);
    if (!is_empty(mount->subpathexpr) && env_expand(env, mount->subpathexpr, &sub, NULL))
        return NULL;
    for (size_t i = 0; i < spec->n_volumes && path_stays_below(sub); i++) {
        if (!streq(or_empty(spec->volumes[i]->name), or_empty(mount->name))) continue;
        const char *base = pod_volume_path(s->scene, spec->volumes[i], s->arena);
        *ret_is_made = is_made_of_objects(spec->volumes[i]->volumesource);
        return base && *sub ? arena_printf(s->arena, "%s/%s", base, sub) : base;
    }
    return NULL;
}

// Adds the mount point of a mount that lies in a volume of configuration files.
static void add_mount_point(steps_t *s, const Core__Container *c, const mount_place_t *place,
                            env_t *env) {
    if (!place->around) return;
    const Core__VolumeMount *mount = c->volumemounts[place->mount];
    bool is_made = false;
    const char *folder = source_of(s, c->volumemounts[place->around->mount], env, &is_made);
    const char *below = place->path + strlen(place->around->path);
    const char *rest = arena_strndup(s->arena, below, strlen(below) - 1);
    if (!folder || !is_made || !path_stays_below(rest)) return;
    const char *subpath = pod_subpath_mount(s->scene, c->name, place->mount, s->arena);
    const char *source = source_of(s, mount, env, &is_made);
    // By name, a link of the pod could lead to any file of the node.
    for (size_t i = 0; i < s->out->n_steps; i++)
        if (streq(or_empty(s->out->steps[i]->mount_at), subpath)) source = subpath;
    if (source)
        add(s, NODE__HOST_STEP__KIND__MOUNT_POINT, arena_printf(s->arena, "%s/%s", folder, rest))
            ->source = source;
}

static void add_image_volumes(steps_t *s, const Core__Container *c) {
    const Core__PodSpec *spec = s->scene->pod->spec;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__Volume *v = spec->volumes[i];
        if (!v->volumesource || !v->volumesource->image ||
            !REPEATED_NAMED(c, volumemounts, or_empty(v->name)))
            continue;
        add(s, NODE__HOST_STEP__KIND__IMAGE, pod_volume_path(s->scene, v, s->arena))->source =
            or_empty(s->scene->find(s->scene->find_arg, OBJECT_IMAGE, or_empty(v->name)));
    }
}

// The runtime would make an empty folder for a volume whose disk has gone since the pod's start.
static void add_claims_again(steps_t *s, const Core__Container *c) {
    const Core__Pod *pod = s->scene->pod;
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const Core__Volume *v = pod->spec->volumes[i];
        const char *claim = pod_claim_name(s->arena, pod, v);
        if (claim && REPEATED_NAMED(c, volumemounts, or_empty(v->name)) &&
            !pod_driver_volume(s->scene, v, s->arena))
            (void)!add_claim(s, claim, pod_mounts_volume(pod->spec, v), NULL);
    }
}

// It would do the same for a hostPath that must exist, or must not be a directory.
static void add_host_paths_again(steps_t *s, const Core__Container *c) {
    const Core__PodSpec *spec = s->scene->pod->spec;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__Volume *v = spec->volumes[i];
        const Core__HostPathVolumeSource *host = v->volumesource ? v->volumesource->hostpath : NULL;
        if (host && !is_empty(host->type) && !streq(host->type, "DirectoryOrCreate") &&
            REPEATED_NAMED(c, volumemounts, or_empty(v->name)))
            add(s, NODE__HOST_STEP__KIND__REQUIRE, or_empty(host->path))->host_path_type =
                host->type;
    }
}

Node__HostPrepare *pod_container_steps(const pod_scene_t *scene, const pod_member_t *m,
                                       uint32_t attempt, arena_t *arena) {
    steps_t s = steps_new(scene, arena);
    const char *hosts = pod_hosts_text(scene, arena);
    if (m->is_ephemeral) { // the others' folders were made with the pod's
        const Meta__ObjectMeta *meta = scene->pod->metadata;
        const char *logs = pod_log_dir(scene->args, or_empty(meta->namespace_),
                                       or_empty(meta->name), or_empty(meta->uid), arena);
        add(&s, NODE__HOST_STEP__KIND__DIRECTORY,
            arena_printf(arena, "%s/%s", logs, m->spec->name));
    }
    if (hosts) {
        Node__HostStep *file = add(&s, NODE__HOST_STEP__KIND__FILE,
                                   arena_printf(arena, "%s/etc-hosts", pod_dir(scene, arena)));
        file->data = (ProtobufCBinaryData){strlen(hosts), (uint8_t *)hosts};
        file->mode = FILE_MODE_DEFAULT;
    }
    add(&s, NODE__HOST_STEP__KIND__FILE, pod_message_path(scene, m->spec->name, attempt, arena))
        ->mode = 0666;
    add_image_volumes(&s, m->spec);
    add_claims_again(&s, m->spec);
    if (attempt) add_host_paths_again(&s, m->spec);
    env_t env = {.arena = arena};
    // What is wrong with the environment is said when the container is made.
    if (pod_env(scene, m->spec, &env, NULL)) env.len = 0;
    for (size_t i = 0; i < m->spec->n_volumemounts; i++)
        add_subpath(&s, m->spec->volumemounts[i], &env,
                    pod_subpath_mount(scene, m->spec->name, i, arena));
    const mount_place_t *places = find_mount_places(arena, m->spec);
    for (size_t i = 0; i < m->spec->n_volumemounts; i++)
        add_mount_point(&s, m->spec, &places[i], &env);
    return s.out;
}

Node__HostRemove *pod_subpath_folder(const pod_scene_t *scene, arena_t *arena) {
    Node__HostRemove *r = MSG_NEW(arena, Node__HostRemove, node__host_remove__descriptor);
    r->paths = ARENA_ARRAY(arena, const char *, 2); // pod_volume_folders adds one
    r->paths[r->n_paths++] = arena_printf(arena, "%s/subpaths", pod_dir(scene, arena));
    return r;
}

Node__HostRemove *pod_volume_folders(const pod_scene_t *scene, arena_t *arena) {
    Node__HostRemove *r = pod_subpath_folder(scene, arena);
    const char *dir = pod_dir(scene, arena);
    r->image_volumes_of = dir;
    r->links_of = pod_links_folder(scene, arena);
    r->paths[r->n_paths++] = arena_printf(arena, "%s/volumes", dir);
    return r;
}

Node__HostRemove *pod_container_files(const pod_scene_t *scene, const char *container,
                                      uint32_t attempt, arena_t *arena) {
    Node__HostRemove *r = MSG_NEW(arena, Node__HostRemove, node__host_remove__descriptor);
    const Meta__ObjectMeta *meta = scene->pod->metadata;
    const char *logs = pod_log_dir(scene->args, or_empty(meta->namespace_), or_empty(meta->name),
                                   or_empty(meta->uid), arena);
    const char *log = arena_printf(arena, "%s/%s/%u.log", logs, container, attempt);
    r->paths = ARENA_ARRAY(arena, const char *, (size_t)scene->args->log_files_max + 2);
    r->paths[r->n_paths++] = pod_message_path(scene, container, attempt, arena);
    r->paths[r->n_paths++] = log;
    for (int64_t i = 1; i < scene->args->log_files_max; i++)
        r->paths[r->n_paths++] = arena_printf(arena, "%s.%lld", log, (long long)i);
    return r;
}

Node__HostRemove *pod_traces(const pod_scene_t *scene, arena_t *arena) {
    Node__HostRemove *r = MSG_NEW(arena, Node__HostRemove, node__host_remove__descriptor);
    const Meta__ObjectMeta *meta = scene->pod->metadata;
    r->paths = ARENA_ARRAY(arena, const char *, 2);
    r->image_volumes_of = r->paths[r->n_paths++] = pod_dir(scene, arena);
    r->paths[r->n_paths++] = pod_log_dir(scene->args, or_empty(meta->namespace_),
                                         or_empty(meta->name), or_empty(meta->uid), arena);
    r->links_of = pod_links_folder(scene, arena);
    r->cgroups = ARENA_ARRAY(arena, const char *, 3);
    r->cgroups[r->n_cgroups++] = pod_cgroup(scene, arena);
    // A pod that the API no longer has comes without containers, so its class is unknown.
    static const char *const other_levels[] = {"", "/burstable"};
    for (size_t i = 0; !scene->pod->spec->n_containers && i < LENGTH_OF(other_levels); i++)
        r->cgroups[r->n_cgroups++] =
            arena_printf(arena, "%s%s/pod%s", all_pods_cgroup(scene->args, arena), other_levels[i],
                         or_empty(meta->uid));
    return r;
}

// ---- what must be fetched first ---------------------------------------------------------------
typedef struct {
    arena_t *arena;
    object_ref_t *at;
    size_t len, cap;
    map_t seen;
} refs_t;

static void want(refs_t *r, object_kind_t kind, const char *name) {
    if (is_empty(name) || map_put(&r->seen, arena_printf(r->arena, "%d/%s", kind, name), r)) return;
    if (r->len == r->cap) {
        object_ref_t *grown = ARENA_ARRAY(r->arena, object_ref_t, r->cap ? r->cap * 2 : 8);
        if (r->len) memcpy(grown, r->at, r->len * sizeof *grown);
        r->at = grown;
        r->cap = r->cap ? r->cap * 2 : 8;
    }
    r->at[r->len++] = (object_ref_t){kind, name};
}

static void want_of_container(refs_t *r, const Core__Container *c) {
    for (size_t i = 0; i < c->n_volumemounts; i++)
        if (!is_empty(c->volumemounts[i]->recursivereadonly)) want(r, OBJECT_RUNTIME, "status");
    for (size_t i = 0; i < c->n_envfrom; i++) {
        if (c->envfrom[i]->configmapref)
            want(r, OBJECT_CONFIG_MAP, ref_name(c->envfrom[i]->configmapref->localobjectreference));
        if (c->envfrom[i]->secretref)
            want(r, OBJECT_SECRET, ref_name(c->envfrom[i]->secretref->localobjectreference));
    }
    for (size_t i = 0; i < c->n_env; i++) {
        const Core__EnvVarSource *from = c->env[i]->valuefrom;
        if (from && from->configmapkeyref)
            want(r, OBJECT_CONFIG_MAP, ref_name(from->configmapkeyref->localobjectreference));
        if (from && from->secretkeyref)
            want(r, OBJECT_SECRET, ref_name(from->secretkeyref->localobjectreference));
    }
}

size_t pod_object_refs(const Core__Pod *pod, arena_t *arena, object_ref_t **ret_refs) {
    const Core__PodSpec *spec = pod->spec;
    refs_t r = {.arena = arena, .seen.borrows_keys = true};
    const char *ns = or_empty(pod->metadata->namespace_);
    bool has_links = !spec->has_enableservicelinks || spec->enableservicelinks;
    if (has_links) want(&r, OBJECT_SERVICES, ns);
    if (!has_links || !streq(ns, "default")) want(&r, OBJECT_MASTER, "kubernetes");
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        want_of_container(&r, spec->initcontainers[i]);
    for (size_t i = 0; i < spec->n_containers; i++) want_of_container(&r, spec->containers[i]);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        want_of_container(&r, ephemeral_as_container(spec->ephemeralcontainers[i]));
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *src = spec->volumes[i]->volumesource;
        if (src && src->configmap)
            want(&r, OBJECT_CONFIG_MAP, ref_name(src->configmap->localobjectreference));
        if (src && src->secret) want(&r, OBJECT_SECRET, or_empty(src->secret->secretname));
        const char *claim = pod_claim_name(arena, pod, spec->volumes[i]);
        if (claim) want(&r, OBJECT_CLAIM, claim);
        for (size_t k = 0; src && src->projected && k < src->projected->n_sources; k++) {
            const Core__VolumeProjection *one = src->projected->sources[k];
            if (one->configmap)
                want(&r, OBJECT_CONFIG_MAP, ref_name(one->configmap->localobjectreference));
            if (one->secret) want(&r, OBJECT_SECRET, ref_name(one->secret->localobjectreference));
            if (one->serviceaccounttoken)
                want(&r, OBJECT_TOKEN, token_name(arena, or_empty(spec->volumes[i]->name), k));
        }
    }
    for (size_t i = 0; i < spec->n_imagepullsecrets; i++)
        want(&r, OBJECT_SECRET, ref_name(spec->imagepullsecrets[i]));
    want(&r, OBJECT_RUNTIME_CLASS, or_empty(spec->runtimeclassname));
    if (pod_has_own_users(spec) ||
        (spec->securitycontext && !is_empty(spec->securitycontext->supplementalgroupspolicy)))
        want(&r, OBJECT_RUNTIME, "status");
    map_done(&r.seen);
    *ret_refs = r.at;
    return r.len;
}

Authentication__TokenRequest *pod_token_request(const Core__Pod *pod, const char *audience,
                                                int64_t lifetime_s, arena_t *arena) {
    Authentication__TokenRequest *request =
        msg_new(arena, &authentication__token_request__descriptor);
    Authentication__TokenRequestSpec *spec = request->spec =
        msg_new(arena, &authentication__token_request_spec__descriptor);
    if (!is_empty(audience)) {
        spec->audiences = arena_dup(arena, &audience, sizeof audience);
        spec->n_audiences = 1;
    }
    spec->has_expirationseconds = lifetime_s != 0;
    spec->expirationseconds = lifetime_s;
    spec->boundobjectref = msg_new(arena, &authentication__bound_object_reference__descriptor);
    spec->boundobjectref->kind = "Pod";
    spec->boundobjectref->apiversion = "v1";
    spec->boundobjectref->name = pod->metadata->name;
    spec->boundobjectref->uid = pod->metadata->uid;
    return request;
}
