// resourceclaimtemplate - ResourceClaimTemplate: from which each pod gets a claim of its own.
#include "runtime/api/kinds/resource/device.h"

typedef Resource__ResourceClaimTemplate claim_template_t;

static void claim_template_defaults(arena_t *arena, ProtobufCMessage *obj) {
    claim_template_t *template = (claim_template_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, template->spec, Resource__ResourceClaimTemplateSpec,
             resource__resource_claim_template_spec__descriptor);
    FILL_MSG(arena, template->spec->spec, Resource__ResourceClaimSpec,
             resource__resource_claim_spec__descriptor);
    fill_message(arena, template->spec, "metadata");
    device_claim_defaults(arena, template->spec->spec);
}

// Claims get labels and annotations from it, and nothing else.
static void check_template_meta(field_errors_t *e, const path_t *path,
                                const Meta__ObjectMeta *meta) {
    static const char *const others[] = {"name", "generateName", "namespace", "uid",
                                         "resourceVersion"};
    check_annotations(e, PATH(path, "annotations"), meta);
    check_labels(e, PATH(path, "labels"), meta->labels, meta->n_labels);
    for (size_t i = 0; i < LENGTH_OF(others); i++)
        if (*field_str(meta, others[i])) tell_forbidden(e, PATH(path, others[i]), "cannot be set");
    if (meta->n_ownerreferences) tell_forbidden(e, PATH(path, "ownerReferences"), "cannot be set");
    if (meta->n_finalizers) tell_forbidden(e, PATH(path, "finalizers"), "cannot be set");
}

static void claim_template_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                    field_errors_t *e) {
    const Resource__ResourceClaimTemplateSpec *spec = ((const claim_template_t *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!spec) return;
    if (spec->metadata) check_template_meta(e, PATH(path, "metadata"), spec->metadata);
    check_device_claim(e, PATH(path, "spec"), spec->spec);
    if (old && !same_field(obj, old, "spec")) tell_invalid_raw(e, path, "{}", TEXT_IMMUTABLE);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t resourceclaimtemplate_kind = {
    .group = "resource.k8s.io",
    .version = "v1",
    .name = "ResourceClaimTemplate",
    .plural = "resourceclaimtemplates",
    .singular = "resourceclaimtemplate",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN | STRATEGY_RETURNS_DELETED,
    .type = &resource__resource_claim_template__descriptor,
    .list_type = &resource__resource_claim_template_list__descriptor,
    .storage_prefix = "resourceclaimtemplates",
    .defaults = claim_template_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = claim_template_validate,
};
