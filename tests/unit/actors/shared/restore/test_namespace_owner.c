// Namespaces with one name are told apart.
#include "actors/shared/restore/namespace_owner.h"
#include "actors/shared/restore/restore_object.h"
#include "support/build.h"
#include <criterion/criterion.h>

#define ENFORCE "pod-security.kubernetes.io/enforce"

static arena_t arena;
static void tear_down(void) { arena_done(&arena); }
TestSuite(namespace_owner, .fini = tear_down);

static ProtobufCMessage *created_at(const kind_t *kind, int seconds) {
    return build(
        &arena, kind->type,
        arena_printf(&arena,
                     "metadata.name=team; metadata.uid=u%d; metadata.creationTimestamp.seconds=%d",
                     seconds, seconds));
}

Test(namespace_owner, a_namespace_that_comes_back_twice_keeps_its_owner)
{
    const ProtobufCMessage *first = created_at(&namespace_kind, 1);
    const restore_object_t back = {.kind = &namespace_kind,
                                   .message = created_at(&namespace_kind, 1)};
    for (int i = 0; i < 2; i++) {
        restore_object_prepare(&arena, &back, "team");
        object_meta(&arena, back.message)->uid = "new";
        cr_expect(namespace_owner_is_same(first, back.message));
    }
    cr_expect_not(namespace_owner_is_same(first, created_at(&namespace_kind, 2)));
    cr_expect_not(namespace_owner_is_same(first, NULL));
    restore_object_prepare(&arena, &back, "copy");
    cr_expect_not(namespace_owner_is_same(first, back.message));
}

static const ProtobufCMessage *enforcing(const char *level, const char *version) {
    ProtobufCMessage *ns = created_at(&namespace_kind, 1);
    if (level) object_set_label(&arena, ns, ENFORCE, level);
    if (version) object_set_label(&arena, ns, ENFORCE "-version", version);
    return ns;
}

Test(namespace_owner, a_lower_level_or_version_of_pod_security_is_weaker)
{
    const ProtobufCMessage *rising[] = {enforcing(NULL, NULL), enforcing("baseline", "v1.9"),
                                        enforcing("baseline", "v1.30"),
                                        enforcing("baseline", "latest"),
                                        enforcing("restricted", NULL)};
    for (size_t i = 0; i < LENGTH_OF(rising); i++)
        for (size_t k = 0; k < LENGTH_OF(rising); k++)
            cr_expect_eq(namespace_owner_is_weaker(rising[i], rising[k]), i < k, "%zu %zu", i, k);
}

Test(namespace_owner, only_a_subject_from_outside_is_let_in)
{
    static const struct {
        const char *kind, *ns;
        bool is_outside;
    } rows[] = {{"ServiceAccount", "team", false},
                {"ServiceAccount", "other", true},
                {"User", "team", true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *fields =
            arena_printf(&arena,
                         "metadata.namespace=team; subjects[0].kind=%s; subjects[0].namespace=%s",
                         rows[i].kind, rows[i].ns);
        const restore_object_t o = {.kind = &rolebinding_kind,
                                    .message = build(&arena, rolebinding_kind.type, fields)};
        cr_expect_eq(namespace_owner_lets_in(&o), rows[i].is_outside, "%s", fields);
    }
}

Test(namespace_owner, an_object_is_of_the_namespace_in_which_it_was_deleted)
{
    const namespace_life_t lives[] = {
        {.ns = created_at(&namespace_kind, 10), .deleted_wall_ms = 19500},
        {.ns = created_at(&namespace_kind, 20), .deleted_wall_ms = 30100},
        {.ns = created_at(&namespace_kind, 30), .deleted_wall_ms = INT64_MAX}};
    static const struct {
        int created_s, deleted_ms, life;
    } rows[] = {{5, 9000, -1},  {11, 19600, 0}, {11, 20100, 0}, {20, 20900, 1},
                {30, 30200, 1}, {30, 31000, 2}, {5, 40000, 2}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(namespace_owner_find(lives, LENGTH_OF(lives),
                                          created_at(&secret_kind, rows[i].created_s),
                                          rows[i].deleted_ms),
                     rows[i].life < 0 ? NULL : lives[rows[i].life].ns, "row %zu", i);
}

Test(namespace_owner, a_clock_that_was_set_back_does_not_part_a_namespace_from_its_objects)
{
    const namespace_life_t life = {.ns = created_at(&namespace_kind, 99), .deleted_wall_ms = 5000};
    cr_expect_eq(namespace_owner_find(&life, 1, created_at(&secret_kind, 2), 5010), life.ns);
}

// Returns the namespace as the API has it after it came back under `name` at that time.
static ProtobufCMessage *brought_back(ProtobufCMessage *ns, const char *name, int seconds) {
    const Meta__ObjectMeta *now = object_meta_read(created_at(&namespace_kind, seconds));
    restore_object_prepare(&arena, &(restore_object_t){.kind = &namespace_kind, .message = ns},
                           name);
    object_meta(&arena, ns)->uid = now->uid;
    object_meta(&arena, ns)->creationtimestamp = now->creationtimestamp;
    return ns;
}

// The third namespace was first created at 10 s, and the copies of its earlier lives are erased.
Test(namespace_owner, a_namespace_that_came_back_has_the_objects_of_its_earlier_lives)
{
    ProtobufCMessage *twice =
        brought_back(brought_back(created_at(&namespace_kind, 10), "team", 40), "team", 50);
    const namespace_life_t lives[] = {
        {.ns = created_at(&namespace_kind, 3), .deleted_wall_ms = 5000},
        {.ns = created_at(&namespace_kind, 25), .deleted_wall_ms = 30000},
        {.ns = twice, .deleted_wall_ms = INT64_MAX}};
    static const struct {
        int created_s, deleted_ms, life;
    } rows[] = {{1, 2000, -1},  {4, 12000, 0},  {10, 10500, 2}, {11, 15000, 2},
                {26, 28000, 1}, {26, 31000, 1}, {41, 42000, 2}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(namespace_owner_find(lives, LENGTH_OF(lives),
                                          created_at(&secret_kind, rows[i].created_s),
                                          rows[i].deleted_ms),
                     rows[i].life < 0 ? NULL : lives[rows[i].life].ns, "row %zu", i);
    const ProtobufCMessage *early = created_at(&secret_kind, 11);
    cr_expect_eq(namespace_owner_find(&lives[2], 1, early, 15000), twice);
    brought_back(twice, "copy", 60);
    cr_expect_null(namespace_owner_find(&lives[2], 1, early, 15000));
}
