// Objects of a kind stand in the order of their paths: a list is a walk from one to another.
//
//     by_path   [a/x] [a/y] [b/x] …          now
//     window    … 17:a/x put  18:b/q del  19:a/y put
//
// The state as of revision 17 is by_path with each path that changed after 17 replaced by what its
// first later change says `was` there.
#include "actors/apiserver/cache/cache.h"
#include "actors/apiserver/cache/conversion.h"
#include "actors/apiserver/cache/node_routing.h"
#include "actors/apiserver/cache/pod_routing.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/custom_check.h"
#include "runtime/api/message/packed.h"
#include "runtime/base/budget.h"

// ---- records ------------------------------------------------------------------------------------
static bytes_t indexed_of(const kind_cache_t *kc, bytes_t packed) {
    if (!kc->index_path[0]) return (bytes_t){0};
    for (size_t i = 0; i < MSG_PATH_MAX && kc->index_path[i]; i++)
        packed = packed_at(packed, kc->index_path[i]);
    return packed;
}

// One allocation: the record, then path, indexed value and version as strings.
static cached_t *cached_new(const kind_t *stored, const char *path, size_t path_len,
                            bytes_t indexed, bytes_t version, blob_t *blob, int64_t revision) {
    const char *slash = memchr(path, '/', path_len);
    cached_t *r = mem_new(sizeof *r + path_len + 1 + indexed.len + 1 + version.len + 1);
    *r = (cached_t){.refs = 1,
                    .path_len = (uint32_t)path_len,
                    .revision = revision,
                    .kind = stored,
                    .name = r->path + (slash ? slash + 1 - path : 0),
                    .indexed = r->path + path_len + 1,
                    .version = r->path + path_len + 1 + indexed.len + 1,
                    .blob = blob};
    memcpy(r->path, path, path_len);
    if (indexed.len) memcpy((char *)r->indexed, indexed.at, indexed.len);
    if (version.len) memcpy((char *)r->version, version.at, version.len);
    return r;
}

cached_t *cached_ref(cached_t *r) {
    if (r) r->refs++;
    return r;
}

void cached_unref(cached_t **r) {
    cached_t *one = x_steal(r);
    if (!one || --one->refs > 0) return;
    blob_unref(&one->blob);
    while (one->forms) {
        cached_form_t *form = one->forms;
        one->forms = form->next;
        blob_unref(&form->blob);
        arena_done(&form->arena);
        free(form);
    }
    free(one);
}

void *cached_object(arena_t *arena, const cached_t *r) {
    void *obj = msg_unpack_own(arena, r->kind->type, blob_bytes(r->blob));
    assert(obj); // we packed it
    return obj;
}

// ---- other forms --------------------------------------------------------------------------------
static cached_form_t *add_form(cached_t *r, uint64_t of, blob_t *blob) {
    cached_form_t *form = NEW(cached_form_t);
    *form = (cached_form_t){.next = r->forms, .of = of, .blob = blob};
    r->forms = form;
    return form;
}

const ProtobufCMessage *cached_kept(const cached_t *r) {
    for (const cached_form_t *form = r->forms; form; form = form->next)
        if (form->obj) return form->obj;
    return NULL;
}

const ProtobufCMessage *cached_setting(cached_t *r) {
    if (cached_kept(r)) return cached_kept(r);
    BUDGET_SUSPEND();
    arena_t scratch = {0};
    cached_object(&scratch, r); // how much memory it takes
    cached_form_t *form = add_form(r, 0, NULL);
    arena_reserve(&form->arena, scratch.used);
    arena_done(&scratch);
    form->obj = cached_object(&form->arena, r);
    return form->obj;
}

static blob_t *form_of(const cached_t *r, uint64_t of) {
    for (const cached_form_t *form = r->forms; form; form = form->next)
        if (form->of == of) return form->blob;
    return NULL;
}

static uint64_t form_id(const kind_t *k) {
    return kind_is_custom(k) ? ((const custom_kind_t *)k)->id : (uint64_t)(uintptr_t)k;
}

// As its definition wants it now: most objects are so already, and their bytes are shared.
static blob_t *conforming_blob(cached_t *r, const kind_t *k) {
    if (!custom_schema(k)) return r->blob;
    blob_t *blob = form_of(r, form_id(k));
    if (blob) return blob;
    CLEANUP(arena_done) arena_t scratch = {0};
    ProtobufCMessage *obj = cached_object(&scratch, r);
    const char *before = or_empty(((const Custom__Object *)obj)->content);
    custom_conform(&scratch, k, obj, NULL);
    blob =
        streq(before, ((const Custom__Object *)obj)->content) ? blob_ref(r->blob) : msg_blob(obj);
    return add_form(r, form_id(k), blob)->blob;
}

void cached_set_conforming(cached_t *r, uint64_t kind_id) {
    add_form(r, kind_id, blob_ref(r->blob));
}

bool cached_conforms(const cached_t *r, const kind_t *k) {
    return kind_is_custom(k) && form_of(r, form_id(k)) == r->blob;
}

blob_t *cached_blob(cached_t *r, const kind_t *asked) {
    if (asked == r->kind) return r->blob; // most are: lists ask for thousands
    if (conversion_is_needed(r->version, asked)) return form_of(r, form_id(asked));
    if (kind_is_custom(asked))
        return conforming_blob(r, custom_conversion(asked) ? asked : kind_stored(asked));
    assert(kind_stored(asked) == r->kind);
    blob_t *blob = form_of(r, form_id(asked));
    if (blob) return blob;
    arena_t scratch = {0};
    blob = msg_blob(asked->from_stored(&scratch, cached_object(&scratch, r)));
    arena_done(&scratch);
    return add_form(r, form_id(asked), blob)->blob;
}

blob_t *cached_routing(cached_t *r) {
    assert(r->kind == &node_kind || r->kind == &pod_kind || r->kind == &namespace_kind);
    uint64_t id = (uintptr_t)r->kind; // not used otherwise: the stored form is r->blob
    blob_t *blob = form_of(r, id);
    if (blob) return blob;
    arena_t scratch = {0};
    const void *whole = cached_object(&scratch, r);
    blob = r->kind == &node_kind  ? node_routing_pack(whole)
           : r->kind == &pod_kind ? pod_routing_pack(whole)
                                  : pod_routing_pack_namespace(whole);
    arena_done(&scratch);
    return add_form(r, id, blob)->blob;
}

const blob_t *cached_converted(const cached_t *r, const kind_t *asked) {
    return form_of(r, form_id(asked));
}

void cached_set_converted(cached_t *r, const kind_t *asked, const ProtobufCMessage *obj) {
    if (!form_of(r, form_id(asked))) add_form(r, form_id(asked), msg_blob(obj));
}

// ---- reading ------------------------------------------------------------------------------------
// Not unpacked: an API server packed it, and what comes of it is the same but for its revision.
static cached_t *cached_read(const kind_cache_t *kc, bytes_t path, bytes_t value,
                             int64_t revision) {
    const kind_t *stored = kc->kind;
    bytes_t packed = object_stored_of(stored, value);
    blob_t *blob = packed.at ? packed_with_revision(packed, revision) : NULL;
    if (!blob) return NULL;
    bytes_t version = kind_is_custom(stored) ? object_stored_version(value) : (bytes_t){0};
    return cached_new(kind_is_custom(stored) ? &any_custom_kind : stored, (const char *)path.at,
                      path.len, indexed_of(kc, packed), version, blob, revision);
}

void cached_list_done(cached_list_t *records) {
    for (size_t i = 0; i < records->len; i++) cached_unref(&records->at[i]);
    vec_done(records);
}

// ---- changes ------------------------------------------------------------------------------------
change_t *change_ref(change_t *ch) {
    if (ch) ch->refs++;
    return ch;
}

void change_unref(change_t **ch) {
    change_t *one = x_steal(ch);
    if (!one || --one->refs > 0) return;
    cached_unref(&one->now);
    cached_unref(&one->was);
    cached_unref(&one->gone);
    free(one);
}

cached_t *change_gone(change_t *ch) {
    assert(ch->was);
    if (ch->gone) return ch->gone;
    const cached_t *was = ch->was;
    blob_t *blob = packed_with_revision(blob_bytes(was->blob), ch->revision);
    assert(blob); // as it was when it came in
    ch->gone = cached_new(was->kind, was->path, was->path_len, bytes_of_str(was->indexed),
                          bytes_of_str(was->version), blob, ch->revision);
    return ch->gone;
}

change_t *cache_change(const kind_cache_t *kc, size_t i) {
    assert(i < kc->window_len);
    return kc->window[(kc->window_at + i) % kc->window_cap];
}

size_t cache_first_after(const kind_cache_t *kc, int64_t revision) {
    size_t low = 0, high = kc->window_len;
    while (low < high) {
        size_t mid = low + (high - low) / 2;
        if (cache_change(kc, mid)->revision <= revision)
            low = mid + 1;
        else
            high = mid;
    }
    return low;
}

static void window_drop_oldest(cache_t *c, kind_cache_t *kc) {
    change_t *oldest = kc->window[kc->window_at];
    kc->window_after = oldest->revision;
    kc->window_bytes -= oldest->bytes;
    c->history_bytes -= oldest->bytes;
    if (oldest->refs > 1)
        c->held_bytes += oldest->bytes + (oldest->now ? oldest->now->blob->len : 0);
    kc->window_at = (kc->window_at + 1) % kc->window_cap;
    kc->window_len--;
    change_unref(&oldest);
}

// Changes of one revision leave the window together, or a watch resumed there would miss some.
static void window_drop_up_to(cache_t *c, kind_cache_t *kc, int64_t revision) {
    while (kc->window_len > 0 && cache_change(kc, 0)->revision <= revision)
        window_drop_oldest(c, kc);
}

void cache_forget(cache_t *c, int64_t revision) {
    for (size_t i = 0; i < c->kinds_len; i++) window_drop_up_to(c, &c->kinds[i], revision);
}

// Among the windows that have changes before this revision. NULL: there is none.
static kind_cache_t *largest_window(const cache_t *c, int64_t revision) {
    kind_cache_t *largest = NULL;
    for (kind_cache_t *kc = c->kinds; kc < c->kinds + c->kinds_len; kc++)
        if (kc->window_bytes > (largest ? largest->window_bytes : 0) &&
            cache_change(kc, 0)->revision < revision)
            largest = kc;
    return largest;
}

// Returns the bytes that only the window keeps. Watchers of a deletion get one more copy
// (change_gone).
static uint32_t cost_of_change(const cached_t *now, const cached_t *was) {
    enum { OVERHEAD_BYTES = 256 };
    if (!was) return sizeof(change_t);
    size_t bytes = OVERHEAD_BYTES + was->blob->len;
    for (const cached_form_t *form = was->forms; form; form = form->next)
        bytes += form->arena.used + (form->blob && form->blob != was->blob ? form->blob->len : 0);
    return (uint32_t)(now ? bytes : bytes + was->blob->len);
}

static void window_grow(kind_cache_t *kc) {
    size_t cap = kc->window_cap ? kc->window_cap * 2 : 64;
    change_t **grown = mem_new(cap * sizeof *grown);
    for (size_t i = 0; i < kc->window_len; i++) grown[i] = cache_change(kc, i);
    free(kc->window);
    kc->window = grown;
    kc->window_at = 0;
    kc->window_cap = cap;
}

static change_t *window_add(cache_t *c, kind_cache_t *kc, cached_t *now, cached_t *was,
                            int64_t revision) {
    change_t *ch = NEW(change_t);
    *ch = (change_t){.refs = 1, .revision = revision, .now = cached_ref(now), .was = was};
    if (kc->window_len == kc->window_cap) window_grow(kc);
    kc->window[(kc->window_at + kc->window_len++) % kc->window_cap] = ch;
    ch->bytes = cost_of_change(now, was);
    kc->window_bytes += ch->bytes;
    c->history_bytes += ch->bytes;
    while (kc->window_len > CACHE_WINDOW_MAX && cache_change(kc, 0)->revision < revision)
        window_drop_up_to(c, kc, cache_change(kc, 0)->revision);
    while (c->history_bytes > CACHE_HISTORY_MAX_BYTES && (kc = largest_window(c, revision)))
        window_drop_up_to(c, kc, cache_change(kc, 0)->revision);
    return ch;
}

// ---- objects ------------------------------------------------------------------------------------
static bytes_t path_of(const void *cached) {
    const cached_t *r = cached;
    return (bytes_t){(const uint8_t *)r->path, r->path_len};
}

// A request may have been read before its kind's definition changed.
static bool is_same_kind(const kind_t *a, const kind_t *b) {
    return a == b ||
           (kind_is_custom(a) && kind_is_custom(b) && streq(a->storage_prefix, b->storage_prefix));
}

kind_cache_t *cache_of(const cache_t *c, const kind_t *stored) {
    for (size_t i = 0; i < c->kinds_len; i++)
        if (c->kinds[i].kind == stored) return &c->kinds[i];
    for (size_t i = 0; kind_is_custom(stored) && i < c->kinds_len; i++) // of an older scheme
        if (is_same_kind(c->kinds[i].kind, stored)) return &c->kinds[i];
    return NULL;
}

bool cache_has_any(const cache_t *c, const kind_t *stored) {
    const kind_cache_t *kc = cache_of(c, stored);
    return kc && kc->by_path.chunks.len > 0;
}

cached_t *cache_at(const cache_t *c, const kind_t *stored, bytes_t path) {
    const kind_cache_t *kc = cache_of(c, stored);
    return kc ? order_get(&kc->by_path, path) : NULL;
}

cached_t *cache_get(const cache_t *c, const kind_t *stored, const char *path) {
    return cache_at(c, stored, bytes_of_str(path));
}

static void count_bytes(kind_cache_t *kc, const cached_t *r, bool is_added) {
    enum { OVERHEAD_BYTES = 256 };
    if (!(kc->kind->strategy & STRATEGY_EXPIRES)) return;
    CLEANUP(free_charp) char *ns = str_dup_n(r->path, strcspn(r->path, "/"));
    size_t bytes = OVERHEAD_BYTES + r->path_len + r->blob->len;
    size_t *own = map_get(&kc->namespace_bytes, ns);
    if (!own) map_put(&kc->namespace_bytes, ns, own = NEW(size_t));
    assert(is_added || *own >= bytes);
    *own = is_added ? *own + bytes : *own - bytes;
    kc->all_bytes = is_added ? kc->all_bytes + bytes : kc->all_bytes - bytes;
    if (!*own) free(map_remove(&kc->namespace_bytes, ns));
}

static void index_add(kind_cache_t *kc, cached_t *r) {
    count_bytes(kc, r, true);
    if (is_empty(r->indexed)) return;
    cached_list_t *there = map_get(&kc->by_index, r->indexed);
    if (!there) {
        there = mem_new(sizeof *there);
        map_put(&kc->by_index, r->indexed, there);
    }
    vec_push(there, r);
}

static void index_remove(kind_cache_t *kc, const cached_t *r) {
    count_bytes(kc, r, false);
    if (is_empty(r->indexed)) return;
    cached_list_t *there = map_get(&kc->by_index, r->indexed);
    assert(there);
    for (size_t i = 0; i < there->len; i++) {
        if (there->at[i] != r) continue;
        vec_swap_remove(there, i);
        break;
    }
    if (there->len > 0) return;
    map_remove(&kc->by_index, r->indexed);
    vec_done(there);
    free(there);
}

// Puts `r` (taken) in its place; what stood there is *returned*, or NULL.
static cached_t *set_cached(kind_cache_t *kc, cached_t *r) {
    cached_t *was = order_put(&kc->by_path, r);
    if (was) index_remove(kc, was);
    index_add(kc, r);
    return was;
}

// What lay on a disk is looked at as a whole, once.
static bool is_readable(const kind_t *stored, bytes_t value) {
    arena_t scratch = {0};
    bool is_it = object_decode_stored(&scratch, stored, value);
    arena_done(&scratch);
    return is_it;
}

bool cache_load(cache_t *c, const kind_t *stored, bytes_t path, bytes_t value, int64_t revision) {
    kind_cache_t *kc = cache_of(c, stored);
    cached_t *r = is_readable(stored, value) ? cached_read(kc, path, value, revision) : NULL;
    if (!r) return false;
    cached_t *was = set_cached(kc, r);
    cached_unref(&was);
    return true;
}

change_t *cache_put(cache_t *c, const kind_t *stored, bytes_t path, bytes_t value,
                    int64_t revision) {
    kind_cache_t *kc = cache_of(c, stored);
    cached_t *r = cached_read(kc, path, value, revision);
    if (!r) return NULL;
    return window_add(c, kc, r, set_cached(kc, r), revision);
}

change_t *cache_remove(cache_t *c, const kind_t *stored, bytes_t path, int64_t revision) {
    kind_cache_t *kc = cache_of(c, stored);
    cached_t *was = order_remove(&kc->by_path, path);
    if (!was) return NULL;
    index_remove(kc, was);
    return window_add(c, kc, NULL, was, revision);
}

void cache_advance(cache_t *c, int64_t revision) {
    assert(revision >= c->revision);
    c->revision = revision;
}

// ---- as of a revision ---------------------------------------------------------------------------
static int by_cached_path(const void *a, const void *b) {
    return strcmp((*(cached_t *const *)a)->path, (*(cached_t *const *)b)->path);
}

// What the first change of a path after the asked revision says was there; NULL: nothing.
typedef struct {
    const char *path;
    cached_t *was;
} past_t;

static int by_past_path(const void *a, const void *b) {
    return strcmp(((const past_t *)a)->path, ((const past_t *)b)->path);
}

typedef VEC(past_t) pasts_t;

static void pasts_of(const kind_cache_t *kc, int64_t revision, const char *prefix,
                     pasts_t *ret_pasts) {
    map_t seen = {0};
    for (size_t i = cache_first_after(kc, revision); i < kc->window_len; i++) {
        const change_t *ch = cache_change(kc, i);
        const char *path = ch->now ? ch->now->path : ch->was->path;
        if (!has_prefix(path, prefix) || map_get(&seen, path)) continue;
        map_put(&seen, path, kc->window[0]);
        vec_push(ret_pasts, ((past_t){path, ch->was}));
    }
    map_done(&seen);
    if (ret_pasts->len > 1)
        qsort(ret_pasts->at, ret_pasts->len, sizeof *ret_pasts->at, by_past_path);
}

// Records and their blobs lie all over memory, and waiting for them is most of the time of a list.
static ALWAYS_INLINE void prefetch_records(const order_t *order, order_place_t place) {
    enum { AHEAD = 16 };
    if (place.chunk == order->chunks.len) return;
    const order_chunk_t *chunk = &order->chunks.at[place.chunk];
    if (place.at + AHEAD >= chunk->len) return;
    const cached_t *far = chunk->at[place.at + AHEAD];
    __builtin_prefetch(far, 1);
    __builtin_prefetch(far->path);
}

err_t cache_snapshot(const cache_t *c, const kind_t *stored, const char *prefix, const char *after,
                     int64_t revision, size_t max, cached_list_t *ret_list) {
    const kind_cache_t *kc = cache_of(c, stored);
    if (!kc) return ERR_OK; // its definition is gone, and all objects with it
    if (revision && revision < kc->window_after) return ERR_EXPIRED;
    pasts_t pasts = {0};
    if (revision && revision < c->revision) pasts_of(kc, revision, prefix, &pasts);
    const char *start = after && strcmp(after, prefix) > 0 ? after : prefix;
    order_place_t place = order_seek(&kc->by_path, bytes_of_str(start));
    size_t p = 0;
    while (p < pasts.len && strcmp(pasts.at[p].path, start) < 0) p++;
    while (max == 0 || ret_list->len < max) {
        prefetch_records(&kc->by_path, place);
        cached_t *now = order_at(&kc->by_path, place);
        if (now && !has_prefix(now->path, prefix)) now = NULL;
        past_t *past = p < pasts.len ? &pasts.at[p] : NULL;
        if (!now && !past) break;
        int order = !past ? -1 : !now ? 1 : strcmp(now->path, past->path);
        cached_t *one = order < 0 ? now : past->was;
        if (order <= 0) place = order_next(&kc->by_path, place);
        if (order >= 0) p++;
        if (one && !(after && strcmp(one->path, after) <= 0)) vec_push(ret_list, cached_ref(one));
    }
    vec_done(&pasts);
    return ERR_OK;
}

void cache_snapshot_indexed(const cache_t *c, const kind_t *stored, const char *value,
                            cached_list_t *ret_list) {
    const kind_cache_t *kc = cache_of(c, stored);
    const cached_list_t *there = map_get(&kc->by_index, value);
    for (size_t i = 0; there && i < there->len; i++) vec_push(ret_list, cached_ref(there->at[i]));
    if (ret_list->len > 1) qsort(ret_list->at, ret_list->len, sizeof *ret_list->at, by_cached_path);
}

// ---- life ---------------------------------------------------------------------------------------
static void kind_cache_init(kind_cache_t *kc, const kind_t *k) {
    *kc = (kind_cache_t){.kind = k, .by_path = {.key_of = path_of}};
    bool has_field =
        !k->indexed_field || msg_path_numbers(k->type, k->indexed_field, kc->index_path);
    assert(has_field);
}

static void kind_cache_clear(cache_t *c, kind_cache_t *kc) {
    order_place_t place = {0};
    for (cached_t *r; (r = order_at(&kc->by_path, place));) {
        place = order_next(&kc->by_path, place);
        index_remove(kc, r);
        cached_unref(&r);
    }
    order_done(&kc->by_path);
    while (kc->window_len > 0) window_drop_oldest(c, kc);
    assert(kc->window_bytes == 0 && map_len(&kc->by_index) == 0 && kc->all_bytes == 0);
}

static void kind_cache_done(cache_t *c, kind_cache_t *kc) {
    kind_cache_clear(c, kc);
    map_done(&kc->by_index);
    map_done(&kc->namespace_bytes);
    free(kc->window);
}

void cache_set_kinds(cache_t *c, const scheme_t *scheme) {
    const kind_t *k;
    size_t len = 0, kept = 0;
    while (scheme_at(scheme, len)) len++;
    kind_cache_t *kinds = mem_new((len + 1) * sizeof *kinds);
    for (size_t i = 0; (k = scheme_at(scheme, i)); i++) {
        if (k->stored_as) continue;
        kind_cache_t *old = cache_of(c, k), *kc = &kinds[kept++];
        if (old) {
            *kc = *old;
            *old = (kind_cache_t){.kind = old->kind};
            kc->kind = k;
        } else {
            kind_cache_init(kc, k);
            kc->window_after = c->revision;
        }
    }
    for (size_t i = 0; i < c->kinds_len; i++) kind_cache_done(c, &c->kinds[i]);
    free(c->kinds);
    c->kinds = kinds;
    c->kinds_len = kept;
}

void cache_init(cache_t *c, const scheme_t *scheme) {
    *c = (cache_t){0};
    cache_set_kinds(c, scheme);
}

void cache_reset(cache_t *c, int64_t revision) {
    for (size_t i = 0; i < c->kinds_len; i++) {
        kind_cache_clear(c, &c->kinds[i]);
        c->kinds[i].window_after = revision;
    }
    c->revision = revision;
}

void cache_done(cache_t *c) {
    for (size_t i = 0; i < c->kinds_len; i++) kind_cache_done(c, &c->kinds[i]);
    free(c->kinds);
    *c = (cache_t){0};
}
