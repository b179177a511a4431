// Programs that are run to their end.
#include "runtime/linux/program.h"
#include "support/leaks.h"

Test(program, gets_its_input_and_returns_output_errors_and_exit_code)
{
    text_t input = TEXT_HEAP, output = TEXT_HEAP, errors = TEXT_HEAP;
    text_add(&input, "in");
    const char *const argv[] = {"sh", "-c", "cat; echo bad >&2; exit 3", NULL};
    cr_expect_eq(program_run(argv, &input, &output, &errors), 3);
    cr_expect_str_eq(text_str(&output), "in");
    cr_expect_str_eq(text_str(&errors), "bad\n");
    text_done(&input);
    text_done(&output);
    text_done(&errors);
    ASSERT_NO_LEAKS();
}

Test(program, a_missing_one_differs_from_one_that_a_signal_ends)
{
    const char *const missing[] = {"no-such-program", NULL};
    const char *const killed[] = {"sh", "-c", "kill -9 $$", NULL};
    cr_expect_eq(program_run(missing, NULL, NULL, NULL), PROGRAM_NOT_FOUND);
    cr_expect_eq(program_run(killed, NULL, NULL, NULL), PROGRAM_FAILED);
    ASSERT_NO_LEAKS();
}
