#include "actors/kubelet/pod/plan/apparmor.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include <unistd.h>

#define ANNOTATION_PREFIX "container.apparmor.security.beta.kubernetes.io/"
#define NAMED_PREFIX      "localhost/"

bool apparmor_is_enabled(void) {
    char text[2];
    return fs_read_start("/sys/module/apparmor/parameters/enabled", text, sizeof text) &&
           *text == 'Y';
}

// In a container that file is usually missing or read-only.
bool apparmor_can_load(void) {
    return apparmor_is_enabled() && access("/sbin/apparmor_parser", X_OK) == 0 &&
           access("/sys/kernel/security/apparmor/.replace", W_OK) == 0;
}

// Returns the choice in the form of the annotation: "unconfined", "localhost/NAME" or another text.
static const char *choice_of(const Core__Pod *pod, const Core__Container *c, arena_t *arena) {
    const Core__AppArmorProfile *field =
        c->securitycontext ? c->securitycontext->apparmorprofile : NULL;
    const char *annotation =
        object_annotation(&pod->base, arena_printf(arena, ANNOTATION_PREFIX "%s", c->name));
    if (!field && !is_empty(annotation)) return annotation;
    if (!field && pod->spec->securitycontext) field = pod->spec->securitycontext->apparmorprofile;
    const char *type = field ? or_empty(field->type) : "";
    if (field && streq(type, "Localhost"))
        return arena_printf(arena, NAMED_PREFIX "%s", or_empty(field->localhostprofile));
    return streq(type, "Unconfined") ? "unconfined" : "";
}

Cri__SecurityProfile *apparmor_profile(const Core__Pod *pod, const Core__Container *c,
                                       arena_t *arena) {
    const char *choice = choice_of(pod, c, arena);
    bool is_named = has_prefix(choice, NAMED_PREFIX);
    if (!is_named && !streq(choice, "unconfined")) return NULL;
    Cri__SecurityProfile *profile =
        MSG_NEW(arena, Cri__SecurityProfile, cri__security_profile__descriptor);
    profile->profile_type = is_named ? CRI__SECURITY_PROFILE__PROFILE_TYPE__Localhost
                                     : CRI__SECURITY_PROFILE__PROFILE_TYPE__Unconfined;
    if (is_named) profile->localhost_ref = choice + strlen(NAMED_PREFIX);
    return profile;
}

bool apparmor_is_named(const Core__Pod *pod, arena_t *arena) {
    const Core__PodSpec *spec = pod->spec;
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        if (has_prefix(choice_of(pod, c, arena), NAMED_PREFIX)) return true;
    }
    return false;
}
