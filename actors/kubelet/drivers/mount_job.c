// mount_job - performs one step of mount_plan.h: fetches what the driver needs, saves the record,
// and makes the call.
//
// A step is a chain of parts. A part returns true if it has sent a request or has ended the job.
// After each reply the chain runs again from its start, so its checks hold at the time of the call.
#include "actors/kubelet/drivers/csi_growth.h"
#include "actors/kubelet/drivers/mount_volume.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "k8s/authentication_v1.pb-c.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum {
    HOST_TIMEOUT_MS = 5 * 60 * 1000,
    QUIET_PAUSE_MS = 2000, // after a restart, drivers and caches need a moment
    CODE_EXHAUSTED = 8,
};

typedef void mount_reply_fn(mount_job_t *job, const void *body);

struct mount_job {
    actor_t *me;
    mount_volume_t *volume;
    mount_t *mount;
    mount_step_t step;
    mount_reply_fn *take; // handles the reply to the open request
    const char *subject;  // of that request, for its error
    arena_t arena;        // holds what follows
    const Storage__VolumeAttachment *attachment;
    const Core__Secret *secret;
    const Core__PersistentVolumeClaim *claim;
    text_t tokens; // JSON, without its last brace
    size_t tokens_len;
    const char *audience; // of the token that is asked for
    const char *error;    // of the expansion, while it is written to the claim
    const char *size;     // that the claim's status gets after it; NULL: none
    int64_t wanted_bytes;
    bool is_saved, is_unused, existed;
};

static void run(mount_job_t *j);

void mount_job_destroy(mount_job_t **job) {
    if (*job) arena_done(&(*job)->arena);
    free(x_steal(job));
}

// ---- the end of a job ---------------------------------------------------------------------------
static bool end(mount_job_t *j) {
    mounts_step_ended(j->me);
    mount_job_destroy(&j->volume->job);
    return true;
}

static void report(const mount_job_t *j, const char *why) {
    static const struct {
        const char *reason, *operation; // Kubernetes' names
    } names[] = {
        [MOUNT_STEP_CHECK_LIMIT] = {"FailedMount", "MountVolume.WaitForAttach"},
        [MOUNT_STEP_STAGE] = {"FailedMount", "MountVolume.MountDevice"},
        [MOUNT_STEP_PUBLISH] = {"FailedMount", "MountVolume.SetUp"},
        [MOUNT_STEP_EXPAND] = {"VolumeResizeFailed", "NodeExpandVolume.NodeExpandVolume"},
        [MOUNT_STEP_UNPUBLISH] = {"FailedUnmount", "UnmountVolume.TearDown"},
        [MOUNT_STEP_UNSTAGE] = {"FailedUnmount", "UnmountDevice"},
        [MOUNT_STEP_FORGET] = {"FailedUnmount", "UnmountVolume.TearDown"},
    };
    kubelet_t *self = actor_state(j->me);
    const entry_t *e = map_get(&self->by_uid, j->mount->record->pod_uid);
    const record_t *node = informer_get(self->node, NULL, actor_name(j->me));
    const record_t *about = e && e->record ? e->record : node;
    const char *text = arena_printf(actor_arena(j->me), "%s failed for volume \"%s\" : %s",
                                    names[j->step].operation, j->mount->record->name, why);
    if (about == node) log_warn(actor_address(j->me), "%s", text);
    if (about)
        recorder_event(&self->recorder, j->me, about == node ? kubelet_node_kind() : &pod_kind,
                       about->object, NULL, EVENT_WARNING, names[j->step].reason, "%s", text);
}

static mount_retry_t *retry_of(const mount_job_t *j) {
    return j->step == MOUNT_STEP_EXPAND ? &j->volume->state.growth : &j->mount->retry;
}

// Ends the job, and repeats its step later. `why` NULL: no event.
static bool fail(mount_job_t *j, const char *why) {
    mount_state_t *state = &j->volume->state;
    if (j->step == MOUNT_STEP_EXPAND && state->tried_bytes != j->wanted_bytes) {
        state->tried_bytes = j->wanted_bytes;
        state->growth = (mount_retry_t){0};
    }
    if (why) report(j, why);
    // A pod that has ended meanwhile is not held back by the pause.
    if (j->step > MOUNT_STEP_PUBLISH || j->mount->want == MOUNT_WANTED)
        mount_retry_later(retry_of(j), actor_now_ms(j->me));
    return end(j);
}

// The same for a state that usually passes.
static bool wait_for(mount_job_t *j, const char *why) {
    return fail(j, retry_of(j)->pause_ms < QUIET_PAUSE_MS ? NULL : why);
}

// ---- requests -----------------------------------------------------------------------------------
static uint64_t expect(mount_job_t *j, mount_reply_fn *take, const char *subject) {
    j->take = take;
    j->subject = arena_strdup(&j->arena, subject);
    return mount_tag(j->volume, MOUNT_TAG_JOB);
}

// Returns NULL, and has ended the job, if the reply has no such object.
static void *object_in(mount_job_t *j, const void *body, const ProtobufCMessageDescriptor *type) {
    const Api__Reply *reply = body;
    void *object = NULL;
    if (reply->object)
        object = msg_unpack_own(&j->arena, type,
                                (bytes_t){reply->object->raw.data, reply->object->raw.len});
    if (!object) fail(j, "the API server's reply has no object");
    return object;
}

static bool ask_host(mount_job_t *j, Node__HostMount request, mount_reply_fn *take) {
    const kubelet_t *self = actor_state(j->me);
    request.base.descriptor = &node__host_mount__descriptor;
    if (!request.record) request.record = (Node__MountRecord *)j->mount->record;
    actor_ask(j->me, self->host_address, &request.base, HOST_TIMEOUT_MS, expect(j, take, NULL));
    return true;
}

static bool call(mount_job_t *j, const char *path, const void *request, plugin_reply_fn *on_done) {
    plugin_client_call(csi_driver(j->me, j->volume->driver).client,
                       &(plugin_call_t){path, request, &csi__empty__descriptor, CSI_CALL_TIMEOUT_MS,
                                        on_done, .tag = mount_tag(j->volume, MOUNT_TAG_JOB)});
    return true;
}

static bool is_csi(const mount_job_t *j) { return *j->volume->driver; }

static csi_inputs_t inputs_of(const mount_job_t *j) {
    const csi_driver_t driver =
        is_csi(j) ? csi_driver(j->me, j->volume->driver) : (csi_driver_t){0};
    const mount_t *stage = &j->volume->state.stage;
    return (csi_inputs_t){
        .mount = j->mount->wish,
        .volume = mounts_source(j->me, j->mount),
        .pod = mounts_pod(j->me, j->mount),
        .capabilities = driver.capabilities,
        .driver = driver.spec,
        .attachment = j->attachment,
        .secret = j->secret,
        .tokens = j->tokens_len ? arena_printf(actor_arena(j->me), "%s}", j->tokens.at) : NULL,
        .staging_path = stage->record && csi_can(driver.capabilities, CSI_CAN_STAGE)
                            ? stage->record->path
                            : ""};
}

// ---- checks -------------------------------------------------------------------------------------
static bool lacks_pod(mount_job_t *j) {
    if (j->mount->want != MOUNT_WANTED) return end(j);
    return !mounts_pod(j->me, j->mount) && fail(j, NULL);
}

static bool lacks_driver(mount_job_t *j) {
    const csi_driver_t driver = csi_driver(j->me, j->volume->driver);
    if (!driver.client)
        return wait_for(j, arena_printf(&j->arena,
                                        "driver name %s not found in the list of registered CSI "
                                        "drivers; check the driver's pod on this node",
                                        j->volume->driver));
    bool undoes = j->step >= MOUNT_STEP_UNPUBLISH;
    return !driver.has_objects && !undoes && wait_for(j, "the CSIDriver objects are not known yet");
}

static bool is_refused(mount_job_t *j) {
    const csi_inputs_t in = inputs_of(j);
    const char *refusal = is_csi(j) ? csi_mode_refusal(&j->arena, &in) : NULL;
    if (refusal) return fail(j, refusal);
    if (j->mount->may_exist || !REPEATED_HAS(in.volume->spec, accessmodes, "ReadWriteOncePod"))
        return false;
    for (size_t i = 0; i < j->volume->state.pods.len; i++)
        if (j->volume->state.pods.at[i]->may_exist)
            return fail(j, "volume uses the ReadWriteOncePod access mode and is already in use by "
                           "another pod");
    return false;
}

static void take_containers(mount_job_t *j, const void *body) {
    const Cri__ListContainersResponse *list = body;
    j->is_unused = true;
    for (size_t i = 0; i < list->n_containers; i++)
        j->is_unused &= list->containers[i]->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING;
    if (j->is_unused)
        run(j);
    else
        wait_for(j, "a container of the pod still runs");
}

// After a restart the kubelet may have no entry yet for a deleted pod whose containers run.
static bool awaits_containers(mount_job_t *j) {
    if (j->mount->want != MOUNT_RELEASED) return end(j);
    if (j->is_unused) return false;
    arena_t *arena = actor_arena(j->me);
    Cri__ListContainersRequest *request = msg_new(arena, &cri__list_containers_request__descriptor);
    Cri__ContainerFilter__LabelSelectorEntry *of_pod =
        msg_new(arena, &cri__container_filter__label_selector_entry__descriptor);
    of_pod->key = LABEL_POD_UID;
    of_pod->value = j->mount->record->pod_uid;
    request->filter = msg_new(arena, &cri__container_filter__descriptor);
    REPEATED_ADD(arena, request->filter, label_selector, of_pod);
    kubelet_ask_runtime(j->me, &request->base, expect(j, take_containers, "list containers"));
    return true;
}

// ---- what the driver needs ----------------------------------------------------------------------
static void take_attachment(mount_job_t *j, const void *body) {
    const Storage__VolumeAttachment *attachment = object_in(j, body, volumeattachment_kind.type);
    if (!attachment) return;
    j->attachment = attachment;
    run(j);
}

static bool fetches_attachment(mount_job_t *j) {
    const Node__MountRecord *r = j->mount->record;
    if (j->attachment) return false;
    api_get(j->me, &volumeattachment_kind, NULL,
            csi_attachment_name(&j->arena, r->driver, r->handle, actor_name(j->me)),
            expect(j, take_attachment, "get the VolumeAttachment"));
    return true;
}

static bool awaits_attachment(mount_job_t *j) {
    if (!mounts_need_attachment(j->me, j->volume)) return false;
    if (fetches_attachment(j)) return true;
    bool is_attached = j->attachment->status && j->attachment->status->attached &&
                       !object_meta_read(&j->attachment->base)->deletiontimestamp;
    return !is_attached && wait_for(j, "the volume is not attached to the node");
}

static void take_secret(mount_job_t *j, const void *body) {
    const Core__Secret *secret = object_in(j, body, secret_kind.type);
    if (!secret) return;
    const char *refusal = csi_secret_refusal(&j->arena, secret);
    j->secret = secret;
    if (refusal)
        fail(j, arena_printf(&j->arena, "%s: %s", j->subject, refusal));
    else
        run(j);
}

static bool awaits_secret(mount_job_t *j) {
    const Core__CSIPersistentVolumeSource *csi = volume_csi(mounts_source(j->me, j->mount));
    const Core__SecretReference *ref = j->step == MOUNT_STEP_STAGE     ? csi->nodestagesecretref
                                       : j->step == MOUNT_STEP_PUBLISH ? csi->nodepublishsecretref
                                                                       : csi->nodeexpandsecretref;
    if (!ref || j->secret) return false;
    const char *ns = or_empty(ref->namespace_), *name = or_empty(ref->name);
    api_get(j->me, &secret_kind, ns, name,
            expect(j, take_secret, arena_printf(&j->arena, "get secret %s/%s", ns, name)));
    return true;
}

static void take_token(mount_job_t *j, const void *body) {
    const Authentication__TokenRequest *request =
        object_in(j, body, &authentication__token_request__descriptor);
    if (!request) return;
    const Authentication__TokenRequestStatus *s = request->status;
    char expires[TIME_TEXT_MAX];
    j->tokens.arena = &j->arena;
    json_addf(&j->tokens, "%s'%s':{'token':'%s','expirationTimestamp':'%s'}",
              j->tokens_len++ ? "," : "{", j->audience, s ? s->token : NULL,
              rfc3339_of_ms(s ? time_wall_ms(s->expirationtimestamp) : 0, expires));
    run(j);
}

static bool awaits_tokens(mount_job_t *j) {
    arena_t *arena = actor_arena(j->me);
    const csi_inputs_t in = inputs_of(j);
    if (!in.driver || j->tokens_len >= in.driver->n_tokenrequests) return false;
    const Storage__TokenRequest *wanted = in.driver->tokenrequests[j->tokens_len];
    const char *account = in.pod->spec->serviceaccountname;
    j->audience = arena_strdup(&j->arena, or_empty(wanted->audience));
    Authentication__TokenRequest *request =
        pod_token_request(in.pod, j->audience,
                          wanted->has_expirationseconds ? wanted->expirationseconds : 0, arena);
    api_create_sub(j->me, &serviceaccount_kind, in.pod->metadata->namespace_,
                   is_empty(account) ? "default" : account, "token", &request->base,
                   expect(j, take_token, "get a token of the service account"));
    return true;
}

// ---- mounting -----------------------------------------------------------------------------------
static mount_t *target_of(const mount_job_t *j) {
    return j->step == MOUNT_STEP_STAGE ? &j->volume->state.stage : j->mount;
}

static void take_saved(mount_job_t *j, const void *body) {
    j->is_saved = true;
    run(j);
}

static bool awaits_record(mount_job_t *j) {
    const kubelet_t *self = actor_state(j->me);
    mount_t *target = target_of(j);
    if (j->is_saved || target->is_done) return false;
    if (!target->record)
        target->record = csi_stage_record(&target->arena, self->args.root_dir, j->mount->record);
    target->is_saved = true;
    return ask_host(j,
                    (Node__HostMount){.kind = NODE__HOST_MOUNT__KIND__SAVE,
                                      .record = (Node__MountRecord *)target->record},
                    take_saved);
}

static void take_mounted(mount_job_t *j, const void *body) {
    mount_t *m = j->mount;
    if (j->step == MOUNT_STEP_STAGE || !m->is_done) m->retry = (mount_retry_t){0};
    if (j->step == MOUNT_STEP_PUBLISH && m->want == MOUNT_WANTED)
        mount_retry_later(&m->retry, actor_now_ms(j->me)); // for requiresRepublish
    target_of(j)->is_done = true;
    if (j->step == MOUNT_STEP_PUBLISH) mount_usage_measure(j->me, j->volume);
    end(j);
}

static void on_mounted(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    mount_job_t *j = mounts_volume(me, tag)->job;
    if (reply->err && csi_error_is_final(reply->code)) target_of(j)->may_exist = j->existed;
    if (reply->err)
        fail(j, reply->message);
    else
        take_mounted(j, NULL);
}

static bool mount_it(mount_job_t *j) {
    arena_t *arena = actor_arena(j->me);
    const csi_inputs_t in = inputs_of(j);
    Node__HostMount own = {0};
    why_t why;
    if (!is_csi(j) && own_mount_request(arena, &in, &own, &why)) return fail(j, why.text);
    j->existed = target_of(j)->may_exist;
    target_of(j)->may_exist = true;
    j->mount->needs_group = csi_needs_group(&in);
    if (!is_csi(j)) return ask_host(j, own, take_mounted);
    if (j->step == MOUNT_STEP_STAGE)
        return call(j, CSI_NODE_SERVICE "NodeStageVolume", csi_stage_request(arena, &in),
                    on_mounted);
    return call(j, CSI_NODE_SERVICE "NodePublishVolume", csi_publish_request(arena, &in),
                on_mounted);
}

// The pod fails, so that its controller makes one that the scheduler can place elsewhere.
static bool check_limit(mount_job_t *j) {
    const Storage__VolumeError *error =
        j->attachment->status ? j->attachment->status->attacherror : NULL;
    if (!error || error->errorcode != CODE_EXHAUSTED) return fail(j, NULL);
    csi_driver_refresh(j->me, j->volume->driver);
    mounts_fail_pod(j->me, j->mount->record->pod_uid, ERR_EXHAUSTED,
                    arena_printf(&j->arena,
                                 "Node has reached its volume attachment limit: volume \"%s\": %s",
                                 j->mount->record->name, or_empty(error->message)));
    return fail(j, NULL);
}

// ---- expanding ----------------------------------------------------------------------------------
static void take_claim(mount_job_t *j, const void *body) {
    const Core__PersistentVolumeClaim *claim = object_in(j, body, persistentvolumeclaim_kind.type);
    if (!claim) return;
    j->claim = claim;
    run(j);
}

static bool writes_claim(mount_job_t *j, const Core__PersistentVolumeClaim *next,
                         mount_reply_fn *take) {
    if (next)
        api_update(j->me, &persistentvolumeclaim_kind, "status", &next->base,
                   expect(j, take, "write the claim's status"));
    return next != NULL;
}

static void take_expanded(mount_job_t *j, const void *body) {
    if (j->error) {
        fail(j, j->error);
        return;
    }
    j->volume->state.bytes = j->wanted_bytes;
    j->volume->measured_ms = 0;
    end(j);
}

static bool awaits_claim(mount_job_t *j) {
    const Core__PersistentVolume *volume = mounts_source(j->me, j->mount);
    const Core__ObjectReference *ref = volume->spec->claimref;
    if (ref && !j->claim) {
        api_get(j->me, &persistentvolumeclaim_kind, ref->namespace_, ref->name,
                expect(j, take_claim, "get the claim"));
        return true;
    }
    csi_growth_t growth = ref ? csi_growth(j->claim, volume) : GROWTH_DONE;
    if (growth == GROWTH_WAITS) return fail(j, NULL);
    if (growth == GROWTH_DONE) take_expanded(j, NULL);
    return growth == GROWTH_DONE ||
           writes_claim(j, csi_growth_begun(&j->arena, j->claim), take_claim);
}

static void on_expanded(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    kubelet_t *self = actor_state(me);
    mount_job_t *j = mounts_volume(me, tag)->job;
    const Core__PersistentVolumeClaim *next = NULL;
    if (reply->err) {
        j->error = arena_strdup(&j->arena, reply->message);
        next = csi_growth_failed(&j->arena, j->claim, reply->code, j->error, actor_wall_ms(me));
    } else {
        if (j->size) next = csi_growth_ended(&j->arena, j->claim, j->size);
        recorder_event(&self->recorder, me, &persistentvolumeclaim_kind, &j->claim->base, NULL,
                       EVENT_NORMAL, "FileSystemResizeSuccessful",
                       "MountVolume.NodeExpandVolume succeeded for volume \"%s\" %s",
                       j->mount->record->name, actor_name(me));
    }
    if (!writes_claim(j, next, take_expanded)) take_expanded(j, NULL);
}

static bool expand(mount_job_t *j) {
    const csi_inputs_t in = inputs_of(j);
    const char *size = csi_growth_size(j->claim, in.volume);
    quantity_t bytes;
    if (quantity_parse(size, &bytes)) return fail(j, "the volume has no size");
    if (csi_growth(j->claim, in.volume) == GROWTH_DUE) j->size = arena_strdup(&j->arena, size);
    return call(j, CSI_NODE_SERVICE "NodeExpandVolume",
                csi_expand_request(actor_arena(j->me), &in, quantity_value(bytes)), on_expanded);
}

// ---- unmounting ---------------------------------------------------------------------------------
static void take_unmounted(mount_job_t *j, const void *body) {
    j->mount->may_exist = false;
    end(j);
}

static void on_unmounted(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    mount_job_t *j = mounts_volume(me, tag)->job;
    if (reply->err)
        fail(j, reply->message);
    else
        take_unmounted(j, NULL);
}

static bool unmount_it(mount_job_t *j) {
    j->mount->is_done = false;
    if (!is_csi(j))
        return ask_host(j, (Node__HostMount){.kind = NODE__HOST_MOUNT__KIND__UNMOUNT},
                        take_unmounted);
    Csi__VolumeAtPath request = {.base.descriptor = &csi__volume_at_path__descriptor,
                                 .volume_id = j->mount->record->handle,
                                 .path = j->mount->record->path};
    if (j->step == MOUNT_STEP_UNPUBLISH)
        return call(j, CSI_NODE_SERVICE "NodeUnpublishVolume", &request, on_unmounted);
    if (csi_can(csi_driver(j->me, j->volume->driver).capabilities, CSI_CAN_STAGE))
        return call(j, CSI_NODE_SERVICE "NodeUnstageVolume", &request, on_unmounted);
    take_unmounted(j, NULL); // a new version of the driver does not stage
    return true;
}

static void take_forgotten(mount_job_t *j, const void *body) {
    const Node__HostMountReply *reply = body;
    if (*reply->warning) log_warn(actor_address(j->me), "%s", reply->warning);
    j->mount->is_saved = false;
    end(j);
}

// ---- steps --------------------------------------------------------------------------------------
static bool continues(mount_job_t *j) {
    switch (j->step) {
    case MOUNT_STEP_CHECK_LIMIT: return lacks_pod(j) || fetches_attachment(j) || check_limit(j);
    case MOUNT_STEP_STAGE:
        return lacks_pod(j) || lacks_driver(j) || is_refused(j) || awaits_attachment(j) ||
               awaits_secret(j) || awaits_record(j) || mount_it(j);
    case MOUNT_STEP_PUBLISH:
        if (!is_csi(j)) return lacks_pod(j) || awaits_record(j) || mount_it(j);
        return lacks_pod(j) || lacks_driver(j) || is_refused(j) || awaits_attachment(j) ||
               awaits_secret(j) || awaits_tokens(j) || awaits_record(j) || mount_it(j);
    case MOUNT_STEP_EXPAND:
        return lacks_pod(j) || lacks_driver(j) || awaits_claim(j) || awaits_secret(j) || expand(j);
    case MOUNT_STEP_UNPUBLISH:
        return (is_csi(j) && lacks_driver(j)) || awaits_containers(j) || unmount_it(j);
    case MOUNT_STEP_UNSTAGE: return lacks_driver(j) || unmount_it(j);
    case MOUNT_STEP_FORGET:
        return ask_host(j, (Node__HostMount){.kind = NODE__HOST_MOUNT__KIND__FORGET},
                        take_forgotten);
    default: return false;
    }
}

static void run(mount_job_t *j) {
    bool is_handled = continues(j);
    assert(is_handled);
    (void)is_handled;
}

void mount_job_start(actor_t *me, mount_volume_t *volume, const mount_plan_t *plan,
                     int64_t wanted_bytes) {
    mount_job_t *j = volume->job = NEW(mount_job_t);
    *j = (mount_job_t){me, volume, plan->mount, plan->step, .wanted_bytes = wanted_bytes};
    run(j);
}

void mount_job_on_reply(mount_job_t *j, const void *body) { j->take(j, body); }

void mount_job_on_failure(mount_job_t *j, err_t err, const char *why) {
    // The driver has reported success, and has left its mount.
    if (j->step == MOUNT_STEP_FORGET && err == ERR_EXISTS) j->mount->may_exist = true;
    const char *text = j->subject ? arena_printf(&j->arena, "%s: %s", j->subject, why) : why;
    if (j->step == MOUNT_STEP_CHECK_LIMIT)
        fail(j, NULL); // the controller has not made the attachment yet
    else if (err == ERR_CONFLICT || err == ERR_UNAVAILABLE || err == ERR_FORBIDDEN ||
             err == ERR_OVERLOADED)
        wait_for(j, text);
    else
        fail(j, text);
}
