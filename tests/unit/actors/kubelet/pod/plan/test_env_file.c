// env_file: a file goes in, the value of the key K or the fault comes out.
#include "actors/kubelet/pod/plan/env_file.h"
#include "support/leaks.h"

Test(env_file, finds_the_first_value_of_a_key)
{
    static const char *const rows[][2] = {
        {"", ""},
        {"K='a b'", "a b"},
        {"# K='no'\n\n  \tK='$x \\n' # why\r\nK='later'\n", "$x \\n"},
        {"A='one\nK=two'\nK='three\nfour'\n", "three\nfour"},
        {"KK='a'\nk='b'\n", ""},
        {"K= 'a'\n", ""},
        {"K='a'\nwhat follows is not read", "a"},
        {"A='a'\n\nK\n", "line 3: '=' is missing"},
        {"='a'", "line 1: the name is empty"},
        {"K ='a'", "line 1: a space before '=' is not allowed"},
        {"K=a", "line 1: the value must be in single quotes"},
        {"K=", "line 1: the value must be in single quotes"},
        {"K='a\n", "line 1: the closing quote is missing"},
        {"K='a'b", "line 1: text follows the closing quote"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        bytes_t value;
        why_t why;
        err_t err = env_file_find(bytes_of_str(rows[i][0]), "K", &value, &why);
        cr_expect(bytes_eq(err ? bytes_of_str(why.text) : value, bytes_of_str(rows[i][1])), "%s",
                  rows[i][0]);
    }
    ASSERT_NO_LEAKS();
}
