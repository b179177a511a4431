#include "actors/shared/page/page_feed.h"
#include "runtime/format/json_writer.h"

static void add_line(text_t *out, int64_t now_ms, const char *place, const char *json) {
    text_addf(out, "[%lld,%s,%s]\n", (long long)now_ms, place, json ? json : "null");
}

void page_feed_set(page_feed_t *feed, const char *table, const char *key, const char *json) {
    text_t place = TEXT_HEAP;
    json_addf(&place, "'%s','%s'", table, key);
    const char *kept = map_get(&feed->rows, place.at);
    if (json ? !kept || !streq(kept, json) : kept != NULL) {
        add_line(&feed->changes, feed->now_ms, place.at, json);
        free(json ? map_put(&feed->rows, place.at, str_dup(json))
                  : map_remove(&feed->rows, place.at));
    }
    text_done(&place);
}

void page_feed_note(page_feed_t *feed, const char *table, const char *json) {
    json_addf(&feed->changes, "[%lld,'%s','',%s]\n", (long long)feed->now_ms, table, json);
}

void page_feed_print_rows(const page_feed_t *feed, text_t *out) {
    const char *place;
    void *json;
    for (size_t at = 0; map_next(&feed->rows, &at, &place, &json);)
        add_line(out, feed->now_ms, place, json);
}

void page_feed_done(page_feed_t *feed) {
    void *json;
    for (size_t at = 0; map_next(&feed->rows, &at, NULL, &json);) free(json);
    map_done(&feed->rows);
    text_done(&feed->changes);
    *feed = (page_feed_t){.now_ms = feed->now_ms};
}
