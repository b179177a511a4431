// Packed objects with the empty fields that Go writes.
#include "actors/apiserver/http/rest/protobuf_defaults.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "support/leaks.h"
#include "support/random_msg.h"

static bytes_t filled(arena_t *arena, const ProtobufCMessage *msg) {
    text_t out = {.arena = arena};
    cr_assert(protobuf_defaults_fill(msg->descriptor, msg_pack(arena, msg), &out));
    return (bytes_t){(const uint8_t *)text_str(&out), out.len};
}

static void expect_bytes(const ProtobufCMessageDescriptor *type, const char *json,
                         const char *wanted_hex) {
    arena_t arena = {0};
    void *msg;
    cr_assert_eq(json_read_msg(&arena, type, json, strlen(json), true, &msg, NULL), ERR_OK);
    bytes_t bytes = filled(&arena, msg);
    text_t hex = {.arena = &arena};
    for (size_t i = 0; i < bytes.len; i++) text_addf(&hex, "%02x", bytes.at[i]);
    cr_expect_str_eq(text_str(&hex), wanted_hex, "%s gives %s", json, text_str(&hex));
    arena_done(&arena);
}

Test(zeros, fields_that_are_no_pointers_are_written_in_their_order)
{
    // name, generateName, namespace, selfLink, uid, resourceVersion, generation, creationTimestamp
    expect_bytes(configmap_kind.type, "{}", "0a100a0012001a0022002a00320038004200");
    expect_bytes(configmap_kind.type, "{\"metadata\":{\"namespace\":\"n\"},\"data\":{\"k\":\"\"}}",
                 "0a110a0012001a016e22002a00320038004200"
                 "12050a016b1200");
    // A pointer is written if it is set. An unset quantity is "0".
    expect_bytes(&core__empty_dir_volume_source__descriptor, "{}", "0a00");
    expect_bytes(&core__resource_field_selector__descriptor, "{}", "0a0012001a030a0130");
    expect_bytes(&core__service_port__descriptor, "{\"targetPort\":\"a\"}",
                 "0a0012001800"
                 "2207080110001a0161"
                 "2800");
    ASSERT_NO_LEAKS();
}

Test(zeros, a_random_object_of_any_kind_is_read_as_it_was_stored)
{
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++)
        for (uint64_t seed = 1; seed <= 20; seed++) {
            arena_t arena = {0};
            rng_t rng;
            rng_init(&rng, seed);
            const ProtobufCMessage *obj = random_msg(&arena, &rng, k->type, 0.03 * (double)seed);
            void *stored, *sent;
            cr_assert_eq(msg_unpack(&arena, k->type, msg_pack(&arena, obj), &stored, NULL), ERR_OK);
            cr_assert_eq(msg_unpack(&arena, k->type, filled(&arena, obj), &sent, NULL), ERR_OK);
            text_t before = {.arena = &arena}, after = {.arena = &arena};
            json_write_msg(stored, &before);
            json_write_msg(sent, &after);
            cr_assert_str_eq(text_str(&after), text_str(&before), "%s, seed %d", k->name,
                             (int)seed);
            arena_done(&arena);
        }
    ASSERT_NO_LEAKS();
}

Test(zeros, a_message_that_is_cut_off_inside_is_corrupt)
{
    text_t out = TEXT_HEAP;
    cr_expect(!protobuf_defaults_fill(pod_kind.type, bytes_of_str("\x0a\x03\x0a\x05x"), &out));
    text_done(&out);
    ASSERT_NO_LEAKS();
}
