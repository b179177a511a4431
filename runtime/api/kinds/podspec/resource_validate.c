// resource_validate - requests and limits of containers.
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/helpers/resources.h"

#define HUGEPAGES "hugepages-"

static void check_request(field_errors_t *e, const path_t *path,
                          const Core__ResourceRequirements *r, const quantity_entry_t *entry,
                          resource_name_check_fn *check_name) {
    const path_t *requests = PATH(path, "requests");
    const char *name = or_empty(entry->key);
    quantity_t request, limit;
    check_name(e, PATH_KEY(requests, name), name);
    if (!check_resource_amount(e, PATH_KEY(requests, name), entry, &request)) return;
    const char *limit_text = quantity_entry_find(r->limits, r->n_limits, name);
    if (!limit_text) {
        if (!resource_may_overcommit(name))
            tell_required(e, PATH(path, "limits"),
                          "Limit must be set for non overcommitable resources");
        return;
    }
    if (quantity_parse(limit_text, &limit)) return;
    int order = quantity_cmp(request, limit);
    if (order && !resource_may_overcommit(name))
        tell_invalid(e, requests, resource_amount(entry),
                     arena_printf(e->arena, "must be equal to %s limit of %s", name, limit_text));
    else if (order > 0)
        tell_invalid(e, requests, resource_amount(entry),
                     arena_printf(e->arena, "must be less than or equal to %s limit of %s", name,
                                  limit_text));
}

static bool has_compute(const void *entries, size_t len) {
    return quantity_entry_find(entries, len, "cpu") || quantity_entry_find(entries, len, "memory");
}

static bool has_hugepages(const void *entries, size_t len) {
    quantity_entry_t *const *at = entries;
    for (size_t i = 0; i < len; i++)
        if (has_prefix(or_empty(at[i]->key), HUGEPAGES)) return true;
    return false;
}

static void check_whole_pages(field_errors_t *e, const path_t *path, const quantity_entry_t *entry,
                              quantity_t amount) {
    const char *name = or_empty(entry->key);
    if (!has_prefix(name, HUGEPAGES)) return;
    quantity_t size;
    bool has_size = !quantity_parse(name + strlen(HUGEPAGES), &size) && size.nano > 0;
    if (!has_size || amount.nano % size.nano != 0)
        tell_invalid(e, path, resource_amount(entry),
                     arena_printf(e->arena, "%s is not positive integer multiple of %s",
                                  resource_amount(entry), name));
}

void check_requirements_named(field_errors_t *e, const path_t *path,
                              const Core__ResourceRequirements *r,
                              resource_name_check_fn *check_name) {
    quantity_t q;
    for (size_t i = 0; i < r->n_limits; i++) {
        const char *name = or_empty(r->limits[i]->key);
        const path_t *at = PATH_KEY(PATH(path, "limits"), name);
        check_name(e, at, name);
        if (check_resource_amount(e, at, (const quantity_entry_t *)r->limits[i], &q))
            check_whole_pages(strict(e), at, (const quantity_entry_t *)r->limits[i], q);
    }
    for (size_t i = 0; i < r->n_requests; i++)
        check_request(e, path, r, (const quantity_entry_t *)r->requests[i], check_name);
    bool huge = has_hugepages(r->limits, r->n_limits) || has_hugepages(r->requests, r->n_requests);
    if (huge && !has_compute(r->limits, r->n_limits) && !has_compute(r->requests, r->n_requests))
        tell_forbidden(e, path, "HugePages require cpu or memory");
}

void check_requirements(field_errors_t *e, const path_t *path,
                        const Core__ResourceRequirements *r) {
    check_requirements_named(e, path, r, check_container_resource);
}
