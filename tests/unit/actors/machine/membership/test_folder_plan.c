// The folder of machines: which files are written and removed, and which objects are created.
#include "actors/machine/membership/folder_plan.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

// "NAME ROLE KEY MARK …", four words for each machine. MARK of a file: "kept", "own" or
// "linked", which is also kept; of an object: "ok" or "deleted".
static const known_machine_t *read_all(arena_t *arena, const char *text, size_t *ret_len) {
    known_machine_t *all = ARENA_ARRAY(arena, known_machine_t, 8);
    char *rest = arena_strdup(arena, text);
    *ret_len = 0;
    for (char *name; (name = strtok_r(rest, " ", &rest));) {
        known_machine_t *m = &all[(*ret_len)++];
        *m = (known_machine_t){.name = name, .address = ""};
        m->role = strtok_r(rest, " ", &rest);
        m->public_key = strtok_r(rest, " ", &rest);
        const char *mark = strtok_r(rest, " ", &rest);
        m->is_linked = streq(mark, "linked");
        m->is_kept = streq(mark, "kept") || m->is_linked;
        m->is_accepted = streq(mark, "ok");
    }
    return all;
}

typedef struct {
    const char *self, *files, *objects, *want;
} folder_row_t;

static void check(const folder_row_t *rows, size_t len) {
    arena_t arena = {0};
    for (size_t i = 0; i < len; i++) {
        folder_view_t view = {.self = rows[i].self};
        view.files = read_all(&arena, rows[i].files, &view.files_len);
        view.objects = read_all(&arena, rows[i].objects, &view.objects_len);
        folder_plan_t plan = folder_plan(&arena, &view);
        text_t out = {.arena = &arena};
        folder_plan_print(&plan, &out);
        cr_expect_str_eq(text_str(&out), rows[i].want, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

#define M1 "m1 master k1 "
#define M2 "m2 master k2 "
#define W1 "w1 worker k3 "
#define W2 "w2 worker k4 "
#define V1 "v1 witness k5 "

Test(folder_plan, the_folder_follows_the_objects)
{
    static const folder_row_t rows[] = {
        {"m1", M1 "kept", M1 "ok", ""},
        {"m1", M1 "kept", M1 "ok " M2 "ok " W1 "ok", "write m2, write w1"},
        {"w1", W1 "kept", M1 "ok " M2 "ok " W1 "ok " W2 "ok " V1 "ok",
         "write m1, write m2, write v1"},
        {"m1", M1 "kept " M2 "kept", M1 "ok m2 master other ok", "write m2"},
        {"m1", M1 "kept " W1 "kept", M1 "ok", "remove w1"},
        {"m1", M1 "kept " W1 "kept", M1 "ok " W1 "deleted", "remove w1"},
        {"w1", W1 "kept " W2 "kept", M1 "ok " W1 "ok " W2 "ok", "write m1, remove w2"},
        {"w1", W1 "own " M1 "own", M1 "ok " W1 "ok", "write m1, write w1"}, // confirmed
    };
    check(rows, LENGTH_OF(rows));
}

Test(folder_plan, a_machine_does_not_cut_itself_off)
{
    static const folder_row_t rows[] = {
        {"m1", M1 "kept " M2 "kept " W1 "kept", "", ""}, // a restored cluster
        {"m1", M1 "kept " M2 "kept", M2 "ok", ""},       // m1 was deleted
        {"m1", M1 "kept " M2 "kept", M2 "ok m1 worker other ok",
         ""}, // … and its name was given away
        {"m2", M2 "kept " M1 "own", M2 "ok", "leave m1"},
        {"m2", M2 "kept " W1 "own", M2 "ok " W1 "deleted", "remove w1"},
        // m2 joined after the backup that it has restored.
        {"w1", W1 "kept " M1 "kept " M2 "linked", M1 "ok " W1 "ok", ""},
        {"w1", W1 "kept " M1 "linked " M2 "linked", M1 "ok " W1 "ok", "remove m2"},
        {"w1", W1 "kept " M1 "kept " M2 "kept", M1 "ok " W1 "ok", "remove m2"},
        {"w1", W1 "kept " M1 "kept " M2 "linked", M1 "ok " M2 "deleted " W1 "ok", "remove m2"},
        {"m1", M1 "kept " M2 "linked", M1 "ok", "remove m2"},
    };
    check(rows, LENGTH_OF(rows));
}

Test(folder_plan, a_new_master_registers_its_files_and_itself_last)
{
    static const folder_row_t rows[] = {
        {"m1", M1 "own", "", "register m1"},
        {"m1", M1 "own " M2 "own " W1 "own", "", "register m2, register w1"},
        {"m1", M1 "own " M2 "own " W1 "own", M2 "ok " W1 "ok", "write m2, write w1, register m1"},
        {"m1", M1 "own " W1 "own", W1 "deleted", "register m1"},
        {"w1", W1 "own " M1 "own", "", ""}, // a worker may not
    };
    check(rows, LENGTH_OF(rows));
}

Test(folder_plan, a_new_address_stays_until_the_object_has_changed)
{
    static const struct {
        const char *self, *role, *object_address, *want;
    } rows[] = {
        {"m1", "master", "old", "publish m1"}, {"m1", "master", "third", "publish m1"},
        {"m1", "master", "new", "write m1"},   {"m1", "witness", "old", ""},
        {"w1", "master", "old", ""},           {"w1", "master", "new", "write m1"},
        {"w1", "master", "third", "write m1"},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const known_machine_t file = {"m1", rows[i].role, "new", "k", true, .moved_from = "old"};
        const known_machine_t object = {"m1", rows[i].role, rows[i].object_address, "k",
                                        .is_accepted = true};
        folder_plan_t plan =
            folder_plan(&arena, &(folder_view_t){rows[i].self, &file, &object, 1, 1});
        text_t out = {.arena = &arena};
        folder_plan_print(&plan, &out);
        cr_expect_str_eq(text_str(&out), rows[i].want, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
