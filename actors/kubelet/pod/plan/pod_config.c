#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/apparmor.h"
#include "actors/kubelet/pod/plan/pod_dev_ids.h"
#include "actors/kubelet/pod/plan/pod_driver_volumes.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/plan/pod_resources.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/plan/sim_script.h"
#include "k8s/node_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/values/quantity.h"
#include "runtime/format/number.h"
#include "runtime/linux/dev_machine.h"

// The runtime's lists have the labels and annotations of all pods, and must fit into one message.
// Troupe reads none of these two.
enum { LISTED_LABELS_MAX = 50, LISTED_PATH_MAX = 256 };

enum { KERNEL_HOSTNAME_MAX = 64 };

// What even root inside a container shall not see, respectively not change (unless privileged).
static const char *const masked_paths[] = {"/proc/asound",      "/proc/acpi",
                                           "/proc/interrupts",  "/proc/kcore",
                                           "/proc/keys",        "/proc/latency_stats",
                                           "/proc/timer_list",  "/proc/timer_stats",
                                           "/proc/sched_debug", "/proc/scsi",
                                           "/sys/firmware",     "/sys/devices/virtual/powercap"};
static const char *const readonly_paths[] = {"/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys",
                                             "/proc/sysrq-trigger"};

// Generated map entries all have the layout { base, key, value }: one helper for each type.
#define ADD_ENTRY(arena, owner, field, type, descriptor, k, v) \
    do {                                                       \
        type *entry_ = MSG_NEW((arena), type, descriptor);     \
        entry_->key = (k);                                     \
        entry_->value = (v);                                   \
        (owner)->field[(owner)->n_##field++] = entry_;         \
    } while (0)

static const char *str_number(arena_t *arena, int64_t n) {
    return arena_printf(arena, "%lld", (long long)n);
}

// ---- namespaces, security ---------------------------------------------------------------------
// Returns a list with one mapping, for users and for groups.
static Cri__IDMapping **id_mappings(const pod_scene_t *s, arena_t *arena) {
    Cri__IDMapping **list = ARENA_ARRAY(arena, Cri__IDMapping *, 1);
    list[0] = MSG_NEW(arena, Cri__IDMapping, cri__idmapping__descriptor);
    list[0]->host_id = s->first_user;
    list[0]->length = USER_RANGE_IDS;
    return list;
}

static Cri__NamespaceOption *namespaces(const pod_scene_t *s, arena_t *arena) {
    const Core__PodSpec *spec = s->pod->spec;
    Cri__NamespaceOption *n =
        MSG_NEW(arena, Cri__NamespaceOption, cri__namespace_option__descriptor);
    n->network = spec->hostnetwork ? CRI__NAMESPACE_MODE__NODE : CRI__NAMESPACE_MODE__POD;
    n->ipc = spec->hostipc ? CRI__NAMESPACE_MODE__NODE : CRI__NAMESPACE_MODE__POD;
    // Never left to the enum's zero: that means a pid namespace for the whole pod.
    n->pid = spec->hostpid                 ? CRI__NAMESPACE_MODE__NODE
             : spec->shareprocessnamespace ? CRI__NAMESPACE_MODE__POD
                                           : CRI__NAMESPACE_MODE__CONTAINER;
    if (!s->first_user) return n;
    n->userns_options = MSG_NEW(arena, Cri__UserNamespace, cri__user_namespace__descriptor);
    n->userns_options->mode = CRI__NAMESPACE_MODE__POD;
    n->userns_options->uids = n->userns_options->gids = id_mappings(s, arena);
    n->userns_options->n_uids = n->userns_options->n_gids = 1;
    return n;
}

static Cri__SecurityProfile *profile_of(const pod_scene_t *scene, const Core__SeccompProfile *p,
                                        arena_t *arena) {
    Cri__SecurityProfile *s =
        MSG_NEW(arena, Cri__SecurityProfile, cri__security_profile__descriptor);
    const char *type = p ? or_empty(p->type) : "";
    s->profile_type = streq(type, "RuntimeDefault")
                          ? CRI__SECURITY_PROFILE__PROFILE_TYPE__RuntimeDefault
                      : streq(type, "Localhost") ? CRI__SECURITY_PROFILE__PROFILE_TYPE__Localhost
                                                 : CRI__SECURITY_PROFILE__PROFILE_TYPE__Unconfined;
    if (streq(type, "Localhost"))
        s->localhost_ref = arena_printf(arena, "%s/%s", or_empty(scene->args->seccomp_dir),
                                        or_empty(p->localhostprofile));
    return s;
}

static Cri__Int64Value *number(arena_t *arena, int64_t value) {
    Cri__Int64Value *v = MSG_NEW(arena, Cri__Int64Value, cri__int64_value__descriptor);
    v->value = value;
    return v;
}

static void set_user(const Core__PodSecurityContext *p, const Core__SecurityContext *c,
                     arena_t *arena, Cri__Int64Value **ret_user, Cri__Int64Value **ret_group) {
    if (c && c->has_runasuser)
        *ret_user = number(arena, c->runasuser);
    else if (p && p->has_runasuser)
        *ret_user = number(arena, p->runasuser);
    if (c && c->has_runasgroup)
        *ret_group = number(arena, c->runasgroup);
    else if (p && p->has_runasgroup)
        *ret_group = number(arena, p->runasgroup);
}

// A PersistentVolume can name the group that has access to its files.
static size_t groups_of(const pod_scene_t *s, arena_t *arena, int64_t **ret_groups) {
    const Core__PodSpec *spec = s->pod->spec;
    const Core__PodSecurityContext *p = spec->securitycontext;
    size_t len = 0, listed = p ? p->n_supplementalgroups : 0;
    int64_t *groups = ARENA_ARRAY(arena, int64_t, listed + spec->n_volumes + 1);
    for (size_t i = 0; i < listed; i++) groups[len++] = p->supplementalgroups[i];
    if (p && p->has_fsgroup) groups[len++] = p->fsgroup;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__PersistentVolume *volume = pod_persistent_volume(s, spec->volumes[i], arena);
        if (volume && number_parse(object_annotation(&volume->base, "pv.beta.kubernetes.io/gid"), 0,
                                   INT32_MAX, &groups[len]))
            len++;
    }
    *ret_groups = groups;
    return len;
}

// ---- features of the runtime ------------------------------------------------------------------
// A runtime ignores fields that it does not know, so they are sent only if it lists the feature.
static err_t find_handler(const pod_scene_t *s, const char **ret_handler, why_t *why) {
    const Core__PodSpec *spec = s->pod->spec;
    *ret_handler = "";
    if (is_empty(spec->runtimeclassname)) return ERR_OK;
    const Node__RuntimeClass *class =
        s->find(s->find_arg, OBJECT_RUNTIME_CLASS, spec->runtimeclassname);
    if (!class)
        return why_set(why, ERR_NOT_FOUND, "runtimeclass.node.k8s.io \"%s\" not found",
                       spec->runtimeclassname);
    *ret_handler = or_empty(class->handler);
    return ERR_OK;
}

static Cri__RuntimeHandlerFeatures features_of(const pod_scene_t *s) {
    const Cri__StatusResponse *runtime = s->find(s->find_arg, OBJECT_RUNTIME, "status");
    const char *handler;
    bool is_known = runtime && !find_handler(s, &handler, NULL);
    for (size_t i = 0; is_known && i < runtime->n_runtime_handlers; i++) {
        const Cri__RuntimeHandler *h = runtime->runtime_handlers[i];
        if (streq(h->name, handler) && h->features) return *h->features;
    }
    return (Cri__RuntimeHandlerFeatures){.recursive_read_only_mounts = s->args->simulated};
}

bool pod_has_recursive_mounts(const pod_scene_t *s) {
    return features_of(s).recursive_read_only_mounts;
}

static err_t check_user_namespace(const pod_scene_t *s, why_t *why) {
    if (s->is_on_dev_machine && pod_has_own_users(s->pod->spec))
        return why_set(why, ERR_UNSUPPORTED,
                       "hostUsers: false needs more user ids than a node of `troupe dev` has");
    if (!pod_has_own_users(s->pod->spec) || s->args->simulated ||
        (s->first_user && features_of(s).user_namespaces))
        return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED,
                   "hostUsers: false is not supported by the container runtime; that needs "
                   "containerd 2 with runc 1.2 or crun 1.9");
}

err_t pod_sandbox_handler(const pod_scene_t *s, const char **ret_handler, why_t *why) {
    arena_t arena CLEANUP(arena_done) = {0};
    const char *name = pod_kernel_hostname(s, &arena);
    if (strlen(name) > KERNEL_HOSTNAME_MAX)
        return why_set(why, ERR_INVALID,
                       "FQDN %s is too long (%d characters is the max, %zu characters requested)",
                       name, KERNEL_HOSTNAME_MAX, strlen(name));
    err_t err = find_handler(s, ret_handler, why);
    if (!err) err = pod_dev_ids_check(s->pod->spec, s->last_dev_id, why);
    return err ? err : check_user_namespace(s, why);
}

static err_t set_recursive_read_only(const pod_scene_t *s, const Core__VolumeMount *wanted,
                                     Cri__Mount *mount, why_t *why) {
    const char *mode = or_empty(wanted->recursivereadonly);
    if (!streq(mode, "Enabled") && !streq(mode, "IfPossible")) return ERR_OK;
    mount->recursive_read_only = features_of(s).recursive_read_only_mounts;
    if (mount->recursive_read_only || streq(mode, "IfPossible")) return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "volume \"%s\" requested recursive read-only mode, but the container runtime "
                   "does not support it; that needs containerd 2",
                   or_empty(wanted->name));
}

static err_t set_groups_policy(const pod_scene_t *s, Cri__LinuxContainerSecurityContext *security,
                               why_t *why) {
    const Core__PodSecurityContext *p = s->pod->spec->securitycontext;
    if (!p || !streq(or_empty(p->supplementalgroupspolicy), "Strict")) return ERR_OK;
    const Cri__StatusResponse *runtime = s->find(s->find_arg, OBJECT_RUNTIME, "status");
    security->supplemental_groups_policy = CRI__SUPPLEMENTAL_GROUPS_POLICY__Strict;
    if (s->args->simulated ||
        (runtime && runtime->features && runtime->features->supplemental_groups_policy))
        return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "the container runtime does not support supplementalGroupsPolicy: Strict; that "
                   "needs containerd 2");
}

static bool is_privileged(const Core__Container *c) {
    return c->securitycontext && c->securitycontext->privileged;
}

// containerd checks a container against the sandbox's configuration that comes with it. So a
// privileged ephemeral container also starts in a sandbox that was made without one.
static bool any_privileged(const Core__PodSpec *spec) {
    bool any = false;
    for (size_t i = 0; i < spec->n_containers; i++) any |= is_privileged(spec->containers[i]);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        any |= is_privileged(spec->initcontainers[i]);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        any |= is_privileged(ephemeral_as_container(spec->ephemeralcontainers[i]));
    return any;
}

static const char *cgroup_parent(const pod_scene_t *s, arena_t *arena) {
    Node__HostRemove *traces = pod_traces(s, arena);
    return traces->cgroups[0];
}

static Cri__LinuxPodSandboxConfig *sandbox_linux(const pod_scene_t *s, arena_t *arena) {
    const Core__PodSpec *spec = s->pod->spec;
    const Core__PodSecurityContext *p = spec->securitycontext;
    // Containers may be less confined than the process that holds their namespaces.
    static const Core__SeccompProfile confined = {.type = "RuntimeDefault"};
    Cri__LinuxPodSandboxConfig *l =
        MSG_NEW(arena, Cri__LinuxPodSandboxConfig, cri__linux_pod_sandbox_config__descriptor);
    Cri__LinuxSandboxSecurityContext *sec =
        MSG_NEW(arena, Cri__LinuxSandboxSecurityContext,
                cri__linux_sandbox_security_context__descriptor);
    l->cgroup_parent = cgroup_parent(s, arena);
    l->security_context = sec;
    sec->namespace_options = namespaces(s, arena);
    sec->privileged = any_privileged(spec);
    sec->seccomp = profile_of(s, &confined, arena);
    set_user(p, NULL, arena, &sec->run_as_user, &sec->run_as_group);
    // containerd refuses a group without a user.
    if (!sec->run_as_user) sec->run_as_group = NULL;
    sec->n_supplemental_groups = groups_of(s, arena, &sec->supplemental_groups);
    size_t sysctls = p ? p->n_sysctls : 0;
    l->sysctls = ARENA_ARRAY(arena, Cri__LinuxPodSandboxConfig__SysctlsEntry *, sysctls + 1);
    for (size_t i = 0; i < sysctls; i++)
        ADD_ENTRY(arena, l, sysctls, Cri__LinuxPodSandboxConfig__SysctlsEntry,
                  cri__linux_pod_sandbox_config__sysctls_entry__descriptor,
                  or_empty(p->sysctls[i]->name), or_empty(p->sysctls[i]->value));
    return l;
}

static Cri__Protocol protocol_of(const char *name) {
    return streq(or_empty(name), "UDP")    ? CRI__PROTOCOL__UDP
           : streq(or_empty(name), "SCTP") ? CRI__PROTOCOL__SCTP
                                           : CRI__PROTOCOL__TCP;
}

static void add_ports(const pod_scene_t *s, Cri__PodSandboxConfig *c, arena_t *arena) {
    const Core__PodSpec *spec = s->pod->spec;
    size_t all = 0;
    for (size_t i = 0; i < spec->n_containers; i++) all += spec->containers[i]->n_ports;
    c->port_mappings = ARENA_ARRAY(arena, Cri__PortMapping *, all + 1);
    for (size_t i = 0; i < spec->n_containers && !spec->hostnetwork; i++) {
        for (size_t k = 0; k < spec->containers[i]->n_ports; k++) {
            const Core__ContainerPort *port = spec->containers[i]->ports[k];
            if (!port->hostport) continue;
            Cri__PortMapping *m = MSG_NEW(arena, Cri__PortMapping, cri__port_mapping__descriptor);
            m->protocol = protocol_of(port->protocol);
            m->container_port = port->containerport;
            m->host_port = port->hostport;
            m->host_ip = or_empty(port->hostip);
            c->port_mappings[c->n_port_mappings++] = m;
        }
    }
}

Cri__PodSandboxConfig *pod_sandbox_config(const pod_scene_t *s, uint32_t attempt, arena_t *arena) {
    const Meta__ObjectMeta *meta = s->pod->metadata;
    Cri__PodSandboxConfig *c =
        MSG_NEW(arena, Cri__PodSandboxConfig, cri__pod_sandbox_config__descriptor);
    c->metadata = MSG_NEW(arena, Cri__PodSandboxMetadata, cri__pod_sandbox_metadata__descriptor);
    c->metadata->name = or_empty(meta->name);
    c->metadata->namespace_ = or_empty(meta->namespace_);
    c->metadata->uid = or_empty(meta->uid);
    c->metadata->attempt = attempt;
    c->hostname = pod_kernel_hostname(s, arena);
    c->log_directory = pod_log_dir(s->args, or_empty(meta->namespace_), or_empty(meta->name),
                                   or_empty(meta->uid), arena);
    c->dns_config = pod_dns_config(s, arena);
    add_ports(s, c, arena);
    c->labels = ARENA_ARRAY(arena, Cri__PodSandboxConfig__LabelsEntry *, meta->n_labels + 3);
#define LABEL(k, v)                                                 \
    ADD_ENTRY(arena, c, labels, Cri__PodSandboxConfig__LabelsEntry, \
              cri__pod_sandbox_config__labels_entry__descriptor, k, v)
    LABEL(LABEL_POD_NAME, or_empty(meta->name));
    LABEL(LABEL_POD_NAMESPACE, or_empty(meta->namespace_));
    LABEL(LABEL_POD_UID, or_empty(meta->uid));
    // With labels of these names, a sandbox would seem to belong to another pod.
    for (size_t i = 0; i < meta->n_labels && i < LISTED_LABELS_MAX; i++)
        if (!has_prefix(or_empty(meta->labels[i]->key), "io.kubernetes.pod."))
            LABEL(or_empty(meta->labels[i]->key), or_empty(meta->labels[i]->value));
#undef LABEL
    c->annotations = ARENA_ARRAY(arena, Cri__PodSandboxConfig__AnnotationsEntry *, 1);
    if (pod_has_lasting_data(s->pod))
        ADD_ENTRY(arena, c, annotations, Cri__PodSandboxConfig__AnnotationsEntry,
                  cri__pod_sandbox_config__annotations_entry__descriptor, ANNOTATION_DATA_GRACE,
                  str_number(arena, pod_grace_s(s->pod->spec)));
    c->linux = sandbox_linux(s, arena);
    return c;
}

// ---- a container ------------------------------------------------------------------------------
static int64_t oom_score(const pod_scene_t *s, const Core__Container *c) {
    const char *qos = pod_running_qos_class(s->pod);
    if (streq(qos, "Guaranteed") ||
        streq(or_empty(s->pod->spec->priorityclassname), "system-node-critical"))
        return -997;
    if (streq(qos, "BestEffort")) return 1000;
    int64_t memory = container_amount(c, false, "memory", false, 0) + pod_memory_share(s->pod);
    int64_t all = s->args->memory_bytes > 0 ? s->args->memory_bytes : 1;
    // The more of the node's memory was asked for, the later the container is a victim.
    int64_t score = 1000 - 1000 * memory / all;
    return score < 3 ? 3 : score > 999 ? 999 : score;
}

Cri__LinuxContainerResources *container_resources(const pod_scene_t *s, const Core__Container *c,
                                                  arena_t *arena) {
    Cri__LinuxContainerResources *r =
        MSG_NEW(arena, Cri__LinuxContainerResources, cri__linux_container_resources__descriptor);
    int64_t limit = container_limit(s->pod, c, "cpu", true, 0);
    r->cpu_shares = cpu_shares_of(container_amount(c, false, "cpu", true, limit));
    r->cpu_period = CFS_PERIOD_US;
    r->cpu_quota = cpu_quota_us_of(limit);
    r->memory_limit_in_bytes = container_limit(s->pod, c, "memory", false, 0);
    r->oom_score_adj = oom_score(s, c);
    if (s->args->kills_single_process) return r;
    r->unified = ARENA_ARRAY(arena, Cri__LinuxContainerResources__UnifiedEntry *, 1);
    ADD_ENTRY(arena, r, unified, Cri__LinuxContainerResources__UnifiedEntry,
              cri__linux_container_resources__unified_entry__descriptor, "memory.oom.group", "1");
    return r;
}

// Only the spec's user or a numeric one of the image can be compared with root.
static err_t check_not_root(const pod_scene_t *s, const pod_member_t *m, arena_t *arena,
                            why_t *why) {
    const Core__PodSecurityContext *p = s->pod->spec->securitycontext;
    const Core__SecurityContext *own = m->spec->securitycontext;
    const Meta__ObjectMeta *meta = s->pod->metadata;
    bool must = own && own->has_runasnonroot ? own->runasnonroot : p && p->runasnonroot;
    bool of_own = own && own->has_runasuser, of_pod = p && p->has_runasuser;
    bool is_named = !of_own && !of_pod && !is_empty(m->image_username);
    int64_t uid = of_own ? own->runasuser : of_pod ? p->runasuser : m->image_uid;
    if (!must || (uid != 0 && !is_named)) return ERR_OK;
    const char *place =
        arena_printf(arena, "(pod: \"%s_%s(%s)\", container: %s)", or_empty(meta->name),
                     or_empty(meta->namespace_), or_empty(meta->uid), m->spec->name);
    if (of_own || of_pod)
        return why_set(why, ERR_INVALID, "container's runAsUser breaks non-root policy %s", place);
    if (!is_named)
        return why_set(why, ERR_INVALID, "container has runAsNonRoot and image will run as root %s",
                       place);
    return why_set(why, ERR_INVALID,
                   "container has runAsNonRoot and image has non-numeric user (%s), cannot verify "
                   "user is non-root %s",
                   m->image_username, place);
}

// An ephemeral container may see the processes of another one, which runs already.
static void join_target(const pod_scene_t *s, const pod_member_t *m, Cri__NamespaceOption *n) {
    static const char scheme[] = "containerd://";
    const Core__PodSpec *spec = s->pod->spec;
    const Core__PodStatus *status = s->pod->status;
    const char *target = "";
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        if (ephemeral_as_container(spec->ephemeralcontainers[i]) == m->spec)
            target = or_empty(spec->ephemeralcontainers[i]->targetcontainername);
    if (!status || !*target) return;
    const Core__ContainerStatus *found = REPEATED_NAMED(status, containerstatuses, target);
    if (!found) found = REPEATED_NAMED(status, initcontainerstatuses, target);
    if (!found || !has_prefix(or_empty(found->containerid), scheme)) return;
    n->pid = CRI__NAMESPACE_MODE__TARGET;
    n->target_id = found->containerid + strlen(scheme);
}

static Cri__LinuxContainerSecurityContext *security_of(const pod_scene_t *s, const pod_member_t *m,
                                                       arena_t *arena) {
    const Core__PodSecurityContext *p = s->pod->spec->securitycontext;
    const Core__Container *c = m->spec;
    const Core__SecurityContext *own = c->securitycontext;
    Cri__LinuxContainerSecurityContext *x =
        MSG_NEW(arena, Cri__LinuxContainerSecurityContext,
                cri__linux_container_security_context__descriptor);
    x->namespace_options = namespaces(s, arena);
    if (m->is_ephemeral) join_target(s, m, x->namespace_options);
    x->privileged = own && own->privileged;
    x->readonly_rootfs = own && own->readonlyrootfilesystem;
    x->no_new_privs = own && own->has_allowprivilegeescalation && !own->allowprivilegeescalation;
    set_user(p, own, arena, &x->run_as_user, &x->run_as_group);
    // Without a user containerd takes root's supplementary groups, and refuses a group.
    if (!x->run_as_user && !is_empty(m->image_username))
        x->run_as_username = m->image_username;
    else if (!x->run_as_user)
        x->run_as_user = number(arena, m->image_uid);
    x->n_supplemental_groups = groups_of(s, arena, &x->supplemental_groups);
    x->seccomp = profile_of(s,
                            own && own->seccompprofile ? own->seccompprofile
                            : p                        ? p->seccompprofile
                                                       : NULL,
                            arena);
    x->apparmor = apparmor_profile(s->pod, c, arena);
    if (own && own->capabilities) {
        x->capabilities = MSG_NEW(arena, Cri__Capability, cri__capability__descriptor);
        x->capabilities->n_add_capabilities = own->capabilities->n_add;
        x->capabilities->add_capabilities = own->capabilities->add;
        x->capabilities->n_drop_capabilities = own->capabilities->n_drop;
        x->capabilities->drop_capabilities = own->capabilities->drop;
    }
    if (!x->privileged && !(own && streq(or_empty(own->procmount), "Unmasked"))) {
        x->masked_paths = (const char **)masked_paths;
        x->n_masked_paths = LENGTH_OF(masked_paths);
        x->readonly_paths = (const char **)readonly_paths;
        x->n_readonly_paths = LENGTH_OF(readonly_paths);
    }
    return x;
}

static void add_mount(Cri__ContainerConfig *config, arena_t *arena, const char *host,
                      const char *inside, bool readonly) {
    Cri__Mount *m = MSG_NEW(arena, Cri__Mount, cri__mount__descriptor);
    m->host_path = host;
    m->container_path = inside[0] == '/' ? inside : arena_printf(arena, "/%s", inside);
    m->readonly = readonly;
    config->mounts[config->n_mounts++] = m;
}

bool path_stays_below(const char *path) {
    return path[0] != '/' && !streq(path, "..") && !has_prefix(path, "../") &&
           !strstr(path, "/../") && !has_suffix(path, "/..");
}

static err_t add_mounts(const pod_scene_t *s, const pod_member_t *m, uint32_t attempt,
                        Cri__ContainerConfig *config, env_t *env, why_t *why) {
    const Core__Container *c = m->spec;
    arena_t *arena = env->arena;
    bool has_hosts = false;
    config->mounts = ARENA_ARRAY(arena, Cri__Mount *, c->n_volumemounts + 2);
    for (size_t i = 0; i < c->n_volumemounts; i++) {
        const Core__VolumeMount *vm = c->volumemounts[i];
        const Core__Volume *v = REPEATED_NAMED(s->pod->spec, volumes, or_empty(vm->name));
        if (!v)
            return why_set(why, ERR_INVALID,
                           "cannot find volume \"%s\" to mount into container \"%s\"",
                           or_empty(vm->name), c->name);
        if (m->is_ephemeral && !pod_mounts_volume(s->pod->spec, v) &&
            pod_volume_check(s, v, arena, why))
            return ERR_INVALID;
        const Core__VolumeSource *src = v->volumesource;
        const char *host = pod_volume_path(s, v, arena);
        if (!host)
            return why_set(why, ERR_INVALID, "volume \"%s\" is not there", or_empty(vm->name));
        // Newer versions of runc fail if they cannot make such a mount writable.
        bool is_read_only = pod_volume_is_read_only(s, v, arena) ||
                            (s->is_on_dev_machine && dev_machine_shows(host));
        const char *sub = or_empty(vm->subpath);
        if (!is_empty(vm->subpathexpr) && env_expand(env, vm->subpathexpr, &sub, why))
            return ERR_INVALID;
        if (!path_stays_below(sub))
            return why_set(why, ERR_INVALID, "subPath \"%s\" must not leave its volume", sub);
        bool is_made = src && (src->configmap || src->secret || src->downwardapi || src->projected);
        if (*sub && is_made)
            host = arena_printf(arena, "%s/%s", host, sub);
        else if (*sub) // by name, containers could exchange the way to it meanwhile
            host = pod_subpath_mount(s, c->name, i, arena);
        add_mount(config, arena, host, or_empty(vm->mountpath),
                  vm->readonly || is_made || is_read_only);
        if (set_recursive_read_only(s, vm, config->mounts[config->n_mounts - 1], why))
            return ERR_INVALID;
        const char *propagation = or_empty(vm->mountpropagation);
        if (streq(propagation, "HostToContainer"))
            config->mounts[config->n_mounts - 1]->propagation =
                CRI__MOUNT_PROPAGATION__PROPAGATION_HOST_TO_CONTAINER;
        if (streq(propagation, "Bidirectional"))
            config->mounts[config->n_mounts - 1]->propagation =
                CRI__MOUNT_PROPAGATION__PROPAGATION_BIDIRECTIONAL;
        has_hosts |= streq(or_empty(vm->mountpath), "/etc/hosts");
    }
    if (!has_hosts && (!s->pod->spec->hostnetwork || pod_needs_hosts(s)))
        add_mount(config, arena, arena_printf(arena, "%s/etc-hosts", pod_dir(s, arena)),
                  "/etc/hosts", false);
    const char *message =
        is_empty(c->terminationmessagepath) ? "/dev/termination-log" : c->terminationmessagepath;
    add_mount(config, arena, pod_message_path(s, c->name, attempt, arena), message, false);
    for (size_t i = 0; i < config->n_mounts; i++) // the runtime would work on it for hours
        if (strlen(config->mounts[i]->container_path) >= PATH_MAX)
            return why_set(why, ERR_INVALID, "the path \"%.40s…\" has more than %d bytes",
                           config->mounts[i]->container_path, PATH_MAX - 1);
    // Files keep the owners that they would have without a user namespace.
    for (size_t i = 0; s->first_user && i < config->n_mounts; i++) {
        Cri__Mount *mount = config->mounts[i];
        mount->uidmappings = mount->gidmappings = id_mappings(s, arena);
        mount->n_uidmappings = mount->n_gidmappings = 1;
    }
    return ERR_OK;
}

static void add_marks(const pod_scene_t *s, const pod_member_t *m, uint32_t attempt,
                      Cri__ContainerConfig *config, arena_t *arena) {
    const Meta__ObjectMeta *meta = s->pod->metadata;
    const Core__PodSpec *spec = s->pod->spec;
    config->labels = ARENA_ARRAY(arena, Cri__ContainerConfig__LabelsEntry *, 4);
    config->annotations = ARENA_ARRAY(arena, Cri__ContainerConfig__AnnotationsEntry *, 8);
#define LABEL(k, v)                                                     \
    ADD_ENTRY(arena, config, labels, Cri__ContainerConfig__LabelsEntry, \
              cri__container_config__labels_entry__descriptor, k, v)
#define NOTE(k, v)                                                                \
    ADD_ENTRY(arena, config, annotations, Cri__ContainerConfig__AnnotationsEntry, \
              cri__container_config__annotations_entry__descriptor, k, v)
    LABEL(LABEL_CONTAINER_NAME, m->spec->name);
    LABEL(LABEL_POD_NAME, or_empty(meta->name));
    LABEL(LABEL_POD_NAMESPACE, or_empty(meta->namespace_));
    LABEL(LABEL_POD_UID, or_empty(meta->uid));
    NOTE(ANNOTATION_HASH, arena_printf(arena, "%x", m->hash));
    NOTE(ANNOTATION_RESTARTS, str_number(arena, attempt));
    const char *message = m->spec->terminationmessagepath;
    if (strlen(or_empty(message)) <= LISTED_PATH_MAX)
        NOTE(ANNOTATION_MESSAGE, is_empty(message) ? "/dev/termination-log" : message);
    NOTE(ANNOTATION_MESSAGE_POLICY,
         is_empty(m->spec->terminationmessagepolicy) ? "File" : m->spec->terminationmessagepolicy);
    NOTE(ANNOTATION_GRACE, str_number(arena, pod_grace_s(spec)));
    NOTE(ANNOTATION_SIZE, container_size_print(arena, &m->size));
#undef LABEL
}

// Passes the pod's annotations for this container to the simulated runtime.
static err_t add_script(const pod_scene_t *s, const pod_member_t *m, Cri__ContainerConfig *config,
                        arena_t *arena, why_t *why) {
    sim_script_t script;
    if (!s->args->simulated) return ERR_OK;
    err_t err = sim_script_read(s->pod, m->spec, &script, why);
    if (err || sim_script_is_plain(&script)) return err;
    NOTE(SIM_NOTE_SCRIPT, sim_script_print(arena, &script));
    NOTE(SIM_NOTE_LOG, or_empty(script.log));
#undef NOTE
    return ERR_OK;
}

static err_t expand_all(env_t *env, const char *const *from, size_t len, const char ***ret_to,
                        why_t *why) {
    const char **to = ARENA_ARRAY(env->arena, const char *, len + 1);
    err_t err = ERR_OK;
    for (size_t i = 0; i < len && !err; i++) err = env_expand(env, or_empty(from[i]), &to[i], why);
    *ret_to = to;
    return err;
}

err_t pod_container_config(const pod_scene_t *s, const pod_member_t *m, uint32_t attempt,
                           const char *image_ref, arena_t *arena, Cri__ContainerConfig **ret_config,
                           why_t *why) {
    const Core__Container *c = m->spec;
    Cri__ContainerConfig *config =
        MSG_NEW(arena, Cri__ContainerConfig, cri__container_config__descriptor);
    env_t env = {.arena = arena};
    err_t err = check_not_root(s, m, arena, why);
    if (!err) err = check_user_namespace(s, why);
    if (!err) err = pod_env(s, c, &env, why);
    if (err) return err;
    config->envs = env.at;
    config->n_envs = env.len;
    config->metadata = MSG_NEW(arena, Cri__ContainerMetadata, cri__container_metadata__descriptor);
    config->metadata->name = c->name;
    config->metadata->attempt = attempt;
    config->image = MSG_NEW(arena, Cri__ImageSpec, cri__image_spec__descriptor);
    config->image->image = image_ref;
    config->n_command = c->n_command;
    config->n_args = c->n_args;
    config->working_dir = or_empty(c->workingdir);
    if (strlen(config->working_dir) >= PATH_MAX)
        return why_set(why, ERR_INVALID, "workingDir is longer than %d bytes", PATH_MAX - 1);
    err = expand_all(&env, c->command, c->n_command, &config->command, why);
    if (!err && c->n_command && strlen(config->command[0]) >= PATH_MAX)
        err = why_set(why, ERR_INVALID, "the first word of the command is longer than %d bytes",
                      PATH_MAX - 1);
    if (!err) err = expand_all(&env, c->args, c->n_args, &config->args, why);
    if (!err) err = add_mounts(s, m, attempt, config, &env, why);
    if (!err) err = pod_add_volume_devices(s, c, config, arena, why);
    if (err) return err;
    add_marks(s, m, attempt, config, arena);
    err = add_script(s, m, config, arena, why);
    if (err) return err;
    config->log_path = arena_printf(arena, "%s/%u.log", c->name, attempt);
    config->stdin = c->stdin;
    config->stdin_once = c->stdinonce;
    config->tty = c->tty;
    config->linux =
        MSG_NEW(arena, Cri__LinuxContainerConfig, cri__linux_container_config__descriptor);
    config->linux->resources = container_resources(s, c, arena);
    config->linux->security_context = security_of(s, m, arena);
    size_t share_bytes = msg_packed_size(&c->base) + pod_env_share_bytes(s->pod->spec);
    if (msg_packed_size(&config->base) > share_bytes)
        return why_set(why, ERR_INVALID,
                       "variables, arguments and mounts exceed this container's share of %zu KiB; "
                       "shorten them, or use fewer containers",
                       share_bytes >> 10);
    *ret_config = config;
    return set_groups_policy(s, config->linux->security_context, why);
}

uint32_t container_port(const Core__Container *c, const Intstr__IntOrString *port) {
    if (!port) return 0;
    if (port->type == 0) return port->intval > 0 ? (uint32_t)port->intval : 0;
    for (size_t i = 0; i < c->n_ports; i++)
        if (streq(or_empty(c->ports[i]->name), or_empty(port->strval)))
            return (uint32_t)c->ports[i]->containerport;
    return 0;
}
