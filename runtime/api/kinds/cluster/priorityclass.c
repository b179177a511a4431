// priorityclass - PriorityClass: a name for the priority of pods.
#include "k8s/scheduling_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

enum { USER_PRIORITY_MAX = 1000 * 1000 * 1000 };
#define SYSTEM_PREFIX "system-"

// ---- defaults and preparation -------------------------------------------------------------------
static void priorityclass_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    FILL_STR_PTR(((Scheduling__PriorityClass *)obj)->preemptionpolicy, "PreemptLowerPriority");
}

// ---- validation ---------------------------------------------------------------------------------
// Why a class with this name is none of the cluster's own; NULL: it is one.
static const char *system_refusal(arena_t *arena, const Scheduling__PriorityClass *class) {
    static const struct {
        const char *name;
        int32_t value;
    } known[] = {
        {"system-node-critical", 2000001000},
        {"system-cluster-critical", 2000000000},
    };
    const char *name = or_empty(object_meta_read(&class->base)->name);
    for (size_t i = 0; i < LENGTH_OF(known); i++) {
        if (!streq(name, known[i].name)) continue;
        if (class->value != known[i].value)
            return arena_printf(arena, "value of %s PriorityClass must be %d", name,
                                known[i].value);
        return class->globaldefault
                   ? arena_printf(arena, "globalDefault of %s PriorityClass must be false", name)
                   : NULL;
    }
    return arena_printf(arena, "%s is not a known system priority class", name);
}

static void check_new(field_errors_t *e, const Scheduling__PriorityClass *class) {
    static const char *const policies[] = {"PreemptLowerPriority", "Never", NULL};
    if (has_prefix(or_empty(object_meta_read(&class->base)->name), SYSTEM_PREFIX)) {
        const char *why = system_refusal(e->arena, class);
        if (why)
            tell_forbidden(e, PATH(PATH(ROOT, "metadata"), "name"),
                           arena_printf(e->arena,
                                        "priority class names with '" SYSTEM_PREFIX
                                        "' prefix are reserved for system use only. error: %s",
                                        why));
    } else if (class->value > USER_PRIORITY_MAX) {
        tell_forbidden(e, PATH(ROOT, "value"),
                       "maximum allowed value of a user defined priority is 1000000000");
    }
    check_enum(e, PATH(ROOT, "preemptionPolicy"), class->preemptionpolicy, policies);
}

static void priorityclass_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                   field_errors_t *e) {
    const Scheduling__PriorityClass *class = (const Scheduling__PriorityClass *)obj;
    const Scheduling__PriorityClass *was = (const Scheduling__PriorityClass *)old;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!was) {
        check_new(e, class);
        return;
    }
    if (class->value != was->value)
        tell_forbidden(e, PATH(ROOT, "value"), "may not be changed in an update.");
    if (!streq(or_empty(class->preemptionpolicy), or_empty(was->preemptionpolicy)))
        tell_invalid(e, PATH(ROOT, "preemptionPolicy"), class->preemptionpolicy, TEXT_IMMUTABLE);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(priorityclass_value, Scheduling__PriorityClass) { return cell_number(a, o->value); }
CELL(priorityclass_default, Scheduling__PriorityClass) {
    return o->globaldefault ? "true" : "false";
}
CELL(priorityclass_preemption, Scheduling__PriorityClass) { return or_empty(o->preemptionpolicy); }
static const column_t priorityclass_columns[] = {
    COLUMN_NAME,
    {"Value", "The priority of pods that name this class.", 0, priorityclass_value, COLUMN_INTEGER},
    {"Global-Default", "Whether pods that name no class have this one.", 0, priorityclass_default,
     COLUMN_BOOLEAN},
    COLUMN_AGE,
    {"PreemptionPolicy", "Whether such pods may take the place of others.", 0,
     priorityclass_preemption},
    COLUMNS_END,
};

static void describe_priorityclass(page_t *page, const ProtobufCMessage *obj) {
    const Scheduling__PriorityClass *class = (const Scheduling__PriorityClass *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_add(page, 0, "Name:\t%s\n", or_empty(meta->name));
    page_add(page, 0, "Value:\t%d\n", class->value);
    page_add(page, 0, "GlobalDefault:\t%s\n", class->globaldefault ? "true" : "false");
    page_add(page, 0, "PreemptionPolicy:\t%s\n", or_empty(class->preemptionpolicy));
    page_add(page, 0, "Description:\t%s\n", or_empty(class->description));
    page_add(page, 0, "Annotations:\t%s\n",
             cell_entries(page->arena, meta->annotations, meta->n_annotations));
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t priorityclass_kind = {
    .group = "scheduling.k8s.io",
    .version = "v1",
    .name = "PriorityClass",
    .plural = "priorityclasses",
    .singular = "priorityclass",
    .short_names = "pc",
    .verbs = ALL_VERBS,
    .strategy = PLAIN,
    .type = &scheduling__priority_class__descriptor,
    .list_type = &scheduling__priority_class_list__descriptor,
    .storage_prefix = "priorityclasses",
    .defaults = priorityclass_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = priorityclass_columns,
    .validate = priorityclass_validate,
    .describe = describe_priorityclass,
};
