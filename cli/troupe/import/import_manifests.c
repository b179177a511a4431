#include "cli/troupe/import/import_manifests.h"
#include "cli/troupe/import/import_omit.h"
#include "cli/troupe/manifests/manifest_folder.h"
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
    map_t first; // "GROUP KIND NAMESPACE NAME" -> first_definition_t
} manifest_checker_t;

// k3s applies every definition of an object, so there the last one counts.
static void check_object(manifest_checker_t *c, const char *subject, const char *file,
                         const manifest_t *m) {
    arena_t *arena = c->all->arena;
    const Meta__ObjectMeta *meta = object_meta_read(m->obj);
    const char *ns = is_empty(meta->namespace_) ? "default" : meta->namespace_;
    const char *key = arena_printf(arena, "%s %s %s %s", m->kind->group, m->kind->name,
                                   m->kind->namespaced ? ns : "", or_empty(meta->name));
    const first_definition_t *first = map_get(&c->first, key), own = {file, m->json};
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
        return import_note_about(c->all, subject, IMPORT_WORKS, "it is copied, and stays skipped");
    if (fs_read(arena_printf(arena, "%s/%s", c->dir, file), FILE_MAX_BYTES, &text, &why) ||
        manifests_read(arena, c->scheme, file, text_str(&text), text.len, true, &found, &why))
        import_note_about(c->all, subject, IMPORT_CHANGES,
                          "its objects stay, but Troupe does not apply all of it, and prunes "
                          "nothing until you correct it: %.*s",
                          (int)strcspn(why.text, "\n"), why.text);
    for (size_t i = 0; i < found.len; i++) check_object(c, subject, file, &found.at[i]);
    if (c->all->notes.len == notes_before)
        import_note_about(c->all, subject, IMPORT_WORKS, "it is copied to %s/" MANIFEST_FOLDER,
                          config);
}

void import_manifests_check(const k3s_files_t *k3s, const scheme_t *scheme, import_objects_t *all) {
    manifest_checker_t c = {.all = all,
                            .scheme = scheme,
                            .dir = arena_printf(k3s->arena, "%s/server/manifests", k3s->data)};
    manifest_folder_t folder = {0};
    if (manifest_folder_read(k3s->arena, c.dir, &folder, NULL)) return;
    for (size_t i = 0; i < folder.len; i++)
        if (!import_omit_is_packaged(folder.names[i]))
            check_file(&c, folder.names[i], k3s->vars->config);
    map_done(&c.first);
}
