#include "actors/apiserver/admission/podsecurity.h"
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/pod_security/security_checks.h"
#include "runtime/api/check.h"
#include "runtime/base/budget.h"
#include <limits.h>

#define LABEL "pod-security.kubernetes.io/"

bool security_level_parse(const char *text, security_level_t *ret_level) {
    static const char *const names[] = {"privileged", "baseline", "restricted"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        if (!streq(text, names[i])) continue;
        *ret_level = (security_level_t)i;
        return true;
    }
    return false;
}

// ---- all checks ---------------------------------------------------------------------------------
enum { USER_NAMESPACES_MINOR = 35 };

// In Kubernetes' order. The numbers are minor versions of the standards, which a namespace may
// name.
static const struct {
    security_level_t from;
    const char *reason;
    security_check_fn *check;
    int since;
    bool is_replaced; // "restricted" has a stricter check in its place
    int replaced_since;
    security_level_t spares_up_to; // levels that a pod with a user namespace of its own passes
} checks[] = {
    {SECURITY_BASELINE, "forbidden AppArmor profile", security_apparmor},
    {SECURITY_BASELINE, "non-default capabilities", security_capabilities, .is_replaced = true,
     .replaced_since = 22},
    {SECURITY_BASELINE, "host namespaces", security_host_namespaces},
    {SECURITY_BASELINE, "hostPath volumes", security_host_paths, .is_replaced = true},
    {SECURITY_BASELINE, "hostPort", security_host_ports},
    {SECURITY_BASELINE, "probe or lifecycle host", security_probe_hosts, .since = 34},
    {SECURITY_BASELINE, "privileged", security_privileged},
    {SECURITY_BASELINE, "procMount", security_proc, .spares_up_to = SECURITY_BASELINE},
    {SECURITY_BASELINE, "seLinuxOptions", security_selinux},
    {SECURITY_BASELINE, "seccompProfile", security_seccomp, .is_replaced = true,
     .replaced_since = 19},
    {SECURITY_BASELINE, "forbidden sysctls", security_sysctls},
    {SECURITY_BASELINE, "hostProcess", security_host_process},
    {SECURITY_RESTRICTED, "allowPrivilegeEscalation != false", security_escalation, .since = 8},
    {SECURITY_RESTRICTED, "unrestricted capabilities", security_capabilities_dropped, .since = 22},
    {SECURITY_RESTRICTED, "restricted volume types", security_volumes},
    {SECURITY_RESTRICTED, "runAsNonRoot != true", security_non_root,
     .spares_up_to = SECURITY_RESTRICTED},
    {SECURITY_RESTRICTED, "runAsUser=0", security_user, .since = 23,
     .spares_up_to = SECURITY_RESTRICTED},
    {SECURITY_RESTRICTED, "seccompProfile", security_seccomp_set, .since = 19},
};

// A level in a version, as the labels of a namespace name it.
typedef struct {
    security_level_t level;
    const char *name, *version; // "baseline", "latest"
} security_policy_t;

static long minor_of(const char *version) {
    return has_prefix(version, "v1.") ? strtol(version + strlen("v1."), NULL, 10) : LONG_MAX;
}

// Returns what the pod asks beyond the policy: "hostPort (container "a" uses hostPort 80), …", or
// without details "hostPort, …". "": nothing.
static const char *find_violations(const secured_t *pod, const security_policy_t *policy,
                                   bool has_details) {
    text_t out = {.arena = pod->arena};
    const long minor = minor_of(policy->version);
    secured_t judged = *pod;
    judged.minor = minor;
    const bool has_own_users =
        minor >= USER_NAMESPACES_MINOR && pod->spec->has_hostusers && !pod->spec->hostusers;
    for (size_t i = 0; i < LENGTH_OF(checks); i++) {
        if (policy->level < checks[i].from || minor < checks[i].since) continue;
        if (policy->level == SECURITY_RESTRICTED && checks[i].is_replaced &&
            minor >= checks[i].replaced_since)
            continue;
        if (has_own_users && policy->level <= checks[i].spares_up_to) continue;
        const char *detail = checks[i].check(&judged);
        if (detail) text_addf(&out, "%s%s", out.len ? ", " : "", checks[i].reason);
        if (detail && has_details) text_addf(&out, " (%s)", detail);
    }
    return text_str(&out);
}

// `mode` is "enforce", "audit" or "warn". Without a label for it, `otherwise` holds.
static security_policy_t policy_of(arena_t *arena, const ProtobufCMessage *ns, const char *mode,
                                   security_policy_t otherwise) {
    security_policy_t policy = otherwise;
    const char *name = object_label(ns, arena_printf(arena, LABEL "%s", mode));
    const char *version = object_label(ns, arena_printf(arena, LABEL "%s-version", mode));
    if (name && security_level_parse(name, &policy.level)) {
        policy.name = name;
        policy.version = "latest";
    }
    if (version) policy.version = version;
    return policy;
}

static security_policy_t enforced_policy(arena_t *arena, const ProtobufCMessage *ns) {
    return policy_of(arena, ns, "enforce",
                     (security_policy_t){SECURITY_PRIVILEGED, "privileged", "latest"});
}

// Finds the pod, or the template of the pods that a workload makes. False: the object has neither.
static bool find_pod(arena_t *arena, const ProtobufCMessage *obj, secured_t *ret_pod) {
    static const char *const paths[] = {NULL, "template", "spec.template",
                                        "spec.jobTemplate.spec.template"};
    for (size_t i = 0; i < LENGTH_OF(paths); i++) {
        const ProtobufCMessage *holder = paths[i] ? msg_message_at(obj, paths[i]) : obj;
        const ProtobufCMessage *spec = holder ? msg_message_at(holder, "spec") : NULL;
        if (!spec || spec->descriptor != &core__pod_spec__descriptor) continue;
        *ret_pod = secured_of(arena, (const Meta__ObjectMeta *)msg_message_at(holder, "metadata"),
                              (const Core__PodSpec *)spec);
        return true;
    }
    return false;
}

// ---- pods that exist when a namespace gets a stricter level -------------------------------------
typedef struct {
    const char *reasons, *first; // `first`: the least name of the pods with these reasons
    size_t others;
} security_group_t;

static void add_to_group(security_group_t *groups, size_t *len, const char *reasons,
                         const char *name) {
    for (size_t i = 0; i < *len; i++) {
        if (!streq(groups[i].reasons, reasons)) continue;
        groups[i].others++;
        if (strcmp(name, groups[i].first) < 0) groups[i].first = name;
        return;
    }
    if (*len < WARNINGS_MAX) groups[(*len)++] = (security_group_t){reasons, name};
}

static int by_first_name(const void *a, const void *b) {
    return strcmp(((const security_group_t *)a)->first, ((const security_group_t *)b)->first);
}

typedef struct {
    const deciding_t *d;
    security_policy_t policy;
    size_t pods_len;
    security_group_t groups[WARNINGS_MAX];
    size_t groups_len;
} security_scan_t;

static void scan_pods(void *arg) {
    security_scan_t *scan = arg;
    found_t pods = decide_list(scan->d, &pod_kind, scan->d->r->name);
    scan->pods_len = pods.len;
    for (size_t i = 0; i < pods.len && i < FOUND_PODS_MAX; i++) {
        secured_t pod;
        if (!find_pod(scan->d->arena, pods.at[i], &pod)) continue;
        const char *reasons = find_violations(&pod, &scan->policy, false);
        if (*reasons)
            add_to_group(scan->groups, &scan->groups_len, reasons,
                         object_meta_read(pods.at[i])->name);
    }
}

static void warn_of_existing_pods(deciding_t *d) {
    security_policy_t now = enforced_policy(d->arena, d->obj);
    security_policy_t before = enforced_policy(d->arena, d->old);
    if (now.level == SECURITY_PRIVILEGED) return;
    if (now.level <= before.level && streq(now.version, before.version)) return;
    // The scan has its own budget, so that large pods cannot prevent a stricter level.
    const budget_t limits = {BUDGET_OF_REQUEST.bytes / 2, BUDGET_OF_REQUEST.steps / 2};
    security_scan_t scan = {.d = d, .policy = now};
    why_t why;
    if (budget_run(limits, scan_pods, &scan, &why))
        warnings_add(&d->warnings,
                     "new PodSecurity enforce level not checked against all existing pods: the "
                     "check %s",
                     why.text);
    security_group_t *groups = scan.groups;
    size_t len = scan.groups_len;
    if (scan.pods_len > FOUND_PODS_MAX)
        warnings_add(&d->warnings,
                     "new PodSecurity enforce level only checked against the first %d of %zu "
                     "existing pods",
                     FOUND_PODS_MAX, scan.pods_len);
    if (!len) return;
    warnings_add(&d->warnings,
                 "existing pods in namespace \"%s\" violate the new PodSecurity enforce level "
                 "\"%s:%s\"",
                 d->r->name, now.name, now.version);
    budget_sort(groups, len, sizeof *groups, by_first_name);
    for (const security_group_t *g = groups; g < groups + len; g++) {
        const char *others =
            arena_printf(d->arena, " (and %zu other pod%s)", g->others, g->others == 1 ? "" : "s");
        warnings_add(&d->warnings, "%s%s: %s", g->first, g->others ? others : "", g->reasons);
    }
}

// ---- admission ----------------------------------------------------------------------------------
static bool is_version(const char *text) {
    if (streq(text, "latest")) return true;
    return has_prefix(text, "v1.") && text[3] && !text[3 + strspn(text + 3, "0123456789")];
}

static void check_policy(field_errors_t *e, const ProtobufCMessage *ns) {
    static const char *const modes[] = {"enforce", "audit", "warn"};
    const path_t *labels = PATH(PATH(ROOT, "metadata"), "labels");
    security_level_t level;
    for (size_t i = 0; i < LENGTH_OF(modes); i++) {
        const char *name = arena_printf(e->arena, LABEL "%s", modes[i]);
        const char *of_version = arena_printf(e->arena, "%s-version", name);
        const char *text = object_label(ns, name), *version = object_label(ns, of_version);
        if (text && !security_level_parse(text, &level))
            tell_invalid(e, PATH_KEY(labels, name), text,
                         "must be one of privileged, baseline, restricted");
        if (version && !is_version(version))
            tell_invalid(e, PATH_KEY(labels, of_version), version,
                         "must be \"latest\" or \"v1.x\"");
    }
}

// Labels that were wrong before may stay.
static bool validate_namespace(deciding_t *d) {
    field_errors_t now = {.arena = d->arena}, before = {.arena = d->arena};
    check_policy(&now, d->obj);
    if (d->old) check_policy(&before, d->old);
    if (now.len && !before.len)
        return decide_fail(d, status_invalid(d->arena, "", "Namespace", d->r->name, &now));
    if (d->old) warn_of_existing_pods(d);
    return true;
}

static bool has_same_images(const secured_t *a, const secured_t *b) {
    if (a->containers_len != b->containers_len) return false;
    for (size_t i = 0; i < a->containers_len; i++)
        if (!streq(or_empty(a->containers[i]->image), or_empty(b->containers[i]->image)))
            return false;
    return true;
}

// Returns `PodSecurity "baseline:latest": …`, or NULL. A pod that is older than the policy may
// still get labels or lose finalizers, but no new image, container or violation.
static const char *judge(const deciding_t *d, const secured_t *pod,
                         const security_policy_t *policy) {
    const char *violations = find_violations(pod, policy, true);
    if (!*violations) return NULL;
    secured_t old;
    if (d->r->stored == &pod_kind && d->old && find_pod(d->arena, d->old, &old) &&
        has_same_images(pod, &old) && streq(violations, find_violations(&old, policy, true)))
        return NULL;
    return arena_printf(d->arena, "PodSecurity \"%s:%s\": %s", policy->name, policy->version,
                        violations);
}

// A Binding or a new status may add annotations, and one of them switches AppArmor off.
static bool may_change_containers(const deciding_t *d) {
    if (d->change == CHANGE_DELETE) return false;
    if (!*d->r->sub || streq(d->r->sub, "ephemeralcontainers")) return true;
    const Meta__ObjectMeta *meta = object_meta_read(d->obj);
    for (size_t i = 0; d->r->stored == &pod_kind && i < meta->n_annotations; i++)
        if (has_prefix(or_empty(meta->annotations[i]->key), SECURITY_APPARMOR_PREFIX)) return true;
    return false;
}

static void audit_violations(const deciding_t *d, const ProtobufCMessage *ns,
                             const secured_t *pod) {
    security_policy_t audited =
        policy_of(d->arena, ns, "audit",
                  (security_policy_t){SECURITY_PRIVILEGED, "privileged", "latest"});
    const char *found = judge(d, pod, &audited);
    if (found)
        decide_annotate(d, "pod-security.kubernetes.io", "audit-violations",
                        arena_printf(d->arena, "would violate %s", found));
}

bool podsecurity_validate(deciding_t *d) {
    const request_t *r = d->r;
    if (!may_change_containers(d)) return true;
    if (r->stored == &namespace_kind) return validate_namespace(d);
    secured_t pod;
    if (!r->stored->namespaced || !find_pod(d->arena, d->obj, &pod)) return true;
    const ProtobufCMessage *ns = decide_find(d, &namespace_kind, "", r->ns);
    if (!ns) return true;
    security_policy_t enforced = enforced_policy(d->arena, ns);
    security_policy_t warned = policy_of(d->arena, ns, "warn", enforced);
    if (d->annotations) audit_violations(d, ns, &pod);
    const char *refusal = r->stored == &pod_kind ? judge(d, &pod, &enforced) : NULL;
    if (refusal) return plugin_forbid(d, arena_printf(d->arena, "violates %s", refusal));
    const char *advice = judge(d, &pod, &warned);
    if (advice) warnings_add(&d->warnings, "would violate %s", advice);
    return true;
}

const char *podsecurity_find_too_new(arena_t *arena, const ProtobufCMessage *ns,
                                     const ProtobufCMessage *obj) {
    static security_check_fn *const versioned[] = {security_selinux, security_sysctls};
    const security_policy_t enforced = enforced_policy(arena, ns);
    secured_t pinned;
    if (enforced.level == SECURITY_PRIVILEGED || !find_pod(arena, obj, &pinned)) return nullptr;
    secured_t latest = pinned;
    pinned.minor = minor_of(enforced.version);
    latest.minor = LONG_MAX;
    for (size_t i = 0; i < LENGTH_OF(versioned); i++) {
        const char *detail = versioned[i](&pinned);
        if (detail && !versioned[i](&latest))
            return arena_printf(arena, "PodSecurity \"%s:%s\" forbids: %s", enforced.name,
                                enforced.version, detail);
    }
    return nullptr;
}
