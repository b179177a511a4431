#include "cli/troupe/import/import_objects.h"
#include "runtime/base/map.h"

import_objects_t import_objects_of(arena_t *arena, node_t *list) {
    import_objects_t all = {.arena = arena};
    all.at = ARENA_ARRAY(arena, import_object_t, node_len(list) + 1);
    for (node_t *n = list->first; n; n = n->next) {
        const char *version = import_text_at(n, "apiVersion"), *slash = strchr(version, '/');
        all.at[all.len++] =
            (import_object_t){.tree = n,
                              .group = arena_strndup(arena, version,
                                                     slash ? (size_t)(slash - version) : 0),
                              .kind = import_text_at(n, "kind"),
                              .ns = import_text_at(n, "metadata.namespace"),
                              .name = import_text_at(n, "metadata.name"),
                              .uid = import_text_at(n, "metadata.uid"),
                              .is_quiet = import_first_at(n, "metadata.ownerReferences")};
    }
    return all;
}

void import_objects_done(import_objects_t *all) { vec_done(&all->notes); }

// ---- finding ------------------------------------------------------------------------------------
bool import_name_is(const char *name, const char *patterns) {
    for (size_t len; *patterns; patterns += len + (patterns[len] == ' ')) {
        len = strcspn(patterns, " ");
        bool is_open = patterns[len - 1] == '*';
        if (!strncmp(name, patterns, len - is_open) && (is_open || !name[len])) return true;
    }
    return false;
}

// A name without a group stands for a kind of Kubernetes itself.
bool import_object_is(const import_object_t *o, const char *kinds) {
    char whole[2 * NAME_MAX];
    snprintf(whole, sizeof whole, "%s.%s", o->kind, o->group);
    bool is_compiled = !strchr(o->group, '.') || has_suffix(o->group, ".k8s.io");
    return import_name_is(whole, kinds) || (is_compiled && import_name_is(o->kind, kinds));
}

import_object_t *import_objects_find(const import_objects_t *all, const char *kind, const char *ns,
                                     const char *name) {
    for (import_object_t *o = all->at; o < all->at + all->len; o++)
        if (!o->is_left_out && streq(o->name, name) && streq(o->ns, ns) &&
            import_object_is(o, kind))
            return o;
    return NULL;
}

// ---- trees --------------------------------------------------------------------------------------
static node_t *child_of(const node_t *map, const char *key, size_t len) {
    for (node_t *n = map && map->type == NODE_MAP ? map->first : NULL; n; n = n->next)
        if (n->key_len == len && !strncmp(n->key, key, len)) return n;
    return NULL;
}

node_t *import_node_at(const node_t *tree, const char *path) {
    size_t len = strcspn(path, ".");
    node_t *child = child_of(tree, path, len);
    return path[len] ? import_node_at(child, path + len + 1) : child;
}

node_t *import_first_at(const node_t *tree, const char *path) {
    const node_t *n = import_node_at(tree, path);
    return n && (n->type == NODE_LIST || n->type == NODE_MAP) ? n->first : NULL;
}

const char *import_text_at(const node_t *tree, const char *path) {
    const node_t *n = import_node_at(tree, path);
    return n && n->type == NODE_STRING ? n->text : "";
}

const char *import_annotation(const import_object_t *o, const char *key) {
    return or_empty(node_get_str(import_node_at(o->tree, "metadata.annotations"), key));
}

const char *import_label(const import_object_t *o, const char *key) {
    return or_empty(node_get_str(import_node_at(o->tree, "metadata.labels"), key));
}

bool import_service_selects(const import_object_t *service, const node_t *labels) {
    const node_t *selector = import_first_at(service->tree, "spec.selector");
    for (const node_t *n = selector; n; n = n->next)
        if (n->type != NODE_STRING || !streq(or_empty(node_get_str(labels, n->key)), n->text))
            return false;
    return selector;
}

void import_put(arena_t *arena, node_t *tree, const char *path, const char *key,
                const char *value) {
    for (char *rest = arena_strdup(arena, path), *part; *path && (part = strsep(&rest, "."));) {
        node_t *child = node_get(tree, part);
        if (!child || child->type != NODE_MAP) {
            if (!value) return;
            node_put(arena, tree, part, node_new(arena, NODE_MAP));
        }
        tree = node_get(tree, part);
    }
    if (value)
        node_put(arena, tree, key, node_str(arena, value));
    else
        node_remove(tree, key);
}

// ---- the report ---------------------------------------------------------------------------------
static const char *subject_of(arena_t *arena, const import_object_t *o) {
    return arena_printf(arena, "%s %s%s%s", o->kind, o->ns, *o->ns ? "/" : "", o->name);
}

static void add_note(import_objects_t *all, import_note_t note, const char *format, va_list args) {
    text_t text = {.arena = all->arena};
    text_addv(&text, format, args);
    note.text = text_str(&text);
    vec_push(&all->notes, note);
}

void import_note(import_objects_t *all, const import_object_t *o, import_verdict_t verdict,
                 const char *format, ...) {
    va_list args;
    va_start(args, format);
    add_note(all,
             (import_note_t){.verdict = verdict, .object = o, .subject = subject_of(all->arena, o)},
             format, args);
    va_end(args);
}

void import_note_about(import_objects_t *all, const char *subject, import_verdict_t verdict,
                       const char *format, ...) {
    va_list args;
    va_start(args, format);
    add_note(all, (import_note_t){.verdict = verdict, .subject = subject}, format, args);
    va_end(args);
}

size_t import_count_notes(const import_objects_t *all, import_verdict_t verdict) {
    size_t count = 0;
    for (size_t i = 0; i < all->notes.len; i++) count += all->notes.at[i].verdict == verdict;
    return count;
}

// Names and values of the source must not steer the terminal.
static void add_line(text_t *out, import_verdict_t verdict, const char *subject, const char *text) {
    static const char *const words[] = {"works", "built in", "changes", "LOST"};
    size_t start = out->len;
    text_addf(out, "%-9s %s%s%s", words[verdict], subject, *text ? ": " : "", text);
    for (char *c = out->at + start; *c; c++)
        if ((unsigned char)*c < ' ') *c = ' ';
    text_addc(out, '\n');
}

void import_report_notes(const import_objects_t *all, import_verdict_t least, text_t *out) {
    for (import_verdict_t verdict = least; verdict <= IMPORT_LOST; verdict++)
        for (size_t i = 0; i < all->notes.len; i++)
            if (all->notes.at[i].verdict == verdict)
                add_line(out, verdict, all->notes.at[i].subject, all->notes.at[i].text);
}

void import_report(const import_objects_t *all, import_verdict_t least, text_t *out) {
    CLEANUP(imap_done) imap_t noted = {0};
    size_t kept = 0;
    for (size_t i = 0; i < all->notes.len; i++)
        if (all->notes.at[i].object) imap_put(&noted, (uintptr_t)all->notes.at[i].object, &noted);
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        kept += !o->is_left_out;
        if (least == IMPORT_WORKS && !o->is_left_out && !o->is_quiet &&
            !imap_get(&noted, (uintptr_t)o))
            add_line(out, IMPORT_WORKS, subject_of(all->arena, o), "");
    }
    import_report_notes(all, least, out);
    text_addf(out, "\n%zu objects move. Changes: %zu. Lost: %zu.\n", kept,
              import_count_notes(all, IMPORT_CHANGES), import_count_notes(all, IMPORT_LOST));
}
