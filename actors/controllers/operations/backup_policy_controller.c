// backup_policy_controller - the controller of the BackupPolicy: it stores what
// backup_policy_plan.h decides, and creates the scheduled Backups.
#include "actors/controllers/rows.h"
#include "actors/shared/operations/backup_policy_plan.h"
#include "runtime/client/records.h"

enum { POLICIES, BACKUPS };
static const follow_t follows[] = {
    [POLICIES] = {OPERATION_GROUP, "v1", "BackupPolicy"},
    [BACKUPS] = {OPERATION_GROUP, "v1", "Backup"},
    {0},
};

typedef struct {
    bool is_known;
    int64_t since_ms; // its first sync with the present repository
} policy_memory_t;

static void on_backup(void *arg, const record_t *was, const record_t *is) {
    const records_t all = informer_all(controller_cache(arg, POLICIES));
    for (size_t i = 0; i < all.len; i++) controller_touch_record(arg, all.at[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, POLICIES);
    informer_subscribe(controller_cache(c, BACKUPS), on_backup, c);
}

// A master that lacks the zone must not put the backups off, so it counts in UTC.
static const time_zone_t *zone_of(controller_t *c, const Operations__BackupPolicy *policy) {
    const time_zone_t *zone;
    why_t why;
    if (!time_zone_load(controller_arena(c), or_empty(policy->spec->timezone), &zone, &why))
        return zone;
    controller_event(c, controller_kind(c, POLICIES), &policy->base, EVENT_WARNING,
                     "UnknownTimeZone", "UTC counts: %s", why.text);
    return nullptr;
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, POLICIES), key);
    if (!r) return controller_forget(c, key);
    const Operations__BackupPolicy *policy = RECORD_AS(Operations__BackupPolicy, r);
    const records_t backups = informer_all(controller_cache(c, BACKUPS));
    actor_t *me = controller_actor(c);
    policy_memory_t *memory = controller_memory(c, key);
    const char *repository = or_empty(object_annotation(r->object, BACKUP_POLICY_REPOSITORY));
    if (!memory->is_known || !policy->status ||
        !streq(or_empty(policy->status->repository), repository))
        *memory = (policy_memory_t){.is_known = true, .since_ms = actor_now_ms(me)};
    const backup_policy_plan_t plan = backup_policy_plan(&(backup_policy_view_t){
        .arena = controller_arena(c),
        .policy = policy,
        .zone = zone_of(c, policy),
        .backups = {.at = records_objects(controller_arena(c), backups), .len = backups.len},
        .now_wall_ms = actor_wall_ms(me),
        .known_ms = actor_now_ms(me) - memory->since_ms});
    if (plan.status) controller_write_status(c, POLICIES, r->object, &plan.status->base);
    if (plan.backup) controller_create(c, controller_kind(c, BACKUPS), &plan.backup->base);
    if (plan.again_ms) controller_touch_after(c, key, plan.again_ms);
}

const controller_def_t backup_policy_controller = {.name = "backup-policy-controller",
                                                   .memory_size = sizeof(policy_memory_t),
                                                   .follows = follows,
                                                   .start = start,
                                                   .sync = sync};
