#include "actors/apiserver/cache/watchers.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/base/canary.h"

typedef VEC(watcher_t *) watcher_list_t;

// ---- life ---------------------------------------------------------------------------------------
static void watcher_destroy(watcher_t **one) {
    watcher_t *gone = x_steal(one);
    for (size_t i = gone->initial_at; i < gone->initial.len; i++)
        cached_unref(&gone->initial.at[i]);
    vec_done(&gone->initial);
    for (size_t i = gone->queue_at; i < gone->queue.len; i++) change_unref(&gone->queue.at[i]);
    vec_done(&gone->queue);
    arena_done(&gone->arena);
    free(gone);
}

static void forget_shared(watchers_t *w) {
    free(w->shared.key);
    change_unref(&w->shared.first);
    change_unref(&w->shared.last);
    blob_unref(&w->shared.blob);
    memset(&w->shared, 0, sizeof w->shared);
}

void watchers_done(watchers_t *w) {
    while (w->all.len > 0) watchers_remove(w, w->all.at[w->all.len - 1]->stream);
    forget_shared(w);
    imap_done(&w->by_stream);
    map_done(&w->by_index);
    map_done(&w->by_name);
    map_done(&w->by_kind);
    vec_done(&w->all);
    vec_done(&w->dirty);
    vec_done(&w->resting);
}

// Where it is found by what it watches. A kind that is defined anew keeps its plural.
static map_t *index_of(watchers_t *w, const watcher_t *one, const char **ret_key) {
    const selection_t *s = &one->selection;
    *ret_key = s->indexed ? s->indexed : s->name ? s->name : s->stored->plural;
    return s->indexed ? &w->by_index : s->name ? &w->by_name : &w->by_kind;
}

watcher_t *watchers_add(watchers_t *w, uint64_t stream, arena_t *arena,
                        const selection_t *selection, bool bookmarks) {
    assert(!imap_get(&w->by_stream, stream));
    watcher_t *one = NEW(watcher_t);
    *one = (watcher_t){
        .stream = stream, .arena = *arena, .selection = *selection, .bookmarks = bookmarks};
    *arena = (arena_t){0};
    imap_put(&w->by_stream, stream, one);
    vec_push(&w->all, one);
    const char *key;
    map_t *index = index_of(w, one, &key);
    watcher_list_t *same = map_get(index, key);
    if (!same) {
        same = mem_new(sizeof *same);
        map_put(index, key, same);
    }
    vec_push(same, one);
    return one;
}

watcher_t *watchers_get(const watchers_t *w, uint64_t stream) {
    return imap_get(&w->by_stream, stream);
}

static void list_remove(watcher_t **at, size_t *len, const watcher_t *one) {
    for (size_t i = 0; i < *len; i++) {
        if (at[i] != one) continue;
        at[i] = at[--*len];
        return;
    }
    assert(!"a watcher stands in its lists");
}

void watchers_remove(watchers_t *w, uint64_t stream) {
    watcher_t *one = imap_remove(&w->by_stream, stream);
    if (!one) return;
    list_remove(w->all.at, &w->all.len, one);
    if (one->dirty) list_remove(w->dirty.at, &w->dirty.len, one);
    if (one->rests) list_remove(w->resting.at, &w->resting.len, one);
    const char *key;
    map_t *index = index_of(w, one, &key);
    watcher_list_t *same = map_get(index, key);
    list_remove(same->at, &same->len, one);
    if (same->len == 0) {
        map_remove(index, key);
        vec_done(same);
        free(same);
    }
    watcher_destroy(&one);
}

void watcher_set_kind(watchers_t *w, watcher_t *one, const kind_t *asked) {
    one->selection.asked = asked;
    one->selection.stored = kind_stored(asked);
    w->shared.asked = NULL; // no watcher's: the next chunk is made
}

// ---- what is to be sent -------------------------------------------------------------------------
bool watcher_has_work(const watcher_t *one) {
    return one->given_up || one->initial_at < one->initial.len || one->mark_due ||
           one->queue_at < one->queue.len;
}

void watcher_make_dirty(watchers_t *w, watcher_t *one) {
    if (one->dirty || one->rests || one->is_converting || !watcher_has_work(one)) return;
    one->dirty = true;
    vec_push(&w->dirty, one);
}

// Several times as long as it takes to send a chunk to each, so that other work has time too.
int64_t watchers_rest_ms(const watchers_t *w) {
    enum { WATCHERS_A_MS = 40, REST_MAX_MS = 100 };
    size_t ms = 1 + (w->resting.len + w->dirty.len) / WATCHERS_A_MS;
    return ms < REST_MAX_MS ? (int64_t)ms : REST_MAX_MS;
}

void watchers_wake(watchers_t *w) {
    for (size_t i = 0; i < w->resting.len; i++) {
        w->resting.at[i]->rests = false;
        watcher_make_dirty(w, w->resting.at[i]);
    }
    w->resting.len = 0;
}

static bool may_concern(const watcher_t *one, const change_t *ch) {
    return (ch->now && selection_may_match(&one->selection, ch->now)) ||
           (ch->was && selection_may_match(&one->selection, ch->was));
}

static size_t change_bytes(const change_t *ch) { return (ch->now ? ch->now : ch->was)->blob->len; }

static void enqueue(watchers_t *w, watcher_t *one, change_t *ch) {
    if (one->given_up || ch->revision <= one->seen || !may_concern(one, ch)) return;
    if (one->queue.len - one->queue_at >= WATCHER_QUEUE_MAX ||
        one->queue_bytes >= WATCHER_QUEUE_MAX_BYTES) {
        one->given_up = true;
    } else {
        vec_push(&one->queue, change_ref(ch));
        one->queue_bytes += change_bytes(ch);
    }
    watcher_make_dirty(w, one);
}

void watcher_start_now(watchers_t *w, watcher_t *one, const cache_t *c) {
    err_t err = selection_snapshot(&one->selection, c, NULL, 0, 0, &one->initial);
    assert(err == ERR_OK); // the present is always there
    one->seen = one->mark_at = c->revision;
    one->mark_due = true;
    watcher_make_dirty(w, one);
}

err_t watcher_start_after(watchers_t *w, watcher_t *one, const cache_t *c, int64_t revision,
                          bool mark) {
    const kind_cache_t *kc = cache_of(c, one->selection.stored);
    if (revision < kc->window_after) return ERR_EXPIRED;
    one->seen = one->sent = revision;
    size_t first = cache_first_after(kc, revision);
    if (CANARY(WATCH_SKIPS_EVENT)) first++;
    if (CANARY(WATCH_REPEATS_EVENT) && first) first--;
    for (size_t i = first; i < kc->window_len; i++) {
        change_t *ch = cache_change(kc, i);
        if (may_concern(one, ch)) vec_push(&one->queue, change_ref(ch));
    }
    one->seen = one->mark_at = c->revision > revision ? c->revision : revision;
    one->mark_due = mark;
    watcher_make_dirty(w, one);
    return ERR_OK;
}

static void offer_index(watchers_t *w, const map_t *index, const char *key, const kind_t *stored,
                        change_t *ch) {
    const watcher_list_t *same = map_get(index, key);
    for (size_t i = 0; same && i < same->len; i++)
        if (same->at[i]->selection.stored == stored) enqueue(w, same->at[i], ch);
}

void watchers_offer(watchers_t *w, const kind_t *stored, change_t *ch) {
    offer_index(w, &w->by_kind, stored->plural, stored, ch);
    offer_index(w, &w->by_name, (ch->now ? ch->now : ch->was)->name, stored, ch);
    const char *now = ch->now ? ch->now->indexed : NULL, *was = ch->was ? ch->was->indexed : NULL;
    if (now) offer_index(w, &w->by_index, now, stored, ch);
    if (was && !(now && streq(now, was))) offer_index(w, &w->by_index, was, stored, ch);
}

void watchers_give_up_behind(watchers_t *w, const cache_t *c) {
    for (size_t i = 0; i < w->all.len; i++) {
        watcher_t *one = w->all.at[i];
        if (one->queue_at == one->queue.len) continue;
        const kind_cache_t *kc = cache_of(c, one->selection.stored);
        if (!kc || one->queue.at[one->queue_at]->revision > kc->window_after) continue;
        one->given_up = true;
        watcher_make_dirty(w, one);
    }
}

// ---- chunks -------------------------------------------------------------------------------------
typedef struct {
    watcher_t *one;
    arena_t arena;
    VEC(Api__WatchEvent *) events;
    size_t bytes, looked_at;
} chunk_t;

static void chunk_add(chunk_t *chunk, Api__WatchEvent__Type type, bytes_t object,
                      int64_t revision) {
    Api__WatchEvent *event = msg_new(&chunk->arena, &api__watch_event__descriptor);
    event->type = type;
    event->object = (ProtobufCBinaryData){object.len, (uint8_t *)object.at};
    event->revision = revision;
    vec_push(&chunk->events, event);
    chunk->bytes += object.len + 16;
}

static void chunk_add_record(chunk_t *chunk, Api__WatchEvent__Type type, cached_t *r,
                             int64_t revision) {
    const selection_t *s = &chunk->one->selection;
    const blob_t *object = s->is_routing_only ? cached_routing(r) : cached_blob(r, s->asked);
    chunk_add(chunk, type, blob_bytes(object), revision);
}

static bool chunk_is_full(const chunk_t *chunk) {
    return chunk->events.len >= WATCH_CHUNK_EVENTS_MAX || chunk->bytes >= WATCH_CHUNK_MAX_BYTES;
}

// The object of a mark: only kind and resourceVersion mean something.
static void chunk_add_mark(chunk_t *chunk, int64_t revision) {
    ProtobufCMessage *obj = msg_new(&chunk->arena, chunk->one->selection.asked->type);
    object_meta(&chunk->arena, obj)->resourceversion = revision_print(&chunk->arena, revision);
    chunk_add(chunk, API__WATCH_EVENT__TYPE__BOOKMARK, msg_pack(&chunk->arena, obj), revision);
}

static bool change_is_known(const selection_t *s, const change_t *ch) {
    return (!ch->now || selection_is_known(s, ch->now)) &&
           (!ch->was || selection_is_known(s, ch->was));
}

// A large object is unpacked once, because thousands of watches may select by its fields.
static bool change_matches(const selection_t *s, arena_t *arena, cached_t *r) {
    enum { LARGE_BYTES = 32 << 10 };
    if (r && s->fields && r->blob->len > LARGE_BYTES && selection_may_match(s, r))
        (void)cached_setting(r);
    return r && selection_matches(s, arena, r);
}

// What a change looks like from here: the object to send; NULL: nothing.
static cached_t *seen_change(const selection_t *s, arena_t *arena, change_t *ch,
                             Api__WatchEvent__Type *ret_type) {
    bool now = change_matches(s, arena, ch->now);
    bool was = change_matches(s, arena, ch->was);
    *ret_type = now && was ? API__WATCH_EVENT__TYPE__MODIFIED
                : now      ? API__WATCH_EVENT__TYPE__ADDED
                           : API__WATCH_EVENT__TYPE__DELETED;
    return now ? ch->now : was ? change_gone(ch) : NULL;
}

static blob_t *chunk_pack(chunk_t *chunk, int64_t revision) {
    Api__WatchEvents events = API__WATCH_EVENTS__INIT;
    events.n_events = chunk->events.len;
    events.events = chunk->events.at;
    events.revision = revision;
    events.api_version = kind_api_version(&chunk->arena, chunk->one->selection.asked);
    events.kind = chunk->one->selection.asked->name;
    return msg_blob(&events.base);
}

static void fill_initial(chunk_t *chunk, size_t budget) {
    watcher_t *one = chunk->one;
    while (one->initial_at < one->initial.len && !chunk_is_full(chunk) &&
           chunk->looked_at < budget) {
        cached_t *r = one->initial.at[one->initial_at];
        bool matches = selection_matches(&one->selection, &chunk->arena, r);
        if (matches && !cached_blob(r, one->selection.asked)) break;
        one->initial_at++;
        chunk->looked_at++;
        if (matches) chunk_add_record(chunk, API__WATCH_EVENT__TYPE__ADDED, r, r->revision);
        cached_unref(&r);
    }
    if (one->initial_at < one->initial.len) return;
    vec_done(&one->initial);
    one->initial_at = 0;
}

static bool has_change(const watcher_t *one, int64_t up_to) {
    return one->queue_at < one->queue.len && one->queue.at[one->queue_at]->revision <= up_to;
}

static void fill_changes(chunk_t *chunk, size_t budget, int64_t up_to) {
    watcher_t *one = chunk->one;
    while (has_change(one, up_to) && !chunk_is_full(chunk) && chunk->looked_at < budget) {
        change_t *ch = one->queue.at[one->queue_at];
        Api__WatchEvent__Type type;
        cached_t *seen = seen_change(&one->selection, &chunk->arena, ch, &type);
        if (!change_is_known(&one->selection, ch)) break;
        if (seen && !cached_blob(seen, one->selection.asked)) break;
        one->queue_at++;
        chunk->looked_at++;
        if (seen) chunk_add_record(chunk, type, seen, ch->revision);
        one->sent = ch->revision;
        size_t bytes = change_bytes(ch);
        one->queue_bytes -= bytes < one->queue_bytes ? bytes : one->queue_bytes;
        change_unref(&ch);
    }
    if (one->queue_at < one->queue.len) {
        // More of the same revision follows in the next chunk: it is not wholly sent yet.
        if (one->queue.at[one->queue_at]->revision == one->sent) one->sent--;
        return;
    }
    one->queue.len = one->queue_at = one->queue_bytes = 0;
    if (one->queue.cap > 256) vec_done(&one->queue);
}

// Its chunk follows from its selection and the changes that wait.
static bool can_share(const watcher_t *one) {
    return one->selection.key && one->initial.len == 0 && !one->mark_due;
}

static blob_t *take_shared(watchers_t *w, watcher_t *one) {
    if (!w->shared.blob || !can_share(one) || w->shared.asked != one->selection.asked ||
        !streq(w->shared.key, one->selection.key) || one->queue_at == one->queue.len ||
        one->queue.at[one->queue_at] != w->shared.first ||
        one->queue.at[one->queue.len - 1] != w->shared.last)
        return NULL;
    while (one->queue_at < one->queue.len) change_unref(&one->queue.at[one->queue_at++]);
    one->queue.len = one->queue_at = one->queue_bytes = 0;
    one->sent = w->shared.last->revision;
    if (++w->shared.takers >= WATCH_CROWD && !one->rests) {
        one->rests = true;
        vec_push(&w->resting, one);
    }
    return blob_ref(w->shared.blob);
}

static void share(watchers_t *w, const watcher_t *one, change_t *first, change_t *last,
                  blob_t *blob) {
    forget_shared(w);
    w->shared.asked = one->selection.asked;
    w->shared.key = str_dup(one->selection.key);
    w->shared.first = first;
    w->shared.last = last;
    w->shared.blob = blob_ref(blob);
}

static void add_unknown(const selection_t *s, cached_t *r, cached_list_t *list) {
    if (r && !selection_is_known(s, r)) vec_push(list, cached_ref(r));
}

void watcher_unconverted(watcher_t *one, size_t budget, size_t max_bytes, cached_list_t *ret_list) {
    const selection_t *s = &one->selection;
    arena_t scratch = {0};
    size_t initial = one->initial.len - one->initial_at, bytes = 0;
    for (size_t i = 0; i < budget && bytes < max_bytes; i++) {
        Api__WatchEvent__Type type;
        size_t at = one->queue_at + i - initial;
        cached_t *r = i < initial ? one->initial.at[one->initial_at + i] : NULL;
        change_t *ch = i >= initial && at < one->queue.len ? one->queue.at[at] : NULL;
        if (!r && !ch) break;
        if (ch && !change_is_known(s, ch)) {
            add_unknown(s, ch->now, ret_list);
            add_unknown(s, ch->was, ret_list);
            continue; // its form is asked for when it is known whether it is sent
        }
        if (ch) r = seen_change(s, &scratch, ch, &type);
        if (!r || (i < initial && !selection_matches(s, &scratch, r)) || cached_blob(r, s->asked))
            continue;
        vec_push(ret_list, cached_ref(r));
        bytes += r->blob->len;
    }
    arena_done(&scratch);
}

blob_t *watcher_fill(watchers_t *w, watcher_t *one, size_t budget, size_t *ret_looked_at) {
    *ret_looked_at = 1;
    blob_t *blob = take_shared(w, one);
    if (blob) return blob;
    chunk_t chunk = {.one = one};
    bool may_share = can_share(one) && one->queue_at < one->queue.len;
    change_t *first = may_share ? change_ref(one->queue.at[one->queue_at]) : NULL;
    change_t *last = may_share ? change_ref(one->queue.at[one->queue.len - 1]) : NULL;
    fill_initial(&chunk, budget);
    bool is_begun = one->initial.len == 0;
    if (is_begun && one->mark_due) fill_changes(&chunk, budget, one->mark_at);
    if (is_begun && one->mark_due && !has_change(one, one->mark_at) && !chunk_is_full(&chunk)) {
        one->sent = one->mark_at;
        chunk_add_mark(&chunk, one->sent);
        one->mark_due = false;
    }
    if (is_begun && !one->mark_due) fill_changes(&chunk, budget, INT64_MAX);
    // While initial events go on, no revision is wholly sent: 0.
    if (chunk.events.len > 0) blob = chunk_pack(&chunk, one->sent);
    if (blob && may_share && one->queue.len == 0) {
        share(w, one, first, last, blob);
    } else {
        change_unref(&first);
        change_unref(&last);
    }
    *ret_looked_at = chunk.looked_at + 1;
    vec_done(&chunk.events);
    arena_done(&chunk.arena);
    return blob;
}

blob_t *watcher_mark(watcher_t *one, int64_t revision) {
    assert(!watcher_has_work(one) && revision >= one->sent);
    chunk_t chunk = {.one = one};
    one->sent = revision;
    if (one->bookmarks) chunk_add_mark(&chunk, revision);
    blob_t *blob = chunk_pack(&chunk, revision);
    vec_done(&chunk.events);
    arena_done(&chunk.arena);
    return blob;
}
