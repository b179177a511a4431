#include "cli/troupe/location/location_backup.h"
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/location/location_turn.h"
#include "cli/troupe/location/pod_commands.h"
#include "cli/troupe/restic/volume_steps.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include "runtime/format/rfc3339.h"

enum { RECENT_MS = 1000 }; // times of objects are whole seconds

typedef struct grouped_volume {
    covered_volume_t covered;
    struct grouped_volume *joined; // another one of its group; NULL: it stands for the group
    bool is_done;                  // its group has had its turn with all present members
    bool has_new_copy;             // this backup has tried one
    const char *failure;           // why that copy has failed, or NULL
} grouped_volume_t;

typedef struct {
    const location_t *location;
    const backup_config_t *config;
    client_t *client;
    const char *place;    // see volume_coverage_place
    int64_t made_wall_ms; // when the objects were saved
    admin_list_t pods, nodes;
    arena_t pods_arena; // has `pods` and `of_pods`
    grouped_volume_t *at;
    size_t len;
    grouped_volume_t **of_pods; // one of each pod's volumes, or NULL
    bool is_cut_off;            // the connection to a node broke during a copy
} volume_backup_t;

// ---- groups -------------------------------------------------------------------------------------
static grouped_volume_t *group_of(grouped_volume_t *v) {
    while (v && v->joined) v = v->joined;
    return v;
}

// Returns one of the volumes of the pod, or NULL. An earlier pod may have had claims that are on
// two nodes now.
static grouped_volume_t *join_claims(volume_backup_t *b, const map_t *by_claim,
                                     const Core__Pod *pod) {
    arena_t *arena = &b->pods_arena;
    grouped_volume_t *first = NULL;
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const char *claim = or_empty(pod_claim_name(arena, pod, pod->spec->volumes[i]));
        grouped_volume_t *group = group_of(
            map_get(by_claim, arena_printf(arena, "%s/%s", pod->metadata->namespace_, claim)));
        if (!first) first = group;
        if (!group || group == first ||
            location_node_of(group->covered.volume, &b->nodes) !=
                location_node_of(first->covered.volume, &b->nodes))
            continue;
        group->joined = first;
        first->is_done = false;
    }
    return first;
}

// Pods come and go during a backup. Groups only grow, and one that has grown is copied again.
// A short pod may run between two copies, so CronJobs count, and pods that have ended since the
// start.
static err_t join_groups(volume_backup_t *b, why_t *why) {
    arena_t *arena = &b->pods_arena;
    CLEANUP(map_done) map_t by_claim = {0};
    admin_list_t cronjobs = {0};
    arena_done(arena);
    err_t err = admin_list(b->client, arena, &pod_kind, NULL, "", &b->pods, why);
    if (!err) err = admin_list(b->client, arena, &cronjob_kind, NULL, "", &cronjobs, why);
    if (err) return err;
    for (size_t i = 0; i < b->len; i++)
        if (b->at[i].covered.has_claim) map_put(&by_claim, b->at[i].covered.claim, &b->at[i]);
    for (size_t i = 0; i < cronjobs.len; i++) {
        const Batch__CronJob *job = (const Batch__CronJob *)cronjobs.at[i];
        (void)join_claims(b, &by_claim,
                          &(Core__Pod){.base.descriptor = &core__pod__descriptor,
                                       .metadata = job->metadata,
                                       .spec = job->spec->jobtemplate->spec->template_->spec});
    }
    b->of_pods = ARENA_ARRAY(arena, grouped_volume_t *, b->pods.len + 1);
    for (size_t i = 0; i < b->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)b->pods.at[i];
        const bool is_recent =
            time_wall_ms(pod->metadata->creationtimestamp) >= b->made_wall_ms - RECENT_MS;
        if (!is_empty(pod->spec->nodename) && (is_recent || !pod_has_ended(pod)))
            b->of_pods[i] = join_claims(b, &by_claim, pod);
    }
    return ERR_OK;
}

static grouped_volume_t *next_group(const volume_backup_t *b) {
    for (grouped_volume_t *v = b->at; v < b->at + b->len; v++)
        if (!v->joined && !v->is_done) return v;
    return NULL;
}

// The volume keeps the choice of its claim, which it may outlast.
static err_t record_choice(const volume_backup_t *b, const covered_volume_t *v, why_t *why) {
    arena_t *arena = b->location->arena;
    if (volume_coverage_opts_out(&v->volume->base) != v->is_wanted) return ERR_OK;
    return admin_patch(b->client, arena, &persistentvolume_kind, v->volume->metadata->name,
                       json_printf(arena,
                                   "{'metadata':{'annotations':{'" BACKUP_OPT_OUT_KEY "':%s}}}",
                                   v->is_wanted ? "null" : "\"false\""),
                       why);
}

static err_t find_volumes(volume_backup_t *b, why_t *why) {
    arena_t *arena = b->location->arena;
    covered_volumes_t all = {0};
    err_t err = volume_coverage_list(b->client, arena, &all, why);
    if (!err) err = admin_list(b->client, arena, &node_kind, NULL, "", &b->nodes, why);
    b->at = ARENA_ARRAY(arena, grouped_volume_t, all.len + 1);
    for (const covered_volume_t *v = all.at; !err && v < all.at + all.len; v++) {
        why_t cause;
        if (!volume_local_folder(v->volume)) continue;
        if (record_choice(b, v, &cause))
            printf("%s: its annotation " BACKUP_OPT_OUT_KEY " is not recorded: %s\n", v->claim,
                   cause.text);
        if (v->is_wanted && time_wall_ms(v->volume->metadata->creationtimestamp) <= b->made_wall_ms)
            b->at[b->len++].covered = *v;
    }
    return err || !b->len ? err : join_groups(b, why);
}

// ---- one group ----------------------------------------------------------------------------------
static node_t *request_for(const volume_backup_t *b, const grouped_volume_t *group,
                           const char *unfrozen) {
    const location_t *l = b->location;
    node_t *request = location_request(l), *volumes = node_new(l->arena, NODE_LIST);
    for (grouped_volume_t *v = b->at; v < b->at + b->len; v++) {
        if (group_of(v) != group) continue;
        node_t *volume = location_volume(l, v->covered.volume, v->covered.claim);
        location_put_number(l, volume, "hasHadCopies",
                            volume_coverage_is_in(v->covered.volume, b->place));
        node_add(volumes, volume);
    }
    node_put(l->arena, request, "volumes", volumes);
    node_put(l->arena, request, "unfrozen", node_str(l->arena, unfrozen));
    location_put_number(l, request, "keep", b->config->keep);
    location_put_number(l, request, "keepIsDefault", !b->config->has_keep);
    location_put_number(l, request, "freezeMs", b->config->freeze_ms);
    return request;
}

static bool is_running_in(const volume_backup_t *b, const grouped_volume_t *group, size_t index) {
    const Core__PodStatus *status = ((const Core__Pod *)b->pods.at[index])->status;
    return group_of(b->of_pods[index]) == group && status &&
           streq(or_empty(status->phase), "Running");
}

static err_t copy_group(volume_backup_t *b, const grouped_volume_t *group, const char **ret_answer,
                        why_t *why) {
    const Core__Node *node = location_node_of(group->covered.volume, &b->nodes);
    text_t unfrozen = {.arena = b->location->arena};
    if (!node || !node_is_ready(node->status))
        return why_set(why, ERR_UNAVAILABLE, "its node is not Ready");
    CLEANUP(arena_done) arena_t arena = {0};
    const Core__Pod **pods = ARENA_ARRAY(&arena, const Core__Pod *, b->pods.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < b->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)b->pods.at[i];
        if (!is_running_in(b, group, i)) continue;
        pods[len++] = pod;
        if (!is_empty(object_annotation(&pod->base, POD_COMMAND_BEFORE)))
            text_addf(&unfrozen, "%s ", pod->metadata->uid);
    }
    pod_commands_t commands;
    err_t err = pod_commands_begin(&commands, b->location->vars, pods, len, why);
    if (!err) {
        err = location_call(b->location, node->metadata->name, VOLUME_COPY_STEP,
                            request_for(b, group, text_str(&unfrozen)), ret_answer, why);
        b->is_cut_off |= err && err != ERR_INVALID; // that one is the step's own answer
    }
    why_t later;
    const err_t end = pod_commands_end(&commands, err ? &later : why);
    if (err && end) return why_wrap(why, err, "%s. Before that", later.text);
    return err ? err : end;
}

static void record(const volume_backup_t *b, const covered_volume_t *v, const char *answer,
                   const char *failure) {
    arena_t *arena = b->location->arena;
    char now[TIME_TEXT_MAX];
    const char *changes =
        failure ? json_printf(arena, "'" BACKUP_FAILURE_KEY "':'%s'", failure)
                : json_printf(arena,
                              "'" BACKUP_FAILURE_KEY "':null,'" BACKUP_TIME_KEY
                              "':'%s','" BACKUP_PLACE_KEY "':'%s','" BACKUP_IS_NEAR_KEY
                              "':%s,'" BACKUP_IS_TORN_KEY "':%s",
                              rfc3339_of_ms(clock_wall_ms(), now), b->place,
                              has_prefix(answer, VOLUME_ON_OWN_MACHINE) ? "\"true\"" : "null",
                              strstr(answer, VOLUME_IS_TORN) ? "\"true\"" : "null");
    why_t why;
    if (admin_patch(b->client, arena, &persistentvolume_kind, v->volume->metadata->name,
                    json_printf(arena, "{'metadata':{'annotations':{%s}}}", changes), &why))
        printf("%s: the outcome is not recorded: %s\n", v->claim, why.text);
    if (failure || b->location->shows_progress)
        printf("%s: %s%s\n", v->claim, failure ? "FAILED: " : "copied, ",
               failure ? failure : or_empty(strstr(answer, "frozen")));
    fflush(stdout);
}

// Another master may have copied it since the list was read.
static bool is_fresh(const volume_backup_t *b, const grouped_volume_t *group,
                     int64_t fresh_wall_ms) {
    for (grouped_volume_t *v = b->at; v < b->at + b->len; v++) {
        void *now;
        if (group_of(v) != group) continue;
        if (v->has_new_copy || admin_get(b->client, b->location->arena, &persistentvolume_kind, "",
                                         v->covered.volume->metadata->name, &now, NULL))
            return false;
        const int64_t copied_ms = volume_coverage_time_ms(now);
        if (copied_ms > clock_wall_ms() || copied_ms <= fresh_wall_ms ||
            !streq(or_empty(object_annotation(now, BACKUP_PLACE_KEY)), b->place))
            return false;
    }
    return true;
}

static void copy_and_record(volume_backup_t *b, const grouped_volume_t *group) {
    const char *answer = "";
    why_t cause;
    const char *failure =
        copy_group(b, group, &answer, &cause) ? arena_strdup(b->location->arena, cause.text) : NULL;
    for (grouped_volume_t *v = b->at; v < b->at + b->len; v++) {
        if (group_of(v) != group) continue;
        record(b, &v->covered, answer, failure);
        v->failure = failure;
        v->has_new_copy = true;
    }
}

static err_t report_failures(const volume_backup_t *b, why_t *why) {
    size_t failed = 0;
    for (const grouped_volume_t *v = b->at; v < b->at + b->len; v++)
        if (v->failure && !failed++) why_set(why, ERR_IO, "%s: %s", v->covered.claim, v->failure);
    return failed ? why_wrap(why, b->is_cut_off ? ERR_UNAVAILABLE : ERR_IO,
                             "%zu of %zu volumes are not copied", failed, b->len)
                  : ERR_OK;
}

err_t location_backup_volumes(const location_t *l, const backup_config_t *config,
                              int64_t fresh_wall_ms, int64_t made_wall_ms, why_t *why) {
    CLEANUP(location_turn_done) location_turn_t turn;
    CLEANUP(client_destroy) client_t *client = NULL;
    err_t err = location_turn_init(&turn, l, why);
    if (!err) err = admin_connect(l->vars, 0, &client, why);
    volume_backup_t b = {.location = l,
                         .config = config,
                         .client = client,
                         .place = volume_coverage_place(l->arena, l->url),
                         .made_wall_ms = made_wall_ms};
    if (!err) err = find_volumes(&b, why);
    for (grouped_volume_t *group; !err && (group = next_group(&b));) {
        group->is_done = true;
        if (is_fresh(&b, group, fresh_wall_ms)) continue;
        copy_and_record(&b, group);
        err = join_groups(&b, why);
    }
    arena_done(&b.pods_arena);
    return err ? err : report_failures(&b, why);
}
