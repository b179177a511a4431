#include "actors/apiserver/cache/selection.h"
#include "actors/apiserver/cache/conversion.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/custom.h"
#include "runtime/api/selector_clause.h"

// Pulls out what an index answers; true: that was all.
static bool pull_out(arena_t *arena, const char *text, selection_t *s) {
    const char *indexed_field = s->stored->indexed_field; // with a dot in front
    bool all = true;
    for (const char *at = text; *at;) {
        size_t len = strcspn(at, ",");
        const char *name = field_clause_value(arena, at, len, "metadata.name");
        const char *indexed =
            indexed_field ? field_clause_value(arena, at, len, indexed_field + 1) : NULL;
        if (name && !s->name)
            s->name = name;
        else if (indexed && !s->indexed)
            s->indexed = indexed;
        else
            all = false;
        at += len + (at[len] == ',');
    }
    return all;
}

// With lengths, since the texts may have any character.
static const char *key_of(arena_t *arena, const selection_t *s, const char *labels,
                          const char *fields) {
    const char *name = or_empty(s->name);
    return arena_printf(arena, "%zu %zu %zu %s%s%s%s", strlen(s->prefix), strlen(name),
                        strlen(labels), s->prefix, name, labels, fields);
}

err_t selection_parse(arena_t *arena, const kind_t *asked, const char *ns, const char *name,
                      const char *label_selector, const char *field_selector,
                      selection_t *ret_selection, why_t *why) {
    selection_t s = {.asked = asked, .stored = kind_stored(asked), .prefix = ""};
    if (asked->namespaced && !is_empty(ns)) s.prefix = arena_printf(arena, "%s/", ns);
    if (!is_empty(name)) s.name = arena_strdup(arena, name);
    if (!is_empty(label_selector)) {
        err_t err = selector_parse(arena, label_selector, &s.labels, why);
        if (err) return ERR_BAD_REQUEST;
    }
    if (!is_empty(field_selector)) {
        // Another version may have names of its own for fields of the stored one.
        bool has_names = kind_is_custom(asked) || asked->selectable_fields;
        const kind_t *selects_by = has_names ? asked : s.stored;
        // What an index answers is not kept as a selector: thousands of kubelets ask for no more.
        arena_t scratch = {0};
        err_t err = field_selector_parse(&scratch, selects_by, field_selector, &s.fields, why);
        arena_done(&scratch);
        s.fields = NULL;
        if (err) return ERR_BAD_REQUEST;
        if (!pull_out(arena, field_selector, &s)) {
            err = field_selector_parse(arena, selects_by, field_selector, &s.fields, why);
            assert(err == ERR_OK); // as before
        }
    }
    if (!s.indexed) s.key = key_of(arena, &s, or_empty(label_selector), or_empty(field_selector));
    *ret_selection = s;
    return ERR_OK;
}

const Api__Resource *selection_resource(arena_t *arena, const Api__Resource *asked,
                                        const char *field_selector) {
    if (!asked || !is_empty(asked->name)) return asked;
    const char *name = field_selector_value(arena, field_selector, "metadata.name");
    if (!name) return asked;
    Api__Resource *one = arena_dup(arena, asked, sizeof *asked);
    one->name = name;
    return one;
}

bool selection_has_selectors(const selection_t *s) { return s->labels || s->fields; }

bool selection_may_match(const selection_t *s, const cached_t *r) {
    assert(r->kind == s->stored || r->kind == &any_custom_kind);
    return has_prefix(r->path, s->prefix) && (!s->name || streq(s->name, r->name)) &&
           (!s->indexed || streq(s->indexed, r->indexed));
}

static bool has_other_fields(const selection_t *s, const cached_t *r) {
    return s->fields && conversion_is_needed(r->version, s->asked);
}

bool selection_is_known(const selection_t *s, const cached_t *r) {
    return !has_other_fields(s, r) || cached_converted(r, s->asked);
}

static bool fields_match(const selection_t *s, arena_t *arena, const cached_t *r,
                         const ProtobufCMessage *obj) {
    // A custom object is selected as it is served: converted, and with the present defaults.
    const blob_t *converted =
        kind_is_custom(s->asked) ? cached_blob((cached_t *)r, s->asked) : r->blob;
    if (converted == r->blob) return field_selector_matches(s->fields, obj);
    return !converted || field_selector_matches(s->fields, msg_unpack_own(arena, r->kind->type,
                                                                          blob_bytes(converted)));
}

// The record keeps an object with many labels unpacked: thousands of watches may test it.
static bool labels_match(const selection_t *s, arena_t *arena, const cached_t *r) {
    return selector_has_many_labels(blob_bytes(r->blob))
               ? selector_matches(s->labels, cached_setting((cached_t *)r))
               : selector_matches_packed(arena, s->labels, blob_bytes(r->blob));
}

bool selection_matches(const selection_t *s, arena_t *arena, const cached_t *r) {
    if (!selection_may_match(s, r)) return false;
    if (s->labels && !labels_match(s, arena, r)) return false;
    if (!s->fields) return true;
    const ProtobufCMessage *kept = cached_kept(r);
    return fields_match(s, arena, r, kept ? kept : cached_object(arena, r));
}

static void drop_others(const selection_t *s, cached_list_t *records) {
    size_t kept = 0;
    for (size_t i = 0; i < records->len; i++) {
        if (selection_may_match(s, records->at[i]))
            records->at[kept++] = records->at[i];
        else
            cached_unref(&records->at[i]);
    }
    records->len = kept;
}

err_t selection_snapshot(const selection_t *s, const cache_t *c, const char *after,
                         int64_t revision, size_t max, cached_list_t *ret_list) {
    bool now = revision == 0 || revision == c->revision;
    if (now && s->name && (*s->prefix || !s->stored->namespaced)) {
        arena_t scratch = {0};
        cached_t *r = cache_get(c, s->stored, arena_printf(&scratch, "%s%s", s->prefix, s->name));
        arena_done(&scratch);
        if (r && selection_may_match(s, r) && !(after && strcmp(r->path, after) <= 0))
            vec_push(ret_list, cached_ref(r));
        return ERR_OK;
    }
    if (now && s->indexed && *s->indexed && !after) {
        cache_snapshot_indexed(c, s->stored, s->indexed, ret_list);
        drop_others(s, ret_list);
        return ERR_OK;
    }
    bool filtered = s->name || s->indexed;
    err_t err =
        cache_snapshot(c, s->stored, s->prefix, after, revision, filtered ? 0 : max, ret_list);
    if (err) return err;
    drop_others(s, ret_list);
    return ERR_OK;
}
