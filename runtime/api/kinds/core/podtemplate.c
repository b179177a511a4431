// podtemplate - PodTemplate: a pod's template kept as an object of its own.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"

static void podtemplate_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    template_defaults(arena, fill_message(arena, obj, "template"));
}

static void podtemplate_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                       const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    if (!same_field(obj, old, "template")) raise_generation(obj, old);
}

static void podtemplate_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                 field_errors_t *e) {
    const Core__PodTemplateSpec *template = ((const Core__PodTemplate *)obj)->template_;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    if (template) check_template(e, PATH(ROOT, "template"), template);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(podtemplate_containers, Core__PodTemplate) {
    return cell_spec_containers(a, o->template_ ? o->template_->spec : NULL, false);
}
CELL(podtemplate_images, Core__PodTemplate) {
    return cell_spec_containers(a, o->template_ ? o->template_->spec : NULL, true);
}
CELL(podtemplate_labels, Core__PodTemplate) {
    const Meta__ObjectMeta *meta = o->template_ ? object_meta_read(&o->template_->base) : NULL;
    return meta ? cell_entries(a, meta->labels, meta->n_labels) : "<none>";
}

static const column_t podtemplate_columns[] = {
    COLUMN_NAME,
    {"Containers", "Names of each container in the template.", 0, podtemplate_containers},
    {"Images", "Images referenced by each container in the template.", 0, podtemplate_images},
    {"Pod Labels", "The labels for the pod template.", 0, podtemplate_labels},
    COLUMNS_END,
};

const kind_t podtemplate_kind = {
    .group = "",
    .version = "v1",
    .name = "PodTemplate",
    .plural = "podtemplates",
    .singular = "podtemplate",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_HAS_GENERATION | STRATEGY_RETURNS_DELETED,
    .type = &core__pod_template__descriptor,
    .list_type = &core__pod_template_list__descriptor,
    .storage_prefix = "podtemplates",
    .defaults = podtemplate_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = podtemplate_prepare_update,
    .validate = podtemplate_validate,
    .warn = template_warn,
    .columns = podtemplate_columns,
};
