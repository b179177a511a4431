// Differences as strategic merge patches: tables, and a property over objects made at random.
#include "cli/troupectl/objects/patch_diff.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/patch/patch.h"
#include "support/leaks.h"
#include "tests/support/random_msg.h"
#include "tests/support/seeds.h"

static ProtobufCMessage *deployment(arena_t *a, const char *spec) {
    const char *text = arena_printf(
        a, "{kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {%s}}", spec);
    manifests_t found;
    why_t why;
    err_t err = manifests_read(a, &scheme_compiled, "test", text, strlen(text), true, &found, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    return found.at[0].obj;
}

Test(patch_diff, names_only_what_differs)
{
    static const char *const rows[][3] = {
        {"replicas: 1", "replicas: 1", "{}"},
        {"replicas: 1, paused: true", "replicas: 2", "{'spec':{'paused':null,'replicas':2}}"},
        {"selector: {matchLabels: {a: b, c: d}}", "selector: {matchLabels: {a: e}}",
         "{'spec':{'selector':{'matchLabels':{'c':null,'a':'e'}}}}"},
        {"template: {spec: {containers: [{name: a, image: x}, {name: b, image: x}]}}",
         "template: {spec: {containers: [{name: c, image: x}, {name: a, image: z}]}}",
         "{'spec':{'template':{'spec':{'$setElementOrder/"
         "containers':[{'name':'c'},{'name':'a'}],'containers':[{'name':'c','image':'x','resources'"
         ":{}},{'image':'z','name':'a'},{'name':'b','$patch':'delete'}]}}}}"},
    };
    arena_t a = {0};
    const kind_t *k = kind_find("apps", "v1", "Deployment");
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        char *wanted = arena_strdup(&a, rows[i][2]);
        for (char *c = wanted; *c; c++)
            if (*c == '\'') *c = '"';
        cr_expect_str_eq(patch_diff(&a, k, deployment(&a, rows[i][0]), deployment(&a, rows[i][1])),
                         wanted);
    }
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

// As a text can hold it: what JSON does not tell apart is equal afterwards.
static ProtobufCMessage *random_object(arena_t *a, rng_t *rng, const kind_t *k) {
    for (;;) {
        ProtobufCMessage *obj = random_msg(a, rng, k->type, 0.3), *read;
        text_t json = {.arena = a};
        const kind_t *found;
        json_write_object(k, obj, &json);
        if (!json_read_object(a, &scheme_compiled, text_str(&json), json.len, true, &found, &read,
                              NULL))
            return read;
    }
}

Test(patch_diff, makes_one_object_of_the_other)
{
    static const char *const kinds[][2] = {
        {"v1", "Pod"}, {"v1", "Service"}, {"v1", "ConfigMap"}, {"apps/v1", "Deployment"}};
    rng_t rng;
    rng_init(&rng, 1);
    for (size_t i = 0; i < 400; i++) {
        arena_t a = {0};
        why_t why = {0};
        const kind_t *k = kind_by_api_version(kinds[i % 4][0], kinds[i % 4][1]);
        ProtobufCMessage *before = random_object(&a, &rng, k), *after = random_object(&a, &rng, k),
                         *got;
        const char *patch = patch_diff(&a, k, before, after);
        err_t err =
            patch_strategic(&a, k, before, bytes_of_str(patch), PATCH_WORDS_WITH_FIELD, &got, &why);
        cr_assert_eq(err, ERR_OK, "%zu: %s\n%s", i, why.text, patch);
        text_t x = {.arena = &a}, y = {.arena = &a};
        json_write_object(k, after, &x);
        json_write_object(k, got, &y);
        cr_assert_str_eq(text_str(&y), text_str(&x), "%zu: %s", i, patch);
        arena_done(&a);
    }
    ASSERT_NO_LEAKS();
}
