// restore_part - brings a namespace or a claim back from the location, while the rest of the
// cluster runs on.
#include "cli/client/client_scheme.h"
#include "cli/troupe/backup/backup_age.h"
#include "cli/troupe/backup/revival_consent.h"
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/location/location_files.h"
#include "cli/troupe/location/location_restore.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/rfc3339.h"

typedef struct {
    backup_objects_t objects;
    int64_t made_ms; // 0: the file is not read yet
} part_file_t;

typedef struct {
    const location_t *location;
    const location_order_t *order;
    arena_t *arena;
    client_t *client;
    const char *ns, *claim, *new_ns, *new_claim; // the claims are NULL for a whole namespace
    const scheme_t *scheme;
    restic_snapshots_t files;              // the newest first
    part_file_t *read;                     // one for each of them
    const part_file_t *old;                // the one whose objects come back
    const ProtobufCMessage *old_namespace; // the plan gives it the new name
    admin_list_t nodes;
    revival_batch_t plan; // the `data` of a claim are its volume in the backup
} part_restore_t;

// ---- reading ------------------------------------------------------------------------------------
static err_t read_file(const part_restore_t *p, size_t index, why_t *why) {
    CLEANUP(close_fdp) int fd = -1, plain = -1;
    snapshot_content_t content;
    part_file_t *file = &p->read[index];
    if (file->made_ms) return ERR_OK;
    err_t err = location_files_get(p->location, p->files.at[index].id, &fd, why);
    const char *path = arena_printf(p->arena, "/proc/self/fd/%d", fd);
    if (!err && backup_is_encrypted(path)) {
        if (!p->order->identity)
            return why_set(why, ERR_USAGE, "the backup is encrypted; name its key with --identity");
        err = backup_decrypt(path, p->order->identity, &plain, why);
        path = arena_printf(p->arena, "/proc/self/fd/%d", plain);
    }
    if (!err) err = snapshot_verify(p->arena, path, &content, why);
    if (err) return err;
    file->made_ms = content.header.made_ms;
    return backup_objects_read(p->arena, path, &content.machine, p->scheme, p->ns, &file->objects,
                               why);
}

// A namespace that is being deleted has lost objects. A claim in that state has all its data.
static bool has_part(const part_restore_t *p, const backup_objects_t *objects) {
    if (p->claim) return backup_objects_find(objects, &persistentvolumeclaim_kind, p->claim);
    const void *found = backup_objects_find(objects, &namespace_kind, p->ns);
    return found && !object_meta_read(found)->deletiontimestamp;
}

static err_t find_backup(part_restore_t *p, why_t *why) {
    err_t err = location_files_list(p->location, p->order->before_ms, &p->files, why);
    p->read = ARENA_ARRAY(p->arena, part_file_t, p->files.len + 1);
    for (size_t i = 0; !err && i < p->files.len; i++) {
        err = read_file(p, i, why);
        p->old = &p->read[i];
        if (!err && has_part(p, &p->old->objects)) return ERR_OK;
    }
    return err ? err
               : why_set(why, ERR_NOT_FOUND, "no backup in %s has %s", p->location->name,
                         p->order->part);
}

static const Core__PersistentVolume *volume_of(const part_file_t *file,
                                               const Core__PersistentVolumeClaim *claim) {
    return claim ? backup_objects_find(&file->objects, &persistentvolume_kind,
                                       or_empty(claim->spec->volumename))
                 : NULL;
}

// Returns a value of --before that selects this file and its volumes. These are copied after their
// file, and before the next one.
static const char *time_of_backup(const part_restore_t *p, size_t index) {
    char time[TIME_TEXT_MAX];
    const int64_t own_ms = p->files.at[index].wall_ms,
                  before_ms = p->files.at[index - 1].wall_ms - 1000;
    return arena_strdup(p->arena, rfc3339_of_ms(before_ms < own_ms ? own_ms : before_ms, time));
}

// The newest backup may have only the empty namespace of an interrupted restore.
// Returns a line about an earlier one, or "". Call it before the plan changes the objects.
static const char *offer_earlier_namespace(const part_restore_t *p) {
    const Meta__ObjectMeta *own =
        object_meta_read(backup_objects_find(&p->old->objects, &namespace_kind, p->ns));
    why_t why;
    for (size_t i = (size_t)(p->old - p->read) + 1; i < p->files.len; i++) {
        if (p->files.at[i].wall_ms > time_wall_ms(own->creationtimestamp) + 1000 ||
            read_file(p, i, &why) || !has_part(p, &p->read[i].objects))
            continue;
        const void *earlier = backup_objects_find(&p->read[i].objects, &namespace_kind, p->ns);
        if (streq(object_meta_read(earlier)->uid, own->uid)) continue;
        return arena_printf(
            p->arena,
            "The namespace %s was created AGAIN before this backup. For the earlier one, add "
            "--before %s\n",
            p->ns, time_of_backup(p, i));
    }
    return "";
}

// A claim that was created again has a new volume, which may have no copy yet. The earlier claim
// may have been that of another user, so its data are only offered.
static void offer_earlier_data(const part_restore_t *p, const char *name,
                               const Core__PersistentVolume *own) {
    why_t why;
    for (size_t i = (size_t)(p->old - p->read) + 1; i < p->files.len && !read_file(p, i, &why);
         i++) {
        const Core__PersistentVolume *volume =
            volume_of(&p->read[i],
                      backup_objects_find(&p->read[i].objects, &persistentvolumeclaim_kind, name));
        if (!volume || !volume_local_folder(volume) || !local_volume_wants_backup(volume, NULL) ||
            (own && streq(own->metadata->name, volume->metadata->name)))
            continue;
        printf("An earlier claim %s/%s had another volume, or had not opted out. For its data, add "
               "--before %s\n",
               p->ns, name, time_of_backup(p, i));
        return;
    }
}

// ---- the plan -----------------------------------------------------------------------------------
static const char *ready_name(const Core__Node *node) {
    return node && node_is_ready(node->status) ? node->metadata->name : NULL;
}

static err_t choose_node(const part_restore_t *p, revived_object_t *r, const char *name,
                         why_t *why) {
    const char *wanted = p->order->node;
    r->node = wanted ? NULL : ready_name(location_node_of(r->data, &p->nodes));
    for (size_t i = 0; wanted && i < p->nodes.len; i++)
        if (streq(object_meta_read(p->nodes.at[i])->name, wanted))
            r->node = ready_name((const Core__Node *)p->nodes.at[i]);
    if (r->node) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "claim %s: %s is not Ready; choose a node with --to", name,
                   wanted ? wanted : "its node");
}

// The data wait in the form of their former class, which another class may not read.
static err_t refuse_class(const revived_object_t *r, const Core__PersistentVolumeClaim *present,
                          why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "claim %s has the class %s, and the data need the provisioner %s. Delete the "
                   "claim first, or restore beside it with --as NAME",
                   present->metadata->name, or_empty(present->spec->storageclassname),
                   volume_is_sized(r->data) ? LOCAL_SIZED : LOCAL_PATH);
}

static err_t plan_unbound(const part_restore_t *p, revived_object_t *r,
                          const Core__PersistentVolumeClaim *present, why_t *why) {
    const char *class = or_empty(present->spec->storageclassname);
    void *found;
    err_t err = admin_get(p->client, p->arena, &storageclass_kind, "", class, &found, why);
    if (err) return why_wrap(why, err, "the class of claim %s", present->metadata->name);
    if (class_is_local(found) && class_is_sized(found) == volume_is_sized(r->data))
        return choose_node(p, r, present->metadata->name, why);
    return refuse_class(r, present, why);
}

// The data of a claim that exists can be replaced only where they are.
static err_t plan_replacement(const part_restore_t *p, revived_object_t *r,
                              const Core__PersistentVolumeClaim *present, why_t *why) {
    const char *name = present->metadata->name;
    admin_list_t pods = {0};
    void *volume = NULL;
    err_t err = admin_list(p->client, p->arena, &pod_kind, p->new_ns, "", &pods, why);
    for (size_t i = 0; !err && i < pods.len; i++)
        if (pod_uses_claim(p->arena, (const Core__Pod *)pods.at[i], name))
            return why_set(why, ERR_CONFLICT,
                           "pod %s uses the claim. Stop it first, or restore beside it with --as "
                           "NAME. A StatefulSet with `whenScaled: Delete` would lose its claims, "
                           "so change that before",
                           object_meta_read(pods.at[i])->name);
    if (err) return err;
    if (volume_is_sized(r->data) && quantity_cmp(claim_size(present), volume_size(r->data)) < 0)
        return why_set(why, ERR_CONFLICT,
                       "claim %s is smaller than it was. Enlarge or delete it first, or restore "
                       "beside it with --as NAME",
                       name);
    if (is_empty(present->spec->volumename)) return plan_unbound(p, r, present, why);
    err = admin_get(p->client, p->arena, &persistentvolume_kind, "", present->spec->volumename,
                    &volume, why);
    r->node = !err && volume_local_folder(volume) ? ready_name(location_node_of(volume, &p->nodes))
                                                  : NULL;
    if (r->node && volume_is_sized(volume) != volume_is_sized(r->data))
        return refuse_class(r, present, why);
    if (err || (r->node && (!p->order->node || streq(r->node, p->order->node)))) return err;
    return why_set(why, ERR_CONFLICT,
                   "the claim's volume is elsewhere, or its node is not Ready. Delete the claim "
                   "first, or restore beside it with --as NAME");
}

// The backup has no data of this volume. A copy of its claim must not take it from the original.
static err_t plan_foreign_volume(const part_restore_t *p, revived_object_t *r, why_t *why) {
    const char *name = ((Core__PersistentVolumeClaim *)r->object.message)->spec->volumename;
    void *live;
    err_t err = admin_get(p->client, p->arena, &persistentvolume_kind, "", name, &live, why);
    if (err && err != ERR_NOT_FOUND) return err;
    const Core__PersistentVolumeStatus *status =
        err ? NULL : ((Core__PersistentVolume *)live)->status;
    bool is_taken = status && streq(or_empty(status->phase), "Bound");
    if (is_taken) revival_unbind(p->arena, r->object.message, NULL);
    r->note = arena_printf(p->arena,
                           is_taken ? "is created EMPTY: another claim has its volume %s"
                           : err    ? "is created, and waits until you create its volume %s again"
                                    : "is created, and waits until you remove claimRef from %s",
                           name);
    return ERR_OK;
}

static err_t find_data(const part_restore_t *p, revived_object_t *r,
                       const Core__PersistentVolume *volume, why_t *why) {
    const Core__PersistentVolumeClaim *claim = (Core__PersistentVolumeClaim *)r->object.message;
    bool is_built_in = volume && volume_local_folder(volume);
    r->is_retained = is_built_in && revival_is_retained(volume);
    if (r->present && !p->claim) {
        const char *name = claim->metadata->name;
        if (is_built_in && local_volume_wants_backup(volume, claim))
            r->note = arena_printf(
                p->arena,
                "exists, and its data are NOT restored now; `--only %s/%s%s%s` replaces them",
                p->ns, name,
                p->order->as ? arena_printf(p->arena, " --as %s/%s", p->new_ns, name) : "",
                p->order->repeat);
        return ERR_OK;
    }
    if (is_built_in && local_volume_wants_backup(volume, claim))
        r->data = r->former_volume = volume;
    if (r->data || !p->claim) return ERR_OK;
    offer_earlier_data(p, p->claim, NULL);
    return why_set(why, ERR_NOT_FOUND, "the backup has no data of %s", p->order->part);
}

static err_t plan_claim(const part_restore_t *p, revived_object_t *r, why_t *why) {
    Core__PersistentVolumeClaim *claim = (Core__PersistentVolumeClaim *)r->object.message;
    const Core__PersistentVolume *volume = volume_of(p->old, claim);
    err_t err = find_data(p, r, volume, why);
    if (!err && r->data)
        err = r->present ? plan_replacement(p, r, r->present, why)
                         : choose_node(p, r, claim->metadata->name, why);
    if (!err && !r->data && !r->present && volume && !volume_local_folder(volume))
        return plan_foreign_volume(p, r, why);
    revival_unbind(p->arena, &claim->base, r->node);
    if (!r->data && !r->present) r->note = "is created EMPTY: the backup has no data of it";
    return err;
}

static err_t plan_object(part_restore_t *p, const backup_object_t *o, why_t *why) {
    Meta__ObjectMeta *meta = object_meta(p->arena, o->message);
    bool is_claim = o->kind == &persistentvolumeclaim_kind;
    revived_object_t *r;
    const bool is_named = p->claim && is_claim && streq(meta->name, p->claim);
    if (is_named && revival_turn(o) == REVIVAL_NEVER && !p->order->as)
        return why_set(why, ERR_USAGE, "claim %s has belonged to one pod; give it a name with --as",
                       p->claim);
    if (!is_named && (o->kind == &persistentvolume_kind || revival_turn(o) == REVIVAL_NEVER ||
                      (p->claim && o->kind != &namespace_kind)))
        return ERR_OK;
    if (p->claim && is_claim) meta->name = p->new_claim;
    if (!streq(p->ns, p->new_ns) && !revival_make_copy(o)) {
        printf("%s %s: is left out, since it could change the objects of %s, or take their ports\n",
               o->kind->name, meta->name, p->ns);
        return ERR_OK;
    }
    err_t err = revival_batch_add(&p->plan, o, p->new_ns, &r, why);
    r->former_namespace = p->old_namespace;
    return err || !is_claim ? err : plan_claim(p, r, why);
}

static void name_taints(const part_restore_t *p) {
    for (size_t i = 0; p->order->node && i < p->nodes.len; i++) {
        const Core__Node *node = (const Core__Node *)p->nodes.at[i];
        if (!streq(node->metadata->name, p->order->node)) continue;
        for (size_t k = 0; node->spec && k < node->spec->n_taints; k++)
            if (has_prefix(or_empty(node->spec->taints[k]->effect), "No"))
                printf("Pods can use the data on %s only if they tolerate its taint %s.\n",
                       p->order->node, node->spec->taints[k]->key);
    }
}

static err_t confirm(const part_restore_t *p, const char *offer, why_t *why) {
    char time[TIME_TEXT_MAX];
    bool may_have_trash = false;
    revival_batch_print(&p->plan);
    revival_batch_print_bindings(&p->plan);
    for (size_t i = 0; i < p->plan.all.len; i++) {
        const revived_object_t *r = p->plan.all.at[i];
        may_have_trash |= r->data && !r->present && location_node_of(r->data, &p->nodes);
    }
    if (may_have_trash && !p->order->as)
        puts("If the claims were deleted recently, `troupe undelete` has their newest data.");
    (void)fputs(offer, stdout);
    name_taints(p);
    if (p->old->objects.unreadable.len && !p->claim)
        printf("These are left out. Install their CustomResourceDefinitions first:\n%s",
               p->old->objects.unreadable.at);
    err_t err = revival_batch_hold_charts(&p->plan, why);
    // To name another namespace for one claim is to give the data to its owner.
    if (!err && (!p->claim || streq(p->ns, p->new_ns)))
        err = revival_consent_ask(&p->plan, p->order->ops, p->order->namespace_uid, why);
    if (err) return err;
    return store_confirm(
        p->order->ops,
        arena_printf(
            p->arena,
            "The objects are of %s. The data of a claim are older if its copy failed then.",
            rfc3339_of_ms(p->old->made_ms, time)),
        why);
}

// ---- acting -------------------------------------------------------------------------------------
static err_t fetch(void *arg, const revived_object_t *r, const char *namespace_uid, why_t *why) {
    const part_restore_t *p = arg;
    const location_t *l = p->location;
    const char *name = object_meta_read(r->object.message)->name;
    const char *claim = arena_printf(p->arena, "%s/%s", p->new_ns, name);
    Steps__Step *step = location_fetch_step(l, r->node, r->data, claim, p->order->before_ms);
    const Steps__Report *report;
    char time[TIME_TEXT_MAX];
    if (r->present && volume_is_sized(r->data) &&
        quantity_cmp(claim_size(r->present), volume_size(r->data)) > 0)
        step->volumes[0]->bytes = quantity_value(claim_size(r->present));
    step->volumes[0]->namespace_uid = namespace_uid;
    err_t err = location_call(l, step, &report, why);
    if (err) offer_earlier_data(p, p->claim ? p->claim : name, r->data);
    if (err && !p->claim)
        printf("To go on without the data of %s, create that claim, and type the command again.\n",
               claim);
    if (err) return why_wrap(why, err, "%s", claim);
    printf("%s: restored on %s, as of %s\n", claim, r->node,
           rfc3339_of_ms(report->result->timemillis, time));
    return ERR_OK;
}

static err_t restore(part_restore_t *p, why_t *why) {
    p->plan = (revival_batch_t){.arena = p->arena, .client = p->client, .scheme = &p->scheme};
    err_t err = find_backup(p, why);
    const char *offer = err || p->claim ? "" : offer_earlier_namespace(p);
    if (!err) p->old_namespace = backup_objects_find(&p->old->objects, &namespace_kind, p->ns);
    if (!err) err = admin_list(p->client, p->arena, &node_kind, NULL, "", &p->nodes, why);
    for (size_t i = 0; !err && i < p->old->objects.all.len; i++)
        err = plan_object(p, &p->old->objects.all.at[i], why);
    if (!err) err = confirm(p, offer, why);
    return err ? err : revival_batch_run(&p->plan, fetch, p, why);
}

static err_t read_names(part_restore_t *p, why_t *why) {
    char *part = arena_strdup(p->arena, p->order->part);
    char *as = arena_strdup(p->arena, p->order->as ? p->order->as : part);
    p->ns = strsep(&part, "/");
    p->claim = part;
    p->new_ns = p->claim && !strchr(as, '/') ? p->ns : strsep(&as, "/");
    p->new_claim = as;
    const char *const names[] = {p->ns, p->new_ns, p->claim, p->new_claim};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (names[i] && (!strchr("abcdefghijklmnopqrstuvwxyz0123456789", *names[i]) || !*names[i] ||
                         names[i][strspn(names[i], "abcdefghijklmnopqrstuvwxyz0123456789.-")] ||
                         !p->claim != !p->new_claim))
            return why_set(why, ERR_USAGE, "\"%s\" is no valid name here", names[i]);
    return ERR_OK;
}

err_t location_restore_part(const location_t *l, const location_order_t *order, why_t *why) {
    part_restore_t p = {.location = l, .order = order, .arena = l->arena};
    err_t err = read_names(&p, why);
    if (!err) err = admin_connect(l->vars, 0, &p.client, why);
    if (!err) err = client_scheme(p.client, l->arena, &p.scheme, why);
    if (!err) err = restore(&p, why);
    (void)fflush(stdout); // before the error
    revival_batch_done(&p.plan);
    for (size_t i = 0; i < p.files.len; i++) vec_done(&p.read[i].objects.all);
    scheme_unref(&p.scheme);
    client_destroy(&p.client);
    return err;
}
