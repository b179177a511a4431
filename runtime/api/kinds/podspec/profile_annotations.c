// profile_annotations - checks the old annotations that name seccomp and AppArmor profiles, and
// copies those of AppArmor to their fields.
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/base/map.h"

#define SECCOMP_POD       "seccomp.security.alpha.kubernetes.io/pod"
#define SECCOMP_CONTAINER "container.seccomp.security.alpha.kubernetes.io/"
#define APPARMOR          "container.apparmor.security.beta.kubernetes.io/"
#define LOCAL             "localhost/"

static void check_seccomp(field_errors_t *e, const path_t *path, const char *profile) {
    static const char *const known[] = {"runtime/default", "docker/default", "unconfined", NULL};
    if (has_prefix(profile, LOCAL))
        check_relative_path(e, path, profile + strlen(LOCAL));
    else if (!is_one_of(profile, known))
        tell_invalid(e, path, profile, "must be a valid seccomp profile");
}

typedef struct {
    const char **at;
    size_t len;
} container_names_t;

static void add_name(void *arg, const path_t *path, const Core__Container *c) {
    container_names_t *names = arg;
    names->at[names->len++] = or_empty(c->name);
}

static names_t container_names(arena_t *arena, const Core__PodSpec *spec) {
    size_t count = spec->n_containers + spec->n_initcontainers + spec->n_ephemeralcontainers;
    container_names_t names = {.at = ARENA_ARRAY(arena, const char *, count + 1)};
    podspec_visit_containers(ROOT, spec, add_name, &names);
    return names_of(arena, names.at, names.len, NAMES_ARE_ITEMS);
}

void check_profile_annotations(field_errors_t *e, const path_t *path, const Meta__ObjectMeta *meta,
                               const Core__PodSpec *spec) {
    static const char *const known[] = {"", "runtime/default", "unconfined", NULL};
    names_t containers = {0};
    for (size_t i = 0; spec && i < meta->n_annotations; i++) {
        const char *key = or_empty(meta->annotations[i]->key);
        const char *profile = or_empty(meta->annotations[i]->value);
        if (streq(key, SECCOMP_POD) || has_prefix(key, SECCOMP_CONTAINER))
            check_seccomp(e, PATH(path, key), profile);
        if (!has_prefix(key, APPARMOR)) continue;
        if (!containers.items) containers = container_names(e->arena, spec);
        if (!names_has(&containers, key + strlen(APPARMOR)))
            tell_invalid(e, PATH_KEY(path, key), key + strlen(APPARMOR), "container not found");
        if (!is_one_of(profile, known) && !has_prefix(profile, LOCAL))
            tell_invalid(e, PATH_KEY(path, key), profile,
                         arena_printf(e->arena, "invalid AppArmor profile name: %s",
                                      field_quoted(e, profile)));
    }
}

// Returns the profiles by the names of their containers. The caller frees the map.
static map_t apparmor_annotations(const Meta__ObjectMeta *meta) {
    map_t profiles = {0};
    for (size_t i = 0; i < meta->n_annotations; i++) {
        const char *key = or_empty(meta->annotations[i]->key);
        if (has_prefix(key, APPARMOR))
            map_put(&profiles, key + strlen(APPARMOR),
                    (char *)or_empty(meta->annotations[i]->value));
    }
    return profiles;
}

void check_apparmor_update(field_errors_t *e, const Meta__ObjectMeta *meta,
                           const Meta__ObjectMeta *old) {
    const path_t *path = PATH(PATH(ROOT, "metadata"), "annotations");
    CLEANUP(map_done) map_t now = apparmor_annotations(meta);
    CLEANUP(map_done) map_t before = apparmor_annotations(old);
    const char *name;
    void *profile;
    for (size_t at = 0; map_next(&before, &at, &name, &profile);)
        if (!map_get(&now, name) || !streq(map_get(&now, name), profile))
            tell_forbidden(e, PATH_KEY(path, arena_printf(e->arena, APPARMOR "%s", name)),
                           "may not remove or update AppArmor annotations");
    for (size_t at = 0; map_next(&now, &at, &name, &profile);)
        if (!map_get(&before, name))
            tell_forbidden(e, PATH_KEY(path, arena_printf(e->arena, APPARMOR "%s", name)),
                           "may not add AppArmor annotations");
}

// Returns NULL for an annotation that no valid field can express.
static Core__AppArmorProfile *field_from_annotation(arena_t *arena, const char *annotation) {
    Core__AppArmorProfile *field =
        MSG_NEW(arena, Core__AppArmorProfile, core__app_armor_profile__descriptor);
    if (streq(annotation, "unconfined")) field->type = "Unconfined";
    if (streq(annotation, "runtime/default")) field->type = "RuntimeDefault";
    if (has_prefix(annotation, LOCAL)) {
        field->type = "Localhost";
        field->localhostprofile = annotation + strlen(LOCAL);
    }
    field_errors_t errors = {.arena = arena};
    check_apparmor(&errors, ROOT, field);
    return errors.len ? NULL : field;
}

static void copy_to_containers(arena_t *arena, const map_t *profiles, const Core__PodSpec *spec,
                               Core__Container *const *containers, size_t len) {
    const Core__AppArmorProfile *of_pod =
        spec->securitycontext ? spec->securitycontext->apparmorprofile : NULL;
    for (size_t i = 0; i < len; i++) {
        Core__Container *c = containers[i];
        const char *annotation = map_get(profiles, or_empty(c->name));
        if (!annotation || (c->securitycontext && c->securitycontext->apparmorprofile)) continue;
        Core__AppArmorProfile *field = field_from_annotation(arena, annotation);
        if (!field || (of_pod && msg_equal(&of_pod->base, &field->base))) continue;
        FILL_MSG(arena, c->securitycontext, Core__SecurityContext,
                 core__security_context__descriptor);
        c->securitycontext->apparmorprofile = field;
    }
}

void pod_copy_apparmor_annotations(arena_t *arena, Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    if (spec->os && streq(or_empty(spec->os->name), "windows")) return;
    CLEANUP(map_done) map_t profiles = apparmor_annotations(object_meta_read(&pod->base));
    copy_to_containers(arena, &profiles, spec, spec->initcontainers, spec->n_initcontainers);
    copy_to_containers(arena, &profiles, spec, spec->containers, spec->n_containers);
}
