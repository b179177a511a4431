// The file by which troupectl uses a cluster from another computer.
#include "actors/shared/command/client_file.h"
#include "tests/support/leaks.h"

#define KEY "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7"

Test(client_file, names_the_masters_and_their_keys)
{
    client_master_t is[] = {{"master-1", "tcp://10.0.0.11:6440", KEY},
                            {"m2.example", "tcp://m2.example:6440", "b"}};
    const client_masters_t masters = {is, LENGTH_OF(is)};
    arena_t arena = {0};
    text_t text = {.arena = &arena};
    client_file_print(&text, "anna", &masters, KEY, "secret");
    cr_expect_not_null(strstr(text_str(&text), "    public-key = \"" KEY "\"\n"));
    const client_masters_t found = client_file_masters(&arena, text_str(&text));
    cr_assert_eq(found.len, 2);
    for (size_t i = 0; i < found.len; i++) {
        cr_expect_str_eq(found.at[i].name, is[i].name);
        cr_expect_str_eq(found.at[i].endpoint, is[i].endpoint);
        cr_expect_str_eq(found.at[i].public_key, is[i].public_key);
    }
    cr_expect_eq(client_file_masters(&arena, "metadata\n").len, 0);

    text_t renewed = {.arena = &arena}, expected = {.arena = &arena};
    client_master_t now[] = {is[1], {"m3", "tcp://10.0.0.13:6440", "c"}};
    const client_masters_t others = {now, LENGTH_OF(now)};
    client_file_renew(&renewed, text_str(&text), &others);
    client_file_print(&expected, "anna", &others, KEY, "secret");
    cr_expect_str_eq(text_str(&renewed), text_str(&expected));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
