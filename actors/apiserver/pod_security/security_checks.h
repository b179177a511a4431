// security_checks - Pod Security's checks, a function each, and what they share: the containers
// that offend, and lists of them in Kubernetes' words. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define SECURITY_APPARMOR_PREFIX "container.apparmor.security.beta.kubernetes.io/"

// Names, in the order in which they were added.
typedef struct {
    arena_t *arena;
    const char **at;
    size_t len;
} terms_t;
void terms_add(terms_t *terms, const char *term);
void terms_sort(terms_t *terms); // and removes repeated ones
const char *terms_join(const terms_t *terms, const char *quote);
const char *terms_list(const terms_t *terms, const char *what); // `containers "a", "b"`

typedef struct {
    arena_t *arena;
    const Meta__ObjectMeta *meta; // NULL: a template has none
    const Core__PodSpec *spec;
    const Core__Container **containers; // of all roles, init containers first
    size_t containers_len;
    long minor; // of the version of the standards that judges it
} secured_t;
secured_t secured_of(arena_t *arena, const Meta__ObjectMeta *meta, const Core__PodSpec *spec);

typedef bool offends_fn(const Core__Container *c, const Core__SecurityContext *security,
                        terms_t *values); // adds what it may not have
// Returns the names of the containers that offend, and sorts `values` if it is not NULL.
terms_t secured_offenders(const secured_t *s, offends_fn *offends, terms_t *values);
// "pod and container "a"": those that set something wrong. NULL: none.
const char *secured_setters(const secured_t *s, bool pod, const terms_t *containers);

// The detail of what is wrong; NULL: nothing.
typedef const char *security_check_fn(const secured_t *s);
security_check_fn security_apparmor, security_capabilities, security_host_namespaces,
    security_host_paths, security_host_ports, security_privileged, security_proc, security_selinux,
    security_seccomp, security_sysctls, security_host_process, security_escalation,
    security_capabilities_dropped, security_volumes, security_non_root, security_user,
    security_seccomp_set, security_probe_hosts;
