// profile_annotations - checks the old annotations that name seccomp and AppArmor profiles.
#include "runtime/api/kinds/podspec/podspec.h"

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
