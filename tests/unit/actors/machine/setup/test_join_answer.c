// What a master tells a machine that joins.
#include "actors/machine/admin/join_token.h"
#include "actors/machine/setup/join_answer.h"
#include "runtime/api/codec/codec.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define KEY "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"

Test(join_answer, has_machines_and_files)
{
    static const char json[] =
        "{\"cluster\":\"00000000000000ab\",\"machines\":[{\"name\":\"m1\",\"role\":\"master\","
        "\"address\":\"10.0.0.1\",\"publicKey\":\"" KEY "\"}],"
        "\"files\":{\"ca.key\":\"a\\nb\",\"../x\":\"no\",\"a/../x\":\"no\",\"/x\":\"no\",\"a/"
        "\":\"no\",\"a/b\":\"c\"}}";
    arena_t arena = {0};
    join_answer_t answer;
    why_t why;
    cr_assert_eq(join_answer_read(&arena, json, &answer, &why), ERR_OK, "%s", why.text);
    cr_expect_str_eq(answer.cluster, "00000000000000ab");
    cr_assert_eq(answer.machines_len, 1);
    cr_expect_str_eq(answer.machines[0].address, "10.0.0.1");
    cr_expect_eq(answer.machines[0].role, MACHINE_MASTER);
    cr_assert_eq(answer.files_len, 2); // names that lead elsewhere are passed over
    cr_expect_str_eq(answer.files[1].name, "a/b");
    cr_expect_str_eq(answer.files[0].text, "a\nb");
    cr_expect_eq(join_answer_read(&arena, "{}", &answer, &why), ERR_MALFORMED);
    cr_expect_eq(join_answer_read(&arena, "no", &answer, &why), ERR_MALFORMED);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(join_answer, comes_from_a_clock_that_differs_by_minutes_at_most)
{
    why_t why;
    cr_expect_eq(join_answer_clock(3 * 60000, "m1", &why), ERR_OK);
    cr_expect_eq(join_answer_clock(-3 * 60000, "m1", &why), ERR_OK);
    cr_expect_eq(join_answer_clock(-10 * 60000, "m1", &why), ERR_CONFLICT);
    cr_expect(has_prefix(why.text, "the clock of this machine is 10 minutes behind that of m1."));
    ASSERT_NO_LEAKS();
}

// The objects of a token, as a server gives them back.
Test(join_answer, has_the_ca_that_cluster_info_was_made_with)
{
    arena_t arena = {0};
    text_t yaml = {.arena = &arena}, json = {.arena = &arena};
    manifests_t all;
    why_t why;
    join_rights_print(&yaml, &(join_info_t){.server = "https://10.0.0.1:443",
                                            .ca = "-----BEGIN\nabc\n-----BEGIN\nunproven\n",
                                            .cluster_uid = "1-2",
                                            .api_port = "6443"});
    cr_assert_eq(manifests_read(&arena, &scheme_compiled, "rights", yaml.at, yaml.len, true, &all,
                                &why),
                 ERR_OK, "%s", why.text);
    cr_assert_eq(all.len, 7);
    json_write_object(all.at[0].kind, all.at[0].obj, &json);
    join_info_t info;
    cr_assert_eq(join_answer_info(&arena, text_str(&json), &info, &why), ERR_OK, "%s", why.text);
    cr_expect_str_eq(info.ca, "-----BEGIN\nabc\n");
    cr_expect_str_eq(info.cluster_uid, "1-2");
    cr_expect_str_eq(info.api_port, "6443");
    cr_expect_eq(join_answer_info(&arena, "{}", &info, &why), ERR_MALFORMED);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(join_answer, follows_from_a_token_that_the_api_server_accepts)
{
    arena_t arena = {0};
    join_token_t token;
    why_t why;
    text_t yaml = {.arena = &arena}, row = {.arena = &arena};
    cr_assert_eq(join_token_new(&token, &why), ERR_OK);
    cr_assert(bootstrap_token_is(token.token), "%s", token.token);
    snprintf(token.token, sizeof token.token, "abcdef.0123456789abcdef");
    token.ends_wall_ms = 1767225600000;
    join_token_print(&yaml, &token);
    const Core__Secret *secret = (const Core__Secret *)valid_object(&arena, text_str(&yaml));
    cr_expect(bootstrap_token_opens(secret, token.token, token.ends_wall_ms - 1));
    join_token_row(&row, secret, token.ends_wall_ms - 60000);
    cr_expect_str_eq(text_str(&row),
                     "abcdef.0123456789abcdef  2026-01-01T00:00:00Z  60s    workers\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
