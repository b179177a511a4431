// bodies - kinds that exist only as bodies of requests and answers.
#include "k8s/autoscaling_v1.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// Also a resource: POST bindings is POST pods/NAME/binding.
const kind_t binding_kind = {
    .group = "",
    .version = "v1",
    .name = "Binding",
    .plural = "bindings",
    .singular = "binding",
    .verbs = "create",
    .namespaced = true,
    .strategy = STRATEGY_ANSWERED,
    .type = &core__binding__descriptor,
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
};

const kind_t eviction_kind = {
    .group = "policy",
    .version = "v1",
    .name = "Eviction",
    .singular = "eviction",
    .namespaced = true,
    .type = &policy__eviction__descriptor,
};

CELL(scale_desired, Autoscaling__Scale) { return cell_number(a, o->spec ? o->spec->replicas : 0); }
CELL(scale_available, Autoscaling__Scale) {
    return cell_number(a, o->status ? o->status->replicas : 0);
}
static const column_t scale_columns[] = {
    COLUMN_NAME,
    {"Desired", "The number of wanted pods.", 0, scale_desired, COLUMN_INTEGER},
    {"Available", "The number of pods that exist.", 0, scale_available, COLUMN_INTEGER},
    COLUMN_AGE,
    COLUMNS_END,
};

const kind_t scale_kind = {
    .group = "autoscaling",
    .version = "v1",
    .name = "Scale",
    .singular = "scale",
    .namespaced = true,
    .type = &autoscaling__scale__descriptor,
    .columns = scale_columns,
};

const kind_t status_kind = {
    .group = "",
    .version = "v1",
    .name = "Status",
    .singular = "status",
    .type = &meta__status__descriptor,
};
