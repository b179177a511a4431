#include "actors/scheduler/devices/device_select.h"
#include "runtime/api/cel/cel.h"
#include "runtime/api/values/semver.h"

enum { VARIABLE_STEPS = 500 }; // the cost of building `device`

typedef struct {
    const cel_t *cel;  // NULL: it does not compile
    const char *error; // in that case
    imap_t results;    // address of a device_t -> `yes`, `no`, or the text of an error
} device_expression_t;
static const char yes[] = "yes", no[] = "no";

// ---- the variable `device` ----------------------------------------------------------------------
static cel_value_t attribute_value(arena_t *arena, const Resource__DeviceAttribute *attribute) {
    semver_t *version = ARENA_NEW(arena, semver_t);
    if (!attribute) return (cel_value_t){.type = CEL_NULL};
    if (attribute->has_int_) return (cel_value_t){.type = CEL_INT, .integer = attribute->int_};
    if (attribute->has_bool_) return cel_of_bool(attribute->bool_);
    if (attribute->version && !semver_parse(attribute->version, version))
        return (cel_value_t){.type = CEL_SEMVER, .parts = version};
    return cel_of_text(or_empty(attribute->string));
}

// Turns {"a.com/x": 1, "y": 2} into {"a.com": {"x": 1}, DRIVER: {"y": 2}}. Every other domain is
// an empty map.
static cel_value_t by_domain(arena_t *arena, const char *driver, const char *const *names,
                             const cel_value_t *values, size_t len) {
    const char **of = ARENA_ARRAY(arena, const char *, len + 1);
    const char **domains = ARENA_ARRAY(arena, const char *, len + 1);
    cel_value_t *maps = ARENA_ARRAY(arena, cel_value_t, len + 1);
    size_t domains_len = 0;
    for (size_t i = 0; i < len; i++) {
        const char *slash = strchr(names[i], '/');
        of[i] = slash ? arena_strndup(arena, names[i], (size_t)(slash - names[i])) : driver;
    }
    for (size_t i = 0; i < len; i++) {
        if (!of[i]) continue; // it is in an earlier map
        const char *domain = domains[domains_len] = of[i];
        const char **ids = ARENA_ARRAY(arena, const char *, len);
        cel_value_t *own = ARENA_ARRAY(arena, cel_value_t, len);
        size_t own_len = 0;
        for (size_t k = i; k < len; k++) {
            if (!of[k] || !streq(of[k], domain)) continue;
            const char *slash = strchr(names[k], '/');
            ids[own_len] = slash ? slash + 1 : names[k];
            own[own_len++] = values[k];
            of[k] = NULL;
        }
        maps[domains_len++] = cel_map(arena, ids, own, own_len);
    }
    return cel_map_or(arena, domains, maps, domains_len, cel_map(arena, domains, maps, 0));
}

static cel_value_t device_value(arena_t *arena, const device_t *device) {
    static const char *const fields[] = {"driver", "attributes", "capacity",
                                         "allowMultipleAllocations"};
    const Resource__Device *spec = device->spec;
    const char *driver = device->pool->driver;
    size_t attributes = spec->n_attributes, len = attributes + spec->n_capacity;
    const char **names = ARENA_ARRAY(arena, const char *, len + 1);
    cel_value_t *values = ARENA_ARRAY(arena, cel_value_t, len + 1);
    for (size_t i = 0; i < attributes; i++) {
        names[i] = or_empty(spec->attributes[i]->key);
        values[i] = attribute_value(arena, spec->attributes[i]->value);
    }
    for (size_t i = 0; i < spec->n_capacity; i++) {
        const Resource__DeviceCapacity *capacity = spec->capacity[i]->value;
        quantity_t q = device_quantity(capacity ? capacity->value : NULL);
        names[attributes + i] = or_empty(spec->capacity[i]->key);
        values[attributes + i] =
            (cel_value_t){.type = CEL_QUANTITY, .parts = arena_dup(arena, &q, sizeof q)};
    }
    const cel_value_t parts[] = {
        cel_of_text(driver), by_domain(arena, driver, names, values, attributes),
        by_domain(arena, driver, names + attributes, values + attributes, spec->n_capacity),
        cel_of_bool(spec->allowmultipleallocations)};
    return cel_map(arena, fields, arena_dup(arena, parts, sizeof parts), LENGTH_OF(parts));
}

// ---- expressions --------------------------------------------------------------------------------
static device_expression_t *find_expression(device_matches_t *matches, const char *text) {
    static const char *const variables[] = {"device", NULL};
    device_expression_t *e = map_get(&matches->by_text, text);
    why_t why;
    if (e) return e;
    e = ARENA_NEW(&matches->arena, device_expression_t);
    if (cel_compile(&matches->arena, arena_strdup(&matches->arena, text), variables, &e->cel, &why))
        *e = (device_expression_t){
            .error = arena_printf(&matches->arena, "CEL compile error: %s", why.text)};
    map_put(&matches->by_text, text, e);
    return e;
}

static const char *evaluate(device_matches_t *matches, const cel_t *cel, const device_t *device,
                            int64_t *steps) {
    arena_t arena CLEANUP(arena_done) = {0};
    cel_value_t variable = device_value(&arena, device), value;
    int64_t left = DEVICE_SELECTOR_STEPS_MAX;
    why_t why;
    err_t err = cel_eval_within(&arena, cel, &variable, &left, &value, &why);
    *steps -= VARIABLE_STEPS + DEVICE_SELECTOR_STEPS_MAX - left;
    if (!err && value.type == CEL_BOOL) return value.is_true ? yes : no;
    return arena_printf(&matches->arena, "CEL runtime error: %s",
                        err ? why.text : "the result is not a bool");
}

device_match_t device_select(device_matches_t *matches, const device_t *device,
                             Resource__DeviceSelector *const *selectors, size_t len, int64_t *steps,
                             arena_t *arena, const char **ret_why) {
    for (size_t i = 0; i < len; i++) {
        const Resource__CELDeviceSelector *cel = selectors[i]->cel;
        device_expression_t *e = find_expression(matches, cel ? or_empty(cel->expression) : "");
        const char *result = e->cel ? imap_get(&e->results, (uintptr_t)device) : e->error;
        if (!result) {
            result = evaluate(matches, e->cel, device, steps);
            imap_put(&e->results, (uintptr_t)device, (void *)result);
        }
        if (result == no) return DEVICE_MATCH_NO;
        if (result == yes) continue;
        *ret_why = arena_printf(arena, "selector #%zu: %s", i, result);
        return DEVICE_MATCH_ERROR;
    }
    return DEVICE_MATCH_YES;
}

void device_matches_done(device_matches_t *matches) {
    size_t at = 0;
    void *e;
    while (map_next(&matches->by_text, &at, NULL, &e))
        imap_done(&((device_expression_t *)e)->results);
    map_done(&matches->by_text);
    arena_done(&matches->arena);
    *matches = (device_matches_t){0};
}

const Resource__DeviceAttribute *device_attribute(const device_t *device, const char *name) {
    const char *driver = device->pool->driver;
    const char *bare =
        has_prefix(name, driver) && name[strlen(driver)] == '/' ? name + strlen(driver) + 1 : name;
    for (size_t i = 0; i < device->spec->n_attributes; i++) {
        const char *key = or_empty(device->spec->attributes[i]->key);
        if (streq(key, name) || streq(key, bare)) return device->spec->attributes[i]->value;
    }
    return NULL;
}
