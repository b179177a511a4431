// label and annotate: one merge patch per object.
#include "cli/troupectl/ctl.h"
#include "runtime/format/json_writer.h"

typedef struct {
    const char *key, *value;
} change_t; // value NULL: remove
typedef VEC(change_t) changes_t;
typedef struct {
    const char *what, *done; // "labels", "labeled"
    const char *(*current)(const ProtobufCMessage *obj, const char *key);
} field_t;
typedef struct {
    changes_t changes;
    const field_t *field;
} wish_t;

// Words from the first "k=v" or "k-" on are changes; those before it name the objects.
static bool split_words(ctl_t *ctl, changes_t *changes) {
    size_t objects_len = 0;
    bool from_files = ctl->o.filenames.len > 0; // then the first word may be a change
    while (objects_len < ctl->words.len && !strchr(ctl->words.at[objects_len], '=') &&
           !((objects_len > 0 || from_files) && has_suffix(ctl->words.at[objects_len], "-")))
        objects_len++;
    for (size_t i = objects_len; i < ctl->words.len; i++) {
        const char *word = ctl->words.at[i], *equals = strchr(word, '=');
        if (equals)
            vec_push(changes, ((change_t){arena_strndup(&ctl->arena, word, (size_t)(equals - word)),
                                          equals + 1}));
        else if (has_suffix(word, "-"))
            vec_push(changes,
                     ((change_t){arena_strndup(&ctl->arena, word, strlen(word) - 1), NULL}));
        else
            return refuse("all resources must be specified before the changes: \"%s\"", word),
                   false;
    }
    ctl->words.len = objects_len;
    if (!changes->len && !ctl->o.list)
        return refuse("at least one change is required: KEY=VALUE, or KEY- to remove"), false;
    return true;
}

static int list_values(const field_t *field, ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    bool labels = streq(field->what, "labels");
    size_t len = labels ? meta->n_labels : meta->n_annotations;
    for (size_t i = 0; i < len; i++)
        printf("%s=%s\n", labels ? meta->labels[i]->key : meta->annotations[i]->key,
               labels ? meta->labels[i]->value : meta->annotations[i]->value);
    return 0;
}

// Of several changes of one key, the last one counts.
static bool is_overridden(const changes_t *changes, size_t i) {
    for (size_t later = i + 1; later < changes->len; later++)
        if (streq(changes->at[later].key, changes->at[i].key)) return true;
    return false;
}

static int change_one(ctl_t *ctl, const target_t *target, ProtobufCMessage *obj, void *arg) {
    const wish_t *wish = arg;
    const changes_t *changes = &wish->changes;
    const field_t *field = wish->field;
    const kind_t *k = target->kind;
    if (ctl->o.list) return list_values(field, obj);
    CLEANUP(text_done) text_t patch = TEXT_HEAP;
    json_addf(&patch, "{'metadata':{'%s':{", field->what);
    int code = 0;
    for (size_t i = 0; i < changes->len && !code; i++) {
        const change_t *c = &changes->at[i];
        const char *now = field->current(obj, c->key);
        if (c->value && now && !streq(now, c->value) && !ctl->o.overwrite)
            code = refuse("'%s' already has a value (%s), and --overwrite is false", c->key, now);
        if (!c->value && !now)
            printf("%s \"%s\" not found.\n", streq(field->what, "labels") ? "label" : "annotation",
                   c->key);
        if (is_overridden(changes, i)) continue;
        if (c->value)
            json_addf(&patch, ",'%s':'%s'", c->key, c->value);
        else
            json_addf(&patch, ",'%s':null", c->key);
    }
    json_addf(&patch, "}}}");
    failure_t failure;
    Api__Reply *reply;
    ProtobufCMessage *made;
    if (!code && ctl_patch(ctl, k, target->ns, target->name, API__PATCH__TYPE__MERGE,
                           bytes_of_str(patch.at), &reply, &made, &failure))
        code = refuse_failure(&failure);
    else if (!code)
        code = print_done(ctl, k, made,
                          reply->outcome == API__OUTCOME__UNCHANGED
                              ? arena_printf(&ctl->arena, "not %s", field->done)
                              : field->done);
    return code;
}

static int change_all(ctl_t *ctl, const field_t *field) {
    wish_t wish = {.field = field};
    int code =
        split_words(ctl, &wish.changes) ? ctl_each(ctl, 0, change_one, &wish, NULL) : EXIT_FAILED;
    vec_done(&wish.changes);
    return code;
}

int cmd_label(ctl_t *ctl) { return change_all(ctl, &(field_t){"labels", "labeled", object_label}); }
int cmd_annotate(ctl_t *ctl) {
    return change_all(ctl, &(field_t){"annotations", "annotated", object_annotation});
}
