// answer - what the API server replied, as the bytes that the client wants. Pure.
#pragma once
#include "actors/apiserver/http/rest/media.h"
#include "actors/apiserver/http/rest/runs.h"
#include "actors/apiserver/http/rest/translate.h"
#include "runtime/api/scheme.h"
#include "runtime/base/text.h"
#include "troupe/api.pb-c.h"

enum { ANSWER_SHARED_MIN_BYTES = 16 * 1024 }; // the JSON of a larger object is not copied

typedef enum { INCLUDE_METADATA, INCLUDE_NONE, INCLUDE_OBJECT } include_t; // of a Table's rows
typedef struct {
    const scheme_t *scheme; // NULL: the compiled kinds
    media_t media;
    include_t include;
    int64_t now_wall_ms;           // for ages
    encode_cache_t *written;       // NULL: each object is written anew
    const encode_cache_t *watched; // without `written`: is searched, but gets nothing new
} answer_form_t;

// The refusal of a read of one object as a list of metadata, or of a list as one; else NULL.
Meta__Status *answer_check_shape(arena_t *arena, const answer_form_t *form,
                                 const translated_t *request);

void answer_status(arena_t *arena, media_type_t type, const Meta__Status *status, text_t *out);
err_t answer_object(arena_t *arena, const answer_form_t *form, const Api__Object *object,
                    pieces_t *out) MUST_USE; // ERR_CORRUPT: the object cannot be read

// The items of a list are written page by page; list_items_done ends it early.
err_t answer_items_add(const answer_form_t *form, const kind_t *k, const Api__ListReply *page,
                       list_items_t *items) MUST_USE;
// The list around these items, which it takes. Its metadata is that of the last page.
// If some items are compressed, `out` is gzip.
void answer_list(arena_t *arena, const answer_form_t *form, const kind_t *k,
                 const Api__ListReply *last, list_items_t *items, pieces_t *out);
// Adds the texts before and behind items that are sent in parts. `items_bytes` is their size
// without compression. Only whether it is 0 matters, unless answer_needs_length.
void answer_list_frame(arena_t *arena, const answer_form_t *form, const kind_t *k,
                       const Api__ListReply *last, size_t items_bytes, text_t *begin, text_t *end);
bool answer_needs_length(const answer_form_t *form);

// The Status that tells of a finished deletion.
Meta__Status *answer_deleted(arena_t *arena, const answer_form_t *form, const kind_t *k,
                             const Api__Object *object);

// Encodes the objects of these events on several threads, if the cache has them. Else does nothing.
void answer_prepare_events(arena_t *arena, const answer_form_t *form, const kind_t *k,
                           const Api__WatchEvents *events);
// One event of a watch, as a line of JSON or a frame of protobuf. `is_first`: a Table names its
// columns. A bookmark's object has nothing but its revision; `ends_initial`: and the annotation
// that says so.
err_t answer_event(arena_t *arena, const answer_form_t *form, const kind_t *k,
                   const Api__WatchEvent *event, bool is_first, bool ends_initial,
                   pieces_t *out) MUST_USE;
void answer_event_error(arena_t *arena, const answer_form_t *form, const Meta__Status *status,
                        text_t *out);
