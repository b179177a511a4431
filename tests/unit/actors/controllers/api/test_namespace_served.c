// Which requests empty a namespace in the server of an APIService, and what holds it.
#include "actors/controllers/api/namespace_served.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"

static void answer(served_pass_t *pass, size_t at, int code, const char *json) {
    served_pass_answer(pass, "shop", at, code, bytes_of_str(json));
}

Test(namespace_served, only_what_a_list_shows_is_deleted)
{
    served_pass_t pass = {0};
    served_pass_add(&pass, "external.metrics.k8s.io", "v1");
    served_pass_add(&pass, "a.test", "v2");
    cr_assert_eq(pass.calls.len, 1);
    answer(
        &pass, 0, 200,
        json_printf(&pass.arena,
                    "{'resources':[{'name':'hats','namespaced':true,'verbs':['delete']},"
                    "{'name':'hats/status','namespaced':true,'verbs':['delete']},"
                    "{'name':'towns','namespaced':false,'verbs':['delete']},"
                    "{'name':'views','namespaced':true,'verbs':['list']},"
                    "{'name':'coats','namespaced':true,'verbs':['delete','deletecollection']}]}"));
    cr_assert_eq(pass.calls.len, 3);
    cr_expect_str_eq(pass.calls.at[1].path, "/namespaces/shop/hats?limit=50");
    answer(&pass, 1, 200, "{\"items\":[]}");
    answer(&pass, 2, 405, "");
    cr_expect(pass.calls.len == 3 && !pass.found);

    answer(&pass, 1, 200,
           json_printf(&pass.arena,
                       "{'metadata':{'continue':'x='},'items':[{'metadata':{'name':'..'}},"
                       "{'metadata':{'name':'held','deletionTimestamp':'now'}},"
                       "{'metadata':{'name':'a?b'}}]}"));
    cr_assert_eq(pass.calls.len, 5);
    cr_expect_str_eq(pass.calls.at[3].path, "/namespaces/shop/hats/a%3Fb");
    cr_expect_str_eq(pass.calls.at[3].version, "v2");
    cr_expect_str_eq(pass.calls.at[4].path, "/namespaces/shop/hats?limit=50&continue=x%3D");
    cr_expect_str_eq(pass.rest, "hats.a.test");
    cr_expect(pass.calls.at[3].step == SERVED_DELETE && pass.found && !pass.failure);
    answer(&pass, 3, 405, "");
    cr_expect_not_null(pass.failure);
    served_pass_done(&pass);
    ASSERT_NO_LEAKS();
}

Test(namespace_served, a_server_that_fails_holds_the_namespace)
{
    static const struct {
        int code;
        const char *body, *failure;
    } rows[] = {{404, "{}", "a.test: the server answered 404"},
                {200, "{\"kind\":\"Status\"}", "a.test: the answer has no list `resources`"},
                {200, "<html>", "a.test: the server's answer is not JSON"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        served_pass_t pass = {0};
        served_pass_add(&pass, "a.test", "v1");
        answer(&pass, 0, rows[i].code, rows[i].body);
        cr_expect_eq(pass.found, 1);
        cr_expect_str_eq(pass.failure, rows[i].failure);
        served_pass_done(&pass);
    }
    ASSERT_NO_LEAKS();
}
