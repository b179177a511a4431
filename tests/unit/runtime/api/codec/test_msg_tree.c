// The direct ways from a message to a tree and to the stored form, against the general ones.
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/msg_tree.h"
#include "runtime/api/custom.h"
#include "runtime/api/scheme.h"
#include "runtime/base/nul.h"
#include "tests/support/custom_kinds.h"
#include "tests/support/leaks.h"
#include "tests/support/random_msg.h"

static const double densities[] = {0, 0.1, 0.3, 0.5};

static void expect_tree_of_json(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    text_t json = {.arena = arena}, wanted = {.arena = arena}, got = {.arena = arena};
    node_t *parsed;
    json_write_object(k, obj, &json);
    cr_assert_eq(node_parse_json(arena, json.at, json.len, SIZE_MAX, &parsed, NULL), ERR_OK);
    const node_t *tree = object_tree(arena, k, obj);
    node_write_json(parsed, &wanted);
    node_write_json(tree, &got);
    cr_assert_str_eq(got.at, wanted.at);
    cr_assert(node_equal(tree, parsed), "%s", json.at);
    cr_assert_eq(tree->weight, parsed->weight, "%s", json.at);
}

Test(msg_tree, is_the_parsed_json_of_any_object)
{
    rng_t rng;
    rng_init(&rng, 1);
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++) {
        for (size_t d = 0; d < 3 * LENGTH_OF(densities); d++) {
            arena_t arena CLEANUP(arena_done) = {0};
            double density = densities[d % LENGTH_OF(densities)];
            if (k == &customresourcedefinition_kind) density /= 3; // schemas nest without end
            expect_tree_of_json(&arena, k, random_msg(&arena, &rng, k->type, density));
        }
    }
    ASSERT_NO_LEAKS();
}

Test(msg_tree, has_sorted_keys_in_a_custom_object)
{
    rng_t rng;
    rng_init(&rng, 1);
    const scheme_t *scheme = scheme_with_widgets(&scheme_compiled);
    const kind_t *k = scheme_by_api_version(scheme, "example.com/v1", "Widget");
    for (int i = 0; i < 50; i++) {
        arena_t arena CLEANUP(arena_done) = {0};
        Custom__Object *obj = msg_new(&arena, k->type);
        obj->metadata = random_msg(&arena, &rng, &meta__object_meta__descriptor, 0.5);
        obj->content = i ? "{\"a\":1,\"list\":[{\"b\":null}],\"spec\":{\"c\":\"\\u003c\"}}" : "";
        expect_tree_of_json(&arena, k, &obj->base);
    }
    scheme_unref(&scheme);
    ASSERT_NO_LEAKS();
}

Test(msg_tree, sorts_maps_and_treats_nul_as_packing_does)
{
    arena_t arena = {0};
    Core__ConfigMap *map = msg_new(&arena, configmap_kind.type);
    static const char *const entries[][2] = {{"b", "1"}, {"a", "x" NUL_ENCODED}, {"b", NULL}};
    map->data = ARENA_ARRAY(&arena, Core__ConfigMap__DataEntry *, LENGTH_OF(entries));
    for (; map->n_data < LENGTH_OF(entries); map->n_data++) {
        map->data[map->n_data] = msg_new(&arena, &core__config_map__data_entry__descriptor);
        map->data[map->n_data]->key = entries[map->n_data][0];
        map->data[map->n_data]->value = entries[map->n_data][1];
    }
    object_set_annotation(&arena, &map->base, "note", "a" NUL_ENCODED "b" NUL_ENCODED);
    expect_tree_of_json(&arena, &configmap_kind, &map->base);
    cr_expect_str_eq(map->data[0]->key, "b", "the message is not changed");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Earlier releases have stored what protobuf-c packs.
Test(stored_form, has_the_bytes_of_protobuf_c)
{
    rng_t rng;
    rng_init(&rng, 2);
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++) {
        for (size_t d = 0; d < LENGTH_OF(densities) && !k->stored_as; d++) {
            arena_t arena CLEANUP(arena_done) = {0};
            double density = densities[d] / (k == &customresourcedefinition_kind ? 3 : 1);
            const ProtobufCMessage *obj = random_msg(&arena, &rng, k->type, density);
            uint8_t *wanted = arena_alloc(&arena, protobuf_c_message_get_packed_size(obj));
            size_t len = protobuf_c_message_pack(obj, wanted);
            blob_t *stored CLEANUP(blob_unref) = object_encode_stored(k, obj);
            cr_assert(bytes_eq(object_stored_of(k, blob_bytes(stored)), (bytes_t){wanted, len}),
                      "%s", k->name);
        }
    }
    ASSERT_NO_LEAKS();
}
