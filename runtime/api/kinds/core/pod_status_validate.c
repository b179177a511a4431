// pod_status_validate - strict checks of what a pod's status reports about users and resources.
#include "runtime/api/kinds/podspec/podspec.h"

static void check_generation(field_errors_t *e, const path_t *path, int64_t generation) {
    if (generation < 0)
        tell_invalid_int(e, PATH(path, "observedGeneration"), generation,
                         "must be a non-negative integer");
}

static void check_user(field_errors_t *e, const path_t *path,
                       const Core__LinuxContainerUser *user) {
    check_range(e, PATH(path, "uid"), user->uid, 0, INT32_MAX);
    check_range(e, PATH(path, "gid"), user->gid, 0, INT32_MAX);
    for (size_t i = 0; i < user->n_supplementalgroups; i++)
        check_range(e, PATH_AT(PATH(path, "supplementalGroups"), i), user->supplementalgroups[i], 0,
                    INT32_MAX);
}

static void check_health(field_errors_t *e, const path_t *path,
                         const Core__ResourceStatus *status) {
    static const char *const states[] = {"Healthy", "Unhealthy", "Unknown", NULL};
    names_t ids =
        NAMES(e->arena, status->resources, status->n_resources, Core__ResourceHealth, resourceid);
    for (size_t i = 0; i < status->n_resources; i++) {
        const Core__ResourceHealth *one = status->resources[i];
        const path_t *at = PATH_AT(PATH(path, "resources"), i);
        if (!is_one_of(one->health, states))
            tell_not_supported(e, PATH(at, "health"), one->health, states);
        if (names_repeat(&ids, i)) tell_duplicate(e, PATH(at, "resourceID"), one->resourceid);
    }
}

static void check_statuses(field_errors_t *e, const path_t *path, Core__ContainerStatus *const *at,
                           size_t len, bool is_ephemeral) {
    for (size_t i = 0; i < len; i++) {
        const path_t *resources = PATH(PATH_AT(path, i), "allocatedResourcesStatus");
        if (at[i]->user && at[i]->user->linux)
            check_user(e, PATH(PATH(PATH_AT(path, i), "user"), "linux"), at[i]->user->linux);
        if (is_ephemeral && at[i]->n_allocatedresourcesstatus)
            tell_forbidden(e, resources, "must not be specified in container status");
        for (size_t k = 0; !is_ephemeral && k < at[i]->n_allocatedresourcesstatus; k++)
            check_health(e, PATH_AT(resources, k), at[i]->allocatedresourcesstatus[k]);
    }
}

static void check_claim_statuses(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                                 const Core__PodStatus *status) {
    names_t claims =
        NAMES(e->arena, spec->resourceclaims, spec->n_resourceclaims, Core__PodResourceClaim, name);
    names_t names = NAMES(e->arena, status->resourceclaimstatuses, status->n_resourceclaimstatuses,
                          Core__PodResourceClaimStatus, name);
    for (size_t i = 0; i < status->n_resourceclaimstatuses; i++) {
        const Core__PodResourceClaimStatus *one = status->resourceclaimstatuses[i];
        const path_t *at = PATH_AT(path, i);
        if (!names_has(&claims, or_empty(one->name)))
            tell_invalid(e, PATH(at, "name"), one->name,
                         "must match the name of an entry in `spec.resourceClaims`");
        if (names_repeat(&names, i)) tell_duplicate(e, PATH(at, "name"), one->name);
        if (one->resourceclaimname)
            check_rule(e, PATH(at, "resourceClaimName"), one->resourceclaimname,
                       rule_dns_subdomain);
    }
}

void check_pod_reports(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                       const Core__PodStatus *status) {
    check_generation(e, path, status->observedgeneration);
    for (size_t i = 0; i < status->n_conditions; i++)
        check_generation(e, PATH_AT(PATH(path, "conditions"), i),
                         status->conditions[i]->observedgeneration);
    check_claim_statuses(e, PATH(path, "resourceClaimStatuses"), spec, status);
    check_statuses(e, PATH(path, "containerStatuses"), status->containerstatuses,
                   status->n_containerstatuses, false);
    check_statuses(e, PATH(path, "initContainerStatuses"), status->initcontainerstatuses,
                   status->n_initcontainerstatuses, false);
    check_statuses(e, PATH(path, "ephemeralContainerStatuses"), status->ephemeralcontainerstatuses,
                   status->n_ephemeralcontainerstatuses, true);
}
