// The file of tokens in the forms that people and spreadsheets write.
#include "actors/apiserver/http/auth/token_file.h"
#include "support/leaks.h"

#define ANNA  "word|anna|1|dev,ops\n"
#define WRITE "; write TOKEN,USER,UID,\"GROUP1,GROUP2\"\n"

static void print_row(void *arg, const token_file_row_t *row) {
    text_addf(arg, "%s|%s|%s|%s\n", row->token, row->user, row->uid, row->groups);
}

Test(token_file, users_warnings_and_errors)
{
    static const struct {
        const char *text, *users, *warnings, *error;
    } rows[] = {
        {"word,anna,1,\"dev,ops\"\n", ANNA, "", ""},
        {"  \n word , anna, 1, \"dev, ops\" \n  # comment\n,,,\n", ANNA, "", ""},
        {"sep=;\nToken;User;UID;Groups\nword;anna;1;dev,ops\n", ANNA, "", ""},
        {"word\tanna\t1\t\"dev,ops\"\t\t\n", ANNA, "", ""},
        {"a;b,anna\n", "a;b|anna||\n", "", ""},
        {"word,anna,1,dev,ops\n", "word|anna|1|dev\n",
         "t.csv:1: columns after the fourth are ignored" WRITE, ""},
        {"\nword,anna,1,\"dev,ops\n", ANNA, "t.csv:2: a quote is not closed" WRITE, ""},
        {"word,anna\nword,ben\n", "word|anna||\nword|ben||\n",
         "t.csv:2: an earlier line has the same token and is ignored\n", ""},
        {"\n\nword anna\n", "", "",
         "t.csv:3: the user is missing; write TOKEN,USER,UID,\"GROUP1,GROUP2\""},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        text_t users = {.arena = &arena}, warnings = {.arena = &arena};
        why_t why = {0};
        err_t err = token_file_parse(&arena, "t.csv", arena_strdup(&arena, rows[i].text), print_row,
                                     &users, &warnings, &why);
        cr_expect_eq(err, *rows[i].error ? ERR_INVALID : ERR_OK, "row %zu", i);
        cr_expect_str_eq(text_str(&users), rows[i].users);
        cr_expect_str_eq(text_str(&warnings), rows[i].warnings);
        cr_expect_str_eq(why.text, rows[i].error);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
