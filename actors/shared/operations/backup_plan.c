// backup_plan - the phases of a Backup. Pure.
//
//     Writing     the master writes the file
//     Pruning     after a change of the retention, it first deletes what has expired
//     Sending     it stores the file in the backup repository, and runs the hook
//     Copying     for each group: before-backup ─► its node runs restic ─► after-backup ─►
//                 finish the copy, if the commands have held ─► annotate.
//                 The imported images are the last group
//     Recording   the master reads the copies back, writes the catalog, and deletes old copies
//     Verifying   it reads the data that are due, or all
//     Releasing   the commands that are left; the master records the outcome
#include "actors/shared/catalog/catalog.h"
#include "actors/shared/operations/backup_groups.h"
#include "actors/shared/operations/backup_hooks.h"
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/left_out.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum {
    FILE_SILENCE_MS = 60 * 60 * 1000,
    RECORD_MS = 30 * 1000,   // a master or a webhook may be restarting
    RETURN_MS = 60 * 1000,   // a node that has just become NotReady may be rebooting
    FAILURE_MAX_BYTES = 400, // in the status, for each volume
};

constexpr size_t LEFT_OUT_MAX = 3; // in the status, for each volume
constexpr int LEFT_OUT_MAX_BYTES = 300;

#define IMAGES_VOLUME "(images)" // in the status; no PersistentVolume can have this name

#define WRITE_STEP    STEP_KEY(STEP_ID_WRITE_FILE)
#define ROOM_STEP     STEP_KEY(STEP_ID_MAKE_ROOM)
#define UPLOAD_STEP   STEP_KEY(STEP_ID_UPLOAD_FILE)
#define HOOK_STEP     STEP_KEY(STEP_ID_RUN_HOOK)
#define COPY_STEP     STEP_KEY(STEP_ID_COPY_VOLUMES)
#define FINISH_STEP   STEP_KEY(STEP_ID_FINISH_COPY)
#define STOP_STEP     STEP_KEY(STEP_ID_STOP_COPY)
#define RECORD_STEP   STEP_KEY(STEP_ID_WRITE_CATALOG)
#define VERIFY_STEP   STEP_KEY(STEP_ID_VERIFY_COPIES)

static const Operations__BackupSpec *spec_of(const operation_plan_t *p) {
    return ((const Operations__Backup *)p->view->op)->spec;
}

static Operations__WriteResult written_file(const operation_plan_t *p) {
    return STEP_RESULT(step_result(plan_find(p, WRITE_STEP)), write);
}

static Operations__UploadResult uploaded_file(const operation_plan_t *p) {
    return STEP_RESULT(step_result(plan_find(p, UPLOAD_STEP)), upload);
}

static const char *repository_of(const operation_plan_t *p) {
    return or_empty(written_file(p).repository);
}

// ---- the master ---------------------------------------------------------------------------------
static const char *other_master(const operation_plan_t *p, const char *except) {
    return plan_find_master(p, STEP_ID_BACKUP_REFUSED, except);
}

static Steps__Step *master_step(const operation_plan_t *p, const char *master,
                                Steps__Step__Action action) {
    Steps__Step *step = plan_node_step(p, master, action);
    step->backup = msg_new(p->arena, &steps__backup__descriptor);
    step->backup->name = p->view->op->metadata->name;
    step->backup->is_scheduled = spec_of(p)->scheduled;
    step->backup->reuses_file = spec_of(p)->reusefile;
    step->backup->is_local = spec_of(p)->localonly;
    step->backup->is_of_cluster = is_empty(spec_of(p)->node);
    step->backup->repository = repository_of(p);
    step->backup->sent_name = or_empty(uploaded_file(p).backup);
    step->backup->verifies_all = spec_of(p)->verifyonly;
    step->backup->accepted_losses = spec_of(p)->acceptedlosses;
    step->backup->n_accepted_losses = spec_of(p)->n_acceptedlosses;
    return step;
}

// Returns the step once it has ended.
static const Operations__OperationStep *try_on_master(operation_plan_t *p, step_key_t key,
                                                      Steps__Step__Action action) {
    Steps__Step *step = master_step(p, p->status->node, action);
    step->silence_ms = FILE_SILENCE_MS;
    return plan_try(p, key, (step_request_t){.step = step});
}

// The master that writes the file also sends it, and does the later steps while it is Ready.
static bool write_file(operation_plan_t *p) {
    Steps__Step *request = master_step(p, "", STEPS__STEP__ACTION__WRITE_BACKUP);
    request->silence_ms = FILE_SILENCE_MS;
    const Operations__OperationStep *step =
        plan_try_on_master(p, spec_of(p)->node, STEP_ID_BACKUP_REFUSED, WRITE_STEP, request);
    return step && (step_has_succeeded(step) || plan_fail(p, "%s", step->message));
}

static bool needs_no_room(const operation_plan_t *p) { return !written_file(p).needsroom; }

// After a failure the backup goes on, and its Recording reports what is wrong.
static bool make_room(operation_plan_t *p) {
    return try_on_master(p, ROOM_STEP, STEPS__STEP__ACTION__MAKE_ROOM);
}

static bool send_file(operation_plan_t *p) {
    const Operations__WriteResult file = written_file(p);
    const Operations__OperationStep *upload = NULL, *hook = NULL;
    if (!is_empty(file.repository)) {
        upload = try_on_master(p, UPLOAD_STEP, STEPS__STEP__ACTION__UPLOAD_BACKUP);
        if (!upload) return false;
    }
    if (file.hook && !(hook = try_on_master(p, HOOK_STEP, STEPS__STEP__ACTION__RUN_HOOK)))
        return false;
    if (upload && !step_has_succeeded(upload)) return plan_fail(p, "%s", upload->message);
    if (hook && !step_has_succeeded(hook)) plan_note_failure(p, hook->message);
    // A hook that keeps failing is repeated every ten minutes, which must not freeze pods.
    p->gives_up = !upload || (spec_of(p)->reusefile && !is_empty(p->status->outcome));
    return true;
}

// ---- one group ----------------------------------------------------------------------------------
static bool is_running(const Operations__OperationVolume *v) {
    return streq(or_empty(v->state), OPERATION_RUNNING);
}

static const Operations__OperationVolume *first_running(const operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (is_running(v)) return v;
    return NULL;
}

static backup_scope_t scope_of(const operation_plan_t *p) {
    const Operations__UploadResult upload = uploaded_file(p);
    return (backup_scope_t){.repository = repository_of(p),
                            .file_wall_ms = upload.reusedmillis ? upload.reusedmillis : INT64_MAX,
                            .fresh_wall_ms = upload.freshmillis};
}

// Returns the limit for the copy of the running group, and for all commands of its pods.
static int64_t share_ms(const operation_plan_t *p) {
    const Operations__OperationVolume *running = first_running(p);
    return backup_groups_share_ms(p->view, p->status, scope_of(p),
                                  or_empty(running ? running->claim : NULL));
}

static int32_t next_group_number(const operation_plan_t *p) {
    int32_t number = 1;
    PLAN_EACH_VOLUME(p, v) if (v->group >= number) number = v->group + 1;
    return number;
}

static bool is_images(const Operations__OperationVolume *v) {
    return streq(v->name, IMAGES_VOLUME);
}

// Returns false if they were tried, or no master has any.
static bool begin_images(operation_plan_t *p) {
    const Core__Node *node = host_data_images_node(p->cluster->nodes.at, p->cluster->nodes.len);
    if (!node || !str_list_has(p->view->masters, p->view->masters_len, node->metadata->name))
        return false;
    PLAN_EACH_VOLUME(p, v) if (is_images(v)) return false;
    const int32_t number = next_group_number(p);
    Operations__OperationVolume *own = plan_add_volume(p, IMAGES_VOLUME, HOST_DATA_IMAGES);
    own->has_group = true;
    own->group = number;
    own->folder = HOST_DATA_IMAGES;
    own->node = node_is_ready(node->status) ? node->metadata->name : NULL;
    return true;
}

static void begin_group(operation_plan_t *p, backup_group_t group) {
    const int32_t number = next_group_number(p);
    for (size_t i = 0; i < group.len; i++) {
        const char *name = group.at[i]->metadata->name;
        Operations__OperationVolume *own = NULL;
        PLAN_EACH_VOLUME(p, v) if (streq(v->name, name)) own = v;
        if (!own) own = plan_add_volume(p, name, local_volume_claim(p->arena, group.at[i]));
        own->has_group = true;
        own->group = number;
        own->state = OPERATION_RUNNING;
        own->message = NULL;
        own->result = NULL;
        own->folder = local_volume_repository(group.at[i]);
        own->node =
            group.node && node_is_ready(group.node->status) ? group.node->metadata->name : NULL;
    }
}

static void add_images(const operation_plan_t *p, Steps__Step *step) {
    Steps__Volume *images = msg_new(p->arena, &steps__volume__descriptor);
    images->folder = images->claim = images->owner = HOST_DATA_IMAGES;
    images->name = IMAGES_VOLUME;
    images->place = STEPS__VOLUME__PLACE__IMAGES;
    REPEATED_ADD(p->arena, step, volumes, images);
}

// A repository on the volume's own machine may be made again: the volume may have moved. The master
// adds those that its catalog has.
static void add_running_volumes(const operation_plan_t *p, Steps__Step *step) {
    const char *repository = repository_of(p);
    PLAN_EACH_VOLUME(p, v) {
        const Core__PersistentVolume *volume =
            is_running(v) ? object_list_find(p->cluster->volumes, "", v->name) : NULL;
        if (is_running(v) && is_images(v)) add_images(p, step);
        if (!volume) continue;
        Steps__Volume *added = local_volume_add_to_step(p->arena, step, volume);
        if (added->place) volume_writers_add_to(p->arena, p->cluster, added);
        added->has_had_copies =
            streq(or_empty(object_annotation(&volume->base, BACKUP_PLACE_KEY)), repository) &&
            !object_annotation(&volume->base, BACKUP_IS_NEAR_KEY) &&
            !catalog_is_accepted(spec_of(p)->acceptedlosses, spec_of(p)->n_acceptedlosses,
                                 catalog_name_of(p->arena, or_empty(v->folder)));
    }
}

// Each master with the same backupLocation can give the passwords. A refusal stays in the status
// under another key, and the step begins anew.
static const Operations__OperationStep *try_with_access(operation_plan_t *p, step_key_t key,
                                                        Steps__Step *step) {
    const char *own = or_empty(p->status->node);
    const char *master = cluster_ready_node(p->cluster, own) ? NULL : other_master(p, own);
    Operations__OperationStep *refused = plan_find(p, key);
    if (master && step_has_failed_with(refused, ERR_FORBIDDEN) && other_master(p, master)) {
        step_key_set(p->arena, refused, STEP_KEY(STEP_ID_BACKUP_REFUSED, master));
        master = other_master(p, own);
    }
    Steps__Step *grant = master_step(p, master ? master : own, STEPS__STEP__ACTION__GRANT_ACCESS);
    grant->backup->keeps_all = master != NULL;
    grant->operation = ""; // so that no node keeps its result
    add_running_volumes(p, grant);
    return plan_try(p, key,
                    (step_request_t){.step = step, .grant = grant, .limit_ms = share_ms(p)});
}

// A copy that depends on a command stays a draft until it is known that the command has held.
static const Operations__OperationStep *copy_group(operation_plan_t *p, const char *node) {
    Steps__Step *request = plan_node_step(p, node, STEPS__STEP__ACTION__COPY_VOLUMES);
    add_running_volumes(p, request);
    backup_hooks_add_unfrozen(p, request);
    request->may_defer = backup_groups_next(p->view, p->status, scope_of(p)).len;
    request->leaves_drafts = request->n_unfrozen_pods || !backup_hooks_have_held(p);
    return try_with_access(p, COPY_STEP, request);
}

// Returns the last step of the copy, once it has ended.
static const Operations__OperationStep *finish_copy(operation_plan_t *p,
                                                    const Operations__OperationStep *copy) {
    const Operations__CopyResult result = STEP_RESULT(step_result(copy), copy);
    if (!step_has_succeeded(copy) || !result.n_snapshots || !backup_hooks_have_held(p)) return copy;
    Steps__Step *request =
        plan_node_step(p, or_empty(copy->node), STEPS__STEP__ACTION__FINISH_COPY);
    add_running_volumes(p, request);
    request->drafts = result.snapshots;
    request->n_drafts = result.n_snapshots;
    return try_with_access(p, FINISH_STEP, request);
}

// Returns what the copy of a group says about one volume. The status has that for each volume, so
// it keeps only what the catalog needs.
static Operations__CopyResult *essence_of(const operation_plan_t *p,
                                          const Operations__OperationVolume *v,
                                          const Operations__CopyResult *copy) {
    const object_list_t all = p->cluster->volumes;
    const Core__PersistentVolume *volume = object_list_find(all, "", v->name);
    const char *prefix = PLAN_TEXT(p, "%s:", v->name);
    Operations__CopyResult *kept = msg_new(p->arena, &operations__copy_result__descriptor);
    kept->has_timemillis = (kept->timemillis = copy->timemillis) != 0;
    kept->has_ownmachine = kept->ownmachine = copy->ownmachine;
    kept->has_torn = kept->torn = copy->torn;
    for (size_t i = 0; i < copy->n_leftout && kept->n_leftout < LEFT_OUT_MAX; i++) {
        if (!has_prefix(copy->leftout[i], prefix)) continue;
        const char *point = problem_escape(p->arena, PLAN_TEXT(p, "%.*s", LEFT_OUT_MAX_BYTES,
                                                               copy->leftout[i] + strlen(prefix)));
        if (!volume || left_out_counts(p->arena, volume, all.at, all.len, v->node, point))
            REPEATED_ADD(p->arena, kept, leftout, point);
    }
    return kept;
}

static const char *left_out_json(const operation_plan_t *p, const Operations__CopyResult *copy) {
    text_t points = {.arena = p->arena};
    for (size_t i = 0; i < copy->n_leftout; i++)
        text_addf(&points, "%s%s", i ? "," : "", copy->leftout[i]);
    return points.len ? json_printf(p->arena, "'%s'", points.at) : "null";
}

static const char *annotations_of(const operation_plan_t *p, const Operations__CopyResult *copy,
                                  const char *failure) {
    char now[TIME_TEXT_MAX];
    if (failure) return json_printf(p->arena, "'" BACKUP_FAILURE_KEY "':'%s'", failure);
    return json_printf(p->arena,
                       "'" BACKUP_FAILURE_KEY "':null,'" BACKUP_TIME_KEY "':'%s','" BACKUP_PLACE_KEY
                       "':'%s','" BACKUP_IS_NEAR_KEY "':%s,'" BACKUP_IS_TORN_KEY
                       "':%s,'" LEFT_OUT_KEY "':%s",
                       rfc3339_of_ms(p->view->now_wall_ms, now), repository_of(p),
                       copy->ownmachine ? "\"true\"" : "null", copy->torn ? "\"true\"" : "null",
                       left_out_json(p, copy));
}

static const Operations__OperationStep *annotate(operation_plan_t *p, step_key_t key,
                                                 const char *volume, const char *annotations) {
    return plan_try(p, key,
                    (step_request_t){.kind = &persistentvolume_kind,
                                     .name = volume,
                                     .patience_ms = RECORD_MS,
                                     .patch =
                                         json_printf(p->arena, "{'metadata':{'annotations':{%s}}}",
                                                     annotations)});
}

static const char *describe_copy(const operation_plan_t *p, const Operations__CopyResult *copy,
                                 const char *note, const Operations__OperationStep *annotated) {
    text_t text = {.arena = p->arena};
    if (copy->unchanged)
        text_add(&text, "copied earlier, and unchanged since");
    else
        text_addf(&text, "copied, frozen for %lld ms", (long long)copy->frozenmillis);
    if (copy->torn) text_add(&text, ", but NOT of one moment: a program kept writing");
    if (!is_empty(note)) text_addf(&text, "; %.*s", FAILURE_MAX_BYTES, note);
    if (annotated && !step_has_succeeded(annotated))
        text_addf(&text, "; that is not recorded: %.*s", FAILURE_MAX_BYTES, annotated->message);
    return text_str(&text);
}

static bool drop_steps_of_group(operation_plan_t *p) {
    plan_drop(p, plan_find(p, COPY_STEP));
    plan_drop(p, plan_find(p, FINISH_STEP));
    plan_drop(p, plan_find(p, STOP_STEP));
    (void)backup_hooks_drop_done(p);
    return true;
}

static bool defer_group(operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (is_running(v)) v->state = OPERATION_DEFERRED;
    return drop_steps_of_group(p);
}

// Returns false if no group is deferred.
static bool resume_group(operation_plan_t *p) {
    int32_t group = 0;
    PLAN_EACH_VOLUME(p, v) {
        if (!streq(v->state, OPERATION_DEFERRED) || (group && v->group != group)) continue;
        group = v->group;
        v->state = OPERATION_RUNNING;
    }
    return group;
}

static bool end_group(operation_plan_t *p, const Operations__StepResult *result,
                      const char *failure) {
    const Operations__CopyResult copy = STEP_RESULT(result, copy);
    PLAN_EACH_VOLUME(p, v)
    if (is_running(v) && !is_images(v) &&
        !annotate(p, STEP_KEY(STEP_ID_ANNOTATE_VOLUME, v->name), v->name,
                  annotations_of(p, essence_of(p, v, &copy), failure)))
        return false;
    PLAN_EACH_VOLUME(p, v) {
        if (!is_running(v)) continue;
        const Operations__OperationStep *annotated =
            plan_find(p, STEP_KEY(STEP_ID_ANNOTATE_VOLUME, v->name));
        v->state = failure ? OPERATION_FAILED : OPERATION_SUCCEEDED;
        v->result = failure ? NULL : essence_of(p, v, &copy);
        v->message =
            problem_escape(p->arena, failure ? PLAN_TEXT(p, "%.*s", FAILURE_MAX_BYTES, failure)
                                             : describe_copy(p, &copy, result->note, annotated));
        plan_drop(p, annotated);
    }
    return drop_steps_of_group(p);
}

static const char *explain_no_node(const operation_plan_t *p) {
    const Core__PersistentVolume *volume =
        object_list_find(p->cluster->volumes, "", first_running(p)->name);
    return volume && local_volume_is_mounted_by_driver(volume)
               ? "no running pod has it mounted on a Ready node"
               : "its node is not Ready";
}

static bool run_group(operation_plan_t *p, const char *node) {
    if (is_empty(node)) return end_group(p, step_result(NULL), explain_no_node(p));
    if (!plan_find(p, FINISH_STEP)) backup_hooks_check_restarts(p);
    if (!plan_find(p, COPY_STEP)) {
        if (!backup_hooks_begin(p, share_ms(p))) return false;
        const char *failure = backup_hooks_failure(p);
        if (failure) { // so that the commands do not begin again
            Operations__OperationStep *skipped = plan_add_done(p, COPY_STEP);
            skipped->state = OPERATION_FAILED;
            skipped->message = failure;
        }
    }
    const Operations__OperationStep *copy = copy_group(p, node);
    if (!copy) return false;
    // It may have failed only here, as by its time limit. It must not outlast the pods' commands.
    if (!step_has_succeeded(copy) && !step_was_unreachable(copy) && !is_empty(copy->node) &&
        !plan_try(p, STOP_STEP,
                  (step_request_t){.step =
                                       plan_node_step(p, copy->node, STEPS__STEP__ACTION__STOP)}))
        return false;
    if (!backup_hooks_end(p, share_ms(p))) return false;
    if (STEP_RESULT(step_result(copy), copy).deferred) return defer_group(p);
    const Operations__OperationStep *last = finish_copy(p, copy);
    return last && end_group(p, step_result(copy),
                             step_has_succeeded(last) ? backup_hooks_failure(p) : last->message);
}

// ---- all volumes --------------------------------------------------------------------------------
static bool record_choices(operation_plan_t *p) {
    size_t at = 0;
    for (const Core__PersistentVolume *volume; (volume = backup_groups_next_choice(p->view, &at));)
        if (!annotate(p, STEP_KEY(STEP_ID_RECORD_CHOICE, volume->metadata->name),
                      volume->metadata->name,
                      local_volume_opts_out(&volume->base) ? "\"" BACKUP_OPT_OUT_KEY "\":null"
                                                           : "\"" BACKUP_OPT_OUT_KEY
                                                             "\":\"false\""))
            return false;
    return true;
}

static bool may_return(const operation_plan_t *p, const Core__Node *node) {
    const Core__NodeCondition *ready = node ? node_condition(node->status, "Ready") : NULL;
    const int64_t since_ms =
        ready ? p->view->now_wall_ms - time_wall_ms(ready->lasttransitiontime) : 0;
    return ready && !node_is_ready(node->status) && since_ms >= 0 && since_ms < RETURN_MS;
}

static void note_failed_volumes(operation_plan_t *p) {
    const Operations__OperationVolume *first = NULL;
    size_t failed = 0;
    PLAN_EACH_VOLUME(p, v) if (streq(v->state, OPERATION_FAILED) && !failed++) first = v;
    if (first)
        plan_note_failure(p, PLAN_TEXT(p, "%zu of %zu volumes are not copied: %s: %s", failed,
                                       p->status->n_volumes, first->claim, first->message));
}

static bool copy_volumes(operation_plan_t *p) {
    if (!p->status->n_volumes && !record_choices(p)) return false;
    for (;;) {
        const Operations__OperationVolume *running = first_running(p);
        if (running && !run_group(p, running->node)) return false;
        const backup_group_t group = backup_groups_next(p->view, p->status, scope_of(p));
        if (!group.len && (begin_images(p) || resume_group(p))) continue;
        if (!group.len) break;
        if (may_return(p, group.node))
            return plan_wait(p, OPERATION_WAIT_NODE,
                             PLAN_TEXT(p, "node %s", group.node->metadata->name));
        begin_group(p, group);
    }
    note_failed_volumes(p);
    return true;
}

// ---- the catalog --------------------------------------------------------------------------------
static void add_outcomes(const operation_plan_t *p, Steps__Step *step) {
    const backup_group_t fresh = backup_groups_fresh(p->view, p->status, scope_of(p));
    step->volumes = ARENA_ARRAY(p->arena, Steps__Volume *, p->status->n_volumes + fresh.len + 1);
    for (size_t i = 0; i < p->status->n_volumes + fresh.len; i++) {
        Steps__Volume *volume = msg_new(p->arena, &steps__volume__descriptor);
        Operations__OperationVolume *tried =
            i < fresh.len ? NULL : p->status->volumes[i - fresh.len];
        volume->outcome = tried;
        volume->folder = or_empty(tried ? tried->folder : local_volume_repository(fresh.at[i]));
        volume->claim = tried ? tried->claim : local_volume_claim(p->arena, fresh.at[i]);
        if (tried && tried->result) {
            volume->left_out = tried->result->leftout;
            volume->n_left_out = tried->result->n_leftout;
        } else if (!tried) {
            volume->left_out = left_out_read(p->arena, fresh.at[i]);
            while (volume->left_out[volume->n_left_out]) volume->n_left_out++;
        }
        if (*volume->folder) step->volumes[step->n_volumes++] = volume;
    }
}

static bool verifies_only(const operation_plan_t *p) { return spec_of(p)->verifyonly; }

// A loss in one repository does not put off the verification of the others.
static bool needs_no_verification(const operation_plan_t *p) {
    const Operations__OperationStep *recorded = plan_find(p, RECORD_STEP);
    const bool has_catalog =
        step_has_succeeded(recorded) || step_has_failed_with(recorded, ERR_CORRUPT);
    return !verifies_only(p) &&
           !(has_catalog && STEP_RESULT(step_result(recorded), record).verificationdue &&
             streq(or_empty(recorded->node), or_empty(p->status->node)));
}

// Another master that stands in leaves the retention to the next backup. If none does, that one
// adopts the copies.
static bool record_copies(operation_plan_t *p) {
    const char *own = or_empty(p->status->node);
    const char *other = cluster_ready_node(p->cluster, own) ? NULL : other_master(p, own);
    Steps__Step *request = master_step(p, other ? other : own, STEPS__STEP__ACTION__RECORD_COPIES);
    request->backup->keeps_all = other != NULL;
    request->silence_ms = FILE_SILENCE_MS;
    add_outcomes(p, request);
    const Operations__OperationStep *step =
        plan_try(p, RECORD_STEP, (step_request_t){.step = request});
    // A verification that follows reports each problem that it leaves.
    if (step && !step_has_succeeded(step) && needs_no_verification(p))
        plan_note_failure(p, step->message);
    return step;
}

static bool verify_copies(operation_plan_t *p) {
    if (!plan_choose_master(p, spec_of(p)->node, STEP_ID_BACKUP_REFUSED)) return false;
    const Operations__OperationStep *step =
        try_on_master(p, VERIFY_STEP, STEPS__STEP__ACTION__VERIFY_COPIES);
    if (step && !step_has_succeeded(step)) plan_note_failure(p, step->message);
    return step;
}

// ---- the end ------------------------------------------------------------------------------------
backup_result_t backup_result(const Operations__OperationStatus *s) {
    const Operations__WriteResult file =
        STEP_RESULT(step_result(step_key_find(s, WRITE_STEP)), write);
    const char *outcome = or_empty(s->outcome);
    bool has_all_copies = true;
    bool lacks_copies = step_has_failed_with(step_key_find(s, RECORD_STEP), ERR_CORRUPT) ||
                        step_has_failed_with(step_key_find(s, VERIFY_STEP), ERR_CORRUPT);
    for (size_t i = 0; i < s->n_volumes; i++) {
        has_all_copies &= streq(s->volumes[i]->state, OPERATION_SUCCEEDED);
        lacks_copies |= streq(s->volumes[i]->state, OPERATION_FAILED);
    }
    const bool is_sent =
        (!file.hook || step_has_succeeded(step_key_find(s, HOOK_STEP))) &&
        (is_empty(file.repository) || step_has_succeeded(step_key_find(s, UPLOAD_STEP)));
    return (backup_result_t){.is_sent = is_sent,
                             .is_done = streq(outcome, OPERATION_CANCELLED) && is_sent &&
                                        has_all_copies &&
                                        step_has_succeeded(step_key_find(s, RECORD_STEP)),
                             .lacks_copies =
                                 streq(outcome, OPERATION_FAILED) && is_sent && lacks_copies};
}

// A typed backup that has written no file has changed nothing, and its user has seen that.
static bool record_outcome(operation_plan_t *p) {
    const Operations__OperationStep *file = plan_find(p, WRITE_STEP);
    const char *outcome = or_empty(p->status->outcome);
    const bool is_of_verb = object_label(&p->view->op->base, OPERATION_CREATOR);
    const bool has_failed = streq(outcome, OPERATION_FAILED);
    if (!file || streq(outcome, OPERATION_ABANDONED)) return true;
    if (!step_has_succeeded(file) && !spec_of(p)->scheduled && (is_of_verb || !has_failed))
        return true;
    const backup_result_t result = backup_result(p->status);
    Steps__Step *step =
        master_step(p, or_empty(p->status->node), STEPS__STEP__ACTION__RECORD_BACKUP);
    step->backup->failure = *outcome && !result.is_done ? p->status->message : "";
    step->backup->is_sent = result.is_sent;
    step->backup->has_file = step_has_succeeded(file);
    step->backup->lacks_copies = result.lacks_copies;
    const Operations__OperationStep *recorded =
        plan_try(p, STEP_KEY(STEP_ID_RECORD_OUTCOME),
                 (step_request_t){.step = step, .patience_ms = RECORD_MS});
    if (recorded && !step_has_succeeded(recorded) && !step_was_unreachable(recorded))
        plan_note_failure(p, recorded->message);
    return recorded;
}

static bool release(operation_plan_t *p) {
    if (!step_has_succeeded(plan_find(p, verifies_only(p) ? VERIFY_STEP : WRITE_STEP)) ||
        !backup_result(p->status).is_sent || first_running(p))
        plan_note_failure(p, PLAN_STEPS_MISSING);
    PLAN_EACH_VOLUME(p, v)
    if (is_running(v) || streq(v->state, OPERATION_DEFERRED)) v->state = OPERATION_CANCELLED;
    if (CANARY(BACKUP_SKIPS_UNLOCK)) return true;
    if (!backup_hooks_end(p, share_ms(p)) || !record_outcome(p)) return false;
    const char *node = backup_hooks_drop_done(p);
    return !node || plan_wait(p, OPERATION_WAIT_NODE,
                              PLAN_TEXT(p, "node %s, to run " BACKUP_HOOK_AFTER, node));
}

static void report(const operation_plan_t *p, problems_t *out) {
    PROBLEMS_REPORT(out, PROBLEM_BACKUP_FAILED, .name = p->status->node,
                    .cause = p->status->message);
    PLAN_EACH_VOLUME(p, v)
    if (streq(v->state, OPERATION_FAILED) && out->len <= PROBLEM_LINES_PER_ID_MAX)
        PROBLEMS_REPORT(out, PROBLEM_COPY_FAILED, .name = v->claim, .cause = v->message);
}

static const operation_phase_t phases[] = {
    {.name = "Writing", .run = write_file, .is_skipped = verifies_only},
    {.name = "Pruning",
     .run = make_room,
     .is_skipped = needs_no_room,
     .locks = LOCK_REPOSITORY | LOCK_VOLUMES},
    {.name = "Sending", .run = send_file, .is_skipped = verifies_only, .locks = LOCK_REPOSITORY},
    {.name = "Copying",
     .run = copy_volumes,
     .is_skipped = verifies_only,
     .locks = LOCK_REPOSITORY | LOCK_VOLUMES},
    {.name = "Recording",
     .run = record_copies,
     .is_skipped = verifies_only,
     .locks = LOCK_REPOSITORY | LOCK_VOLUMES},
    {.name = "Verifying",
     .run = verify_copies,
     .is_skipped = needs_no_verification,
     .locks = LOCK_REPOSITORY},
    {.name = OPERATION_RELEASING, .run = release, .locks = LOCK_VOLUMES, .ignores_cancel = true},
    {0},
};

const operation_type_t backup_type = {.type = &operations__backup__descriptor,
                                      .phases = phases,
                                      .report = report};
