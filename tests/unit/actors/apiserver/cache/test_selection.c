// What lists and watches select by.
#include "actors/apiserver/cache/selection.h"
#include "k8s/core_v1.pb-c.h"
#include "support/leaks.h"

Test(selection, another_version_has_its_own_names_for_stored_fields)
{
    arena_t a = {0};
    why_t why;
    selection_t s;
    const kind_t *events = kind_by_plural("events.k8s.io", "v1", "events");
    cr_assert_eq(selection_parse(&a, events, "n", NULL, NULL, "reportingController=x", &s, &why),
                 ERR_OK);
    Core__Event by_x = {.base.descriptor = &core__event__descriptor, .reportingcomponent = "x"};
    Core__Event by_y = {.base.descriptor = &core__event__descriptor, .reportingcomponent = "y"};
    cr_expect(field_selector_matches(s.fields, &by_x.base));
    cr_expect(!field_selector_matches(s.fields, &by_y.base));
    const kind_t *core = kind_by_plural("", "v1", "events");
    cr_expect_eq(selection_parse(&a, core, "n", NULL, NULL, "reportingController=x", &s, &why),
                 ERR_BAD_REQUEST);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
