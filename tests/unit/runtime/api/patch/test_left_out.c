// Patches of random objects of each kind change only what they name.
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/patch/left_out.h"
#include "runtime/api/patch/patch.h"
#include "tests/support/leaks.h"
#include "tests/support/random_msg.h"

static const char *json_of(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    text_t out = {.arena = arena};
    json_write_object(k, obj, &out);
    return text_str(&out);
}

Test(left_out, a_patch_of_the_name_keeps_all_else)
{
    static const char patch[] = "{\"metadata\":{\"name\":\"new\"}}";
    rng_t rng;
    rng_init(&rng, 1);
    const kind_t *k;
    for (size_t i = 0; (k = kind_at(i)); i++) {
        for (int round = 0;
             round < 6 && k->type->fields[0].descriptor == &meta__object_meta__descriptor;
             round++) {
            arena_t arena CLEANUP(arena_done) = {0};
            ProtobufCMessage *obj = random_msg(&arena, &rng, k->type, 0.15), *got;
            Meta__ObjectMeta *meta = object_meta(&arena, obj); // a tree normalizes its other fields
            *meta = (Meta__ObjectMeta){.base = meta->base, .name = "old"};
            const char *before = json_of(&arena, k, obj);
            why_t why;
            err_t err =
                (round % 2 ? patch_merge : patch_strategic)(&arena, k, obj, bytes_of_str(patch),
                                                            PATCH_WORDS_KUBERNETES, &got, &why);
            cr_assert_eq(err, ERR_OK, "%s: %s", k->name, why.text);
            cr_expect_str_eq(object_meta_read(got)->name, "new");
            object_meta(&arena, got)->name = "old";
            cr_expect_str_eq(json_of(&arena, k, got), before);
            cr_expect_str_eq(json_of(&arena, k, obj), before);
        }
    }
    ASSERT_NO_LEAKS();
}

Test(left_out, only_named_fields_enter_the_tree_and_the_others_are_copied)
{
    static const struct {
        const char *patch;
        bool has_spec;
    } rows[] = {{"{\"status\":{}}", false},
                {"{\"spec\":null}", true},
                {"{\"$retainKeys\":[]}", true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena CLEANUP(arena_done) = {0};
        node_t *patch;
        cr_assert_eq(node_parse_json(&arena, rows[i].patch, strlen(rows[i].patch), SIZE_MAX, &patch,
                                     NULL),
                     ERR_OK);
        Core__Pod *pod = msg_new(&arena, pod_kind.type), *read = msg_new(&arena, pod_kind.type);
        pod->spec = msg_new(&arena, &core__pod_spec__descriptor);
        pod->spec->nodename = "n1";
        left_out_t left_out;
        const node_t *tree = left_out_split(&arena, &pod_kind, &pod->base, patch, &left_out);
        cr_expect_eq(node_get(node_get(tree, "spec"), "nodeName") != NULL, rows[i].has_spec);
        left_out_restore(&arena, &left_out, &read->base);
        cr_expect_eq(read->spec == NULL, rows[i].has_spec);
        cr_expect_neq(read->spec, pod->spec);
    }
    ASSERT_NO_LEAKS();
}
