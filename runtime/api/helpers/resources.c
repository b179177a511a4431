#include "runtime/api/helpers/resources.h"

#define HUGEPAGES "hugepages-"
#define REQUESTS  "requests."

static const char *const counted[] = {
    "pods",
    "services",
    "secrets",
    "configmaps",
    "resourcequotas",
    "replicationcontrollers",
    "persistentvolumeclaims",
    "services.nodeports",
    "services.loadbalancers",
    NULL,
};

static const char *const measured[] = {
    "cpu",
    "memory",
    "ephemeral-storage",
    "requests.cpu",
    "requests.memory",
    "requests.storage",
    "requests.ephemeral-storage",
    "limits.cpu",
    "limits.memory",
    "limits.ephemeral-storage",
    NULL,
};

static bool is_native(const char *name) {
    return !strchr(name, '/') || strstr(name, "kubernetes.io/");
}

static bool is_hugepages(const char *name) {
    return has_prefix(name, HUGEPAGES) || has_prefix(name, REQUESTS HUGEPAGES);
}

bool resource_is_extended(const char *name) {
    return !is_native(name) && !has_prefix(name, REQUESTS);
}

bool resource_may_be_devices(const char *name) {
    return resource_is_extended(name) || has_prefix(name, RESOURCE_OF_CLASS);
}

bool resource_is_counted(const char *name) {
    return is_one_of(name, counted) || resource_is_extended(name);
}

bool resource_may_overcommit(const char *name) {
    return is_native(name) && !has_prefix(name, HUGEPAGES);
}

bool resource_is_for_quota(const char *name) {
    return is_one_of(name, counted) || is_one_of(name, measured) || is_hugepages(name);
}

// A ResourceName is printed without quotes.
// False: not even a name.
static bool check_name(field_errors_t *e, const path_t *path, const char *name) {
    rule_errors_t faults = rule_qualified_name(e->arena, name);
    for (size_t i = 0; i < faults.len; i++) tell_invalid(e, path, name, faults.at[i]);
    if (faults.len) return false;
    if (!strchr(name, '/') && !resource_is_for_quota(name) && !streq(name, "storage"))
        tell_invalid(e, path, name, "must be a standard resource type or fully qualified");
    return true;
}

void check_resource_name(field_errors_t *e, const path_t *path, const char *name) {
    check_name(e, path, name);
}

void check_container_resource(field_errors_t *e, const path_t *path, const char *name) {
    static const char *const of_containers[] = {"cpu", "memory", "ephemeral-storage", NULL};
    if (!check_name(e, path, name)) return;
    if (strchr(name, '/')) {
        if (!is_native(name) && !resource_is_extended(name))
            tell_invalid(e, path, name, "doesn't follow extended resource name standard");
    } else if (!is_one_of(name, of_containers) && !has_prefix(name, HUGEPAGES)) {
        tell_invalid(e, path, name, "must be a standard resource for containers");
    }
}

void check_quota_resource(field_errors_t *e, const path_t *path, const char *name) {
    check_name(e, path, name);
    if (!strchr(name, '/') && !resource_is_for_quota(name))
        tell_invalid(e, path, name, "must be a standard resource for quota");
}

const char *resource_amount(const quantity_entry_t *entry) {
    return entry->value ? or_empty(entry->value->string) : "0";
}

bool check_resource_amount(field_errors_t *e, const path_t *path, const quantity_entry_t *entry,
                           quantity_t *ret_q) {
    static const quantity_t none = {0};
    const char *text = resource_amount(entry);
    if (quantity_parse(text, ret_q)) return false;
    if (quantity_cmp(*ret_q, none) < 0) tell_invalid(e, path, text, TEXT_NOT_NEGATIVE);
    if (resource_is_counted(or_empty(entry->key)) && quantity_milli(*ret_q) % 1000 != 0)
        tell_invalid(e, path, text, "must be an integer");
    return true;
}
