// cache - the watch cache: every stored object at the newest revision seen, and the changes of
// late. What lists and watches are answered from.
//
//     store watch ──► cache_put / cache_remove ──► objects, sorted by path, of each stored kind
//                                             └──► window: the last changes, oldest first
//
// An object is an immutable, counted `cached_t`: its packed bytes bear the resourceVersion and are
// shared by everybody who is sent it. The window holds the last CACHE_WINDOW_MAX changes of a kind
// with the state before and after, so that a watch can be resumed from an older revision and a list
// can be told as of one. The whole cache has one revision, because one store watch feeds it.
//
// Pure: no clock, no messages. Belongs to one actor.
#pragma once
#include "runtime/api/scheme.h"
#include "runtime/base/map.h"
#include "runtime/base/order.h"

enum {
    CACHE_WINDOW_MAX = 16 * 1024,       // changes per kind that a watch can be resumed over
    CACHE_HISTORY_MAX_BYTES = 16 << 20, // all windows together; the largest one shrinks
};

// The object in another form, made when first asked for: packed as another kind has it than the
// stored one, or unpacked in the stored one. Custom kinds come and go, and are known by their
// definition's id.
typedef struct cached_form {
    struct cached_form *next;
    uint64_t of;                 // the kind; 0: unpacked
    blob_t *blob;                // NULL: unpacked
    const ProtobufCMessage *obj; // NULL: packed
    arena_t arena;               // of `obj`
} cached_form_t;

typedef struct cached {
    uint32_t refs;
    uint32_t path_len;
    int64_t revision;
    const kind_t *kind;  // the stored kind; any_custom_kind
    const char *name;    // the end of its path
    const char *indexed; // value of its kind's indexed_field ("spec.nodeName" of pods); "": none
    const char *version; // that a custom object is stored in; "": of a compiled kind
    blob_t *blob;        // packed, with its resourceVersion
    cached_form_t *forms;
    char path[]; // "namespace/name" or "name"
} cached_t;

// One change. `now` NULL: deleted; `was` NULL: created. `gone` is `was` with the revision of the
// change, as those see it from whose view the object went; made when first asked for.
typedef struct {
    uint32_t refs;
    uint32_t bytes; // its size in a window
    int64_t revision;
    cached_t *now, *was, *gone;
} change_t;

typedef VEC(cached_t *) cached_list_t; // counted references

typedef struct {
    const kind_t *kind;
    order_t by_path; // cached_t, counted references
    map_t by_index;  // value of the indexed field -> cached_list_t * (not counted, unsorted)
    uint32_t index_path[MSG_PATH_MAX]; // of the indexed field; 0 ends
    change_t **window;                 // a ring
    size_t window_at, window_len, window_cap, window_bytes;
    int64_t window_after; // every change after this revision is in the window
    // The memory of the objects, only for Events.
    size_t all_bytes;
    map_t namespace_bytes; // namespace -> size_t *, owned
} kind_cache_t;

typedef struct {
    kind_cache_t *kinds; // in the order of the kinds table
    size_t kinds_len;
    int64_t revision;     // everything up to here is in
    size_t history_bytes; // all windows together
    size_t held_bytes;    // grows when a change leaves its window and a watcher still holds it
} cache_t;

void cache_init(cache_t *c, const scheme_t *scheme);
// From now on the kinds are those of `scheme`: new ones begin empty, as of now; those that it has
// not are forgotten with their objects.
void cache_set_kinds(cache_t *c, const scheme_t *scheme);
void cache_done(cache_t *c);
// Forgets all objects and changes: what comes next is a whole new state, as of `revision`.
void cache_reset(cache_t *c, int64_t revision);

kind_cache_t *cache_of(const cache_t *c, const kind_t *stored); // NULL: no such kind
bool cache_has_any(const cache_t *c, const kind_t *stored);     // objects of this kind
cached_t *cache_get(const cache_t *c, const kind_t *stored,
                    const char *path);                                    // *borrowed*; NULL: none
cached_t *cache_at(const cache_t *c, const kind_t *stored, bytes_t path); // the same

// The object of `kind` at `path` is now `value` (stored form). Returns the change (*borrowed*; the
// window's), or NULL when the value is not readable, which leaves the old state. cache_load is the
// same while the first state is read: no change, nothing enters the window; false: not readable.
change_t *cache_put(cache_t *c, const kind_t *stored, bytes_t path, bytes_t value,
                    int64_t revision);
bool cache_load(cache_t *c, const kind_t *stored, bytes_t path, bytes_t value, int64_t revision);
change_t *cache_remove(cache_t *c, const kind_t *stored, bytes_t path,
                       int64_t revision); // NULL: was not there
void cache_advance(cache_t *c, int64_t revision);
// Drops the changes up to this revision from all windows.
void cache_forget(cache_t *c, int64_t revision);

// The i-th change of the window, oldest first; and the first one after `revision`.
change_t *cache_change(const kind_cache_t *kc, size_t i);
size_t cache_first_after(const kind_cache_t *kc, int64_t revision);

// Counted references to the objects whose paths start with `prefix` ("" or "default/") and come
// behind `after` (NULL: from the first), as of `revision` (0: now), at most `max` of them
// (0: all). ERR_EXPIRED when the window does not reach back that far.
err_t cache_snapshot(const cache_t *c, const kind_t *stored, const char *prefix, const char *after,
                     int64_t revision, size_t max, cached_list_t *ret_list) MUST_USE;
// The same for the objects whose indexed field has this value, as of now, sorted.
void cache_snapshot_indexed(const cache_t *c, const kind_t *stored, const char *value,
                            cached_list_t *ret_list);
void cached_list_done(cached_list_t *records);

cached_t *cached_ref(cached_t *r);
void cached_unref(cached_t **r);
// Unpacked into the arena, in the stored version.
void *cached_object(arena_t *arena, const cached_t *r);
// The same, *borrowed* from the record: for settings that many requests look up (namespaces,
// classes), not for kinds with many objects, because the record keeps it.
const ProtobufCMessage *cached_setting(cached_t *r);
const ProtobufCMessage *cached_kept(const cached_t *r); // the same; NULL: it was not made yet
// Packed in the version `asked`; *borrowed* from the record, made on first use. NULL: a webhook has
// to convert it, and its answer comes here (conversion_calls.h).
blob_t *cached_blob(cached_t *r, const kind_t *asked);
// Returns true if cached_blob has found that the schema of this custom kind changes nothing.
bool cached_conforms(const cached_t *r, const kind_t *k);
// Records the same without a check, for the `id` of a custom kind.
void cached_set_conforming(cached_t *r, uint64_t kind_id);
// Returns a Node, Pod or Namespace as proxies get it (node_routing.h, pod_routing.h); *borrowed*,
// made on first use.
blob_t *cached_routing(cached_t *r);
// What a webhook has made of it; *borrowed*. NULL: nothing yet.
const blob_t *cached_converted(const cached_t *r, const kind_t *asked);
void cached_set_converted(cached_t *r, const kind_t *asked, const ProtobufCMessage *obj);
change_t *change_ref(change_t *ch);
void change_unref(change_t **ch);
cached_t *change_gone(change_t *ch); // *borrowed*
