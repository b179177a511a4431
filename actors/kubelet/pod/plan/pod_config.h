// pod_config - from a pod's spec to what the runtime and the host are asked for.
//
// Pure: renders CRI's configurations and the host's steps; reads nothing. What the pod refers to
// (config maps, secrets) is looked up in the scene; a missing one is an error with Kubernetes'
// text.
//
//     DATA/pods/UID/etc-hosts · volumes/NAME/… · containers/NAME/ATTEMPT (termination message)
//     LOGS/NS_POD_UID/CONTAINER/ATTEMPT.log
#pragma once
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "cri/cri.pb-c.h"
#include "k8s/authentication_v1.pb-c.h"
#include "troupe/node.pb-c.h"

// What a pod refers to: by name and in its own namespace, but for OBJECT_MASTER, OBJECT_VOLUME and
// those after it.
typedef enum {
    OBJECT_CONFIG_MAP, // Core__ConfigMap
    OBJECT_SECRET,     // Core__Secret
    OBJECT_MASTER,     // Core__Service: default/kubernetes, of which every container is told
    OBJECT_SERVICES,   // Api__ListReply: the namespace's services, with enableServiceLinks
    OBJECT_TOKEN,      // Authentication__TokenRequest: for a projected volume; named VOLUME/SOURCE
    OBJECT_CLAIM,      // Core__PersistentVolumeClaim
    OBJECT_VOLUME,     // Core__PersistentVolume that a claim names
    OBJECT_DNS,        // Core__Service: kube-system/kube-dns, whose address pods ask for names
    OBJECT_RUNTIME_CLASS, // Node__RuntimeClass
    OBJECT_RUNTIME,       // Cri__StatusResponse, named "status": the features of the runtime
    // The next two are texts, and are not fetched.
    OBJECT_FILE_VALUE, // the value of a fileKeyRef, named CONTAINER/INDEX-OF-THE-VARIABLE
    OBJECT_IMAGE,      // the runtime's id of the image of a volume, by the volume's name
} object_kind_t;

typedef struct {
    const kubelet_args_t *args; // filled
    const char *node;
    const Core__Pod *pod;
    const char *pod_ip, *host_ip;               // "" while unknown
    const char *second_pod_ip, *second_host_ip; // with dual stack; else NULL
    const char *resolv_conf, *hosts;            // the node's files, where pod_resolver.h needs them
    const char *last_dns_ip;                    // counts without OBJECT_DNS; may be NULL
    bool has_other_resolv_conf;                 // it is not the text of /etc/resolv.conf
    bool is_on_dev_machine;                     // see dev_machine.h
    int64_t last_dev_id;                        // the highest user or group id there
    uint32_t first_user;           // the first id in its user namespace; 0: none, or not known yet
    const cgroup_limits_t *limits; // the limits of the pod's cgroup; NULL: those of the spec
    const char *claims_in_use;     // as in PodWish; NULL: none
    bool claims_are_held;          // as in PodWish
    // What the pod refers to, unpacked as object_kind_t says; NULL: it is not there.
    const void *(*find)(void *arg, object_kind_t kind, const char *name);
    void *find_arg;
} pod_scene_t;

// Labels and annotations by which containers are known again, as every Kubernetes tool expects
// them.
#define LABEL_POD_NAME            "io.kubernetes.pod.name"
#define LABEL_POD_NAMESPACE       "io.kubernetes.pod.namespace"
#define LABEL_POD_UID             "io.kubernetes.pod.uid"
#define LABEL_CONTAINER_NAME      "io.kubernetes.container.name"
#define ANNOTATION_HASH           "io.kubernetes.container.hash"
#define ANNOTATION_RESTARTS       "io.kubernetes.container.restartCount"
#define ANNOTATION_GRACE          "io.kubernetes.pod.terminationGracePeriod"
#define ANNOTATION_MESSAGE        "io.kubernetes.container.terminationMessagePath"
#define ANNOTATION_MESSAGE_POLICY "io.kubernetes.container.terminationMessagePolicy"
#define ANNOTATION_SIZE           "troupe.io/container-size" // that it was created with
// A sandbox has its pod's grace period if the pod has lasting data.
#define ANNOTATION_DATA_GRACE     "troupe.io/data-grace-period"

static inline const char *container_label(const Cri__Container *c, const char *key) {
    for (size_t i = 0; i < c->n_labels; i++)
        if (streq(c->labels[i]->key, key)) return c->labels[i]->value;
    return "";
}

static inline bool pod_has_own_users(const Core__PodSpec *spec) {
    return spec->has_hostusers && !spec->hostusers;
}
// Returns the runtime handler of a new sandbox; "" is the default. An error means that the pod
// would not be isolated as its spec says.
err_t pod_sandbox_handler(const pod_scene_t *scene, const char **ret_handler, why_t *why) MUST_USE;
// Returns whether the runtime can make the pod's mounts recursively read-only.
bool pod_has_recursive_mounts(const pod_scene_t *scene);
Cri__PodSandboxConfig *pod_sandbox_config(const pod_scene_t *scene, uint32_t attempt,
                                          arena_t *arena);
// The member's image must be known. ERR_INVALID and Kubernetes' text: configmap "x" not found, …
err_t pod_container_config(const pod_scene_t *scene, const pod_member_t *member, uint32_t attempt,
                           const char *image_ref, arena_t *arena, Cri__ContainerConfig **ret_config,
                           why_t *why) MUST_USE;
// Before the sandbox: folders, volumes, cgroup. ERR_NOT_FOUND, ERR_UNSUPPORTED; `ret_volume` names
// the culprit.
err_t pod_host_steps(const pod_scene_t *scene, arena_t *arena, Node__HostPrepare **ret_steps,
                     const char **ret_volume, why_t *why) MUST_USE;
// Returns the error that pod_host_steps ignores for a volume that only ephemeral containers mount.
err_t pod_volume_check(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena,
                       why_t *why) MUST_USE;
// The files of its volumes that are made from objects: a step of kind FILES each. Volumes that lack
// an object are left out.
Node__HostPrepare *pod_file_steps(const pod_scene_t *scene, arena_t *arena);
// The pod's cgroup alone, with the scene's limits.
Node__HostPrepare *pod_cgroup_steps(const pod_scene_t *scene, arena_t *arena);
// Before a container: the pod's /etc/hosts, the file for its last words, sub-paths, mount points.
Node__HostPrepare *pod_container_steps(const pod_scene_t *scene, const pod_member_t *member,
                                       uint32_t attempt, arena_t *arena);
// Where the sub-path of a container's n-th mount is mounted for the runtime.
const char *pod_subpath_mount(const pod_scene_t *scene, const char *container, size_t mount,
                              arena_t *arena);
// Sub-paths are mounted from volumes: they go first.
Node__HostRemove *pod_volume_folders(const pod_scene_t *scene, arena_t *arena);
// Returns the request that removes only the mounts of its sub-paths.
Node__HostRemove *pod_subpath_folder(const pod_scene_t *scene, arena_t *arena);
// The pod's folder, its logs, and its cgroup.
Node__HostRemove *pod_traces(const pod_scene_t *scene, arena_t *arena);

typedef struct {
    object_kind_t kind;
    const char *name;
} object_ref_t;
static inline bool object_is_of_services(object_kind_t kind) {
    return kind == OBJECT_MASTER || kind == OBJECT_SERVICES || kind == OBJECT_DNS;
}
size_t pod_object_refs(const Core__Pod *pod, arena_t *arena, object_ref_t **ret_refs);
// Returns the request for a token that is bound to the pod. "" and 0 are the defaults.
Authentication__TokenRequest *pod_token_request(const Core__Pod *pod, const char *audience,
                                                int64_t lifetime_s, arena_t *arena);

// Returns the PersistentVolume behind a volume of the pod, or NULL.
const Core__PersistentVolume *pod_persistent_volume(const pod_scene_t *scene,
                                                    const Core__Volume *volume, arena_t *arena);
// Where a volume of the pod is on the host; NULL: its claim has no volume that this node can mount.
const char *pod_volume_path(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena);
// Returns the request that gives the files of its claims to its fsGroup. NULL: there are none.
Node__HostMeasure *pod_group_change(const pod_scene_t *scene, arena_t *arena);
#define IMAGE_VOLUMES_FOLDER "images"  // in a pod's folder
#define VOLUMES_FOLDER       "volumes" // of the built-in provisioners, below the data folder
// In a pod's folder: a file for each built-in volume that the pod uses, named as the volume's
// folder. It holds "NAMESPACE/POD", and exists also while no container runs.
#define POD_CLAIMS_FOLDER    "volumes/.claims"
#define SIZED_VOLUME_MOUNT   "mount" // in the folder of a sized volume
// Returns such a volume for host/NODE, as BOUND or RELEASED. It shares the volume's strings.
Node__LocalVolume *local_volume_describe(const Core__PersistentVolume *volume, arena_t *arena);
// Returns the folder of a volume of those provisioners. NULL: it is another one, or its name is
// wrong.
const char *local_volume_folder(const kubelet_args_t *args, const Core__PersistentVolume *volume,
                                arena_t *arena);

// Paths; in the arena.
const char *pod_dir(const pod_scene_t *scene, arena_t *arena);
const char *pod_cgroup(const pod_scene_t *scene, arena_t *arena); // below the hierarchy's root
const char *all_pods_cgroup(const kubelet_args_t *args, arena_t *arena);
// Returns the steps that set the CPU weights of the cgroups between that one and those of pods.
Node__HostPrepare *class_cgroup_steps(const kubelet_args_t *args, int64_t burstable_shares,
                                      arena_t *arena);
const char *pod_log_dir(const kubelet_args_t *args, const char *ns, const char *name,
                        const char *uid, arena_t *arena);
const char *pod_message_path(const pod_scene_t *scene, const char *container, uint32_t attempt,
                             arena_t *arena);
// Returns the logs and the termination message of one container.
Node__HostRemove *pod_container_files(const pod_scene_t *scene, const char *container,
                                      uint32_t attempt, arena_t *arena);
// Relative, and without a way up.
bool path_stays_below(const char *path);
// Of the definition; a resize does not change it.
uint32_t container_hash(const Core__Container *c);
uint32_t container_hash_with_size(const Core__Container *c); // that earlier versions wrote
Cri__LinuxContainerResources *container_resources(const pod_scene_t *scene,
                                                  const Core__Container *c, arena_t *arena);
// "TCP/8080" or a port's name in the container -> its number; 0: none.
uint32_t container_port(const Core__Container *c, const Intstr__IntOrString *port);
