// part_survey - chooses the objects and the data of a namespace or a claim in a backup.
#include "actors/shared/problems/problem.h"
#include "actors/shared/restore/restore_consent.h"
#include "actors/shared/restore/restore_survey.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/check.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"

typedef struct {
    arena_t *arena;
    restore_client_t *client;
    restore_batch_t *batch;
    const char *ns, *new_ns;
    const char *claim, *node; // NULL: the whole namespace; the former nodes
    bool is_renamed;
    ProtobufCMessage *old_namespace;
    restore_list_t nodes;
    text_t unreadable; // a line for each object whose kind is not in the scheme
} part_survey_t;

// ---- claims -------------------------------------------------------------------------------------
static const char *ready_name(const Core__Node *node) {
    return node && node_is_ready(node->status) ? node->metadata->name : NULL;
}

static err_t choose_node(const part_survey_t *p, restore_item_t *r, const char *name, why_t *why) {
    const char *wanted = p->node;
    r->node = wanted ? NULL : ready_name(restore_node_of(r->former_volume, p->nodes));
    for (size_t i = 0; wanted && i < p->nodes.len; i++)
        if (streq(object_meta_read(p->nodes.at[i])->name, wanted))
            r->node = ready_name((const Core__Node *)p->nodes.at[i]);
    if (r->node) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "claim %s: %s is not Ready; choose a node with --to", name,
                   wanted ? wanted : "its node");
}

// The data wait in the form of their former class, which another class may not read.
static err_t refuse_class(const restore_item_t *r, const Core__PersistentVolumeClaim *present,
                          why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "claim %s has the class %s, and the data need the provisioner %s. Delete the "
                   "claim first, or restore beside it with --as NAME",
                   present->metadata->name, or_empty(present->spec->storageclassname),
                   volume_is_sized(r->former_volume) ? LOCAL_SIZED : LOCAL_PATH);
}

static err_t plan_unbound(const part_survey_t *p, restore_item_t *r,
                          const Core__PersistentVolumeClaim *present, why_t *why) {
    const char *class = or_empty(present->spec->storageclassname);
    void *found;
    err_t err = restore_get(p->client, &storageclass_kind, "", class, &found, why);
    if (err) return why_wrap(why, err, "the class of claim %s", present->metadata->name);
    if (class_is_local(found) && class_is_sized(found) == volume_is_sized(r->former_volume))
        return choose_node(p, r, present->metadata->name, why);
    return refuse_class(r, present, why);
}

static err_t check_unused(const part_survey_t *p, const char *claim, why_t *why) {
    restore_list_t pods;
    const char *ending = NULL;
    const err_t err = restore_list(p->client, &pod_kind, p->new_ns, &pods, why);
    for (size_t i = 0; !err && i < pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods.at[i];
        if (!pod_uses_claim(p->arena, pod, claim)) continue;
        if (!pod->metadata->deletiontimestamp)
            return why_set(why, ERR_CONFLICT,
                           "pod %s uses the claim. Scale its workload to 0, or restore beside it "
                           "with --as NAME. A StatefulSet with `whenScaled: Delete` would lose its "
                           "claims, so change that before",
                           pod->metadata->name);
        ending = pod->metadata->name;
    }
    if (!ending) return err;
    p->batch->has_ending_pod = true;
    return why_set(why, ERR_CONFLICT, "pod %s uses the claim, and has not ended yet", ending);
}

// The data of a claim that exists can be replaced only where they are.
static err_t plan_replacement(const part_survey_t *p, restore_item_t *r,
                              const Core__PersistentVolumeClaim *present, why_t *why) {
    const char *name = present->metadata->name;
    void *volume = NULL;
    err_t err = check_unused(p, name, why);
    if (err) return err;
    if (volume_is_sized(r->former_volume) &&
        quantity_cmp(claim_size(present), volume_size(r->former_volume)) < 0)
        return why_set(why, ERR_CONFLICT,
                       "claim %s is smaller than it was. Enlarge or delete it first, or restore "
                       "beside it with --as NAME",
                       name);
    if (is_empty(present->spec->volumename)) return plan_unbound(p, r, present, why);
    err =
        restore_get(p->client, &persistentvolume_kind, "", present->spec->volumename, &volume, why);
    r->node =
        !err && volume_local_folder(volume) ? ready_name(restore_node_of(volume, p->nodes)) : NULL;
    if (r->node && volume_is_sized(volume) != volume_is_sized(r->former_volume))
        return refuse_class(r, present, why);
    if (err || (r->node && (!p->node || streq(r->node, p->node)))) return err;
    return why_set(why, ERR_CONFLICT,
                   "the claim's volume is elsewhere, or its node is not Ready. Delete the claim "
                   "first, or restore beside it with --as NAME");
}

// The backup has no data of this volume, so the claim waits for it, unless another one has it.
static err_t plan_foreign_volume(const part_survey_t *p, restore_item_t *r, why_t *why) {
    const char *name = ((Core__PersistentVolumeClaim *)r->object.message)->spec->volumename;
    void *live;
    err_t err = restore_get(p->client, &persistentvolume_kind, "", name, &live, why);
    if (err && err != ERR_NOT_FOUND) return err;
    const Core__PersistentVolumeStatus *status =
        err ? NULL : ((Core__PersistentVolume *)live)->status;
    bool is_taken = status && streq(or_empty(status->phase), "Bound");
    r->is_unbound = is_taken;
    r->note = arena_printf(p->arena,
                           is_taken ? "is created EMPTY: another claim has its volume %s"
                           : err    ? "is created, and waits until you create its volume %s again"
                                    : "is created, and waits until you remove claimRef from %s",
                           name);
    return ERR_OK;
}

static err_t find_data(const part_survey_t *p, restore_item_t *r,
                       const Core__PersistentVolume *volume, why_t *why) {
    const Core__PersistentVolumeClaim *claim = (Core__PersistentVolumeClaim *)r->object.message;
    const bool is_built_in = volume && volume_local_folder(volume);
    const bool is_copied = is_built_in && local_volume_wants_backup(volume, claim);
    if (volume && !p->claim && local_volume_is_mounted_by_driver(volume) &&
        local_volume_wants_backup(volume, claim))
        restore_batch_warn(p->batch,
                           "The claim %s of a driver does NOT get its data now. Afterwards, "
                           "`--only %s/%s%s` brings them.\n",
                           claim->metadata->name, p->ns, claim->metadata->name,
                           or_empty(p->batch->options));
    r->is_retained = is_built_in && restore_object_is_retained(volume);
    if (r->present && !p->claim) {
        const char *name = claim->metadata->name;
        if (is_copied)
            r->note = arena_printf(
                p->arena,
                "exists, and its data are NOT restored now; `--only %s/%s%s%s` replaces them",
                p->ns, name,
                p->is_renamed ? arena_printf(p->arena, " --as %s/%s", p->new_ns, name) : "",
                or_empty(p->batch->options));
        return ERR_OK;
    }
    r->has_data = is_copied;
    r->former_volume = is_copied ? volume : NULL;
    if (is_copied || !p->claim) return ERR_OK;
    return why_set(why, PART_SURVEY_NO_DATA, "the backup has no data of %s/%s", p->ns, p->claim);
}

static err_t plan_claim(const part_survey_t *p, restore_item_t *r, why_t *why) {
    const Core__PersistentVolumeClaim *claim = (Core__PersistentVolumeClaim *)r->object.message;
    const Core__PersistentVolume *volume =
        restore_batch_find(p->arena, p->batch->part, &persistentvolume_kind, "",
                           claim->spec->volumename);
    err_t err = find_data(p, r, volume, why);
    if (!err && r->has_data)
        err = r->present ? plan_replacement(p, r, r->present, why)
                         : choose_node(p, r, claim->metadata->name, why);
    const bool lacks_data = !r->has_data && !r->present, is_copy = !streq(p->ns, p->new_ns);
    if (!err && lacks_data && !is_copy && volume && !volume_local_folder(volume))
        return plan_foreign_volume(p, r, why);
    r->is_unbound = true;
    if (lacks_data)
        r->note = is_copy ? "is created EMPTY, in the class " RESTORE_COPY_CLASS
                            ": the backup has no data of it"
                          : "is created EMPTY: the backup has no data of it";
    return err;
}

// ---- objects ------------------------------------------------------------------------------------
static err_t plan_object(part_survey_t *p, const Steps__PartObject *stored, why_t *why) {
    const kind_t *kind = restore_object_kind(p->arena, p->client->scheme, stored->place);
    const restore_object_t o =
        restore_object_decode(p->arena, kind, (bytes_t){stored->value.data, stored->value.len});
    if (kind && !kind->namespaced && kind != &namespace_kind) return ERR_OK;
    if (!kind || !o.message) {
        text_addf(&p->unreadable, "    %s\n", problem_escape(p->arena, stored->place));
        p->batch->unreadable += !p->claim;
        if (!p->batch->lost_policy) p->batch->lost_policy = gateway_api_policy_at(stored->place);
        return ERR_OK;
    }
    const char *name = object_meta_read(o.message)->name;
    const bool is_claim = kind == &persistentvolumeclaim_kind;
    const bool is_named = p->claim && is_claim && streq(name, p->claim);
    const bool is_kept = restore_turn(&o) != RESTORE_TURN_NEVER;
    restore_item_t *r;
    if (is_named && !is_kept && !p->is_renamed)
        return why_set(why, ERR_USAGE, "claim %s has belonged to one pod; give it a name with --as",
                       p->claim);
    if (!is_named && (!is_kept || (p->claim && kind != &namespace_kind))) return ERR_OK;
    const err_t err = restore_batch_add(p->batch, stored->place, &o, &r, why);
    if (r->copy.refusal) {
        restore_batch_warn(p->batch, "%s %s: is left out, since %s\n", kind->name, name,
                           r->copy.refusal);
        return ERR_OK;
    }
    r->former_namespace = p->old_namespace;
    return err || !is_claim ? err : plan_claim(p, r, why);
}

static void name_taints(const part_survey_t *p) {
    for (size_t i = 0; p->node && i < p->nodes.len; i++) {
        const Core__Node *node = (const Core__Node *)p->nodes.at[i];
        if (!streq(node->metadata->name, p->node)) continue;
        for (size_t k = 0; node->spec && k < node->spec->n_taints; k++)
            if (has_prefix(or_empty(node->spec->taints[k]->effect), "No"))
                text_addf(&p->batch->text,
                          "Pods can use the data on %s only if they tolerate its taint %s.\n",
                          p->node, node->spec->taints[k]->key);
    }
}

static void describe(const part_survey_t *p) {
    restore_batch_t *b = p->batch;
    bool may_have_trash = false;
    for (size_t i = 0; i < b->all.len; i++) {
        const restore_item_t *r = b->all.at[i];
        text_addf(&b->text, "%s: %s\n", restore_object_name(p->arena, &r->object),
                  restore_batch_describe(p->arena, r));
        may_have_trash |= r->has_data && !r->present && restore_node_of(r->former_volume, p->nodes);
    }
    restore_batch_add_bindings(b);
    if (may_have_trash && !p->is_renamed)
        text_add(&b->text,
                 "If the claims were deleted recently, `troupe undelete` has their newest data.\n");
    name_taints(p);
    if (p->unreadable.len && !p->claim)
        restore_batch_warn(b,
                           "These are left out. Install their CustomResourceDefinitions first:\n%s",
                           p->unreadable.at);
}

// A claim is created only after its data were fetched.
static err_t check_new_name(arena_t *arena, const char *name, rule_fn *rule, why_t *why) {
    const rule_errors_t errors = is_empty(name) ? (rule_errors_t){0} : rule(arena, name);
    if (!errors.len) return ERR_OK;
    return why_set(why, ERR_USAGE, "the new name \"%.70s\" is not valid: %s", name, errors.at[0]);
}

err_t part_survey(restore_batch_t *b, why_t *why) {
    const Operations__RestorePart *only = b->spec->only;
    arena_t *arena = b->text.arena = b->client->arena;
    part_survey_t p = {
        .arena = arena,
        .client = b->client,
        .batch = b,
        .ns = only->namespace_,
        .new_ns = is_empty(only->newnamespace) ? only->namespace_ : only->newnamespace,
        .claim = is_empty(only->claim) ? NULL : only->claim,
        .node = is_empty(only->node) ? NULL : only->node,
        .is_renamed = !is_empty(only->newnamespace) || !is_empty(only->newclaim),
        .old_namespace = restore_batch_find(arena, b->part, &namespace_kind, "", only->namespace_),
        .unreadable.arena = arena};
    // A copy under another name has an identity of its own.
    if (p.old_namespace)
        (void)restore_batch_prepare(arena, b->spec,
                                    &(restore_object_t){.kind = &namespace_kind,
                                                        .message = p.old_namespace});
    b->plan = msg_new(arena, &operations__restore_plan__descriptor);
    err_t err = check_new_name(arena, only->newnamespace, rule_dns_label, why);
    if (!err) err = check_new_name(arena, only->newclaim, rule_dns_subdomain, why);
    if (err) return err;
    err = restore_list(b->client, &node_kind, "", &p.nodes, why);
    for (size_t i = 0; i < b->part->n_objects; i++) {
        if (err && (err != RESTORE_PENDING || !restore_can_prefetch(b->client))) return err;
        err = plan_object(&p, b->part->objects[i], why);
    }
    if (err || b->client->wanted_len) return err;
    describe(&p);
    err = restore_batch_complete(b, why);
    // To name another namespace for one claim is to give the data to its owner.
    return err || (p.claim && !streq(p.ns, p.new_ns)) ? err : restore_consent_find(b, why);
}
