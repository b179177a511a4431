// csinode - CSINode.
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"

typedef Storage__CSINode csinode_object_t;
enum { NODE_ID_MAX = 256 };

static void csinode_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    FILL_MSG(arena, ((csinode_object_t *)obj)->spec, Storage__CSINodeSpec,
             storage__csinode_spec__descriptor);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_driver(field_errors_t *e, const path_t *path, const Storage__CSINodeDriver *d) {
    check_driver_name(e, PATH(path, "name"), d->name);
    if (is_empty(d->nodeid))
        tell_required(e, PATH(path, "nodeID"), NULL);
    else if (strlen(d->nodeid) > NODE_ID_MAX)
        tell_invalid(e, PATH(path, "nodeID"), d->nodeid, "must be 256 characters or less");
    if (d->allocatable && d->allocatable->has_count)
        check_not_negative(e, PATH(PATH(path, "allocatable"), "count"), d->allocatable->count);
    names_t keys = names_of(e->arena, d->topologykeys, d->n_topologykeys, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < d->n_topologykeys; i++) {
        if (is_empty(d->topologykeys[i]))
            tell_required(e, path, NULL);
        else if (names_repeat(&keys, i))
            tell_duplicate(e, path, d->topologykeys[i]);
        else
            check_rule(e, path, d->topologykeys[i], rule_qualified_name);
    }
}

// A driver may come and go. Only its limit of volumes can change.
static void check_same_drivers(field_errors_t *e, const path_t *path,
                               const Storage__CSINodeSpec *spec, const Storage__CSINodeSpec *old) {
    names_t names = NAMES(e->arena, spec->drivers, spec->n_drivers, Storage__CSINodeDriver, name);
    for (size_t i = 0; i < old->n_drivers; i++) {
        size_t now = names_find(&names, or_empty(old->drivers[i]->name));
        if (now == SIZE_MAX) continue;
        Storage__CSINodeDriver driver = *spec->drivers[now];
        driver.allocatable = old->drivers[i]->allocatable;
        if (!msg_equal(&driver.base, &old->drivers[i]->base))
            tell_invalid_raw(e, path, "{}", TEXT_IMMUTABLE);
    }
}

static void csinode_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    const Storage__CSINodeSpec *spec = ((const csinode_object_t *)obj)->spec;
    const Storage__CSINodeSpec *before = old ? ((const csinode_object_t *)old)->spec : NULL;
    const path_t *path = PATH(PATH(ROOT, "spec"), "drivers");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    names_t names = NAMES(e->arena, spec->drivers, spec->n_drivers, Storage__CSINodeDriver, name);
    for (size_t i = 0; i < spec->n_drivers; i++) {
        const path_t *at = PATH_AT(path, i);
        check_driver(e, at, spec->drivers[i]);
        if (names_repeat(&names, i)) tell_duplicate(e, PATH(at, "name"), spec->drivers[i]->name);
    }
    if (before) check_same_drivers(e, path, spec, before);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(csinode_drivers, csinode_object_t) {
    return cell_number(a, o->spec ? (int64_t)o->spec->n_drivers : 0);
}

static const column_t csinode_columns[] = {
    COLUMN_NAME,
    {"Drivers", "How many storage drivers the node has.", 0, csinode_drivers, COLUMN_INTEGER},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_csinode(page_t *page, const ProtobufCMessage *obj) {
    const csinode_object_t *node = (const csinode_object_t *)obj;
    page_meta(page, obj);
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(object_meta_read(obj)->creationtimestamp)));
    page_add(page, 0, "Spec:\n");
    if (node->spec && node->spec->n_drivers) page_add(page, 1, "Drivers:\n");
    for (size_t i = 0; node->spec && i < node->spec->n_drivers; i++) {
        const Storage__CSINodeDriver *driver = node->spec->drivers[i];
        page_add(page, 2, "%s:\n", or_empty(driver->name));
        page_add(page, 3, "Node ID:\t%s\n", or_empty(driver->nodeid));
        if (driver->allocatable && driver->allocatable->has_count) {
            page_add(page, 3, "Allocatables:\n");
            page_add(page, 4, "Count:\t%d\n", driver->allocatable->count);
        }
        if (driver->n_topologykeys)
            page_add(page, 3, "Topology Keys:\t[%s]\n",
                     page_joined(page, driver->topologykeys, driver->n_topologykeys, " "));
    }
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t csinode_kind = {
    .group = "storage.k8s.io",
    .version = "v1",
    .name = "CSINode",
    .plural = "csinodes",
    .singular = "csinode",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_RETURNS_DELETED | STRATEGY_NAMED_BY_NODE,
    .type = &storage__csinode__descriptor,
    .list_type = &storage__csinode_list__descriptor,
    .storage_prefix = "csinodes",
    .defaults = csinode_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = csinode_validate,
    .columns = csinode_columns,
    .describe = describe_csinode,
};
