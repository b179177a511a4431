// The character NUL in the data of a ConfigMap, through every form that an object has.
#include "runtime/api/codec/codec.h"
#include "runtime/api/errors.h"
#include "runtime/api/tree/kyaml.h"
#include "runtime/base/nul.h"
#include "support/leaks.h"

#define HEAD "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\","
static const char JSON[] = HEAD "\"metadata\":{},\"data\":{\"k\":\"\\u0000a\\n\\u0000\\u0000\"}}";

static const ProtobufCMessage *from_text(arena_t *arena, const char *text) {
    manifests_t read;
    why_t why = {0};
    err_t err =
        manifests_read(arena, &scheme_compiled, "file", text, strlen(text), true, &read, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return read.at[0].obj;
}

static void expect_json(arena_t *arena, const ProtobufCMessage *obj) {
    text_t json = {.arena = arena};
    json_write_object(&configmap_kind, obj, &json);
    cr_expect_str_eq(text_str(&json), JSON);
}

Test(nul_in_strings, data_keeps_it_in_json_yaml_and_protobuf)
{
    static const char PACKED[] = "\x12\x0a\x0a\x01k\x12\x05\0a\n\0\0";
    arena_t arena = {0};
    const ProtobufCMessage *obj = from_text(&arena, JSON);
    expect_json(&arena, obj);
    text_t yaml = {.arena = &arena}, kyaml = {.arena = &arena};
    yaml_write_object(&configmap_kind, obj, &yaml);
    expect_json(&arena, from_text(&arena, text_str(&yaml)));
    kyaml_write(object_tree(&arena, &configmap_kind, obj), &kyaml);
    expect_json(&arena, from_text(&arena, text_str(&kyaml)));
    bytes_t packed = msg_pack(&arena, obj);
    cr_expect(bytes_eq(packed, (bytes_t){(const uint8_t *)PACKED, sizeof PACKED - 1}));
    blob_t *stored = object_encode_stored(&configmap_kind, obj);
    static const char STORED[] =
        "\x0a\x00\x12\x0a\x0a\x01k\x12\x05\0a\n\0\0"; // with empty metadata
    cr_expect(bytes_eq(object_stored_packed(blob_bytes(stored)),
                       (bytes_t){(const uint8_t *)STORED, sizeof STORED - 1}));
    blob_unref(&stored);
    void *foreign;
    cr_assert_eq(msg_unpack(&arena, configmap_kind.type, packed, &foreign, NULL), ERR_OK);
    expect_json(&arena, foreign);
    expect_json(&arena, msg_unpack_own(&arena, configmap_kind.type, packed));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(nul_in_strings, other_fields_refuse_it)
{
    static const char *const ROWS[][2] = {
        {HEAD "\"data\":{\"\\u0000\":\"\"}}", "data: a NUL character"},
        {HEAD "\"metadata\":{\"labels\":{\"a\":\"\\u0000\"}}}", "metadata.labels.a: a NUL"},
        {HEAD "\"metadata\":{\"finalizers\":[\"\\u0000\"]}}", "metadata.finalizers[0]: a NUL"},
        {"kind: Service\napiVersion: v1\nspec: {ports: [{targetPort: \"\\0\"}]}",
         "targetPort: a NUL"},
        {"kind: ConfigMap\napiVersion: v1\ndata: {a: !!binary wIA=}", "not UTF-8"},
    };
    for (size_t i = 0; i < LENGTH_OF(ROWS); i++) {
        arena_t arena = {0};
        manifests_t read;
        why_t why = {0};
        const char *text = ROWS[i][0];
        cr_expect(
            manifests_read(&arena, &scheme_compiled, "f", text, strlen(text), true, &read, &why));
        cr_expect_not_null(strstr(why.text, ROWS[i][1]), "%s", why.text);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(nul_in_strings, a_message_that_quotes_it_can_be_read_by_its_receiver)
{
    arena_t arena = {0};
    Meta__Status *status = status_new(&arena, 400, "", "");
    status->message = "a" NUL_ENCODED "z";
    void *got;
    cr_assert_eq(msg_unpack(&arena, status->base.descriptor, msg_pack(&arena, &status->base), &got,
                            NULL),
                 ERR_OK);
    cr_expect_str_eq(((Meta__Status *)got)->message, "a\uFFFDz");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
