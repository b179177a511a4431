// device_validate - names, selectors and configurations of devices.
#include "runtime/api/cel/cel.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/kinds/resource/device.h"
#include "runtime/api/strict.h"
#include "runtime/api/tree/node.h"
#include <ctype.h>

enum {
    POOL_NAME_MAX = 253,
    ATTRIBUTE_ID_MAX = 32,
    SELECTORS_MAX = 32,
    EXPRESSION_MAX_BYTES = 10 << 10,
};

#define TEXT_IDENTIFIER                                                                          \
    "a valid C identifier must start with alphabetic character or '_', followed by a string of " \
    "alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used "   \
    "for validation is '[A-Za-z_][A-Za-z0-9_]*')"

bool check_list_len(field_errors_t *e, const path_t *path, size_t len, int max) {
    if (len > (size_t)max) tell_too_many(e, path, len, max);
    return len <= (size_t)max;
}

// ---- names --------------------------------------------------------------------------------------
// DNS subdomains with slashes between them.
void check_pool_name(field_errors_t *e, const path_t *path, const char *name) {
    if (is_empty(name)) {
        tell_required(e, path, NULL);
        return;
    }
    if (strlen(name) > POOL_NAME_MAX) tell_too_long(e, path, POOL_NAME_MAX);
    for (const char *at = name;; at++) {
        size_t len = strcspn(at, "/");
        check_rule(e, path, arena_strndup(e->arena, at, len), rule_dns_subdomain);
        at += len;
        if (!*at) return;
    }
}

static void check_identifier(field_errors_t *e, const path_t *path, const char *id) {
    if (strlen(id) > ATTRIBUTE_ID_MAX) tell_too_long(e, path, ATTRIBUTE_ID_MAX);
    bool is_valid = isalpha((unsigned char)*id) || *id == '_';
    for (const char *at = id; *at; at++) is_valid &= isalnum((unsigned char)*at) || *at == '_';
    if (!is_valid) tell_invalid(e, path, id, TEXT_IDENTIFIER);
}

void check_attribute_name(field_errors_t *e, const path_t *path, const char *name) {
    const char *slash = strchr(name, '/');
    if (!slash) {
        check_identifier(e, path, name);
        return;
    }
    if (strchr(slash + 1, '/')) return; // Kubernetes takes such names
    if (slash == name)
        tell_invalid(e, path, "", "the domain must not be empty");
    else
        check_driver_name(e, path, arena_strndup(e->arena, name, (size_t)(slash - name)));
    if (!slash[1])
        tell_invalid(e, path, "", "the name must not be empty");
    else
        check_identifier(e, path, slash + 1);
}

// ---- selectors ----------------------------------------------------------------------------------
static void check_expression(field_errors_t *e, const path_t *path, const char *text) {
    static const char *const variables[] = {"device", NULL};
    const cel_t *cel;
    why_t why;
    if (strlen(text) > EXPRESSION_MAX_BYTES) {
        tell_too_long(e, path, EXPRESSION_MAX_BYTES);
        return;
    }
    if (cel_compile(e->arena, text, variables, &cel, &why)) {
        tell_invalid(e, path, text, arena_printf(e->arena, "compilation failed: %s", why.text));
        return;
    }
    const char *gives = cel_gives(cel);
    if (gives && !streq(gives, "bool"))
        tell_invalid(e, path, text,
                     arena_printf(e->arena, "must evaluate to bool or the unknown type, not %s",
                                  gives));
}

void check_device_selectors(field_errors_t *e, const path_t *path,
                            Resource__DeviceSelector *const *at, size_t len) {
    if (!check_list_len(e, path, len, SELECTORS_MAX)) return;
    for (size_t i = 0; i < len; i++) {
        const path_t *cel = PATH(PATH_AT(path, i), "cel");
        if (at[i]->cel)
            check_expression(e, PATH(cel, "expression"), or_empty(at[i]->cel->expression));
        else
            tell_required(e, cel, NULL);
    }
}

// ---- configurations -----------------------------------------------------------------------------
void check_json_object(field_errors_t *e, const path_t *path, const Runtime__RawExtension *data) {
    size_t len = data ? data->raw.len : 0;
    if (len > DEVICE_JSON_MAX_BYTES) {
        tell_too_long(e, path, DEVICE_JSON_MAX_BYTES);
        return;
    }
    node_t *node = NULL;
    why_t why;
    if (len && node_parse_json(e->arena, (const char *)data->raw.data, len, len, &node, &why))
        tell_invalid(e, path, "<value omitted>",
                     arena_printf(e->arena, "error parsing data as JSON: %s", why.text));
    else if (!node || node->type == NODE_NULL)
        tell_required(e, path, NULL);
    else if (node->type != NODE_MAP)
        tell_invalid(e, path, "<value omitted>", "must be a valid JSON object");
    else
        check_json_numbers(strict(e), path, node);
}

void check_device_configuration(field_errors_t *e, const path_t *path,
                                const Resource__DeviceConfiguration *configuration) {
    const Resource__OpaqueDeviceConfiguration *opaque =
        configuration ? configuration->opaque : NULL;
    const path_t *at = PATH(path, "opaque");
    if (!opaque) {
        tell_required(e, at, NULL);
        return;
    }
    check_driver_name(e, PATH(at, "driver"), opaque->driver);
    check_json_object(e, PATH(at, "parameters"), opaque->parameters);
}
