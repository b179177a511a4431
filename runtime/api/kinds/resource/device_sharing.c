// device_sharing - validates what limits the use of a device: taints and tolerations, counters,
// policies for shares of its capacity, and binding conditions.
#include "runtime/api/kinds/resource/device.h"
#include "runtime/api/values/quantity.h"

enum {
    TAINTS_MAX = 16,
    TOLERATIONS_MAX = 16,
    COUNTER_SETS_MAX = 8,
    CONSUMED_SETS_MAX = 2,
    COUNTERS_MAX = 32,
    VALID_VALUES_MAX = 10,
    BINDING_CONDITIONS_MAX = 4,
};

// ---- taints -------------------------------------------------------------------------------------
static const char *const effects[] = {"NoExecute", "NoSchedule", "None", NULL};

void check_device_tolerations(field_errors_t *e, const path_t *path,
                              Resource__DeviceToleration *const *at, size_t len) {
    static const char *const operators[] = {"Equal", "Exists", NULL};
    if (!check_list_len(e, path, len, TOLERATIONS_MAX)) return;
    for (size_t i = 0; i < len; i++) {
        const path_t *one = PATH_AT(path, i);
        if (!is_empty(at[i]->key)) check_rule(e, PATH(one, "key"), at[i]->key, rule_qualified_name);
        check_enum(e, PATH(one, "operator"), at[i]->operator_, operators);
        if (!streq(or_empty(at[i]->operator_), "Exists"))
            check_rule(e, PATH(one, "value"), at[i]->value, rule_label_value);
        else if (!is_empty(at[i]->value))
            tell_invalid(e, PATH(one, "value"), at[i]->value,
                         "must be empty for operator `Exists`");
        if (!is_empty(at[i]->effect)) check_enum(e, PATH(one, "effect"), at[i]->effect, effects);
    }
}

void check_device_taints(field_errors_t *e, const path_t *path, const Resource__Device *device) {
    if (!check_list_len(e, path, device->n_taints, TAINTS_MAX)) return;
    for (size_t i = 0; i < device->n_taints; i++) {
        const Resource__DeviceTaint *taint = device->taints[i];
        const path_t *at = PATH_AT(path, i);
        check_rule(e, PATH(at, "key"), taint->key, rule_qualified_name);
        check_rule(e, PATH(at, "value"), taint->value, rule_label_value);
        check_enum(e, PATH(at, "effect"), taint->effect, effects);
    }
}

// ---- counters -----------------------------------------------------------------------------------
// `entries` are those of a map, so each begins like a str_entry_t.
static void check_counters(field_errors_t *e, const path_t *path, const void *entries, size_t len) {
    const str_entry_t *const *at = entries;
    if (!len) tell_required(e, path, NULL);
    if (!check_list_len(e, path, len, COUNTERS_MAX)) return;
    for (size_t i = 0; i < len; i++) check_rule(e, path, at[i]->key, rule_dns_label);
}

void check_counter_sets(field_errors_t *e, const path_t *path,
                        const Resource__ResourceSliceSpec *spec) {
    Resource__CounterSet *const *at = spec->sharedcounters;
    if (!check_list_len(e, path, spec->n_sharedcounters, COUNTER_SETS_MAX)) return;
    names_t names = NAMES(e->arena, at, spec->n_sharedcounters, Resource__CounterSet, name);
    for (size_t i = 0; i < spec->n_sharedcounters; i++) {
        check_required_rule(e, PATH(PATH_AT(path, i), "name"), at[i]->name, rule_dns_label);
        check_counters(e, PATH(PATH_AT(path, i), "counters"), at[i]->counters, at[i]->n_counters);
    }
    tell_repeats(e, path, &names);
}

void check_consumed_counters(field_errors_t *e, const path_t *path,
                             const Resource__Device *device) {
    Resource__DeviceCounterConsumption *const *at = device->consumescounters;
    size_t len = device->n_consumescounters;
    if (!check_list_len(e, path, len, CONSUMED_SETS_MAX)) return;
    names_t names = NAMES(e->arena, at, len, Resource__DeviceCounterConsumption, counterset);
    for (size_t i = 0; i < len; i++) {
        const path_t *one = PATH_AT(path, i);
        check_required_rule(e, PATH(one, "counterSet"), at[i]->counterset, rule_dns_label);
        check_counters(e, PATH(one, "counters"), at[i]->counters, at[i]->n_counters);
    }
    tell_repeats(e, path, &names);
}

// ---- shares of a capacity -----------------------------------------------------------------------
static const char *text_of(const Resource__Quantity *q) {
    return q && !is_empty(q->string) ? q->string : "0";
}

static __int128 nano_of(const Resource__Quantity *q) {
    quantity_t parsed;
    return quantity_parse(text_of(q), &parsed) ? 0 : parsed.nano;
}

// Reports `value` with the text "WHAT: LIMIT" if `is_wrong`.
static void check_bound(field_errors_t *e, const path_t *path, bool is_wrong,
                        const Resource__Quantity *value, const char *what,
                        const Resource__Quantity *limit) {
    if (is_wrong)
        tell_invalid(e, path, text_of(value),
                     arena_printf(e->arena, "%s: %s", what, text_of(limit)));
}

static void check_valid_values(field_errors_t *e, const path_t *path,
                               const Resource__CapacityRequestPolicy *policy,
                               const Resource__Quantity *capacity) {
    bool has_default = false;
    if (!check_list_len(e, path, policy->n_validvalues, VALID_VALUES_MAX)) return;
    for (size_t i = 0; i < policy->n_validvalues; i++) {
        const Resource__Quantity *one = policy->validvalues[i];
        if (i && nano_of(policy->validvalues[i - 1]) > nano_of(one))
            tell_invalid(e, PATH_AT(path, i), text_of(one),
                         "values must be sorted in ascending order");
        if (i && nano_of(policy->validvalues[i - 1]) == nano_of(one))
            tell_duplicate(e, PATH_AT(path, i), text_of(one));
        check_bound(e, PATH_AT(path, i), nano_of(one) > nano_of(capacity), one,
                    "option is larger than capacity value", capacity);
        has_default |= nano_of(one) == nano_of(policy->default_);
    }
    if (!has_default)
        tell_invalid(e, path, text_of(policy->default_),
                     "default value is not valid according to the requestPolicy");
}

static void check_step(field_errors_t *e, const path_t *path,
                       const Resource__CapacityRequestPolicy *policy,
                       const Resource__Quantity *capacity) {
    const Resource__CapacityRequestPolicyRange *range = policy->validrange;
    const Resource__Quantity *values[] = {policy->default_, range->max};
    __int128 step = nano_of(range->step), min = nano_of(range->min);
    if (step <= 0) {
        tell_invalid(e, path, text_of(range->step), "must be greater than zero");
        return;
    }
    check_bound(e, path, min + step > nano_of(capacity), range->step,
                "one step is larger than capacity value", capacity);
    for (size_t i = 0; i < LENGTH_OF(values); i++)
        if (values[i] && (nano_of(values[i]) - min) % step)
            tell_invalid(e, path, text_of(values[i]),
                         arena_printf(e->arena,
                                      "value is not a multiple of a given step (%s) from (%s)",
                                      text_of(range->step), text_of(range->min)));
}

static void check_valid_range(field_errors_t *e, const path_t *path,
                              const Resource__CapacityRequestPolicy *policy,
                              const Resource__Quantity *capacity) {
    const Resource__Quantity *min = policy->validrange->min, *max = policy->validrange->max,
                             *usual = policy->default_;
    const path_t *low = PATH(path, "min"), *high = PATH(path, "max");
    if (!min) {
        tell_required(e, low, "required when validRange is defined");
        return;
    }
    check_bound(e, low, nano_of(min) > nano_of(capacity), min, "min is larger than capacity value",
                capacity);
    check_bound(e, low, nano_of(usual) < nano_of(min), usual, "default is less than min", min);
    check_bound(e, high, max && nano_of(min) > nano_of(max), min, "min is larger than max", max);
    check_bound(e, high, max && nano_of(max) > nano_of(capacity), max,
                "max is larger than capacity value", capacity);
    check_bound(e, high, max && nano_of(usual) > nano_of(max), usual, "default is more than max",
                max);
    if (policy->validrange->step) check_step(e, PATH(path, "step"), policy, capacity);
}

void check_request_policy(field_errors_t *e, const path_t *path, const Resource__Device *device,
                          const Resource__DeviceCapacity *capacity) {
    const Resource__CapacityRequestPolicy *policy = capacity ? capacity->requestpolicy : NULL;
    if (!policy) return;
    if (!device->allowmultipleallocations)
        tell_forbidden(e, path, "allowMultipleAllocations must be true");
    else if (policy->n_validvalues && policy->validrange)
        tell_forbidden(e, path,
                       "exactly one policy can be specified, cannot specify \"validValues\" and "
                       "\"validRange\" at the same time");
    else if (!policy->default_ && (policy->n_validvalues || policy->validrange))
        tell_required(e, PATH(path, "default"),
                      policy->validrange ? "required when validRange is defined"
                                         : "required when validValues is defined");
    else if (policy->n_validvalues)
        check_valid_values(e, PATH(path, "validValues"), policy, capacity->value);
    else if (policy->validrange)
        check_valid_range(e, PATH(path, "validRange"), policy, capacity->value);
}

void check_share_id(field_errors_t *e, const path_t *path, const char *id) {
    static const char form[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    if (!id) return;
    bool is_valid = strlen(id) == strlen(form);
    for (size_t i = 0; is_valid && form[i]; i++)
        is_valid = form[i] == '-' ? id[i] == '-' : strchr("0123456789abcdef", id[i]) != NULL;
    if (!is_valid)
        tell_invalid(e, path, id,
                     arena_printf(e->arena,
                                  "uid must be in RFC 4122 normalized form, `%s` with lowercase "
                                  "hexadecimal characters",
                                  form));
}

// ---- binding conditions -------------------------------------------------------------------------
static names_t check_condition_types(field_errors_t *e, const path_t *path, const char *const *at,
                                     size_t len) {
    if (!check_list_len(e, path, len, BINDING_CONDITIONS_MAX)) return (names_t){0};
    names_t names = names_of(e->arena, at, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++) check_rule(e, PATH_AT(path, i), at[i], rule_qualified_name);
    tell_repeats(e, path, &names);
    return names;
}

void check_binding_conditions(field_errors_t *e, const path_t *path, const char *const *wanted,
                              size_t wanted_len, const char *const *failures, size_t failures_len) {
    const path_t *good = PATH(path, "bindingConditions"),
                 *bad = PATH(path, "bindingFailureConditions");
    names_t types = check_condition_types(e, good, wanted, wanted_len);
    names_t failure_types = check_condition_types(e, bad, failures, failures_len);
    for (size_t i = 0; i < failure_types.len; i++)
        if (names_has(&types, failures[i]))
            tell_invalid(e, PATH_AT(bad, i), failures[i],
                         "bindingFailureConditions must not overlap with bindingConditions");
    if (failures_len && !wanted_len)
        tell_invalid_raw(e, good, "null",
                         "bindingConditions are required to use bindingFailureConditions");
    if (wanted_len && !failures_len)
        tell_invalid_raw(e, bad, "null",
                         "bindingFailureConditions are required to use bindingConditions");
}
