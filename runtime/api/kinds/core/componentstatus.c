// componentstatus - ComponentStatus: is the scheduler alive, are the controllers, is the store? The
// API server answers from what it knows; nothing is stored. Kubernetes has deprecated the kind.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/conditions.h"

typedef Core__ComponentStatus component_object_t;

static const Core__ComponentCondition *health(const component_object_t *o) {
    return CONDITION_OF(o, "Healthy");
}

CELL(component_status, component_object_t) {
    const Core__ComponentCondition *c = health(o);
    if (!c) return "Unknown";
    return streq(or_empty(c->status), "True") ? "Healthy" : "Unhealthy";
}
CELL(component_message, component_object_t) { return health(o) ? health(o)->message : NULL; }
CELL(component_error, component_object_t) { return health(o) ? health(o)->error : NULL; }

static const column_t component_columns[] = {
    COLUMN_NAME,
    {"Status", "Whether the component works.", 0, component_status},
    {"Message", "What it says.", 0, component_message},
    {"Error", "What is wrong.", 0, component_error},
    COLUMNS_END,
};

const kind_t componentstatus_kind = {
    .group = "",
    .version = "v1",
    .name = "ComponentStatus",
    .plural = "componentstatuses",
    .singular = "componentstatus",
    .short_names = "cs",
    .verbs = "get list",
    .strategy = STRATEGY_NOT_STORED,
    .type = &core__component_status__descriptor,
    .list_type = &core__component_status_list__descriptor,
    .deprecated = "v1 ComponentStatus is deprecated in v1.19+",
    .storage_prefix = "componentstatuses",
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = component_columns,
};
