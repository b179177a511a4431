// page_feed - the text that the page of `troupectl ui` reads: changes of rows, one JSON array a
// line. A live cluster and a recording of `troupe simulate` write the same format. Pure.
//
//     [1767225600123,"pod","default/web-0",{"status":"Running",…}]     time in ms, table, key, row
//     [1767225600456,"pod","default/web-0",null]                       the row is deleted
//
// page_rows.h makes the rows; cli/troupectl/ui/page/types.js describes them.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"

// Zeroed is empty.
typedef struct {
    map_t rows;     // `"table","key"` -> the row's JSON
    text_t changes; // lines that the owner has not sent yet; the owner resets it
    int64_t now_ms; // of the next lines; the owner sets it
} page_feed_t;

// Adds a line if the row differs from the kept one. `json` NULL deletes the row.
void page_feed_set(page_feed_t *feed, const char *table, const char *key, const char *json);
// Adds a line that is not kept: a page that opens later does not get it.
void page_feed_note(page_feed_t *feed, const char *table, const char *json);
void page_feed_print_rows(const page_feed_t *feed, text_t *out); // for a page that opens
void page_feed_done(page_feed_t *feed);                          // leaves it empty and usable
