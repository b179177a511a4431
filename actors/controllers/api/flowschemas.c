// flowschemas - says of each FlowSchema whether its priority level exists (condition Dangling). A
// key is the schema's name.
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/flowcontrol.h"

typedef Flowcontrol__FlowSchema schema_object_t;
typedef Flowcontrol__FlowSchemaCondition dangling_t;

enum { SCHEMAS, LEVELS };
static const follow_t follows[] = {
    [SCHEMAS] = {"flowcontrol.apiserver.k8s.io", "v1", "FlowSchema"},
    [LEVELS] = {"flowcontrol.apiserver.k8s.io", "v1", "PriorityLevelConfiguration"},
    {0},
};

static const char *level_of(const schema_object_t *schema) {
    return schema->spec && schema->spec->prioritylevelconfiguration
               ? or_empty(schema->spec->prioritylevelconfiguration->name)
               : "";
}

static void on_level(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    const char *level = (is ? is : was)->name;
    if (is && was) return;
    records_t all = informer_all(controller_cache(c, SCHEMAS));
    for (size_t i = 0; i < all.len; i++)
        if (streq(level_of(RECORD_AS(schema_object_t, all.at[i])), level))
            controller_touch(c, all.at[i]->key);
}

static void start(controller_t *c) {
    controller_touch_each(c, SCHEMAS);
    informer_subscribe(controller_cache(c, LEVELS), on_level, c);
}

// The status with this condition; NULL: it has it.
static Flowcontrol__FlowSchemaStatus *status_with(arena_t *arena, const schema_object_t *schema,
                                                  dangling_t *wanted) {
    Flowcontrol__FlowSchemaStatus *status =
        MSG_NEW(arena, Flowcontrol__FlowSchemaStatus, flowcontrol__flow_schema_status__descriptor);
    size_t len = schema->status ? schema->status->n_conditions : 0, at = len;
    status->conditions = ARENA_ARRAY(arena, dangling_t *, len + 1);
    for (size_t i = 0; i < len; i++) {
        status->conditions[i] = schema->status->conditions[i];
        if (streq(or_empty(status->conditions[i]->type), wanted->type)) at = i;
    }
    status->n_conditions = at == len ? len + 1 : len;
    const dangling_t *old = at < len ? status->conditions[at] : NULL;
    if (old && streq(or_empty(old->status), wanted->status) &&
        streq(or_empty(old->message), wanted->message))
        return NULL;
    status->conditions[at] = wanted;
    return status;
}

static void sync(controller_t *c, const char *key) {
    arena_t *arena = controller_arena(c);
    const record_t *r = informer_get_key(controller_cache(c, SCHEMAS), key);
    const schema_object_t *schema = r ? RECORD_AS(schema_object_t, r) : NULL;
    if (!schema || object_meta_read(&schema->base)->deletiontimestamp) return;
    const char *level = level_of(schema);
    dangling_t *wanted =
        flowcontrol_dangling(arena, level,
                             informer_get(controller_cache(c, LEVELS), "", level) != NULL);
    wanted->lasttransitiontime = time_new(arena, actor_wall_ms(controller_actor(c)));
    const Flowcontrol__FlowSchemaStatus *status = status_with(arena, schema, wanted);
    if (status) controller_write_status(c, SCHEMAS, &schema->base, &status->base);
}

const controller_def_t flowschemas_controller = {
    .name = "flowschema-controller", .follows = follows, .start = start, .sync = sync};
