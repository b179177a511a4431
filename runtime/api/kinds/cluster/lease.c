// lease - Lease.
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

// ---- defaults -----------------------------------------------------------------------------------
static void lease_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    FILL_MSG(arena, ((Coordination__Lease *)obj)->spec, Coordination__LeaseSpec,
             coordination__lease_spec__descriptor);
}

// ---- preparation --------------------------------------------------------------------------------
// Coordinated leader election is not offered: its fields are dropped, as Kubernetes does.
static void drop_coordination(ProtobufCMessage *obj) {
    Coordination__LeaseSpec *spec = ((Coordination__Lease *)obj)->spec;
    if (spec) spec->strategy = spec->preferredholder = NULL;
}

static void lease_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    drop_coordination(obj);
}

static void lease_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                 const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    drop_coordination(obj);
}

// ---- validation ---------------------------------------------------------------------------------
static void lease_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const Coordination__LeaseSpec *spec = ((const Coordination__Lease *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!spec) return;
    if (spec->has_leasedurationseconds && spec->leasedurationseconds <= 0)
        tell_invalid_int(e, PATH(path, "leaseDurationSeconds"), spec->leasedurationseconds,
                         "must be greater than 0");
    if (spec->has_leasetransitions)
        check_not_negative(e, PATH(path, "leaseTransitions"), spec->leasetransitions);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(lease_holder, Coordination__Lease) { return o->spec ? o->spec->holderidentity : NULL; }
static const column_t lease_columns[] = {
    COLUMN_NAME,
    {"Holder", "Who holds the lease.", 0, lease_holder},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t lease_kind = {
    .group = "coordination.k8s.io",
    .version = "v1",
    .name = "Lease",
    .plural = "leases",
    .singular = "lease",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = STRATEGY_CREATE_ON_UPDATE | STRATEGY_NAMED_BY_NODE,
    .type = &coordination__lease__descriptor,
    .list_type = &coordination__lease_list__descriptor,
    .storage_prefix = "leases",
    .defaults = lease_defaults,
    .prepare_create = lease_prepare_create,
    .prepare_update = lease_prepare_update,
    .columns = lease_columns,
    .validate = lease_validate,
};
