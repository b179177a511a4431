// What Pod Security's level "baseline" forbids.
#include "actors/apiserver/pod_security/security_checks.h"
#include "runtime/api/check.h"

static bool has_profile(const char *type, const char *unconfined, terms_t *values) {
    if (is_empty(type) || !streq(type, unconfined)) return false;
    terms_add(values, type);
    return true;
}

static bool bad_apparmor(const Core__Container *c, const Core__SecurityContext *sc,
                         terms_t *values) {
    return sc->apparmorprofile && has_profile(sc->apparmorprofile->type, "Unconfined", values);
}

// Adds the annotations, the older form of the field, that switch AppArmor off. Returns how many.
static size_t add_apparmor_annotations(const secured_t *s, terms_t *values) {
    size_t before = values->len;
    for (size_t i = 0; s->meta && i < s->meta->n_annotations; i++) {
        const char *key = or_empty(s->meta->annotations[i]->key);
        const char *value = or_empty(s->meta->annotations[i]->value);
        if (has_prefix(key, SECURITY_APPARMOR_PREFIX) && *value &&
            !streq(value, "runtime/default") && !has_prefix(value, "localhost/"))
            terms_add(values, arena_printf(s->arena, "%s=\"%s\"", key, value));
    }
    return values->len - before;
}

const char *security_apparmor(const secured_t *s) {
    terms_t values = {.arena = s->arena};
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    bool is_pod = pod && pod->apparmorprofile &&
                  has_profile(pod->apparmorprofile->type, "Unconfined", &values);
    terms_t names = secured_offenders(s, bad_apparmor, &values);
    const char *by = secured_setters(s, is_pod, &names);
    size_t annotations = add_apparmor_annotations(s, &values);
    if (annotations)
        by = arena_printf(s->arena, "%s%sannotation%s", or_empty(by), by ? " and " : "",
                          annotations == 1 ? "" : "s");
    return by ? arena_printf(s->arena, "%s must not set AppArmor profile type to %s", by,
                             terms_join(&values, "\""))
              : NULL;
}

static bool bad_capability(const Core__Container *c, const Core__SecurityContext *sc,
                           terms_t *values) {
    static const char *const allowed[] = {
        "AUDIT_WRITE",      "CHOWN",   "DAC_OVERRIDE", "FOWNER",  "FSETID", "KILL",       "MKNOD",
        "NET_BIND_SERVICE", "SETFCAP", "SETGID",       "SETPCAP", "SETUID", "SYS_CHROOT", NULL};
    bool is_bad = false;
    for (size_t i = 0; sc->capabilities && i < sc->capabilities->n_add; i++) {
        if (is_one_of(sc->capabilities->add[i], allowed)) continue;
        terms_add(values, sc->capabilities->add[i]);
        is_bad = true;
    }
    return is_bad;
}

const char *security_capabilities(const secured_t *s) {
    terms_t values = {.arena = s->arena}, names = secured_offenders(s, bad_capability, &values);
    return names.len ? arena_printf(s->arena,
                                    "%s must not include %s in securityContext.capabilities.add",
                                    terms_list(&names, "container"), terms_join(&values, "\""))
                     : NULL;
}

const char *security_host_namespaces(const secured_t *s) {
    terms_t used = {.arena = s->arena};
    if (s->spec->hostnetwork) terms_add(&used, "hostNetwork=true");
    if (s->spec->hostpid) terms_add(&used, "hostPID=true");
    if (s->spec->hostipc) terms_add(&used, "hostIPC=true");
    return used.len ? terms_join(&used, "") : NULL;
}

const char *security_host_paths(const secured_t *s) {
    terms_t names = {.arena = s->arena};
    for (size_t i = 0; i < s->spec->n_volumes; i++) {
        const Core__VolumeSource *source = s->spec->volumes[i]->volumesource;
        if (source && source->hostpath) terms_add(&names, s->spec->volumes[i]->name);
    }
    return names.len ? terms_list(&names, "volume") : NULL;
}

static bool bad_port(const Core__Container *c, const Core__SecurityContext *sc, terms_t *values) {
    bool is_bad = false;
    for (size_t i = 0; i < c->n_ports; i++) {
        if (!c->ports[i]->hostport) continue;
        terms_add(values, arena_printf(values->arena, "%d", c->ports[i]->hostport));
        is_bad = true;
    }
    return is_bad;
}

const char *security_host_ports(const secured_t *s) {
    terms_t values = {.arena = s->arena}, names = secured_offenders(s, bad_port, &values);
    return names.len ? arena_printf(s->arena, "%s use%s hostPort%s %s",
                                    terms_list(&names, "container"), names.len == 1 ? "s" : "",
                                    values.len == 1 ? "" : "s", terms_join(&values, ""))
                     : NULL;
}

static bool add_hosts(const Core__HTTPGetAction *http, const Core__TCPSocketAction *tcp,
                      terms_t *values) {
    bool is_http = http && !is_empty(http->host), is_tcp = tcp && !is_empty(tcp->host);
    if (is_http) terms_add(values, http->host);
    if (is_tcp) terms_add(values, tcp->host);
    return is_http || is_tcp;
}

// The kubelet connects from the node's network, so a host would let a pod reach any address there.
static bool names_host(const Core__Container *c, const Core__SecurityContext *sc, terms_t *values) {
    const Core__Probe *probes[] = {c->livenessprobe, c->readinessprobe, c->startupprobe};
    const Core__LifecycleHandler *hooks[] = {c->lifecycle ? c->lifecycle->poststart : NULL,
                                             c->lifecycle ? c->lifecycle->prestop : NULL};
    bool is_bad = false;
    for (size_t i = 0; i < LENGTH_OF(probes); i++) {
        const Core__ProbeHandler *handler = probes[i] ? probes[i]->handler : NULL;
        if (handler) is_bad |= add_hosts(handler->httpget, handler->tcpsocket, values);
    }
    for (size_t i = 0; i < LENGTH_OF(hooks); i++)
        if (hooks[i]) is_bad |= add_hosts(hooks[i]->httpget, hooks[i]->tcpsocket, values);
    return is_bad;
}

const char *security_probe_hosts(const secured_t *s) {
    terms_t values = {.arena = s->arena}, names = secured_offenders(s, names_host, &values);
    return names.len ? arena_printf(s->arena, "%s use%s %s", terms_list(&names, "container"),
                                    names.len == 1 ? "s" : "",
                                    terms_list(&values, "probe or lifecycle host"))
                     : NULL;
}

static bool is_privileged(const Core__Container *c, const Core__SecurityContext *sc,
                          terms_t *values) {
    return sc->privileged;
}

const char *security_privileged(const secured_t *s) {
    terms_t names = secured_offenders(s, is_privileged, NULL);
    return names.len ? arena_printf(s->arena, "%s must not set securityContext.privileged=true",
                                    terms_list(&names, "container"))
                     : NULL;
}

static bool bad_proc(const Core__Container *c, const Core__SecurityContext *sc, terms_t *values) {
    if (is_empty(sc->procmount) || streq(sc->procmount, "Default")) return false;
    terms_add(values, sc->procmount);
    return true;
}

const char *security_proc(const secured_t *s) {
    terms_t values = {.arena = s->arena}, names = secured_offenders(s, bad_proc, &values);
    return names.len ? arena_printf(s->arena, "%s must not set securityContext.procMount to %s",
                                    terms_list(&names, "container"), terms_join(&values, "\""))
                     : NULL;
}

static bool bad_selinux_options(const Core__SELinuxOptions *o, bool allows_engine,
                                terms_t *values) {
    static const char *const types[] = {"", "container_t", "container_init_t", "container_kvm_t",
                                        NULL};
    if (!o) return false;
    bool is_type = is_one_of(or_empty(o->type), types) ||
                   (allows_engine && streq(o->type, "container_engine_t"));
    if (!is_type) terms_add(values, arena_printf(values->arena, "type \"%s\"", o->type));
    if (!is_empty(o->user)) terms_add(values, "user may not be set");
    if (!is_empty(o->role)) terms_add(values, "role may not be set");
    return !is_type || !is_empty(o->user) || !is_empty(o->role);
}

static bool bad_selinux(const Core__Container *c, const Core__SecurityContext *sc,
                        terms_t *values) {
    return bad_selinux_options(sc->selinuxoptions, true, values);
}

static bool bad_selinux_or_engine(const Core__Container *c, const Core__SecurityContext *sc,
                                  terms_t *values) {
    return bad_selinux_options(sc->selinuxoptions, false, values);
}

const char *security_selinux(const secured_t *s) {
    terms_t values = {.arena = s->arena};
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    const bool allows_engine = s->minor >= 31;
    bool is_pod = pod && bad_selinux_options(pod->selinuxoptions, allows_engine, &values);
    terms_t names =
        secured_offenders(s, allows_engine ? bad_selinux : bad_selinux_or_engine, &values);
    const char *by = secured_setters(s, is_pod, &names);
    return by ? arena_printf(s->arena, "%s set forbidden securityContext.seLinuxOptions: %s", by,
                             terms_join(&values, ""))
              : NULL;
}

static bool bad_seccomp(const Core__Container *c, const Core__SecurityContext *sc,
                        terms_t *values) {
    return sc->seccompprofile && has_profile(sc->seccompprofile->type, "Unconfined", values);
}

const char *security_seccomp(const secured_t *s) {
    terms_t values = {.arena = s->arena};
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    bool is_pod =
        pod && pod->seccompprofile && has_profile(pod->seccompprofile->type, "Unconfined", &values);
    terms_t names = secured_offenders(s, bad_seccomp, &values);
    const char *by = secured_setters(s, is_pod, &names);
    return by ? arena_printf(s->arena, "%s must not set securityContext.seccompProfile.type to %s",
                             by, terms_join(&values, "\""))
              : NULL;
}

static bool is_safe_sysctl(const char *name, long minor) {
    static const struct {
        const char *name;
        long since;
    } safe[] = {{"kernel.shm_rmid_forced", 0},
                {"net.ipv4.ip_local_port_range", 0},
                {"net.ipv4.tcp_syncookies", 0},
                {"net.ipv4.ping_group_range", 0},
                {"net.ipv4.ip_unprivileged_port_start", 0},
                {"net.ipv4.ip_local_reserved_ports", 27},
                {"net.ipv4.tcp_keepalive_time", 29},
                {"net.ipv4.tcp_fin_timeout", 29},
                {"net.ipv4.tcp_keepalive_intvl", 29},
                {"net.ipv4.tcp_keepalive_probes", 29},
                {"net.ipv4.tcp_rmem", 32},
                {"net.ipv4.tcp_wmem", 32}};
    for (size_t i = 0; i < LENGTH_OF(safe); i++)
        if (streq(name, safe[i].name)) return minor >= safe[i].since;
    return false;
}

const char *security_sysctls(const secured_t *s) {
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    terms_t names = {.arena = s->arena};
    for (size_t i = 0; pod && i < pod->n_sysctls; i++) {
        const char *name = or_empty(pod->sysctls[i]->name);
        if (!is_safe_sysctl(name, s->minor)) terms_add(&names, name);
    }
    return names.len ? terms_join(&names, "") : NULL;
}

static bool is_host_process(const Core__Container *c, const Core__SecurityContext *sc,
                            terms_t *values) {
    return sc->windowsoptions && sc->windowsoptions->hostprocess;
}

const char *security_host_process(const secured_t *s) {
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    terms_t names = secured_offenders(s, is_host_process, NULL);
    bool is_pod = pod && pod->windowsoptions && pod->windowsoptions->hostprocess;
    const char *by = secured_setters(s, is_pod, &names);
    return by ? arena_printf(s->arena,
                             "%s must not set securityContext.windowsOptions.hostProcess=true", by)
              : NULL;
}
