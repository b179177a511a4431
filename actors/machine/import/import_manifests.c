#include "actors/machine/import/import_manifests.h"
#include "actors/machine/import/import_omit.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/manifests/manifest_sync.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"

enum { FILE_MAX_BYTES = 64 << 20 };

typedef struct {
    const char *file;
    bytes_t json;
} first_definition_t;

typedef struct {
    import_objects_t *all;
    const scheme_t *scheme;
    const char *dir;
    map_t first;   // key_of -> first_definition_t
    map_t objects; // key_of -> import_object_t
} manifest_checker_t;

static const char *key_of(arena_t *arena, const char *group, const char *kind, const char *ns,
                          const char *name) {
    return arena_printf(arena, "%s %s %s %s", group, kind, ns, name);
}

// The parser has limited the depth.
static void add_fields(arena_t *arena, node_t *to, const node_t *fields) {
    for (const node_t *n = fields && fields->type == NODE_MAP ? fields->first : NULL; n;
         n = n->next)
        if (node_get(to, n->key))
            add_fields(arena, node_get(to, n->key), n);
        else if (to->type == NODE_MAP)
            node_put(arena, to, n->key, node_dup(arena, n));
}

// Each server of k3s has a field manager of its own.
static void rename_managers(arena_t *arena, node_t *managers, const char *name) {
    node_t *kept = NULL;
    for (node_t *n = managers->first, *next; n; n = next) {
        next = n->next;
        if (!has_prefix(import_text_at(n, "manager"), "deploy@") ||
            *import_text_at(n, "subresource") || !node_get(n, "fieldsV1"))
            continue;
        if (kept) {
            add_fields(arena, node_get(kept, "fieldsV1"), node_get(n, "fieldsV1"));
            node_unlink(managers, n);
            continue;
        }
        kept = n;
        import_put(arena, n, "", "manager", name);
        import_put(arena, n, "", "operation", "Apply");
    }
}

// As in k3s, what the user then removes from the file leaves the cluster.
static void hand_over(const manifest_checker_t *c, import_object_t *o, const char *file) {
    arena_t *arena = c->all->arena;
    const char *node = c->all->own_node->name;
    node_t *managers = import_node_at(o->tree, "metadata.managedFields");
    text_t json = {.arena = arena};
    void *meta;
    why_t why;
    if (managers && managers->type == NODE_LIST)
        rename_managers(arena, managers, manifest_sync_manager(arena, node));
    import_put(arena, o->tree, "metadata.annotations", manifest_sync_annotation(arena, node), file);
    node_write_json(node_get(o->tree, "metadata"), &json);
    if (!json_read_msg(arena, &meta__object_meta__descriptor, json.at, json.len, false, &meta,
                       &why))
        *object_meta(arena, o->message) = *(Meta__ObjectMeta *)meta;
}

static void take_object(manifest_checker_t *c, const char *subject, const char *file,
                        import_object_t *o) {
    if (o->is_left_out)
        import_note_about(c->all, subject, IMPORT_CHANGES,
                          "its %s %s does not move, and this file makes it anew. Remove it from "
                          "the file if Troupe has that built in",
                          o->kind, o->name);
    else if (import_object_is_of_file(o, "*"))
        hand_over(c, o, file);
}

// k3s applies every definition of an object, so there the last one counts.
static void check_object(manifest_checker_t *c, const char *subject, const char *file,
                         const manifest_t *m) {
    arena_t *arena = c->all->arena;
    const Meta__ObjectMeta *meta = object_meta_read(m->obj);
    const char *ns = is_empty(meta->namespace_) ? "default" : meta->namespace_;
    const char *key = key_of(arena, m->kind->group, m->kind->name, m->kind->namespaced ? ns : "",
                             or_empty(meta->name));
    const first_definition_t *first = map_get(&c->first, key), own = {file, m->json};
    if (!first && map_get(&c->objects, key))
        take_object(c, subject, file, map_get(&c->objects, key));
    if (!first)
        map_put(&c->first, key, arena_dup(arena, &own, sizeof own));
    else if (bytes_eq(first->json, m->json))
        import_note_about(c->all, subject, IMPORT_CHANGES,
                          "%s %s is also in %s. `troupe status` says so until you remove one",
                          m->kind->name, or_empty(meta->name), first->file);
    else
        import_note_about(c->all, subject, IMPORT_LOST,
                          "its %s %s is replaced by the one in %s, because Troupe applies only the "
                          "first definition. Remove one of them before the move",
                          m->kind->name, or_empty(meta->name), first->file);
}

static void check_file(manifest_checker_t *c, const char *file, const char *config) {
    arena_t *arena = c->all->arena;
    const char *subject = arena_printf(arena, "manifest %s", file);
    size_t notes_before = c->all->notes.len;
    text_t text = {.arena = arena};
    manifests_t found = {0};
    why_t why;
    if (manifest_folder_skips(arena, c->dir, file))
        return import_note_about(c->all, subject, IMPORT_COPIED, "it stays skipped");
    if (fs_read(arena_printf(arena, "%s/%s", c->dir, file), FILE_MAX_BYTES, &text, &why) ||
        manifests_read(arena, c->scheme, file, text_str(&text), text.len, true, &found, &why))
        import_note_about(c->all, subject, IMPORT_CHANGES,
                          "its objects stay, but Troupe does not apply all of it, and prunes "
                          "nothing until you correct it: %.*s",
                          (int)strcspn(why.text, "\n"), why.text);
    for (size_t i = 0; i < found.len; i++) check_object(c, subject, file, &found.at[i]);
    if (c->all->notes.len == notes_before)
        import_note_about(c->all, subject, IMPORT_COPIED, "to %s/" MANIFEST_FOLDER, config);
}

void import_manifests_check(const k3s_files_t *k3s, const scheme_t *scheme, import_objects_t *all) {
    manifest_checker_t c = {.all = all,
                            .scheme = scheme,
                            .dir = arena_printf(k3s->arena, "%s/server/manifests", k3s->data)};
    manifest_folder_t folder = {0};
    if (manifest_folder_read(k3s->arena, c.dir, &folder, NULL)) return;
    for (import_object_t *o = all->at; o < all->at + all->len; o++)
        map_put(&c.objects, key_of(k3s->arena, o->group, o->kind, o->ns, o->name), o);
    for (size_t i = 0; i < folder.len; i++)
        if (!import_omit_is_packaged(folder.names[i]))
            check_file(&c, folder.names[i], k3s->vars->config);
    map_done(&c.first);
    map_done(&c.objects);
}
