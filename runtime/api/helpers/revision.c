#include "runtime/api/helpers/revision.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/json_writer.h"

// Since 1.34 Kubernetes leaves out "creationTimestamp":null, of a template and of its claims.
static void drop_unset_times(node_t *node) {
    if (node->type != NODE_MAP && node->type != NODE_LIST) return;
    const node_t *time = node_get(node, "creationTimestamp");
    if (time && time->type == NODE_NULL) node_remove(node, "creationTimestamp");
    for (node_t *child = node->first; child; child = child->next) drop_unset_times(child);
}

Runtime__RawExtension *revision_data(arena_t *arena, const Core__PodTemplateSpec *template) {
    text_t json = {.arena = arena}, inner = {.arena = arena}, sorted = {.arena = arena};
    json_write_msg(&template->base, &inner);
    json_addf(&json, "{'spec':{'template':{'$patch':'replace',%s}}", text_str(&inner) + 1);
    // Clients find the revision of a template by equal bytes: Go sorts the keys.
    node_t *node;
    err_t err = node_parse_json(arena, text_str(&json), json.len, CODEC_NODES_MAX, &node, NULL);
    assert(!err); // it was written here
    drop_unset_times(node);
    node_write_json_sorted(node, &sorted);
    Runtime__RawExtension *data =
        MSG_NEW(arena, Runtime__RawExtension, runtime__raw_extension__descriptor);
    data->has_raw = true;
    data->raw = (ProtobufCBinaryData){sorted.len, (uint8_t *)text_str(&sorted)};
    return data;
}

Core__PodTemplateSpec *revision_template(arena_t *arena, const Apps__ControllerRevision *revision) {
    node_t *node;
    read_errors_t errors = {0};
    if (!revision->data || !revision->data->raw.len ||
        node_parse_json(arena, (const char *)revision->data->raw.data, revision->data->raw.len,
                        CODEC_NODES_MAX, &node, NULL))
        return NULL;
    node_t *spec = node_get(node, "spec"), *template = spec ? node_get(spec, "template") : NULL;
    if (!template || template->type != NODE_MAP) return NULL;
    node_remove(template, "$patch");
    return json_read_node(arena, &core__pod_template_spec__descriptor, template, false, &errors);
}
