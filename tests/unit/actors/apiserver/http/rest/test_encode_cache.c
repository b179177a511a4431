// The JSON that the gateway keeps, when there is more of it than has room.
#include "actors/apiserver/http/rest/encode_cache.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "support/leaks.h"

enum { NAME_BYTES = 1 << 20, OBJECTS = ENCODE_CACHE_MAX_BYTES / NAME_BYTES }; // each is kept twice

// The JSON of an object that begins with `number`, *returned*.
static blob_t *json_of(encode_cache_t *w, int number, encode_cache_use_t use) {
    arena_t arena = {0};
    ProtobufCMessage *obj = msg_new(&arena, pod_kind.type);
    object_meta(&arena, obj)->name = arena_printf(&arena, "%-*d", NAME_BYTES, number);
    blob_t *json = encode_cache_json(w, &pod_kind, msg_pack(&arena, obj), use);
    cr_assert(
        has_prefix((const char *)json->at, arena_printf(&arena,
                                                        "{\"kind\":\"Pod\",\"apiVersion\":\"v1\","
                                                        "\"metadata\":{\"name\":\"%d ",
                                                        number)));
    cr_assert_leq(w->young_bytes + w->old_bytes, ENCODE_CACHE_MAX_BYTES);
    arena_done(&arena);
    return blob_ref(json);
}

static void ask_for_all(encode_cache_t *w, encode_cache_use_t use) {
    for (int i = 0; i < OBJECTS; i++) {
        blob_t *json = json_of(w, i, use);
        blob_unref(&json);
    }
}

static bool is_kept(encode_cache_t *w, int number, encode_cache_use_t use) {
    blob_t *first = json_of(w, number, use), *second = json_of(w, number, use);
    bool is_same = first == second;
    blob_unref(&first);
    blob_unref(&second);
    return is_same;
}

Test(written, a_list_that_is_too_large_keeps_its_beginning_and_leaves_room_for_watches)
{
    encode_cache_t w = {0};
    blob_t *first = json_of(&w, 0, ENCODE_CACHE_FOR_READ);
    ask_for_all(&w, ENCODE_CACHE_FOR_READ);
    encode_cache_age(&w);
    ask_for_all(&w, ENCODE_CACHE_FOR_READ);
    cr_expect(!is_kept(&w, OBJECTS, ENCODE_CACHE_FOR_READ));
    cr_expect(is_kept(&w, OBJECTS, ENCODE_CACHE_FOR_WATCH));
    blob_t *again = json_of(&w, 0, ENCODE_CACHE_FOR_READ);
    cr_expect_eq(again, first);
    blob_unref(&first);
    blob_unref(&again);
    encode_cache_done(&w);
    ASSERT_NO_LEAKS();
}

Test(written, events_displace_older_ones_and_time_removes_all)
{
    encode_cache_t w = {0};
    ask_for_all(&w, ENCODE_CACHE_FOR_WATCH);
    cr_expect(is_kept(&w, OBJECTS, ENCODE_CACHE_FOR_WATCH));
    encode_cache_age(&w);
    encode_cache_age(&w);
    cr_expect_eq(imap_len(&w.young) + imap_len(&w.old) + w.young_bytes + w.old_bytes, 0);
    encode_cache_done(&w);
    ASSERT_NO_LEAKS();
}

// A watcher whose selector an object leaves gets its old state, with the revision of the change.
Test(written, two_states_with_one_revision_are_kept_apart_and_only_as_json)
{
    arena_t arena = {0};
    encode_cache_t w = {0};
    ProtobufCMessage *obj = msg_new(&arena, pod_kind.type);
    object_meta(&arena, obj)->uid = "u";
    object_meta(&arena, obj)->resourceversion = "7";
    size_t json_bytes = 0;
    for (int state = 0; state < 2; state++) {
        const char *text = arena_printf(&arena, "%-*d", NAME_BYTES, state);
        object_set_annotation(&arena, obj, "a", text);
        const blob_t *json =
            encode_cache_json(&w, &pod_kind, msg_pack(&arena, obj), ENCODE_CACHE_FOR_WATCH);
        cr_expect_not_null(memmem(json->at, json->len, text, NAME_BYTES));
        json_bytes += json->len;
    }
    cr_expect_lt(w.young_bytes, json_bytes + 1000);
    encode_cache_done(&w);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(written, a_custom_object_is_kept_for_one_definition)
{
    arena_t arena = {0};
    encode_cache_t w = {0};
    custom_kind_t kind = {.row = any_custom_kind, .id = 1};
    kind.row.version = "v1";
    Custom__Object *obj = msg_new(&arena, kind.row.type);
    object_meta(&arena, &obj->base)->name = "a";
    obj->content = "{\"data\":{\"b\":1},\"spec\":[2]}";
    bytes_t packed = msg_pack(&arena, &obj->base);
    const blob_t *json = encode_cache_json(&w, &kind.row, packed, ENCODE_CACHE_FOR_WATCH);
    cr_expect(
        has_prefix((const char *)json->at, "{\"apiVersion\":\"v1\",\"data\":{\"b\":1},\"kind\""));
    cr_expect_eq(encode_cache_json(&w, &kind.row, packed, ENCODE_CACHE_FOR_WATCH), json);
    kind.id = 2;
    kind.row.version = "v2";
    json = encode_cache_json(&w, &kind.row, packed, ENCODE_CACHE_FOR_WATCH);
    cr_expect(has_prefix((const char *)json->at, "{\"apiVersion\":\"v2\""));
    encode_cache_done(&w);
    arena_done(&arena);
}
