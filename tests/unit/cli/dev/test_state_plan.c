// state_plan: the keys of a store and saved keys go in, the writes come out as text.
#include "cli/dev/state_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

#define DEFINITION "/registry/apiextensions.k8s.io/customresourcedefinitions/w"

typedef struct {
    const char *key, *uid, *content; // key NULL: the end
    int64_t lease;
} key_row_t;

static state_keys_t keys_of(arena_t *arena, const key_row_t *rows) {
    state_keys_t keys = {ARENA_ARRAY(arena, Store__KeyValue *, 16)};
    for (; rows->key; rows++) {
        const char *script =
            arena_printf(arena, "metadata.uid=%s; metadata.name=%s", rows->uid, rows->content);
        blob_t *value = object_encode_stored(&secret_kind, build(arena, secret_kind.type, script));
        Store__KeyValue *kv = MSG_NEW(arena, Store__KeyValue, store__key_value__descriptor);
        kv->key = (ProtobufCBinaryData){strlen(rows->key), (uint8_t *)rows->key};
        kv->value = (ProtobufCBinaryData){value->len, arena_dup(arena, value->at, value->len)};
        kv->lease = rows->lease;
        keys.at[keys.len++] = kv;
        blob_unref(&value);
    }
    return keys;
}

static void expect_plan(const key_row_t *present, const key_row_t *saved, const char *expected) {
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    state_plan_t plan = state_plan(&arena, keys_of(&arena, present), keys_of(&arena, saved));
    for (size_t step = 0; step < STATE_STEPS; step++)
        for (size_t i = 0; i < plan.steps[step].len; i++) {
            const Store__Op *op = plan.steps[step].at[i];
            bool is_put = op->op_case == STORE__OP__OP_PUT;
            ProtobufCBinaryData key = is_put ? op->put->key : op->delete_->key;
            text_addf(&out, "%c%.*s ", is_put ? '+' : '-', (int)key.len, (const char *)key.data);
        }
    cr_expect_str_eq(text_str(&out), expected, "%s", text_str(&out));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(state_plan, writes_only_what_differs)
{
    expect_plan((key_row_t[]){{"/registry/p/changed", "1", "new"},
                              {"/registry/p/made", "2", "x"},
                              {"/registry/p/same", "3", "x"},
                              {"/troupe/alloc/ip/1", "4", "x"},
                              {0}},
                (key_row_t[]){{"/registry/p/changed", "1", "old"},
                              {"/registry/p/deleted", "5", "x"},
                              {"/registry/p/same", "3", "x"},
                              {0}},
                "-/registry/p/made -/troupe/alloc/ip/1 +/registry/p/changed +/registry/p/deleted ");
}

Test(state_plan, deletes_an_object_that_has_taken_the_name_of_a_saved_one)
{
    expect_plan((key_row_t[]){{"/registry/p/a", "2", "x"}, {0}},
                (key_row_t[]){{"/registry/p/a", "1", "x"}, {0}}, "-/registry/p/a +/registry/p/a ");
}

Test(state_plan, keeps_a_definition_as_long_as_its_objects)
{
    expect_plan((key_row_t[]){{"/registry/a/w", "1", "x"}, {DEFINITION, "2", "x"}, {0}},
                (key_row_t[]){{"/registry/a/w", "3", "x"}, {DEFINITION, "4", "x"}, {0}},
                "-/registry/a/w -" DEFINITION " +" DEFINITION " +/registry/a/w ");
}

Test(state_plan, drops_events_and_leaves_epochs_and_leases_of_nodes)
{
    expect_plan((key_row_t[]){{"/registry/events/d/e", "1", "x", 7},
                              {"/registry/leases/kube-node-lease/n", "2", "new"},
                              {"/troupe/epoch/scheduler", "3", "new"},
                              {0}},
                (key_row_t[]){{"/registry/events/d/e", "1", "x", 7},
                              {"/registry/leases/kube-node-lease/n", "2", "old"},
                              {"/troupe/epoch/scheduler", "3", "old"},
                              {0}},
                "-/registry/events/d/e ");
}
