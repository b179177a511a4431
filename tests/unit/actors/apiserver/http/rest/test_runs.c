// Lists that are made of kept runs, compressed or not, are the lists that would be written anew.
#include "actors/apiserver/http/rest/answer.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/base/rng.h"
#include "runtime/format/base64.h"
#include "support/leaks.h"
#include <zlib.h>

enum { OBJECTS = 3000, PAGE = 500 };

// By zlib, which checks the sum and the length.
static bytes_t unpack(arena_t *arena, const text_t *packed, size_t max) {
    enum { GZIP_FORMAT = 16 + MAX_WBITS };
    uint8_t *plain = arena_alloc(arena, max + 1);
    z_stream stream = {.next_in = (Bytef *)packed->at,
                       .avail_in = (uInt)packed->len,
                       .next_out = plain,
                       .avail_out = (uInt)max + 1};
    cr_assert_eq(inflateInit2(&stream, GZIP_FORMAT), Z_OK);
    cr_expect_eq(inflate(&stream, Z_FINISH), Z_STREAM_END, "%s", or_empty(stream.msg));
    cr_expect_eq(stream.avail_in, 0);
    inflateEnd(&stream);
    return (bytes_t){plain, stream.total_out};
}

static bytes_t bytes_of(const text_t *text) {
    return (bytes_t){(const uint8_t *)text_str(text), text->len};
}

// ---- gzip ---------------------------------------------------------------------------------------
// Of any length up to several steps: noise, one byte over and over, or words.
static bytes_t any_bytes(arena_t *arena, rng_t *rng) {
    size_t len = rng_next(rng) % (1U << rng_next(rng) % 21);
    uint64_t sort = rng_next(rng) % 4;
    uint8_t *at = arena_alloc(arena, len + 1);
    for (size_t i = 0; i < len; i++) {
        const uint8_t choices[] = {(uint8_t)rng_next(rng), 0, 0xff, (uint8_t)"metadata"[i % 8]};
        at[i] = choices[sort];
    }
    return (bytes_t){at, len};
}

static __attribute__((noinline)) void fill_stack(uint16_t word) {
    volatile uint16_t words[128 * 1024];
    for (size_t i = 0; i < LENGTH_OF(words); i++) words[i] = word;
}

Test(gzip, is_useless_only_if_nearly_all_is_random)
{
    enum { SIZE = 200 * 1000 };
    blob_t *random = blob_new(SIZE);
    rng_t rng;
    rng_init(&rng, 1);
    for (size_t i = 0; i < SIZE; i++) random->at[i] = (uint8_t)rng_next(&rng);
    pieces_t shared = {0}, mixed = {0};
    pieces_add(&shared, random);
    text_add(&shared.own, "\n");
    cr_expect(gzip_is_useless(&shared));
    text_addf(&shared.own, "%*s", SIZE / 10, "");
    cr_expect(!gzip_is_useless(&shared));
    pieces_join(&shared, &mixed.own);
    cr_expect(!gzip_is_useless(&mixed));
    pieces_done(&shared);
    pieces_done(&mixed);
    blob_unref(&random);
}

Test(gzip, random_data_in_base64_is_stored_and_text_behind_it_is_compressed)
{
    enum { NOISE_BYTES = 192 * 1024 }; // one step in base64
    arena_t a = {0};
    rng_t rng;
    rng_init(&rng, 1);
    uint8_t *noise = arena_alloc(&a, NOISE_BYTES);
    for (size_t i = 0; i < NOISE_BYTES; i++) noise[i] = (uint8_t)rng_next(&rng);
    text_t plain = {.arena = &a}, packed = {.arena = &a};
    text_add(&plain, base64_encode(&a, noise, NOISE_BYTES));
    size_t stored = plain.len;
    for (int i = 0; i < 2000; i++) text_addf(&plain, "{\"name\":\"pod-%d\"},", i);
    gzip_pack(&(pieces_t){0}, &(gzip_part_t){0}, bytes_of(&plain), &packed);
    cr_expect(packed.len > stored && packed.len < stored + (plain.len - stored) / 3, "%zu",
              packed.len);
    cr_expect(bytes_eq(unpack(&a, &packed, plain.len), bytes_of(&plain)));
    arena_done(&a);
}

Test(gzip, the_result_does_not_depend_on_leftovers_of_the_stack)
{
    text_t plain = TEXT_HEAP;
    for (int i = 0; i < 2000; i++)
        text_addf(&plain, "{\"name\":\"pod-%d\",\"phase\":\"Running\"},", i);
    for (uint16_t word = 0; word < 3; word++) {
        fill_stack(word);
        blob_t *kept = gzip_keep(bytes_of(&plain));
        cr_expect_lt(kept->len, plain.len / 8, "%d", word);
        blob_unref(&kept);
    }
    text_done(&plain);
}

Test(gzip, parts_of_any_kind_make_one_file)
{
    rng_t rng;
    rng_init(&rng, 1);
    for (int round = 0; round < 60; round++) {
        arena_t arena = {0};
        pieces_t begin = {0};
        gzip_part_t middle = {0};
        text_t whole = TEXT_HEAP, packed = TEXT_HEAP;
        for (uint64_t n = rng_next(&rng) % 6; n; n--) {
            bytes_t own = any_bytes(&arena, &rng), shared = any_bytes(&arena, &rng);
            blob_t *blob = blob_from(shared.at, shared.len);
            text_addn(&begin.own, own.at, own.len);
            pieces_add(&begin, blob);
            blob_unref(&blob);
        }
        pieces_join(&begin, &whole);
        for (uint64_t n = rng_next(&rng) % 4; n; n--) {
            bytes_t plain = any_bytes(&arena, &rng);
            blob_t *kept = gzip_keep(plain);
            gzip_add_kept(&middle, kept);
            text_addn(&whole, plain.at, plain.len);
            blob_unref(&kept);
        }
        bytes_t end = any_bytes(&arena, &rng);
        text_addn(&whole, end.at, end.len);
        gzip_pack(&begin, &middle, end, &packed);
        cr_expect(bytes_eq(unpack(&arena, &packed, whole.len), bytes_of(&whole)), "%d", round);
        pieces_done(&begin);
        text_done(&middle.blocks);
        text_done(&whole);
        text_done(&packed);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(gzip, is_accepted_by_its_name)
{
    cr_expect(gzip_is_accepted("deflate, gzip;q=1.0"));
    cr_expect(!gzip_is_accepted("br, gzipped"));
    cr_expect(!gzip_is_accepted(NULL));
}

// ---- lists --------------------------------------------------------------------------------------
static ProtobufCBinaryData pod(arena_t *arena, int number, int revision) {
    const char *json = arena_printf(
        arena,
        "{\"metadata\":{\"name\":\"p-%05d\",\"uid\":\"u%d\",\"resourceVersion\":\"%d\"},"
        "\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"%0200d\"}]}}",
        number, number, revision, revision);
    void *obj;
    cr_assert_eq(json_read_msg(arena, pod_kind.type, json, strlen(json), true, &obj, NULL), ERR_OK);
    bytes_t packed = msg_pack(arena, obj);
    return (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
}

static ProtobufCBinaryData *all_pods(arena_t *arena) {
    ProtobufCBinaryData *pods = ARENA_ARRAY(arena, ProtobufCBinaryData, OBJECTS);
    for (int i = 0; i < OBJECTS; i++) pods[i] = pod(arena, i, 1);
    return pods;
}

// Returns whether it is gzip.
static bool write_list(const answer_form_t *form, bool takes_gzip, ProtobufCBinaryData *pods,
                       size_t len, text_t *out) {
    Api__ListReply page = API__LIST_REPLY__INIT;
    list_items_t items = {.takes_gzip = takes_gzip};
    for (size_t at = 0; at < len; at += PAGE) {
        page.items = pods + at;
        page.n_items = len - at < PAGE ? len - at : PAGE;
        cr_assert_eq(answer_items_add(form, &pod_kind, &page, &items), ERR_OK);
    }
    bool is_gzip = items.compressed.plain_len > 0;
    pieces_t pieces = {0};
    answer_list(out->arena, form, &pod_kind, &page, &items, &pieces);
    pieces_join(&pieces, out);
    pieces_done(&pieces);
    return is_gzip;
}

// In each form. Returns how many bytes were kept that had not been before.
static size_t expect_lists(encode_cache_t *written, ProtobufCBinaryData *pods, size_t len) {
    size_t before = written->young_bytes;
    for (int i = 0; i < 4; i++) {
        arena_t arena = {0};
        bool takes_gzip = i >= 2;
        answer_form_t form = {.media = {i % 2 ? MEDIA_PROTOBUF : MEDIA_JSON, SHAPE_OBJECT, false}};
        text_t wanted = {.arena = &arena}, got = {.arena = &arena};
        cr_expect_not(write_list(&form, false, pods, len, &wanted));
        form.written = written;
        bool is_gzip = write_list(&form, takes_gzip, pods, len, &got);
        cr_expect_eq(is_gzip, takes_gzip && len > PAGE);
        if (is_gzip) cr_expect_lt(got.len, wanted.len / 5);
        bytes_t plain = is_gzip ? unpack(&arena, &got, wanted.len) : bytes_of(&got);
        cr_expect(bytes_eq(plain, bytes_of(&wanted)), "form %d of %zu objects", i, len);
        arena_done(&arena);
    }
    return written->young_bytes - before;
}

Test(runs, a_change_or_a_deletion_leaves_most_of_them_as_they_were)
{
    arena_t arena = {0};
    encode_cache_t written = {0};
    ProtobufCBinaryData *pods = all_pods(&arena);
    size_t all = expect_lists(&written, pods, OBJECTS);
    cr_expect_eq(expect_lists(&written, pods, OBJECTS), 0);
    pods[OBJECTS / 2] = pod(&arena, OBJECTS / 2, 2);
    size_t anew = expect_lists(&written, pods, OBJECTS);
    cr_expect(anew > 0 && anew < all / 10, "%zu of %zu", anew, all);
    anew = expect_lists(&written, pods + 1, OBJECTS - 1); // each page ends elsewhere
    cr_expect(anew > 0 && anew < all / 3, "%zu of %zu", anew, all);
    encode_cache_done(&written);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(runs, any_of_them_may_be_the_first_of_a_list)
{
    arena_t arena = {0};
    encode_cache_t written = {0};
    ProtobufCBinaryData *pods = all_pods(&arena);
    for (size_t from = 0; from <= 200; from++) expect_lists(&written, pods + from, 200 - from);
    encode_cache_done(&written);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(runs, an_object_that_cannot_be_read_fails_the_list_each_time)
{
    arena_t arena = {0};
    encode_cache_t written = {0};
    Api__ListReply page = API__LIST_REPLY__INIT;
    page.items = all_pods(&arena);
    page.n_items = OBJECTS;
    page.items[OBJECTS - 1] = (ProtobufCBinaryData){3, (uint8_t *)"\xff\xff\xff"};
    for (int i = 0; i < 4; i++) {
        list_items_t items = {.takes_gzip = true};
        cr_expect_eq(runs_add(&written, &pod_kind, i % 2, &page, &items), ERR_CORRUPT);
        list_items_done(&items);
    }
    encode_cache_done(&written);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(runs, several_threads_write_the_same_lists)
{
    arena_t arena = {0};
    encode_cache_t written = {.pool = thread_pool_new("pool", 4), .run_ns = 1000 * 1000};
    ProtobufCBinaryData *pods = all_pods(&arena);
    size_t all = expect_lists(&written, pods, OBJECTS);
    pods[OBJECTS / 2] = pod(&arena, OBJECTS / 2, 2);
    size_t anew = expect_lists(&written, pods, OBJECTS);
    cr_expect(anew > 0 && anew < all / 10, "%zu of %zu", anew, all);
    thread_pool_destroy(&written.pool);
    encode_cache_done(&written);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(runs, the_answer_to_a_write_is_taken_from_the_event_that_several_threads_have_prepared)
{
    enum { EVENTS = 40 };
    arena_t arena = {0};
    encode_cache_t written = {.pool = thread_pool_new("pool", 4), .object_ns = 1000 * 1000};
    Api__WatchEvents events = API__WATCH_EVENTS__INIT;
    events.events = ARENA_ARRAY(&arena, Api__WatchEvent *, EVENTS);
    for (; events.n_events < EVENTS; events.n_events++) {
        events.events[events.n_events] = msg_new(&arena, &api__watch_event__descriptor);
        events.events[events.n_events]->object = pod(&arena, (int)events.n_events, 1);
    }
    for (int is_json = 0; is_json < 2; is_json++) {
        const media_t media = {is_json ? MEDIA_JSON : MEDIA_PROTOBUF, SHAPE_OBJECT, false};
        answer_prepare_events(&arena, &(answer_form_t){.media = media, .written = &written},
                              &pod_kind, &events);
        size_t bytes = written.young_bytes;
        for (int i = 0; i <= EVENTS; i++) { // the last one has no event
            Api__Object object = API__OBJECT__INIT;
            object.api_version = "v1", object.kind = "Pod", object.raw = pod(&arena, i, 1);
            bytes_t packed = {object.raw.data, object.raw.len};
            cr_expect_eq(encode_cache_peek(&written, &pod_kind, is_json, packed) != NULL,
                         i < EVENTS);
            pieces_t wanted = {.own = {.arena = &arena}}, got = wanted;
            answer_form_t form = {.media = media};
            cr_assert_eq(answer_object(&arena, &form, &object, &wanted), ERR_OK);
            form.watched = &written;
            cr_assert_eq(answer_object(&arena, &form, &object, &got), ERR_OK);
            cr_expect(bytes_eq(bytes_of(&got.own), bytes_of(&wanted.own)), "object %d", i);
        }
        cr_expect_eq(written.young_bytes, bytes, "answers add nothing");
    }
    thread_pool_destroy(&written.pool);
    encode_cache_done(&written);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
