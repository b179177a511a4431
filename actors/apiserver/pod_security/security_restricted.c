// What Pod Security's level "restricted" forbids beyond that, and demands.
#include "actors/apiserver/pod_security/security_checks.h"
#include "runtime/api/check.h"
#include "runtime/base/text.h"

static bool is_windows(const secured_t *s) {
    return s->spec->os && streq(or_empty(s->spec->os->name), "windows");
}

static bool may_escalate(const Core__Container *c, const Core__SecurityContext *sc,
                         terms_t *values) {
    return !sc->has_allowprivilegeescalation || sc->allowprivilegeescalation;
}

const char *security_escalation(const secured_t *s) {
    terms_t names = secured_offenders(s, may_escalate, NULL);
    if (!names.len || is_windows(s)) return NULL;
    return arena_printf(s->arena, "%s must set securityContext.allowPrivilegeEscalation=false",
                        terms_list(&names, "container"));
}

static bool keeps_capabilities(const Core__Container *c, const Core__SecurityContext *sc,
                               terms_t *values) {
    for (size_t i = 0; sc->capabilities && i < sc->capabilities->n_drop; i++)
        if (streq(or_empty(sc->capabilities->drop[i]), "ALL")) return false;
    return true;
}

static bool adds_capabilities(const Core__Container *c, const Core__SecurityContext *sc,
                              terms_t *values) {
    bool is_bad = false;
    for (size_t i = 0; sc->capabilities && i < sc->capabilities->n_add; i++) {
        if (streq(or_empty(sc->capabilities->add[i]), "NET_BIND_SERVICE")) continue;
        terms_add(values, sc->capabilities->add[i]);
        is_bad = true;
    }
    return is_bad;
}

const char *security_capabilities_dropped(const secured_t *s) {
    terms_t values = {.arena = s->arena}, keep = secured_offenders(s, keeps_capabilities, NULL),
            add = secured_offenders(s, adds_capabilities, &values);
    text_t out = {.arena = s->arena};
    if (is_windows(s)) return NULL;
    if (keep.len)
        text_addf(&out, "%s must set securityContext.capabilities.drop=[\"ALL\"]",
                  terms_list(&keep, "container"));
    if (add.len)
        text_addf(&out, "%s%s must not include %s in securityContext.capabilities.add",
                  keep.len ? "; " : "", terms_list(&add, "container"), terms_join(&values, "\""));
    return out.len ? text_str(&out) : NULL;
}

const char *security_volumes(const secured_t *s) {
    static const char *const allowed[] = {
        "configMap", "csi",   "downwardAPI",           "emptyDir",
        "ephemeral", "image", "persistentVolumeClaim", "projected",
        "secret",    NULL};
    terms_t names = {.arena = s->arena}, types = {.arena = s->arena};
    for (size_t i = 0; i < s->spec->n_volumes; i++) {
        const Core__VolumeSource *source = s->spec->volumes[i]->volumesource;
        const ProtobufCMessageDescriptor *fields = &core__volume_source__descriptor;
        const char *type = "unknown";
        for (unsigned f = 0; source && f < fields->n_fields; f++)
            if (field_message(source, fields->fields[f].name)) type = fields->fields[f].name;
        if (is_one_of(type, allowed)) continue;
        terms_add(&names, s->spec->volumes[i]->name);
        terms_add(&types, type);
    }
    terms_sort(&types);
    return names.len ? arena_printf(s->arena, "%s use%s restricted volume type%s %s",
                                    terms_list(&names, "volume"), names.len == 1 ? "s" : "",
                                    types.len == 1 ? "" : "s", terms_join(&types, "\""))
                     : NULL;
}

static bool wants_root(const Core__Container *c, const Core__SecurityContext *sc, terms_t *values) {
    return sc->has_runasnonroot && !sc->runasnonroot;
}

static bool says_no_user(const Core__Container *c, const Core__SecurityContext *sc,
                         terms_t *values) {
    return !sc->has_runasnonroot;
}

const char *security_non_root(const secured_t *s) {
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    bool pod_says = pod && pod->has_runasnonroot;
    terms_t names = secured_offenders(s, wants_root, NULL),
            silent = secured_offenders(s, says_no_user, NULL);
    const char *by = secured_setters(s, pod_says && !pod->runasnonroot, &names);
    if (by) return arena_printf(s->arena, "%s must not set securityContext.runAsNonRoot=false", by);
    if (!silent.len || (pod_says && pod->runasnonroot)) return NULL;
    return arena_printf(s->arena, "pod or %s must set securityContext.runAsNonRoot=true",
                        terms_list(&silent, "container"));
}

static bool is_root(const Core__Container *c, const Core__SecurityContext *sc, terms_t *values) {
    return sc->has_runasuser && !sc->runasuser;
}

const char *security_user(const secured_t *s) {
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    terms_t names = secured_offenders(s, is_root, NULL);
    const char *by = secured_setters(s, pod && pod->has_runasuser && !pod->runasuser, &names);
    return by ? arena_printf(s->arena, "%s must not set runAsUser=0", by) : NULL;
}

static bool says_no_profile(const Core__Container *c, const Core__SecurityContext *sc,
                            terms_t *values) {
    return !sc->seccompprofile;
}

const char *security_seccomp_set(const secured_t *s) {
    const char *wrong = security_seccomp(s);
    const Core__PodSecurityContext *pod = s->spec->securitycontext;
    terms_t silent = secured_offenders(s, says_no_profile, NULL);
    if (is_windows(s)) return NULL;
    if (wrong || !silent.len || (pod && pod->seccompprofile)) return wrong;
    return arena_printf(s->arena,
                        "pod or %s must set securityContext.seccompProfile.type to "
                        "\"RuntimeDefault\" or \"Localhost\"",
                        terms_list(&silent, "container"));
}
