// Which revisions make a release new, and which of them the controller deletes.
#include "actors/controllers/helm/helm_release.h"
#include "actors/shared/helm/helm_inputs.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/fill.h"
#include "support/leaks.h"

static record_t *revision(arena_t *arena, size_t number, const char *const labels[2]) {
    const char *json = json_printf(arena,
                                   "{'metadata':{'namespace':'a','name':'v%zu','labels':{'version':"
                                   "'%zu','status':'%s','" HELM_INPUTS_KEY "':'%s'}}}",
                                   number, number, labels[0], labels[1]);
    void *secret;
    cr_assert_eq(json_read_msg(arena, secret_kind.type, json, strlen(json), true, &secret, NULL),
                 ERR_OK);
    return record_new(secret);
}

Test(helm_release, a_release_is_new_until_an_installation_has_succeeded)
{
    static const struct {
        const char *labels[2][2]; // status and inputs of each revision
        bool is_new, is_repaired;
        const char *surplus;
    } rows[] = {
        {{{"failed", "1"}, {"pending-install", "1"}}, true, false, ""},
        {{{"failed", "due"}, {"pending-upgrade", "due2"}}, true, false, ""},
        {{{"failed", "due"}, {"failed", "due2"}}, true, false, "v2"},
        {{{"failed", "1"}, {"failed", "due"}}, true, false, ""},
        {{{"failed", "1"}, {"superseded", "due"}}, true, false, ""},
        {{{"superseded", "due"}, {"deployed", "due2"}}, true, true, "v1"},
        {{{"failed", "2"}, {"deployed", "2"}}, false, false, ""},
        {{{"deployed", "2"}, {"failed", "2"}}, false, false, ""},
        {{{"failed", "2"}, {"superseded", "2"}}, false, false, ""},
        {{{"failed", ""}, {"", ""}}, false, false, ""},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        record_t *all[] = {revision(&arena, 2, rows[i].labels[1]),
                           revision(&arena, 1, rows[i].labels[0])};
        const helm_release_t release =
            helm_release_of((records_t){.at = (const record_t *const *)all, .len = LENGTH_OF(all)},
                            "a");
        cr_expect_eq(release.is_new, rows[i].is_new, "%zu", i);
        cr_expect_eq(release.is_repaired, rows[i].is_repaired, "%zu", i);
        cr_expect_str_eq(release.surplus ? release.surplus->name : "", rows[i].surplus, "%zu", i);
        for (size_t n = 0; n < LENGTH_OF(all); n++) record_unref(&all[n]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
