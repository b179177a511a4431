// csistoragecapacity - CSIStorageCapacity.
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/values/quantity.h"

typedef Storage__CSIStorageCapacity capacity_object_t;

static void check_amount(field_errors_t *e, const path_t *path, const Resource__Quantity *amount) {
    static const quantity_t none = {0};
    quantity_t q;
    if (amount && !quantity_parse(or_empty(amount->string), &q) && quantity_cmp(q, none) < 0)
        tell_invalid(e, path, amount->string, TEXT_NOT_NEGATIVE);
}

static void capacity_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                              field_errors_t *e) {
    const capacity_object_t *capacity = (const capacity_object_t *)obj;
    const capacity_object_t *before = (const capacity_object_t *)old;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_label_selector(e, PATH(ROOT, "nodeTopology"), capacity->nodetopology);
    check_rule(e, PATH(ROOT, "storageClassName"), capacity->storageclassname, rule_dns_subdomain);
    check_amount(e, PATH(ROOT, "capacity"), capacity->capacity);
    check_amount(e, PATH(ROOT, "maximumVolumeSize"), capacity->maximumvolumesize);
    if (!before) return;
    if (!same_field(obj, old, "nodeTopology"))
        tell_invalid_raw(e, PATH(ROOT, "nodeTopology"), "{}", TEXT_IMMUTABLE);
    else if (!capacity->nodetopology != !before->nodetopology) // no node, or all nodes
        tell_invalid_raw(strict(e), PATH(ROOT, "nodeTopology"), "{}", TEXT_IMMUTABLE);
    if (!streq(or_empty(capacity->storageclassname), or_empty(before->storageclassname)))
        tell_invalid(e, PATH(ROOT, "storageClassName"), capacity->storageclassname, TEXT_IMMUTABLE);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t csistoragecapacity_kind = {
    .group = "storage.k8s.io",
    .version = "v1",
    .name = "CSIStorageCapacity",
    .plural = "csistoragecapacities",
    .singular = "csistoragecapacity",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .type = &storage__csistorage_capacity__descriptor,
    .list_type = &storage__csistorage_capacity_list__descriptor,
    .storage_prefix = "csistoragecapacities",
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = capacity_validate,
    .columns = dated_columns,
};
