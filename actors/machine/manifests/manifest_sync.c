#include "actors/machine/manifests/manifest_sync.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/manifests/manifest_inventory.h"
#include "actors/machine/manifests/manifest_jobs.h"
#include "actors/machine/manifests/manifest_owners.h"
#include "actors/shared/command/client_scheme.h"
#include "actors/shared/host/needed_disks.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/client/api_client.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/whole_file.h"
#include "troupe/apply.pb-c.h"
#include <unistd.h>

#define ANNOTATION "manifests.troupe.io/"
#define ADOPTED    "troupe.io/existed-before-manifests"
#define INVENTORY  "manifests-"
#define NAMESPACE  "kube-system"
enum { FILE_MAX_BYTES = 64 << 20, ANNOTATION_NAME_MAX = 63 };

typedef struct {
    inventory_item_t item;
    manifest_t manifest;
} sync_object_t;

typedef struct {
    client_t *client;
    arena_t *arena;
    const char *node, *annotation, *inventory_name;
    const scheme_t *scheme;
    manifest_run_t *run;
    VEC(sync_object_t) objects; // of the files, in their order
    inventory_t before, wanted, own;
    const char *stored;     // the inventory's text in the cluster; NULL: there is no ConfigMap
    const char *ran_before; // the stored lines of `ran`
    text_t ran;             // see manifest_jobs.h
    admin_list_t maps;      // the ConfigMaps beside the inventory, once a new Job needs them
    bool has_broken_file, has_refused_object;
    map_t data_owners; // see manifest_owners_find
} manifest_sync_t;

// ---- requests -----------------------------------------------------------------------------------
static err_t apply(const manifest_sync_t *s, Api__Resource resource, const char *json,
                   Api__Reply **ret_reply, why_t *why) {
    Apply__Manifest request = {.base.descriptor = &apply__manifest__descriptor,
                               .resource = &resource,
                               .json = {strlen(json), (uint8_t *)json},
                               .field_manager = s->inventory_name,
                               .force = true};
    return admin_ask(s->client, s->arena, &request.base, &api__reply__descriptor,
                     (void **)ret_reply, why);
}

// The event's name depends on the text, so a problem that lasts keeps its one event.
static void add_problem(const manifest_sync_t *s, const char *text) {
    char now[TIME_TEXT_MAX];
    const char *name = arena_printf(s->arena, "%s.%016llx", s->inventory_name,
                                    (unsigned long long)hash_fnv64a(text, strlen(text)));
    const char *event = json_printf(
        s->arena,
        "{'apiVersion':'v1','kind':'Event','metadata':{'name':'%s','namespace':'" NAMESPACE "'},"
        "'involvedObject':{'apiVersion':'v1','kind':'ConfigMap','namespace':'" NAMESPACE "',"
        "'name':'%s'},'type':'Warning','reason':'ManifestFailed','message':'%s','count':1,"
        "'lastTimestamp':'%s','source':{'component':'manifests','host':'%s'}}",
        name, s->inventory_name, text, rfc3339_of_ms(clock_wall_ms(), now), s->node);
    Api__Reply *reply;
    (void)apply(s, api_resource(&event_kind, NAMESPACE, name, ""), event, &reply, NULL);
    text_addf(&s->run->problems, "%s\n", text);
}

static void add_problem_once(const manifest_sync_t *s, const char *text) {
    if (!strstr(text_str(&s->run->problems), text)) add_problem(s, text);
}

// ---- the inventory ------------------------------------------------------------------------------
static err_t load_inventory(manifest_sync_t *s, why_t *why) {
    text_t own = {.arena = s->arena};
    if (!fs_read(s->run->own_list, FILE_MAX_BYTES, &own, NULL))
        inventory_parse(&s->own, text_str(&own));
    Core__ConfigMap *map = NULL;
    err_t err = admin_get(s->client, s->arena, &configmap_kind, NAMESPACE, s->inventory_name,
                          (void **)&map, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    s->stored = or_empty(str_entry_find(map->data, map->n_data, "objects"));
    s->ran_before = str_entry_find(map->data, map->n_data, "jobs");
    inventory_parse(&s->before, s->stored);
    return ERR_OK;
}

static bool has_applied_file(const manifest_sync_t *s, const manifest_folder_t *folder) {
    for (size_t i = 0; i < s->own.items.len; i++)
        for (size_t k = 0; k < folder->len; k++)
            if (streq(s->own.items.at[i].file, folder->names[k])) return true;
    return false;
}

// If a new folder has none of the earlier files, the earlier folder may have been lost. So the list
// of its objects is dropped, and only `troupe manifests` prunes them.
static err_t notice_new_folder(manifest_sync_t *s, const char *dir, const manifest_folder_t *folder,
                               why_t *why) {
    const char *mark = arena_printf(s->arena, "%s.folder", s->run->own_list);
    const char *identity = needed_disks_identity(s->arena, dir);
    char was[NAME_MAX];
    const bool is_known = fs_read_start(mark, was, sizeof was);
    if (streq(was, identity)) return ERR_OK;
    if (is_known && s->own.items.len && !has_applied_file(s, folder)) {
        inventory_done(&s->own);
        s->own = (inventory_t){s->arena};
        if (!folder->len && s->run->needs_quiet) return ERR_OK; // its disk may come back
        if (fs_replace(s->run->own_list, "", 0, 0600, why)) return ERR_IO;
    }
    return fs_replace(mark, identity, strlen(identity), 0600, why);
}

static err_t store_inventory(manifest_sync_t *s, const inventory_t *inventory, const char *ran,
                             why_t *why) {
    const char *text = inventory_print(inventory);
    if (streq(text, or_empty(s->stored)) && streq(ran, or_empty(s->ran_before))) return ERR_OK;
    const char *json =
        json_printf(s->arena,
                    *ran ? "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s'},"
                           "'data':{'objects':'%s','jobs':'%s'}}"
                         : "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s'},"
                           "'data':{'objects':'%s'}}",
                    s->inventory_name, text, ran);
    Api__Reply *reply;
    s->stored = text;
    return apply(s, api_resource(&configmap_kind, NAMESPACE, s->inventory_name, ""), json, &reply,
                 why);
}

// ---- the files ----------------------------------------------------------------------------------
static void add_object(manifest_sync_t *s, const char *file, const manifest_t *m) {
    const Meta__ObjectMeta *meta = object_meta_read(m->obj);
    const char *ns = is_empty(meta->namespace_) ? "default" : meta->namespace_;
    const inventory_item_t item = {m->kind->group, or_empty(m->kind->plural),
                                   m->kind->namespaced ? ns : "", or_empty(meta->name), file};
    s->has_broken_file |= !*item.name || !*item.plural;
    if (!*item.name || !*item.plural)
        add_problem(s, arena_printf(s->arena, "%s:%d: this %s has no name, or cannot be stored",
                                    file, m->line, m->kind->name));
    else if (streq(item.group, OPERATION_GROUP) && !streq(item.plural, backuppolicy_kind.plural))
        add_problem(s, arena_printf(s->arena,
                                    "%s:%d: this %s would run again whenever it is missing; create "
                                    "it with `troupectl apply`",
                                    file, m->line, m->kind->name));
    else if (!inventory_add(&s->wanted, item))
        add_problem(s, arena_printf(s->arena, "%s:%d: %s %s is defined twice; the first one counts",
                                    file, m->line, m->kind->name, item.name));
    else
        vec_push(&s->objects, ((sync_object_t){item, *m}));
}

static bool has_had_objects(const manifest_sync_t *s, const char *file) {
    for (size_t i = 0; i < s->before.items.len; i++)
        if (streq(s->before.items.at[i].file, file)) return true;
    return false;
}

// A program that writes the file may have printed nothing yet, or only comments. A file that never
// had more than comments is a note.
static err_t check_written(const manifest_sync_t *s, const char *file, const text_t *text,
                           const manifests_t *found, why_t *why) {
    bool is_blank = strspn(text_str(text), " \t\r\n") == text->len;
    if (found->len || (!is_blank && !has_had_objects(s, file))) return ERR_OK;
    return why_set(why, ERR_INVALID,
                   "%s has no object, so nothing is pruned; fill the file or delete it", file);
}

// The documents that can be read are applied all the same: they may define the missing kind.
static void read_file(manifest_sync_t *s, const char *dir, const char *file) {
    text_t text = {.arena = s->arena};
    manifests_t found = {0};
    why_t why;
    const char *path = arena_printf(s->arena, "%s/%s", dir, file);
    err_t err = whole_file_read(path, FILE_MAX_BYTES, &text, &why);
    if (!err)
        err = manifests_read(s->arena, s->scheme, file, text_str(&text), text.len, true, &found,
                             &why);
    if (err || check_written(s, file, &text, &found, &why)) {
        s->has_broken_file = true;
        bool needs_helm = found.lacks_kind && strstr(text_str(&text), "HelmChart") &&
                          !scheme_by_plural(s->scheme, HELM_GROUP, "", "helmcharts");
        add_problem(s, arena_printf(s->arena, "%s%s", why.text,
                                    needs_helm ? "; see `troupe config explain helmImage`" : ""));
    }
    for (size_t i = 0; i < found.len; i++) add_object(s, file, &found.at[i]);
}

static node_t *map_in(arena_t *arena, node_t *parent, const char *key) {
    node_t *map = node_get(parent, key);
    if (!map || map->type != NODE_MAP)
        node_put(arena, parent, key, map = node_new(arena, NODE_MAP));
    return map;
}

static size_t count_masters(const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    size_t masters = 0;
    for (size_t i = 0; i < meta->n_annotations; i++)
        masters += has_prefix(meta->annotations[i]->key, ANNOTATION);
    return masters;
}

static err_t apply_annotated(const manifest_sync_t *s, const sync_object_t *o, bool is_adopted,
                             Api__Reply **ret_reply, why_t *why) {
    const manifest_t *m = &o->manifest;
    text_t json = {.arena = s->arena};
    node_t *root = NULL;
    err_t err =
        node_parse_json(s->arena, (const char *)m->json.at, m->json.len, SIZE_MAX, &root, why);
    if (err) return err;
    node_t *annotations = map_in(s->arena, map_in(s->arena, root, "metadata"), "annotations");
    node_put(s->arena, annotations, s->annotation, node_str(s->arena, o->item.file));
    if (is_adopted) node_put(s->arena, annotations, ADOPTED, node_str(s->arena, "true"));
    node_write_json(root, &json);
    return apply(s, api_resource(m->kind, o->item.ns, o->item.name, ""), json.at, ret_reply, why);
}

// An object that no master's manifests have created is adopted. That includes one which another
// client creates between the read and the write.
static err_t create_or_adopt(const manifest_sync_t *s, const sync_object_t *o,
                             Api__Reply **ret_reply, why_t *why) {
    const kind_t *kind = o->manifest.kind;
    void *object = NULL;
    err_t err = admin_get(s->client, s->arena, kind, o->item.ns, o->item.name, &object, why);
    if (!err)
        return apply_annotated(s, o, !count_masters(object) || object_annotation(object, ADOPTED),
                               ret_reply, why);
    if (err == ERR_NOT_FOUND) err = apply_annotated(s, o, false, ret_reply, why);
    if (err || (*ret_reply)->outcome == API__OUTCOME__CREATED) return err;
    err = admin_get(s->client, s->arena, kind, o->item.ns, o->item.name, &object, why);
    return err || count_masters(object) > 1 ? err : apply_annotated(s, o, true, ret_reply, why);
}

// A further master gets the same files. While the records cannot be read, no such Job starts.
static err_t find_job(manifest_sync_t *s, const char *job, bool *ret_has_run, why_t *why) {
    *ret_has_run = manifest_jobs_has(or_empty(s->ran_before), job);
    if (*ret_has_run) return ERR_OK;
    err_t err =
        s->maps.at ? ERR_OK
                   : admin_list(s->client, s->arena, &configmap_kind, NAMESPACE, "", &s->maps, why);
    for (size_t i = 0; i < s->maps.len; i++) {
        const Core__ConfigMap *map = (const Core__ConfigMap *)s->maps.at[i];
        const char *record = or_empty(str_entry_find(map->data, map->n_data, "jobs"));
        *ret_has_run |=
            has_prefix(map->metadata->name, INVENTORY) && manifest_jobs_has(record, job);
    }
    return err;
}

// A Job that deletes itself runs again only if it has changed, or for a person's command.
static void apply_object(manifest_sync_t *s, const sync_object_t *o) {
    const manifest_t *m = &o->manifest;
    const char *job = manifest_jobs_line(s->arena, m, &o->item);
    Api__Reply *reply = NULL;
    why_t why;
    bool has_run = false;
    err_t err = *job && s->run->needs_quiet ? find_job(s, job, &has_run, &why) : ERR_OK;
    if (has_run) return text_add(&s->ran, job);
    if (!err) err = create_or_adopt(s, o, &reply, &why);
    s->has_refused_object |= err != ERR_OK;
    if (!err) text_add(&s->ran, job);
    if (err)
        add_problem(s, arena_printf(s->arena, "%s:%d: %s", o->item.file, m->line, why.text));
    else if (reply->outcome != API__OUTCOME__UNCHANGED)
        text_addf(&s->run->report, "%s: %s %s is applied\n", o->item.file, m->kind->name,
                  o->item.name);
}

// Namespaces and definitions come first, since other objects need them.
static void apply_all(manifest_sync_t *s) {
    for (int pass = 0; pass < 2; pass++)
        for (size_t i = 0; i < s->objects.len; i++) {
            const sync_object_t *o = &s->objects.at[i];
            bool is_needed =
                o->manifest.kind == &namespace_kind || streq(o->item.group, "apiextensions.k8s.io");
            if (is_needed == !pass) apply_object(s, o);
        }
}

// ---- pruning ------------------------------------------------------------------------------------
// Releases before the annotation ADOPTED did not record that Troupe makes this object itself.
static bool is_network_settings(const inventory_item_t *item) {
    return !*item->group && streq(item->plural, "configmaps") && streq(item->ns, NAMESPACE) &&
           streq(item->name, NETWORK_SETTINGS_NAME);
}

// Returns NULL if the object is to be deleted.
static const char *reason_to_keep(const manifest_sync_t *s, const inventory_item_t *item,
                                  const ProtobufCMessage *object) {
    const char *holder = map_get(&s->data_owners, or_empty(object_meta_read(object)->uid));
    if (count_masters(object) > 1) return "another master has it";
    if (object_annotation(object, ADOPTED) || is_network_settings(item))
        return "it existed before its manifest";
    if (inventory_holds_data(item)) return "it may hold data; delete it yourself";
    return holder ? arena_printf(s->arena, "it owns %s; delete it yourself", holder) : NULL;
}

static err_t delete_or_release(const manifest_sync_t *s, const kind_t *kind,
                               const inventory_item_t *item, const ProtobufCMessage *object,
                               why_t *why) {
    const char *version = object_meta_read(object)->resourceversion;
    const char *reason = reason_to_keep(s, item, object);
    Api__Resource resource = api_resource(kind, item->ns, item->name, "");
    const char *json =
        json_printf(s->arena,
                    count_masters(object) > 1
                        ? "{'metadata':{'resourceVersion':'%s','annotations':{'%s':null}}}"
                        : "{'metadata':{'resourceVersion':'%s','annotations':{'%s':null,'" ADOPTED
                          "':null}}}",
                    version, s->annotation);
    Api__Patch release = {.base.descriptor = &api__patch__descriptor,
                          .resource = &resource,
                          .type = API__PATCH__TYPE__MERGE,
                          .patch = {strlen(json), (uint8_t *)json}};
    Api__Delete delete = {.base.descriptor = &api__delete__descriptor,
                          .resource = &resource,
                          .resource_version = version,
                          .propagation = "Background"};
    void *reply = NULL;
    err_t err = admin_ask(s->client, s->arena, reason ? &release.base : &delete.base,
                          &api__reply__descriptor, &reply, why);
    if (!err)
        text_addf(&s->run->report, "%s: %s %s %s%s\n", item->file, kind->name, item->name,
                  reason ? "stays, because " : "is deleted", or_empty(reason));
    return err;
}

// Returns false if the object must stay in the inventory.
static bool prune(const manifest_sync_t *s, const inventory_item_t *item) {
    const kind_t *kind = scheme_by_plural(s->scheme, item->group, "", item->plural);
    void *object = NULL;
    why_t why;
    err_t err = kind ? admin_get(s->client, s->arena, kind, item->ns, item->name, &object, &why)
                     : ERR_NOT_FOUND;
    if (!err && object_annotation(object, s->annotation))
        err = delete_or_release(s, kind, item, object, &why);
    if (!err || err == ERR_NOT_FOUND) return true;
    add_problem(s, arena_printf(s->arena, "%s: %s is not pruned: %s", item->file, item->name,
                                why.text));
    return false;
}

static bool has_files_in(const manifest_folder_t *folder, const char *prefix) {
    for (size_t i = 0; i < folder->len; i++)
        if (has_prefix(folder->names[i], prefix)) return true;
    return false;
}

// A subfolder without manifests may be a disk that is not mounted. Only a person prunes for it.
static bool is_in_empty_folder(const manifest_sync_t *s, const char *dir,
                               const manifest_folder_t *folder, const char *file) {
    for (const char *end = file; s->run->needs_quiet && (end = strchr(end, '/'));) {
        const char *prefix = arena_strndup(s->arena, file, (size_t)(++end - file));
        const char *path = arena_printf(s->arena, "%s/%s", dir, prefix);
        if (has_files_in(folder, prefix)) continue;
        if (access(path, F_OK)) return false;
        const char *text = arena_printf(s->arena,
                                        "%s is empty, so its objects stay. Is its disk mounted? To "
                                        "delete them: `sudo troupe manifests`",
                                        prefix);
        add_problem_once(s, text);
        return true;
    }
    return false;
}

static bool is_of_earlier_folder(const manifest_sync_t *s, const inventory_item_t *item) {
    if (!s->run->needs_quiet || inventory_has(&s->own, item)) return false;
    add_problem_once(
        s, arena_printf(s->arena,
                        "%s: objects stay that a restore has brought back, or that are "
                        "from an earlier folder or machine of this name. Put them into the "
                        "folder, or delete them: `sudo troupe manifests`",
                        item->file));
    return true;
}

// Objects that this machine has not applied stay out of its list.
static err_t store_own_list(const manifest_sync_t *s, size_t applied_len, why_t *why) {
    CLEANUP(inventory_done) inventory_t own = {s->arena};
    for (size_t i = 0; i < s->wanted.items.len; i++)
        if (i < applied_len || inventory_has(&s->own, &s->wanted.items.at[i]))
            inventory_add(&own, s->wanted.items.at[i]);
    const char *text = inventory_print(&own);
    if (streq(text, inventory_print(&s->own))) return ERR_OK;
    return fs_replace(s->run->own_list, text, strlen(text), 0600, why);
}

// Decides whether the objects that have left the folder are pruned in this run.
static bool begin_pruning(manifest_sync_t *s, const char *dir, const manifest_folder_t *folder) {
    manifest_run_t *run = s->run;
    why_t why;
    if (s->has_broken_file) return false;
    // The refused object may be an old one with a mistyped name. It may also need the old one's
    // port.
    if (s->has_refused_object && run->needs_quiet) {
        add_problem(s, "nothing is pruned while an object is refused. To prune all the same: `sudo "
                       "troupe manifests`");
        return false;
    }
    if (run->is_first && !folder->len) {
        text_addf(&run->report, "%s is empty, so nothing is pruned; `troupe manifests` prunes\n",
                  dir);
        return false;
    }
    bool is_quiet = !run->needs_quiet || run->quiet_fingerprint == folder->fingerprint;
    if (!is_quiet || manifest_folder_fingerprint(dir) != folder->fingerprint) {
        run->pending_fingerprint = folder->fingerprint;
        return false;
    }
    if (!manifest_owners_find(s->client, s->arena, s->scheme, &s->data_owners, &why)) return true;
    add_problem(s, arena_printf(s->arena, "nothing is pruned: find the owners of claims: %s",
                                why.text));
    return false;
}

static err_t sync_folder(manifest_sync_t *s, const char *dir, why_t *why) {
    manifest_folder_t folder;
    err_t err = manifest_folder_read(s->arena, dir, &folder, why);
    if (!err) err = load_inventory(s, why);
    if (!err) err = notice_new_folder(s, dir, &folder, why);
    if (!err) err = client_scheme(s->client, s->arena, &s->scheme, why);
    if (err) return err;
    s->has_broken_file = folder.broken_link;
    if (folder.broken_link)
        add_problem(s, arena_printf(s->arena, "%s is a link to nothing, so nothing is pruned",
                                    folder.broken_link));
    for (size_t i = 0; i < folder.len; i++)
        if (!manifest_folder_skips(s->arena, dir, folder.names[i]))
            read_file(s, dir, folder.names[i]);
    for (size_t i = 0; i < s->before.items.len; i++)
        if (manifest_folder_skips(s->arena, dir, s->before.items.at[i].file))
            inventory_add(&s->wanted, s->before.items.at[i]);
    CLEANUP(inventory_done) inventory_t all = {s->arena};
    for (size_t i = 0; i < s->wanted.items.len; i++) inventory_add(&all, s->wanted.items.at[i]);
    size_t wanted_len = all.items.len;
    for (size_t i = 0; i < s->before.items.len; i++) inventory_add(&all, s->before.items.at[i]);
    err = store_inventory(s, &all, or_empty(s->ran_before), why);
    if (err) return err;
    apply_all(s);
    bool prunes = wanted_len < all.items.len && begin_pruning(s, dir, &folder);
    for (size_t i = wanted_len; i < all.items.len; i++)
        if (is_in_empty_folder(s, dir, &folder, all.items.at[i].file) ||
            is_of_earlier_folder(s, &all.items.at[i]) || !prunes || !prune(s, &all.items.at[i]))
            inventory_add(&s->wanted, all.items.at[i]);
    manifest_jobs_keep(&s->ran, or_empty(s->ran_before), &s->wanted);
    err = store_inventory(s, &s->wanted, text_str(&s->ran), why);
    return err ? err : store_own_list(s, wanted_len, why);
}

static const char *short_name(arena_t *arena, const char *node) {
    if (strlen(node) <= ANNOTATION_NAME_MAX) return node;
    return arena_printf(arena, "%016llx", (unsigned long long)hash_fnv64a(node, strlen(node)));
}

const char *manifest_sync_annotation(arena_t *arena, const char *node) {
    return arena_printf(arena, ANNOTATION "%s", short_name(arena, node));
}

const char *manifest_sync_manager(arena_t *arena, const char *node) {
    return arena_printf(arena, INVENTORY "%s", short_name(arena, node));
}

err_t manifest_sync(client_t *client, arena_t *arena, const char *dir, const char *node,
                    manifest_run_t *run, why_t *why) {
    manifest_sync_t s = {.client = client,
                         .arena = arena,
                         .node = node,
                         .annotation = manifest_sync_annotation(arena, node),
                         .inventory_name = manifest_sync_manager(arena, node),
                         .run = run,
                         .ran = {.arena = arena},
                         .before = {arena},
                         .wanted = {arena},
                         .own = {arena}};
    run->pending_fingerprint = 0;
    err_t err = sync_folder(&s, dir, why);
    map_done(&s.data_owners);
    vec_done(&s.objects);
    inventory_done(&s.before);
    inventory_done(&s.wanted);
    inventory_done(&s.own);
    scheme_unref(&s.scheme);
    return err;
}
