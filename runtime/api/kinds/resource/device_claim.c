// device_claim - the spec of a ResourceClaim: which devices are wanted, and how they are set up.
#include "runtime/api/kinds/resource/device.h"

enum { ALTERNATIVES_MAX = 8, CONSTRAINTS_MAX = 32 };

#define TEXT_REQUEST_REFERENCE                                                              \
    "must be the name of a request in the claim or the name of a request and a subrequest " \
    "separated by '/'"
#define TEXT_ONE_REQUEST "exactly one of `exactly` or `firstAvailable` is required"

// ---- defaults -----------------------------------------------------------------------------------
static bool is_exact_count(const char *mode) { return streq(or_empty(mode), "ExactCount"); }

static void toleration_defaults(Resource__DeviceToleration *const *at, size_t len) {
    for (size_t i = 0; i < len; i++) FILL_STR(at[i]->operator_, "Equal");
}

static void request_defaults(Resource__DeviceRequest *request) {
    Resource__ExactDeviceRequest *exactly = request->exactly;
    if (exactly) {
        FILL_STR(exactly->allocationmode, "ExactCount");
        if (is_exact_count(exactly->allocationmode)) FILL_NUM(exactly, count, 1);
        toleration_defaults(exactly->tolerations, exactly->n_tolerations);
    }
    for (size_t i = 0; i < request->n_firstavailable; i++) {
        Resource__DeviceSubRequest *one = request->firstavailable[i];
        FILL_STR(one->allocationmode, "ExactCount");
        if (is_exact_count(one->allocationmode)) FILL_NUM(one, count, 1);
        toleration_defaults(one->tolerations, one->n_tolerations);
    }
}

void device_claim_defaults(arena_t *arena, Resource__ResourceClaimSpec *spec) {
    FILL_MSG(arena, spec->devices, Resource__DeviceClaim, resource__device_claim__descriptor);
    for (size_t i = 0; i < spec->devices->n_requests; i++)
        request_defaults(spec->devices->requests[i]);
}

// ---- requests -----------------------------------------------------------------------------------
static void check_allocation_mode(field_errors_t *e, const path_t *path, const char *mode,
                                  int64_t count) {
    static const char *const modes[] = {"All", "ExactCount", NULL};
    if (streq(or_empty(mode), "All")) {
        if (count)
            tell_invalid_int(e, PATH(path, "count"), count,
                             "must not be specified when allocationMode is 'All'");
    } else if (is_exact_count(mode)) {
        if (count <= 0)
            tell_invalid_int(e, PATH(path, "count"), count, "must be greater than zero");
    } else {
        tell_not_supported(e, PATH(path, "allocationMode"), mode, modes);
    }
}

static void check_alternatives(field_errors_t *e, const path_t *path,
                               Resource__DeviceSubRequest *const *at, size_t len) {
    if (!check_list_len(e, path, len, ALTERNATIVES_MAX)) return;
    names_t names = NAMES(e->arena, at, len, Resource__DeviceSubRequest, name);
    for (size_t i = 0; i < len; i++) {
        const path_t *one = PATH_AT(path, i);
        check_rule(e, PATH(one, "name"), at[i]->name, rule_dns_label);
        check_required_rule(e, PATH(one, "deviceClassName"), at[i]->deviceclassname,
                            rule_dns_subdomain);
        check_device_selectors(e, PATH(one, "selectors"), at[i]->selectors, at[i]->n_selectors);
        check_allocation_mode(e, one, at[i]->allocationmode, at[i]->count);
        check_device_tolerations(e, PATH(one, "tolerations"), at[i]->tolerations,
                                 at[i]->n_tolerations);
    }
    tell_repeats(e, path, &names);
}

static void check_request(field_errors_t *e, const path_t *path,
                          const Resource__DeviceRequest *request) {
    const Resource__ExactDeviceRequest *exactly = request->exactly;
    const path_t *at = PATH(path, "exactly");
    check_rule(e, PATH(path, "name"), request->name, rule_dns_label);
    if (exactly && request->n_firstavailable) {
        tell_invalid_raw(e, path, "null", TEXT_ONE_REQUEST ", but multiple fields are set");
    } else if (request->n_firstavailable) {
        check_alternatives(e, PATH(path, "firstAvailable"), request->firstavailable,
                           request->n_firstavailable);
    } else if (exactly) {
        check_required_rule(e, PATH(at, "deviceClassName"), exactly->deviceclassname,
                            rule_dns_subdomain);
        check_device_selectors(e, PATH(at, "selectors"), exactly->selectors, exactly->n_selectors);
        check_allocation_mode(e, at, exactly->allocationmode, exactly->count);
        check_device_tolerations(e, PATH(at, "tolerations"), exactly->tolerations,
                                 exactly->n_tolerations);
    } else {
        tell_required(e, path, TEXT_ONE_REQUEST);
    }
}

static void check_requests(field_errors_t *e, const path_t *path,
                           const Resource__DeviceClaim *devices) {
    if (!check_list_len(e, path, devices->n_requests, DEVICE_REQUESTS_MAX)) return;
    names_t names =
        NAMES(e->arena, devices->requests, devices->n_requests, Resource__DeviceRequest, name);
    for (size_t i = 0; i < devices->n_requests; i++)
        check_request(e, PATH_AT(path, i), devices->requests[i]);
    tell_repeats(e, path, &names);
}

// ---- references to requests ---------------------------------------------------------------------
static bool has_request(const Resource__DeviceClaim *devices, const char *name,
                        const char *alternative) {
    for (size_t i = 0; i < devices->n_requests; i++) {
        const Resource__DeviceRequest *request = devices->requests[i];
        if (!streq(or_empty(request->name), name)) continue;
        for (size_t k = 0; alternative && k < request->n_firstavailable; k++)
            if (streq(or_empty(request->firstavailable[k]->name), alternative)) return true;
        return !alternative;
    }
    return false;
}

void check_request_reference(field_errors_t *e, const path_t *path,
                             const Resource__DeviceClaim *devices, const char *name) {
    const char *slash = strchr(name, '/');
    const char *request = slash ? arena_strndup(e->arena, name, (size_t)(slash - name)) : name;
    if (slash && strchr(slash + 1, '/')) {
        tell_invalid(e, path, name, TEXT_REQUEST_REFERENCE);
        return;
    }
    check_rule(e, path, request, rule_dns_label);
    if (slash) check_rule(e, path, slash + 1, rule_dns_label);
    if (!has_request(devices, request, slash ? slash + 1 : NULL))
        tell_invalid(e, path, name, TEXT_REQUEST_REFERENCE);
}

void check_request_references(field_errors_t *e, const path_t *path,
                              const Resource__DeviceClaim *devices, const char *const *at,
                              size_t len) {
    if (!check_list_len(e, path, len, DEVICE_REQUESTS_MAX)) return;
    names_t names = names_of(e->arena, at, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++)
        check_request_reference(e, PATH_AT(path, i), devices, or_empty(at[i]));
    tell_repeats(e, path, &names);
}

// ---- the spec -----------------------------------------------------------------------------------
static void check_constraint(field_errors_t *e, const path_t *path,
                             const Resource__DeviceClaim *devices,
                             const Resource__DeviceConstraint *constraint) {
    bool matches = constraint->matchattribute != NULL;
    const path_t *attribute = PATH(path, matches ? "matchAttribute" : "distinctAttribute");
    const char *name = matches ? constraint->matchattribute : constraint->distinctattribute;
    check_request_references(e, PATH(path, "requests"), devices, constraint->requests,
                             constraint->n_requests);
    if (!name) {
        tell_required(e, path,
                      "exactly one of \"matchAttribute\" or \"distinctAttribute\" is required, but "
                      "multiple fields are set");
        return;
    }
    check_attribute_name(e, attribute, name);
    if (!strchr(name, '/'))
        tell_invalid(e, attribute, name,
                     "a fully qualified name must be a domain and a name separated by a slash");
}

void check_device_claim(field_errors_t *e, const path_t *path,
                        const Resource__ResourceClaimSpec *spec) {
    const Resource__DeviceClaim *devices = spec ? spec->devices : NULL;
    const path_t *at = PATH(path, "devices"), *constraints = PATH(at, "constraints"),
                 *configs = PATH(at, "config");
    if (!devices) return;
    check_requests(e, PATH(at, "requests"), devices);
    if (check_list_len(e, constraints, devices->n_constraints, CONSTRAINTS_MAX))
        for (size_t i = 0; i < devices->n_constraints; i++)
            check_constraint(e, PATH_AT(constraints, i), devices, devices->constraints[i]);
    if (!check_list_len(e, configs, devices->n_config, DEVICE_CONFIGS_MAX)) return;
    for (size_t i = 0; i < devices->n_config; i++) {
        const Resource__DeviceClaimConfiguration *one = devices->config[i];
        check_request_references(e, PATH(PATH_AT(configs, i), "requests"), devices, one->requests,
                                 one->n_requests);
        check_device_configuration(e, PATH_AT(configs, i), one->deviceconfiguration);
    }
}
