#include "actors/machine/import/import_objects.h"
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

bool import_object_is_of_file(const import_object_t *o, const char *files) {
    return has_suffix(import_annotation(o, IMPORT_OWNER_KIND), "Kind=Addon") &&
           import_name_is(import_annotation(o, IMPORT_OWNER_NAME), files);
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

const char *import_variable(const node_t *pod_spec, const char *name) {
    for (const node_t *c = import_first_at(pod_spec, "containers"); c; c = c->next)
        for (const node_t *n = import_first_at(c, "env"); n; n = n->next)
            if (streq(import_text_at(n, "name"), name)) return import_text_at(n, "value");
    return "";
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
    note.format = format;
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
    static const char *const words[] = {"copied", "stays", "built in", "changes", "LOST"};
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

enum { SUBJECTS_MAX = 3, SIMILAR_LINES_MAX = 3 };

// The notes with one text.
typedef struct {
    const import_note_t *first;
    text_t subjects;
    size_t len;
} import_line_t;

// Returns the number of changes that it leaves out. Each loss is printed.
static size_t add_shared_lines(const import_objects_t *all, import_verdict_t verdict, text_t *out) {
    CLEANUP(map_done) map_t by_text = {0};
    CLEANUP(imap_done) imap_t by_format = {0};
    import_line_t *lines = ARENA_ARRAY(all->arena, import_line_t, all->notes.len + 1);
    size_t len = 0, left_out = 0;
    for (size_t i = 0; i < all->notes.len; i++) {
        const import_note_t *note = &all->notes.at[i];
        if (note->verdict != verdict) continue;
        import_line_t *line = map_get(&by_text, note->text);
        if (!line) {
            line = &lines[len++];
            *line = (import_line_t){.first = note, .subjects.arena = all->arena};
            map_put(&by_text, note->text, line);
        }
        if (line->len++ < SUBJECTS_MAX || !note->object)
            text_addf(&line->subjects, "%s%s", line->len > 1 ? ", " : "", note->subject);
    }
    for (import_line_t *line = lines; line < lines + len; line++) {
        const import_note_t *note = line->first;
        size_t *similar = imap_get(&by_format, (uintptr_t)note->format);
        if (!similar)
            imap_put(&by_format, (uintptr_t)note->format, similar = ARENA_NEW(all->arena, size_t));
        if (note->object && line->len > SUBJECTS_MAX)
            text_addf(&line->subjects, " and %zu more", line->len - SUBJECTS_MAX);
        if (verdict == IMPORT_CHANGES && note->object && ++*similar > SIMILAR_LINES_MAX)
            left_out += line->len;
        else
            add_line(out, verdict, text_str(&line->subjects), note->text);
    }
    return left_out;
}

void import_report(const import_objects_t *all, bool lists_all, text_t *out) {
    CLEANUP(imap_done) imap_t noted = {0};
    size_t kept = 0, left_out = 0;
    for (size_t i = 0; i < all->notes.len; i++)
        if (all->notes.at[i].object) imap_put(&noted, (uintptr_t)all->notes.at[i].object, &noted);
    for (const import_object_t *o = all->at; o < all->at + all->len; o++) {
        kept += !o->is_left_out;
        if (lists_all && !o->is_left_out && !o->is_quiet && !imap_get(&noted, (uintptr_t)o))
            add_line(out, IMPORT_COPIED, subject_of(all->arena, o), "");
    }
    if (lists_all) import_report_notes(all, IMPORT_COPIED, out);
    for (import_verdict_t verdict = IMPORT_STAYS; !lists_all && verdict <= IMPORT_LOST; verdict++)
        left_out += add_shared_lines(all, verdict, out);
    text_addf(out, "\n%zu objects are copied. Changes: %zu", kept,
              import_count_notes(all, IMPORT_CHANGES));
    if (left_out) text_addf(out, ", of which %zu are like those above, and not shown", left_out);
    text_addf(out, ". Lost: %zu.%s\n", import_count_notes(all, IMPORT_LOST),
              lists_all ? "" : " --all lists each one.");
}
