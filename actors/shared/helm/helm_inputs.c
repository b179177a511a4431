#include "actors/shared/helm/helm_inputs.h"
#include "runtime/api/codec/codec.h"
#include "troupe/custom.pb-c.h"

bool helm_inputs_mark_has(const char *mark, const char *key) {
    for (size_t len; *mark; mark += len + strspn(mark + len, " ")) {
        len = strcspn(mark, " ");
        if (len == strlen(key) && has_prefix(mark, key)) return true;
    }
    return false;
}

bool helm_inputs_is_unapproved(const ProtobufCMessage *object, const char *key) {
    const char *parts = object_annotation(object, HELM_UNAPPROVED_KEY);
    return !is_empty(parts) &&
           (!*key || streq(parts, HELM_WHOLE_OBJECT) || helm_inputs_mark_has(parts, key));
}

const node_t *helm_inputs_spec(arena_t *arena, const ProtobufCMessage *chart) {
    const char *json = chart ? or_empty(((const Custom__Object *)chart)->content) : "";
    node_t *root;
    return node_parse_json(arena, json, strlen(json), CODEC_NODES_MAX, &root, NULL)
               ? NULL
               : node_get(root, "spec");
}

const char *helm_inputs_target(const node_t *spec, const char *namespace_name) {
    const char *target = node_get_str(spec, "targetNamespace");
    return is_empty(target) ? namespace_name : target;
}

bool helm_inputs_is_unmanaged(const ProtobufCMessage *chart) {
    return object_annotation(chart, "helmcharts.helm.cattle.io/unmanaged");
}

static bool is_reference_to(const node_t *reference, const char *name) {
    return streq(or_empty(node_get_str(reference, "name")), name);
}

bool helm_inputs_has_name(const node_t *spec, bool is_secret, const char *name) {
    if (!is_secret) return is_reference_to(node_get(spec, "repoCAConfigMap"), name);
    const node_t *values = node_get(spec, "valuesSecrets");
    const bool has_items = values && (values->type == NODE_LIST || values->type == NODE_MAP);
    for (const node_t *n = has_items ? values->first : NULL; n; n = n->next)
        if (is_reference_to(n, name)) return true;
    return is_reference_to(node_get(spec, "authSecret"), name) ||
           is_reference_to(node_get(spec, "dockerRegistrySecret"), name);
}

// Helm selects revisions by these labels, whatever their names and types.
const char *helm_inputs_release(const ProtobufCMessage *object) {
    return streq(or_empty(object_label(object, "owner")), "helm") ? object_label(object, "name")
                                                                  : NULL;
}
