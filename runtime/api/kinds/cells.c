// cells - the columns that all kinds have, and the pieces that cells of several kinds are made of.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/print/table.h"
#include "runtime/format/rfc3339.h"

const char *cell_since(arena_t *a, int64_t wall_ms, int64_t now_ms) {
    return wall_ms ? human_duration(a, now_ms - wall_ms) : "<unknown>";
}

const char *cell_name(arena_t *a, const ProtobufCMessage *o, int64_t now_ms) {
    return object_meta_read(o)->name;
}

const char *cell_age(arena_t *a, const ProtobufCMessage *o, int64_t now_ms) {
    return cell_since(a, time_wall_ms(object_meta_read(o)->creationtimestamp), now_ms);
}

const char *cell_joined(arena_t *a, const char *const *at, size_t len) {
    text_t out = {.arena = a};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s%s", i ? "," : "", at[i]);
    return text_str(&out);
}

const char *cell_entries(arena_t *a, const void *entries, size_t len) {
    str_entry_t *const *at = entries;
    text_t out = {.arena = a};
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%s%s=%s", i ? "," : "", or_empty(at[i]->key), or_empty(at[i]->value));
    return or_none(text_str(&out));
}

static const char *cell_created(arena_t *a, const ProtobufCMessage *o, int64_t now_ms) {
    char text[TIME_TEXT_MAX];
    int64_t wall_ms = time_wall_ms(object_meta_read(o)->creationtimestamp);
    return wall_ms ? arena_strdup(a, rfc3339_of_ms(wall_ms, text)) : "<unknown>";
}

const column_t plain_columns[] = {COLUMN_NAME, COLUMN_AGE, COLUMNS_END};
const column_t dated_columns[] = {
    COLUMN_NAME,
    {"Created At", "When the object was created.", 0, cell_created, COLUMN_DATE},
    COLUMNS_END,
};

const char *or_unknown(const char *s) { return is_empty(s) ? "<unknown>" : s; }

void cell_list_add(cell_list_t *list, const char *item) {
    list->count++;
    if (list->shown == LISTED_MAX) return;
    text_addf(&list->text, "%s%s", list->shown++ ? "," : "", item);
}

const char *cell_list_text(cell_list_t *list, const char *when_empty) {
    if (!list->count) return when_empty;
    if (list->count > list->shown)
        text_addf(&list->text, " + %zu more...", list->count - list->shown);
    return text_str(&list->text);
}

const char *cell_spec_containers(arena_t *a, const Core__PodSpec *spec, bool images) {
    text_t out = {.arena = a};
    for (size_t i = 0; spec && i < spec->n_containers; i++)
        text_addf(&out, "%s%s", i ? "," : "",
                  or_empty(images ? spec->containers[i]->image : spec->containers[i]->name));
    return text_str(&out);
}
