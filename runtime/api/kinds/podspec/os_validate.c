// os_validate - checks the options for Windows, and the fields that spec.os rules out.
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/api/values/pattern.h"

enum { CREDENTIAL_SPEC_MAX_BYTES = 64 << 10, DOMAIN_MAX = 255, USER_MAX = 104 };

// ---- options for Windows ------------------------------------------------------------------------
static const char *domain_fault(const char *domain) {
#define DNS_LABEL "[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?"
    if (strlen(domain) > DOMAIN_MAX) return "Domain length must be under 256 characters";
    bool is_valid = pattern_is_in("^[^\\\\/:*?\"<>|.][^\\\\/:*?\"<>|]{0,14}$", domain) ||
                    pattern_is_in("^" DNS_LABEL "(\\." DNS_LABEL ")*$", domain);
    return is_valid ? NULL : "Domain doesn't match the NetBios nor the DNS format";
}

static const char *user_fault(const char *user) {
    if (!*user) return "User cannot be empty";
    if (strlen(user) > USER_MAX) return "User length must not be longer than 104 characters";
    if (!user[strspn(user, ". ")]) return "User cannot contain only periods or spaces";
    return strpbrk(user, "\"/\\:;|=,+*?<>@[]")
               ? "User cannot contain the following characters: \"/\\:;|=,+*?<>@[]"
               : NULL;
}

// The name is USER or DOMAIN\USER.
static void check_user_name(field_errors_t *e, const path_t *path, const char *name) {
    const char *slash = strchr(name, '\\');
    if (!*name) {
        tell_invalid(e, path, name, "runAsUserName cannot be an empty string");
    } else if (pattern_is_in("[[:cntrl:]]", name)) {
        tell_invalid(e, path, name, "runAsUserName cannot contain control characters");
    } else if (slash && strchr(slash + 1, '\\')) {
        tell_invalid(e, path, name, "runAsUserName cannot contain more than one backslash");
    } else {
        const char *faults[] = {
            slash ? domain_fault(arena_strndup(e->arena, name, (size_t)(slash - name))) : NULL,
            user_fault(slash ? slash + 1 : name)};
        for (size_t i = 0; i < LENGTH_OF(faults); i++)
            if (faults[i])
                tell_invalid(e, path, name,
                             arena_printf(e->arena, "runAsUserName's %s", faults[i]));
    }
}

static void check_options(field_errors_t *e, const path_t *path,
                          const Core__WindowsSecurityContextOptions *options) {
    const char *credentials = options->gmsacredentialspec;
    if (options->gmsacredentialspecname)
        check_rule(e, PATH(path, "gmsaCredentialSpecName"), options->gmsacredentialspecname,
                   rule_dns_subdomain);
    if (credentials && !*credentials)
        tell_invalid(e, PATH(path, "gmsaCredentialSpec"), credentials,
                     "gmsaCredentialSpec cannot be an empty string");
    if (credentials && strlen(credentials) > CREDENTIAL_SPEC_MAX_BYTES)
        tell_invalid(e, PATH(path, "gmsaCredentialSpec"), credentials,
                     "gmsaCredentialSpec size must be under 64 KiB");
    if (options->runasusername)
        check_user_name(e, PATH(path, "runAsUserName"), options->runasusername);
}

// ---- fields of the other system -----------------------------------------------------------------
static bool has_os(const Core__PodSpec *spec, const char *name) {
    return spec->os && streq(or_empty(spec->os->name), name);
}

static void forbid_for_windows(field_errors_t *e, const path_t *path, const ProtobufCMessage *msg,
                               const char *const *fields) {
    for (; *fields; fields++) {
        const ProtobufCFieldDescriptor *f =
            protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, *fields);
        if (f && msg_field_is_set(api_type_of(msg->descriptor), msg, f))
            tell_forbidden(e, PATH(path, *fields), "cannot be set for a windows pod");
    }
}

// `context` is the security context of the pod or of a container, and `options` is a part of it.
static void check_context(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                          const ProtobufCMessage *context,
                          const Core__WindowsSecurityContextOptions *options) {
    static const char *const linux_only[] = {"allowPrivilegeEscalation",
                                             "appArmorProfile",
                                             "capabilities",
                                             "fsGroup",
                                             "fsGroupChangePolicy",
                                             "privileged",
                                             "procMount",
                                             "readOnlyRootFilesystem",
                                             "runAsGroup",
                                             "runAsUser",
                                             "seLinuxChangePolicy",
                                             "seLinuxOptions",
                                             "seccompProfile",
                                             "supplementalGroups",
                                             "supplementalGroupsPolicy",
                                             "sysctls",
                                             NULL};
    if (has_os(spec, "windows")) forbid_for_windows(e, path, context, linux_only);
    if (!options) return;
    check_options(e, PATH(path, "windowsOptions"), options);
    if (has_os(spec, "linux"))
        tell_forbidden(e, PATH(path, "windowsOptions"),
                       "windows options cannot be set for a linux pod");
}

// ---- the pod ------------------------------------------------------------------------------------
typedef struct {
    field_errors_t *e;
    const Core__PodSpec *spec;
    const Core__WindowsSecurityContextOptions *of_pod; // NULL: none
    size_t containers, host_processes;
} os_check_t;

static void check_container(void *arg, const path_t *path, const Core__Container *container) {
    os_check_t *c = arg;
    const Core__SecurityContext *s = container->securitycontext;
    const Core__WindowsSecurityContextOptions *own = s ? s->windowsoptions : NULL;
    const path_t *at = PATH(path, "securityContext");
    bool is_own = own && own->has_hostprocess, of_pod = c->of_pod && c->of_pod->hostprocess;
    if (s) check_context(c->e, at, c->spec, &s->base, own);
    c->containers++;
    c->host_processes += is_own ? own->hostprocess != 0 : of_pod;
    if (is_own && c->of_pod && c->of_pod->has_hostprocess && !own->hostprocess != !of_pod)
        tell_invalid_raw(c->e, PATH(PATH(at, "windowsOptions"), "hostProcess"),
                         of_pod ? "false" : "true",
                         arena_printf(c->e->arena,
                                      "pod hostProcess value must be identical if both are "
                                      "specified, was %s",
                                      of_pod ? "true" : "false"));
}

void check_os_fields(field_errors_t *e, const path_t *path, const Core__PodSpec *spec) {
    static const char *const linux_only[] = {"hostUsers", "hostPID", "hostIPC",
                                             "shareProcessNamespace", NULL};
    const Core__PodSecurityContext *s = spec->securitycontext;
    os_check_t c = {.e = e, .spec = spec, .of_pod = s ? s->windowsoptions : NULL};
    if (has_os(spec, "windows")) forbid_for_windows(e, path, &spec->base, linux_only);
    if (s) check_context(e, PATH(path, "securityContext"), spec, &s->base, c.of_pod);
    podspec_visit_containers(path, spec, check_container, &c);
    if (!c.host_processes) return;
    if (c.host_processes != c.containers)
        tell_invalid(e, path, "",
                     "If pod contains any hostProcess containers then all containers must be "
                     "HostProcess containers");
    if (!spec->hostnetwork)
        tell_invalid_raw(e, PATH(path, "hostNetwork"), "false",
                         "hostNetwork must be true if pod contains any hostProcess containers");
}
