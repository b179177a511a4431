// restore_part - brings a namespace or a claim back, while the rest of the cluster runs on.
//
//     the Namespace ─► the data, which wait on a node ─► claims, Secrets, policies ─► workloads
//
// Objects that exist stay, so the command can be typed again.
#include "cli/client/client_scheme.h"
#include "cli/troupe/backup/backup_age.h"
#include "cli/troupe/backup/revival.h"
#include "cli/troupe/backup/volume_coverage.h"
#include "cli/troupe/location/location_files.h"
#include "cli/troupe/location/location_restore.h"
#include "cli/troupe/restic/volume_steps.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/client/api_client.h"
#include "runtime/format/rfc3339.h"
#include "runtime/retry/wait.h"

enum { POLL_MS = 100, BIND_MS = 60 * 1000 };

typedef struct {
    backup_object_t object;
    int turn;
    bool exists;
    const Core__PersistentVolume *copied; // of a claim whose data are fetched
    const char *node;
} revived_object_t;

typedef struct {
    const location_t *location;
    const location_order_t *order;
    arena_t *arena;
    client_t *client;
    const char *ns, *claim, *new_ns, *new_claim; // the claims are NULL for a whole namespace
    backup_objects_t old;
    int64_t made_ms;
    admin_list_t nodes;
    VEC(revived_object_t) plan;
} part_restore_t;

// ---- reading ------------------------------------------------------------------------------------
static err_t read_file(part_restore_t *p, const scheme_t *scheme, const char *id, why_t *why) {
    CLEANUP(close_fdp) int fd = -1, plain = -1;
    snapshot_content_t content;
    err_t err = location_files_get(p->location, id, &fd, why);
    const char *path = arena_printf(p->arena, "/proc/self/fd/%d", fd);
    if (!err && backup_is_encrypted(path)) {
        if (!p->order->identity)
            return why_set(why, ERR_USAGE, "the backup is encrypted; name its key with --identity");
        err = backup_decrypt(path, p->order->identity, &plain, why);
        path = arena_printf(p->arena, "/proc/self/fd/%d", plain);
    }
    if (!err) err = snapshot_verify(p->arena, path, &content, why);
    if (err) return err;
    p->made_ms = content.header.made_ms;
    vec_done(&p->old.all);
    return backup_objects_read(p->arena, path, &content.machine, scheme, p->ns, &p->old, why);
}

static err_t find_backup(part_restore_t *p, const scheme_t *scheme, why_t *why) {
    restic_snapshots_t files;
    err_t err = location_files_list(p->location, p->order->before_ms, &files, why);
    for (size_t i = 0; !err && i < files.len; i++) {
        err = read_file(p, scheme, files.at[i].id, why);
        const void *found =
            p->claim ? backup_objects_find(&p->old, &persistentvolumeclaim_kind, p->claim)
                     : backup_objects_find(&p->old, &namespace_kind, p->ns);
        if (!err && found && !object_meta_read(found)->deletiontimestamp) return ERR_OK;
    }
    return err ? err
               : why_set(why, ERR_NOT_FOUND, "no backup in %s has %s", p->location->url,
                         p->order->part);
}

// ---- the plan -----------------------------------------------------------------------------------
static const char *ready_name(const Core__Node *node) {
    return node && node_is_ready(node->status) ? node->metadata->name : NULL;
}

static err_t choose_node(const part_restore_t *p, revived_object_t *r, const char *name,
                         why_t *why) {
    const char *wanted = p->order->node;
    r->node = wanted ? NULL : ready_name(location_node_of(r->copied, &p->nodes));
    for (size_t i = 0; wanted && i < p->nodes.len; i++)
        if (streq(object_meta_read(p->nodes.at[i])->name, wanted))
            r->node = ready_name((const Core__Node *)p->nodes.at[i]);
    if (r->node) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "claim %s: %s is not Ready; choose a node with --to", name,
                   wanted ? wanted : "its node");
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
            return why_set(
                why, ERR_CONFLICT,
                "pod %s uses the claim. Stop it first, or restore beside it with --as NAME",
                object_meta_read(pods.at[i])->name);
    if (err || is_empty(present->spec->volumename)) return err ? err : choose_node(p, r, name, why);
    err = admin_get(p->client, p->arena, &persistentvolume_kind, "", present->spec->volumename,
                    &volume, why);
    r->node = !err && volume_local_folder(volume) ? ready_name(location_node_of(volume, &p->nodes))
                                                  : NULL;
    if (err || (r->node && (!p->order->node || streq(r->node, p->order->node)))) return err;
    return why_set(why, ERR_CONFLICT,
                   "the claim's volume is elsewhere, or its node is not Ready. Delete the claim "
                   "first, or restore beside it with --as NAME");
}

static err_t plan_claim(const part_restore_t *p, revived_object_t *r, const void *present,
                        why_t *why) {
    Core__PersistentVolumeClaim *claim = (Core__PersistentVolumeClaim *)r->object.message;
    const Core__PersistentVolume *volume =
        backup_objects_find(&p->old, &persistentvolume_kind, or_empty(claim->spec->volumename));
    bool is_built_in = volume && volume_local_folder(volume);
    if (is_built_in && volume_coverage_wants(volume, claim) && (!present || p->claim))
        r->copied = volume;
    if (p->claim && !r->copied)
        return why_set(why, ERR_NOT_FOUND, "the backup has no data of %s", p->order->part);
    err_t err = !r->copied ? ERR_OK
                : present  ? plan_replacement(p, r, present, why)
                           : choose_node(p, r, claim->metadata->name, why);
    if (is_built_in || !volume) revival_unbind(p->arena, &claim->base, r->node);
    // A claim that is marked as bound would be lost for good, since its volume names another one.
    if (!is_built_in) object_set_annotation(p->arena, &claim->base, ANNOTATION_BIND_DONE, NULL);
    return err;
}

static err_t plan_object(part_restore_t *p, const backup_object_t *o, why_t *why) {
    revived_object_t r = {.object = *o, .turn = revival_turn(o)};
    Meta__ObjectMeta *meta = object_meta(p->arena, o->message);
    bool is_claim = o->kind == &persistentvolumeclaim_kind;
    void *present = NULL;
    if (r.turn == REVIVAL_NEVER || (p->claim && !(is_claim && streq(meta->name, p->claim))))
        return ERR_OK;
    revival_prepare(p->arena, o, p->new_ns);
    if (p->claim) meta->name = p->new_claim;
    if (!streq(p->ns, p->new_ns)) (void)revival_free_addresses(o);
    err_t err = admin_get(p->client, p->arena, o->kind, p->new_ns, meta->name, &present, why);
    if (err && err != ERR_NOT_FOUND) return err;
    r.exists = !err;
    if (r.exists && object_meta_read(present)->deletiontimestamp)
        return why_set(why, ERR_CONFLICT, "%s %s is still being deleted; try again later",
                       o->kind->name, meta->name);
    err = is_claim ? plan_claim(p, &r, r.exists ? present : NULL, why) : ERR_OK;
    vec_push(&p->plan, r);
    return err;
}

static const char *describe(const part_restore_t *p, const revived_object_t *r) {
    if (r->copied)
        return arena_printf(p->arena,
                            r->exists ? "its data on %s are REPLACED, and go to the trash"
                                      : "is created, with its data on %s",
                            r->node);
    if (r->exists) return "exists, and stays";
    if (r->object.kind != &persistentvolumeclaim_kind) return "is created";
    return is_empty(((const Core__PersistentVolumeClaim *)r->object.message)->spec->volumename)
               ? "is created EMPTY: the backup has no data of it"
               : "is created, and waits until you remove claimRef from its volume";
}

static err_t confirm(const part_restore_t *p, why_t *why) {
    char time[TIME_TEXT_MAX];
    for (const revived_object_t *r = p->plan.at; r < p->plan.at + p->plan.len; r++)
        printf("%s %s/%s: %s\n", r->object.kind->name, p->new_ns,
               object_meta_read(r->object.message)->name, describe(p, r));
    if (p->old.unreadable.len && !p->claim)
        printf("These are left out. Install their CustomResourceDefinitions first:\n%s",
               p->old.unreadable.at);
    return store_confirm(
        p->order->ops,
        arena_printf(
            p->arena,
            "The objects are of %s. The data of a claim are older if its copy failed then.",
            rfc3339_of_ms(p->made_ms, time)),
        why);
}

// ---- acting -------------------------------------------------------------------------------------
static err_t create(const part_restore_t *p, const backup_object_t *o, why_t *why) {
    const bytes_t packed = msg_pack(p->arena, o->message);
    Api__Resource resource = api_resource(o->kind, o->kind->namespaced ? p->new_ns : "", "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    err_t err = admin_ask(p->client, p->arena, &request.base, &api__reply__descriptor, &reply, why);
    return err == ERR_EXISTS ? ERR_OK : err;
}

static err_t make_namespace(const part_restore_t *p, const char **ret_uid, why_t *why) {
    const backup_object_t o = {&namespace_kind,
                               backup_objects_find(&p->old, &namespace_kind, p->ns)};
    void *present;
    if (!o.message) return why_set(why, ERR_CORRUPT, "the backup lacks the namespace %s", p->ns);
    revival_prepare(p->arena, &o, p->new_ns);
    err_t err = create(p, &o, why);
    if (!err) err = admin_get(p->client, p->arena, &namespace_kind, "", p->new_ns, &present, why);
    if (err) return err;
    *ret_uid = object_meta_read(present)->uid;
    if (!object_meta_read(present)->deletiontimestamp) return ERR_OK;
    return why_set(why, ERR_CONFLICT, "namespace %s is still being deleted; try again later",
                   p->new_ns);
}

// Backups leave out a volume that no pod has used, but this one has data.
static err_t mark_used(const part_restore_t *p, const char *name, const char *node, why_t *why) {
    const kind_t *claims = &persistentvolumeclaim_kind;
    err_t err = admin_patch_in(
        p->client, p->arena, claims, p->new_ns, name,
        json_printf(p->arena, "{'metadata':{'annotations':{'" ANNOTATION_SELECTED_NODE "':'%s'}}}",
                    node),
        why);
    for (int64_t end_ms = clock_monotonic_ms() + BIND_MS; !err && wait_until(end_ms, POLL_MS);) {
        void *claim;
        err = admin_get(p->client, p->arena, claims, p->new_ns, name, &claim, why);
        const char *volume = err ? NULL : ((Core__PersistentVolumeClaim *)claim)->spec->volumename;
        if (!is_empty(volume))
            return admin_patch(p->client, p->arena, &persistentvolume_kind, volume,
                               json_printf(p->arena,
                                           "{'metadata':{'annotations':{'" ANNOTATION_FOLDER_USED
                                           "':'yes'}}}"),
                               why);
    }
    return err ? err
               : why_set(why, ERR_TIMEOUT, "claim %s gets no volume; see `troupectl events -n %s`",
                         name, p->new_ns);
}

static err_t fetch(const part_restore_t *p, const revived_object_t *r, const char *namespace_uid,
                   why_t *why) {
    const location_t *l = p->location;
    const char *name = object_meta_read(r->object.message)->name;
    const char *claim = arena_printf(p->arena, "%s/%s", p->new_ns, name);
    node_t *request = location_request(l);
    const char *time;
    node_put(p->arena, request, "volume", location_volume(l, r->copied, claim));
    node_put(p->arena, request, "namespaceUid", node_str(p->arena, namespace_uid));
    location_put_number(l, request, "beforeMs", p->order->before_ms);
    err_t err = location_call(l, r->node, VOLUME_FETCH_STEP, request, &time, why);
    if (err) return why_wrap(why, err, "%s", claim);
    printf("%s: restored on %s, as of %s\n", claim, r->node, time);
    if (!r->exists) err = create(p, &r->object, why);
    return err ? err : mark_used(p, name, r->node, why);
}

// No workload starts while something that it may need, such as a policy, is missing.
static err_t create_all(const part_restore_t *p, why_t *why) {
    size_t failed = 0;
    for (int turn = 0; turn < REVIVAL_TURNS && !failed; turn++)
        for (const revived_object_t *r = p->plan.at; r < p->plan.at + p->plan.len; r++) {
            if (r->turn != turn || r->exists || r->copied || !create(p, &r->object, why)) continue;
            if (revival_free_addresses(&r->object) && !create(p, &r->object, why)) continue;
            printf("%s %s: FAILED: %s\n", r->object.kind->name,
                   object_meta_read(r->object.message)->name, why->text);
            failed++;
        }
    if (!failed) return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "%zu objects are refused. Remove the cause, or create them yourself, and type "
                   "the command again",
                   failed);
}

static err_t restore(part_restore_t *p, const scheme_t *scheme, why_t *why) {
    const char *namespace_uid = "";
    err_t err = find_backup(p, scheme, why);
    if (!err) err = admin_list(p->client, p->arena, &node_kind, NULL, "", &p->nodes, why);
    for (size_t i = 0; !err && i < p->old.all.len; i++)
        err = plan_object(p, &p->old.all.at[i], why);
    if (!err) err = confirm(p, why);
    if (!err) err = make_namespace(p, &namespace_uid, why);
    for (size_t i = 0; !err && i < p->plan.len; i++)
        if (p->plan.at[i].copied) err = fetch(p, &p->plan.at[i], namespace_uid, why);
    return err ? err : create_all(p, why);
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
    const scheme_t *scheme = NULL;
    err_t err = read_names(&p, why);
    if (!err) err = admin_connect(l->vars, 0, &p.client, why);
    if (!err) err = client_scheme(p.client, l->arena, &scheme, why);
    if (!err) err = restore(&p, scheme, why);
    vec_done(&p.plan);
    vec_done(&p.old.all);
    scheme_unref(&scheme);
    client_destroy(&p.client);
    return err;
}
