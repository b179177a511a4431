// What a restore of a part refuses before it asks the cluster or fetches data.
#include "actors/shared/restore/restore_survey.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(part_survey, .fini = done);

static err_t refuse(void *arg, const restore_request_t *request, void **ret_reply, why_t *why) {
    return why_set(why, ERR_UNAVAILABLE, "no cluster");
}

static bool refuses(const char *field, const char *name) {
    restore_client_t client = {.arena = &arena, .perform = refuse};
    restore_batch_t batch = {
        .client = &client,
        .part = build(&arena, &steps__part_content__descriptor, ""),
        .spec =
            build(&arena, &operations__restore_spec__descriptor,
                  arena_printf(&arena, "only.namespace=a; only.claim=b; only.%s=%s", field, name))};
    why_t why;
    const err_t err = part_survey(&batch, &why);
    restore_batch_done(&batch);
    return err == ERR_USAGE;
}

Test(part_survey, a_new_name_that_the_api_would_refuse_stops_the_restore_first)
{
    cr_expect(refuses("newClaim", arena_printf(&arena, "%0300d", 0)));
    cr_expect(refuses("newClaim", "a..b"));
    cr_expect(refuses("newNamespace", arena_printf(&arena, "%064d", 0)));
    cr_expect(refuses("newNamespace", "a.b"));
    cr_expect_not(refuses("newNamespace", arena_printf(&arena, "%063d", 0)));
    cr_expect_not(refuses("newClaim", arena_printf(&arena, "a.%0251d", 0)));
}
