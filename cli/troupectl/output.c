// Printing objects: tables, YAML, JSON, names, JSONPath, Go templates, custom columns.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/gotemplate/gotemplate.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/jsonpath.h"
#include "runtime/api/tree/kyaml.h"
#include "runtime/api/values/quantity.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/nul.h"

bool output_is_table(const ctl_t *ctl) {
    return ctl->o.output ? streq(ctl->o.output, "wide") : !ctl->o.template_;
}

const char *object_ref(ctl_t *ctl, const kind_t *k, const char *name) {
    return arena_printf(&ctl->arena, "%s%s%s/%s", k->singular, k->group[0] ? "." : "", k->group,
                        name);
}

// A List around the objects, as kubectl makes it.
static node_t *list_tree(arena_t *arena, const typed_object_t *objs, size_t len) {
    node_t *list = node_new(arena, NODE_MAP), *items = node_new(arena, NODE_LIST),
           *meta = node_new(arena, NODE_MAP);
    for (size_t i = 0; i < len; i++) node_add(items, object_tree(arena, objs[i].kind, objs[i].obj));
    node_put(arena, meta, "resourceVersion", node_str(arena, ""));
    node_put(arena, list, "apiVersion", node_str(arena, "v1"));
    node_put(arena, list, "items", items);
    node_put(arena, list, "kind", node_str(arena, "List"));
    node_put(arena, list, "metadata", meta);
    return list;
}

typedef err_t print_tree_fn(arena_t *arena, const char *template_, node_t *root, text_t *out,
                            why_t *why);

static err_t by_jsonpath(arena_t *arena, const char *template_, node_t *root, text_t *out,
                         why_t *why) {
    return jsonpath_print(arena, template_, root, false, out, why);
}

static err_t by_gotemplate(arena_t *arena, const char *template_, node_t *root, text_t *out,
                           why_t *why) {
    why_t cause = {0};
    err_t err = gotemplate_print(arena, template_, root, out, &cause);
    return err ? why_set(why, err, "error executing template \"%s\": %s", template_, cause.text)
               : ERR_OK;
}

static err_t as_kyaml(arena_t *arena, const char *template_, node_t *root, text_t *out,
                      why_t *why) {
    kyaml_write(root, out);
    return ERR_OK;
}

static int print_tree(print_tree_fn *print, const char *template_, const typed_object_t *objs,
                      size_t len, bool list) {
    arena_t arena = {0};
    node_t *root = list ? list_tree(&arena, objs, len) : object_tree(&arena, objs->kind, objs->obj);
    text_t out = TEXT_HEAP;
    why_t why;
    err_t err = print(&arena, template_, root, &out, &why);
    bytes_t printed = nul_decode(&arena, text_str(&out), out.len);
    if (!err) fwrite(printed.at, 1, printed.len, stdout);
    text_done(&out);
    arena_done(&arena);
    return err ? refuse("%s", why.text) : 0;
}

// ---- formats with an argument: NAME=TEXT, or NAME-file=PATH -------------------------------------
static const struct {
    const char *name, *file; // file: its argument is read from a file
    print_tree_fn *print;
} templates[] = {
    {"jsonpath", "jsonpath-file", by_jsonpath},
    {"go-template", "go-template-file", by_gotemplate},
    {"template", "templatefile", by_gotemplate}, // older names
};

// True: `format` is one of them; ret_code says whether it was printed.
static bool print_by_template(ctl_t *ctl, const char *format, const typed_object_t *objs,
                              size_t len, bool list, int *ret_code) {
    size_t name_len = strcspn(format, "=");
    const char *name = arena_strndup(&ctl->arena, format, name_len);
    const char *text = format[name_len] ? format + name_len + 1 : ctl->o.template_;
    for (size_t i = 0; i < LENGTH_OF(templates); i++) {
        bool is_file = streq(name, templates[i].file);
        if (!is_file && !streq(name, templates[i].name)) continue;
        if (is_empty(text)) {
            *ret_code = refuse("template format specified but no template given");
            return true;
        }
        bytes_t file = bytes_of_str(text);
        why_t why;
        *ret_code = is_file && ctl_read_file(ctl, text, &file, &why)
                        ? refuse("error reading template %s", why.text)
                        : print_tree(templates[i].print, (const char *)file.at, objs, len, list);
        return true;
    }
    return false;
}

// ---- custom columns: NAME:.metadata.name,IMAGE:.spec.containers[*].image -----------------------

typedef struct {
    const char *header, *path;
} custom_column_t;

static int read_columns(arena_t *arena, const char *spec, custom_column_t *columns,
                        size_t *ret_len) {
    char *list = arena_strdup(arena, spec), *one;
    *ret_len = 0;
    if (!*list) return refuse("custom-columns format specified but no custom columns given");
    while ((one = strsep(&list, ","))) {
        char *colon = strchr(one, ':');
        if (!colon)
            return refuse("unexpected custom-columns spec: %s, expected <header>:<json-path-expr>",
                          one);
        if (*ret_len == TABLE_COLUMNS_MAX)
            return refuse("more than %d custom columns", TABLE_COLUMNS_MAX);
        *colon = 0;
        columns[(*ret_len)++] = (custom_column_t){one, colon + 1};
    }
    return 0;
}

// The cells of one object. Its tree is needed for a moment only.
static err_t fill_cells(arena_t *arena, const custom_column_t *columns, size_t len,
                        const typed_object_t *o, const char **cells, why_t *why) {
    arena_t scratch = {0};
    node_t *root = object_tree(&scratch, o->kind, o->obj);
    err_t err = ERR_OK;
    for (size_t c = 0; c < len && !err; c++) {
        text_t text = {.arena = arena};
        size_t found = 0;
        if (*columns[c].path)
            err = jsonpath_value(&scratch, columns[c].path, root, ",", &text, &found, why);
        cells[c] = found ? text_str(&text) : "<none>";
    }
    arena_done(&scratch);
    return err;
}

static int print_custom(ctl_t *ctl, arena_t *arena, const char *spec, const typed_object_t *objs,
                        size_t len) {
    custom_column_t columns[TABLE_COLUMNS_MAX];
    table_state_t *state = ctl->watch_table;
    size_t width, rows = 0;
    if (read_columns(arena, spec, columns, &width)) return EXIT_FAILED;
    const char **cells = ARENA_ARRAY(arena, const char *, (len + 1) * width);
    if (!ctl->o.no_headers && !(state && state->has_rows)) {
        for (size_t c = 0; c < width; c++) cells[c] = columns[c].header;
        rows++;
    }
    why_t why;
    for (size_t i = 0; i < len; i++)
        if (fill_cells(arena, columns, width, &objs[i], &cells[rows++ * width], &why))
            return refuse("%s", why.text);
    text_t out = TEXT_HEAP;
    table_print_cells(cells, rows, width, state, &out);
    fputs(text_str(&out), stdout);
    text_done(&out);
    return 0;
}

// ---- order -------------------------------------------------------------------------------------

typedef struct {
    const char *key;
    quantity_t quantity; // "5", "100Mi"
    bool is_quantity;
    size_t at; // objects of equal keys keep their order
    typed_object_t object;
} sortable_t;

static int sort_order(const void *va, const void *vb) {
    const sortable_t *a = va, *b = vb;
    int order = a->is_quantity && b->is_quantity ? quantity_cmp(a->quantity, b->quantity)
                                                 : strverscmp(a->key, b->key);
    return order ? order : (a->at > b->at) - (a->at < b->at);
}

static const typed_object_t *sorted_by(arena_t *arena, const char *path, const typed_object_t *objs,
                                       size_t len) {
    sortable_t *rows = ARENA_ARRAY(arena, sortable_t, len);
    arena_t scratch = {0};
    err_t err = ERR_OK;
    why_t why;
    for (size_t i = 0; i < len && !err; i++) {
        text_t key = {.arena = arena};
        err = jsonpath_value(&scratch, path, object_tree(&scratch, objs[i].kind, objs[i].obj), ",",
                             &key, NULL, &why);
        rows[i] = (sortable_t){.key = text_str(&key), .at = i, .object = objs[i]};
        rows[i].is_quantity = quantity_parse(rows[i].key, &rows[i].quantity) == ERR_OK;
        arena_clear(&scratch);
    }
    arena_done(&scratch);
    if (err) return refuse("%s", why.text), NULL;
    qsort(rows, len, sizeof *rows, sort_order);
    typed_object_t *sorted = ARENA_ARRAY(arena, typed_object_t, len);
    for (size_t i = 0; i < len; i++) sorted[i] = rows[i].object;
    return sorted;
}

// ---- the choice --------------------------------------------------------------------------------

// Tables are of one kind.
static void print_as_table(ctl_t *ctl, arena_t *arena, const kind_t *k, const typed_object_t *objs,
                           size_t len) {
    const ProtobufCMessage **rows = ARENA_ARRAY(arena, const ProtobufCMessage *, len);
    for (size_t i = 0; i < len; i++) rows[i] = objs[i].obj;
    table_options_t options = {.wide = ctl->o.output && streq(ctl->o.output, "wide"),
                               .no_headers = ctl->o.no_headers,
                               .with_namespace = ctl->o.all_namespaces && k->namespaced,
                               .show_labels = ctl->o.show_labels,
                               .show_kind = ctl->o.show_kind,
                               .state = ctl->watch_table};
    text_t out = TEXT_HEAP;
    table_print(arena, k, rows, len, clock_wall_ms(), &options, &out);
    fputs(text_str(&out), stdout);
    text_done(&out);
}

// Long, and seldom wanted.
static typed_object_t *without_managers(arena_t *arena, const typed_object_t *objs, size_t len) {
    typed_object_t *shown = arena_dup(arena, objs, len * sizeof *objs);
    for (size_t i = 0; i < len; i++) {
        if (!object_meta_read(objs[i].obj)->n_managedfields) continue;
        shown[i].obj = msg_dup(arena, objs[i].obj);
        object_meta(arena, shown[i].obj)->n_managedfields = 0;
    }
    return shown;
}

static int print_text(ctl_t *ctl, const typed_object_t *objs, size_t len, bool list, bool yaml) {
    text_t out = TEXT_HEAP;
    if (yaml && ctl->documents_printed++) text_add(&out, "---\n");
    if (list && yaml)
        yaml_write_list(objs, len, &out);
    else if (list)
        json_write_list(objs, len, &out);
    else if (yaml)
        yaml_write_object(objs->kind, objs->obj, &out);
    else
        json_write_object_pretty(objs->kind, objs->obj, &out);
    if (out.len == 0 || out.at[out.len - 1] != '\n') text_addc(&out, '\n');
    fputs(text_str(&out), stdout);
    text_done(&out);
    return 0;
}

static int print_as_asked(ctl_t *ctl, arena_t *arena, const kind_t *k, const typed_object_t *objs,
                          size_t len, bool list) {
    const char *o = ctl->o.output ? ctl->o.output : ctl->o.template_ ? "go-template" : NULL;
    if (ctl->o.sort_by && !(objs = sorted_by(arena, ctl->o.sort_by, objs, len))) return EXIT_FAILED;
    if (output_is_table(ctl)) return print_as_table(ctl, arena, k, objs, len), 0;
    bool is_whole = streq(o, "yaml") || streq(o, "json") || streq(o, "kyaml");
    if (is_whole && !ctl->o.show_managed_fields) objs = without_managers(arena, objs, len);
    if (streq(o, "yaml") || streq(o, "json"))
        return print_text(ctl, objs, len, list, streq(o, "yaml"));
    if (streq(o, "name")) {
        for (size_t i = 0; i < len; i++)
            printf("%s/%s\n", kind_qualified_singular(arena, objs[i].kind),
                   object_meta_read(objs[i].obj)->name);
        return 0;
    }
    if (streq(o, "kyaml")) return print_tree(as_kyaml, NULL, objs, len, list);
    int code;
    if (print_by_template(ctl, o, objs, len, list, &code)) return code;
    if (has_prefix(o, "custom-columns="))
        return print_custom(ctl, arena, o + strlen("custom-columns="), objs, len);
    return refuse(
        "unable to match a printer suitable for the output format \"%s\", allowed formats are: "
        "custom-columns,go-template,go-template-file,json,jsonpath,jsonpath-file,kyaml,name,wide,"
        "yaml",
        o);
}

// A watch prints for as long as it runs, so nothing that is printed may stay in the command's
// arena.
int print_objects(ctl_t *ctl, const kind_t *k, ProtobufCMessage *const *objs, size_t len,
                  bool list) {
    arena_t arena = {0};
    typed_object_t *typed = ARENA_ARRAY(&arena, typed_object_t, len);
    for (size_t i = 0; i < len; i++) typed[i] = (typed_object_t){k, objs[i]};
    int code = print_as_asked(ctl, &arena, k, typed, len, list);
    arena_done(&arena);
    return code;
}

int print_mixed(ctl_t *ctl, const typed_object_t *objs, size_t len, bool list) {
    assert(!output_is_table(ctl));
    arena_t arena = {0};
    int code = print_as_asked(ctl, &arena, NULL, objs, len, list);
    arena_done(&arena);
    return code;
}

int print_done(ctl_t *ctl, const kind_t *k, ProtobufCMessage *obj, const char *done) {
    if (ctl->o.output) return print_objects(ctl, k, &obj, 1, false);
    printf("%s %s%s\n", object_ref(ctl, k, object_meta_read(obj)->name), done, ctl_dry_note(ctl));
    return 0;
}
